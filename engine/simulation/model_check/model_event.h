// The events of an ensemble in the explorer. For each event there is a command that makes the Lab do the same.
#pragma once

#include <cstdint>

#include "engine/base/ids.h"
#include "engine/base/timer_kind.h"

namespace qs::explorer {

struct ModelEvent {
    enum class Kind : std::uint8_t {
        DeliverVote,    ///< the vote under way from `a` reaches `b`
        DeliverPacket,  ///< the next packet on the connection from `a` to `b` arrives, or the end of the connection
        Sync,           ///< the sync under way at `a` ends
        Fire,           ///< `timer` of `a` runs out
        Propose,        ///< a client opens a session at the leader `a`
        Reset,          ///< the connection between `a` and `b` breaks
        Kill,           ///< the process of `a` ends
        Restart,        ///< the process of `a` starts again
    };
    Kind kind = Kind::DeliverVote;
    NodeId a;
    NodeId b;
    TimerKind timer = TimerKind::Notification;
    bool operator==(const ModelEvent&) const = default;
};

/// Whether ModelBounds::timeouts limits this timer. Without that limit elections could go on for ever.
constexpr bool isTimeout(TimerKind timer) {
    return timer != TimerKind::Notification && timer != TimerKind::FinalizeWait;
}

/// Limits for events that could otherwise occur without end. In ZabModel::State: the numbers of these events so far.
struct ModelBounds {
    std::uint8_t crashes = 0;       ///< processes killed; restarts have no limit
    std::uint8_t resets = 0;        ///< connections broken
    std::uint8_t transactions = 0;  ///< transactions proposed
    std::uint8_t timeouts = 0;      ///< timers of the kinds initLimit, leaderTick, syncLimit and redial that run out
    std::uint8_t resends = 0;       ///< votes repeated by the notification timer
    bool operator==(const ModelBounds&) const = default;
};

}  // namespace qs::explorer
