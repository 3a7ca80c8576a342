// State shared by all roles of one ZAB peer: configuration, accepted and current epoch, the history, and the tree built
// from it. Durable state changes only through Core, and each change emits a Persist effect.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/membership.h"
#include "engine/base/mutant.h"
#include "engine/protocols/zab/effects.h"
#include "engine/protocols/zab/history.h"
#include "engine/protocols/zab/history_match.h"
#include "engine/protocols/zab/mutant_state.h"

namespace qs::zab {

struct Config {
    NodeId self;
    Membership membership;  ///< members of the ensemble; equal to those of `ensemble`, unless `ensemble` is null
    VirtualTime tick = VirtualTime::ofMs(500);
    int initLimit = 10;  ///< limit for discovery and synchronisation, in ticks
    int syncLimit = 4;   ///< longest silence of a leader or learner, in ticks
    VirtualTime finalizeWait = VirtualTime::ofMs(200);
    VirtualTime minNotificationInterval = VirtualTime::ofMs(200);
    VirtualTime maxNotificationInterval = VirtualTime::ofMs(60000);
    std::size_t commitLogCount = 500;  ///< committed proposals that a leader keeps at hand for DIFF (commitLogCount)
    std::uint32_t startCounter = 0;    ///< the first transaction of each epoch has the counter startCounter + 1
    EnsemblePtr ensemble;  ///< configuration in force at start; null: none, and /zookeeper/config is left as it is
    std::int64_t ensembleTextMs = 0;             ///< mtime of /zookeeper/config, in ms since 1970
    bool reconfigEnabled = false;                ///< reconfigurations are possible, unless `ensemble` is null
    bool acksEarly = QS_MUTANT(AckBeforeFsync);  ///< see ProtocolVariant::EarlyAck; only the simulator sets it

    /// After several rounds in a row without service, the peer pauses before the next election. Servers do, because
    /// they would keep their computer busy for nothing; simulated replicas do not.
    bool electionBackoff = false;

    /// Id that this peer proposes if it leads an ensemble without one. 0: it takes no part in agreeing on an id, and
    /// keeps the one that it has. Servers draw it at random; simulated replicas and standalone servers have 0.
    std::uint64_t newEnsembleId = 0;

    VirtualTime initTimeout() const { return VirtualTime{tick.us * initLimit}; }
    VirtualTime syncTimeout() const { return VirtualTime{tick.us * syncLimit}; }
};

/// The end of a history. Of two histories, the one with the greater end wins an election.
struct HistoryEnd {
    Epoch currentEpoch;
    Zxid lastZxid;
    auto operator<=>(const HistoryEnd&) const = default;
};

/// The durable state of a replica, as read from its disk at start.
struct DurableState {
    Epoch acceptedEpoch;
    Epoch currentEpoch;
    History history;
    /// Zxid of the snapshot that recovery read: the disk holds every transaction after it. It lies below the base of
    /// `history` if recovery kept only the newest transactions in memory. nullopt: the base of `history`.
    std::optional<Zxid> reloadableFrom;
    /// For a member of an ensemble that has run alone since it was last a member: where its history ended before. All
    /// transactions after that were acknowledged by this server alone. nullopt: there are none.
    std::optional<HistoryEnd> preStandaloneEnd = {};
    EnsembleId id = {};
};

class Core {
public:
    Core(const Config& config, const DurableState& durable);

    const Config config;
    [[no_unique_address]] MutantState mutant;
    HistoryMatch historyMatch;

    Epoch acceptedEpoch() const { return m_acceptedEpoch; }
    Epoch currentEpoch() const { return m_currentEpoch; }
    const History& history() const { return m_history; }
    /// The tree at the last transaction applied.
    const tree::Tree& tree() const { return m_tree; }
    /// The last transaction applied; null: none.
    const tree::TxnPtr& applied() const { return m_applied; }
    Zxid appliedZxid() const { return m_applied ? m_applied->zxid : Zxid{}; }

