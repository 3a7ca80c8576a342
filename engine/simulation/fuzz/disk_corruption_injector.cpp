#include "engine/simulation/fuzz/disk_corruption_injector.h"

namespace qs::fuzz {

void DiskCorruptionInjector::observe(const trace::Record& record, const trace::Tables& tables) {
    if (m_disks.observe(record, tables)) return;
    trace::TxnRef end;
    if (const auto* committed = trace::as<trace::Committed>(record)) end = committed->txn;
    if (const auto* established = trace::as<trace::EpochEstablished>(record)) end = established->txn;
    if (end && (!m_committed || tables.zxid(end) > tables.zxid(m_committed))) m_committed = end;
}

/// Returns true if losing the disk of `node` would lose no data. All other nodes must have persisted the last committed
/// transaction and the last transaction of `node`. Their epochs must be equal to each other and no lower than those of
/// `node`.
///
/// Checking only committed transactions is not enough. In-flight messages may depend on later transactions that `node`
/// acknowledged, or on the epoch that it accepted.
bool DiskCorruptionInjector::othersHaveAllDataOf(NodeId node, const trace::Tables& tables) const {
    const invariants::DurableLogs::Log& own = m_disks.logOf(node);
    const trace::TxnRef tail = own.txns.empty() ? trace::TxnRef{} : own.txns.back();
    const invariants::DurableLogs::Log* first = nullptr;
    for (const NodeId n : m_membership.allMembers().nodes()) {
        if (n == node) continue;
        const invariants::DurableLogs::Log& log = m_disks.logOf(n);
        if (tail && !m_disks.contains(n, tail, tables)) return false;
        if (m_committed && !m_disks.contains(n, m_committed, tables)) return false;
        if (log.acceptedEpoch < own.acceptedEpoch || log.currentEpoch < own.currentEpoch) return false;
        if (first && (log.acceptedEpoch != first->acceptedEpoch || log.currentEpoch != first->currentEpoch))
            return false;
        first = &log;
    }
    return first != nullptr;
}

bool DiskCorruptionInjector::hasQuorumWithout(NodeSet nodes) const {
    return m_membership.isQuorum(m_membership.voters.without(nodes));
}

std::vector<std::string> DiskCorruptionInjector::drawCommands(const trace::Tables& tables, Rng& rng) {
    if (m_ignoringFsync) {
        if (!othersHaveAllDataOf(m_ignoringFsync, tables)) return {};
        const std::string ignoringFsync = toString(m_ignoringFsync);
        m_ignoringFsync = {};
        ++m_outOfModelCount;
        return {"poweroff " + ignoringFsync, "disk " + ignoringFsync + " ok"};
    }
    const auto nodes = m_membership.allMembers().nodes();
    const NodeId node = nodes[rng.uniformBelow(nodes.size())];
    const bool isDetectable = rng.withProbability(1, 3);
    if (m_disks.logOf(node).txns.size() < 3) return {};
    if (isDetectable) return corruptRecord(node, tables, rng);
    if (!m_damaged.empty() || !hasQuorumWithout(NodeSet::of(node)) || !othersHaveAllDataOf(node, tables)) return {};
    return loseDisk(node, rng);
}

std::vector<std::string> DiskCorruptionInjector::loseDisk(NodeId node, Rng& rng) {
    const std::string name = toString(node);
    m_damaged.insert(node);
    const std::uint64_t what = rng.uniformBelow(7);
    if (what < 2) {
        m_ignoringFsync = node;
        return {"disk " + name + " ok", "disk " + name + " lying"};
    }
    ++m_outOfModelCount;
    static constexpr const char* Losses[] = {" wipe", " tail", " rot", " garbage", " misdirected"};
    return {"kill " + name, "disk " + name + Losses[what - 2]};
}

/// Corrupts a record in the middle of a log, so that the corruption is detected at the next startup. Another voter must
/// have an intact copy of the record.
std::vector<std::string> DiskCorruptionInjector::corruptRecord(NodeId node, const trace::Tables& tables, Rng& rng) {
    NodeSet damaged = m_damaged;
    damaged.insert(node);
    if (m_damaged.contains(node) || !hasQuorumWithout(damaged)) return {};
    const auto& txns = m_disks.logOf(node).txns;
    const trace::TxnRef txn = txns[txns.size() - 2 - static_cast<std::size_t>(rng.uniformBelow(txns.size() / 2))];
    bool copied = false;
    for (const NodeId n : m_membership.voters.nodes())
        copied = copied || (!damaged.contains(n) && m_disks.contains(n, txn, tables));
    if (!copied) return {};
    m_damaged = damaged;
    const std::string name = toString(node);
    return {"kill " + name, "disk " + name + " rot zxid=" + toString(tables.zxid(txn))};
}

}  // namespace qs::fuzz
