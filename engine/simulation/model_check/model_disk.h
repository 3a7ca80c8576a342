// The disk of a replica in the explorer. Durable operations become file operations of storage/, and each sync is an
// event of its own. The disk judges its durable content by Z-12 and Z-13, and reports which transactions it removed,
// for Z-15 (verification.md 2).
#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "engine/server/storage/memory_files.h"
#include "engine/server/storage/recover.h"
#include "engine/simulation/model_check/histories.h"
#include "engine/simulation/model_check/state_search.h"

namespace qs::explorer {

/// The durable content of a disk, as check::DurableLogs derives it from a trace.
struct DurableLog {
    std::vector<TxnHash> txns;    ///< durable transactions, in zxid order
    std::size_t validPrefix = 0;  ///< number of transactions, from the start of `txns`, that form one history
    Epoch acceptedEpoch;
    Epoch currentEpoch;

    bool contains(TxnHash txn) const;
    /// The transaction with that zxid among the first `sound` ones of `txns`; 0: there is none.
    TxnHash find(Zxid zxid, const Histories& histories) const;
};

class ModelDisk {
public:
    explicit ModelDisk(const Histories& histories) : m_histories(&histories) {}

    /// Starts a process on this disk. Returns the state that the process reads; nullopt: the files cannot be read, and
    /// takeViolation() says why.
    std::optional<zab::DurableState> start();
    /// Ends the process only. Finished writes stay in the page cache, so none of them is lost; waiting operations are
    /// dropped.
    void crash();
    void enqueue(const zab::Persist& persist);
    /// Carries out file operations up to the next sync.
    void runUntilSync();
    bool syncing() const { return m_syncing; }
    /// Completes the sync under way. Returns the id of the last durable persist, or 0 if no persist became durable.
    /// Requires: syncing().
    std::uint64_t finishSync();

    const DurableLog& durable() const { return m_durable; }
    /// Returns and clears the first property that the disk broke.
    std::optional<InvariantViolation> takeViolation() { return std::exchange(m_violation, std::nullopt); }
    /// Transactions that truncations, snapshots and starts have removed from the disk since the last call.
    std::vector<TxnHash> takeRemoved() { return std::exchange(m_removed, {}); }

    /// Adds the state of the disk to `out`. Omits which bytes are synced, since the power never fails here. Writes the
    /// ids of persists relative to `durable`, the id of the last durable persist.
    void appendState(std::uint64_t durable, StateEncoding& out) const;

private:
    void markDurable(const zab::DurableOp& op);
    void appendDurableTxn(TxnHash txn);
    void setDurableHistory(std::vector<TxnHash> txns);
    void setDurableEpochs(Epoch accepted, Epoch current);
    void applyRecoveredState(const zab::DurableState& found);
    void checkEpochs(Epoch accepted, Epoch current);
    void reportViolation(const char* check, std::string text);

    const Histories* m_histories;
    storage::MemoryFiles m_files;
    std::optional<storage::Store> m_store;  ///< none while no process runs
    std::vector<zab::Persist> m_waiting;    ///< persists that are ordered, but not yet turned into file operations
    std::deque<zab::Persist> m_inFlight;
    std::deque<storage::Step> m_steps;
    bool m_syncing = false;
    DurableLog m_durable;
    std::optional<InvariantViolation> m_violation;
    std::vector<TxnHash> m_removed;
};

}  // namespace qs::explorer
