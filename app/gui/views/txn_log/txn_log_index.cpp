#include "app/gui/views/txn_log/txn_log_index.h"

#include <algorithm>

#include "app/common/slow_motion.h"
#include "app/model/store/time_slice.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::views {

using trace::TxnRef;

namespace {

std::uint64_t ifReached(std::uint64_t eventSeq, std::uint64_t seq) {
    return eventSeq <= seq ? eventSeq : 0;
}

}  // namespace

TxnLogIndex::TxnLogIndex(const model::RecordStore& records, const Membership& membership)
    : m_records(records), m_replicas(membership.allMembers().nodes()) {
    m_rows.resize(m_replicas.size());
}

bool TxnLogIndex::readNewRecords() {
    const std::size_t txns = m_records.tables().txnCount();
    m_branches.extend(m_records.tables());
    m_seen.resize(txns);
    m_committed.resize(txns);
    for (Replica& row : m_rows)
        row.lifetimes.resize(txns);
    if (m_read < m_records.checkpoint().lastSeq) restore(m_records.checkpoint());
    const model::TimeSlice slice;
    while (m_read < m_records.lastSeq() && !slice.hasExpired())
        apply(m_records.at(++m_read));
    return m_read == m_records.lastSeq();
}

/// Changes whose records were not retained are attributed to the last record that the checkpoint replaces.
void TxnLogIndex::restore(const trace::Checkpoint& checkpoint) {
    const std::uint64_t seq = m_read = checkpoint.lastSeq;
    const trace::Tables& tables = m_records.tables();
    for (const trace::Record& record : checkpoint.retained)
        if (transactionOf(record)) apply(record);
    for (const auto& [node, log] : checkpoint.logs) {
        if (!replica(node)) continue;
        Replica& row = *replica(node);
        addHistory({}, log.lastLoggedTxn, seq);
        for (TxnRef txn = log.lastLoggedTxn; txn; txn = tables.previous(txn)) {
            if (m_branches.contains(log.lastDurableTxn, txn)) {
                persist(row, txn, seq);
            } else {
                write(row, txn, seq);
            }
        }
        setLastApplied(row, log.lastAppliedTxn, seq, true);
        for (TxnRef txn = log.lastCommittedTxn; txn; txn = tables.previous(txn))
            commitHistory(txn, seq);
    }
    m_lastActivity = seq;
}

TxnLogIndex::Replica* TxnLogIndex::replica(NodeId id) {
    const auto it = std::ranges::find(m_replicas, id);
    return it == m_replicas.end() ? nullptr : &m_rows[static_cast<std::size_t>(it - m_replicas.begin())];
}

// --- Columns -------------------------------------------------------------------------------------------------------

/// Returns a comparator for the order of the columns.
static auto columnOrder(const trace::Tables& tables) {
    return [&tables](TxnRef a, TxnRef b) { return std::pair(tables.zxid(a), a) < std::pair(tables.zxid(b), b); };
}

void TxnLogIndex::addColumn(TxnRef txn, std::uint64_t seq) {
    if (!txn || m_seen[txn.index] != 0) return;
    m_seen[txn.index] = seq;
    const auto isBefore = columnOrder(m_records.tables());
    const bool last = m_columns.empty() || isBefore(m_columns.back(), txn);
    m_columns.insert(last ? m_columns.end() : std::ranges::upper_bound(m_columns, txn, isBefore), txn);
}

/// Adds columns for the transactions in (after, upTo]. Uses a single merge, because each individual insertion would
/// shift all later columns.
void TxnLogIndex::addHistory(TxnRef after, TxnRef upTo, std::uint64_t seq) {
    std::vector<TxnRef> fresh;
    for (TxnRef at = upTo; at != after; at = m_records.tables().previous(at)) {
        if (m_seen[at.index] != 0) continue;
        m_seen[at.index] = seq;
        fresh.push_back(at);
    }
    const auto known = static_cast<std::ptrdiff_t>(m_columns.size());
    m_columns.insert(m_columns.end(), fresh.rbegin(), fresh.rend());
    std::ranges::inplace_merge(m_columns, m_columns.begin() + known, columnOrder(m_records.tables()));
}

