#include "app/gui/ui/widgets/lanes.h"

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int LaneAxisHeight = 22;
constexpr int LaneBarHeight = 24;
constexpr int LaneGap = 8;
constexpr int LaneFaultHeight = 16;
constexpr int MarkerRadius = 9;
constexpr qreal MinLaneBarWidth = 4;

int heightOf(const LaneContent::Lane& lane) {
    return scaled(LaneBarHeight + LaneGap + (lane.faults.isEmpty() ? 0 : LaneFaultHeight));
}

}  // namespace

void paintMarker(QPainter& painter, const Theme& theme, QPointF center, const QString& text) {
    const qreal radius = scaled(MarkerRadius);
    drawCircle(painter, theme.surface, theme.accent, center, radius);
    drawText(painter, boldFont(FontSize::Small), theme.textOnAccent,
             {center - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius)}, Qt::AlignCenter | Qt::TextDontClip,
             text);
}

Lanes::Lanes() {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void Lanes::setContent(const LaneContent& content) {
    m_content = content;
    QStringList lines;
    for (const LaneContent::Lane& lane : content.lanes) {
        QStringList labels;
        for (const LaneContent::Bar& bar : lane.bars + lane.faults)
            labels << bar.label;
        lines << lane.title + u": "_s + labels.join(u"; "_s);
    }

    setAccessibleDescription(lines.join(u'\n'));
    updateGeometry();
    update();
}

QSize Lanes::sizeHint() const {
    int height = scaled(LaneAxisHeight);
    for (const LaneContent::Lane& lane : m_content.lanes)
        height += heightOf(lane);
    return {scaled(600), height};
}

void Lanes::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    const QFont bold = boldFont(FontSize::Table);
    const QFont small = uiFont(FontSize::Small);
    qreal left = 0;
    for (const LaneContent::Lane& lane : std::as_const(m_content.lanes))
        left = std::max(left, QFontMetricsF(bold).horizontalAdvance(lane.title) + 2 * scaled(LaneGap));

    QPainter painter(this);
    QRectF row(left, scaled(LaneAxisHeight), width() - left - scaled(MarkerRadius), scaled(LaneBarHeight));
    qreal freeFrom = 0;
    for (const auto& [position, text] : std::as_const(m_content.ticks)) {
        const qreal x = row.left() + position * row.width();
        const qreal textWidth = QFontMetricsF(small).horizontalAdvance(text) + 1;
        const QRectF box(x - textWidth / 2, 0, textWidth, row.top());
        painter.fillRect(QRectF(x, row.top(), 1, height()), theme.gridLine);
        if (box.left() < freeFrom || box.right() > width()) continue;

        drawText(painter, small, theme.mutedText, box, Qt::AlignCenter, text);
        freeFrom = box.right() + scaled(LaneGap);
    }

    painter.setRenderHint(QPainter::Antialiasing);
    for (const LaneContent::Lane& lane : std::as_const(m_content.lanes)) {
        drawText(painter, bold, theme.text, {0, row.top(), left, row.height()}, Qt::AlignLeft | Qt::AlignVCenter,
                 lane.title);
        paintLane(painter, lane, row);
        row.translate(0, heightOf(lane));
    }
}

void Lanes::paintLane(QPainter& painter, const LaneContent::Lane& lane, const QRectF& row) const {
    const Theme theme = themeOf(palette());
    const QFont font = uiFont(FontSize::Small);
    const qreal gap = scaled(LaneGap);
    const qreal radius = scaled(MarkerRadius);
    const auto boxOf = [&row](const LaneContent::Bar& bar) {
        return QRectF(row.left() + bar.from * row.width(), row.top(),
                      std::max((bar.to - bar.from) * row.width(), MinLaneBarWidth), row.height());
    };

    // Markers that are close together are lined up.
    QList<qreal> markerXs;
    for (const LaneContent::Label& marker : lane.markers)
        markerXs << std::max(row.left() + marker.position * row.width(),
                             markerXs.isEmpty() ? 0 : markerXs.last() + 2 * radius);
    for (qsizetype i = markerXs.size() - 1; i >= 0; --i)
        markerXs[i] = std::min(markerXs[i], row.right() - 2 * radius * static_cast<qreal>(markerXs.size() - 1 - i));

    for (const LaneContent::Bar& bar : lane.bars) {
        const QRectF box = boxOf(bar);
        drawRoundedRect(painter, theme.*bar.color, theme.*bar.fill, box.adjusted(0.5, 0.5, -0.5, -0.5), 3);

        QRectF text(box.left() + gap, box.top(), QFontMetricsF(font).horizontalAdvance(bar.label) + 1, box.height());
        for (const qreal x : std::as_const(markerXs))
            if (x + radius > text.left() && x - radius < text.right()) text.moveLeft(x + radius + gap / 2);
        if (text.right() < box.right()) drawText(painter, font, theme.text, text, Qt::AlignCenter, bar.label);
    }

    qreal freeFrom = 0;
    for (const LaneContent::Bar& fault : lane.faults) {
        const QRectF box(boxOf(fault).left(), row.bottom() + 2, boxOf(fault).width(), scaled(4));
        drawRoundedRect(painter, Qt::NoPen, theme.*fault.color, box, 2);

        const qreal textWidth = QFontMetricsF(font).horizontalAdvance(fault.label) + 1;
        const QRectF text(std::min(box.left(), width() - textWidth), box.bottom(), textWidth, scaled(LaneFaultHeight));
        if (text.left() < freeFrom) continue;

        drawText(painter, font, theme.*fault.color, text, Qt::AlignCenter, fault.label);
        freeFrom = text.right() + gap;
    }

    for (qsizetype i = 0; i < markerXs.size(); ++i)
        paintMarker(painter, theme, {markerXs[i], row.center().y()}, lane.markers[i].text);
}

}  // namespace qs::ui
