// Prevents accidental clicks. The first click of a double-click can cause a different button to appear under the mouse,
// where it would receive the second click.
#pragma once

namespace qs::ui {

/// Ignores mouse presses at the current mouse position, in any window, for the duration of the double-click interval.
void ignoreSecondClick();

}  // namespace qs::ui
