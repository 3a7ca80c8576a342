#include "app/common/run_goal.h"

namespace qs::app {

bool RunGoal::metBy(const trace::Record& record) const {
    const bool there = !node || record.node == node;
    switch (what) {
        case What::Event:
            return there && record.event.index() == event;
        case What::RoleChange: {
            // Every role begins with one of these phases, and does not return to it.
            const auto* changed = trace::as<trace::RoleChanged>(record);
            return there && changed &&
                   (changed->phase == trace::Phase::Election || changed->phase == trace::Phase::Discovery);
        }
        case What::Committed: {
            const auto* committed = trace::as<trace::Committed>(record);
            return committed && committed->zxid == zxid;
        }
        case What::Time:
        case What::Violation:
        case What::ScenarioEnd:
            return false;
    }
    return false;
}

}  // namespace qs::app
