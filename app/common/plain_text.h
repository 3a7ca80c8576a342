// Prepares external text, such as znode names and the contents of files, for display. External text can have any length
// and can contain characters that Qt would interpret.
#pragma once

#include <QString>

namespace qs::app {

/// Ends a piece of a long line inside LongLineEdit. The code point is unassigned, and fonts draw nothing for it.
inline constexpr QChar LinePieceMark{0xfff8};

/// The length at which a name or path is shortened in a title, button or menu.
inline constexpr qsizetype MaxNameLength = 60;

/// Returns `text` with at most `maxLength` UTF-16 code units. An ellipsis replaces the middle of a longer text.
QString abbreviated(const QString& text, qsizetype maxLength = MaxNameLength);

/// Returns `name` for use in a menu item, button or tab: abbreviated, on one line, and with each ampersand escaped.
QString buttonText(const QString& name);

/// Returns `text` for display with word wrap. Shortens it to `maxLength` code units, where a line break counts as a
/// whole line, and inserts zero-width spaces into long words so that they can wrap. Applying it twice changes nothing.
QString wrappable(const QString& text, qsizetype maxLength);

}  // namespace qs::app
