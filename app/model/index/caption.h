// A caption describes a notable event of a run as structured data. captionOf() derives it from one record and the state
// before that record, CaptionLog merges it with its neighbors, and captionText() formats it for display.
#pragma once

#include <optional>
#include <set>
#include <variant>
#include <vector>

#include "app/model/state/cluster_state.h"
#include "app/model/state/undecided_proposals.h"
#include "app/model/store/record_store.h"
#include "engine/analysis/client_directory.h"
#include "engine/base/overload.h"

namespace qs::model {

using Link = std::pair<NodeId, NodeId>;  ///< Sender and receiver.
using Links = std::vector<Link>;

/// The kinds of captions. Each kind has the details that its text needs in addition to Caption::record. "The node" is
/// the node of that record, and "the nodes" are Caption::nodes.
namespace caption {

// --- Elections. The text is in app/model/text/caption_election_text.cpp. -------------------------------------------

/// The nodes entered LOOKING.
struct ElectionStarted {
    trace::Role previousRole;
    NodeId previousLeader;
    /// What the node has noticed, such as Phrase::LeaderTimedOut, or None. CauseIndex knows the fault behind it.
    Phrase reason;
    int uncommittedProposalCount;
};
/// The nodes now vote for another candidate.
struct VotesChanged {
    NodeId candidate;
    VoteComparison comparison;  ///< The new vote and the one that it replaces.
};
struct LeaderElected {
    NodeSet voters;  ///< The voters that voted for the node, including the node itself.
    bool hasQuorum;
    VoteComparison comparison;  ///< The node and the best of its voters.
};
/// The node left LOOKING to connect to a leader.
struct LeaderFound {
    NodeId leader;
};
struct EpochEstablished {
    NodeSet ackedBy;
    bool hasQuorum;
    /// How many undecided proposals of earlier epochs are in the new leader's history, and how many are not.
    UndecidedProposals::OutcomeCounts earlierProposals;
};
/// The node started to synchronize learners.
struct SyncChosen {
    NodeSet learners;
};
/// The nodes started serving as followers or as observers.
struct LearnersJoined {
    NodeId leader;
    bool areObservers;
};

using Election = std::variant<ElectionStarted, VotesChanged, LeaderElected, LeaderFound, EpochEstablished, SyncChosen,
                              LearnersJoined>;

// --- Requests. The text is in app/model/text/caption_request_text.cpp. ---------------------------------------------

/// The leader made a proposal. Of those that can commit, CaptionLog keeps only the first after an idle period.
struct Proposed {
    NodeSet reachableVoters;
    bool reachesQuorum;
    bool isFromBuiltInClient;
};
struct Committed {
    NodeSet ackedBy;  ///< The voters whose ACKs committed the last write that the caption covers.
    bool hasQuorum;
    bool isFromBuiltInClient;
    int failedCount = 0;  ///< How many of the writes that the caption covers have failed.
};
/// The node responded to a read from a built-in client.
struct ReadServed {
    trace::TextRef path;
    tree::Data data;
};
/// A server of an AP store acknowledged a write from a built-in client.
struct WriteAcknowledged {
    trace::TextRef path;
};
/// A server of an AP store discarded a write in favor of a concurrent one.
struct WriteLost {
    trace::TxnRef write;
};
/// A built-in client abandoned a request to the node.
struct RequestAbandoned {
    NodeSet reachableVoters;  ///< The voters that the node could reach.
};
/// Client connections to the node closed while writes were pending.
struct ResponsesLost {
    int pendingWriteCount;
};

using Request =
    std::variant<Proposed, Committed, ReadServed, WriteAcknowledged, WriteLost, RequestAbandoned, ResponsesLost>;

// --- Sessions. The text is in app/model/text/caption_session_text.cpp. ---------------------------------------------

/// The details that both captions of an expiry share.
struct Expiry {
    SessionId session;  ///< The lowest ID, if a caption covers several sessions.
    bool isForced;      ///< A command has expired the session. Otherwise, CauseIndex knows why it timed out.
    NodeId server;      ///< The node that last served the session, or no node if that is unknown.
};

/// The leader proposed to close a session that has expired.
struct SessionExpired {
    Expiry expiry;
    bool reachesQuorum;
};
/// The leader committed the end of a session, which deletes its ephemeral znodes.
struct SessionClosed {
    std::optional<Expiry> expiry;  ///< Unset if the client closed the session.
};
/// Sessions moved to other nodes, or resumed on the same node after losing responses.
struct SessionMoved {
    std::set<SessionId> sessions;
    NodeId previousServer;  ///< The node that served the first of the sessions to move, or no node if that is unknown.
    int pendingWriteCount;  ///< The number of writes that got no response.
};
/// A client that the user started has connected to the node, and is still idle.
struct ClientAdded {
    std::string client;
};
/// The user reset a client's connection to the node.
struct ClientReset {
    SessionId session;
};
struct WatchFired {
    std::set<SessionId> sessions;
};

using Session = std::variant<SessionExpired, SessionClosed, SessionMoved, ClientAdded, ClientReset, WatchFired>;

// --- Faults and membership. The text is in app/model/text/caption_fault_text.cpp. ----------------------------------

struct Killed {
    bool wasLeader;
    int uncommittedProposalCount;
    int pendingWriteCount;  ///< The number of writes that got no response.
};
struct Restarted {};
struct Frozen {};
struct Thawed {};
struct LinksCut {
    Links links;
};
struct LinksHealed {
    Links links;
    bool areAllLinksHealed;
};
/// Messages are held until they are released.
struct HoldStarted {
    Links links;
};
struct HoldEnded {
    Links links;
};
/// A command dropped or duplicated messages.
struct MessageFault {
    Links links;
    trace::MessageKind messageKind;
    bool isDuplicate;
};
/// Any other fault of engine/base/faults.def started. Its row has the text.
struct FaultInjected {
    Links links;  ///< Empty if the fault affects a node.
};
struct FaultCleared {
    Links links;  ///< Empty if the fault affected a node.
};
/// The process exited because of a disk error.
struct DiskCrash {};
/// Durable data was lost, or was corrupted while the node was down.
struct DiskAltered {};
struct ReadOnly {};
/// A gap in the trace of the node began or ended.
struct TraceGap {};
/// A server was added or deleted, or a configuration was proposed or activated.
struct MembershipStep {
    NodeSet changedMembers;  ///< The servers that joined or left in this step. Only an activation has any.
};

using Fault =
    std::variant<Killed, Restarted, Frozen, Thawed, LinksCut, LinksHealed, HoldStarted, HoldEnded, MessageFault,
                 FaultInjected, FaultCleared, DiskCrash, DiskAltered, ReadOnly, TraceGap, MembershipStep>;

// --- Single-decree Paxos. The text is in app/model/text/caption_paxos_text.cpp. ------------------------------------

/// A client submitted a value while a ballot was in progress.
struct ValueSubmitted {};
struct BallotStarted {};
struct BallotPromised {
    /// The vote that a promise reports.
    struct Vote {
        trace::TextRef value;  ///< 0 if the acceptor has accepted nothing.
        Ballot ballot;
        bool isUnreadable;  ///< If so, the promise does not count toward a quorum.
        bool operator==(const Vote&) const = default;
    };

