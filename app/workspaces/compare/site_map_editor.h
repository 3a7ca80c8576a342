// A SiteMap in which the user moves and removes servers, chooses the leader, and types the round-trip times. A server
// can be dragged, and has a menu that the pointer or the keyboard opens.
#pragma once

#include "app/workspaces/compare/site_map.h"

class QSpinBox;

namespace qs::workspaces {

class SiteMapEditor : public SiteMap {
    Q_OBJECT
public:
    explicit SiteMapEditor(QWidget* parent = nullptr);

    void setDeployment(const compare::Deployment& deployment) override;

signals:
    /// `deployment` may have a problem(). The map changes only in setDeployment().
    void changeRequested(const qs::compare::Deployment& deployment);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void addRoundTripField(std::size_t first, std::size_t second);
    void placeRoundTripFields();
    PlacedServer currentServer() const;
    void setCurrentIndex(std::size_t index);
    /// Makes the first such server the current one. Does nothing if there is none.
    void setCurrentServer(PlacedServer server);
    void moveServer(PlacedServer server, std::size_t site);
    void showServerMenu();

    std::array<QSpinBox*, Sites::MaxCount> m_roundTripFields = {};  ///< In the order of Sites::RoundTrips.
    std::size_t m_currentIndex = 0;                                 ///< An index into serversOf().
    std::optional<QPointF> m_pressPosition;  ///< Set while the left button is down on the current server.
    std::optional<QPointF> m_dragPosition;   ///< Set while the current server is being dragged.
};

}  // namespace qs::workspaces
