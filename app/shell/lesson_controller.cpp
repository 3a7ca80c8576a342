#include "app/shell/lesson_controller.h"

#include "app/model/store/text.h"
#include "app/shell/main_window.h"

namespace qs::shell {

LessonController::LessonController(backend::BackendHandle& handle, model::LiveStatus& live, LessonState& lesson,
                                   bool hasBranches)
    : m_lesson(lesson) {
    const auto follow = [this, &live, &lesson, hasBranches](const LessonPosition& position) {
        const bool startsAtRecap = !lesson.page() && position.stage == LessonPosition::Stage::Finished;
        lesson.setPosition(position);
        emit advanced();
        // A lesson with branches shows the first two side by side with its last explanation.
        if (hasBranches && (position.stage == LessonPosition::Stage::Explanation || startsAtRecap) &&
            position.pageNumber == lesson.lesson().pages.size())
            emit live.branches().comparisonRequested(1);
    };
    connect(&handle.backend().scenarioSignals, &backend::ScenarioSignals::lessonAdvanced, this, follow);
    const auto forward = [&](void (LessonState::*request)(), void (backend::LessonControl::*method)()) {
        connect(&lesson, request, this, [this, &handle, method] {
            emit resumeRequested();
            handle.call(method);
        });
    };
    forward(&LessonState::continueRequested, &backend::LessonControl::continueLesson);
    forward(&LessonState::taskRequested, &backend::LessonControl::performTask);
}

QString LessonController::offTaskHint() const {
    const LessonPosition::Stage stage = m_lesson.position().stage;
    if (stage == LessonPosition::Stage::Task)
        return MainWindow::tr("That is not part of this step. Your task is to %1")
            .arg(model::translated(m_lesson.page()->task));
    return stage == LessonPosition::Stage::Question ? MainWindow::tr("Answer the lesson's question first")
                                                    : MainWindow::tr("Wait until the lesson has shown the answer");
}

}  // namespace qs::shell

#include "moc_lesson_controller.cpp"
