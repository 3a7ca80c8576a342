#include "engine/protocols/eventual/known.h"

#include <algorithm>
#include <iterator>

namespace qs::eventual {

bool hasSeen(const Seen& seen, const tree::Txn& version) {
    const Stamp stamp = stampOf(version);
    const auto last = seen.find(stamp.node);
    return last != seen.end() && last->second >= stamp.counter;
}

bool contains(const std::vector<tree::TxnPtr>& versions, const tree::Txn& version) {
    return std::ranges::any_of(versions, [&](const tree::TxnPtr& each) { return each->zxid == version.zxid; });
}

namespace {

Seen joined(Seen one, const Seen& other) {
    for (const auto& [server, counter] : other)
        one[server] = std::max(one[server], counter);
    return one;
}

}  // namespace

tree::TxnPtr Known::shown() const {
    const auto last = std::find_if(versions.rbegin(), versions.rend(),
                                   [](const tree::TxnPtr& version) { return !isDeletion(*version); });
    return last == versions.rend() ? nullptr : *last;
}

/// A server that has seen more writes has the greater sum. Different writes with the same sum differ in the hash.
Mark markOf(const Known& known) {
    constexpr int HashBits = 24;
    std::uint64_t sum = 0;
    std::uint64_t hash = 0;
    for (const auto& [server, counter] : known.seen) {
        sum += counter;
        hash = (hash ^ (std::uint64_t{server.value} << 32 | counter)) * 0x9e3779b97f4a7c15ULL;
    }
    return {stampOf(*known.newest()), known.seen.empty() ? 0 : sum << HashBits | hash >> (64 - HashBits)};
}

/// A version that only one of the two has stays, unless the other one has seen it: then it was replaced there.
Known merged(const Known& one, const Known& other) {
    if (one.seen.empty() || other.seen.empty()) return stampOf(*one.newest()) < stampOf(*other.newest()) ? other : one;
    Known out;
    for (const auto& [own, theirs] : {std::pair(&one, &other), std::pair(&other, &one)}) {
        for (const tree::TxnPtr& version : own->versions) {
            const bool stands = contains(theirs->versions, *version) || !hasSeen(theirs->seen, *version);
            if (stands && !contains(out.versions, *version)) out.versions.push_back(version);
        }
    }
    std::ranges::sort(out.versions, {}, [](const tree::TxnPtr& version) { return stampOf(*version); });
    out.seen = joined(one.seen, other.seen);
    return out;
}

/// The write has a place of its own beside `read`. As one more number in that vector it would cover other writes that
/// this server has taken meanwhile, and that its client has not read.
Known afterWrite(const Known* before, const tree::TxnPtr& write, const Seen& read) {
    const Stamp stamp = stampOf(*write);
    Known out;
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

std::vector<tree::TxnPtr> deletionsIn(const Known& known, const Stamp& upTo) {
    std::vector<tree::TxnPtr> out;
    std::ranges::copy_if(known.versions, std::back_inserter(out), [&](const tree::TxnPtr& version) {
        return isDeletion(*version) && stampOf(*version) <= upTo;
    });
    return out;
}

std::uint64_t digestOf(const std::vector<tree::TxnPtr>& versions) {
    std::uint64_t out = 0;
    for (const tree::TxnPtr& version : versions)
        out += tree::contentHash(*version);
    return out;
}

tree::Data dataOf(const Known& known) {
    const auto isShown = [](const tree::TxnPtr& version) { return !isDeletion(*version); };
    if (std::ranges::count_if(known.versions, isShown) == 1) return tree::dataOf(known.shown()->body);
    std::string out;
    for (auto version = known.versions.rbegin(); version != known.versions.rend(); ++version) {
        if (!isShown(*version)) continue;
        if (*version != known.shown()) out += '\n';
        out += *tree::dataOf((*version)->body);
    }
    return tree::Data(out);
}

}  // namespace qs::eventual
