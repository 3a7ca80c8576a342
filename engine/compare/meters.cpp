#include "engine/compare/meters.h"

#include <algorithm>

#include "engine/compare/any_order.h"
#include "engine/compare/linearizable.h"
#include "engine/compare/workload.h"

namespace qs::compare {

namespace {

constexpr VirtualTime BeforeAll{-1};

/// The side of the cut on which the server is; none: all servers are on one.
std::size_t sideOf(NodeId node, const std::vector<NodeSet>& sides) {
    const auto side = std::ranges::find_if(sides, [&](const NodeSet& each) { return node && each.contains(node); });
    return static_cast<std::size_t>(side - sides.begin());
}

/// Moves through the order in which the system chooses between writes, as one client does.
class SessionOrder {
public:
    explicit SessionOrder(const Lineage& lineage) : m_lineage(lineage) {}

    void take(const Operation& op) {
        const Lineage::Write* write = m_lineage.find(pathOf(op.key), op.value);
        m_goesBack = m_known[op.key].goesBackTo(write, op.value) || m_goesBack;
        if (!write) {
            m_isExplained = false;
            return;
        }
        // A read fits at any place from its write to the next one of the register, and the earliest is best.
        m_isExplained = m_isExplained && (!op.isWrite || write->rank >= m_place);
        m_place = std::max(m_place, write->rank);
        const std::optional<Lineage::Rank> next = m_lineage.nextOf(*write);
        if (next && m_place >= *next) m_isExplained = false;
    }
    bool goesBack() const { return m_goesBack; }
    bool isExplained() const { return m_isExplained; }

private:
    const Lineage& m_lineage;
    std::map<std::uint32_t, KnownVersion> m_known;  ///< by register
    Lineage::Rank m_place;
    bool m_goesBack = false;
    bool m_isExplained = true;
};

}  // namespace

Availability availabilityOf(const History& history, VirtualTime deadline, VirtualTime from, VirtualTime now) {
    Availability out;
    for (const Operation& op : history) {
        if (op.asked < from || now - op.asked < deadline) continue;
        const bool inTime = op.outcome == Outcome::Ok && op.ended - op.asked <= deadline;
        if (!inTime && op.stopped - op.asked < deadline) continue;
        for (Share* share : {&out.together, &out.byServer[op.node]}) {
            ++share->due;
            if (inTime) ++share->answered;
        }
        if (!op.isWrite) continue;
        ++out.writes[op.node].due;
        if (inTime) ++out.writes[op.node].answered;
    }
    return out;
}

Latency latencyOf(const History& history, bool ofWrites, VirtualTime from) {
    std::vector<VirtualTime> times;
    for (const Operation& op : history)
        if (op.outcome == Outcome::Ok && op.isWrite == ofWrites && op.asked >= from)
            times.push_back(op.ended - op.asked);
    if (times.empty()) return {};
    std::ranges::sort(times);
    return {times.size(), times[times.size() / 2], times[(times.size() * 99 - 1) / 100]};
}

std::vector<VirtualTime> agesOfReads(const History& history) {
    /// Time at which the write began, and the first answer to a write of the register that began then or later.
    using Ends = std::vector<std::pair<VirtualTime, VirtualTime>>;
    std::map<std::uint32_t, Ends> writes;
    std::map<std::pair<std::uint32_t, std::string>, VirtualTime> known;  // since the first answer that tells of a value
    for (const Operation& op : history) {
        if (op.outcome != Outcome::Ok) continue;
        if (op.isWrite) writes[op.key].emplace_back(op.asked, op.ended);
        const VirtualTime end = op.value == FirstValue ? BeforeAll : op.ended;
        const auto [since, isNew] = known.try_emplace({op.key, op.value}, end);
        if (!isNew) since->second = std::min(since->second, end);
    }
    for (auto& [key, ends] : writes)
        for (std::size_t i = ends.size() - 1; i-- > 0;)
            ends[i].second = std::min(ends[i].second, ends[i + 1].second);
    std::vector<VirtualTime> out(history.size());
    for (std::size_t i = 0; i < history.size(); ++i) {
        const Operation& op = history[i];
        if (op.isWrite || op.outcome != Outcome::Ok || op.value.empty()) continue;
        const Ends& ends = writes[op.key];
        const auto later = std::ranges::upper_bound(ends, known.at({op.key, op.value}), {}, &Ends::value_type::first);
        if (later != ends.end() && later->second < op.asked) out[i] = op.asked - later->second;
    }
    return out;
}

OldReads oldReadsIn(const History& history) {
    OldReads out;
    for (const VirtualTime age : agesOfReads(history)) {
        if (age == VirtualTime{}) continue;
        ++out.count;
        out.oldest = std::max(out.oldest, age);
    }
    return out;
}

std::string_view toString(Consistency v) {
    switch (v) {
        case Consistency::None:
            return "none";
        case Consistency::PerSession:
            return "per session";
        case Consistency::Undecided:
            return "per session, perhaps sequential";
        case Consistency::Sequential:
            return "sequential";
        case Consistency::Linearizable:
            return "linearizable";
    }
    return "?";
}

Consistency consistencyOf(const History& history, const Lineage& lineage) {
    if (!contradictionInAny(history)) return Consistency::Linearizable;
    std::map<std::pair<NodeId, bool>, SessionOrder> sessions;
    for (const Operation& op : history)
        if (op.outcome == Outcome::Ok) sessions.try_emplace({op.node, op.isWrite}, lineage).first->second.take(op);
    const auto all = [&](bool (SessionOrder::*holds)() const, bool wanted) {
        return std::ranges::all_of(sessions, [&](const auto& s) { return (s.second.*holds)() == wanted; });
    };
    if (all(&SessionOrder::isExplained, true)) return Consistency::Sequential;
    if (!all(&SessionOrder::goesBack, false)) return Consistency::None;
    if (const auto isExplained = someOrderExplains(history))
        return *isExplained ? Consistency::Sequential : Consistency::PerSession;
    return noOrderExplains(history) ? Consistency::PerSession : Consistency::Undecided;
}

Writes atRisk(const History& history, const Lineage& lineage, const std::vector<NodeSet>& sides) {
    if (sides.size() < 2 || lineage.keepsSiblings()) return {};
    Writes answered;
    std::set<std::uint32_t> keys;
    for (const Operation& op : history) {
        keys.insert(op.key);
        if (op.isWrite && op.outcome == Outcome::Ok) answered.emplace(op.key, op.value);
    }
    Writes out;
    for (const std::uint32_t key : keys) {
        std::vector<const Lineage::Write*> newest;
        for (const NodeSet& side : sides)
            if (const Lineage::Write* write = lineage.newestAt(side, pathOf(key))) newest.push_back(write);
        const auto last = std::ranges::max_element(newest, {}, &Lineage::Write::rank);
        for (const Lineage::Write* write : newest)
            if (write != *last && !write->hasNext && answered.contains({key, write->value}))
                out.emplace(key, write->value);
    }
    return out;
}

std::vector<LostWrite> lostWrites(const History& history, const Lineage& lineage, const std::vector<Cut>& cuts) {
    std::vector<LostWrite> out;
    Writes confirmed;
    for (const Operation& op : history)
        if (op.isWrite && (op.outcome == Outcome::Ok || op.outcome == Outcome::Open))
            confirmed.emplace(op.key, op.value);  // or may be so in a moment
    for (const Operation& op : history) {
        if (!op.isWrite || op.outcome != Outcome::Ok) continue;
        const Lineage::Write* write = lineage.find(pathOf(op.key), op.value);
        if (write && lineage.stands(*write)) continue;
        const Lineage::Write* winner = write ? lineage.find(write->lostTo) : nullptr;
        const bool wereApart = winner && std::ranges::any_of(cuts, [&](const Cut& cut) {
                                   return cut.since <= write->lostAt && cut.until >= op.ended &&
                                          sideOf(winner->node, cut.sides) != sideOf(write->node, cut.sides);
                               });
        const bool toUnconfirmed = winner && !confirmed.contains({op.key, winner->value});
        out.push_back({op, winner ? winner->value : std::string(), winner ? write->lostAt : VirtualTime(), wereApart,
                       toUnconfirmed});
    }
    return out;
}

Lost lostIn(const History& history, const Lineage& lineage, const std::vector<Cut>& cuts) {
    Lost out;
    for (const LostWrite& lost : lostWrites(history, lineage, cuts))
        ++(lost.toOtherSide ? out.toOtherSide : lost.to.empty() ? out.toNothing : out.toOwnSide);
    return out;
}

}  // namespace qs::compare
