// Messages between replicas: the election notification and the quorum packets, as values. engine/server/wire turns them
// into bytes.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/state_encoding.h"
#include "engine/protocols/zab/ensemble.h"
#include "engine/protocols/zab/ensemble_id.h"
#include "engine/trace/record/emitted_event.h"
#include "engine/trace/record/tables.h"
#include "engine/zookeeper/tree/request.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::zab {

/// A vote for `leader`. `zxid` and `peerEpoch` are the last logged zxid and the currentEpoch of that candidate during
/// the election. The vote of a replica that serves has the established epoch as `peerEpoch`.
struct Vote {
    NodeId leader;  ///< no node: the sender is no voter and only asks for votes
    Zxid zxid;
    Epoch peerEpoch;
    bool operator==(const Vote&) const = default;
};

struct Notification {
    trace::Role state = trace::Role::Looking;
    Vote vote;
    std::uint32_t round = 0;     ///< electionEpoch: counts elections, not ZAB epochs
    EnsemblePtr ensemble{};      ///< configuration in force at the sender; may be null if reconfiguration is disabled
    std::uint64_t agreedId = 0;  ///< EnsembleId::agreedValue() of the sender
};

/// A state machine image: everything up to and including `last`.
struct Snapshot {
    tree::Tree tree;
    tree::TxnPtr last;  ///< the last transaction applied to `tree`, or a stand-in for it (tree/stand_in.h); null: none
    Zxid zxid() const { return last ? last->zxid : Zxid{}; }
};
using SnapshotPtr = std::shared_ptr<const Snapshot>;

/// FOLLOWERINFO, or OBSERVERINFO when `observer`.
struct LearnerInfo {
    Epoch acceptedEpoch;
    bool observer = false;
    std::uint64_t configVersion = 0;  ///< version of the learner's configuration in force; 0 without reconfiguration
    std::optional<Epoch> currentEpoch{};  ///< nullopt: unknown, because Apache's learners do not tell
    /// The learner cannot change its id before it promises the leader's epoch, so the id holds for that promise, too.
    std::optional<EnsembleId> id{};  ///< nullopt: the learner takes no part in agreeing on an id
};
struct LeaderInfo {
    Epoch newEpoch;
};
struct AckEpoch {
    Zxid lastZxid;
    /// nullopt (-1 on the wire) if the learner had already accepted this epoch or a later one. The packet then does not
    /// count toward the quorum.
    std::optional<Epoch> currentEpoch;
};
struct Diff {
    Zxid zxid;  ///< last committed zxid that the replay will reach
    EnsembleId id{};
};
struct Trunc {
    Zxid zxid;
    EnsembleId id{};
};
/// Announces a snapshot. The learner installs it when all `pieces` SnapData packets have arrived.
struct Snap {
    SnapshotPtr snapshot;
    std::uint32_t pieces = 1;  ///< number of SnapData packets; at least 1
    EnsembleId id{};
};
struct SnapData {
    Zxid zxid;
    std::uint32_t piece = 0;  ///< number of the piece, from 1 to Snap::pieces
};
struct NewLeader {
    Epoch epoch;
    EnsemblePtr ensemble{};  ///< configuration in force from UPTODATE on; may be null if reconfiguration is disabled
};
struct Ack {
    Zxid zxid;  ///< zxid of the acknowledged proposal; (epoch, 0) for NEWLEADER and UPTODATE
};
struct UpToDate {
    bool isAgreed = false;  ///< the id that came with DIFF, TRUNC or SNAP is agreed
};
struct Proposal {
    tree::TxnPtr txn;
};
struct Commit {
    Zxid zxid;
    NodeId designatedLeader{};  ///< leader named by a reconfiguration (COMMITANDACTIVATE); else no node
};
struct Inform {
    tree::TxnPtr txn;
    NodeId designatedLeader{};  ///< leader named by a reconfiguration (INFORMANDACTIVATE); else no node
};

/// The client operation `sync`. A learner forwards it as a REQUEST, but it creates no transaction.
struct SyncRequest {};
using ForwardedOp = std::variant<tree::WriteRequest, SyncRequest>;
struct Request {
    SessionId session;
    std::int32_t cxid = 0;
    ForwardedOp op;
    tree::Identities identities;  ///< identities authenticated on the client's connection
};

struct SessionTouch {
    SessionId session;
    std::int32_t timeoutMs = 0;
};
struct Ping {
    Zxid zxid;
    std::vector<SessionTouch> touches;  ///< sessions active since the last PING; from learners only
};
struct Revalidate {
    SessionId session;
    std::int32_t timeoutMs = 0;
    std::optional<bool> valid;  ///< whether the session is alive; nullopt in the learner's question
};
/// The leader's answer to a SyncRequest. Answers carry no id: a learner matches them with its requests in order.
struct Sync {};

using QuorumPacket = std::variant<LearnerInfo, LeaderInfo, AckEpoch, Diff, Trunc, Snap, SnapData, NewLeader, Ack,
                                  UpToDate, Proposal, Commit, Inform, Request, Ping, Revalidate, Sync>;
using PeerMessage = std::variant<Notification, QuorumPacket>;

trace::MessageKind kindOf(const PeerMessage& message);
/// The MessageSent event of `message`, without receiver, connection and time, which the driver adds.
trace::EmittedEvent describe(const PeerMessage& message);
/// Whether the packet carries a request or a transaction that opens a session, or acknowledges or commits one. `known`:
/// tables that hold the transactions of the packet's sender.
bool opensSession(const QuorumPacket& packet, const trace::Interner& known);

/// Appends the content of `message`, for tools that compare states. Those tools run ZAB peers without replicas around
/// them, without reconfiguration and without ids of ensembles, so most fields that serve only these are left out.
void appendState(const PeerMessage& message, StateEncoding& out);
/// Appends the zxid and a hash of the transaction's content.
void appendState(const tree::TxnPtr& txn, StateEncoding& out);
void appendState(const Vote& vote, StateEncoding& out);
void appendState(const Notification& n, StateEncoding& out);
/// Appends digest, last zxid and number of sessions. The rest of the tree follows from the transactions that were
/// applied to it.
void appendState(const tree::Tree& tree, StateEncoding& out);

}  // namespace qs::zab
