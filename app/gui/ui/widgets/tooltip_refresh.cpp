#include "app/gui/ui/widgets/tooltip_refresh.h"

#include <QApplication>
#include <QCursor>
#include <QHelpEvent>
#include <QToolTip>

namespace qs::ui {

void refreshToolTip(QWidget& widget) {
    if (!QToolTip::isVisible() || QApplication::widgetAt(QCursor::pos()) != &widget) return;

    QHelpEvent again(QEvent::ToolTip, widget.mapFromGlobal(QCursor::pos()), QCursor::pos());
    QApplication::sendEvent(&widget, &again);
}

}  // namespace qs::ui
