#include "engine/protocols/eventual/version_set.h"

#include <algorithm>
#include <iterator>

namespace qs::eventual {

bool coversVersion(const VersionVector& seen, const tree::Txn& version) {
    const Timestamp stamp = timestampOf(version);
    const auto last = seen.find(stamp.node);
    return last != seen.end() && last->second >= stamp.counter;
}

bool contains(const std::vector<tree::TxnPtr>& versions, const tree::Txn& version) {
    return std::ranges::any_of(versions, [&](const tree::TxnPtr& each) { return each->zxid == version.zxid; });
}

namespace {

VersionVector joined(VersionVector one, const VersionVector& other) {
    for (const auto& [server, counter] : other)
        one[server] = std::max(one[server], counter);
    return one;
}

}  // namespace

tree::TxnPtr VersionSet::newestLiveVersion() const {
    const auto last = std::find_if(versions.rbegin(), versions.rend(),
                                   [](const tree::TxnPtr& version) { return !isTombstone(*version); });
    return last == versions.rend() ? nullptr : *last;
}

/// The revision includes the sum of the vector's counters, which grows with each observed write. A hash distinguishes
/// different vectors with the same sum.
Revision revisionOf(const VersionSet& versionSet) {
    constexpr int HashBits = 24;
    std::uint64_t sum = 0;
    std::uint64_t hash = 0;
    for (const auto& [server, counter] : versionSet.versionVector) {
        sum += counter;
        hash = (hash ^ (std::uint64_t{server.value} << 32 | counter)) * 0x9e3779b97f4a7c15ULL;
    }
    return {timestampOf(*versionSet.newest()),
            versionSet.versionVector.empty() ? 0 : sum << HashBits | hash >> (64 - HashBits)};
}

/// A version that is in only one set is kept, unless the other set's version vector shows that it was superseded.
VersionSet mergeVersionSets(const VersionSet& one, const VersionSet& other) {
    if (one.versionVector.empty() || other.versionVector.empty())
        return timestampOf(*one.newest()) < timestampOf(*other.newest()) ? other : one;
    VersionSet out;
    for (const auto& [own, theirs] : {std::pair(&one, &other), std::pair(&other, &one)}) {
        for (const tree::TxnPtr& version : own->versions) {
            const bool survives =
                contains(theirs->versions, *version) || !coversVersion(theirs->versionVector, *version);
            if (survives && !contains(out.versions, *version)) out.versions.push_back(version);
        }
    }
    std::ranges::sort(out.versions, {}, [](const tree::TxnPtr& version) { return timestampOf(*version); });
    out.versionVector = joined(one.versionVector, other.versionVector);
    return out;
}

/// As in a dotted version vector, the new write is tracked separately from the client's context `read`. Otherwise the
/// vector would also cover concurrent writes that this server has accepted but the client has not read.
VersionSet applyClientWrite(const VersionSet* before, const tree::TxnPtr& write, const VersionVector& read) {
    const Timestamp stamp = timestampOf(*write);
    VersionSet out;
    if (before && !QS_MUTANT(PlainVersionVector)) {
        std::ranges::copy_if(before->versions, std::back_inserter(out.versions),
                             [&](const tree::TxnPtr& version) { return !coversVersion(read, *version); });
        out.versionVector = before->versionVector;
    }
    out.versions.push_back(write);
    out.versionVector = joined(std::move(out.versionVector), read);
    out.versionVector[stamp.node] = stamp.counter;
    return out;
}

std::vector<tree::TxnPtr> tombstonesIn(const VersionSet& versionSet, const Timestamp& upTo) {
    std::vector<tree::TxnPtr> out;
    std::ranges::copy_if(versionSet.versions, std::back_inserter(out), [&](const tree::TxnPtr& version) {
        return isTombstone(*version) && timestampOf(*version) <= upTo;
    });
    return out;
}

std::uint64_t digestOf(const std::vector<tree::TxnPtr>& versions) {
    std::uint64_t out = 0;
    for (const tree::TxnPtr& version : versions)
        out += tree::contentHash(*version);
    return out;
}

tree::Data dataOf(const VersionSet& versionSet) {
    const auto isLive = [](const tree::TxnPtr& version) { return !isTombstone(*version); };
    if (std::ranges::count_if(versionSet.versions, isLive) == 1)
        return tree::dataOf(versionSet.newestLiveVersion()->body);
    std::string out;
    for (auto version = versionSet.versions.rbegin(); version != versionSet.versions.rend(); ++version) {
        if (!isLive(*version)) continue;
        if (*version != versionSet.newestLiveVersion()) out += '\n';
        out += *tree::dataOf((*version)->body);
    }
    return tree::Data(out);
}

}  // namespace qs::eventual
