// Collects the texts that a window shows or gives to a screen reader, and finds those that are English. Tests of
// translations use it.
#pragma once

#include <QAbstractItemView>
#include <QRegularExpression>
#include <QWidget>
#include <algorithm>

#include "engine/trace/command/command.h"

namespace qs::test {

using namespace Qt::StringLiterals;

/// True if every line is a command of this program; commands are the same in every language.
inline bool isCommands(const QString& text) {
    const QStringList lines = text.split(u'\n');
    return std::all_of(lines.begin(), lines.end(),
                       [](const QString& line) { return command::parse(line.toStdString()).ok(); });
}

/// True if the text has three English words in a row and no Chinese character. Fewer words may be names or words of the
/// protocol. Commands do not count as English.
inline bool isEnglish(const QString& text) {
    if (isCommands(text)) return false;
    static const QRegularExpression words(u"[A-Za-z]{2,} [a-z]{2,} [a-z]{2,}"_s);
    static const QRegularExpression chinese(u"[\\x{4e00}-\\x{9fff}]"_s);
    return words.match(text).hasMatch() && !chinese.match(text).hasMatch();
}

/// All texts of the widget, accessible texts and the top-level cells of item views included.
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

/// The English texts of all child widgets of the window, hidden pages included. The window title is left out: it may be
/// the name of a scenario.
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
