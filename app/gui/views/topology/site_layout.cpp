#include "app/gui/views/topology/site_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "app/gui/views/topology/card_layout.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal SiteMargin = 8;
constexpr qreal SiteTitleHeight = 26;
constexpr qreal SiteGap = 64;  ///< Space for a round-trip label between two regions.
constexpr qreal RoundTripLabelHeight = 18;
constexpr qreal MaxRoundTripLabelWidth = 132;
constexpr qreal MinSiteWidth = 96;
constexpr qreal MaxSiteWidth = 440;
constexpr qreal MinSiteNodeRadius = 10;
constexpr qreal MaxSiteNodeRadius = 30;
constexpr qreal MinLabelPitch = 41;  ///< The vertical distance at which the labels of two nodes do not overlap.
constexpr qreal MaxArcPitch = 130;
constexpr qreal MinArcDepth = 84;
constexpr qreal MaxArcDepth = 170;
/// The space between a node and the edge of its region, which also holds the client symbols below the node.
constexpr qreal SitePadding = 14;

constexpr std::size_t BottomSite = 2;
/// Without labels, this many nodes close their arc to a ring, which needs less height.
constexpr std::size_t MinRingNodes = 5;

/// Returns where node `i` of `count` is on an arc: x runs along the arc from -1 to 1, and y from 0 at its ends to 1.
QPointF pointOnArc(std::size_t i, std::size_t count) {
    if (count == 1) return {};

    const qreal along = 2 * static_cast<qreal>(i) / static_cast<qreal>(count - 1) - 1;
    return {along, 1 - along * along};
}

/// Returns where node `i` of `count` is on a closed ring, in the coordinates of pointOnArc().
QPointF pointOnRing(std::size_t i, std::size_t count) {
    const qreal angle = 2 * std::numbers::pi * (static_cast<qreal>(i) + 0.5) / static_cast<qreal>(count);
    return {-std::sin(angle), (1 - std::cos(angle)) / 2};
}

/// Lays out the sites with a given node radius, with or without labels.
class SiteArranger {
public:
    SiteArranger(const std::vector<NodeSet>& sites, QSizeF size, qreal scale, qreal radius, bool hasLabels)
        : m_area(QRectF({}, size) - (QMarginsF() + SiteMargin)), m_scale(scale), m_radius(radius) {
        m_out.size = size;
        m_out.scale = scale;
        m_out.nodeRadius = radius;
        m_out.hasLabels = hasLabels;
        for (const NodeSet nodes : sites)
            m_out.sites.push_back({.nodes = nodes, .box = {}, .titleBox = {}});

        placeRegions();
        for (std::size_t site = 0; site < std::min(sites.size(), BottomSite); ++site)
            placeSideNodes(m_out.sites[site], site == 0 ? LabelSide::Left : LabelSide::Right);
        if (hasBottomSite()) placeBottomNodes(m_out.sites[BottomSite]);
        placeRoundTrips();
    }

    /// Returns true if the nodes keep their distance, and their labels, if any, have enough space.
    bool fits() const {
        constexpr qreal MinDistanceInRadii = 2.7;
        for (const auto& [a, from] : m_out.nodeCenters)
            for (const auto& [b, to] : m_out.nodeCenters)
                if (a < b && QLineF(from, to).length() < MinDistanceInRadii * m_radius) return false;
        return m_hasSpace;
    }

    /// Returns the layout. The tallies are stacked between the left and the right site, each near its own nodes.
    TopologyLayout layoutFor(const std::vector<NodeSet>& sides) const {
        TopologyLayout out = m_out;
        const qreal bottom = hasBottomSite() ? out.sites[BottomSite].box.top() : m_area.bottom();
        QRectF tally = firstTallyBox();
        for (const NodeSet nodes : sides) {
            const bool hasSpace = tally.left() >= m_middle.left() && tally.bottom() <= bottom;
            const bool isOnLeft =
                out.sites.size() > 1 && sides.size() > 1 && nodes.intersect(out.sites[1].nodes).empty();
            const QRectF box = isOnLeft ? mirrored(tally) : tally;
            // The first tally shares its row with a round-trip label.
            if (isOnLeft && out.sides.empty()) out.roundTrips[0].labelBox = mirrored(out.roundTrips[0].labelBox);

            out.sides.push_back({nodes, {}, m_middle.center(), hasSpace ? box : QRectF()});
            tally.translate(0, tally.height() + SiteMargin / 2);
        }
        return out;
    }

private:
    bool hasBottomSite() const { return m_out.sites.size() > BottomSite; }
    qreal labelWidth() const { return m_out.hasLabels ? NodeLabelWidth * m_scale : SitePadding; }
    /// Returns the distance from the top of a region to its highest node centers. It leaves space for a crown.
    qreal headroom() const { return SiteTitleHeight * m_scale + 1.45 * m_radius + 6; }

