// Coverage goals: situations that a fuzz campaign must reach at least once for its result to be meaningful. GoalTracker
// detects them in the trace. Source: verification.md 4c.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/membership.h"
#include "engine/base/protocol.h"
#include "engine/trace/record/tables.h"

namespace qs::fuzz {

struct CoverageGoal {
    int number;  ///< The numeric part of the goal's ID, such as 1 for W-01.
    std::string_view description;
    std::string_view unreachableReason;  ///< Why no run can reach the goal, or empty if it is reachable.
    int requiredVoters = 0;              ///< The required number of voters, or 0 for any number from 3 up.
    Protocol protocol = Protocol::Zab;
};
/// Returns the goal's ID, such as "W-07".
std::string idOf(const CoverageGoal& goal);
/// Returns all coverage goals in ID order (W-01 to W-45).
const std::vector<CoverageGoal>& allCoverageGoals();
/// How often each coverage goal was reached, indexed by goal number minus 1.
using GoalCounts = std::array<std::uint64_t, 45>;

/// Counts the goals that one run reaches.
class GoalTracker {
public:
    explicit GoalTracker(const Membership& membership) : m_membership(membership) {}

    void observe(const trace::Record& record, const trace::Tables& tables);
    /// Counts the goals that can be decided only at the end of the run.
    void finish();
    const GoalCounts& counts() const { return m_counts; }

private:
    struct Node {
        bool alive = false;
        bool frozen = false;
        trace::Role role = trace::Role::Down;
        bool ledWhenFrozen = false;
        std::uint64_t establishedWhenFrozen = 0;
        Zxid voteZxid;
        Epoch voteEpoch;
        NodeId voteFor;
        std::optional<trace::SyncMode> sync;  ///< The mode of the sync in progress, if any.
        bool historyWritten = false;          ///< The current sync has persisted some history.
        /// The current sync has persisted currentEpoch, but the leader has not received the ACK.
        bool epochWritten = false;
        bool snapInProgress = false;    ///< Part of a snapshot has arrived, but NEWLEADER has not.
        std::uint32_t lastCounter = 0;  ///< The zxid counter of the node's last proposal.
        Zxid snapshotBegun;
        bool loggedSince = false;
    };
    using Request = std::pair<SessionId, std::int32_t>;

    void hit(int number) { ++m_counts[static_cast<std::size_t>(number - 1)]; }
    void onStarted(Node& node);
    void onKilled(NodeId id, Node& node);
    void onLink(const trace::FaultChanged& e);
    void onReceived(Node& node, const trace::MessageReceived& e);
    void onPersisted(Node& node, const trace::Persisted& e);
    void onDiskRead(Node& node, const trace::DiskRead& e);
    void onDiskFailed(const Node& node, Phrase reason);
    void onRole(NodeId id, Node& node, const trace::RoleChanged& e);
    void onVote(NodeId id, Node& node, const trace::VoteChanged& e);
    void onEstablished(NodeId id, const trace::EpochEstablished& e, const trace::Tables& tables);
    void onSync(NodeId leader, const trace::SyncChosen& e);
    void onCommitted(const trace::Committed& e, const trace::Tables& tables);
    void onServing(Node& node);
    void onSession(NodeId id, const trace::SessionOpened& e);
    void onExpired(SessionId session);
    void onFired(const trace::WatchFired& e);
    void onAbandoned(NodeId proposer);
    void endSync(Node& node);
    void leaderLost(NodeId id);
    void connectionLost(ConnectionId connection);
    NodeSet liveVoters() const;

    Membership m_membership;
    GoalCounts m_counts{};
    std::map<NodeId, Node> m_nodes;
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    std::map<NodeId, std::set<trace::TxnRef>> m_outstanding;  ///< Uncommitted proposals, keyed by leader.
    std::uint64_t m_established = 0;
    bool m_allWereDown = false;
    struct Session {
        NodeId node;
        ConnectionId connection;
        /// The number of epochs that had been established when the client last connected.
        std::uint64_t established = 0;
        bool resumed = false;
        /// The number of watches that fired on this connection before the client set any new watch.
        int replayed = 0;
    };
    std::map<SessionId, Session> m_sessions;
    std::map<ConnectionId, std::set<Request>> m_pending;
    NodeId m_rejected;         ///< The proposer whose ballot was rejected most recently.
    int m_duelRounds = 0;      ///< The number of consecutive rejected ballots with alternating proposers.
    std::set<Request> m_lost;  ///< Writes that ended in a connection loss and have not been committed.
};

}  // namespace qs::fuzz
