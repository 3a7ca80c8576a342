// Paints the sides of a partition, and the cut between them.
#include <QFontMetricsF>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

constexpr int TitlePixels = 16;
constexpr qreal IconRadius = 11;
/// Distance from the left and top edges of the side to the center of its icon.
constexpr qreal IconOffset = PartitionTitleHeight / 2 + 1;

struct SideStyle {
    QColor color;
    QColor background;
    ui::Icon icon;
};

/// Returns the style of a partition side. A side that can commit writes has a solid frame and a check mark. Other sides
/// have a dashed frame and an icon for their state.
SideStyle styleOf(model::SideStatus state, const Theme& theme) {
    switch (state) {
        case model::SideStatus::HasQuorum:
            return {theme.statusOk, theme.quorumSideBackground, ui::Icon::Checkmark};
        case model::SideStatus::Electing:
        case model::SideStatus::LostLeader:
            return {theme.lookingNode, theme.electingSideBackground, ui::Icon::Clock};
        case model::SideStatus::ReadOnly:
            return {theme.statusWarning, theme.warningTint, ui::Icon::Watch};
        case model::SideStatus::CannotCommit:
        case model::SideStatus::CommitsAlone:
        case model::SideStatus::CannotAcknowledge:
        case model::SideStatus::NoQuorum:
            break;
    }
    return {theme.statusError, theme.noQuorumSideBackground, ui::Icon::Close};
}

void paintStatusIcon(QPainter& p, ui::Icon icon, QPointF at, qreal scale, const SideStyle& style) {
    const qreal r = IconRadius * scale;
    ui::drawCircle(p, Qt::NoPen, style.color, at, r);
    const qreal half = r * (icon == ui::Icon::Clock ? 0.82 : 0.68);
    ui::paintIcon(p, icon, QRectF(at.x() - half, at.y() - half, 2 * half, 2 * half), style.background);
}

/// Layout of the note at the top left of the canvas, which is shown when links are cut but the network is not
/// partitioned.
struct ConnectivityTextLayout {
    explicit ConnectivityTextLayout(qreal scale)
        : title(ui::uiFont(ui::FontSize::Body, true)), details(ui::uiFont(ui::FontSize::Body)) {
        title.setPixelSize(ui::scaled(TitlePixels));
        titleHeight = QFontMetricsF(title).height();
        detailsHeight = QFontMetricsF(details).height();
        corner = QPointF(16, 6) * scale;
        indent = 32 * scale;
    }
    QFont title;
    QFont details;
    qreal titleHeight;
    qreal detailsHeight;
    QPointF corner;
    qreal indent;  ///< Space for the scissors icon before the text.
};

void paintConnectivity(QPainter& p, const model::ConnectivitySummary& reach, const QRectF& box, qreal scale,
                       const Theme& theme) {
    const ConnectivityTextLayout lines(scale);
    const qreal size = lines.indent * 0.75;
    ui::paintIcon(p, ui::Icon::Partition, {box.left(), box.top() + (lines.titleHeight - size) / 2, size, size},
                  theme.statusError);
    p.setFont(lines.title);
    p.setPen(theme.statusError);
    p.drawText(QPointF(box.left() + lines.indent, box.top() + QFontMetricsF(lines.title).ascent()), reach.title);
    p.setFont(lines.details);
    p.setPen(theme.mutedText);
    p.drawText(QPointF(box.left(), box.top() + lines.titleHeight + 4 * scale + QFontMetricsF(lines.details).ascent()),
               reach.quorumSummary);
}

/// Paints the title in the largest font that fits `box`, or wraps it onto two or three lines.
void paintTitle(QPainter& p, const PartitionSideItem& side, const QRectF& box, const QColor& color) {
    QFont font = ui::uiFont(ui::FontSize::Body, true);
    const int minSize = font.pixelSize();
    font.setPixelSize(ui::scaled(TitlePixels));
    const auto fits = [&] { return QFontMetricsF(font).horizontalAdvance(side.title) <= box.width(); };
    while (font.pixelSize() > minSize && !fits())
        font.setPixelSize(font.pixelSize() - 1);
    const QString& title = fits() ? side.title : side.twoLineTitle;
    const int minNarrowSize = ui::uiFont(ui::FontSize::Small).pixelSize();
    while (font.pixelSize() > minNarrowSize && QFontMetricsF(font).size(0, title).width() > box.width())
        font.setPixelSize(font.pixelSize() - 1);
    ui::drawText(p, font, color, box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap, title);
}

