#include "app/views/history/timeline/band_index.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/model/state/cluster_state.h"
#include "engine/trace/command/command.h"

namespace qs::app {

namespace {

constexpr double MinGap = 26;      ///< least distance of two stops at different moments: room for a symbol
constexpr double LabelWidth = 92;  ///< least room for the words of a mark, and of a time without a leader
constexpr double StepRoom = 124;   ///< room for the words of a mark after which the user goes on by hand
constexpr VirtualTime Together = VirtualTime::ofMs(25);      ///< decisions, and faults, closer than this share a stop
constexpr VirtualTime Succession = VirtualTime::ofMs(1000);  ///< decisions closer than this follow each other quickly
constexpr int MaxConsecutiveCommits = 4;

/// Distance of two stops between which this much time passed.
double widthOf(VirtualTime passed) {
    constexpr double Unit = 50'000;  // microseconds that double the distance at first
    if (passed.us <= 0) return 0;
    return std::min(BandIndex::Fold, MinGap + MinGap * std::log2(1 + static_cast<double>(passed.us) / Unit));
}

/// Distance of the stop from the mark before it, or from itself if it is a mark. No more than StepRoom.
double sinceMark(const std::vector<BandStop>& stops, std::size_t stop) {
    for (std::size_t i = stop + 1; i-- > 0 && stops[stop].x - stops[i].x < StepRoom;)
        if (stops[i].isMark()) return stops[stop].x - stops[i].x;
    return StepRoom;
}

/// Whether the transaction changes znodes. Sessions come and go without a word.
bool changesZnodes(const tree::TxnBody& body) {
    const auto* multi = std::get_if<tree::MultiTxn>(&body);
    if (multi && multi->failed()) return false;
    return !std::holds_alternative<tree::CreateSessionTxn>(body) &&
           !std::holds_alternative<tree::CloseSessionTxn>(body) && !std::holds_alternative<tree::ErrorTxn>(body);
}

}  // namespace

BandIndex::BandIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership)
    : m_records(records), m_intervals(intervals), m_membership(membership), m_stops(1), m_reigns(1) {}

bool BandIndex::follow() {
    m_changed = false;
    while (m_read < m_records.size())
        apply(m_records.at(++m_read));
    return m_changed;
}

void BandIndex::apply(const trace::Record& r) {
    takeFaults(r);
    takeClientFault(r);
    if (r.node && m_membership.all().contains(r.node) && m_intervals.spanAt(r.node, r.seq).seq == r.seq) takeLeader(r);
    if (trace::as<trace::Committed>(r)) takeDecision(r);
    if (trace::as<trace::ValueChosen>(r)) add(BandStop::Kind::Decided, r);
    takeBallot(r);
    takeHolding(r);
    const auto* command = trace::as<trace::CommandIssued>(r);
    if (command && command->source == trace::CommandSource::User) m_command = r.seq;
    if (trace::as<trace::SessionExpired>(r)) takeExpiry(r);
    const auto* proposed = trace::as<trace::Proposed>(r);
    if (proposed && !opensSession(proposed->txn, m_records.tables()) && !reachesQuorum(r.node))
        add(BandStop::Kind::Stranded, r);
    const auto* gaveUp = trace::as<trace::RequestAbandoned>(r);
    if (!gaveUp) return;
    const std::size_t before = m_stops.size();
    const bool isUnknown = gaveUp->outcome == trace::AbandonReason::Unknown;
    BandStop& stop = add(isUnknown ? BandStop::Kind::Unknown : BandStop::Kind::Refused, r);
    if (m_stops.size() == before) ++stop.count;
}