std::optional<std::size_t> TxnLogIndex::columnOf(TxnRef txn) const {
    if (txn.index >= m_seen.size() || m_seen[txn.index] == 0) return std::nullopt;
    const auto it = std::ranges::lower_bound(m_columns, txn, columnOrder(m_records.tables()));
    return static_cast<std::size_t>(it - m_columns.begin());
}

std::size_t TxnLogIndex::columnCountAt(std::uint64_t seq) const {
    const auto after = std::ranges::partition_point(m_columns, [&](TxnRef txn) { return isKnownAt(txn, seq); });
    return static_cast<std::size_t>(after - m_columns.begin());
}

TxnRef TxnLogIndex::proposalOf(NodeId leader, Zxid zxid) const {
    const auto first =
        std::ranges::partition_point(m_columns, [&](TxnRef txn) { return m_records.tables().zxid(txn) < zxid; });
    for (auto it = first; it != m_columns.end() && m_records.tables().zxid(*it) == zxid; ++it) {
        const std::uint64_t proposed = m_records.proposalSeqOf(*it);
        if (proposed != 0 && m_records.at(proposed).node == leader) return *it;
    }
    return {};
}

TxnRef TxnLogIndex::transactionOf(const trace::Record& r) const {
    return std::visit(overload{
                          [](const OneOf<trace::TxnLogged, trace::Persisted, trace::Proposed, trace::Committed,
                                         trace::Applied> auto& e) { return e.txn; },
                          // SnapshotStarted, TreeReset, ServingStarted and ServingStopped refer to a whole history, not
                          // to a single transaction.
                          [](const OneOf<trace::SnapshotStarted, trace::TreeReset, trace::ServingStarted,
                                         trace::ServingStopped> auto&) { return TxnRef{}; },
                          [&](const trace::ProposalAcked& e) { return proposalOf(r.node, e.zxid); },
                          [](const trace::InFamily<trace::ZabEvents> auto&) { return TxnRef{}; },
                          [](const trace::InFamily<trace::PaxosEvents> auto&) { return TxnRef{}; },
                          [](const trace::InFamily<trace::SlotEvents> auto&) { return TxnRef{}; },
                          [](const trace::RuleApplied&) { return TxnRef{}; },
                          [](const trace::InFamily<trace::RecipeEvents> auto&) { return TxnRef{}; },
                          // Versions in the key-value store are not transaction log entries.
                          [](const trace::InFamily<trace::StoreEvents> auto&) { return TxnRef{}; },
                          [](const trace::MessageSent& e) { return e.txn(); },
                          [](const trace::InFamily<trace::DriverEvents> auto&) { return TxnRef{}; },
                          [](const trace::InFamily<trace::MembershipEvents> auto&) { return TxnRef{}; },
                          [](const trace::InFamily<trace::ClientEvents> auto&) { return TxnRef{}; },
                      },
                      r.event);
}

// --- Applying records ---

void TxnLogIndex::apply(const trace::Record& r) {
    if (slow_motion::isHeartbeatOrTimerRecord(r)) return;
    m_lastActivity = r.seq;
    const auto seq = r.seq;
    if (const auto* e = trace::as<trace::Proposed>(r)) {
        addColumn(e->txn, seq);
    } else if (const auto* acked = trace::as<trace::ProposalAcked>(r)) {
        acknowledge(r, *acked);
    } else if (const auto* committed = trace::as<trace::Committed>(r)) {
        addColumn(committed->txn, seq);
        std::uint64_t& first = m_committed.at(committed->txn.index);
        if (first == 0) first = seq;
    } else if (const auto* established = trace::as<trace::EpochEstablished>(r)) {
        commitHistory(established->txn, seq);
    } else if (Replica* row = replica(r.node)) {
        applyToDisk(*row, r);
        applyToTree(*row, r);
    }
}

void TxnLogIndex::applyToDisk(Replica& row, const trace::Record& r) {
    const auto seq = r.seq;
    if (const auto* e = trace::as<trace::TxnLogged>(r)) {
        write(row, e->txn, seq);
    } else if (const auto* persisted = trace::as<trace::Persisted>(r)) {
        if (persisted->what == trace::PersistedKind::Txn) persist(row, persisted->txn, seq);
        if (persisted->what == trace::PersistedKind::Truncation) truncate(row, persisted->zxid, seq);
        if (persisted->what == trace::PersistedKind::Snapshot) installSnapshot(row, persisted->txn, seq);
    } else if (trace::as<trace::DiskLost>(r)) {
        loseAll(row, seq);
    } else if (trace::as<trace::DiskRead>(r)) {
        row.isRecovering = true;
    } else if (trace::as<trace::TreeReset>(r) && row.isRecovering) {
        // The restarted server has now reported every transaction on its disk. Any other transaction that it had logged
        // was lost.
        row.isRecovering = false;
        loseUnsynced(row, seq);
    }
}

