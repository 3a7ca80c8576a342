#include "app/views/history/timeline/timeline_index.h"

#include <algorithm>

#include "engine/base/overload.h"

namespace qs::app {

namespace {

constexpr std::size_t MaxClientLanes = 16;

/// Returns the record's category, or RecordCategory::Count if it has none.
RecordCategory categoryOf(const trace::Record& r) {
    const auto ofMessage = [](MessageKind kind) {
        return trace::isHeartbeat(kind) ? RecordCategory::Count : RecordCategory::Message;
    };
    return std::visit(overload{
                          [&](const trace::MessageSent& e) { return ofMessage(e.kind); },
                          [&](const trace::MessageReceived& e) { return ofMessage(e.kind); },
                          [](const trace::CommandIssued&) { return RecordCategory::Fault; },
                          [](const trace::NodeKilled&) { return RecordCategory::Fault; },
                          [](const trace::NodeFrozen&) { return RecordCategory::Fault; },
                          [](const trace::InFamily<trace::DriverEvents> auto&) { return RecordCategory::Count; },
                          [](const trace::Proposed&) { return RecordCategory::Transaction; },
                          [](const trace::TxnLogged&) { return RecordCategory::Transaction; },
                          [](const trace::Committed&) { return RecordCategory::Transaction; },
                          [](const trace::Applied&) { return RecordCategory::Transaction; },
                          [](const trace::InFamily<trace::LogEvents> auto&) { return RecordCategory::Count; },
                          [](const trace::ClientCall&) { return RecordCategory::Client; },
                          [](const trace::ClientReturn&) { return RecordCategory::Client; },
                          [](const trace::WatchFired&) { return RecordCategory::Client; },
                          [](const trace::SessionExpired&) { return RecordCategory::Client; },
                          [](const trace::InFamily<trace::ClientEvents> auto&) { return RecordCategory::Count; },
                          [](const trace::InFamily<trace::ZabEvents> auto&) { return RecordCategory::Count; },
                          [](const trace::InFamily<trace::PaxosEvents> auto&) { return RecordCategory::Count; },
                          [](const trace::ClientChanged&) { return RecordCategory::Fault; },
                          [](const trace::ClientLockChanged&) { return RecordCategory::Client; },
                          [](const trace::ClientLearned&) { return RecordCategory::Client; },
                          [](const trace::InFamily<trace::RecipeEvents> auto&) { return RecordCategory::Count; },
                          [](const trace::VersionStored&) { return RecordCategory::Transaction; },
                          [](const trace::InFamily<trace::StoreEvents> auto&) { return RecordCategory::Count; },
                          [](const trace::ClientLinkChanged&) { return RecordCategory::Fault; },
                      },
                      r.event);
}

/// Returns the record's client connection, or an unset ID if it has none.
ConnectionId connectionOf(const trace::Record& r) {
    if (const auto* e = trace::as<trace::ClientCall>(r)) return e->connection;
    if (const auto* e = trace::as<trace::ClientReturn>(r)) return e->connection;
    if (const auto* e = trace::as<trace::WatchFired>(r)) return e->connection;
    if (const auto* e = trace::as<trace::WatchSet>(r)) return e->connection;
    if (const auto* e = trace::as<trace::SessionOpened>(r)) return e->connection;
    if (const auto* e = trace::as<trace::ClientDisconnected>(r)) return e->connection;
    return {};
}

}  // namespace

TimelineIndex::TimelineIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership)
    : m_records(records), m_intervals(intervals), m_inFlightAtChunk(1) {
    addLane({TimelineLane::Kind::Ensemble, {}, {}});
    for (const NodeId node : membership.allMembers().nodes())
        m_laneOfNode[node] = addLane({TimelineLane::Kind::Node, node, {}});
}

std::size_t TimelineIndex::addLane(const TimelineLane& lane) {
    m_lanes.push_back(lane);
    m_totals.emplace_back();
    m_totals.back().firstBlock = static_cast<std::size_t>(m_read / RecordsPerBlock);
    return m_lanes.size() - 1;
}

std::uint64_t TimelineIndex::readNewRecords() {
    m_changedFrom = m_read + 1;
    m_end.resize(m_records.size() + 1);
    while (m_read < m_records.size())
        apply(m_records.at(m_read + 1));
    // Merge lanes that turn out to belong to the same program. In a local cluster, a session's program becomes known
    // only after the session has opened.
    for (std::size_t lane = 0; lane < m_lanes.size(); ++lane)
        if (const std::size_t earlier = laneOfProgram(m_lanes[lane].session); earlier < lane)
            mergeLanes(lane--, earlier);
    return m_changedFrom;
}

