// Which processes of the program under test a command has killed or frozen. The cluster only validates and records
// these commands. `quorumscope run` has started the processes, so it sends the signals when it reads the trace.
#pragma once

#include "app/backend/local/local_trace_source.h"
#include "app/common/net/program_names.h"
#include "engine/simulation/executor/fault_target.h"

namespace qs::backend {

class ProgramStates {
public:
    /// The referenced objects must outlive this one.
    ProgramStates(const net::ProgramNames& names, LocalTraceSource& traceSource)
        : m_names(names), m_trace(traceSource) {}

    executor::ProcessControl controlOf(const std::string& client) const;
    /// `hasClosed` means that the process has exited. Requires: the client has a ProcessControl.
    recipes::RecipeClients::ProcessInfo processOf(const std::string& client) const;
    /// Returns true if a command for one of the clients also hits the other.
    bool areTogether(const std::string& first, const std::string& second) const;
    /// Returns true if this very name has frozen a process, so that no other process may take the name.
    bool isFrozen(const std::string& client) const;

    /// Writes the new state to the trace. Requires: the executor has accepted the action.
    void apply(const std::string& client, command::ClientAction::Kind action);
    /// Call this at the end of a run, which leaves no process frozen.
    void clear();

private:
    struct State {
        trace::ClientProcessState state = trace::ClientProcessState::Running;
        std::string client;  ///< The name in the command that has set the state.
    };

    /// Returns the number of the client's instance. A test runner has no instances, so this returns the process key.
    qint64 unitOf(const std::string& client) const;
    void record(const std::string& client, trace::ClientProcessState state);

    const net::ProgramNames& m_names;
    LocalTraceSource& m_trace;
    std::map<qint64, State> m_states;  ///< By unitOf(). It leaves out what is running.
};

}  // namespace qs::backend
