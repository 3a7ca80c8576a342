// The events of the ZAB model. Each has an equivalent simulator command.
#pragma once

#include <cstdint>

#include "engine/base/ids.h"
#include "engine/base/timer_kind.h"

namespace qs::model_check {

struct ModelEvent {
    enum class Kind : std::uint8_t {
        DeliverVote,    ///< The in-flight vote from `node` reaches `peer`.
        DeliverPacket,  ///< The next packet (or the end of the stream) from `node` reaches `peer`.
        Sync,           ///< The fsync in progress on `node` completes.
        Fire,           ///< `timer` fires on `node`.
        Propose,        ///< A client opens a session on `node`, which is the leader.
        Reset,          ///< The connection between `node` and `peer` breaks.
        Kill,           ///< `node` crashes.
        Restart,        ///< `node` restarts.
    };
    Kind kind = Kind::DeliverVote;
    NodeId node;
    NodeId peer;
    TimerKind timer = TimerKind::Notification;
    bool operator==(const ModelEvent&) const = default;
};

/// Returns true if expirations of this timer count toward the timeout limit in ModelBounds. Without that limit,
/// elections could continue forever.
constexpr bool isTimeout(TimerKind timer) {
    return timer != TimerKind::Notification && timer != TimerKind::FinalizeWait;
}

/// Limits on events that could otherwise repeat forever. ZabModel::State uses the same type to count them.
struct ModelBounds {
    std::uint8_t crashCount = 0;    ///< Process crashes. Restarts are not limited.
    std::uint8_t resetCount = 0;    ///< Connection resets.
    std::uint8_t txnCount = 0;      ///< Proposed transactions.
    std::uint8_t timeoutCount = 0;  ///< Expirations of the initLimit, leaderTick, syncLimit and redial timers.
    std::uint8_t resendCount = 0;   ///< Votes resent by the notification timer.
    bool operator==(const ModelBounds&) const = default;
};

}  // namespace qs::model_check
