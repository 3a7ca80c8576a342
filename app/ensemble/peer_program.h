// Finds the program at the other end of a connection on this machine.
#pragma once

#include <QtGlobal>
#include <string>

namespace qs::app {

/// Number of connections from outside above which no program is looked for, because of what programBetween() costs.
inline constexpr std::size_t MostLookedUp = 16;

struct PeerProgram {
    std::string name;    ///< name of the program in the characters of a client's name: "python3"; empty: not known
    qint64 process = 0;  ///< id of its process; 0: not known
};

/// The program whose socket connects from the local port `from` to the local port `to`. Not known: there is none, or it
/// belongs to another user. Reads the descriptors of all processes, which takes some milliseconds.
PeerProgram programBetween(quint16 from, quint16 to);
/// Whether the process exists and has not ended.
bool processRuns(qint64 process);

}  // namespace qs::app
