#include "engine/simulation/model_check/paxos_model.h"

#include <algorithm>
#include <bit>

#include "engine/base/format.h"
#include "engine/simulation/model_check/paxos_step.h"

namespace qs::model_check {

using PaxosKind = PaxosModel::Event::Kind;

bool PaxosModel::MessageSet::containsAll(const MessageSet& other) const {
    for (std::size_t i = 0; i < words.size(); ++i)
        if ((other.words[i] & ~words[i]) != 0) return false;
    return true;
}

void PaxosModel::MessageSet::insertAll(const MessageSet& other) {
    for (std::size_t i = 0; i < words.size(); ++i)
        words[i] |= other.words[i];
}

int PaxosModel::MessageSet::intersectionSize(const MessageSet& other) const {
    int out = 0;
    for (std::size_t i = 0; i < words.size(); ++i)
        out += std::popcount(words[i] & other.words[i]);
    return out;
}

std::vector<std::uint32_t> PaxosModel::MessageSet::intersection(const MessageSet& other) const {
    std::vector<std::uint32_t> out;
    for (std::uint32_t i = 0; i < words.size(); ++i)
        for (std::uint64_t left = words[i] & other.words[i]; left != 0; left &= left - 1)
            out.push_back(i * 64 + static_cast<std::uint32_t>(std::countr_zero(left)));
    return out;
}

bool PaxosModel::fitsStateLimits(const PaxosRules& rules, std::size_t values) {
    const auto acceptors = static_cast<std::size_t>(rules.acceptors.size());
    const auto ballots = static_cast<std::size_t>(rules.proposers.size());
    // A promise reports either no accepted value or a value from a lower ballot.
    const std::size_t promises = ballots + values * ballots * (ballots - 1) / 2;
    const std::size_t messages = ballots + ballots * values + acceptors * (promises + ballots * values);
    return acceptors <= MaxAcceptors && values <= ProposalValues.size() && messages <= MaxMessages;
}

PaxosModel::PaxosModel(const PaxosRules& rules, std::size_t values)
    : m_rules(rules),
      m_values(static_cast<std::uint8_t>(values)),
      m_quorum(minQuorumSize(rules)),
      m_acceptorIds(rules.acceptors.nodes()) {
    QS_CHECK(fitsStateLimits(rules, values));
    const std::vector<NodeId> ids = rules.proposers.nodes();
    std::vector<paxos::Message> prepares;
    for (const NodeId id : ids) {
        paxos::PaxosDurableState disk;
        // Send ASK, which makes the proposer start a ballot before it has a value.
        paxos::Node& proposer = m_proposers.emplace_back(configOf(id), disk);
        prepares.push_back(stepAndPersist(proposer, disk, paxos::Received{id, 0, paxos::Ask{true}}).at(0).message);
    }
    m_promises.resize(proposerCount());
    m_votes.resize(requestCount());
    for (std::size_t p = 0; p < ids.size(); ++p)
        intern({ids[p], prepares[p]});
    for (std::size_t p = 0; p < ids.size(); ++p) {
        const Ballot ballot = std::get<paxos::Prepare>(prepares[p]).ballot;
        for (std::size_t v = 0; v < m_values; ++v)
            intern({ids[p], paxos::Accept{{ballot, std::string(ProposalValues[v])}}});
    }
    for (std::size_t a = 0; a < m_acceptorIds.size(); ++a)
        m_initial.acceptors[a] = intern(paxos::Node(configOf(m_acceptorIds[a]), {}), {});
}

paxos::Config PaxosModel::configOf(NodeId self) const {
    paxos::Config out;
    out.self = self;
    out.rules = m_rules;
    return out;
}

// --- Tables --------------------------------------------------------------------------------------------------------

std::uint32_t PaxosModel::intern(SentMessage message) {
    StateEncoding words;
    words.add(message.from);
    appendState(message.message, words);
    const std::uint32_t out = m_messages.intern(std::move(message), fingerprintOf(words));
    QS_CHECK(out < MaxMessages);
    const paxos::Message& kept = m_messages[out].value.message;
    if (const auto* promise = std::get_if<paxos::Promise>(&kept)) m_promises[indexOf(promise->ballot)].insert(out);
    if (const auto* accepted = std::get_if<paxos::Accepted>(&kept)) {
        const auto value = std::ranges::find(ProposalValues, accepted->proposal->value) - ProposalValues.begin();
        m_votes[acceptOf(indexOf(accepted->proposal->ballot), static_cast<std::size_t>(value))].insert(out);
    }
    return out;
}

std::uint16_t PaxosModel::intern(paxos::Node node, const paxos::PaxosDurableState& disk) {
    paxos::Node restarted(node.config(), disk);
    StateEncoding words;
    words.add(node.config().self);
    node.acceptor()->appendState(words);
    restarted.acceptor()->appendState(words);
    const std::size_t before = m_acceptors.size();
    const auto out = static_cast<std::uint16_t>(m_acceptors.intern({std::move(node), disk}, fingerprintOf(words)));
    QS_CHECK(m_acceptors.size() < UINT16_MAX);
    if (m_acceptors.size() == before) return out;
    m_reactions.resize(m_acceptors.size() * requestCount());
    m_restarted.push_back(out);
    m_restarted[out] = intern(std::move(restarted), disk);
    return out;
}

const PaxosModel::Reaction& PaxosModel::reaction(std::uint16_t acceptor, std::uint32_t message) {
    const std::size_t index = acceptor * requestCount() + message;
    if (m_reactions[index].isKnown) return m_reactions[index];
    Acceptor after = m_acceptors[acceptor].value;
    const NodeId self = after.node.config().self;
    const SentMessage& request = m_messages[message].value;
    Reaction out{true, 0, {}};
    const paxos::Received received{request.from, 0, request.message};
    for (paxos::Send& response : stepAndPersist(after.node, after.disk, received))
        if (!std::holds_alternative<paxos::Reject>(response.message))
            out.responses.insert(intern({self, std::move(response.message)}));
    out.acceptor = intern(std::move(after.node), after.disk);
    return m_reactions[index] = out;
}

// --- Events --------------------------------------------------------------------------------------------------------

void PaxosModel::enabled(const State& state, std::vector<Event>& out) {
    for (std::uint8_t a = 0; a < acceptorCount(); ++a)
        if (m_restarted[state.acceptors[a]] != state.acceptors[a]) out.push_back({PaxosKind::Restart, 0, a});
    for (std::uint8_t p = 0; p < proposerCount(); ++p) {
        if (!state.sentMessages.contains(prepareOf(p))) {
            out.push_back({PaxosKind::Begin, p});
            continue;
        }
        addDelivery(state, prepareOf(p), {PaxosKind::Prepare, p}, out);
        bool hasProposed = false;
        for (std::uint8_t v = 0; v < m_values; ++v) {
            if (!state.sentMessages.contains(acceptOf(p, v))) continue;
            hasProposed = true;
            addDelivery(state, acceptOf(p, v), {PaxosKind::Accept, p, 0, v}, out);
        }
        if (!hasProposed) addProposals(state, p, out);
    }
}

/// Appends `event` for each acceptor that changes state or sends a new reply when it receives the message.
void PaxosModel::addDelivery(const State& state, std::uint32_t message, Event event, std::vector<Event>& out) {
    for (std::uint8_t a = 0; a < acceptorCount(); ++a) {
        const Reaction& then = reaction(state.acceptors[a], message);
        if (then.acceptor == state.acceptors[a] && state.sentMessages.containsAll(then.responses)) continue;
        event.acceptor = a;
        out.push_back(event);
    }
}

void PaxosModel::addProposals(const State& state, std::size_t proposer, std::vector<Event>& out) {
    const std::vector<std::uint32_t> promises = state.sentMessages.intersection(m_promises[proposer]);
    QS_CHECK(promises.size() < 16);
    MessageSet found;
    for (std::uint32_t some = 1; some < 1U << promises.size(); ++some) {
        if (std::popcount(some) != m_quorum) continue;
        Event event{PaxosKind::Propose, static_cast<std::uint8_t>(proposer)};
        event.promiseMask = static_cast<std::uint16_t>(some);
        const std::vector<std::uint32_t> quorum = promisesIn(state, event);
        NodeSet acceptors;
        for (const std::uint32_t promise : quorum)
            acceptors.insert(m_messages[promise].value.from);
        // Skip sets with duplicate acceptors. An acceptor that forgets its promise can promise twice.
        if (acceptors.size() != m_quorum) continue;
        const auto orders = static_cast<std::uint8_t>(reportMultipleProposals(quorum) ? m_quorum : 1);
        for (; event.promiseRotation < orders; ++event.promiseRotation) {
            for (event.value = 0; event.value < m_values; ++event.value) {
                const std::uint32_t accept = proposedIn(state, event);
                if (found.contains(accept)) continue;
                found.insert(accept);
                out.push_back(event);
            }
        }
    }
}

/// Returns true if the promises report more than one accepted proposal. The order of the promises matters only in that
/// case.
bool PaxosModel::reportMultipleProposals(const std::vector<std::uint32_t>& promises) const {
    Ballot reported;
    for (const std::uint32_t promise : promises) {
        const auto& accepted = std::get<paxos::Promise>(m_messages[promise].value.message).acceptedProposal;
        if (!accepted) continue;
        if (reported && reported != accepted->ballot) return true;
        reported = accepted->ballot;
    }
    return false;
}

std::vector<std::uint32_t> PaxosModel::promisesIn(const State& state, const Event& event) const {
    std::vector<std::uint32_t> out;
    const std::vector<std::uint32_t> all = state.sentMessages.intersection(m_promises[event.proposer]);
    for (std::size_t i = 0; i < all.size(); ++i)
        if ((event.promiseMask >> i & 1U) != 0) out.push_back(all[i]);
    std::rotate(out.rbegin(), out.rbegin() + event.promiseRotation, out.rend());
    return out;
}

std::uint32_t PaxosModel::proposedIn(const State& state, const Event& event) {
    const std::vector<std::uint32_t> promises = promisesIn(state, event);
    StateEncoding key;
    key.add(event.value);
    for (const std::uint32_t promise : promises)
        key.add(promise);
    const auto [known, isNew] = m_proposed.try_emplace(fingerprintOf(key));
    if (!isNew) return known->second;
    paxos::Node proposer = m_proposers[event.proposer];
    paxos::PaxosDurableState disk;
    // Submitting the value produces no messages, because the proposer is still waiting for promises.
    std::vector<paxos::Send> sent =
        stepAndPersist(proposer, disk, paxos::Propose{std::string(ProposalValues[event.value])});
    for (const std::uint32_t promise : promises) {
        const SentMessage& m = m_messages[promise].value;
        sent = stepAndPersist(proposer, disk, paxos::Received{m.from, 0, m.message});
    }
    return known->second = intern({proposer.config().self, sent.at(0).message});
}

PaxosModel::State PaxosModel::apply(const State& state, const Event& event) {
    State out = state;
    const auto deliver = [&](std::uint32_t message) {
        const Reaction& then = reaction(state.acceptors[event.acceptor], message);
        out.acceptors[event.acceptor] = then.acceptor;
        out.sentMessages.insertAll(then.responses);
    };
    switch (event.kind) {
        case PaxosKind::Begin:
            out.sentMessages.insert(prepareOf(event.proposer));
            break;
        case PaxosKind::Prepare:
            deliver(prepareOf(event.proposer));
            break;
        case PaxosKind::Propose:
            out.sentMessages.insert(proposedIn(state, event));
            break;
        case PaxosKind::Accept:
            deliver(acceptOf(event.proposer, event.value));
            break;
        case PaxosKind::Restart:
            out.acceptors[event.acceptor] = m_restarted[state.acceptors[event.acceptor]];
            break;
    }
    return out;
}

Fingerprint PaxosModel::fingerprint(const State& state) const {
    std::array<std::uint64_t, MaxMessages / 64 + MaxAcceptors> words;
    std::size_t n = 0;
    for (const std::uint64_t word : state.sentMessages.words)
        words[n++] = word;
    for (std::size_t a = 0; a < m_acceptorIds.size(); ++a)
        words[n++] = state.acceptors[a];
    return fingerprintOf(std::span(words.data(), n));
}

// --- Invariants ----------------------------------------------------------------------------------------------------

std::set<paxos::Value> PaxosModel::chosenValues(const State& state) const {
    std::set<paxos::Value> out;
    for (std::uint8_t p = 0; p < proposerCount(); ++p)
        for (std::uint8_t v = 0; v < m_values; ++v)
            if (state.sentMessages.intersectionSize(m_votes[acceptOf(p, v)]) >= m_quorum)
                out.emplace(ProposalValues[v]);
    return out;
}

std::optional<InvariantViolation> PaxosModel::violated(const State& state) const {
    const std::set<paxos::Value> all = chosenValues(state);
    if (all.size() < 2) return std::nullopt;
    return InvariantViolation{"P-01", *all.begin() + " and " + *all.rbegin() + " were both chosen"};
}

paxos::CandidateValueSet PaxosModel::candidateValues(const State& state) const {
    std::map<NodeId, paxos::AcceptorHistory> acceptors;
    std::map<Ballot, paxos::Value> proposed;
    for (std::size_t a = 0; a < m_acceptorIds.size(); ++a)
        acceptors[m_acceptorIds[a]].promisedBallot =
            m_acceptors[state.acceptors[a]].value.node.acceptor()->promisedBallot();
    for (std::uint32_t n = 0; n < m_messages.size(); ++n) {
        if (!state.sentMessages.contains(n)) continue;
        const auto& [from, message] = m_messages[n].value;
        if (const auto* accept = std::get_if<paxos::Accept>(&message))
            proposed.emplace(accept->proposal.ballot, accept->proposal.value);
        if (const auto* promise = std::get_if<paxos::Promise>(&message))
            acceptors[from].promisedBallotHistory.insert(promise->ballot);
        if (const auto* accepted = std::get_if<paxos::Accepted>(&message))
            acceptors[from].acceptedValues.emplace(accepted->proposal->ballot, accepted->proposal->value);
    }
    return paxos::candidateValues(m_rules, acceptors, proposed);
}

// --- Counterexamples -----------------------------------------------------------------------------------------------

std::vector<std::string> PaxosModel::commandsForPath(const std::vector<Event>& path) {
    std::vector<std::string> out;
    State state = m_initial;
    for (auto event = path.begin(); event != path.end(); ++event) {
        const std::string proposer = m_rules.nameOf(m_proposers[event->proposer].config().self);
        const std::string acceptor = m_rules.nameOf(m_acceptorIds[event->acceptor]);
        const auto proposes = [&](const Event& e) {
            return e.kind == PaxosKind::Propose && e.proposer == event->proposer;
        };
        switch (event->kind) {
            case PaxosKind::Begin: {
                const auto later = std::find_if(event, path.end(), proposes);
                const std::size_t value = later == path.end() ? 0 : later->value;
                out.push_back("propose " + proposer + " " + std::string(ProposalValues[value]));
                break;
            }
            case PaxosKind::Prepare:
                out.push_back(fmt::format("deliver PREPARE {}->{}", proposer, acceptor));
                break;
            case PaxosKind::Propose:
                for (const std::uint32_t promise : promisesIn(state, *event))
                    out.push_back("deliver PROMISE " + m_rules.nameOf(m_messages[promise].value.from) + "->" +
                                  proposer);
                break;
            case PaxosKind::Accept:
                out.push_back(fmt::format("deliver ACCEPT {}->{}", proposer, acceptor));
                break;
            case PaxosKind::Restart:
                out.push_back("kill " + acceptor);
                out.push_back("restart " + acceptor);
                break;
        }
        state = apply(state, *event);
    }
    return out;
}

}  // namespace qs::model_check
