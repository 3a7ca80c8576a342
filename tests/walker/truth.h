// What is really the case at one moment of a run. It asks a copy of the simulator, and never the views' projections.
#pragma once

#include <optional>

#include "app/backend/simulator/simulator_run.h"

namespace qs::walker {

class Truth {
public:
    /// Copies the simulator of `run`, or replays the run up to an earlier `moment`, which must end a step. Returns
    /// nullopt if that replay would take too long. Requires: the run can be saved.
    static std::optional<Truth> at(backend::SimulatorRun& run, const Cursor& moment);

    const simulator::Simulator& simulator() const { return m_simulator; }
    NodeSet runningNodes() const;
    /// Returns the running voters whose links with `node` are not cut in either direction.
    NodeSet votersReachableFrom(NodeId node) const;
    /// Makes writers() disregard the messages that a scenario holds only to show them one at a time.
    void releaseMessages() { (void)m_simulator.execute(command::ReleaseAll{}, trace::CommandSource::Scenario); }

    /// The nodes at which a new client's write succeeds.
    struct Writers {
        NodeSet now;         ///< It succeeds before any node changes its role.
        NodeSet soon;        ///< It succeeds within a few timeouts, possibly after an election. This includes `now`.
        NodeSet afterRetry;  ///< The nodes that lost the first write to a change of roles, and accept another.
        bool hasKilledNode = false;  ///< The attempt has set off a crash that the user has armed.
    };
    /// Tries one write on each node.
    const Writers& writers();

private:
    explicit Truth(simulator::Simulator simulator) : m_simulator(std::move(simulator)) {}

    simulator::Simulator m_simulator;
    std::optional<Writers> m_writers;
};

}  // namespace qs::walker
