// The storage layer of one simulated node, which maps a protocol's durable state to files. It translates the protocol's
// writes to file operations, and records in the trace what is queued and what is durable. The storage belongs to the
// disk, outlives the process, and is copied as part of a checkpoint.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "engine/protocols/eventual/log_file.h"
#include "engine/protocols/paxos/state_file.h"
#include "engine/protocols/zab/persist_tracer.h"
#include "engine/server/storage/request_log_store.h"
#include "engine/simulation/simulator/process.h"
#include "engine/trace/record/journal.h"

namespace qs::simulator {

using trace::Journal;

/// The protocol-independent storage interface.
class Storage {
public:
    virtual ~Storage() = default;

    /// Reads the files at process startup. `fresh` is the initial tree of a new disk. Returns the repairs that the
    /// caller must execute before open(), or an error if the files cannot be read.
    virtual Result<storage::FileSteps> read(const storage::FileContentMap& files, const tree::Tree& fresh) = 0;
    /// Opens the state that read() recovered, and emits trace records for any difference from the state recorded so
    /// far. `damaged` indicates that the disk was corrupted since the last startup (see
    /// trace::DurableStateTracker::reconcile()).
    virtual StartupState open(NodeId node, bool damaged, Journal& journal) = 0;
    /// Opens the state that read() recovered, without tracing anything.
    virtual void reopen() = 0;
    virtual bool isOpen() const = 0;
    /// Drops all operations that are not durable. Nothing is written until the storage is opened again.
    virtual void close() = 0;

    /// Returns the transaction that precedes `txn` in the node's history, assuming that `txn` is new to the trace.
    /// Returns 0 if the protocol has no log. `txn` may be null.
    virtual trace::TxnRef predecessorOf(const tree::TxnPtr& /*txn*/, const trace::Interner&) const { return {}; }
    /// Returns the ID of the last queued disk write that is not yet durable, or 0 if there is none.
    virtual std::uint64_t lastQueuedId() const = 0;
    /// Returns the sequence number of the trace record that caused the oldest write that has not started yet, or
    /// nullopt if there is none.
    virtual std::optional<std::uint64_t> firstUnwrittenCauseSeq() const = 0;
    /// Returns true if writes are in progress and all of them are session creations.
    virtual bool isWritingOnlySessions() const { return false; }
    /// Returns the file operations for all waiting disk writes. Adjacent transactions share a sync.
    virtual storage::FileSteps write(const Journal& journal) = 0;
    /// Call this when a file operation with FileStep::durable == `step` completes. Returns the ID of the last disk
    /// write that the operation made durable, or 0 if there is none.
    virtual std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) = 0;
    /// Starts a snapshot or log compaction if one is due (see SimulatorConfig::snapCount). Appends its file operations
    /// to `out` and returns the seq of the trace record that caused them, or 0 if nothing is due. `process` must belong
    /// to this node, and no file operation may be in progress.
    virtual std::uint64_t snapshotIfDue(NodeId /*node*/, const SimulatedProcess& /*process*/, std::size_t /*snapCount*/,
                                        Journal&, std::deque<storage::FileStep>& /*out*/) {
        return 0;
    }
};

