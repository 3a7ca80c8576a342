// Makes the start page: gives it the supplied scenarios and the recent files, and does what it asks for.
#pragma once

#include "app/workspaces/learn/learn.h"

namespace qs::app {

class RunFiles;
class StartPage;

/// Requires: `files` outlives the page.
StartPage* makeStartPage(RunFiles& files, QWidget* parent);
/// The supplied lessons, for the workspace Learn. `createTopologyView`: makes the picture of the run. `lock`: see
/// LearnHooks.
LearnHooks makeLearnController(RunFiles& files, const std::function<QWidget*()>& makeView, const Workspace& lock);

}  // namespace qs::app
