#include "app/views/history/charts/plot_view.h"

#include <QApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>
#include <set>

#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/views/history/charts/axis_scale.h"
#include "app/views/history/charts/chart_style.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr double PanStep = 0.2;
constexpr double StripHeight = 6;

QFont smallFont(const QFont& base) {
    return ui::scaledFont(base, 0.85);
}

}  // namespace

QString faultSummary(const QList<FaultBand>& faults) {
    if (faults.size() == 1) return ChartText::faultBandLabel(faults.first());
    std::set<double> cuts;
    QStringList names;
    for (const FaultBand& fault : faults) {
        if (fault.kind == FaultKind::Cut) {
            cuts.insert(fault.begin);
        } else if (const QString name = ChartText::faultBandLabel(fault); !names.contains(name)) {
            names << name;
        }
    }
    if (cuts.size() == 1) names << PlotView::tr("links cut");
    if (cuts.size() > 1) names << PlotView::tr("%n link outage(s)", nullptr, static_cast<int>(cuts.size()));
    return names.join(u" · "_s);
}

QList<FaultInterval> mergeFaultBands(QList<FaultBand> bands) {
    std::stable_sort(bands.begin(), bands.end(), [](const auto& a, const auto& b) { return a.begin < b.begin; });
    QList<FaultInterval> out;
    for (const FaultBand& band : bands) {
        if (out.isEmpty() || out.last().end < band.begin) out.append({band.begin, band.end, {}});
        out.last().end = std::max(out.last().end, band.end);
        out.last().faults.append(band);
    }
    return out;
}

PlotView::PlotView(QChart* chart, QWidget* parent) : QChartView(chart, parent) {
    setRenderHint(QPainter::Antialiasing);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(120, 80);
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);
    setAccessibleDescription(tr("Press + or - to zoom, the arrow keys to pan, and 0 to reset the zoom."));
}

void PlotView::control(TimeWindow& range, const std::function<VirtualTime()>& now) {
    connect(this, &PlotView::rangeSelected, this, [this, &range, now](double from, double to) {
        range.zoomToRange(fromSeconds(from), fromSeconds(to), now());
        emit windowMoved();
    });
    connect(this, &PlotView::zoomRequested, this, [this, &range, now](double factor, double about) {
        range.zoom(factor, fromSeconds(about), now());
        emit windowMoved();
    });
    connect(this, &PlotView::panRequested, this, [this, &range, now](double fraction) {
        range.pan(fraction, now());
        emit windowMoved();
    });
    connect(this, &PlotView::zoomResetRequested, this, [this, &range] {
        range.resetZoom();
        emit windowMoved();
    });
}

void PlotView::setSpan(double from, double to) {
    m_from = from;
    m_to = to;
}

void PlotView::setContent(const ChartContent& content, const QList<FaultBand>& faults, const QString& placeholder) {
    m_content = content;
    m_faults = mergeFaultBands(faults);
    m_placeholder = placeholder;
    viewport()->update();
}

void PlotView::setCursorTime(std::optional<double> second) {
    m_cursorTime = second;
    viewport()->update();
}

double PlotView::timeInSecondsAt(const QPoint& inViewport) const {
    const QRectF plot = chart()->plotArea();
    const double part = (inViewport.x() - plot.left()) / std::max(plot.width(), 1.0);
    return m_from + std::clamp(part, 0.0, 1.0) * (m_to - m_from);
}

double PlotView::xOf(double second) const {
    const QRectF plot = chart()->plotArea();
    return plot.left() + (second - m_from) / (m_to - m_from) * plot.width();
}

// --- Painting ------------------------------------------------------------------------------------------------------

void PlotView::drawBackground(QPainter* p, const QRectF& rect) {
    p->fillRect(rect, palette().window());
    const QRectF plot = chart()->plotArea();
    p->save();
    p->setClipRect(plot.adjusted(0, -StripHeight, 0, 0));
    paintFaults(*p, plot);
    p->restore();
}

/// Returns the height of the row of fault labels at the top of the plot.
double PlotView::faultLabelHeight() const {
    return 1.3 * QFontMetricsF(smallFont(font())).height();
}

