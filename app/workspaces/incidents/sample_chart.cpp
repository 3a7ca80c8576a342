#include "app/workspaces/incidents/sample_chart.h"

#include <QCategoryAxis>
#include <QChartView>
#include <QGraphicsLayout>
#include <QLineSeries>
#include <QScatterSeries>

#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/painting.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/wrapped_label.h"
#include "app/views/history/charts/axis_scale.h"
#include "app/views/history/charts/chart_style.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

constexpr int MinPlotHeight = 150;
constexpr int MaxPlotHeight = 260;
constexpr double ShortestPlottedMs = 0.1;
/// Each stretch needs a series of its own, which is expensive. A curve with more stretches is drawn as dots.
constexpr qsizetype MaxLineStretches = 8;

void clearLabels(QCategoryAxis& axis) {
    for (const QString& label : axis.categoriesLabels())
        axis.remove(label);
}

/// Returns the lowest and the highest value. Without any, returns 1 for both.
std::pair<double, double> valueRangeOf(const QList<SampleCurve>& curves) {
    std::optional<std::pair<double, double>> out;
    for (const SampleCurve& curve : curves)
        for (const QList<QPointF>& stretch : curve.stretches)
            for (const QPointF& point : stretch) {
                const auto [lowest, highest] = out.value_or(std::pair(point.y(), point.y()));
                out = {std::min(lowest, point.y()), std::max(highest, point.y())};
            }
    return out.value_or(std::pair(1.0, 1.0));
}

}  // namespace

/// Shades the incident and the gaps behind the curves.
class SampleChart::Plot : public QChartView {
public:
    explicit Plot(SampleChart& owner) : QChartView(owner.m_chart, &owner), m_content(owner.m_content) {
        setRenderHint(QPainter::Antialiasing);
        setFrameShape(QFrame::NoFrame);
        setFocusPolicy(Qt::NoFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    }

    QSize sizeHint() const override { return minimumSize(); }

protected:
    void drawBackground(QPainter* painter, const QRectF& rect) override {
        const Theme theme = ui::themeOf(palette());
        painter->fillRect(rect, theme.surface);
        if (!m_content) return;

        if (m_content->incident) painter->fillRect(areaOf(*m_content->incident), theme.warningTint);
        for (const Period& gap : m_content->gaps)
            painter->fillRect(areaOf(gap), QBrush(theme.mutedText, Qt::BDiagPattern));
    }

    void drawForeground(QPainter* painter, const QRectF&) override {
        if (!m_content || !m_content->curves.isEmpty()) return;

        ui::drawText(*painter, ui::uiFont(ui::FontSize::Small), ui::themeOf(palette()).mutedText, chart()->plotArea(),
                     Qt::AlignCenter | Qt::TextWordWrap, m_content->placeholder());
    }

    void wheelEvent(QWheelEvent* event) override { event->ignore(); }  // The page scrolls.

private:
    QRectF areaOf(const Period& part) const {
        const QRectF plot = chart()->plotArea();
        const Period& whole = m_content->period;
        const auto xOf = [&](VirtualTime time) {
            const VirtualTime offset = std::clamp(time, whole.from, whole.to) - whole.from;
            return plot.left() + plot.width() * views::inSeconds(offset) / views::inSeconds(whole.to - whole.from);
        };
        return {xOf(part.from), plot.top(), std::max(xOf(part.to) - xOf(part.from), 2.0), plot.height()};
    }

    const std::optional<SampleCurves>& m_content;
};

SampleChart::SampleChart(QWidget* parent)
    : QWidget(parent),
      m_title(new ui::Label(this)),
      m_legend(new ui::WrappedLabel(this)),
      m_chart(new QChart),
      m_timeAxis(new QCategoryAxis(m_chart)),
      m_valueAxis(new QCategoryAxis(m_chart)),
      m_plot(new Plot(*this)) {
    setObjectName(u"sampleChart"_s);
    m_legend->setTextFormat(Qt::RichText);
    m_legend->setAlignment(Qt::AlignRight | Qt::AlignVCenter);

    m_chart->legend()->hide();
    m_chart->setMargins({0, 0, 0, 0});
    m_chart->layout()->setContentsMargins(0, 0, 0, 0);
    m_chart->setBackgroundVisible(false);
    m_chart->addAxis(m_timeAxis, Qt::AlignBottom);
    m_chart->addAxis(m_valueAxis, Qt::AlignLeft);
    for (QCategoryAxis* axis : {m_timeAxis, m_valueAxis}) {
        axis->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
        axis->setTruncateLabels(false);
        axis->setLineVisible(false);
    }
    m_timeAxis->setGridLineVisible(false);

    ui::vbox(this, ui::NoMargins, {ui::hbox({m_title, {m_legend, 1}}), {m_plot, 1}, ui::Spacer{}})->setSpacing(2);
    applyStyle();
}

void SampleChart::setCurves(const SampleCurves& curves, const analysis::WallClock& clock) {
    if (m_content == curves) return;

    m_content = curves;
    m_clock = clock;
    redraw();
}

void SampleChart::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() != QEvent::PaletteChange && event->type() != QEvent::FontChange) return;

    applyStyle();
    if (m_content) redraw();
}

