// The faults of the clients of a local cluster. A command names a client, but a server knows only sessions, so this
// class applies each fault to every session that its client opens.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/backend/local/server_supervisor.h"

namespace qs::backend {

class LocalClientFaults {
public:
    /// Returns the current session of a client, or a null ID.
    using SessionLookup = std::function<SessionId(const std::string& client)>;
    /// The referenced objects must outlive this one.
    LocalClientFaults(ServerSupervisor& servers, LocalTraceSource& traceSource, SessionLookup sessionOf)
        : m_servers(servers), m_trace(traceSource), m_sessionOf(std::move(sessionOf)) {}

    ClientFault faultOf(const std::string& client) const;
    /// Returns the active faults, ordered by client.
    std::vector<Fault> all() const;
    /// Returns the control commands that a server needs when it starts.
    std::vector<control::ControlCommand> startupCommands(NodeId server) const;
    /// Whether the response to the session's next write will be dropped.
    bool dropsResponse(SessionId session) const { return m_droppingResponse.contains(session); }

    /// Replaces the client's network fault, and writes it to the trace.
    void set(const std::string& client, const ClientFault& fault);
    /// Clears all network faults. Returns false if there were none.
    bool healAll();
    /// Moves the fault of a client to its new name.
    void rename(const std::string& before, const std::string& after);
    void dropResponse(SessionId session);
    /// Processes the next trace records, and applies the faults to new sessions.
    void update(const trace::Batch& batch);

private:
    struct SessionFault : ClientFault {
        /// All sessions that the client has had since the fault was injected. Ended sessions are kept, because the
        /// client may try to resume one.
        std::set<SessionId> sessions = {};
    };

    void send(SessionId session, const ClientFault& fault);
    void record(const std::string& client, const ClientFault& fault);

    ServerSupervisor& m_servers;
    LocalTraceSource& m_trace;
    const SessionLookup m_sessionOf;
    std::map<std::string, SessionFault> m_faults;
    std::set<SessionId> m_droppingResponse;
};

}  // namespace qs::backend
