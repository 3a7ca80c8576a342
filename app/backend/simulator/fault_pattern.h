// Gives two protocols that run side by side equivalent faults. Each run elects its own leader, so the same node number
// can mean the leader in one run and a follower in the other. A node's counterpart is the node of the other run that
// has the same place among the faults, and that leads if the node does.
#pragma once

#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/record/active_faults.h"

namespace qs::backend {

/// The leader and the faults of a run, as of the last applied record.
class FaultPattern {
public:
    void apply(const trace::Record& record, const trace::Tables& tables);

    /// Returns a command of this run with each node number replaced by that of its counterpart in `other`. Only the
    /// user's commands change, because a scenario's author has chosen the numbers for both runs. The numbers also
    /// remain if the faults of the runs already differ.
    command::Command equivalentIn(const simulator::Simulator& other, command::Command command,
                                  trace::CommandSource source) const;

private:
    trace::ActiveFaults m_faults;
    NodeSet m_alive;
    NodeId m_leader;
};

}  // namespace qs::backend
