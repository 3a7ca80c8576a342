#include "app/model/state/role_timers.h"

namespace qs::model {

bool isTimerActiveInRole(trace::TimerKind kind, const NodeState& node) {
    using trace::Role;
    const PhasePurpose purpose = typeOf(node.phase).purpose;
    const bool isLeader = node.role == Role::Leading;
    const bool isLearner = node.role == Role::Following || node.role == Role::Observing;
    const bool hasPassiveFollowers = traitsOf(node.phase).hasPassiveFollowers;

    switch (typeOf(kind).scope) {
        case TimerScope::OnDemand:
            return true;
        case TimerScope::Looking:
            return node.role == Role::Looking;
        case TimerScope::Joining:
            return purpose == PhasePurpose::Discovery || purpose == PhasePurpose::Synchronization;
        case TimerScope::Leader:
            return isLeader;
        case TimerScope::LeaderOrReadOnly:
            return isLeader || node.isReadOnly;
        case TimerScope::Learner:
            return isLearner;
        case TimerScope::NonLeader:
            return !isLeader && (hasPassiveFollowers || ballotOf(node));
        case TimerScope::ActiveNode:
            return !isLearner || !hasPassiveFollowers;
    }
    return false;
}

}  // namespace qs::model
