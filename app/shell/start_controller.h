// Creates the start page, populates it with what the user can continue, and handles its requests.
#pragma once

#include "app/workspaces/learn/learn.h"

namespace qs::app {

class RunFiles;
class StartPage;

/// Requires: `files` outlives the page.
StartPage* makeStartPage(RunFiles& files, const std::function<void(const QString&)>& showCluster);
/// Returns the built-in lessons and the callbacks that the Learn tab needs. `makeView` creates the widget that displays
/// the run. `lockView` is passed through to LearnHooks.
LearnHooks makeLearnHooks(RunFiles& files, const std::function<QWidget*()>& makeView, const ViewFactory& lockView);

}  // namespace qs::app
