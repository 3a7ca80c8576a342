#include "app/gui/views/timeline/time_band_index.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/model/state/cluster_state.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"

namespace qs::views {

namespace {

/// Commits or faults closer together than this are merged.
constexpr VirtualTime MergeWindow = VirtualTime::ofMs(25);

/// Returns the distance between two events, given the time `passed` between them.
double widthOf(VirtualTime passed) {
    constexpr double MinGap = 26;
    constexpr double UnitUs = 50'000;  // Events this far apart get twice the minimum distance.
    return MinGap + MinGap * std::log2(1 + static_cast<double>(passed.us) / UnitUs);
}

/// Returns true if the transaction changes znodes. Session transactions are not shown.
bool changesZnodes(const tree::TxnBody& body) {
    const auto* multi = std::get_if<tree::MultiTxn>(&body);
    if (multi && (multi->parts.empty() || multi->hasFailed())) return false;
    return !std::holds_alternative<tree::CreateSessionTxn>(body) &&
           !std::holds_alternative<tree::CloseSessionTxn>(body) && !std::holds_alternative<tree::ErrorTxn>(body);
}

}  // namespace

TimeBandIndex::TimeBandIndex(const model::RecordStore& records, const model::IntervalIndex& intervals,
                             const Membership& membership)
    : m_records(&records), m_intervals(&intervals), m_membership(membership), m_events(1) {
    const trace::Checkpoint& checkpoint = records.checkpoint();
    m_read = m_events.front().firstSeq = m_events.front().lastSeq = checkpoint.lastSeq;
    m_events.front().startTime = m_events.front().endTime = checkpoint.time;
    for (const trace::Record& record : checkpoint.retained)
        m_membership.apply(record);
    m_leaderSpans.push_back(leaderAt(m_read));
    for (const trace::Record& record : checkpoint.retained)
        m_commits.apply(record, records.tables());
}

bool TimeBandIndex::readNewRecords() {
    m_changed = false;
    while (m_read < m_records->lastSeq())
        apply(m_records->at(++m_read));
    return m_changed;
}

void TimeBandIndex::trackMembership(const trace::Record& r) {
    const NodeSet before = m_membership.committed().allMembers();
    m_membership.apply(r);
    const NodeSet after = m_membership.committed().allMembers();
    if (const NodeSet left = before.without(after); !left.empty()) add(TimeBandEvent::Kind::Left, r).nodes = left;
    if (const NodeSet joined = after.without(before); !joined.empty())
        add(TimeBandEvent::Kind::Joined, r).nodes = joined;
}

void TimeBandIndex::apply(const trace::Record& r) {
    if (trace::MembershipTracker::isRelevant(r)) return trackMembership(r);
    trackFaults(r);
    trackClientFault(r);
    if (r.node && m_membership.servers().allMembers().contains(r.node) &&
        m_intervals->roles().spanAt(r.node, r.seq).seq == r.seq)
        trackLeader(r);
    if (const auto* committed = trace::as<trace::Committed>(r)) trackCommit(r, committed->txn);
    if (const auto* stored = trace::as<trace::VersionStored>(r)) trackCommit(r, stored->txn);
    if (trace::as<trace::ValueChosen>(r)) add(TimeBandEvent::Kind::Committed, r);
    trackBallot(r);
    const auto* command = trace::as<trace::CommandIssued>(r);
    if (command && command->source == trace::CommandSource::User) m_command = r.seq;
    m_commits.apply(r, m_records->tables());
    for (const SessionId session : m_commits.committedExpiries())
        trackSessionExpiry(r, session);
    const auto* proposed = trace::as<trace::Proposed>(r);
    const auto* slot = trace::as<trace::SlotProposed>(r);
    const bool isWrite = proposed ? !model::opensSession(proposed->txn, m_records->tables())
                                  : slot && slot->kind == trace::EntryKind::Request;
    if (isWrite && !reachesQuorum(r.node)) add(TimeBandEvent::Kind::NoQuorum, r);
    const auto* gaveUp = trace::as<trace::RequestAbandoned>(r);
    if (!gaveUp) return;
    const std::size_t before = m_events.size();
    const bool isUnknown = gaveUp->outcome == trace::AbandonReason::OutcomeUnknown;
    TimeBandEvent& event = add(isUnknown ? TimeBandEvent::Kind::OutcomeUnknown : TimeBandEvent::Kind::Refused, r);
    if (m_events.size() == before) ++event.occurrenceCount;
}

/// Adds an event, or merges the record into the last event if the kind and time match.
///
/// Consecutive proposals without a quorum and consecutive failed requests are always merged. Nearly simultaneous faults
/// are merged unless separate commands caused different kinds of fault. Ballots, chosen values and client faults stay
/// separate if the user stepped manually between them.
TimeBandEvent& TimeBandIndex::add(TimeBandEvent::Kind kind, const trace::Record& r, FaultKind fault) {
    m_changed = true;
    const TimeBandEvent& last = m_events.back();
    const bool isFault = kind == TimeBandEvent::Kind::Fault || kind == TimeBandEvent::Kind::Recovered;
    const bool isFailure = kind == TimeBandEvent::Kind::NoQuorum || kind == TimeBandEvent::Kind::Refused ||
                           kind == TimeBandEvent::Kind::OutcomeUnknown;
    const bool comesInBursts = isFault || kind == TimeBandEvent::Kind::SessionExpired;
    const bool joins = isFailure || (comesInBursts && r.at - last.endTime < MergeWindow);
    const bool isOtherFault = isFault && last.kind == kind && last.fault != fault && last.lastSeq < r.cause;
    const bool isStep = last.startTime == r.at && last.lastSeq < m_command;
    const bool keepSeparate =
        isOtherFault || (isStep && (kind == TimeBandEvent::Kind::LeaderChanged ||
                                    kind == TimeBandEvent::Kind::Committed || kind == TimeBandEvent::Kind::Client));
    if (last.kind != kind || (last.startTime != r.at && !joins) || keepSeparate) {
        TimeBandEvent next;
        next.kind = kind;
        next.startTime = r.at;
        next.firstSeq = r.seq;
        // A crash and the end of the leader's band coincide. Other simultaneous events need space.
        const bool coincides = last.startTime == r.at && !isStep && last.isMark() && !next.isMark();
        constexpr double LabelWidth = 104;
        const double minGap = last.isMark() && next.isMark() ? LabelWidth : 0;
        next.x = last.x;
        if (!coincides) next.x += std::max(widthOf(r.at - last.startTime), minGap);
        m_events.push_back(next);
    }
    m_events.back().lastSeq = r.seq;
    m_events.back().endTime = r.at;
    m_events.back().fault = fault;
    return m_events.back();
}

// --- Leaders -------------------------------------------------------------------------------------------------------

/// Returns the acting leader among the nodes that are not frozen.
LeaderSpan TimeBandIndex::leaderAt(std::uint64_t seq) const {
    const analysis::RoleHistory& roles = m_intervals->roles();
    NodeSet unfrozen;
    for (const NodeId id : m_membership.servers().allMembers().nodes())
        if (!roles.spanAt(id, seq).isFrozen) unfrozen.insert(id);

    const NodeId leader = roles.actingLeaderAt(unfrozen, seq);
    if (!leader) return {0, {}, {}};

    LeaderSpan out{0, leader, Epoch{roles.spanAt(leader, seq).term}};
    for (const NodeId id : unfrozen.without(NodeSet::of(leader)).nodes()) {
        const analysis::NodeSpan& other = roles.spanAt(id, seq);
        if (other.role == trace::Role::Leading && traitsOf(other.phase).leadsOnceElected) out.otherLeaders.insert(id);
    }
    return out;
}

void TimeBandIndex::trackLeader(const trace::Record& r) {
    LeaderSpan now = leaderAt(r.seq);
    const LeaderSpan& last = m_leaderSpans.back();
    if (last.ballot) return;  // A Paxos ensemble has no leader.
    if (last.leader == now.leader && last.epoch == now.epoch && last.otherLeaders == now.otherLeaders) return;
    add(TimeBandEvent::Kind::LeaderChanged, r);
    now.startEventIndex = m_events.size() - 1;
    m_leaderSpans.push_back(now);
}

// --- Ballots -------------------------------------------------------------------------------------------------------

/// Tracks Paxos ballots. Two concurrent ballots are drawn in separate rows, and a third ballot replaces the oldest.
void TimeBandIndex::trackBallot(const trace::Record& r) {
    constexpr std::size_t Lanes = 2;
    if (const auto* begun = trace::as<trace::BallotStarted>(r)) {
        // Multi-Paxos nodes have roles, and their leaders are drawn instead of their ballots.
        if (m_intervals->roles().spanAt(r.node, r.seq).role != trace::Role::Down) return;
        endBallot(r.node, r);
        if (m_ballots.size() == Lanes)
            endBallot(std::ranges::min_element(m_ballots, {}, [](const auto& each) { return each.second; })->first, r);
        const int lane = m_ballots.empty() ? 0 : 1 - m_leaderSpans[m_ballots.begin()->second].lane;
        add(TimeBandEvent::Kind::LeaderChanged, r);
        m_ballots[r.node] = m_leaderSpans.size();
        m_leaderSpans.push_back({m_events.size() - 1, r.node, {}, begun->ballot, {}, lane});
    } else if (trace::as<trace::BallotAbandoned>(r) || trace::as<trace::ValueLearned>(r)) {
        endBallot(r.node, r);
    } else if (const auto* proposed = trace::as<trace::ValueProposed>(r)) {
        const auto open = m_ballots.find(r.node);
        if (open == m_ballots.end()) return;
        m_leaderSpans[open->second].value = proposed->value;
        m_changed = true;
    }
}

void TimeBandIndex::endBallot(NodeId proposer, const trace::Record& r) {
    const auto open = m_ballots.find(proposer);
    if (open == m_ballots.end()) return;
    m_leaderSpans[open->second].endTime = r.at;
    m_leaderSpans[open->second].endSeq = r.seq;
    m_ballots.erase(open);
    m_changed = true;
}

// --- Commits ---

void TimeBandIndex::trackCommit(const trace::Record& r, trace::TxnRef txn) {
    // A new Multi-Paxos leader commits again the slots that it has recovered, and an AP store stores a write on each
    // node. Only ZAB has Proposed records.
    const bool isRepeated = txn <= m_lastCommitted && m_records->proposalSeqOf(txn) == 0;
    m_lastCommitted = std::max(m_lastCommitted, txn);
    if (isRepeated || !changesZnodes(m_records->tables().txn(txn)->body)) return;
    if (m_writes.empty() || r.at - m_writes.back().endTime >= MergeWindow) {
        m_writes.push_back({TimeBandEvent::Kind::Committed, r.seq, r.seq, r.at, r.at});
    } else {
        ++m_writes.back().occurrenceCount;
    }
    m_writes.back().lastSeq = r.seq;
    m_writes.back().endTime = r.at;
    m_writes.back().txn = txn;
    m_changed = true;
}

void TimeBandIndex::trackSessionExpiry(const trace::Record& r, SessionId session) {
    const std::size_t before = m_events.size();
    TimeBandEvent& event = add(TimeBandEvent::Kind::SessionExpired, r);
    event.session = session;
    if (m_events.size() == before) ++event.occurrenceCount;
}

bool TimeBandIndex::reachesQuorum(NodeId leader) const {
    NodeSet reached;
    for (const NodeId voter : m_membership.servers().voters.nodes())
        if (m_intervals->roles().spanAt(voter, m_read).isAlive && canReach(leader, voter) && canReach(voter, leader))
            reached.insert(voter);
    return m_membership.servers().isQuorum(reached);
}

// --- Faults --------------------------------------------------------------------------------------------------------

void TimeBandIndex::trackFaults(const trace::Record& r) {
    for (const model::FaultSpan& fault : m_intervals->faultsChangedBy(r.seq)) {
        if (fault.injectedSeq == 0 || fault.injectedSeq > r.seq) continue;
        const auto* killed = trace::as<trace::NodeKilled>(r);
        const bool isShutdown = killed && killed->how == trace::ExitKind::Shutdown;
        if (isShutdown && !m_membership.committed().allMembers().contains(r.node)) continue;  // The node has left.
        TimeBandEvent& event =
            add(fault.endSeq == r.seq ? TimeBandEvent::Kind::Recovered : TimeBandEvent::Kind::Fault, r, fault.kind);
        for (const NodeId node : {fault.from, fault.to})
            if (node) event.nodes.insert(node);
        if (fault.kind == FaultKind::Cut) event.sideSizes = sides();
        if (killed) event.exitKind = killed->how;
    }
}

/// Tracks client faults. A connection reset has no dedicated trace record, so it is detected from the command that
/// caused it.
void TimeBandIndex::trackClientFault(const trace::Record& r) {
    using enum TimeBandEvent::ClientFault;
    const trace::Tables& tables = m_records->tables();
    const auto mark = [&](TimeBandEvent::ClientFault fault, const std::string& client) {
        TimeBandEvent& event = add(TimeBandEvent::Kind::Client, r);
        event.clientFault = fault;
        event.client = client;
    };
    if (const auto* link = trace::asFault(r, FaultKind::ClientLink)) {
        const std::string& client = tables.text(link->text);
        const auto activeFault = link->clientFault().unreachableNodes.empty() ? Delayed : Cut;
        const auto fault = link->on ? activeFault : Recovered;
        const bool wasFaulty = m_intervals->clientFaults().faultAt(client, r.seq - 1).isActive();
        if ((fault != Recovered || wasFaulty) && !model::isCausedByRename(r, *m_records)) mark(fault, client);
    } else if (const auto* changed = trace::as<trace::ClientChanged>(r)) {
        const bool runs = changed->state == trace::ClientProcessState::Running;
        const auto activeFault = changed->state == trace::ClientProcessState::Frozen ? Frozen : Dead;
        mark(runs ? Recovered : activeFault, tables.text(changed->client));
    } else if (const command::Command* command = model::connectionResetOf(r, tables)) {
        const auto* reset = std::get_if<command::ResetClient>(command);
        mark(ConnectionReset, reset ? reset->client : std::string());
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
        if (tables.translatableText(gone->reason).phrase == Phrase::ResponseDropped) mark(ResponseDropped, {});
    }
}

/// Counts the running nodes of each group that cannot reach the others in either direction, even indirectly.
std::vector<int> TimeBandIndex::sides() const {
    const auto isRunning = [this](NodeId id) {
        const analysis::NodeSpan& node = m_intervals->roles().spanAt(id, m_read);
        return node.isAlive && !node.isFrozen;
    };
    std::vector<NodeId> left = m_membership.servers().allMembers().nodes();
    std::vector<int> out;
    while (!left.empty()) {
        std::vector<NodeId> side{left.back()};
        left.pop_back();
        for (std::size_t i = 0; i < side.size(); ++i) {
            const auto apart = [&, node = side[i]](NodeId other) {
                return !canReach(node, other) && !canReach(other, node);
            };
            const auto reachable = std::partition(left.begin(), left.end(), apart);
            side.insert(side.end(), reachable, left.end());
            left.erase(reachable, left.end());
        }
        if (const auto running = std::ranges::count_if(side, isRunning)) out.push_back(static_cast<int>(running));
    }
    std::sort(out.rbegin(), out.rend());
    return out;
}

// --- Positions ---

double TimeBandIndex::positionOf(VirtualTime time, VirtualTime end, std::uint64_t seq) const {
    const auto next = std::partition_point(m_events.begin(), m_events.end(), [time, seq](const TimeBandEvent& event) {
        return event.startTime < time || (event.startTime == time && event.firstSeq <= seq);
    });
    if (next == m_events.begin()) return 0;
    const TimeBandEvent& last = *std::prev(next);
    const VirtualTime to = next == m_events.end() ? end : next->startTime;
    const double gap = next == m_events.end() ? TailWidth : next->x - last.x;
    if (to <= last.startTime) return last.x;
    const double part = static_cast<double>((time - last.startTime).us) / static_cast<double>((to - last.startTime).us);
    return last.x + gap * std::min(1.0, part);
}

VirtualTime TimeBandIndex::timeAt(double x, VirtualTime end) const {
    const auto next = std::ranges::upper_bound(m_events, x, {}, &TimeBandEvent::x);
    if (next == m_events.begin()) return m_events.front().startTime;
    const TimeBandEvent& last = *std::prev(next);
    const VirtualTime to = next == m_events.end() ? std::max(end, last.startTime) : next->startTime;
    const double gap = next == m_events.end() ? TailWidth : next->x - last.x;
    const double part = gap > 0 ? std::min(1.0, (x - last.x) / gap) : 1;
    return last.startTime +
           VirtualTime{static_cast<std::int64_t>(part * static_cast<double>((to - last.startTime).us))};
}

}  // namespace qs::views
