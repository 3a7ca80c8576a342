#include "app/workspaces/learn/learn.h"

#include "app/workspaces/learn/lesson_view.h"

namespace qs::app {

Workspace learnWorkspace(const Context& context, LessonState* lesson, const LearnDesk& desk) {
    Workspace out{QStringLiteral("learn"), LessonList::tr("Learn"), 2, {}, {}, false, lesson != nullptr};
    if (lesson) {
        out.make = [context, lesson, desk] { return new LessonView(context, *lesson, desk); };
    } else {
        out.make = [desk] {
            auto* list = new LessonList(desk.list());
            QObject::connect(list, &LessonList::chosen, list, desk.open);
            return list;
        };
    }
    return out;
}

}  // namespace qs::app
