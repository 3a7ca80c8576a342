#include "app/gui/tabs/learn/learn.h"

#include <algorithm>

#include "app/gui/tabs/learn/exercise_card.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/lesson_view.h"

namespace qs::tabs {

namespace {

/// Returns the exercise that follows `file` in the list, or an empty entry if there is none.
LessonEntry exerciseAfter(const QString& file, const QList<LessonEntry>& lessons) {
    const auto current = std::ranges::find(lessons, file, &LessonEntry::filePath);
    if (current == lessons.end()) return {};

    const auto next = std::ranges::find_if(current + 1, lessons.end(), &LessonEntry::isExercise);
    return next == lessons.end() ? LessonEntry() : *next;
}

}  // namespace

ui::Tab learnTab(const model::ViewContext& context, LessonState* lesson, const LearnHooks& hooks) {
    ui::Tab out{.name = QStringLiteral("learn"),
                .title = LessonList::tr("Learn"),
                .shortcutDigit = 2,
                .hasPanels = false,
                .hasTimeBar = lesson != nullptr};
    if (lesson) {
        out.createView = [context, lesson, hooks] { return new LessonView(context, *lesson, hooks); };
    } else {
        out.createView = [hooks] {
            auto* list = new LessonList(hooks.listLessons());
            QObject::connect(list, &LessonList::lessonSelected, list, hooks.openLesson);
            QObject::connect(list, &LessonList::guideRequested, list, hooks.openGuide);
            QObject::connect(list, &LessonList::workshopSelected, list, hooks.startWorkshop);
            return list;
        };
    }
    return out;
}

QWidget* createExerciseHeader(const model::ViewContext& context, LessonState& lesson, const LearnHooks& hooks) {
    auto* card = new ExerciseCard(lesson, context.run.index, ExerciseCard::Placement::Header);
    const bool hasQuestion = lesson.lesson().hasQuestion();
    const LessonEntry next = hasQuestion ? LessonEntry() : exerciseAfter(lesson.lesson().file, hooks.listLessons());
    card->setNextExercise(next.question);

    QObject::connect(card, &ExerciseCard::nextRequested, card, [&lesson, hooks, hasQuestion, next] {
        if (hasQuestion || !lesson.isOnLastPage()) return lesson.advance();
        if (!next.isExercise) return hooks.showLearnTab();
        hooks.openLesson(next.filePath, pageToResume(next.filePath, next.pageCount));
    });
    return card;
}

}  // namespace qs::tabs
