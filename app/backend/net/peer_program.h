// Finds the program at the other end of a connection on this machine.
#pragma once

#include <QByteArray>
#include <string>

namespace qs::app {

/// Number of connections from outside above which no program is looked for, because of what findPeerProgram() costs.
inline constexpr std::size_t MaxProgramLookups = 16;

struct PeerProgram {
    std::string name;  ///< of its process, in the characters of a client's name; empty: not known
    /// Id and start time of its process in one number, because the system uses an id again; 0: not known.
    qint64 process = 0;
    /// Digest of its command line and its working folder. The command line itself may hold a password, and is not kept.
    QByteArray launchHash = {};
};

/// The program whose socket connects from the local port `from` to the local port `to`. Not known: there is none, or it
/// belongs to another user. Reads the descriptors of all processes, which takes some milliseconds.
PeerProgram findPeerProgram(quint16 from, quint16 to);
/// Whether the process of a PeerProgram exists and has not ended.
bool isProcessRunning(qint64 process);

}  // namespace qs::app
