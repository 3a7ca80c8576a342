// Everything that the views say about one protocol in its own terms. A view asks the presenter instead of testing for
// the protocol. There are no default implementations, so a new protocol cannot inherit the labels of another.
#pragma once

#include <QStringList>
#include <array>
#include <optional>

#include "app/model/store/txn_notation.h"
#include "app/model/text/caption_text.h"

namespace qs::model {

/// The data that a node's card shows.
struct NodeCardData {
    struct Field {
        QString label = {};
        QString value = {};

        /// Returns the label and the value, such as "zxid 1:5". Either may be empty.
        QString text() const { return (label + u' ' + value).trimmed(); }
        bool operator==(const Field&) const = default;
    };

    QString term;             ///< Such as "epoch 2". May be empty.
    QString subject;          ///< Precedes the value, such as "/hello =".
    QString value;            ///< The node's value of the displayed znode, or its Paxos value. Empty if there is none.
    QString placeholder;      ///< Replaces the subject and an empty value, such as "/hello not found".
    bool isValueNew = false;  ///< Whether the value has just changed.
    std::optional<int> paxosValueIndex;  ///< Selects the color and the marker of a Paxos value.
    Field position;                      ///< The end of the node's log.
    Field remark;                        ///< What else matters in this protocol, such as votedFor. May be empty.
    Field commitPoint;                   ///< Shown only in the details of a selected node, because the log has it.
    bool operator==(const NodeCardData&) const = default;
};

/// A node's part in an election.
struct Candidacy {
    std::array<NodeCardData::Field, 3> fields;  ///< What votes compare, in order of precedence.
    std::optional<std::size_t> decidingField;   ///< Set if the caption compares this node with another one.
    NodeId votesFor;
    std::uint32_t round = 0;
    bool operator==(const Candidacy&) const = default;
};

/// One voter in the quorum tally of a proposal.
struct TallyVoter {
    NodeId id;  ///< A null ID is a gap, which separates the voters of two candidates.
    bool isLogged = false;
    bool isAcknowledged = false;  ///< The leader knows that the voter has the proposal on disk.
    bool isUnreachable = false;   ///< The voter is down, or a link between the voter and the leader is cut.
    bool operator==(const TallyVoter&) const = default;
};

/// The quorum tally of a proposal.
struct ProposalItem {
    trace::TxnRef txn = {};  ///< 0 in a request log.
    NodeId leader;
    QString title;         ///< The zxid and state, such as "2:1 committed".
    QString ackCountText;  ///< The ACKs that the leader has received, such as "2 of 5 ACKs, 3 required".
    std::vector<TallyVoter> voters = {};
    bool isCommitted = false;
    bool operator==(const ProposalItem&) const = default;
};

/// The phases of the rows of a sequence diagram that the kind of a message does not determine. If a member is nullopt,
/// the row continues the phase of the previous row.
struct SequencePhases {
    std::optional<SequencePhase> roleChange = {};
    std::optional<SequencePhase> clientMessage = {};
    /// A message that forwards a request or announces a decision.
    std::optional<SequencePhase> decision;
};

/// All functions describe the displayed time of `index`.
class ProtocolPresenter {
public:
    virtual ~ProtocolPresenter() = default;

    /// Describes a node's role and its log for a tooltip, one line per entry. The caller describes a node that is down
    /// or frozen, so the role is omitted in that case.
    virtual QStringList describeNode(const NodeState& node, const TraceIndex& index) const = 0;
    /// Returns the fields of a node's card, and the node's value of the znode at `path`, which may be empty.
    virtual NodeCardData cardOf(const NodeState& node, const std::string& path, const TraceIndex& index) const = 0;
    /// Returns nullopt unless the node takes part in an election that compares candidates.
    virtual std::optional<Candidacy> candidacyOf(const NodeState&, const TraceIndex&) const { return std::nullopt; }
    /// Returns the tally to show for the partition side that consists of `nodes`, if any. Unless `subject` is 0,
    /// the tally is that of this transaction or slot, and there is none until it has been proposed.
    virtual std::optional<ProposalItem> tallyOf(NodeSet /*nodes*/, bool /*canCommit*/, Zxid /*subject*/,
                                                const TraceIndex&) const {
        return std::nullopt;
    }
    /// Whether an acknowledged write is missing from the history of the current leader. That can happen only after a
    /// fault outside the fault model. It is never reported for a slot or an index, which does not identify the write.
    virtual bool hasLostWrite(Zxid, const TraceIndex&) const { return false; }
    /// Whether the protocol relies on links that keep the order of messages.
    virtual bool hasOrderedLinks() const { return false; }
    virtual TxnNotation txnNotation() const = 0;

