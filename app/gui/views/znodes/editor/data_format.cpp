#include "app/gui/views/znodes/editor/data_format.h"

#include <libdeflate.h>

#include <QCoreApplication>
#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>

#include "app/common/strings/to_qstring.h"
#include "app/gui/views/znodes/editor/json_text.h"
#include "app/model/store/znode_text.h"

namespace qs::views {

namespace {

struct FormatText {
    Q_DECLARE_TR_FUNCTIONS(DataFormat)
};

std::string withLfLineEndings(const std::string& bytes) {
    return QByteArray::fromStdString(bytes).replace("\r\n", "\n").toStdString();
}

/// Returns the first `length` bytes, or up to three fewer to avoid splitting a UTF-8 character.
std::string_view utf8Prefix(std::string_view bytes, std::size_t length) {
    const auto isContinuationByte = [bytes](std::size_t at) {
        return at > 0 && at < bytes.size() && (static_cast<unsigned char>(bytes[at]) & 0xc0U) == 0x80;
    };
    for (int back = 0; back < 3 && isContinuationByte(length); ++back)
        --length;
    return bytes.substr(0, length);
}

bool isBinary(const std::string& bytes) {
    const auto isControl = [](unsigned char c) { return c < ' ' && c != '\t' && c != '\n' && c != '\r'; };
    return std::ranges::any_of(bytes, isControl) || !QByteArrayView(bytes).isValidUtf8();
}

/// Replaces the characters that are invisible, or that a QTextDocument would interpret.
QString withPrintableCharacters(QString text) {
    for (QChar& c : text) {
        const bool isShown = c.isPrint() || c.isSurrogate() || c == u'\n' || c == u'\t';
        if (!isShown || c == QChar::ParagraphSeparator) c = QChar::ReplacementCharacter;
    }
    return text;
}

SyntaxError errorAt(const QString& text, qsizetype offset, const QString& message) {
    const QString before = text.left(offset);
    const auto line = before.count(u'\n');
    const auto column = offset - (before.lastIndexOf(u'\n') + 1);
    return {.line = static_cast<int>(line) + 1,
            .column = static_cast<int>(column) + 1,
            .position = static_cast<int>(offset),
            .message = message};
}

/// Like json::accept(), this builds no tree, but it also reports where the text stops being valid.
struct JsonValidator : nlohmann::detail::json_sax_acceptor<nlohmann::json> {
    std::size_t errorOffset = 0;  ///< In bytes.

