#include "engine/zookeeper/tree/request.h"

#include <algorithm>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/base/overload.h"

namespace qs::tree {

namespace {

bool isSpecial(std::string_view path) {
    return path == "/" || path == "/zookeeper" || path == "/zookeeper/quota" || path == ConfigZnodePath;
}

/// Returns the suffix of a sequential znode: the counter, zero-padded to ten characters as in ZooKeeper. After an
/// overflow, the counter is negative, and the suffix can be eleven characters long including the minus sign.
std::string sequenceSuffix(std::int32_t counter) {
    return fmt::format("{:010}", counter);
}

/// Increments a znode counter, wrapping around as in Java.
std::int32_t incremented(std::int32_t counter) {
    return static_cast<std::int32_t>(static_cast<std::uint32_t>(counter) + 1U);
}

struct Mode {
    ZnodeKind kind = ZnodeKind::Persistent;
    bool sequential = false;
};

/// Decodes the create flags. Returns nullopt if they are not a valid CreateMode.
std::optional<Mode> modeOf(std::int32_t flags) {
    static constexpr std::pair<CreateMode, Mode> Modes[] = {
        {CreateMode::Persistent, {ZnodeKind::Persistent, false}},
        {CreateMode::Ephemeral, {ZnodeKind::Ephemeral, false}},
        {CreateMode::PersistentSequential, {ZnodeKind::Persistent, true}},
        {CreateMode::EphemeralSequential, {ZnodeKind::Ephemeral, true}},
        {CreateMode::Container, {ZnodeKind::Container, false}},
        {CreateMode::PersistentTtl, {ZnodeKind::Ttl, false}},
        {CreateMode::PersistentSequentialTtl, {ZnodeKind::Ttl, true}},
    };
    for (const auto& [each, mode] : Modes)
        if (each == static_cast<CreateMode>(flags)) return mode;
    return std::nullopt;
}

using SharedState = IncrementalMultiPreparer::SharedState;

/// Validates individual writes against a tree. Within a multi, the tree is a copy with the earlier operations applied.
class Preparer {
public:
    Preparer(const Tree& tree, const Caller& caller, const ValidationOptions& rules, SharedState& shared)
        : m_tree(tree), m_caller(caller), m_rules(rules), m_shared(shared) {}

    TxnPart operator()(const CreateRequest& r) const {
        const auto mode = modeOf(r.flags);
        if (!mode) return reject(ErrorCode::BadArguments);
        const bool ttl = mode->kind == ZnodeKind::Ttl;
        if (ttl && !m_rules.extendedTypes) return reject(ErrorCode::Unimplemented);
        if (ttl ? r.ttlMs <= 0 || r.ttlMs > MaxTtlMs : r.ttlMs >= 0) return reject(ErrorCode::BadArguments);
        if (isSessionExpired()) return reject(ErrorCode::SessionExpired);
        if (!r.path.contains('/') || r.path.contains('\0')) {
            return reject(ErrorCode::BadArguments);
        }
        auto acl = resolveAcl(r.acl, m_caller.identities, m_shared.authExpansionBudget);
        if (!acl) return reject(ErrorCode::InvalidAcl);
        const Znode* parent = m_tree.find(parentPath(r.path));
        if (!parent) return reject(ErrorCode::NoNode);
        if (!hasPermission(*parent, AclPermission::Create)) return reject(ErrorCode::NoAuth);
        const std::string path = mode->sequential ? r.path + sequenceSuffix(sequenceNumber(*parent)) : r.path;
        if (path.size() > MaxPathBytes || validatePath(path)) return reject(ErrorCode::BadArguments);
        if (m_tree.find(path)) return reject(ErrorCode::NodeExists);
        if (parent->kind == ZnodeKind::Ephemeral) return reject(ErrorCode::NoChildrenForEphemerals);
        if (overQuota(path, 1, r.data.length())) return reject(ErrorCode::QuotaExceeded);
        if (exceedsMaxQuotaDepth(path)) return reject(ErrorCode::BadArguments);
        if (isQuotaStatsPath(path) && ++m_shared.newQuotaCount > MaxNewQuotasPerMulti)
            return reject(ErrorCode::BadArguments);
        return CreateTxn{
            path, r.data, makeAcl(std::move(*acl)), mode->kind, incremented(parent->cversion), ttl ? r.ttlMs : 0};
    }

