#include "engine/base/lesson.h"

#include <algorithm>

namespace qs {

std::size_t countMoves(const std::vector<LessonMove>& moves) {
    return static_cast<std::size_t>(std::ranges::count(moves, true, &LessonMove::isCounted));
}

std::vector<LessonMove> withoutLastMove(std::vector<LessonMove> moves) {
    while (!moves.empty() && !moves.back().isCounted)
        moves.pop_back();

    // A client that was started for the move belongs to the move.
    const LessonMove* before = moves.size() > 1 ? &moves[moves.size() - 2] : nullptr;
    if (before && before->startsClient && !before->isCounted) moves.pop_back();

    // The run still continues until the moment of the move.
    if (!moves.empty()) moves.back() = {.time = moves.back().time, .eventCount = moves.back().eventCount};
    return moves;
}

}  // namespace qs
