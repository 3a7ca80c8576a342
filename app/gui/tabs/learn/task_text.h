// Describes the state of a lesson's task.
#pragma once

#include <QString>

#include "app/common/lesson_state.h"

namespace qs::model {
class TraceIndex;
}

namespace qs::tabs {

/// Says what the task waits for, or how it has ended. Requires: the page has a task. `index` is the lesson's trace.
QString taskStatusText(const LessonState& lesson, const model::TraceIndex& index);
/// Returns the latest hint or the outcome of a replay, or an empty string. Requires: LessonState::hasAttempt().
QString attemptDetailsText(const LessonState& lesson, const model::TraceIndex& index);

}  // namespace qs::tabs
