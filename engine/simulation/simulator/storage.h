// The storage of one simulated node: how a protocol keeps its durable state in files. It turns the persists of a
// process into file operations, and writes to the trace what is ordered and what is durable. It stays with the disk
// when the process ends. A copy is part of a checkpoint.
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
#include "engine/protocols/zab/persist_trace.h"
#include "engine/server/storage/recover.h"
#include "engine/simulation/simulator/process.h"
#include "engine/trace/record/journal.h"

namespace qs::sim {

using trace::Journal;

/// The storage of one node, whatever its protocol.
class Storage {
public:
    virtual ~Storage() = default;

    /// Reads the files with which a process starts. `fresh` is the tree that a new disk begins with. Returns the
    /// repairs that the caller must carry out before open(). Errors: the files cannot be read.
    virtual Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh) = 0;
    /// Reason why no process can start with the files; empty if one can.
    virtual std::string validate(const storage::Files& files) const = 0;
    /// Begins with what read() found. Writes to the trace how that differs from what it has recorded so far.
    /// `damaged`: see trace::DurableStateTracker::learn.
    virtual Durable open(NodeId node, bool damaged, Journal& journal) = 0;
    /// Begins with what read() found, and tells the trace nothing.
    virtual void reopen() = 0;
    virtual bool isOpen() const = 0;
    /// Drops all operations that are not durable. Nothing is written until the storage is opened again.
    virtual void close() = 0;

    /// The transaction that ends the log once all operations ordered so far are done; 0: the protocol has no log.
    virtual trace::TxnRef lastQueuedTxn() const { return {}; }
    /// Id of the last persist that was ordered and is not durable; 0: there is none.
    virtual std::uint64_t lastQueuedId() const = 0;
    /// Seq of the trace record that caused the first persist for write(); nullopt: none waits.
    virtual std::optional<std::uint64_t> firstWaitingCause() const = 0;
    /// Whether all persists that write() has returned, and that are not durable yet, store openings of sessions. False:
    /// there is none.
    virtual bool isWritingOnlySessions() const { return false; }
    /// Returns the file operations for all waiting persists. Adjacent transactions share a sync.
    virtual storage::Steps write(const Journal& journal) = 0;
    /// A file operation with Step::durable == `step` is done. Returns the id of the last persist that is durable by it;
    /// 0: it makes none durable.
    virtual std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) = 0;
    /// Begins to shorten what a start has to read, if it is time to: adds file operations to `out`, and returns the seq
    /// of the trace record that caused them. Otherwise returns 0. `snapCount`: see SimulatorConfig. Requires: `process`
    /// is that of this node, and no file operation is under way.
    virtual std::uint64_t snapshotIfDue(NodeId /*node*/, const Process& /*process*/, std::size_t /*snapCount*/,
                                        Journal&, std::deque<storage::Step>& /*out*/) {
        return 0;
    }
};

/// The queue of persists that are not durable yet, which all protocols share.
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
    std::optional<std::uint64_t> firstWaitingCause() const override {
        return m_inFlight == m_waiting.size() ? std::nullopt : std::optional(m_waiting[m_inFlight].cause);
    }

protected:
    /// Calls `write` with each persist that has not been written yet.
    template <class Write>
    void writeWaiting(const Write& write) {
        for (; m_inFlight < m_waiting.size(); ++m_inFlight)
            write(m_waiting[m_inFlight].persist);
    }
    /// Calls `tell` with the operation of each persist up to the id `step`, and its cause in the journal. Returns
    /// `step`.
    template <class OnDurable>
    std::uint64_t finishUpTo(std::uint64_t step, Journal& journal, const OnDurable& onDurable) {
        const std::uint64_t cause = journal.cause();
        for (; m_inFlight > 0 && m_waiting.front().persist.id <= step; --m_inFlight) {
            const Waiting done = std::move(m_waiting.front());
            m_waiting.pop_front();
            journal.setCause(done.cause);
            onDurable(done.persist.op);
        }
        journal.setCause(cause);
        return step;
    }
    struct Waiting {
        Persist persist;
        std::uint64_t cause = 0;
    };

    bool m_isOpen = false;
    std::deque<Waiting> m_waiting;  ///< persists that are not durable
    std::size_t m_inFlight = 0;     ///< number of these that are written and not synced
};

