#include "app/views/history/timeline/band_index.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/model/state/cluster_state.h"
#include "engine/trace/command/command.h"

namespace qs::app {

namespace {

constexpr double MinGap = 26;           ///< Minimum distance between events at different times. Fits one symbol.
constexpr double LabelWidth = 92;       ///< Minimum width for the label of a mark or of a leaderless span.
constexpr double StepLabelWidth = 124;  ///< Width for the label of a mark that is followed by a manual step.
/// Commits or faults closer together than this are merged.
constexpr VirtualTime MergeWindow = VirtualTime::ofMs(25);
constexpr VirtualTime BurstWindow = VirtualTime::ofMs(1000);  ///< Commits closer together than this form a burst.
constexpr int MaxConsecutiveCommits = 4;

/// Returns the distance between two events that are `passed` apart.
double widthOf(VirtualTime passed) {
    constexpr double Unit = 50'000;  // Microseconds after which the distance first doubles.
    if (passed.us <= 0) return 0;
    return std::min(BandIndex::MaxEventSpacing, MinGap + MinGap * std::log2(1 + static_cast<double>(passed.us) / Unit));
}

/// Returns the distance from the latest mark at or before the event, capped at StepLabelWidth.
double sinceMark(const std::vector<BandEvent>& events, std::size_t event) {
    for (std::size_t i = event + 1; i-- > 0 && events[event].x - events[i].x < StepLabelWidth;)
        if (events[i].isMark()) return events[event].x - events[i].x;
    return StepLabelWidth;
}

/// Returns true if the transaction changes znodes. Session transactions are not shown.
bool changesZnodes(const tree::TxnBody& body) {
    const auto* multi = std::get_if<tree::MultiTxn>(&body);
    if (multi && multi->failed()) return false;
    return !std::holds_alternative<tree::CreateSessionTxn>(body) &&
           !std::holds_alternative<tree::CloseSessionTxn>(body) && !std::holds_alternative<tree::ErrorTxn>(body);
}

}  // namespace

BandIndex::BandIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership)
    : m_records(records), m_intervals(intervals), m_membership(membership), m_events(1), m_leaderSpans(1) {}

bool BandIndex::readNewRecords() {
    m_changed = false;
    while (m_read < m_records.size())
        apply(m_records.at(++m_read));
    return m_changed;
}

void BandIndex::apply(const trace::Record& r) {
    trackFaults(r);
    trackClientFault(r);
    if (r.node && m_membership.allMembers().contains(r.node) && m_intervals.spanAt(r.node, r.seq).seq == r.seq)
        trackLeader(r);
    if (trace::as<trace::Committed>(r)) trackCommit(r);
    if (trace::as<trace::ValueChosen>(r)) add(BandEvent::Kind::Committed, r);
    trackBallot(r);
    trackLockHolder(r);
    const auto* command = trace::as<trace::CommandIssued>(r);
    if (command && command->source == trace::CommandSource::User) m_command = r.seq;
    if (trace::as<trace::SessionExpired>(r)) trackSessionExpiry(r);
    const auto* proposed = trace::as<trace::Proposed>(r);
    if (proposed && !opensSession(proposed->txn, m_records.tables()) && !reachesQuorum(r.node))
        add(BandEvent::Kind::NoQuorum, r);
    const auto* gaveUp = trace::as<trace::RequestAbandoned>(r);
    if (!gaveUp) return;
    const std::size_t before = m_events.size();
    const bool isUnknown = gaveUp->outcome == trace::AbandonReason::OutcomeUnknown;
    BandEvent& event = add(isUnknown ? BandEvent::Kind::OutcomeUnknown : BandEvent::Kind::Refused, r);
    if (m_events.size() == before) ++event.count;
}

