// Chooses the names of programs that connect from outside, for the Lab and for server processes alike. A name stays
// with its process beyond the end of a session, and so do the faults that lie on the name.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "app/ensemble/peer_program.h"
#include "engine/command/client_fault.h"

namespace qs::app {

class ProgramNames {
public:
    using UseOf = std::function<command::NameUse(const std::string&)>;
    using Runs = std::function<bool(qint64 process)>;

    explicit ProgramNames(Runs runs = processRuns) : m_runs(std::move(runs)) {}

    /// The name for a new session of the program: the newest one that its process has had, else that of the program,
    /// else one like "python3-2". An older session loses its name to the new one in two cases: its process has ended,
    /// or it is of the same process and cut off, so that a new session is no way around a cut.
    std::string choose(const PeerProgram& program, const UseOf& useOf);
    /// Notes that the name belongs to the process from now on. `process`: 0 if it is not known.
    void give(const std::string& name, qint64 process);

private:
    struct Holder {
        qint64 process = 0;
        std::uint64_t since = 0;  ///< value of m_given when the process got the name
    };

    std::string earlierName(qint64 process, const UseOf& useOf) const;
    bool isFree(const std::string& name, const command::NameUse& use) const;
    bool runsAs(const std::string& name) const;

    Runs m_runs;
    std::map<std::string, Holder> m_holders;  ///< by name: the process that has had it last, if that is known
    std::map<std::string, int> m_counts;      ///< by name of a program: the last number that was appended to it
    std::uint64_t m_given = 0;                ///< number of names given so far
};

}  // namespace qs::app
