// The ZAB leader, which establishes its epoch with a quorum, synchronizes learners, and broadcasts and commits
// proposals.
// Source: ZooKeeper 3.8.6 Leader, LearnerHandler; zookeeper-protocol.md 3.2 to 3.5; Zab, DSN'11, phases 1 to 3.
// Unlike in 3.8.6, synchronization removes a learner's ACKs for proposals that its log has lost or is about to lose
// (zookeeper-protocol.md 3.3).
// peer.h gives an overview of the protocol and explains the citations.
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
    /// Closes all learner connections. Call this when the peer stops leading.
    void stop(Effects& out);

    /// Returns the number of the learner's quorum connection, or 0 if there is none.
    std::uint32_t connectionIdOf(NodeId learner) const;

    const std::optional<Text>& failureReason() const { return m_failure; }
    /// Returns a vote for the learner that must lead next because its history is ahead of this leader's, or nullopt if
    /// any server may lead. That learner is a voter only in the proposed configuration, so it would not vote for
    /// itself.
    const std::optional<Vote>& successorVote() const { return m_successor; }
    bool serving() const { return m_stage == Stage::Broadcast; }
    /// Returns true if this leader is serving and may propose. A leader removed by a reconfiguration keeps serving
    /// reads for up to a tick while the others elect a new leader.
    bool canPropose() const { return serving() && !m_halfTicksLeft; }
    Epoch epoch() const { return m_epoch; }
    /// Returns the zxid for the next proposal. canPropose() must be true.
    Zxid nextZxid() const { return Zxid::of(m_epoch, m_counter + 1); }
    std::size_t outstandingCount() const { return m_outstanding.size(); }
    Zxid lastProposedZxid() const { return Zxid::of(m_epoch, m_counter); }
    /// Returns the synchronized followers and observers.
    NodeSet syncedLearners() const;
    NodeSet syncedFollowers() const;

    /// Appends the state to `out` for state comparison. Omits times, ensemble IDs and connection numbers, as well as
    /// m_historyEnds and m_successor, which matter only for reconfiguration. Only the parity of the tick count is
    /// included, because the leader checks its quorum on every second tick.
    void appendState(const Core& core, StateEncoding& out) const;

private:
    enum class Stage : std::uint8_t { CollectInfos, CollectAckEpochs, CollectNewLeaderAcks, Broadcast };
    enum class LearnerStage : std::uint8_t { Connected, InfoSent, EpochSent, EpochAcked, Syncing, Synced };
    struct LearnerState {
        std::uint32_t connection = 0;
        LearnerStage stage = LearnerStage::Connected;
        bool observer = false;
        /// ensemble ID reported by the learner, or nullopt if it does not take part in ID agreement.
        std::optional<EnsembleId> id;
        Zxid lastZxid;
        VirtualTime lastContact;
        VirtualTime lastWorkAt;  ///< when the last ACK or REQUEST arrived
        Zxid receivedZxid;       ///< the last proposal that the learner's PINGs show it has received
        Zxid ackedZxid;          ///< the learner has no ACK to send for this proposal or any earlier one

        void recordContact(const QuorumPacket& packet, VirtualTime now);
    };
    struct Outstanding {
        tree::TxnPtr txn;
        NodeSet acks;
        std::uint64_t persist = 0;  ///< ID of the disk write that appends the proposal to the leader's own log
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
    /// End of the history of each other server that has acknowledged the epoch.
    std::map<NodeId, HistoryEnd> m_historyEnds;
    NodeSet m_newLeaderAcks;
    Epoch m_maxAcceptedEpoch;
    Epoch m_epoch;
    HistoryEnd m_electedEnd;  ///< end of the history that won the election
    EnsembleId m_id;          ///< the ensemble ID; until a quorum acknowledges the epoch, the best candidate so far
    NodeSet m_idReporters;    ///< voters that acknowledged the epoch and reported their ensemble ID
    NodeSet m_idHolders;      ///< voters that have m_id on disk
    std::uint64_t m_acceptedPersist = 0;
    std::uint64_t m_currentPersist = 0;
    Zxid m_initialEnd;  ///< last zxid of the initial history of the epoch
    Zxid m_committed;   ///< last committed zxid, the target of learner synchronization; initially m_initialEnd
    std::uint32_t m_counter = 0;
    std::deque<Outstanding> m_outstanding;
    int m_ticks = 0;
    /// Half ticks until this leader must step down, or nullopt if it remains leader.
    std::optional<int> m_halfTicksLeft;
    std::optional<Text> m_failure;  ///< why this server stopped leading, or nullopt while it leads
    std::optional<Vote> m_successor;
};

}  // namespace qs::zab
