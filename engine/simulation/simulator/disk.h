// The disk of one simulated computer. The storage of its process turns durable operations into file operations, which
// run one by one on a directory in memory. A sync takes virtual time; a crash can fall between any two file operations.
#pragma once

#include <deque>
#include <optional>

#include "engine/server/storage/memory_files.h"
#include "engine/simulation/simulator/storage.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/disk_faults.h"

namespace qs::sim {

class Disk {
public:
    enum class Work : std::uint8_t {
        None,     ///< nothing waits, or a sync is under way already
        Started,  ///< a sync has begun: call finish() when its time is over
        Failed,   ///< the process must end: failure() says why
    };

    explicit Disk(Protocol protocol) : m_storage(protocol) {}

    /// Starts a process on this disk: reads the directory and repairs it. Writes to the trace how the durable state
    /// differs from what the trace has recorded so far. `fresh` is the tree that a new disk begins with. nullopt: the
    /// start failed, and failure() says why.
    std::optional<Durable> start(NodeId node, const tree::Tree& fresh, Journal& journal);
    /// Reason why a process cannot start from damaged files; empty if it can. Ignores the faults of change().
    std::string problem() const;

    /// The transaction that ends the log once all operations ordered so far are done.
    trace::TxnRef lastQueuedTxn() const { return m_storage->lastQueuedTxn(); }
    /// Queues a durable operation of the node's protocol; writes TxnLogged to the trace for a transaction.
    template <class Op>
    void enqueue(NodeId node, const machine::Persist<Op>& persist, Journal& journal) {
        m_storage.queuePersist(node, persist, journal);
    }
    /// Carries out file operations until a sync begins or nothing waits.
    Work advance(const Journal& journal);
    /// Completes the sync under way. If more persists are durable after it, sets `durable` to the id of the last one.
    /// Returns false if the sync failed: the process must end. Requires: busy().
    bool finish(NodeId node, Journal& journal, std::uint64_t& durable);
    bool busy() const { return m_syncing; }
    /// Whether the sync under way stores anything but openings of sessions.
    bool busyWithMoreThanSessions() const;

    /// Total size of the files in bytes, unsynced writes included.
    std::uint64_t bytes() const;
    /// Seq of the trace record that caused the file operations under way. If several persists share these operations,
    /// it is the record that caused the first persist.
    std::uint64_t workCause() const { return m_workCause; }
    /// Queues the file operations that save a snapshot beside the log, if one is due and no file operation is under
    /// way. advance() carries them out. See Storage::snapshotIfDue().
    void snapshotIfDue(NodeId node, const Process& process, std::size_t snapCount, Journal& journal);

    /// Ends the process only. Finished writes stay in the page cache, so none of them is lost; waiting operations are
    /// dropped.
    void crash();
    /// Ends the process and turns the computer off: writes that were not synced may be lost, wholly or in part.
    void losePower(Rng& rng);

    /// Gives this disk one more fault.
    /// - Ok: none any more; also cancels dieAfter().
    /// - Full: no file can be created; an append writes half of its bytes, then fails (ENOSPC).
    /// - NoFiles: no file can be created (EMFILE).
    /// - Failing: every sync fails (EIO).
    /// - Short: each write takes two operations.
    /// - Lying: syncs return success and do nothing. This is outside the fault model (verification.md 3).
    /// - Slow: each sync takes `factor` times as long.
    /// - Held: each sync lasts until a command ends it.
    void change(trace::DiskChanged what);
    /// Whether change(Ok) would end anything.
    bool isFaulty() const { return m_faults.any() || m_scheduledCrash; }
    bool held() const { return m_faults.has(trace::DiskState::Held); }
    std::int64_t slow() const { return m_faults.factor(); }
    /// Lets the process carry out `operations` more file operations and die at the next one. `power`: the computer
    /// loses its power too. An earlier end of the process cancels this.
    void dieAfter(std::uint64_t operations, bool power) { m_scheduledCrash = {operations, power}; }

    /// Reason why the damage is impossible ("has no file to lose"); empty if it is possible.
    Text damageProblem(const command::DiskFault& damage) const;
    /// Damages the files and returns a description for the trace. Requires: the process is dead, and damageProblem() is
    /// empty.
    Text applyDamage(const command::DiskFault& damage, Rng& rng);
    /// Exchanges the files of the two disks. Requires: both processes are dead.
    void swapWith(Disk& other);

    struct Failure {
        Text text;
        bool power = false;
        bool unreadable = false;   ///< start() could not read the disk
        bool isDiskError = false;  ///< the disk itself failed, not the process or the computer
    };
    const Failure& failure() const { return m_failure; }
    /// Drops all waiting operations. Used by mutants (base/mutant.h) that survive a disk failure. `reopen`: later
    /// operations work again; otherwise they are ignored. Returns the id of the last persist that was dropped, 0 if
    /// there was none.
    std::uint64_t dropQueued(bool reopen);

private:
    struct ScheduledCrash {
        std::uint64_t operations = 0;
        bool power = false;
    };

    bool performOp(const storage::FileOp& op);
    bool writeHalf();
    Text flipBit(std::optional<Zxid> zxid, Rng& rng);
    Text tearLastRecord();
    Text corruptSector(bool misdirected, Rng& rng);
    bool fail(Text text, bool power = false);
    bool failWithDiskError(Text text);

    storage::MemoryFiles m_files;
    AnyStorage m_storage;
    std::deque<storage::Step> m_steps;  ///< file operations under way
    std::uint64_t m_workCause = 0;      ///< see workCause()
    bool m_syncing = false;

    trace::DiskFaults m_faults;
    std::optional<ScheduledCrash> m_scheduledCrash;
    bool m_skippedFsync = false;  ///< a sync was skipped, and the power has not failed since
    /// Files were damaged, or the power failed after a skipped sync, and no start has read the disk since.
    bool m_damaged = false;
    Failure m_failure;
};

}  // namespace qs::sim
