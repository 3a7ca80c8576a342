#include "app/views/history/charts/time_chart.h"

#include <QChart>
#include <QGraphicsLayout>
#include <QLineSeries>
#include <QValueAxis>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/ui/style/event_watcher.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/wrapped_label.h"
#include "app/views/history/charts/axis_scale.h"
#include "app/views/history/charts/chart_style.h"
#include "app/views/history/charts/plot_view.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int HeadingHeightDivisor = 4;  ///< A heading taller than the chart height divided by this value is shortened.
/// The value axis gets a label at every quarter only if the plot is at least this many text lines tall.
constexpr int MinLinesForQuarterTicks = 16;
constexpr double ColumnsPerLabel = 9;  ///< Minimum spacing of time axis labels, in digit widths.

QString colored(const QColor& color, const QString& text) {
    return u"<span style='color:%1'>%2</span>"_s.arg(color.name(), text);
}

}  // namespace

TimeChart::TimeChart(const ChartDescriptor& descriptor, QWidget* parent)
    : QWidget(parent),
      m_descriptor(descriptor),
      m_heading(new ui::WrappedLabel(this)),
      m_gap(new QSpacerItem(0, 0)),
      m_chart(new QChart),
      m_view(new PlotView(m_chart, this)),
      m_time(new QValueAxis(this)),
      m_value(new QValueAxis(this)) {
    setObjectName(u"chart_%1"_s.arg(descriptor.id));
    m_heading->setTextFormat(Qt::RichText);
    m_heading->setToolTip(descriptor.description);
    m_chart->legend()->hide();
    m_chart->setMargins({0, 0, 0, 0});
    m_chart->layout()->setContentsMargins(0, 4, 8, 0);
    m_chart->setBackgroundVisible(false);
    m_chart->addAxis(m_time, Qt::AlignBottom);
    m_chart->addAxis(m_value, Qt::AlignLeft);
    m_time->setTickType(QValueAxis::TicksDynamic);
    m_time->setTickAnchor(0);
    m_value->setLabelFormat(u"%g"_s);
    auto* column = ui::vbox(this, ui::NoMargins, {m_heading});
    column->setSpacing(2);
    column->addSpacerItem(m_gap);
    column->addWidget(m_view, 1);
    applyPalette();
    ui::onFontChange(this, [this] { applyPalette(); });
    ui::onEvent(this, QEvent::PaletteChange, [this] { applyPalette(); });
}

QString TimeChart::heading() const {
    return m_heading->text();
}

int TimeChart::headingHeight() const {
    return m_heading->heightForWidth(width());
}

void TimeChart::reserveHeadingHeight(int height) {
    const int gap = std::max(height - headingHeight(), 0);
    if (gap == m_gap->sizeHint().height()) return;
    m_gap->changeSize(0, gap, QSizePolicy::Minimum, QSizePolicy::Fixed);
    layout()->invalidate();
}

void TimeChart::setContent(const ChartContent& content, const QList<FaultBand>& faults, const TimeSpan& span) {
    m_content = content;
    syncSeries();
    double highest = 0;
    for (qsizetype i = 0; i < content.curves.size(); ++i) {
        const QList<QPointF>& points = content.curves[i].points;
        m_series[i]->replace(points);
        m_series[i]->setPointsVisible(points.size() == 1);  // One point makes no line.
        for (const QPointF& point : points)
            highest = std::max(highest, point.y());
    }
    for (qsizetype i = content.curves.size(); i < m_series.size(); ++i)
        m_series[i]->clear();
    // Make the axis maximum twice a round number, so that the middle label is also round.
    const double half = roundUpAxisValue(highest / 2);
    m_value->setRange(0, 2 * half);
    // Label every quarter of the value axis only if the plot is tall enough and the labels would be integers.
    const bool tall = m_view->height() >= MinLinesForQuarterTicks * fontMetrics().height();
    m_value->setTickCount(tall && std::fmod(half, 2) == 0 ? 5 : 3);
    updateTimeAxis(span);
    m_view->setContent(content, faults, m_descriptor.placeholder);
    updateHeading();
    m_view->setAccessibleName(tr("%1, %2").arg(m_descriptor.title, m_descriptor.unit));
}

/// Shortens the legend if the heading would otherwise take too much height from the plot.
void TimeChart::updateHeading() {
    const std::pair layoutKey{headingText(false, true), size()};
    if (std::exchange(m_layoutKey, layoutKey) != layoutKey) {
        for (const bool brief : {false, true}) {
            m_heading->setWrappedText(headingText(brief, true));
            m_brief = brief;
            m_maxHeadingHeight = headingHeight();
            if (m_maxHeadingHeight <= height() / HeadingHeightDivisor) break;
        }
    }
    m_heading->setWrappedText(headingText(m_brief, false));
    m_heading->setMinimumHeight(m_maxHeadingHeight);
}

