// Notices when the task of a lesson is done, however the pupil does it. A fault counts when the ensemble is as the
// commands of the task would leave it. A request counts whatever its client is called, and whatever value it writes.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/command/command.h"

namespace qs::scenario {

/// The command with the nodes that it means at this moment, by their numbers, and the holder of the lock by its name.
command::Command resolveSelectors(command::Command command, const sim::Simulator& simulator);
/// Whether the command crashes, freezes or cuts off nodes, or ends that.
bool isFault(const command::Command& command);
/// Whether the command is such a fault and no part of the task. Both are as resolveSelectors() returns them.
bool isUnrelatedFault(const command::Command& executed, const std::vector<command::Command>& task);

class TaskTracker {
public:
    /// Forgets all commands given so far. To be called when a page of a lesson begins.
    void clear() { m_executed.clear(); }
    /// To be called for each command that the Lab has carried out, as resolveSelectors() returned it before.
    void add(const command::Command& executed);
    /// The commands of a task that are still to be done; empty: it is done. `task`: all, as resolveSelectors() returns
    /// them.
    std::vector<command::Command> remaining(const std::vector<command::Command>& task,
                                            const sim::Simulator& simulator) const;

private:
    using Servers = std::map<std::string, command::Selection>;  ///< the servers that a client tries, by its name

    bool wasExecuted(const command::Command& wanted, const Servers& servers) const;

    Servers m_servers;
    std::vector<command::Command> m_executed;  ///< with nodes by number
};

}  // namespace qs::scenario
