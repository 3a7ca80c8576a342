#include "engine/simulation/compare/distance.h"

#include <algorithm>

namespace qs::compare {

DistanceFold::DistanceFold(const Membership& membership, VirtualTime latency)
    : m_membership(membership), m_latency(latency) {
    note({});
}

void DistanceFold::take(const trace::Batch& batch) {
    for (const trace::Record& r : batch.records) {
        const auto* delayed = trace::as<trace::LinkDelayed>(r);
        if (!delayed) continue;
        m_delays[{delayed->from, delayed->to}] = delayed->by;
        note(r.at);
    }
}

/// The changes of one instant are one.
void DistanceFold::note(VirtualTime at) {
    Distances out{at, {}};
    for (const NodeId node : m_membership.all().nodes()) {
        std::vector<std::pair<VirtualTime, NodeId>> others;
        for (const NodeId other : m_membership.voters.nodes())
            if (other != node)
                others.emplace_back(m_latency + m_latency + m_delays[{node, other}] + m_delays[{other, node}], other);
        std::ranges::sort(others);
        NodeSet reached = NodeSet::of(node);
        VirtualTime& distance = out.toQuorum[node];
        for (const auto& [roundTrip, other] : others) {
            if (m_membership.isQuorum(reached)) break;
            reached.insert(other);
            distance = roundTrip;
        }
    }
    if (!m_all.empty() && m_all.back().since == at) m_all.pop_back();
    if (m_all.empty() || m_all.back().toQuorum != out.toQuorum) m_all.push_back(std::move(out));
}

std::vector<Served> servedBy(const History& history, const std::vector<Distances>& distances,
                             const std::vector<Cut>& cuts) {
    const std::vector<VirtualTime> ages = agesOfReads(history);
    /// Requests of the clients of one server at one distance.
    struct Group {
        History writes;
        OldReads oldReads;
    };
    std::map<std::pair<NodeId, VirtualTime>, Group> groups;
    auto now = distances.begin();
    for (std::size_t i = 0; i < history.size(); ++i) {
        const Operation& op = history[i];
        while (now + 1 != distances.end() && (now + 1)->since <= op.invokedAt)
            ++now;
        const bool isWhole = now + 1 == distances.end() || op.ended < (now + 1)->since;
        const bool isCut = std::ranges::any_of(
            cuts, [&](const Cut& cut) { return cut.since <= op.ended && op.invokedAt <= cut.until; });
        if (op.outcome != Outcome::Ok || !isWhole || isCut) continue;
        Group& group = groups[{op.node, now->toQuorum.at(op.node)}];
        if (op.isWrite) group.writes.push_back(op);
        if (ages[i] > VirtualTime{}) ++group.oldReads.count;
        group.oldReads.oldest = std::max(group.oldReads.oldest, ages[i]);
    }
    std::vector<Served> out;
    for (const auto& [key, group] : groups)
        if (!group.writes.empty())
            out.push_back({key.first, key.second, latencyOf(group.writes, true), group.oldReads});
    return out;
}

}  // namespace qs::compare
