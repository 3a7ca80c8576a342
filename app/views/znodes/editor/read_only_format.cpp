#include "app/views/znodes/editor/read_only_format.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QStringList>
#include <algorithm>

#include "app/model/store/znode_text.h"
#include "app/ui/widgets/long_line_edit.h"
#include "app/views/znodes/editor/data_format.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MaxHexDumpBytes = std::size_t{64} * 1024;

struct ReadOnlyFormatText {
    Q_DECLARE_TR_FUNCTIONS(DataReading)
};

/// Interprets the bytes as a big-endian or little-endian integer.
std::uint64_t numberOf(const std::string& bytes, bool bigEndian) {
    std::uint64_t out = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
        out = out << 8U | static_cast<unsigned char>(bytes[bigEndian ? i : bytes.size() - 1 - i]);
    return out;
}

QString hexDump(const std::string& bytes) {
    constexpr std::size_t BytesPerLine = 8;  // Eight bytes per line fit in a narrow panel.
    constexpr int OffsetDigits = 5;
    QString out;
    const auto addHex = [&out](std::size_t number, int digits) {
        while (digits-- > 0)
            out += QLatin1Char("0123456789abcdef"[number >> (4 * digits) & 0xfU]);
    };
    for (std::size_t from = 0; from < std::min(bytes.size(), MaxHexDumpBytes); from += BytesPerLine) {
        const std::string_view part = std::string_view(bytes).substr(from, BytesPerLine);
        if (from > 0) out += u'\n';
        addHex(from, OffsetDigits);
        out += u' ';
        for (const char c : part) {
            out += u' ';
            addHex(static_cast<unsigned char>(c), 2);
        }
        out.resize(out.size() + static_cast<qsizetype>(3 * (BytesPerLine - part.size()) + 2), u' ');
        for (const char c : part)
            out += c >= 0x20 && c < 0x7f ? QChar(QLatin1Char(c)) : QChar(u'·');
    }
    if (bytes.size() <= MaxHexDumpBytes) return out;
    return out + u'\n' +
           ReadOnlyFormatText::tr("… %n more byte(s)", nullptr, static_cast<int>(bytes.size() - MaxHexDumpBytes));
}

/// Returns true if the bytes look like text in a single-byte encoding: printable Latin-1 characters that are mostly
/// ASCII.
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
    out.replace(ui::LongLineEdit::ContinuationMark, u'·');
    return out.replace(u"\r\n"_s, u"\n"_s).replace(u"\r"_s, u"↵\n"_s);
}

/// Formats the number as a Unix timestamp in milliseconds or seconds if it falls between the years 2000 and 2100.
QString timeOf(std::int64_t number) {
    constexpr std::int64_t Second = 1000;
    constexpr std::int64_t Earliest = 946'684'800 * Second;  // The start of the year 2000 (UTC).
    constexpr std::int64_t Latest = 4'102'444'800 * Second;  // The start of the year 2100 (UTC).
    if (number >= Earliest && number < Latest)
        return ReadOnlyFormatText::tr("Unix time (ms): %1").arg(model::timestampText(number, false));
    if (number >= Earliest / Second && number < Latest / Second)
        return ReadOnlyFormatText::tr("Unix time (s): %1").arg(model::timestampText(number * Second, false));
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
    if (const auto decimal = decimalOf(bytes)) add(ReadOnlyFormatText::tr("Decimal: %1"), *decimal);
    if (bytes.size() != 4 && bytes.size() != 8) return lines.join(u'\n');
    for (const bool bigEndian : {true, false}) {
        const std::uint64_t number = numberOf(bytes, bigEndian);
        const bool isShort = bytes.size() == 4;
        const auto value = isShort ? static_cast<std::int32_t>(number) : static_cast<std::int64_t>(number);
        add((bigEndian ? ReadOnlyFormatText::tr("%1-bit big-endian: %2")
                       : ReadOnlyFormatText::tr("%1-bit little-endian: %2"))
                .arg(bytes.size() * 8),
            value);
        if (value < 0) lines << u"    "_s + ReadOnlyFormatText::tr("unsigned: %1").arg(number);
    }
    return lines.join(u'\n');
}

}  // namespace

std::optional<QString> formatReadOnly(const std::string& bytes, ReadOnlyFormat format) {
    switch (format) {
        case ReadOnlyFormat::HexDump:
            return hexDump(bytes);
        case ReadOnlyFormat::Numbers:
            if (bytes.size() == 4 || bytes.size() == 8 || decimalOf(bytes)) return numbers(bytes);
            break;
        case ReadOnlyFormat::Plain:
            if (!isEditableText(bytes) && isPlain(bytes)) return plain(bytes);
            break;
    }
    return std::nullopt;
}

std::string_view utf8Prefix(std::string_view bytes, std::size_t length) {
    const auto isContinuationByte = [bytes](std::size_t at) {
        return at > 0 && at < bytes.size() && (static_cast<unsigned char>(bytes[at]) & 0xc0U) == 0x80;
    };
    for (int back = 0; back < 3 && isContinuationByte(length); ++back)
        --length;
    return bytes.substr(0, length);
}

QString previewText(std::string_view bytes, std::size_t length) {
    const std::string begin(utf8Prefix(bytes, length));
    return isPlain(begin) ? plain(begin) : hexDump(begin);
}

}  // namespace qs::views
