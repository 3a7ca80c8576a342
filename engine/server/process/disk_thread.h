// The thread that writes to the disk. Carries out the replica's zab::Persist operations in order, and reports the last
// one that is durable. Operations that wait while the disk is busy share one sync (group commit); Gathering decides how
// long a sync waits for more operations. If logs are not synced, submit() itself writes a few transactions, which is
// faster than waking the thread.
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <variant>
#include <vector>

#include "engine/server/files/data_directory.h"
#include "engine/server/process/group_commit_policy.h"
#include "engine/server/replica/statistics.h"
#include "engine/server/storage/store.h"
#include "engine/trace/record/disk_faults.h"

namespace qs::host {

class DiskThread {
public:
    /// Functions called on the disk thread or within submit(). They must not call submit().
    struct Callbacks {
        std::function<void(std::uint64_t id)> durable;          ///< persists up to and including `id` are durable
        std::function<void(const std::string& reason)> failed;  ///< the disk has failed; nothing more is written
    };
    DiskThread(DataDirectory directory, storage::Store store, Callbacks callbacks);
    /// Waits until the thread has written and reported everything that was ordered, or has failed, then ends it.
    /// Abandons a snapshot that is being written.
    ~DiskThread();

    /// Passes the operations to the disk, to be written in this order, and empties the vector.
    void submit(std::vector<zab::Persist>& persists);
    /// Writes a snapshot on a thread of its own, so that operations ordered meanwhile do not wait for it. Does nothing
    /// while another snapshot is being written. Requires: the last transaction of `snapshot` was ordered before.
    void saveSnapshot(zab::SnapshotPtr snapshot);
    /// Simulates one more fault of the disk, or none any more. Full: operations that need space fail. NoFiles: no file
    /// can be created. Failing: syncs fail. Slow: each sync takes `factor` times as long.
    void setFault(trace::DiskChanged what);
    /// Durations in ms since the start or the last resetTimes().
    struct Times {
        node::Summary logSyncs;
        node::Summary snapshots;
    };
    Times times() const;
    void resetTimes();

private:
    struct SnapshotWritten {
        Zxid zxid;
        std::string problem;  ///< error message; empty: success
    };
    using Work = std::variant<zab::Persist, SnapshotWritten>;

    void run();
    bool waitForWork(std::vector<Work>& work);
    bool canWriteInline(const std::vector<zab::Persist>& persists) const;
    bool execute(const storage::Steps& steps);
    std::string execute(const storage::FileOp& op);
    std::string injectedError(const storage::FileOp& op) const;
    bool write(std::vector<Work>& work);
    bool finishSnapshot(const SnapshotWritten& written);
    void writeSnapshot(const zab::SnapshotPtr& snapshot);

    DataDirectory m_directory;
    storage::Store m_store;
    Callbacks m_callbacks;
    std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<Work> m_waiting;      ///< work for the thread; guarded by m_mutex, as are the fields marked "guarded"
    std::size_t m_wakeThreshold = 1;  ///< guarded; number of waiting operations that wakes the thread
    bool m_urgent = false;            ///< guarded; an operation other than AppendTxn waits
    bool m_writing = false;           ///< guarded; the thread is writing, or has given up after an error
    bool m_failed = false;            ///< guarded; a write within submit() has failed
    bool m_stopping = false;          ///< guarded; the thread must end once nothing waits
    bool m_snapshotting = false;      ///< guarded; a snapshot is being written, or still has its temporary name
    /// The history was truncated or replaced while a snapshot of it was being written, so the snapshot must be dropped.
    bool m_snapshotIsStale = false;
    GroupCommitPolicy m_groupCommit;                       ///< used by the disk thread alone
    std::chrono::steady_clock::time_point m_lastWriteEnd;  ///< end of the last write; used by the disk thread alone
    std::atomic<bool> m_abandonSnapshot = false;
    mutable std::mutex m_timesMutex;
    Times m_times;                              ///< guarded by m_timesMutex
    std::atomic<trace::DiskFaults> m_faults{};  ///< changed by one thread alone
    std::thread m_snapshotThread;
    std::thread m_thread;
};

}  // namespace qs::host