/// Adds an event, or merges the record into the last event if the kind and time match.
///
/// Consecutive proposals without a quorum and consecutive failed requests are always merged. Nearly simultaneous faults
/// are merged unless separate commands caused different kinds of fault. Ballots, chosen values and client faults stay
/// separate if the user stepped manually between them.
BandEvent& BandIndex::add(BandEvent::Kind kind, const trace::Record& r, FaultKind fault) {
    m_changed = true;
    const BandEvent& last = m_events.back();
    const bool isFault = kind == BandEvent::Kind::Fault || kind == BandEvent::Kind::Recovered;
    const bool isFailure = kind == BandEvent::Kind::NoQuorum || kind == BandEvent::Kind::Refused ||
                           kind == BandEvent::Kind::OutcomeUnknown;
    const bool joins = isFailure || (isFault && r.at - last.until < MergeWindow);
    const bool isOtherFault = isFault && last.kind == kind && last.fault != fault && last.lastSeq < r.cause;
    const bool isStep = last.at == r.at && last.lastSeq < m_command;
    const bool keepSeparate =
        isOtherFault || (isStep && (kind == BandEvent::Kind::LeaderChanged || kind == BandEvent::Kind::Committed ||
                                    kind == BandEvent::Kind::Client));
    if (last.kind != kind || (last.at != r.at && !joins) || keepSeparate) {
        BandEvent next;
        next.kind = kind;
        next.at = r.at;
        next.isManualStep = isStep;
        next.firstSeq = r.seq;
        next.x = last.x + distance(m_events.size() - 1, next);
        m_events.push_back(next);
    }
    m_events.back().lastSeq = r.seq;
    m_events.back().until = r.at;
    m_events.back().fault = fault;
    return m_events.back();
}

double BandIndex::distance(std::size_t last, const BandEvent& next) const {
    const BandEvent& from = m_events[last];
    const auto later = std::ranges::upper_bound(m_leaderSpans, last, {}, &LeaderSpan::startEventIndex);
    const bool nobodyLed = from.kind == BandEvent::Kind::LeaderChanged && !std::prev(later)->leader;
    const bool needsLabel = from.isMark() && next.isMark() && (from.at != next.at || next.isManualStep);
    const double minDistance = nobodyLed || needsLabel ? LabelWidth : next.isManualStep ? MinGap : 0;
    const double stepDistance = next.isManualStep && next.isMark() ? StepLabelWidth - sinceMark(m_events, last) : 0;
    return std::max({widthOf(next.at - from.at), minDistance, stepDistance});
}

/// No time passes during manual steps, so the live position is as close to the last mark as the labels allow.
double BandIndex::tail() const {
    constexpr double BallotLabelWidth = 76;
    const BandEvent& last = m_events.back();
    if (last.kind == BandEvent::Kind::Pinned) return 0;
    return last.isManualStep ? std::max(BallotLabelWidth, StepLabelWidth - sinceMark(m_events, m_events.size() - 1))
                             : TailWidth;
}

void BandIndex::pin(VirtualTime now) {
    if (m_pinnedIndex != 0) return;
    m_pinnedIndex = m_events.size();
    BandEvent event;
    event.kind = BandEvent::Kind::Pinned;
    event.firstSeq = event.lastSeq = m_events.back().lastSeq;
    event.at = event.until = std::max(now, m_events.back().until);
    event.x = length();
    m_events.push_back(event);
}

/// Removes the Pinned event and closes the gap between its neighbors.
void BandIndex::unpin() {
    const std::size_t index = std::exchange(m_pinnedIndex, 0);
    if (index == 0) return;
    const auto next = m_events.erase(m_events.begin() + static_cast<std::ptrdiff_t>(index));
    if (next == m_events.end()) return;
    for (LeaderSpan& span : m_leaderSpans)
        if (span.startEventIndex > index) --span.startEventIndex;
    const double moved = m_events[index - 1].x + distance(index - 1, *next) - next->x;
    for (auto event = next; event != m_events.end(); ++event)
        event->x += moved;
}

// --- Leaders -------------------------------------------------------------------------------------------------------

