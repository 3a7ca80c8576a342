// Client cards appear beside nodes and show a client's last request and its response. A card does not overlap nodes,
// labels or other cards, and keeps its position.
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

/// The status of a card's response. Outdated means that the cause of a refusal has cleared, or that a write completed
/// before a link was cut.
enum class ResponseStatus { Pending, Success, Failure, Unknown, Outdated };

/// The symbol that represents a client next to its node.
struct ClientSymbol {
    ConnectionId connection;  ///< Null if the client is not connected.
    bool isExternal = false;
    bool isGuiClient = false;  ///< Whether this is the client `you`.
    bool operator==(const ClientSymbol&) const = default;
};
ClientSymbol clientSymbolOf(const PlacedClient& client);

struct ClientCard {
    NodeId node;
    std::string clientName;  ///< The client's name, as in PlacedClient.
    ClientSymbol symbol;     ///< Shown instead of the card if the card does not fit.
    QString title;           ///< For example, "client ada, on node 4".
    QString requestText;     ///< For example, `set /hello "c"`. Empty if the client has sent no request.
    QString responseText;    ///< For example, "refused: no quorum".
    ResponseStatus status = ResponseStatus::Pending;
    int otherClientCount = 0;  ///< Number of other recently active clients on the node. These clients have no card.
    bool operator==(const ClientCard&) const = default;
};

/// The point in the run that the cards describe.
struct CardContext {
    VirtualTime now;
    bool isPaused = false;  ///< Whether virtual time is paused.
    /// Returns true if the ensemble has lost the transaction. Empty if no transaction was lost.
    std::function<bool(Zxid)> isTransactionLost = {};
    VirtualTime lastLinkCutTime = {};  ///< Time of the most recent cut.
};

/// Creates at most one card per node, for its most recently active client, and removes those clients from `clients`. An
/// inactive client gets a card only if its node is `selected`.
///
/// A card normally disappears a few seconds after the response. A refusal stays visible until shortly after the client
/// is served again. A write with an unknown outcome stays visible until the client's next request.
std::vector<ClientCard> extractClientCards(std::vector<PlacedClient>& clients, const CardContext& context,
                                           NodeId selected);

/// The rectangle of each node's card, in scene coordinates.
using CardPositions = std::map<NodeId, QRectF>;
/// Positions each card that is not in `positions` yet, and removes the positions of cards that no longer exist. A card
/// that does not fit on its partition side gets no position. `area` bounds the cards when there is no partition.
/// `occupied` holds the boxes of nodes, labels and proposals.
void placeCards(CardPositions& positions, const std::vector<ClientCard>& cards, const Layout& layout,
                const QRectF& area, const std::vector<QRectF>& occupied);

void paintCards(QPainter& p, const std::vector<ClientCard>& cards, const CardPositions& positions, const Layout& layout,
                const Theme& theme);
/// Paints the lines that connect cards to their nodes. The line of a disconnected client is dotted.
void paintConnectors(QPainter& p, const std::vector<ClientCard>& cards, const CardPositions& positions,
                     const Layout& layout, const Theme& theme);
/// Returns the bounding box of the card at `rect` and its connector.
QRectF cardBoundingBox(const QRectF& rect, QPointF node);

}  // namespace qs::app
