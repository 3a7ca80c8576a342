// A SiteMap in which the user moves nodes and types the round-trip times. A node can be dragged, and has a menu that
// the pointer or the keyboard opens. The map only requests changes, and shows them after setPlacement().
#pragma once

#include "app/gui/views/topology/site_map.h"

class QMenu;
class QSpinBox;

namespace qs::views {

class SiteMapEditor : public SiteMap {
    Q_OBJECT
public:
    explicit SiteMapEditor(QWidget* parent = nullptr);

    void setPlacement(const Placement& placement) override;

signals:
    void moveRequested(qs::views::PlacedNode node, std::size_t site);
    void removeRequested(qs::views::PlacedNode node);
    /// `pair` is an index into Sites::RoundTrips.
    void roundTripRequested(std::size_t pair, qs::VirtualTime time);
    /// The receiver may add items to the node's menu.
    void menuAboutToShow(QMenu* menu, qs::views::PlacedNode node);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void addRoundTripField(std::size_t pair);
    void placeRoundTripFields();
    PlacedNode currentNode() const;
    void setCurrentIndex(std::size_t index);
    void moveNode(PlacedNode node, std::size_t site);
    void showNodeMenu();

    std::array<QSpinBox*, Sites::MaxCount> m_roundTripFields = {};  ///< In the order of Sites::RoundTrips.
    std::size_t m_currentIndex = 0;                                 ///< An index into Placement::nodes.
    std::optional<QPointF> m_pressPosition;  ///< Set while the left button is down on the current node.
    std::optional<QPointF> m_dragPosition;   ///< Set while the current node is being dragged.
};

}  // namespace qs::views
