// The state of every transaction on every replica, at any moment of the run. The ledger keeps the seq of each change,
// so a past moment needs no replay. A truncation or a snapshot removes only durable transactions: a disk works in
// order, so transactions logged after the order to truncate are not durable yet when the truncation is done.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "app/model/state/interval_index.h"
#include "app/model/store/record_store.h"
#include "app/views/history/txn_log/history_branches.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::app {

/// State of a transaction on a replica.
enum class EntryStep : std::uint8_t {
    Absent,
    Logged,     ///< in the log, not durable yet
    Durable,    ///< synced to disk, or part of a snapshot
    Acked,      ///< durable, and the leader has counted the ack
    Committed,  ///< durable on the leader that has committed it. A learner knows no sooner than it applies it
    Applied,    ///< applied to the tree in memory
    Removed,    ///< removed from the log by a truncation, a snapshot, a crash or a loss on the disk
};

struct EntryMark {
    EntryStep step = EntryStep::Absent;
    bool durable = false;
    bool operator==(const EntryMark&) const = default;
};

/// The changes of a transaction on a replica, each as the seq of its record; 0: none up to the requested moment.
struct EntryHistory {
    std::uint64_t logged = 0;
    std::uint64_t durable = 0;
    std::uint64_t acked = 0;
    std::uint64_t committed = 0;  ///< seq of the record by which any leader committed the transaction
    std::uint64_t applied = 0;
    std::uint64_t removed = 0;
};

class TxnLogIndex final : private Projection {
public:
    TxnLogIndex(const RecordStore& records, const IntervalIndex& intervals, const trace::EnsembleSettings& setting);

    /// Reads new records, for a few milliseconds at most. Returns true if it has read the last one.
    bool readNewRecords();

    /// The rows: voters, then observers.
    const std::vector<NodeId>& replicas() const { return m_replicas; }
    /// The columns: every transaction that was ever in a log, by zxid. Transactions with the same zxid stand in the
    /// order in which the trace first names them.
    const std::vector<trace::TxnRef>& columns() const { return m_columns; }
    /// Column of the transaction; none if it was in no log so far.
    std::optional<std::size_t> columnOf(trace::TxnRef txn) const;
    /// Number of columns, from the left, that existed at `seq`. Approximate if a column was inserted between others
    /// later.
    std::size_t columnsKnownAt(std::uint64_t seq) const;
    bool knownAt(trace::TxnRef txn, std::uint64_t seq) const { return m_seen.at(txn.index) <= seq; }
    /// The transaction that the record is about; 0: none.
    trace::TxnRef transactionOf(const trace::Record& record) const;

    /// The moment after the record `seq`, prepared for many calls of mark().
    struct CursorState {
        std::uint64_t seq = 0;
        std::vector<trace::TxnRef> applied;  ///< by row: last transaction applied to the tree
    };
    CursorState stateAt(std::uint64_t seq) const;
    EntryMark mark(const CursorState& state, std::size_t row, trace::TxnRef txn) const;
    EntryHistory seqs(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const;
    /// Seq of the record that committed the transaction; 0: not committed at `seq`.
    std::uint64_t committedAt(trace::TxnRef txn, std::uint64_t seq) const;

private:
    /// One life of a transaction in the log of a replica, from writing to removal. A removed transaction that is
    /// written again begins a new life. The fields are seqs of records; 0: not yet. `written` stays 0 for a transaction
    /// that came with a snapshot, or that a starting process first found on its disk.
    struct Lifetime {
        std::uint32_t logged = 0;
        std::uint32_t durable = 0;
        std::uint32_t acked = 0;
        std::uint32_t removed = 0;
        std::uint32_t begin() const { return logged ? logged : durable; }
        bool isInLog() const { return begin() != 0 && removed == 0; }
    };
    struct Position {
        std::uint32_t seq;
        trace::TxnRef txn;
    };
    struct Replica {
        std::vector<Lifetime> lifetimes;                         ///< newest life of each transaction, by TxnRef::index
        std::map<trace::TxnRef, std::vector<Lifetime>> earlier;  ///< lives before the newest one, oldest first
        std::vector<trace::TxnRef> unsynced;                     ///< transactions that are written and not durable
        std::vector<Position> tree;                              ///< last applied transaction, from each `seq` on
        std::vector<std::size_t> jumps;  ///< indices in `tree` whose transaction does not follow the previous one
        bool isRecovering = false;       ///< the starting process reports the transactions found on its disk
    };

    void apply(const trace::Record& r) override;
    void applyToDisk(Replica& replica, const trace::Record& r);
    void applyToTree(Replica& replica, const trace::Record& r);
    void write(Replica& replica, trace::TxnRef txn, std::uint32_t seq);
    void persist(Replica& replica, trace::TxnRef txn, std::uint32_t seq);
    void truncate(Replica& replica, Zxid to, std::uint32_t seq);
    void installSnapshot(Replica& replica, trace::TxnRef snapshot, std::uint32_t seq);
    void loseUnsynced(Replica& replica, std::uint32_t seq);
    void loseAll(Replica& replica, std::uint32_t seq);
    void setLastApplied(Replica& replica, trace::TxnRef txn, std::uint32_t seq, bool jump);
    void acknowledge(const trace::Record& r, const trace::ProposalAcked& e);
    void commitHistory(trace::TxnRef upTo, std::uint32_t seq);
    void addColumn(trace::TxnRef txn, std::uint32_t seq);
    void addHistory(trace::TxnRef after, trace::TxnRef upTo, std::uint32_t seq);
    Lifetime& currentLifetime(Replica& replica, trace::TxnRef txn, std::uint32_t seq);
    bool isBefore(trace::TxnRef a, trace::TxnRef b) const;
    trace::TxnRef proposalOf(NodeId leader, Zxid zxid) const;
    Replica* replica(NodeId id);
    bool hasCommitted(std::size_t row, trace::TxnRef txn, std::uint64_t seq) const;
    Lifetime lifetimeAt(const Replica& replica, trace::TxnRef txn, std::uint64_t seq) const;
    std::uint64_t appliedSince(const Replica& replica, trace::TxnRef txn, std::uint64_t seq) const;

    const RecordStore& m_records;
    const IntervalIndex& m_intervals;
    HistoryBranches m_branches;
    std::vector<NodeId> m_replicas;
    std::vector<Replica> m_rows;
    std::vector<trace::TxnRef> m_columns;
    std::vector<std::uint32_t> m_seen;  ///< by TxnRef::index: seq of the record that added the column; 0: no column
    std::vector<std::uint32_t> m_committed;  ///< by TxnRef::index: seq of the committing record; 0: none
    std::uint64_t m_read = 0;
};

}  // namespace qs::app
