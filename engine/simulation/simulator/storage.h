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

/// Keeps ZAB's log, snapshots and epochs in ZooKeeper's formats. The functions are those of Storage.
class ReplicaStorage {
public:
    using Persist = zab::Persist;

    Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh);
    static std::string problemOf(const storage::Files& files);
    Durable open(NodeId node, bool damaged, Journal& journal);
    void openAgain() { m_store.emplace(std::move(m_found.value().store)); }
    bool isOpen() const { return m_store.has_value(); }
    void close();

    void order(NodeId node, const zab::Persist& persist, Journal& journal);
    trace::TxnRef ordered() const { return m_told.ordered(); }
    std::uint64_t lastOrdered() const;
    std::optional<std::uint64_t> waitingSince() const;
    bool opensSessionsOnly() const;
    storage::Steps write(const Journal& journal);
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal);
    /// Takes a snapshot when `snapCount` transactions were logged since the last one.
    std::uint64_t tidy(NodeId node, const Process& process, std::size_t snapCount, Journal& journal,
                       std::deque<storage::Step>& out);

private:
    struct Waiting {
        zab::Persist persist;
        std::uint64_t cause = 0;
    };

    std::optional<storage::Recovered> m_found;  ///< what read() found, until open() or openAgain()
    std::optional<storage::Store> m_store;      ///< none while no process runs
    std::vector<Waiting> m_waiting;             ///< persists that are ordered, but not yet turned into file operations
    std::deque<zab::Persist> m_underWay;
    zab::PersistTrace m_told;
    Zxid m_given;  ///< zxid of the last transaction in the log once the file operations under way are done
    std::size_t m_sinceSnapshot = 0;  ///< number of transactions in the log since the last snapshot
};

/// The part of a storage that protocols without a log of transactions share: a queue of the persists that are not
/// durable.
template <class P>
class PersistQueue {
public:
    using Persist = P;

    void openAgain() { m_isOpen = true; }
    bool isOpen() const { return m_isOpen; }
    void close() {
        m_isOpen = false;
        m_waiting.clear();
        m_underWay = 0;
    }
    void order(NodeId, const Persist& persist, Journal& journal) { m_waiting.push_back({persist, journal.cause()}); }
    static trace::TxnRef ordered() { return {}; }
    std::uint64_t lastOrdered() const { return m_waiting.empty() ? 0 : m_waiting.back().persist.id; }
    std::optional<std::uint64_t> waitingSince() const {
        return m_underWay == m_waiting.size() ? std::nullopt : std::optional(m_waiting[m_underWay].cause);
    }
    static bool opensSessionsOnly() { return false; }

protected:
    /// Calls `write` with the operation of each persist that has not been written yet.
    template <class Write>
    void writeWaiting(const Write& write) {
        for (; m_underWay < m_waiting.size(); ++m_underWay)
            write(m_waiting[m_underWay].persist.op);
    }
    /// Calls `tell` with the operation of each persist up to the id `step`, and its cause in the journal. Returns
    /// `step`.
    template <class Tell>
    std::uint64_t finishUpTo(std::uint64_t step, Journal& journal, const Tell& tell) {
        const std::uint64_t cause = journal.cause();
        for (; m_underWay > 0 && m_waiting.front().persist.id <= step; --m_underWay) {
            const Waiting done = std::move(m_waiting.front());
            m_waiting.pop_front();
            journal.setCause(done.cause);
            tell(done.persist.op);
        }
        journal.setCause(cause);
        return step;
    }
    bool isWriting() const { return m_underWay > 0; }

private:
    struct Waiting {
        Persist persist;
        std::uint64_t cause = 0;
    };

    bool m_isOpen = false;
    std::deque<Waiting> m_waiting;  ///< persists that are not durable
    std::size_t m_underWay = 0;     ///< number of these that are written and not synced
};

/// Keeps the votes of a Paxos node in one small file.
class PaxosStorage : public PersistQueue<paxos::Persist> {
public:
    Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh);
    static std::string problemOf(const storage::Files& files);
    Durable open(NodeId node, bool damaged, Journal& journal);

    /// One write of the file makes all waiting persists durable.
    storage::Steps write(const Journal& journal);
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal);
    static std::uint64_t tidy(NodeId, const Process&, std::size_t, Journal&, std::deque<storage::Step>&) { return 0; }

private:
    paxos::Durable m_state;  ///< state after all persists that write() has returned
    paxos::Durable m_known;  ///< state on disk as the trace tells it
};

/// Keeps the versions of a server of the AP store in a log, which is written anew from time to time.
class StoreStorage : public PersistQueue<eventual::Persist> {
public:
    Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh);
    static std::string problemOf(const storage::Files& files);
    Durable open(NodeId node, bool damaged, Journal& journal);

    storage::Steps write(const Journal& journal);
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal);
    /// Writes the whole log anew when it has grown by `snapCount` records, and by as many as it has versions.
    std::uint64_t tidy(NodeId node, const Process& process, std::size_t snapCount, Journal& journal,
                       std::deque<storage::Step>& out);

