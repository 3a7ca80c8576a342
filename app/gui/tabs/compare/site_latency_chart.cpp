#include "app/gui/tabs/compare/site_latency_chart.h"

#include <QBarCategoryAxis>
#include <QBarSeries>
#include <QBarSet>
#include <QGraphicsLayout>
#include <QValueAxis>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/compare/deployment_edits.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/charts/axis_scale.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal BarGroupWidth = 0.84;  ///< The share of a site's width that its bars take.
constexpr int LatencyAxisSteps = 4;
constexpr qreal BarLabelHeadroom = 1.2;  ///< Keeps the label of the highest bar inside the chart.

}  // namespace

SiteLatencyChart::SiteLatencyChart(QWidget* parent)
    : QChartView(new QChart, parent),
      m_series(new QBarSeries),
      m_siteAxis(new QBarCategoryAxis),
      m_timeAxis(new QValueAxis) {
    setObjectName(u"siteLatencyChart"_s);
    setRenderHint(QPainter::Antialiasing);
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setViewportUpdateMode(FullViewportUpdate);

    chart()->legend()->hide();
    chart()->setMargins({});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->setBackgroundVisible(false);
    chart()->addSeries(m_series);
    chart()->addAxis(m_siteAxis, Qt::AlignBottom);
    chart()->addAxis(m_timeAxis, Qt::AlignLeft);

    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        m_siteAxis->append(siteTitle(site));
    m_siteAxis->setGridLineVisible(false);
    m_timeAxis->setTickCount(LatencyAxisSteps + 1);
    m_timeAxis->setLabelFormat(u"%d"_s);

    m_series->setBarWidth(BarGroupWidth);
    m_series->attachAxis(m_siteAxis);
    m_series->attachAxis(m_timeAxis);
    ui::onStyleChange(this, [this] { applyStyle(); });
}

QString SiteLatencyChart::titleOf(compare::Service service) {
    if (service == &compare::SiteService::writeLatency) return tr("Write latency in ms, by the client's site");
    return tr("Read latency in ms, by the client's site");
}

void SiteLatencyChart::showResults(std::span<const compare::DeploymentResult> results, compare::Service service) {
    m_series->clear();
    m_labels.clear();
    QStringList description;
    double highestMs = 0;

    for (std::size_t i = 0; i < results.size(); ++i) {
        const QString letter = toQString(compare::deploymentLetter(i));
        const compare::OutageResult* healthy = results[i].find({});
        const double offset =
            BarGroupWidth * ((static_cast<double>(i) + 0.5) / static_cast<double>(results.size()) - 0.5);
        auto* bars = new QBarSet(letter);

        for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
            const std::optional<VirtualTime> latency = healthy ? healthy->sites[site].*service : std::nullopt;
            const double timeMs = 1000 * views::inSeconds(latency.value_or(VirtualTime()));
            bars->append(timeMs);
            if (!latency) continue;

            const QString value = QString::number(qRound(timeMs));
            m_labels.push_back({QPointF(static_cast<double>(site) + offset, timeMs), letter, value});
            description << u"%1, %2: %3"_s.arg(letter, siteTitle(site), value);
            highestMs = std::max(highestMs, timeMs);
        }
        m_series->append(bars);
    }

    m_timeAxis->setRange(0,
                         LatencyAxisSteps * views::roundUpAxisValue(BarLabelHeadroom * highestMs / LatencyAxisSteps));
    setAccessibleName(titleOf(service));
    setAccessibleDescription(description.join(u'\n'));
    applyStyle();
}

void SiteLatencyChart::applyStyle() {
    const Theme theme = ui::themeOf(palette());
    setBackgroundBrush(theme.surface);
    for (QAbstractAxis* axis : chart()->axes()) {
        axis->setLabelsFont(ui::uiFont(ui::FontSize::Small));
        axis->setGridLineColor(theme.gridLine);
        axis->setLineVisible(false);
        axis->setTruncateLabels(false);
    }
    m_siteAxis->setLabelsBrush(theme.text);
    m_timeAxis->setLabelsBrush(theme.mutedText);

    const QList<QBarSet*> sets = m_series->barSets();
    for (QBarSet* bars : sets) {
        bars->setBrush(bars == sets.first() ? theme.followerNode : theme.accent);
        bars->setPen(Qt::NoPen);
    }
    viewport()->update();
}

/// Draws the labels of the bars. Those of Qt Charts cannot name their set, and would also mark the missing values.
void SiteLatencyChart::drawForeground(QPainter* p, const QRectF&) {
    const QFont font = ui::uiFont(ui::FontSize::Small);
    const QFontMetricsF metrics(font);
    const qreal barWidth =
        BarGroupWidth * chart()->plotArea().width() / m_siteAxis->count() / std::max(1, m_series->count());

    for (const BarLabel& label : m_labels) {
        QString text = u"%1: %2"_s.arg(label.letter, label.value);
        if (metrics.horizontalAdvance(text) > barWidth) text = label.letter + u'\n' + label.value;

        const QPointF top = chart()->mapToPosition(label.position, m_series);
        const QSizeF size = metrics.size(0, text);
        const QRectF box(top - QPointF(size.width() / 2, size.height() + 2), size);
        ui::drawText(*p, font, ui::themeOf(palette()).text, box, Qt::AlignCenter | Qt::TextDontClip, text);
    }
}

}  // namespace qs::tabs

#include "moc_site_latency_chart.cpp"