    /// Returns the text of a caption, or nullopt if the text that all protocols share applies.
    virtual std::optional<CaptionText> captionOf(const Caption&, const TraceIndex&) const { return std::nullopt; }
    /// Returns a one-sentence status of the ensemble, such as which nodes accept writes.
    virtual QString statusText(const TraceIndex& index) const = 0;
    /// Labels the span of the timeline in which `leader` has led the term with this number. `leader` may be null.
    virtual QString termLabel(NodeId leader, std::uint32_t term) const = 0;
    virtual SequencePhases sequencePhases() const = 0;
};

/// The messages and texts for faults that aim at the leader.
struct LeaderVocabulary {
    MessageKind proposal;  ///< Asks a follower to store a write.
    MessageKind ack;       ///< Tells the leader that a write is on disk.
    MessageKind vote;      ///< A node cannot become the leader unless it can send this message.
    QString crashAtAckAction;
    QString withholdVotesAction;
    QString divergingWriteToolTip;
    QString electedText;  ///< Says that node %1 is the leader, but accepts no writes yet.
};

/// The presenter of a protocol with ProtocolTraits::hasLeader.
class LeaderPresenter : public ProtocolPresenter {
public:
    virtual LeaderVocabulary vocabulary() const = 0;
    /// Says what may happen to the open proposals of a leader that has stopped leading.
    virtual QString uncommittedProposalsText(int count) const = 0;
    /// Returns how long a follower waits for a silent leader.
    virtual VirtualTime leaderTimeout(const TimeLimits& limits) const {
        return VirtualTime{limits.syncTimeout().us / 2};
    }
};

const ProtocolPresenter& presenterOf(Protocol protocol);
inline const ProtocolPresenter& presenterOf(const TraceIndex& index) {
    return presenterOf(index.settings().protocol);
}
/// Requires: ProtocolTraits::hasLeader.
const LeaderPresenter& leaderPresenterOf(Protocol protocol);

/// Returns the last transaction that a ZAB node knows to be committed, or knew when it stopped. A restarted node learns
/// that from its leader, and only then applies its log.
trace::TxnRef knownCommitPoint(const NodeState& node, const trace::Tables& tables);

/// Returns the paths of the znodes that were written most recently, in alphabetical order. For an AP store, returns the
/// first paths of each node.
std::set<std::string> recentlyWrittenPaths(const TraceIndex& index, std::size_t maxCount);

// --- For presenters ------------------------------------------------------------------------------------------------

const LeaderPresenter& zabPresenter();
const LeaderPresenter& multiPaxosPresenter();
const LeaderPresenter& raftPresenter();
const ProtocolPresenter& paxosPresenter();
const ProtocolPresenter& eventualPresenter();

/// How long a card highlights a value that has changed.
constexpr VirtualTime NewValueDuration = VirtualTime::ofMs(1500);
/// Stands for a field of a card that has no value.
inline const QString NoFieldValue(QChar(0x2013));

/// Returns a card that names the znode at `path`, which may be empty, and has no value for it yet.
NodeCardData cardAbout(const std::string& path);
/// Returns a card with the node's value of the znode at `path`. A node that is down has the last value that it knew to
/// be committed.
NodeCardData cardWithZnodeValue(const NodeState& node, const std::string& path, const TraceIndex& index);
/// Adds the size of a quorum to a count such as "2 of 5 votes", unless weights or groups decide.
QString withQuorumSize(const QString& count, const Membership& membership);
/// See TallyVoter::isUnreachable.
bool isUnreachable(NodeId voter, NodeId leader, const TraceIndex& index);

}  // namespace qs::model
