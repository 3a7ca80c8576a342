#include "app/model/clients/lock_tracker.h"

#include <algorithm>

#include "app/model/clients/expiry_tracker.h"
#include "engine/client/recipes/lock_contender.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

/// A single record can cover several transactions, because a node applies them all at once when it installs a snapshot.
void LockTracker::apply(const trace::Record& record) {
    m_seq = record.seq;
    m_now = record.at;
    const auto* call = m_lost.empty() ? nullptr : trace::as<trace::ClientCall>(record);
    if (call && verbForOpcode(call->opcode) == command::ClientVerb::Delete) markReleased(m_tables.text(call->path));
    const auto* applied = trace::as<trace::Applied>(record);
    const Zxid known = m_tables.zxid(m_applied);
    if (!applied || applied->zxid <= known) return;
    std::vector<trace::TxnRef> newTxns;
    for (trace::TxnRef txn = applied->txn; m_tables.zxid(txn) > known; txn = m_tables.previous(txn))
        newTxns.push_back(txn);
    for (; !newTxns.empty(); newTxns.pop_back())
        applyTxn(*m_tables.txn(newTxns.back()));
    m_applied = applied->txn;
}

void LockTracker::restoreFrom(const TraceIndex& index) {
    const trace::Checkpoint& checkpoint = index.records().checkpoint();
    m_seq = checkpoint.lastSeq;
    m_now = checkpoint.time;
    for (const auto& [node, log] : checkpoint.logs)
        if (m_tables.zxid(log.lastCommittedTxn) > m_tables.zxid(m_applied)) m_applied = log.lastCommittedTxn;
    const tree::Tree tree = index.treeAfter(m_applied);
    std::multimap<Zxid, std::string> ephemerals;  // in the order of creation
    tree.sessions().forEach([&](SessionId session, const tree::SessionInfo&) {
        for (const std::string& path : tree.ephemeralsOf(session))
            ephemerals.emplace(tree.find(path)->czxid, path);
    });
    for (const auto& [zxid, path] : ephemerals) {
        const tree::Znode& znode = *tree.find(path);
        tree::CreateTxn create;
        create.path = path;
        create.data = znode.data;
        create.kind = znode.kind;
        tree::Txn txn;
        txn.session = znode.owner;
        txn.zxid = zxid;
        enqueue(create, txn);
    }
}

void LockTracker::applyTxn(const tree::Txn& txn) {
    const auto change = [&](const auto& part) {
        if (const auto* create = std::get_if<tree::CreateTxn>(&part)) enqueue(*create, txn);
        if (const auto* deletion = std::get_if<tree::DeleteTxn>(&part)) dequeue(deletion->path, false);
    };
    change(txn.body);
    if (const auto* multi = std::get_if<tree::MultiTxn>(&txn.body); multi && !multi->hasFailed())
        std::ranges::for_each(multi->parts, change);
    if (!std::holds_alternative<tree::CloseSessionTxn>(txn.body)) return;
    const auto owned = m_owned.extract(txn.session);
    if (!owned) return;
    for (const std::string& znode : owned.mapped())
        dequeue(znode, m_clients.expiredAt(txn.session) <= m_now);
}

void LockTracker::enqueue(const tree::CreateTxn& create, const tree::Txn& txn) {
    if (create.kind != tree::ZnodeKind::Ephemeral) return;
    const auto contender = recipe::parseContender(tree::baseName(create.path));
    if (!contender) return;
    LockHold lockHold{std::string(tree::parentPath(create.path)), txn.session, txn.zxid, create.data, {}};
    lockHold.hasLockRecipeName = contender->kind != recipe::LockContender::Kind::Unknown;
    m_owned[txn.session].insert(create.path);
    Queue& queue = m_queues[{lockHold.path, static_cast<int>(contender->library)}];
    const auto [entry, isNew] = queue.emplace(EntryKey{contender->sequenceNumber, create.path}, lockHold);
    if (!isNew || entry != queue.begin()) return;
    // The new znode sorts before the current holder and displaces it. This happens if the sequence number overflowed or
    // was set manually.
    if (queue.size() > 1) endHold(std::next(entry)->second, false);
    beginHold(std::move(lockHold));
}

void LockTracker::dequeue(const std::string& znode, bool isLost) {
    const auto contender = recipe::parseContender(tree::baseName(znode));
    if (!contender) return;
    const auto queue = m_queues.find({std::string(tree::parentPath(znode)), static_cast<int>(contender->library)});
    if (queue == m_queues.end()) return;
    Queue& entries = queue->second;
    const auto entry = entries.find({contender->sequenceNumber, znode});
    if (entry == entries.end()) return;
    const bool held = entry == entries.begin();
    if (held) endHold(entry->second, isLost);
    if (held && isLost) {
        std::erase_if(m_lost, [this](const auto& each) {
            return m_now - each.second.deletedAt > ExpiryTracker::ReconnectTimeout;
        });
        m_lost.insert_or_assign(znode, entry->second).first->second.deletedAt = m_now;
    }
    if (const auto owned = m_owned.find(entry->second.session); owned != m_owned.end()) owned->second.erase(znode);
    entries.erase(entry);
    if (entries.empty()) {
        m_queues.erase(queue);
    } else if (held) {
        beginHold(entries.begin()->second);
    }
}

void LockTracker::markReleased(const std::string& znode) {
    const auto lost = m_lost.extract(znode);
    if (!lost) return;
    for (LockHold& each : m_lockHolds)
        if (each.endedBySessionExpiry && each.token == lost.mapped().token && each.path == lost.mapped().path)
            each.releasedAt = m_now;
}

void LockTracker::beginHold(LockHold lockHold) {
    lockHold.acquiredAt = m_now;
    lockHold.acquiredSeq = m_seq;
    m_lockHolds.push_back(std::move(lockHold));
    if (m_lockHolds.size() % MaxLockHolds == 0) dropBefore(m_lockHolds[m_lockHolds.size() / 2 - 1].acquiredSeq + 1);
}

void LockTracker::dropBefore(std::uint64_t seq) {
    std::erase_if(m_lockHolds, [&](const LockHold& each) {
        return each.acquiredSeq < seq &&
               (each.endedBySessionExpiry ? m_now - each.deletedAt > ExpiryTracker::ReconnectTimeout
                                          : !each.deletedAt.isNever());
    });
}

void LockTracker::endHold(const LockHold& lockHold, bool isLost) {
    const auto open = std::find_if(m_lockHolds.rbegin(), m_lockHolds.rend(), [&lockHold](const LockHold& each) {
        return each.token == lockHold.token && each.deletedAt.isNever() && each.path == lockHold.path;
    });
    open->deletedAt = m_now;
    open->endedBySessionExpiry = isLost;
}

}  // namespace qs::app
