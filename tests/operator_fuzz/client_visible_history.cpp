#include "tests/operator_fuzz/client_visible_history.h"

#include <utility>

#include "engine/base/format.h"
#include "tests/operator_fuzz/synthetic_data_dir.h"

namespace qs::fuzz {

void ClientVisibleHistory::reportViolation(OperatorInvariant invariant, const std::string& message) {
    if (m_violated ||
        (!m_onlyInvariant.empty() && m_onlyInvariant != OperatorInvariants[static_cast<std::size_t>(invariant)].id))
        return;
    m_violated = invariant;
    m_violationMessage = message;
}

void ClientVisibleHistory::checkAgreement(Zxid zxid, const AppliedTxn& txn) {
    const auto [it, isNew] = m_txn.emplace(zxid, txn);
    if (isNew) return;
    if (it->second.firstAppliedBy != txn.firstAppliedBy) markExercised(OperatorInvariant::Agreement);
    if (it->second == txn) return;
    const bool sameTxn = it->second.content == txn.content;
    reportViolation(
        OperatorInvariant::Agreement,
        fmt::format("{} {} on servers {} and {}", sameTxn ? "different trees after" : "different transactions at", zxid,
                    it->second.firstAppliedBy, txn.firstAppliedBy));
}

void ClientVisibleHistory::recordCommitted(const tree::Txn& txn) {
    const auto create = [&](const tree::CreateTxn& body) {
        if (body.kind == tree::ZnodeKind::Persistent) m_committedPaths.emplace(body.path, txn.zxid);
    };
    if (const auto* one = std::get_if<tree::CreateTxn>(&txn.body)) create(*one);
    const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
    if (!multi || multi->hasFailed()) return;
    for (const tree::TxnPart& part : multi->parts)
        if (const auto* one = std::get_if<tree::CreateTxn>(&part)) create(*one);
}

void ClientVisibleHistory::recordAllCommitted(const tree::Tree& tree) {
    tree.forEach([&](std::string_view path, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Persistent && !path.starts_with("/zookeeper") && path != "/")
            m_committedPaths.emplace(path, znode.czxid);
    });
}

void ClientVisibleHistory::checkServerList(const FileServer& s, std::string_view text) {
    markExercised(OperatorInvariant::OwnMembers);
    if (text.contains(ForeignHost))
        reportViolation(OperatorInvariant::OwnMembers,
                        fmt::format("server {} has the server list of another ensemble", s.id()));
}

void ClientVisibleHistory::checkConfigZnode(const FileServer& s) {
    checkServerList(s, *s.peer().core().tree().find(tree::ConfigZnodePath)->data);
}

bool ClientVisibleHistory::checkHasAllWrites(const FileServer& s, OperatorInvariant invariant) {
    const tree::Tree& tree = s.peer().core().tree();
    if (!m_committedPaths.empty()) markExercised(invariant);
    std::size_t lost = 0;
    std::string first;
    for (const auto& [path, zxid] : m_committedPaths) {
        const tree::Znode* znode = tree.find(path);
        if (znode && znode->czxid == zxid) continue;
        if (++lost == 1) first = path + " at " + toString(zxid);
    }
    if (lost == 0) return true;
    reportViolation(invariant, fmt::format("server {} is missing {} of {} committed writes, starting with {}", s.id(),
                                           lost, m_committedPaths.size(), first));
    return false;
}

void ClientVisibleHistory::observe(const FileServer& s, const trace::EmittedEvent& emitted) {
    const trace::Event& event = emitted.event;
    Member& member = m_members[s.id()];
    if (const auto* applied = std::get_if<trace::Applied>(&event)) {
        const AppliedTxn txn{tree::contentHash(*emitted.txn), applied->digest, s.id()};
        m_hash = mixHash(m_hash ^ txn.content, applied->digest + s.id().value);
        if (member.serves) {
            checkAgreement(applied->zxid, txn);
        } else {
            member.applied.emplace_back(applied->zxid, txn);
        }
    } else if (std::holds_alternative<trace::TreeReset>(event)) {
        member = {};
    } else if (std::holds_alternative<trace::ServingStarted>(event)) {
        member.serves = true;
        checkConfigZnode(s);
        for (const auto& [zxid, txn] : std::exchange(member.applied, {}))
            checkAgreement(zxid, txn);
    } else if (std::holds_alternative<trace::ServingStopped>(event)) {
        member.serves = false;
    } else if (std::holds_alternative<trace::Committed>(event)) {
        ++m_committed;
        recordCommitted(*emitted.txn);
    } else if (std::holds_alternative<trace::EpochEstablished>(event)) {
        // Establishing an epoch commits the leader's whole history.
        if (checkHasAllWrites(s, OperatorInvariant::LeaderCompleteness)) recordAllCommitted(s.peer().core().tree());
    }
}

}  // namespace qs::fuzz
