// Profiles are named sets of ensemble options, stored in the user settings so that an ensemble can be started again.
// This file also exports an ensemble as zoo.cfg files.
#pragma once

#include <QString>
#include <QStringList>
#include <variant>

#include "app/backend/local/local_backend.h"
#include "app/workspaces/start/ensemble_options.h"

namespace qs::app {

/// The options used to start either a simulated ensemble or a local cluster.
using LaunchOptions = std::variant<EnsembleOptions, LocalBackendOptions>;

class ProfileStore {
public:
    /// Returns the names of all profiles in alphabetical order.
    QStringList names() const;
    /// Saves a profile, replacing any with the same name. `name` must not be empty. Returns an error message, or an
    /// empty string on success.
    QString save(const QString& name, const LaunchOptions& ensemble);
    void remove(const QString& name);
    /// Loads a profile, rereading any external zoo.cfg files. Fails if the profile does not exist, a server count is
    /// out of range, or the zoo.cfg files are invalid.
    Result<LaunchOptions> load(const QString& name) const;
};

/// Writes N/zoo.cfg and N/data/myid for each server N under `folder`, which is created if necessary. The files also
/// work with Apache ZooKeeper. Simulator-only settings such as link delays are omitted. Fails if the folder is not
/// empty, the folder is not writable, or a port would exceed 65535. `ensemble` must not refer to external zoo.cfg files
/// (a ServerSet).
Result<ServerEntries> exportServerConfigs(const QString& folder, const LaunchOptions& ensemble);

}  // namespace qs::app
