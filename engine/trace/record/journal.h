// Writes the trace of an ensemble or of one server process: adds seq, time, node and cause to each event, interns its
// text and its transaction, and hands out the records in batches.
#pragma once

#include "engine/trace/record/batch.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::trace {

class Journal {
public:
    void setTime(VirtualTime now) { m_now = now; }
    VirtualTime now() const { return m_now; }
    /// Sets the cause of all records written from here on: the seq of a record, or 0 for none.
    void setCause(std::uint64_t cause) { m_cause = cause; }
    std::uint64_t cause() const { return m_cause; }

    /// Appends a record; returns its seq.
    std::uint64_t write(NodeId node, const Event& event);
    std::uint64_t write(NodeId node, const EmittedEvent& emitted, TxnRef previous = {});
    /// Records since the last call of takeBatch().
    const std::vector<Record>& pendingRecords() const { return m_records; }
    void setRoles(const PaxosRules& roles) { m_tables.setRoles(roles); }
    TextRef text(const Text& text) { return m_tables.intern(text); }
    TxnRef txn(const tree::TxnPtr& txn, TxnRef previous, const TreePtr& state = nullptr) {
        return m_tables.intern(txn, previous, state);
    }
    const Interner& tables() const { return m_tables; }
    /// Records and table entries since the last call.
    Batch takeBatch();
    /// Lets the tables forget old entries, so that they stay small (Interner::evict()). To be called before each
    /// takeBatch(). Requires: nobody reads the last batch with tables() any more, or keeps references to texts.
    void evict() { m_tables.evict(); }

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
