#include "app/model/clients/lock_tracker.h"

#include <algorithm>
#include <utility>

#include "app/model/clients/semaphore_paths.h"
#include "engine/analysis/expiry_tracker.h"
#include "engine/base/containers.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

namespace {

using Contender = recipes::LockContender;

/// The limit on the stored owners of a single znode, and on its rivals.
constexpr std::size_t MaxSessionsPerZnode = 64;

}  // namespace

/// A single record can cover several transactions, because a node applies them all at once when it installs a snapshot.
void LockTracker::apply(const trace::Record& record) {
    m_seq = record.seq;
    m_now = record.at;

    if (const auto* call = trace::as<trace::ClientCall>(record)) {
        const auto verb = analysis::verbForOpcode(call->opcode);
        if (verb == command::ClientVerb::Delete && !m_lost.empty()) markReleased(m_tables->text(call->path));
        if (verb == command::ClientVerb::Create) m_creates[{call->session, call->xid}] = call->path;
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        onCreateReturned(*response);
    } else if (const auto* watch = trace::as<trace::WatchSet>(record)) {
        onWatchSet(*watch);
    } else if (const auto* view = trace::as<trace::ClientLockChanged>(record)) {
        setClientView(view->client, view->token);
    } else if (const auto* change = trace::as<trace::ClientChanged>(record)) {
        if (change->state == trace::ClientProcessState::Dead) setClientView(change->client, {});
    }

    // An Applied record follows. A checkpoint also retains some commits, which restoreFrom() would apply again.
    if (trace::as<trace::Committed>(record)) return;

    const trace::TxnRef committed = m_clients->commits().committedTxn();
    const Zxid known = m_tables->zxid(m_applied);
    if (m_tables->zxid(committed) <= known) return;

    std::vector<trace::TxnRef> newTxns;
    for (trace::TxnRef txn = committed; m_tables->zxid(txn) > known; txn = m_tables->previous(txn))
        newTxns.push_back(txn);
    for (; !newTxns.empty(); newTxns.pop_back())
        applyTxn(*m_tables->txn(newTxns.back()));
    m_applied = committed;
}

void LockTracker::restoreFrom(const TraceIndex& index) {
    const trace::Checkpoint& checkpoint = index.records().checkpoint();
    m_seq = checkpoint.lastSeq;
    m_now = checkpoint.time;

    // Find the newest tree that any node has committed.
    for (const auto& [node, log] : checkpoint.logs)
        if (m_tables->zxid(log.lastCommittedTxn) > m_tables->zxid(m_applied)) m_applied = log.lastCommittedTxn;
    const tree::Tree tree = index.treeAfter(m_applied);

    std::multimap<Zxid, std::string> ephemerals;  // in the order of creation
    tree.sessions().forEach([&](SessionId session, const tree::SessionInfo&) {
        for (const std::string& path : tree.ephemeralsOf(session))
            ephemerals.emplace(tree.find(path)->czxid, path);
    });

    // Replay the creation of each ephemeral znode.
    for (const auto& [zxid, path] : ephemerals) {
        const tree::Znode& znode = *tree.find(path);
        tree::CreateTxn create;
        create.path = path;
        create.data = znode.data;
        create.kind = znode.kind;
        tree::Txn txn;
        txn.session = znode.owner;
        txn.zxid = zxid;
        onCreated(create, txn);
    }
}

const LockTracker::SingleZnode& LockTracker::singleZnodeAt(const std::string& path) const {
    static const SingleZnode none;
    auto* found = findValue(m_singleZnodes, path);
    return found ? *found : none;
}

const std::vector<LockHold>& LockTracker::holdsIncluding(const std::string& path) const {
    return ownersOf(path).empty() ? m_lockHolds : ownersOf(path);
}

std::optional<Contender> LockTracker::contenderOf(const std::string& path, Zxid czxid) const {
    const auto contender = recipes::parseContender(tree::baseName(path));
    if (!contender) return std::nullopt;

    const bool looksSequential = !contender->hasLongerNumber;
    const bool isSequential = m_misleadingNames.contains(czxid) ? !looksSequential : looksSequential;
    return isSequential ? contender : std::nullopt;
}

