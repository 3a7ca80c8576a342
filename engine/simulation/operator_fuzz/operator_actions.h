// Operator actions on a cluster: running servers standalone, moving and restoring disks, reconfiguring and sending
// oversized requests. An action can span several seconds of virtual time. Only one action runs at a time.
#pragma once

#include "engine/simulation/operator_fuzz/cluster.h"

namespace qs::campaign {

class OperatorActions {
public:
    OperatorActions(Cluster& cluster, Rng& rng, ServedHistory& history)
        : m_cluster(cluster), m_rng(rng), m_history(history) {}

    bool isBusy() const { return m_busy; }
    /// Returns true if the current action must not be disturbed by random faults.
    bool suppressesFaults() const { return m_suppressesFaults; }

    /// Starts a random action, unless an action is in progress.
    void startRandomAction();
    /// Runs a reserved server standalone `times` times, with or without writes. Then calls `then`.
    void startStandalone(NodeId id, int times, std::function<void()> then);
    /// Makes the leader log many writes that no other server receives. It wins the next election with them, and is
    /// isolated before it can serve.
    void isolateNextLeader();
    void cancelIsolation() { m_leaderToIsolate = {}; }

    void onSynchronizing(NodeId leader);
    void onConfiguration(const Membership& membership);

private:
    // Each of these actions ends with finish().
    void runStandalone();
    void insertForeignDisk(bool hasEnsembleId);
    void exchangeDisks();
    void restoreBackup();
    void removeLog();
    void reconfigure();
    void reconfigureAndRevert();
    void restartSeparately(const NodeSet& shared);
    void sendOversizedTxn();
    void finish();

    /// Calls `then` as soon as `ready` returns true. Ends the action instead after 5 s of virtual time.
    void await(std::function<bool()> ready, std::function<void()> then);
    /// Clears and suppresses all faults, then calls `then` as soon as the cluster is idle.
    void whenIdle(std::function<void()> then);
    bool isIdle();
    bool othersHaveEnsembleId(NodeId id);
    bool othersAreServing(NodeId id);
    bool areInterchangeable(NodeId a, NodeId b) const;
    bool isQuorumAlone(NodeId id) const;
    void requestMembership(const Membership& members);
    Membership randomMembership();

    Cluster& m_cluster;
    Rng& m_rng;
    ServedHistory& m_history;
    std::vector<Membership> m_configurations;  ///< every configuration that any server has seen
    NodeSet m_backups;                         ///< the servers that have a backup
    NodeId m_leaderToIsolate;                  ///< Isolated as soon as it starts to sync its learners.
    bool m_busy = false;
    bool m_suppressesFaults = false;
    int m_foreignDisks = 0;
};

}  // namespace qs::campaign
