// Tests that text is decoded alike in every form, wherever the chunks of a stream end.
#include <QStringEncoder>
#include <QTest>
#include <array>
#include <random>

#include "engine/base/text_decoder.h"

namespace tst_text_decoder {

using namespace qs;
using namespace Qt::StringLiterals;
using namespace std::string_literals;

namespace {

std::string decodedInChunks(std::string_view bytes, std::size_t chunkBytes) {
    TextDecoder decoder;
    std::string out;
    for (std::size_t at = 0; at < bytes.size(); at += chunkBytes)
        out += decoder.decode(bytes.substr(at, chunkBytes));
    return out.append(decoder.decode({}));
}

}  // namespace

class TestTextDecoder : public QObject {
    Q_OBJECT

private slots:
    void decodesWhatQtEncodes() {
        const std::array pieces{u"a"_s, u"\n"_s, u"é"_s, u"锁"_s, u"\u0d0a"_s, u"\ufeff"_s, u"\U0001f600"_s};
        std::mt19937 random(1);  // NOLINT(bugprone-random-generator-seed): The test must be repeatable.
        for (int round = 0; round < 200; ++round) {
            QString text;
            for (auto count = random() % 12; count > 0; --count)
                text += pieces.at(random() % pieces.size());

            for (const auto encoding : {QStringEncoder::Utf8, QStringEncoder::Utf16LE, QStringEncoder::Utf16BE}) {
                for (const QString& lineBreak : {u"\n"_s, u"\r\n"_s, u"\r"_s, u"\r\r\n"_s}) {
                    const QString marked = u'\ufeff' + QString(text).replace(u'\n', lineBreak);
                    const std::string bytes = QByteArray(QStringEncoder(encoding).encode(marked)).toStdString();
                    QCOMPARE(decodeText(bytes, "file").value(), text.toStdString());
                    QCOMPARE(decodedInChunks(bytes, 1 + random() % 5), text.toStdString());
                }
            }
        }
    }

    void keepsBytesWithoutMark() {
        for (const std::string& bytes : {""s, "\xef"s, "\xef\xbb"s, "\xff"s, "# \xe9t\xe9\n"s, "log\0\0line"s}) {
            QCOMPARE(decodeText(bytes, "file").value(), bytes);
            QCOMPARE(decodedInChunks(bytes, 1), bytes);
        }
    }

    void streamContinuesAfterInvalidUtf16() {
        const std::string bytes = "\xfe\xff\0x\xd8\0\0y\xdc\0\0z\0"s;
        for (const std::size_t chunkBytes : {1UZ, 3UZ, 100UZ})
            QCOMPARE(decodedInChunks(bytes, chunkBytes), "x\ufffdy\ufffdz\ufffd"s);
        QCOMPARE(decodeText(bytes, "file").error().message(), "file: the text is not valid UTF-16; save it as UTF-8"s);
    }
};

QTEST_APPLESS_MAIN(TestTextDecoder)

}  // namespace tst_text_decoder

#include "tst_text_decoder.moc"