void SampleChart::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (m_content) labelTimeAxis();
}

void SampleChart::applyStyle() {
    m_title->setFont(ui::uiFont(ui::FontSize::Body, true));
    m_legend->setFont(ui::uiFont(ui::FontSize::Small));
    m_plot->setMinimumHeight(ui::scaled(MinPlotHeight));
    m_plot->setMaximumHeight(ui::scaled(MaxPlotHeight));

    const Theme theme = ui::themeOf(palette());
    for (QCategoryAxis* axis : {m_timeAxis, m_valueAxis}) {
        axis->setLabelsBrush(theme.mutedText);
        axis->setGridLineColor(theme.gridLine);
        axis->setLabelsFont(ui::uiFont(ui::FontSize::Small));
    }
}

void SampleChart::redraw() {
    m_chart->removeAllSeries();
    for (const SampleCurve& curve : std::as_const(m_content->curves))
        addSeries(curve);
    labelValueAxis();
    labelTimeAxis();

    m_title->setText(m_content->title());
    m_legend->setWrappedText(legend());
    m_plot->setAccessibleName(m_content->title());
    m_plot->viewport()->update();
}

QPen SampleChart::penOf(const SampleCurve& curve) const {
    const Theme theme = ui::themeOf(palette());
    if (m_content->metric == Metric::Latency)
        return views::penOf({views::CurveStyle::Kind::Request, curve.variant}, theme);
    if (m_content->metric != Metric::Fsync) return {theme.accent, 1.6};

    // The curves of healthy servers cover each other.
    static constexpr std::array Dashes{Qt::DotLine, Qt::SolidLine, Qt::DashLine};
    QPen pen = views::penOf({views::CurveStyle::Kind::Node, curve.variant}, theme);
    pen.setStyle(Dashes.at(static_cast<std::size_t>(curve.variant) % Dashes.size()));
    return pen;
}

double SampleChart::positionOf(double value) const {
    return m_content->hasDurations() ? std::log10(std::max(value, ShortestPlottedMs)) : value;
}

void SampleChart::addSeries(const SampleCurve& curve) {
    const QPen pen = penOf(curve);
    const auto attach = [this](QXYSeries* series, QList<QPointF> points) {
        for (QPointF& point : points)
            point.setY(positionOf(point.y()));
        series->replace(points);
        m_chart->addSeries(series);
        series->attachAxis(m_timeAxis);
        series->attachAxis(m_valueAxis);
    };

    QList<QPointF> dots;
    for (const QList<QPointF>& stretch : curve.stretches) {
        if (stretch.size() == 1 || curve.stretches.size() > MaxLineStretches) {
            dots += stretch;
            continue;
        }
        auto* line = new QLineSeries;
        line->setPen(pen);
        attach(line, stretch);
    }
    if (dots.isEmpty()) return;

    static constexpr std::array Shapes{QScatterSeries::MarkerShapeCircle, QScatterSeries::MarkerShapeRectangle,
                                       QScatterSeries::MarkerShapeTriangle};
    auto* scatter = new QScatterSeries;
    scatter->setMarkerShape(Shapes.at(static_cast<std::size_t>(curve.variant) % Shapes.size()));
    scatter->setMarkerSize(ui::scaled(5));
    scatter->setPen(QPen(pen.color()));
    scatter->setBrush(pen.color());
    attach(scatter, dots);
}

