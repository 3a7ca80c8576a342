#include "engine/server/program/disk_thread.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <utility>

#include "engine/base/overload.h"
#include "engine/protocols/request_log/snapshot_file.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/snapshot.h"

namespace qs::server {

namespace {

constexpr std::size_t MaxInlineTxns = 4;

using Time = std::chrono::steady_clock::time_point;

std::int64_t msSince(Time begin) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - begin).count();
}

bool syncsLog(const storage::FileOp& op) {
    const auto* sync = std::get_if<storage::Fsync>(&op);
    return sync && sync->name.starts_with(storage::LogPrefix);
}

bool appendsToLog(const storage::FileOp& op) {
    const auto* append = std::get_if<storage::Append>(&op);
    return append && append->name.starts_with(storage::LogPrefix);
}

// What DiskThread needs to know about ZAB. The templates describe a request log.

using ChunkSink = std::function<bool(std::string_view)>;
using storage::RequestLogStore;

bool isLogEntry(const zab::Persist& persist) {
    return std::holds_alternative<zab::AppendTxn>(persist.op);
}
bool isLogEntry(const auto& persist) {
    return entryOf(persist.op) != nullptr;
}
bool replacesHistory(const storage::Store&, const zab::Persist& persist) {
    return isOneOf<zab::SaveSnapshot, zab::TruncateLog>(persist.op);
}
template <class Consensus>
bool replacesHistory(const RequestLogStore<Consensus>&, const auto& persist) {
    return Consensus::replacementIn(persist.op) != nullptr;
}
bool hasOpenLog(const storage::Store& store) {
    return store.hasOpenLog();
}
bool hasOpenLog(const auto&) {
    return true;
}
void beginSnapshot(storage::Store&, const zab::Snapshot&) {}
void beginSnapshot(auto& store, const auto& checkpoint) {
    store.beginSnapshot(checkpoint);
}
Zxid lastZxidOf(const zab::Snapshot& snapshot) {
    return snapshot.zxid();
}
Zxid lastZxidOf(const auto& checkpoint) {
    return checkpoint.snapshot.tree.lastZxid();
}
void encodeSnapshotTo(const ChunkSink& sink, const storage::Store&, const zab::Snapshot& snapshot) {
    codec::writeSnapshot(snapshot.tree, sink);
}
template <class Consensus>
void encodeSnapshotTo(const ChunkSink& sink, const RequestLogStore<Consensus>&, const auto& checkpoint) {
    request_log::writeSnapshot(checkpoint.snapshot, Consensus::FileAndWireFormats, sink);
}

}  // namespace

// --- DiskWriter ----------------------------------------------------------------------------------------------------

void DiskWriter::setFault(FaultKind kind, VirtualTime syncDelay) {
    trace::DiskFaults faults = m_faults;
    faults.apply(kind, syncDelay);

    const std::lock_guard lock(m_delayMutex);
    m_faults = faults;
    m_delayChanged.notify_all();
}

void DiskWriter::stopDelaying() {
    const std::lock_guard lock(m_delayMutex);
    m_hasStoppedDelaying = true;
    m_delayChanged.notify_all();
}

/// Simulates a slow disk. A change of the fault also applies to a delay that has already begun.
void DiskWriter::delaySync() {
    const Time begin = std::chrono::steady_clock::now();
    std::unique_lock lock(m_delayMutex);
    while (!m_hasStoppedDelaying) {
        const Time end = begin + std::chrono::microseconds(m_faults.load().syncDelay().us);
        if (std::chrono::steady_clock::now() >= end) return;
        m_delayChanged.wait_until(lock, end);
    }
}

/// Fails if a simulated fault affects `op`.
Result<void> DiskWriter::checkInjectedFaults(const storage::FileOp& op) const {
    const trace::DiskFaults faults = m_faults;
    const auto fails = [](int code) { return Error{"injected fault", std::strerror(code)}; };
    if (faults.has(FaultKind::DiskFull) && storage::needsSpace(op)) return fails(ENOSPC);
    if (faults.has(FaultKind::DiskNoFiles) && storage::createsFile(op)) return fails(EMFILE);
    if (faults.has(FaultKind::DiskFailing) && storage::isSync(op)) return fails(EIO);
    return {};
}