    TxnPart operator()(const DeleteRequest& r) const {
        if (isSessionExpired()) return reject(ErrorCode::SessionExpired);
        if (!r.path.contains('/') || isSpecial(r.path)) return reject(ErrorCode::BadArguments);
        const Znode* parent = m_tree.find(parentPath(r.path));
        if (!parent) return reject(ErrorCode::NoNode);
        if (!hasPermission(*parent, AclPermission::Delete) && !QS_MUTANT(DeleteIgnoresAcl))
            return reject(ErrorCode::NoAuth);
        const Znode* node = m_tree.find(r.path);
        if (!node) return reject(ErrorCode::NoNode);
        if (r.version != -1 && r.version != node->version) return reject(ErrorCode::BadVersion);
        if (node->childCount > 0) return reject(ErrorCode::NotEmpty);
        return DeleteTxn{r.path, false};
    }

    TxnPart operator()(const SetDataRequest& r) const {
        if (isSessionExpired()) return reject(ErrorCode::SessionExpired);
        if (validatePath(r.path)) return reject(ErrorCode::BadArguments);
        const Znode* node = m_tree.find(r.path);
        if (!node) return reject(ErrorCode::NoNode);
        if (!hasPermission(*node, AclPermission::Write)) return reject(ErrorCode::NoAuth);
        if (overQuota(r.path, 0, r.data.length() - node->data.length())) return reject(ErrorCode::QuotaExceeded);
        if (r.version != -1 && r.version != node->version) return reject(ErrorCode::BadVersion);
        return SetDataTxn{r.path, r.data, incremented(node->version)};
    }

    TxnPart operator()(const CheckRequest& r) const {
        if (isSessionExpired()) return reject(ErrorCode::SessionExpired);
        if (validatePath(r.path)) return reject(ErrorCode::BadArguments);
        const Znode* node = m_tree.find(r.path);
        if (!node) return reject(ErrorCode::NoNode);
        if (!hasPermission(*node, AclPermission::Read)) return reject(ErrorCode::NoAuth);
        if (r.version != -1 && r.version != node->version) return reject(ErrorCode::BadVersion);
        return CheckTxn{r.path, incremented(node->version)};
    }

    TxnBody setAcl(const SetAclRequest& r) const {
        if (isSessionExpired()) return reject(ErrorCode::SessionExpired);
        if (validatePath(r.path)) return reject(ErrorCode::BadArguments);
        auto acl = resolveAcl(r.acl, m_caller.identities, m_shared.authExpansionBudget);
        if (!acl) return reject(ErrorCode::InvalidAcl);
        const Znode* node = m_tree.find(r.path);
        if (!node) return reject(ErrorCode::NoNode);
        if (!hasPermission(*node, AclPermission::Admin)) return reject(ErrorCode::NoAuth);
        if (r.version != -1 && r.version != node->aversion) return reject(ErrorCode::BadVersion);
        return SetAclTxn{r.path, makeAcl(std::move(*acl)), incremented(node->aversion)};
    }

    TxnBody deleteContainer(const DeleteContainerRequest& r) const {
        if (!r.path.contains('/') || isSpecial(r.path)) return reject(ErrorCode::BadArguments);
        const Znode* node = m_tree.find(r.path);
        if (!node) return reject(ErrorCode::NoNode);
        if (node->childCount > 0) return reject(ErrorCode::NotEmpty);
        if (node->kind != ZnodeKind::Container && node->kind != ZnodeKind::Ttl) {
            return reject(ErrorCode::BadArguments);
        }
        return DeleteTxn{r.path, true};
    }

    static ErrorTxn reject(ErrorCode code) { return ErrorTxn{code}; }
    bool isSessionExpired() const {
        return !m_tree.sessions().find(m_caller.session) && !QS_MUTANT(ClosedSessionWrites);
    }

private:
    static std::int32_t sequenceNumber(const Znode& parent) {
        return QS_MUTANT(SequenceFromChildren) ? parent.childCount : parent.cversion;
    }
    bool hasPermission(const Znode& node, AclPermission perm) const {
        return m_rules.skipAcl || m_shared.permissions.permits(node.acl, perm, m_caller.identities);
    }

    bool overQuota(const std::string& path, std::int64_t znodes, std::int64_t bytes) const {
        if (!m_rules.enforceQuota || path.starts_with("/zookeeper/")) return false;
        const std::string root = m_tree.findQuotaRoot(path);
        if (root.empty()) return false;
        const QuotaValues limits = m_tree.quotaLimits(root);
        const QuotaValues usage = m_tree.quotaUsage(root);
        const bool tooMany =
            znodes > 0 && limits.countHardLimit > -1 && usage.znodeCount + znodes > limits.countHardLimit;
        const bool tooBig =
            bytes > 0 && limits.byteHardLimit > -1 && usage.totalDataBytes + bytes > limits.byteHardLimit;
        return tooMany || tooBig;
    }

