#include "app/workspaces/compare/site_map.h"

#include <algorithm>

#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/scene_painter.h"
#include "engine/simulation/compare/deployment_text.h"

namespace qs::workspaces {

namespace {

constexpr qreal SiteWidthShare = 0.385;  ///< Leaves space for a round-trip time between East and West.
// In unscaled pixels.
constexpr int MinSiteHeight = 54;
constexpr int MaxSiteHeight = 110;
constexpr int SiteRowGap = 8;
constexpr int SitePadding = 8;
constexpr int SiteTitleHeight = 22;
constexpr int MaxServerPitch = 46;
constexpr QSize RoundTripLabelSize(72, 22);

std::optional<std::size_t> indexOfBoxAt(std::span<const QRectF> boxes, QPointF point) {
    for (std::size_t i = 0; i < boxes.size(); ++i)
        if (boxes[i].contains(point)) return i;
    return std::nullopt;
}

QRectF boxAround(QPointF center, QSizeF size) {
    QRectF out({}, size);
    out.moveCenter(center);
    return out;
}

/// Returns the part of a site below its title.
QRectF serverAreaOf(const QRectF& site) {
    return site.adjusted(ui::scaled(SitePadding), ui::scaled(SiteTitleHeight), -ui::scaled(SitePadding), -2);
}

}  // namespace

QString siteTitle(std::size_t site) {
    return model::translated(siteLabel(DefaultSiteNames.at(site)));
}

SiteMapLayout::SiteMapLayout(const compare::Deployment& deployment, QSizeF size) {
    const QRectF area = QRectF({}, size).adjusted(1, 1, -1, -1);
    const qreal gap = ui::scaled(SiteRowGap);
    const QSizeF box(area.width() * SiteWidthShare,
                     std::min<qreal>((area.height() - gap) / 2, ui::scaled(MaxSiteHeight)));
    const qreal upperY = area.center().y() - (box.height() + gap) / 2;
    const qreal lowerY = area.center().y() + (box.height() + gap) / 2;
    sites = {boxAround({area.left() + box.width() / 2, upperY}, box),
             boxAround({area.right() - box.width() / 2, upperY}, box), boxAround({area.center().x(), lowerY}, box)};

    const qreal inset = sites[2].left() / 2;
    roundTripCenters = {QPointF(area.center().x(), upperY), QPointF(inset, lowerY),
                        QPointF(size.width() - inset, lowerY)};

    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        const int count = deployment.voters[site] + deployment.observers[site];
        if (count == 0) continue;

        const QRectF row = serverAreaOf(sites[site]);
        const qreal pitch = std::min({row.width() / count, row.height(), qreal(ui::scaled(MaxServerPitch))});
        const qreal diameter = 0.8 * pitch;
        for (int i = 0; i < count; ++i)
            servers.push_back(
                boxAround(row.center() + QPointF((i - (count - 1) / 2.0) * pitch, 0), {diameter, diameter}));
    }
}

std::optional<std::size_t> SiteMapLayout::siteAt(QPointF point) const {
    return indexOfBoxAt(sites, point);
}

std::optional<std::size_t> SiteMapLayout::serverAt(QPointF point) const {
    return indexOfBoxAt(servers, point);
}

SiteMap::SiteMap(QWidget* parent) : QWidget(parent) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setAccessibleName(tr("Sites and their servers"));
}

void SiteMap::setDeployment(const compare::Deployment& deployment) {
    m_deployment = deployment;
    update();
}

QSize SiteMap::minimumSizeHint() const {
    return {0, ui::scaled(2 * MinSiteHeight + SiteRowGap)};
}

QString SiteMap::serverCountText(std::size_t site) const {
    const int voters = m_deployment.voters[site];
    const int observers = m_deployment.observers[site];
    if (!traitsOf(m_deployment.protocol).hasLeader) return voters == 1 ? tr("1 server") : tr("%1 servers").arg(voters);

    QString voterText = voters == 1 ? tr("1 voter") : tr("%1 voters").arg(voters);
    QString observerText = observers == 1 ? tr("1 observer") : tr("%1 observers").arg(observers);
    if (observers == 0) return voterText;
    if (voters == 0) return observerText;
    return tr("%1, %2").arg(voterText, observerText);
}

