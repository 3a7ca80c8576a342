// Records when each node ran, which role it had, and whether it served clients. Queries take a sequence number, so a
// caller can find out who led at any record without replaying the trace. leadership.h defines the kinds of leader.
#pragma once

#include <map>
#include <vector>

#include "engine/analysis/leadership.h"

namespace qs::analysis {

/// An interval during which a node's state does not change. It starts at record `seq` and lasts until the node's next
/// NodeSpan.
struct NodeSpan : NodeRole {
    bool isServing = false;
    std::uint64_t seq = 0;
    VirtualTime startTime = {};

    bool operator==(const NodeSpan&) const = default;
};

class RoleHistory {
public:
    /// `nodes` are the initial members. Each ServerAdded record adds another node.
    explicit RoleHistory(NodeSet nodes);

    void apply(const trace::Record& record);

    /// Returns whether the node exists or has existed. The functions below require this of their nodes.
    bool contains(NodeId node) const { return m_spans.contains(node); }
    /// Returns the node's intervals in chronological order. The first one begins at the start of the run.
    const std::vector<NodeSpan>& spans(NodeId node) const { return m_spans.at(node); }
    /// Returns the node's state after record `seq`.
    const NodeSpan& spanAt(NodeId node, std::uint64_t seq) const;
    /// Returns the acting leader among `nodes` after record `seq`, or a null ID if there is none.
    NodeId actingLeaderAt(NodeSet nodes, std::uint64_t seq) const;
    /// Returns when the node became the acting leader that it is after record `seq`, or 0 if it is not one.
    VirtualTime leadingSince(NodeId node, std::uint64_t seq) const;
    /// Returns the last time up to `t` at which a leader started serving, or never() if none had.
    VirtualTime lastLeaderStartTime(VirtualTime t) const;

private:
    std::map<NodeId, std::vector<NodeSpan>> m_spans;
    std::vector<VirtualTime> m_leaderStarts;  ///< In ascending order.
};

}  // namespace qs::analysis