Result<void> DiskWriter::execute(const storage::FileOp& op) {
    QS_TRY(checkInjectedFaults(op));
    const auto begin = std::chrono::steady_clock::now();
    Result<void> result = m_directory.execute(op);
    if (storage::isSync(op)) delaySync();

    if (appendsToLog(op) || syncsLog(op)) m_logWriteTime += std::chrono::steady_clock::now() - begin;
    if (!syncsLog(op)) return result;

    const auto duration = std::chrono::duration_cast<std::chrono::milliseconds>(std::exchange(m_logWriteTime, {}));
    if (m_callbacks.onLogSynced) m_callbacks.onLogSynced(std::get<storage::Fsync>(op).name, duration);
    if (m_directory.syncsLogs()) {
        const std::lock_guard lock(m_timesMutex);
        m_times.logSyncTimes.add(msSince(begin));
    }
    return result;
}

DiskWriter::DiskTimings DiskWriter::timings() const {
    const std::lock_guard lock(m_timesMutex);
    return m_times;
}

void DiskWriter::resetTimings() {
    const std::lock_guard lock(m_timesMutex);
    m_times = {};
}

bool DiskWriter::execute(const storage::FileSteps& steps) {
    for (const storage::FileStep& step : steps) {
        if (const Result<void> done = execute(step.op); !done.ok()) {
            m_callbacks.onFailed(done.error().message());
            return false;
        }
        if (step.durablePersistId != 0) m_callbacks.onDurable(step.durablePersistId);
    }
    return true;
}

Result<void> DiskWriter::writeSnapshotFile(const std::string& name, const DataDirectory::ContentWriter& fill) {
    const Time begin = std::chrono::steady_clock::now();
    QS_TRY(checkInjectedFaults(storage::Create{name}));
    QS_TRY(checkInjectedFaults(storage::Fsync{name}));
    QS_TRY(m_directory.writeNewFile(name, fill));
    const std::lock_guard lock(m_timesMutex);
    m_times.snapshotTimes.add(msSince(begin));
    return {};
}

// --- DiskThread ----------------------------------------------------------------------------------------------------

template <class Store>
DiskThread<Store>::DiskThread(DataDirectory directory, Store store, Callbacks callbacks)
    : DiskWriter(std::move(directory), std::move(callbacks)), m_store(std::move(store)), m_thread([this] { run(); }) {}

