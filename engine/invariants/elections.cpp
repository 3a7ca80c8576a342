#include <map>
#include <set>
#include <utility>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/log_checker.h"
#include "engine/invariants/properties.h"
#include "engine/trace/record/active_faults.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::invariants {

namespace {

using trace::Phase;
using trace::Role;

class Elections : public LogChecker {
public:
    Elections(const Membership& membership, const TimeLimits& limits)
        : LogChecker(
              "Z-20", "Elections",
              "A node votes for itself with its persisted epoch and zxid, and leads only with a quorum of matching "
              "votes. Election rounds increase, and no node follows a non-leader for longer than initLimit.",
              trace::EventTypeSet::all()),
          m_membership(membership),
          m_limits(limits) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (m_membership.apply(r) || !r.node || m_disks->observe(r, tables)) return;
        Node& node = m_nodes[r.node];
        if (r.at > node.leaderDeadline) reportLeaderTimeout(r, node);
        if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            if (sent->vote()) m_inFlight.emplace(r.seq, toReceivedVote(*sent->vote()));
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            if (received->kind == trace::MessageKind::Notification) onVoteReceived(node, *received);
        } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
            m_inFlight.erase(dropped->sent);
        } else if (const auto* vote = trace::as<trace::VoteChanged>(r)) {
            onVote(r, node, *vote, tables);
        } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
            onRole(r, node, *role);
        } else if (isOneOf<trace::FaultChanged, trace::NodeKilled>(r.event)) {
            m_faults.apply(r, tables);
            if (trace::as<trace::NodeKilled>(r)) node = {};
            if (!isTimely(r.node)) node.leaderDeadline = VirtualTime::never();
        }
    }

private:
    struct ReceivedVote {
        NodeId voteFor;
        Epoch peerEpoch;
        std::uint32_t round = 0;
        Role state = Role::Looking;
    };
    struct Node {
        /// The latest vote received in this election from each LOOKING peer. A peer may also appear in `settled`.
        std::map<NodeId, ReceivedVote> looking;
        /// The latest vote received in this election from each peer that has a leader.
        std::map<NodeId, ReceivedVote> settled;
        std::set<std::uint32_t> joinable;        ///< election rounds of the votes from peers that already have a leader
        std::set<std::uint32_t> joinableBefore;  ///< the value that `joinable` had in the previous election
        ReceivedVote own;
        std::uint32_t round = 0;
        bool hasVoted = false;  ///< the node has voted in this election
        /// Deadline for the elected node to start leading, or never() if there is none.
        VirtualTime leaderDeadline = VirtualTime::never();
    };

    static ReceivedVote toReceivedVote(const trace::SentVote& v) { return {v.voteFor, v.epoch, v.round, v.senderRole}; }

    void onVoteReceived(Node& node, const trace::MessageReceived& e) {
        const auto sent = m_inFlight.find(e.sent);
        if (sent == m_inFlight.end()) return;
        const ReceivedVote incoming = sent->second;
        m_inFlight.erase(sent);
        if (incoming.state == Role::Looking) {
            const auto [it, isNew] = node.looking.try_emplace(e.from, incoming);
            if (!isNew && incoming.round >= it->second.round) it->second = incoming;
        } else {
            node.settled.insert_or_assign(e.from, incoming);
            node.joinable.insert(incoming.round);
        }
    }

    void onVote(const trace::Record& r, Node& node, const trace::VoteChanged& e, const trace::Tables& tables) {
        if (e.voteFor == r.node) onOwnVote(r, e, tables);
        const bool joined = !node.hasVoted && e.round > 0 && node.joinableBefore.contains(e.round - 1);
        const bool grows = node.hasVoted ? e.round >= node.round : e.round > node.round || joined;
        recordEvaluation(node.round > 0);
        if (!grows) {
            reportViolation(r, makeText<Phrase::RoundDecreased>(r.node, e.round, node.round));
        }
        node.round = e.round;
        node.hasVoted = true;
        node.own = {e.voteFor, e.peerEpoch, e.round, Role::Looking};
    }

    void onOwnVote(const trace::Record& r, const trace::VoteChanged& vote, const trace::Tables& tables) {
        const DurableLogs::Log& log = m_disks->logOf(r.node);
        const Zxid last = log.txns.empty() ? Zxid{} : tables.zxid(log.txns.back());
        recordEvaluation(log.currentEpoch > Epoch{});
        if (vote.peerEpoch == log.currentEpoch && vote.zxid == last) return;
        reportViolation(
            r, makeText<Phrase::VoteDiffersFromDisk>(r.node, vote.peerEpoch, vote.zxid, log.currentEpoch, last));
    }

    void onRole(const trace::Record& r, Node& node, const trace::RoleChanged& e) {
        const bool follows = e.role == Role::Following || e.role == Role::Observing;
        node.leaderDeadline = VirtualTime::never();
        if (e.role == Role::Looking) {
            node.looking.clear();
            node.settled.clear();
            node.joinableBefore = std::exchange(node.joinable, {});
            node.hasVoted = false;
        } else if (e.role == Role::Leading && e.phase == Phase::Discovery) {
            onWon(r, node);
        } else if (follows && e.phase == Phase::Discovery) {
            recordEvaluation(isTimely(r.node));
            if (isTimely(r.node)) node.leaderDeadline = r.at + m_limits.initTimeout();
        }
    }

    /// Checks that a new leader has a quorum of votes with the same epoch. Votes count whether the peer is LOOKING or
    /// already has a leader.
    void onWon(const trace::Record& r, const Node& node) {
        recordEvaluation(true);
        const Membership& membership = m_membership.configurationOf(r.node).active;
        NodeSet best;
        for (const Epoch epoch : epochsFor(r.node, node)) {
            NodeSet agree;
            if (node.own.voteFor == r.node && node.own.peerEpoch == epoch) agree.insert(r.node);
            for (const auto* votes : {&node.looking, &node.settled}) {
                for (const auto& [from, vote] : *votes)
                    if (vote.voteFor == r.node && vote.peerEpoch == epoch) agree.insert(from);
            }
            if (membership.isQuorum(agree)) return;
            if (agree.size() > best.size()) best = agree;
        }
        reportViolation(r, makeText<Phrase::LeaderWithoutVoteQuorum>(r.node, best.size(), membership.voters.size()));
    }
    static std::set<Epoch> epochsFor(NodeId leader, const Node& node) {
        std::set<Epoch> out;
        if (node.own.voteFor == leader) out.insert(node.own.peerEpoch);
        for (const auto* votes : {&node.looking, &node.settled}) {
            for (const auto& [from, vote] : *votes)
                if (vote.voteFor == leader) out.insert(vote.peerEpoch);
        }
        return out;
    }

    void reportLeaderTimeout(const trace::Record& r, Node& node) {
        node.leaderDeadline = VirtualTime::never();
        reportViolation(r, makeText<Phrase::WaitsForLeaderTooLong>(r.node, m_limits.initTimeout()));
    }

    /// Returns false if a fault exempts the node from initLimit.
    bool isTimely(NodeId node) const { return m_faults.impactOn(node) < FaultImpact::Mistimes; }

    trace::MembershipTracker m_membership;
    TimeLimits m_limits;
    std::map<NodeId, Node> m_nodes;
    trace::ActiveFaults m_faults;
    std::map<std::uint64_t, ReceivedVote> m_inFlight;  ///< keyed by the sequence number of the MessageSent record
};

}  // namespace

std::unique_ptr<Checker> makeElectionsChecker(const Membership& membership, const TimeLimits& limits) {
    return makeChecker<Elections>(membership, limits);
}

}  // namespace qs::invariants
