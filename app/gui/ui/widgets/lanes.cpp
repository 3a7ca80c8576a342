#include "app/gui/ui/widgets/lanes.h"

#include "app/gui/ui/style/distinct_text.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

#include <QKeyEvent>
#include <QPainter>

#include <ranges>

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int LaneAxisHeight = 22;
constexpr int LaneBarHeight = 24;
constexpr int LaneGap = 8;
constexpr int LaneFaultHeight = 16;
constexpr int MarkerRadius = 9;
constexpr qreal MinLaneBarWidth = 4;

constexpr int RowGap = 2;

int heightOf(const LaneContent::Lane& lane) {
    int rows = lane.subtitle.isEmpty() ? 1 : 2;
    for (const LaneContent::Bar& bar : lane.bars)
        rows = std::max(rows, bar.row + 1);
    return scaled(rows * (LaneBarHeight + RowGap) - RowGap + LaneGap + (lane.faults.isEmpty() ? 0 : LaneFaultHeight));
}

QRectF boxOf(const LaneContent::Bar& bar, const QRectF& firstRow) {
    return {firstRow.left() + bar.from * firstRow.width(), firstRow.top() + bar.row * scaled(LaneBarHeight + RowGap),
            std::max((bar.to - bar.from) * firstRow.width(), MinLaneBarWidth), firstRow.height()};
}

qreal markerWidth(const QString& text) {
    const qreal diameter = 2 * scaled(MarkerRadius);
    return text.size() == 1
               ? diameter
               : std::max(diameter, QFontMetricsF(boldFont(FontSize::Small)).horizontalAdvance(text) + diameter / 4);
}

}  // namespace

void paintMarker(QPainter& painter, const Theme& theme, QPointF center, const QString& text) {
    const qreal radius = scaled(MarkerRadius);
    QRectF box(0, 0, markerWidth(text), 2 * radius);
    box.moveCenter(center);
    drawRoundedRect(painter, theme.surface, theme.accent, box, radius);
    drawText(painter, boldFont(FontSize::Small), theme.textOnAccent, box, Qt::AlignCenter | Qt::TextDontClip, text);
}

Lanes::Lanes() {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    onToolTip(this, [this](QPoint point) { return toolTipAt(point); });
}

void Lanes::setContent(const LaneContent& content) {
    if (content == m_content) return;
    m_content = content;

    QStringList lines;
    for (const LaneContent::Lane& lane : content.lanes) {
        QStringList labels;
        for (const LaneContent::Bar& bar : lane.bars + lane.faults)
            labels << bar.label;
        lines << QStringList{lane.badge, lane.title, lane.subtitle}.join(u' ').trimmed() + u": "_s +
                     labels.join(u"; "_s);
    }
    setAccessibleDescription(lines.join(u'\n'));
    updateGeometry();
    update();
}

QSize Lanes::sizeHint() const {
    const QList<QRect> all = areas();
    return {scaled(600), all.isEmpty() ? 0 : all.last().bottom() + 1};
}

QList<QRect> Lanes::areas() const {
    QList<QRect> out;
    int top = m_content.hasAxis ? scaled(LaneAxisHeight - LaneGap / 2) : 0;
    for (const LaneContent::Lane& lane : m_content.lanes) {
        out << QRect(0, top, contentsRect().width(), heightOf(lane));
        top += heightOf(lane);
    }
    return out;
}

QRect Lanes::areaOf(const QString& key) const {
    return areas().value(std::ranges::find(m_content.lanes, key, &LaneContent::Lane::key) - m_content.lanes.begin());
}

QRectF Lanes::firstRowOf(const QRect& area) const {
    const QFontMetricsF metrics(boldFont(FontSize::Table));
    qreal left = m_content.titleWidth;
    for (const LaneContent::Lane& lane : m_content.lanes)
        if (m_content.titleWidth == 0)
            left = std::max(left, metrics.horizontalAdvance(lane.title) + 2 * scaled(LaneGap));
    return {left, area.top() + scaled(LaneGap) / 2.0, area.width() - left - scaled(MarkerRadius),
            static_cast<qreal>(scaled(LaneBarHeight))};
}

QString Lanes::toolTipAt(QPoint point) const {
    for (const auto& [lane, area] : std::views::zip(m_content.lanes, areas())) {
        if (!area.contains(point)) continue;

        const QRectF row = firstRowOf(area);
        if (point.x() < row.left()) return lane.title;
        for (const LaneContent::Bar& bar : lane.bars | std::views::reverse)
            if (boxOf(bar, row).contains(point)) return bar.label;
    }
    return {};
}

void Lanes::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return event->ignore();

    const QRectF row = firstRowOf(contentsRect());
    if (event->position().x() >= row.left())
        emit positionClicked(std::min((event->position().x() - row.left()) / row.width(), 1.0));

    const QList<QRect> all = areas();
    const auto area = std::ranges::find_if(all, [event](const QRect& each) { return each.contains(event->pos()); });
    const QString key = m_content.lanes.value(area - all.begin()).key;
    if (!key.isEmpty()) emit selectionRequested(key);
}

