// Paths of the local sockets at which windows connect to a keeper, a process that runs an ensemble without a window of
// its own. Only the user who runs the keeper has access to its socket.
#pragma once

#include <QString>

namespace qs::app {

/// The path at which the keeper of the ensemble in `folder` is to listen. It lies in XDG_RUNTIME_DIR, or else in a
/// folder in /tmp that is created for this user. Empty: neither folder is this user's alone.
QString daemonSocketPath(const QString& directory);

/// The path of the socket file that was found for the ensemble in `folder`. It may lie in /tmp although
/// daemonSocketPath() is in XDG_RUNTIME_DIR, because the keeper may have started without that variable. Empty: none was
/// found.
QString findDaemonSocket(const QString& directory);
/// True: a keeper of the ensemble in `folder` accepts connections. Blocks for at most a second.
bool isDaemonRunning(const QString& directory);

}  // namespace qs::app
