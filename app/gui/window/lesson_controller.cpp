#include "app/gui/window/lesson_controller.h"

#include "app/common/strings/plain_text.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/move_text.h"
#include "app/gui/window/main_window.h"

namespace qs::window {

using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

bool hasManualTask(const LessonPage& page) {
    return page.goalOptions && page.goalOptions->isManual;
}

bool isBeforeFirstPage(const LessonPosition& position) {
    return position.pageNumber == 0;
}

/// Returns whether continuing the lesson opens a task in which the student delivers the messages.
bool leadsToManualTask(const LessonState& state) {
    // A question is followed by the task on its own page.
    if (state.position().stage == Stage::Question) return hasManualTask(*state.page());

    // An exercise has no question, so its task opens with its page. Page numbers start at 1, which makes the number of
    // this page the index of the next one.
    const std::vector<LessonPage>& pages = state.lesson().pages;
    const std::size_t nextIndex = state.position().pageNumber;
    return nextIndex < pages.size() && pages[nextIndex].isExercise() && hasManualTask(pages[nextIndex]);
}

}  // namespace

LessonController::LessonController(backend::BackendHandle& handle, model::LiveStatus& live, LessonState& lesson,
                                   const backend::SimulatorBackendOptions& options)
    : m_handle(handle), m_live(live), m_lesson(lesson), m_scenario(options.wholeLesson.value_or(*options.scenario)) {
    connect(&handle.backend().scenarioSignals, &backend::ScenarioSignals::lessonAdvanced, this,
            &LessonController::follow);
    connect(&lesson, &LessonState::continueRequested, this, &LessonController::continueLesson);
    connect(&lesson, &LessonState::taskRequested, this, [this] {
        emit pauseRequested(false);
        m_handle.call(&backend::LessonControl::performTask);
    });
    connect(&lesson, &LessonState::restartRequested, this, &LessonController::restart);
    connect(&live, &model::LiveStatus::playbackChanged, this, &LessonController::finishIfResumed);
}

void LessonController::follow(const LessonPosition& position) {
    const LessonPosition before = m_lesson.position();
    const bool isOpening = isBeforeFirstPage(before);
    m_lesson.setPosition(position);
    emit advanced();

    // The recap counts as a page, although it has no number of its own.
    const bool reachesRecap = position.stage == Stage::Finished && m_lesson.lesson().hasQuestion();
    const bool turnsPage = !isOpening && (position.pageNumber != before.pageNumber || reachesRecap);
    if (turnsPage || !m_lesson.page()) emit pageTurned();
    if (m_lesson.hasAttempt()) followAttempt(before);

    // A lesson with branches shows the first two side by side with its last explanation.
    const bool startsAtRecap = isOpening && position.stage == Stage::Finished;
    const bool isAtEnd = m_lesson.isOnLastPage() && (position.stage == Stage::Explanation || startsAtRecap);
    if (m_scenario.branches.size() > 1 && isAtEnd) emit m_live.branches().comparisonRequested(1);
}

void LessonController::followAttempt(const LessonPosition& before) {
    const LessonPosition& position = m_lesson.position();

    // When the solution or the earlier moves have been played, the student delivers the messages again.
    const bool regainsControl = before.attempt == Attempt::Playing && position.attempt != Attempt::Playing;
    if (regainsControl && position.stage == Stage::Task && hasManualTask(*m_lesson.page()))
        emit m_live.manualDeliveryRequested(true);

    // The lesson panel saves the progress of the pages with a question.
    if (!m_lesson.isAtExercise()) return;

    const QString& file = m_lesson.lesson().file;
    if (isBeforeFirstPage(before)) tabs::saveLastOpenedLesson(file);
    if (position.stage != Stage::Explanation) return;

    // The explanation of an exercise appears at its goal. The page is completed only if the student found the moves.
    if (!m_lesson.attempt().usesSolution) tabs::saveCompletedPageCount(file, static_cast<int>(position.pageNumber));
    emit pauseRequested(true);
    m_isPausedAtGoal = m_lesson.isOnLastPage();
}

void LessonController::finishIfResumed() {
    if (!m_isPausedAtGoal || m_live.speedSetting().paused) return;
    m_isPausedAtGoal = false;
    m_lesson.advance();
}

void LessonController::continueLesson() {
    m_isPausedAtGoal = false;
    if (leadsToManualTask(m_lesson)) {
        emit m_live.manualDeliveryRequested(true);
    } else {
        emit pauseRequested(false);
    }
    m_handle.call(&backend::LessonControl::continueLesson);
}

void LessonController::restart(std::size_t page, const AttemptStart& attempt) {
    // A student who has paused in order to time a move can undo the move without losing the moment.
    SpeedSettings speed = m_live.speedSetting();
    if (attempt.kind != AttemptStart::Kind::Undo) speed.paused = speed.manualDelivery = false;

    emit restartRequested({.scenario = m_scenario, .startPage = page, .attempt = attempt, .speed = speed});
}

QString LessonController::offTaskHint() const {
    const LessonPosition& position = m_lesson.position();
    if (position.attempt == Attempt::Playing) return MainWindow::tr("Wait until all moves have been played.");
    if (position.stage == Stage::Question) return MainWindow::tr("Answer the lesson's question first");
    if (position.stage != Stage::Task) return MainWindow::tr("Wait until the lesson has shown the answer");

    const LessonPage& page = *m_lesson.page();
    if (!page.goalOptions)
        return MainWindow::tr("That is not part of this step. Your task is to %1").arg(translated(page.task));
    return joinSentences(
        {MainWindow::tr("That move is not allowed here."), tabs::describeAllowedMoves(*page.goalOptions)});
}

}  // namespace qs::window

#include "moc_lesson_controller.cpp"
