#include "engine/server/storage/gap_checker.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/mutant.h"

namespace qs::storage {

Result<void> GapChecker::checkForGap(Zxid last, const TxnPosition& next) {
    std::optional<Error> torn = std::exchange(m_torn, std::nullopt);
    const bool sameEpoch = next.zxid.epoch() == last.epoch();
    if (!sameEpoch && QS_MUTANT(MissingLogPasses)) return {};
    const bool consecutive = sameEpoch && next.zxid.counter() == last.counter() + 1;
    if (consecutive || next.predecessorZxid == last || QS_MUTANT(RotIsEndOfFile)) return {};
    const std::string follows = fmt::format("{} follows {}", next.zxid, last);
    if (next.predecessorZxid && torn) return torn;
    if (next.predecessorZxid)
        return Error{next.location,
                     fmt::format("a transaction log is missing: {} instead of {}", follows, *next.predecessorZxid)};
    if (torn) {
        m_gaps.push_back({next.zxid, true, *torn});
    } else if (sameEpoch) {
        m_gaps.push_back({next.zxid, true, {next.location, "gap in the transaction log: " + follows}});
    } else if (next.isFirstInFile) {
        const bool isBeginning = last == Zxid{} && next.zxid == Zxid::of(Epoch{1}, 1);
        m_gaps.push_back({next.zxid,
                          last < m_completeUpTo && !isBeginning,
                          {next.location, "a transaction log is missing: " + follows}});
    }
    return {};
}

void GapChecker::compareDigest(const tree::Txn& txn, std::uint64_t digest) {
    if (txn.treeDigest == 0) return;
    const auto firstLater = std::ranges::find_if(m_gaps, [&txn](const Gap& gap) { return gap.next > txn.zxid; });
    const bool agree = txn.treeDigest == digest;
    if (agree && !QS_MUTANT(UsedUpZxidIsHole)) {
        m_gaps.erase(m_gaps.begin(), firstLater);
    } else if (m_agreed) {
        std::for_each(m_gaps.begin(), firstLater, [](Gap& gap) { gap.isFatal = true; });
    }
    m_agreed = agree;
}

Result<void> GapChecker::firstError() const {
    const auto first = std::ranges::find_if(m_gaps, &Gap::isFatal);
    return first == m_gaps.end() ? Result<void>() : first->error;
}

}  // namespace qs::storage