private:
    void tell(NodeId node, const eventual::DurableOp& op, Journal& journal);

    std::size_t m_grown = 0;    ///< number of records since the log was last written as a whole
    eventual::Durable m_found;  ///< what read() has found, until open()
    eventual::Durable m_known;  ///< state on disk as the trace tells it
};

using AnyStorage = std::variant<ReplicaStorage, PaxosStorage, StoreStorage>;

/// The storage of one node, whatever its protocol.
class Storage {
public:
    explicit Storage(Protocol protocol);

    /// Reads the files with which a process starts. `fresh` is the tree that a new disk begins with. Returns the
    /// repairs that the caller must carry out before open(). Errors: the files cannot be read.
    Result<storage::Steps> read(const storage::Files& files, const tree::Tree& fresh = tree::Tree()) {
        return std::visit([&](auto& s) { return s.read(files, fresh); }, m_storage);
    }
    /// Reason why no process can start with the files; empty if one can.
    std::string problemOf(const storage::Files& files) const {
        return std::visit([&](const auto& s) { return s.problemOf(files); }, m_storage);
    }
    /// Begins with what read() found. Writes to the trace how that differs from what it has recorded so far.
    /// `damaged`: see trace::KnownDurable::learn.
    Durable open(NodeId node, bool damaged, Journal& journal) {
        return std::visit([&](auto& s) { return s.open(node, damaged, journal); }, m_storage);
    }
    /// Begins with what read() found, and tells the trace nothing.
    void openAgain() {
        std::visit([](auto& s) { s.openAgain(); }, m_storage);
    }
    bool isOpen() const {
        return std::visit([](const auto& s) { return s.isOpen(); }, m_storage);
    }
    /// Drops all operations that are not durable. Nothing is written until the storage is opened again.
    void close() {
        std::visit([](auto& s) { s.close(); }, m_storage);
    }

    /// Queues a durable operation of the protocol; writes TxnLogged to the trace for a transaction.
    template <class Op>
    void order(NodeId node, const machine::Persist<Op>& persist, Journal& journal) {
        std::visit(
            [&](auto& s) {
                constexpr bool Fits = std::is_same_v<typename std::decay_t<decltype(s)>::Persist, machine::Persist<Op>>;
                QS_CHECK(Fits);
                if constexpr (Fits) s.order(node, persist, journal);
            },
            m_storage);
    }
    /// The transaction that ends the log once all operations ordered so far are done; 0: the protocol has no log.
    trace::TxnRef ordered() const {
        return std::visit([](const auto& s) { return s.ordered(); }, m_storage);
    }
    /// Id of the last persist that was ordered and is not durable; 0: there is none.
    std::uint64_t lastOrdered() const {
        return std::visit([](const auto& s) { return s.lastOrdered(); }, m_storage);
    }
    /// Seq of the trace record that caused the first persist for write(); nullopt: none waits.
    std::optional<std::uint64_t> waitingSince() const {
        return std::visit([](const auto& s) { return s.waitingSince(); }, m_storage);
    }
    /// Whether all persists that write() has returned, and that are not durable yet, store openings of sessions. False:
    /// there is none.
    bool opensSessionsOnly() const {
        return std::visit([](const auto& s) { return s.opensSessionsOnly(); }, m_storage);
    }
    /// Returns the file operations for all waiting persists. Adjacent transactions share a sync.
    storage::Steps write(const Journal& journal) {
        return std::visit([&](auto& s) { return s.write(journal); }, m_storage);
    }
    /// A file operation with Step::durable == `step` is done. Returns the id of the last persist that is durable by it;
    /// 0: it makes none durable.
    std::uint64_t finish(NodeId node, std::uint64_t step, Journal& journal) {
        return std::visit([&](auto& s) { return s.finish(node, step, journal); }, m_storage);
    }
    /// Begins to shorten what a start has to read, if it is time to: adds file operations to `out`, and returns the seq
    /// of the trace record that caused them. Otherwise returns 0. `snapCount`: see LabConfig. Requires: `process` is
    /// that of this node, and no file operation is under way.
    std::uint64_t tidy(NodeId node, const Process& process, std::size_t snapCount, Journal& journal,
                       std::deque<storage::Step>& out) {
        return std::visit([&](auto& s) { return s.tidy(node, process, snapCount, journal, out); }, m_storage);
    }

private:
    AnyStorage m_storage;
};

/// Whether the file holds the votes or the log of a node. Rot can hit such a file.
bool isLog(const std::string& name);

/// Writes to the trace what follows from the disks of several nodes. For Paxos: a value is chosen as soon as a quorum
/// has accepted one of its proposals on disk, whether or not anybody knows.
class Agreement {
public:
    explicit Agreement(const LabConfig& config) : m_rules(config.paxos.rules) {}

    /// Reads the records of the journal from the index `first` in Journal::fresh() on.
    void observe(std::size_t first, Journal& journal);

private:
    PaxosRules m_rules;
    std::map<Ballot, std::uint64_t> m_acceptors;  ///< of each ballot, as NodeSet bits
    std::set<std::uint32_t> m_chosen;             ///< indices of the texts of the chosen values
};

}  // namespace qs::sim
