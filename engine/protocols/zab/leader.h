// A leader: establishes its epoch with a quorum, synchronises learners, broadcasts and commits.
// Source: ZooKeeper 3.8.6 Leader, LearnerHandler; zookeeper-protocol.md 3.2 to 3.5; Zab, DSN'11, phases 1 to 3.
// Departs from 3.8.6: synchronisation removes the learner from the ack sets of the proposals that the learner's log has
// lost or loses now (zookeeper-protocol.md 3.3).
#pragma once

#include <deque>
#include <map>
#include <optional>

#include "engine/protocols/zab/core.h"
#include "engine/protocols/zab/sync_plan.h"

namespace qs::zab {

class Leader {
public:
    void start(Core& core, Effects& out);
    void onConnection(Core& core, const ConnectionUp& up, VirtualTime now, Effects& out);
    void onConnectionDown(const ConnectionDown& down);
    void onPacket(Core& core, NodeId from, std::uint32_t connection, const QuorumPacket& packet, VirtualTime now,
                  Effects& out);
    void onTimer(Core& core, trace::TimerKind timer, VirtualTime now, Effects& out);
    void onPersisted(Core& core, VirtualTime now, Effects& out);
    void propose(Core& core, const tree::TxnPtr& txn, VirtualTime now, Effects& out);
    void send(NodeId to, const QuorumPacket& packet, Effects& out);
    /// Closes all learner connections. To be called when the peer stops leading.
    void stop(Effects& out);

    /// Number of the learner's quorum connection; 0: none.
    std::uint32_t connectionOf(NodeId learner) const;

    const std::optional<Text>& failure() const { return m_failure; }
    /// The learner that must lead instead of this node, which has failed because of its history; nullopt: none in
    /// particular. Only a voter of the proposed configuration can be one: such a server is no candidate by itself.
    const std::optional<Vote>& successor() const { return m_successor; }
    bool serving() const { return m_stage == Stage::Broadcast; }
    /// Whether this leader serves and may propose. A leader that a new configuration leaves out goes on serving for up
    /// to a tick without proposing: it answers reads while the others elect the next leader.
    bool canPropose() const { return serving() && !m_halfTicksLeft; }
    Epoch epoch() const { return m_epoch; }
    /// Zxid that the next proposal must carry. Requires: canPropose().
    Zxid nextZxid() const { return Zxid::of(m_epoch, m_counter + 1); }
    std::size_t outstanding() const { return m_outstanding.size(); }
    Zxid lastProposed() const { return Zxid::of(m_epoch, m_counter); }
    /// Learners that are synchronised: followers and observers.
    NodeSet synced() const;
    NodeSet syncedFollowers() const;

    /// Appends the state to `out`, for tools that compare states (StateEncoding). Leaves out times, ids of ensembles,
    /// connection numbers (a learner has one connection), and m_historyEnds and m_successor, which only a
    /// reconfiguration needs. Of the tick count it appends only the parity, because every second tick checks the
    /// quorum.
    void appendState(const Core& core, StateEncoding& out) const;

private:
    enum class Stage : std::uint8_t { CollectInfos, CollectAckEpochs, CollectNewLeaderAcks, Broadcast };
    enum class LearnerStage : std::uint8_t { Connected, InfoSent, EpochSent, EpochAcked, Syncing, Synced };
    struct LearnerState {
        std::uint32_t connection = 0;
        LearnerStage stage = LearnerStage::Connected;
        bool observer = false;
        std::optional<EnsembleId> id;  ///< see LearnerInfo::id
        Zxid lastZxid;
        VirtualTime lastContact;
    };
    struct Outstanding {
        tree::TxnPtr txn;
        NodeSet acks;
        std::uint64_t persist = 0;  ///< id of the persist in the leader's own log
        VirtualTime proposedAt;
    };

    bool isExpected(const LearnerState& learner, const QuorumPacket& packet) const;
    void onLearnerInfo(Core& core, NodeId from, const LearnerInfo& m, Effects& out);
    void decideEpoch(Core& core, Effects& out);
    void sendLeaderInfo(LearnerState& learner, NodeId to, Effects& out) const;
    void onAckEpoch(Core& core, NodeId from, const AckEpoch& m, Effects& out);
    void decideAckEpochs(Core& core, Effects& out);
    bool mustYieldToProposedVoter(const Core& core);
    void synchronize(Core& core, NodeId to, LearnerState& learner, Effects& out);
    void replay(const Core& core, NodeId to, const LearnerState& learner, const SyncPlan& plan, Effects& out) const;
    void onAck(Core& core, NodeId from, Zxid zxid, VirtualTime now, Effects& out);
    void onNewLeaderAck(Core& core, NodeId from, VirtualTime now, Effects& out);
    void proposeId(Core& core, Effects& out);
    void checkIdAgreement(Core& core, Effects& out);
    void establish(Core& core, VirtualTime now, Effects& out);
    void commitReady(Core& core, Effects& out);
    void applyConfiguration(Core& core, const EnsemblePtr& ensemble, NodeId next, Effects& out);
    void tick(Core& core, VirtualTime now, Effects& out);
    void dropUnresponsiveLearners(Core& core, VirtualTime now, Effects& out);
    void sendTo(NodeId to, const LearnerState& learner, QuorumPacket packet, Effects& out,
                std::uint64_t afterPersist = 0) const;

    Stage m_stage = Stage::CollectInfos;
    std::map<NodeId, LearnerState> m_learners;
    NodeSet m_infos;
    NodeSet m_epochAcks;
    std::map<NodeId, HistoryEnd> m_historyEnds;  ///< ends of the histories of m_epochAcks, without this node's own
    NodeSet m_newLeaderAcks;
    Epoch m_maxAcceptedEpoch;
    Epoch m_epoch;
    HistoryEnd m_electedEnd;  ///< end of the history with which the election was won
    EnsembleId m_id;          ///< id of the ensemble. Before the epoch has its quorum: the decisive one that was heard
    NodeSet m_idReporters;    ///< voters of m_epochAcks that have told their id
    NodeSet m_idHolders;      ///< voters that have m_id on disk
    std::uint64_t m_acceptedPersist = 0;
    std::uint64_t m_currentPersist = 0;
    Zxid m_initialEnd;  ///< last zxid of the initial history of the epoch
    Zxid m_committed;   ///< last committed zxid, to which learners are synchronised; at first m_initialEnd
    std::uint32_t m_counter = 0;
    std::deque<Outstanding> m_outstanding;
    int m_ticks = 0;
    std::optional<int> m_halfTicksLeft;  ///< half ticks until this leader must step down; nullopt: it may stay
    std::optional<Text> m_failure;       ///< see failure()
    std::optional<Vote> m_successor;
};

}  // namespace qs::zab
