// A Paxos ensemble at one moment, folded from trace records alone: what each node has promised, accepted and learned,
// and how far the latest ballots have come. Processes, links and messages are in Picture.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "engine/base/paxos_rules.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

/// One Paxos node as the trace tells of it. Facts of roles that it does not play are empty.
struct PaxosNodeState {
    trace::TextRef requestedValue;  ///< proposer: value that a client has handed it; 0: none
    Ballot ballot;                  ///< proposer: its last ballot
    bool isBusy = false;            ///< proposer: `ballot` is not over
    trace::TextRef proposedValue;   ///< proposer: value that goes out in `ballot`; 0: none yet
    /// Proposer: for each acceptor whose promise for `ballot` has arrived, the ballot of the vote that it reported.
    std::map<NodeId, Ballot> reports;
    trace::TextRef inferred;   ///< proposer: value that a quorum of promises has shown to be chosen; 0: none
    bool hasLostDisk = false;  ///< proposer: it may have forgotten which ballots it has used
    Ballot promised;           ///< acceptor: it accepts nothing below, and its disk says so
    Ballot pendingPromise;     ///< acceptor: higher ballot whose promise its disk does not have yet; no ballot: none
    trace::TextRef accepted;   ///< acceptor: value of the proposal that it accepted last; 0: none
    Ballot acceptedIn;         ///< acceptor: ballot of that proposal
    bool isFaulty = false;     ///< acceptor: it cannot read what it has accepted
    trace::TextRef learned;    ///< value that the node knows to be chosen; 0: none
    /// Acceptor: it refuses all ballots below this one.
    Ballot minBallot() const { return std::max(promised, pendingPromise); }
};

struct BallotState {
    trace::TextRef value;  ///< value that is proposed in the ballot; 0: none yet
    NodeSet promised;      ///< acceptors that have promised the ballot
    NodeSet accepted;      ///< acceptors that have the proposal on disk
    bool operator==(const BallotState&) const = default;
};

/// A value that a quorum had on disk. It stays chosen, whatever the disks do later.
struct ChosenValue {
    trace::TextRef value;
    Ballot ballot;
    NodeSet acceptors;  ///< those that had accepted it when it was chosen
};

/// A proposer that had to propose another value than its own, because a promise told it of that value.
struct ForcedProposal {
    NodeId proposer;  ///< none: there was no such proposal
    NodeId reporter;  ///< acceptor that gave the promise
    trace::TextRef value;
};

/// The values that can still be chosen.
struct ChoosableValues {
    bool isKnown = false;                     ///< false: the run has had more ballots than PaxosState keeps
    bool any = false;                         ///< every value can be, also one that nobody has proposed yet
    std::vector<trace::TextRef> values = {};  ///< in the order in which they appeared; empty if `any`
};

class PaxosState {
public:
    /// Number of ballots that are kept. Those that can no longer matter are forgotten first.
    static constexpr std::size_t MaxBallots = 32;

    /// `rules`: without nodes for other protocols.
    explicit PaxosState(const PaxosRules& rules);

    /// Takes in the next record if it is an event of Paxos.
    void apply(const trace::Record& r);
    /// `node` has received this message from `sender`.
    void onMessageReceived(NodeId node, NodeId sender, const trace::MessageSent& message);
    /// A new process knows only what is on its disk.
    void beginProcess(NodeId node);
    void endProcess(NodeId node);
    void loseDisk(NodeId node);

    const PaxosRules& rules() const { return m_rules; }
    const PaxosNodeState& node(NodeId id) const { return m_nodes.at(id); }
    const std::map<Ballot, BallotState>& ballots() const { return m_ballots; }
    /// All values so far, in the order in which they appeared.
    const std::vector<trace::TextRef>& values() const { return m_values; }
    /// Place of the value in values(). Requires: it is there.
    int indexOf(trace::TextRef value) const;
    /// The chosen values. More than one: the protocol has failed.
    const std::vector<ChosenValue>& chosen() const { return m_chosen; }
    /// Nodes whose running processes know that the value is chosen.
    NodeSet nodesThatLearned(trace::TextRef value) const;
    /// Whether any node has ever known that a value is chosen.
    bool wasLearned() const { return m_wasLearned; }
    /// The last one.
    const ForcedProposal& forced() const { return m_forced; }
    /// Number of ballots in a row that their proposers gave up.
    int failedBallots() const { return m_failedBallots; }
    /// Whether a disk has lost what an acceptor had promised or accepted, which the protocol does not allow.
    bool hasLostVotes() const { return m_hasLostVotes; }

    /// Whether a quorum of the promises that `proposer` has received report a vote in `ballot`.
    bool isReportedByQuorum(NodeId proposer, Ballot ballot) const;
    /// Whether a quorum has accepted in the ballot, or still can.
    bool canChoose(Ballot ballot) const;
    /// Number of further acceptors that make a quorum of `nodes`; 0: they are one.
    int neededForQuorum(NodeSet nodes) const;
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
    bool m_hasEvicted = false;    ///< m_ballots lacks a ballot that could no longer matter
    bool m_lacksBallots = false;  ///< m_ballots lacks one that may matter
};

}  // namespace qs::app
