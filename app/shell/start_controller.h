// Creates the start page, populates it with the built-in scenarios and recent files, and handles its requests.
#pragma once

#include "app/workspaces/learn/learn.h"

namespace qs::app {

class RunFiles;
class StartPage;

/// Requires: `files` outlives the page.
StartPage* makeStartPage(RunFiles& files, QWidget* parent);
/// Returns the built-in lessons and callbacks for the Learn tab. `makeView` creates the view of the run. For
/// `lockWorkspace`, see LearnHooks.
LearnHooks makeLearnHooks(RunFiles& files, const std::function<QWidget*()>& makeView, const Workspace& lockWorkspace);

}  // namespace qs::app
