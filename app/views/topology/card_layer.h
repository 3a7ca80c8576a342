// Positions the client cards of the topology canvas, and finds the card at a point. A card keeps its position until
// the layout changes or labels need the space. All coordinates are scene coordinates.
#pragma once

#include "app/views/topology/scene.h"

namespace qs::app {

class CardLayer {
public:
    /// Discards all positions.
    void reset();
    /// Positions the new cards of `scene` within `area`. If a card does not fit, the client is shown as a symbol beside
    /// its node instead. `painted` is the scene currently on screen.
    void placeAll(Scene& scene, const Scene& painted, const Layout& layout, const QRectF& area, bool isLeaderless);
    const CardPositions& positions() const { return m_positions; }

    /// Returns the boxes to repaint so that the screen shows `cards`.
    std::vector<QRectF> dirtyBoxes(const std::vector<ClientCard>& cards, const Layout& layout) const;
    void markPainted(const std::vector<ClientCard>& cards);
    /// Returns the painted card at the point, or null.
    const ClientCard* cardAt(QPointF point) const;
    /// Returns whether a painted card overlaps the box.
    bool intersects(const QRectF& box) const;

private:
    CardPositions m_positions;
    NodeSet m_attempted;  ///< The nodes that had cards when positions were last computed.
    std::vector<ClientCard> m_paintedCards;
    CardPositions m_paintedPositions;
};

}  // namespace qs::app
