// Locates the local socket through which GUIs connect to a daemon. Only the user who runs the daemon can access its
// socket.
#pragma once

#include <QString>

namespace qs::app {

/// Returns the socket path for the daemon of the cluster in `directory`. The socket is in XDG_RUNTIME_DIR, or else in a
/// per-user directory in /tmp. Returns an empty string if neither directory is private to this user.
QString daemonSocketPath(const QString& directory);

/// Returns the path of the existing socket file for the cluster in `directory`, or an empty string if there is none.
/// The path can differ from daemonSocketPath() if the daemon was started without XDG_RUNTIME_DIR.
QString findDaemonSocket(const QString& directory);
/// Returns true if a daemon for the cluster in `directory` accepts connections. Blocks for at most one second.
bool isDaemonRunning(const QString& directory);

}  // namespace qs::app
