// Timers of a replica, at most one of each kind at a time. They are defined in base because commands make timers fire
// and traces name them.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs {

enum class TimerKind : std::uint8_t {
    Notification,   ///< election: resend own vote
    FinalizeWait,   ///< election: wait for a better vote
    Init,           ///< leader and learner: time limit for discovery and synchronization
    LeaderTick,     ///< leader: ping learners, check the quorum
    LeaderTimeout,  ///< learner: leader silent for syncLimit ticks, or for initLimit ticks since NEWLEADER
    Redial,         ///< learner: try the leader's quorum port again
    SessionTick,    ///< leader, and server in read-only mode: expire the sessions that are due
    ContainerTick,  ///< leader: delete containers that lost their last child, and expired TTL znodes
    ReadOnlyWait,   ///< server without a leader: begin to serve reads only
    Retransmit,     ///< proposer, and server of the AP store: repeat the messages that have no answer
    Backoff,        ///< proposer: begin the next ballot after a REJECT
    Ask,            ///< learner: ask what is chosen, or tell those that lag
    AntiEntropy,    ///< server of the AP store: tell the others the digest of its znodes
};
inline constexpr TimerKind LastTimerKind = TimerKind::AntiEntropy;

std::string_view toString(TimerKind v);  ///< "finalizeWait", "initLimit" ...
/// Inverse of toString(); nullopt for any other text.
std::optional<TimerKind> parseTimerKind(std::string_view text);

}  // namespace qs
