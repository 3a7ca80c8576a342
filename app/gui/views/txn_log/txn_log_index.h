// Tracks the state of every transaction on every replica, for the records in memory. The index stores the sequence
// number of each change, so past states need no replay.
//
// Truncations and snapshots remove only durable transactions. A disk executes operations in order, so a transaction
// that is logged after a truncation is issued cannot become durable before the truncation completes.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "app/gui/views/txn_log/history_branches.h"
#include "app/model/store/record_store.h"
#include "engine/analysis/projection.h"
#include "engine/base/membership.h"

namespace qs::views {

/// State of a transaction on a replica.
enum class EntryStage : std::uint8_t {
    Absent,
    Logged,   ///< Appended to the log but not yet durable.
    Durable,  ///< Synced to disk, or included in a snapshot.
    Applied,  ///< Applied to the in-memory data tree.
    Removed,  ///< Removed by a truncation, a snapshot, a crash or a disk failure.
};

struct EntryStatus {
    EntryStage stage = EntryStage::Absent;
    bool isDurable = false;
    bool operator==(const EntryStatus&) const = default;
};

/// The sequence number of each state change of a transaction on a replica. 0 means that the change has not happened
/// yet.
struct EntryHistory {
    std::uint64_t loggedSeq = 0;
    std::uint64_t durableSeq = 0;
    std::uint64_t ackedSeq = 0;
    std::uint64_t committedSeq = 0;  ///< Sequence number of the record in which a leader committed the transaction.
    std::uint64_t appliedSeq = 0;
    std::uint64_t removedSeq = 0;
};

class TxnLogIndex final : private analysis::Projection {
public:
    TxnLogIndex(const model::RecordStore& records, const Membership& membership);

    /// Reads new records for at most a few milliseconds. Returns true if it has caught up.
    bool readNewRecords();
    /// Returns the sequence number of the last record read, ignoring heartbeats and timers.
    std::uint64_t lastActivitySeq() const { return m_lastActivity; }

    /// Returns the node of each row, ordered by ID.
    const std::vector<NodeId>& replicas() const { return m_replicas; }
    /// The columns: every transaction that has been in any log, sorted by zxid. Ties are ordered by first appearance in
    /// the trace.
    const std::vector<trace::TxnRef>& columns() const { return m_columns; }
    /// Returns the transaction's column, or nullopt if it has not been in any log.
    std::optional<std::size_t> columnOf(trace::TxnRef txn) const;
    /// Returns how many leading columns existed at `seq`. The result is approximate if a column was later inserted
    /// between others.
    std::size_t columnCountAt(std::uint64_t seq) const;
    bool isKnownAt(trace::TxnRef txn, std::uint64_t seq) const { return m_seen.at(txn.index) <= seq; }
    /// Returns the transaction that the record refers to, or 0 if there is none.
    trace::TxnRef transactionOf(const trace::Record& record) const;

    /// The state of the replicas after a given record, precomputed for repeated calls to entryStatus().
    struct CursorState {
        std::uint64_t seq = 0;
        std::vector<trace::TxnRef> lastApplied;  ///< The last applied transaction of each row.
    };
    CursorState stateAt(std::uint64_t seq) const;
    EntryStatus entryStatus(const CursorState& state, std::size_t row, trace::TxnRef txn) const;
    EntryHistory entryHistory(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const;
    /// Returns the sequence number of the record that committed the transaction, or 0 if it was not committed at `seq`.
    std::uint64_t commitRecordSeqOf(trace::TxnRef txn, std::uint64_t seq) const;

private:
    /// One lifetime of a transaction in a replica's log, from append to removal. Logging a removed transaction again
    /// starts a new lifetime. The fields are record sequence numbers, or 0 if the event has not happened. `logged`
    /// remains 0 if the transaction arrived in a snapshot or was first seen on disk at startup.
    struct Lifetime {
        std::uint64_t logged = 0;
        std::uint64_t durable = 0;
        std::uint64_t acked = 0;
        std::uint64_t removed = 0;
        std::uint64_t begin() const { return logged ? logged : durable; }
        bool isInLog() const { return begin() != 0 && removed == 0; }
    };
    struct Position {
        std::uint64_t seq;
        trace::TxnRef txn;
    };
    struct Replica {
        std::vector<Lifetime> lifetimes;  ///< The latest lifetime of each transaction, indexed by TxnRef::index.
        std::map<trace::TxnRef, std::vector<Lifetime>> earlier;  ///< Previous lifetimes, oldest first.
        std::vector<trace::TxnRef> unsynced;                     ///< Transactions that are logged but not durable.
        /// The history of the replica's data tree. Each entry pairs a record's sequence number with the last
        /// transaction applied as of that record.
        std::vector<Position> tree;
        /// Indices into `tree` at which the applied history jumps, as after a snapshot or a crash.
        std::vector<std::size_t> jumps;
        std::uint64_t firstGapSeq = 0;  ///< The record at which the replica's trace first has a gap, or 0.
        bool isRecovering = false;      ///< True while a starting server reports the transactions on its disk.
    };

    void apply(const trace::Record& r) override;
    void restore(const trace::Checkpoint& checkpoint) override;
    void applyToDisk(Replica& replica, const trace::Record& r);
    void applyToTree(Replica& replica, const trace::Record& r);
    void write(Replica& replica, trace::TxnRef txn, std::uint64_t seq);
    void persist(Replica& replica, trace::TxnRef txn, std::uint64_t seq);
    void truncate(Replica& replica, Zxid to, std::uint64_t seq);
    void installSnapshot(Replica& replica, trace::TxnRef snapshot, std::uint64_t seq);
    void loseUnsynced(Replica& replica, std::uint64_t seq);
    void loseAll(Replica& replica, std::uint64_t seq);
    void setLastApplied(Replica& replica, trace::TxnRef txn, std::uint64_t seq, bool jump);
    void acknowledge(const trace::Record& r, const trace::ProposalAcked& e);
    void commitHistory(trace::TxnRef upTo, std::uint64_t seq);
    void addColumn(trace::TxnRef txn, std::uint64_t seq);
    void addHistory(trace::TxnRef after, trace::TxnRef upTo, std::uint64_t seq);
    Lifetime& currentLifetime(Replica& replica, trace::TxnRef txn, std::uint64_t seq);
    trace::TxnRef proposalOf(NodeId leader, Zxid zxid) const;
    Replica* replica(NodeId id);
    bool wasAppliedInGap(const CursorState& state, std::size_t row, trace::TxnRef txn) const;
    Lifetime lifetimeAt(const Replica& replica, trace::TxnRef txn, std::uint64_t seq) const;
    std::uint64_t appliedSince(const Replica& replica, trace::TxnRef txn, std::uint64_t seq) const;

    const model::RecordStore& m_records;
    HistoryBranches m_branches;
    std::vector<NodeId> m_replicas;
    std::vector<Replica> m_rows;
    std::vector<trace::TxnRef> m_columns;
    /// The sequence number of the record that added each column, or 0. Indexed by TxnRef::index.
    std::vector<std::uint64_t> m_seen;
    /// The sequence number of the record that committed each transaction, or 0. Indexed by TxnRef::index.
    std::vector<std::uint64_t> m_committed;
    std::uint64_t m_read = 0;
    std::uint64_t m_lastActivity = 0;
};

}  // namespace qs::views