    /// Returns the box at the same distance from the other edge of the middle column.
    QRectF mirrored(const QRectF& box) const {
        return box.translated(2 * (m_middle.center().x() - box.center().x()), 0);
    }

    QRectF firstTallyBox() const {
        QRectF box({}, QuorumTallySize * m_scale);
        box.moveTopRight(m_middle.topRight() - QPointF(SiteMargin / 2, SiteMargin / 2));
        return box;
    }

    qreal minWidthOf(std::size_t site) const {
        if (site >= m_out.sites.size()) return 0;

        const int count = m_out.sites[site].nodes.size();
        if (count == 0) return MinSiteWidth * m_scale;
        if (site == BottomSite) {
            if (!m_out.hasLabels) return std::max(MinSiteWidth * m_scale, count * 3 * m_radius + SitePadding);
            return count <= 2 ? count * (labelWidth() + 3 * m_radius) : count * labelWidth();
        }

        const qreal depth = count > 2 ? std::max(MinArcDepth * m_scale, count * m_radius) : 0;
        return std::max(MinSiteWidth * m_scale, SitePadding + depth + 2 * m_radius + labelWidth());
    }

    /// Gives each column the width that it needs, and shares the rest. Narrows all columns if there is too little.
    void placeRegions() {
        const qreal gap = SiteGap * m_scale;
        const qreal left = minWidthOf(0);
        const qreal right = minWidthOf(1);
        const qreal middle =
            std::max(QuorumTallySize.width() * m_scale + gap + SiteMargin, minWidthOf(BottomSite) + 2 * gap);
        const qreal spare = m_area.width() - left - middle - right;
        m_hasSpace = spare >= 0;

        const qreal shrink = std::min(1.0, m_area.width() / (left + middle + right));
        const auto widthFor = [&](qreal needed) {
            constexpr qreal SideShare = 0.38;  // The sides also hold the cards of their clients.
            const qreal wanted = needed * shrink + std::max(0.0, spare) * SideShare;
            return std::min(wanted, std::max(needed, MaxSiteWidth * m_scale));
        };
        m_middle = m_area.adjusted(widthFor(left), 0, right > 0 ? -widthFor(right) : 0, 0);

        m_out.sites[0].box = QRectF(m_area.topLeft(), m_middle.bottomLeft());
        if (right > 0) m_out.sites[1].box = QRectF(m_middle.topRight(), m_area.bottomRight());
        if (hasBottomSite()) {
            const qreal inset = std::min(gap, m_middle.width() / 3);
            m_out.sites[BottomSite].box = m_middle.adjusted(inset, m_middle.height() - bottomHeight(), -inset, 0);
        }
        for (SiteRegion& site : m_out.sites)
            site.titleBox = QRectF(site.box.topLeft(), QSizeF(site.box.width(), SiteTitleHeight * m_scale));
    }

    bool hasLabelsBelow() const { return m_out.hasLabels && m_out.sites[BottomSite].nodes.size() > 2; }
    qreal bottomArcDepth() const { return m_out.sites[BottomSite].nodes.size() > 2 ? 1.6 * m_radius : 0; }
    qreal bottomHeight() const {
        const qreal below = hasLabelsBelow() ? m_out.labelHeight() : SitePadding;
        return std::min(headroom() + bottomArcDepth() + m_radius + below, m_area.height());
    }

