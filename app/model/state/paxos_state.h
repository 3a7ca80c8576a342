// The state of a Paxos ensemble, derived only from trace records: what each node has promised, accepted and learned,
// and the progress of recent ballots. ClusterState tracks processes, links and messages.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "engine/base/paxos_rules.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

/// The state of one Paxos node. Fields for roles that the node does not have are empty.
struct PaxosNodeState {
    trace::TextRef requestedValue;    ///< Proposer: the value that a client requested, or 0.
    Ballot ballot;                    ///< Proposer: its latest ballot.
    bool isBallotInProgress = false;  ///< Proposer: whether `ballot` is in progress.
    trace::TextRef proposedValue;     ///< Proposer: the value proposed in `ballot`, or 0.
    /// Proposer: the last accepted ballot reported by each acceptor whose promise for `ballot` has arrived.
    std::map<NodeId, Ballot> reportedBallots;
    trace::TextRef inferredChosenValue;      ///< Proposer: a value that a quorum of promises proved chosen, or 0.
    bool hasLostDisk = false;                ///< Proposer: it may have forgotten which ballots it has used.
    Ballot promised;                         ///< Acceptor: the highest promise persisted to disk.
    Ballot pendingPromise;                   ///< Acceptor: a higher promise that is not persisted yet, if any.
    trace::TextRef acceptedValue;            ///< Acceptor: the last accepted value, or 0.
    Ballot acceptedBallot;                   ///< Acceptor: the ballot in which that value was accepted.
    bool isAcceptedValueUnreadable = false;  ///< Acceptor: its accepted value is unreadable.
    trace::TextRef learnedValue;             ///< The value that the node knows was chosen, or 0.
    /// Returns the lowest ballot that the acceptor does not reject.
    Ballot minBallot() const { return std::max(promised, pendingPromise); }
};

struct BallotState {
    trace::TextRef value;  ///< The proposed value, or 0 if there is none yet.
    NodeSet promisedBy;    ///< The acceptors that promised this ballot.
    NodeSet acceptedBy;    ///< The acceptors that persisted the proposal.
    bool operator==(const BallotState&) const = default;
};

/// A value that a quorum has persisted. It remains chosen even if disks fail later.
struct ChosenValue {
    trace::TextRef value;
    Ballot ballot;
    NodeSet acceptors;  ///< The acceptors that had accepted the value when it was chosen.
};

/// A proposal in which the proposer had to replace its own value with one reported in a promise.
struct ForcedProposal {
    NodeId proposer;           ///< Null if there has been no such proposal.
    NodeId reportingAcceptor;  ///< The acceptor that sent the promise.
    trace::TextRef value;
};

/// The values that can still be chosen.
struct ChoosableValues {
    bool isKnown = false;                     ///< False if the run has had more ballots than PaxosState stores.
    bool allowsAnyValue = false;              ///< Whether any value can be chosen, including one not proposed yet.
    std::vector<trace::TextRef> values = {};  ///< In order of first appearance. Empty if `allowsAnyValue` is set.
};

class PaxosState {
public:
    /// The maximum number of ballots stored. Ballots that can no longer affect the outcome are evicted first.
    static constexpr std::size_t MaxBallots = 32;

    /// For other protocols, `rules` has no nodes.
    explicit PaxosState(const PaxosRules& rules);

    /// Applies the record if it is a Paxos event.
    void apply(const trace::Record& r);
    /// Handles a message that `node` received from `sender`.
    void onMessageReceived(NodeId node, NodeId sender, const trace::MessageSent& message);
    /// Resets the volatile state, because a new process knows only what is on disk.
    void onNodeStarted(NodeId node);
    void onNodeKilled(NodeId node);
    void onDiskLost(NodeId node);

    const PaxosRules& rules() const { return m_rules; }
    const PaxosNodeState& node(NodeId id) const { return m_nodes.at(id); }
    const std::map<Ballot, BallotState>& ballots() const { return m_ballots; }
    /// Returns all values in order of first appearance.
    const std::vector<trace::TextRef>& values() const { return m_values; }
    /// Returns the index of `value` in values(), which must contain it.
    int indexOf(trace::TextRef value) const;
    /// Returns the chosen values. More than one is a safety violation.
    const std::vector<ChosenValue>& chosenValues() const { return m_chosen; }
    /// Returns the running nodes that know that `value` was chosen.
    NodeSet nodesThatLearned(trace::TextRef value) const;
    /// Returns whether any node has ever learned a chosen value.
    bool wasAnyValueLearned() const { return m_wasLearned; }
    /// Returns the most recent forced proposal.
    const ForcedProposal& lastForcedProposal() const { return m_forced; }
    /// Returns the number of consecutive abandoned ballots.
    int failedBallotCount() const { return m_failedBallots; }
    /// Returns whether an acceptor has lost a promise or an accepted value from disk, which is outside the fault model.
    bool hasLostAcceptorState() const { return m_hasLostVotes; }

    /// Returns whether a quorum of the promises that `proposer` received report a vote in `ballot`.
    bool isReportedByQuorum(NodeId proposer, Ballot ballot) const;
    /// Returns whether a quorum has accepted the ballot or still can.
    bool canChoose(Ballot ballot) const;
    /// Returns how many more acceptors `nodes` needs to form a quorum.
    int acceptorsNeededForQuorum(NodeSet nodes) const;
    ChoosableValues choosableValues(const trace::Tables& tables) const;

private:
    void addValue(trace::TextRef value);
    void evictBallot();
    Ballot minPromise() const;
    void readVotes(PaxosNodeState& node, NodeId id, const trace::VotesRead& e);

    PaxosRules m_rules;
    std::map<NodeId, PaxosNodeState> m_nodes;
    std::map<Ballot, BallotState> m_ballots;
    std::vector<trace::TextRef> m_values;
    std::vector<ChosenValue> m_chosen;
    ForcedProposal m_forced;
    int m_failedBallots = 0;
    bool m_wasLearned = false;
    bool m_hasLostVotes = false;
    bool m_hasEvicted = false;    ///< A ballot has been evicted from m_ballots.
    bool m_lacksBallots = false;  ///< An evicted ballot may still affect the outcome.
};

}  // namespace qs::app
