// The formats for viewing and editing znode data. Viewing never changes the data, because text can be edited only if
// the bytes survive a round trip through it.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "engine/zookeeper/tree/tree.h"

namespace qs::views {

enum class DataFormat { Text, Json, Hex, Gzip };

/// Describes how data is displayed as text.
struct DataDisplayOptions {
    DataFormat format = DataFormat::Text;
    /// If true, single-line JSON is pretty-printed with one value per line. Whitespace that the user types between
    /// tokens is ignored, unless the JSON is invalid.
    bool isPrettyPrinted = false;
    /// If true, the text only approximates the bytes, and must not be edited. See isEditableText().
    bool isLossy = false;
};

/// Text that is being edited, with the state needed to resume editing it.
struct DataDraft {
    QString text;
    DataDisplayOptions displayOptions;
    std::string originalBytes;         ///< The bytes from which the text was created.
    std::optional<std::string> bytes;  ///< The bytes that the text represents, or nullopt if there are none.
};

/// Returns true if the bytes can be edited as text, meaning that they satisfy isPlainText() (see znode_text.h) apart
/// from their line endings, which must be all LF or all CRLF.
bool isEditableText(const std::string& bytes);
/// Like contentPreview() (see znode_text.h), but reads only the start of the data, so it is fast for large values.
/// Accepts CRLF line endings. Puts `quote` around text, but not around the size of binary data.
QString dataPreviewText(const tree::Data& data, const QString& quote = {});
/// Returns true if the bytes form a single line, ignoring leading and trailing whitespace.
bool isSingleLine(const std::string& bytes);
/// Returns true if the bytes are single-line JSON, which can be pretty-printed.
bool isSingleLineJson(const std::string& bytes);
/// Returns Hex unless the bytes are UTF-8 without control characters other than whitespace.
DataFormat detectFormat(const std::string& bytes);

/// Returns the content of a gzip file, or nullopt if the bytes are none or the content exceeds 16 MiB.
std::optional<std::string> gunzip(const std::string& bytes);
/// Returns the characters for a line of hex digits, with a period for each byte that is not printable ASCII.
QString textColumnOf(const QString& hexLine);

/// Converts bytes to editor text. Unless the view is Hex or lossy, the bytes must satisfy isEditableText(). For
/// pretty-printing, they must also satisfy isSingleLineJson().
QString toDisplayText(const std::string& bytes, const DataDisplayOptions& view);
/// The inverse of toDisplayText(). Unedited parts keep the line endings and JSON whitespace of `before`, the bytes from
/// which the text was created. Returns nullopt if `text` is not valid hex. Returns `before` if the view is lossy.
std::optional<std::string> fromDisplayText(const QString& text, const DataDisplayOptions& view,
                                           const std::string& before);

struct SyntaxError {
    int line = 1;      ///< 1-based.
    int column = 1;    ///< 1-based, in characters.
    int position = 0;  ///< The index in the text.
    QString message;
};
/// Returns the first syntax error, or nullopt if `text` is well-formed in `format`. Plain text is always well-formed.
std::optional<SyntaxError> findSyntaxError(const QString& text, DataFormat format);

}  // namespace qs::views
