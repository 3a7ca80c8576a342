// Assigns names to external client programs, for both the simulator and local clusters. A program keeps its name, and
// any faults on that name, for the whole run, even after its session or process has ended. Programs are identified by
// PeerProgram::launchHash.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/backend/net/peer_program.h"
#include "engine/trace/command/client_fault.h"

namespace qs::app {

class ProgramNames {
public:
    using UseOf = std::function<command::ClientNameStatus(const std::string&)>;
    using IsRunning = std::function<bool(qint64 process)>;

    explicit ProgramNames(IsRunning isRunning = isProcessRunning) : m_isRunning(std::move(isRunning)) {}

    /// Returns the name for a new session of the program. In order of preference, this is the latest name of the same
    /// process, the name of an exited process that was launched the same way, or a new name such as "python3-2". The
    /// new session takes over the name of an older one if the older one's process has exited, or if it belongs to the
    /// same process and is isolated. A client therefore cannot escape a partition by opening a new session.
    std::string choose(const PeerProgram& program, const UseOf& useOf);
    /// Records that the user has renamed a client. choose() will not assign either name to another program.
    void rename(const std::string& before, const std::string& name);
    /// Returns the name that a new session of the process would reuse, or an empty string if there is none.
    std::string earlierName(qint64 process, const UseOf& useOf) const;
    /// Returns true if the name belongs to a program, even one that has exited.
    bool isReserved(const std::string& name) const;

private:
    struct Holder {
        std::string name;
        QByteArray launchHash;         ///< as in PeerProgram
        qint64 process = 0;            ///< the last process that used the name
        std::uint64_t assignedAt = 0;  ///< value of m_assignments when the name was last assigned
    };

    std::string newName(const std::string& wanted, const UseOf& useOf);

    IsRunning m_isRunning;
    std::vector<Holder> m_holders;        ///< names of programs with a known process, oldest first
    std::set<std::string> m_used;         ///< all names that were ever in m_holders or involved in a rename
    std::map<std::string, int> m_counts;  ///< last numeric suffix used for each program name
    std::uint64_t m_assignments = 0;      ///< number of names assigned so far
};

}  // namespace qs::app
