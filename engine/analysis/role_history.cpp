#include "engine/analysis/role_history.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::analysis {

RoleHistory::RoleHistory(NodeSet nodes) {
    for (const NodeId node : nodes.nodes())
        m_spans[node].emplace_back();
}

void RoleHistory::apply(const trace::Record& record) {
    if (trace::as<trace::ServerAdded>(record) && !contains(record.node)) m_spans[record.node].emplace_back();
    auto* found = findValue(m_spans, record.node);
    if (!found) return;

    std::vector<NodeSpan>& spans = *found;
    NodeSpan next = spans.back();
    next.updateRole(record);
    if (trace::as<trace::ServingStarted>(record)) {
        next.isServing = true;
        if (isServingLeader(next.role, next.isServing)) m_leaderStarts.push_back(record.at);
    } else if (isOneOf<trace::ServingStopped, trace::NodeKilled>(record.event)) {
        next.isServing = false;
    }
    if (next == spans.back()) return;

    next.seq = record.seq;
    next.startTime = record.at;
    spans.push_back(next);
}

const NodeSpan& RoleHistory::spanAt(NodeId node, std::uint64_t seq) const {
    return *std::prev(std::ranges::upper_bound(spans(node), seq, {}, &NodeSpan::seq));
}

NodeId RoleHistory::actingLeaderAt(NodeSet nodes, std::uint64_t seq) const {
    NewestLeader newest;
    for (const NodeId node : nodes.nodes()) {
        const NodeSpan& span = spanAt(node, seq);
        if (isActingLeader(span, span.isServing)) newest.add(node, span.term);
    }
    return newest.node();
}

VirtualTime RoleHistory::leadingSince(NodeId node, std::uint64_t seq) const {
    VirtualTime since;
    const NodeSpan* span = &spanAt(node, seq);
    while (span->seq > 0 && isActingLeader(*span, span->isServing)) {
        since = span->startTime;
        span = &spanAt(node, span->seq - 1);
    }
    return since;
}

VirtualTime RoleHistory::lastLeaderStartTime(VirtualTime t) const {
    const auto later = std::upper_bound(m_leaderStarts.begin(), m_leaderStarts.end(), t);
    return later == m_leaderStarts.begin() ? VirtualTime::never() : *std::prev(later);
}

}  // namespace qs::analysis
