// A caption describes a notable event in a run as structured data, which captionText() formats for display. Each
// caption is derived from one record and the cluster state before that record.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "app/model/state/cluster_state.h"
#include "app/model/state/undecided_proposals.h"
#include "app/model/store/record_store.h"
#include "engine/analysis/client_index.h"

namespace qs::model {

enum class CaptionKind : std::uint8_t {
    ElectionStarted,  ///< `nodes` entered LOOKING.
    VotesChanged,     ///< `nodes` now vote for `otherNode`.
    LeaderElected,    ///< `node` won the election with the votes of `nodes`.
    LeaderFound,      ///< `node` left LOOKING to connect to `otherNode`.
    EpochEstablished,
    SyncChosen,      ///< `node` synchronizes `nodes`.
    LearnersJoined,  ///< `nodes` started serving as learners of `otherNode`.
    FirstProposal,   ///< The leader made a proposal. CaptionLog keeps only the first proposal after an idle period.
    ProposalWithoutQuorum,  ///< A proposal from a leader that cannot reach a quorum.
    Committed,
    SessionClosed,  ///< The leader closed a session and deleted its ephemeral znodes.
    SessionExpired,
    SessionMoved,       ///< A session moved from `otherNode` to `node`, or resumed after losing responses.
    ReadServed,         ///< `node` responded to a read from a built-in client.
    WriteAcknowledged,  ///< `node`, a server of an AP store, acknowledged a write from a built-in client.
    WriteLost,          ///< `node`, a server of an AP store, discarded `lostWrite` for a concurrent write.
    RequestAbandoned,   ///< A built-in client abandoned a request to `node`.
    WatchFired,
    ResponsesLost,  ///< Client connections to `node` closed with writes still pending.
    Killed,
    Restarted,
    Frozen,
    Thawed,
    LinksCut,
    LinksHealed,
    HoldStarted,  ///< Messages on `links` are held until released.
    HoldEnded,
    MessageLost,
    MessageDuplicated,
    FaultInjected,  ///< Any other fault of the table started. Its row has the text.
    FaultCleared,
    DiskCrash,    ///< The process exited because of a disk error.
    DiskAltered,  ///< Durable data was lost, or was corrupted while the replica was down.
    ReadOnly,
    TraceGap,     ///< A gap in the trace of `node` began or ended.
    PaxosStep,    ///< A step of the Paxos protocol. The event in Caption::record specifies which step.
    SlotStep,     ///< A step of Multi-Paxos or Raft. The event in Caption::record specifies which step.
    RecipeStep,   ///< A step of a ZooKeeper recipe, or a client fault. The event in Caption::record specifies which.
    ClientAdded,  ///< A client started by the user connected to `node` and is still idle.
    /// A server was added or deleted, or a leader proposed or activated a configuration. The event in Caption::record
    /// specifies which. For an activated configuration, `nodes` holds the servers that joined or left.
    MembershipStep,
    ClientReset,  ///< The user reset a client's connection to `node`.
};

/// Why a replica left its role and entered LOOKING, as far as the trace shows.
enum class StepDownReason : std::uint8_t {
    Unknown,
    LeaderTimeout,      ///< A learner received nothing from its leader within syncLimit.
    ConnectionLost,     ///< The connection to the leader was closed.
    QuorumLost,         ///< The leader got no response from a quorum within syncLimit.
    NoFollowers,        ///< The prospective leader did not sync with a quorum within initLimit.
    SyncTimeout,        ///< A learner did not finish synchronizing within initLimit.
    ConnectionRefused,  ///< The prospective leader refused the connection.
    Reconfigured,       ///< A new configuration changed the leader or the role of the node.
    ZxidRollover,       ///< The leader ran out of zxids in its epoch.
};

/// Why the leader expired a session. In every case except Forced, the session timed out.
enum class ExpiryCause : std::uint8_t {
    ClientSilent,     ///< The client stopped sending, as far as the trace shows.
    NodeDown,         ///< The session's last node crashed.
    NodeFrozen,       ///< The session's last node is frozen.
    NodePartitioned,  ///< The session's last node is partitioned from the leader.
    Forced,           ///< A command forced the expiry.
};

using Link = std::pair<NodeId, NodeId>;  ///< Sender and receiver.

/// Details of a PaxosStep, captured at the time of the event.
struct PaxosStepInfo {
    /// A value whose meaning depends on the event. For BallotPromised, it is the value that the acceptor has accepted.
    /// For ValueProposed and BallotAbandoned, it is the value that the proposer's client requested. For ValueChosen, it
    /// is a competing value that Caption::otherNode requested.
    trace::TextRef value;
    Ballot acceptedBallot;  ///< For a BallotPromised event, the ballot in which the acceptor accepted `value`.
    /// For a ValueChosen event, the value that was chosen earlier, or 0 if there is none.
    trace::TextRef previouslyChosenValue;
    int acceptorsNeeded = 0;  ///< The number of additional acceptors needed for a quorum.
    /// For a BallotAbandoned event, the number of consecutive abandoned ballots, including this one.
    int abandonedBallotCount = 0;
    bool isAcceptedValueUnreadable =
        /// For a BallotPromised event, whether the acceptor's accepted value is unreadable. If so, its promise does not
        /// count toward a quorum.
        false;
    /// For a ValueProposed event, whether a quorum of promises reported the same accepted ballot.
    bool isReportedByQuorum = false;
    /// For ValueProposed and BallotAbandoned events, whether the proposer had already learned the chosen value.
    bool hasLearnedChosenValue = false;
    bool hasLostAcceptorState = false;  ///< An acceptor lost a promise or an accepted value from its disk.
};

struct Caption {
    CaptionKind kind{};
    /// The last trace record that the caption covers. The caption describes the state just after this record.
    trace::Record record;
    std::uint64_t firstSeq = 0;   ///< Sequence number of the first trace record that the caption covers.
    VirtualTime firstRecordTime;  ///< The time of record `firstSeq`.
    /// Sequence number of the last message that the node sent while handling the captioned event. It equals
    /// `record.seq` if the node sent no message.
    std::uint64_t lastSeq = 0;
    int recordCount = 1;  ///< The number of trace records that the caption covers.
    NodeId node;
    /// The second node involved in the event. Depending on `kind`, it is a candidate, a leader, or the node that last
    /// served a session.
    NodeId otherNode;
    NodeSet nodes;
    std::vector<Link> links;
    /// The affected sessions, for SessionMoved, ClientReset and WatchFired captions.
    std::set<SessionId> sessions;
    /// The role of `node` before the event. It is set for ElectionStarted, LearnersJoined, Killed, Frozen and DiskCrash
    /// captions.
    trace::Role previousRole = trace::Role::Down;
    StepDownReason reason = StepDownReason::Unknown;
    /// Whether the leader expired the session, for SessionExpired and SessionClosed captions.
    bool isSessionExpired = false;
    ExpiryCause expiryCause{};  ///< Why the session expired, for SessionExpired and SessionClosed captions.
    /// The number of uncommitted proposals on `node`. For EpochEstablished, the number of uncommitted proposals from
    /// earlier epochs that are in the history of `node`.
    int uncommittedProposalCount = 0;
    int droppedProposalCount =
        /// For an EpochEstablished caption, the number of uncommitted proposals that are missing from the new leader's
        /// history.
        0;
    /// The number of writes pending at `node`. For a SessionMoved caption, it is the number of writes that got no
    /// response.
    int pendingWriteCount = 0;
    /// The type of the affected message, for MessageLost and MessageDuplicated captions.
    trace::MessageKind messageKind{};
    /// Whether `nodes` forms a quorum. For Committed, SessionClosed and EpochEstablished captions, `nodes` holds the
    /// voters that sent an ACK. For LeaderElected, it holds the nodes that voted for the leader. LinksHealed captions
    /// reuse this field to indicate that all links are healed, and SessionExpired captions that the leader reaches a
    /// quorum.
    bool hasQuorum = false;
    bool isBuiltInWrite =
        /// Whether a built-in client sent the write, for FirstProposal, ProposalWithoutQuorum and Committed captions.
        false;
    PaxosStepInfo paxos = {};
    trace::TxnRef lostWrite;
    /// For VotesChanged, the new and the previous vote. For LeaderElected, the leader and the best of its voters.
    VoteComparison comparison;
    /// The znode path for a ReadServed or WriteAcknowledged caption, or the command that started the client for a
    /// ClientAdded caption.
    trace::TextRef text;
    tree::Data data;  ///< The data that `node` returned, for a ReadServed caption.

    /// Returns the record's event, which must be of type E.
    template <class E>
    const E& event() const {
        return std::get<E>(record.event);
    }
};

struct CaptionContext {
    const ClusterState& stateBefore;               ///< The cluster state before the captioned record.
    const RecordStore& records;                    ///< All records up to the captioned one, and possibly later ones.
    const UndecidedProposals& undecidedProposals;  ///< The undecided proposals before the record.
    const analysis::ClientIndex& clients;          ///< The sessions and pending requests before the record.
};

/// Returns the caption for a record, or nullopt if the record is not notable.
std::optional<Caption> captionOf(const trace::Record& r, const CaptionContext& context);

/// Returns the running voters that can communicate with `node` in both directions, including `node` itself.
NodeSet reachableVoters(NodeId node, const ClusterState& state);

}  // namespace qs::model
