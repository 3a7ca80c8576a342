// Profiles: named sets of options for an ensemble, kept in the user settings so that the ensemble can be started again.
// Also exports an ensemble as zoo.cfg files.
#pragma once

#include <QString>
#include <QStringList>
#include <variant>

#include "app/backend/local/local_backend.h"
#include "app/workspaces/start/ensemble_options.h"

namespace qs::app {

/// The options with which an ensemble was started: a simulated one (Lab), or server processes.
using LaunchOptions = std::variant<EnsembleOptions, LocalBackendOptions>;

class Profiles {
public:
    /// Names of all profiles, in alphabetical order.
    QStringList names() const;
    /// Replaces a profile of the same name. Requires: !name.isEmpty().
    /// Returns an error message, or an empty string on success.
    QString save(const QString& name, const LaunchOptions& ensemble);
    void remove(const QString& name);
    /// Reads a profile. If this program did not write the zoo.cfg files of its servers, they are read again. Errors: no
    /// such profile, numbers of servers out of range, or zoo.cfg files that cannot be used.
    Result<LaunchOptions> read(const QString& name) const;
};

/// Writes N/zoo.cfg and N/data/myid for each server N below `folder`, which is created if missing. ZooKeeper can start
/// with these files, too. Settings that only a simulation has, such as link delays, are left out. Errors: the folder is
/// not empty or cannot be written; the ports do not fit below 65536. Requires: `ensemble` holds no ServerSet, that is,
/// no zoo.cfg files written by others.
Result<ServerEntries> exportServers(const QString& folder, const LaunchOptions& ensemble);

}  // namespace qs::app
