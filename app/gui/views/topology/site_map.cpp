#include "app/gui/views/topology/site_map.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

constexpr qreal SiteWidthShare = 0.385;  ///< Leaves space for a round-trip time between East and West.
// In unscaled pixels.
constexpr int MinSiteHeight = 54;
constexpr int MaxSiteHeight = 110;
constexpr int SiteRowGap = 8;
constexpr int MapSitePadding = 8;
constexpr int MapTitleHeight = 22;
constexpr int MaxNodePitch = 46;
constexpr QSize RoundTripLabelSize(72, 22);

/// Returns the part of a site below its title.
QRectF nodeAreaOf(const QRectF& site) {
    return site.adjusted(ui::scaled(MapSitePadding), ui::scaled(MapTitleHeight), -ui::scaled(MapSitePadding), -2);
}

/// Appends the boxes of `count` nodes. They wrap into several rows if that makes them larger.
void addNodeBoxes(std::vector<QRectF>& out, const QRectF& area, int count) {
    if (count == 0) return;

    const auto columnsFor = [count](int rows) { return (count + rows - 1) / rows; };
    const auto pitchFor = [&](int rows) {
        return std::min({area.width() / columnsFor(rows), area.height() / rows, qreal(ui::scaled(MaxNodePitch))});
    };
    int rows = 1;
    while (rows < count && pitchFor(rows + 1) > pitchFor(rows))
        ++rows;

    const int columns = columnsFor(rows);
    const qreal pitch = pitchFor(rows);
    const QPointF first = area.center() - QPointF(columns - 1, rows - 1) * pitch / 2;
    for (int i = 0; i < count; ++i) {
        const QPoint cell(i % columns, i / columns);
        out.push_back(boxAround(first + QPointF(cell) * pitch, QSizeF(pitch, pitch) * 0.8));
    }
}

}  // namespace

std::size_t Placement::nodeCountOf(std::size_t site) const {
    return static_cast<std::size_t>(std::ranges::count(nodes, site, &PlacedNode::site));
}

SiteMapLayout::SiteMapLayout(const Placement& placement, QSizeF size) {
    const QRectF area = QRectF({}, size).adjusted(1, 1, -1, -1);
    const qreal gap = ui::scaled(SiteRowGap);
    const int rowCount = placement.sites.size() == Sites::MaxCount ? 2 : 1;
    const QSizeF box(area.width() * SiteWidthShare,
                     std::min<qreal>((area.height() + gap) / rowCount - gap, ui::scaled(MaxSiteHeight)));
    const qreal upperY = area.center().y() - (rowCount - 1) * (box.height() + gap) / 2;
    const qreal lowerY = area.center().y() + (box.height() + gap) / 2;
    sites = {boxAround({area.left() + box.width() / 2, upperY}, box),
             boxAround({area.right() - box.width() / 2, upperY}, box), boxAround({area.center().x(), lowerY}, box)};

    const qreal inset = sites[2].left() / 2;
    roundTripCenters = {QPointF(area.center().x(), upperY), QPointF(inset, lowerY),
                        QPointF(size.width() - inset, lowerY)};

    const std::size_t siteCount = placement.sites.size();
    sites.resize(siteCount);
    roundTripCenters.resize(siteCount * (siteCount - 1) / 2);
    for (std::size_t site = 0; site < siteCount; ++site)
        addNodeBoxes(nodes, nodeAreaOf(sites[site]), static_cast<int>(placement.nodeCountOf(site)));
}

std::optional<std::size_t> SiteMapLayout::siteAt(QPointF point) const {
    return indexOfBoxAt(sites, point);
}

std::optional<std::size_t> SiteMapLayout::nodeAt(QPointF point) const {
    return indexOfBoxAt(nodes, point);
}

SiteMap::SiteMap(QWidget* parent) : QWidget(parent) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setAccessibleName(tr("Sites and their nodes"));
}

void SiteMap::setPlacement(const Placement& placement) {
    m_placement = placement;
    update();
}

QSize SiteMap::minimumSizeHint() const {
    return {0, ui::scaled(2 * MinSiteHeight + SiteRowGap)};
}

