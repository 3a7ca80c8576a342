// The formats for viewing and editing znode data. Viewing never changes the data, because a format is offered only if
// the bytes survive a round trip through text.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "app/views/znodes/editor/text_encoding.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::views {

enum class DataFormat { Text, Json, Xml, Hex };

/// Describes how data is displayed as text.
struct DataDisplayOptions {
    DataFormat format = DataFormat::Text;
    /// If true, single-line JSON is pretty-printed with one value per line. Whitespace typed by the user is ignored.
    bool isPrettyPrinted = false;
    QByteArray encoding = {};  ///< One of textEncodings(). Empty for UTF-8 and for the Hex format.
};

/// Text that is being edited, with the state needed to resume editing it.
struct DataDraft {
    QString text;
    DataDisplayOptions displayOptions;
    std::string originalBytes;         ///< The bytes from which the text was created.
    std::optional<std::string> bytes;  ///< The bytes that the text represents, or nullopt if there are none.
};

/// Returns true if the bytes can be edited as text, meaning that they satisfy isPlainText() (see znode_text.h) apart
/// from CRLF line endings.
bool isEditableText(const std::string& bytes);
/// Returns the text in UTF-8, or nullopt unless it satisfies isEditableText().
std::optional<std::string> editableContent(const std::string& bytes, const QByteArray& encoding);
/// Like contentPreview() (see znode_text.h), but reads only the start of the data, so it is fast for large values.
/// Accepts CRLF line endings.
QString dataPreviewText(const tree::Data& data);
/// Returns true if the bytes form a single line, ignoring leading and trailing whitespace.
bool isSingleLine(const std::string& bytes);
/// Returns true if the bytes are single-line JSON, which can be pretty-printed.
bool isSingleLineJson(const std::string& bytes);
/// Returns the most suitable format for the bytes.
DataFormat detectFormat(const std::string& bytes);

/// Converts bytes to editor text. Unless the format is Hex, the bytes must have an editableContent(). For
/// pretty-printing, it must also satisfy isSingleLineJson().
QString toDisplayText(const std::string& bytes, const DataDisplayOptions& view);
/// The inverse of toDisplayText(). Unedited parts keep the line endings and JSON whitespace of `before`, the bytes from
/// which the text was created. Returns nullopt if `text` is not valid hex, or has a character that the encoding lacks.
std::optional<std::string> fromDisplayText(const QString& text, const DataDisplayOptions& view,
                                           const std::string& before);

struct SyntaxError {
    int line = 1;    ///< 1-based.
    int column = 1;  ///< 1-based, in characters.
    QString message;
};
/// Returns the first syntax error, or nullopt if `text` is well-formed in `format`. Plain text is always well-formed.
std::optional<SyntaxError> findSyntaxError(const QString& text, DataFormat format);
/// Returns the position of the first character that the encoding lacks, or nullopt if there is none.
std::optional<SyntaxError> findEncodingError(const QString& text, const QByteArray& encoding);
/// Pretty-prints XML with one element per line, for display only. Returns `text` unchanged if it is malformed or if
/// formatting would make it many times larger.
QString formattedXml(const QString& text);

}  // namespace qs::views
