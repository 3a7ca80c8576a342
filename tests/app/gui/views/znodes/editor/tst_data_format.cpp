// Tests the display formats for znode data: round trips preserve every byte, errors have a location, and
// pretty-printing preserves every token.
#include <QTest>

#include "app/gui/views/znodes/editor/data_format.h"

namespace tst_data_format {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TestDataFormat : public QObject {
    Q_OBJECT

private slots:
    void formattingDoesNotMultiplyDeeplyNestedData() {
        const QString json = u"["_s.repeated(1000) + u"1,"_s.repeated(5000) + u"1"_s + u"]"_s.repeated(1000);
        QVERIFY(isSingleLineJson(json.toStdString()));
        const DataDisplayOptions view{DataFormat::Json, true};
        const QString shown = toDisplayText(json.toStdString(), view);
        QVERIFY(shown.size() < 40 * json.size());
        QVERIFY(fromDisplayText(shown, view, json.toStdString()) == json.toStdString());
    }

    void previewsTextWithCrlf() {
        QCOMPARE(dataPreviewText(qs::tree::Data("one\r\ntwo\r\n")), u"one two"_s);
        for (const char* begin : {"", "1", "12"}) {  // the inspected prefix may end between CR and LF
            std::string text = begin;
            while (text.size() < 10'000)
                text += "a\r\n";
            QVERIFY(dataPreviewText(qs::tree::Data(text)).contains(u"a a a"_s));
        }
        QCOMPARE(dataPreviewText(qs::tree::Data(std::string(5000, '\0'))), u"5000 byte(s)"_s);
    }

    void detectsFormatFromBytes_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("format");
        QTest::newRow("empty") << QByteArray() << int(DataFormat::Text);
        QTest::newRow("words") << QByteArray("hello") << int(DataFormat::Text);
        QTest::newRow("json") << QByteArray(" {\"a\": 1}") << int(DataFormat::Json);
        QTest::newRow("number") << QByteArray("42") << int(DataFormat::Text);
        QTest::newRow("invalid JSON") << QByteArray("{\"a\": }") << int(DataFormat::Text);
        QTest::newRow("not UTF-8") << QByteArray("caf\xe9") << int(DataFormat::Hex);
        QTest::newRow("binary") << QByteArray("\0\1", 2) << int(DataFormat::Hex);
        QTest::newRow("CRLF line endings") << QByteArray("a\r\nb\r\n") << int(DataFormat::Text);
        QTest::newRow("mixed line endings") << QByteArray("a\r\nb\n") << int(DataFormat::Text);
        QTest::newRow("a lone carriage return") << QByteArray("a\rb\r\n") << int(DataFormat::Text);
    }
    void detectsFormatFromBytes() {
        QFETCH(QByteArray, bytes);
        QFETCH(int, format);
        QCOMPARE(int(detectFormat(bytes.toStdString())), format);
    }

    void everyFormatRoundTrips() {
        for (const std::string& bytes :
             {std::string("a\r\nb\r\n"), std::string("one\ntwo\r\nthree\n"), std::string("{\"x\":[1, 2]}"),
              std::string(" {\"x\" :[ ],\t\"y\":\"a\\\"b, c\"}\r\n"), std::string("[]"), std::string("{\n \"a\": 1}"),
              std::string("\0\xff", 2), std::string("<a/>"), std::string("\xe9\xaa\x8c")}) {
            const DataDisplayOptions view{detectFormat(bytes), isSingleLineJson(bytes),
                                          detectFormat(bytes) == DataFormat::Text && !isEditableText(bytes)};
            const auto back = fromDisplayText(toDisplayText(bytes, view), view, bytes);
            QVERIFY(back);
            QVERIFY2(*back == bytes, back->c_str());
        }
    }

    void newLinesGetTheOriginalLineEnding() {
        QCOMPARE(*fromDisplayText(u"one\nnew\ntwo"_s, {}, "one\r\ntwo"), std::string("one\r\nnew\r\ntwo"));
        QCOMPARE(*fromDisplayText(u"one\nnew\ntwo"_s, {}, "one\ntwo"), std::string("one\nnew\ntwo"));
    }

    void formattedJsonKeepsOriginalWhitespace_data() {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("after");
        QTest::newRow("compact") << u"{\"b\":1,\"a\":[1,2]}"_s << u"\"b\": 1"_s << u"\"b\": 1,\n  \"c\": {\"d\": 0}"_s
                                 << u"{\"b\":1,\"c\":{\"d\":0},\"a\":[1,2]}"_s;
        QTest::newRow("with spaces") << u"{\"b\": 1, \"a\":2}\n"_s << u"1"_s << u"1,\n\"c\":3"_s
                                     << u"{\"b\": 1, \"c\": 3, \"a\":2}\n"_s;
        QTest::newRow("whitespace only") << u"{\"b\": 1}"_s << u"1"_s << u"  1"_s << u"{\"b\": 1}"_s;
        QTest::newRow("in a string") << u"[\"a b\"]"_s << u"a b"_s << u"a  b"_s << u"[\"a  b\"]"_s;
        QTest::newRow("invalid") << u"[1]"_s << u"1"_s << u"'a, b: c'"_s << u"[\n  'a, b: c'\n]"_s;
        QTest::newRow("two edits") << u"[1, 2, 3 ,4 ]"_s << u"\n  2,\n  3"_s << u"5,2,6"_s << u"[1, 5, 2, 6 ,4 ]"_s;
        QTest::newRow("emptied") << u"[1]\n"_s << u"[\n  1\n]"_s << QString() << QString();
    }
    void formattedJsonKeepsOriginalWhitespace() {
        QFETCH(QString, before);
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, after);
        const DataDisplayOptions Formatted{DataFormat::Json, true};
        QString text = toDisplayText(before.toStdString(), Formatted);
        text.replace(from, to);
        QCOMPARE(QString::fromStdString(*fromDisplayText(text, Formatted, before.toStdString())), after);
    }

