// A program is a process with all of its sessions. If the process is unknown, it is a client with one name.
#pragma once

#include "engine/analysis/client_directory.h"

namespace qs::tabs {

struct Program {
    std::string key;                                       ///< See programKeyOf().
    std::vector<const analysis::TracedSession*> sessions;  ///< Oldest first. Never empty.

    const analysis::TracedSession& newest() const { return *sessions.back(); }
    /// Returns the sessions that are open at that time.
    std::vector<const analysis::TracedSession*> openAt(VirtualTime time) const;
};

/// Returns the label of the session's process, or else the name of its client, or else the session's ID.
std::string programKeyOf(const analysis::TracedSession& session);
/// Returns the programs that have opened a session up to that time, in the order of their first sessions.
std::vector<Program> programsAt(VirtualTime time, const analysis::ClientDirectory& clients);
/// Returns the program with this key, or else the last one that has had a session of this name, or null.
const Program* findProgram(const std::vector<Program>& programs, const std::string& keyOrName);

}  // namespace qs::tabs
