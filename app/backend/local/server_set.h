// The servers of one ensemble on this machine, each with its own zoo.cfg. Finds such servers and validates that they
// can run together.
#pragma once

#include <QString>
#include <map>
#include <optional>

#include "engine/base/membership.h"
#include "engine/base/protocol.h"
#include "engine/base/result.h"
#include "engine/base/time_limits.h"

namespace qs::app {

/// The ports of one server. `quorumPort` and `electionPort` may be 0 for a standalone server, which does not use them.
struct ServerPorts {
    quint16 clientPort = 0;  ///< client port, reachable at 127.0.0.1
    quint16 quorumPort = 0;
    quint16 electionPort = 0;
};

struct ServerEntry {
    QString configPath;  ///< path of the server's zoo.cfg
    QString dataDir;     ///< path of the server's dataDir
    QString logPath;     ///< path of the file that receives the server's standard error
    ServerPorts ports;
};

using ServerEntries = std::map<NodeId, ServerEntry>;

struct ServerSet {
    QString directory;  ///< contains the configuration files, possibly in subdirectories
    ServerEntries servers;
    Membership membership;  ///< exactly the members in `servers`
    TimeLimits limits;      ///< timeouts, with tickTime, initLimit and syncLimit taken from the zoo.cfg files
    Protocol protocol = Protocol::Zab;
};

/// Returns an error about `path`.
Error fileError(const QString& path, const QString& what);
/// Finds the ensemble whose configuration files are in `directory` or up to three levels below it. A configuration file
/// is a zoo*.cfg file other than zoo_sample.cfg, or any *.cfg file that sets dataDir. Searches at most 300 directories,
/// and returns nullopt if no such file is found.
///
/// Returns an error that includes the path if:
/// - a file is unreadable,
/// - a server does not have exactly one configuration,
/// - the configurations conflict or use a port twice,
/// - a server is not reachable at 127.0.0.1, or
/// - another user can modify a configuration file or data directory.
Result<std::optional<ServerSet>> findServerSet(const QString& directory);
/// Like findServerSet(), but returns an error if there are no configuration files.
Result<ServerSet> openServerSet(const QString& directory);

}  // namespace qs::app
