// The transaction log of an Apache ZooKeeper server, as far as its messages reveal it. Writes the log's records to the
// trace.
#pragma once

#include <deque>

#include "engine/server/program/trace_recorder.h"

namespace qs::apache {

using Cause = server::TraceRecorder::Cause;

class InferredLog {
public:
    struct Entry {
        tree::TxnPtr txn;
        Cause cause = {};     ///< The record that caused the commit: the decisive ACK, or a COMMIT.
        Cause proposal = {};  ///< On the leader, the record that caused the proposal.
        NodeSet acks = {};    ///< On the leader, the servers that have acknowledged the proposal.
    };

    /// `last` is the last transaction on disk, or null. The server applies its whole log when it starts.
    InferredLog(server::TraceRecorder& recorder, tree::TxnPtr last);

    /// Returns the last transaction, or null if the log is empty.
    const tree::TxnPtr& lastTxn() const { return m_unapplied.empty() ? m_applied : m_unapplied.back().txn; }
    /// Returns the last applied transaction, or null if there is none.
    const tree::TxnPtr& appliedTxn() const { return m_applied; }
    Zxid lastZxid() const { return lastTxn() ? lastTxn()->zxid : Zxid{}; }
    Zxid appliedZxid() const { return m_applied ? m_applied->zxid : Zxid{}; }
    /// Returns the logged transactions that are not applied yet, in zxid order.
    std::deque<Entry>& unapplied() { return m_unapplied; }
    /// Returns the unapplied transaction with this zxid, or null if there is none.
    Entry* findUnapplied(Zxid zxid);
    /// Returns the most recently applied transactions, in zxid order.
    const std::deque<Entry>& recentlyApplied() const { return m_recent; }

    /// Does nothing if the log already reaches the transaction's zxid.
    void append(const tree::TxnPtr& txn);
    /// Removes the transactions after `zxid`, if there are any.
    void truncate(Zxid zxid);
    /// Replaces the log with the leader's snapshot at `zxid`.
    void installSnapshot(Zxid zxid);
    /// Records a write that is already durable, together with all earlier writes.
    void persist(zab::DurableOp op);
    /// Records that the transactions up to `zxid` are durable. Subsequent records have the same cause as the last one.
    void markDurable(Zxid zxid);
    /// Applies the transactions up to `zxid`. `cause` is the evidence for their commit.
    void applyUpTo(Zxid zxid, Cause cause);

private:
    void resetTree(Zxid zxid);

    server::TraceRecorder& m_recorder;
    tree::TxnPtr m_applied;
    std::deque<Entry> m_unapplied;
    std::deque<Entry> m_recent;
    std::deque<std::pair<Zxid, std::uint64_t>> m_unsynced;  ///< The zxid and write ID of each unsynced transaction.
    std::uint64_t m_lastWrite = 0;
};

}  // namespace qs::apache