    // NOLINTNEXTLINE(readability-identifier-naming,bugprone-derived-method-shadowing-base-method): the library's hook
    bool parse_error(std::size_t bytesRead, const std::string& token, const nlohmann::json::exception&) {
        const bool isUnexpectedString = token.starts_with('"') && token.ends_with('"');
        errorOffset = bytesRead - (isUnexpectedString ? std::min(token.size(), bytesRead) : 1);
        return false;
    }
};

std::optional<SyntaxError> jsonSyntaxError(const QString& text) {
    std::string bytes = text.toStdString();
    std::ranges::replace(bytes, '\0', '\1');  // The parser would take a NUL for the end of the text.

    JsonValidator validator;
    if (nlohmann::json::sax_parse(bytes, &validator)) return std::nullopt;

    const qsizetype offset = toQString(utf8Prefix(bytes, validator.errorOffset)).size();
    return errorAt(text, offset, FormatText::tr("invalid JSON"));
}

}  // namespace

bool isEditableText(const std::string& bytes) {
    const auto returns = std::ranges::count(bytes, '\r');
    const bool hasMixedLineEndings = returns > 0 && returns != std::ranges::count(bytes, '\n');
    return !hasMixedLineEndings && model::isPlainText(withLfLineEndings(bytes));
}

QString dataPreviewText(const tree::Data& data, const QString& quote) {
    constexpr std::size_t SampleBytes = 4096;
    std::string head(utf8Prefix(*data, SampleBytes));
    if (head.size() < data.size() && head.ends_with('\r')) head.pop_back();

    head = withLfLineEndings(head);
    if (head.empty() || !model::isPlainText(head)) return model::contentPreview(data);
    return quote + model::contentPreview(tree::Data(head)) + quote;
}

bool isSingleLine(const std::string& bytes) {
    return !QByteArrayView(bytes).trimmed().contains('\n');
}

bool isSingleLineJson(const std::string& bytes) {
    return isSingleLine(bytes) && detectFormat(bytes) == DataFormat::Json;
}

DataFormat detectFormat(const std::string& bytes) {
    if (isBinary(bytes)) return DataFormat::Hex;

    // A number or a word such as "true" is valid JSON, but more likely plain text.
    const QByteArrayView text = QByteArrayView(bytes).trimmed();
    const bool isStructured = text.endsWith('}') || text.endsWith(']');
    return isStructured && nlohmann::json::accept(bytes) ? DataFormat::Json : DataFormat::Text;
}

std::optional<std::string> gunzip(const std::string& bytes) {
    constexpr std::size_t MaxContentBytes = 16UZ << 20U;
    if (!bytes.starts_with("\x1f\x8b")) return std::nullopt;

    const std::shared_ptr<libdeflate_decompressor> decompressor(libdeflate_alloc_decompressor(),
                                                                libdeflate_free_decompressor);
    const auto content = std::make_unique_for_overwrite<char[]>(MaxContentBytes);
    std::size_t size = 0;
    const libdeflate_result status = libdeflate_gzip_decompress(decompressor.get(), bytes.data(), bytes.size(),
                                                                content.get(), MaxContentBytes, &size);
    return status == LIBDEFLATE_SUCCESS ? std::optional(std::string(content.get(), size)) : std::nullopt;
}

QString textColumnOf(const QString& hexLine) {
    std::string out = model::fromHexText(hexLine).value_or("");
    std::ranges::replace_if(
        out, [](char c) { return c < ' ' || c > '~'; }, '.');
    return QString::fromLatin1(out);
}

QString toDisplayText(const std::string& bytes, const DataDisplayOptions& view) {
    if (view.format == DataFormat::Gzip) {
        const std::string content = gunzip(bytes).value_or("");
        return toDisplayText(content, {.isPrettyPrinted = isSingleLineJson(content), .isLossy = true});
    }
    if (view.format == DataFormat::Hex) return model::toHexText(bytes);
    if (view.isPrettyPrinted) return toQString(formattedJson(bytes));

    const QString text = toQString(withLfLineEndings(bytes));
    return view.isLossy ? withPrintableCharacters(text) : text;
}

std::optional<std::string> fromDisplayText(const QString& text, const DataDisplayOptions& view,
                                           const std::string& before) {
    if (view.isLossy) return before;
    if (view.format == DataFormat::Hex) return model::fromHexText(text);
    if (text.isEmpty()) return std::string();
    // In invalid JSON, it is not known which whitespace is part of a string.
    const bool restoresWhitespace = view.isPrettyPrinted && isSingleLine(before) && !jsonSyntaxError(text);
    if (restoresWhitespace) return restoreJsonWhitespace(text.toStdString(), before);

    QByteArray bytes = text.toUtf8();
    if (before.contains("\r\n")) bytes.replace("\n", "\r\n");
    return bytes.toStdString();
}

std::optional<SyntaxError> findSyntaxError(const QString& text, DataFormat format) {
    switch (format) {
        case DataFormat::Text:
        case DataFormat::Gzip:
            return std::nullopt;
        case DataFormat::Json:
            return jsonSyntaxError(text);
        case DataFormat::Hex: {
            if (model::fromHexText(text)) return std::nullopt;

            const auto isAllowed = [](QChar c) {
                return c.isSpace() || (c.unicode() < 128 && std::isxdigit(c.unicode()));
            };
            const auto bad = std::ranges::find_if_not(text, isAllowed);
            const QString message = bad == text.end() ? FormatText::tr("odd number of hex digits")
                                                      : FormatText::tr("not a hex digit (0-9, a-f)");
            return errorAt(text, bad - text.begin(), message);
        }
    }
    return std::nullopt;
}

}  // namespace qs::views
