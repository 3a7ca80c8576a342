#include "engine/zookeeper/tree/tree.h"

#include <libdeflate.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::tree {

namespace {

template <std::size_t N>
void putBigEndian(std::array<unsigned char, N>& out, std::size_t& at, std::uint64_t value, std::size_t bytes) {
    value <<= 64 - 8 * bytes;
    if constexpr (std::endian::native == std::endian::little) value = std::byteswap(value);
    std::memcpy(out.data() + at, &value, bytes);
    at += bytes;
}

/// Returns the path prefix shared by the children of `path`. In PathLess order, the first child directly follows this
/// prefix.
std::string childrenStart(std::string_view path) {
    return path == "/" ? "/" : std::string(path) + "/";
}

/// Returns a - b for counters that wrap around.
std::int32_t wrappedDifference(std::int32_t a, std::int32_t b) {
    return static_cast<std::int32_t>(static_cast<std::uint32_t>(a) - static_cast<std::uint32_t>(b));
}

/// Returns the path of a multi operation, or an empty string for an error.
std::string_view pathOf(const TxnPart& part) {
    const auto path = [](const auto& each) -> std::string_view {
        if constexpr (requires { each.path; }) return each.path;
        return {};
    };
    return std::visit(path, part);
}

}  // namespace

std::uint64_t digestOf(std::string_view path, const Znode& node) {
    if (path.starts_with("/zookeeper/")) return 0;
    if (path == "/") path = {};
    std::array<unsigned char, 60> stat{};
    std::size_t at = 0;
    const auto u32 = [](std::int32_t v) { return static_cast<std::uint64_t>(static_cast<std::uint32_t>(v)); };
    putBigEndian(stat, at, node.czxid.value, 8);
    putBigEndian(stat, at, node.mzxid.value, 8);
    putBigEndian(stat, at, node.pzxid.value, 8);
    putBigEndian(stat, at, static_cast<std::uint64_t>(node.ctimeMs), 8);
    putBigEndian(stat, at, static_cast<std::uint64_t>(node.mtimeMs), 8);
    putBigEndian(stat, at, u32(node.version), 4);
    putBigEndian(stat, at, u32(node.cversion), 4);
    putBigEndian(stat, at, u32(node.aversion), 4);
    putBigEndian(stat, at, static_cast<std::uint64_t>(node.owner.value), 8);
    const std::uint32_t crc = node.data.extendCrc32(libdeflate_crc32(0, path.data(), path.size()));
    return libdeflate_crc32(crc, stat.data(), stat.size());
}

ZnodeKind kindOf(SessionId owner, bool extendedTypes) {
    const auto raw = static_cast<std::uint64_t>(owner.value);
    if (raw == 0) return ZnodeKind::Persistent;
    if (raw == ContainerEphemeralOwner) return ZnodeKind::Container;
    return extendedTypes && (raw & TtlEphemeralOwnerMask) == TtlEphemeralOwnerMask ? ZnodeKind::Ttl
                                                                                   : ZnodeKind::Ephemeral;
}

std::int64_t Znode::ttlMs() const {
    QS_CHECK(kind == ZnodeKind::Ttl);
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(owner.value) & ~TtlEphemeralOwnerMask);
}

Stat statOf(const Znode& n) {
    Stat s;
    s.czxid = n.czxid;
    s.mzxid = n.mzxid;
    s.pzxid = n.pzxid;
    s.ctimeMs = n.ctimeMs;
    s.mtimeMs = n.mtimeMs;
    s.version = n.version;
    // Clients see the number of child creations and deletions, but n.cversion counts only creations. The result wraps
    // around, as in Java.
    s.cversion = static_cast<std::int32_t>(2 * static_cast<std::uint32_t>(n.cversion) -
                                           static_cast<std::uint32_t>(n.childCount));
    s.aversion = n.aversion;
    if (n.kind == ZnodeKind::Ephemeral) s.ephemeralOwner = n.owner;
    s.dataLength = static_cast<std::int32_t>(n.data.size());
    s.numChildren = n.childCount;
    return s;
}

