// Cards beside nodes: the last request of a client, and its answer. A card has a place of its own, apart from nodes,
// labels and other cards, and keeps it.
#pragma once

#include <QPainter>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "app/model/clients/placed_clients.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/layout.h"

namespace qs::app {

/// Past: a refusal whose cause has ended, or a write from before a cut.
enum class ResponseStatus { Pending, Success, Failure, Unknown, Outdated };

/// The symbol of a client at its node.
struct ClientItem {
    ConnectionId connection;  ///< none: the client is not connected
    bool external = false;
    bool isGuiClient = false;  ///< the client through which the window writes
    bool operator==(const ClientItem&) const = default;
};
ClientItem symbolOf(const PlacedClient& client);

struct ClientCard {
    NodeId node;
    std::string name;   ///< name of the client, as in PlacedClient
    ClientItem symbol;  ///< stands for the client where the card finds no room
    QString client;     ///< "client ada, at node 4"
    QString request;    ///< "set /hello "c""; empty: the client has asked nothing so far
    QString response;   ///< "refused: no quorum"
    ResponseStatus status = ResponseStatus::Pending;
    int otherClients = 0;  ///< further clients of the node with news, which have no card
    bool operator==(const ClientCard&) const = default;
};

/// The moment for which cards are made.
struct CardContext {
    VirtualTime now;
    bool isPaused = false;                  ///< virtual time stands still
    std::function<bool(Zxid)> isLost = {};  ///< whether the ensemble has lost the transaction; empty: it has lost none
    VirtualTime cutAt = {};                 ///< time of the newest cut
};

/// The cards of a moment, at most one for each node: that of the client with the latest news. A client without news has
/// no card unless `selected` is its node. An answer is news for some seconds. A refusal stays news until some seconds
/// after the client was served again, and a write without an answer until the client asks something else: both need an
/// explanation. The clients that have cards are removed from `clients`.
std::vector<ClientCard> takeCards(std::vector<PlacedClient>& clients, const CardContext& context, NodeId selected);

/// Places of cards by node, in scene coordinates.
using CardPositions = std::map<NodeId, QRectF>;
/// Finds a place for each card that has none in `places`, and forgets the places of cards that are gone. A card without
/// room on its island gets none. `area`: the scene, for an ensemble that is whole; `taken`: boxes of nodes, labels
/// and proposals.
void placeCards(CardPositions& positions, const std::vector<ClientCard>& cards, const Layout& layout,
                const QRectF& area, const std::vector<QRectF>& occupied);

void paintCards(QPainter& p, const std::vector<ClientCard>& cards, const CardPositions& positions, const Layout& layout,
                const Theme& theme);
/// Paints the lines that tie the cards to their nodes, dotted for clients without a connection.
void paintConnectors(QPainter& p, const std::vector<ClientCard>& cards, const CardPositions& positions,
                     const Layout& layout, const Theme& theme);
/// Bounding box of the card at `place` and of the line that ties it to its node.
QRectF cardBox(const QRectF& rect, QPointF node);

}  // namespace qs::app
