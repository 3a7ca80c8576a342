// Writes the trace of an ensemble or a single server. It stamps each event with its seq, time, node and cause, interns
// its text and transaction, and returns the records in batches.
#pragma once

#include "engine/trace/record/batch.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::trace {

class Journal {
public:
    void setTime(VirtualTime now) { m_now = now; }
    VirtualTime now() const { return m_now; }
    /// Sets the sequence number of the record that causes all subsequent records. 0 means no cause.
    void setCause(std::uint64_t cause) { m_cause = cause; }
    std::uint64_t cause() const { return m_cause; }

    /// Appends a record and returns its seq.
    std::uint64_t write(NodeId node, const Event& event);
    std::uint64_t write(NodeId node, const EmittedEvent& emitted, TxnRef previous = {});
    /// Returns the records written since the last takeBatch().
    const std::vector<Record>& pendingRecords() const { return m_records; }
    void setPaxosRoles(const PaxosRules& roles) { m_tables.setPaxosRoles(roles); }
    TextRef internText(const Text& text) { return m_tables.intern(text); }
    TxnRef internTxn(const tree::TxnPtr& txn, TxnRef previous, const TreePtr& state = nullptr) {
        return m_tables.intern(txn, previous, state);
    }
    const Interner& tables() const { return m_tables; }
    /// Removes and returns the records and table entries added since the last call.
    Batch takeBatch();
    /// Evicts old table entries to bound memory use. Call this before each takeBatch(). The caller must have finished
    /// reading the previous batch through tables() and must hold no references to texts.
    void evictOldEntries() { m_tables.evictOldEntries(); }
    /// The same, with Interner::evictCommitted().
    void evictCommitted(TxnRef committed) { m_tables.evictCommitted(committed); }

private:
    VirtualTime m_now;
    std::uint64_t m_cause = 0;
    std::uint64_t m_seq = 0;
    Interner m_tables;
    std::vector<Record> m_records;
    std::size_t m_textsTaken = 1;
    std::size_t m_txnsTaken = 1;
};

}  // namespace qs::trace
