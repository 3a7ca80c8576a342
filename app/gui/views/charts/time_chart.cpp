#include "app/gui/views/charts/time_chart.h"

#include <QApplication>
#include <QCategoryAxis>
#include <QGraphicsLayout>
#include <QLineSeries>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/charts/axis_scale.h"
#include "app/model/diagnostics/history_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr QSize MinChartSize{160, 90};
/// Most labels of a value axis are narrower, so the plots of several charts line up.
constexpr int MinValueLabelWidth = 42;
constexpr int TimeLabelHeight = 22;
constexpr int TimeLabelSpacing = 40;
constexpr double ShortestPlottedMs = 0.1;
constexpr double LaneBarShare = 0.6;
/// The space for the labels of bands, as a share of the height of the curves or lanes below it.
constexpr double BandLabelHeadroom = 0.35;
constexpr double ZoomStep = 0.7;  ///< The factor for each key press or wheel notch.
constexpr double PanStep = 0.2;

/// Removes the labels of the axis, and sets its range.
void resetAxis(QCategoryAxis& axis, double from, double to) {
    for (const QString& label : axis.categoriesLabels())
        axis.remove(label);
    axis.setRange(from, to);
    axis.setStartValue(from - 1);
}

}  // namespace

TimeChart::TimeChart(QWidget* parent)
    : QChartView(new QChart, parent), m_timeAxis(new QCategoryAxis), m_valueAxis(new QCategoryAxis) {
    setRenderHint(QPainter::Antialiasing);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setMinimumSize(MinChartSize);
    setViewportUpdateMode(FullViewportUpdate);
    viewport()->setAutoFillBackground(false);

    chart()->legend()->hide();
    chart()->setMargins({});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->setBackgroundVisible(false);
    chart()->addAxis(m_timeAxis, Qt::AlignBottom);
    chart()->addAxis(m_valueAxis, Qt::AlignLeft);

    for (QCategoryAxis* axis : {m_timeAxis, m_valueAxis}) {
        axis->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
        axis->setTruncateLabels(false);
        axis->setLineVisible(false);
    }
    m_timeAxis->setGridLineVisible(false);
    ui::onToolTip(viewport(), [this](QPoint position) { return toolTipAt(position); });
    ui::onStyleChange(this, [this] { redraw(); });
}

void TimeChart::setContent(const ChartContent& content, const analysis::WallClock& clock) {
    if (content == m_content) return;

    m_content = content;
    m_clock = clock;
    setObjectName(u"chart_"_s + content.id);
    redraw();
}

void TimeChart::control(TimeWindow& window) {
    m_window = &window;
    setFocusPolicy(Qt::StrongFocus);
}

void TimeChart::resizeEvent(QResizeEvent* event) {
    QChartView::resizeEvent(event);
    redraw();
}

// --- Series and axes -------------------------------------------------------------------------------------------------

void TimeChart::redraw() {
    if (m_content.span.length() == VirtualTime{}) return;

    const Theme theme = ui::themeOf(palette());
    for (QCategoryAxis* axis : {m_timeAxis, m_valueAxis}) {
        axis->setLabelsBrush(theme.mutedText);
        axis->setGridLineColor(theme.gridLine);
        axis->setLabelsFont(ui::uiFont(ui::FontSize::Small));
    }

    fillSeries();
    labelValueAxis();

    int labelWidth = ui::scaled(MinValueLabelWidth);
    for (const QString& label : m_valueAxis->categoriesLabels())
        labelWidth = std::max(labelWidth, QFontMetrics(m_valueAxis->labelsFont()).horizontalAdvance(label));

    m_heading = ChartHeading(m_content, size());
    chart()->setPlotArea(
        QRectF(rect()).adjusted(labelWidth + 8, m_heading.height() + 6, -4, -ui::scaled(TimeLabelHeight)));
    labelTimeAxis();
    chart()->layout()->activate();  // Otherwise, the next frame would have no labels.

    setAccessibleName(m_heading.texts().join(tr(", ")));
    viewport()->update();
}

void TimeChart::fillSeries() {
    qsizetype usedCount = 0;
    const auto fillNext = [&](QList<QPointF> points, const QPen& pen) {
        if (usedCount == m_lines.size()) {
            auto* series = new QLineSeries;
            chart()->addSeries(series);
            series->attachAxis(m_timeAxis);
            series->attachAxis(m_valueAxis);
            m_lines << series;
        }

        for (QPointF& point : points)
            point.setY(positionOf(point.y()));
        m_lines[usedCount]->replace(points);
        m_lines[usedCount++]->setPen(pen);
    };

    for (const Curve& curve : std::as_const(m_content.curves))
        for (const QList<QPointF>& line : curve.lines)
            fillNext(line, linePenOf(curve, ui::themeOf(palette())));

    // Empty the remaining series. Without any series, the chart could not map values to positions.
    while (usedCount < m_lines.size() || m_lines.isEmpty())
        fillNext({}, {});
}

