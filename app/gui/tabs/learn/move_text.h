// Describes the moves of a task with a goal.
#pragma once

#include <QString>

#include "engine/base/lesson.h"
#include "engine/trace/record/tables.h"

namespace qs::tabs {

/// Returns a phrase such as "crash node 3". A rare move is described by its command.
QString describeMove(const LessonMove& move, const trace::Tables& tables);
/// Returns a sentence that lists the allowed kinds of moves.
QString describeAllowedMoves(const TaskOptions& options);

}  // namespace qs::tabs
