// Keeps an open tool tip true.
#pragma once

class QWidget;

namespace qs::app {

/// Asks `widget` for its tool tip again, if one is open and the mouse rests there. For widgets that say something else
/// at each moment: a tool tip stays open for as long as the mouse rests.
void refreshToolTip(QWidget& widget);

}  // namespace qs::app