void TxnLogIndex::applyToTree(Replica& row, const trace::Record& r) {
    const auto seq = r.seq;
    if (const auto* e = trace::as<trace::Applied>(r)) {
        setLastApplied(row, e->txn, seq, false);
    } else if (const auto* reset = trace::as<trace::TreeReset>(r)) {
        setLastApplied(row, reset->txn, seq, true);
    } else if (trace::as<trace::NodeKilled>(r)) {
        setLastApplied(row, {}, seq, true);
    } else if (trace::as<trace::TraceGap>(r) && row.firstGapSeq == 0) {
        row.firstGapSeq = seq;
    }
}

/// Returns the transaction's current lifetime in the replica's log, starting a new one if the last has ended.
TxnLogIndex::Lifetime& TxnLogIndex::currentLifetime(Replica& row, TxnRef txn, std::uint64_t seq) {
    addColumn(txn, seq);
    Lifetime& lifetime = row.lifetimes.at(txn.index);
    if (lifetime.removed != 0) {
        row.earlier[txn].push_back(lifetime);
        lifetime = {};
    }
    return lifetime;
}

void TxnLogIndex::write(Replica& row, TxnRef txn, std::uint64_t seq) {
    Lifetime& lifetime = currentLifetime(row, txn, seq);
    if (lifetime.isInLog()) return;
    lifetime.logged = seq;
    row.unsynced.push_back(txn);
}

void TxnLogIndex::persist(Replica& row, TxnRef txn, std::uint64_t seq) {
    Lifetime& lifetime = currentLifetime(row, txn, seq);
    if (lifetime.durable == 0) lifetime.durable = seq;
    std::erase(row.unsynced, txn);
}

void TxnLogIndex::truncate(Replica& row, Zxid to, std::uint64_t seq) {
    for (auto it = m_columns.rbegin(); it != m_columns.rend() && m_records.tables().zxid(*it) > to; ++it) {
        Lifetime& lifetime = row.lifetimes[it->index];
        if (lifetime.isInLog() && lifetime.durable != 0) lifetime.removed = seq;
    }
}

void TxnLogIndex::installSnapshot(Replica& row, TxnRef snapshot, std::uint64_t seq) {
    addHistory({}, snapshot, seq);
    for (const TxnRef txn : m_columns) {
        if (m_branches.contains(snapshot, txn)) {
            persist(row, txn, seq);
        } else if (Lifetime& lifetime = row.lifetimes[txn.index]; lifetime.isInLog() && lifetime.durable != 0) {
            lifetime.removed = seq;
        }
    }
}

void TxnLogIndex::loseUnsynced(Replica& row, std::uint64_t seq) {
    for (const TxnRef txn : row.unsynced)
        row.lifetimes[txn.index].removed = seq;
    row.unsynced.clear();
}

void TxnLogIndex::loseAll(Replica& row, std::uint64_t seq) {
    for (Lifetime& lifetime : row.lifetimes)
        if (lifetime.isInLog()) lifetime.removed = seq;
    row.unsynced.clear();
}

void TxnLogIndex::setLastApplied(Replica& row, TxnRef txn, std::uint64_t seq, bool jump) {
    const TxnRef last = row.tree.empty() ? TxnRef{} : row.tree.back().txn;
    if (jump || m_records.tables().previous(txn) != last) row.jumps.push_back(row.tree.size());
    row.tree.push_back({seq, txn});
}

void TxnLogIndex::acknowledge(const trace::Record& r, const trace::ProposalAcked& e) {
    Replica* row = replica(e.by);
    const TxnRef txn = proposalOf(r.node, e.zxid);
    if (!row || !txn) return;
    Lifetime& lifetime = row->lifetimes[txn.index];
    if (lifetime.begin() != 0 && lifetime.acked == 0) lifetime.acked = r.seq;
}

