// Generates the files of a new cluster. Server N has N/zoo.cfg and N/data/myid. The files also work with Apache
// ZooKeeper.
#pragma once

#include <QString>
#include <optional>
#include <vector>

#include "app/backend/local/server_set.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::cluster {

/// The configuration to write. Member IDs start at 1 and are consecutive.
struct ServerFilesConfig {
    Membership membership;
    TimeLimits limits = {};
    std::vector<backend::ServerPorts> ports = {};  ///< ordered by member ID
    Protocol protocol = DefaultProtocol;
    QStringList settings = {};                            ///< KEY=VALUE lines, which override the defaults
    QString clientAddress = QStringLiteral("127.0.0.1");  ///< listen address for clients
    /// The servers are Apache ZooKeeper behind proxies, which needs host names instead of addresses. See
    /// engine/server/apache/addresses.h.
    bool isApache = false;
};

/// Creates the directory and its missing parents with mode 0700.
Result<void> makePrivateDirectory(const QString& directory);
QString serverConfigPath(const QString& directory, NodeId server);
/// Returns the contents of zoo.cfg for `server`, or the error of an invalid setting.
Result<QString> zooConfigText(NodeId server, const QString& dataDir, const ServerFilesConfig& plan);
/// Writes zoo.cfg and data/myid into the server's own directory, which it creates if necessary.
Result<void> writeServer(const QString& serverDirectory, NodeId server, const std::string& zooConfig);
/// Writes `tree` as the only snapshot of an empty data directory, as an operator does to restore a backup.
Result<void> writeInitialSnapshot(const QString& dataDir, const tree::Tree& tree);
/// Writes the files of all servers, and creates `directory` if necessary. Errors include the path.
Result<void> writeServerFiles(const QString& directory, const ServerFilesConfig& plan);

}  // namespace qs::cluster