/// Tracks the current leader. If there are several, uses the one with the highest epoch. Frozen leaders are ignored.
void BandIndex::trackLeader(const trace::Record& r) {
    LeaderSpan now{0, {}, {}};
    for (const NodeId id : m_membership.allMembers().nodes()) {
        const NodeSpan& node = m_intervals.spanAt(id, r.seq);
        const bool leads = node.serving && !node.frozen && node.role == trace::Role::Leading;
        if (leads && (!now.leader || node.epoch > now.epoch)) now = {0, id, node.epoch};
    }
    const LeaderSpan& last = m_leaderSpans.back();
    if (last.ballot) return;  // A Paxos ensemble has no leader.
    if (last.leader == now.leader && last.epoch == now.epoch) return;
    add(BandEvent::Kind::LeaderChanged, r);
    now.startEventIndex = m_events.size() - 1;
    m_leaderSpans.push_back(now);
}

// --- Ballots -------------------------------------------------------------------------------------------------------

/// Two concurrent ballots are drawn in separate rows. A third one replaces the oldest.
void BandIndex::trackBallot(const trace::Record& r) {
    constexpr std::size_t Lanes = 2;
    if (const auto* begun = trace::as<trace::BallotStarted>(r)) {
        endBallot(r.node, r);
        if (m_ballots.size() == Lanes)
            endBallot(std::ranges::min_element(m_ballots, {}, [](const auto& each) { return each.second; })->first, r);
        const int lane = m_ballots.empty() ? 0 : 1 - m_leaderSpans[m_ballots.begin()->second].lane;
        add(BandEvent::Kind::LeaderChanged, r);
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

void BandIndex::endBallot(NodeId proposer, const trace::Record& r) {
    const auto open = m_ballots.find(proposer);
    if (open == m_ballots.end()) return;
    m_leaderSpans[open->second].until = r.at;
    m_leaderSpans[open->second].endSeq = r.seq;
    m_ballots.erase(open);
    m_changed = true;
}

// --- Locks ---------------------------------------------------------------------------------------------------------

void BandIndex::trackLockHolder(const trace::Record& r) {
    const auto* changed = trace::as<trace::ClientChanged>(r);
    if (changed && changed->state == trace::ClientProcessState::Dead) endHolderSpan(changed->client, r);
    const auto* believed = trace::as<trace::ClientLockChanged>(r);
    if (!believed || believed->recipe != command::Recipe::Lock) return;
    endHolderSpan(believed->client, r);
    if (believed->token == Zxid{}) return;
    m_holderSpans.push_back({believed->client, believed->token, r.seq, r.at});
    m_changed = true;
}

void BandIndex::endHolderSpan(trace::TextRef client, const trace::Record& r) {
    for (LockHolderSpan& each : m_holderSpans) {
        if (each.endSeq != 0 || m_records.tables().text(each.client) != m_records.tables().text(client)) continue;
        each.endSeq = r.seq;
        each.until = r.at;
        m_changed = true;
    }
}

// --- Commits ---

void BandIndex::trackCommit(const trace::Record& r) {
    const trace::TxnRef txn = std::get<trace::Committed>(r.event).txn;
    if (!changesZnodes(m_records.tables().txn(txn)->body)) return;
    BandEvent& last = m_events.back();
    const VirtualTime since = r.at - last.until;
    const bool follows = last.kind == BandEvent::Kind::Committed && since < BurstWindow;
    m_consecutiveCommits = follows ? m_consecutiveCommits : 0;
    const bool joins = follows && (since < MergeWindow || m_consecutiveCommits >= MaxConsecutiveCommits);
    if (joins) {
        m_changed = true;
        ++last.count;
        last.lastSeq = r.seq;
        last.until = r.at;
        last.txn = txn;
        return;
    }
    ++m_consecutiveCommits;
    add(BandEvent::Kind::Committed, r).txn = txn;
}

void BandIndex::trackSessionExpiry(const trace::Record& r) {
    const BandEvent& last = m_events.back();
    const int before = last.kind == BandEvent::Kind::SessionExpired && last.at == r.at ? last.count : 0;
    add(BandEvent::Kind::SessionExpired, r).count = before + 1;
}

bool BandIndex::reachesQuorum(NodeId leader) const {
    NodeSet reached;
    for (const NodeId voter : m_membership.voters.nodes())
        if (m_intervals.spanAt(voter, m_read).alive && canReach(leader, voter) && canReach(voter, leader))
            reached.insert(voter);
    return m_membership.isQuorum(reached);
}

// --- Faults --------------------------------------------------------------------------------------------------------

void BandIndex::trackFaults(const trace::Record& r) {
    for (const FaultSpan& fault : m_intervals.faultsChangedBy(r.seq)) {
        if (fault.injectedSeq == 0 || fault.injectedSeq > r.seq) continue;
        BandEvent& event =
            add(fault.endSeq == r.seq ? BandEvent::Kind::Recovered : BandEvent::Kind::Fault, r, fault.kind);
        for (const NodeId node : {fault.from, fault.to})
            if (node) event.nodes.insert(node);
        if (fault.kind == FaultKind::Cut) event.sideSizes = sides();
    }
}

/// A connection reset has no dedicated record, so it is detected from its command.
void BandIndex::trackClientFault(const trace::Record& r) {
    using enum BandEvent::ClientFault;
    const trace::Tables& tables = m_records.tables();
    const auto mark = [&](BandEvent::ClientFault fault, const std::string& client) {
        BandEvent& event = add(BandEvent::Kind::Client, r);
        event.clientFault = fault;
        event.client = client;
    };
    if (const auto* link = trace::as<trace::ClientLinkChanged>(r)) {
        const std::string& client = tables.text(link->client);
        const auto fault = link->cutFrom != 0 ? Cut : link->delay.us != 0 ? Delayed : Recovered;
        const bool wasFaulty = m_intervals.clientFault(client, r.seq - 1).isActive();
        if ((fault != Recovered || wasFaulty) && !isCausedByRename(r, m_records)) mark(fault, client);
    } else if (const auto* changed = trace::as<trace::ClientChanged>(r)) {
        const bool runs = changed->state == trace::ClientProcessState::Running;
        mark(runs                                                  ? Recovered
             : changed->state == trace::ClientProcessState::Frozen ? Frozen
                                                                   : Dead,
             tables.text(changed->client));
    } else if (const auto command = connectionResetOf(r, tables)) {
        const auto* reset = std::get_if<command::ResetClient>(&*command);
        mark(ConnectionReset, reset ? reset->client : std::string());
    }
}

/// Returns the sizes of the groups of nodes that cannot reach each other in either direction, even indirectly.
std::vector<int> BandIndex::sides() const {
    std::vector<NodeId> left = m_membership.allMembers().nodes();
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
        out.push_back(static_cast<int>(side.size()));
    }
    std::sort(out.rbegin(), out.rend());
    return out;
}

// --- Positions ---

double BandIndex::positionOf(VirtualTime time, VirtualTime end, std::uint64_t seq) const {
    const auto next = std::partition_point(m_events.begin(), m_events.end(), [time, seq](const BandEvent& event) {
        return event.at < time || (event.at == time && event.firstSeq <= seq);
    });
    if (next == m_events.begin()) return 0;
    const BandEvent& last = *std::prev(next);
    const VirtualTime to = next == m_events.end() ? end : next->at;
    const double gap = next == m_events.end() ? tail() : next->x - last.x;
    if (to <= last.at) return last.x;
    const double part = static_cast<double>((time - last.at).us) / static_cast<double>((to - last.at).us);
    return last.x + gap * std::min(1.0, part);
}

VirtualTime BandIndex::timeAt(double x, VirtualTime end) const {
    const auto next =
        std::partition_point(m_events.begin(), m_events.end(), [x](const BandEvent& event) { return event.x <= x; });
    if (next == m_events.begin()) return {};
    const BandEvent& last = *std::prev(next);
    const VirtualTime to = next == m_events.end() ? std::max(end, last.at) : next->at;
    const double gap = next == m_events.end() ? tail() : next->x - last.x;
    const double part = gap > 0 ? std::min(1.0, (x - last.x) / gap) : 1;
    return last.at + VirtualTime{static_cast<std::int64_t>(part * static_cast<double>((to - last.at).us))};
}

}  // namespace qs::app