Tree::Tree(std::int32_t firstSequence) {
    Znode fresh;
    fresh.data = Data("");
    fresh.acl = openAcl();
    Znode root = fresh;
    root.childCount = 1;
    root.cversion = firstSequence;
    Znode system = fresh;
    system.childCount = 2;
    Znode config = fresh;
    config.acl = readOnlyAcl();
    config.aversion = -1;
    put("/", root);
    put("/zookeeper", system);
    put(ConfigZnodePath, config);
    put("/zookeeper/quota", fresh);
}

void Tree::setConfigZnode(std::string text, Zxid version, std::int64_t nowMs) {
    change(ConfigZnodePath, [&](Znode& n) {
        n.data = Data(std::move(text));
        n.version = -1;
        n.mzxid = version;
        n.mtimeMs = nowMs;
    });
}

std::int64_t Tree::sizeOf(std::string_view path, const Znode& node) {
    return static_cast<std::int64_t>(path.size() + node.data.size());
}

void Tree::account(std::string_view path, const Znode& node, int sign) {
    if (m_isScratch) return;
    m_digest += static_cast<std::uint64_t>(sign) * digestOf(path, node);
    m_dataSize += sign * sizeOf(path, node);
}

void Tree::put(std::string_view path, Znode node) {
    account(path, node, +1);
    m_nodes.insertNew(path, std::move(node));
}

std::vector<std::string> Tree::children(std::string_view path) const {
    std::vector<std::string> out;
    forEachChild(path, [&out](std::string_view name, const Znode&) {
        out.emplace_back(name);
        return true;
    });
    return out;
}

void Tree::forEachChild(std::string_view path, const std::function<bool(std::string_view, const Znode&)>& f,
                        std::string_view from) const {
    const std::string start = childrenStart(path);
    m_nodes.forEachFrom(start + std::string(from), [&](std::string_view key, const Znode& node) {
        if (key == path) return true;  // Skip the root, which sorts directly before its own children.
        const bool isChild = key.starts_with(start) && key.find('/', start.size()) == std::string_view::npos;
        return isChild && f(key.substr(start.size()), node);
    });
}

std::vector<std::string> Tree::ephemeralsOf(SessionId session, std::size_t limit) const {
    std::vector<std::string> out;
    forEachEphemeral(session, {}, [&](const std::string& path) {
        if (out.size() == limit) return false;
        out.push_back(path);
        return true;
    });
    return out;
}

void Tree::forEachEphemeral(SessionId session, const std::string& from,
                            const std::function<bool(const std::string&)>& f) const {
    m_ephemerals.forEachFrom(std::make_pair(session, from),
                             [&](const auto& key, bool) { return key.first == session && f(key.second); });
}

Tree::ExpiredZnodes Tree::findExpired(std::int64_t nowMs, std::string_view from, std::size_t limit) const {
    ExpiredZnodes out;
    m_expirable.forEachFrom(from, [&](std::string_view path, bool) {
        if (limit-- == 0) {
            out.resumePath = path;
            return false;
        }
        const Znode& n = *find(path);
        const bool isExpired = n.kind == ZnodeKind::Container ? n.cversion > 0 : nowMs - n.mtimeMs > n.ttlMs();
        if (isExpired && n.childCount == 0) out.paths.emplace_back(path);
        return true;
    });
    return out;
}

std::string Tree::forEachDescendant(std::string_view path, const std::string& from,
                                    const std::function<bool(std::string_view, const Znode&)>& f) const {
    const std::string below = childrenStart(path);
    // This key sorts before all descendants that are deeper than the direct children.
    const std::string deeper = below + "/";
    std::string stop;
    const auto walk = [&](const std::string& begin, const auto& isInRange) {
        m_nodes.forEachFrom(from.empty() ? begin : std::max(begin, from, PathLess()),
                            [&](std::string_view key, const Znode& node) {
                                if (!isInRange(parentPath(key))) return false;
                                if (key != path && !f(key, node)) stop = key;
                                return stop.empty();
                            });
    };
    walk(below, [path](std::string_view parent) { return parent == path; });
    if (stop.empty()) walk(deeper, [&below](std::string_view parent) { return parent.starts_with(below); });
    return stop;
}

