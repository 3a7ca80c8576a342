// Names the external clients of a local cluster. A server holds each request for a new session until this class has
// identified the process (control::RequireAdmission). The name therefore exists before the client's first request, and
// an isolated client cannot escape by opening a new session. Other held requests are left to the FaultInjector.
#pragma once

#include "app/backend/local/external_client_names.h"
#include "app/backend/local/server_supervisor.h"
#include "app/common/monotonic_clock.h"
#include "app/common/net/peer_program.h"
#include "engine/simulation/executor/fault_injector.h"

namespace qs::backend {

class ClientAdmission {
public:
    /// The referenced objects must outlive this one.
    ClientAdmission(ServerSupervisor& servers, LocalTraceSource& traceSource, ExternalClientNames& names,
                    executor::FaultTarget& target, net::ProgramNames::NameStatusLookup statusOf)
        : m_servers(servers), m_trace(traceSource), m_names(names), m_target(target), m_statusOf(std::move(statusOf)) {}

    /// Adds a waiting client. `connection` is the server's own ID for it.
    void add(NodeId server, ConnectionId connection) {
        m_waiting.push_back({server, connection, monotonicNow() - m_trace.origin()});
    }
    /// Processes the next trace records, and admits the clients that no longer have to wait.
    void update(const trace::Batch& batch);

private:
    /// A client passes these stages in order. It can wait in any of them, and can be released before the last one.
    enum class Stage {
        Arrived,   ///< The FaultInjector has not seen the request yet.
        Screened,  ///< The FaultInjector has decided which message the connection loses.
        Named,     ///< The client opens a new session, and has been given its name.
    };
    enum class Outcome { KeepsWaiting, Done };
    struct WaitingClient {
        NodeId server;
        ConnectionId connection;
        VirtualTime since;  ///< In the clock of the trace.
        Stage stage = Stage::Arrived;
        LostMessage messageToLose = LostMessage::None;
        std::optional<net::PeerProgram> program = {};  ///< Caches the lookup of the process, which is slow.
        /// By then, the server has closed the connection or has died.
        QDeadlineTimer deadline{std::chrono::minutes(1)};
    };

    /// Takes the client through as many stages as possible.
    Outcome advance(WaitingClient& client);
    /// Tells the server to stop holding the request. The client keeps waiting if the server is too busy to be told.
    Outcome release(const WaitingClient& client, LostMessage messageToLose);
    /// Returns the message that the connection is to lose, or nullopt if the FaultInjector will release the request
    /// itself. `traced` is the ID of the client's connection in the trace.
    std::optional<LostMessage> askInjector(const WaitingClient& client, ConnectionId traced);
    net::PeerProgram findProgram(ConnectionId connection);
    void assignName(ConnectionId connection, const std::string& name, const net::PeerProgram& program);

    ServerSupervisor& m_servers;
    LocalTraceSource& m_trace;
    ExternalClientNames& m_names;
    executor::FaultTarget& m_target;
    const net::ProgramNames::NameStatusLookup m_statusOf;
    net::PeerProgramFinder m_finder;
    std::vector<WaitingClient> m_waiting;  ///< Oldest first.
};

}  // namespace qs::backend
