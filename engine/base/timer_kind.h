// The timers of a replica. Each is one row of timer_kinds.def. At most one timer of each kind runs at a time. The table
// is in base because both commands and traces refer to it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/protocol.h"

namespace qs {

enum class TimerKind : std::uint8_t {
#ifndef Q_MOC_RUN  // moc cannot handle #include inside an enum.
#define TIMER(enumerator, ...) enumerator,
#include "engine/base/timer_kinds.def"
#undef TIMER
#endif
};
inline constexpr TimerKind LastTimerKind = TimerKind::Election;

/// What a timer is for.
enum class TimerPurpose : std::uint8_t {
    Vote,            ///< It paces a node that is looking for a leader.
    Retransmission,  ///< It only resends unanswered messages.
    Retry,           ///< It starts another attempt to choose or learn a value.
    Sync,            ///< It paces or limits the work that brings a replica up to date.
    Heartbeat,
    LeaderTimeout,    ///< It makes a learner leave a silent leader.
    ElectionTimeout,  ///< It makes the node run for leader.
    SessionExpiry,
    Cleanup,
};

/// The nodes on which a timer can be running.
enum class TimerScope : std::uint8_t {
    OnDemand,  ///< Any node.
    Looking,
    Joining,  ///< A leader or learner in discovery or synchronization.
    Leader,
    LeaderOrReadOnly,
    Learner,     ///< A follower or an observer.
    NonLeader,   ///< A node that does not lead, and waits for a leader or a candidate.
    ActiveNode,  ///< Any node except a passive follower (ProtocolTraits::hasPassiveFollowers).
};

/// One row of timer_kinds.def.
struct TimerType {
    std::string_view name = {};  ///< The name in commands and transcripts, such as "finalizeWait" or "initLimit".
    ProtocolSet protocols = {};
    TimerPurpose purpose = TimerPurpose::Vote;
    TimerScope scope = TimerScope::OnDemand;
    /// What the node does when the timer fires, in English. The GUI translates it in the context "Trace".
    const char* description = "";
    bool retransmits = false;     ///< Whether the timer only repeats earlier messages.
    bool detectsSilence = false;  ///< Whether the timer takes effect if no message has arrived for too long.
};

/// Returns a row with the name "?" for an invalid value.
const TimerType& typeOf(TimerKind kind);

std::string_view toString(TimerKind v);  ///< Returns TimerType::name.
/// Parses a timer name. Returns nullopt if the name is unknown.
std::optional<TimerKind> parseTimerKind(std::string_view text);

}  // namespace qs
