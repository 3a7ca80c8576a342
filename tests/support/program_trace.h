// Writes the trace of a program under test by hand. Session N uses connection N at first.
#pragma once

#include "engine/base/phrases.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/fault_events.h"
#include "tests/support/handwritten_trace.h"

namespace qs::test {

class ProgramTrace : public HandwrittenTrace {
public:
    static constexpr std::int32_t SessionTimeoutMs = 3000;

    ProgramTrace() { pass(1ms); }

    /// Replaces the English of all later reasons, as a change of their wording would.
    void rewordReasons() { m_rewordsReasons = true; }

    /// The effects that follow belong to this command.
    void issue(const auto& command, trace::CommandSource source = trace::CommandSource::Scenario) {
        m_lastCommand = HandwrittenTrace::issue(command, source);
    }
    void cutClient(const std::string& client, NodeSet from) {
        add(0, clientLinkEvent(text(client), from.bits(), {}), m_lastCommand);
    }
    void setFault(FaultKind kind, int node, bool on) {
        add(node, trace::FaultChanged{.kind = kind, .on = on, .from = nodeId(node)}, m_lastCommand);
    }
    void kill(int node) { add(node, trace::NodeKilled{}, m_lastCommand); }
    void restart(int node) { add(node, trace::NodeStarted{2}, m_lastCommand); }

    void open(std::uint32_t session, int node = 1, const std::string& client = "program") {
        issue(command::NameClient{ConnectionId{session}, client}, trace::CommandSource::ExternalClient);
        m_links[session] = {node, ConnectionId{session}};
        add(node, trace::SessionOpened{ConnectionId{session}, SessionId{session}, SessionTimeoutMs, false});
    }
    void resume(std::uint32_t session, int node) {
        m_links[session] = {node, ConnectionId{++m_lastResumedConnection}};
        add(node, trace::SessionOpened{m_links[session].connection, SessionId{session}, SessionTimeoutMs, true});
    }
    void disconnect(std::uint32_t session, Text reason = makeText<Phrase::ClientClosed>()) {
        if (m_rewordsReasons) reason.english = "reworded " + std::to_string(++m_rewordedCount);
        const Link& link = m_links.at(session);
        add(link.node, trace::ClientDisconnected{link.connection, SessionId{session}, text(reason)});
    }
    void request(std::uint32_t session, codec::Opcode opcode, const std::string& path = {}) {
        const Link& link = m_links.at(session);
        add(link.node, trace::ClientCall{link.connection, SessionId{session}, ++m_xid,
                                         static_cast<std::int32_t>(opcode), text(path)});
    }
    /// Answers the last request.
    void respond(std::uint32_t session, codec::Opcode opcode, tree::ErrorCode error = tree::ErrorCode::Ok) {
        const Link& link = m_links.at(session);
        add(link.node, trace::ClientReturn{
                           link.connection, SessionId{session}, m_xid, static_cast<std::int32_t>(opcode), error, {}});
    }
    /// Commits and applies a transaction for the last request.
    void commit(std::uint32_t session, const tree::TxnBody& body) {
        const Zxid zxid = Zxid::of(Epoch{1}, ++m_txnCount);
        const trace::TxnRef ref = txn({SessionId{session}, m_xid, zxid, 0, body});
        add(1, trace::Committed{ref, zxid, 0});
        add(1, trace::Applied{ref, zxid});
    }
    void end(std::uint32_t session) { commit(session, tree::CloseSessionTxn{}); }

private:
    struct Link {
        int node = 0;
        ConnectionId connection;
    };

    std::map<std::uint32_t, Link> m_links;
    std::uint64_t m_lastCommand = 0;
    std::uint32_t m_rewordedCount = 0;
    std::uint32_t m_txnCount = 0;
    std::uint32_t m_lastResumedConnection = 100'000;
    std::int32_t m_xid = 0;
    bool m_rewordsReasons = false;
};

}  // namespace qs::test
