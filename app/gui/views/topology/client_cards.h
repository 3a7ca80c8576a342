// Client cards appear beside nodes and show a client's last request, its response and its watches. A card does not
// overlap nodes, labels or other cards, and keeps its position.
#pragma once

#include <QPainter>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/topology_layout.h"
#include "app/model/clients/placed_clients.h"

namespace qs::views {

/// The status of the response shown on a client card. A response is Outdated if the request was refused but the client
/// has since recovered. An EarlierRead says nothing about the current value.
enum class CardResponseStatus { Pending, Success, Failure, Unknown, Outdated, StaleRead, EarlierRead };

/// The symbol that represents a client next to its node.
struct ClientSymbol {
    ConnectionId connection;  ///< Null if the client is not connected.
    bool isExternal = false;
    bool isGuiClient = false;  ///< True for the GUI's own client, which is named `you`.
    bool isWatching = false;
    bool operator==(const ClientSymbol&) const = default;
};
ClientSymbol clientSymbolOf(const model::PlacedClient& client);

/// A request, a response or a watch notification on the line between a client and its node.
struct ClientMessage {
    enum class Kind { Request, Response, Notification };

    Kind kind;
    QString label;       ///< For example, "SET" or "NodeDataChanged".
    VirtualTime sentAt;  ///< During a replay, a position on its clock.
    /// The trace does not record both ends of these messages. The default is the latency of a simulated client.
    VirtualTime duration = VirtualTime::ofMs(1);

    VirtualTime arrivesAt() const { return sentAt + duration; }
    bool operator==(const ClientMessage&) const = default;
};

struct ClientCard {
    NodeId node;
    std::string clientName;  ///< The client's name, as in PlacedClient.
    ClientSymbol symbol;     ///< Shown instead of the card if the card does not fit.
    QString title;           ///< For example, "client ada, on node 4".
    QString requestText;     ///< For example, `set /hello "c"`. Empty if the client has sent no request.
    QString responseText;    ///< For example, "refused: no quorum".
    CardResponseStatus status = CardResponseStatus::Pending;
    int otherClientCount = 0;  ///< Number of other recently active clients on the node. These clients have no card.

    QString latencyText;  ///< How long a successful request took. Shown after the response if there is space.

    /// True if `responseText` describes a watch or its notification instead of a response.
    bool showsWatch = false;
    std::optional<ClientMessage> message;
    QString shortTitle = {};         ///< Replaces a title that does not fit. For example, "client ada".
    QString shortResponseText = {};  ///< Replaces an error that does not fit on two lines. For example, "NoAuth".
    bool operator==(const ClientCard&) const = default;
};

/// The clients that take part in a replay, each with its message in flight, if any.
using ReplayedClients = std::map<ConnectionId, std::optional<ClientMessage>>;

/// The state of the run at the time for which client cards are built.
struct ClientCardContext {
    VirtualTime now;
    bool isPaused = false;  ///< Whether virtual time is paused.
    /// A predicate that returns true if the ensemble has lost the transaction. Unset if no transaction was lost.
    std::function<bool(Zxid)> isTransactionLost = {};
    VirtualTime lastLinkCutTime = {};              ///< Time of the most recent cut, or 0 if no link is cut.
    std::optional<ReplayedClients> replayed = {};  ///< Set during a replay. These clients take precedence.
};

/// Creates at most one card per node, for its most recently active client, and removes those clients from `clients`. An
/// inactive client gets a card only if its node is `selected`. A stale read takes precedence over concurrent requests.
/// The user's own write gets the card back once a watcher has shown its notification.
///
/// A card normally disappears a few seconds after the response. A refusal stays visible until shortly after the client
/// is served again. A write with an unknown outcome stays visible until the client's next request. A client that
/// has a watch keeps its card, as does a built-in client whose last request set one.
std::vector<ClientCard> extractClientCards(std::vector<model::PlacedClient>& clients, const ClientCardContext& context,
                                           NodeId selected);

/// The rectangle of each node's card, in scene coordinates.
using ClientCardPositions = std::map<NodeId, QRectF>;
/// Positions each card that is not in `positions` yet, and removes the positions of cards that no longer exist. A card
/// that does not fit on its partition side gets no position. `canvas` is the size of the scene. `occupied` holds the
/// boxes of nodes, labels and tallies.
void placeCards(ClientCardPositions& positions, const std::vector<ClientCard>& cards, const TopologyLayout& layout,
                QSizeF canvas, const std::vector<QRectF>& occupied);

void paintClientCards(QPainter& p, const std::vector<ClientCard>& cards, const ClientCardPositions& positions,
                      const TopologyLayout& layout, const Theme& theme);
/// Paints the lines that connect cards to their nodes. The line of a disconnected client is dotted.
void paintCardConnectors(QPainter& p, const std::vector<ClientCard>& cards, const ClientCardPositions& positions,
                         const TopologyLayout& layout, const Theme& theme);
/// Returns the box of a message's label after the fraction `progress` of its way between `node` and its card. If the
/// line has no space for the label, the box is beside the card. Returns a null box if there is no space there either.
QRectF clientMessageBox(const ClientMessage& message, qreal progress, NodeId node, const ClientCardPositions& positions,
                        const TopologyLayout& layout);
/// Paints the message on the line between each card and its node. A watch notification that has arrived stays
/// beside the card if there is space.
void paintClientMessages(QPainter& p, const std::vector<ClientCard>& cards, const ClientCardPositions& positions,
                         const TopologyLayout& layout, VirtualTime now, const Theme& theme);
/// Returns the bounding box of the card at `rect` and its connector.
QRectF cardBoundingBox(const QRectF& rect, QPointF node);

}  // namespace qs::views
