#include "engine/invariants/oldest_served_zxid.h"

#include "engine/base/overload.h"

namespace qs::invariants {

void OldestServedZxid::observe(const trace::Record& r) {
    if (const auto* applied = trace::as<trace::Applied>(r)) {
        m_nodes[r.node].zxid = applied->zxid;
    } else if (const auto* reset = trace::as<trace::TreeReset>(r)) {
        m_nodes[r.node].zxid = reset->zxid;
    } else if (trace::as<trace::ServingStarted>(r)) {
        m_nodes[r.node].serves = true;
    } else if (isOneOf<trace::ServingStopped, trace::NodeKilled>(r.event)) {
        m_nodes[r.node].serves = false;
    }
}

}  // namespace qs::invariants
