// Paints the regions of the sites, and the round-trip times between them.
#include <QFontMetricsF>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

constexpr qreal SiteCornerRadius = 10;
constexpr qreal SiteTitlePadding = 10;

void paintSiteTitle(QPainter& p, const SiteItem& site, const QRectF& box, const Theme& theme) {
    QRectF rest = box.adjusted(SiteTitlePadding, 5, -SiteTitlePadding / 2, -3);
    const auto addText = [&](const QString& text, const QFont& font, const QColor& color) {
        const QString shown = ui::elideWords(text, font, rest.width());
        const QRectF place(rest.topLeft(), QSizeF(QFontMetricsF(font).horizontalAdvance(shown), rest.height()));
        p.fillRect(place, siteBackgroundColor(site, theme));
        ui::drawText(p, font, color, place, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextDontClip, shown);
        rest.setLeft(place.right() + SiteTitlePadding);
    };
    addText(site.name, ui::uiFont(ui::FontSize::Body, true), theme.text);

    const QFont font = ui::uiFont(ui::FontSize::Small, true);
    const bool fits = QFontMetricsF(font).horizontalAdvance(site.statusText) <= rest.width();
    const QColor color = site.status ? sideColor(*site.status, theme) : theme.statusError;
    addText(fits ? site.statusText : site.shortStatusText, font, color);
}

void paintSite(QPainter& p, const SiteItem& site, const SiteRegion& region, const Theme& theme) {
    QPen frame(theme.controlBorder, 1);
    if (site.status) frame = QPen(sideColor(*site.status, theme), 1.5);
    if (site.isHighlighted) frame = QPen(theme.accent, 2.5);
    const bool lacksQuorum = site.status && site.status != model::SideStatus::HasQuorum;
    if (site.nodes.empty() || lacksQuorum) frame.setDashPattern({6, 4});
    ui::drawRoundedRect(p, frame, siteBackgroundColor(site, theme), region.box, SiteCornerRadius);

    const QRectF body = region.box.adjusted(SiteTitlePadding, region.titleBox.height(), -SiteTitlePadding, 0);
    ui::drawText(p, ui::uiFont(ui::FontSize::Small), theme.mutedText, body, Qt::AlignCenter | Qt::TextWordWrap,
                 site.placeholderText);
}

void paintRoundTrip(QPainter& p, const RoundTripItem& item, const RoundTripLine& place, const Theme& theme) {
    const QColor color = item.isCut ? theme.statusError : theme.mutedText;
    p.setPen(item.isCut ? QPen(color, 1.5, Qt::DashLine) : QPen(theme.controlBorder, 1));
    p.drawLine(place.line);

    if (item.isCut) {
        QRectF icon({}, QSizeF(1, 1) * place.labelBox.height());
        icon.moveCenter(place.labelBox.center());
        ui::paintIcon(p, ui::Icon::Partition, icon, color);
        return;
    }

    const QFont font = ui::uiFont(ui::FontSize::Small);
    const bool fits = QFontMetricsF(font).horizontalAdvance(item.text) <= place.labelBox.width();
    ui::drawText(p, font, color, place.labelBox, Qt::AlignCenter | Qt::TextDontClip, fits ? item.text : item.shortText);
}

}  // namespace

QColor siteBackgroundColor(const SiteItem& site, const Theme& theme) {
    return site.status ? sideBackgroundColor(*site.status, theme) : theme.background;
}

void paintSites(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    for (std::size_t i = 0; i < layout.roundTrips.size(); ++i)
        paintRoundTrip(p, scene.roundTrips[i], layout.roundTrips[i], theme);
    for (std::size_t i = 0; i < layout.sites.size(); ++i)
        paintSite(p, scene.sites[i], layout.sites[i], theme);
}

void paintSiteTitles(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    for (std::size_t i = 0; i < layout.sites.size(); ++i)
        paintSiteTitle(p, scene.sites[i], layout.sites[i].titleBox, theme);
}

}  // namespace qs::views
