#include "app/model/text/site_text.h"

#include "app/common/strings/translation.h"

namespace qs::model {

QString siteName(const Site& site) {
    return translated(siteLabel(site.name));
}

bool areSeparated(NodeSet first, NodeSet second, const ClusterState& state) {
    for (const NodeId a : first.nodes())
        for (const NodeId b : second.nodes())
            if (!state.cutLinks().contains({a, b}) || !state.cutLinks().contains({b, a})) return false;
    return !first.empty() && !second.empty();
}

bool isCutOff(const Site& site, const ClusterState& state) {
    return areSeparated(site.nodes, state.membership().allMembers().without(site.nodes), state);
}

}  // namespace qs::model
