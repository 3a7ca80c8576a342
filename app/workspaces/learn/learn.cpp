#include "app/workspaces/learn/learn.h"

#include "app/workspaces/learn/lesson_view.h"

namespace qs::app {

Workspace learnWorkspace(const Context& context, LessonState* lesson, const LearnHooks& hooks) {
    Workspace out{QStringLiteral("learn"), LessonList::tr("Learn"), 2, {}, {}, false, lesson != nullptr};
    if (lesson) {
        out.make = [context, lesson, hooks] { return new LessonView(context, *lesson, hooks); };
    } else {
        out.make = [hooks] {
            auto* list = new LessonList(hooks.list());
            QObject::connect(list, &LessonList::chosen, list, hooks.open);
            return list;
        };
    }
    return out;
}

}  // namespace qs::app
