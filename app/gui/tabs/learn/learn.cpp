#include "app/gui/tabs/learn/learn.h"

#include "app/gui/tabs/learn/lesson_view.h"

namespace qs::tabs {

LessonList* createLessonList(const LearnHooks& hooks, const LessonState* current) {
    auto* list = new LessonList(hooks.listLessons(), current);
    QObject::connect(list, &LessonList::lessonSelected, list, hooks.openLesson);
    QObject::connect(list, &LessonList::guideRequested, list, hooks.openGuide);
    QObject::connect(list, &LessonList::workshopSelected, list, hooks.startWorkshop);
    QObject::connect(list, &LessonList::givenStateRequested, list, hooks.setUpState);
    return list;
}

ui::Tab learnTab(const model::ViewContext& context, LessonState* lesson, const LearnHooks& hooks) {
    ui::Tab out{.name = QStringLiteral("learn"),
                .title = LessonList::tr("Learn"),
                .shortcutDigit = 2,
                .hasPanels = false,
                .hasTimeBar = lesson != nullptr};
    if (lesson) {
        out.createView = [context, lesson, hooks] { return new LessonView(context, *lesson, hooks); };
    } else {
        out.createView = [hooks] { return createLessonList(hooks, nullptr); };
    }
    return out;
}

}  // namespace qs::tabs
