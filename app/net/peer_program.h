// Identifies the program at the other end of a local connection.
#pragma once

#include <QByteArray>
#include <string>
#include <vector>

#include "app/common/clients.h"

namespace qs::net {

/// findPeerProgram() is expensive, so it is skipped when the number of external connections exceeds this limit.
/// See ProgramNames::needsLookup().
inline constexpr std::size_t MaxConnectionsForLookup = 16;

/// `quorumscope run` sets this environment variable of its program to its own process key. It identifies the processes
/// that have lost their parent.
inline constexpr const char* RunEnvVar = "QUORUMSCOPE_RUN";

/// The commands of --ready and --check have this environment variable. Their sessions are not under test.
inline constexpr const char* CheckEnvVar = "QUORUMSCOPE_CHECK";
/// `process` is a process key.
bool isCheckCommand(qint64 process);

/// `process` is a process key, or 0 if the process is unknown.
bool belongsTo(qint64 process, const ProgramUnderTest& program);
/// Returns the keys of the program's running processes.
std::vector<qint64> processesOf(const ProgramUnderTest& program);

struct PeerProgram {
    std::string name;  ///< the process name, sanitized for use as a client name; empty if unknown
    /// The PID combined with the process start time, because PIDs are reused. 0 if unknown.
    qint64 processKey = 0;
    /// Hash of the command line and working directory. The command line may contain a password, so it is not stored.
    QByteArray launchHash = {};
};

/// Returns the program whose socket connects local port `from` to local port `to`. The result is empty if there is no
/// such program or it belongs to another user. Scans the file descriptors of all processes, which takes a few
/// milliseconds, unless the process key `likelyProcess` is the answer.
PeerProgram findPeerProgram(quint16 from, quint16 to, qint64 likelyProcess = 0);
/// Returns the value for PeerProgram::processKey, or 0 if the process has exited.
qint64 processKeyOf(qint64 pid);
int pidOf(qint64 processKey);
/// Returns true if the process identified by PeerProgram::processKey is still running.
bool isProcessRunning(qint64 process);

}  // namespace qs::net