template <class Store>
DiskThread<Store>::~DiskThread() {
    stopDelaying();
    m_abandonSnapshot = true;
    if (m_snapshotThread.joinable()) m_snapshotThread.join();
    {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_wake.notify_one();
    m_thread.join();
}

template <class Store>
void DiskThread<Store>::submit(std::vector<Persist>& persists) {
    {
        const std::lock_guard lock(m_mutex);
        if (!m_writing && !m_failed && m_waiting.empty() && canWriteInline(persists)) {
            m_failed = !execute(m_store.write(persists));
            persists.clear();
            return;
        }
        for (Persist& each : persists) {
            m_urgent = m_urgent || !isLogEntry(each);
            m_waiting.emplace_back(std::move(each));
        }
        persists.clear();
        if (!m_urgent && m_waiting.size() < m_wakeThreshold) return;
    }
    m_wake.notify_one();
}

/// Returns true if submit() should write these operations on the calling thread, which requires an idle disk thread.
/// The caller must hold m_mutex.
template <class Store>
bool DiskThread<Store>::canWriteInline(const std::vector<Persist>& persists) const {
    return !m_directory.syncsLogs() && !m_faults.load().hasAnyFault() && hasOpenLog(m_store) &&
           persists.size() <= MaxInlineTxns &&
           std::ranges::all_of(persists, [](const Persist& each) { return isLogEntry(each); });
}

template <class Store>
void DiskThread<Store>::saveSnapshot(SnapshotPtr snapshot) {
    {
        const std::lock_guard lock(m_mutex);
        if (m_snapshotting.exchange(true)) return;
        m_waiting.emplace_back(snapshot);
        m_urgent = true;
    }
    m_wake.notify_one();
    if (m_snapshotThread.joinable()) m_snapshotThread.join();
    m_snapshotThread = std::thread([this, snapshot = std::move(snapshot)] { writeSnapshot(snapshot); });
}

template <class Store>
void DiskThread<Store>::writeSnapshot(const SnapshotPtr& snapshot) {
    const Zxid zxid = lastZxidOf(*snapshot);
    const Result<void> result = writeSnapshotFile(storage::temporarySnapshotName(zxid), [&](const ChunkSink& sink) {
        encodeSnapshotTo([&](std::string_view piece) { return !m_abandonSnapshot && sink(piece); }, m_store, *snapshot);
    });
    {
        const std::lock_guard lock(m_mutex);
        if (m_abandonSnapshot) return;  // the next start removes the unfinished file
        m_waiting.emplace_back(SnapshotWritten{zxid, result});
    }
    m_wake.notify_one();
}

template <class Store>
bool DiskThread<Store>::finishSnapshot(const SnapshotWritten& written) {
    storage::FileSteps steps;
    if (!written.result.ok()) {
        m_callbacks.onFailed(written.result.error().message());
        return false;
    }
    if (std::exchange(m_snapshotIsStale, false)) {
        steps.push_back({storage::Remove{storage::temporarySnapshotName(written.zxid)}});
    } else {
        steps = m_store.adoptSnapshotAndRollLog(written.zxid);
    }
    const bool done = execute(steps);
    m_snapshotting = false;
    return done;
}

template <class Store>
void DiskThread<Store>::run() {
    std::vector<Work> work;
    while (waitForWork(work)) {
        const auto begin = std::chrono::steady_clock::now();
        const std::size_t batch = work.size();
        if (!write(work)) return;
        work.clear();
        m_lastWriteEnd = std::chrono::steady_clock::now();
        const std::lock_guard lock(m_mutex);
        m_writing = false;
        m_groupCommit.onSynced(batch, m_lastWriteEnd - begin, m_waiting.size());
    }
}

/// Waits for operations and moves them to `work`. Returns false when the thread must exit.
template <class Store>
bool DiskThread<Store>::waitForWork(std::vector<Work>& work) {
    std::unique_lock lock(m_mutex);
    const auto isEnough = [this] { return m_stopping || m_urgent || m_waiting.size() >= m_wakeThreshold; };
    if (m_directory.syncsLogs() && m_groupCommit.targetBatchSize() > 1) {
        m_wakeThreshold = m_groupCommit.targetBatchSize();
        m_wake.wait_until(lock, m_lastWriteEnd + m_groupCommit.maxWait(), isEnough);
    }
    m_wakeThreshold = 1;
    m_wake.wait(lock, isEnough);
    if (m_failed || m_waiting.empty()) return false;
    std::swap(work, m_waiting);
    m_urgent = false;
    m_writing = true;
    return true;
}

template <class Store>
bool DiskThread<Store>::write(std::vector<Work>& work) {
    std::vector<Persist> persists;
    const auto writeThese = [&] {
        if (persists.empty()) return true;
        const bool done = execute(m_store.write(persists));
        persists.clear();
        return done;
    };
    for (Work& each : work) {
        if (auto* persist = std::get_if<Persist>(&each)) {
            if (replacesHistory(m_store, *persist)) {
                const std::lock_guard lock(m_mutex);
                m_snapshotIsStale = m_snapshotting;
            }
            persists.push_back(std::move(*persist));
            continue;
        }
        if (!writeThese()) return false;
        if (const auto* snapshot = std::get_if<SnapshotPtr>(&each)) {
            beginSnapshot(m_store, **snapshot);
        } else if (!finishSnapshot(std::get<SnapshotWritten>(each))) {
            return false;
        }
    }
    return writeThese();
}

template class DiskThread<storage::Store>;
// NOLINTNEXTLINE(bugprone-macro-parentheses): The argument is a type.
#define QS_INSTANTIATE(Consensus) template class DiskThread<RequestLogStore<Consensus>>;
QS_FOR_EACH_CONSENSUS_MODULE(QS_INSTANTIATE)
#undef QS_INSTANTIATE

}  // namespace qs::server