/// Marks a history as committed. Establishing an epoch commits the leader's entire history.
void TxnLogIndex::commitHistory(TxnRef txn, std::uint64_t seq) {
    TxnRef at = txn;
    for (; at && m_committed.at(at.index) == 0; at = m_records.tables().previous(at))
        m_committed[at.index] = seq;
    addHistory(at, txn, seq);
}

// --- Queries ---

std::uint64_t TxnLogIndex::commitRecordSeqOf(TxnRef txn, std::uint64_t seq) const {
    return ifReached(m_committed.at(txn.index), seq);
}

TxnLogIndex::CursorState TxnLogIndex::stateAt(std::uint64_t seq) const {
    CursorState out{seq, {}};
    for (const Replica& row : m_rows) {
        const auto after = std::ranges::upper_bound(row.tree, seq, {}, &Position::seq);
        out.lastApplied.push_back(after == row.tree.begin() ? TxnRef{} : std::prev(after)->txn);
    }
    return out;
}

TxnLogIndex::Lifetime TxnLogIndex::lifetimeAt(const Replica& row, TxnRef txn, std::uint64_t seq) const {
    Lifetime lifetime = row.lifetimes.at(txn.index);
    if (lifetime.begin() == 0 || lifetime.begin() > seq) {
        lifetime = {};
        auto* found = findValue(row.earlier, txn);
        if (!found) return lifetime;
        for (const Lifetime& each : *found)
            if (each.begin() <= seq) lifetime = each;
    }
    return {ifReached(lifetime.logged, seq), ifReached(lifetime.durable, seq), ifReached(lifetime.acked, seq),
            ifReached(lifetime.removed, seq)};
}

/// After a gap in the trace, a replica's history is not linked to the earlier transactions. It includes those that are
/// committed, and those of the same epoch.
bool TxnLogIndex::wasAppliedInGap(const CursorState& state, std::size_t row, TxnRef txn) const {
    if (ifReached(m_rows[row].firstGapSeq, state.seq) == 0) return false;

    const Zxid zxid = m_records.tables().zxid(txn);
    const Zxid last = m_records.tables().zxid(state.lastApplied[row]);
    return zxid <= last && (zxid.epoch() == last.epoch() || commitRecordSeqOf(txn, state.seq) != 0);
}

EntryStatus TxnLogIndex::entryStatus(const CursorState& state, std::size_t row, TxnRef txn) const {
    const Lifetime lifetime = lifetimeAt(m_rows[row], txn, state.seq);
    const bool durable = lifetime.durable != 0 && lifetime.removed == 0;
    if (state.lastApplied[row] && m_branches.contains(state.lastApplied[row], txn))
        return {EntryStage::Applied, durable};
    if (wasAppliedInGap(state, row, txn)) return {EntryStage::Applied, true};
    if (lifetime.removed != 0) return {EntryStage::Removed, false};
    if (lifetime.begin() == 0) return {};
    return {durable ? EntryStage::Durable : EntryStage::Logged, durable};
}

/// Returns the sequence number of the record that added the transaction to the replica's tree as of `seq`: either the
/// last tree reset or a later Applied record. Returns 0 if the tree does not contain the transaction.
std::uint64_t TxnLogIndex::appliedSince(const Replica& row, TxnRef txn, std::uint64_t seq) const {
    const auto after = std::ranges::upper_bound(row.tree, seq, {}, &Position::seq);
    if (after == row.tree.begin() || !m_branches.contains(std::prev(after)->txn, txn)) return 0;
    const auto last = static_cast<std::size_t>(after - row.tree.begin()) - 1;
    const auto jump = std::ranges::upper_bound(row.jumps, last);
    const auto from = row.tree.begin() + static_cast<std::ptrdiff_t>(jump == row.jumps.begin() ? 0 : *std::prev(jump));
    return std::partition_point(from, after, [&](const Position& p) { return !m_branches.contains(p.txn, txn); })->seq;
}

EntryHistory TxnLogIndex::entryHistory(std::uint64_t seq, std::size_t row, TxnRef txn) const {
    const Lifetime lifetime = lifetimeAt(m_rows[row], txn, seq);
    return {lifetime.logged,
            lifetime.durable,
            lifetime.acked,
            commitRecordSeqOf(txn, seq),
            appliedSince(m_rows[row], txn, seq),
            lifetime.removed};
}

}  // namespace qs::views
