#include "engine/protocols/eventual/version_set.h"

#include <algorithm>
#include <iterator>

namespace qs::eventual {

bool hasSeen(const VersionVector& seen, const tree::Txn& version) {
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

tree::TxnPtr VersionSet::newestLive() const {
    const auto last = std::find_if(versions.rbegin(), versions.rend(),
                                   [](const tree::TxnPtr& version) { return !isTombstone(*version); });
    return last == versions.rend() ? nullptr : *last;
}

/// Observing more writes increases the sum. The hash distinguishes different vectors with the same sum.
Revision revisionOf(const VersionSet& versionSet) {
    constexpr int HashBits = 24;
    std::uint64_t sum = 0;
    std::uint64_t hash = 0;
    for (const auto& [server, counter] : versionSet.seen) {
        sum += counter;
        hash = (hash ^ (std::uint64_t{server.value} << 32 | counter)) * 0x9e3779b97f4a7c15ULL;
    }
    return {timestampOf(*versionSet.newest()), versionSet.seen.empty() ? 0 : sum << HashBits | hash >> (64 - HashBits)};
}

/// A version present in only one set survives unless the other set's vector covers it, which means that it was
/// superseded.
VersionSet merged(const VersionSet& one, const VersionSet& other) {
    if (one.seen.empty() || other.seen.empty())
        return timestampOf(*one.newest()) < timestampOf(*other.newest()) ? other : one;
    VersionSet out;
    for (const auto& [own, theirs] : {std::pair(&one, &other), std::pair(&other, &one)}) {
        for (const tree::TxnPtr& version : own->versions) {
            const bool survives = contains(theirs->versions, *version) || !hasSeen(theirs->seen, *version);
            if (survives && !contains(out.versions, *version)) out.versions.push_back(version);
        }
    }
    std::ranges::sort(out.versions, {}, [](const tree::TxnPtr& version) { return timestampOf(*version); });
    out.seen = joined(one.seen, other.seen);
    return out;
}

/// The write is tracked as a separate dot instead of being added to `read`. Otherwise the vector would also cover
/// writes that this server accepted in the meantime and that the client has not read.
VersionSet afterWrite(const VersionSet* before, const tree::TxnPtr& write, const VersionVector& read) {
    const Timestamp stamp = timestampOf(*write);
    VersionSet out;
    if (before && !QS_MUTANT(PlainVersionVector)) {
        std::ranges::copy_if(before->versions, std::back_inserter(out.versions),
                             [&](const tree::TxnPtr& version) { return !hasSeen(read, *version); });
        out.seen = before->seen;
    }
    out.versions.push_back(write);
    out.seen = joined(std::move(out.seen), read);
    out.seen[stamp.node] = stamp.counter;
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
    if (std::ranges::count_if(versionSet.versions, isLive) == 1) return tree::dataOf(versionSet.newestLive()->body);
    std::string out;
    for (auto version = versionSet.versions.rbegin(); version != versionSet.versions.rend(); ++version) {
        if (!isLive(*version)) continue;
        if (*version != versionSet.newestLive()) out += '\n';
        out += *tree::dataOf((*version)->body);
    }
    return tree::Data(out);
}

}  // namespace qs::eventual
