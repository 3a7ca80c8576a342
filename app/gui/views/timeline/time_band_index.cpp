#include "app/gui/views/timeline/time_band_index.h"

#include <algorithm>

#include "app/model/state/cluster_state.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"

namespace qs::views {

namespace {

/// Commits or faults closer together than this are merged.
constexpr VirtualTime MergeWindow = VirtualTime::ofMs(25);

/// Requests fail one after another for as long as the cause lasts, so their marks are merged over a longer time.
constexpr VirtualTime FailureMergeWindow = VirtualTime::ofMs(1000);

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
    : m_records(&records), m_intervals(&intervals), m_membership(membership) {
    const trace::Checkpoint& checkpoint = records.checkpoint();
    m_read = checkpoint.lastSeq;
    for (const trace::Record& record : checkpoint.retained)
        m_membership.apply(record);
    m_leaderSpans.push_back(leaderAt(checkpoint.time, m_read));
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
    trackFailures(r);
    if (trace::commandAs<command::NameClient>(r, m_records->tables())) m_changed = true;
}

TimeBandEvent& TimeBandIndex::add(TimeBandEvent::Kind kind, const trace::Record& r) {
    m_changed = true;
    m_events.push_back({kind, r.seq, r.seq, r.at, r.at});
    return m_events.back();
}

/// One command can end several kinds of fault in any order, so the search passes over other marks of the same `kind`.
TimeBandEvent& TimeBandIndex::addOrExtend(TimeBandEvent::Kind kind, const trace::Record& r, VirtualTime window,
                                          FaultKind fault, trace::ExitKind exitKind) {
    for (auto mark = m_events.rbegin(); mark != m_events.rend(); ++mark) {
        if (mark->kind != kind || r.at - mark->endTime >= window) break;
        if (mark->fault != fault || mark->exitKind != exitKind) continue;

        m_changed = true;
        mark->lastSeq = r.seq;
        mark->endTime = r.at;
        ++mark->occurrenceCount;
        return *mark;
    }

    TimeBandEvent& mark = add(kind, r);
    mark.fault = fault;
    mark.exitKind = exitKind;
    return mark;
}

// --- Leaders -------------------------------------------------------------------------------------------------------

/// Returns the acting leader among the nodes that are not frozen.
LeaderSpan TimeBandIndex::leaderAt(VirtualTime time, std::uint64_t seq) const {
    const analysis::RoleHistory& roles = m_intervals->roles();
    NodeSet unfrozen;
    for (const NodeId id : m_membership.servers().allMembers().nodes())
        if (!roles.spanAt(id, seq).isFrozen) unfrozen.insert(id);

    const NodeId leader = roles.actingLeaderAt(unfrozen, seq);
    LeaderSpan out{.startTime = time, .startSeq = seq, .leader = leader};
    if (!leader) return out;

    out.epoch = Epoch{roles.spanAt(leader, seq).term};
    for (const NodeId id : unfrozen.without(NodeSet::of(leader)).nodes()) {
        const analysis::NodeSpan& other = roles.spanAt(id, seq);
        if (other.role == trace::Role::Leading && traitsOf(other.phase).leadsOnceElected) out.otherLeaders.insert(id);
    }
    return out;
}

void TimeBandIndex::trackLeader(const trace::Record& r) {
    const LeaderSpan now = leaderAt(r.at, r.seq);
    LeaderSpan& last = m_leaderSpans.back();
    if (last.ballot) return;  // A Paxos ensemble has no leader.
    if (last.leader == now.leader && last.epoch == now.epoch && last.otherLeaders == now.otherLeaders) return;

    // No observer sees a state in the middle of a step, so such a state gets no bar.
    last.endTime = r.at;
    if (last.startSeq >= m_records->startOfStep(r.seq)) m_leaderSpans.pop_back();
    m_changed = true;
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
        m_changed = true;
        m_ballots[r.node] = m_leaderSpans.size();
        m_leaderSpans.push_back(
            {.startTime = r.at, .startSeq = r.seq, .leader = r.node, .ballot = begun->ballot, .lane = lane});
    } else if (isOneOf<trace::BallotAbandoned, trace::ValueLearned>(r.event)) {
        endBallot(r.node, r);
    } else if (const auto* proposed = trace::as<trace::ValueProposed>(r)) {
        auto* open = findValue(m_ballots, r.node);
        if (!open) return;
        m_leaderSpans[*open].value = proposed->value;
        m_changed = true;
    }
}

void TimeBandIndex::endBallot(NodeId proposer, const trace::Record& r) {
    const auto open = m_ballots.find(proposer);
    if (open == m_ballots.end()) return;
    m_leaderSpans[open->second].endTime = r.at;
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

/// Marks expired sessions, proposals without a quorum, and abandoned requests.
void TimeBandIndex::trackFailures(const trace::Record& r) {
    using enum TimeBandEvent::Kind;
    m_commits.apply(r, m_records->tables());
    for (const SessionId session : m_commits.committedExpiries())
        addOrExtend(SessionExpired, r, MergeWindow).session = session;

    const auto* proposed = trace::as<trace::Proposed>(r);
    const auto* slot = trace::as<trace::SlotProposed>(r);
    const bool isWrite = proposed ? !model::opensSession(proposed->txn, m_records->tables())
                                  : slot && slot->kind == trace::EntryKind::Request;
    if (isWrite && !reachesQuorum(r.node)) addOrExtend(NoQuorum, r, FailureMergeWindow);

    if (const auto* gaveUp = trace::as<trace::RequestAbandoned>(r)) {
        const bool isUnknown = gaveUp->outcome == trace::AbandonReason::OutcomeUnknown;
        addOrExtend(isUnknown ? OutcomeUnknown : Refused, r, FailureMergeWindow);
    }
}

bool TimeBandIndex::reachesQuorum(NodeId leader) const {
    NodeSet reached;
    for (const NodeId voter : m_membership.servers().voters.nodes())
        if (m_intervals->roles().spanAt(voter, m_read).isAlive && canReach(leader, voter, m_read) &&
            canReach(voter, leader, m_read))
            reached.insert(voter);
    return m_membership.servers().isQuorum(reached);
}

// --- Faults --------------------------------------------------------------------------------------------------------

void TimeBandIndex::trackFaults(const trace::Record& r) {
    // A node that leaves the ensemble shuts down, and its faults end. That is neither a fault nor a recovery.
    const auto* killed = trace::as<trace::NodeKilled>(r);
    const trace::ExitKind exitKind = killed ? killed->how : trace::ExitKind{};
    const bool isShutdown = killed && exitKind == trace::ExitKind::Shutdown;
    const bool isLeaving = isShutdown && !m_membership.committed().allMembers().contains(r.node);
    if (isLeaving || trace::as<trace::ServerRemoved>(r)) return;

    // A record that changes two faults replaces the first, as a crash replaces a freeze. Nothing has recovered.
    const std::vector<model::FaultSpan> changed = m_intervals->faultsChangedBy(r.seq);
    if (changed.empty()) return;
    const model::FaultSpan& fault = changed.back();
    if (fault.injectedSeq == 0 || fault.injectedSeq > r.seq) return;

    const bool begins = fault.endSeq != r.seq;
    const auto kind = begins ? TimeBandEvent::Kind::Fault : TimeBandEvent::Kind::Recovered;
    TimeBandEvent& mark = addOrExtend(kind, r, MergeWindow, fault.kind, exitKind);
    if (fault.to) {
        mark.links.emplace(fault.from, fault.to);
    } else {
        mark.nodes.insert(fault.from);
    }

    if (!begins || fault.kind != FaultKind::Cut) return;
    const std::vector<int> sides = sidesAt(r.seq);
    if (sides.size() > sidesAt(r.seq - 1).size()) mark.sideSizes = sides;
}

/// Tracks client faults. A connection reset has no dedicated trace record, so it is detected from the command that
/// caused it.
void TimeBandIndex::trackClientFault(const trace::Record& r) {
    using enum TimeBandEvent::Kind;
    const trace::Tables& tables = m_records->tables();
    if (const auto* link = trace::asFault(r, FaultKind::ClientLink)) {
        const std::string& client = tables.text(link->text);
        const bool wasFaulty = m_intervals->clientFaults().faultAt(client, r.seq - 1).isActive();
        if ((!link->on && !wasFaulty) || model::isCausedByRename(r, *m_records)) return;

        const auto fault = link->clientFault().unreachableNodes.empty() ? ClientDelayed : ClientCut;
        add(link->on ? fault : ClientRecovered, r).client = client;
    } else if (const auto* changed = trace::as<trace::ClientChanged>(r)) {
        const bool runs = changed->state == trace::ClientProcessState::Running;
        const auto fault = changed->state == trace::ClientProcessState::Frozen ? ClientFrozen : ClientCrashed;
        add(runs ? ClientRecovered : fault, r).client = tables.text(changed->client);
    } else if (const command::Command* command = model::connectionResetOf(r, tables)) {
        const auto* reset = std::get_if<command::ResetClient>(command);
        add(ConnectionReset, r).client = reset ? reset->client : std::string();
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
        if (tables.translatableText(gone->reason).phrase == Phrase::ResponseDropped) add(ResponseDropped, r);
    }
}

/// Counts the running nodes of each group that cannot reach the others in either direction, even indirectly.
std::vector<int> TimeBandIndex::sidesAt(std::uint64_t seq) const {
    const auto isRunning = [&](NodeId id) {
        const analysis::NodeSpan& node = m_intervals->roles().spanAt(id, seq);
        return node.isAlive && !node.isFrozen;
    };

    NodeSet unvisited = m_membership.servers().allMembers();
    std::vector<int> out;
    while (!unvisited.empty()) {
        std::vector<NodeId> side{unvisited.nodes().front()};
        for (std::size_t i = 0; i < side.size(); ++i) {
            unvisited.erase(side[i]);
            for (const NodeId other : unvisited.nodes()) {
                if (!canReach(side[i], other, seq) && !canReach(other, side[i], seq)) continue;
                unvisited.erase(other);
                side.push_back(other);
            }
        }
        if (const auto running = std::ranges::count_if(side, isRunning)) out.push_back(static_cast<int>(running));
    }
    std::sort(out.rbegin(), out.rend());
    return out;
}

}  // namespace qs::views
