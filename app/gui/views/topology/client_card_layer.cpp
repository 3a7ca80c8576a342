#include "app/gui/views/topology/client_card_layer.h"

#include <algorithm>
#include <utility>

#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

/// Returns the boxes that no card may cover: nodes, their labels and clients, and the quorum tallies.
std::vector<QRectF> cardObstacles(const TopologyScene& scene, const TopologyLayout& layout, NodeSet withCards) {
    std::vector<QRectF> occupied = labelBoxes(scene, layout);
    std::ranges::copy(quorumTallyAreas(scene, layout), std::back_inserter(occupied));
    for (const NodeItem& node : scene.nodes) {
        const qreal crownHeight = layout.hasCards() ? 0 : layout.nodeRadius / 2;
        occupied.push_back(nodeRect(layout, node.id).adjusted(0, -crownHeight, 0, 0));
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

/// Returns the space for the scissors of each cut link, and for the Heal link button that replaces them.
std::vector<QRectF> cutMarkBoxes(const TopologyScene& scene, const TopologyLayout& layout) {
    constexpr QRectF AroundMark(-50, -13, 126, 26);  // The button's menu is on its right.
    std::vector<QRectF> out;
    for (const LinkItem& link : scene.links) {
        if (!link.isCut()) continue;

        const QPointF mark = cutMarkPosition(scene, layout, {link.from, link.to});
        out.emplace_back(mark + AroundMark.topLeft() * layout.scale, AroundMark.size() * layout.scale);
    }
    return out;
}

}  // namespace

void ClientCardLayer::reset() {
    m_positions.clear();
    m_lastPositions.clear();
    m_attempted = {};
}

void ClientCardLayer::placeAll(TopologyScene& scene, const TopologyScene& painted, const TopologyLayout& layout,
                               QSizeF canvas) {
    // The partition changed and may have freed space, so retry the cards that did not fit.
    if (scene.sides != painted.sides) m_attempted = {};
    // A request may take a place that a watch may not.
    if (!std::ranges::equal(scene.cards, painted.cards, {}, &ClientCard::showsWatch, &ClientCard::showsWatch))
        m_attempted = {};
    // Fault labels, cuts and the tally of a minority side come and go. Move the cards that are in the way.
    std::vector<QRectF> reserved = linkFaultBoxes(scene, layout);
    std::ranges::copy(cutMarkBoxes(scene, layout), std::back_inserter(reserved));
    std::vector<QRectF> movable = quorumTallyAreas(scene, layout);
    movable.insert(movable.end(), reserved.begin(), reserved.end());
    const auto removeCardsIn = [this](const QRectF& area) {
        return std::erase_if(m_positions, [&area](const auto& card) { return card.second.intersects(area); }) > 0;
    };
    if (std::exchange(m_movableAreas, movable) != movable) {
        std::ranges::for_each(movable, removeCardsIn);
        m_attempted = {};
    }
    // A node's label grows with a longer role name or a fault.
    if (!m_positions.empty() && scene.nodes != painted.nodes)
        for (const QRectF& label : labelBoxes(scene, layout))
            if (removeCardsIn(label)) m_attempted = {};
    NodeSet nodes;
    for (const ClientCard& card : scene.cards)
        nodes.insert(card.node);
    if (nodes.empty()) m_positions.clear();
    if (std::exchange(m_attempted, nodes) != nodes) {
        std::vector<QRectF> obstacles = cardObstacles(scene, layout, nodes);
        obstacles.insert(obstacles.end(), reserved.begin(), reserved.end());
        placeNewCards(scene.cards, layout, canvas, obstacles);
    }
    for (const ClientCard& card : scene.cards) {
        if (m_positions.contains(card.node)) continue;
        const auto node = std::ranges::find(scene.nodes, card.node, &NodeItem::id);
        if (node != scene.nodes.end()) node->clients.push_back(card.symbol);
    }
}

void ClientCardLayer::placeNewCards(const std::vector<ClientCard>& cards, const TopologyLayout& layout, QSizeF canvas,
                                    const std::vector<QRectF>& obstacles) {
    for (const ClientCard& card : cards) {
        const auto last = m_lastPositions.find(card.node);
        if (last == m_lastPositions.end() || overlapsAny(last->second, obstacles)) continue;

        const auto isInTheWay = [&last](const auto& other) { return other.second.intersects(last->second); };
        if (std::ranges::none_of(m_positions, isInTheWay)) m_positions.insert(*last);
    }

    placeCards(m_positions, cards, layout, canvas, obstacles);
    for (const auto& [node, box] : m_positions)
        m_lastPositions[node] = box;

    // A watcher's card never collapses, so it would hide the messages on a link permanently.
    for (const ClientCard& card : cards) {
        const auto placed = m_positions.find(card.node);
        if (card.showsWatch && placed != m_positions.end() && overlapsAnyLink(layout, placed->second))
            m_positions.erase(placed);
    }
}

std::vector<QRectF> ClientCardLayer::dirtyRects(const std::vector<ClientCard>& cards,
                                                const TopologyLayout& layout) const {
    std::vector<QRectF> boxes;
    if (cards == m_paintedCards && m_positions == m_paintedPositions) return boxes;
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

}  // namespace qs::views
