#include "engine/server/storage/holes.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/mutant.h"

namespace qs::storage {

std::optional<Error> Holes::look(Zxid last, const Position& next) {
    std::optional<Error> torn = std::exchange(m_torn, std::nullopt);
    const bool sameEpoch = next.zxid.epoch() == last.epoch();
    if (!sameEpoch && QS_MUTANT(MissingLogPasses)) return std::nullopt;
    const bool consecutive = sameEpoch && next.zxid.counter() == last.counter() + 1;
    if (consecutive || next.before == last || QS_MUTANT(RotIsEndOfFile)) return std::nullopt;
    const std::string follows = fmt::format("{} follows {}", next.zxid, last);
    if (next.before && torn) return torn;
    if (next.before)
        return Error{next.text, fmt::format("a transaction log is missing: {} instead of {}", follows, *next.before)};
    if (torn) {
        m_holes.push_back({next.zxid, true, *torn});
    } else if (sameEpoch) {
        m_holes.push_back({next.zxid, true, {next.text, "gap in the transaction log: " + follows}});
    } else if (next.first) {
        const bool isBeginning = last == Zxid{} && next.zxid == Zxid::of(Epoch{1}, 1);
        m_holes.push_back(
            {next.zxid, last < m_whole && !isBeginning, {next.text, "a transaction log is missing: " + follows}});
    }
    return std::nullopt;
}

void Holes::compare(const tree::Txn& txn, std::uint64_t digest) {
    if (txn.treeDigest == 0) return;
    const auto behind = std::ranges::find_if(m_holes, [&txn](const Hole& hole) { return hole.next > txn.zxid; });
    const bool agree = txn.treeDigest == digest;
    if (agree && !QS_MUTANT(UsedUpZxidIsHole)) {
        m_holes.erase(m_holes.begin(), behind);
    } else if (m_agreed) {
        std::for_each(m_holes.begin(), behind, [](Hole& hole) { hole.refuse = true; });
    }
    m_agreed = agree;
}

std::optional<Error> Holes::refusal() const {
    const auto first = std::ranges::find_if(m_holes, &Hole::refuse);
    return first == m_holes.end() ? std::nullopt : std::optional(first->error);
}

}  // namespace qs::storage
