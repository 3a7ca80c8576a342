// Holes: places in the logs where transactions may be missing, and whether a start may pass over them.
//
// The rule for all that a start finds missing or damaged: it may lack only what nobody was told to be on this disk.
//
// 1. At the end of the newest log. A loss of power may keep any sectors of the write that was under way and lose the
//    others. Nobody was told of that write, so it is cut off at its first damaged record. A sector that is missing
//    before a later write is damage and refused, because a write begins only once the one before it is synced
//    (codec/txn_log.h). Rot is refused, too, unless it looks like a write that was cut short.
// 2. At the end of an older log. ZooKeeper leaves a torn record there and goes on in a new file. It is cut off if the
//    next transaction has its zxid; otherwise it counts as a hole, refused unless the digests clear it.
// 3. Between two transactions. None is missing if their zxids are consecutive, or if the second begins a log that names
//    the first as the one before it. Our logs name it. If a log names another one, a log is missing, and the start is
//    refused. What remains is the work of ZooKeeper:
//    - A gap within an epoch. Its leaders use up the zxid of a request that they cannot read; ours never do. Refused
//      unless the digests clear it.
//    - A new epoch at the beginning of a log that names nothing. The logs of whole epochs may be missing before it.
//      Passed over unless the digests tell so; but refused like a gap where the logs stand for a damaged snapshot.
//
// The digests: a transaction carries the digest of the leader's tree after it. If the tree here has the same digest, no
// change to a znode is missing, which clears all holes before that transaction. If the digests agree before a hole and
// never again behind it, a change is missing there.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::storage {

class GapChecker {
public:
    /// A transaction in the logs.
    struct Position {
        std::string text;  ///< file and offset, for errors
        Zxid zxid;
        bool first = false;               ///< it is the first of its file
        std::optional<Zxid> predecessor;  ///< for such a one: the transaction that the file names as the one before
    };
    /// Refuses every hole that begins before `zxid`, unless a digest clears it: the logs alone hold what was before.
    void requireCompleteUpTo(Zxid zxid) { m_completeUpTo = zxid; }
    /// Looks for a hole between `last` and the next transaction. Returns an error if one is missing for certain.
    std::optional<Error> check(Zxid last, const Position& next);
    /// Notes that the log read last ends in an incomplete write. `damage`: where that shows.
    void recordTornTail(Error damage) { m_torn = std::move(damage); }
    /// Compares the digest that a transaction carries with the one of the tree after it. Requires: the calls are in the
    /// order of the zxids.
    void compareDigest(const tree::Txn& txn, std::uint64_t digest);
    /// Whether there are holes that no digest has cleared.
    bool hasUnclearedGaps() const { return !m_gaps.empty(); }
    /// The first hole for which the start must be refused; nullopt: there is none. Requires: compareDigest() was called
    /// for all transactions.
    std::optional<Error> firstError() const;

private:
    struct Gap {
        Zxid next;             ///< transaction behind the hole
        bool isFatal = false;  ///< the start must be refused unless a digest clears the hole
        Error error;
    };

    std::vector<Gap> m_gaps;      ///< in the order of the logs
    Zxid m_completeUpTo;          ///< as requireCompleteUpTo() got it
    std::optional<Error> m_torn;  ///< the log before ends in an incomplete write
    bool m_agreed = true;         ///< whether the last digests compared were equal
};

}  // namespace qs::storage
