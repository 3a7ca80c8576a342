// Turns a run and the pages that its author has added into a lesson. These functions replay the run, so they must not
// be called on the GUI thread. Their errors are translated sentences.
//
// - A question is explained when the run has become quiet for the last time before the next page or its end.
// - The solution of a goal is what the author did between its start and its moment.
// - A student's own solution takes another time and other messages. Later steps therefore use no event counts, and a
//   record number only to deliver a message that is not held. They also expect the roles that the author's solution
//   left. If the student's solution has left others, the Learn tab starts the next page from the author's.
#pragma once

#include "app/backend/simulator/run_replay.h"
#include "app/workspaces/authoring/lesson_draft.h"

namespace qs::workspaces {

/// Returns the actions of a scenario that a CommandLog has written, or an error if the run is too long for a lesson.
Result<backend::RunActions> readRun(const std::string& scenarioText);
/// Returns the text of the lesson, after playing it as a student who asks for each solution. Fails if the lesson cannot
/// be finished, or if waiting is enough to reach a goal. Requires: `pages` is a result of LessonDraft::pagesOf(), and
/// is not empty.
Result<std::string> assembleLesson(const backend::RunActions& run, const std::string& title, const std::string& recap,
                                   const std::vector<DraftPage>& pages);

}  // namespace qs::workspaces
