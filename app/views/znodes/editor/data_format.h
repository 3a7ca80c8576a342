// The formats for viewing and editing znode data. Viewing never changes the data, because a format is offered only if
// the bytes survive a round trip through text.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

enum class DataFormat { Text, Json, Xml, Hex };

/// Describes how data is displayed as text.
struct DataView {
    DataFormat format = DataFormat::Text;
    /// If true, single-line JSON is pretty-printed with one value per line. Whitespace typed by the user is ignored.
    bool formatted = false;
};

/// A possibly incomplete text with the state that is needed to resume editing it.
struct DataDraft {
    QString text;
    DataView view;
    std::string originalBytes;         ///< The bytes from which the text was created.
    std::optional<std::string> bytes;  ///< The bytes that the text represents, or nullopt for invalid hex.
};

/// Returns true if the bytes can be edited as text, meaning that they satisfy isPlainText() (see znode_text.h) apart
/// from CRLF line endings.
bool isEditableText(const std::string& bytes);
/// Returns contentPreview() (see znode_text.h) of only the start of the data, which is fast for large values. Accepts
/// CRLF line endings.
QString previewOf(const tree::Data& data);
/// Ignores leading and trailing whitespace.
bool isOneLine(const std::string& bytes);
/// Returns true if the bytes are single-line JSON, which can be pretty-printed.
bool canBeFormatted(const std::string& bytes);
/// Returns the most suitable format for the bytes.
DataFormat detectFormat(const std::string& bytes);

/// The bytes must satisfy isEditableText() unless the format is Hex, and canBeFormatted() if `view` is formatted.
QString toDisplayText(const std::string& bytes, DataView view);
/// The inverse of toDisplayText(). Unedited parts keep the line endings and JSON whitespace of `before`, the bytes from
/// which the text was created. Returns nullopt if the format is Hex and `text` is not valid hex.
std::optional<std::string> fromDisplayText(const QString& text, DataView view, const std::string& before);

struct SyntaxError {
    int line = 1;    ///< 1-based.
    int column = 1;  ///< 1-based, in characters.
    QString message;
};
/// Returns the first syntax error, or nullopt if `text` is well-formed in `format`. Plain text is always well-formed.
std::optional<SyntaxError> findSyntaxError(const QString& text, DataFormat format);
/// Pretty-prints XML with one element per line, for display only. Returns `text` unchanged if it is malformed or if
/// formatting would make it many times larger.
QString formattedXml(const QString& text);

}  // namespace qs::app
