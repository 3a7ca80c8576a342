// The first click of a double click can put another button under the mouse, which the second one would press unread.
#pragma once

namespace qs::app {

/// Drops a press at the present place of the mouse, in any window, if it comes within the time of a double click.
void ignoreSecondClick();

}  // namespace qs::app
