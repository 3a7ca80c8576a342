#include "engine/invariants/committed_tree.h"

#include <map>

#include "engine/base/overload.h"
#include "engine/invariants/partition_point.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::invariants {

namespace {

constexpr std::int32_t MaxVersionedDataBytes = 1024;

std::int32_t increment(std::int32_t counter) {
    return static_cast<std::int32_t>(static_cast<std::uint32_t>(counter) + 1U);
}

SessionId ownerOf(const tree::Txn& txn, const tree::CreateTxn& b) {
    switch (b.kind) {
        case tree::ZnodeKind::Persistent:
            return {};
        case tree::ZnodeKind::Ephemeral:
            return txn.session;
        case tree::ZnodeKind::Container:
            return SessionId{static_cast<std::int64_t>(tree::ContainerEphemeralOwner)};
        case tree::ZnodeKind::Ttl:
            return SessionId{
                static_cast<std::int64_t>(tree::TtlEphemeralOwnerMask | static_cast<std::uint64_t>(b.ttlMs))};
    }
    return {};
}

}  // namespace

tree::Stat CommittedTree::CommittedZnodeState::stat() const {
    tree::Stat out = tree::statOf(znode);
    if (largeData) out.dataLength = largeData->length;
    return out;
}

tree::ContentHash CommittedTree::CommittedZnodeState::dataHash() const {
    if (largeData) return largeData->hash;
    tree::ContentHash out;
    out.addData(znode.data);
    return out;
}

CommittedTree::CommittedTree(std::int32_t firstSequence) {
    CommittedZnodeState fresh;
    fresh.exists = true;
    fresh.znode.data = tree::Data("");
    fresh.znode.acl = tree::openAcl();
    put("/zookeeper/quota", {}, fresh);
    CommittedZnodeState config = fresh;
    config.znode.acl = tree::readOnlyAcl();
    config.znode.aversion = -1;
    put("/zookeeper/config", {}, config);
    CommittedZnodeState system = fresh;
    system.znode.childCount = 2;
    system.childNamesHash = tree::nameHash("config") + tree::nameHash("quota");
    put("/zookeeper", {}, system);
    CommittedZnodeState root = fresh;
    root.znode.childCount = 1;
    root.znode.cversion = firstSequence;
    root.childNamesHash = tree::nameHash("zookeeper");
    put("/", {}, root);
}

void CommittedTree::advance(const trace::Record& record, const trace::Tables& tables) {
    if (record.seq <= m_seen) return;
    m_seen = record.seq;
    const std::vector<trace::TxnRef>& committed = m_order.advance(record, tables);
    // A snapshot of Apache ZooKeeper can already have some of the changes that its log repeats.
    const bool isRecovered = !committed.empty() && tables.treeAfter(committed.front());
    for (const trace::TxnRef ref : committed)
        if (tables.txn(ref)) commit(ref, tables, record.seq, isRecovered);
}

void CommittedTree::commit(trace::TxnRef ref, const trace::Tables& tables, std::uint64_t record, bool isRecovered) {
    const tree::Txn& txn = *tables.txn(ref);
    CommittedTxn step;
    step.txn = ref;
    step.zxid = txn.zxid;
    step.recordSeq = record;
    if (const trace::TreePtr& snapshot = tables.treeAfter(ref)) {
        load(*snapshot, txn.zxid);
    } else {
        apply(txn, txn.body, step);
    }
    step.versionsValid = step.versionsValid || isRecovered;
    step.treeDigest = m_digest;
    m_steps.push_back(step);
}

/// Replaces all states with those of a snapshot from before the trace, which is taken to be correct.
void CommittedTree::load(const tree::Tree& snapshot, Zxid zxid) {
    m_oldest = precedingZxid(zxid);
    m_paths = {};
    m_largeData = {};
    m_ephemerals = {};
    m_digest = 0;
    std::map<std::string, std::uint64_t, std::less<>> childNames;
    snapshot.forEach([&](std::string_view path, const tree::Znode&) {
        if (path != "/") childNames[std::string(tree::parentPath(path))] += tree::nameHash(tree::baseName(path));
    });
    snapshot.forEach([&](std::string_view path, const tree::Znode& znode) {
        CommittedZnodeState node;
        node.exists = true;
        node.znode = znode;
        if (znode.childCount > 0) node.childNamesHash = childNames[std::string(path)];
        if (znode.kind == tree::ZnodeKind::Ephemeral)
            m_ephemerals.insertOrAssign({znode.owner, std::string(path)}, true);
        put(std::string(path), {}, std::move(node));
    });
}

// --- History queries

/// Returns the number of transactions in m_steps with a lower zxid.
std::size_t CommittedTree::stepsBefore(Zxid zxid) const {
    // The newest transactions usually have consecutive zxids.
    const std::uint64_t age = m_steps.empty() ? 0 : m_steps.back().zxid.value - zxid.value;
    if (age < m_steps.size() && m_steps[m_steps.size() - 1 - age].zxid == zxid) return m_steps.size() - 1 - age;
    return partitionPoint(m_steps.size(), [&](std::size_t i) { return m_steps[i].zxid < zxid; });
}

