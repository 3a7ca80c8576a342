// The state of a Paxos ensemble, derived only from trace records: what each node has promised, accepted and learned,
// and the progress of recent ballots. ClusterState tracks processes, links and messages.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "engine/base/paxos_rules.h"
#include "engine/trace/record/tables.h"

namespace qs::model {

/// The state of one Paxos node. Fields for roles that the node does not have are empty.
struct PaxosNodeState {
    /// The value that a client asked this proposer to propose, or 0 if there is none.
    trace::TextRef requestedValue;
    Ballot ballot;                    ///< The proposer's latest ballot.
    bool isBallotInProgress = false;  ///< Whether the proposer's latest ballot is still in progress.
    trace::TextRef proposedValue;     ///< The value that the proposer proposed in `ballot`, or 0 if there is none.
    /// The last accepted ballot that each acceptor reported to this proposer in its promise for `ballot`.
    std::map<NodeId, Ballot> reportedBallots;
    /// The value that the proposer knows was chosen because a quorum of promises reported it, or 0 if there is none.
    trace::TextRef inferredChosenValue;
    /// Whether the proposer has lost its disk and may have forgotten which ballots it used.
    bool hasLostDisk = false;
    Ballot promisedBallot;  ///< The highest ballot that the acceptor has promised and persisted to disk.
    /// A ballot higher than `promisedBallot` that the acceptor is about to promise but has not persisted yet, if any.
    Ballot pendingPromise;
    trace::TextRef acceptedValue;            ///< The last value that the acceptor accepted, or 0 if there is none.
    Ballot acceptedBallot;                   ///< The ballot in which the acceptor accepted `acceptedValue`.
    bool isAcceptedValueUnreadable = false;  ///< Whether the acceptor cannot read its accepted value from disk.
    trace::TextRef learnedValue;             ///< The value that the node knows was chosen, or 0.
    /// Returns the lowest ballot that the acceptor does not reject.
    Ballot minAcceptableBallot() const { return std::max(promisedBallot, pendingPromise); }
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

/// The values that can still be chosen.
struct ChoosableValues {
    /// Whether the set of choosable values is known. It is unknown if the run has had more ballots than PaxosState
    /// stores, or if acceptors can break their promises.
    bool isKnown = false;
    bool allowsAnyValue = false;  ///< Whether any value can be chosen, including one not proposed yet.
    /// The choosable values in order of first appearance. The list is empty if `allowsAnyValue` is set.
    std::vector<trace::TextRef> values = {};
};

class PaxosState {
public:
    /// The maximum number of ballots stored. Ballots that can no longer affect the outcome are evicted first.
    static constexpr std::size_t MaxBallots = 32;

    /// If the ensemble does not run Paxos, `rules` contains no nodes.
    explicit PaxosState(const PaxosRules& rules);

    /// Applies the record if it is a Paxos event.
    void apply(const trace::Record& r);
    /// Handles a message that `node` received from `sender`.
    void onMessageReceived(NodeId node, NodeId sender, const trace::MessageSent& message);
    /// Notes that some earlier ballots are unknown.
    void markBallotsIncomplete() { m_lacksBallots = true; }
    /// These two reset the node's volatile state, because a restarted process retains only what is on disk.
    void onNodeStarted(NodeId node);
    void onNodeKilled(NodeId node);
    void onDiskLost(NodeId node);

    const PaxosRules& rules() const { return m_rules; }
    const PaxosNodeState& node(NodeId id) const { return m_nodes.at(id); }
    const std::map<Ballot, BallotState>& ballots() const { return m_ballots; }
    /// Returns all Paxos values seen in the run, in order of first appearance.
    const std::vector<trace::TextRef>& values() const { return m_values; }
    /// Returns the index of `value` in values(), which must contain it.
    int indexOf(trace::TextRef value) const;
    /// Returns the chosen values. More than one is a safety violation.
    const std::vector<ChosenValue>& chosenValues() const { return m_chosen; }
    /// Returns the running nodes that know that `value` was chosen.
    NodeSet nodesThatLearned(trace::TextRef value) const;
    /// Returns whether any node has ever learned a chosen value.
    bool wasAnyValueLearned() const { return m_wasLearned; }
    /// Returns the number of consecutive abandoned ballots.
    int failedBallotCount() const { return m_failedBallots; }
    /// Returns whether an acceptor has lost a promise or an accepted value from disk, which is outside the fault model.
    bool hasLostAcceptorState() const { return m_hasLostVotes; }

    /// Returns whether a quorum of the promises that `proposer` received report a vote in `ballot`.
    bool isReportedByQuorum(NodeId proposer, Ballot ballot) const;
    /// Returns whether a quorum has accepted the ballot or could still accept it.
    bool canBallotSucceed(Ballot ballot) const;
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
    int m_failedBallots = 0;
    bool m_wasLearned = false;
    bool m_hasLostVotes = false;
    bool m_hasEvicted = false;    ///< A ballot has been evicted from m_ballots.
    bool m_lacksBallots = false;  ///< An evicted ballot may still affect the outcome.
};

}  // namespace qs::model
