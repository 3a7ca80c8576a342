// Builds trace batches manually for view tests. Records get consecutive sequence numbers, and transactions form a
// single history.
#pragma once

#include "engine/trace/record/batch.h"

namespace qs::test {

class Batches {
public:
    /// Appends a record and returns its seq.
    std::uint64_t add(VirtualTime at, int node, const trace::Event& event, std::uint64_t cause = 0) {
        m_batch.records.push_back({++m_seq, at, cause, NodeId::fromByte(static_cast<std::uint8_t>(node)), event});
        m_batch.endTime = at;
        return m_seq;
    }
    /// Appends a transaction that creates `path`.
    trace::TxnRef create(Zxid zxid, const std::string& path) {
        tree::Txn txn;
        txn.zxid = zxid;
        txn.body = tree::CreateTxn{path, tree::Data("x"), tree::openAcl(), tree::ZnodeKind::Persistent, 1};
        m_batch.txns.push_back({std::make_shared<const tree::Txn>(txn), {m_txns}});
        return {++m_txns};
    }
    trace::MessageSent message(int to, trace::MessageKind kind, Zxid zxid, VirtualTime expectedAt) const {
        trace::MessageSent m{};
        m.to = NodeId{static_cast<std::uint8_t>(to)};
        m.kind = kind;
        trace::ensureContentMatchesKind(m);
        const auto number = [&](auto& content) {
            if constexpr (requires { content.zxid; }) content.zxid = zxid;
        };
        std::visit(number, m.content);
        m.expectedAt = expectedAt;
        return m;
    }
    /// Returns everything added since the last call.
    trace::Batch take() { return std::exchange(m_batch, {}); }

private:
    trace::Batch m_batch;
    std::uint64_t m_seq = 0;
    std::uint32_t m_txns = 0;
};

}  // namespace qs::test