// --- Requests --------------------------------------------------------------------------------------------------------

void LockTracker::onCreateReturned(const trace::ClientReturn& response) {
    const auto request = m_creates.extract({response.session, response.xid});
    if (!request || response.error != tree::ErrorCode::NodeExists) return;
    auto* znode = findValue(m_singleZnodes, m_tables->text(request.mapped()));
    if (!znode) return;

    std::map<SessionId, VirtualTime>& rivals = znode->rivals;
    rivals.insert_or_assign(response.session, m_now);
    if (rivals.size() > MaxSessionsPerZnode)
        rivals.erase(std::ranges::min_element(rivals, {}, [](const auto& rival) { return rival.second; }));
}

std::vector<LockTracker::Queue*> LockTracker::foreignQueues(const QueueKey& key) {
    std::vector<Queue*> out;
    for (auto it = m_queues.lower_bound({key.first, {}}); it != m_queues.end() && it->first.first == key.first; ++it)
        if (it->first != key && !it->second.isGate) out.push_back(&it->second);
    return out;
}

void LockTracker::onWatchSet(const trace::WatchSet& watch) {
    const std::string& znode = m_tables->text(watch.path);
    const auto watched = recipes::parseContender(tree::baseName(znode));
    if (!watched) return;

    const auto queue = m_queues.find({std::string(tree::parentPath(znode)), watched->library});
    if (queue == m_queues.end()) return;
    const auto& [firstKey, first] = *queue->second.entries.begin();
    const auto entry = queue->second.entries.find({watched->sequenceNumber, znode});
    if (entry == queue->second.entries.end()) return;

    // A client that watches an earlier znode of another library is waiting for it.
    for (Queue* other : foreignQueues(queue->first)) {
        for (const auto& [key, waiter] : other->entries) {
            if (waiter.session != watch.session || key < entry->first) continue;
            other->foreignWaits[waiter.token] = znode;
            retractHold(waiter);
        }
    }

    // kazoo's read lock waits for any writer in the queue, even for one that came later.
    if (watched->library != Contender::Library::Kazoo || first.session != watch.session) return;
    const auto isOwn = [&](const auto& each) { return each.second.session == watch.session; };
    const bool isReader = recipes::parseContender(tree::baseName(firstKey.second))->kind == Contender::Kind::Reader;
    if (!isReader || std::any_of(entry, queue->second.entries.end(), isOwn)) return;

    retractHold(first);
    queue->second.awaitedZnode = znode;
}

// --- Transactions ----------------------------------------------------------------------------------------------------

void LockTracker::applyTxn(const tree::Txn& txn) {
    const auto change = [&](const auto& part) {
        if (const auto* create = std::get_if<tree::CreateTxn>(&part)) onCreated(*create, txn);
        if (const auto* deletion = std::get_if<tree::DeleteTxn>(&part)) onDeleted(deletion->path, Deletion::ByClient);
    };

    if (const auto* create = std::get_if<tree::CreateTxn>(&txn.body)) noteCreationMode(*create, txn);
    change(txn.body);
    if (const auto* multi = std::get_if<tree::MultiTxn>(&txn.body); multi && !multi->hasFailed())
        std::ranges::for_each(multi->parts, change);

    if (!std::holds_alternative<tree::CloseSessionTxn>(txn.body)) return;
    m_creates.erase(m_creates.lower_bound({txn.session, INT32_MIN}), m_creates.upper_bound({txn.session, INT32_MAX}));
    const auto owned = m_owned.extract(txn.session);
    if (!owned) return;

    const bool hasExpired = m_clients->expiredAt(txn.session) <= m_now;
    for (const std::string& znode : owned.mapped())
        onDeleted(znode, hasExpired ? Deletion::BySessionExpiry : Deletion::ByClient);
}

