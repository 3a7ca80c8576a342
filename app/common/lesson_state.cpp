#include "app/common/lesson_state.h"

#include <algorithm>

namespace qs {

using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

bool Lesson::hasGoal() const {
    return std::ranges::any_of(pages, [](const LessonPage& page) { return page.goalOptions.has_value(); });
}

bool Lesson::hasQuestion() const {
    return !std::ranges::all_of(pages, &LessonPage::isExercise);
}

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

void LessonState::selectChoice(int choice) {
    if (m_position.stage != Stage::Question && m_position.stage != Stage::Task) return;
    if (page()->isExercise()) return;

    m_guess = choice;
    emit changed();
    if (m_position.stage == Stage::Question && !page()->task.text.empty()) requestContinue();
}

/// Emits continueRequested(), unless a request is already pending. Otherwise a double click would skip the next stage
/// of the lesson.
void LessonState::requestContinue() {
    if (!std::exchange(m_continuePending, true)) emit continueRequested();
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

bool LessonState::isAtExercise() const {
    if (!page() || !page()->isExercise()) return false;
    return m_position.stage != Stage::Finished || !m_lesson.hasQuestion();
}

bool LessonState::hasAttempt() const {
    if (isAtExercise()) return true;
    return m_position.attempt != Attempt::None && m_position.stage != Stage::Finished;
}

bool LessonState::wasGoalReached() const {
    return m_start.wasGoalReached || m_position.attempt == Attempt::Reached;
}

bool LessonState::canUndoMove() const {
    return hasAttempt() && m_position.attempt != Attempt::Playing && countMoves(m_position.moves) > 0;
}

bool LessonState::hasHints() const {
    return hasAttempt() && !page()->goalOptions->hints.empty();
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

void LessonState::undoMove() {
    if (!canUndoMove()) return;

    AttemptStart next = nextAttempt(AttemptStart::Kind::Undo);
    next.moves = withoutLastMove(m_position.moves);
    next.restoredRules = m_start.restoredRules;
    next.usesSolution = m_start.usesSolution && countMoves(next.moves) > 0;
    emit restartRequested(m_position.pageNumber, next);
}

void LessonState::startOver() {
    emit restartRequested(m_position.pageNumber, nextAttempt(AttemptStart::Kind::Restart));
}

void LessonState::showSolution() {
    AttemptStart next = nextAttempt(AttemptStart::Kind::Solution);
    next.usesSolution = true;
    emit restartRequested(m_position.pageNumber, next);
}

void LessonState::replayWith(const std::vector<Rule>& rules, VirtualTime now) {
    AttemptStart next = nextAttempt(AttemptStart::Kind::Replay);
    next.restoredRules = m_start.restoredRules;
    next.restoredRules.append_range(rules);
    next.usesSolution = m_start.usesSolution;

    next.moves = m_position.moves;
    if (next.moves.empty()) {
        next.kind = AttemptStart::Kind::Restart;
    } else if (m_position.attempt != Attempt::Reached) {
        next.moves.push_back({.time = std::max(now, next.moves.back().time), .eventCount = UINT64_MAX});
    }

    emit restartRequested(m_position.pageNumber, next);
}

}  // namespace qs

#include "moc_lesson_state.cpp"