/// The queue of disk writes that are not durable yet. The base class of every protocol's storage.
template <class Persist>
class PersistQueue : public Storage {
public:
    void reopen() override { m_isOpen = true; }
    bool isOpen() const override { return m_isOpen; }
    void close() override {
        m_isOpen = false;
        m_waiting.clear();
        m_inFlight = 0;
    }
    void enqueue(const Persist& persist, Journal& journal) { m_waiting.push_back({persist, journal.cause()}); }
    std::uint64_t lastQueuedId() const override { return m_waiting.empty() ? 0 : m_waiting.back().persist.id; }
    std::optional<std::uint64_t> firstUnwrittenCauseSeq() const override {
        return m_inFlight == m_waiting.size() ? std::nullopt : std::optional(m_waiting[m_inFlight].cause);
    }

protected:
    /// Calls `write` with each disk write that has not been written yet.
    template <class Write>
    void writeWaiting(const Write& write) {
        for (; m_inFlight < m_waiting.size(); ++m_inFlight)
            write(m_waiting[m_inFlight].persist);
    }
    /// Calls `onDurable` with the operation of each disk write up to ID `step`. During each call, the journal's cause
    /// is set to the cause of that write. Returns `step`.
    template <class OnDurable>
    std::uint64_t finishUpTo(std::uint64_t step, Journal& journal, const OnDurable& onDurable) {
        const std::uint64_t cause = journal.cause();
        for (; m_inFlight > 0 && m_waiting.front().persist.id <= step; --m_inFlight) {
            const PendingPersist done = std::move(m_waiting.front());
            m_waiting.pop_front();
            journal.setCause(done.cause);
            onDurable(done.persist.op);
        }
        journal.setCause(cause);
        return step;
    }
    struct PendingPersist {
        Persist persist;
        std::uint64_t cause = 0;
    };

    bool m_isOpen = false;
    std::deque<PendingPersist> m_waiting;  ///< The disk writes that are not durable yet.
    std::size_t m_inFlight = 0;            ///< The number of entries in m_waiting that are written but not yet synced.
};

/// Keeps ZAB's log, snapshots and epochs in ZooKeeper's formats.
class ReplicaStorage : public PersistQueue<zab::Persist> {
public:
    Result<storage::FileSteps> read(const storage::FileContentMap& files, const tree::Tree& fresh) override;
    StartupState open(NodeId node, bool damaged, Journal& journal) override;
    void reopen() override;
    void close() override;

    void queuePersist(NodeId node, const zab::Persist& persist, Journal& journal);
    trace::TxnRef predecessorOf(const tree::TxnPtr&, const trace::Interner&) const override {
        return m_persistTrace.lastSubmittedTxn();
    }
    bool isWritingOnlySessions() const override;
    storage::FileSteps write(const Journal& journal) override;
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) override;
    /// Takes a snapshot when `snapCount` transactions were logged since the last one.
    std::uint64_t snapshotIfDue(NodeId node, const SimulatedProcess& process, std::size_t snapCount, Journal& journal,
                                std::deque<storage::FileStep>& out) override;

private:
    std::optional<storage::RecoveryResult> m_recovered;  ///< The result of read(), until open() or reopen().
    std::optional<storage::Store> m_store;               ///< Empty while no process is running.
    zab::PersistTracer m_persistTrace;
    Zxid m_lastWrittenZxid;           ///< The last zxid in the log once the current file operations complete.
    std::size_t m_sinceSnapshot = 0;  ///< The number of transactions logged since the last snapshot.
};

/// Stores a Paxos node's promised ballot and accepted proposal in one small file.
class PaxosStorage : public PersistQueue<paxos::Persist> {
public:
    Result<storage::FileSteps> read(const storage::FileContentMap& files, const tree::Tree& fresh) override;
    StartupState open(NodeId node, bool damaged, Journal& journal) override;

    /// Returns the operations that rewrite the file, which makes all pending updates durable at once.
    storage::FileSteps write(const Journal& journal) override;
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) override;

private:
    paxos::PaxosDurableState m_state;  ///< The state after all disk writes that write() has handled.
    paxos::PaxosDurableState m_known;  ///< The durable state according to the trace.
};

/// Stores a request log and its snapshot in the same files as a server.
template <class Consensus>
class RequestLogStorage : public PersistQueue<typename Consensus::Persist> {
public:
    Result<storage::FileSteps> read(const storage::FileContentMap& files, const tree::Tree& fresh) override;
    StartupState open(NodeId node, bool damaged, Journal& journal) override;

