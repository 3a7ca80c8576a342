// A read-only znode tree beside the topology view, for a lesson about the data. Unlike the Znodes panel, it never
// covers the lesson's questions, and stays in presenter mode.
#pragma once

#include "app/model/run/run.h"

class QWidget;

namespace qs::views {

/// Returns a widget that owns `stage`, and shows the committed znodes at the cursor beside it. `run` must outlive it.
QWidget* withZnodeTree(QWidget* stage, const model::Run& run);

}  // namespace qs::views
