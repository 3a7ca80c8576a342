// The servers of one ensemble on this machine, each with its own zoo.cfg. Finds such servers and validates that they
// can run together.
#pragma once

#include <QHostAddress>
#include <QStringList>
#include <QUrl>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include "app/common/server_status.h"
#include "app/common/strings/plain_error.h"
#include "engine/base/membership.h"
#include "engine/base/protocol.h"
#include "engine/base/result.h"
#include "engine/base/time_limits.h"
#include "engine/trace/record/coverage.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::backend {

/// The ports of one server. `quorumPort` and `electionPort` may be 0 for a standalone server, which does not use them.
struct ServerPorts {
    quint16 clientPort = 0;
    quint16 quorumPort = 0;
    quint16 electionPort = 0;

    bool operator==(const ServerPorts&) const = default;
};

struct ServerEntry {
    QString configPath;    ///< path of the server's zoo.cfg
    QString dataDir = {};  ///< path of the server's dataDir
    QString logPath = {};  ///< path of the file that receives the server's standard error
    ServerPorts ports = {};
    QString dataLogDir = {};        ///< the same as `dataDir` unless the configuration sets it
    QUrl adminUrl = {};             ///< empty if the admin server is disabled
    QUrl metricsUrl = {};           ///< empty if the Prometheus endpoint is disabled
    config::ServerLine line = {};   ///< the server's entry in a server list; unset for a standalone server
    std::uint64_t listVersion = 0;  ///< the version of its own server list
    /// Why the server cannot start. Its ports and its line may then be unknown.
    std::optional<Error> problem = {};

    /// Returns all ports that the server uses.
    std::set<quint16> usedPorts() const;
};

using ServerEntries = std::map<NodeId, ServerEntry>;

/// Creates, updates and deletes the files of servers.
struct ServerProvisioner {
    /// `members` is the committed configuration. Leaves nothing behind on failure.
    std::function<Result<ServerEntry>(NodeId server, const config::ServerList& members)> create;
    std::function<Result<void>(NodeId server)> remove;
    /// Updates the files of a server that is about to start.
    std::function<Result<void>(NodeId server)> prepare;
};

struct ServerSet {
    QString directory;  ///< the servers' working directory, against which relative paths are resolved
    ServerEntries servers;
    /// The newest configuration in the servers' files. After an interrupted membership change, `servers` can also
    /// contain servers that are not members.
    Membership membership;
    TimeLimits limits;  ///< timeouts, with tickTime, initLimit and syncLimit taken from the zoo.cfg files
    Protocol protocol = DefaultProtocol;
    QHostAddress listenAddress{QHostAddress::LocalHost};  ///< the listen address for clients
    bool ownsData = false;                                ///< Quorumscope created the data directories
    bool isReconfigEnabled = false;
    config::ServerList newestList = {};  ///< the source of `membership`; empty unless `isReconfigEnabled` is true
    ServerProvisioner provisioner = {};  ///< set if `ownsData` is true
    std::function<QString(NodeId)> logPathOf = {};  ///< also for servers that do not exist yet; set by Cluster
    QString secretPath = {};                        ///< the file for EnsembleFiles::sessionSecret(); set by Cluster
    /// The installation of Apache ZooKeeper that runs the servers, or an empty string for quorumscope-replica.
    QString apacheHome = {};

    bool isApache() const { return !apacheHome.isEmpty(); }
    trace::Coverage coverage() const { return isApache() ? trace::ProxyCoverage : trace::Coverage(); }
    /// Returns why servers cannot be added or removed, or an empty text if they can.
    Text fixedMembershipReason() const;
    /// Returns the entries of `members`, which must be in `servers`.
    config::ServerList serverListOf(const Membership& members) const;
    QStringList configPaths() const;
    /// Returns the servers that have no ServerEntry::problem.
    NodeSet startableServers() const;
    /// Fails with the problem of the first of these servers that has one.
    Result<void> checkServers(NodeSet ids) const;
    /// Returns the non-empty values of adminUrl or metricsUrl.
    QStringList urls(QUrl ServerEntry::*which) const;
};

/// Reads a file of at most io::MaxConfigBytes.
Result<std::string> readConfigFile(const QString& path);
/// Returns the server configurations in `directory` or up to three levels below it. They are recognized by their
/// content, except that any zoo*.cfg file counts. Samples and backup files are left out. Searches at most 300
/// directories.
QStringList findConfigFiles(const QString& directory);
/// Reads the configuration files of one ensemble, and leaves ServerEntry::logPath empty. `editedTexts` replaces the
/// contents of some files, by path. See ServerSet::apacheHome for `apacheHome`.
///
/// One bad server must not block the commands that repair it, so a server gets a ServerEntry::problem if:
/// - its files are unreadable or invalid, or another user can modify them,
/// - its settings differ from those of most other servers, or it uses a port of another server,
/// - it is not reachable at the same address of this machine as the others, or
/// - it has been removed from the ensemble.
///
/// Returns an error that includes the path if no server is usable, if two servers have the same ID or data directory,
/// or if a member has no configuration. A server whose ID cannot be read must have its file at `directory`/ID/zoo.cfg.
Result<ServerSet> inspectServerSet(const QString& directory, const QStringList& configPaths, const QString& apacheHome,
                                   const std::map<QString, std::string>& editedTexts = {});
/// Reads files that Quorumscope has not used before. Like inspectServerSet(), but any problem is an error. It is also
/// an error if a relative data directory may not be the one that the server has used so far.
Result<ServerSet> readServerSet(const QString& directory, const QStringList& configPaths,
                                const QString& apacheHome = {});
/// Returns an error message if a port of a server is in use, or an empty text otherwise.
Text findBusyPort(const ServerSet& set);
/// Returns true if servers of both sets can run together, so that one set can replace the other in a rolling restart.
bool areCompatible(const ServerSet& one, const ServerSet& other);
/// Returns true if a rolling restart can apply the current configuration, and keeps a quorum of `members` throughout.
bool allowsRollingRestart(const ServersReport& report, const Membership& members);

}  // namespace qs::backend