double TimeChart::positionOf(double value) const {
    return m_content.hasDurations ? std::log10(std::max(value, ShortestPlottedMs)) : value;
}

void TimeChart::labelValueAxis() {
    if (!m_content.lanes.isEmpty()) {
        const auto laneCount = static_cast<double>(m_content.lanes.size());
        resetAxis(*m_valueAxis, 0.5 - laneCount, 0.5 + BandLabelHeadroom * laneCount);
        return setAccessibleDescription(m_content.description);
    }

    double lowest = model::TimeSeries::Unknown;
    double highest = 0;
    for (const Curve& curve : std::as_const(m_content.curves)) {
        for (const QPointF& point : curve.points) {
            lowest = std::fmin(lowest, point.y());
            highest = std::max(highest, point.y());
        }
    }

    double bottom = 0;
    double step = roundUpAxisValue(highest / 2);
    double top = 2 * step;
    if (m_content.hasDurations && !m_content.isEmpty()) {
        constexpr double MaxSteps = 5;
        bottom = std::floor(positionOf(lowest));
        top = std::max(bottom + 1, positionOf(highest));
        step = std::ceil((top - bottom) / MaxSteps);
    }

    // The margin keeps a curve on the first or last grid line from being clipped.
    const double margin = (top - bottom) / 12;
    double headroom = margin;
    const auto hasLabel = [](const ChartBand& band) { return !band.label.isEmpty(); };
    if (std::ranges::any_of(m_content.bands, hasLabel)) headroom += BandLabelHeadroom * (top - bottom);

    resetAxis(*m_valueAxis, bottom - margin, top + headroom);
    if (m_content.isEmpty() && !m_content.placeholder.isEmpty()) return setAccessibleDescription(m_content.placeholder);

    for (int i = 0; bottom + i * step <= top; ++i) {
        const double position = bottom + i * step;
        m_valueAxis->append(m_content.formatValue(m_content.hasDurations ? std::pow(10, position) : position),
                            position);
    }
    setAccessibleDescription(tr("The highest value is %1.").arg(m_content.formatValue(highest)));
}

QString TimeChart::timeText(VirtualTime time, int decimals) const {
    if (m_clock.isReal()) return model::HistoryText::time(time, m_clock);
    return tr("%1 s").arg(inSeconds(time), 0, 'f', decimals);
}

void TimeChart::labelTimeAxis() {
    const TimeSpan& span = m_content.span;
    const qreal plotWidth = chart()->plotArea().width();
    const qreal textWidth = QFontMetricsF(m_timeAxis->labelsFont()).horizontalAdvance(timeText(span.to, 0));
    const int maxLabelCount = std::max(2, static_cast<int>(plotWidth / (textWidth + ui::scaled(TimeLabelSpacing))));

    double seconds = timeTickInterval(inSeconds(span.length()), maxLabelCount);
    if (m_clock.isReal()) seconds = std::max(seconds, 1.0);
    const VirtualTime step = fromSeconds(seconds);

    // The labels are at round clock times. A label is centered on its time, and must not be clipped at the right edge.
    const VirtualTime pastRoundTime{VirtualTime::ofMs(m_clock.toUnixMs(span.from)).us % step.us};
    const VirtualTime first = VirtualTime::ofMs(span.from.ms()) - pastRoundTime;
    const VirtualTime last = timeAt(width() - textWidth * 2 / 3);

    resetAxis(*m_timeAxis, inSeconds(span.from), inSeconds(span.to));
    for (VirtualTime time = first; time <= last; time = time + step)
        if (time >= span.from) m_timeAxis->append(timeText(time, decimalPlacesFor(seconds)), inSeconds(time));
}

// --- Geometry and painting -------------------------------------------------------------------------------------------

qreal TimeChart::xOf(VirtualTime time) const {
    const QRectF plot = chart()->plotArea();
    const TimeSpan& span = m_content.span;
    const VirtualTime offset = std::clamp(time, span.from, span.to) - span.from;
    return plot.left() + plot.width() * inSeconds(offset) / inSeconds(span.length());
}

