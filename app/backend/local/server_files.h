// The folder of an ensemble of server processes that this program configures. Server N has N/zoo.cfg, N/data with myid,
// and N/log. A lock lets only one process at a time run the servers.
//
// A folder that holds such an ensemble already is used again with its data, if the ensemble has the same members.
//
// A marker file shows that Quorumscope created the directory. The directory has mode 0700 and contains no symbolic
// links.
#pragma once

#include <QFile>
#include <QString>
#include <memory>
#include <optional>
#include <vector>

#include "app/backend/local/server_set.h"

namespace qs::app {

/// The configuration to be written. Members have the ids 1, 2, 3 ...
struct ServerPlan {
    Membership membership;
    TimeLimits limits;
    std::vector<ServerPorts> ports;        ///< ports of members 1, 2, 3 ...
    std::optional<std::size_t> snapCount;  ///< snapCount of zoo.cfg; none: ZooKeeper's default
    bool readOnly = false;
    QString extraConfig = {};                             ///< further lines of zoo.cfg; they override the fields above
    QString clientAddress = QStringLiteral("127.0.0.1");  ///< address at which the members listen for clients
};

/// The text of the zoo.cfg of `server`.
QString zooConfigText(NodeId server, const QString& dataDir, const ServerPlan& plan);

/// Writes N/zoo.cfg and N/data/myid for each server N below `folder`, which is created if needed. Overwrites these two
/// files and keeps all other files. Errors name the path.
Result<ServerEntries> writeServers(const QString& directory, const ServerPlan& plan);

class ServerFiles {
public:
    /// Takes the lock and writes every configuration anew. Errors name the path: it cannot be created or written,
    /// another process holds the lock, or the folder holds an ensemble with other members or one that this program did
    /// not configure.
    static Result<ServerFiles> open(const QString& directory, const ServerPlan& plan);

    struct ClusterInfo {
        Membership membership;
        QString extraConfig;
        quint16 clientPort = 0;  ///< client port of server 1 when the ensemble ran last; 0: its zoo.cfg has none
    };
    /// The ensemble in the folder. None: the folder holds no ensemble that this program configured. Errors name the
    /// file that cannot be read.
    static Result<std::optional<ClusterInfo>> readClusterInfo(const QString& directory);
    /// The error of open() if a process runs the servers in the folder, and holds the lock. None: no process does.
    static std::optional<Error> checkNotInUse(const QString& directory);
    /// Checks that `folder` may hold a cluster: no other user can change it, and it is missing, is empty or has our
    /// marker. Changes nothing. Returns an error that names the path, or nullopt.
    static std::optional<Error> checkDirectory(const QString& directory);
    /// Runs checkDirectory(), creates the directory if necessary, makes it private and adds the marker. Also fails if
    /// the directory contains a symbolic link or another user's file.
    static std::optional<Error> claimDirectory(const QString& directory);
    static QString logPath(const QString& directory, NodeId server);

    const ServerEntries& servers() const { return m_servers; }
    /// Removes all data of the server except its id. Requires: the server does not run. Returns an empty string, or
    /// what could not be removed.
    QString wipe(NodeId server) const;

private:
    ServerFiles(ServerEntries servers, std::unique_ptr<QFile> lock)
        : m_servers(std::move(servers)), m_lock(std::move(lock)) {}

    ServerEntries m_servers;
    std::unique_ptr<QFile> m_lock;
};

}  // namespace qs::app
