#include "app/gui/tabs/learn/task_text.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/move_text.h"
#include "app/model/index/trace_index.h"
#include "app/model/text/rule_text.h"
#include "app/model/text/site_text.h"

namespace qs::tabs {

namespace {

struct TaskText {
    Q_DECLARE_TR_FUNCTIONS(TaskText)
};

/// Lists the allowed moves. Once nodes have been placed, names a site whose failure leaves no quorum instead.
QString taskAdvice(const TaskOptions& task, bool hasMoves, const model::ClusterState& state) {
    if (!hasMoves || !std::ranges::contains(task.allowedMoves, MoveKind::Place)) return describeAllowedMoves(task);

    const Membership& members = state.membership();
    for (const Site& site : state.sites().list) {
        const NodeSet remaining = members.voters.without(site.nodes);
        if (members.isQuorum(remaining)) continue;

        return TaskText::tr("If %1 fails, it leaves %2 of %3 voters, which is not a quorum.")
            .arg(model::siteName(site))
            .arg(remaining.size())
            .arg(members.voters.size());
    }
    return describeAllowedMoves(task);
}

QString playedMoveText(const LessonState& lesson, const trace::Tables& tables) {
    const std::vector<LessonMove>& moves = lesson.position().moves;
    const bool isReplay = lesson.attempt().kind == AttemptStart::Kind::Replay;
    const auto last = std::ranges::find(moves.rbegin(), moves.rend(), true, &LessonMove::isCounted);
    if (last == moves.rend())
        return isReplay ? TaskText::tr("Replaying the same moves...") : TaskText::tr("Playing a solution...");

    const QString pattern = isReplay ? TaskText::tr("Replay, move %1: %2") : TaskText::tr("Solution, move %1: %2");
    return pattern.arg(countMoves(moves)).arg(describeMove(*last, tables));
}

}  // namespace

QString taskStatusText(const LessonState& lesson, const model::TraceIndex& index) {
    using enum LessonPosition::Attempt;
    const LessonPosition& position = lesson.position();
    const std::size_t moves = countMoves(position.moves);
    if (position.stage == LessonPosition::Stage::Question) return TaskText::tr("Paused until you select an answer.");

    switch (position.attempt) {
        case None:
            return lesson.isTaskDone() ? TaskText::tr("Done.") : TaskText::tr("Paused until you complete the task.");
        case Open:
            return joinSentences({TaskText::tr("Moves so far: %1.").arg(moves),
                                  taskAdvice(*lesson.page()->goalOptions, moves > 0, index.liveState())});
        case Playing:
            return playedMoveText(lesson, index.tables());
        case Missed:
            return TaskText::tr("The same moves did not reach the goal. You can keep trying.");
        case Impossible:
            return TaskText::tr("The goal can no longer be reached. Undo a move, or start over.");
        case Reached:
            break;
    }

    if (!lesson.attempt().restoredRules.empty())
        return TaskText::tr("The goal was reached even with the rule on. Moves: %1.").arg(moves);
    if (lesson.attempt().usesSolution) return TaskText::tr("The solution has reached the goal. Moves: %1.").arg(moves);
    return TaskText::tr("Solved. Moves: %1.").arg(moves);
}

QString attemptDetailsText(const LessonState& lesson, const model::TraceIndex& index) {
    const AttemptStart& start = lesson.attempt();
    const LessonPosition& position = lesson.position();
    QStringList out;
    for (const Rule rule : start.restoredRules)
        out << model::ruleStateText(rule, true);

    if (position.attempt == LessonPosition::Attempt::Missed) {
        const auto isViolated = [](const trace::CheckerStatus& check) { return check.violationCount > 0; };
        const auto violated = std::ranges::count_if(index.checkerStatuses(), isViolated);
        out << (violated == 0
                    ? TaskText::tr("No invariant has been violated in this run.")
                    : TaskText::tr("Invariants violated in this run: %1. See the Rules panel.").arg(violated));

        const std::size_t wanted = countMoves(start.moves);
        if (const std::size_t made = countMoves(position.moves); made < wanted)
            out << TaskText::tr("Moves that were no longer possible: %1 of %2.").arg(wanted - made).arg(wanted);
    }

    if (start.hintCount > 0 && lesson.hasHints()) {
        const std::vector<BilingualText>& hints = lesson.page()->goalOptions->hints;
        const QString hint = translated(hints.at(start.hintCount - 1));
        out << TaskText::tr("Hint %1 of %2: %3").arg(start.hintCount).arg(hints.size()).arg(hint);
    }
    return joinSentences(out);
}

}  // namespace qs::tabs
