#include "app/gui/tabs/debug/programs/program_lanes.h"

#include <algorithm>
#include <ranges>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/debug/incidents/role_lanes.h"
#include "app/model/clients/common_parent.h"
#include "app/model/diagnostics/history_text.h"
#include "app/model/recipes/lost_lock.h"
#include "engine/analysis/incidents/holder_monitor.h"
#include "engine/base/containers.h"

namespace qs::tabs {

using analysis::Claim;
using analysis::Holding;
using analysis::TracedSession;

namespace {

constexpr std::size_t MaxSessionRows = 2;
constexpr std::size_t MaxClaimRows = 2;
/// A busy lock changes hands more often than a lane has pixels.
constexpr std::size_t MaxClaims = 200;

bool isLock(const Claim* claim) {
    return analysis::roleOf(*claim) != Holding::Role::Registration;
}

}  // namespace

ProgramLanes::ProgramLanes(const model::Run& run, analysis::Period period, std::string parent)
    : m_run(run), m_period(period), m_parent(std::move(parent)), m_end(run.index.liveState().now()) {}

ui::LaneContent ProgramLanes::frame() const {
    const model::TraceIndex& index = m_run.index;
    ui::LaneContent out{.ticks = RoleLanes::ticksOf(m_period, analysis::WallClock(index.extent().startUnixMs))};
    if (!index.isLive()) out.cursor = RoleLanes::positionIn(m_period, index.now());
    return out;
}

void ProgramLanes::addBar(QList<Bar>& bars, VirtualTime from, VirtualTime to, Bar bar) const {
    to = std::min(to, m_end);
    if (from > to || !m_period.overlaps(analysis::Period{from, to})) return;

    bar.from = RoleLanes::positionIn(m_period, from);
    bar.to = RoleLanes::positionIn(m_period, to);
    bars << bar;
}

ui::LaneContent ProgramLanes::ensemble() const {
    const analysis::RoleHistory& roles = m_run.index.intervals().roles();
    const NodeSet members = m_run.index.liveState().membershipTracker().allServers();
    std::map<std::uint64_t, VirtualTime> changes;
    for (const NodeId node : members.nodes())
        for (const analysis::NodeSpan& span :
             roles.contains(node) ? std::span(roles.spans(node)) : std::span<const analysis::NodeSpan>())
            changes.emplace(span.seq, span.startTime);

    std::vector<std::pair<VirtualTime, NodeId>> leaders;
    const NodeSet voters = m_run.index.liveState().membership().voters;
    for (const auto& [seq, time] : changes) {
        const NodeId leader = roles.actingLeaderAt(voters, seq);
        if (leaders.empty() || leaders.back().second != leader) leaders.emplace_back(time, leader);
    }

    ui::LaneContent::Lane lane{.title = tr("ZooKeeper")};
    for (std::size_t i = 0; i < leaders.size(); ++i) {
        const auto [from, leader] = leaders[i];
        Bar bar{.label = tr("no leader"), .color = &Theme::statusError, .fill = &Theme::errorTint, .isDashed = true};
        if (leader)
            bar = {.label = tr("server %1 leads").arg(leader.value),
                   .color = &Theme::leaderNode,
                   .fill = &Theme::leaderTint,
                   .shortLabel = toQString(leader)};
        addBar(lane.bars, from, i + 1 < leaders.size() ? leaders[i + 1].first : m_end, bar);
    }

    ui::LaneContent out = frame();
    out.lanes << lane;
    return out;
}

bool ProgramLanes::isCutOff(const TracedSession& session) const {
    const std::string name = m_run.clients.sessions.nameAt(session.client.name, m_run.index.shownState().seq());
    return !m_run.index.shownState().faults().ofClient(name).unreachableNodes.empty() && !session.isReplacedByRestart;
}

bool ProgramLanes::isPresent(const Program& program) const {
    const auto isRecent = [this](const TracedSession* each) { return each->endedAt >= m_period.start; };
    return std::ranges::any_of(program.sessions, isRecent) || isCutOff(program.newest());
}

ui::LaneContent ProgramLanes::of(std::vector<const Program*> programs, const Program* selected) const {
    std::map<SessionId, Claims> claims;
    std::map<std::pair<SessionId, std::string_view>, std::size_t> counts;
    for (const Claim* claim : m_run.clients.locks.allClaims() | std::views::reverse) {
        if (!m_period.overlaps(analysis::Period{claim->createdAt, claim->deletedAt})) continue;
        if (++counts[{claim->session, claim->path}] <= MaxClaims) claims[claim->session].push_back(claim);
    }
    const auto claimsOf = [&claims](const Program& program) {
        Claims out;
        for (const TracedSession* session : program.sessions)
            if (const Claims* found = findValue(claims, session->id)) out.append_range(*found);
        return out;
    };

    if (programs.size() > MaxLanes) {
        std::multimap<std::tuple<bool, bool, bool>, const Program*> ranked;
        for (const Program* each : programs)
            ranked.emplace(std::tuple(each != selected, std::ranges::none_of(claimsOf(*each), isLock),
                                      each->newest().endedAt <= m_end),
                           each);
        programs.assign_range(ranked | std::views::values | std::views::take(MaxLanes));
        std::ranges::sort(programs);  // They are elements of one vector.
    }

    ui::LaneContent out = frame();
    out.hasAxis = false;
    if (selected) out.selectedKey = toQString(selected->key);
    for (const Program* program : programs)
        out.lanes << laneOf(*program, claimsOf(*program));
    return out;
}

ui::LaneContent::Lane ProgramLanes::laneOf(const Program& program, const Claims& claims) const {
    const analysis::ClientProcess& client = program.newest().client;
    ui::LaneContent::Lane out{.title = client.label.empty() ? model::clientListName(program.key)
                                                            : model::HistoryText::programOfProcess(client),
                              .subtitle = subtitleOf(program),
                              .badge = toQString(client.label),
                              .key = toQString(program.key)};

    // A session continues the row of the one that it has replaced.
    std::vector<VirtualTime> rowEnds;
    for (const TracedSession* session : program.sessions) {
        const VirtualTime start = session->connections.empty() ? VirtualTime() : session->connections.front().servedAt;
        auto row = std::ranges::find_if(rowEnds, [start](VirtualTime end) { return end <= start; });
        if (row == rowEnds.end() && rowEnds.size() == MaxSessionRows) continue;
        if (row == rowEnds.end()) row = rowEnds.emplace(row);
        *row = addSession(out.bars, *session, session == program.sessions.front(),
                          static_cast<int>(row - rowEnds.begin()));
    }

    const int usedRows = out.bars.isEmpty() ? 1 : std::ranges::max(out.bars, {}, &Bar::row).row + 1;
    addClaims(out.bars, claims, usedRows);
    return out;
}

QString ProgramLanes::subtitleOf(const Program& program) const {
    const std::vector<const TracedSession*> open = program.openAt(m_run.index.now());
    const TracedSession& newest = open.empty() ? program.newest() : *open.back();
    const auto timeoutMs = static_cast<std::int32_t>(newest.timeout.ms());
    const model::SessionLifetime lifetime = model::sessionLifetime(newest.id, timeoutMs, m_run.index, m_run.clients);

    QString state = tr("%n session(s)", nullptr, static_cast<int>(open.size()));
    if (open.empty()) state = tr("no session");
    if (open.empty() && isCutOff(newest))
        state = model::lifetimeText({model::SessionLifetime::State::Expired, {}, true});
    if (!open.empty() && lifetime.state == model::SessionLifetime::State::Expiring)
        state = model::lifetimeText(lifetime);
    return newest.client.processId == 0 ? state
                                        : tr("PID %1 · %2").arg(QString::number(newest.client.processId), state);
}

VirtualTime ProgramLanes::addSession(QList<Bar>& bars, const TracedSession& session, bool isFirst, int row) const {
    const auto trouble = [row](const QString& label) {
        return Bar{
            .label = label, .color = &Theme::statusError, .fill = &Theme::errorTint, .row = row, .isDashed = true};
    };

    for (auto each = session.connections.begin(); each != session.connections.end(); ++each) {
        const auto next = std::next(each);
        const VirtualTime until =
            std::min(next == session.connections.end() ? VirtualTime::never() : next->servedAt, session.endedAt);
        const VirtualTime closedAt = std::min(each->closedAt, until);

        // A server takes a cut connection for open.
        const VirtualTime lastMoment = std::min(closedAt - VirtualTime{1}, m_end);
        const VirtualTime cutAt =
            m_run.index.intervals().clientFaults().cutTime(session.client.name, each->node, lastMoment);
        const VirtualTime workedUntil = std::max(each->servedAt, std::min(closedAt, cutAt));

        const QString server = tr("on server %1").arg(each->node.value);
        const bool isNew = !isFirst && each == session.connections.begin();
        addBar(bars, each->servedAt, workedUntil,
               {.label = isNew ? tr("new session, on server %1").arg(each->node.value) : server,
                .color = &Theme::followerNode,
                .fill = &Theme::followerTint,
                .shortLabel = isNew ? server : toQString(each->node),
                .row = row});
        if (workedUntil < until && !session.isClosing)
            addBar(bars, workedUntil, until, trouble(cutAt.isNever() ? tr("disconnected") : tr("cut off")));
    }
    if (session.end != analysis::SessionEnd::Expired) return session.endedAt;

    // The bar lasts for as long as the client does not know.
    const VirtualTime unawareUntil =
        std::min({session.notifiedAt, session.replacedAt, session.endedAt + model::LostLock::MaxUnawareTime});
    Bar expired = trouble(tr("session expired"));
    expired.isDashed = false;
    expired.shortLabel = tr("expired");
    addBar(bars, session.endedAt, std::max(unawareUntil, session.endedAt), expired);
    return std::min(unawareUntil, std::max(session.replacedAt, session.endedAt));
}

void ProgramLanes::addClaims(QList<Bar>& bars, const Claims& claims, int firstRow) const {
    // Each lock has a row. Registrations are shown only in a lane without locks.
    const bool hasLocks = std::ranges::any_of(claims, isLock);
    std::map<std::string_view, Holding::Role> roles;
    for (const Claim* claim : claims)
        if (isLock(claim) == hasLocks) roles.emplace(hasLocks ? claim->path : claim->znode, analysis::roleOf(*claim));
    auto paths = roles | std::views::keys | std::ranges::to<std::vector>();
    std::ranges::stable_sort(paths, {}, [&roles](std::string_view path) { return roles.at(path); });

    const std::size_t rowCount = std::min(paths.size(), hasLocks ? MaxClaimRows : 1);
    for (const Claim* claim : claims) {
        const std::string& shown = hasLocks ? claim->path : claim->znode;
        const auto position = static_cast<std::size_t>(
            std::find(paths.begin(), paths.begin() + static_cast<std::ptrdiff_t>(rowCount), shown) - paths.begin());
        if (position >= rowCount || isLock(claim) != hasLocks) continue;

        QString path = toQString(model::withoutParent(shown, m_parent));
        if (position + 1 == rowCount && paths.size() > rowCount)
            path = tr("%1 (%n more not shown)", nullptr, static_cast<int>(paths.size() - rowCount)).arg(path);

        const int row = firstRow + static_cast<int>(position);
        if (!hasLocks) {
            addBar(bars, claim->createdAt, claim->deletedAt,
                   {.label = tr("owns %1").arg(path), .shortLabel = tr("owns a znode"), .row = row});
            continue;
        }

        if (claim->createdAt < claim->acquiredAt)
            addBar(bars, claim->createdAt, std::min(claim->acquiredAt, claim->deletedAt),
                   {.label = tr("waits for %1").arg(path), .shortLabel = tr("waits"), .row = row});
        addBar(bars, claim->acquiredAt, claim->deletedAt,
               {.label = tr("holds %1").arg(path),
                .color = &Theme::statusOk,
                .fill = &Theme::okTint,
                .shortLabel = tr("holds"),
                .row = row});
        if (claim->end != Claim::End::Expired || claim->acquiredAt.isNever()) continue;

        const VirtualTime unawareUntil = std::min(model::assumedHeldUntil(*claim, m_run.index, m_run.clients),
                                                  claim->deletedAt + model::LostLock::MaxUnawareTime);
        addBar(bars, claim->deletedAt, unawareUntil,
               {.label = tr("may still act as the holder"),
                .color = &Theme::statusError,
                .fill = &Theme::errorTint,
                .shortLabel = tr("unaware"),
                .row = row});
    }
}

}  // namespace qs::tabs
