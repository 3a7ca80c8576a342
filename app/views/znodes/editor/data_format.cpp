#include "app/views/znodes/editor/data_format.h"

#include <QCoreApplication>
#include <QXmlStreamReader>
#include <QXmlStreamWriter>
#include <algorithm>
#include <cctype>
#include <vector>

#include "app/model/store/znode_text.h"
#include "app/views/znodes/editor/json_text.h"
#include "app/views/znodes/editor/read_only_format.h"
#include "app/views/znodes/editor/text_diff.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

struct FormatText {
    Q_DECLARE_TR_FUNCTIONS(DataFormat)
};

std::string withoutCarriageReturns(const std::string& bytes) {
    std::string out = bytes;
    std::erase(out, '\r');
    return out;
}

/// Restores the line endings of `before`. Unchanged and edited lines keep their original ending, and a new line gets
/// the ending of the line above.
QString withLineEndingsOf(const QString& text, const std::string& before) {
    const QString oldText = QString::fromStdString(before);
    const TextLines old = splitIntoLines(oldText);
    TextLines bare = old;
    for (QStringView& line : bare)
        if (line.endsWith(u'\r')) line.chop(1);
    const TextLines lines = splitIntoLines(text);
    const std::vector<int> origins = originalLineIndices(lines, bare);
    std::vector<bool> isThere(static_cast<std::size_t>(old.size()), false);
    for (const int origin : origins)
        if (origin >= 0) isThere[static_cast<std::size_t>(origin)] = true;
    QString out;
    out.reserve(text.size() + lines.size());
    bool isDos = old.first().endsWith(u'\r');
    qsizetype next = 0;  // Index of the original line that corresponds to the next line of the edited text.
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const int origin = origins[static_cast<std::size_t>(i)];
        if (origin >= 0) next = origin;
        const bool isKept = next + 1 < old.size() && (origin >= 0 || !isThere[static_cast<std::size_t>(next)]);
        if (isKept) isDos = old[next++].endsWith(u'\r');
        out += lines[i];
        if (i + 1 < lines.size()) out += isDos ? u"\r\n"_s : u"\n"_s;
    }
    return out;
}

SyntaxError errorAt(const QString& text, qsizetype offset, const QString& message) {
    const QString before = text.left(offset);
    const auto line = before.count(u'\n');
    const auto column = offset - (before.lastIndexOf(u'\n') + 1);
    return {static_cast<int>(line) + 1, static_cast<int>(column) + 1, message};
}

std::optional<SyntaxError> jsonSyntaxError(const QString& text) {
    const QByteArray bytes = text.toUtf8();
    const auto error = findJsonError({bytes.data(), static_cast<std::size_t>(bytes.size())});
    if (!error) return std::nullopt;
    return errorAt(text, QString::fromUtf8(bytes.first(error->offset)).size(), error->errorString());
}

/// Limits the total expansion of entity references. Qt limits each expansion, but not the number of references.
void limitEntities(QXmlStreamReader& reader, const QString& text) {
    constexpr qsizetype MaxExpansion = 1 << 20;
    const qsizetype each = MaxExpansion / (text.count(u'&') + 1);
    reader.setEntityExpansionLimit(static_cast<int>(std::min<qsizetype>(each, reader.entityExpansionLimit())));
}

std::optional<SyntaxError> xmlSyntaxError(const QString& text) {
    QXmlStreamReader reader(text);
    limitEntities(reader, text);
    while (!reader.atEnd())
        reader.readNext();
    if (!reader.hasError()) return std::nullopt;
    return SyntaxError{static_cast<int>(reader.lineNumber()), static_cast<int>(reader.columnNumber()) + 1,
                       reader.errorString()};
}

/// Returns true if the data looks like XML. Only the start of long data is checked, because the XML reader is slow.
bool isXml(const std::string& bytes) {
    constexpr std::size_t SampleBytes = std::size_t{32} * 1024;
    const QString head = QString::fromStdString(std::string(utf8Prefix(bytes, SampleBytes)));
    QXmlStreamReader reader(head);
    limitEntities(reader, head);
    while (!reader.atEnd())
        reader.readNext();
    return !reader.hasError() ||
           (bytes.size() > SampleBytes && reader.error() == QXmlStreamReader::PrematureEndOfDocumentError);
}

}  // namespace

bool isEditableText(const std::string& bytes) {
    if (model::isPlainText(bytes)) return true;
    std::ptrdiff_t pairs = 0;
    for (std::size_t at = bytes.find("\r\n"); at != std::string::npos; at = bytes.find("\r\n", at + 2))
        ++pairs;
    return pairs > 0 && pairs == std::count(bytes.begin(), bytes.end(), '\r') &&
           model::isPlainText(withoutCarriageReturns(bytes));
}