void TimelineIndex::apply(const trace::Record& r) {
    trackClient(r);
    for (const FaultSpan& fault : m_intervals.faultsChangedBy(r.seq))
        if (fault.endSeq == r.seq) m_changedFrom = std::min(m_changedFrom, fault.beginSeq);
    if (trace::as<trace::MessageSent>(r)) m_inFlight.push_back(static_cast<std::uint32_t>(r.seq));
    const auto* received = trace::as<trace::MessageReceived>(r);
    const auto* dropped = trace::as<trace::MessageDropped>(r);
    if (received || dropped) {
        const std::uint64_t sent = received ? received->sent : dropped->sent;
        m_changedFrom = std::min(m_changedFrom, sent);
        m_end.at(sent) = static_cast<std::uint32_t>(r.seq);
        const auto it = std::lower_bound(m_inFlight.begin(), m_inFlight.end(), sent);
        if (it != m_inFlight.end() && *it == sent) m_inFlight.erase(it);
    }
    countRecord(r);
    m_read = r.seq;
    if ((m_read + 1) % RecordsPerChunk == 0) m_inFlightAtChunk.push_back(m_inFlight);
    if (m_read % RecordsPerBlock != 0) return;
    for (Totals& totals : m_totals)
        totals.atBlock.push_back(totals.now);
}

// --- Lanes ---------------------------------------------------------------------------------------------------------

void TimelineIndex::trackClient(const trace::Record& r) {
    const auto* opened = trace::as<trace::SessionOpened>(r);
    if (!opened) return;
    m_sessions[opened->connection] = opened->session;
    if (m_laneOfSession.contains(opened->session)) return;
    std::size_t lane = laneOfProgram(opened->session);
    if (lane < m_lanes.size()) {
        m_lanes[lane].session = opened->session;
    } else if (m_lanes.size() <= m_laneOfNode.size() + MaxClientLanes) {
        addLane({TimelineLane::Kind::Client, {}, opened->session});
    } else {
        m_lanes[--lane].session = {};
    }
    m_laneOfSession[opened->session] = lane;
}

std::size_t TimelineIndex::laneOfProgram(SessionId session) const {
    const std::string program = m_programOf(session);
    if (program.empty()) return m_lanes.size();
    const auto isSameProgram = [&](const TimelineLane& lane) { return m_programOf(lane.session) == program; };
    return static_cast<std::size_t>(std::ranges::find_if(m_lanes, isSameProgram) - m_lanes.begin());
}

/// Merges the sessions and totals of `lane` into the lane `earlier`, and removes `lane`.
void TimelineIndex::mergeLanes(std::size_t lane, std::size_t earlier) {
    const auto add = [](CategoryCounts& sum, const CategoryCounts& more) {
        std::ranges::transform(sum, more, sum.begin(), std::plus{});
    };
    const Totals& from = m_totals[lane];
    Totals& to = m_totals[earlier];
    add(to.now, from.now);
    for (std::size_t i = 0; i < from.atBlock.size(); ++i)
        add(to.atBlock[from.firstBlock - to.firstBlock + i], from.atBlock[i]);
    m_lanes[earlier].session = m_lanes[lane].session;
    m_lanes.erase(m_lanes.begin() + static_cast<std::ptrdiff_t>(lane));
    m_totals.erase(m_totals.begin() + static_cast<std::ptrdiff_t>(lane));
    for (auto& [session, sessionLane] : m_laneOfSession)
        if (sessionLane >= lane) sessionLane = sessionLane == lane ? earlier : sessionLane - 1;
    m_changedFrom = 1;
}

std::size_t TimelineIndex::laneOf(const trace::Record& r) const {
    const auto session = m_sessions.find(connectionOf(r));
    if (session == m_sessions.end()) return 0;
    return m_laneOfSession.at(session->second);
}

void TimelineIndex::countRecord(const trace::Record& r) {
    const RecordCategory category = categoryOf(r);
    if (category == RecordCategory::Count) return;
    const auto node = m_laneOfNode.find(r.node);
    ++m_totals[node == m_laneOfNode.end() ? 0 : node->second].now[static_cast<std::size_t>(category)];
    if (category == RecordCategory::Client && laneOf(r) != 0)
        ++m_totals[laneOf(r)].now[static_cast<std::size_t>(category)];
}

CategoryCounts TimelineIndex::categoryCountsBefore(std::size_t lane, std::uint64_t seq) const {
    const Totals& totals = m_totals.at(lane);
    const std::uint64_t block = seq == 0 ? 0 : (seq - 1) / RecordsPerBlock;
    if (block <= totals.firstBlock || totals.atBlock.empty()) return {};
    return totals.atBlock[std::min<std::size_t>(block - totals.firstBlock, totals.atBlock.size()) - 1];
}

}  // namespace qs::app
