// A trace that a test writes record by record, to reach a state that is hard or impossible to reach in a simulator.
#pragma once

#include <QtGlobal>
#include <utility>

#include "engine/trace/command/command.h"
#include "engine/trace/record/batch.h"
#include "tests/support/durations.h"

namespace qs::test {

/// Returns node `number`, or no node for 0.
inline NodeId nodeId(int number) {
    return NodeId::fromByte(static_cast<std::uint8_t>(number));
}

/// A value for trace::Committed::acks, which has one bit for each node ID.
inline constexpr std::uint64_t AckedByNodes1And2 = 0b110;

class HandwrittenTrace {
public:
    VirtualTime now() const { return m_now; }
    void pass(Time span) { m_now = m_now + span; }
    /// Sets the time of the following records, as in `trace.at(5s).add(...)`.
    HandwrittenTrace& at(Time moment) {
        m_now = moment;
        return *this;
    }

    /// Adds a record, and returns its sequence number.
    std::uint64_t add(NodeId node, const trace::Event& event, std::uint64_t cause = 0) {
        m_batch.records.push_back({++m_lastSeq, m_now, cause, node, event});
        m_tables.parseCommands(std::span(m_batch.records).last(1));
        return m_lastSeq;
    }
    std::uint64_t add(int node, const trace::Event& event, std::uint64_t cause = 0) {
        return add(nodeId(node), event, cause);
    }
    /// Adds the record of a command without executing the command. Returns the record's sequence number.
    std::uint64_t issue(const command::Command& command, trace::CommandSource source = trace::CommandSource::User) {
        return add(0, trace::CommandIssued{source, text(command::format(command))});
    }
    std::uint64_t issue(const std::string& line, trace::CommandSource source = trace::CommandSource::User) {
        const auto command = command::parse(line);
        if (!command) qFatal("%s: %s", line.c_str(), command.error().message().c_str());
        return issue(*command, source);
    }
    /// Adds a NodeStarted record for nodes 1 to `count`.
    void startNodes(int count = 3) {
        for (int node = 1; node <= count; ++node)
            add(node, trace::NodeStarted{1});
    }

    trace::TextRef text(const Text& value) { return m_tables.intern(value); }
    /// Adds a transaction that directly follows `previous` in the history of its proposer.
    trace::TxnRef txn(const tree::Txn& value, trace::TxnRef previous) {
        m_lastTxn = m_tables.intern(std::make_shared<const tree::Txn>(value), previous);
        return m_lastTxn;
    }
    /// Adds a transaction that follows the last one that was added.
    trace::TxnRef txn(const tree::Txn& value) { return txn(value, m_lastTxn); }
    /// Adds a transaction that creates `path`, and follows the last one that was added.
    trace::TxnRef createTxn(Zxid zxid, const std::string& path) {
        tree::Txn value;
        value.zxid = zxid;
        value.body = tree::CreateTxn{path, tree::Data("x"), tree::openAcl(), tree::ZnodeKind::Persistent, 1};
        return txn(value);
    }
    /// Returns the event for a message, which has `zxid` if its kind has one.
    static trace::MessageSent message(int to, trace::MessageKind kind, Zxid zxid, Time expectedAt) {
        trace::MessageSent out{};
        out.to = nodeId(to);
        out.kind = kind;
        out.expectedAt = expectedAt;
        trace::ensureContentMatchesKind(out);

        const auto setZxid = [zxid](auto& content) {
            if constexpr (requires { content.zxid; }) content.zxid = zxid;
        };
        std::visit(setZxid, out.content);
        return out;
    }

    const trace::Tables& tables() const { return m_tables; }
    /// Returns the records since the last takeBatch().
    const std::vector<trace::Record>& records() const { return m_batch.records; }
    /// Returns everything that was added since the last call.
    trace::Batch takeBatch() {
        for (; m_takenTexts < m_tables.textCount(); ++m_takenTexts)
            m_batch.texts.push_back(m_tables.translatableText({m_takenTexts}));
        for (; m_takenTxns < m_tables.txnCount(); ++m_takenTxns) {
            const trace::TxnRef ref{m_takenTxns};
            m_batch.txns.push_back({m_tables.txn(ref), m_tables.previous(ref), m_tables.treeAfter(ref)});
        }

        m_batch.endTime = m_now;
        return std::exchange(m_batch, {});
    }

protected:
    trace::Interner m_tables;

private:
    trace::Batch m_batch;
    VirtualTime m_now;
    std::uint64_t m_lastSeq = 0;
    trace::TxnRef m_lastTxn;
    std::uint32_t m_takenTexts = 1;  ///< Entry 0 of each table is reserved.
    std::uint32_t m_takenTxns = 1;
};

}  // namespace qs::test
