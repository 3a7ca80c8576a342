// The state of the current lesson: its pages, the position and the student's guess. The session sets the position.
// Views read the state, set the guess and request the next stage. A view that is created late still sees the complete
// state.
#pragma once

#include <QObject>
#include <QString>
#include <utility>
#include <vector>

#include "app/common/attempt_start.h"

namespace qs {

struct Lesson {
    QString file;
    BilingualText name;
    std::vector<LessonPage> pages;  ///< at least one
    LessonRecap recap = {};
    BilingualText question = {};  ///< The heading of the pages that have no question of their own.
};

class LessonState : public QObject {
    Q_OBJECT
public:
    explicit LessonState(Lesson lesson, AttemptStart start = {})
        : m_lesson(std::move(lesson)), m_start(std::move(start)), m_guess(m_start.selectedChoice) {}

    const Lesson& lesson() const { return m_lesson; }
    const LessonPosition& position() const { return m_position; }
    /// Returns the current page, or null before the first page.
    const LessonPage* page() const;
    /// Returns the index of the student's choice on this page, or -1 if there is none yet.
    int selectedChoiceIndex() const { return m_guess; }

    void setPosition(const LessonPosition& position);
    /// Shows a lesson that has been played again, as restartRequested() has asked.
    void restart(const AttemptStart& start, const LessonPosition& position);
    /// Whether the simulation stands still until the student answers, does the task or continues.
    bool holdsClock() const;
    /// Does nothing once the answer has been revealed. If the page has a task, choosing advances to the task.
    void selectChoice(int choice);
    bool isTaskDone() const;
    /// Returns true if any required guess has been made and the task is done.
    bool canContinue() const;
    /// Leaves an explanation or a question, even an unanswered one.
    void advance();
    /// Returns the page that goBack() opens, or 0 if there is none. It is this page, unless this page is untouched.
    std::size_t backPage() const;
    void goBack();

    // --- Branches

    /// Whether the window shows another branch than the lesson's. The position is then the one that was left.
    bool isLeft() const { return m_branchMoveCount.has_value(); }
    bool hasEverBeenLeft() const { return m_hasEverBeenLeft; }
    /// Sets the number of moves that can be undone in the other branch. Pass nullopt in the lesson's own branch.
    void setBranchMoveCount(std::optional<std::size_t> count);
    /// Requests the position that was left, with the student's answer and moves.
    void returnToStep();

    // --- Tasks with a goal

    /// Returns how the attempt on this page began, and the hints that have been shown since.
    const AttemptStart& attempt() const { return m_start; }
    bool isOnLastPage() const { return m_position.pageNumber == m_lesson.pages.size(); }
    /// Whether the page has a goal that the student is working on or has reached.
    bool hasAttempt() const;
    /// Whether this attempt or an earlier one has reached the page's goal.
    bool wasGoalReached() const;
    bool canUndoMove() const;
    /// Undoes the last move toward the goal, or the last move in another branch.
    void undoMove();
    /// Whether the student is working on the goal under the lesson's own rules, which its solution and hints rely on.
    bool canShowSolution() const;
    bool hasHints() const;
    /// After the last hint, this shows the first one again.
    void showNextHint();

    // The following functions emit restartRequested(). They require hasAttempt().
    void startOver();
    void showSolution();
    /// Plays the moves again with `rules` turned on, and continues at least until `now`.
    void replayWith(const std::vector<Rule>& rules, VirtualTime now);

signals:
    void changed();
    void continueRequested();
    void taskRequested();
    void branchUndoRequested();
    /// Requests that the lesson be played again up to `page`. The receiver adds AttemptStart::ownCommands.
    void restartRequested(std::size_t page, const qs::AttemptStart& start);

private:
    void requestContinue();
    /// Returns a start without moves that keeps the student's answer and hints.
    AttemptStart nextAttempt(AttemptStart::Kind kind) const;
    /// Like nextAttempt(), but also keeps the rules, and makes `moves`.
    AttemptStart attemptWith(AttemptStart::Kind kind, std::vector<LessonMove> moves) const;

    const Lesson m_lesson;
    AttemptStart m_start;
    LessonPosition m_position;
    int m_guess;
    std::optional<std::size_t> m_branchMoveCount;
    bool m_hasEverBeenLeft = false;
    bool m_continuePending = false;  ///< continueRequested() was emitted, but the position has not changed yet
};

}  // namespace qs