void PlotView::paintFaults(QPainter& p, const QRectF& plot) const {
    const Theme theme = ui::themeOf(palette());
    QColor shade = theme.statusError;
    shade.setAlphaF(theme.isDark() ? 0.16F : 0.10F);
    p.setFont(smallFont(font()));
    for (const FaultInterval& interval : m_faults) {
        const double left = xOf(interval.begin);
        const QRectF where(left, plot.top(), std::max(xOf(interval.end) - left, 1.0), plot.height());
        p.fillRect(where, shade);
        for (const FaultBand& fault : interval.faults) {
            p.setPen(penOf(fault.kind, theme));
            p.drawLine(QPointF(xOf(fault.begin), plot.top()),
                       QPointF(std::max(xOf(fault.end), xOf(fault.begin) + 1), plot.top()));
        }
        const QRectF textRect = where.intersected(plot).adjusted(3, 2, -3, 0);
        const QString text = faultSummary(interval.faults);
        if (textRect.width() < p.fontMetrics().horizontalAdvance(text)) continue;
        p.setPen(theme.mutedText);
        p.drawText(textRect, Qt::AlignTop | Qt::AlignLeft, text);
    }
}

void PlotView::paintLanes(QPainter& p, const QRectF& plot) const {
    const Theme theme = ui::themeOf(palette());
    p.setFont(smallFont(font()));
    const double top = plot.top() + faultLabelHeight();  // Leave space for the fault labels.
    const double height = (plot.bottom() - top) / static_cast<double>(m_content.lanes.size());
    // If the lanes are shorter than a line of text, skip some labels so that they do not overlap.
    const auto every = static_cast<qsizetype>(std::ceil(p.fontMetrics().ascent() / height));
    for (qsizetype i = 0; i < m_content.lanes.size(); ++i) {
        const AvailabilityLane& lane = m_content.lanes[i];
        const QRectF row(plot.left(), top + static_cast<double>(i) * height, plot.width(), height);
        const double bar = std::min(height * 0.6, 22.0);
        for (const AvailabilityLane::Interval& interval : lane.intervals) {
            const double left = xOf(interval.from);
            const QRectF where(left, row.center().y() - bar / 2, std::max(xOf(interval.to) - left, 1.0), bar);
            paintServiceState(p, where, interval.service, theme);
        }
        if (i % every != 0) continue;
        p.setPen(theme.text);
        p.drawText(QRectF(0, row.top(), plot.left() - 6, height), Qt::AlignRight | Qt::AlignVCenter | Qt::TextDontClip,
                   lane.shortName);
    }
}

void PlotView::paintDrag(QPainter& p, const QRectF& plot) const {
    if (!m_pressedAt || std::abs(m_draggedTo - *m_pressedAt) < QApplication::startDragDistance()) return;
    QColor shade = ui::themeOf(palette()).accent;
    shade.setAlphaF(0.2F);
    const auto [left, right] = std::minmax(*m_pressedAt, m_draggedTo);
    p.fillRect(QRectF(left, plot.top(), right - left, plot.height()).intersected(plot), shade);
}

void PlotView::drawForeground(QPainter* p, const QRectF&) {
    const Theme theme = ui::themeOf(palette());
    const QRectF plot = chart()->plotArea();
    p->save();
    p->setRenderHint(QPainter::Antialiasing, false);
    if (!m_content.lanes.isEmpty()) paintLanes(*p, plot);
    QColor fine = theme.leaderNode;
    fine.setAlphaF(0.45F);
    p->setPen(QPen(fine, 1, Qt::DashLine));
    for (const double mark : m_content.electionTimes)
        p->drawLine(QPointF(xOf(mark), plot.top()), QPointF(xOf(mark), plot.bottom()));
    if (m_cursorTime && *m_cursorTime >= m_from && *m_cursorTime <= m_to) {
        const double x = xOf(*m_cursorTime);
        p->setPen(QPen(theme.accent, 2));
        p->drawLine(QPointF(x, plot.top()), QPointF(x, plot.bottom()));
        p->setBrush(theme.accent);
        p->drawPolygon(QPolygonF({{x - 5, plot.top() - 4}, {x + 5, plot.top() - 4}, {x, plot.top() + 4}}));
        p->setBrush(Qt::NoBrush);
    }
    if (m_content.isEmpty) {
        const QRectF textRect = plot.adjusted(8, faultLabelHeight(), -8, -2);
        const int wrapped = Qt::AlignCenter | Qt::TextWordWrap;
        const bool fits = p->boundingRect(textRect, wrapped, m_placeholder).height() <= textRect.height();
        const int flags = fits ? wrapped : Qt::AlignCenter;
        const QString text = fits ? m_placeholder : ui::elideWords(m_placeholder, p->font(), textRect.width());
        p->fillRect(p->boundingRect(textRect, flags, text).adjusted(-4, 0, 4, 0), palette().window());
        p->setPen(theme.mutedText);
        p->drawText(textRect, flags, text);
    }
    paintDrag(*p, plot);
    if (hasFocus()) {
        p->setPen(QPen(theme.accent, 1));
        p->drawRect(plot);
    }
    p->restore();
}

