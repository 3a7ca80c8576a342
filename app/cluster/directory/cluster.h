// A named local cluster, which is a directory of mode 0700 with these entries:
//   cluster.json    the paths of the cluster, the servers' working directory and their configuration files,
//                   the installation of Apache ZooKeeper if the cluster runs it, the limit of the history, and the
//                   server whose files are being created or deleted. It is named cluster.new until the cluster is
//                   complete
//   config.pending  the change that is being applied to the configuration files
//   N/zoo.cfg       the configuration of server N, unless the cluster uses existing files
//   N/zoo.cfg.*     the server lists and the original zoo.cfg, which server N writes (dynamic reconfiguration)
//   N/data          the data of server N, unless the cluster uses existing files
//   N/log           the standard error of server N
//   cluster.log     what the daemon and the cluster commands have done
//   daemon.lock     locked by the daemon while the cluster runs
//   command.lock    locked by the command that is changing the cluster
//   socket          the daemon's socket
//   owner           the ID of the process whose exit stops the cluster, if there is one
//   history         what has happened in the cluster, as recordings that the daemon writes and deletes
//   progress.json   the last write, and the number of the history's newest file
//   session.secret  the secret from which the servers derive session passwords
//   recordings      recordings saved from the Clusters tab
// The configuration files are written once and then belong to the user. They alone define the servers.
#pragma once

#include <QCoreApplication>
#include <QHostAddress>
#include <QStringList>
#include <memory>
#include <optional>
#include <set>

#include "app/cluster/directory/cluster_config.h"
#include "app/cluster/directory/file_lock.h"
#include "app/common/net/port_reservation.h"
#include "engine/zookeeper/tree/tree.h"

class QJsonObject;

namespace qs::cluster {

struct ClusterPlan {
    int voters = 3;
    int observers = 0;
    Protocol protocol = DefaultProtocol;
    /// The client port of server 1, or 0 for Cluster::suggestPort(). The other servers use consecutive ports.
    quint16 clientPort = 0;
    bool checksPorts = true;  ///< Fail if a client port is in use.
    QHostAddress listenAddress{QHostAddress::LocalHost};
    QStringList settings = {};  ///< KEY=VALUE lines for every zoo.cfg
    /// A configuration file, or a directory with existing ones. If it is set, only `historyMiB` applies too.
    QString existingConfigs = {};
    QString apacheHome = {};  ///< The installation of Apache ZooKeeper, or empty for quorumscope-replica.
    decltype(Membership::weights) weights = {};
    decltype(Membership::groups) groups = {};
    std::optional<tree::Tree> restoredTree = {};  ///< The data with which every server starts. Requires ZAB.
    std::optional<int> historyMiB = {};           ///< The limit of the history, if it is not the default.
    /// The cluster exists only while this process runs, so the kernel chooses all ports that the user has not chosen.
    bool isTemporary = false;
};

class Cluster {
    Q_DECLARE_TR_FUNCTIONS(Cluster)
public:
    /// Crashed means that the daemon is not running and did not shut down in an orderly way.
    enum class State { Stopped, Running, Crashed };
    static constexpr quint16 DefaultClientPort = 2181;

    /// Returns the directory that contains the clusters: $QUORUMSCOPE_HOME/clusters.
    static QString rootDirectory();
    static QStringList names();
    /// Returns why `name` is not a valid cluster name, or an empty string if it is valid.
    static QString nameError(const QString& name);
    /// Returns the first of `count` consecutive client ports that are free and belong to no cluster, or 0 if there are
    /// none. The search starts at `from` and uses steps of 10. Ports in `closing` count as free.
    static quint16 suggestPort(int count, quint16 from = DefaultClientPort, const std::set<quint16>& closing = {});
    /// Returns the clusters, running or not, that use one of the `count` ports from `first`.
    static QStringList namesUsingPorts(quint16 first, int count);
    static Result<Cluster> open(const QString& name);
    /// Creates a stopped cluster in `root`. Leaves nothing behind on failure. If the call is interrupted, the
    /// cluster does not exist, and the next call for that name deletes its files.
    static Result<Cluster> create(const QString& name, const ClusterPlan& plan, const QString& root = rootDirectory());

    /// Refers to the cluster in `directory` without checking that it exists.
    explicit Cluster(QString directory) : m_directory(std::move(directory)) {}

    QString name() const { return m_directory.section(u'/', -1); }
    const QString& directory() const { return m_directory; }
    QString logPath() const { return m_directory + QStringLiteral("/cluster.log"); }
    QString serverLogPath(NodeId server) const;
    QString recordingsDirectory() const { return m_directory + QStringLiteral("/recordings"); }
    QString historyDirectory() const { return m_directory + QStringLiteral("/history"); }
    QString daemonLockPath() const { return m_directory + QStringLiteral("/daemon.lock"); }
    QString commandLockPath() const { return m_directory + QStringLiteral("/command.lock"); }
    static constexpr QLatin1String SocketName{"socket"};
    static constexpr int DefaultHistoryMiB = 512;

    /// Reads the configuration files. See inspectServerSet().
    Result<backend::ServerSet> servers() const;
    /// Calls changeConfig(), so that finishInterruptedChange() can complete it. Both require the command lock. Returns
    /// whether any file has changed.
    Result<bool> configure(const ConfigChange& change) const;
    void finishInterruptedChange() const;

    /// Must not be called by the daemon. See FileLock.
    State state() const;
    /// Returns the voters and observers with which the daemon started, or nullopt if it is not running. The daemon
    /// publishes them by passing daemonLockNote() to its lock. Must not be called by the daemon.
    std::optional<Membership> initialMembers() const;
    static QByteArray daemonLockNote(const Membership& members);
    /// Asks the command that is changing the cluster, if any, to stop after its current step.
    void interruptCommand() const;

    /// Returns the ID of the process whose exit stops the cluster, or 0 if the cluster runs in the background.
    qint64 owner() const;
    Result<void> setOwner(qint64 pid) const;
    std::uint64_t maxHistoryBytes() const;

    /// Checks that no entry is a symbolic link or belongs to another user.
    Result<void> checkEntries() const;
    /// Deletes the entries that Quorumscope created, and the directory if it is then empty. Requires: the cluster is
    /// not running.
    Result<void> remove() const;

private:
    /// Returns an error if Apache ZooKeeper cannot run with these members or in this directory.
    Result<void> checkApachePlan(const ClusterPlan& plan, const Membership& members) const;
    Result<void> writeFiles(const ClusterPlan& plan) const;
    Result<void> adoptFiles(const ClusterPlan& plan) const;
    Result<backend::ServerEntry> createServer(NodeId server, const config::ServerList& members) const;
    Result<void> removeServer(NodeId server) const;
    /// Deletes the files that an interrupted createServer() or removeServer() has left. Returns the updated marker.
    Result<QJsonObject> discardIncompleteServer() const;

    QString m_directory;
    /// The ports that create() has chosen. They stay reserved for as long as a copy of its result exists.
    std::shared_ptr<net::PortReservation> m_ports;
    bool m_isTemporary = false;  ///< create() has made a temporary cluster, so the kernel chooses further ports.
};

}  // namespace qs::cluster
