#include "engine/simulation/operator_fuzz/served_history.h"

#include <utility>

#include "engine/base/format.h"

namespace qs::campaign {

void ServedHistory::broken(Promise promise, const std::string& how) {
    if (m_violated || (!m_judged.empty() && m_judged != Promises[static_cast<std::size_t>(promise)].id)) return;
    m_violated = promise;
    m_how = how;
}

void ServedHistory::serve(Zxid zxid, const Served& served) {
    const auto [it, isNew] = m_served.emplace(zxid, served);
    if (isNew) return;
    if (it->second.by != served.by) exercised(Promise::Agreed);
    if (it->second == served) return;
    const bool sameTxn = it->second.content == served.content;
    broken(Promise::Agreed,
           fmt::format("{} {} on servers {} and {}", sameTxn ? "different trees after" : "different transactions at",
                       zxid, it->second.by, served.by));
}

void ServedHistory::owe(const tree::Txn& txn) {
    const auto create = [&](const tree::CreateTxn& body) {
        if (body.kind == tree::ZnodeKind::Persistent) m_owed.emplace(body.path, txn.zxid);
    };
    if (const auto* one = std::get_if<tree::CreateTxn>(&txn.body)) create(*one);
    const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
    if (!multi || multi->failed()) return;
    for (const tree::TxnPart& part : multi->parts)
        if (const auto* one = std::get_if<tree::CreateTxn>(&part)) create(*one);
}

/// All that a leader holds when its epoch is established counts as committed.
void ServedHistory::oweAllOf(const tree::Tree& tree) {
    tree.forEach([&](std::string_view path, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Persistent && !path.starts_with("/zookeeper") && path != "/")
            m_owed.emplace(path, znode.czxid);
    });
}

bool ServedHistory::holdsAll(const FileServer& s, Promise promise) {
    const tree::Tree& tree = s.peer().core().tree();
    if (!m_owed.empty()) exercised(promise);
    std::size_t lost = 0;
    std::string first;
    for (const auto& [path, zxid] : m_owed) {
        const tree::Znode* znode = tree.find(path);
        if (znode && znode->czxid == zxid) continue;
        if (++lost == 1) first = path + " at " + toString(zxid);
    }
    if (lost == 0) return true;
    broken(promise, fmt::format("server {} is missing {} of {} committed writes, starting with {}", s.id(), lost,
                                m_owed.size(), first));
    return false;
}

void ServedHistory::observe(const FileServer& s, const trace::Emitted& emitted) {
    const trace::Event& event = emitted.event;
    Member& member = m_members[s.id()];
    if (const auto* applied = std::get_if<trace::Applied>(&event)) {
        const Served served{tree::contentHash(*emitted.txn), applied->digest, s.id()};
        m_hash = mixHash(m_hash ^ served.content, applied->digest + s.id().value);
        if (member.serves) {
            serve(applied->zxid, served);
        } else {
            member.applied.emplace_back(applied->zxid, served);
        }
    } else if (std::holds_alternative<trace::TreeReset>(event)) {
        member = {};
    } else if (std::holds_alternative<trace::ServingStarted>(event)) {
        member.serves = true;
        for (const auto& [zxid, served] : std::exchange(member.applied, {}))
            serve(zxid, served);
    } else if (std::holds_alternative<trace::ServingStopped>(event)) {
        member.serves = false;
    } else if (std::holds_alternative<trace::Committed>(event)) {
        ++m_committed;
        owe(*emitted.txn);
    } else if (std::holds_alternative<trace::EpochEstablished>(event)) {
        if (holdsAll(s, Promise::LeaderCompleteness)) oweAllOf(s.peer().core().tree());
    }
}

}  // namespace qs::campaign
