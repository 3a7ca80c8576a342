// Assigns names to external client programs, for both the simulator and local clusters. A program keeps its name and
// its injected faults for the whole run, even after its session or process has ended. Programs are identified by
// PeerProgram::launchHash. The sessions of the program under test are numbered instead (command::programName()).
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/common/net/peer_program.h"
#include "engine/base/result.h"
#include "engine/trace/command/client_name_status.h"
#include "engine/trace/command/command.h"

namespace qs::net {

class ProgramNames {
public:
    using NameStatusLookup = std::function<command::ClientNameStatus(const std::string&)>;
    using IsRunningPredicate = std::function<bool(qint64 process)>;

    explicit ProgramNames(IsRunningPredicate isRunning = isProcessRunning) : m_isRunning(std::move(isRunning)) {}

    /// The last process that has used a name of the program under test.
    struct TestedProcess {
        qint64 process = 0;
        /// The test has started the process. That is not true for a container, or for the test runner itself.
        bool isStartedByTest = false;
    };

    void setProgramUnderTest(const ProgramUnderTest& program);
    const ProgramUnderTest& programUnderTest() const { return m_tested; }
    /// Returns an empty value unless a session of the program under test has had the name.
    TestedProcess testedProcessOf(const std::string& name) const;
    /// Returns the names of the programs that have exited. The names stay reserved.
    std::vector<std::string> exitedPrograms() const;
    /// Returns the name for a new session of the program. In order of preference, this is:
    /// 1. the latest name of the same process,
    /// 2. the name of an exited process with the same launch hash, or
    /// 3. a new name, such as "billing.py-2".
    ///
    /// A name that is still in use is taken over only if its process has exited, or if the same process has been
    /// isolated under that name. A client therefore cannot escape a partition by opening a new session.
    std::string chooseName(const PeerProgram& program, const NameStatusLookup& statusOf);
    /// Records that the program has this name from an earlier run. Does nothing if the name is known.
    void keep(const std::string& name, const PeerProgram& program);
    /// Records that the user has renamed a client. chooseName() will not assign either name to another program.
    void rename(const std::string& before, const std::string& name);
    /// Returns the name that a new session of the process would reuse, or an empty string if there is none.
    std::string reusableName(const PeerProgram& program, const NameStatusLookup& statusOf) const;
    /// Returns true if the name belongs to a program, even one that has exited.
    bool isReserved(const std::string& name) const;

    /// Returns the command that records a client's name and process. Gives the process a label unless it has one.
    command::NameClient namingCommand(ConnectionId connection, const std::string& name, const PeerProgram& program,
                                      const NameStatusLookup& statusOf);
    /// Records that the process had this number in an earlier run. No other process gets it or a lower one.
    void keepNumber(std::int64_t processId, std::uint32_t number);
    std::uint32_t lastNumber() const { return m_lastNumber; }
    /// If the command addresses a client by the label of a process, runs it for each of that process's names, and
    /// returns the first success or else the first error. Otherwise, runs the command itself.
    Result<Text> executeByLabel(const command::Command& command, const NameStatusLookup& statusOf,
                                const std::function<Result<Text>(const command::Command&)>& execute) const;

private:
    struct Holder {
        std::string name;
        std::string program;           ///< see PeerProgram::name
        QByteArray launchHash = {};    ///< hash of the program's command line and working directory
        qint64 process = 0;            ///< the last process that used the name
        std::uint64_t assignedAt = 0;  ///< value of m_assignments when the name was last assigned
    };

    std::string testedName(qint64 process, const NameStatusLookup& statusOf) const;
    /// Returns 0 if the instance is unknown. See ProgramUnderTest::orderedInstanceCount.
    std::size_t instanceOf(qint64 process, const NameStatusLookup& statusOf) const;
    /// Returns the first holder whose process has exited and had the same launch hash, or the end of m_holders.
    std::vector<Holder>::iterator findExitedHolder(const PeerProgram& program, const NameStatusLookup& statusOf);
    std::string newName(const std::string& wanted, const NameStatusLookup& statusOf);

    std::uint32_t numberOf(qint64 process, const NameStatusLookup& statusOf);

    IsRunningPredicate m_isRunning;
    ProgramUnderTest m_tested;
    std::map<std::string, TestedProcess> m_testedProcesses;  ///< by name
    std::vector<Holder> m_holders;                           ///< oldest first
    std::set<std::string> m_used;                            ///< the names that newName() must not return again
    std::map<std::string, int> m_counts;                     ///< last numeric suffix used for each program name
    std::uint64_t m_assignments = 0;                         ///< number of names assigned so far
    std::map<qint64, std::uint32_t> m_numbers;               ///< by process key; see command::NameClient::processNumber
    std::uint32_t m_lastNumber = 0;
};

}  // namespace qs::net