    /// Membership of the configuration in force, which is the last one known to be committed.
    const Membership& membership() const { return m_active ? m_active->membership : config.membership; }
    const EnsemblePtr& ensemble() const { return m_active; }
    /// A configuration later than ensemble() that is logged or announced by a leader, but not known to be committed;
    /// null: none. While there is one, isQuorum() demands a quorum of both configurations.
    const EnsemblePtr& proposedEnsemble() const { return m_proposed; }
    /// Voters of the configuration in force and of the proposed one together.
    NodeSet voters() const;
    bool isQuorum(const NodeSet& nodes) const;
    bool isActiveQuorum(const NodeSet& nodes) const;
    /// Whether `nodes` suffice to commit the transaction `zxid`. A transaction below the version of the proposed
    /// configuration needs only a quorum of the configuration in force.
    bool isQuorumFor(Zxid zxid, const NodeSet& nodes) const;
    bool isObserver() const { return membership().observers.contains(config.self); }
    bool isVoter() const { return membership().voters.contains(config.self); }
    bool canReconfigure() const { return config.reconfigEnabled && m_active; }
    /// The proposed configuration, else the one in force; null if reconfiguration is disabled.
    EnsemblePtr latestEnsemble() const;
    /// Sets the proposed configuration to the latest of `ensemble` (may be null) and the logged configurations; to null
    /// if the configuration in force is at least as late. Emits EnsembleChanged if the proposed configuration changes.
    void proposeEnsemble(const EnsemblePtr& ensemble, Effects& out);
    /// Puts the committed configuration `ensemble` into force, also in /zookeeper/config, and emits EnsembleChanged.
    /// Does nothing if `ensemble` is null or not later than the configuration in force, or if reconfiguration is
    /// disabled.
    void activateEnsemble(const EnsemblePtr& ensemble, Effects& out);
    /// Puts the last logged configuration but one into force: a leader proposes a configuration only after the one
    /// before it is committed.
    void activateKnownCommitted(Effects& out);
    /// The configuration that the logged transaction `zxid` introduces; null: the log in memory has no such
    /// transaction, or it is no reconfiguration.
    EnsemblePtr ensembleAt(Zxid zxid) const;

    /// Functions that change the durable state. Each returns the id of the Persist effect that it emits.
    std::uint64_t append(const tree::TxnPtr& txn, Effects& out);
    std::uint64_t truncate(Zxid zxid, Effects& out);
    std::uint64_t installSnapshot(const SnapshotPtr& snapshot, Effects& out);
    std::uint64_t saveAcceptedEpoch(Epoch epoch, Effects& out);
    std::uint64_t saveCurrentEpoch(Epoch epoch, Effects& out);
    /// Does nothing, and returns 0, if the peer has an agreed id already, or takes no part in agreeing on one.
    std::uint64_t saveId(const EnsembleId& id, Effects& out);

    std::uint64_t lastPersist() const { return m_lastPersist; }
    /// Whether every persist emitted so far is durable.
    bool allDurable() const { return m_durable == m_lastPersist; }
    bool isDurable(std::uint64_t persist) const { return persist <= m_durable; }
    void onPersisted(std::uint64_t id) { m_durable = id; }

    /// Whether neither log nor snapshot holds a transaction. Servers with such disks may found an ensemble before those
    /// with data are up, so the id on a blank disk binds it to no ensemble.
    bool hasNoData() const { return m_history.lastZxid() == Zxid{}; }
    const EnsembleId& id() const { return m_id; }
    /// The id for FOLLOWERINFO; nullopt: this peer takes no part in agreeing on one.
    std::optional<EnsembleId> advertisedId() const {
        if (config.newEnsembleId == 0) return std::nullopt;
        return EnsembleId{m_id.value, m_id.proposedIn, m_id.agreed && !hasNoData()};
    }
    /// The agreed id of the ensemble to which this peer's data belongs; 0: it fits every ensemble.
    std::uint64_t agreedId() const { return hasNoData() ? 0 : m_id.agreedValue(); }
    /// Whether `other`, the agreedId() of a peer, shows that it belongs to another ensemble.
    bool isForeignId(std::uint64_t other) const { return areDifferentEnsembles(agreedId(), other); }
    /// Lets a blank disk join the ensemble with this id. To be called before it gets any data of that ensemble.
    void join(const EnsembleId& id, Effects& out);

    /// See DurableState::preStandaloneEnd.
    const std::optional<HistoryEnd>& preStandaloneEnd() const { return m_preStandaloneEnd; }
    /// The end of the history that a quorum may have acknowledged.
    HistoryEnd endInEnsemble() const {
        return m_preStandaloneEnd.value_or(HistoryEnd{m_currentEpoch, m_history.lastZxid()});
    }
    /// A quorum has nothing newer than endInEnsemble(), so what this server wrote alone becomes the ensemble's. Other
    /// servers that ran alone can have other transactions with the same zxids. So the history becomes a snapshot with a
    /// zxid of the ensemble: `zxid`, the first of this leader's epoch.
    void adoptStandaloneWrites(Zxid zxid, Effects& out);