VirtualTime TimeChart::timeAt(qreal x) const {
    const QRectF plot = chart()->plotArea();
    const double share = std::clamp((x - plot.left()) / std::max(plot.width(), 1.0), 0.0, 1.0);
    return m_content.span.from + fromSeconds(share * inSeconds(m_content.span.length()));
}

QRectF TimeChart::areaOf(const ChartBand& band) const {
    QRectF area = chart()->plotArea();
    area.setRight(xOf(band.span.to));
    area.setLeft(std::min(xOf(band.span.from), area.right() - 2));  // A short band grows over the earlier ones.
    if (!band.lane) return area;

    const auto middle = static_cast<double>(-*band.lane);
    area.setTop(chart()->mapToPosition({0, middle + LaneBarShare / 2}).y());
    area.setBottom(chart()->mapToPosition({0, middle - LaneBarShare / 2}).y());
    return area;
}

void TimeChart::drawBackground(QPainter* painter, const QRectF&) {
    const Theme theme = ui::themeOf(palette());
    painter->fillRect(chart()->plotArea(), theme.surface);
    for (const ChartBand& band : std::as_const(m_content.bands))
        painter->fillRect(areaOf(band), brushOf(band.style, theme));
    paintBandLabels(*painter, theme);

    // Qt Charts would drop the names of most lanes, because it pads its labels.
    const QFont font = ui::uiFont(ui::FontSize::Small);
    qreal freeFrom = 0;
    for (int lane = 0; lane < m_content.lanes.size(); ++lane) {
        QRectF box(0, 0, chart()->plotArea().left() - 6, QFontMetricsF(font).ascent());
        box.moveTop(chart()->mapToPosition(QPointF(0, -lane)).y() - box.height() / 2);
        if (box.top() < freeFrom) continue;

        ui::drawText(*painter, font, theme.text, box, Qt::AlignRight | Qt::AlignVCenter | Qt::TextDontClip,
                     m_content.lanes.at(lane));
        freeFrom = box.bottom();
    }
}

/// Skips a label that does not fit into its band, or that would cover an earlier one. A label counts the other
/// bands that begin below it, as in "node 1 down +2".
void TimeChart::paintBandLabels(QPainter& painter, const Theme& theme) const {
    const QFont font = ui::uiFont(ui::FontSize::Small);
    qreal freeFrom = 0;
    for (const ChartBand& band : m_content.bands) {
        if (band.lane || band.label.isEmpty()) continue;

        const QRectF box = areaOf(band).adjusted(3, 0, -3, 0);
        const qreal labelEnd = box.left() + QFontMetricsF(font).horizontalAdvance(band.label);
        if (box.left() < freeFrom || labelEnd > box.right()) continue;

        const auto coveredCount = std::ranges::count_if(m_content.bands, [&](const ChartBand& other) {
            if (other.lane || &other == &band) return false;
            return other.span.from >= band.span.from && xOf(other.span.from) < labelEnd;
        });

        const QString label = coveredCount == 0 ? band.label : u"%1 +%2"_s.arg(band.label).arg(coveredCount);
        const qreal right = box.left() + QFontMetricsF(font).horizontalAdvance(label);
        if (right > box.right()) continue;

        ui::drawText(painter, font, theme.mutedText, box, Qt::AlignTop, label);
        freeFrom = right + 6;
    }
}

/// The dots of several curves at one time are drawn side by side, as far as there is room before the next time.
void TimeChart::paintDots(QPainter& painter, const Theme& theme) const {
    const auto curveCount = static_cast<qreal>(m_content.curves.size());
    const auto centerOf = [this](QPointF dot) { return chart()->mapToPosition({dot.x(), positionOf(dot.y())}); };

    qreal pitch = ui::scaled(7);
    for (const Curve& curve : m_content.curves)
        for (qsizetype i = 1; i < curve.points.size(); ++i)
            pitch =
                std::min(pitch, (centerOf(curve.points[i]).x() - centerOf(curve.points[i - 1]).x()) / (2 * curveCount));

    qreal offset = -pitch * (curveCount - 1) / 2;
    for (const Curve& curve : m_content.curves) {
        for (const QPointF& dot : curve.dots)
            paintDot(painter, centerOf(dot) + QPointF(offset, 0), curve, theme);
        offset += pitch;
    }
}

