// What a test does with widgets: it shows them, finds them by their object names, clicks and types.
#pragma once

#include <QLineEdit>
#include <QTest>

#include "tests/support/waiting.h"

namespace qs::test {

/// Returns the first descendant of type T with this object name, or with any name. Aborts the test if there is none.
template <class T = QWidget>
T& child(const QObject& parent, const char* name = nullptr) {
    T* found = parent.findChild<T*>(QString::fromLatin1(name));
    if (!found) qFatal("found no %s named \"%s\"", T::staticMetaObject.className(), name ? name : "");
    return *found;
}

/// Shows a top-level widget, and waits until it is the active window. An invalid `size` keeps the widget's own.
inline void showWindow(QWidget& window, QSize size = {}) {
    if (size.isValid()) window.resize(size);
    window.show();
    window.activateWindow();
    if (!QTest::qWaitForWindowActive(&window, TimeoutMs)) qFatal("the window never became active");
}

/// Clicks with the left button at `position`, or in the center.
inline void click(QWidget& widget, QPoint position = {}) {
    QTest::mouseClick(&widget, Qt::LeftButton, {}, position);
}

/// Types over the text of the field, and presses Enter.
inline void enter(QLineEdit& field, const QString& text) {
    field.clear();
    QTest::keyClicks(&field, text);
    QTest::keyClick(&field, Qt::Key_Return);
}

}  // namespace qs::test
