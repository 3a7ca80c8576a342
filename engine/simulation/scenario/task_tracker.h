// Detects when a lesson task is complete, regardless of how the student performs it. A fault counts once the ensemble
// is in the state that the task's commands would produce. A request counts regardless of the client's name or the value
// written.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/lesson.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/command/command.h"

namespace qs::scenario {

/// Resolves the command's node selectors to node IDs, and the lock holder to a client name, using the current state.
command::Command resolveSelectors(command::Command command, const simulator::Simulator& simulator);
/// Returns what a task must allow for a student to execute the command.
MoveKind moveKindOf(const command::Command& command);
/// Returns whether the task asks for every change of nodes and links that `executed` has made between the two states.
/// Returns nullopt if it has made none. All commands must already be resolved.
std::optional<bool> staysWithinTask(const command::Command& executed, const simulator::Simulator& before,
                                    const simulator::Simulator& after, const std::vector<command::Command>& task);

class TaskTracker {
public:
    /// Forgets all commands so far. Call this at the start of each lesson page.
    void clear() { m_executed.clear(); }
    /// Records a command that the simulator executed. The command's selectors must have been resolved before execution.
    void add(const command::Command& executed);
    /// Returns the commands of `task` that remain to be done. The commands must already be resolved.
    std::vector<command::Command> remainingCommands(const std::vector<command::Command>& task,
                                                    const simulator::Simulator& simulator) const;

private:
    /// The servers that each client connects to.
    using ServersByClient = std::map<std::string, command::NodeSelection>;

    bool hasStarted(const command::StartClient& wanted) const;
    bool wasExecuted(const command::Command& wanted, const ServersByClient& servers) const;

    ServersByClient m_servers;
    std::vector<command::Command> m_executed;  ///< The executed commands, with their node selectors resolved.
};

}  // namespace qs::scenario
