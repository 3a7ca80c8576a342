#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::invariants {

namespace {

using trace::MessageKind;
using trace::RejectReason;
using trace::Role;

/// One end of a quorum connection. The packet types sent and received so far determine which may arrive next. Source:
/// zookeeper-protocol.md 3.2 to 3.5.
class ConnectionEnd {
public:
    void add(MessageKind kind, Zxid zxid) { m_seen |= isNewLeaderAck(kind, zxid) ? NewLeaderAck : bit(kind); }
    void markAsLearner() { m_learner = true; }

    /// Returns true if the protocol allows this packet to arrive now.
    bool expects(MessageKind kind, Zxid zxid) const {
        switch (kind) {
            case MessageKind::FollowerInfo:
            case MessageKind::ObserverInfo:
                return !m_learner && !sawLearnerInfo();
            case MessageKind::LeaderInfo:
                return m_learner && sawLearnerInfo() && !saw(MessageKind::LeaderInfo);
            case MessageKind::AckEpoch:
                return !m_learner && saw(MessageKind::LeaderInfo) && !saw(MessageKind::AckEpoch);
            case MessageKind::Diff:
            case MessageKind::Trunc:
            case MessageKind::Snap:
                return m_learner && saw(MessageKind::AckEpoch) && !syncStarted();
            case MessageKind::SnapData:
                return m_learner && saw(MessageKind::Snap) && !saw(MessageKind::NewLeader);
            case MessageKind::NewLeader:
                return m_learner && syncStarted() && !saw(MessageKind::NewLeader);
            case MessageKind::Ack:
                if (m_learner) return false;
                if (!isNewLeaderAck(kind, zxid)) return (m_seen & NewLeaderAck) != 0;
                // The learner sends two ACKs with this zxid, one for NEWLEADER and one for UPTODATE.
                return (m_seen & NewLeaderAck) == 0 ? saw(MessageKind::NewLeader) : saw(MessageKind::UpToDate);
            case MessageKind::UpToDate:
                return m_learner && (m_seen & NewLeaderAck) != 0 && !saw(MessageKind::UpToDate);
            case MessageKind::Proposal:
            case MessageKind::Commit:
            case MessageKind::Inform:
                return m_learner && syncStarted();
            case MessageKind::Request:
                return !m_learner && saw(MessageKind::UpToDate);
            case MessageKind::Sync:
                return m_learner && saw(MessageKind::UpToDate);
            case MessageKind::Ping:
            case MessageKind::Revalidate:
                return saw(MessageKind::UpToDate);
            default:  // Votes and the messages of other protocols are never sent on quorum connections.
                return false;
        }
    }

private:
    static constexpr std::uint64_t NewLeaderAck = 1ULL << 63;
    static std::uint64_t bit(MessageKind kind) { return 1ULL << static_cast<unsigned>(kind); }
    static bool isNewLeaderAck(MessageKind kind, Zxid zxid) { return kind == MessageKind::Ack && zxid.counter() == 0; }
    bool saw(MessageKind kind) const { return (m_seen & bit(kind)) != 0; }
    bool sawLearnerInfo() const { return saw(MessageKind::FollowerInfo) || saw(MessageKind::ObserverInfo); }
    bool syncStarted() const { return saw(MessageKind::Diff) || saw(MessageKind::Trunc) || saw(MessageKind::Snap); }

