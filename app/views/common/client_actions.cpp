#include "app/views/common/client_actions.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/model/clients/window_client.h"
#include "app/model/store/text.h"

namespace qs::app {

namespace {

constexpr VirtualTime Delay = VirtualTime::ofMs(500);

struct ClientActions {
    Q_DECLARE_TR_FUNCTIONS(ClientActions)
};

/// The fault between the client and the nodes; without a cut and a delay if there is none.
trace::ClientLinkChanged faultOf(const std::string& client, const ClusterState& now) {
    const auto known = now.clientFaults().find(client);
    return known == now.clientFaults().end() ? trace::ClientLinkChanged{} : known->second;
}

ClientAction connecting(const std::string& client, NodeSet cutFrom) {
    return {Icon::Heal, ClientActions::tr("Reconnect"), command::HealClient{client, {}},
            ClientActions::tr("cut off from %1").arg(listed(cutFrom))};
}

}  // namespace

std::vector<ClientAction> clientActions(const std::string& client, ConnectionId external, const ClusterState& now) {
    std::vector<ClientAction> out{{Icon::Split, ClientActions::tr("Break connection"), breakingOf(client, external),
                                   ClientActions::tr("will reconnect")}};
    if (!command::isClientName(client)) return out;
    const trace::ClientLinkChanged fault = faultOf(client, now);
    out.push_back(fault.cutFrom != 0 ? connecting(client, NodeSet{fault.cutFrom}) : cutFromAll(client, now));
    const bool isLate = fault.delay.us != 0;
    const VirtualTime delay = isLate ? fault.delay : Delay;
    out.push_back({Icon::Slow, isLate ? ClientActions::tr("Remove delay") : ClientActions::tr("Delay messages"),
                   command::DelayClient{client, isLate ? VirtualTime{} : Delay},
                   ClientActions::tr("%1 each").arg(spelt(formatDuration(delay)))});
    out.push_back({Icon::Clock, ClientActions::tr("Expire session"), command::ExpireSession{client, {}},
                   ClientActions::tr("releases locks")});
    return out;
}

bool isCutFromAll(const std::string& client, const ClusterState& now) {
    const NodeSet cutFrom{faultOf(client, now).cutFrom};
    return std::ranges::all_of(now.nodes(), [cutFrom](const auto& node) { return cutFrom.contains(node.first); });
}

ClientAction cutFromAll(const std::string& client, const ClusterState& now) {
    if (isCutFromAll(client, now)) return connecting(client, NodeSet{faultOf(client, now).cutFrom});
    return {Icon::Split, ClientActions::tr("Isolate from all servers"), command::CutClient{client, {}},
            ClientActions::tr("will expire", "the session of a client")};
}

ClientAction cutFromNode(const std::string& client, NodeId node, const ClusterState& now) {
    const NodeSet cutFrom{faultOf(client, now).cutFrom};
    if (!cutFrom.empty() && !isCutFromAll(client, now)) return connecting(client, cutFrom);
    return {Icon::Split, ClientActions::tr("Cut off from node %1").arg(node.value),
            command::CutClient{client, command::selectNode(node)}, ClientActions::tr("fails over")};
}

}  // namespace qs::app
