#include "engine/analysis/lock_tracker.h"

#include <algorithm>
#include <ranges>

#include "engine/base/containers.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

constexpr std::size_t MaxRivals = 64;
constexpr std::size_t MaxMisleadingNames = 65'536;

std::pair<std::int64_t, std::string_view> queueKeyOf(const Claim& claim) {
    const bool isQueued = claim.kind == Claim::Kind::Queued;
    return {isQueued ? claim.contender.sequenceNumber : static_cast<std::int64_t>(claim.token.value), claim.znode};
}

/// Returns the tree after the transaction. Requires: the tables have its predecessors, or a tree instead.
tree::Tree treeAfter(trace::TxnRef last, TableView tables) {
    std::vector<const tree::Txn*> later;
    for (; last && !tables.storedTree(last); last = tables.previous(last))
        later.push_back(tables.txn(last));

    tree::Tree out = last ? *tables.storedTree(last) : tree::Tree();
    for (const tree::Txn* txn : later | std::views::reverse)
        out.apply(*txn);
    return out;
}

}  // namespace

void LockTracker::apply(const trace::Record& record, TableView tables) {
    m_now = std::max(m_now, record.at);
    m_justAcquired.clear();
    m_justEnded.clear();

    for (const trace::TxnRef txn : m_clients->newTxns()) {
        if (const tree::Tree* tree = tables.storedTree(txn)) {
            load(*tree);
        } else {
            applyTxn(*tables.txn(txn), tables);
        }
    }

    if (const auto* watch = trace::as<trace::WatchSet>(record)) {
        onWatchSet(*watch, tables.text(watch->path).english);
    } else if (const auto* fired = trace::as<trace::WatchFired>(record)) {
        endWatch(fired->session, tables.text(fired->path).english);
    } else if (const auto* removed = trace::as<trace::WatchRemoved>(record)) {
        endWatch(removed->session, tables.text(removed->path).english);
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        const std::optional<ReceivedRequest>& request = m_clients->pendingRequests().answered();
        if (request && response->error == tree::ErrorCode::NodeExists)
            onCreateRefused(request->session, tables.text(request->path).english);
    } else if (const auto* view = trace::as<trace::ClientLockChanged>(record)) {
        setClientView(tables.text(view->client).english, view->token);
    } else if (const auto* change = trace::as<trace::ClientChanged>(record)) {
        if (change->state == trace::ClientProcessState::Dead) setClientView(tables.text(change->client).english, {});
    }

    if (!m_changed.empty()) updateHolders();
}

void LockTracker::restore(const trace::Checkpoint& checkpoint, TableView tables) {
    auto believedTokens = std::move(m_believedTokens);
    *this = LockTracker(*m_clients, m_retention);
    m_now = checkpoint.time;
    for (const auto& [client, token] : believedTokens)
        setClientView(client, token);

    load(treeAfter(checkpoint.lastCommittedTxn(tables), tables));
    for (const trace::Record& record : checkpoint.retained)
        if (const auto* watch = trace::as<trace::WatchSet>(record))
            onWatchSet(*watch, tables.text(watch->path).english);
    updateHolders();
}

// --- Transactions ----------------------------------------------------------------------------------------------------

/// Catches up with a tree whose transactions are unknown. So is the way in which the missing claims have ended.
void LockTracker::load(const tree::Tree& tree) {
    for (const auto& [znode, claim] : std::map(m_existing)) {
        const tree::Znode* found = tree.find(znode);
        if (!found || found->czxid != claim->token) remove(znode, Claim::End::None, {});
    }

    std::multimap<Zxid, std::string> missing;  // In the order of creation.
    tree.sessions().forEach([&](SessionId session, const tree::SessionInfo&) {
        for (const std::string& path : tree.ephemeralsOf(session))
            if (!m_existing.contains(path)) missing.emplace(tree.find(path)->czxid, path);
    });

    for (const auto& [czxid, path] : missing) {
        const SemaphorePaths semaphore = semaphoreOfLease(path);
        if (tree.find(semaphore.gate)) linkSemaphore(semaphore);
        add(path, tree.find(path)->owner, czxid, tree.find(path)->data);
    }
}

