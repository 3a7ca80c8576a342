// Operator actions on a cluster: running servers standalone, moving and restoring disks, reconfiguring and sending
// oversized requests. An action can span several seconds of virtual time. Only one action runs at a time.
#pragma once

#include "tests/operator_fuzz/operator_fuzz_cluster.h"

namespace qs::fuzz {

class OperatorActions {
public:
    OperatorActions(OperatorFuzzCluster& cluster, Rng& rng, ClientVisibleHistory& history)
        : m_cluster(cluster), m_rng(rng), m_history(history) {}

    bool isBusy() const { return m_busy; }
    /// Returns true if the current action must not be disturbed by random faults.
    bool suppressesFaults() const { return m_suppressesFaults; }

    /// Starts a random action, unless an action is in progress.
    void startRandomAction();
    /// Gives the initial members a backup of another ensemble. Call this before any server starts.
    void restoreIntoNewEnsemble();
    /// Runs the server in standalone mode, with or without writes, and then tries to start it as a member. If it
    /// refuses, gives it its earlier disk back. Then calls `onDone`. The caller must have reserved the server.
    void runStandaloneAndRejoin(NodeId id, std::function<void()> onDone);
    /// Makes the current leader log many writes that no other server receives, so that it also wins the next election.
    /// The leader is then isolated before it can serve.
    void isolateNextLeader();
    void cancelIsolation() { m_leaderToIsolate = {}; }

    void onLeaderSynchronizing(NodeId leader);
    void onMembershipChanged(const Membership& membership);

private:
    // Each of the following operator actions calls finish() when it completes.
    void runStandalone();
    void insertForeignDisk(bool hasEnsembleId);
    void exchangeDisks();
    void restoreBackup();
    void restoreInPlace();
    void copyDisk();
    void removeLog();
    void reconfigure();
    void reconfigureAndRevert();
    void restartSeparately(const NodeSet& shared);
    void sendOversizedTxn();
    void finish();

    /// Calls `onDone` as soon as `ready` returns true. If that takes more than 5 s of virtual time, ends the action
    /// instead.
    void await(std::function<bool()> ready, std::function<void()> onDone);
    /// Clears and suppresses all faults, then calls `onDone` as soon as the cluster is idle.
    void whenIdle(std::function<void()> onDone);
    bool isIdle();
    /// Starts and crashes a standalone server `times` times, and then calls `onDone`.
    void startStandalone(NodeId id, int times, bool mayWrite, std::function<void()> onDone);
    bool othersHaveEnsembleId(NodeId id);
    bool othersAreServing(NodeId id);
    bool areInterchangeable(NodeId a, NodeId b) const;
    bool isQuorumByItself(NodeId id) const;
    void requestMembership(const Membership& members);
    Membership randomMembership();

    OperatorFuzzCluster& m_cluster;
    Rng& m_rng;
    ClientVisibleHistory& m_history;
    std::vector<Membership> m_configurations;  ///< Every configuration that any server has seen.
    NodeSet m_backups;                         ///< The servers that have a backup.
    NodeId m_leaderToIsolate;                  ///< The leader to isolate as soon as it starts to sync its learners.
    NodeSet m_standalone;                      ///< The servers for which runStandaloneAndRejoin() is in progress.
    bool m_busy = false;
    bool m_suppressesFaults = false;
    int m_foreignDisks = 0;
};

}  // namespace qs::fuzz
