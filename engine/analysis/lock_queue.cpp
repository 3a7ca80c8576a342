#include "engine/analysis/lock_queue.h"

#include <algorithm>
#include <map>
#include <set>

#include "engine/base/containers.h"

namespace qs::analysis {

namespace {

using Library = recipes::LockContender::Library;

/// The positions that one session watches.
struct SessionWatches {
    std::vector<std::size_t> all;            ///< Ascending.
    std::vector<std::size_t> ofOlderClaims;  ///< Those for which Claim::Watch::belongsToLaterClaim is false.
};

/// Returns whether the order of the queue lets the claim at `position` hold the lock.
bool isUnblocked(std::span<const Claim* const> claims, std::size_t position) {
    const Claim& claim = *claims[position];
    return std::ranges::all_of(claims.first(position), [&claim](const Claim* earlier) {
        // Readers share the lock. A client that holds the write lock can also take the read lock.
        const bool canShare = claim.isReader() && (earlier->isReader() || earlier->session == claim.session);
        return canShare || earlier->contender.library != claim.contender.library;
    });
}

/// Decides whether the client holds the lock, and whom it waits for. Its watches take precedence over the order.
QueuePosition decide(std::span<const Claim* const> claims, std::size_t position, const SessionWatches& watches,
                     VirtualTime t) {
    const Claim& claim = *claims[position];
    const bool watchesAll = claim.watchesAllSince <= t;
    const bool isKazooReader = claim.isReader() && claim.contender.library == Library::Kazoo;

    // kazoo's read lock waits for any writer, even for a later one. An unknown recipe may do the same. A client with
    // more watches is observing the queue.
    const auto later = std::ranges::upper_bound(watches.ofOlderClaims, position);
    const bool watchesOneLaterClaim = watches.ofOlderClaims.end() - later == 1 && !watchesAll;
    if (watchesOneLaterClaim && (isKazooReader || !claim.hasRecipeName()))
        return {.claim = &claim, .isUncertain = !claim.hasRecipeName(), .watched = *later};

    // The client waits, even for another library or for another thread of its session, unless both are readers.
    const auto notEarlier = std::ranges::lower_bound(watches.all, position);
    if (notEarlier != watches.all.begin()) {
        const std::size_t watched = *std::prev(notEarlier);
        const bool areBothReaders = claim.isReader() && claims[watched]->isReader();
        return {.claim = &claim, .isHolder = areBothReaders && isUnblocked(claims, position), .watched = watched};
    }

    // A blocked client that does not wait for anything may be a reader of an unknown recipe.
    const bool isHolder = isUnblocked(claims, position);
    return {.claim = &claim, .isHolder = isHolder, .isUncertain = !claim.hasRecipeName() && !isHolder && !watchesAll};
}

/// Marks the clients whose chain of watches leads back to themselves.
void markDeadlocks(std::vector<QueuePosition>& queue) {
    const auto isWaiting = [](const QueuePosition& each) {
        return each.watched && !each.isHolder && !each.isUncertain;
    };
    for (std::size_t start = 0; start < queue.size(); ++start) {
        // Every cycle contains a watch on a later claim, so the search starts only at those.
        if (!isWaiting(queue[start]) || *queue[start].watched < start) continue;

        std::set<std::size_t> chain;
        std::size_t position = start;
        while (isWaiting(queue[position]) && !chain.contains(position)) {
            chain.insert(position);
            position = *queue[position].watched;
        }
        if (position != start) continue;

        for (const std::size_t member : chain)
            queue[member].isDeadlocked = true;
    }
}

}  // namespace

/// These are the names that Patroni, HBase, Kafka and Hadoop use.
bool isUsualElectionName(std::string_view name) {
    return name == "leader" || name == "master" || name == "controller" || name == "ActiveStandbyElectorLock";
}

LockQueue inferQueue(std::span<const Claim* const> claims, VirtualTime t) {
    LockQueue out{.positions = {}, .length = claims.size()};
    claims = claims.first(std::min(claims.size(), LockQueue::MaxPositions));

    std::map<SessionId, SessionWatches> watches;
    for (std::size_t position = 0; position < claims.size(); ++position) {
        for (const Claim::Watch& watch : claims[position]->watches) {
            if (t < watch.from || watch.until <= t) continue;
            watches[watch.session].all.push_back(position);
            if (!watch.belongsToLaterClaim) watches[watch.session].ofOlderClaims.push_back(position);
        }
    }

    std::set<Library> holdingLibraries;
    for (std::size_t position = 0; position < claims.size(); ++position) {
        const Claim& claim = *claims[position];
        const QueuePosition& state = out.positions.emplace_back(decide(claims, position, watches[claim.session], t));
        if (state.isHolder) holdingLibraries.insert(claim.contender.library);
        if (state.watched || claim.hasRecipeName()) out.isLock = true;

        // Waking further readers is not wasteful, because they can share the lock.
        const bool watchesFirst = position > 0 && (claim.watchesAllSince <= t || state.watched == 0UZ);
        if (watchesFirst) ++out.wakeupCount;
        if (watchesFirst && out.wakeupCount > 1 && !claim.isReader()) out.hasHerdEffect = true;
    }

    out.hasMixedLibraries = holdingLibraries.contains(Library::Kazoo) && holdingLibraries.contains(Library::Curator);
    markDeadlocks(out.positions);
    return out;
}

LockQueue inferSemaphore(std::vector<const Claim*> leases, const LockQueue& gate, VirtualTime t) {
    // The newest lease counts only once its client has left the gate.
    if (!leases.empty() && !gate.positions.empty()) {
        const Claim& atGate = *gate.positions.front().claim;
        if (leases.back()->session == atGate.session && leases.back()->token > atGate.token) leases.pop_back();
    }

    LockQueue out;
    for (const Claim* lease : leases)
        out.positions.push_back({.claim = lease, .isHolder = true});

    // The holder of the gate waits for any lease, and is shown watching the last.
    for (QueuePosition waiter : gate.positions) {
        if (waiter.watched) *waiter.watched += leases.size();
        if (waiter.isHolder && !leases.empty() && waiter.claim->watchesAllSince <= t)
            waiter.watched = leases.size() - 1;
        waiter.isHolder = false;
        out.positions.push_back(waiter);
    }

    out.length = leases.size() + gate.length;
    out.isLock = out.length > 0;
    return out;
}

}  // namespace qs::analysis
