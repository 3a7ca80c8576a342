#include "engine/protocols/eventual/version_set.h"

#include <algorithm>
#include <iterator>

#include "engine/base/containers.h"

namespace qs::eventual {

bool coversVersion(const VersionVector& seen, const tree::Txn& version) {
    const Timestamp stamp = timestampOf(version);
    auto* last = findValue(seen, stamp.node);
    return last && *last >= stamp.counter;
}

bool contains(const std::vector<tree::TxnPtr>& versions, const tree::Txn& version) {
    return std::ranges::any_of(versions, [&](const tree::TxnPtr& each) { return each->zxid == version.zxid; });
}

namespace {

/// Returns the vector that covers every write that either vector covers.
VersionVector joined(VersionVector one, const VersionVector& other) {
    for (const auto& [server, counter] : other)
        one[server] = std::max(one[server], counter);
    return one;
}

/// Adds the versions of `source` that `other` has not superseded to `merged`. A set has superseded a version if its
/// vector covers that version, but the set no longer contains it.
void addSurvivors(const VersionSet& source, const VersionSet& other, std::vector<tree::TxnPtr>& merged) {
    for (const tree::TxnPtr& version : source.versions) {
        const bool isSuperseded = coversVersion(other.versionVector, *version) && !contains(other.versions, *version);
        if (!isSuperseded && !contains(merged, *version)) merged.push_back(version);
    }
}

bool isLive(const tree::TxnPtr& version) {
    return !isTombstone(*version);
}

}  // namespace

tree::TxnPtr VersionSet::newestLiveVersion() const {
    const auto last = std::find_if(versions.rbegin(), versions.rend(), isLive);
    return last == versions.rend() ? nullptr : *last;
}

/// The revision includes the sum of the vector's counters, which grows with each observed write. A hash distinguishes
/// different vectors with the same sum.
Revision revisionOf(const VersionSet& versionSet) {
    constexpr int HashBits = 24;
    constexpr std::uint64_t HashMultiplier = 0x9e3779b97f4a7c15ULL;  // 2^64 divided by the golden ratio

    std::uint64_t sum = 0;
    std::uint64_t hash = 0;
    for (const auto& [server, counter] : versionSet.versionVector) {
        const std::uint64_t entry = (std::uint64_t{server.value} << 32) | counter;
        sum += counter;
        hash = (hash ^ entry) * HashMultiplier;
    }

    // The sum takes the high bits, so that it decides the order. The rank of an empty vector is 0.
    const std::uint64_t rank = (sum << HashBits) | (hash >> (64 - HashBits));
    return {.newestTimestamp = timestampOf(*versionSet.newest()), .vectorRank = rank};
}

/// The result does not depend on the order of the arguments, so servers that receive the same versions in any order
/// converge.
VersionSet mergeVersionSets(const VersionSet& one, const VersionSet& other) {
    const bool isLastWriterWins = one.versionVector.empty() || other.versionVector.empty();
    if (isLastWriterWins) return timestampOf(*one.newest()) < timestampOf(*other.newest()) ? other : one;

    // Versions that neither set has superseded are concurrent, and remain as siblings (Dynamo 4.4).
    VersionSet merged;
    addSurvivors(one, other, merged.versions);
    addSurvivors(other, one, merged.versions);
    std::ranges::sort(merged.versions, {}, [](const tree::TxnPtr& version) { return timestampOf(*version); });
    merged.versionVector = joined(one.versionVector, other.versionVector);
    return merged;
}

/// As in a dotted version vector, the new write is tracked separately from the client's context `read`. Otherwise the
/// vector would also cover concurrent writes that this server has accepted but the client has not read.
VersionSet applyClientWrite(const VersionSet* before, const tree::TxnPtr& write, const VersionVector& read) {
    if (QS_MUTANT(PlainVersionVector)) before = nullptr;

    // The versions that the client has not read remain as siblings.
    VersionSet after;
    if (before) {
        for (const tree::TxnPtr& version : before->versions) {
            if (!coversVersion(read, *version)) after.versions.push_back(version);
        }
        after.versionVector = before->versionVector;
    }
    after.versions.push_back(write);

    const Timestamp stamp = timestampOf(*write);
    after.versionVector = joined(std::move(after.versionVector), read);
    after.versionVector[stamp.node] = stamp.counter;
    return after;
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
    const tree::TxnPtr newest = versionSet.newestLiveVersion();
    const bool hasSiblings = std::ranges::count_if(versionSet.versions, isLive) > 1;
    if (!hasSiblings) return tree::dataOf(newest->body);

    std::string lines;
    for (auto version = versionSet.versions.rbegin(); version != versionSet.versions.rend(); ++version) {
        if (!isLive(*version)) continue;
        if (*version != newest) lines += '\n';
        lines += *tree::dataOf((*version)->body);
    }
    return tree::Data(lines);
}

}  // namespace qs::eventual
