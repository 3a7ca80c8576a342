// The workspace Learn: the list of lessons or, while the run is a lesson, its picture with the questions beside it.
#pragma once

#include <functional>

#include "app/common/lesson_state.h"
#include "app/model/run/context.h"
#include "app/ui/frame/workspace.h"
#include "app/workspaces/learn/lesson_list.h"

namespace qs::app {

/// The world around the workspace Learn.
struct LearnHooks {
    std::function<QList<LessonList::Entry>()> listLessons;          ///< the lessons on offer
    std::function<void(const QString& file, int page)> openLesson;  ///< plays a lesson from the begin of a page on
    std::function<QWidget*()> createTopologyView;                   ///< makes a topology canvas of the run
    Workspace lockWorkspace;  ///< the workspace that shows a lock of the run's clients
};

/// `lesson`: the lesson that the run plays; null: it plays none. Requires: `lesson` outlives the workspace.
Workspace learnWorkspace(const Context& context, LessonState* lesson, const LearnHooks& hooks);

}  // namespace qs::app
