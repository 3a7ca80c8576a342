// Draws up to three sites with their nodes, and the round-trip times between them. SiteMapEditor adds the input.
#pragma once

#include <QCoreApplication>
#include <QWidget>

#include "engine/base/sites.h"

namespace qs::views {

struct PlacedNode {
    enum class Kind { Leader, Voter, Observer };

    std::size_t site = 0;
    Kind kind = Kind::Voter;
    NodeId id = {};  ///< None if the nodes of one kind in a site are interchangeable. No number is drawn then.
    bool operator==(const PlacedNode&) const = default;
};

/// The content of a SiteMap.
struct Placement {
    struct SiteText {
        QString title;
        QString summary = {};  ///< For example, "3 voters". May be empty.
    };

    std::vector<SiteText> sites;    ///< At most Sites::MaxCount.
    std::vector<PlacedNode> nodes;  ///< Ordered by site.
    Sites::RoundTrips roundTrips = {};

    std::size_t nodeCountOf(std::size_t site) const;
};

/// The positions of everything in a SiteMap.
struct SiteMapLayout {
    SiteMapLayout(const Placement& placement, QSizeF size);

    /// Returns the site at this point, or nullopt if there is none.
    std::optional<std::size_t> siteAt(QPointF point) const;
    /// Returns an index into `nodes`, or nullopt if no node is at this point.
    std::optional<std::size_t> nodeAt(QPointF point) const;

    std::vector<QRectF> sites;
    std::vector<QPointF> roundTripCenters;  ///< One for each pair of sites, in the order of Sites::RoundTrips.
    std::vector<QRectF> nodes;              ///< In the order of Placement::nodes.
};

class SiteMap : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(SiteMap)
public:
    explicit SiteMap(QWidget* parent = nullptr);

    virtual void setPlacement(const Placement& placement);
    const Placement& placement() const { return m_placement; }
    SiteMapLayout mapLayout() const { return {m_placement, size()}; }

    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    /// Paints the links and the sites, without the round-trip times and the nodes.
    void paintSites(QPainter& p, const QString& emptySiteText) const;
    void paintNode(QPainter& p, const PlacedNode& node, const QRectF& box) const;

private:
    Placement m_placement;
};

}  // namespace qs::views
