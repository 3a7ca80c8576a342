#include "app/gui/ui/widgets/tooltip_refresh.h"

#include <QApplication>
#include <QCursor>
#include <QHelpEvent>
#include <QToolTip>

namespace qs::ui {

void refreshToolTip(QWidget& widget) {
    if (!QToolTip::isVisible()) return;
    QWidget* hovered = QApplication::widgetAt(QCursor::pos());
    if (!widget.isAncestorOf(hovered)) return;

    QHelpEvent again(QEvent::ToolTip, hovered->mapFromGlobal(QCursor::pos()), QCursor::pos());
    QApplication::sendEvent(hovered, &again);
}

}  // namespace qs::ui
