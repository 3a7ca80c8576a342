// Prepares external text, such as znode names and the contents of files, for display. External text can have any length
// and can contain characters that Qt would interpret.
#pragma once

#include <QStringList>

namespace qs {

/// Names and paths longer than this are elided in titles, buttons and menus.
inline constexpr qsizetype MaxNameLength = 60;

/// Returns `text` with at most `maxLength` UTF-16 code units. An ellipsis replaces the middle of a longer text.
QString abbreviated(const QString& text, qsizetype maxLength = MaxNameLength);

/// Returns `name` for use in a menu item, button or tab: abbreviated, on one line, and with each ampersand escaped.
QString toButtonText(const QString& name);

/// Decodes the percent escapes in a znode name, which Dubbo and others use to store a URL as a name. Returns `name`
/// unchanged if the result would not be printable text.
QString percentDecoded(const QString& name);

/// Returns `text` prepared for word wrapping. Shortens the text to `maxLength` code units and inserts zero-width spaces
/// into long words. Each line break counts toward `maxLength` as a full line of characters. The function is idempotent.
QString toWrappableText(const QString& text, qsizetype maxLength);

/// Joins sentences with spaces, except after a Chinese full stop.
QString joinSentences(const QStringList& sentences);

/// Joins the words of a command, and quotes those that a POSIX shell would interpret.
QString shellCommand(QStringList words);

}  // namespace qs
