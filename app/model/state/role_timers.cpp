#include "app/model/state/role_timers.h"

namespace qs::app {

bool isTimerActiveInRole(trace::TimerKind kind, const NodeState& node) {
    using trace::Role;
    using trace::TimerKind;
    const bool isLearner = node.zab.role == Role::Following || node.zab.role == Role::Observing;
    const bool isJoining = node.zab.phase == trace::Phase::Discovery || node.zab.phase == trace::Phase::Synchronization;
    switch (kind) {
        case TimerKind::Notification:
        case TimerKind::FinalizeWait:
        case TimerKind::ReadOnlyWait:
            return node.zab.role == Role::Looking;
        case TimerKind::Init:
        case TimerKind::Redial:
            return isJoining;
        case TimerKind::LeaderTick:
        case TimerKind::ContainerTick:
            return node.zab.role == Role::Leading;
        case TimerKind::SessionTick:
            return node.zab.role == Role::Leading || node.zab.isReadOnly;
        case TimerKind::LeaderTimeout:
            return isLearner;
        case TimerKind::Election:
            return node.zab.ballot() && node.zab.role != Role::Leading;
        case TimerKind::Retransmit:
        case TimerKind::Backoff:
        case TimerKind::Ask:
        case TimerKind::AntiEntropy:
        case TimerKind::Heartbeat:
            return true;  // The other protocols set these timers on demand
    }
    return false;
}

}  // namespace qs::app
