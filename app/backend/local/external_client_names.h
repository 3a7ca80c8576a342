// Names of the programs that are connected to server processes. The servers know sessions, and commands know names. A
// name belongs to a session, and after its end to the program that had the session (program_names.h).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/backend/net/program_names.h"
#include "engine/trace/record/batch.h"

namespace qs::app {

class ExternalClientNames {
public:
    explicit ExternalClientNames(ProgramNames programs = ProgramNames()) : m_programs(std::move(programs)) {}

    /// Takes the next records of the trace. Returns the connections of sessions that have no name yet.
    std::vector<ConnectionId> update(const trace::Batch& batch, const trace::Tables& tables);
    /// Gives the client of the connection the name that ProgramNames chooses, and returns it. Requires: update() has
    /// returned the connection.
    std::string assignName(ConnectionId connection, const PeerProgram& program, const ProgramNames::UseOf& useOf);
    /// Gives the client another name, and returns the one before. Requires: isConnected(connection), and !keeps(name).
    std::string rename(ConnectionId connection, const std::string& name);

    bool has(const std::string& name) const { return m_byName.contains(name); }
    /// Whether a program has the name, or gets it back when it comes again.
    bool isReserved(const std::string& name) const { return has(name) || m_programs.isReserved(name); }
    /// Whether the connection is open and has a client with a name.
    bool isConnected(ConnectionId connection) const;
    /// Whether a client of any kind has opened or resumed the session, and it has not ended.
    bool isOpen(SessionId session) const { return m_open.contains(session); }
    /// No session: there is no such client.
    SessionId sessionOf(const std::string& name) const;
    /// The node to which the client is connected; none: it is not connected.
    NodeId nodeOf(const std::string& name) const;
    /// Number of connections from outside.
    std::size_t size() const { return m_connections.size(); }

private:
    struct Connection {
        NodeId node;
        SessionId session;                          ///< none: the client has opened none yet
        std::set<std::string> isolatedAtOpen = {};  ///< m_isolated when the session was opened
    };

    void forget(SessionId session);

    std::map<ConnectionId, Connection> m_connections;  ///< open connections from outside
    std::map<SessionId, std::string> m_names;          ///< by open session
    std::map<std::string, SessionId> m_byName;         ///< the reverse of m_names
    std::set<SessionId> m_open;                        ///< see isOpen()
    std::set<std::string> m_isolated;                  ///< clients that are cut off, as far as the trace has told
    ProgramNames m_programs;
};

}  // namespace qs::app