void LockTracker::applyTxn(const tree::Txn& txn, TableView tables) {
    const auto change = [&](const auto& part) {
        const auto* create = std::get_if<tree::CreateTxn>(&part);
        if (create && create->kind == tree::ZnodeKind::Ephemeral)
            add(create->path, txn.session, txn.zxid, create->data);

        const auto* deletion = std::get_if<tree::DeleteTxn>(&part);
        const ClaimRef* claim = deletion ? findValue(m_existing, deletion->path) : nullptr;
        if (!claim) return;

        // A client that has given up its session can clean up with the next one.
        const std::string& deleter = m_clients->ownerOf(txn.session).handle();
        const bool isOwn = (*claim)->session == txn.session ||
                           (!deleter.empty() && deleter == m_clients->ownerOf((*claim)->session).handle());
        remove(deletion->path, isOwn ? Claim::End::Released : Claim::End::Deleted, txn.session);
    };

    if (const auto* create = std::get_if<tree::CreateTxn>(&txn.body)) noteCreationMode(*create, txn, tables);
    change(txn.body);
    if (const auto* multi = std::get_if<tree::MultiTxn>(&txn.body); multi && !multi->hasFailed())
        std::ranges::for_each(multi->parts, change);
    if (!std::holds_alternative<tree::CloseSessionTxn>(txn.body)) return;

    for (const std::string& znode : valueOr(m_znodesBySession, txn.session))
        remove(znode, isUnrequestedClose(txn) ? Claim::End::Expired : Claim::End::Closed, {});
}

/// A znode is sequential if the server has extended the requested path. The lock libraries themselves go by the name.
void LockTracker::noteCreationMode(const tree::CreateTxn& create, const tree::Txn& txn, TableView tables) {
    if (create.kind != tree::ZnodeKind::Ephemeral && m_retention == Retention::Present) return;

    const auto contender = recipes::parseContender(tree::baseName(create.path));
    const ConnectionSpan* connection = contender ? m_clients->connectionOf(txn.session, m_now) : nullptr;
    if (!connection || contender->kind != recipes::LockContender::Kind::Unknown) return;

    const ReceivedRequest* request = findValue(m_clients->pendingRequests().all(), {connection->id, txn.cxid});
    if (!request) return;

    const bool isSequential = tables.text(request->path).english != create.path;
    if (isSequential == contender->hasLongerNumber) m_misleadingNames.insert(txn.zxid);
    if (m_misleadingNames.size() > MaxMisleadingNames) m_misleadingNames.erase(m_misleadingNames.begin());
}

void LockTracker::add(const std::string& znode, SessionId session, Zxid token, const tree::Data& data) {
    remove(znode, Claim::End::None, {});  // Only with a rule turned off can a znode be created twice.

    Claim claim{.znode = znode, .path = znode, .session = session, .token = token, .data = data, .createdAt = m_now};
    const auto contender = contenderOf(znode, token);
    const SemaphorePaths semaphore = semaphoreOfLease(znode);
    const bool isLockName = contender && contender->kind != recipes::LockContender::Kind::Unknown;
    if (semaphore.createsLeaseBeforeWaiting() || (lockAt(semaphore.gate).semaphore && !isLockName)) {
        linkSemaphore(semaphore);
        claim.kind = Claim::Kind::Lease;
        claim.path = semaphore.path;
    } else if (contender) {
        claim.kind = Claim::Kind::Queued;
        claim.contender = *contender;
        claim.path = tree::parentPath(znode);
        if (const auto behind = kazooSemaphoreOfGate(claim.path)) linkSemaphore(*behind);
    }

    // A client can watch the queue before it joins.
    if (const ConnectionSpan* connection = m_clients->connectionOf(session, m_now))
        for (auto [watch, end] = connection->activeWatches.equal_range(claim.path); watch != end; ++watch)
            if (!tree::selects(tree::WatcherType::DataWatches, watch->second.kind)) claim.watchesAllSince = m_now;

    Lock& lock = m_locks[claim.path];
    const auto added = lock.claims.insert(lock.claims.end(), std::move(claim));
    lock.queue.emplace(queueKeyOf(*added), &*added);
    m_existing.emplace(znode, added);
    m_znodesBySession[session].insert(znode);
    if (m_retention == Retention::History) m_history.push_back(&*added);
    m_changed.insert(added->path);
}