    trace::TxnRef predecessorOf(const tree::TxnPtr& txn, const trace::Interner& known) const override;
    storage::FileSteps write(const Journal& journal) override;
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) override;
    /// Takes a snapshot when `snapCount` slots were executed since the last one.
    std::uint64_t snapshotIfDue(NodeId node, const SimulatedProcess& process, std::size_t snapCount, Journal& journal,
                                std::deque<storage::FileStep>& out) override;

private:
    using Store = storage::RequestLogStore<Consensus>;

    void recordDurable(NodeId node, const typename Consensus::DurableOp& op, Journal& journal);

    std::optional<typename Store::Recovered> m_recovered;  ///< The result of read(), until open().
    Store m_store{{}};                                     ///< The files name no owner, so disks can be swapped.
    /// The durable state according to the trace. Its snapshot may still be on its way to the disk.
    typename Consensus::DurableState m_known;
};

/// Stores the versions of an AP store server in a log that is compacted periodically.
class EventualStorage : public PersistQueue<eventual::Persist> {
public:
    Result<storage::FileSteps> read(const storage::FileContentMap& files, const tree::Tree& fresh) override;
    StartupState open(NodeId node, bool damaged, Journal& journal) override;

    storage::FileSteps write(const Journal& journal) override;
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) override;
    /// Compacts the log once the number of new records reaches both `snapCount` and the number of stored versions.
    std::uint64_t snapshotIfDue(NodeId node, const SimulatedProcess& process, std::size_t snapCount, Journal& journal,
                                std::deque<storage::FileStep>& out) override;

private:
    void recordDurable(NodeId node, const eventual::DurableOp& op, Journal& journal);

    std::size_t m_recordsSinceCompaction = 0;
    eventual::Durable m_recovered;  ///< The result of read(), until open().
    eventual::Durable m_known;      ///< The durable state according to the trace.
};

/// Holds the Storage of any protocol by value.
class AnyStorage {
public:
    explicit AnyStorage(Protocol protocol);

    Storage* operator->() {
        return std::visit([](Storage& s) { return &s; }, m_storage);
    }
    const Storage* operator->() const {
        return std::visit([](const Storage& s) { return &s; }, m_storage);
    }
    /// Queues a durable operation of the protocol; writes TxnLogged to the trace for a transaction.
    void queuePersist(NodeId node, const zab::Persist& persist, Journal& journal) {
        std::get<ReplicaStorage>(m_storage).queuePersist(node, persist, journal);
    }
    template <class Persist>
    void queuePersist(NodeId, const Persist& persist, Journal& journal) {
        const overload enqueue{[&](PersistQueue<Persist>& queue) { queue.enqueue(persist, journal); },
                               [](Storage&) { QS_CHECK(false); }};
        std::visit(enqueue, m_storage);
    }

private:
    template <class... Consensus>
    using StorageWith = std::variant<ReplicaStorage, PaxosStorage, EventualStorage, RequestLogStorage<Consensus>...>;

    registry::WithConsensusModules<StorageWith> m_storage;
};

/// Returns true if the file holds a node's votes or log. The `rot` fault targets these files.
bool isLogFile(const std::string& name);

/// Detects when a Paxos value is chosen and writes this to the trace. A value is chosen as soon as a quorum has durably
/// accepted it in one ballot, even if no node knows that yet.
class ChosenValueDetector {
public:
    explicit ChosenValueDetector(const SimulatorConfig& config) : m_rules(config.paxosSettings.rules) {}

    /// Processes the records in Journal::pendingRecords(), starting at index `first`.
    void observe(std::size_t first, Journal& journal);

private:
    PaxosRules m_rules;
    std::map<Ballot, NodeSet> m_acceptors;  ///< The acceptors of each ballot.
    std::set<std::uint32_t> m_chosen;       ///< The text indices of the chosen values.
};

/// Returns the operations that write a given disk to an empty directory.
storage::FileSteps stepsToWrite(const GivenDisk& disk, const SimulatorConfig& config);

}  // namespace qs::simulator
