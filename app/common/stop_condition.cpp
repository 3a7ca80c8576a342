#include "app/common/stop_condition.h"

namespace qs::app {

bool StopCondition::isMetBy(const trace::Record& record) const {
    const bool nodeMatches = !node || record.node == node;
    switch (kind) {
        case Kind::Event:
            return nodeMatches && record.event.index() == eventTypeIndex;
        case Kind::RoleChange: {
            // A replica enters the Election or Discovery phase only when it takes on a new role.
            const auto* changed = trace::as<trace::RoleChanged>(record);
            return nodeMatches && changed &&
                   (changed->phase == trace::Phase::Election || changed->phase == trace::Phase::Discovery);
        }
        case Kind::Committed: {
            const auto* committed = trace::as<trace::Committed>(record);
            return committed && committed->zxid == zxid;
        }
        case Kind::BlockedProposal: {
            const auto* sent = trace::as<trace::MessageSent>(record);
            return nodeMatches && sent && sent->kind == MessageKind::Proposal && !sent->opensSession &&
                   sent->expectedAt.isNever();
        }
        case Kind::Time:
        case Kind::Violation:
        case Kind::ScenarioEnd:
            return false;
    }
    return false;
}

}  // namespace qs::app