    const Tree& m_tree;
    const Caller& m_caller;
    const ValidationOptions& m_rules;
    SharedState& m_shared;
};

}  // namespace

std::optional<TxnBody> IncrementalMultiPreparer::advance(const Caller& caller, const MultiRequest& request,
                                                         const ValidationOptions& rules, std::size_t budget) {
    m_txn.parts.reserve(request.parts.size());
    while (m_txn.parts.size() < request.parts.size()) {
        if (m_failed) {
            m_txn.parts.emplace_back(ErrorTxn{ErrorCode::RuntimeInconsistency});
            continue;
        }
        if (budget == 0) return std::nullopt;
        const MultiRequest::Part& part = request.parts[m_txn.parts.size()];
        budget -= std::min(budget, std::visit([](const auto& each) { return changeCost(each.path); }, part));
        TxnPart one = std::visit(Preparer(m_scratch, caller, rules, m_shared), part);
        m_failed = std::holds_alternative<ErrorTxn>(one);
        if (!m_failed && !std::holds_alternative<CheckTxn>(one)) {
            Txn step;
            step.session = caller.session;
            step.zxid = m_scratch.lastZxid();
            step.body = bodyOf(one);
            m_scratch.apply(step);
        }
        m_txn.parts.push_back(std::move(one));
    }
    return std::move(m_txn);
}

TxnBody prepareTxn(const Tree& tree, const Caller& caller, const WriteRequest& request,
                   const ValidationOptions& rules) {
    SharedState shared;
    const Preparer preparer(tree, caller, rules, shared);
    return std::visit(
        overload{
            [&](const CreateRequest& r) { return bodyOf(preparer(r)); },
            [&](const DeleteRequest& r) { return bodyOf(preparer(r)); },
            [&](const SetDataRequest& r) { return bodyOf(preparer(r)); },
            [&](const SetAclRequest& r) { return preparer.setAcl(r); },
            [&](const MultiRequest& r) { return *IncrementalMultiPreparer(tree).advance(caller, r, rules, SIZE_MAX); },
            [&](const DeleteContainerRequest& r) { return preparer.deleteContainer(r); },
            [](const CreateSessionRequest& r) -> TxnBody { return CreateSessionTxn{r.timeoutMs}; },
            [&](const CloseSessionRequest&) -> TxnBody {
                std::vector<std::string> paths = tree.ephemeralsOf(caller.session);
                if (QS_MUTANT(CloseLeavesEphemeral) && !paths.empty()) paths.pop_back();
                return CloseSessionTxn{std::move(paths)};
            },
            [](const RejectedRequest& r) -> TxnBody { return ErrorTxn{r.code}; },
            [](const ReconfigRequest&) -> TxnBody { return ErrorTxn{ErrorCode::ReconfigDisabled}; },
        },
        request);
}

std::size_t estimateExtraCost(const WriteRequest& request, const Identities& identities) {
    // A fixed estimate for scanning the subtree of a new quota, whose size is unknown.
    constexpr std::size_t NewQuota = 2UZ << 20U;
    // The cost per byte of expanded `auth` ACL entries. Every server allocates an object for each entry.
    constexpr std::size_t PerAuthByte = 4;
    constexpr std::size_t PerOperation = 256;  // overhead per multi operation
    std::size_t parts = 0;
    std::size_t auths = 0;
    std::size_t quotas = 0;
    const auto add = [&](const auto& part) {
        if constexpr (requires { part.acl; })
            for (const Acl& entry : part.acl)
                if (std::string_view(entry.scheme) == "auth") ++auths;
        if constexpr (std::is_same_v<decltype(part), const CreateRequest&>)
            if (isQuotaStatsPath(part.path)) ++quotas;
    };
    std::visit(overload{[&](const MultiRequest& multi) {
                            parts = multi.parts.size();
                            for (const MultiRequest::Part& part : multi.parts)
                                std::visit(add, part);
                        },
                        add},
               request);
    const std::size_t forAuth = auths == 0 ? 0 : std::min(auths * authExpansionSize(identities), MaxAuthExpansionBytes);
    return parts * PerOperation + forAuth * PerAuthByte + std::min(quotas, MaxNewQuotasPerMulti) * NewQuota;
}

QS_DEFINE_SPECIAL_MEMBERS(WriteRequest);

}  // namespace qs::tree
