// Reads the snapshots and transaction logs of a data directory for inspection, whether ZooKeeper or Quorumscope wrote
// them. Unlike recovery (recover.h), this reads all files, continues past damage, and needs no repairs.
// Source: ZooKeeper 3.8 FileTxnSnapLog.restore. The final tree is the one that a server would start with.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "engine/server/storage/recover.h"

namespace qs::storage {

/// Why a tree may differ from the one that the server had at the same zxid.
enum class TreeAccuracy : std::uint8_t {
    Exact,           ///< There is no evidence of a difference.
    FuzzySnapshot,   ///< The tree comes from a snapshot that also contains later changes.
    AfterGap,        ///< Earlier transactions are missing, and no digest shows that they changed nothing.
    DigestMismatch,  ///< The digest that the server logged with the transaction is different.
};

struct HistoricalTree {
    tree::Tree tree;
    TreeAccuracy accuracy = TreeAccuracy::Exact;
};

/// The part of a directory's history that fits in memory.
struct DirectoryHistory {
    /// A starting point for computing the trees of later transactions.
    struct Keyframe {
        std::optional<tree::Tree> tree;  ///< Unset if no snapshot precedes the transaction.
        Zxid exactFrom;                  ///< The latest change in the snapshot from which the tree is derived.
        bool isAfterGap = false;         ///< Whether transactions are missing since that snapshot.
    };
    static constexpr std::size_t MaxProblems = 100;

    /// The transactions in zxid order. A snapshot whose last transaction is in no log is a tree::placeholderTxn().
    std::deque<tree::TxnPtr> txns;
    std::map<Zxid, Keyframe> keyframes;  ///< The states after some of `txns`, always including the first.
    std::vector<Error> problems;         ///< Damaged files with their byte offsets, and missing transactions.
    bool hasGaps = false;
    bool hasEarlierTxns = false;  ///< Whether earlier transactions were left out to bound memory.
    bool hasLaterTxns = false;

    /// Returns the index of the last transaction with at most this zxid, or 0 if there is none.
    std::size_t indexOf(Zxid zxid) const;
    /// Returns the tree after txns[index], or nullopt if no snapshot precedes it. Applies a few thousand transactions.
    std::optional<HistoricalTree> treeAfter(std::size_t index) const;
};

struct HistoryReadOptions {
    std::size_t maxBytes = 200UZ << 20U;  ///< The memory for transactions, in addition to the tree.
    Zxid around{UINT64_MAX};              ///< If the history does not fit, the part to keep.
    /// Receives the percentage of files read, and returns false to stop reading.
    std::function<bool(int)> progress = [](int) { return true; };
};

/// Returns whether the name is that of a snapshot, which may be compressed.
bool isSnapshotName(std::string_view name);
bool isLogName(std::string_view name);

/// Fails if the directory cannot be listed, or has neither a readable snapshot nor a transaction.
Result<DirectoryHistory> readHistory(const DirectoryReader& directory, const HistoryReadOptions& options = {});

}  // namespace qs::storage
