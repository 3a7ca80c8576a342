// Creates the start page, populates it with what the user can continue, and handles its requests.
#pragma once

#include "app/gui/tabs/learn/learn.h"

namespace qs::tabs {
class StartPage;
}

namespace qs::window {

class RunFiles;

/// Requires: `files` outlives the page.
tabs::StartPage* makeStartPage(RunFiles& files, const std::function<void(const QString&)>& showCluster);
/// Returns the built-in lessons and the callbacks that the Learn tab needs. `makeView` creates the widget that displays
/// the run.
tabs::LearnHooks makeLearnHooks(RunFiles& files, const std::function<QWidget*()>& makeView);

}  // namespace qs::window
