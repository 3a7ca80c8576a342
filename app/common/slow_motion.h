// The calm pace in numbers, for the ensemble that runs at it and for the window that plays the past at it. All times
// are wall time in microseconds.
#pragma once

#include <QtGlobal>

#include "engine/trace/record/record.h"

namespace qs::app::slow_motion {

/// Time for which a message of a write, or one of an election, is on its way on the screen.
inline constexpr double WriteUs = 800'000;
inline constexpr double ElectionUs = 1'200'000;
/// Time for which the run stands at a commit. In an ensemble of equal nodes the other acks follow at once, and nobody
/// would see that a quorum is enough.
inline constexpr qint64 CommitUs = 1'000'000;
/// Time for which the run stands where a proposer of Paxos takes over a value. The sentence about it is the point of
/// the protocol, and the messages that follow at once would push it away.
inline constexpr qint64 ValueAdoptedUs = 5'000'000;

/// Whether the record is about heartbeats or timers, of which no view shows anything in a hurry.
bool isRoutine(const trace::Record& record);
/// Whether a leader commits a write before all of its `voters` have acknowledged it.
bool isEarlyCommit(const trace::Record& record, int voters);
/// Whether a proposer of Paxos proposes a value because a promise told it of that.
bool isValueAdopted(const trace::Record& record);

}  // namespace qs::app::slow_motion
