// Positions the client cards of the topology canvas, and finds the card at a point. A card keeps its position until
// the layout changes or a label needs the space, and returns to that position after it has collapsed. All coordinates
// are scene coordinates.
#pragma once

#include "app/gui/views/topology/topology_scene.h"

namespace qs::views {

class ClientCardLayer {
public:
    /// Discards all positions.
    void reset();
    /// Positions the new cards of `scene` on a canvas of the given size. If a card does not fit, the client is shown as
    /// a symbol beside its node instead. `painted` is the scene currently on screen.
    void placeAll(TopologyScene& scene, const TopologyScene& painted, const TopologyLayout& layout, QSizeF canvas);
    const ClientCardPositions& positions() const { return m_positions; }

    /// Returns the boxes to repaint so that the screen shows `cards`.
    std::vector<QRectF> dirtyRects(const std::vector<ClientCard>& cards, const TopologyLayout& layout) const;
    void setPaintedCards(const std::vector<ClientCard>& cards);
    /// Returns the painted card at the point, or null.
    const ClientCard* cardAt(QPointF point) const;

private:
    void placeNewCards(const std::vector<ClientCard>& cards, const TopologyLayout& layout, QSizeF canvas,
                       const std::vector<QRectF>& obstacles);

    ClientCardPositions m_positions;
    ClientCardPositions m_lastPositions;  ///< Includes the cards that have collapsed.
    NodeSet m_attempted;                  ///< The nodes that had cards when positions were last computed.
    std::vector<QRectF> m_movableAreas;   ///< The tallies and fault labels when positions were last computed.
    std::vector<ClientCard> m_paintedCards;
    ClientCardPositions m_paintedPositions;
};

}  // namespace qs::views
