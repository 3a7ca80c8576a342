// Lineage of the writes of each register: the one on top of which each was applied, from the trace of one system. It
// tells what became of a write: it stands, a later one was built on it, or it was lost to a concurrent one.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "engine/invariants/durable_versions.h"
#include "engine/trace/record/batch.h"

namespace qs::compare {

class Lineage {
public:
    /// Place of a write in the order by which the system chooses between writes: time, counter, server.
    using Rank = std::tuple<std::int64_t, std::uint64_t, std::uint32_t>;
    /// Index of a write in writes(). A zxid cannot serve, because a server that lost its disk reuses zxids.
    using Id = std::size_t;
    struct Write {
        Id id = 0;
        Zxid zxid;
        std::string path;
        std::string value;
        NodeId node;  ///< server that took the write; none: the system has one order for all
        Rank rank;
        /// The writes that it replaced at that server: any number with siblings, otherwise at most one.
        std::vector<Id> parents;
        bool hasSuccessor = false;  ///< another write was applied on top of it
        std::optional<Id> lostTo;   ///< the first write that replaced it somewhere without being on top of it
        bool isRolledBack = false;  ///< ZAB: it was committed, but the current history no longer contains it
        VirtualTime lostAt;         ///< time of the replacement or rollback
    };
    struct Stored {
        Id write;
        VirtualTime at;
    };
    /// The successive versions of one register on one disk.
    using Sequence = std::vector<Stored>;

    /// `keepsSiblings`: see StoreRules. Then no write is lost to a concurrent one.
    explicit Lineage(bool keepsSiblings = false) : m_keepsSiblings(keepsSiblings) {}

    void observe(const trace::Batch& batch, const trace::Tables& tables);
    bool keepsSiblings() const { return m_keepsSiblings; }
    /// Number of writes that took the place of several siblings.
    std::size_t mergeCount() const;

    /// The write of that value; null: none is known, as for one that no server has on disk.
    const Write* find(const std::string& path, const std::string& value) const;
    const std::vector<Write>& writes() const { return m_writes; }
    /// One sequence for each disk and register of a last-writer-wins store; empty for other systems.
    const std::vector<Sequence>& sequences() const { return m_sequences; }
    /// The write of the register that has the highest rank among those on the disks of `nodes`; null: none.
    const Write* newestAt(const NodeSet& nodes, const std::string& path) const;
    /// Rank of the next write of the same register; nullopt: there is none.
    std::optional<Rank> nextRank(const Write& write) const;
    /// Whether the write is on the disk of some server, or below one that is.
    bool survives(const Write& write) const;

private:
    Id add(trace::TxnRef txn, NodeId node, const trace::Tables& tables);
    void followHistory(trace::TxnRef end, bool canRollBack, VirtualTime at, const trace::Tables& tables);
    void recordStored(const trace::VersionStored& kept, const trace::Record& r, const trace::Tables& tables);
    std::optional<Id> idOf(const std::string& path, Zxid zxid) const;
    void addParent(Id child, std::optional<Id> parent);
    bool descendsFrom(Id child, Id parent) const;

    bool m_keepsSiblings;
    std::vector<Write> m_writes;
    std::map<std::uint32_t, Id> m_byTxn;                          ///< by TxnRef::index
    std::map<std::pair<std::string, Zxid>, Id> m_byZxid;          ///< path and zxid; the last write that used them
    std::map<std::pair<std::string, std::string>, Id> m_byValue;  ///< path and value
    std::map<std::string, std::set<Rank>> m_ranks;                ///< of all writes, by path

    // AP store
    check::DurableVersions m_disks;
    std::vector<Sequence> m_sequences;
    std::map<NodeId, std::map<std::string, std::size_t>> m_openSequences;  ///< indices for the current disks, by path

    // ZAB
    std::vector<trace::TxnRef> m_history;   ///< the committed transactions, oldest first
    std::set<std::uint32_t> m_inHistory;    ///< TxnRef::index of each transaction in m_history
    std::map<std::string, Id> m_committed;  ///< the last write in m_history, by path
    bool m_hasLostDisk = false;
};

/// The newest version of a register that one client has seen, in the order of its operations.
class KnownVersion {
public:
    /// Notes a value that the client read or wrote; empty: there was no register. `write`: the write of that value;
    /// null: the system has not kept it. Returns whether the client had seen a newer version.
    bool observeAndCheckRegression(const Lineage::Write* write, const std::string& value);

private:
    std::optional<Lineage::Rank> m_newest;
    /// The value that was seen last was not kept, or not yet: a leader without a quorum, which has become read-only,
    /// shows such writes. It is newer than m_newest.
    bool m_isAhead = false;
};

}  // namespace qs::compare
