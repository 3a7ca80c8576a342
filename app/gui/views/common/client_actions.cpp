#include "app/gui/views/common/client_actions.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/model/clients/gui_client.h"

namespace qs::views {

namespace {

constexpr VirtualTime DefaultDelay = VirtualTime::ofMs(500);

struct ClientActions {
    Q_DECLARE_TR_FUNCTIONS(ClientActions)
};

ClientMenuItem reconnectAction(const std::string& client, NodeSet cutFrom) {
    return {ui::Icon::Heal, ClientActions::tr("Reconnect"), command::clearOnClient(FaultKind::ClientCut, client),
            ClientActions::tr("cut off from %1").arg(nodeListText(cutFrom))};
}

}  // namespace

std::vector<ClientMenuItem> clientMenuItems(const std::string& client, ConnectionId external,
                                            const model::ClusterState& state) {
    std::vector<ClientMenuItem> out{{ui::Icon::Partition, ClientActions::tr("Break connection"),
                                     model::resetConnectionCommand(client, external),
                                     ClientActions::tr("will reconnect")}};
    if (!command::isValidClientName(client)) return out;

    const ClientFault fault = state.faults().ofClient(client);
    const bool isIsolated = !fault.unreachableNodes.empty();
    out.push_back(isIsolated ? reconnectAction(client, fault.unreachableNodes) : isolateClientMenuItem(client, state));

    const auto addDelayItem = [&](const QString& title, VirtualTime shown, VirtualTime requested) {
        out.push_back({ui::Icon::Slow, title,
                       command::injectOnClient(FaultKind::ClientDelay, client).withAmount(requested.us),
                       ClientActions::tr("by %1").arg(durationText(shown))});
    };
    if (fault.delay.us == 0) {
        addDelayItem(ClientActions::tr("Delay messages"), DefaultDelay, DefaultDelay);
    } else {
        addDelayItem(ClientActions::tr("Remove delay"), fault.delay, {});
    }

    out.push_back({ui::Icon::Clock, ClientActions::tr("Expire session"), command::ExpireSession{client, {}},
                   ClientActions::tr("releases locks")});
    return out;
}

bool isClientIsolated(const std::string& client, const model::ClusterState& state) {
    const NodeSet cutFrom = state.faults().ofClient(client).unreachableNodes;
    return std::ranges::all_of(state.nodes(), [cutFrom](const auto& node) { return cutFrom.contains(node.first); });
}

ClientMenuItem isolateClientMenuItem(const std::string& client, const model::ClusterState& state) {
    if (isClientIsolated(client, state))
        return reconnectAction(client, state.faults().ofClient(client).unreachableNodes);

    return {ui::Icon::Partition, ClientActions::tr("Isolate from all servers"),
            command::injectOnClient(FaultKind::ClientCut, client),
            ClientActions::tr("will expire", "the session of a client")};
}

ClientMenuItem cutClientMenuItem(const std::string& client, NodeId node, const model::ClusterState& state) {
    const NodeSet cutFrom = state.faults().ofClient(client).unreachableNodes;
    if (!cutFrom.empty() && !isClientIsolated(client, state)) return reconnectAction(client, cutFrom);

    return {ui::Icon::Partition, ClientActions::tr("Cut off from node %1").arg(node.value),
            command::injectOnClient(FaultKind::ClientCut, client, command::selectNode(node)),
            ClientActions::tr("fails over")};
}

}  // namespace qs::views
