#include "app/gui/tabs/compare/compare_timeline.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/compare/compare_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/widgets/tooltip_refresh.h"

namespace qs::tabs {

namespace {

constexpr int MinNameColumnWidth = 76;
constexpr int NamesGap = 8;
constexpr int RightMargin = 20;
constexpr int LineGap = 4;

}  // namespace

CompareTimeline::CompareTimeline(QWidget* parent) : TimeStrip(parent) {
    setObjectName(QStringLiteral("compareBand"));
    setAccessibleName(tr("Comparison timeline"));
}

void CompareTimeline::showComparison(const ComparisonStatePtr& state) {
    m_state = state;
    update();
    ui::refreshToolTip(*this);
}

int CompareTimeline::rowHeight() const {
    return height() / static_cast<int>(m_state->systems.size() + 1);
}

int CompareTimeline::nameColumnWidth() const {
    const QFontMetrics metrics(ui::boldFont(ui::FontSize::Small));
    int out = ui::scaled(MinNameColumnWidth);
    for (const SystemState& system : m_state->systems)
        out = std::max(out, metrics.horizontalAdvance(systemName(system.plan)) + ui::scaled(NamesGap));
    return out;
}

views::TimeAxis CompareTimeline::axis() const {
    return {.from = {},
            .to = views::axisSpanFor(m_state->liveTime),
            .left = qreal(nameColumnWidth()),
            .right = qreal(width() - ui::scaled(RightMargin))};
}

std::vector<CompareTimeline::Bar> CompareTimeline::barsForRow(int row, const Theme& theme) const {
    std::vector<Bar> out;
    if (row == 0) {
        for (const FaultPeriod& fault : m_state->faultHistory) {
            const VirtualTime until = std::min(fault.endTime, m_state->liveTime);
            const QString text = tr("%1, %2", "fault, duration")
                                     .arg(fault.text, durationText(until - fault.startTime, SmallestUnit::Second));
            out.push_back({fault.startTime, until, text, fault.text, {theme.statusError, theme.errorTint, true}});
        }
        return out;
    }

    const SystemState& system = m_state->systems[static_cast<std::size_t>(row) - 1];
    const auto servers = static_cast<int>(system.scene.nodes.size());
    for (const AvailabilitySpan& span : system.availabilityHistory) {
        const bool isBad = !span.unavailableServers.empty() || span.stoppedServers.size() == servers;
        const bool isGood = !isBad && span.readOnlyServers.empty();

        ui::BarStyle style{theme.statusWarning, theme.warningTint, true};
        if (isGood) style = {theme.statusOk, theme.okTint, false};
        if (isBad) style = {theme.statusError, theme.errorTint, true};

        out.push_back({span.startTime, span.endTime, availabilityText(span, servers),
                       shortAvailabilityText(span, servers), style});
    }

    if (!out.empty() && out.back().endTime < m_state->now)
        out.push_back(
            {out.back().endTime, m_state->now, tr("responses pending"), {}, {theme.border, theme.surface, true}});
    return out;
}

void CompareTimeline::paintEvent(QPaintEvent*) {
    if (!m_state) return;

    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = ui::themeOf(palette());

    const auto rowCount = static_cast<int>(m_state->systems.size()) + 1;
    for (int row = 0; row < rowCount; ++row) {
        const std::size_t system = static_cast<std::size_t>(std::max(row, 1)) - 1;
        const int top = row * rowHeight();
        ui::drawText(p, ui::uiFont(ui::FontSize::Small, row > 0), row == 0 ? theme.mutedText : theme.text,
                     QRect(0, top, nameColumnWidth() - ui::scaled(NamesGap), rowHeight()), Qt::AlignVCenter,
                     row == 0 ? tr("Faults") : systemName(m_state->systems[system].plan));

        p.setFont(ui::uiFont(ui::FontSize::Small));
        for (const Bar& bar : barsForRow(row, theme)) {
            const double left = axis().pixelOf(bar.startTime);
            const QRectF box = ui::paintBar(
                p, {left, top + LineGap / 2.0, axis().pixelOf(bar.endTime) - left, qreal(rowHeight() - LineGap)},
                bar.style);
            ui::paintBarLabel(p, {bar.text, bar.shortText}, {box.adjusted(ui::scaled(7), 0, -3, 0)});
        }
    }

    const double now = axis().pixelOf(m_state->now);
    p.setPen(QPen(theme.accent, 2));
    p.drawLine(QPointF(now, 0), QPointF(now, height()));
}

void CompareTimeline::seek(double x) {
    if (!m_state) return;

    emit seekRequested(std::max(VirtualTime{}, axis().timeAt(x)));
}

QString CompareTimeline::toolTipAt(QPointF point) const {
    if (!m_state) return {};

    const int row = std::min(point.toPoint().y() / rowHeight(), static_cast<int>(m_state->systems.size()));
    QString tip;
    for (const Bar& bar : barsForRow(row, ui::themeOf(palette())))
        if (axis().pixelOf(bar.startTime) <= point.x() && point.x() <= axis().pixelOf(bar.endTime))
            tip = tr("%1, from %2 to %3").arg(bar.text, toQString(bar.startTime), toQString(bar.endTime));
    return tip;
}

}  // namespace qs::tabs

#include "moc_compare_timeline.cpp"
