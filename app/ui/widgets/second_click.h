// The first click of a double-click can bring a different button under the mouse, which the second click would then
// activate by accident.
#pragma once

namespace qs::app {

/// Ignores mouse presses at the current mouse position, in any window, for the duration of the double-click interval.
void ignoreSecondClick();

}  // namespace qs::app