void Lanes::keyPressEvent(QKeyEvent* event) {
    const QList<LaneContent::Lane>& lanes = m_content.lanes;
    if (lanes.isEmpty() || (event->key() != Qt::Key_Up && event->key() != Qt::Key_Down))
        return QWidget::keyPressEvent(event);

    const qsizetype selected = std::ranges::find(lanes, m_content.selectedKey, &LaneContent::Lane::key) - lanes.begin();
    const qsizetype next = selected == lanes.size() ? 0 : selected + (event->key() == Qt::Key_Up ? -1 : 1);
    emit selectionRequested(QString(lanes[std::clamp<qsizetype>(next, 0, lanes.size() - 1)].key));
}

void Lanes::paintEvent(QPaintEvent* event) {
    const Theme theme = themeOf(palette());
    const QFont small = uiFont(FontSize::Small);
    const QRectF axis = firstRowOf(contentsRect());
    const qreal top = m_content.hasAxis ? scaled(LaneAxisHeight) : 0;

    QPainter painter(this);
    if (!m_content.selectedKey.isEmpty())
        painter.fillRect(areaOf(m_content.selectedKey), hasFocus() ? theme.selectionBackground : theme.background);

    qreal freeFrom = 0;
    for (const auto& [position, text] : std::as_const(m_content.ticks)) {
        const qreal x = axis.left() + position * axis.width();
        const qreal textWidth = QFontMetricsF(small).horizontalAdvance(text) + 1;
        const QRectF box(x - textWidth / 2, 0, textWidth, top);
        painter.fillRect(QRectF(x, top, 1, height()), theme.gridLine);
        if (!m_content.hasAxis || box.left() < freeFrom || box.right() > width()) continue;

        drawText(painter, small, theme.mutedText, box, Qt::AlignCenter, text);
        freeFrom = box.right() + scaled(LaneGap);
    }

    painter.setRenderHint(QPainter::Antialiasing);
    for (const auto& [lane, area] : std::views::zip(std::as_const(m_content.lanes), areas())) {
        if (!event->rect().intersects(area)) continue;

        paintTitle(painter, lane, firstRowOf(area));
        paintLane(painter, lane, firstRowOf(area));
    }
    if (m_content.cursor)
        painter.fillRect(QRectF(axis.left() + *m_content.cursor * axis.width() - 1, top, 2, height()), theme.accent);
}

void Lanes::paintTitle(QPainter& painter, const LaneContent::Lane& lane, const QRectF& row) const {
    const Theme theme = themeOf(palette());
    QRectF box(0, row.top(), row.left() - scaled(LaneGap), row.height());
    if (!lane.key.isEmpty()) box.setLeft(scaled(LaneGap) / 2.0);
    if (!lane.badge.isEmpty()) {
        paintMarker(painter, theme, {box.left() + markerWidth(lane.badge) / 2, box.center().y()}, lane.badge);
        box.setLeft(box.left() + markerWidth(lane.badge) + scaled(LaneGap));
    }

    QStringList titles;
    for (const LaneContent::Lane& each : m_content.lanes)
        titles << each.title;
    const QFont bold = boldFont(FontSize::Table);
    drawText(painter, bold, theme.text, box, Qt::AlignVCenter,
             elideAmong(lane.title, titles, bold, box.width(), Qt::ElideMiddle));

    const QFont small = uiFont(FontSize::Small);
    drawText(painter, small, theme.mutedText, box.translated(0, box.height()), Qt::AlignVCenter,
             elideWords(lane.subtitle, small, box.width()));
}

void Lanes::paintLane(QPainter& painter, const LaneContent::Lane& lane, const QRectF& row) const {
    const Theme theme = themeOf(palette());
    const QFont font = uiFont(FontSize::Small);
    const qreal gap = scaled(LaneGap);
    const qreal radius = scaled(MarkerRadius);

    // Markers that are close together are lined up.
    QList<qreal> markerXs;
    for (const LaneContent::Label& marker : lane.markers)
        markerXs << std::max(row.left() + marker.position * row.width(),
                             markerXs.isEmpty() ? 0 : markerXs.last() + 2 * radius);
    for (qsizetype i = markerXs.size() - 1; i >= 0; --i)
        markerXs[i] = std::min(markerXs[i], row.right() - 2 * radius * static_cast<qreal>(markerXs.size() - 1 - i));

    for (const LaneContent::Bar& bar : lane.bars) {
        const QRectF box = boxOf(bar, row);
        const QPen frame(theme.*bar.color, 1, bar.isDashed ? Qt::DashLine : Qt::SolidLine);
        drawRoundedRect(painter, frame, theme.*bar.fill, box.adjusted(0.5, 0.5, -0.5, -0.5), 3);

        // A later bar covers the rest of this one.
        qreal right = box.right();
        for (const LaneContent::Bar& other : std::span(&bar + 1, lane.bars.data() + lane.bars.size()))
            if (other.row == bar.row && other.to > bar.from) right = std::min(right, boxOf(other, row).left());

        for (const QString& label : {bar.label, bar.shortLabel}) {
            QRectF text(box.left() + gap, box.top(), QFontMetricsF(font).horizontalAdvance(label) + 1, box.height());
            for (const qreal x : std::as_const(markerXs))
                if (x + radius > text.left() && x - radius < text.right()) text.moveLeft(x + radius + gap / 2);
            if (text.right() >= right) continue;

            drawText(painter, font, theme.text, text, Qt::AlignCenter, label);
            break;
        }
    }

    qreal freeFrom = 0;
    for (const LaneContent::Bar& fault : lane.faults) {
        const QRectF box(boxOf(fault, row).left(), row.bottom() + 2, boxOf(fault, row).width(), scaled(4));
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

#include "moc_lanes.cpp"
