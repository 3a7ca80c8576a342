#include "app/model/state/paxos_state.h"

#include <algorithm>
#include <limits>

#include "engine/base/containers.h"
#include "engine/protocols/paxos/candidates.h"

namespace qs::model {

PaxosState::PaxosState(const PaxosRules& rules) : m_rules(rules) {
    for (const NodeId node : rules.allNodes().nodes())
        m_nodes[node] = {};
}

void PaxosState::addValue(trace::TextRef value) {
    if (!std::ranges::contains(m_values, value)) m_values.push_back(value);
}

int PaxosState::indexOf(trace::TextRef value) const {
    return static_cast<int>(std::ranges::find(m_values, value) - m_values.begin());
}

void PaxosState::apply(const trace::Record& r) {
    if (!m_nodes.contains(r.node)) return;
    PaxosNodeState& node = m_nodes[r.node];

    if (const auto* offered = trace::as<trace::ValueSubmitted>(r)) {
        node.requestedValue = offered->value;
        addValue(offered->value);
    } else if (const auto* begun = trace::as<trace::BallotStarted>(r)) {
        node.ballot = begun->ballot;
        node.isBallotInProgress = true;
        node.proposedValue = {};
        node.reportedBallots.clear();
        m_ballots.try_emplace(begun->ballot);
        evictBallot();
    } else if (const auto* proposed = trace::as<trace::ValueProposed>(r)) {
        node.proposedValue = proposed->value;
        if (isReportedByQuorum(r.node, proposed->from)) {
            node.inferredChosenValue = proposed->value;
            m_wasLearned = true;
        }
        m_ballots[proposed->ballot].value = proposed->value;
        addValue(proposed->value);
    } else if (trace::as<trace::BallotAbandoned>(r)) {
        ++m_failedBallots;
        node.isBallotInProgress = false;
    } else if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
        node.promisedBallot = promised->ballot;
        if (node.pendingPromise <= promised->ballot) node.pendingPromise = {};
        m_ballots[promised->ballot].promisedBy.insert(r.node);
        // A node that is both proposer and acceptor sends itself no message, so record its own promise here.
        if (promised->ballot == node.ballot && !node.isAcceptedValueUnreadable)
            node.reportedBallots[r.node] = node.acceptedBallot;
    } else if (const auto* accepted = trace::as<trace::ValueAccepted>(r)) {
        if (!m_rules.variant.isOff(Rule::PaxosAcceptPromises))
            node.promisedBallot = std::max(node.promisedBallot, accepted->ballot);
        if (node.pendingPromise <= accepted->ballot) node.pendingPromise = {};
        node.acceptedValue = accepted->value;
        node.acceptedBallot = accepted->ballot;
        node.isAcceptedValueUnreadable = false;
        m_ballots[accepted->ballot].value = accepted->value;
        m_ballots[accepted->ballot].acceptedBy.insert(r.node);
        addValue(accepted->value);
    } else if (const auto* chosen = trace::as<trace::ValueChosen>(r)) {
        m_failedBallots = 0;
        m_chosen.push_back({chosen->value, chosen->ballot, NodeSet{chosen->acceptors}});
    } else if (const auto* learned = trace::as<trace::ValueLearned>(r)) {
        node.learnedValue = learned->value;
        node.isBallotInProgress = false;
        m_wasLearned = true;
        addValue(learned->value);
    } else if (const auto* votes = trace::as<trace::VotesRead>(r)) {
        readVotes(node, r.node, *votes);
    }
}

/// Handles a received message. An acceptor starts rejecting lower ballots immediately, but responds only after
/// persisting its promise.
void PaxosState::onMessageReceived(NodeId id, NodeId sender, const trace::MessageSent& message) {
    if (!m_nodes.contains(id)) return;
    PaxosNodeState& node = m_nodes[id];

    const Ballot ballot = message.ballot()->ballot;
    if (message.kind == MessageKind::Promise && ballot == node.ballot && !message.ballot()->isFaulty)
        node.reportedBallots[sender] = message.ballot()->other;

    const bool asksForPromise =
        message.kind == MessageKind::Prepare ||
        (message.kind == MessageKind::Accept && !m_rules.variant.isOff(Rule::PaxosAcceptPromises));
    if (asksForPromise && m_rules.acceptors.contains(id) && ballot > node.minAcceptableBallot())
        node.pendingPromise = ballot;
}

/// Applies the state that an acceptor read from disk at startup. This state may be older than the state last reported
/// in the trace.
void PaxosState::readVotes(PaxosNodeState& node, NodeId id, const trace::VotesRead& e) {
    const bool hasLost = e.promised < node.promisedBallot || (!e.isFaulty && e.accepted < node.acceptedBallot);
    m_hasLostVotes = m_hasLostVotes || hasLost;
    m_lacksBallots = m_lacksBallots || (hasLost && m_hasEvicted);

    node.promisedBallot = e.promised;
    node.isAcceptedValueUnreadable = e.isFaulty;
    if (e.isFaulty) return;

    node.acceptedValue = e.value;
    node.acceptedBallot = e.accepted;
    for (auto it = m_ballots.upper_bound(e.accepted); it != m_ballots.end(); ++it)
        it->second.acceptedBy.erase(id);
}