    void repairedJsonKeepsLinesThatWereSaved() {
        const QString repaired = u"[\n  \"a\",\n  2\n]"_s;
        QCOMPARE(*fromDisplayText(repaired, {DataFormat::Json, true}, "[\n  \"a,\n  2\n]"), repaired.toStdString());
    }

    void textColumnShowsPrintableBytes() { QCOMPARE(textColumnOf(u"ac ed 00 70 65 6b 7f"_s), u"...pek."_s); }

    void errorHasLineAndColumn() {
        const auto json = findSyntaxError(u"{\n  \"a\": 1,\n  \"b\" 2\n}"_s, DataFormat::Json);
        QVERIFY(json);
        QCOMPARE(json->line, 3);
        QVERIFY(!json->message.isEmpty());
        QCOMPARE(findSyntaxError(u"[\"订单\", 订]"_s, DataFormat::Json)->column, 8);
        QCOMPARE(findSyntaxError(u"{\n  \"a\": 1\n  \"no comma\": 2\n}"_s, DataFormat::Json)->column, 3);
        const auto hex = findSyntaxError(u"00 ff\n0g"_s, DataFormat::Hex);
        QVERIFY(hex);
        QCOMPARE(hex->line, 2);
        QCOMPARE(hex->column, 2);
        QVERIFY(findSyntaxError(u"00 f"_s, DataFormat::Hex));
        QVERIFY(!findSyntaxError(u"{"_s, DataFormat::Text));
        QVERIFY(!findSyntaxError(u"{}"_s, DataFormat::Json));
    }

    void rejectsWhatRfc8259Forbids() {
        for (const QString& text : {u"[\"a\nb\"]"_s, u"[\"a\tb\"]"_s, u"[\"a\\d\"]"_s, u"[1, .5]"_s, u"[1,5.]"_s}) {
            const auto error = findSyntaxError(text, DataFormat::Json);
            QVERIFY2(error && error->position >= 3, qPrintable(text));
        }

        const QString valid = u"{\"a.\": [\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00e9\", \"\\\\\", \".\", -0.5e+3],"_s;
        QVERIFY(!findSyntaxError(valid + u"\n\t\"b\": 1}"_s, DataFormat::Json));
        const QString longString = u"[\""_s + u"a\\n"_s.repeated(300'000);
        QVERIFY(!findSyntaxError(longString + u"\"]"_s, DataFormat::Json));
        QVERIFY(findSyntaxError(longString + u"\\d\"]"_s, DataFormat::Json));
    }

    void acceptsSingleJsonValue() {
        for (const QString& text : {u"42"_s, u" -0.5\n"_s, u"\"a\""_s, u"true"_s, u"null"_s})
            QVERIFY2(!findSyntaxError(text, DataFormat::Json), qPrintable(text));
        for (const QString& text : {u""_s, u"a"_s, u"1, 2"_s, u"1,"_s, u"1], [2"_s, u".5"_s, u"1\0 a"_s})
            QVERIFY2(findSyntaxError(text, DataFormat::Json), qPrintable(text));
    }

    void rejectsDeeplyNestedJson() { QVERIFY(findSyntaxError(QString(100'000, u'['), DataFormat::Json)); }

    void charactersAlteredByEditorAreNotEditable() {
        for (const char* bytes : {"a\u00a0", "\u2028", "\u2029", "\ufdd0", "a\r\nb\n", "a\rb\n", "a\r\r\n\n", "\ufeffa",
                                  "\xe9", "\xed\xa0\x80"})
            QVERIFY2(!isEditableText(bytes), bytes);
        QVERIFY(isEditableText("\u00a1\u2026\uff0c😀"));
    }

    void formattingPreservesEveryToken() {
        const QString text = u"{\"z\":1.50,\"a\":[ ],\"s\":\"x, {y}\\\"\",\"n\":{\"big\":12345678901234567890}}"_s;
        QCOMPARE(toDisplayText(text.toStdString(), {DataFormat::Json, true}),
                 u"{\n  \"z\": 1.50,\n  \"a\": [],\n  \"s\": \"x, {y}\\\"\",\n  \"n\": {\n    \"big\": "
                 u"12345678901234567890\n  }\n}"_s);
    }
};

QTEST_MAIN(TestDataFormat)

}  // namespace tst_data_format

#include "tst_data_format.moc"
