// The valid ranges of simulator settings, shared by scenario files, the command line and the GUI's dialogs.
#pragma once

#include <cstdint>
#include <limits>

#include "engine/base/virtual_time.h"

namespace qs::simulator {

template <class T>
struct Bounds {
    T min;
    T max;
    constexpr bool contains(T value) const { return value >= min && value <= max; }
};

/// The session timeout of the built-in clients.
inline constexpr int SessionTimeoutTicks = 8;

namespace bounds {

inline constexpr Bounds<int> VoterCountRange{1, 9};
inline constexpr Bounds<int> ObserverCountRange{0, 9};
inline constexpr Bounds<int> PaxosRoleCountRange{1, 9};    ///< The valid number of Paxos proposers, and of acceptors.
inline constexpr Bounds<int> LearnerCountRange{0, 9};      ///< The valid number of Paxos learners.
inline constexpr Bounds<int> LimitTicksRange{1, 1000};     ///< The range of initLimit and syncLimit, in ticks.
inline constexpr Bounds<int> TxnCountRange{1, 1'000'000};  ///< The range of snapCount and commitLogCount.
inline constexpr Bounds<std::uint32_t> InitialZxidCounterRange{0, std::numeric_limits<std::uint32_t>::max() - 2};
inline constexpr Bounds<std::int32_t> InitialSequenceNumberRange{0, std::numeric_limits<std::int32_t>::max()};
inline constexpr Bounds<std::uint32_t> BandwidthRange{1000, 1'000'000'000};  ///< In bytes per second.
/// The range of the time slice, in work units. The minimum is enough for one change to the tree.
inline constexpr Bounds<std::size_t> SliceBudgetRange{256, 1UZ << 24U};
inline constexpr Bounds<VirtualTime> FinalizeWaitRange{VirtualTime{}, VirtualTime::ofMs(60'000)};
inline constexpr Bounds<VirtualTime> TombstoneGracePeriodRange{VirtualTime{}, VirtualTime::ofMs(24LL * 3600 * 1000)};
/// The range of the latency and fsync time settings. The maximum is the longest duration that a scenario file can
/// express.
inline constexpr Bounds<VirtualTime> DurationRange{VirtualTime{1}, VirtualTime::ofMs(1000LL * 24 * 3600 * 1000)};
/// The range of the retry and antiEntropy intervals. A shorter interval would flood the network.
inline constexpr Bounds<VirtualTime> IntervalRange{VirtualTime::ofMs(1), DurationRange.max};
/// The range of tickTime. A session timeout can be up to 20 ticks and must fit in 32 bits as milliseconds.
inline constexpr Bounds<VirtualTime> TickTimeRange{VirtualTime::ofMs(1), VirtualTime::ofMs(24LL * 3600 * 1000)};
/// The maximum virtual duration of a run. It is far below the range of VirtualTime, so sums of times cannot overflow.
inline constexpr VirtualTime MaxRunDuration = VirtualTime::ofMs(10'000LL * 24 * 3600 * 1000);
/// The limit for Simulator::inFlightMessageCount(). Held and delayed messages could otherwise accumulate indefinitely.
inline constexpr std::size_t MaxMessagesInFlight = 1'000'000;
inline constexpr std::uint32_t MaxVoterWeight = 1000;

}  // namespace bounds

}  // namespace qs::simulator
