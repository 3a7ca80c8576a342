#include "app/workspaces/compare/distance_plots.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>

#include "app/model/store/text.h"
#include "app/ui/style/theme.h"
#include "app/ui/style/type.h"
#include "app/views/history/charts/axis_scale.h"

namespace qs::app {

namespace {

constexpr int LabelsWidth = 44;
constexpr int LineHeight = 20;
constexpr int PlotGap = 20;
constexpr qreal MarkRadius = 4;
constexpr int Steps = 4;  ///< number of parts into which lines divide an axis

double millis(VirtualTime t) {
    return inSeconds(t) * 1000;
}

}  // namespace

DistancePlots::DistancePlots(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("distancePlots"));
    setAccessibleName(tr("Effect of distance"));
    setFocusPolicy(Qt::TabFocus);
}

std::array<DistancePlots::Plot, 2> DistancePlots::plotsOf(const std::vector<compare::DistanceMetrics>& served) {
    std::array<Plot, 2> out{Plot{tr("write latency (ms)"), tr("quorum round trip (ms)"), {}, {}},
                            Plot{tr("max staleness, no partition (ms)"), tr("write latency (ms)"), {}, {}}};
    for (const compare::DistanceMetrics& each : served) {
        const double write = millis(each.writes.median);
        const double age = millis(each.staleReads.maxStaleness);
        const QString text = tr("Node %1: quorum round trip %2 ms, write latency %3 ms, reads up to %4 ms stale")
                                 .arg(each.node.value)
                                 .arg(millis(each.distance), 0, 'f', 0)
                                 .arg(write, 0, 'f', 0)
                                 .arg(age, 0, 'f', 0);
        out[0].marks.push_back({each.node, {millis(each.distance), write}, text});
        out[1].marks.push_back({each.node, {write, age}, text});
    }
    return out;
}

void DistancePlots::showComparison(const ComparisonState& state, std::size_t system) {
    m_plots = plotsOf(state.systems[system].served);
    m_haveMoved = state.distances.size() > 1;
    for (const ComparedSystem& each : state.systems) {
        const std::array<Plot, 2> plots = plotsOf(each.served);
        for (std::size_t i = 0; i < plots.size(); ++i)
            for (const Mark& mark : plots[i].marks)
                m_plots[i].range = m_plots[i].range.expandedTo({mark.at.x(), mark.at.y()});
    }
    const auto rounded = [](qreal max) { return Steps * niceCeiling(max / Steps); };
    for (Plot& plot : m_plots)
        plot.range = {rounded(plot.range.width()), rounded(plot.range.height())};
    update();
}

QRectF DistancePlots::roomOf(std::size_t plot) const {
    const qreal wide = (width() - scaled(PlotGap)) / 2.0;
    const QRectF all(static_cast<qreal>(plot) * (wide + scaled(PlotGap)), 0, wide, height());
    return all.adjusted(scaled(LabelsWidth), scaled(LineHeight + 6), -scaled(12), -2 * scaled(LineHeight));
}

QPointF DistancePlots::pixelOf(QPointF mark, const Plot& plot, const QRectF& room) {
    return {room.left() + room.width() * mark.x() / plot.range.width(),
            room.bottom() - room.height() * mark.y() / plot.range.height()};
}

QRectF DistancePlots::labelOf(QPointF mark, const QRectF& room) {
    const QSizeF size(2 * scaled(LineHeight), scaled(LineHeight));
    const qreal above = mark.y() - MarkRadius - size.height();
    const qreal left = std::clamp(mark.x() - size.width() / 2, room.left(), room.right() - size.width());
    return {{left, above < room.top() ? mark.y() + MarkRadius : above}, size};
}

