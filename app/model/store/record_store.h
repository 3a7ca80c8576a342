// Stores the records of a run that are in memory, for all views. It lives on the GUI thread.
//
// In a long run, these records are a window of the history: a checkpoint, and the consecutive records after it. The
// rest is in the run's recording (app/backend/recording_files/history_pager.h).
#pragma once

#include <deque>
#include <vector>

#include "engine/trace/record/batch.h"
#include "engine/trace/record/checkpoint.h"

namespace qs::model {

class RecordStore {
public:
    /// `roles` is used to name the nodes of a Paxos ensemble. The first batch must contain the table entries that
    /// `checkpoint` refers to.
    explicit RecordStore(const PaxosRules& roles = {}, trace::Checkpoint checkpoint = {});

    /// Requires: the batch follows the previous one with no gap in sequence numbers.
    void append(const trace::Batch& batch);

    const trace::Tables& tables() const { return m_tables; }
    const trace::Checkpoint& checkpoint() const { return m_checkpoint; }
    /// The consecutive records run from firstSeq() to lastSeq().
    std::uint64_t firstSeq() const { return m_checkpoint.lastSeq + 1; }
    std::uint64_t lastSeq() const { return m_checkpoint.lastSeq + m_records.size(); }
    /// Returns whether the record is one of the consecutive records or is retained by the checkpoint.
    bool contains(std::uint64_t seq) const { return seq != 0 && at(seq).seq == seq; }
    /// Returns the record. If contains(seq) is false, returns an empty Notice with sequence number 0.
    const trace::Record& at(std::uint64_t seq) const {
        return seq >= firstSeq() && seq <= lastSeq() ? m_records[seq - firstSeq()] : retainedAt(seq);
    }
    /// Returns the first record after `seq`, which may be a retained one, or null.
    const trace::Record* after(std::uint64_t seq) const;
    /// Returns the sequence number of the last record at or before `time`, but at least firstSeq() - 1.
    std::uint64_t lastSeqAt(VirtualTime time) const;
    /// A step is everything that a node does for one input, or that one command does. The states inside a step never
    /// exist for an observer. These functions return the first and the last record of the step that contains `seq`.
    std::uint64_t startOfStep(std::uint64_t seq) const;
    std::uint64_t endOfStep(std::uint64_t seq) const;
    /// Returns the sequence number of the first record that proposes `txn`, or 0.
    std::uint64_t proposalSeqOf(trace::TxnRef txn) const;
    /// Returns the number of transactions in the history up to and including `txn`.
    std::int64_t positionOf(trace::TxnRef txn) const { return m_txns.at(txn.index).position; }

private:
    struct TxnInfo {
        std::uint64_t proposalSeq = 0;
        std::int64_t position = 0;
    };

    bool continuesStep(std::uint64_t seq) const;
    const trace::Record& retainedAt(std::uint64_t seq) const;
    void indexProposals(const std::vector<trace::Record>& records);

    trace::Tables m_tables;
    trace::Checkpoint m_checkpoint;
    trace::Record m_missing;
    std::deque<trace::Record> m_records;
    std::vector<TxnInfo> m_txns{1};  ///< Indexed by TxnRef::index.
};

}  // namespace qs::model
