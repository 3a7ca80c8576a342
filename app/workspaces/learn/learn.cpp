#include "app/workspaces/learn/learn.h"

#include "app/workspaces/learn/lesson_view.h"

namespace qs::workspaces {

ui::Workspace learnWorkspace(const model::ViewContext& context, LessonState* lesson, const LearnHooks& hooks) {
    ui::Workspace out{QStringLiteral("learn"), LessonList::tr("Learn"), 2, {}, {}, false, lesson != nullptr};
    if (lesson) {
        out.createView = [context, lesson, hooks] { return new LessonView(context, *lesson, hooks); };
    } else {
        out.createView = [hooks] {
            auto* list = new LessonList(hooks.listLessons());
            QObject::connect(list, &LessonList::lessonSelected, list, hooks.openLesson);
            QObject::connect(list, &LessonList::guideRequested, list, hooks.openGuide);
            return list;
        };
    }
    return out;
}

}  // namespace qs::workspaces
