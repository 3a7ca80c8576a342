#include "app/workspaces/compare/compare_band.h"

#include <QPainter>
#include <algorithm>
#include <cmath>

#include "app/model/store/text.h"
#include "app/ui/style/type.h"
#include "app/ui/widgets/open_tip.h"
#include "app/views/topology/scene_text.h"
#include "app/workspaces/compare/compare_text.h"

namespace qs::app {

namespace {

constexpr int NamesWidth = 76;  ///< at least
constexpr int NamesGap = 8;
constexpr int RightMargin = 20;
constexpr int LineGap = 4;
constexpr VirtualTime MinSpan = VirtualTime::ofMs(30'000);  ///< time for which the band has room at first

}  // namespace

CompareBand::CompareBand(QWidget* parent) : TimeStrip(parent) {
    setObjectName(QStringLiteral("compareBand"));
    setAccessibleName(tr("Comparison timeline"));
}

void CompareBand::showComparison(const ComparisonStatePtr& state) {
    m_state = state;
    update();
    renewTip(*this);
}

int CompareBand::lineHeight() const {
    return height() / static_cast<int>(m_state->systems.size() + 1);
}

int CompareBand::namesWidth() const {
    const QFontMetrics metrics(typeFont(Type::Small, true));
    int out = scaled(NamesWidth);
    for (const ComparedSystem& system : m_state->systems)
        out = std::max(out, metrics.horizontalAdvance(systemName(system.plan)) + scaled(NamesGap));
    return out;
}

double CompareBand::pixelOf(VirtualTime time) const {
    const double room = width() - namesWidth() - scaled(RightMargin);
    const VirtualTime span = std::max(m_state->newest, MinSpan);
    return namesWidth() + room * static_cast<double>(time.us) / static_cast<double>(span.us);
}

std::vector<CompareBand::Bar> CompareBand::barsOf(int line, const Theme& theme) const {
    std::vector<Bar> out;
    if (line == 0) {
        for (const ComparedFault& fault : m_state->story) {
            const VirtualTime until = std::min(fault.until, m_state->newest);
            const QString text = tr("%1, %2", "fault, duration").arg(fault.text, SceneText::age(until - fault.from));
            out.push_back({fault.from, until, text, fault.text, {theme.bad, theme.badSoft, true}});
        }
        return out;
    }
    const ComparedSystem& system = m_state->systems[static_cast<std::size_t>(line) - 1];
    const auto servers = static_cast<int>(system.scene.nodes.size());
    for (const AvailabilitySpan& span : system.availability) {
        const bool isBad = !span.silent.empty() || span.stopped.size() == servers;
        const bool isGood = !isBad && span.readsOnly.empty();
        const QColor color = isGood ? theme.good : isBad ? theme.bad : theme.looking;
        const QColor fill = isGood ? theme.goodSoft : isBad ? theme.badSoft : theme.lookingSoft;
        out.push_back({span.from,
                       span.until,
                       availabilityText(span, servers),
                       shortAvailabilityText(span, servers),
                       {color, fill, !isGood}});
    }
    if (!out.empty() && out.back().until < m_state->now)
        out.push_back(
            {out.back().until, m_state->now, tr("responses pending"), {}, {theme.border, theme.surface, true}});
    return out;
}

void CompareBand::paintEvent(QPaintEvent*) {
    if (!m_state) return;
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = themeOf(palette());
    const auto lines = static_cast<int>(m_state->systems.size()) + 1;
    for (int line = 0; line < lines; ++line) {
        p.setPen(line == 0 ? theme.muted : theme.text);
        const std::size_t system = static_cast<std::size_t>(std::max(line, 1)) - 1;
        const int top = line * lineHeight();
        p.setFont(typeFont(Type::Small, line > 0));
        p.drawText(QRect(0, top, namesWidth() - scaled(NamesGap), lineHeight()), Qt::AlignVCenter,
                   line == 0 ? tr("Faults") : systemName(m_state->systems[system].plan));
        p.setFont(typeFont(Type::Small));
        for (const Bar& bar : barsOf(line, theme)) {
            const double left = pixelOf(bar.from);
            const QRectF box = paintBar(
                p, {left, top + LineGap / 2.0, pixelOf(bar.until) - left, qreal(lineHeight() - LineGap)}, bar.style);
            paintBarLabel(p, {bar.text, bar.brief}, {box.adjusted(scaled(7), 0, -3, 0)});
        }
    }
    const double now = pixelOf(m_state->now);
    p.setPen(QPen(theme.accent, 2));
    p.drawLine(QPointF(now, 0), QPointF(now, height()));
}

void CompareBand::seek(double x) {
    if (!m_state) return;
    const double left = pixelOf({});
    const double second = pixelOf(VirtualTime::ofMs(1000)) - left;
    emit seekRequested(VirtualTime{std::max<std::int64_t>(0, std::llround((x - left) / second * 1e6))});
}

QString CompareBand::toolTipAt(QPointF point) const {
    if (!m_state) return {};
    const int line = std::min(point.toPoint().y() / lineHeight(), static_cast<int>(m_state->systems.size()));
    QString tip;
    for (const Bar& bar : barsOf(line, themeOf(palette())))
        if (pixelOf(bar.from) <= point.x() && point.x() <= pixelOf(bar.until))
            tip = tr("%1, from %2 to %3").arg(bar.text, spelt(bar.from), spelt(bar.until));
    return tip;
}

}  // namespace qs::app

#include "moc_compare_band.cpp"
