#include "app/common/lesson_state.h"

#include <algorithm>

namespace qs {

using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

/// Removes the start of a client that no counted move follows.
void dropUnusedClient(std::vector<LessonMove>& moves) {
    const auto afterCounted = std::ranges::find(moves.rbegin(), moves.rend(), true, &LessonMove::isCounted).base();
    moves.erase(std::ranges::find(afterCounted, moves.end(), true, &LessonMove::startsClient), moves.end());
}

}  // namespace

const LessonPage* LessonState::page() const {
    return m_position.pageNumber == 0 ? nullptr : &m_lesson.pages.at(m_position.pageNumber - 1);
}

void LessonState::setPosition(const LessonPosition& position) {
    if (position == m_position) return;

    // A replay can fail on an earlier page than the one that its answer and its hints belong to.
    const bool failsAtStart = !page() && position.stage == Stage::Failed;
    const bool turnsPage = page() && position.pageNumber != m_position.pageNumber;
    if (failsAtStart || turnsPage) {
        m_guess = -1;
        m_start = {};
    }

    m_position = position;
    m_continuePending = false;
    emit changed();
}

void LessonState::restart(const AttemptStart& start, const LessonPosition& position) {
    m_start = position.stage == Stage::Failed ? AttemptStart() : start;
    m_guess = m_start.selectedChoice;
    m_position = position;
    m_continuePending = false;
    emit changed();
}

bool LessonState::holdsClock() const {
    if (isLeft()) return false;
    if (m_position.stage == Stage::Task) return !hasAttempt();
    return m_position.stage == Stage::Question || m_position.stage == Stage::Explanation;
}

void LessonState::selectChoice(int choice) {
    // A student who has done the task first can still answer while its outcome is being played.
    const bool isLate = m_position.stage == Stage::Playing && page() && m_guess < 0;
    if (m_position.stage != Stage::Question && m_position.stage != Stage::Task && !isLate) return;
    if (page()->isExercise() || isLeft()) return;

    m_guess = choice;
    emit changed();
    if (m_position.stage == Stage::Question && !page()->task.text.empty()) requestContinue();
}

/// Emits continueRequested(), unless a request is already pending. Otherwise a double click would skip the next stage
/// of the lesson.
void LessonState::requestContinue() {
    if (!std::exchange(m_continuePending, true)) emit continueRequested();
}

bool LessonState::isTaskDone() const {
    if (hasAttempt()) return m_position.attempt == Attempt::Reached;
    return m_position.stage == Stage::Playing || m_position.stage == Stage::Explanation;
}

bool LessonState::canContinue() const {
    if (m_position.stage == Stage::Task) return wasGoalReached();
    if (m_position.stage == Stage::Question) return m_guess >= 0 && page()->task.text.empty();
    return m_position.stage == Stage::Explanation;
}

void LessonState::advance() {
    const Stage stage = m_position.stage;
    if (stage == Stage::Question) return requestContinue();
    if (!canContinue()) return;

    // The texts of later pages describe the run of the solution, and undoing a move there starts from that run.
    const bool isSolutionRun = m_start.kind == AttemptStart::Kind::Solution;
    const bool canKeepRun = !page()->goalOptions || isSolutionRun || isOnLastPage();
    if (stage == Stage::Explanation && canKeepRun) return requestContinue();

    emit restartRequested(m_position.pageNumber + 1, {.kind = AttemptStart::Kind::NextPage});
}

std::size_t LessonState::backPage() const {
    const bool isUnanswered = m_position.stage == Stage::Question && m_guess < 0;
    const bool isUntried = m_position.attempt == Attempt::Open && page()->isExercise() && m_position.moves.empty() &&
                           m_start.restoredRules.empty();
    const bool leavesPage = isUnanswered || (isUntried && m_position.pageNumber > 1);
    return m_position.pageNumber - (leavesPage ? 1 : 0);
}

void LessonState::goBack() {
    if (backPage() == 0) return;

    const bool retriesExercise = backPage() == m_position.pageNumber && hasAttempt() && page()->isExercise();
    if (retriesExercise) return startOver();
    emit restartRequested(backPage(), {});
}

void LessonState::setBranchMoveCount(std::optional<std::size_t> count) {
    if (count == m_branchMoveCount) return;

    m_branchMoveCount = count;
    m_hasEverBeenLeft = true;
    emit changed();
}

void LessonState::returnToStep() {
    if (m_position.stage == Stage::Failed) return goBack();

    // A client that was started for the unplanned move belongs to that move.
    std::vector<LessonMove> moves = m_position.moves;
    if (m_position.stage == Stage::Task) dropUnusedClient(moves);

    AttemptStart next = attemptWith(AttemptStart::Kind::Resume, std::move(moves));
    next.stage = m_position.stage;
    emit restartRequested(m_position.pageNumber, next);
}

bool LessonState::hasAttempt() const {
    return m_position.attempt != Attempt::None && m_position.stage != Stage::Finished;
}

bool LessonState::wasGoalReached() const {
    return m_start.wasGoalReached || m_position.attempt == Attempt::Reached;
}

bool LessonState::canUndoMove() const {
    if (m_branchMoveCount) return *m_branchMoveCount > 0;
    return hasAttempt() && m_position.attempt != Attempt::Playing && countMoves(m_position.moves) > 0;
}

bool LessonState::canShowSolution() const {
    const bool isStudentsTurn = m_position.stage == Stage::Task && m_position.attempt != Attempt::Playing;
    return hasAttempt() && isStudentsTurn && m_start.restoredRules.empty();
}

bool LessonState::hasHints() const {
    return canShowSolution() && !page()->goalOptions->hints.empty();
}

void LessonState::showNextHint() {
    if (!hasHints()) return;

    m_start.hintCount = m_start.hintCount % page()->goalOptions->hints.size() + 1;
    emit changed();
}

AttemptStart LessonState::nextAttempt(AttemptStart::Kind kind) const {
    return {
        .kind = kind, .selectedChoice = m_guess, .hintCount = m_start.hintCount, .wasGoalReached = wasGoalReached()};
}

AttemptStart LessonState::attemptWith(AttemptStart::Kind kind, std::vector<LessonMove> moves) const {
    AttemptStart next = nextAttempt(kind);
    next.restoredRules = m_start.restoredRules;
    next.usesSolution = m_start.usesSolution && countMoves(moves) > 0;
    next.moves = std::move(moves);
    return next;
}

void LessonState::undoMove() {
    if (!canUndoMove()) return;
    if (isLeft()) return emit branchUndoRequested();

    emit restartRequested(m_position.pageNumber,
                          attemptWith(AttemptStart::Kind::Resume, withoutLastMove(m_position.moves)));
}

void LessonState::startOver() {
    emit restartRequested(m_position.pageNumber, nextAttempt(AttemptStart::Kind::Resume));
}

void LessonState::showSolution() {
    AttemptStart next = nextAttempt(AttemptStart::Kind::Solution);
    next.usesSolution = true;
    emit restartRequested(m_position.pageNumber, next);
}

void LessonState::replayWith(const std::vector<Rule>& rules, VirtualTime now) {
    AttemptStart next = attemptWith(AttemptStart::Kind::Replay, m_position.moves);
    next.restoredRules.append_range(rules);

    if (next.moves.empty()) {
        next.kind = AttemptStart::Kind::Resume;
    } else if (m_position.attempt != Attempt::Reached) {
        next.moves.push_back({.time = std::max(now, next.moves.back().time), .eventCount = UINT64_MAX});
    }

    emit restartRequested(m_position.pageNumber, next);
}

}  // namespace qs

#include "moc_lesson_state.cpp"
