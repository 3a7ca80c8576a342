#include "engine/analysis/leadership.h"

namespace qs::analysis {

void NodeRole::updateRole(const trace::Record& record) {
    if (trace::as<trace::NodeStarted>(record)) {
        isAlive = true;
    } else if (trace::as<trace::NodeKilled>(record)) {
        *this = {};
    } else if (const auto* freeze = trace::asFault(record, FaultKind::Frozen)) {
        isFrozen = freeze->on;
    } else if (const auto* changed = trace::as<trace::RoleChanged>(record)) {
        role = changed->role;
        phase = changed->phase;
        term = changed->epoch.value;
    }
}

bool isActingLeader(const NodeRole& node, bool isServing) {
    const bool leadsFromElection = traitsOf(node.phase).leadsOnceElected;
    return node.role == trace::Role::Leading && (isServing || leadsFromElection);
}

}  // namespace qs::analysis