void paintGap(QPainter& p, const QRectF& gap, qreal scale, const Theme& theme) {
    const QRectF scissors = scissorsBox(gap, scale);
    const qreal x = gap.center().x();
    QPen pen(theme.mutedText, 2 * scale, Qt::CustomDashLine, Qt::RoundCap);
    pen.setDashPattern({0.1, 3.4});
    p.setPen(pen);
    p.drawLine(QPointF(x, gap.top() + 8), QPointF(x, scissors.top() - 22 * scale));
    p.drawLine(QPointF(x, gap.bottom() - 8), QPointF(x, scissors.bottom() + 44 * scale));
    ui::paintIcon(p, ui::Icon::Partition, scissors, theme.mutedText);
}

}  // namespace

void paintPartitionSides(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    if (!layout.sites.empty()) return;  // The region of each site shows the status of its side.

    p.setRenderHint(QPainter::Antialiasing);
    const qreal scale = layout.scale;
    for (std::size_t i = 0; i < scene.sides.size(); ++i) {
        const SideStyle style = styleOf(scene.sides[i].status, theme);
        const QRectF box = layout.sides[i].box;
        QPen frame(style.color, 1.5);
        if (scene.sides[i].status != model::SideStatus::HasQuorum) frame.setDashPattern({6, 4});
        ui::drawRoundedRect(p, frame, style.background, box, 14);
        const qreal middle = IconOffset * scale;
        paintStatusIcon(p, style.icon, box.topLeft() + QPointF(middle, middle), scale, style);
        const qreal left = (IconOffset + IconRadius + 9) * scale;
        QRectF title(box.left() + left, box.top(), box.width() - left - 10, 2 * middle);
        const QRectF& tally = layout.sides[i].tallyBox;
        if (!tally.isNull() && tally.top() < title.center().y()) title.setRight(tally.left() - 4);
        paintTitle(p, scene.sides[i], title, style.color);
    }
    for (const QRectF& gap : partitionGaps(layout))
        paintGap(p, gap, scale, theme);
    if (const QRectF note = connectivityNoteBox(scene, layout); !note.isNull())
        paintConnectivity(p, *scene.connectivity, note, scale, theme);
}

QRectF connectivityNoteBox(const TopologyScene& scene, const TopologyLayout& layout) {
    if (!scene.connectivity) return {};
    const ConnectivityTextLayout lines(layout.scale);
    const qreal width = std::max(lines.indent + QFontMetricsF(lines.title).horizontalAdvance(scene.connectivity->title),
                                 QFontMetricsF(lines.details).horizontalAdvance(scene.connectivity->quorumSummary));
    const QRectF topLeft(lines.corner, QSizeF(width, lines.titleHeight + 4 * layout.scale + lines.detailsHeight));
    if (layout.size.isEmpty()) return topLeft;
    const qreal right = layout.size.width() - topLeft.right() - topLeft.left();
    const qreal down = layout.size.height() - topLeft.bottom() - topLeft.top();
    std::vector<QRectF> obstacles = nodeObstacles(layout, layout.sides.front().nodes);
    std::ranges::copy(quorumTallyAreas(scene, layout), std::back_inserter(obstacles));
    for (const QPointF offset : {QPointF(), QPointF(right, 0), QPointF(0, down), QPointF(right, down)}) {
        const QRectF corner = topLeft.translated(offset);
        if (!overlapsAny(corner, obstacles)) return corner;
    }
    return {};
}

QRectF scissorsBox(const QRectF& gap, qreal scale) {
    const qreal size = 24 * scale;
    return {gap.center().x() - size / 2, gap.center().y() - size - 2 * scale, size, size};
}

QRectF partitionAgeBox(const QRectF& gap, qreal scale) {
    const QRectF scissors = scissorsBox(gap, scale);
    return {gap.left(), scissors.bottom() + 4 * scale, gap.width(), 24 * scale};
}

void paintPartitionAge(QPainter& p, const QString& age, const TopologyLayout& layout, const Theme& theme) {
    p.setFont(ui::uiFont(ui::FontSize::Table));
    p.setPen(theme.mutedText);
    for (const QRectF& gap : partitionGaps(layout))
        p.drawText(partitionAgeBox(gap, layout.scale), Qt::AlignCenter, age);
}

QColor sideColor(model::SideStatus status, const Theme& theme) {
    return styleOf(status, theme).color;
}

QColor sideBackgroundColor(model::SideStatus status, const Theme& theme) {
    return styleOf(status, theme).background;
}

QColor nodeBackgroundColor(const TopologyScene& scene, NodeId node, const Theme& theme) {
    for (const SiteItem& site : scene.sites)
        if (site.nodes.contains(node)) return siteBackgroundColor(site, theme);
    for (const PartitionSideItem& side : scene.sides)
        if (side.nodes.contains(node)) return styleOf(side.status, theme).background;
    return theme.surface;
}

}  // namespace qs::views