/// A znode is sequential if the server has extended the requested path. The lock libraries themselves go by the name.
void LockTracker::noteCreationMode(const tree::CreateTxn& create, const tree::Txn& txn) {
    const auto contender = recipes::parseContender(tree::baseName(create.path));
    auto* request = findValue(m_creates, {txn.session, txn.cxid});
    if (!contender || contender->kind != Contender::Kind::Unknown || !request) return;

    const bool isSequential = m_tables->text(*request) != create.path;
    const bool looksSequential = !contender->hasLongerNumber;
    if (isSequential != looksSequential) m_misleadingNames.insert(txn.zxid);
}

void LockTracker::onCreated(const tree::CreateTxn& create, const tree::Txn& txn) {
    if (create.kind != tree::ZnodeKind::Ephemeral) return;
    m_owned[txn.session].insert(create.path);

    LockHold lockHold{create.path, txn.session, txn.zxid, create.data, m_now};
    if (addLease(create.path, lockHold)) return;
    if (const auto contender = contenderOf(create.path, txn.zxid))
        return enqueue(create.path, *contender, std::move(lockHold));

    lockHold.acquiredSeq = m_seq;
    std::vector<LockHold>& owners = m_singleZnodes[create.path].owners;
    if (owners.size() == MaxSessionsPerZnode) owners.erase(owners.begin());
    owners.push_back(std::move(lockHold));
}

bool LockTracker::addLease(const std::string& znode, LockHold lockHold) {
    const SemaphorePaths semaphore = semaphoreOfLease(znode);
    const bool isCurator = semaphore.createsLeaseBeforeWaiting();
    const auto gate =
        m_queues.find({semaphore.gate, isCurator ? Contender::Library::Curator : Contender::Library::Kazoo});
    if (!isCurator && gate == m_queues.end()) return false;

    lockHold.path = semaphore.path;
    lockHold.hasLockRecipeName = true;
    m_leases.insert_or_assign(znode, lockHold);

    // Curator creates the lease while the client holds the gate. It counts only once the client leaves the gate.
    if (isCurator && gate != m_queues.end()) {
        const LockHold& first = gate->second.first();
        retractHold(first);
        gate->second.isGate = true;
        if (first.session == lockHold.session) {
            gate->second.awaitedZnode = znode;
            return true;
        }
    }

    beginHold(std::move(lockHold));
    return true;
}

void LockTracker::enqueue(const std::string& znode, const Contender& contender, LockHold lockHold) {
    lockHold.path = tree::parentPath(znode);
    lockHold.hasLockRecipeName = contender.kind != Contender::Kind::Unknown;
    Queue& queue = m_queues[{lockHold.path, contender.library}];
    queue.isGate = queue.isGate || lockHold.path.ends_with(KazooGateSuffix);
    const auto [entry, isNew] = queue.entries.emplace(std::pair{contender.sequenceNumber, znode}, lockHold);
    if (!isNew || entry != queue.entries.begin() || queue.isGate) return;

    // The new znode sorts before the current holder and displaces it. This happens if the sequence number overflowed or
    // was set manually.
    if (const auto next = std::next(entry); next != queue.entries.end())
        endHold(next->first.second, next->second, Deletion::ByClient);
    beginHold(std::move(lockHold));
}

void LockTracker::onDeleted(const std::string& znode, Deletion how) {
    auto* single = findValue(m_singleZnodes, znode);
    if (const auto lease = m_leases.extract(znode)) {
        endHold(znode, lease.mapped(), how);
        forgetOwner(znode, lease.mapped().session);
    } else if (single && single->owners.back().deletedAt.isNever()) {
        LockHold& owner = single->owners.back();
        owner.deletedAt = m_now;
        owner.endedBySessionExpiry = how == Deletion::BySessionExpiry;
        forgetOwner(znode, owner.session);
    } else {
        dequeue(znode, how);
    }
}