// --- Mouse and keys ------------------------------------------------------------------------------------------------

void PlotView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return event->ignore();
    m_pressedAt = event->pos().x();
    m_draggedTo = *m_pressedAt;
}

void PlotView::mouseMoveEvent(QMouseEvent* event) {
    if (!m_pressedAt) return;
    m_draggedTo = event->pos().x();
    viewport()->update();
}

void PlotView::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || !m_pressedAt) return event->ignore();
    const int pressed = *m_pressedAt;
    m_pressedAt.reset();
    viewport()->update();
    if (std::abs(event->pos().x() - pressed) < QApplication::startDragDistance()) {
        emit timeClicked(timeInSecondsAt(event->pos()));
    } else {
        emit rangeSelected(timeInSecondsAt({pressed, 0}), timeInSecondsAt(event->pos()));
    }
}

void PlotView::wheelEvent(QWheelEvent* event) {
    const QPoint delta = event->angleDelta();
    const bool sideways = event->modifiers().testFlag(Qt::ShiftModifier) || std::abs(delta.x()) > std::abs(delta.y());
    const double notches = (delta.x() != 0 && sideways ? delta.x() : delta.y()) / 120.0;
    if (sideways) {
        emit panRequested(-notches * PanStep);
    } else {
        emit zoomRequested(std::pow(ZoomStep, notches), timeInSecondsAt(event->position().toPoint()));
    }
    event->accept();
}

void PlotView::keyPressEvent(QKeyEvent* event) {
    const double middle = (m_from + m_to) / 2;
    switch (event->key()) {
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            return emit zoomRequested(ZoomStep, middle);
        case Qt::Key_Minus:
            return emit zoomRequested(1 / ZoomStep, middle);
        case Qt::Key_Left:
            return emit panRequested(-PanStep);
        case Qt::Key_Right:
            return emit panRequested(PanStep);
        case Qt::Key_0:
            return emit zoomResetRequested();
        default:
            // Do not pass keys to the base class, which would scroll the view.
            event->ignore();
    }
}

QString PlotView::toolTipAtTime(double second) const {
    QStringList lines{tr("At %1 s").arg(QLocale::c().toString(second, 'f', 2))};
    for (const AvailabilityLane& lane : m_content.lanes) {
        for (const AvailabilityLane::Interval& interval : lane.intervals) {
            if (second < interval.from || second >= interval.to) continue;
            lines << tr("%1: %2").arg(lane.name, ChartText::serviceLabel(interval.service));
        }
    }
    for (const Curve& curve : m_content.curves) {
        const auto at = std::ranges::lower_bound(curve.points, second, {}, &QPointF::x);
        if (at == curve.points.end()) continue;
        const QString value = QLocale::c().toString(at->y(), 'g', 4);
        lines << (curve.name.isEmpty() ? value : tr("%1: %2").arg(curve.name, value));
    }
    for (const FaultInterval& interval : m_faults) {
        for (const FaultBand& fault : interval.faults) {
            if (second >= fault.begin && second < fault.end) lines << ChartText::faultBandLabel(fault);
        }
    }
    return lines.join(u'\n');
}

bool PlotView::viewportEvent(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QChartView::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), toolTipAtTime(timeInSecondsAt(help->pos())), this);
    return true;
}

}  // namespace qs::views

#include "moc_plot_view.cpp"
