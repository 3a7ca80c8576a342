// Clients appear as chips in the slot beside their node. A chip has the client's name. It also shows a request or an
// event while that is the subject, and then forgets it.
#pragma once

#include <QStringList>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "app/model/clients/placed_clients.h"

namespace qs::views {

struct ClientChip {
    /// Selects the icon and the colors.
    enum class State { Idle, Watching, Pending, Succeeded, Failed, Uncertain, Notified, Frozen };

    std::string client;               ///< The name in commands. Empty if the client is unknown.
    ConnectionId externalConnection;  ///< Null for a built-in client.
    QString name;
    State state = State::Idle;
    /// The wordings of the request or event that is the subject, from the longest to the shortest. Empty if there is
    /// none.
    QStringList event = {};
    QString details = {};  ///< One line with the client's link, its last request and its watches.
    bool isConnected = true;
    bool isSelected = false;
    bool operator==(const ClientChip&) const = default;
};

/// The clients of one node.
struct NodeClients {
    /// More chips fit into no slot.
    static constexpr std::size_t MaxChips = 4;

    std::vector<ClientChip> chips;  ///< The most notable first.
    int otherCount = 0;             ///< The clients beyond MaxChips.
    bool operator==(const NodeClients&) const = default;
};

/// What travels between a client and its node.
enum class ClientFlight { None, Request, Response, Notification };

/// The state of the run at the time for which chips are built.
struct ChipContext {
    VirtualTime now;
    std::string selectedClient = {};
    /// When a link was last cut, and the node last changed its role. An earlier success is no longer the subject.
    VirtualTime lastCutTime = {};
    VirtualTime lastRoleChangeTime = {};
    /// Returns true if the node has served clients after the given time. May be unset.
    std::function<bool(VirtualTime)> hasServedSince = {};
    /// Returns true if the ensemble has lost the transaction. May be unset.
    std::function<bool(Zxid)> isTransactionLost = {};
    /// Set during a replay, to the clients that take part in it. They take precedence.
    std::optional<std::map<ConnectionId, ClientFlight>> replayed = {};
};

/// Returns the chips of the clients of one node.
NodeClients chipsOf(std::vector<model::PlacedClient> clients, const ChipContext& context);

}  // namespace qs::views