    /// Places the nodes of the left or the right site. The ends of the arc are near the inner edge of the region.
    void placeSideNodes(const SiteRegion& site, LabelSide outward) {
        const std::vector<NodeId> nodes = site.nodes.nodes();
        const qreal steps = std::max(1.0, static_cast<qreal>(nodes.size()) - 1);
        const qreal top = site.box.top() + headroom();
        qreal bottom = site.box.bottom() - m_radius - SitePadding;
        if (hasBottomSite()) {
            // The links between the sides pass above the third site if possible, and otherwise above its nodes.
            const qreal regionTop = m_out.sites[BottomSite].box.top();
            const qreal aboveNodes = regionTop + headroom() - m_radius - SiteMargin;
            const qreal wanted = top + steps * std::max(MinLabelPitch * m_scale, 2.8 * m_radius);
            bottom = std::min(std::max(wanted, regionTop - SiteMargin), aboveNodes);
        }

        const qreal height = std::clamp(bottom - top, 0.0, steps * MaxArcPitch * m_scale);
        if (m_out.hasLabels && height < steps * MinLabelPitch * m_scale - 0.5) m_hasSpace = false;

        const qreal freeWidth = site.box.width() - SitePadding - 2 * m_radius - labelWidth();
        const qreal depth = std::clamp(freeWidth, 0.0, MaxArcDepth * m_scale);
        const bool isRing = !m_out.hasLabels && nodes.size() >= MinRingNodes;
        const bool isLeft = outward == LabelSide::Left;
        const qreal inset = SitePadding + m_radius;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            const QPointF onArc = isRing ? pointOnRing(i, nodes.size()) : pointOnArc(i, nodes.size());
            const qreal fromEdge = inset + onArc.y() * depth;
            const qreal x = isLeft ? site.box.right() - fromEdge : site.box.left() + fromEdge;
            m_out.nodeCenters[nodes[i]] = {x, (top + std::max(top, bottom) + onArc.x() * height) / 2};
            m_out.labelSides[nodes[i]] = outward;
        }
    }

    void placeBottomNodes(const SiteRegion& site) {
        const std::vector<NodeId> nodes = site.nodes.nodes();
        const qreal labelReach = hasLabelsBelow() ? labelWidth() / 2 : m_radius + labelWidth();
        const qreal reach = std::max(0.0, site.box.width() / 2 - labelReach);
        // A single node shares the center with its label.
        const qreal shift = nodes.size() == 1 && m_out.hasLabels ? labelWidth() / 2 : 0;

        for (std::size_t i = 0; i < nodes.size(); ++i) {
            const QPointF onArc = pointOnArc(i, nodes.size());
            m_out.nodeCenters[nodes[i]] = {site.box.center().x() - shift + onArc.x() * reach,
                                           site.box.top() + headroom() + onArc.y() * bottomArcDepth()};
            const LabelSide beside = onArc.x() < 0 ? LabelSide::Left : LabelSide::Right;
            m_out.labelSides[nodes[i]] = hasLabelsBelow() ? LabelSide::Below : beside;
        }
    }

    /// The lines run along the top and the bottom of the canvas, where there are no links.
    void placeRoundTrips() {
        const auto add = [this](qreal left, qreal right, qreal y, qreal labelRight) {
            const qreal width = std::min(labelRight - left - 4, MaxRoundTripLabelWidth * m_scale);
            QRectF label(0, 0, width, RoundTripLabelHeight * m_scale);
            label.moveCenter({(left + labelRight) / 2, y - label.height() / 2 - 1});
            m_out.roundTrips.push_back({QLineF(left, y, right, y), label});
        };

        if (m_out.sites.size() < 2) return;
        const qreal tallyLeft = firstTallyBox().left();
        const qreal labelRight = tallyLeft >= m_middle.left() ? tallyLeft : m_middle.right();
        add(m_middle.left(), m_middle.right(), m_area.top() + RoundTripLabelHeight * m_scale, labelRight);

        if (!hasBottomSite()) return;
        const QRectF& bottom = m_out.sites[BottomSite].box;
        const qreal y = bottom.bottom() - SitePadding;
        add(m_middle.left(), bottom.left(), y, bottom.left());
        add(bottom.right(), m_middle.right(), y, m_middle.right());
    }

    const QRectF m_area;
    const qreal m_scale;
    const qreal m_radius;
    QRectF m_middle;  ///< The column between the left and the right site.
    bool m_hasSpace = true;
    TopologyLayout m_out;
};

}  // namespace

TopologyLayout computeSiteLayout(const std::vector<NodeSet>& sites, const std::vector<NodeSet>& sides, QSizeF size,
                                 qreal scale) {
    constexpr qreal RadiusToHeight = 0.075;
    constexpr qreal MinLabeledRadius = 14;

    NodeSet all;
    for (const NodeSet nodes : sites)
        all = all.unite(nodes);
    const std::vector<NodeSet> groups = sides.empty() ? std::vector{all} : sides;

    const int largest = qRound(std::clamp(size.height() * RadiusToHeight, MinLabeledRadius, MaxSiteNodeRadius * scale));
    for (const bool hasLabels : {true, false}) {
        const qreal smallest = hasLabels ? MinLabeledRadius : MinSiteNodeRadius;
        for (int radius = largest; radius >= smallest; --radius) {
            const SiteArranger arranger(sites, size, scale, radius, hasLabels);
            if (arranger.fits()) return arranger.layoutFor(groups);
        }
    }
    return SiteArranger(sites, size, scale, MinSiteNodeRadius, false).layoutFor(groups);
}

std::optional<std::size_t> siteAt(const TopologyLayout& layout, QPointF point) {
    for (std::size_t site = 0; site < layout.sites.size(); ++site)
        if (layout.sites[site].box.contains(point)) return site;
    return std::nullopt;
}

std::vector<QRectF> siteLabelBoxes(const TopologyLayout& layout) {
    std::vector<QRectF> out;
    out.reserve(layout.sites.size());
    for (const SiteRegion& site : layout.sites)
        out.push_back(site.titleBox);
    for (const RoundTripLine& each : layout.roundTrips)
        out.push_back(each.labelBox);
    return out;
}

}  // namespace qs::views
