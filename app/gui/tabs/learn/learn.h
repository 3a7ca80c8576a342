// The Learn tab. It shows the lesson list or, during a lesson or an exercise, the run with a panel beside it.
#pragma once

#include <functional>

#include "app/common/lesson_state.h"
#include "app/gui/tabs/learn/lesson_list.h"
#include "app/gui/ui/frame/tab.h"
#include "app/model/run/view_context.h"

namespace qs::tabs {

/// Services that the main window provides to the Learn tab.
struct LearnHooks {
    std::function<QList<LessonEntry>()> listLessons;                ///< Includes demos, workshops and the guide.
    std::function<void(const QString& file, int page)> openLesson;  ///< Plays a lesson from the start of a page.
    std::function<QWidget*()> createMainView;  ///< Creates the main view of the run, which contains a TopologyCanvas.
    std::function<void(const QString& link, const QString& search)> openGuide;
    std::function<void()> toggleRules = [] {};  ///< Opens or closes the Rules panel.
    std::function<void()> hurry = [] {};        ///< Passes quickly to the next caption.
    std::function<void(qsizetype workshop)> startWorkshop = [](qsizetype) {};
    std::function<void(bool isShown)> setLessonShown = [](bool) {};  ///< The list can replace the lesson.
    std::function<void()> setUpState = [] {};                        ///< Opens the dialog for a given state.
};

/// `current` is the lesson being played, or null.
LessonList* createLessonList(const LearnHooks& hooks, const LessonState* current);
/// `lesson` is the lesson being played, or null if there is none. It must outlive the tab.
ui::Tab learnTab(const model::ViewContext& context, LessonState* lesson, const LearnHooks& hooks);

}  // namespace qs::tabs