void LockTracker::linkSemaphore(const SemaphorePaths& semaphore) {
    for (const std::string& path : {semaphore.path, semaphore.gate}) {
        m_locks[path].semaphore = semaphore;
        m_changed.insert(path);
    }
}

void LockTracker::remove(const std::string& znode, Claim::End end, SessionId deletedBy) {
    const auto existing = m_existing.extract(znode);
    if (!existing) return;

    const ClaimRef claim = existing.mapped();
    claim->deletedAt = m_now;
    claim->end = end;
    claim->deletedBy = deletedBy;
    if (end != Claim::End::None) m_justEnded.push_back(*claim);

    std::set<std::string>& owned = m_znodesBySession.at(claim->session);
    owned.erase(claim->znode);
    if (owned.empty()) m_znodesBySession.erase(claim->session);

    m_changed.insert(claim->path);
    Lock& lock = m_locks.at(claim->path);
    lock.queue.erase(queueKeyOf(*claim));
    if (m_retention == Retention::Present) lock.claims.erase(claim);
}

void LockTracker::updateHolders() {
    for (const std::string& path : m_changed) {
        const Lock& lock = lockAt(path);
        LockQueue state = lock.semaphore ? semaphoreAt(*lock.semaphore, m_now) : queueAt(path, m_now);
        for (const Claim* single : claimsAt(path, Claim::Kind::Single, m_now))
            state.positions.push_back({.claim = single, .isHolder = true});

        // The members of a group may watch each other too, but they also watch the list of all members.
        const bool hasWaiter = std::ranges::any_of(state.positions, [](const QueuePosition& each) {
            return each.watched && each.claim->watchesAllSince.isNever();
        });
        for (const QueuePosition& position : state.positions) {
            Claim& claim = *m_existing.at(position.claim->znode);
            claim.isContended = claim.isContended || hasWaiter;

            // A client that turns out to be waiting has not held the lock so far.
            if (!position.isHolder) claim.acquiredAt = VirtualTime::never();
            if (!position.isHolder || !claim.acquiredAt.isNever()) continue;

            claim.acquiredAt = m_now;
            m_justAcquired.push_back(&claim);
        }
    }

    for (const std::string& path : std::exchange(m_changed, {})) {
        const std::optional<SemaphorePaths> semaphore = lockAt(path).semaphore;
        const std::vector<std::string> parts =
            semaphore ? std::vector{semaphore->path, semaphore->gate} : std::vector{path};
        if (std::ranges::any_of(parts, [this](const std::string& part) { return !claimsOn(part).empty(); })) continue;

        for (const std::string& part : parts)
            m_locks.erase(part);
    }
}

// --- Watches and requests --------------------------------------------------------------------------------------------

void LockTracker::onWatchSet(const trace::WatchSet& watch, const std::string& path) {
    if (!m_znodesBySession.contains(watch.session)) return;  // It only observes.

    const auto ownClaimsAt = [&](const std::string& lock) {
        return lockAt(lock).queue | std::views::values | std::views::take(LockQueue::MaxPositions) |
               std::views::filter([&watch](const Claim* each) { return each->session == watch.session; });
    };

    if (!tree::selects(tree::WatcherType::DataWatches, watch.kind)) {
        // A client at the gate of a semaphore watches the leases.
        const Lock& parent = lockAt(std::string(tree::parentPath(path)));
        const bool isOnLeases = parent.semaphore && parent.semaphore->leases == path;
        const std::optional<SemaphorePaths>& semaphore = isOnLeases ? parent.semaphore : lockAt(path).semaphore;
        for (Claim* own : ownClaimsAt(semaphore ? semaphore->gate : path))
            own->watchesAllSince = std::min(own->watchesAllSince, m_now);
    }

    const ClaimRef* found = findValue(m_existing, path);
    if (!found || (*found)->kind != Claim::Kind::Queued) return;

    Claim& watched = **found;
    const auto isSet = [&watch](const Claim::Watch& each) {
        return each.session == watch.session && each.until.isNever();
    };
    auto own = ownClaimsAt(watched.path);
    if (own.empty() || std::ranges::any_of(watched.watches, isSet)) return;

    const bool hasLaterClaim =
        std::ranges::any_of(own, [&](const Claim* each) { return each->token >= watched.token; });
    if (m_retention == Retention::Present)
        std::erase_if(watched.watches, [](const Claim::Watch& each) { return !each.until.isNever(); });
    watched.watches.push_back({.session = watch.session, .from = m_now, .belongsToLaterClaim = hasLaterClaim});
    m_changed.insert(watched.path);
}