const CommittedTree::CommittedTxn* CommittedTree::findTxn(Zxid zxid) const {
    const std::size_t index = stepsBefore(zxid);
    return index < m_steps.size() && m_steps[index].zxid == zxid ? &m_steps[index] : nullptr;
}

const CommittedTree::CommittedTxn* CommittedTree::findTxn(trace::TxnRef txn, const trace::Tables& tables) const {
    const CommittedTxn* found = txn ? findTxn(tables.zxid(txn)) : nullptr;
    return found && found->txn == txn ? found : nullptr;
}

void CommittedTree::pruneBefore(Zxid oldestServed) {
    constexpr std::size_t PruneBatchSize = 1'024;
    if (m_steps.size() < MinRetainedTxns + PruneBatchSize) return;
    const std::size_t count =
        std::clamp(stepsBefore(oldestServed), m_steps.size() - std::min(m_steps.size(), MaxRetainedTxns),
                   m_steps.size() - MinRetainedTxns);
    if (count < PruneBatchSize) return;
    m_oldest = std::max(m_oldest, m_steps[count - 1].zxid);
    m_prunedSteps += count;
    m_steps.dropFront(count);
    for (; !m_changed.empty() && m_changed[0].first <= m_oldest; m_changed.dropFront(1))
        pruneVersions(std::string(m_changed[0].second));
}

void CommittedTree::pruneVersions(const std::string& path) {
    Versions* versions = m_paths.findForWrite(path);
    if (!versions) return;
    versions->dropFront(std::max<std::size_t>(countUpTo(*versions, m_oldest), 1) - 1);
    const Version& last = versions->back();
    if (versions->size() > 1 || (last.zxid > m_oldest && !last.node.exists)) {
        m_changed.push_back({m_steps.back().zxid, path});
    } else if (!last.node.exists) {
        m_paths.erase(path);
    }
}

std::size_t CommittedTree::countUpTo(const Versions& versions, Zxid zxid) {
    if (!versions.empty() && versions.back().zxid <= zxid) return versions.size();  // the usual case
    return partitionPoint(versions.size(), [&](std::size_t i) { return versions[i].zxid <= zxid; });
}

const CommittedTree::CommittedZnodeState* CommittedTree::findZnode(std::string_view path, Zxid zxid) const {
    const Versions* versions = m_paths.find(path);
    if (!versions) return nullptr;
    const std::size_t count = countUpTo(*versions, zxid);
    if (count == 0) return nullptr;
    const CommittedZnodeState& node = (*versions)[count - 1].node;
    return node.exists ? &node : nullptr;
}

std::vector<const CommittedTree::CommittedZnodeState*> CommittedTree::statesBetween(std::string_view path, Zxid from,
                                                                                    Zxid to) const {
    std::vector<const CommittedZnodeState*> out;
    const Versions* versions = m_paths.find(path);
    if (!versions) return out;
    for (std::size_t i = countUpTo(*versions, from), end = countUpTo(*versions, to); i < end; ++i)
        out.push_back(&(*versions)[i].node);
    return out;
}

// --- Applying transactions

const CommittedTree::CommittedZnodeState* CommittedTree::current(std::string_view path) const {
    const Versions* versions = m_paths.find(path);
    return versions && versions->back().node.exists ? &versions->back().node : nullptr;
}

void CommittedTree::put(const std::string& path, Zxid zxid, CommittedZnodeState node) {
    if (node.largeData) node.znode.data = *m_largeData.find(path);
    node.digest = node.exists ? tree::digestOf(path, node.znode) : 0;
    m_digest += node.digest;
    if (const std::int32_t length = tree::statOf(node.znode).dataLength; length > MaxVersionedDataBytes) {
        node.largeData = {length, node.dataHash()};
        m_largeData.insertOrAssign(path, std::exchange(node.znode.data, {}));
    } else {
        m_largeData.erase(path);
    }
    if (Versions* versions = m_paths.findForWrite(path)) {
        m_digest -= versions->back().node.digest;
        if (versions->size() == 1) m_changed.push_back({zxid, path});
        if (versions->back().zxid == zxid) versions->truncate(versions->size() - 1);
        versions->push_back({zxid, std::move(node)});
        return;
    }
    Versions first;
    first.push_back({zxid, std::move(node)});
    m_paths.insertOrAssign(path, std::move(first));
}

void CommittedTree::apply(const tree::Txn& txn, const tree::TxnBody& body, CommittedTxn& step) {
    std::visit(overload{
                   [&](const tree::CreateTxn& b) { create(txn, b, step); },
                   [&](const tree::DeleteTxn& b) { remove(txn, b.path); },
                   [&](const tree::SetDataTxn& b) { setData(txn, b, step); },
                   [&](const tree::SetAclTxn& b) { setAcl(txn, b, step); },
                   [&](const tree::MultiTxn& b) { multi(txn, b, step); },
                   [](const tree::CreateSessionTxn&) {},
                   [&](const tree::CloseSessionTxn& b) { closeSession(txn, b); },
                   [](const tree::ErrorTxn&) {},
                   [&](const tree::ReconfigTxn& b) {
                       setData(txn, b.asSetData(), step);
                       step.versionsValid = true;  // As in ZooKeeper, the version of /zookeeper/config is always -1.
                   },
               },
               body);
}

