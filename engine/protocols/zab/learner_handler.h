// The leader's side of the connection to one learner: the learner's progress through the handshake, the transfer of the
// committed history, and the learner's timeout. Decisions that need a quorum belong to Leader.
// Source: ZooKeeper 3.8.6 LearnerHandler; zookeeper-protocol.md 3.2 to 3.5.
// peer.h gives an overview of the protocol and explains the citations.
#pragma once

#include <optional>

#include "engine/protocols/zab/core.h"
#include "engine/protocols/zab/sync_plan.h"

namespace qs::zab {

/// The packets that only a leader sends.
using SentByLeader =
    trace::EventFamily<LeaderInfo, Diff, Trunc, Snap, SnapData, NewLeader, UpToDate, Proposal, Commit, Inform, Sync>;

class LearnerHandler {
public:
    /// A learner passes through these stages in order.
    enum class Stage : std::uint8_t {
        Connected,     ///< no packet has arrived yet
        InfoReceived,  ///< FOLLOWERINFO or OBSERVERINFO has arrived
        EpochSent,     ///< the leader has sent LEADERINFO
        EpochAcked,    ///< ACKEPOCH has arrived
        Syncing,       ///< the leader has sent its history and NEWLEADER
        Synced,        ///< the ACK for NEWLEADER has arrived
    };

    LearnerHandler(const ConnectionUp& up, VirtualTime now)
        : m_node(up.peer), m_connection(up.connection), m_lastContact(now) {}

    NodeId node() const { return m_node; }
    std::uint32_t connection() const { return m_connection; }
    Stage stage() const { return m_stage; }
    bool isObserver() const { return m_isObserver; }
    /// Returns true if the leader has sent its history, so that new transactions must be forwarded to the learner.
    bool isForwarding() const { return m_stage >= Stage::Syncing; }
    bool isSynced() const { return m_stage == Stage::Synced; }
    bool isSyncedFollower() const { return isSynced() && !m_isObserver; }
    /// Returns the ensemble ID that the learner reported, or nullopt if it does not take part in ID agreement.
    const std::optional<EnsembleId>& ensembleId() const { return m_ensembleId; }

    /// Sends `packet` once the leader's disk write with the ID `afterPersistId` is durable, or at once if that ID is 0.
    void send(QuorumPacket packet, Effects& out, std::uint64_t afterPersistId = 0) const;
    void close(Effects& out) const;
    /// Returns true if the learner may send `packet` in its current stage. `epoch` is the leader's epoch.
    bool isExpected(const QuorumPacket& packet, Epoch epoch, bool isLeaderServing) const;

    // The steps of the handshake, in order. The packet handlers do not check the stage, because the leader calls
    // isExpected() first.

    void onLearnerInfo(const LearnerInfo& info);
    /// `epochPersistId` is the disk write that stores `epoch` as the leader's acceptedEpoch.
    void sendLeaderInfo(Epoch epoch, std::uint64_t epochPersistId, Effects& out);
    void onAckEpoch(const AckEpoch& ack);
    /// Sends DIFF, TRUNC or SNAP, and the transactions up to `committed` that the learner then lacks. Returns the zxid
    /// up to which the learner keeps its log. `id` is the leader's ensemble ID.
    Zxid sendCommittedHistory(const Core& core, Zxid committed, const EnsembleId& id, Effects& out);
    void onNewLeaderAck() { m_stage = Stage::Synced; }
    void sendUpToDate(const EnsembleId& id, Effects& out) const;

    // Failure detection

    /// Call this for each expected packet.
    void recordContact(const QuorumPacket& packet, VirtualTime now);
    void restartTimeout(VirtualTime now) { m_lastContact = now; }
    /// Stops expecting ACKs for the proposals up to `zxid`. An Apache follower does not acknowledge every proposal that
    /// it receives before UPTODATE.
    void expectAcksAfter(Zxid zxid) { m_ackedZxid = zxid; }
    bool hasTimedOut(const Config& config, VirtualTime now) const;
    /// Returns true if an ACK or a REQUEST has arrived within syncLimit.
    bool isBusy(const Config& config, VirtualTime now) const { return now - m_lastWorkAt <= config.syncTimeout(); }

    /// Appends the state to `out` for state comparison. Omits the connection number, the ensemble ID and the state of
    /// failure detection.
    void appendState(StateEncoding& out) const { out.add(m_node, m_stage, m_isObserver, m_lastZxid); }

private:
    SyncPlan choosePlan(const Core& core, Zxid committed) const;
    void sendSnapshot(const Core& core, const EnsembleId& id, Effects& out) const;
    void replay(const Core& core, const SyncPlan& plan, Effects& out) const;

    NodeId m_node;
    std::uint32_t m_connection;
    Stage m_stage = Stage::Connected;
    bool m_isObserver = false;
    std::optional<EnsembleId> m_ensembleId;
    Zxid m_lastZxid;  ///< the end of the learner's log, as reported in ACKEPOCH
    VirtualTime m_lastContact;
    VirtualTime m_lastWorkAt;  ///< when the last ACK or REQUEST arrived
    Zxid m_receivedZxid;       ///< the last proposal that the learner's PINGs show it has received
    Zxid m_ackedZxid;          ///< the learner has no ACK to send for this proposal or any earlier one
};

}  // namespace qs::zab
