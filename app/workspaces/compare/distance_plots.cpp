#include "app/workspaces/compare/distance_plots.h"

#include <QHelpEvent>
#include <QToolTip>
#include <algorithm>

#include "app/ui/style/fonts.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/theme.h"
#include "app/views/history/charts/axis_scale.h"

namespace qs::workspaces {

namespace {

constexpr int LabelsWidth = 44;
constexpr int LineHeight = 20;
constexpr int PlotGap = 20;
constexpr qreal PointRadius = 4;
constexpr int GridDivisions = 4;

double millis(VirtualTime t) {
    return views::inSeconds(t) * 1000;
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
        const double write = millis(each.writeLatency.median);
        const double age = millis(each.staleReads.maxStaleness);
        const QString text = tr("Node %1: quorum round trip %2 ms, write latency %3 ms, reads up to %4 ms stale")
                                 .arg(each.node.value)
                                 .arg(millis(each.quorumRoundTrip), 0, 'f', 0)
                                 .arg(write, 0, 'f', 0)
                                 .arg(age, 0, 'f', 0);
        out[0].points.push_back({each.node, {millis(each.quorumRoundTrip), write}, text});
        out[1].points.push_back({each.node, {write, age}, text});
    }
    return out;
}

void DistancePlots::showComparison(const ComparisonState& state, std::size_t system) {
    m_plots = plotsOf(state.systems[system].distanceMetrics);
    m_hasDistanceChanged = state.distances.size() > 1;
    for (const SystemState& each : state.systems) {
        const std::array<Plot, 2> plots = plotsOf(each.distanceMetrics);
        for (std::size_t i = 0; i < plots.size(); ++i)
            for (const DataPoint& point : plots[i].points)
                m_plots[i].range = m_plots[i].range.expandedTo({point.position.x(), point.position.y()});
    }
    const auto rounded = [](qreal max) { return GridDivisions * views::roundUpAxisValue(max / GridDivisions); };
    for (Plot& plot : m_plots)
        plot.range = {rounded(plot.range.width()), rounded(plot.range.height())};
    update();
}

QRectF DistancePlots::plotRect(std::size_t plot) const {
    const qreal wide = (width() - ui::scaled(PlotGap)) / 2.0;
    const QRectF all(static_cast<qreal>(plot) * (wide + ui::scaled(PlotGap)), 0, wide, height());
    return all.adjusted(ui::scaled(LabelsWidth), ui::scaled(LineHeight + 6), -ui::scaled(12),
                        -2 * ui::scaled(LineHeight));
}

QPointF DistancePlots::toPixel(QPointF point, const Plot& plot, const QRectF& plotArea) {
    return {plotArea.left() + plotArea.width() * point.x() / plot.range.width(),
            plotArea.bottom() - plotArea.height() * point.y() / plot.range.height()};
}

QRectF DistancePlots::pointLabelRect(QPointF point, const QRectF& plotArea) {
    const QSizeF size(2 * ui::scaled(LineHeight), ui::scaled(LineHeight));
    const qreal above = point.y() - PointRadius - size.height();
    const qreal left = std::clamp(point.x() - size.width() / 2, plotArea.left(), plotArea.right() - size.width());
    return {{left, above < plotArea.top() ? point.y() + PointRadius : above}, size};
}

void DistancePlots::paintAxes(QPainter& p, const Plot& plot, const QRectF& plotArea) const {
    const Theme theme = ui::themeOf(palette());
    const qreal line = ui::scaled(LineHeight);
    p.setFont(ui::uiFont(ui::FontSize::Small));
    for (int i = 0; i <= GridDivisions; ++i) {
        const QPointF value(plot.range.width() * i / GridDivisions, plot.range.height() * i / GridDivisions);
        const QPointF at = toPixel(value, plot, plotArea);
        p.setPen(i == 0 ? theme.border : theme.gridLine);
        p.drawLine(QPointF(plotArea.left(), at.y()), QPointF(plotArea.right(), at.y()));
        p.drawLine(QPointF(at.x(), plotArea.top()), QPointF(at.x(), plotArea.bottom()));
        p.setPen(theme.mutedText);
        p.drawText(
            QRectF(plotArea.left() - ui::scaled(LabelsWidth), at.y() - line / 2, ui::scaled(LabelsWidth - 6), line),
            Qt::AlignRight | Qt::AlignVCenter, QString::number(value.y()));
        p.drawText(QRectF(at.x() - line, plotArea.bottom() + 2, 2 * line, line), Qt::AlignCenter,
                   QString::number(value.x()));
    }
    ui::drawText(p, ui::uiFont(ui::FontSize::Small, true), theme.text,
                 QRectF(plotArea.left(), plotArea.top() - line - 6, plotArea.width(), line),
                 Qt::AlignLeft | Qt::AlignVCenter, plot.yTitle);
    p.drawText(QRectF(plotArea.left(), plotArea.bottom() + line, plotArea.width(), line),
               Qt::AlignRight | Qt::AlignVCenter, plot.xTitle);
}

/// Paints the points of a plot and connects those of the same server. The points must be grouped by server.
void DistancePlots::paintPoints(QPainter& p, const Plot& plot, const QRectF& plotArea) const {
    const Theme theme = ui::themeOf(palette());
    const DataPoint* before = nullptr;
    for (const DataPoint& point : plot.points) {
        const QPointF at = toPixel(point.position, plot, plotArea);
        if (before && before->node == point.node) {
            p.setPen(QPen(theme.linkStroke, 1));
            p.drawLine(toPixel(before->position, plot, plotArea), at);
        }
        before = &point;
    }
    p.setPen(QPen(theme.surface, 1));
    p.setBrush(theme.followerNode);
    for (const DataPoint& point : plot.points)
        p.drawEllipse(toPixel(point.position, plot, plotArea), PointRadius, PointRadius);
    p.setFont(ui::uiFont(ui::FontSize::Small));
    p.setPen(theme.text);
    std::vector<QRectF> taken;  // label areas already in use; overlapping points share one label
    for (std::size_t i = 0; i < plot.points.size(); ++i) {
        const DataPoint& point = plot.points[i];
        if (i + 1 < plot.points.size() && plot.points[i + 1].node == point.node) continue;
        const QRectF label = pointLabelRect(toPixel(point.position, plot, plotArea), plotArea);
        const auto overlaps = [&label](const QRectF& other) { return other.intersects(label); };
        if (std::ranges::any_of(taken, overlaps)) continue;
        taken.push_back(label);
        p.drawText(label, Qt::AlignCenter, tr("node %1").arg(point.node.value));
    }
}

void DistancePlots::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    if (!m_hasDistanceChanged) {
        ui::drawText(p, ui::uiFont(ui::FontSize::Body), ui::themeOf(palette()).mutedText, rect(),
                     Qt::AlignCenter | Qt::TextWordWrap,
                     tr("The distances have not changed yet.\n"
                        "Select one of the last two items in the Partition menu."));
        return;
    }
    for (std::size_t i = 0; i < m_plots.size(); ++i) {
        if (m_plots[i].range.isEmpty()) return;
        paintAxes(p, m_plots[i], plotRect(i));
        paintPoints(p, m_plots[i], plotRect(i));
    }
}

bool DistancePlots::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QString text;
    for (std::size_t i = 0; i < m_plots.size() && m_hasDistanceChanged; ++i)
        for (const DataPoint& point : m_plots[i].points)
            if ((toPixel(point.position, m_plots[i], plotRect(i)) - help->pos()).manhattanLength() < 3 * PointRadius)
                text = point.text;
    QToolTip::showText(help->globalPos(), text, this);
    return true;
}

}  // namespace qs::workspaces

#include "moc_distance_plots.cpp"