void TimeChart::drawForeground(QPainter* painter, const QRectF&) {
    const Theme theme = ui::themeOf(palette());
    const QRectF plot = chart()->plotArea();
    const auto stripOf = [&plot](qreal left, qreal right) {
        return QRectF(left, plot.top(), right - left, plot.height()).normalized();
    };

    m_heading.paint(*painter, theme);
    paintDots(*painter, theme);

    if (m_content.isEmpty())
        ui::drawText(*painter, ui::uiFont(ui::FontSize::Small), theme.mutedText, plot.adjusted(0, 12, 0, 0),
                     Qt::AlignCenter | Qt::TextWordWrap, m_content.placeholder);

    const std::optional<VirtualTime>& cursor = m_content.cursor;
    if (cursor && *cursor >= m_content.span.from && *cursor <= m_content.span.to)
        painter->fillRect(stripOf(xOf(*cursor) - 1, xOf(*cursor) + 1), theme.accent);

    if (m_drag) painter->fillRect(stripOf(m_drag->from, m_drag->to) & plot, QBrush(theme.accent, Qt::Dense6Pattern));
    if (hasFocus()) ui::drawRoundedRect(*painter, theme.accent, Qt::NoBrush, plot, 0);
}

// --- Mouse and keys --------------------------------------------------------------------------------------------------

void TimeChart::mousePressEvent(QMouseEvent* event) {
    if (!m_window || event->button() != Qt::LeftButton) return event->ignore();

    m_drag = {event->pos().x(), event->pos().x()};
}

void TimeChart::mouseMoveEvent(QMouseEvent* event) {
    if (!m_drag) return;

    m_drag->to = event->pos().x();
    viewport()->update();
}

void TimeChart::mouseReleaseEvent(QMouseEvent* event) {
    if (!m_drag || event->button() != Qt::LeftButton) return event->ignore();

    const auto [left, right] = std::minmax({m_drag->from, event->pos().x()});
    m_drag.reset();
    viewport()->update();
    if (right - left < QApplication::startDragDistance()) return emit timeClicked(timeAt(event->pos().x()));

    m_window->zoomTo({timeAt(left), timeAt(right)});
    emit windowMoved();
}

void TimeChart::wheelEvent(QWheelEvent* event) {
    if (!m_window) return event->ignore();  // The page scrolls.

    const QPointF notches = QPointF(event->angleDelta()) / QWheelEvent::DefaultDeltasPerStep;
    const bool isSideways = std::abs(notches.x()) > std::abs(notches.y());
    if (isSideways || event->modifiers().testFlag(Qt::ShiftModifier)) {
        m_window->pan(-(notches.x() + notches.y()) * PanStep);
    } else {
        m_window->zoom(std::pow(ZoomStep, notches.y()), timeAt(event->position().x()));
    }
    emit windowMoved();
}

/// Passes no key to the base class, which would scroll the view.
void TimeChart::keyPressEvent(QKeyEvent* event) {
    if (!m_window) return event->ignore();

    const VirtualTime middle = timeAt(chart()->plotArea().center().x());
    switch (event->key()) {
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            m_window->zoom(ZoomStep, middle);
            break;
        case Qt::Key_Minus:
            m_window->zoom(1 / ZoomStep, middle);
            break;
        case Qt::Key_Left:
            m_window->pan(-PanStep);
            break;
        case Qt::Key_Right:
            m_window->pan(PanStep);
            break;
        case Qt::Key_0:
            m_window->follow(m_window->mode());
            break;
        default:
            return event->ignore();
    }
    emit windowMoved();
}

QString TimeChart::toolTipAt(const QPoint& position) const {
    if (position.y() < m_heading.height()) return m_content.description;

    const VirtualTime time = timeAt(position.x());
    QStringList lines{timeText(time, 2)};

    // A curve has no value in its gaps.
    const double maxDistance = inSeconds(m_content.span.length()) / (2 * ChartContent::MinLinePoints);
    const auto distanceOf = [time](const QPointF& point) { return std::abs(point.x() - inSeconds(time)); };
    for (const Curve& curve : m_content.curves) {
        const QPointF nearest = std::ranges::min(curve.points, {}, distanceOf);
        const QString& name = curve.name.isEmpty() ? m_content.title : curve.name;
        if (distanceOf(nearest) <= maxDistance) lines << tr("%1: %2").arg(name, m_content.formatValue(nearest.y()));
    }

    for (const ChartBand& band : m_content.bands)
        if (time >= band.span.from && time < band.span.to && !band.label.isEmpty()) lines << band.label;
    return lines.join(u'\n');
}

}  // namespace qs::views

#include "moc_time_chart.cpp"
