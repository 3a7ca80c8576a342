#include "engine/protocols/zab/core.h"

#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"

namespace qs::zab {

namespace {

/// Every safety argument of ZAB relies on any two quorums sharing a server. Half of the voters are not enough, because
/// the other half could establish a second leader (QuorumMaj.containsQuorum).
bool isQuorumOf(const Membership& membership, const NodeSet& nodes) {
    if (QS_MUTANT(HalfIsQuorum) && 2 * nodes.size() + 1 >= membership.voters.size()) return true;
    return membership.isQuorum(nodes);
}

/// Returns the version of a proposed configuration, which is never 0, or 0 if `proposed` is null.
std::uint64_t versionOf(const EnsemblePtr& proposed) {
    return proposed ? proposed->version() : 0;
}

/// The configuration with the higher version; `a` if the versions are equal. Either may be null.
EnsemblePtr laterOf(const EnsemblePtr& a, const EnsemblePtr& b) {
    if (!a) return b;
    if (!b) return a;
    return b->version() > a->version() ? b : a;
}

/// Returns the configuration in /zookeeper/config, or null if that znode holds none.
EnsemblePtr ensembleStoredIn(const tree::Tree& tree) {
    const tree::Znode* znode = tree.find(tree::ConfigZnodePath);
    if (!znode || !znode->data) return nullptr;
    return parseEnsemble(*znode->data);
}

/// Returns the number of commit log slots that the transaction uses. Large transactions use several slots, which bounds
/// the memory used by the history.
std::size_t slotCount(const tree::Txn& txn) {
    constexpr std::size_t SlotBytes = 64UZ << 10U;
    return 1 + tree::heapSize(txn.body) / SlotBytes;
}

/// Returns the index of the first of the newest transactions that together fill `slots` commit log slots. Returns 0 if
/// all of `txns` do not fill them.
std::size_t commitLogStart(const std::vector<tree::TxnPtr>& txns, std::size_t slots) {
    std::size_t start = txns.size();
    std::size_t usedSlots = 0;
    while (start > 0 && usedSlots < slots) {
        --start;
        usedSlots += slotCount(*txns[start]);
    }
    return start;
}

}  // namespace

/// Restores both epochs and the history, which are the persistent variables of the paper. Without acceptedEpoch, a
/// restarted server could follow a leader that it has promised to reject. Without currentEpoch, it could lose an
/// election to a server with an older history.
Core::Core(const Config& c, const DurableState& durable)
    : config(c),
      inheritedConfigVersion(durable.inheritedConfigVersion),
      m_acceptedEpoch(durable.acceptedEpoch),
      m_currentEpoch(durable.currentEpoch),
      m_history(durable.history),
      m_active(c.ensemble),
      m_tree(baseTree()),
      m_applied(durable.history.baseSnapshot().lastTxn),
      m_reloadableFrom(durable.diskSnapshotZxid.value_or(m_history.baseSnapshot().zxid())),
      m_id(durable.ensembleId) {
    if (QS_MUTANT(AcceptedEpochLost)) m_acceptedEpoch = {};
    if (QS_MUTANT(CurrentEpochLost)) m_currentEpoch = {};

    // The log does not show whether its last configuration was committed, so that configuration counts as proposed.
    if (canReconfigure()) {
        const EnsemblePtr latest = laterOf(m_active, loggedEnsemble());
        if (latest != m_active) m_proposed = latest;
    }
}

// --- Durable state -------------------------------------------------------------------------------------------------

/// Requests a disk write and returns its ID. The write is not durable until onPersisted() reports that ID or a later
/// one.
std::uint64_t Core::persist(DurableOp op, Effects& out) {
    ++m_lastPersist;
    out.push_back(Persist{m_lastPersist, std::move(op)});
    return m_lastPersist;
}

/// Every transaction in the history also goes to the disk, on observers and during synchronization as well. Recovery
/// takes the last zxid on disk to mean that all earlier transactions are present, so no leader would ever fill a gap.
std::uint64_t Core::append(const tree::TxnPtr& txn, Effects& out) {
    QS_CHECK(txn->zxid > m_history.lastZxid());
    m_history.append(txn);
    // A configuration counts as proposed as soon as it is in the log.
    if (std::holds_alternative<tree::ReconfigTxn>(txn->body)) proposeEnsemble(nullptr, out);

    DurableOp op = AppendTxn{txn};
    if (QS_MUTANT(SyncNotLogged) && txn->zxid.epoch() < m_acceptedEpoch) return m_lastPersist;
    if (QS_MUTANT(HoleInLog) && isObserver() && txn->zxid.counter() % 16 == 7) return m_lastPersist;
    if (mutantState.tryBufferWrite(op)) return m_lastPersist;  // only a deliberate bug buffers writes

    return persist(std::move(op), out);
}

std::uint64_t Core::truncate(Zxid zxid, Effects& out) {
    // The transactions in the base snapshot cannot be undone.
    QS_CHECK_PROTOCOL(zxid >= m_history.baseSnapshot().zxid());

    m_history.truncate(zxid);
    proposeEnsemble(nullptr, out);  // the proposed configuration may have been removed
    const std::uint64_t persistId = persist(TruncateLog{zxid}, out);

    // A prospective leader applies its history before that history is committed. The tree must not keep the effects of
    // a removed transaction (ZKDatabase.truncateLog).
    if (appliedZxid() > m_history.lastZxid()) reloadTree(out);
    return persistId;
}

/// Replaces the history and the tree with the leader's snapshot. The old log goes too, because it may end with
/// transactions that the leader's history does not contain.
std::uint64_t Core::installSnapshot(const SnapshotPtr& snapshot, Effects& out) {
    // The old files may hold the only copy of some writes. In that case, a real server backs them up first.
    const bool hasDiverged = historyMatchTracker.hasDiverged() || isStandaloneZxid(m_history.lastZxid());

    m_history.reset(snapshot);
    m_reloadableFrom = snapshot->zxid();
    historyMatchTracker.onSnapshotInstalled();
    proposeEnsemble(nullptr, out);  // the snapshot may contain another configuration

    DurableOp op = SaveSnapshot{snapshot, hasDiverged};
    if (!mutantState.tryBufferWrite(op)) persist(std::move(op), out);  // only a deliberate bug buffers writes

    reloadTree(out);
    return m_lastPersist;
}

/// Records the promise to reject all earlier epochs (Zab f.1.2). The promise is written to disk, because it must
/// outlast a crash.
std::uint64_t Core::saveAcceptedEpoch(Epoch epoch, Effects& out) {
    // Promises only increase. The exception is an overflow to 0, which takes a faulty peer or disk that supplies the
    // highest possible epoch.
    QS_CHECK_PROTOCOL(epoch > m_acceptedEpoch || epoch == Epoch{});
    m_acceptedEpoch = epoch;
    if (QS_MUTANT(AcceptedEpochNotSaved)) return m_lastPersist;
    return persist(SaveAcceptedEpoch{epoch}, out);
}

/// Records that the history is that of the leader of `epoch` (Zab f.2.1).
std::uint64_t Core::saveCurrentEpoch(Epoch epoch, Effects& out) {
    // A server accepts a history only after it has promised the epoch.
    QS_CHECK_PROTOCOL(epoch <= m_acceptedEpoch);
    m_currentEpoch = epoch;
    return persist(SaveCurrentEpoch{epoch}, out);
}

std::uint64_t Core::saveEnsembleId(const EnsembleId& id, Effects& out) {
    const bool takesPartInAgreement = config.newEnsembleId != 0;
    if (!takesPartInAgreement || m_id.agreed) return 0;
    const bool isNew = id.value != 0 && id != m_id;
    if (!isNew) return 0;

    m_id = id;
    return persist(SaveEnsembleId{id}, out);
}

void Core::joinEnsemble(const EnsembleId& id, Effects& out) {
    const bool isInEmptyEnsemble = hasNoData() && m_id.agreed;
    const bool isOtherEnsemble = id.value != 0 && id.value != m_id.value;
    if (!isInEmptyEnsemble || !isOtherEnsemble) return;

    // saveEnsembleId() never replaces an agreed ID, so the old ID is cleared first.
    m_id = {};
    saveEnsembleId(id, out);
}

tree::Tree Core::baseTree() const {
    tree::Tree out = m_history.baseSnapshot().tree;
    writeConfigZnode(out);
    return out;
}

// --- The ensemble --------------------------------------------------------------------------------------------------

/// Writes the active configuration to /zookeeper/config. If reconfiguration is enabled, a newer stored configuration
/// is kept unless it is inherited.
void Core::writeConfigZnode(tree::Tree& tree) const {
    if (!m_active || !config.publishesEnsemble) return;

    const EnsemblePtr stored = canReconfigure() ? ensembleStoredIn(tree) : nullptr;
    if (stored) {
        const bool isUnchanged = stored->text == m_active->text;
        const bool isNewer = stored->version() > m_active->version();
        const bool isInherited = stored->version() <= inheritedConfigVersion;
        if (isUnchanged || (isNewer && !isInherited)) return;
    }
    tree.setConfigZnode(m_active->text, Zxid{m_active->version()}, config.configMtimeMs);
}

NodeSet Core::voters() const {
    if (!m_proposed) return membership().voters;
    return membership().voters.unite(m_proposed->membership.voters);
}

bool Core::isActiveConfigQuorum(const NodeSet& nodes) const {
    return isQuorumOf(membership(), nodes);
}

/// During a reconfiguration, a decision needs a quorum of both configurations (Shraer;
/// SyncedLearnerTracker.hasAllQuorums). A quorum of the old voters and a quorum of the new voters need not share a
/// server, so either alone could decide without the other's knowledge.
bool Core::isQuorum(const NodeSet& nodes) const {
    if (!isActiveConfigQuorum(nodes)) return false;
    return !m_proposed || isQuorumOf(m_proposed->membership, nodes);
}

bool Core::isQuorumFor(Zxid zxid, const NodeSet& nodes) const {
    // The version of a configuration is the zxid that proposed it.
    const bool needsBothConfigs = m_proposed && zxid.value >= m_proposed->version();
    return needsBothConfigs ? isQuorum(nodes) : isActiveConfigQuorum(nodes);
}

EnsemblePtr Core::latestEnsemble() const {
    if (!canReconfigure()) return nullptr;
    return m_proposed ? m_proposed : m_active;
}

/// Changes only which quorums this server requires, and sends nothing. Callers pass null to derive the proposed
/// configuration from the history after the history has changed.
void Core::proposeEnsemble(const EnsemblePtr& ensemble, Effects& out) {
    if (!canReconfigure()) return;

    const EnsemblePtr latest = laterOf(m_active, laterOf(ensemble, loggedEnsemble()));
    const EnsemblePtr proposed = latest == m_active ? nullptr : latest;
    if (versionOf(proposed) == versionOf(m_proposed)) return;

    m_proposed = proposed;
    out.push_back(EnsembleChanged{m_active, m_proposed});
}

void Core::activateEnsemble(const EnsemblePtr& ensemble, Effects& out) {
    if (!canReconfigure()) return;
    const bool isNewer = ensemble && ensemble->version() > m_active->version();
    if (!isNewer) return;

    m_active = ensemble;
    if (m_proposed && m_proposed->version() <= m_active->version()) m_proposed = nullptr;
    QS_CHECK_PROTOCOL(!m_proposed || m_proposed->version() > m_active->version());

    writeConfigZnode(m_tree);
    m_ahead.reset();  // its copy of the tree has the old /zookeeper/config
    out.push_back(EnsembleChanged{m_active, m_proposed});
}

/// The log is the authority on the configuration, because zoo.cfg may be read-only. A server that restarted with an
/// outdated configuration could form a quorum with voters that were removed.
void Core::activateCommittedEnsemble(Effects& out) {
    if (!canReconfigure()) return;
    if (QS_MUTANT(ConfigurationForgotten)) return;

    const EnsemblePtr last = loggedEnsemble();
    if (!last) return;

    const EnsemblePtr secondToLast = loggedEnsemble(last->version());
    activateEnsemble(secondToLast, out);
}

EnsemblePtr Core::ensembleAt(Zxid zxid) const {
    const tree::TxnPtr txn = m_history.find(zxid);
    return txn ? parseEnsemble(*txn) : nullptr;
}

EnsemblePtr Core::loggedEnsemble(std::uint64_t below) const {
    const auto isWanted = [&](const EnsemblePtr& ensemble) {
        if (!ensemble) return false;
        const bool isInherited = ensemble->version() <= inheritedConfigVersion;
        return !isInherited && ensemble->version() < below;
    };

    for (std::size_t i = m_history.log().size(); i > 0; --i) {
        EnsemblePtr logged = parseEnsemble(*m_history.log()[i - 1]);
        if (isWanted(logged)) return logged;
    }

    const EnsemblePtr stored = ensembleStoredIn(m_history.baseSnapshot().tree);
    return isWanted(stored) ? stored : nullptr;
}

// --- Tree and log --------------------------------------------------------------------------------------------------

/// Applies a logged transaction. An inherited reconfiguration must not show up in /zookeeper/config.
void Core::replay(const tree::Txn& txn, tree::Tree& tree) const {
    tree.apply(txn);
    if (std::holds_alternative<tree::ReconfigTxn>(txn.body)) writeConfigZnode(tree);
}

/// Resets the tree to the base snapshot. The log is applied again by the next fastForward().
void Core::reloadTree(Effects& out) {
    m_tree = baseTree();
    m_ahead.reset();
    m_applied = m_history.baseSnapshot().lastTxn;
    m_checkpoint = nullptr;
    m_slotsSinceCheckpoint = 0;
    emitEvent(out, trace::TreeReset{{}, appliedZxid()}, m_applied);
}

void Core::checkpoint(const tree::TxnPtr& applied) {
    if (m_checkpoint) {
        m_history.rebase(std::move(m_checkpoint));
        m_reloadableFrom = m_history.baseSnapshot().zxid();
    }
    m_checkpoint = std::make_shared<const Snapshot>(Snapshot{m_tree, applied});
    m_slotsSinceCheckpoint = 0;
}

tree::TxnPtr Core::nextToApply() const {
    const std::size_t next = m_history.indexAfter(appliedZxid());
    return next < m_history.log().size() ? m_history.log()[next] : nullptr;
}

/// Marks the logged transactions up to and including `zxid` as applied, and returns them for the caller to apply.
///
/// These are exactly the transactions that deliver() would apply, in the same zxid order (Zab f.2.2). Skipping or
/// reordering one would make this tree differ from the other servers' trees at the same zxid.
std::vector<tree::TxnPtr> Core::advanceAppliedTo(Zxid zxid) {
    std::vector<tree::TxnPtr> due;
    for (auto next = nextToApply(); next && next->zxid <= zxid; next = nextToApply()) {
        m_applied = next;
        if (QS_MUTANT(FastForwardSkips) && next->zxid.counter() == 2) continue;
        due.push_back(next);
    }

    if (QS_MUTANT(AppliesByCounter))
        std::ranges::stable_sort(due, {}, [](const tree::TxnPtr& txn) { return txn->zxid.counter(); });
    return due;
}

void Core::fastForward(Zxid zxid, bool isCommitted, Effects& out) {
    m_ahead.reset();
    const std::vector<tree::TxnPtr> due = advanceAppliedTo(zxid);
    const std::size_t firstKept = commitLogStart(due, config.commitLogCount);

    for (std::size_t i = 0; i < due.size(); ++i) {
        const tree::TxnPtr& txn = due[i];
        const bool isSkippedByMutant =
            QS_MUTANT(CloseSkippedInReplay) && std::holds_alternative<tree::CloseSessionTxn>(txn->body);
        if (!isSkippedByMutant) replay(*txn, m_tree);
        historyMatchTracker.compareDigests(txn->treeDigest, m_tree.digest());
        emitEvent(out, trace::Applied{{}, txn->zxid, m_tree.digest()}, txn);
        m_slotsSinceCheckpoint += slotCount(*txn);

        // A checkpoint cannot be truncated, so it may contain only committed transactions.
        if (!isCommitted) continue;

        // Only the last two checkpoints are retained, so the first useful one directly precedes the commit log.
        const bool precedesCommitLog = i + 1 == firstKept;
        const bool fillsCommitLog = i >= firstKept && m_slotsSinceCheckpoint >= config.commitLogCount;
        if (precedesCommitLog || fillsCommitLog) checkpoint(txn);
    }
}

void Core::applyAhead(std::size_t changes) {
    tree::TxnPtr next = nextToApply();
    const bool hasBegun = m_ahead && m_ahead->txn() == next;
    if (!hasBegun) m_ahead.emplace(m_tree, std::move(next));
    m_ahead->advance(changes);
}

/// This is the paper's abdeliver (Zab f.3.3). Every server delivers the same transactions in zxid order, so all trees
/// pass through the same states.
void Core::deliver(const tree::TxnPtr& txn, Effects& out) {
    QS_CHECK(txn == nextToApply());

    const bool hasBegun = m_ahead && m_ahead->txn() == txn;
    tree::ApplyOutcome outcome = hasBegun ? std::move(*m_ahead).finish(m_tree) : m_tree.apply(*txn);
    m_ahead.reset();
    m_applied = txn;

    m_slotsSinceCheckpoint += slotCount(*txn);
    if (m_slotsSinceCheckpoint >= config.commitLogCount) checkpoint(txn);

    historyMatchTracker.compareDigests(txn->treeDigest, m_tree.digest());
    emitEvent(out, trace::Applied{{}, txn->zxid, m_tree.digest()}, txn);
    out.push_back(Delivered{txn, std::move(outcome), m_tree});
}

void Core::repairCurrentEpoch(Effects& out) {
    const Epoch loggedEpoch = m_history.lastZxid().epoch();
    const bool isBehindLog = m_currentEpoch < loggedEpoch;
    const bool wasPromised = loggedEpoch <= m_acceptedEpoch;
    if (isBehindLog && wasPromised) saveCurrentEpoch(loggedEpoch, out);
}

// --- Queries -------------------------------------------------------------------------------------------------------

tree::Tree Core::treeWithLogApplied() const {
    tree::Tree out = m_tree;
    for (std::size_t i = m_history.indexAfter(appliedZxid()); i < m_history.log().size(); ++i)
        replay(*m_history.log()[i], out);
    return out;
}

SnapshotPtr Core::takeSnapshot() const {
    return std::make_shared<const Snapshot>(Snapshot{m_tree, m_applied});
}

void Core::appendState(StateEncoding& out) const {
    out.add(m_acceptedEpoch, m_currentEpoch);
    zab::appendState(m_history.baseSnapshot().lastTxn, out);
    zab::appendState(m_history.baseSnapshot().tree, out);
    out.add(m_history.log().size());
    for (std::size_t i = 0; i < m_history.log().size(); ++i)
        zab::appendState(m_history.log()[i], out);

    zab::appendState(m_tree, out);
    zab::appendState(m_applied, out);
    out.add(writeCountUntilDurable(m_lastPersist));
    historyMatchTracker.appendState(out);
    if (canReconfigure()) {
        out.add(m_active->version(), versionOf(m_proposed));
    }
    mutantState.appendState(out);
}

}  // namespace qs::zab
