// Starts, stops, resizes, configures and removes a named cluster. All calls block until the change is complete.
#pragma once

#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/directory/cluster_log.h"

namespace qs::cluster {

/// Every function returns why it was refused or has failed, or its result on success.
class ClusterLifecycle {
    Q_DECLARE_TR_FUNCTIONS(ClusterLifecycle)
public:
    /// `lock` is the cluster's command lock, which keeps other commands from changing the cluster at the same time.
    ClusterLifecycle(const Cluster& cluster, FileLock& lock);

    /// Starts the daemon, or the servers of a running cluster that are down. If `ownerPid` is not 0, a cluster that
    /// this call starts stops with that process. A member that cannot start is an error, but the others still start.
    Result<void> start(qint64 ownerPid);
    Result<void> stop();
    Result<void> restart();
    /// Restarts the running servers one at a time, the leader last. SIGINT or SIGTERM ends it after the current server.
    Result<void> restartRolling();
    /// Waits until the server is serving, unless too few servers are running for a quorum.
    Result<void> startServer(NodeId server);
    /// Returns false if the server was already down.
    Result<bool> stopServer(NodeId server);
    Result<void> restartServer(NodeId server);
    /// Returns the new server once it is a member and is serving. Removes the server again if it fails to join.
    Result<NodeId> addServer(bool isObserver);
    Result<void> removeServer(NodeId server);
    /// Adds or removes one voter at a time until there are `voterCount`. An error leaves the completed steps in place.
    Result<void> resize(int voterCount);
    /// Changes the configuration files, and logs the keys. Returns whether any file has changed.
    Result<bool> configure(const ConfigChange& change);
    /// Stops the cluster and deletes it. Returns the paths that were kept, because they belong to the user.
    Result<QStringList> remove();

    /// Returns the leader, or a null ID if there is none.
    Result<NodeId> findLeader();
    /// Returns true if $SERVER_JVMFLAGS is set, but this Apache cluster has saved other Java options.
    bool ignoresInheritedJvmFlags() const;

private:
    Result<ServersReport> report();
    /// Returns the report once a quorum is serving and no server is joining or leaving. Waits for an election, but not
    /// for servers that are down.
    Result<ServersReport> waitForStableMembership();
    Result<void> execute(const command::Command& command);
    Result<void> launchDaemon();
    /// Returns an error if the configuration files do not allow a server to rejoin the others, or do not allow one of
    /// these servers to start.
    Result<void> checkConfig(NodeSet starting = {});
    /// Requires: checkConfig() has been called, because the quorum is judged by m_membership.
    Result<void> launchServers(NodeSet servers);
    /// `isReady`, if set, is a further condition for each server.
    Result<void> waitUntilServing(NodeSet servers, const std::function<bool(const ServerStatus&)>& isReady = {});
    /// Adds the errors that the servers have logged since this object was created.
    Error withLoggedErrors(const Error& error);

    const Cluster m_cluster;
    FileLock& m_lock;
    ClusterLogReader m_log;
    std::unique_ptr<DaemonConnection> m_daemon;  ///< null until it is needed
    Membership m_membership;                     ///< set by launchDaemon() and checkConfig()
};

}  // namespace qs::cluster
