// The servers of one ensemble on this machine, each with its own zoo.cfg. Finds such servers and checks that they can
// run together.
#pragma once

#include <QString>
#include <map>
#include <optional>

#include "engine/base/membership.h"
#include "engine/base/result.h"
#include "engine/base/time_limits.h"

namespace qs::app {

/// The ports of one server. `quorum` and `election` may be 0 for a standalone server, which does not use them.
struct ServerPorts {
    quint16 client = 0;  ///< client port, reachable at 127.0.0.1
    quint16 quorum = 0;
    quint16 election = 0;
};

struct ServerEntry {
    QString config;  ///< path of the server's zoo.cfg
    QString data;    ///< path of the server's data folder (dataDir)
    QString log;     ///< path of the file to which the server's standard error is appended
    ServerPorts ports;
};

using ServerEntries = std::map<NodeId, ServerEntry>;

struct ServerSet {
    QString directory;  ///< folder that holds the configurations, perhaps in folders below it
    ServerEntries servers;
    Membership membership;  ///< members of the ensemble: exactly those in `servers`
    TimeLimits limits;      ///< time limits; tickTime, initLimit and syncLimit are those of the zoo.cfg files
};

/// An error that names `path`.
Error fileError(const QString& path, const QString& what);
/// The ensemble whose existing configurations lie in `folder` or at most three folders below. Configurations are
/// zoo*.cfg except zoo_sample.cfg, and other *.cfg files that set dataDir. None: the first 300 folders hold no
/// configuration. Errors name the file or folder: a file cannot be read, a server has no configuration or two,
/// configurations contradict each other, a port is used twice, clients cannot reach a server at 127.0.0.1, or another
/// user can change a configuration or a data directory.
Result<std::optional<ServerSet>> findServerSet(const QString& directory);
/// Same as findServerSet(), but it is an error if there are no configurations.
Result<ServerSet> openServerSet(const QString& directory);

}  // namespace qs::app
