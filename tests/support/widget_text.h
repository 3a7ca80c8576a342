// Collects the text that a window displays or exposes to screen readers, and finds untranslated English. Used by
// translation tests.
#pragma once

#include <QAbstractItemView>
#include <QRegularExpression>
#include <QWidget>
#include <algorithm>

#include "engine/trace/command/command.h"

namespace qs::test {

using namespace Qt::StringLiterals;

/// Returns true if every line is a Quorumscope command. Commands are not translated.
inline bool isCommands(const QString& text) {
    const QStringList lines = text.split(u'\n');
    return std::all_of(lines.begin(), lines.end(),
                       [](const QString& line) { return command::parse(line.toStdString()).ok(); });
}

/// Returns true if the text has three consecutive English words and no Chinese characters. Shorter runs may be names or
/// protocol terms. Commands do not count as English.
inline bool isEnglish(const QString& text) {
    if (isCommands(text)) return false;
    static const QRegularExpression words(u"[A-Za-z]{2,} [a-z]{2,} [a-z]{2,}"_s);
    static const QRegularExpression chinese(u"[\\x{4e00}-\\x{9fff}]"_s);
    return words.match(text).hasMatch() && !chinese.match(text).hasMatch();
}

/// Returns all text of the widget, including accessible text and the top-level cells of item views.
inline QStringList widgetTexts(const QWidget& widget) {
    QStringList texts{widget.toolTip(), widget.accessibleName(), widget.accessibleDescription(), widget.windowTitle()};
    for (const char* property : {"text", "placeholderText", "title"})
        texts << widget.property(property).toString();
    const auto* view = qobject_cast<const QAbstractItemView*>(&widget);
    if (!view || !view->model()) return texts;
    for (int column = 0; column < view->model()->columnCount(); ++column) {
        texts << view->model()->headerData(column, Qt::Horizontal).toString();
        for (int row = 0; row < view->model()->rowCount(); ++row)
            texts << view->model()->index(row, column).data().toString();
    }
    return texts;
}

/// Returns the English text in all child widgets of the window, including hidden pages. Skips the window title, which
/// may be a scenario name.
inline QStringList englishIn(const QWidget& window) {
    QStringList found;
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        if (widget->objectName().startsWith(u"qt_"_s)) continue;  // widgets of Qt's own dialogs, which Qt translates
        for (const QString& text : widgetTexts(*widget)) {
            if (isEnglish(text)) found << text;
        }
    }
    return found;
}

}  // namespace qs::test