    /// Applies the history up to and including `zxid` without Delivered effects. A leader calls this before it
    /// synchronizes its learners, and a learner right before it begins to serve. `committed`: a quorum has the
    /// transactions, so they need not stay in memory for a truncation.
    void fastForward(Zxid zxid, bool committed, Effects& out);
    /// Applies `txn` to the tree and emits Delivered. Requires: `txn` is nextToApply().
    void deliver(const tree::TxnPtr& txn, Effects& out);
    /// Does a share of the work of the next deliver() in advance, on a copy of the tree: up to `changes` parts or
    /// ephemerals. Nothing else changes. Requires: there is a nextToApply().
    void applyAhead(std::size_t changes);
    /// Whether applyAhead() has done all the work for this transaction.
    bool isAppliedAhead(const tree::TxnPtr& txn) const { return m_ahead && m_ahead->txn() == txn && m_ahead->isDone(); }
    /// The transaction right after applied() in the history; null at the end.
    tree::TxnPtr nextToApply() const;
    /// Raises currentEpoch to the epoch of the last logged transaction. A crash between the writes of history and
    /// currentEpoch leaves currentEpoch behind (ZOOKEEPER-2354). Does nothing if this server wrote the end of the
    /// history alone: no ensemble has established that epoch.
    void repairCurrentEpoch(Effects& out);
    /// Whether the disk holds the history after `zxid` although memory holds only a later part of it. After a restart
    /// that reads the whole log, the replica can truncate to `zxid`.
    bool canReload(Zxid zxid) const { return m_reloadableFrom <= zxid && zxid < m_history.base().zxid(); }
    SnapshotPtr snapshotNow() const;
    /// Number of transactions that are logged and not applied yet.
    std::size_t unappliedCount() const { return m_history.log().size() - m_history.indexAfter(appliedZxid()); }
    /// A copy of the tree with every logged transaction applied, committed or not.
    tree::Tree treeWithLogApplied() const;

    /// Appends everything that decides the further behaviour to `out`, for tools that compare states (StateEncoding).
    /// Persist ids are written relative to the last durable one, and trees as digests. Leaves out constant
    /// configuration, the id of the ensemble, the state of checkpoint(), differences between trees, m_reloadableFrom
    /// and m_preStandaloneEnd.
    void appendState(StateEncoding& out) const;
    /// Number of persists that must still become durable until `persist` is; 0: it is durable.
    std::uint64_t persistLag(std::uint64_t persist) const { return persist > m_durable ? persist - m_durable : 0; }

private:
    friend class MutantState;

    std::uint64_t persist(DurableOp op, Effects& out);
    /// The last configuration below version `below` in the log, else the one in the base snapshot; null: neither has
    /// one.
    EnsemblePtr loggedEnsemble(std::uint64_t below = UINT64_MAX) const;
    void writeConfigZnode(tree::Tree& tree) const;
    /// The tree of the base snapshot, after writeConfigZnode().
    tree::Tree baseTree() const;
    void reloadTree(Effects& out);
    /// Takes a snapshot, the mark, and makes the previous mark the base of the history. Called every commitLogCount
    /// transactions, so that the history in memory contains at least that many for a DIFF, and at most about twice as
    /// many. The log on disk stays as it is.
    void checkpoint(const tree::TxnPtr& applied);

    Epoch m_acceptedEpoch;
    Epoch m_currentEpoch;
    History m_history;
    EnsemblePtr m_active;
    EnsemblePtr m_proposed;  ///< proposed configuration. Invariant: null, or later than m_active
    tree::Tree m_tree;
    std::optional<tree::Tree::IncrementalApply>
        m_ahead;  ///< see applyAhead(). Invariant: it has begun with m_tree as it is
    tree::TxnPtr m_applied;
    SnapshotPtr m_checkpoint;                ///< snapshot that becomes the next base of the history; null: none yet
    std::size_t m_slotsSinceCheckpoint = 0;  ///< places of commitLogCount that were filled since the last mark
    /// Lowest zxid to which a leader may truncate the history. It is below the base of m_history if recovery kept only
    /// a part of the log in memory. A truncation below the base takes a restart, see canReload().
    Zxid m_reloadableFrom;
    std::optional<HistoryEnd> m_preStandaloneEnd;
    EnsembleId m_id;
    std::uint64_t m_lastPersist = 0;
    std::uint64_t m_durable = 0;
};

}  // namespace qs::zab
