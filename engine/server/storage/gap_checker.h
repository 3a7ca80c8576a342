// Detects gaps in the transaction logs and decides whether recovery may continue past them.
//
// The rule is that missing or corrupt data is tolerated only if it was never acknowledged as durable. There are three
// cases:
//
// 1. At the end of the newest log. A power failure may preserve any subset of the sectors of the write in progress.
//    That write was never acknowledged, so the log is truncated at its first corrupt record. A missing sector before a
//    later write is an error, because a write starts only after the previous one is synced (codec/txn_log.h). Other
//    corruption is also an error, unless it looks like a torn write.
//
// 2. At the end of an older log. ZooKeeper leaves a torn record there and continues in a new file. The record is
//    discarded if the next transaction has its zxid. Otherwise it is a gap, which is an error unless the digests clear
//    it.
//
// 3. Between two transactions. Nothing is missing if their zxids are consecutive, or if the second one starts a log
//    whose header names the first as its predecessor, as Quorumscope's logs do. If the header names a different
//    predecessor, a log is missing and recovery fails. Only ZooKeeper produces the remaining cases:
// - A gap within an epoch. A ZooKeeper leader consumes a zxid for a request that it cannot parse. This is an error
//   unless the digests clear it.
// - A new epoch at the start of a log that names no predecessor. Logs for entire epochs may be missing. This is
//   accepted unless the digests prove a loss, but is treated like any other gap if the logs are replacing a corrupt
//   snapshot.
//
// Each transaction carries the digest of the leader's tree after it. If the local tree has the same digest, no znode
// change is missing, which clears all earlier gaps. If the digests match before a gap and never again after it, a
// change is missing.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::storage {

class GapChecker {
public:
    /// The position of a transaction in the logs.
    struct TxnPosition {
        std::string location;  ///< file and offset, for error messages
        Zxid zxid;
        bool isFirstInFile = false;  ///< this is the first transaction in its file
        /// For the first transaction in a file, the preceding transaction named in the file header.
        std::optional<Zxid> predecessorZxid;
    };
    /// Treats every gap that starts before `zxid` as an error unless a digest clears it, because no snapshot covers
    /// that range.
    void requireCompleteUpTo(Zxid zxid) { m_completeUpTo = zxid; }
    /// Checks for a gap between `last` and the next transaction. Returns an error if a transaction is definitely
    /// missing.
    Result<void> checkForGap(Zxid last, const TxnPosition& next);
    /// Records that the most recently read log ends with a torn write, which `damage` describes.
    void recordTornTail(Error damage) { m_torn = std::move(damage); }
    /// Compares a transaction's digest with the digest of the local tree after applying the transaction. Must be called
    /// in zxid order.
    void compareDigest(const tree::Txn& txn, std::uint64_t digest);
    /// Returns true if there are gaps that no matching digest has proved harmless.
    bool hasUnresolvedGaps() const { return !m_gaps.empty(); }
    /// Fails with the error for the first fatal gap. compareDigest() must have been called
    /// for all transactions.
    Result<void> firstError() const;

private:
    struct Gap {
        Zxid next;             ///< first transaction after the gap
        bool isFatal = false;  ///< recovery must fail unless a matching digest proves that the gap is harmless
        Error error;
    };

    std::vector<Gap> m_gaps;      ///< unresolved gaps, in log order
    Zxid m_completeUpTo;          ///< the logs must have no gaps up to this zxid; see requireCompleteUpTo()
    std::optional<Error> m_torn;  ///< set if the previous log ends with a torn write
    bool m_agreed = true;         ///< whether the last digests compared were equal
};

}  // namespace qs::storage