void PaxosState::onNodeStarted(NodeId node) {
    if (!m_nodes.contains(node)) return;

    PaxosNodeState& state = m_nodes[node];
    state.requestedValue = {};
    state.ballot = {};
    state.proposedValue = {};
    state.isBallotInProgress = false;
}

void PaxosState::onNodeKilled(NodeId node) {
    if (!m_nodes.contains(node)) return;

    PaxosNodeState& state = m_nodes[node];
    state.learnedValue = {};
    state.inferredChosenValue = {};
    state.pendingPromise = {};
}

void PaxosState::onDiskLost(NodeId node) {
    if (!m_nodes.contains(node)) return;

    m_nodes[node].hasLostDisk = true;
    readVotes(m_nodes[node], node, {});
}

NodeSet PaxosState::nodesThatLearned(trace::TextRef value) const {
    NodeSet out;
    for (const auto& [id, node] : m_nodes)
        if (node.learnedValue == value || node.inferredChosenValue == value) out.insert(id);
    return out;
}

// --- Ballots -------------------------------------------------------------------------------------------------------

Ballot PaxosState::minPromise() const {
    Ballot lowest{std::numeric_limits<std::uint64_t>::max()};
    for (const NodeId acceptor : m_rules.acceptors.nodes())
        lowest = std::min(lowest, m_nodes.at(acceptor).promisedBallot);
    return lowest;
}

/// Evicts one ballot if too many are stored. A ballot that is below every promise and that no acceptor has accepted can
/// no longer affect the outcome, so it is evicted first.
void PaxosState::evictBallot() {
    if (m_ballots.size() <= MaxBallots) return;

    const Ballot lowest = minPromise();
    const auto isObsolete = [lowest](const auto& each) {
        return each.first < lowest && each.second.acceptedBy.empty();
    };
    const auto isOpen = [this](const auto& each) {
        return !std::ranges::contains(m_chosen, each.first, &ChosenValue::ballot);
    };

    auto victim = std::ranges::find_if(m_ballots, isObsolete);
    m_hasEvicted = true;
    if (victim == m_ballots.end()) {
        m_lacksBallots = true;
        victim = std::ranges::find_if(m_ballots, isOpen);
    }
    if (victim != m_ballots.end()) m_ballots.erase(victim);
}

bool PaxosState::isReportedByQuorum(NodeId proposer, Ballot ballot) const {
    NodeSet reporters;
    for (const auto& [acceptor, reported] : m_nodes.at(proposer).reportedBallots)
        if (ballot && reported == ballot) reporters.insert(acceptor);
    return m_rules.isQuorum(reporters);
}

bool PaxosState::canBallotSucceed(Ballot ballot) const {
    auto* found = findValue(m_ballots, ballot);
    NodeSet voters = found ? found->acceptedBy : NodeSet();
    if (m_rules.variant.isOff(Rule::PaxosKeepPromise) && found) {
        // A higher promise then stops only the promises that this ballot still needs.
        if (found->value.index != 0) return true;
        voters = found->promisedBy;
    }

    for (const NodeId acceptor : m_rules.acceptors.nodes())
        if (m_nodes.at(acceptor).promisedBallot <= ballot) voters.insert(acceptor);
    return m_rules.isQuorum(voters);
}

int PaxosState::acceptorsNeededForQuorum(NodeSet nodes) const {
    int missing = 0;
    for (const NodeId acceptor : m_rules.acceptors.without(nodes).nodes()) {
        if (m_rules.isQuorum(nodes)) break;
        nodes.insert(acceptor);
        ++missing;
    }
    return missing;
}

ChoosableValues PaxosState::choosableValues(const trace::Tables& tables) const {
    // The search assumes that a promise or a vote prevents later votes in lower ballots.
    const ProtocolVariant& variant = m_rules.variant;
    const bool breaksPromises = variant.isOff(Rule::PaxosKeepPromise) || variant.isOff(Rule::PaxosDurablePromise) ||
                                variant.isOff(Rule::PaxosAcceptPromises);
    if (m_lacksBallots || breaksPromises) return {};

    std::map<NodeId, paxos::AcceptorHistory> acceptors;
    std::map<Ballot, paxos::Value> proposed;
    for (const NodeId acceptor : m_rules.acceptors.nodes())
        acceptors[acceptor].promisedBallot = m_nodes.at(acceptor).promisedBallot;
    for (const auto& [ballot, view] : m_ballots) {
        for (const NodeId node : view.promisedBy.nodes())
            acceptors[node].promisedBallotHistory.insert(ballot);
        if (view.value.index == 0) continue;
        const std::string& value = tables.text(view.value);
        proposed[ballot] = value;
        for (const NodeId node : view.acceptedBy.nodes())
            acceptors[node].acceptedValues[ballot] = value;
    }

    const paxos::CandidateValueSet found = candidateValues(m_rules, acceptors, proposed);
    ChoosableValues out{.isKnown = true, .allowsAnyValue = found.allowsAnyValue};
    for (const trace::TextRef value : m_values)
        if (found.values.contains(tables.text(value))) out.values.push_back(value);
    return out;
}

}  // namespace qs::model
