// The simulated faults on a server's peer links, as set by its supervisor.
#pragma once

#include <chrono>
#include <map>
#include <set>

#include "engine/base/containers.h"
#include "engine/server/control/control_command.h"

namespace qs::server {

class LinkFaults {
public:
    void apply(const control::CutLink& command) {
        std::set<NodeId>& cut = command.isIncoming ? m_in : m_out;
        if (command.isCut) {
            cut.insert(command.peer);
        } else {
            cut.erase(command.peer);
        }
    }
    void apply(const control::DelayLink& command) {
        m_delays[command.peer] = std::chrono::microseconds(command.delay.us);
    }

    /// Returns true if all data from `peer` is held back.
    bool isInboundCut(NodeId peer) const { return m_in.contains(peer); }
    /// Returns true if no new connection to `peer` can be established. On an existing connection, each direction is cut
    /// separately.
    bool blocksDialing(NodeId peer) const { return m_in.contains(peer) || m_out.contains(peer); }
    /// Returns the delay applied to data from `peer`.
    std::chrono::microseconds delayFrom(NodeId peer) const { return valueOr(m_delays, peer); }

private:
    std::set<NodeId> m_in;
    std::set<NodeId> m_out;
    std::map<NodeId, std::chrono::microseconds> m_delays;
};

}  // namespace qs::server