/// Adds a stop. If the last one is of the same kind and moment, it covers the record, too. So it does for faults that
/// come together, like the cuts of a ring, unless several commands bring faults of several kinds. So it does for all
/// proposals in a row that reach no quorum, and for requests in a row that end without an answer. Two ballots, two
/// chosen values, or two faults of clients stand apart if the user has gone a step on by hand between them.
BandStop& BandIndex::add(BandStop::Kind kind, const trace::Record& r, FaultKind fault) {
    m_changed = true;
    const BandStop& last = m_stops.back();
    const bool isFault = kind == BandStop::Kind::Fault || kind == BandStop::Kind::Mended;
    const bool isVain =
        kind == BandStop::Kind::Stranded || kind == BandStop::Kind::Refused || kind == BandStop::Kind::Unknown;
    const bool joins = isVain || (isFault && r.at - last.until < Together);
    const bool isOtherFault = isFault && last.kind == kind && last.fault != fault && last.seq < r.cause;
    const bool isStep = last.at == r.at && last.seq < m_command;
    const bool standsApart =
        isOtherFault || (isStep && (kind == BandStop::Kind::Leader || kind == BandStop::Kind::Decided ||
                                    kind == BandStop::Kind::Client));
    if (last.kind != kind || (last.at != r.at && !joins) || standsApart) {
        BandStop next;
        next.kind = kind;
        next.at = r.at;
        next.isStep = isStep;
        next.first = r.seq;
        next.x = last.x + distance(m_stops.size() - 1, next);
        m_stops.push_back(next);
    }
    m_stops.back().seq = r.seq;
    m_stops.back().until = r.at;
    m_stops.back().fault = fault;
    return m_stops.back();
}

double BandIndex::distance(std::size_t last, const BandStop& next) const {
    const BandStop& from = m_stops[last];
    const auto later = std::ranges::upper_bound(m_reigns, last, {}, &Reign::stop);
    const bool nobodyLed = from.kind == BandStop::Kind::Leader && !std::prev(later)->leader;
    const bool needsLabel = from.isMark() && next.isMark() && (from.at != next.at || next.isStep);
    const double minDistance = nobodyLed || needsLabel ? LabelWidth : next.isStep ? MinGap : 0;
    const double stepDistance = next.isStep && next.isMark() ? StepRoom - sinceMark(m_stops, last) : 0;
    return std::max({widthOf(next.at - from.at), minDistance, stepDistance});
}

/// By hand no time passes, so the present is as near to the newest mark as the words of both allow.
double BandIndex::tail() const {
    constexpr double BallotRoom = 76;  // room for the words of a ballot
    const BandStop& last = m_stops.back();
    if (last.kind == BandStop::Kind::Held) return 0;
    return last.isStep ? std::max(BallotRoom, StepRoom - sinceMark(m_stops, m_stops.size() - 1)) : Tail;
}

void BandIndex::hold(VirtualTime now) {
    if (m_held != 0) return;
    m_held = m_stops.size();
    BandStop stop;
    stop.kind = BandStop::Kind::Held;
    stop.first = stop.seq = m_stops.back().seq;
    stop.at = stop.until = std::max(now, m_stops.back().until);
    stop.x = length();
    m_stops.push_back(stop);
}

/// Closes the gap that the held moment leaves between its neighbours.
void BandIndex::release() {
    const std::size_t index = std::exchange(m_held, 0);
    if (index == 0) return;
    const auto next = m_stops.erase(m_stops.begin() + static_cast<std::ptrdiff_t>(index));
    if (next == m_stops.end()) return;
    for (Reign& reign : m_reigns)
        if (reign.stop > index) --reign.stop;
    const double moved = m_stops[index - 1].x + distance(index - 1, *next) - next->x;
    for (auto stop = next; stop != m_stops.end(); ++stop)
        stop->x += moved;
}

// --- Leaders -------------------------------------------------------------------------------------------------------

/// The leader of the highest epoch counts, if there are several. A frozen one leads nobody.
void BandIndex::takeLeader(const trace::Record& r) {
    Reign now{0, {}, {}};
    for (const NodeId id : m_membership.all().nodes()) {
        const NodeSpan& node = m_intervals.spanAt(id, r.seq);
        const bool leads = node.serving && !node.frozen && node.role == trace::Role::Leading;
        if (leads && (!now.leader || node.epoch > now.epoch)) now = {0, id, node.epoch};
    }
    const Reign& last = m_reigns.back();
    if (last.ballot) return;  // nobody leads a Paxos ensemble
    if (last.leader == now.leader && last.epoch == now.epoch) return;
    add(BandStop::Kind::Leader, r);
    now.stop = m_stops.size() - 1;
    m_reigns.push_back(now);
}

