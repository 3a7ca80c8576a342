// The Paxos proposer, which runs ballots until a value is chosen. Each ballot collects promises from a quorum of
// acceptors, then asks all acceptors to accept a value. The value comes from the highest-numbered proposal in the
// promises. If there is no such proposal, the proposer uses its own value.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.2, phases 1(a) and 2(a); section 2.5 for the persisted round.
#pragma once

#include "engine/protocols/paxos/chosen_announcer.h"

namespace qs::paxos {

class Proposer {
public:
    enum class Phase : std::uint8_t { Idle, Prepare, Accept, Backoff };

    explicit Proposer(const PaxosDurableState& disk);

    /// Sets the proposer's own value, and starts a ballot if the proposer is idle. The value is proposed in the first
    /// ballot whose promises report no accepted value.
    void propose(Core& core, Value value, Effects& out);
    /// Starts a ballot to discover the chosen value, unless a ballot in progress may reveal it.
    void onAsk(Core& core, Effects& out);
    void onPromise(Core& core, NodeId acceptor, const Promise& m, Effects& out);
    void onReject(Core& core, NodeId acceptor, const Reject& m, Effects& out);
    void onAccepted(Core& core, NodeId acceptor, const Accepted& m, Effects& out);
    /// Stops announcing the chosen value to `node`, which knows it.
    void onNodeLearnedValue(NodeId node, Effects& out);
    /// Ends the ballot and discards the proposer's own value. Call this when the local learner learns the chosen value.
    void stop(Core& core, Effects& out);
    /// Resends the ballot's messages to the acceptors that have not responded. If no ballot is active, announces the
    /// chosen value to the learners that have not acknowledged it.
    void onRetryTimer(Core& core, Effects& out);
    /// Starts the next ballot. Node calls this when the backoff expires.
    void startBallot(Core& core, Effects& out);

    Phase phase() const { return m_phase; }
    Ballot ballot() const { return m_ballot; }
    /// Returns the ballot's value, or the proposer's own value if the ballot has none yet. Empty if there is neither.
    Value intendedValue() const { return m_phase == Phase::Accept ? m_value : m_ownValue.value_or(Value()); }

    /// Appends the state to `out` for state comparison, omitting the responders and pending announcements. All disk
    /// writes must be durable.
    void appendState(StateEncoding& out) const;

private:
    bool isBallotActive() const { return m_phase == Phase::Prepare || m_phase == Phase::Accept; }
    void rememberIfHighest(NodeId acceptor, const Proposal& vote);
    void sendAcceptIfReady(Core& core, Effects& out);
    void retryAfterRejection(Core& core, Effects& out);
    VirtualTime backoffDelay(const Config& config) const;
    void sendCurrentRequest(Core& core, Effects& out);
    void becomeIdle(const Core& core, Effects& out);

    Phase m_phase = Phase::Idle;
    std::uint32_t m_round;      ///< last round used; persisted before its PREPARE is sent
    std::uint64_t m_saved = 0;  ///< ID of the disk write that stores m_round
    Ballot m_ballot;            ///< the ballot that this proposer started most recently
    /// The value submitted by a client. The value is discarded once the chosen value is known. If a client submits a
    /// value after that, the proposer runs only one ballot for it.
    std::optional<Value> m_ownValue;
    bool m_hasLearned = false;  ///< the chosen value is known
    /// The highest-numbered proposal reported in this ballot's promises.
    std::optional<Proposal> m_highest;
    NodeId m_reporter;     ///< acceptor that reported m_highest, if any
    Value m_value;         ///< value of this ballot in the Accept phase
    NodeSet m_responders;  ///< acceptors that have responded in this phase
    ChosenAnnouncer m_announcer{TimerKind::Retransmit};
};

}  // namespace qs::paxos
