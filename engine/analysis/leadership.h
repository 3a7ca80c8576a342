// Defines who leads. Several nodes can have the role Leading at once, because a node takes that role before a quorum
// follows it, and a deposed leader keeps the role until it notices. "The leader" therefore has two meanings:
//
// - The serving leader is the newest leader that serves clients. Commands, scenarios and status reports use this one.
// - The acting leader is the newest node that its own protocol calls a leader. A Raft node is a leader from its
//   election on, before it serves. In ZAB and Multi-Paxos, the acting leader is the serving leader. Views that explain
//   a protocol use this one.
//
// Either leader may be frozen, or cut off from its quorum. trace::establishesLeader() selects the record with which a
// leader completes its recovery.
#pragma once

#include "engine/trace/record/record.h"

namespace qs::analysis {

/// A server's process and its place in the protocol. All fields are reset when the process dies.
struct NodeRole {
    bool isAlive = false;
    bool isFrozen = false;
    trace::Role role = trace::Role::Down;
    trace::Phase phase = trace::Phase::None;
    std::uint32_t term = 0;  ///< A ZAB epoch, a Raft term, or the round of a Multi-Paxos ballot.

    /// Applies any record of this node.
    void updateRole(const trace::Record& record);
    bool operator==(const NodeRole&) const = default;
};

constexpr bool isServingLeader(trace::Role role, bool isServing) {
    return role == trace::Role::Leading && isServing;
}

bool isActingLeader(const NodeRole& node, bool isServing);

/// Selects the leader among the nodes that qualify as one. A deposed leader has a lower term than its successor.
class NewestLeader {
public:
    /// `term` is any number that is higher for a newer leader. If terms are equal, the node that was added first wins.
    void add(NodeId node, std::uint64_t term) {
        if (m_node && term <= m_term) return;

        m_node = node;
        m_term = term;
    }
    /// Returns the leader, or a null ID if no node was added.
    NodeId node() const { return m_node; }

private:
    NodeId m_node;
    std::uint64_t m_term = 0;
};

}  // namespace qs::analysis