void SiteMap::paintSites(QPainter& p, const QString& emptySiteText) const {
    const Theme theme = ui::themeOf(palette());
    const SiteMapLayout layout = mapLayout();
    const QFont small = ui::uiFont(ui::FontSize::Small);

    p.setPen(QPen(theme.linkStroke, 1.5));
    p.drawLine(layout.sites[0].center(), layout.sites[1].center());
    for (const std::size_t site : {0U, 1U}) {
        const QPointF corner = layout.roundTripCenters[Sites::pairOf(site, 2)];
        p.drawPolyline(QPolygonF{QPointF(corner.x(), layout.sites[site].bottom()), corner, layout.sites[2].center()});
    }

    const QSizeF labelSize = RoundTripLabelSize * ui::fontScale();
    ui::drawText(p, small, theme.mutedText,
                 boxAround(layout.roundTripCenters[0] - QPointF(0, labelSize.height() - 1), labelSize), Qt::AlignCenter,
                 tr("round trip"));

    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        const QRectF& box = layout.sites[site];
        const bool hasServers = m_deployment.hasServers(site);
        ui::drawRoundedRect(p, QPen(theme.controlBorder, 1, hasServers ? Qt::SolidLine : Qt::DashLine),
                            theme.background, box, ui::scaled(SitePadding));

        const QRectF row = serverAreaOf(box);
        const QRectF title(row.left(), box.top() + 2, row.width(), ui::scaled(SiteTitleHeight));
        ui::drawText(p, ui::uiFont(ui::FontSize::Table, true), theme.text, title, Qt::AlignVCenter, siteTitle(site));
        if (hasServers) {
            ui::drawText(p, small, theme.mutedText, title, Qt::AlignVCenter | Qt::AlignRight, serverCountText(site));
        } else {
            ui::drawText(p, small, theme.mutedText, row, Qt::AlignCenter, emptySiteText);
        }
    }
}

/// As in the topology view, a voter is a circle and an observer is a box.
void SiteMap::paintServer(QPainter& p, PlacedServer::Kind kind, const QRectF& box) const {
    const Theme theme = ui::themeOf(palette());
    const qreal size = box.width();
    switch (kind) {
        case PlacedServer::Kind::Leader:
            ui::drawEllipse(p, QPen(theme.leaderNode, 2), theme.leaderTint, box);
            views::paintCrown(p, boxAround(box.center(), {0.56 * size, 0.4 * size}), theme.leaderNode);
            break;
        case PlacedServer::Kind::Voter:
            ui::drawEllipse(p, QPen(theme.followerNode, 2), theme.followerTint, box);
            break;
        case PlacedServer::Kind::Observer:
            ui::drawRoundedRect(p, QPen(theme.observerNode, 2), theme.raisedSurface,
                                boxAround(box.center(), {size, 0.82 * size}), 0.15 * size);
            break;
    }
}

void SiteMap::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    paintSites(p, tr("No servers"));

    const Theme theme = ui::themeOf(palette());
    const SiteMapLayout layout = mapLayout();
    for (std::size_t pair = 0; pair < layout.roundTripCenters.size(); ++pair) {
        const QRectF box = boxAround(layout.roundTripCenters[pair], RoundTripLabelSize * ui::fontScale());
        const QString time = model::durationText(m_deployment.roundTrips[pair]);
        p.fillRect(box, theme.surface);
        ui::drawText(p, ui::uiFont(ui::FontSize::Table), theme.text, box, Qt::AlignCenter, time);
    }

    const std::vector<PlacedServer> servers = serversOf(m_deployment);
    for (std::size_t i = 0; i < servers.size(); ++i)
        paintServer(p, servers[i].kind, layout.servers[i]);
}

}  // namespace qs::workspaces