/// Keeps ZAB's log, snapshots and epochs in ZooKeeper's formats.
class ReplicaStorage : public PersistQueue<zab::Persist> {
public:
    Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh) override;
    std::string validate(const storage::Files& files) const override;
    Durable open(NodeId node, bool damaged, Journal& journal) override;
    void reopen() override;
    void close() override;

    void queuePersist(NodeId node, const zab::Persist& persist, Journal& journal);
    trace::TxnRef lastQueuedTxn() const override { return m_persistTrace.lastSubmitted(); }
    bool isWritingOnlySessions() const override;
    storage::Steps write(const Journal& journal) override;
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) override;
    /// Takes a snapshot when `snapCount` transactions were logged since the last one.
    std::uint64_t snapshotIfDue(NodeId node, const Process& process, std::size_t snapCount, Journal& journal,
                                std::deque<storage::Step>& out) override;

private:
    std::optional<storage::Recovered> m_recovered;  ///< what read() found, until open() or reopen()
    std::optional<storage::Store> m_store;          ///< none while no process runs
    zab::PersistTrace m_persistTrace;
    Zxid m_lastWrittenZxid;  ///< zxid of the last transaction in the log once the file operations under way are done
    std::size_t m_sinceSnapshot = 0;  ///< number of transactions in the log since the last snapshot
};

/// Keeps the votes of a Paxos node in one small file.
class PaxosStorage : public PersistQueue<paxos::Persist> {
public:
    Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh) override;
    std::string validate(const storage::Files& files) const override;
    Durable open(NodeId node, bool damaged, Journal& journal) override;

    /// One write of the file makes all waiting persists durable.
    storage::Steps write(const Journal& journal) override;
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) override;

private:
    paxos::Durable m_state;  ///< state after all persists that write() has returned
    paxos::Durable m_known;  ///< state on disk as the trace tells it
};

/// Keeps the versions of a server of the AP store in a log, which is written anew from time to time.
class StoreStorage : public PersistQueue<eventual::Persist> {
public:
    Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh) override;
    std::string validate(const storage::Files& files) const override;
    Durable open(NodeId node, bool damaged, Journal& journal) override;

    storage::Steps write(const Journal& journal) override;
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) override;
    /// Writes the whole log anew when it has grown by `snapCount` records, and by as many as it has versions.
    std::uint64_t snapshotIfDue(NodeId node, const Process& process, std::size_t snapCount, Journal& journal,
                                std::deque<storage::Step>& out) override;

private:
    void recordDurable(NodeId node, const eventual::DurableOp& op, Journal& journal);

    std::size_t m_recordsSinceCompaction = 0;  ///< number of records since the log was last written as a whole
    eventual::Durable m_recovered;             ///< what read() has found, until open()
    eventual::Durable m_known;                 ///< state on disk as the trace tells it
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
    void queuePersist(NodeId, const paxos::Persist& persist, Journal& journal) {
        std::get<PaxosStorage>(m_storage).enqueue(persist, journal);
    }
    void queuePersist(NodeId, const eventual::Persist& persist, Journal& journal) {
        std::get<StoreStorage>(m_storage).enqueue(persist, journal);
    }

private:
    std::variant<ReplicaStorage, PaxosStorage, StoreStorage> m_storage;
};

/// Whether the file holds the votes or the log of a node. Rot can hit such a file.
bool isLog(const std::string& name);

/// Writes to the trace what follows from the disks of several nodes. For Paxos: a value is chosen as soon as a quorum
/// has accepted one of its proposals on disk, whether or not anybody knows.
class ChosenValueDetector {
public:
    explicit ChosenValueDetector(const SimulatorConfig& config) : m_rules(config.paxos.rules) {}

    /// Reads the records of the journal from the index `first` in Journal::fresh() on.
    void observe(std::size_t first, Journal& journal);

private:
    PaxosRules m_rules;
    std::map<Ballot, std::uint64_t> m_acceptors;  ///< of each ballot, as NodeSet bits
    std::set<std::uint32_t> m_chosen;             ///< indices of the texts of the chosen values
};

}  // namespace qs::sim