// --- Ballots -------------------------------------------------------------------------------------------------------

/// Ballots of two proposers stand below each other. With more of them, the newest takes the place of the oldest.
void BandIndex::takeBallot(const trace::Record& r) {
    constexpr std::size_t Lanes = 2;
    if (const auto* begun = trace::as<trace::BallotStarted>(r)) {
        endBallot(r.node, r);
        if (m_ballots.size() == Lanes)
            endBallot(std::ranges::min_element(m_ballots, {}, [](const auto& each) { return each.second; })->first, r);
        const int lane = m_ballots.empty() ? 0 : 1 - m_reigns[m_ballots.begin()->second].lane;
        add(BandStop::Kind::Leader, r);
        m_ballots[r.node] = m_reigns.size();
        m_reigns.push_back({m_stops.size() - 1, r.node, {}, begun->ballot, {}, lane});
    } else if (trace::as<trace::BallotAbandoned>(r) || trace::as<trace::ValueLearned>(r)) {
        endBallot(r.node, r);
    } else if (const auto* proposed = trace::as<trace::ValueProposed>(r)) {
        const auto open = m_ballots.find(r.node);
        if (open == m_ballots.end()) return;
        m_reigns[open->second].value = proposed->value;
        m_changed = true;
    }
}

void BandIndex::endBallot(NodeId proposer, const trace::Record& r) {
    const auto open = m_ballots.find(proposer);
    if (open == m_ballots.end()) return;
    m_reigns[open->second].until = r.at;
    m_reigns[open->second].last = r.seq;
    m_ballots.erase(open);
    m_changed = true;
}

// --- Locks ---------------------------------------------------------------------------------------------------------

void BandIndex::takeHolding(const trace::Record& r) {
    const auto* changed = trace::as<trace::ClientChanged>(r);
    if (changed && changed->state == trace::ClientProcessState::Dead) endHolding(changed->client, r);
    const auto* believed = trace::as<trace::ClientLockChanged>(r);
    if (!believed || believed->recipe != command::Recipe::Lock) return;
    endHolding(believed->client, r);
    if (believed->token == Zxid{}) return;
    m_holdings.push_back({believed->client, believed->token, r.seq, r.at});
    m_changed = true;
}

void BandIndex::endHolding(trace::TextRef client, const trace::Record& r) {
    for (Holding& each : m_holdings) {
        if (each.last != 0 || m_records.tables().text(each.client) != m_records.tables().text(client)) continue;
        each.last = r.seq;
        each.until = r.at;
        m_changed = true;
    }
}

// --- Decisions -----------------------------------------------------------------------------------------------------

void BandIndex::takeDecision(const trace::Record& r) {
    const trace::TxnRef txn = std::get<trace::Committed>(r.event).txn;
    if (!changesZnodes(m_records.tables().txn(txn)->body)) return;
    BandStop& last = m_stops.back();
    const VirtualTime since = r.at - last.until;
    const bool follows = last.kind == BandStop::Kind::Decided && since < Succession;
    m_inARow = follows ? m_inARow : 0;
    const bool joins = follows && (since < Together || m_inARow >= MaxConsecutiveCommits);
    if (joins) {
        m_changed = true;
        ++last.count;
        last.seq = r.seq;
        last.until = r.at;
        last.txn = txn;
        return;
    }
    ++m_inARow;
    add(BandStop::Kind::Decided, r).txn = txn;
}

void BandIndex::takeExpiry(const trace::Record& r) {
    const BandStop& last = m_stops.back();
    const int before = last.kind == BandStop::Kind::Expired && last.at == r.at ? last.count : 0;
    add(BandStop::Kind::Expired, r).count = before + 1;
}

bool BandIndex::reachesQuorum(NodeId leader) const {
    NodeSet reached;
    for (const NodeId voter : m_membership.voters.nodes())
        if (m_intervals.spanAt(voter, m_read).alive && hear(leader, voter) && hear(voter, leader))
            reached.insert(voter);
    return m_membership.isQuorum(reached);
}

// --- Faults --------------------------------------------------------------------------------------------------------

