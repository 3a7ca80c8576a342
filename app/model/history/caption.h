// Captions: notable events of a run as facts, which caption_text.h puts into words. A caption is found from one record
// and the picture before it.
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
    ElectionStarted,  ///< `nodes` look for a leader; `was`: role of `node` before that
    VotesChanged,     ///< `nodes` now vote for `about`
    LeaderElected,    ///< `node` won; `nodes`: the voters whose votes for it have arrived
    EpochEstablished,
    SyncChosen,             ///< `node` synchronises `nodes`
    Joined,                 ///< `nodes` serve as learners of `about`
    FirstProposal,          ///< a proposal; CaptionLog keeps only the first one after a quiet time
    ProposalWithoutQuorum,  ///< a proposal of a leader that has links to no quorum
    Committed,
    SessionClosed,  ///< a leader committed the end of a session and of its ephemeral znodes
    SessionExpired,
    SessionMoved,      ///< `node` serves a session that `about` served before, or that has lost answers
    ReadServed,        ///< `node` answered a read by a client of this program
    RequestAbandoned,  ///< a client of this program gave up a request to `node`
    WatchFired,
    ResponsesLost,  ///< client connections to `node` end before their writes are answered
    Killed,
    Restarted,
    Frozen,
    Thawed,
    LinksCut,
    LinksHealed,
    Held,  ///< messages on `links` wait until they are released
    HoldEnded,
    MessageLost,
    MessageDuplicated,
    Slowed,  ///< a fault of a link, or of a node's speed, timers or clock
    FaultCleared,
    DiskFault,    ///< a command makes a disk misbehave
    DiskCrash,    ///< the process ended because of its disk
    DiskAltered,  ///< durable data were lost, or were damaged while the replica was dead
    ReadOnly,
    PaxosStep,    ///< a step of Paxos; the event says which
    RecipeStep,   ///< a step of a client that runs a recipe, or a fault of any client; the event says which
    ClientAdded,  ///< a client that the user has started came to `node`, and was asked nothing yet
    ClientReset,  ///< the user has broken the connection of a client to `node`
};

/// The reason for which a replica gave up its role to look for a leader, as far as the trace tells.
enum class StepDownReason : std::uint8_t {
    Unknown,
    LeaderTimeout,      ///< a learner heard nothing from its leader for syncLimit
    ConnectionLost,     ///< the connection to its leader broke
    QuorumLost,         ///< a leader heard from no quorum within syncLimit
    NoFollowers,        ///< an elected leader did not get a quorum of followers within initLimit
    SyncTimeout,        ///< a learner was not synchronised within initLimit
    ConnectionRefused,  ///< the elected leader accepts no connection
    ZxidRollover,       ///< the leader's epoch has no zxid left
};

/// The reason for which a leader ended a session as expired. Except for Ordered, it heard nothing from the session.
enum class ExpiryCause : std::uint8_t {
    Client,           ///< the client itself was silent, as far as the trace tells
    NodeDown,         ///< the node that served it last has crashed
    NodeFrozen,       ///< the node that served it last is frozen
    NodePartitioned,  ///< the leader and that node do not hear each other
    Forced,           ///< a command told the leader to end the session
};

using Link = std::pair<NodeId, NodeId>;  ///< sender, receiver

/// Facts of a PaxosStep, as they were at the event.
struct PaxosStepInfo {
    /// BallotPromised: value that the acceptor has accepted. ValueProposed, BallotAbandoned: value that the proposer's
    /// client wants. ValueChosen: another value, which Caption::about wants.
    trace::TextRef value;
    Ballot ballot;                    ///< BallotPromised: ballot in which the acceptor has accepted `value`
    trace::TextRef previouslyChosen;  ///< ValueChosen: a value that was chosen before; 0: none
    int acceptorsNeeded = 0;          ///< number of acceptors that must do the same before it is a quorum
    int failedBallots = 0;  ///< BallotAbandoned: number of ballots in a row that were abandoned, with this one
    bool isFaulty = false;  ///< BallotPromised: the acceptor cannot read its vote, so the promise does not count
    bool isReportedByQuorum = false;  ///< ValueProposed: a quorum of promises reported the same ballot
    bool hasLearned = false;    ///< ValueProposed, BallotAbandoned: the proposer had already learned the chosen value
    bool hasLostVotes = false;  ///< a disk has lost what an acceptor had promised or accepted
};

struct Caption {
    CaptionKind kind{};
    trace::Record record;     ///< newest record that the caption covers; the caption is true right after it
    std::uint64_t first = 0;  ///< seq of the first record that the caption covers
    VirtualTime firstAt;      ///< time of the record `first`
    /// The newest message that `record.node` sent in the step of `record`, or `record` itself if it sent none.
    std::uint64_t last = 0;
    VirtualTime lastAt;  ///< time of the record `last`
    int count = 1;       ///< number of records that the caption covers
    NodeId node;
    NodeId otherNode;  ///< the other node concerned: a candidate or leader, or the last node of an expired session
    NodeSet nodes;
    std::vector<Link> links;
    std::set<SessionId> clients;  ///< SessionMoved, ClientReset, WatchFired: the sessions concerned
    /// ElectionStarted, Joined, Killed, Frozen, DiskCrash: role of `node` before the record.
    trace::Role previousRole = trace::Role::Down;
    StepDownReason reason = StepDownReason::Unknown;
    bool expired = false;       ///< SessionExpired, SessionClosed: the leader ends the session, not the client
    ExpiryCause expiryCause{};  ///< SessionExpired, SessionClosed: the reason for which the leader ended it
    /// Number of uncommitted proposals of `node`. EpochEstablished: number of uncommitted proposals of older epochs
    /// that the history of `node` contains.
    int uncommitted = 0;
    int dropped = 0;        ///< EpochEstablished: number of uncommitted proposals that the history of `node` lacks
    int pendingWrites = 0;  ///< number of writes that `node` has not answered; SessionMoved: that nobody answered
    trace::MessageKind message{};  ///< MessageLost, MessageDuplicated: kind of the message
    /// Whether a set of voters is a quorum: the voters that acked (Committed, SessionClosed, EpochEstablished), or that
    /// voted for the leader (LeaderElected). For LinksHealed: whether no link is cut any more.
    bool quorum = false;
    bool isBuiltIn = false;  ///< FirstProposal, Stranded, Committed: a client of this program asked for the write
    PaxosStepInfo paxos = {};
    trace::TextRef text;  ///< Answered: path of the znode; ClientAdded: the command that started the client
    tree::Data data;      ///< Answered: the data that `node` gave

    /// The event of the record. Requires: the event is an E.
    template <class E>
    const E& event() const {
        return std::get<E>(record.event);
    }
};

struct CaptionContext {
    const ClusterState& before;  ///< the picture before the record
    const Membership& membership;
    const RecordStore& records;           ///< all records up to the one that gets the caption; may hold later ones
    const UndecidedProposals& undecided;  ///< the undecided proposals before the record
    const ClientIndex& clients;           ///< The sessions and pending requests before the record.
};

/// The caption for a record; none: the record is not notable.
std::optional<Caption> captionOf(const trace::Record& r, const CaptionContext& context);
/// The reason for which a replica looks for a leader again. `r`: the RoleChanged record by which it begins to look.
/// `before`: the replica before `r`.
StepDownReason stepDownReason(const trace::Record& r, const NodeState& before, const RecordStore& records);

/// The running voters whose links to and from `node` are not cut, and `node` itself if it is a running voter.
NodeSet reachableVoters(NodeId node, const ClusterState& state, const std::set<Link>& cuts);

}  // namespace qs::app
