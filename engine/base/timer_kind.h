// The timers of a replica. At most one timer of each kind runs at a time. The enum is defined in base because both
// commands and traces refer to it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs {

enum class TimerKind : std::uint8_t {
    Notification,   ///< election: resend the current vote
    FinalizeWait,   ///< election: wait for a better vote
    Init,           ///< leader and learner: timeout for discovery and synchronization
    LeaderTick,     ///< leader: ping learners, check the quorum
    LeaderTimeout,  ///< learner: no message from the leader for syncLimit ticks (initLimit after NEWLEADER)
    Redial,         ///< learner: reconnect to the leader's quorum port
    SessionTick,    ///< leader or read-only server: expire sessions
    ContainerTick,  ///< leader: delete empty containers and expired TTL znodes
    ReadOnlyWait,   ///< server without a leader: enter read-only mode
    Retransmit,     ///< proposer or AP store: retransmit unacknowledged messages
    Backoff,        ///< proposer: start the next ballot after a REJECT or a quorum of pre-votes
    Ask,            ///< Paxos learner: query the chosen value, or send that value to lagging nodes
    AntiEntropy,    ///< AP store: send a digest of the local znodes to the other servers
    Heartbeat,      ///< Multi-Paxos and Raft: send heartbeats or pre-votes, and retransmit
    Election,       ///< Multi-Paxos and Raft: give up on the current leader or candidate
};
inline constexpr TimerKind LastTimerKind = TimerKind::Election;

std::string_view toString(TimerKind v);  ///< Returns the timer's name, such as "finalizeWait" or "initLimit".
/// Parses a timer name. Returns nullopt if the name is unknown.
std::optional<TimerKind> parseTimerKind(std::string_view text);

}  // namespace qs
