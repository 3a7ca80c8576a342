// The simulated faults between this server and the clients of certain sessions: a cut link or a delay. A fault belongs
// to a session, so it also affects each connection with which the client tries to resume that session.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "engine/server/control/control_command.h"
#include "engine/server/net/stream.h"

namespace qs::server {

class ClientLinkFaults {
public:
    /// Sets, changes or clears the fault of a session. `current` is the session's connection, or null if it has none.
    /// Returns all connections that the change affects.
    std::vector<StreamPtr> set(const control::SetClientFault& command, const StreamPtr& current);
    /// Applies the session's fault to one of its connections. Returns that fault, or null if the session has none.
    const control::SetClientFault* attach(SessionId session, const StreamPtr& stream);

private:
    /// A fault and the connections that it affects. Connections that the server has abandoned stay listed, so that the
    /// client does not see them close while the link is cut.
    struct Fault {
        control::SetClientFault command;
        std::vector<std::weak_ptr<Stream>> streams;
    };

    std::map<SessionId, Fault> m_faults;
};

}  // namespace qs::server
