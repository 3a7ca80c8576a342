#include "app/model/state/role_timers.h"

namespace qs::app {

bool isTimerActiveInRole(trace::TimerKind kind, const NodeState& node) {
    using trace::Role;
    using trace::TimerKind;
    const bool isLearner = node.role == Role::Following || node.role == Role::Observing;
    const bool isJoining = node.phase == trace::Phase::Discovery || node.phase == trace::Phase::Synchronization;
    switch (kind) {
        case TimerKind::Notification:
        case TimerKind::FinalizeWait:
        case TimerKind::ReadOnlyWait:
            return node.role == Role::Looking;
        case TimerKind::Init:
        case TimerKind::Redial:
            return isJoining;
        case TimerKind::LeaderTick:
        case TimerKind::ContainerTick:
            return node.role == Role::Leading;
        case TimerKind::SessionTick:
            return node.role == Role::Leading || node.isReadOnly;
        case TimerKind::LeaderTimeout:
            return isLearner;
        case TimerKind::Election:
            return (ballotOf(node) || isRaftPhase(node.phase)) && node.role != Role::Leading;
        case TimerKind::Heartbeat:
            return !isLearner || !isRaftPhase(node.phase);
        case TimerKind::Retransmit:
        case TimerKind::Backoff:
        case TimerKind::Ask:
        case TimerKind::AntiEntropy:
            return true;  // The other protocols set these timers on demand
    }
    return false;
}

}  // namespace qs::app
