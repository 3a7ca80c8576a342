#include "app/common/run_goal.h"

namespace qs::app {

bool RunGoal::isMetBy(const trace::Record& record) const {
    const bool nodeMatches = !node || record.node == node;
    switch (kind) {
        case Kind::Event:
            return nodeMatches && record.event.index() == eventTypeIndex;
        case Kind::RoleChange: {
            // Every role starts in one of these phases and never returns to it.
            const auto* changed = trace::as<trace::RoleChanged>(record);
            return nodeMatches && changed &&
                   (changed->phase == trace::Phase::Election || changed->phase == trace::Phase::Discovery);
        }
        case Kind::Committed: {
            const auto* committed = trace::as<trace::Committed>(record);
            return committed && committed->zxid == zxid;
        }
        case Kind::Time:
        case Kind::Violation:
        case Kind::ScenarioEnd:
            return false;
    }
    return false;
}

}  // namespace qs::app
