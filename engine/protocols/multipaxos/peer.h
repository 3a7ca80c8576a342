// A Multi-Paxos peer: an acceptor and a learner, and a proposer while it runs a ballot. It also forwards the requests
// of its own clients, and decides whether they may be served. multipaxos/README.md explains the rules.
// A line with QS_MUTANT injects a deliberate bug, and can be skipped. IDs such as P-03 name the invariant in
// verification.md that fails without a rule.
#pragma once

#include "engine/protocols/multipaxos/election.h"
#include "engine/protocols/multipaxos/learner.h"
#include "engine/protocols/multipaxos/proposer.h"
#include "engine/protocols/request_log/client_gateway.h"

namespace qs::multipaxos {

class Peer {
public:
    Peer(const Config& config, const DurableState& durable);

    /// Called once when the process starts.
    void start(const Step& step);
    void step(const Input& input, const Step& step);
    /// Numbers a request and sends it to each leader until it has been executed. The requests of one peer take effect
    /// exactly once and in order, unless the peer crashes. Requires: the peer has started serving since it started.
    void submit(ClientRequest request, const Step& step);
    /// Proposes an ExpireSession or CleanUp. Does nothing unless this peer is an established leader.
    void propose(Entry::Command command, const Step& step);

    const Config& config() const { return m_config; }
    const ReplicatedState& state() const { return m_learner.state(); }
    /// The ID of the last submitted request.
    const RequestId& lastRequestId() const { return m_clients.lastRequestId(); }
    /// The ballot that this peer runs, follows or has promised. Unset while it has neither a leader nor a candidate.
    Ballot ballot() const { return m_ballot; }
    trace::Role role() const;
    trace::Phase phase() const;
    /// Returns the state to which the disk can be compacted once all earlier writes are durable.
    DurableState checkpoint() const;
    /// See Acceptor::chosenVotes().
    ChosenVotes chosenVotes() const { return m_acceptor.chosenVotes(); }
    /// On a leader, the replicas that have responded to a recent heartbeat on their current connection. This serves
    /// status reports, and does not decide whether the leader still has a quorum.
    const NodeSet& responsiveReplicas() const { return m_responsive; }

private:
    /// Whether this peer runs phase 1 of its own ballot.
    bool isCandidate() const { return m_proposer && m_proposer->phase() == trace::Phase::Prepare; }
    /// Whether this peer has completed phase 1 of its own ballot.
    bool isLeading() const { return m_proposer && m_proposer->phase() != trace::Phase::Prepare; }
    /// Whether this peer leads, and has executed its Leads entry.
    bool isEstablishedLeader() const { return m_proposer && m_proposer->phase() == trace::Phase::Accept; }
    /// Whether m_lastContact is recent. Without contact, a leader steps down, and any peer stops serving clients.
    bool hasContact(VirtualTime now) const { return m_lastContact && now - *m_lastContact < m_config.syncTimeout; }

    void afterStep(const Step& step);
    void traceRole(const Step& step);

    // Ballots.
    bool joinOrReject(NodeId from, Ballot ballot, const Step& step);
    void joinBallot(Ballot ballot, const Step& step);
    void leaveBallot(const Step& step);
    void setBallot(Ballot ballot, const Step& step);
    void sendPreVote(NodeId to, const Step& step) const;
    void sendPreVotes(const Step& step) const;
    void on(NodeId from, const PreVote& m, const Step& step);
    void on(NodeId from, const Reject& m, const Step& step);

    // Timers and connections.
    void restartElectionTimer(const Step& step);
    void onTimer(TimerKind timer, const Step& step);
    void onConnectionUp(NodeId peer, const Step& step);
    void onConnectionDown(NodeId peer);

    // Phase 1.
    void startBallot(const Step& step);
    void on(NodeId from, const Prepare& m, const Step& step);
    void on(NodeId from, const Promise& m, const Step& step);
    void on(NodeId from, const PromiseKeepAlive& m, const Step& step);
    void extendCatchUpTimeout(NodeId from, Slot firstOpen, const Step& step) const;
    void advanceAsCandidate(const Step& step);
    void becomeLeader(const Step& step);

    // Phase 2.
    void on(NodeId from, const Forward& m, const Step& step);
    void on(NodeId from, const Accept& m, const Step& step);
    void on(NodeId from, const Accepted& m, const Step& step);
    void advanceAsLeader(const Step& step);
    void on(NodeId from, const Chosen& m, const Step& step);

    // Heartbeats.
    void onLeaderMessage(const Step& step);
    void onFollowerMessage(NodeId from, const Step& step);
    void onHeartbeatTimer(const Step& step);
    Chosen progressFor(NodeId to, VirtualTime now) const;
    void sendHeartbeat(NodeId to, const Step& step) const;
    void sendHeartbeats(const Step& step) const;
    void on(NodeId from, const Heartbeat& m, const Step& step);
    void sendHeartbeatReply(const Step& step);
    void on(NodeId from, const HeartbeatReply& m, const Step& step);

    // Learning.
    void executeChosenVotes(const Step& step);
    void askForMissingEntries(const Step& step);
    void execute(const EntryPtr& entry, NodeSet acceptors, const Step& step);
    void on(NodeId from, const Ask& m, const Step& step);
    void on(NodeId from, const Entries& m, const Step& step);
    void on(NodeId from, const Snapshot& m, const Step& step);

    // Serving clients.
    void on(NodeId, const SessionReport&, const Step&) {}  ///< The replica tracks the sessions.
    void saveBootNumber(const Step& step);
    void forwardRequests(const Step& step);
    void updateServing(const Step& step);

    Config m_config;
    Acceptor m_acceptor;
    Learner m_learner;
    Election m_election;
    ClientGateway m_clients;
    std::optional<Proposer> m_proposer;    ///< Set while m_ballot is this peer's own.
    std::uint64_t m_durablePersistId = 0;  ///< The latest disk write that has completed.

    Ballot m_ballot;
    Ballot m_highestBallot;            ///< Messages with a lower ballot are rejected. At least the promised ballot.
    std::uint32_t m_highestRound = 0;  ///< The highest round in any pre-vote.
    bool m_hasLeader = false;          ///< Another peer is known to have completed phase 1 of m_ballot.
    Ballot m_reportedBallot;           ///< The last ballot whose candidate has been sent this peer's votes.
    VirtualTime m_electionTimerSetAt;
    NodeSet m_disconnected;  ///< The peers whose connection has closed and has not been restored.
    trace::RoleChanged m_tracedRole{};

    Chosen m_chosen;  ///< The progress that the latest leader has announced.
    HeartbeatReply m_lastReply;
    std::optional<VirtualTime> m_askedAt;  ///< When the unanswered ASK was sent, if any.

    // The replicas that have responded to this leader.
    std::map<NodeId, VirtualTime> m_echoes;  ///< See Chosen::echo.
    NodeSet m_responsive;                    ///< In the previous or the current heartbeat interval.
    NodeSet m_heardSinceHeartbeat;
    NodeSet m_heardSinceQuorum;  ///< Since m_lastContact.

    /// When this peer last knew that both it and a quorum could exchange messages with the leader.
    std::optional<VirtualTime> m_lastContact;
    std::uint64_t m_bootPersistId = 0;  ///< The disk write of the boot number.
    Ballot m_forwardedTo;               ///< The ballot whose leader accepts requests, or unset if there is none.
};

}  // namespace qs::multipaxos
