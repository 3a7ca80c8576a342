#include "app/gui/window/lesson_controller.h"

#include <QAction>
#include <QScopedValueRollback>
#include <algorithm>

#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/lesson_view.h"
#include "app/gui/tabs/learn/what_if_box.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "app/model/run/branch_comparison.h"

namespace qs::window {

using namespace Qt::StringLiterals;
using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

bool hasManualTask(const LessonPage& page) {
    return page.goalOptions && page.goalOptions->isManual;
}

std::vector<std::string> commandsOfMoves(const std::vector<LessonMove>& moves) {
    std::vector<std::string> out;
    for (const LessonMove& move : moves)
        if (move.isCounted || move.startsClient) out.push_back(move.command);
    return out;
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

LessonController::LessonController(backend::BackendHandle& handle, BranchController& branches, model::LiveStatus& live,
                                   LessonState& lesson, const backend::SimulatorBackendOptions& options)
    : m_handle(handle),
      m_branches(branches),
      m_live(live),
      m_lesson(lesson),
      m_wholeLesson(options.wholeLesson.value_or(*options.scenario)),
      m_played(*options.scenario),
      m_restoredRules(options.attempt.restoredRules),
      m_ownCommands(options.attempt.ownCommands),
      m_branchCount(live.branches().all().size()) {
    branches.setLessonInProgress(true);
    connect(&handle.backend().scenarioSignals, &backend::ScenarioSignals::lessonAdvanced, this,
            [this](const LessonPosition& position) {
                m_reported = position;
                follow();
            });
    connect(&live.branches(), &model::BranchState::replayFinished, this, &LessonController::follow);
    connect(&live.branches(), &model::BranchState::changed, this, &LessonController::followBranches);
    connect(&live, &model::LiveStatus::commandFinished, this, &LessonController::countMove);
    connect(&branches, &BranchController::lessonReturnRequested, this, [this](bool removesCurrent) {
        if (removesCurrent) return returnAndRemoveBranch();
        m_lesson.returnToStep();
    });

    connect(&live.branches(), &model::BranchState::forkRequested, this,
            [this](bool isActionPending) { m_leavesWithoutMove = !isActionPending; });
    noticeOtherWork();

    connect(&lesson, &LessonState::changed, this, &LessonController::updateWindow);
    connect(&lesson, &LessonState::continueRequested, this, &LessonController::continueLesson);
    connect(&lesson, &LessonState::restartRequested, this, &LessonController::restart);
    connect(&lesson, &LessonState::branchUndoRequested, this, &LessonController::undoInBranch);
    connect(&lesson, &LessonState::taskRequested, this, [this] {
        if (isReplaying()) return;
        resume();
        m_handle.call(&backend::LessonControl::performTask);
    });
}

LessonController::~LessonController() {
    delete m_bar;
}

void LessonController::setWindow(MainWindow& window) {
    m_window = &window;
    auto* bar = ui::named(new tabs::WhatIfBox(m_lesson, Qt::Horizontal), u"lessonBar"_s);
    m_bar = bar;
    window.frame().addFooter(bar);

    const auto showLesson = [this] {
        m_window->frame().open(u"learn"_s);
        if (auto* view = qobject_cast<tabs::LessonView*>(m_window->frame().currentView())) view->showLesson();
    };
    connect(bar, &tabs::WhatIfBox::lessonRequested, this, showLesson);
    connect(&m_live, &model::LiveStatus::nextCaptionRequested, this, [this, showLesson] {
        if (m_lesson.holdsClock()) showLesson();
    });

    connect(&window.frame(), &ui::WindowFrame::tabOpened, this, &LessonController::updateWindow);
    connect(&window.playbackController(), &views::PlaybackController::lessonReleaseRequested, this, [this] {
        m_leavesWithoutMove = true;
        m_handle.call(&backend::LessonControl::leaveLesson);
    });
    updateWindow();
}

void LessonController::updateWindow() {
    const ui::Tab& tab = m_window->frame().currentTab();
    const bool showsRunWithoutPanel = tab.hasTimeBar && tab.name != u"learn";
    m_bar->setVisible(showsRunWithoutPanel && m_lesson.page() && !isFinished());
    m_window->playbackController().setHeldByLesson(m_lesson.holdsClock());
}

void LessonController::follow() {
    if (isReplaying() || m_reported == m_lesson.position()) return;

    const LessonPosition before = m_lesson.position();
    m_lesson.setPosition(m_reported);
    onPositionShown(before);
}

void LessonController::onPositionShown(const LessonPosition& before) {
    const LessonPosition& position = m_lesson.position();
    m_branches.setLessonInProgress(!isFinished());
    followBranches();
    if (!m_lesson.page() || m_lesson.isLeft()) return;
    if (position.stage == Stage::Explanation) saveProgress();

    // When the solution or the earlier moves have been played, the student delivers the messages again.
    const bool regainsControl = before.attempt == Attempt::Playing && position.attempt != Attempt::Playing;
    if (regainsControl && position.stage == Stage::Task && hasManualTask(*m_lesson.page()))
        emit m_live.manualDeliveryRequested(true);

    // A lesson with branches shows the first two side by side with its last explanation.
    model::BranchState& branches = m_live.branches();
    const bool startsAtRecap = before.pageNumber == 0 && isFinished();
    const bool isAtEnd = m_lesson.isOnLastPage() && (position.stage == Stage::Explanation || startsAtRecap);
    const bool hasSecondBranch = m_wholeLesson.branches.size() > 1 && branches.all().size() > 1;
    if (hasSecondBranch && isAtEnd) emit branches.comparisonRequested(1);

    const model::BranchComparison* shown = branches.comparison();
    std::optional<RivalProtocol> rival = m_lesson.page()->rival;
    if (!rival && !shown && before.pageNumber == 0 && m_wholeLesson.view) rival = m_wholeLesson.view->rival;
    if (rival && (!shown || shown->rival() != rival)) emit branches.rivalRequested(*rival);
}

void LessonController::saveProgress() {
    const QString& file = m_lesson.lesson().file;
    const LessonPage& page = *m_lesson.page();
    const std::size_t number = m_lesson.position().pageNumber;

    m_ownCommands = ownCommandsFor(number);
    if (!page.goalOptions) m_ownCommands[number] = commandsOfMoves(m_lesson.position().moves);
    tabs::saveOwnCommands(file, m_ownCommands);

    // An exercise is completed only if the student has found the moves.
    if (!page.isExercise() || !m_lesson.attempt().usesSolution) tabs::saveCompletedPage(file, static_cast<int>(number));
    if (page.isExercise()) return;

    const int guess = m_lesson.selectedChoiceIndex();
    const bool isCorrect = guess >= 0 && page.choices.at(static_cast<std::size_t>(guess)).isCorrect();
    tabs::saveAnswerResult(file, static_cast<int>(number), isCorrect);
}

/// Returns the student's commands on the pages before `page`.
CommandsByPage LessonController::ownCommandsFor(std::size_t page) const {
    return {m_ownCommands.begin(), m_ownCommands.lower_bound(page)};
}

void LessonController::noticeOtherWork() {
    const auto notice = [this] { m_hasOtherWork = true; };
    connect(&m_live, &model::LiveStatus::narrationRequested, this, notice);
    connect(&m_live.branches(), &model::BranchState::renameRequested, this, notice);
    connect(&m_live, &model::LiveStatus::connectionsChanged, this,
            [this] { m_hasOtherWork |= !m_live.externalClients().isEmpty(); });
}

void LessonController::followBranches() {
    if (isReplaying()) return;

    const model::BranchState& branches = m_live.branches();
    if (branches.current() != m_visit.branch) {
        const bool isNewBranch = branches.all().size() > m_branchCount;
        const bool leavesLesson = isNewBranch && m_visit.branch == BranchController::LessonBranch;
        m_visit = {.branch = branches.current(),
                   .isNewBranch = isNewBranch,
                   .startsWithMove = leavesLesson && !m_leavesWithoutMove};
        m_leavesWithoutMove = false;
    }
    m_branchCount = branches.all().size();

    const bool isLeft = m_lesson.page() && !isFinished() && m_visit.branch != BranchController::LessonBranch;
    m_lesson.setBranchMoveCount(isLeft ? std::optional(m_visit.moveCount) : std::nullopt);
}

void LessonController::countMove(const command::Command& command, bool ok) {
    if (!ok || !m_lesson.isLeft()) return;

    const auto* request = std::get_if<command::ClientRequest>(&command);
    const auto* start = std::get_if<command::StartClient>(&command);
    if (!request || request->client != m_visit.newClient) ++m_visit.moveCount;
    m_visit.newClient = start ? std::optional(start->name) : std::nullopt;
    followBranches();
}

void LessonController::resume() {
    if (m_live.speedSetting().paused) m_window->playbackController().setPaused(false);
}

void LessonController::continueLesson() {
    if (isReplaying()) return;

    if (leadsToManualTask(m_lesson)) {
        emit m_live.manualDeliveryRequested(true);
    } else {
        resume();
    }
    m_handle.call(&backend::LessonControl::continueLesson);
}

void LessonController::restart(std::size_t page, AttemptStart attempt) {
    // The student's own commands may be what the lesson has failed on.
    if (m_lesson.position().stage != Stage::Failed) attempt.ownCommands = ownCommandsFor(page);
    if (!m_lesson.hasAttempt()) attempt.ownCommands[page] = commandsOfMoves(std::exchange(attempt.moves, {}));

    // A student who has paused in order to time a move can undo the move without losing the moment.
    SpeedSettings speed = m_live.speedSetting();
    const bool isUndo = attempt.kind == AttemptStart::Kind::Resume && !attempt.moves.empty() && !m_lesson.isLeft();
    if (!isUndo) speed.paused = speed.manualDelivery = false;

    // After its end, the lesson's branch may hold the user's own moves, which a new run keeps in the recent files.
    if (isFinished() || attempt.restoredRules != m_restoredRules)
        return m_window->runFiles().requestOpen(
            ScenarioFile{.scenario = m_wholeLesson, .startPage = page, .attempt = attempt, .speed = speed});

    const std::vector<LessonPage>& pages = m_lesson.lesson().pages;
    if (page <= pages.size() && attempt.startsInManualDelivery(pages[page - 1]))
        speed.paused = speed.manualDelivery = true;

    const bool isEmptyBranch = m_visit.isNewBranch && m_visit.moveCount == 0 && !m_hasOtherWork;
    m_branches.restartLesson({.lesson = m_played, .page = page, .attempt = attempt}, m_removesBranch || isEmptyBranch,
                             [this, attempt, speed] {
                                 m_ownCommands = attempt.ownCommands;
                                 m_hasOtherWork = false;
                                 m_lesson.restart(attempt, m_reported);
                                 continueAt(speed);
                                 onPositionShown({});
                             });
}

void LessonController::returnAndRemoveBranch() {
    const QScopedValueRollback guard(m_removesBranch, true);
    m_lesson.returnToStep();
}

void LessonController::undoInBranch() {
    if (m_visit.startsWithMove && m_visit.moveCount == 1 && !m_hasOtherWork) return returnAndRemoveBranch();

    m_branches.undoLastMove([this, speed = m_live.speedSetting()] {
        --m_visit.moveCount;
        m_visit.newClient.reset();
        followBranches();
        continueAt(speed);
    });
}

void LessonController::continueAt(const SpeedSettings& speed) {
    // The next write would leave the lesson again, or repeat the move that was undone.
    if (auto* keepWriting = m_window->findChild<QAction*>(u"keepWriting"_s)) keepWriting->setChecked(false);

    SpeedSettings wanted = m_live.speedSetting();
    wanted.paused = speed.paused;
    wanted.manualDelivery = speed.manualDelivery;
    m_window->playbackController().requestSpeed(wanted);
}

}  // namespace qs::window

#include "moc_lesson_controller.cpp"
