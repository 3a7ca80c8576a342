#include "app/gui/tabs/debug/incidents/role_lanes.h"

#include "app/common/strings/to_qstring.h"
#include "engine/analysis/incidents/fault_history.h"

namespace qs::tabs {

namespace {

/// Returns at most about eight round times in the period.
std::vector<VirtualTime> roundTimesIn(analysis::Period period, const analysis::WallClock& clock) {
    constexpr std::int64_t MaxTicks = 8;
    constexpr std::int64_t DayMs = 86'400'000;
    std::int64_t stepMs = DayMs * (1 + period.length().ms() / DayMs / MaxTicks);
    for (const std::int64_t seconds : {21'600, 3600, 900, 300, 60, 15, 5, 2, 1})
        if (period.length().ms() / (1000 * seconds) <= MaxTicks) stepMs = 1000 * seconds;

    std::vector<VirtualTime> out;
    const VirtualTime first = period.start + VirtualTime::ofMs(stepMs - clock.toUnixMs(period.start) % stepMs);
    for (VirtualTime time = VirtualTime::ofMs(first.ms()); time <= period.end; time = time + VirtualTime::ofMs(stepMs))
        out.push_back(time);
    return out;
}

}  // namespace

qreal RoleLanes::positionIn(analysis::Period period, VirtualTime time) {
    return static_cast<qreal>((std::clamp(time, period.start, period.end) - period.start).us) /
           static_cast<qreal>(std::max<std::int64_t>(period.length().us, 1));
}

QList<ui::LaneContent::Label> RoleLanes::ticksOf(analysis::Period period, const analysis::WallClock& clock) {
    const bool showsDates = period.length() > VirtualTime::ofMs(86'400'000) || !clock.isReal();
    QList<ui::LaneContent::Label> out;
    for (const VirtualTime time : roundTimesIn(period, clock)) {
        const QString text = model::HistoryText::time(time, clock);
        out << ui::LaneContent::Label{positionIn(period, time), showsDates ? text : text.section(u' ', -1)};
    }
    return out;
}

ui::LaneContent::Bar RoleLanes::barOf(const analysis::HeldRole& heldRole) {
    switch (heldRole.role) {
        case trace::Role::Leading:
            return {.label = tr("Leader"), .color = &Theme::leaderNode, .fill = &Theme::leaderTint};
        case trace::Role::Following:
            return {.label = heldRole.leader ? tr("Follower of %1").arg(toQString(heldRole.leader)) : tr("Follower"),
                    .color = &Theme::followerNode,
                    .fill = &Theme::followerTint};
        case trace::Role::Observing:
            return {.label = tr("Observer"), .color = &Theme::observerNode, .fill = &Theme::followerTint};
        default:
            return {.label = tr("Not serving"), .color = &Theme::lookingNode, .fill = &Theme::lookingTint};
    }
}

QString RoleLanes::labelOf(const analysis::Cause& cause) {
    using enum analysis::CauseKind;
    if (isOnLink(cause)) return tr("link to server %1").arg(toQString(cause.peer));
    if (cause.kind == PeerUnreachable) return tr("unreachable");
    if (isExit(cause)) return cause.error.empty() ? tr("down") : tr("failed");
    if (cause.kind == Stalled) return tr("no response");
    return cause.kind == SlowDisk ? tr("slow disk") : QString();
}

ui::LaneContent RoleLanes::of(const HistorySummary& history, analysis::Period period,
                              const std::vector<analysis::Cause>& causes,
                              const std::vector<analysis::Citation>& citations) {
    constexpr qsizetype MaxBars = 500;
    const auto positionOf = std::bind_front(positionIn, period);

    std::map<NodeId, ui::LaneContent::Lane> lanes;
    for (const analysis::Symptom& symptom : history.heldRoles) {
        if (!period.overlaps(symptom)) continue;

        ui::LaneContent::Bar bar = barOf(*symptom.as<analysis::HeldRole>());
        bar.from = positionOf(symptom.start);
        bar.to = positionOf(symptom.end);
        lanes[symptom.node].bars << bar;
        if (lanes[symptom.node].bars.size() > MaxBars) return {};
    }
    if (lanes.empty()) return {};

    for (auto cause = causes.rbegin(); cause != causes.rend(); ++cause)
        if (cause->node && !labelOf(*cause).isEmpty())
            lanes[cause->node].faults << ui::LaneContent::Bar{positionOf(cause->start), positionOf(cause->end),
                                                              labelOf(*cause), &Theme::statusError};
    for (std::size_t i = 0; i < citations.size(); ++i)
        if (period.overlaps(analysis::Period{citations[i].at, citations[i].at}))
            lanes[citations[i].server].markers
                << ui::LaneContent::Label{positionOf(citations[i].at), QString::number(i + 1)};

    ui::LaneContent out;
    for (auto& [server, lane] : lanes) {
        lane.title = tr("Server %1").arg(toQString(server));
        out.lanes << lane;
    }

    out.ticks = ticksOf(period, history.run.clock);
    return out;
}

}  // namespace qs::tabs