QString TimeChart::headingText(bool brief, bool widest) const {
    return u"<b>%1</b> %2 %3"_s.arg(m_descriptor.title, m_descriptor.unit, legend(brief, widest));
}

void TimeChart::updateTimeAxis(const TimeSpan& span) {
    m_span = span;
    const double length = inSeconds(span.length());
    const int maxTicks = std::max(2, int(width() / (ColumnsPerLabel * fontMetrics().horizontalAdvance(u'0'))));
    const double step = timeTickInterval(length, maxTicks);
    m_time->setRange(inSeconds(span.from), inSeconds(span.to));
    m_time->setTickInterval(step);
    m_time->setLabelFormat(u"%.%1f s"_s.arg(decimalPlacesFor(step)));
    m_view->setSpan(inSeconds(span.from), inSeconds(span.to));
}

/// Creates a series for each curve that lacks one, and sets the pens. The availability chart has a single, empty
/// series. Series are reused, because creating a series costs more than filling it.
void TimeChart::syncSeries() {
    const bool lanes = m_descriptor.hasLanes;
    while (m_series.size() < std::max<qsizetype>(m_content.curves.size(), lanes ? 1 : 0)) {
        auto* series = new QLineSeries(this);
        m_chart->addSeries(series);
        series->attachAxis(m_time);
        series->attachAxis(m_value);
        m_series.append(series);
    }
    for (qsizetype i = 0; i < m_content.curves.size(); ++i)
        m_series[i]->setPen(penOf(m_content.curves[i].style, ui::themeOf(palette())));
}

QString TimeChart::legend(bool brief, bool widest) const {
    const Theme theme = ui::themeOf(palette());
    QStringList parts;
    for (const Curve& curve : m_content.curves) {
        if (curve.continuesInNextCurve) continue;
        const QPen pen = penOf(curve.style, theme);
        const QString value = curve.points.isEmpty() ? u"–"_s : m_descriptor.formatValue(curve.points.last().y());
        const QString latest = widest ? u"00000"_s : value;
        const bool isOnlyCurve = curve.name.isEmpty();
        QString name = latest;
        if (!isOnlyCurve) name = brief ? curve.shortName : tr("%1 %2").arg(curve.name, latest);
        // <nobr> keeps the symbol of a curve and its name on one line.
        parts << u"<nobr>%1 %2</nobr>"_s.arg(colored(pen.color(), legendSymbolOf(pen)), name.toHtmlEscaped());
    }
    if (m_content.lanes.isEmpty()) return parts.join(u"&nbsp; "_s);
    for (const model::ServiceState service :
         {model::ServiceState::Serving, model::ServiceState::NotServing, model::ServiceState::ReadOnly,
          model::ServiceState::Frozen, model::ServiceState::Down}) {
        const bool occurs = std::ranges::any_of(m_content.lanes, [service](const AvailabilityLane& lane) {
            return std::ranges::count(lane.intervals, service, &AvailabilityLane::Interval::service) > 0;
        });
        if (!occurs) continue;
        parts << u"<nobr>%1 %2</nobr>"_s.arg(colored(colorOf(service, theme), legendSymbolOf(service)),
                                             ChartText::serviceLabel(service));
    }
    return parts.join(u"&nbsp; "_s);
}

void TimeChart::applyPalette() {
    const Theme theme = ui::themeOf(palette());
    const QFont small = ui::scaledFont(font(), 0.85);
    for (QValueAxis* axis : {m_time, m_value}) {
        axis->setLabelsBrush(theme.mutedText);
        axis->setGridLineColor(theme.gridLine);
        axis->setLinePenColor(theme.border);
        axis->setLabelsFont(small);
    }
    if (m_descriptor.hasLanes) {
        // PlotView draws node IDs instead of axis labels. Transparent labels and a margin reserve the space.
        m_chart->setMargins({QFontMetrics(small).horizontalAdvance(u'M'), 0, 0, 0});
        m_value->setLabelsBrush(QBrush(Qt::transparent));
        m_value->setLabelFormat(u"nnn"_s);
        m_value->setGridLineVisible(false);
    }
    syncSeries();
}

void TimeChart::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (m_span.to > m_span.from) updateTimeAxis(m_span);
}

}  // namespace qs::views

#include "moc_time_chart.cpp"