void BandIndex::takeFaults(const trace::Record& r) {
    for (const FaultSpan& fault : m_intervals.faultsChangedBy(r.seq)) {
        if (fault.injected == 0 || fault.injected > r.seq) continue;
        BandStop& stop = add(fault.end == r.seq ? BandStop::Kind::Mended : BandStop::Kind::Fault, r, fault.kind);
        for (const NodeId node : {fault.from, fault.to})
            if (node) stop.nodes.insert(node);
        if (fault.kind == FaultKind::Cut) stop.sides = sides();
    }
}

/// A broken connection has no record of its own, so its command counts.
void BandIndex::takeClientFault(const trace::Record& r) {
    using enum BandStop::ClientFault;
    const trace::Tables& tables = m_records.tables();
    const auto mark = [&](BandStop::ClientFault fault, const std::string& client) {
        BandStop& stop = add(BandStop::Kind::Client, r);
        stop.clientFault = fault;
        stop.client = client;
    };
    if (const auto* link = trace::as<trace::ClientLinkChanged>(r)) {
        const std::string& client = tables.text(link->client);
        const auto fault = link->cutFrom != 0 ? Cut : link->delay.us != 0 ? Delayed : Mended;
        const bool wasFaulty = m_intervals.clientFault(client, r.seq - 1).any();
        if ((fault != Mended || wasFaulty) && !isOfRenaming(r, m_records)) mark(fault, client);
    } else if (const auto* changed = trace::as<trace::ClientChanged>(r)) {
        const bool runs = changed->state == trace::ClientProcessState::Running;
        mark(runs                                                  ? Mended
             : changed->state == trace::ClientProcessState::Frozen ? Frozen
                                                                   : Dead,
             tables.text(changed->client));
    } else if (const auto command = connectionResetOf(r, tables)) {
        const auto* reset = std::get_if<command::ResetClient>(&*command);
        mark(Broken, reset ? reset->client : std::string());
    }
}

/// The groups of nodes that do not hear each other, not even one way or by way of others.
std::vector<int> BandIndex::sides() const {
    std::vector<NodeId> left = m_membership.all().nodes();
    std::vector<int> out;
    while (!left.empty()) {
        std::vector<NodeId> side{left.back()};
        left.pop_back();
        for (std::size_t i = 0; i < side.size(); ++i) {
            const auto apart = [&, node = side[i]](NodeId other) { return !hear(node, other) && !hear(other, node); };
            const auto heard = std::partition(left.begin(), left.end(), apart);
            side.insert(side.end(), heard, left.end());
            left.erase(heard, left.end());
        }
        out.push_back(static_cast<int>(side.size()));
    }
    std::sort(out.rbegin(), out.rend());
    return out;
}

// --- Places --------------------------------------------------------------------------------------------------------

double BandIndex::positionOf(VirtualTime time, VirtualTime end, std::uint64_t seq) const {
    const auto next = std::partition_point(m_stops.begin(), m_stops.end(), [time, seq](const BandStop& stop) {
        return stop.at < time || (stop.at == time && stop.first <= seq);
    });
    if (next == m_stops.begin()) return 0;
    const BandStop& last = *std::prev(next);
    const VirtualTime to = next == m_stops.end() ? end : next->at;
    const double room = next == m_stops.end() ? tail() : next->x - last.x;
    if (to <= last.at) return last.x;
    const double part = static_cast<double>((time - last.at).us) / static_cast<double>((to - last.at).us);
    return last.x + room * std::min(1.0, part);
}

VirtualTime BandIndex::timeAt(double x, VirtualTime end) const {
    const auto next =
        std::partition_point(m_stops.begin(), m_stops.end(), [x](const BandStop& stop) { return stop.x <= x; });
    if (next == m_stops.begin()) return {};
    const BandStop& last = *std::prev(next);
    const VirtualTime to = next == m_stops.end() ? std::max(end, last.at) : next->at;
    const double room = next == m_stops.end() ? tail() : next->x - last.x;
    const double part = room > 0 ? std::min(1.0, (x - last.x) / room) : 1;
    return last.at + VirtualTime{static_cast<std::int64_t>(part * static_cast<double>((to - last.at).us))};
}

}  // namespace qs::app
