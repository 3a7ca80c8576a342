// Describes how a lesson begins at one of its pages. Going back, returning from a branch, undoing a move and showing
// the solution all play the lesson again up to a page, and this value carries the student's work across.
#pragma once

#include <vector>

#include "engine/base/lesson.h"

namespace qs {

struct AttemptStart {
    enum class Kind : std::uint8_t {
        First,     ///< The page opens at its beginning.
        NextPage,  ///< The student has reached the previous page's goal, which the lesson's own solution now replaces.
        Resume,    ///< `moves` are made at once, and the page runs to `stage`.
        Replay,    ///< `moves` are played while the student watches.
        Solution,  ///< The lesson's solution is played while the student watches.
    };

    Kind kind = Kind::First;
    LessonPosition::Stage stage = LessonPosition::Stage::Task;
    CommandsByPage ownCommands = {};       ///< How the student has done the tasks without a goal.
    std::vector<LessonMove> moves = {};    ///< The moves toward this page's goal.
    std::vector<Rule> restoredRules = {};  ///< The lesson turns these rules off, but they are on in this attempt.
    int selectedChoice = -1;               ///< The student's answer to the page's question, or -1 if there is none.
    std::size_t hintCount = 0;             ///< The number of hints that the student has seen.
    bool usesSolution = false;             ///< The moves began as those of the lesson's solution.
    bool wasGoalReached = false;           ///< An earlier attempt has reached the goal.

    /// Whether the attempt replaces an earlier one on the same page, and so skips the page's question.
    bool isRetry() const {
        return kind != Kind::First && kind != Kind::NextPage && stage != LessonPosition::Stage::Question;
    }
    bool isWatched() const { return kind == Kind::Replay || kind == Kind::Solution; }
    /// A manual task starts paused, unless the student first answers a question or watches moves.
    bool startsInManualDelivery(const LessonPage& page) const {
        const bool isManual = page.goalOptions && page.goalOptions->isManual;
        const bool startsWithQuestion = !page.isExercise() && !isRetry();
        return isManual && !startsWithQuestion && !isWatched();
    }
};

}  // namespace qs