    std::uint64_t m_seen = 0;
    bool m_learner = false;
};

/// On a quorum connection, every packet must be legal and the receiver must accept it. Two content-dependent rejections
/// are allowed: a LEADERINFO with an epoch below acceptedEpoch, and a TRUNC that contradicts the receiver's log. On the
/// election channel, a LOOKING node must reject a vote whose sender or candidate is not a voter. A node that has a
/// leader must reply to votes from LOOKING nodes and reject all others.
class MessageLegality : public Checker {
public:
    explicit MessageLegality(const Membership& membership)
        : Checker("Z-21", "Message legality",
                  "Every message is valid in its receiver's current state, and no message is silently ignored."),
          m_membership(membership),
          m_nodes(static_cast<std::size_t>(NodeId::Max) + 1) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        const bool isMembershipEvent = m_membership.apply(r);
        if (!r.node) return;
        Node& node = m_nodes[r.node.value];
        if (node.handling != 0 && r.cause != node.handling) checkHandled(r, node);
        if (isMembershipEvent) {
            // A LOOKING node adopts a newer configuration from a notification before it examines the vote.
            if (node.handling != 0 && node.kind == MessageKind::Notification && node.role == Role::Looking)
                node.expected = outcomeOfVote(r.node);
        } else if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            onSent(r, *sent);
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            onReceived(r, *received);
        } else if (const auto* refused = trace::as<trace::PacketRejected>(r)) {
            if (r.cause == node.handling) node.refusal = refused->reason;
        } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
            onDropped(*dropped);
        } else if (const auto* repeated = trace::as<trace::MessageDuplicated>(r)) {
            onRepeated(*repeated);
        } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
            node.role = role->role;
        } else if (const auto* closed = trace::as<trace::ConnectionClosed>(r)) {
            m_ends.erase({closed->connection, r.node});
        } else if (trace::as<trace::NodeKilled>(r)) {
            node = {};
        }
    }

