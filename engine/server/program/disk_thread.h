// The disk writer thread. It executes the replica's Persist operations in order and reports the last durable one.
// Operations that queue up while the disk is busy share one sync (group commit), and GroupCommitPolicy decides how long
// to wait for more. If logs are not synced, submit() writes small batches inline, which is faster than waking the
// thread.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <variant>
#include <vector>

#include "engine/server/files/data_directory.h"
#include "engine/server/program/group_commit_policy.h"
#include "engine/server/replica/statistics.h"
#include "engine/server/storage/request_log_store.h"
#include "engine/trace/record/disk_faults.h"

namespace qs::server {

/// The part of a DiskThread that does not depend on the protocol. It executes and times file operations, and injects
/// faults.
class DiskWriter {
public:
    /// Callbacks that run on the disk thread or inside submit(). They must not call submit().
    struct Callbacks {
        /// Called when all writes up to and including `id` are durable.
        std::function<void(std::uint64_t id)> onDurable;
        std::function<void(const std::string& reason)> onFailed;  ///< the disk has failed; nothing more is written
        /// Called after each sync of a log, with the time that the sync and its writes have taken. May be empty.
        std::function<void(const std::string& file, std::chrono::milliseconds duration)> onLogSynced;
    };

    /// See trace::DiskFaults::apply().
    void setFault(FaultKind kind, VirtualTime syncDelay);
    /// Log sync and snapshot durations, in milliseconds, since startup or the last resetTimings().
    struct DiskTimings {
        replica::MetricSummary logSyncTimes;
        replica::MetricSummary snapshotTimes;
    };
    DiskTimings timings() const;
    void resetTimings();

protected:
    DiskWriter(DataDirectory directory, Callbacks callbacks)
        : m_directory(std::move(directory)), m_callbacks(std::move(callbacks)) {}
    /// Executes the steps and calls the callbacks. Returns false if the disk has failed.
    bool execute(const storage::FileSteps& steps);
    /// Ends the current delay of a slow disk, and skips all later ones.
    void stopDelaying();
    /// Writes and syncs a snapshot file.
    Result<void> writeSnapshotFile(const std::string& name, const DataDirectory::ContentWriter& fill);

    DataDirectory m_directory;
    Callbacks m_callbacks;
    std::atomic<trace::DiskFaults> m_faults{};  ///< written by only one thread

private:
    Result<void> execute(const storage::FileOp& op);
    Result<void> checkInjectedFaults(const storage::FileOp& op) const;
    void delaySync();

    std::mutex m_delayMutex;
    std::condition_variable m_delayChanged;
    bool m_hasStoppedDelaying = false;  ///< guarded by m_delayMutex
    /// The time spent on log writes since the last sync. With direct I/O, a slow disk also delays the writes.
    std::chrono::steady_clock::duration m_logWriteTime{};
    mutable std::mutex m_timesMutex;
    DiskTimings m_times;  ///< guarded by m_timesMutex
};

/// `Store` is storage::Store or a storage::RequestLogStore.
template <class Store>
class DiskThread : public DiskWriter {
public:
    using Persist = typename Store::Persist;
    using SnapshotPtr = typename Store::SnapshotPtr;

    DiskThread(DataDirectory directory, Store store, Callbacks callbacks);
    /// Waits until everything submitted has been written and reported, or the disk has failed, and then stops the
    /// thread. Abandons any snapshot in progress.
    ~DiskThread();

    /// Submits the operations, to be written in order, and clears the vector.
    void submit(std::vector<Persist>& persists);
    /// Writes a snapshot on a separate thread, so that other operations do not wait for it. Does nothing if a snapshot
    /// is already in progress. The snapshot's last transaction must already have been submitted.
    void saveSnapshot(SnapshotPtr snapshot);
    bool isSavingSnapshot() const { return m_snapshotting; }

private:
    struct SnapshotWritten {
        Zxid zxid;
        Result<void> result;
    };
    using Work = std::variant<Persist, SnapshotPtr, SnapshotWritten>;  // A SnapshotPtr marks the start of a snapshot.

    void run();
    bool waitForWork(std::vector<Work>& work);
    bool canWriteInline(const std::vector<Persist>& persists) const;
    bool write(std::vector<Work>& work);
    bool finishSnapshot(const SnapshotWritten& written);
    void writeSnapshot(const SnapshotPtr& snapshot);

    Store m_store;
    std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<Work> m_waiting;      ///< work queue; guarded by m_mutex
    std::size_t m_wakeThreshold = 1;  ///< queue length that wakes the disk thread; guarded by m_mutex
    bool m_urgent = false;            ///< an operation other than a log entry is queued; guarded by m_mutex
    bool m_writing = false;           ///< the disk thread is writing or has stopped after an error; guarded by m_mutex
    bool m_failed = false;            ///< a write performed directly by submit() has failed; guarded by m_mutex
    bool m_stopping = false;          ///< the disk thread must exit once the queue is empty; guarded by m_mutex
    std::atomic<bool> m_snapshotting = false;  ///< a snapshot is being written or has not been renamed yet
    /// The history was truncated or replaced while a snapshot of it was being written, so the snapshot must be dropped.
    bool m_snapshotIsStale = false;
    GroupCommitPolicy m_groupCommit;                       ///< accessed only by the disk thread
    std::chrono::steady_clock::time_point m_lastWriteEnd;  ///< accessed only by the disk thread
    std::atomic<bool> m_abandonSnapshot = false;
    std::thread m_snapshotThread;
    std::thread m_thread;
};

}  // namespace qs::server
