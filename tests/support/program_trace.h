// Writes the trace of a program under test by hand. Session N uses connection N at first.
#pragma once

#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/batch.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/fault_events.h"

namespace qs::test {

class ProgramTrace {
public:
    static constexpr std::int32_t SessionTimeoutMs = 3000;

    VirtualTime now() const { return m_now; }
    void wait(std::int64_t ms) { m_batch.endTime = m_now = m_now + VirtualTime::ofMs(ms); }
    /// Replaces the English of all later reasons, as a change of their wording would.
    void rewordReasons() { m_rewordsReasons = true; }

    /// The effects that follow belong to this command.
    void issue(const command::Command& command, trace::CommandSource source = trace::CommandSource::Scenario) {
        m_lastCommand = add(0, trace::CommandIssued{source, text(command::format(command))});
    }
    void issue(const std::string& command, trace::CommandSource source = trace::CommandSource::Scenario) {
        issue(*command::parse(command), source);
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
        if (m_rewordsReasons) reason.english = "reworded " + std::to_string(m_seq);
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
    template <class Body>
    void commit(std::uint32_t session, const Body& body) {
        tree::Txn txn;
        txn.session = SessionId{session};
        txn.cxid = m_xid;
        txn.zxid = Zxid{(std::uint64_t{1} << 32U) + m_txnCount + 1};
        txn.body = body;
        m_batch.txns.push_back({std::make_shared<const tree::Txn>(txn), {m_txnCount}});
        const trace::TxnRef ref{++m_txnCount};

        trace::Committed committed{};
        committed.zxid = txn.zxid;
        committed.txn = ref;
        add(1, committed);
        trace::Applied applied{};
        applied.zxid = txn.zxid;
        applied.txn = ref;
        add(1, applied);
    }
    void end(std::uint32_t session) { commit(session, tree::CloseSessionTxn{}); }

    /// Returns everything added since the last call.
    trace::Batch take() {
        m_batch.endTime = m_now;
        return std::exchange(m_batch, {});
    }

private:
    struct Link {
        int node = 0;
        ConnectionId connection;
    };

    static NodeId nodeId(int node) { return NodeId::fromByte(static_cast<std::uint8_t>(node)); }
    std::uint64_t add(int node, const trace::Event& event, std::uint64_t cause = 0) {
        m_batch.records.push_back({++m_seq, m_now, cause, nodeId(node), event});
        return m_seq;
    }
    trace::TextRef text(const Text& value) {
        m_batch.texts.push_back(value);
        return {++m_textCount};
    }

    trace::Batch m_batch;
    VirtualTime m_now = VirtualTime::ofMs(1);
    std::map<std::uint32_t, Link> m_links;
    std::uint64_t m_seq = 0;
    std::uint64_t m_lastCommand = 0;
    std::uint32_t m_textCount = 0;
    std::uint32_t m_txnCount = 0;
    std::uint32_t m_lastResumedConnection = 100'000;
    std::int32_t m_xid = 0;
    bool m_rewordsReasons = false;
};

}  // namespace qs::test