void SampleChart::labelValueAxis() {
    const auto [lowest, highest] = valueRangeOf(m_content->curves);
    double bottom = 0;
    double step = views::roundUpAxisValue(highest / 2);
    double top = 2 * step;
    if (m_content->hasDurations()) {
        constexpr double MaxSteps = 5;
        bottom = std::floor(positionOf(lowest));
        top = std::max({bottom + 1, std::floor(positionOf(highest)), positionOf(highest)});
        step = std::ceil((top - bottom) / MaxSteps);
    }

    const auto labelOf = [this](double position) {
        if (!m_content->hasDurations()) return QString::number(qRound64(position));
        return position < 3 ? tr("%1 ms").arg(std::pow(10, position)) : tr("%1 s").arg(std::pow(10, position - 3));
    };

    // The margin keeps a curve on the first or last grid line from being clipped.
    const double margin = (top - bottom) / 16;
    clearLabels(*m_valueAxis);
    m_valueAxis->setRange(bottom - margin, top + margin);
    m_valueAxis->setStartValue(bottom - 2 * margin);
    for (int i = 0; bottom + i * step <= top && !m_content->curves.isEmpty(); ++i)
        m_valueAxis->append(labelOf(bottom + i * step), bottom + i * step);

    const QString peak = m_content->hasDurations() ? model::durationText(views::fromSeconds(highest / 1000))
                                                   : QString::number(qRound64(highest));
    m_plot->setAccessibleDescription(m_content->curves.isEmpty() ? m_content->placeholder()
                                                                 : tr("The highest value is %1.").arg(peak));
}

void SampleChart::labelTimeAxis() {
    const Period& period = m_content->period;
    const double from = views::inSeconds(period.from);
    const double to = views::inSeconds(period.to);
    const auto labelOf = [this](double seconds) {
        if (!m_clock.isReal()) return tr("%1 s").arg(qRound64(seconds));
        return diagnostics::HistoryText::time(views::fromSeconds(seconds), m_clock);
    };

    const int textWidth = QFontMetrics(m_timeAxis->labelsFont()).horizontalAdvance(labelOf(from));
    const int labelWidth = textWidth + ui::scaled(56);
    const double step = std::max(1.0, views::timeTickInterval(to - from, std::max(2, width() / labelWidth)));
    // The labels are at round clock times.
    const double clockFrom = static_cast<double>(m_clock.toUnixMs(period.from)) / 1000;
    const double first = from + std::ceil(clockFrom / step) * step - clockFrom + 0.001;

    // A label is centered on its time, and would be clipped at the right edge.
    const double last = to - (to - from) * textWidth / std::max(width(), textWidth) * 2 / 3;

    clearLabels(*m_timeAxis);
    m_timeAxis->setRange(from, to);
    m_timeAxis->setStartValue(from - step);
    for (int i = 0; first + i * step <= last; ++i)
        m_timeAxis->append(labelOf(first + i * step), first + i * step);

    m_chart->layout()->activate();  // Otherwise, the next frame would have no labels.
}

QString SampleChart::legend() const {
    const Theme theme = ui::themeOf(palette());
    const auto entry = [](const QColor& color, const QString& symbol, const QString& name) {
        return u"<nobr><span style='color:%1'>%2</span> %3</nobr>"_s.arg(color.name(), symbol, name.toHtmlEscaped());
    };

    QStringList entries;
    for (const SampleCurve& curve : m_content->curves)
        if (!curve.name.isEmpty())
            entries << entry(penOf(curve).color(), views::legendSymbolOf(penOf(curve)), curve.name);
    if (m_content->incident) entries << entry(theme.warningTint, u"█"_s, tr("Incident"));
    if (!m_content->gaps.isEmpty()) entries << entry(theme.mutedText, u"▨"_s, tr("Records missing"));
    return entries.join(u"&nbsp;&nbsp; "_s);
}

}  // namespace qs::workspaces