void SiteMap::paintSites(QPainter& p, const QString& emptySiteText) const {
    const Theme theme = ui::themeOf(palette());
    const SiteMapLayout layout = mapLayout();
    const QFont small = ui::uiFont(ui::FontSize::Small);
    const QPen linkPen(theme.linkStroke, 1.5);

    if (layout.sites.size() > 1) {
        p.setPen(linkPen);
        p.drawLine(layout.sites[0].center(), layout.sites[1].center());

        const QSizeF labelSize = RoundTripLabelSize * ui::fontScale();
        const QRectF label = boxAround(layout.roundTripCenters[0] - QPointF(0, labelSize.height() - 1), labelSize);
        ui::drawText(p, small, theme.mutedText, label, Qt::AlignCenter, tr("round trip"));
    }

    if (layout.sites.size() > 2) {
        p.setPen(linkPen);
        for (const std::size_t site : {0U, 1U}) {
            const QPointF corner = layout.roundTripCenters[Sites::pairOf(site, 2)];
            const QPointF start(corner.x(), layout.sites[site].bottom());
            p.drawPolyline(QPolygonF{start, corner, layout.sites[2].center()});
        }
    }

    for (std::size_t site = 0; site < layout.sites.size(); ++site) {
        const QRectF& box = layout.sites[site];
        const Placement::SiteText& text = m_placement.sites[site];
        const bool hasNodes = m_placement.nodeCountOf(site) > 0;
        ui::drawRoundedRect(p, QPen(theme.controlBorder, 1, hasNodes ? Qt::SolidLine : Qt::DashLine), theme.background,
                            box, ui::scaled(MapSitePadding));

        const QRectF row = nodeAreaOf(box);
        const QRectF title(row.left(), box.top() + 2, row.width(), ui::scaled(MapTitleHeight));
        ui::drawText(p, ui::uiFont(ui::FontSize::Table, true), theme.text, title, Qt::AlignVCenter, text.title);
        if (hasNodes) {
            ui::drawText(p, small, theme.mutedText, title, Qt::AlignVCenter | Qt::AlignRight, text.summary);
        } else {
            ui::drawText(p, small, theme.mutedText, row, Qt::AlignCenter, emptySiteText);
        }
    }
}

/// A voter is a circle, and an observer is a box.
void SiteMap::paintNode(QPainter& p, const PlacedNode& node, const QRectF& box) const {
    const Theme theme = ui::themeOf(palette());
    const qreal size = box.width();
    switch (node.kind) {
        case PlacedNode::Kind::Leader:
            ui::drawEllipse(p, QPen(theme.leaderNode, 2), theme.leaderTint, box);
            paintCrown(p, boxAround(box.center(), {0.56 * size, 0.4 * size}), theme.leaderNode);
            break;
        case PlacedNode::Kind::Voter:
            ui::drawEllipse(p, QPen(theme.followerNode, 2), theme.followerTint, box);
            break;
        case PlacedNode::Kind::Observer:
            ui::drawRoundedRect(p, QPen(theme.observerNode, 2), theme.raisedSurface,
                                boxAround(box.center(), {size, 0.82 * size}), 0.15 * size);
            break;
    }

    if (node.id)
        ui::drawText(p, ui::uiFont(ui::FontSize::Small, true), theme.text, box, Qt::AlignCenter,
                     QString::number(node.id.value));
}

void SiteMap::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    paintSites(p, tr("No nodes"));

    const Theme theme = ui::themeOf(palette());
    const SiteMapLayout layout = mapLayout();
    for (std::size_t pair = 0; pair < layout.roundTripCenters.size(); ++pair) {
        const QRectF box = boxAround(layout.roundTripCenters[pair], RoundTripLabelSize * ui::fontScale());
        const QString time = durationText(m_placement.roundTrips[pair]);
        p.fillRect(box, theme.surface);
        ui::drawText(p, ui::uiFont(ui::FontSize::Table), theme.text, box, Qt::AlignCenter, time);
    }

    for (std::size_t i = 0; i < layout.nodes.size(); ++i)
        paintNode(p, m_placement.nodes[i], layout.nodes[i]);
}

}  // namespace qs::views
