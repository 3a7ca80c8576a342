// The election ports of simulated servers. server::ElectionConnectionManager runs on them in virtual time just as it
// does on sockets.
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "engine/base/ids.h"
#include "engine/server/net/transport.h"
#include "tests/operator_fuzz/scheduler.h"

namespace qs::fuzz {

class VoteNetwork {
public:
    VoteNetwork(Scheduler& scheduler, std::function<bool(NodeId, NodeId)> isCut)
        : m_scheduler(scheduler), m_isCut(std::move(isCut)) {}

    /// Returns the transport for a new process. The server's previous process must have ended.
    std::unique_ptr<server::Transport> createTransport(NodeId server);
    /// Closes a process's port and connections. Call this before destroying its ElectionConnectionManager.
    void closeAll(NodeId server);
    /// Breaks the connections between two servers and notifies both ends immediately.
    void breakLinks(NodeId a, NodeId b);

private:
    class End;
    class Port;
    struct ListeningPort {
        NodeId server;
        server::Transport::OnConnection onAccept;
    };
    void connect(NodeId from, std::uint16_t port, const server::Transport::OnConnection& onDone);

    Scheduler& m_scheduler;
    const std::function<bool(NodeId, NodeId)> m_isCut;
    std::map<std::uint16_t, ListeningPort> m_listening;  ///< Keyed by port, because all servers share one host name.
    std::vector<std::weak_ptr<End>> m_ends;
    std::uint16_t m_lastPort = 0;
};

}  // namespace qs::fuzz
