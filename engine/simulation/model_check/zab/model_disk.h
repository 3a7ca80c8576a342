// A replica's disk in the model checker. Durable operations are translated to file operations, and each fsync is a
// separate event. The disk checks invariants Z-12 and Z-13 on its durable content, and reports removed transactions so
// that Z-15 can be checked (verification.md 2).
#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "engine/server/storage/memory_files.h"
#include "engine/server/storage/recover.h"
#include "engine/simulation/model_check/state_search.h"
#include "engine/simulation/model_check/zab/history_graph.h"

namespace qs::model_check {

/// The durable content of a disk, as invariants::DurableLogs derives it from a trace.
struct DurableLog {
    std::vector<TxnHash> txns;          ///< The durable transactions, in zxid order.
    std::size_t validPrefixLength = 0;  ///< The length of the prefix of `txns` that forms a single history.
    Epoch acceptedEpoch;
    Epoch currentEpoch;

    bool contains(TxnHash txn) const;
    /// Returns the transaction with this zxid in the valid prefix, or 0 if there is none.
    TxnHash find(Zxid zxid, const HistoryGraph& histories) const;
};

class ModelDisk {
public:
    explicit ModelDisk(const HistoryGraph& histories) : m_histories(&histories) {}

    /// Starts a process on this disk and returns the recovered state. Returns nullopt if the files cannot be read;
    /// takeViolation() then gives the reason.
    std::optional<zab::DurableState> start();
    /// Crashes the process but not the machine. Completed writes survive in the page cache, and queued operations are
    /// dropped.
    void crash();
    void enqueuePersist(const zab::Persist& persist);
    /// Executes file operations up to the next fsync.
    void runUntilSync();
    bool isSyncing() const { return m_syncing; }
    /// Completes the fsync in progress, which must exist. Returns the ID of the last disk write that became durable, or
    /// 0 if none did.
    std::uint64_t finishSync();

    const DurableLog& durableLog() const { return m_durable; }
    /// Returns and clears the first violation found on this disk.
    std::optional<InvariantViolation> takeViolation() { return std::exchange(m_violation, std::nullopt); }
    /// Returns the transactions that truncations, snapshots and restarts have removed since the last call.
    std::vector<TxnHash> takeRemovedTxns() { return std::exchange(m_removed, {}); }

    /// Appends the disk's state to `out`. The encoding omits which bytes are synced, because the model has no power
    /// failures. Persist IDs are encoded relative to `durable`, the ID of the last write that became durable.
    void encodeState(std::uint64_t durable, StateEncoding& out) const;

private:
    void markDurable(const zab::DurableOp& op);
    void appendDurableTxn(TxnHash txn);
    void setDurableHistory(std::vector<TxnHash> txns);
    void setDurableEpochs(Epoch accepted, Epoch current);
    void applyRecoveredState(const zab::DurableState& found);
    void checkEpochs(Epoch accepted, Epoch current);
    void reportViolation(const char* check, std::string text);

    const HistoryGraph* m_histories;
    storage::MemoryFiles m_files;
    std::optional<storage::Store> m_store;  ///< Empty while no process is running.
    /// Queued disk writes that have not been translated to file operations yet.
    std::vector<zab::Persist> m_waiting;
    std::deque<zab::Persist> m_inFlight;
    std::deque<storage::FileStep> m_steps;
    bool m_syncing = false;
    DurableLog m_durable;
    std::optional<InvariantViolation> m_violation;
    std::vector<TxnHash> m_removed;
};

}  // namespace qs::model_check
