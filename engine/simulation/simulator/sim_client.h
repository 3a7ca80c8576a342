// A simulated client: the client's session state machine on a simulated connection.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "engine/client/session/client.h"
#include "engine/simulation/simulator/schedule.h"
#include "engine/trace/command/command.h"

namespace qs::sim {

struct SimClient {
    client::Client machine;
    ConnectionId connection;  ///< connection that is open or being opened; 0: none
    std::uint64_t timerGeneration = 0;
    command::ClientStart start = {};   ///< command that has started the client
    std::vector<NodeId> servers = {};  ///< servers that the client dials
    std::uint32_t dials = 0;           ///< number of connections so far
    ConnectionId twin = {};            ///< rude: connection on which the session comes back a moment earlier; 0: none
    trace::ClientState state = trace::ClientState::Running;
    std::uint64_t requests = 0;  ///< number of requests so far, by command
    /// Number of the request to close the session, as in client::Answer; 0: there is none, or it was withdrawn.
    std::uint64_t closing = 0;
    std::deque<Planned> backlog = {};  ///< events that arrived while the process was frozen
};

/// Latency between a simulated client and any replica, one way.
inline constexpr VirtualTime ClientLatency = VirtualTime::ofMs(1);
/// Time after which a rude client reads what has arrived, on every third connection.
inline constexpr VirtualTime LateReading = VirtualTime::ofMs(60);
/// Time after which a rude client dials again.
inline constexpr VirtualTime RudeBackoff = VirtualTime::ofMs(10);

}  // namespace qs::sim
