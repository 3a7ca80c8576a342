#include "app/znodes/data_reading.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QStringList>
#include <algorithm>
#include <optional>

#include "app/models/znode_text.h"
#include "app/widgets/long_line_edit.h"
#include "app/znodes/data_format.h"
#include "engine/codec/gzip.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostCharacters = 64 * 1024;         ///< bytes shown one by one
constexpr std::size_t MostUnpacked = 2 * 1024 * 1024;     ///< a small file can unpack to a thousand times its size
constexpr std::string_view GzipBegin("\x1f\x8b\x08", 3);  ///< RFC 1952: two bytes of every file, and the only method

struct ReadingWords {
    Q_DECLARE_TR_FUNCTIONS(DataReading)
};

unsigned char byteAt(const std::string& bytes, std::size_t at) {
    return static_cast<unsigned char>(bytes[at]);
}

/// The bytes as an integer, the first byte highest or, if not `bigEndian`, lowest.
std::uint64_t numberOf(const std::string& bytes, bool bigEndian) {
    std::uint64_t out = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
        out = out << 8U | byteAt(bytes, bigEndian ? i : bytes.size() - 1 - i);
    return out;
}

QString characters(const std::string& bytes) {
    constexpr std::size_t Each = 8;  // fits a narrow panel
    QStringList lines;
    for (std::size_t from = 0; from < std::min(bytes.size(), MostCharacters); from += Each) {
        QString hex;
        QString text;
        for (std::size_t at = from; at < std::min(from + Each, bytes.size()); ++at) {
            const unsigned char byte = byteAt(bytes, at);
            hex += u"%1 "_s.arg(byte, 2, 16, '0'_L1);
            text += byte >= 0x20 && byte < 0x7f ? QChar(char16_t{byte}) : QChar(u'·');
        }
        lines << u"%1  %2 %3"_s.arg(from, 5, 16, '0'_L1).arg(hex, -static_cast<int>(3 * Each)).arg(text);
    }
    if (bytes.size() > MostCharacters)
        lines << ReadingWords::tr("… %n more byte(s)", nullptr, static_cast<int>(bytes.size() - MostCharacters));
    return lines.join(u'\n');
}

/// Text that need not be UTF-8: printable characters of Latin-1, most of them letters of ASCII.
bool isPlain(const std::string& bytes) {
    std::size_t ascii = 0;
    for (const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        const bool isSpace = c == '\t' || c == '\n' || c == '\r';
        if ((byte < 0x20 && !isSpace) || byte == 0x7f) return false;
        if (byte < 0x7f) ++ascii;
    }
    return !bytes.empty() && (ascii * 4 >= bytes.size() * 3 || QString::fromStdString(bytes).toStdString() == bytes);
}

QString plain(const std::string& bytes) {
    const QString utf8 = QString::fromStdString(bytes);
    QString out = utf8.toStdString() == bytes ? utf8 : QString::fromLatin1(QByteArray::fromStdString(bytes));
    out.replace(LongLineEdit::Mark, u'·');
    return out.replace(u"\r\n"_s, u"\n"_s).replace(u"\r"_s, u"↵\n"_s);
}

std::size_t unpackedSize(std::string_view file) {
    constexpr std::size_t Length = 4;
    return file.size() < Length ? 0 : numberOf(std::string(file.substr(file.size() - Length)), false);
}

std::string decoded(const std::string& text) {
    QByteArray bare = QByteArray::fromStdString(text);
    for (const char space : {'\n', '\r', ' '})
        bare.replace(space, "");
    const auto options =
        bare.contains('-') || bare.contains('_') ? QByteArray::Base64UrlEncoding : QByteArray::Base64Encoding;
    const auto out = QByteArray::fromBase64Encoding(bare, options | QByteArray::AbortOnBase64DecodingErrors);
    return out ? out.decoded.toStdString() : std::string();
}

/// Data that was inside other data, in the form that fits it best.
QString inner(const std::string& bytes) {
    if (isEditableText(bytes)) {
        const DataFormat format = formatFor(bytes);
        if (format == DataFormat::Xml) return formattedXml(shownText(bytes, {format}));
        return shownText(bytes, {format, canBeFormatted(bytes)});
    }
    return isPlain(bytes) ? plain(bytes) : characters(bytes);
}

