#include <map>
#include <optional>
#include <set>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/identities.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/outstanding_calls.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/read_only_servers.h"
#include "engine/invariants/tree_checker.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::invariants {

namespace {

using tree::AclPermission;
using tree::ErrorCode;

/// Checks each write against the identities that the client had when its server received the request. The relevant ACL
/// is the one in effect after all earlier transactions, including those outstanding at the leader. Checks each read
/// against the ACL at the zxid in its reply. Skips decisions that depend on the client's address. Watch events are
/// covered by S-16.
class AccessControl : public TreeChecker {
public:
    AccessControl()
        : TreeChecker(
              "S-18", "Access control",
              "A read or write succeeds only if the znode's ACL permits it, and fails with NoAuth only if the ACL "
              "denies it. Password hashes are visible only with ADMIN permission.",
              ReadOnlyServers::eventTypes() | ConnectionIdentities::eventTypes() |
                  trace::EventTypeSet::of<trace::ClientCall, trace::ClientReturn, trace::ClientDisconnected>()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        m_readOnly.update(r);
        m_identities.update(r);
        forEachNewCommit(r, [&](const CommittedTree::CommittedTxn& step) { checkWrite(r, *tables.txn(step.txn)); });
        if (const auto* call = trace::as<trace::ClientCall>(r)) {
            onCall(*call, tables.text(call->path));
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (!reads(response->opcode)) return;
            const auto path = takeOldest(m_reads, {response->connection, response->xid});
            if (path && !m_readOnly.contains(r.node)) checkRead(r, *response, *path);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            m_reads.erase(m_reads.lower_bound({gone->connection, INT32_MIN}),
                          m_reads.upper_bound({gone->connection, INT32_MAX}));
        }
    }

private:
    struct Call {
        /// The request's opcode, or 0 if the client reused the xid of an uncommitted write. Writes that share an xid
        /// are not checked.
        std::int32_t code = 0;
        std::string path;
        IdentityHashes identities;
    };
    struct RequiredPermission {
        std::string path;
        AclPermission perm;
    };

    static bool reads(std::int32_t code) {
        return code == opcode::Exists || code == opcode::GetData || code == opcode::GetAcl ||
               code == opcode::GetChildren || code == opcode::GetChildren2;
    }

    void onCall(const trace::ClientCall& call, const std::string& path) {
        const std::int32_t code = call.opcode;
        if (reads(code)) m_reads.insert({{call.connection, call.xid}, path});
        if (!opcode::isWrite(code) || code == opcode::CloseSession) return;
        const auto [it, isNew] = m_writes.try_emplace({call.session, call.xid});
        it->second = {isNew ? code : 0, path, m_identities.identitiesOf(call.connection)};
    }

    // --- Writes ----------------------------------------------------------------------------------------------------

    void checkWrite(const trace::Record& r, const tree::Txn& txn) {
        const auto it = m_writes.find({txn.session, txn.cxid});
        if (it == m_writes.end()) return;
        const Call call = std::move(it->second);
        m_writes.erase(it);
        if (call.code == 0) return;
        if (const auto* refused = std::get_if<tree::ErrorTxn>(&txn.body)) {
            const auto required = requiredPermission(call.code, call.path);
            if (refused->code == ErrorCode::NoAuth && required) verify(r, txn, *required, call.identities, false);
        } else if (const auto* multi = std::get_if<tree::MultiTxn>(&txn.body)) {
            if (!multi->hasFailed()) checkParts(r, txn, *multi, call.identities);
        } else if (const auto required = requiredPermission(call.code, std::string(tree::pathOf(txn.body)))) {
            verify(r, txn, *required, call.identities, true);
        }
    }

    static std::optional<RequiredPermission> requiredPermission(std::int32_t code, const std::string& path) {
        const auto parent = [&] { return std::string(tree::parentPath(path)); };
        if (path.size() < 2 && code != opcode::SetData && code != opcode::SetAcl) return std::nullopt;
        if (opcode::isCreate(code)) return RequiredPermission{parent(), AclPermission::Create};
        if (code == opcode::Delete) return RequiredPermission{parent(), AclPermission::Delete};
        if (code == opcode::SetData) return RequiredPermission{path, AclPermission::Write};
        if (code == opcode::SetAcl) return RequiredPermission{path, AclPermission::Admin};
        return std::nullopt;
    }