void CommittedTree::create(const tree::Txn& txn, const tree::CreateTxn& b, CommittedTxn& step) {
    const std::string parentPath(tree::parentPath(b.path));
    if (const CommittedZnodeState* parent = current(parentPath)) {
        CommittedZnodeState next = *parent;
        next.znode.cversion = increment(next.znode.cversion);
        if (b.parentCversion != next.znode.cversion) step.versionsValid = false;
        // Adopt the transaction's cversion even if it is wrong, so that the mismatch is reported only once.
        next.znode.cversion = b.parentCversion;
        next.znode.pzxid = txn.zxid;
        if (!current(b.path)) {
            ++next.znode.childCount;
            next.childNamesHash += tree::nameHash(tree::baseName(b.path));
        }
        put(parentPath, txn.zxid, std::move(next));
    }
    CommittedZnodeState node;
    node.exists = true;
    node.znode.data = b.data;
    node.znode.acl = b.acl;
    node.znode.czxid = node.znode.mzxid = node.znode.pzxid = txn.zxid;
    node.znode.ctimeMs = node.znode.mtimeMs = txn.timeMs;
    node.znode.owner = ownerOf(txn, b);
    node.znode.kind = b.kind;
    if (b.kind == tree::ZnodeKind::Ephemeral) m_ephemerals.insertOrAssign({txn.session, b.path}, true);
    put(b.path, txn.zxid, std::move(node));
}

void CommittedTree::remove(const tree::Txn& txn, const std::string& path) {
    const CommittedZnodeState* node = current(path);
    if (!node) return;
    if (node->znode.kind == tree::ZnodeKind::Ephemeral) m_ephemerals.erase(std::make_pair(node->znode.owner, path));
    put(path, txn.zxid, CommittedZnodeState{});
    const std::string parentPath(tree::parentPath(path));
    const CommittedZnodeState* parent = current(parentPath);
    if (!parent) return;
    CommittedZnodeState next = *parent;
    next.znode.pzxid = txn.zxid;
    --next.znode.childCount;
    next.childNamesHash -= tree::nameHash(tree::baseName(path));
    put(parentPath, txn.zxid, std::move(next));
}

void CommittedTree::setData(const tree::Txn& txn, const tree::SetDataTxn& b, CommittedTxn& step) {
    const CommittedZnodeState* node = current(b.path);
    if (!node) return;
    CommittedZnodeState next = *node;
    if (b.version != increment(next.znode.version)) step.versionsValid = false;
    next.znode.version = b.version;
    next.znode.data = b.data;
    next.largeData.reset();
    next.znode.mzxid = txn.zxid;
    next.znode.mtimeMs = txn.timeMs;
    put(b.path, txn.zxid, std::move(next));
}

void CommittedTree::setAcl(const tree::Txn& txn, const tree::SetAclTxn& b, CommittedTxn& step) {
    const CommittedZnodeState* node = current(b.path);
    if (!node) return;
    CommittedZnodeState next = *node;
    if (b.version != increment(next.znode.aversion)) step.versionsValid = false;
    next.znode.aversion = b.version;
    next.znode.acl = b.acl;
    put(b.path, txn.zxid, std::move(next));
}

void CommittedTree::multi(const tree::Txn& txn, const tree::MultiTxn& b, CommittedTxn& step) {
    tree::ContentHash results;
    const bool failed = b.hasFailed();
    for (const tree::TxnPart& part : b.parts) {
        if (const auto* error = std::get_if<tree::ErrorTxn>(&part)) {
            results.addMultiResult(error->code, true, {}, nullptr);
            continue;
        }
        const bool checks = std::holds_alternative<tree::CheckTxn>(part);
        if (!failed && !checks) apply(txn, tree::bodyOf(part), step);
        const auto* create = std::get_if<tree::CreateTxn>(&part);
        const auto* set = std::get_if<tree::SetDataTxn>(&part);
        tree::Stat stat;
        if (const CommittedZnodeState* node = set && !failed ? current(set->path) : nullptr) stat = node->stat();
        results.addMultiResult(tree::ErrorCode::Ok, failed,
                               create ? std::string_view(create->path) : std::string_view(), set ? &stat : nullptr);
    }
    step.multiResultsHash = results.value();
}

void CommittedTree::closeSession(const tree::Txn& txn, const tree::CloseSessionTxn& b) {
    for (const std::string& path : b.paths)
        remove(txn, path);
    std::vector<std::string> rest;
    m_ephemerals.forEachFrom(std::make_pair(txn.session, std::string()), [&](const auto& key, bool) {
        if (key.first == txn.session) rest.push_back(key.second);
        return key.first == txn.session;
    });
    for (const std::string& path : rest)
        remove(txn, path);
}

}  // namespace qs::invariants