/// The holders stay the same, because the client usually sets its watch again.
void LockTracker::endWatch(SessionId session, const std::string& path) {
    const ClaimRef* watched = findValue(m_existing, path);
    if (!watched) return;

    for (Claim::Watch& watch : (*watched)->watches)
        if (watch.session == session) watch.until = std::min(watch.until, m_now);
}

void LockTracker::onCreateRefused(SessionId session, const std::string& path) {
    Lock* lock = findValue(m_locks, path);
    if (!lock || lock->claims.empty() || lock->claims.back().kind != Claim::Kind::Single) return;

    // A service that registers again also fails to create its znode, but it has the name of its predecessor.
    Claim& claim = lock->claims.back();
    const std::string& name = m_clients->ownerOf(session).name;
    if (claim.session != session && (name.empty() || name != m_clients->ownerOf(claim.session).name))
        claim.isContended = true;

    lock->rivals.insert_or_assign(session, m_now);
    if (lock->rivals.size() > MaxRivals)
        lock->rivals.erase(std::ranges::min_element(lock->rivals, {}, [](const auto& rival) { return rival.second; }));
}

/// `token` is that of the lock that a built-in client now believes it holds, or 0 for none.
void LockTracker::setClientView(const std::string& client, Zxid token) {
    if (m_retention == Retention::Present) return;

    m_believedUntil[std::exchange(m_believedTokens[client], token)] = m_now;
    m_believedUntil[token] = VirtualTime::never();
}

// --- Queries ---------------------------------------------------------------------------------------------------------

const LockTracker::Lock& LockTracker::lockAt(const std::string& path) const {
    static const Lock none;
    const Lock* found = findValue(m_locks, path);
    return found ? *found : none;
}

/// In the present, this returns only the claims that the inference examines.
std::vector<const Claim*> LockTracker::claimsAt(const std::string& path, Claim::Kind kind, VirtualTime t) const {
    const Lock& lock = lockAt(path);
    std::vector<const Claim*> out;
    if (t >= m_now) {
        for (const Claim* claim : lock.queue | std::views::values | std::views::take(LockQueue::MaxPositions))
            if (claim->kind == kind) out.push_back(claim);
        return out;
    }

    for (const Claim& claim : lock.claims)
        if (claim.kind == kind && claim.existsAt(t)) out.push_back(&claim);
    std::ranges::sort(out, {}, [](const Claim* claim) { return queueKeyOf(*claim); });
    return out;
}

LockQueue LockTracker::queueAt(const std::string& path, VirtualTime t) const {
    LockQueue out = inferQueue(claimsAt(path, Claim::Kind::Queued, t), t);
    if (t >= m_now && out.length == LockQueue::MaxPositions) out.length = lockAt(path).queue.size();
    return out;
}

LockQueue LockTracker::semaphoreAt(const SemaphorePaths& semaphore, VirtualTime t) const {
    return inferSemaphore(claimsAt(semaphore.path, Claim::Kind::Lease, t), queueAt(semaphore.gate, t), t);
}

std::vector<const Claim*> LockTracker::claimsOf(SessionId session) const {
    std::vector<const Claim*> out;
    if (const auto* znodes = findValue(m_znodesBySession, session))
        for (const std::string& znode : *znodes)
            out.push_back(&*m_existing.at(znode));
    return out;
}

std::optional<VirtualTime> LockTracker::believedUntil(const Claim& claim) const {
    const VirtualTime* found = findValue(m_believedUntil, claim.token);
    return found ? std::optional(*found) : std::nullopt;
}

std::optional<recipes::LockContender> LockTracker::contenderOf(const std::string& path, Zxid czxid) const {
    const auto contender = recipes::parseContender(tree::baseName(path));
    if (!contender) return std::nullopt;

    const bool looksSequential = !contender->hasLongerNumber;
    return looksSequential != m_misleadingNames.contains(czxid) ? contender : std::nullopt;
}

}  // namespace qs::analysis
