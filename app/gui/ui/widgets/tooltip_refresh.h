// Keeps a visible tooltip up to date.
#pragma once

class QWidget;

namespace qs::ui {

/// Requests the tooltip of `widget` again if a tooltip is visible and the mouse is over the widget. Use it for widgets
/// whose content changes while the user hovers.
void refreshToolTip(QWidget& widget);

}  // namespace qs::ui