void LockTracker::dequeue(const std::string& znode, Deletion how) {
    const auto contender = recipes::parseContender(tree::baseName(znode));
    if (!contender) return;
    const auto found = m_queues.find({std::string(tree::parentPath(znode)), contender->library});
    if (found == m_queues.end()) return;

    Queue& queue = found->second;
    const auto entry = queue.entries.find({contender->sequenceNumber, znode});
    if (entry == queue.entries.end()) return;

    const bool wasFirst = entry == queue.entries.begin();
    const bool isWaitOver = wasFirst || queue.awaitedZnode == znode;
    if (wasFirst && !queue.isGate) endHold(znode, entry->second, how);
    // A client that leaves the gate and keeps its lease has acquired the semaphore.
    auto* lease = findValue(m_leases, queue.awaitedZnode);
    if (wasFirst && lease) beginHold(*lease);
    if (isWaitOver) queue.awaitedZnode.clear();

    forgetOwner(znode, entry->second.session);
    queue.foreignWaits.erase(entry->second.token);
    queue.entries.erase(entry);

    // Clients of other libraries may have been waiting for this znode.
    for (Queue* other : foreignQueues(found->first)) {
        const LockHold& first = other->first();
        if (valueOr(other->foreignWaits, first.token) == znode) beginHold(first);
        std::erase_if(other->foreignWaits, [&](const auto& wait) { return wait.second == znode; });
    }

    if (queue.entries.empty()) {
        m_queues.erase(found);
        return;
    }

    const LockHold& next = queue.first();
    if (isWaitOver && !queue.isGate && !queue.foreignWaits.contains(next.token)) beginHold(next);
}

void LockTracker::forgetOwner(const std::string& znode, SessionId session) {
    if (auto* owned = findValue(m_owned, session)) owned->erase(znode);
}

// --- Intervals -------------------------------------------------------------------------------------------------------

void LockTracker::setClientView(trace::TextRef client, Zxid token) {
    const Zxid previous = std::exchange(m_clientViews[m_tables->text(client)], token);
    for (LockHold& each : m_lockHolds) {
        if (each.token == token) {
            each.hasClientView = true;
            each.releasedAt = VirtualTime::never();
        } else if (each.token == previous) {
            each.releasedAt = m_now;
        }
    }
}

void LockTracker::markReleased(const std::string& znode) {
    const auto lost = m_lost.extract(znode);
    if (!lost) return;

    for (LockHold& each : m_lockHolds)
        if (each.endedBySessionExpiry && each.token == lost.mapped().token && each.path == lost.mapped().path)
            each.releasedAt = std::min(each.releasedAt, m_now);
}

void LockTracker::beginHold(LockHold lockHold) {
    lockHold.acquiredAt = m_now;
    lockHold.acquiredSeq = m_seq;
    m_lockHolds.push_back(std::move(lockHold));
    if (m_lockHolds.size() % MaxLockHolds == 0) dropBefore(m_lockHolds[m_lockHolds.size() / 2 - 1].acquiredSeq + 1);
}

void LockTracker::dropBefore(std::uint64_t seq) {
    std::erase_if(m_lockHolds, [&](const LockHold& each) {
        if (each.acquiredSeq >= seq) return false;
        if (each.endedBySessionExpiry) return m_now - each.deletedAt > analysis::ExpiryTracker::ReconnectTimeout;
        return !each.deletedAt.isNever();
    });
}

std::vector<LockHold>::iterator LockTracker::findOpenHold(const LockHold& lockHold) {
    const auto open = std::find_if(m_lockHolds.rbegin(), m_lockHolds.rend(), [&lockHold](const LockHold& each) {
        return each.token == lockHold.token && each.deletedAt.isNever() && each.path == lockHold.path;
    });
    return open == m_lockHolds.rend() ? m_lockHolds.end() : std::prev(open.base());
}

void LockTracker::retractHold(const LockHold& lockHold) {
    if (const auto open = findOpenHold(lockHold); open != m_lockHolds.end()) m_lockHolds.erase(open);
}

void LockTracker::endHold(const std::string& znode, const LockHold& lockHold, Deletion how) {
    const auto open = findOpenHold(lockHold);
    if (open == m_lockHolds.end()) return;

    open->deletedAt = m_now;
    open->endedBySessionExpiry = how == Deletion::BySessionExpiry;
    if (!open->endedBySessionExpiry) return;

    std::erase_if(m_lost, [this](const auto& each) {
        return m_now - each.second.deletedAt > analysis::ExpiryTracker::ReconnectTimeout;
    });
    m_lost.insert_or_assign(znode, *open);
}

}  // namespace qs::model
