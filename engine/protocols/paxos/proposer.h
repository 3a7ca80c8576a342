// A proposer: gets a value chosen, ballot by ballot. Each ballot asks a quorum of acceptors for promises first, and
// then asks all acceptors to accept a value: the one that the promises prescribe, or else the proposer's own.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.2, phases 1 (a) and 2 (a); section 2.5 on the round on disk.
#pragma once

#include "engine/base/mutant.h"
#include "engine/protocols/paxos/chosen_announcer.h"

namespace qs::paxos {

class Proposer {
public:
    enum class Phase : std::uint8_t { Idle, Prepare, Accept, Backoff };

    explicit Proposer(const Durable& disk) : m_round(QS_MUTANT(BallotUsedTwice) ? 0 : disk.round) {}

    /// The value becomes the proposer's own. It is proposed in the first ballot whose promises leave the choice.
    void propose(Core& core, Value value, Effects& out);
    /// Begins a ballot to find out which value is chosen, unless one is under way that may tell.
    void onAsk(Core& core, Effects& out);
    void onPromise(Core& core, NodeId acceptor, const Promise& m, Effects& out);
    void onReject(Core& core, NodeId acceptor, const Reject& m, Effects& out);
    void onAccepted(Core& core, NodeId acceptor, const Accepted& m, Effects& out);
    /// The node has shown that it knows what is chosen.
    void onInformed(NodeId node, Effects& out);
    /// Ends the ballot and drops the proposer's own value. To be called when the learner of the same node learns what
    /// is chosen.
    void stop(Core& core, Effects& out);
    /// Repeats the messages of the ballot to the acceptors that have not answered. Without a ballot, tells the chosen
    /// value to the learners that have not answered.
    void onRetryTimer(Core& core, Effects& out);
    /// Begins the next ballot. To be called when the back-off is over.
    void startBallot(Core& core, Effects& out);

    Phase phase() const { return m_phase; }
    Ballot ballot() const { return m_ballot; }
    /// The acceptors that have answered in this phase.
    const NodeSet& responders() const { return m_responders; }
    /// Value of the ballot or, before it has one, the proposer's own. Empty: neither.
    Value intendedValue() const { return m_phase == Phase::Accept ? m_value : m_ownValue.value_or(Value()); }

    /// Appends the state to `out`, for tools that compare states. Leaves out responders(), and whom the proposer still
    /// has to tell what is chosen. Requires: all persists are durable.
    void appendState(StateEncoding& out) const;

private:
    void sendAcceptIfReady(Core& core, Effects& out);
    void send(Core& core, Effects& out);
    void becomeIdle(const Core& core, Effects& out);

    Phase m_phase = Phase::Idle;
    std::uint32_t m_round;      ///< last round of this proposer. Invariant: on disk before its PREPARE leaves
    std::uint64_t m_saved = 0;  ///< persist of m_round
    Ballot m_ballot;            ///< the last ballot
    /// Value that a client handed over. The proposer drops it when it learns what is chosen. One that comes later gets
    /// a single ballot.
    std::optional<Value> m_ownValue;
    bool m_hasLearned = false;  ///< the proposer has learned what is chosen
    /// The proposal with the highest ballot among those that the promises of this ballot report.
    std::optional<Proposal> m_highest;
    NodeId m_reporter;     ///< acceptor that reported m_highest; no node: none did
    Value m_value;         ///< phase Accept: value of this ballot
    NodeSet m_responders;  ///< acceptors that have answered in this phase
    ChosenAnnouncer m_announcer{TimerKind::Retransmit};
};

}  // namespace qs::paxos