std::int32_t Tree::descendantCount(std::string_view path) const {
    return countDescendants(path, {}, [](std::string_view) { return true; }).znodeCount;
}

Tree::PartialDescendantCount Tree::countDescendants(std::string_view path, std::string from,
                                                    const std::function<bool(std::string_view)>& shouldContinue) const {
    constexpr int SkipThreshold =
        16;  // Beyond this many siblings, reading the parent's childCount is faster than iterating over them.
    const Znode* top = find(path);
    if (!top) return {};
    if (path == "/") return {static_cast<std::int32_t>(size()) - 1, {}};
    const std::string below = childrenStart(path);
    PartialDescendantCount out{from.empty() ? top->childCount : 0, {}};
    if (from.empty()) from = below + "/";  // Start before all descendants that are deeper than the direct children.
    bool hasTime = true;
    while (!from.empty()) {
        std::string_view parent;
        int passed = 0;
        const std::string begin = std::exchange(from, {});
        m_nodes.forEachFrom(begin, [&](std::string_view key, const Znode&) {
            const std::string_view own = parentPath(key);
            if (!own.starts_with(below)) return false;
            passed = own == parent ? passed + 1 : 1;
            if (passed == 1 && !hasTime) {
                out.resumePath = key;
                return false;
            }
            hasTime = shouldContinue(key);
            parent = own;
            ++out.znodeCount;
            if (passed < SkipThreshold) return true;
            out.znodeCount += find(own)->childCount - SkipThreshold;
            from = std::string(own) + std::string("\0/", 2);  // Resume just after the last child of `own`.
            return false;
        });
    }
    return out;
}

ApplyOutcome Tree::apply(const Txn& txn) {
    ApplyOutcome out;
    Progress all;
    apply(txn, all, out);
    return out;
}

bool Tree::apply(const Txn& txn, Progress& progress, ApplyOutcome& out) {
    if (progress.isApplied) return countUsages(progress);
    bool isLast = true;
    std::visit(overload{
                   [&](const CreateTxn& b) {
                       create(txn, b, out);
                       if (out.code == ErrorCode::Ok && isQuotaStatsPath(b.path)) progress.usage.stats.insert(b.path);
                   },
                   [&](const DeleteTxn& b) { remove(txn, b.path, out); },
                   [&](const SetDataTxn& b) { setData(txn, b, out); },
                   [&](const SetAclTxn& b) { setAcl(b, out); },
                   [&](const MultiTxn& b) { isLast = multi(txn, b, progress, out); },
                   [&](const CreateSessionTxn& b) { m_sessions.insertOrAssign(txn.session, {b.timeoutMs}); },
                   [&](const CloseSessionTxn& b) { isLast = closeSession(txn, b, progress, out); },
                   [&](const ErrorTxn& b) { out.code = b.code; },
                   [&](const ReconfigTxn& b) { setData(txn, b.asSetData(), out); },
               },
               txn.body);
    m_lastZxid = txn.zxid;
    progress.isApplied = isLast;
    return isLast && (progress.usage.stats.empty() || countUsages(progress));
}

bool Tree::exceedsBudget(const Txn& txn, std::size_t budget) const {
    std::size_t sum = 0;
    const auto fits = [&](std::size_t more) { return (sum += more) <= budget; };
    const auto pathFits = [&](const std::string& path) { return fits(changeCost(path)); };
    if (const auto* create = std::get_if<CreateTxn>(&txn.body))
        return isQuotaStatsPath(create->path) && !fits(createCost(create->path));
    if (const auto* multi = std::get_if<MultiTxn>(&txn.body)) {
        return !std::ranges::all_of(multi->parts, [&](const TxnPart& part) {
            return fits(std::holds_alternative<CreateTxn>(part) ? createCost(pathOf(part)) : changeCost(pathOf(part)));
        });
    }
    const auto* close = std::get_if<CloseSessionTxn>(&txn.body);
    if (!close) return false;
    if (!close->paths.empty()) return !std::ranges::all_of(close->paths, pathFits);
    forEachEphemeral(txn.session, {}, pathFits);
    return sum > budget;
}