    Vote vote;
    int acceptorsNeeded;  ///< The number of promises that the ballot still lacks for a quorum.
};
struct ValueProposed {
    trace::TextRef requestedValue;  ///< The value that the proposer's client wants, or 0.
    bool isReportedByQuorum;        ///< Whether a quorum of promises reported the same vote.
    bool hasLearnedChosenValue;
};
struct BallotAbandoned {
    bool willRetry;
    int failedBallotCount;  ///< The number of ballots in a row that have failed, including this one.
};
struct ValueAccepted {
    int acceptorsNeeded;  ///< The number of votes that the ballot still lacks for a quorum.
};
/// The nodes rejected a value, because they have promised a higher ballot.
struct ValueRejected {};
struct ValueChosen {
    trace::TextRef previouslyChosenValue;  ///< 0 unless agreement is violated.
    NodeId rival;                          ///< A running proposer whose client wants another value, or no node.
    trace::TextRef rivalValue;
    bool hasLostAcceptorState;  ///< Whether any acceptor has lost a promise or a vote from its disk.
};
struct ValueLearned {};
/// The node cannot read its vote from its disk.
struct VoteUnreadable {};

using PaxosStep = std::variant<ValueSubmitted, BallotStarted, BallotPromised, ValueProposed, BallotAbandoned,
                               ValueAccepted, ValueRejected, ValueChosen, ValueLearned, VoteUnreadable>;

// --- Other steps. The event of the record specifies which step it is. ----------------------------------------------

/// A step of Multi-Paxos or Raft. The text is in slot_text.cpp and raft_presenter.cpp, in app/model/text.
struct SlotStep {
    bool wasInPreVote;  ///< Whether the node was in the pre-vote phase before the step.
};
/// A step of a ZooKeeper recipe, or a client fault. The text is in app/model/text/caption_recipe_text.cpp.
struct RecipeStep {};

/// Joins the alternatives of two variants.
template <class... A, class... B>
std::variant<A..., B...> operator+(std::variant<A...>, std::variant<B...>);

/// The details of any kind of caption.
using Details =
    decltype(Election() + Request() + Session() + Fault() + std::variant<PaxosStep, SlotStep, RecipeStep>());

}  // namespace caption

struct Caption {
    caption::Details details;
    /// The last record that the caption covers. The caption describes the state just after this record.
    trace::Record record;
    std::uint64_t firstSeq = record.seq;  ///< The sequence number of the first record that the caption covers.
    VirtualTime firstRecordTime = record.at;
    /// The sequence number of the last message that the node sent in the step of `record`, or else that of `record`.
    std::uint64_t lastSeq = record.seq;
    int recordCount = 1;  ///< The number of records that the caption covers.
    NodeSet nodes = {};   ///< The nodes of the records that the caption covers.

    template <class... Kinds>
    bool is() const {
        return isOneOf<Kinds...>(details);
    }
    /// Returns the details if the caption is of this kind, or null otherwise.
    template <class Kind>
    const Kind* as() const {
        return std::get_if<Kind>(&details);
    }
    /// Returns the record's event, which must be of type E.
    template <class E>
    const E& event() const {
        return std::get<E>(record.event);
    }
};

/// Returns null unless the caption is about an expiry, whether that is proposed or committed.
const caption::Expiry* expiryOf(const Caption& caption);
/// Returns the session that expired, moved, was reset or was notified, or else a null ID. Of several sessions, returns
/// the lowest ID.
SessionId sessionOf(const Caption& caption);

struct CaptionContext {
    const ClusterState& stateBefore;               ///< The cluster state before the captioned record.
    const RecordStore& records;                    ///< All records up to the captioned one, and possibly later ones.
    const UndecidedProposals& undecidedProposals;  ///< The undecided proposals before the record.
    const analysis::ClientDirectory& clients;      ///< The sessions and pending requests before the record.
};

/// Returns the caption for a record, or nullopt if the record is not notable.
std::optional<Caption> captionOf(const trace::Record& r, const CaptionContext& context);

/// Returns the running voters that can communicate with `node` in both directions, including `node` itself.
NodeSet reachableVoters(NodeId node, const ClusterState& state);

}  // namespace qs::model
