// The directory of a managed local cluster. Server N has N/zoo.cfg, N/data (with myid) and N/log. A lock file ensures
// that only one process runs the servers at a time.
//
// An existing cluster directory is reused, including its data, if the membership is the same.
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

/// The configuration to write. Member IDs start at 1 and are consecutive.
struct ServerFilesConfig {
    Membership membership;
    TimeLimits limits;
    std::vector<ServerPorts> ports;        ///< ordered by member ID
    std::optional<std::size_t> snapCount;  ///< nullopt selects ZooKeeper's default
    bool readOnly = false;
    QString extraConfig = {};                             ///< extra zoo.cfg lines, which override the fields above
    QString clientAddress = QStringLiteral("127.0.0.1");  ///< listen address for clients
};

/// Returns the contents of zoo.cfg for `server`.
QString zooConfigText(NodeId server, const QString& dataDir, const ServerFilesConfig& plan);

/// Writes N/zoo.cfg and N/data/myid for each server N. Creates `directory` if necessary. Overwrites these two files and
/// leaves all others unchanged. Errors include the path.
Result<ServerEntries> writeServerFiles(const QString& directory, const ServerFilesConfig& plan);

class ServerFiles {
public:
    /// Locks the directory and rewrites all configuration files. Returns an error that includes the path if:
    /// - the directory cannot be created or written,
    /// - another process holds the lock,
    /// - the existing cluster has a different membership or protocol, or
    /// - Quorumscope did not create the existing contents.
    static Result<ServerFiles> open(const QString& directory, const ServerFilesConfig& plan);

    struct ExistingClusterInfo {
        Membership membership;
        QString extraConfig;
        quint16 clientPort = 0;  ///< client port of server 1 in the last run, or 0 if its zoo.cfg has none
    };
    /// Returns the cluster in the directory, or nullopt if Quorumscope has not created one there. Returns an error with
    /// the path if a file cannot be read.
    static Result<std::optional<ExistingClusterInfo>> readClusterInfo(const QString& directory);
    /// Returns the error that open() would return if another process holds the lock, or nullopt if the lock is free.
    static std::optional<Error> checkNotInUse(const QString& directory);
    /// Checks that `directory` can hold a cluster, without modifying it. The directory must be missing, be empty or
    /// contain the marker file, and other users must not be able to modify it. Returns an error that includes the path,
    /// or nullopt on success.
    static std::optional<Error> checkDirectory(const QString& directory);
    /// Runs checkDirectory(), creates the directory if necessary, makes it private and adds the marker. Also fails if
    /// the directory contains a symbolic link or another user's file.
    static std::optional<Error> claimDirectory(const QString& directory);
    static QString logPath(const QString& directory, NodeId server);

    const ServerEntries& servers() const { return m_servers; }
    /// Deletes all of the server's data except myid. The server must be stopped. Returns an error message, or an empty
    /// string on success.
    QString wipe(NodeId server) const;

private:
    ServerFiles(ServerEntries servers, std::unique_ptr<QFile> lock)
        : m_servers(std::move(servers)), m_lock(std::move(lock)) {}

    ServerEntries m_servers;
    std::unique_ptr<QFile> m_lock;
};

}  // namespace qs::app
