#include "app/workspaces/learn/learn.h"

#include "app/workspaces/learn/lesson_view.h"

namespace qs::app {

namespace {

LessonList* makeLessonList(const LearnDesk& desk) {
    auto* list = new LessonList(desk.list());
    QObject::connect(list, &LessonList::chosen, list, desk.open);
    return list;
}

}  // namespace

Workspace learnWorkspace(const Context& context, LessonFacts* lesson, const LearnDesk& desk) {
    Workspace out{QStringLiteral("learn"), LessonList::tr("Learn"), 2, {}, {}, false, lesson != nullptr};
    if (lesson) {
        out.make = [context, lesson, desk] { return new LessonView(context, *lesson, desk); };
    } else {
        out.make = [desk] { return makeLessonList(desk); };
    }
    return out;
}

}  // namespace qs::app
