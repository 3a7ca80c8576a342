// The valid ranges of simulator settings, shared by scenario files, the command line and the GUI's dialogs.
#pragma once

#include <cstdint>
#include <limits>

#include "engine/base/virtual_time.h"

namespace qs::sim {

template <class T>
struct Bounds {
    T min;
    T max;
    constexpr bool contains(T value) const { return value >= min && value <= max; }
};

namespace bounds {

inline constexpr Bounds<int> Voters{1, 9};
inline constexpr Bounds<int> Observers{0, 9};
inline constexpr Bounds<int> PaxosRoleCount{1, 9};            ///< Paxos proposers and acceptors.
inline constexpr Bounds<int> Learners{0, 9};                  ///< Paxos learners.
inline constexpr Bounds<int> InitAndSyncLimitTicks{1, 1000};  ///< The range of initLimit and syncLimit, in ticks.
inline constexpr Bounds<int> TxnCount{1, 1'000'000};          ///< The range of snapCount and commitLogCount.
inline constexpr Bounds<std::uint32_t> InitialZxidCounterRange{0, std::numeric_limits<std::uint32_t>::max() - 2};
inline constexpr Bounds<std::int32_t> InitialSequenceNumberRange{0, std::numeric_limits<std::int32_t>::max()};
inline constexpr Bounds<VirtualTime> FinalizeWait{VirtualTime{}, VirtualTime::ofMs(60'000)};
inline constexpr Bounds<VirtualTime> TombstoneGracePeriod{VirtualTime{}, VirtualTime::ofMs(24LL * 3600 * 1000)};
/// Range of latency and fsync: above zero, and at most the longest duration that a scenario file can express.
inline constexpr Bounds<VirtualTime> Duration{VirtualTime{1}, VirtualTime::ofMs(1000LL * 24 * 3600 * 1000)};
/// The range of the retry and antiEntropy intervals. A shorter interval would flood the network.
inline constexpr Bounds<VirtualTime> Period{VirtualTime::ofMs(1), Duration.max};
/// The range of tickTime. A session timeout can be up to 20 ticks and must fit in 32 bits as milliseconds.
inline constexpr Bounds<VirtualTime> Tick{VirtualTime::ofMs(1), VirtualTime::ofMs(24LL * 3600 * 1000)};
/// The maximum virtual duration of a run. It is far below the range of VirtualTime, so sums of times cannot overflow.
inline constexpr VirtualTime MaxRunDuration = VirtualTime::ofMs(10'000LL * 24 * 3600 * 1000);
/// The limit for Simulator::messagesInFlight(). Held and delayed messages could otherwise accumulate indefinitely.
inline constexpr std::size_t MaxMessagesInFlight = 1'000'000;
inline constexpr std::uint32_t MaxWeight = 1000;

}  // namespace bounds

}  // namespace qs::sim
