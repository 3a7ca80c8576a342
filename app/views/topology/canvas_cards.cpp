// The clients on the topology canvas: places for their cards, and the client at a point.
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/views/topology/scene_painter.h"
#include "app/views/topology/topology_canvas.h"

namespace qs::app {

/// Leaves the symbol of a client at its node if its card has found no place.
void TopologyCanvas::keepSymbols() {
    for (const ClientCard& card : m_wanted.cards) {
        if (m_cards.contains(card.node)) continue;
        const auto node = std::ranges::find(m_wanted.nodes, card.node, &NodeItem::id);
        if (node != m_wanted.nodes.end()) node->clients.push_back(card.symbol);
    }
}

/// Finds places for new cards. The space where proposals may appear stays free.
void TopologyCanvas::settleCards() {
    NodeSet nodes;
    for (const ClientCard& card : m_wanted.cards)
        nodes.insert(card.node);
    if (nodes == m_carded) return;
    m_carded = nodes;
    Scene still;
    still.nodes = m_wanted.nodes;
    still.reach = m_wanted.reach;
    for (std::size_t i = 0; i < m_to.islands.size(); ++i) {
        const IslandState state = m_wanted.islands.empty() ? IslandState::CanWrite : m_wanted.islands[i].state;
        const NodeSet& members = m_to.islands[i].nodes;
        const auto leader = std::ranges::find_if(m_wanted.nodes, [&members](const NodeItem& node) {
            return members.contains(node.id) && node.alive && node.role == trace::Role::Leading;
        });
        const bool isLed = leader != m_wanted.nodes.end();
        const bool mayBeLed =
            state == IslandState::CanWrite || state == IslandState::Electing || state == IslandState::LostLeader;
        if (m_index.shown().isLeaderless() || (!isLed && !mayBeLed)) continue;  // nobody proposes there
        still.pies.emplace_back();
        still.pies.back().leader = isLed ? leader->id : members.nodes().front();
    }
    std::vector<QRectF> taken = labelBoxes(still, m_to);
    for (const NodeItem& node : m_wanted.nodes) {
        const qreal r = m_to.nodeRadius;
        taken.emplace_back(m_to.centres.at(node.id) - QPointF(r, 1.5 * r), QSizeF(2 * r, 2.5 * r));  // with a crown
        if (nodes.contains(node.id) && node.clients.empty()) continue;  // its only client has the card
        NodeItem crowd = node;
        crowd.clients.resize(std::clamp(node.clients.size(), std::size_t{1}, MaxSatellites));  // one may come later
        for (std::size_t i = 0; i < crowd.clients.size(); ++i)
            taken.emplace_back(satellitePoint(m_to, crowd, i) - QPointF(8, 8), QSizeF(16, 16));
    }
    std::vector<QRectF> labelled = linkFaultBoxes(m_wanted, m_to);
    labelled.insert(labelled.end(), taken.begin(), taken.end());
    placeCards(m_cards, m_wanted.cards, m_to, QRectF({}, room()), labelled);
    placeCards(m_cards, m_wanted.cards, m_to, QRectF({}, room()), taken);  // those for which that left no space
}

const ClientView* TopologyCanvas::clientAt(QPointF scene) const {
    for (const NodeItem& node : m_rendered.nodes) {
        for (std::size_t i = 0; i < std::min(node.clients.size(), MaxSatellites); ++i) {
            const QPointF d = satellitePoint(m_layout, node, i) - scene;
            if (std::hypot(d.x(), d.y()) > 8) continue;
            const auto it = m_index.clients().find(node.clients[i].connection);
            return it == m_index.clients().end() ? nullptr : &it->second;
        }
    }
    return nullptr;
}

const ClientCard* TopologyCanvas::cardAt(QPointF scene) const {
    for (const ClientCard& card : m_rendered.cards) {
        const auto place = m_renderedCards.find(card.node);
        if (place != m_renderedCards.end() && place->second.contains(scene)) return &card;
    }
    return nullptr;
}

bool TopologyCanvas::hasCardIn(const QRectF& box) const {
    const QRectF scene(m_camera.toScene(box.topLeft()), m_camera.toScene(box.bottomRight()));
    return std::ranges::any_of(m_renderedCards, [&scene](const auto& card) { return card.second.intersects(scene); });
}

void TopologyCanvas::setCovered(const QRectF& box) {
    if (std::exchange(m_covered, box) != box) update();
}

std::optional<ChosenClient> TopologyCanvas::chosenAt(QPointF point) const {
    if (const ClientCard* card = cardAt(m_camera.toScene(point)))
        return ChosenClient{card->name, card->symbol.outside ? card->symbol.connection : ConnectionId()};
    const ClientView* client = hitAt(point).client;
    if (!client || !m_requests) return {};
    if (client->outside) return ChosenClient{m_requests->outsideName(client->session), client->connection};
    const std::string& name = m_requests->clientOf(client->session);
    return name.empty() ? std::nullopt : std::optional(ChosenClient{name, {}});
}

}  // namespace qs::app
