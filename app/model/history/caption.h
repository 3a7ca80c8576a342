// A caption describes a notable event in a run as structured data, which captionText() formats for display. Each
// caption is derived from one record and the cluster state before that record.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "app/model/state/client_index.h"
#include "app/model/state/cluster_state.h"
#include "app/model/state/undecided_proposals.h"
#include "app/model/store/record_store.h"

namespace qs::app {

enum class CaptionKind : std::uint8_t {
    ElectionStarted,  ///< `nodes` entered LOOKING.
    VotesChanged,     ///< `nodes` now vote for `otherNode`.
    LeaderElected,    ///< `node` won the election with the votes of `nodes`.
    EpochEstablished,
    SyncChosen,             ///< `node` synchronizes `nodes`.
    LearnersJoined,         ///< `nodes` started serving as learners of `otherNode`.
    FirstProposal,          ///< A proposal. CaptionLog keeps only the first after an idle period.
    ProposalWithoutQuorum,  ///< A proposal from a leader that cannot reach a quorum.
    Committed,
    SessionClosed,  ///< The leader closed a session and deleted its ephemeral znodes.
    SessionExpired,
    SessionMoved,      ///< A session moved from `otherNode` to `node`, or resumed after losing responses.
    ReadServed,        ///< `node` responded to a read from a built-in client.
    RequestAbandoned,  ///< A built-in client abandoned a request to `node`.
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
    TimingFault,  ///< A timing fault affects a link or a node's speed, timers or clock.
    FaultCleared,
    DiskFault,    ///< A command injected a disk fault.
    DiskCrash,    ///< The process exited because of a disk error.
    DiskAltered,  ///< Durable data was lost, or was corrupted while the replica was down.
    ReadOnly,
    PaxosStep,    ///< A Paxos step, identified by the record's event.
    RecipeStep,   ///< A recipe step or a client fault, identified by the record's event.
    ClientAdded,  ///< A client started by the user connected to `node` and is still idle.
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
    /// For BallotPromised, the value that the acceptor has accepted. For ValueProposed and BallotAbandoned, the value
    /// that the proposer's client requested. For ValueChosen, a competing value that Caption::otherNode requested.
    trace::TextRef value;
    Ballot acceptedBallot;            ///< BallotPromised: the ballot in which `value` was accepted.
    trace::TextRef previouslyChosen;  ///< ValueChosen: a value chosen earlier, or 0.
    int acceptorsNeeded = 0;          ///< The number of additional acceptors needed for a quorum.
    int failedBallots = 0;            ///< BallotAbandoned: consecutive abandoned ballots, including this one.
    bool isAcceptedValueUnreadable =
        false;  ///< BallotPromised: the acceptor cannot read its vote, so the promise does not count.
    bool isReportedByQuorum = false;  ///< ValueProposed: a quorum of promises reported the same ballot
    bool hasLearned = false;  ///< ValueProposed, BallotAbandoned: the proposer had already learned the chosen value
    bool hasLostAcceptorState = false;  ///< An acceptor lost a promise or an accepted value from its disk.
};

struct Caption {
    CaptionKind kind{};
    trace::Record record;        ///< The last record covered. The caption describes the state right after it.
    std::uint64_t firstSeq = 0;  ///< Sequence number of the first record covered.
    VirtualTime firstAt;         ///< The time of record `firstSeq`.
    /// The last message that `record.node` sent in the same step as `record`, or `record` itself if it sent none.
    std::uint64_t lastSeq = 0;
    VirtualTime lastAt;   ///< The time of record `lastSeq`.
    int recordCount = 1;  ///< The number of records covered.
    NodeId node;
    NodeId otherNode;  ///< A candidate, a leader, or the last node of an expired session.
    NodeSet nodes;
    std::vector<Link> links;
    std::set<SessionId> sessions;  ///< SessionMoved, ClientReset, WatchFired: the affected sessions.
    /// ElectionStarted, Joined, Killed, Frozen, DiskCrash: the role of `node` before the record.
    trace::Role previousRole = trace::Role::Down;
    StepDownReason reason = StepDownReason::Unknown;
    bool isExpired = false;     ///< SessionExpired, SessionClosed: the leader expired the session.
    ExpiryCause expiryCause{};  ///< SessionExpired, SessionClosed: why the session expired.
    /// The number of uncommitted proposals on `node`. For EpochEstablished, the number of uncommitted proposals from
    /// earlier epochs that are in the history of `node`.
    int uncommittedCount = 0;
    int droppedCount =
        0;  ///< EpochEstablished: the number of uncommitted proposals missing from the history of `node`.
    int pendingWrites = 0;             ///< Writes pending at `node`. For SessionMoved, writes that got no response.
    trace::MessageKind messageKind{};  ///< MessageLost, MessageDuplicated: the message type.
    /// Whether `nodes` forms a quorum. For Committed, SessionClosed and EpochEstablished, `nodes` are the voters that
    /// acked. For LeaderElected, they are the voters for the leader. For LinksHealed, this field instead means that all
    /// links are healed.
    bool hasQuorum = false;
    bool isBuiltInWrite =
        false;  ///< FirstProposal, ProposalWithoutQuorum, Committed: a built-in client sent the write.
    PaxosStepInfo paxos = {};
    trace::TextRef text;  ///< ReadServed: the znode path. ClientAdded: the command that started the client.
    tree::Data data;      ///< ReadServed: the data that `node` returned.

    /// Returns the record's event, which must be of type E.
    template <class E>
    const E& event() const {
        return std::get<E>(record.event);
    }
};

struct CaptionContext {
    const ClusterState& stateBefore;  ///< The state before the record.
    const Membership& membership;
    const RecordStore& records;                    ///< All records up to the captioned one, and possibly later ones.
    const UndecidedProposals& undecidedProposals;  ///< The undecided proposals before the record.
    const ClientIndex& clients;                    ///< The sessions and pending requests before the record.
};

/// Returns the caption for a record, or nullopt if the record is not notable.
std::optional<Caption> captionOf(const trace::Record& r, const CaptionContext& context);
/// Returns why a replica entered LOOKING. `r` is the RoleChanged record, and `before` is the replica's state before it.
StepDownReason stepDownReason(const trace::Record& r, const NodeState& before, const RecordStore& records);

/// Returns the running voters that can communicate with `node` in both directions, including `node` itself.
NodeSet reachableVoters(NodeId node, const ClusterState& state, const std::set<Link>& cuts);

}  // namespace qs::app
