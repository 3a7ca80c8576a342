// Identifies the program at the other end of a local connection.
#pragma once

#include <QByteArray>
#include <string>

namespace qs::app {

/// findPeerProgram() is expensive, so it is skipped when the number of external connections exceeds this limit.
inline constexpr std::size_t MaxConnectionsForLookup = 16;

struct PeerProgram {
    std::string name;  ///< the process name, sanitized for use as a client name; empty if unknown
    /// The PID combined with the process start time, because PIDs are reused. 0 if unknown.
    qint64 processKey = 0;
    /// Hash of the command line and working directory. The command line may contain a password, so it is not stored.
    QByteArray launchHash = {};
};

/// Returns the program whose socket connects local port `from` to local port `to`. The result is empty if there is no
/// such program or it belongs to another user. Scans the file descriptors of all processes, which takes a few
/// milliseconds.
PeerProgram findPeerProgram(quint16 from, quint16 to);
/// Returns true if the process identified by PeerProgram::processKey is still running.
bool isProcessRunning(qint64 process);

}  // namespace qs::app