void DistancePlots::paintAxes(QPainter& p, const Plot& plot, const QRectF& room) const {
    const Theme theme = themeOf(palette());
    const qreal line = scaled(LineHeight);
    p.setFont(typeFont(Type::Small));
    for (int i = 0; i <= Steps; ++i) {
        const QPointF value(plot.range.width() * i / Steps, plot.range.height() * i / Steps);
        const QPointF at = pixelOf(value, plot, room);
        p.setPen(i == 0 ? theme.border : theme.grid);
        p.drawLine(QPointF(room.left(), at.y()), QPointF(room.right(), at.y()));
        p.drawLine(QPointF(at.x(), room.top()), QPointF(at.x(), room.bottom()));
        p.setPen(theme.muted);
        p.drawText(QRectF(room.left() - scaled(LabelsWidth), at.y() - line / 2, scaled(LabelsWidth - 6), line),
                   Qt::AlignRight | Qt::AlignVCenter, QString::number(value.y()));
        p.drawText(QRectF(at.x() - line, room.bottom() + 2, 2 * line, line), Qt::AlignCenter,
                   QString::number(value.x()));
    }
    p.setFont(typeFont(Type::Small, true));
    p.setPen(theme.text);
    p.drawText(QRectF(room.left(), room.top() - line - 6, room.width(), line), Qt::AlignLeft | Qt::AlignVCenter,
               plot.up);
    p.drawText(QRectF(room.left(), room.bottom() + line, room.width(), line), Qt::AlignRight | Qt::AlignVCenter,
               plot.across);
}

/// The marks of one server follow each other.
void DistancePlots::paintMarks(QPainter& p, const Plot& plot, const QRectF& room) const {
    const Theme theme = themeOf(palette());
    const Mark* before = nullptr;
    for (const Mark& mark : plot.marks) {
        const QPointF at = pixelOf(mark.at, plot, room);
        if (before && before->node == mark.node) {
            p.setPen(QPen(theme.link, 1));
            p.drawLine(pixelOf(before->at, plot, room), at);
        }
        before = &mark;
    }
    p.setPen(QPen(theme.surface, 1));
    p.setBrush(theme.following);
    for (const Mark& mark : plot.marks)
        p.drawEllipse(pixelOf(mark.at, plot, room), MarkRadius, MarkRadius);
    p.setFont(typeFont(Type::Small));
    p.setPen(theme.text);
    std::vector<QRectF> taken;  // marks at one place have one label
    for (std::size_t i = 0; i < plot.marks.size(); ++i) {
        const Mark& mark = plot.marks[i];
        if (i + 1 < plot.marks.size() && plot.marks[i + 1].node == mark.node) continue;
        const QRectF label = labelOf(pixelOf(mark.at, plot, room), room);
        const auto overlaps = [&label](const QRectF& other) { return other.intersects(label); };
        if (std::ranges::any_of(taken, overlaps)) continue;
        taken.push_back(label);
        p.drawText(label, Qt::AlignCenter, tr("node %1").arg(mark.node.value));
    }
}

void DistancePlots::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    if (!m_haveMoved) {
        p.setFont(typeFont(Type::Text));
        p.setPen(themeOf(palette()).muted);
        p.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap,
                   tr("The distances have not changed yet.\n"
                      "Select one of the last two items in the Partition menu."));
        return;
    }
    for (std::size_t i = 0; i < m_plots.size(); ++i) {
        if (m_plots[i].range.isEmpty()) return;
        paintAxes(p, m_plots[i], roomOf(i));
        paintMarks(p, m_plots[i], roomOf(i));
    }
}

bool DistancePlots::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QString text;
    for (std::size_t i = 0; i < m_plots.size() && m_haveMoved; ++i)
        for (const Mark& mark : m_plots[i].marks)
            if ((pixelOf(mark.at, m_plots[i], roomOf(i)) - help->pos()).manhattanLength() < 3 * MarkRadius)
                text = mark.text;
    QToolTip::showText(help->globalPos(), text, this);
    return true;
}

}  // namespace qs::app

#include "moc_distance_plots.cpp"
