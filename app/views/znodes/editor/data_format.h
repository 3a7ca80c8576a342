// Formats in which the data of a znode is shown and edited. Showing never changes bytes: a format is offered only for
// bytes that survive the conversion to text and back.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

enum class DataFormat { Text, Json, Xml, Hex };

/// A way to show data as text.
struct DataView {
    DataFormat format = DataFormat::Text;
    /// JSON that is written on one line is shown with one value a line. White space that the user types there does not
    /// count.
    bool formatted = false;
};

/// A possibly incomplete text with the state that is needed to resume editing it.
struct DataDraft {
    QString text;
    DataView view;
    std::string originalBytes;         ///< The bytes from which the text was created.
    std::optional<std::string> bytes;  ///< The bytes that the text represents, or nullopt for invalid hex.
};

/// Whether the bytes can be edited as text: isPlainText() (znode_text.h) is true of them, or would be if they had no
/// carriage return at the ends of lines.
bool isEditableText(const std::string& bytes);
/// contentPreview() (znode_text.h) of the beginning alone, which is fast for large data. Lines may end with CR LF.
QString previewOf(const tree::Data& data);
/// White space at the ends does not count.
bool isOneLine(const std::string& bytes);
/// Whether the bytes are JSON on one line, which can be shown formatted.
bool canBeFormatted(const std::string& bytes);
/// The format that fits the bytes best.
DataFormat detectFormat(const std::string& bytes);

/// Requires: the format is Hex or isEditableText(bytes), and canBeFormatted(bytes) if `view` is formatted.
QString toDisplayText(const std::string& bytes, DataView view);
/// The inverse of toDisplayText(). What the user has not touched keeps the bytes of `before`, from which the text
/// began: the ends of lines, and the white space of formatted JSON. nullopt: the format is Hex, and `text` is not hex.
std::optional<std::string> fromDisplayText(const QString& text, DataView view, const std::string& before);

struct SyntaxError {
    int line = 1;    ///< line of the error, from 1
    int column = 1;  ///< column of the error in characters, from 1
    QString message;
};
/// The first error that keeps `text` from being well formed in `format`; nullopt: there is none, as always for Text.
std::optional<SyntaxError> findSyntaxError(const QString& text, DataFormat format);
/// XML with one element a line, for reading only. Returns `text` unchanged if it is malformed or if formatting
/// would make it many times larger.
QString formattedXml(const QString& text);

}  // namespace qs::app