bool Tree::IncrementalApplier::advance(std::size_t budget) {
    m_progress.budgetLeft = budget;
    m_isDone = m_isDone || m_tree.apply(*m_txn, m_progress, m_outcome);
    return m_isDone;
}

ApplyOutcome Tree::IncrementalApplier::finish(Tree& tree) && {
    advance(SIZE_MAX);
    tree = std::move(m_tree);
    return std::move(m_outcome);
}

// --- Indexes -------------------------------------------------------------------------------------------------------

void Tree::index(std::string_view path, const Znode& node) {
    if (node.kind == ZnodeKind::Ephemeral) m_ephemerals.insertOrAssign({node.owner, std::string(path)}, true);
    if (node.kind == ZnodeKind::Container || node.kind == ZnodeKind::Ttl) m_expirable.insertOrAssign(path, true);
}

void Tree::unindex(std::string_view path, const Znode& node) {
    if (node.kind == ZnodeKind::Ephemeral) m_ephemerals.erase(std::make_pair(node.owner, std::string(path)));
    if (node.kind == ZnodeKind::Container || node.kind == ZnodeKind::Ttl) m_expirable.erase(path);
}

// --- Transaction types ---------------------------------------------------------------------------------------------

namespace {

SessionId ownerOf(const Txn& txn, const CreateTxn& body) {
    switch (body.kind) {
        case ZnodeKind::Persistent:
            return {};
        case ZnodeKind::Ephemeral:
            return txn.session;
        case ZnodeKind::Container:
            return SessionId{static_cast<std::int64_t>(ContainerEphemeralOwner)};
        case ZnodeKind::Ttl:
            return SessionId{static_cast<std::int64_t>(TtlEphemeralOwnerMask | static_cast<std::uint64_t>(body.ttlMs))};
    }
    return {};
}

}  // namespace

void Tree::create(const Txn& txn, const CreateTxn& body, ApplyOutcome& out) {
    const std::string_view parent = parentPath(body.path);
    const bool isNew = !find(body.path);
    AclList parentAcl = openAcl();
    change(parent, [&](Znode& n) {
        // The cversion comparison below allows for overflow. ZooKeeper compares the raw values instead, so it keeps
        // assigning the same sequence number once the counter reaches 2147483647.
        const bool increments = body.parentCversion == CreateTxn::IncrementCversion;
        if (increments || wrappedDifference(body.parentCversion, n.cversion) > 0) {
            n.cversion = increments ? n.cversion + 1 : body.parentCversion;
            n.pzxid = txn.zxid;
        }
        if (isNew) ++n.childCount;
        parentAcl = n.acl;
    });
    out.path = body.path;
    if (!isNew) {
        // Set the ACL of the existing znode, because a fuzzy snapshot may have omitted that ACL.
        change(body.path, [&](Znode& n) { n.acl = body.acl; });
        out.code = ErrorCode::NodeExists;
        return;
    }
    Znode node;
    node.data = body.data;
    node.acl = body.acl;
    node.czxid = node.mzxid = node.pzxid = txn.zxid;
    node.ctimeMs = node.mtimeMs = txn.timeMs;
    node.owner = ownerOf(txn, body);
    node.kind = body.kind;
    index(body.path, node);
    out.stat = statOf(node);
    out.changes.push_back({ChangeKind::Created, body.path, node.acl, parentAcl});
    put(body.path, std::move(node));
    updateQuotaIndex(body.path);
    updateQuotaUsage(body.path, 1, body.data.length());
}

