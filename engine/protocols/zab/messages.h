// Messages between replicas: election notifications and quorum packets. They are serialized in engine/server/wire.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/special_members.h"
#include "engine/base/state_encoding.h"
#include "engine/protocols/common/request.h"
#include "engine/protocols/zab/ensemble.h"
#include "engine/protocols/zab/ensemble_id.h"
#include "engine/trace/record/emitted_event.h"
#include "engine/trace/record/tables.h"
#include "engine/zookeeper/tree/request.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::zab {

/// A vote for `leader`. `zxid` and `peerEpoch` are the candidate's last logged zxid and currentEpoch during the
/// election. Once a replica is serving, `peerEpoch` is the established epoch.
struct Vote {
    NodeId leader;  ///< unset if the sender is a non-voter that is only polling for votes
    Zxid zxid;
    Epoch peerEpoch;
    bool operator==(const Vote&) const = default;
};

struct Notification {
    trace::Role state = trace::Role::Looking;
    Vote vote;
    std::uint32_t round = 0;  ///< election round (ZooKeeper's electionEpoch), which is unrelated to the ZAB epoch
    EnsemblePtr ensemble{};   ///< the sender's active configuration; may be null if reconfiguration is disabled
    std::uint64_t agreedEnsembleId = 0;  ///< the sender's agreed ensemble ID, or 0 if it has none
};

/// A snapshot of the tree after all transactions up to and including `lastTxn`.
struct Snapshot {
    tree::Tree tree;
    /// The last transaction applied to `tree`, a placeholder for it (see tree::placeholderTxn()), or null if there is
    /// none.
    tree::TxnPtr lastTxn;
    Zxid zxid() const { return lastTxn ? lastTxn->zxid : Zxid{}; }
};
using SnapshotPtr = std::shared_ptr<const Snapshot>;

/// FOLLOWERINFO, or OBSERVERINFO if the learner is an observer.
struct LearnerInfo {
    Epoch acceptedEpoch;
    bool isObserver = false;
    std::uint64_t configVersion = 0;      ///< version of the learner's active configuration; 0 without reconfiguration
    std::optional<Epoch> currentEpoch{};  ///< nullopt for Apache ZooKeeper learners, which do not send it
    /// The learner's ensemble ID. It cannot change before the learner promises the leader's epoch, so it is also the ID
    /// reported with that promise.
    std::optional<EnsembleId> ensembleId{};  ///< nullopt if the learner does not take part in ID agreement
};
struct LeaderInfo {
    Epoch newEpoch;
};
struct AckEpoch {
    Zxid lastZxid;
    /// The learner's currentEpoch, or nullopt (-1 on the wire) if the learner had already accepted the leader's epoch
    /// or a later one. With nullopt, the packet does not count toward the quorum.
    std::optional<Epoch> currentEpoch;
};
struct Diff {
    Zxid zxid;  ///< last committed zxid, which the learner reaches by applying the DIFF
    EnsembleId ensembleId{};
};
struct Trunc {
    Zxid zxid;
    EnsembleId ensembleId{};
};
/// Announces a snapshot. The learner installs it once all of its SnapData packets have arrived.
struct Snap {
    SnapshotPtr snapshot;
    std::uint32_t pieceCount = 1;  ///< number of SnapData packets; at least 1
    EnsembleId ensembleId{};
};
struct SnapData {
    Zxid zxid;
    std::uint32_t pieceNumber = 0;  ///< 1-based number of this piece
};
struct NewLeader {
    Epoch epoch;
    /// Configuration that is active from UPTODATE onward; may be null if reconfiguration is disabled.
    EnsemblePtr ensemble{};
};
struct Ack {
    Zxid zxid;  ///< zxid of the acknowledged proposal; (epoch, 0) for NEWLEADER and UPTODATE
};
struct UpToDate {
    bool isEnsembleIdAgreed = false;  ///< a quorum has persisted the ensemble ID that was sent with DIFF, TRUNC or SNAP
};
struct Proposal {
    tree::TxnPtr txn;
};
struct Commit {
    Zxid zxid;
    NodeId designatedLeader{};  ///< set only for a reconfiguration (COMMITANDACTIVATE)
};
struct Inform {
    tree::TxnPtr txn;
    NodeId designatedLeader{};  ///< set only for a reconfiguration (INFORMANDACTIVATE)
};

using protocols::ForwardedOp;
using protocols::Request;
using protocols::SessionTouch;
using protocols::SyncRequest;
struct Ping {
    Zxid zxid;
    std::vector<SessionTouch> touchedSessions;  ///< sessions active since the last PING; from learners only
};
struct Revalidate {
    SessionId session;
    std::int32_t timeoutMs = 0;
    std::optional<bool> isSessionValid;  ///< set in the leader's response; nullopt in the learner's request
};
/// The leader's response to a SyncRequest. It carries no ID, so the learner matches responses to requests in order.
struct Sync {};

struct QuorumPacket : std::variant<LearnerInfo, LeaderInfo, AckEpoch, Diff, Trunc, Snap, SnapData, NewLeader, Ack,
                                   UpToDate, Proposal, Commit, Inform, Request, Ping, Revalidate, Sync> {
    using variant::variant;
    QS_DECLARE_SPECIAL_MEMBERS(QuorumPacket);
};
using PeerMessage = std::variant<Notification, QuorumPacket>;

trace::MessageKind kindOf(const PeerMessage& message);
/// Returns the MessageSent event for `message`. The driver adds the receiver, connection and time.
trace::EmittedEvent describe(const PeerMessage& message);
/// Returns true if the packet carries, acknowledges or commits a createSession request or transaction. `known` holds
/// the sender's transactions. The result only labels the packet as background traffic, and does not affect the
/// protocol.
bool opensSession(const QuorumPacket& packet, const trace::Interner& known);

/// Appends the contents of `message` for state comparison. The model checker runs bare ZAB peers without replicas,
/// reconfiguration or ensemble IDs, so most fields used only by those features are omitted.
void appendState(const PeerMessage& message, StateEncoding& out);
/// Appends the zxid and a hash of the transaction's content.
void appendState(const tree::TxnPtr& txn, StateEncoding& out);
void appendState(const Vote& vote, StateEncoding& out);
void appendState(const Notification& n, StateEncoding& out);
/// Appends the tree's digest, last zxid and session count. The rest of the tree is determined by the applied
/// transactions.
void appendState(const tree::Tree& tree, StateEncoding& out);

}  // namespace qs::zab
