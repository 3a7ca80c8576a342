#include "app/views/topology/card_layer.h"

#include <algorithm>
#include <utility>

#include "app/views/topology/scene_painter.h"

namespace qs::app {

namespace {

/// Returns the boxes that no card may cover: nodes, their labels and clients, and the space for future proposals.
std::vector<QRectF> cardObstacles(const Scene& scene, const Layout& layout, NodeSet withCards, bool isLeaderless) {
    Scene reserved;
    reserved.nodes = scene.nodes;
    reserved.connectivity = scene.connectivity;
    for (std::size_t i = 0; i < layout.sides.size(); ++i) {
        const SideStatus state = scene.sides.empty() ? SideStatus::HasQuorum : scene.sides[i].status;
        const NodeSet& members = layout.sides[i].nodes;
        const auto leader = std::ranges::find_if(scene.nodes, [&members](const NodeItem& node) {
            return members.contains(node.id) && node.alive && node.role == trace::Role::Leading;
        });
        const bool hasLeader = leader != scene.nodes.end();
        const bool mayElectLeader =
            state == SideStatus::HasQuorum || state == SideStatus::Electing || state == SideStatus::LostLeader;
        if (isLeaderless || (!hasLeader && !mayElectLeader)) continue;  // This side makes no proposals.
        reserved.proposals.emplace_back();
        reserved.proposals.back().leader = hasLeader ? leader->id : members.nodes().front();
    }
    std::vector<QRectF> occupied = labelBoxes(reserved, layout);
    for (const NodeItem& node : scene.nodes) {
        const qreal r = layout.nodeRadius;
        occupied.emplace_back(layout.nodeCenters.at(node.id) - QPointF(r, 1.5 * r),
                              QSizeF(2 * r, 2.5 * r));  // Includes the crown.
        // The node's only client is shown as a card.
        if (withCards.contains(node.id) && node.clients.empty()) continue;
        NodeItem withClients = node;
        withClients.clients.resize(
            std::clamp(node.clients.size(), std::size_t{1}, MaxClientSymbols));  // A client may connect later.
        for (std::size_t i = 0; i < withClients.clients.size(); ++i)
            occupied.emplace_back(clientSymbolCenter(layout, withClients, i) - QPointF(8, 8), QSizeF(16, 16));
    }
    return occupied;
}

}  // namespace

void CardLayer::reset() {
    m_positions.clear();
    m_attempted = {};
}

void CardLayer::placeAll(Scene& scene, const Scene& painted, const Layout& layout, const QRectF& area,
                         bool isLeaderless) {
    // The labels of cuts and link faults take precedence over cards.
    const auto faults = [](const LinkItem& link) { return link.faults.size(); };
    if (scene.connectivity.has_value() != painted.connectivity.has_value() ||
        !std::ranges::equal(scene.links, painted.links, {}, faults, faults))
        reset();
    if (scene.sides != painted.sides) m_attempted = {};  // Space reserved for proposals may have become free.
    NodeSet nodes;
    for (const ClientCard& card : scene.cards)
        nodes.insert(card.node);
    if (std::exchange(m_attempted, nodes) != nodes) {
        const std::vector<QRectF> obstacles = cardObstacles(scene, layout, nodes, isLeaderless);
        std::vector<QRectF> withFaults = linkFaultBoxes(scene, layout);
        withFaults.insert(withFaults.end(), obstacles.begin(), obstacles.end());
        placeCards(m_positions, scene.cards, layout, area, withFaults);
        placeCards(m_positions, scene.cards, layout, area, obstacles);  // The remaining cards may cover fault labels.
    }
    for (const ClientCard& card : scene.cards) {
        if (m_positions.contains(card.node)) continue;
        const auto node = std::ranges::find(scene.nodes, card.node, &NodeItem::id);
        if (node != scene.nodes.end()) node->clients.push_back(card.symbol);
    }
}

std::vector<QRectF> CardLayer::dirtyBoxes(const std::vector<ClientCard>& cards, const Layout& layout) const {
    std::vector<QRectF> boxes;
    if (cards == m_paintedCards) return boxes;
    for (const CardPositions* positions : {&m_paintedPositions, &m_positions})
        for (const auto& [node, rect] : *positions)
            boxes.push_back(cardBoundingBox(rect, layout.nodeCenters.at(node)));
    return boxes;
}

void CardLayer::markPainted(const std::vector<ClientCard>& cards) {
    m_paintedCards = cards;
    m_paintedPositions = m_positions;
}

const ClientCard* CardLayer::cardAt(QPointF point) const {
    for (const ClientCard& card : m_paintedCards) {
        const auto rect = m_paintedPositions.find(card.node);
        if (rect != m_paintedPositions.end() && rect->second.contains(point)) return &card;
    }
    return nullptr;
}

bool CardLayer::intersects(const QRectF& box) const {
    return std::ranges::any_of(m_paintedPositions, [&box](const auto& card) { return card.second.intersects(box); });
}

}  // namespace qs::app