void Tree::remove(const Txn& txn, const std::string& path, ApplyOutcome& out) {
    const Znode* node = find(path);
    const bool existed = node != nullptr;
    AclList acl = existed ? node->acl : openAcl();
    AclList parentAcl = openAcl();
    const std::int64_t bytes = existed ? node->data.length() : 0;
    if (existed) {
        unindex(path, *node);
        account(path, *node, -1);
        m_nodes.eraseExisting(path);
    }
    change(parentPath(path), [&](Znode& n) {
        n.pzxid = std::max(n.pzxid, txn.zxid);
        if (existed) --n.childCount;
        parentAcl = n.acl;
    });
    out.path = path;
    if (!existed) {
        out.code = ErrorCode::NoNode;
        return;
    }
    updateQuotaIndex(path);
    updateQuotaUsage(path, -1, -bytes);
    out.changes.push_back({ChangeKind::Deleted, path, std::move(acl), std::move(parentAcl)});
}

void Tree::setData(const Txn& txn, const SetDataTxn& body, ApplyOutcome& out) {
    out.path = body.path;
    AclList acl;
    std::int64_t grown = body.data.length();
    const bool found = change(body.path, [&](Znode& n) {
        grown -= n.data.length();
        n.data = body.data;
        n.version = body.version;
        n.mzxid = txn.zxid;
        n.mtimeMs = txn.timeMs;
        acl = n.acl;
        out.stat = statOf(n);
    });
    if (!found) {
        out.code = ErrorCode::NoNode;
        return;
    }
    updateQuotaUsage(body.path, 0, grown);
    out.changes.push_back({ChangeKind::DataChanged, body.path, std::move(acl), nullptr});
}

void Tree::setAcl(const SetAclTxn& body, ApplyOutcome& out) {
    out.path = body.path;
    const bool found = change(body.path, [&](Znode& n) {
        n.acl = body.acl;
        if (!QS_MUTANT(AversionStays)) n.aversion = body.version;
        out.stat = statOf(n);
    });
    if (!found) out.code = ErrorCode::NoNode;
}

bool Tree::multi(const Txn& txn, const MultiTxn& body, Progress& progress, ApplyOutcome& out) {
    if (progress.applied == 0) progress.failed = body.hasFailed();
    out.partOutcomes.reserve(body.parts.size());
    out.changes.reserve(progress.failed ? 0 : body.parts.size());
    while (progress.applied < body.parts.size()) {
        if (progress.budgetLeft == 0) return false;
        const TxnPart& part = body.parts[progress.applied++];
        const std::string_view path = pathOf(part);
        progress.spend(path);
        ApplyOutcome& one = out.partOutcomes.emplace_back();
        if (const auto* error = std::get_if<ErrorTxn>(&part)) one.code = error->code;
        if (progress.failed && !QS_MUTANT(MultiHalfApplied)) continue;
        std::swap(one.changes, out.changes);  // All operations of a multi append to one list of changes.
        std::visit(overload{
                       [&](const CreateTxn& b) { create(txn, b, one); },
                       [&](const DeleteTxn& b) { remove(txn, b.path, one); },
                       [&](const SetDataTxn& b) { setData(txn, b, one); },
                       [](const CheckTxn&) {},
                       [](const ErrorTxn&) {},
                   },
                   part);
        std::swap(one.changes, out.changes);
        if (std::holds_alternative<CreateTxn>(part) && isQuotaStatsPath(path)) progress.usage.stats.insert(path);
    }
    return true;
}

bool Tree::closeSession(const Txn& txn, const CloseSessionTxn& body, Progress& progress, ApplyOutcome& out) {
    m_sessions.erase(txn.session);
    ApplyOutcome one;
    const auto removeOne = [&](const std::string& path) {
        progress.spend(path);
        std::swap(one.changes, out.changes);
        remove(txn, path, one);
        std::swap(one.changes, out.changes);
    };
    while (progress.applied < body.paths.size()) {
        if (progress.budgetLeft == 0) return false;
        removeOne(body.paths[progress.applied++]);
    }
    if (QS_MUTANT(CloseLeavesEphemeral)) return true;
    for (auto next = ephemeralsOf(txn.session, 1); !next.empty(); next = ephemeralsOf(txn.session, 1)) {
        if (progress.budgetLeft == 0) return false;
        removeOne(next.front());
    }
    return true;
}

