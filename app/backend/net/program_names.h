// Chooses the names of programs that connect from outside, for the Lab and for server processes alike. A name stays
// with its program for the whole run: beyond the end of a session, and beyond that of its process. So do the faults
// that lie on the name. Programs are told apart by PeerProgram::start.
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

    /// The name for a new session of the program: the newest one that its process has had, else that of an ended
    /// process that was started in the same way, else a new one like "python3-2". An older session loses its
    /// name to the new one in two cases: its process has ended, or it is of the same process and cut off, so that a new
    /// session is no way around a cut.
    std::string choose(const PeerProgram& program, const UseOf& useOf);
    /// Notes that the user has renamed a client. choose() gives neither name to another program.
    void rename(const std::string& before, const std::string& name);
    /// The name that a new session of the process would get back; empty: there is none.
    std::string earlierName(qint64 process, const UseOf& useOf) const;
    /// Whether the name belongs to a program, which may have ended.
    bool isReserved(const std::string& name) const;

private:
    struct Holder {
        std::string name;
        QByteArray launchHash;         ///< as in PeerProgram
        qint64 process = 0;            ///< the process that has had the name last
        std::uint64_t assignedAt = 0;  ///< value of m_assignments when the name was given last
    };

    std::string newName(const std::string& wanted, const UseOf& useOf);

    IsRunning m_isRunning;
    std::vector<Holder> m_holders;        ///< names of the programs whose processes are known, the oldest first
    std::set<std::string> m_used;         ///< names that m_holders has had, and those of all renamings
    std::map<std::string, int> m_counts;  ///< by name of a program: the last number that was appended to it
    std::uint64_t m_assignments = 0;      ///< number of names given so far
};

}  // namespace qs::app