    /// Checks the operations of a multi, except those that depend on the ACL of a znode created earlier in the same
    /// multi.
    void checkParts(const trace::Record& r, const tree::Txn& txn, const tree::MultiTxn& multi,
                    const IdentityHashes& identities) {
        std::set<std::string> created;
        for (const tree::TxnPart& part : multi.parts) {
            const auto required =
                std::visit(overload{
                               [](const tree::CreateTxn& p) { return requiredPermission(opcode::Create, p.path); },
                               [](const tree::DeleteTxn& p) { return requiredPermission(opcode::Delete, p.path); },
                               [](const tree::SetDataTxn& p) { return requiredPermission(opcode::SetData, p.path); },
                               [](const tree::CheckTxn& p) {
                                   return std::optional(RequiredPermission{p.path, AclPermission::Read});
                               },
                               [](const tree::ErrorTxn&) { return std::optional<RequiredPermission>(); },
                           },
                           part);
            if (required && !created.contains(required->path)) verify(r, txn, *required, identities, true);
            if (const auto* create = std::get_if<tree::CreateTxn>(&part)) created.insert(create->path);
        }
    }

    /// `succeeded` is true if the write took effect, and false if it was rejected with NoAuth.
    void verify(const trace::Record& r, const tree::Txn& txn, const RequiredPermission& required,
                const IdentityHashes& identities, bool succeeded) {
        const CommittedTree::CommittedZnodeState* node =
            m_tree->findZnode(required.path, CommittedTree::precedingZxid(txn.zxid));
        if (!node) return;
        const std::optional<bool> permitted = aclPermits(node->znode.acl, required.perm, identities);
        if (!permitted) return;
        recordEvaluation(isRestrictedAcl(node->znode.acl));
        if (*permitted == succeeded) return;
        const std::string what = txnName(txn.body);
        reportViolation(r, succeeded ? makeText<Phrase::WriteNotPermitted>(txn.zxid, what, txn.session, required.path)
                                     : makeText<Phrase::WriteRefused>(txn.zxid, what, txn.session, required.path));
    }

    // --- Reads -----------------------------------------------------------------------------------------------------

    void checkRead(const trace::Record& r, const trace::ClientReturn& response, const std::string& path) {
        const bool refused = response.error == ErrorCode::NoAuth;
        if ((response.error != ErrorCode::Ok && !refused) || !m_tree->knows(response.zxid)) return;
        const CommittedTree::CommittedZnodeState* node = m_tree->findZnode(path, response.zxid);
        if (!node) return;
        const IdentityHashes& identities = m_identities.identitiesOf(response.connection);
        const tree::AclList& acl = node->znode.acl;
        const std::optional<bool> administers = response.opcode == opcode::GetAcl
                                                    ? aclPermits(acl, AclPermission::Admin, identities)
                                                    : std::optional(false);
        const std::optional<bool> reads = aclPermits(acl, AclPermission::Read, identities);
        if (!administers || !reads) return;
        const bool admin = *administers;
        recordEvaluation(isRestrictedAcl(acl));
        if ((admin || *reads) == refused) {
            const std::string what = trace::opcodeName(response.opcode);
            reportViolation(r, refused ? makeText<Phrase::ReadRefused>(what, path, response.session)
                                       : makeText<Phrase::ReadNotPermitted>(what, path, response.session));
        } else if (!refused && response.opcode == opcode::GetAcl && response.content != aclContent(*node, admin)) {
            reportViolation(r, admin ? makeText<Phrase::AclWrong>(path, response.session)
                                     : makeText<Phrase::AclNotRedacted>(path, response.session));
        }
    }

    static std::uint64_t aclContent(const CommittedTree::CommittedZnodeState& node, bool admin) {
        std::vector<tree::Acl> shown = *node.znode.acl;
        for (tree::Acl& a : shown) {
            if (!admin && a.scheme == "digest") a.id.replace(a.id.find(':'), std::string::npos, ":x");
        }
        tree::ContentHash h;
        h.addAcl(shown);
        h.addStat(node.stat());
        return h.value();
    }

    ConnectionIdentities m_identities;
    std::map<std::pair<SessionId, std::int32_t>, Call> m_writes;
    std::multimap<std::pair<ConnectionId, std::int32_t>, std::string> m_reads;
    ReadOnlyServers m_readOnly;
};

}  // namespace

std::unique_ptr<Checker> makeAccessControlChecker() {
    return makeChecker<AccessControl>();
}

}  // namespace qs::invariants