// --- Quotas --------------------------------------------------------------------------------------------------------

std::string Tree::findQuotaRoot(std::string_view path) const {
    if (m_quotas.empty()) return {};
    for (path = ancestorAtDepth(path, m_quotaLevels);; path = parentPath(path)) {
        if (m_quotas.find(path)) return std::string(path);
        if (path == "/") return {};
    }
}

QuotaValues Tree::quotaLimits(std::string_view path) const {
    const Znode* node = find(quotaLimitsPath(path));
    return node && node->data ? parseQuota(*node->data) : QuotaValues{};
}

QuotaValues Tree::quotaUsage(std::string_view path) const {
    const Znode* node = find(quotaStatsPath(path));
    return node && node->data ? parseQuota(*node->data) : QuotaValues{};
}

/// Adds `znodes` and `bytes` to the usage of the nearest quota at or above `path`. This update is not a transaction, so
/// the version and mzxid of the stats znode do not change.
void Tree::updateQuotaUsage(std::string_view path, std::int64_t znodes, std::int64_t bytes) {
    if (path.starts_with("/zookeeper/")) return;
    const std::string root = findQuotaRoot(path);
    if (root.empty()) return;
    const QuotaValues now = quotaUsage(root);
    change(quotaStatsPath(root),
           [&](Znode& n) { n.data = Data(formatQuota(now.znodeCount + znodes, now.totalDataBytes + bytes)); });
}

/// Updates m_quotas after `path` was created or deleted. A subtree has a quota while its limits znode exists.
void Tree::updateQuotaIndex(std::string_view path) {
    const auto root = quotaRootOf(path, QuotaLimitsSuffix);
    if (root && find(path)) {
        m_quotas.insertOrAssign(*root, true);
        m_quotaLevels = std::max(m_quotaLevels, pathDepth(*root));
    } else if (root) {
        m_quotas.erase(*root);
    }
}

/// Computes the usage for the stats znodes that a transaction has created. Returns true when all are done.
bool Tree::countUsages(Progress& progress) {
    constexpr std::size_t BytesPerUnit = 2048;  // Scanning this many bytes of paths costs one unit of work.
    // The fixed cost of scanning a znode, in addition to its path length.
    constexpr std::size_t BytesPerZnode = 64;
    std::size_t bytesLeft = std::min(progress.budgetLeft, SIZE_MAX / BytesPerUnit) * BytesPerUnit;
    auto& [stats, next, znodes, bytes] = progress.usage;
    for (; !stats.empty(); stats.erase(stats.begin())) {
        const auto root = quotaRootOf(*stats.begin(), QuotaStatsSuffix);
        const auto* top = root && !m_isScratch && find(*stats.begin()) ? find(*root) : nullptr;
        if (!top) continue;
        next = forEachDescendant(*root, next,
                                 [&bytesLeft, &usage = progress.usage](std::string_view path, const auto& node) {
                                     if (bytesLeft == 0) return false;
                                     bytesLeft -= std::min(bytesLeft, BytesPerZnode + path.size());
                                     ++usage.znodes;
                                     usage.bytes += node.data.length();
                                     return true;
                                 });
        if (!next.empty()) return false;
        const Data usage(formatQuota(1 + std::exchange(znodes, 0), top->data.length() + std::exchange(bytes, 0)));
        change(*stats.begin(), [&usage](auto& n) { n.data = usage; });
    }
    return true;
}

Tree Tree::scratchCopy() const {
    Tree out = *this;
    out.m_isScratch = true;
    return out;
}

}  // namespace qs::tree