/// A time, if the number of milliseconds or seconds since 1970 is one of this or the last century.
QString timeOf(std::int64_t number) {
    constexpr std::int64_t Second = 1000;
    constexpr std::int64_t Earliest = 946'684'800 * Second;  // 2000
    constexpr std::int64_t Latest = 4'102'444'800 * Second;  // 2100
    if (number >= Earliest && number < Latest)
        return ReadingWords::tr("ms since 1970: %1").arg(instantText(number, false));
    if (number >= Earliest / Second && number < Latest / Second)
        return ReadingWords::tr("s since 1970: %1").arg(instantText(number * Second, false));
    return {};
}

std::optional<std::int64_t> decimalOf(const std::string& bytes) {
    bool isNumber = false;
    const qlonglong number = QByteArray::fromStdString(bytes).trimmed().toLongLong(&isNumber);
    return isNumber ? std::optional<std::int64_t>(number) : std::nullopt;
}

QString numbers(const std::string& bytes) {
    QStringList lines;
    const auto add = [&lines](const QString& title, std::int64_t number) {
        lines << title.arg(number);
        if (const QString time = timeOf(number); !time.isEmpty()) lines << u"    "_s + time;
    };
    if (const auto decimal = decimalOf(bytes)) add(ReadingWords::tr("Decimal: %1"), *decimal);
    if (bytes.size() != 4 && bytes.size() != 8) return lines.join(u'\n');
    for (const bool bigEndian : {true, false}) {
        const std::uint64_t number = numberOf(bytes, bigEndian);
        const bool isShort = bytes.size() == 4;
        const auto value = isShort ? static_cast<std::int32_t>(number) : static_cast<std::int64_t>(number);
        add((bigEndian ? ReadingWords::tr("%1 bits, big endian: %2") : ReadingWords::tr("%1 bits, little endian: %2"))
                .arg(bytes.size() * 8),
            value);
        if (value < 0) lines << u"    "_s + ReadingWords::tr("without a sign: %1").arg(number);
    }
    return lines.join(u'\n');
}

}  // namespace

std::optional<std::string> unpackedData(std::string_view bytes) {
    if (!bytes.starts_with(GzipBegin) || unpackedSize(bytes) > MostUnpacked) return std::nullopt;
    auto content = codec::unpacked(bytes);
    return content ? std::optional(std::move(content).value()) : std::nullopt;
}

bool canRead(const std::string& bytes, Reading reading) {
    switch (reading) {
        case Reading::Characters:
            return true;
        case Reading::Unpacked:
            return unpackedData(bytes).has_value();
        case Reading::Decoded:
            return !decoded(bytes).empty();
        case Reading::Numbers:
            return bytes.size() == 4 || bytes.size() == 8 || decimalOf(bytes);
        case Reading::Plain:
            return !isEditableText(bytes) && isPlain(bytes);
    }
    return false;
}

QString readingOf(const std::string& bytes, Reading reading) {
    switch (reading) {
        case Reading::Characters:
            return characters(bytes);
        case Reading::Unpacked:
            return inner(codec::unpacked(bytes).value());
        case Reading::Decoded:
            return inner(decoded(bytes));
        case Reading::Numbers:
            return numbers(bytes);
        case Reading::Plain:
            return plain(bytes);
    }
    return {};
}

std::string_view headOf(std::string_view bytes, std::size_t length) {
    const auto goesOn = [bytes](std::size_t at) {
        return at > 0 && at < bytes.size() && (static_cast<unsigned char>(bytes[at]) & 0xc0U) == 0x80;
    };
    for (int back = 0; back < 3 && goesOn(length); ++back)
        --length;
    return bytes.substr(0, length);
}

QString beginningOf(std::string_view bytes, std::size_t length) {
    const std::optional<std::string> unpacked = unpackedData(bytes);
    const std::string begin(headOf(unpacked ? std::string_view(*unpacked) : bytes, length));
    return isPlain(begin) ? plain(begin) : characters(begin);
}

}  // namespace qs::app
