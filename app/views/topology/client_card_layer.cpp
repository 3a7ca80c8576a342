#include "app/views/topology/client_card_layer.h"

#include <algorithm>
#include <utility>

#include "app/views/topology/scene_painter.h"

namespace qs::app {

namespace {

/// Returns the boxes that no card may cover: nodes, their labels and clients, and the space for future proposals.
std::vector<QRectF> cardObstacles(const TopologyScene& scene, const TopologyLayout& layout, NodeSet withCards,
                                  bool isLeaderless) {
    TopologyScene reserved;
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
        // A partition side that cannot have a leader needs no space for proposals.
        if (isLeaderless || (!hasLeader && !mayElectLeader)) continue;
        reserved.proposals.emplace_back();
        reserved.proposals.back().leader = hasLeader ? leader->id : members.nodes().front();
    }
    std::vector<QRectF> occupied = labelBoxes(reserved, layout);
    for (const NodeItem& node : scene.nodes) {
        const qreal r = layout.nodeRadius;
        occupied.emplace_back(layout.nodeCenters.at(node.id) - QPointF(r, 1.5 * r),
                              QSizeF(2 * r, 2.5 * r));  // The extra height covers the leader's crown icon.
        // Reserve no space for client symbols if the node's only client is shown as a card.
        if (withCards.contains(node.id) && node.clients.empty()) continue;
        NodeItem withClients = node;
        withClients.clients.resize(
            // Reserve space for at least one symbol, because a client may connect later.
            std::clamp(node.clients.size(), std::size_t{1}, MaxClientSymbols));
        for (std::size_t i = 0; i < withClients.clients.size(); ++i)
            occupied.emplace_back(clientSymbolCenter(layout, withClients, i) - QPointF(8, 8), QSizeF(16, 16));
    }
    return occupied;
}

}  // namespace

void ClientCardLayer::reset() {
    m_positions.clear();
    m_attempted = {};
}

void ClientCardLayer::placeAll(TopologyScene& scene, const TopologyScene& painted, const TopologyLayout& layout,
                               const QRectF& area, bool isLeaderless) {
    // Cards should not cover the labels of cut or faulty links.
    const auto faults = [](const LinkItem& link) { return link.faults.size(); };
    if (scene.connectivity.has_value() != painted.connectivity.has_value() ||
        !std::ranges::equal(scene.links, painted.links, {}, faults, faults))
        reset();
    // The partition changed and may have freed space, so retry the cards that did not fit.
    if (scene.sides != painted.sides) m_attempted = {};
    NodeSet nodes;
    for (const ClientCard& card : scene.cards)
        nodes.insert(card.node);
    if (std::exchange(m_attempted, nodes) != nodes) {
        const std::vector<QRectF> obstacles = cardObstacles(scene, layout, nodes, isLeaderless);
        std::vector<QRectF> withFaults = linkFaultBoxes(scene, layout);
        withFaults.insert(withFaults.end(), obstacles.begin(), obstacles.end());
        placeCards(m_positions, scene.cards, layout, area, withFaults);
        // Place the cards that did not fit, this time allowing them to cover link fault labels.
        placeCards(m_positions, scene.cards, layout, area, obstacles);
    }
    for (const ClientCard& card : scene.cards) {
        if (m_positions.contains(card.node)) continue;
        const auto node = std::ranges::find(scene.nodes, card.node, &NodeItem::id);
        if (node != scene.nodes.end()) node->clients.push_back(card.symbol);
    }
}

std::vector<QRectF> ClientCardLayer::dirtyRects(const std::vector<ClientCard>& cards,
                                                const TopologyLayout& layout) const {
    std::vector<QRectF> boxes;
    if (cards == m_paintedCards) return boxes;
    for (const ClientCardPositions* positions : {&m_paintedPositions, &m_positions})
        for (const auto& [node, rect] : *positions)
            boxes.push_back(cardBoundingBox(rect, layout.nodeCenters.at(node)));
    return boxes;
}

void ClientCardLayer::setPaintedCards(const std::vector<ClientCard>& cards) {
    m_paintedCards = cards;
    m_paintedPositions = m_positions;
}

const ClientCard* ClientCardLayer::cardAt(QPointF point) const {
    for (const ClientCard& card : m_paintedCards) {
        const auto rect = m_paintedPositions.find(card.node);
        if (rect != m_paintedPositions.end() && rect->second.contains(point)) return &card;
    }
    return nullptr;
}

bool ClientCardLayer::intersects(const QRectF& box) const {
    return std::ranges::any_of(m_paintedPositions, [&box](const auto& card) { return card.second.intersects(box); });
}

}  // namespace qs::app
