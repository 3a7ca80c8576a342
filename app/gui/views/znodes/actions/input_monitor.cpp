#include "app/gui/views/znodes/actions/input_monitor.h"

#include <QApplication>
#include <QKeyEvent>

namespace qs::views {

void InputMonitor::startMonitoring() {
    m_isIdle = true;
    qApp->installEventFilter(this);
}

bool InputMonitor::eventFilter(QObject* watched, QEvent* event) {
    const auto* key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event) : nullptr;
    if (!key && event->type() != QEvent::MouseButtonPress) return false;

    // The Enter key press that triggered startMonitoring() may still be propagating to parent widgets.
    if (key && (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter)) return false;

    const bool isTyped = key && !key->text().isEmpty();
    if (isTyped || m_panel.isAncestorOf(qobject_cast<QWidget*>(watched))) {
        m_isIdle = false;
        qApp->removeEventFilter(this);
    }
    return false;
}

}  // namespace qs::views