private:
    enum class Outcome {
        Handled,
        Refused,
        Illegal,  ///< a correct node never sends this packet, so it is a violation even if rejected
        Replied,
        Unchecked,
    };
    struct Sent {
        std::uint32_t connection = 0;
        Zxid zxid;
        Role role = Role::Down;
        NodeId voteFor;
    };
    struct Node {
        Role role = Role::Looking;
        std::uint64_t handling = 0;  ///< sequence number of the MessageReceived record being handled, or 0
        NodeId from;
        MessageKind kind{};
        Sent message;
        Outcome expected = Outcome::Handled;
        std::optional<RejectReason> refusal;
        bool replied = false;
    };

    void onSent(const trace::Record& r, const trace::MessageSent& e) {
        const trace::SentVote vote = e.vote() ? *e.vote() : trace::SentVote{};
        m_sent.emplace(r.seq, Sent{e.connection, e.zxid(), vote.senderRole, vote.voteFor});
        Node& node = m_nodes[r.node.value];
        if (e.channel == trace::Channel::Election) {
            node.replied = node.replied || (r.cause == node.handling && e.to == node.from);
            return;
        }
        ConnectionEnd& end = m_ends[{e.connection, r.node}];
        if (e.kind == MessageKind::FollowerInfo || e.kind == MessageKind::ObserverInfo) end.markAsLearner();
        end.add(e.kind, e.zxid());
    }

    void onReceived(const trace::Record& r, const trace::MessageReceived& e) {
        const auto sent = m_sent.find(e.sent);
        // The Z-22 checker reports messages that were never sent or arrive twice.
        if (sent == m_sent.end()) return;
        Node& node = m_nodes[r.node.value];
        node.handling = r.seq;
        node.from = e.from;
        node.kind = e.kind;
        node.message = sent->second;
        node.refusal.reset();
        node.replied = false;
        node.expected =
            e.channel == trace::Channel::Election ? outcomeOfVote(r.node) : outcomeOf(r.node, e, sent->second);
        m_sent.erase(sent);
    }

    /// A sender that votes only in the proposed configuration may still be an observer, or may have no candidate.
    Outcome outcomeOfVote(NodeId receiver) const {
        const Node& node = m_nodes[receiver.value];
        const Sent& vote = node.message;
        if (node.role != Role::Looking) return vote.role == Role::Looking ? Outcome::Replied : Outcome::Refused;
        const trace::ServerConfiguration& configuration = m_membership.configurationOf(receiver);
        const NodeSet voters = configuration.voters();
        const bool isJoining = !configuration.active.voters.contains(node.from);
        const bool isVote = vote.voteFor ? voters.contains(vote.voteFor) && (vote.role != Role::Observing || isJoining)
                                         : isJoining && vote.role == Role::Looking;
        return voters.contains(node.from) && isVote ? Outcome::Handled : Outcome::Refused;
    }

    Outcome outcomeOf(NodeId node, const trace::MessageReceived& e, const Sent& sent) {
        if (m_lossy.contains(sent.connection)) return Outcome::Unchecked;
        ConnectionEnd& end = m_ends[{sent.connection, node}];
        const bool isExpected = end.expects(e.kind, sent.zxid);
        end.add(e.kind, sent.zxid);
        return isExpected ? Outcome::Handled : Outcome::Illegal;
    }

    /// Stops checking a connection that lost a message while open, which is outside the fault model.
    void onDropped(const trace::MessageDropped& e) {
        const auto sent = m_sent.find(e.sent);
        if (sent == m_sent.end()) return;
        if (e.reason == trace::DropReason::DroppedByCommand && sent->second.connection != 0)
            m_lossy.insert(sent->second.connection);
        m_sent.erase(sent);
    }

    /// Stops checking a connection that duplicated a message, because duplication is outside the fault model.
    void onRepeated(const trace::MessageDuplicated& e) {
        auto* copy = findValue(m_sent, e.copy);
        if (copy && copy->connection != 0) m_lossy.insert(copy->connection);
    }

    /// Returns true if an expected message of this kind can still be rejected for its contents: a TRUNC below the
    /// receiver's snapshot, or a message with a foreign ensemble ID (zab/ensemble_id.h).
    static bool mayBeInvalid(MessageKind kind) {
        constexpr std::array Kinds{MessageKind::Trunc,        MessageKind::Diff,         MessageKind::Snap,
                                   MessageKind::Notification, MessageKind::FollowerInfo, MessageKind::ObserverInfo};
        return std::ranges::contains(Kinds, kind);
    }

    /// Checks the message that the node has finished handling.
    void checkHandled(const trace::Record& r, Node& node) {
        node.handling = 0;
        recordEvaluation(node.expected != Outcome::Unchecked);
        const bool byContents = node.refusal == RejectReason::LowEpoch ||
                                (node.refusal == RejectReason::Inconsistent && mayBeInvalid(node.kind));
        switch (node.expected) {
            case Outcome::Handled:
                if (node.refusal && !byContents)
                    reportViolation(r, makeText<Phrase::RejectedValidMessage>(r.node, node.kind, node.from,
                                                                              Text(phraseOf(*node.refusal), {})));
                break;
            case Outcome::Refused:
                if (!node.refusal)
                    reportViolation(r, makeText<Phrase::AcceptedUnexpectedMessage>(r.node, node.kind, node.from));
                break;
            case Outcome::Illegal:
                reportViolation(r, node.refusal
                                       ? makeText<Phrase::ReceivedUnexpectedMessage>(r.node, node.kind, node.from)
                                       : makeText<Phrase::AcceptedUnexpectedMessage>(r.node, node.kind, node.from));
                break;
            case Outcome::Replied:
                if (!node.replied)
                    reportViolation(r, makeText<Phrase::NoReplyToLookingPeer>(r.node, node.kind, node.from));
                break;
            case Outcome::Unchecked:
                break;
        }
    }

    trace::MembershipTracker m_membership;
    std::vector<Node> m_nodes;  ///< state of the nodes, indexed by NodeId::value
    std::map<std::uint64_t, Sent> m_sent;
    std::map<std::pair<std::uint32_t, NodeId>, ConnectionEnd> m_ends;
    std::set<std::uint32_t> m_lossy;  ///< connections that lost or duplicated a message
};

}  // namespace

std::unique_ptr<Checker> makeMessageLegalityChecker(const Membership& membership) {
    return makeChecker<MessageLegality>(membership);
}

}  // namespace qs::invariants
