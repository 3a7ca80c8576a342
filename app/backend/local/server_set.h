// The servers of one ensemble on this machine, each with its own zoo.cfg. Finds such servers and validates that they
// can run together.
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
    QString data;    ///< path of the server's dataDir
    QString log;     ///< path of the file that receives the server's standard error
    ServerPorts ports;
};

using ServerEntries = std::map<NodeId, ServerEntry>;

struct ServerSet {
    QString directory;  ///< contains the configuration files, possibly in subdirectories
    ServerEntries servers;
    Membership membership;  ///< exactly the members in `servers`
    TimeLimits limits;      ///< tickTime, initLimit and syncLimit come from the zoo.cfg files
};

/// Returns an error about `path`.
Error fileError(const QString& path, const QString& what);
/// Finds the ensemble whose configuration files are in `directory` or up to three levels below it. These are the
/// zoo*.cfg files except zoo_sample.cfg, and any other *.cfg file that sets dataDir. Returns nullopt if the first 300
/// directories contain none.
///
/// Returns an error with the path if a file is unreadable, a server has no configuration or more than one, the
/// configurations conflict, a port is used twice, a server is not reachable at 127.0.0.1, or another user can modify a
/// configuration file or data directory.
Result<std::optional<ServerSet>> findServerSet(const QString& directory);
/// Like findServerSet(), but returns an error if there are no configuration files.
Result<ServerSet> openServerSet(const QString& directory);

}  // namespace qs::app