std::optional<std::string> editableContent(const std::string& bytes, const QByteArray& encoding) {
    std::optional<std::string> content = decodeText(bytes, encoding);
    return content && isEditableText(*content) ? content : std::nullopt;
}

QString dataPreviewText(const tree::Data& data) {
    constexpr std::size_t SampleBytes = 4096;
    std::string head(utf8Prefix(*data, SampleBytes));
    if (head.size() < data.size() && head.ends_with('\r')) head.pop_back();
    return model::contentPreview(isEditableText(head) ? tree::Data(withoutCarriageReturns(head)) : data);
}

bool isSingleLine(const std::string& bytes) {
    return !QByteArrayView(bytes).trimmed().contains('\n');
}

bool isSingleLineJson(const std::string& bytes) {
    return isSingleLine(bytes) && detectFormat(bytes) == DataFormat::Json;
}

DataFormat detectFormat(const std::string& bytes) {
    if (!isEditableText(bytes)) return DataFormat::Hex;
    const auto first = bytes.find_first_not_of(" \t\r\n");
    if (first == std::string::npos) return DataFormat::Text;
    if (!findJsonError(bytes)) return DataFormat::Json;
    if (bytes[first] == '<' && isXml(bytes)) return DataFormat::Xml;
    return DataFormat::Text;
}

QString toDisplayText(const std::string& bytes, const DataDisplayOptions& view) {
    if (view.format == DataFormat::Hex) return model::toHexText(bytes);
    if (!view.encoding.isEmpty())
        return toDisplayText(decodeText(bytes, view.encoding).value(), {view.format, view.isPrettyPrinted});
    return QString::fromStdString(view.isPrettyPrinted ? formattedJson(bytes) : withoutCarriageReturns(bytes));
}

std::optional<std::string> fromDisplayText(const QString& text, const DataDisplayOptions& view,
                                           const std::string& before) {
    if (view.format == DataFormat::Hex) return model::fromHexText(text);
    if (!view.encoding.isEmpty()) {
        const std::optional<std::string> old = decodeText(before, view.encoding);
        const auto content = fromDisplayText(text, {view.format, view.isPrettyPrinted}, old.value_or(std::string()));
        return encodeText(*content, view.encoding);
    }
    if (text.isEmpty()) return std::string();
    if (view.isPrettyPrinted) return restoreJsonWhitespace(text.toStdString(), before);
    if (before.find('\r') == std::string::npos) return text.toStdString();
    return withLineEndingsOf(text, before).toStdString();
}

std::optional<SyntaxError> findSyntaxError(const QString& text, DataFormat format) {
    switch (format) {
        case DataFormat::Text:
            return std::nullopt;
        case DataFormat::Json:
            return jsonSyntaxError(text);
        case DataFormat::Xml:
            return xmlSyntaxError(text);
        case DataFormat::Hex: {
            if (model::fromHexText(text)) return std::nullopt;
            const auto bad = std::find_if(text.begin(), text.end(), [](QChar c) {
                return !c.isSpace() && !(c.unicode() < 128 && std::isxdigit(static_cast<unsigned char>(c.toLatin1())));
            });
            const QString message = bad == text.end() ? FormatText::tr("odd number of hex digits")
                                                      : FormatText::tr("not a hex digit (0-9, a-f)");
            return errorAt(text, bad - text.begin(), message);
        }
    }
    return std::nullopt;
}

std::optional<SyntaxError> findEncodingError(const QString& text, const QByteArray& encoding) {
    const auto canEncode = [&](qsizetype length) {
        if (length > 0 && length < text.size() && text[length].isLowSurrogate()) --length;
        return encodeText(text.first(length).toStdString(), encoding).has_value();
    };
    if (encoding.isEmpty() || canEncode(text.size())) return std::nullopt;
    qsizetype good = 0;
    for (qsizetype bad = text.size(); good + 1 < bad;)
        (canEncode((good + bad) / 2) ? good : bad) = (good + bad) / 2;
    return errorAt(text, good, FormatText::tr("%1 cannot encode this character").arg(QString::fromLatin1(encoding)));
}

QString formattedXml(const QString& text) {
    QString out;
    QXmlStreamReader reader(text);
    limitEntities(reader, text);
    QXmlStreamWriter writer(&out);
    writer.setAutoFormatting(true);
    writer.setAutoFormattingIndent(2);
    // Limit the output size. Indentation grows quadratically with nesting depth, and a DTD can add default attributes
    // to every element.
    const qsizetype maxSize = 8 * text.size() + 65536;
    while (!reader.atEnd()) {
        if (out.size() > maxSize) return text;
        reader.readNext();
        const bool undeclared = reader.isStartDocument() && reader.documentVersion().isEmpty();
        if (!undeclared && !reader.isWhitespace() && !reader.hasError()) writer.writeCurrentToken(reader);
    }
    return reader.hasError() ? text : out.trimmed();
}

}  // namespace qs::views
