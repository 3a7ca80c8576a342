#include "engine/simulation/model_check/paxos_game.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "engine/base/overload.h"
#include "engine/simulation/model_check/paxos_model.h"
#include "engine/simulation/model_check/paxos_step.h"

namespace qs::model_check {

namespace {

using PaxosPhase = paxos::Proposer::Phase;

Ballot ballotOf(const paxos::Message& message) {
    return std::visit(overload{
                          [](const paxos::Accept& m) { return m.proposal.ballot; },
                          [](const paxos::Accepted& m) { return m.proposal ? m.proposal->ballot : Ballot{}; },
                          [](const paxos::Chosen& m) { return m.proposal.ballot; },
                          [](const paxos::Ask&) { return Ballot{}; },
                          [](const auto& m) { return m.ballot; },
                      },
                      message);
}

/// The sort key for messages. It makes the search try lower ballots first, and message kinds in protocol order.
auto orderOf(const std::shared_ptr<const PaxosGame::Envelope>& envelope) {
    return std::tuple(ballotOf(envelope->message), envelope->message.index(), envelope->from, envelope->to);
}

}  // namespace

PaxosGame::PaxosGame(const PaxosRules& rules) : m_rules(rules), m_initial(makeStartState()) {
    QS_CHECK(rules.proposers.intersect(rules.acceptors).empty());
    m_quorum = static_cast<std::uint32_t>(minQuorumSize(rules));
}

std::shared_ptr<const PaxosGame::MemberState> PaxosGame::withFingerprint(MemberState member) {
    StateEncoding words;
    words.add(member.isRunning);
    if (const auto& proposer = member.node.proposer()) proposer->appendState(words);
    if (const auto& acceptor = member.node.acceptor()) acceptor->appendState(words);
    // The promise on disk can be lower than the one in memory if the acceptor does not persist promises.
    words.add(member.disk.promisedBallot);
    member.fingerprint = fingerprintOf(words);
    words.add(member.node.config().self);
    if (const auto& proposer = member.node.proposer()) words.add(proposer->responders().bits());
    member.fullFingerprint = fingerprintOf(words);
    return std::make_shared<const MemberState>(std::move(member));
}

std::shared_ptr<const PaxosGame::Envelope> PaxosGame::withFingerprint(Envelope envelope) {
    StateEncoding words;
    appendState(envelope.message, words);
    envelope.fingerprint = fingerprintOf(words);
    return std::make_shared<const Envelope>(std::move(envelope));
}

PaxosGame::State PaxosGame::makeStartState() const {
    State out;
    for (const NodeId node : m_rules.proposers.unite(m_rules.acceptors).nodes()) {
        out.members.emplace_back();
        restart(out, node, {});
    }
    return out;
}

void PaxosGame::setInitialState(State state) {
    normalize(state);
    m_initial = std::move(state);
}

PaxosGame::Outcome PaxosGame::outcomeOf(const MemberState& member, const paxos::Input& input) const {
    MemberState next = member;
    const NodeId self = next.node.config().self;
    Outcome out;
    for (paxos::Send& send : stepAndPersist(next.node, next.disk, input))
        if (isMember(send.to))
            out.envelopes.push_back(withFingerprint(Envelope{self, send.to, std::move(send.message)}));
    out.member = withFingerprint(std::move(next));
    return out;
}

const PaxosGame::Outcome& PaxosGame::deliveryOutcome(const MemberState& member, const Envelope& envelope) {
    StateEncoding key;
    key.add(envelope.from);
    append(member.fullFingerprint, key);
    append(envelope.fingerprint, key);
    const auto [known, isNew] = m_outcomes.try_emplace(fingerprintOf(key));
    if (isNew) known->second = outcomeOf(member, paxos::Received{envelope.from, 0, envelope.message});
    return known->second;
}

void PaxosGame::setMember(State& state, const std::shared_ptr<const MemberState>& member) const {
    const NodeId node = member->node.config().self;
    state.members[indexOf(node)] = member;
    const auto& accepted = member->disk.acceptedProposal;
    if (!accepted) return;
    const auto ballot = [](const BallotVotes& v) { return v.proposal.ballot; };
    auto vote = std::ranges::lower_bound(state.votes, accepted->ballot, {}, ballot);
    if (vote == state.votes.end() || ballot(*vote) != accepted->ballot)
        vote = state.votes.insert(vote, {*accepted, {}});
    vote->acceptors.insert(node);
}

void PaxosGame::step(State& state, NodeId node, const paxos::Input& input) const {
    setMember(state, outcomeOf(*state.members[indexOf(node)], input).member);
}

void PaxosGame::restart(State& state, NodeId node, const paxos::PaxosDurableState& disk) const {
    paxos::Config config;
    config.self = node;
    config.rules = m_rules;
    config.backoff = BackoffPolicy::None;
    state.members[indexOf(node)] = withFingerprint({paxos::Node(config, disk), disk});
}

void PaxosGame::stop(State& state, NodeId node) const {
    MemberState next = *state.members[indexOf(node)];
    next.isRunning = false;
    state.members[indexOf(node)] = withFingerprint(std::move(next));
}

paxos::Value PaxosGame::nextUnusedValue(const State& state) {
    for (const std::string_view value : PaxosModel::ProposalValues)
        if (std::ranges::find(state.submittedValues, value) == state.submittedValues.end()) return std::string(value);
    return "value-" + std::to_string(state.submittedValues.size() + 1);
}

// --- Messages ------------------------------------------------------------------------------------------------------

const paxos::Proposer* PaxosGame::proposerOf(Ballot ballot, const State& state) {
    const MemberState& member = *state.members[indexOf(ballot.proposer())];
    return member.isRunning && member.node.proposer()->ballot() == ballot ? &*member.node.proposer() : nullptr;
}

/// Whether the message can still change what is chosen.
bool PaxosGame::canAffectOutcome(const Envelope& envelope, const State& state) {
    const auto isIn = [&](Ballot ballot, PaxosPhase phase) {
        const paxos::Proposer* proposer = proposerOf(ballot, state);
        return proposer && proposer->phase() == phase;
    };
    return std::visit(overload{
                          [&](const paxos::Prepare& m) { return isIn(m.ballot, PaxosPhase::Prepare); },
                          [&](const paxos::Promise& m) { return isIn(m.ballot, PaxosPhase::Prepare); },
                          [&](const paxos::Reject& m) {
                              return isIn(m.ballot, PaxosPhase::Prepare) || isIn(m.ballot, PaxosPhase::Accept);
                          },
                          [&](const paxos::Accept& m) {
                              const MemberState& acceptor = *state.members[indexOf(envelope.to)];
                              const Ballot ballot = m.proposal.ballot;
                              const bool isLate =
                                  acceptor.disk.acceptedProposal && acceptor.disk.acceptedProposal->ballot >= ballot;
                              const bool canVote = !isLate && acceptor.disk.promisedBallot <= ballot;
                              const bool isRejected = acceptor.node.acceptor()->promisedBallot() > ballot;
                              return canVote || (isRejected && isIn(ballot, PaxosPhase::Accept));
                          },
                          [](const auto&) { return false; },
                      },
                      envelope.message);
}

/// Removes messages that can no longer have an effect and sorts the rest, so that equivalent states compare equal.
void PaxosGame::normalize(State& state) {
    std::erase_if(state.envelopes, [&](const auto& envelope) { return !canAffectOutcome(*envelope, state); });
    std::ranges::stable_sort(state.envelopes, {}, orderOf);
}

/// Returns true if all proposers are proposing the same value. A proposer can then switch to a different value only by
/// restarting.
bool PaxosGame::isStuck(const State& state) {
    std::optional<paxos::Value> aim;
    for (const auto& member : state.members) {
        const auto& proposer = member->node.proposer();
        if (!proposer) continue;
        if (!member->isRunning || proposer->phase() == PaxosPhase::Idle) return false;
        if (aim && *aim != proposer->intendedValue()) return false;
        aim = proposer->intendedValue();
    }
    return true;
}

/// Returns true if any message is in flight to or from the proposer.
bool PaxosGame::hasMessagesInFlight(NodeId proposer, const State& state) {
    return std::ranges::any_of(
        state.envelopes, [&](const auto& envelope) { return envelope->from == proposer || envelope->to == proposer; });
}

// --- Events --------------------------------------------------------------------------------------------------------

void PaxosGame::enabled(const State& state, std::vector<Event>& out) const {
    const auto add = [&](Event::Kind kind, std::size_t index) {
        out.push_back({kind, static_cast<std::uint8_t>(index)});
    };
    for (std::size_t i = 0; i < std::min<std::size_t>(state.envelopes.size(), UINT8_MAX); ++i)
        if (state.members[indexOf(state.envelopes[i]->to)]->isRunning) add(Event::Kind::Deliver, i);
    for (std::size_t i = 0; i < state.members.size(); ++i) {
        const MemberState& member = *state.members[i];
        if (!member.isRunning) {
            add(Event::Kind::Restart, i);
        } else if (const auto& acceptor = member.node.acceptor()) {
            // A restart matters only if it would make the acceptor forget its promise.
            if (member.disk.promisedBallot < acceptor->promisedBallot()) add(Event::Kind::Restart, i);
        } else if (member.node.proposer()->phase() == PaxosPhase::Idle) {
            add(Event::Kind::Propose, i);
        } else {
            if (isStuck(state)) add(Event::Kind::Restart, i);
            if (!hasMessagesInFlight(member.node.config().self, state)) add(Event::Kind::Retransmit, i);
        }
    }
}

PaxosGame::State PaxosGame::apply(const State& state, const Event& event) {
    State out = state;
    const auto follow = [&](const Outcome& outcome) {
        setMember(out, outcome.member);
        out.envelopes.insert(out.envelopes.end(), outcome.envelopes.begin(), outcome.envelopes.end());
    };
    if (event.kind == Event::Kind::Deliver) {
        const Envelope& envelope = *state.envelopes[event.index];
        out.envelopes.erase(out.envelopes.begin() + event.index);
        follow(deliveryOutcome(*state.members[indexOf(envelope.to)], envelope));
    } else {
        const MemberState& member = *state.members[event.index];
        if (event.kind == Event::Kind::Restart) {
            restart(out, member.node.config().self, member.disk);
        } else if (event.kind == Event::Kind::Retransmit) {
            follow(outcomeOf(member, paxos::TimerFired{TimerKind::Retransmit}));
        } else {
            out.submittedValues.push_back(nextUnusedValue(state));
            follow(outcomeOf(member, paxos::Propose{out.submittedValues.back()}));
        }
    }
    normalize(out);
    return out;
}

Fingerprint PaxosGame::fingerprint(const State& state) const {
    StateEncoding whole;
    std::vector<Fingerprint> acceptors;
    for (const auto& member : state.members) {
        if (member->node.proposer()) {
            append(member->fingerprint, whole);
            continue;
        }
        const NodeId acceptor = member->node.config().self;
        StateEncoding words;
        append(member->fingerprint, words);
        for (const auto& other : state.members)
            if (const auto& proposer = other->node.proposer()) words.add(proposer->responders().contains(acceptor));
        for (const BallotVotes& vote : state.votes)
            words.add(vote.acceptors.contains(acceptor));
        for (const auto& envelope : state.envelopes)
            if (envelope->from == acceptor || envelope->to == acceptor) words.add(envelope->fingerprint.high);
        acceptors.push_back(fingerprintOf(words));
    }
    std::ranges::sort(acceptors);
    for (const Fingerprint& each : acceptors)
        append(each, whole);
    for (const BallotVotes& vote : state.votes)
        whole.add(vote.proposal.ballot);
    whole.add(state.submittedValues.size());
    return fingerprintOf(whole);
}

std::uint32_t PaxosGame::minStepsToViolation(const State& state) const {
    struct Candidate {
        std::uint32_t moves;
        std::optional<paxos::Value> value;  ///< The value that would be chosen, or nullopt if undetermined.
    };
    const auto missing = [this](std::size_t present) {
        return m_quorum - std::min(m_quorum, static_cast<std::uint32_t>(present));
    };
    // A new ballot needs one move to start it (a proposal or a rejection), then a quorum each of PREPARE, PROMISE and
    // ACCEPT deliveries.
    const Candidate further{1 + 3 * m_quorum, std::nullopt};
    std::vector<Candidate> candidates{further, further};
    for (const BallotVotes& vote : state.votes)
        candidates.push_back({missing(static_cast<std::size_t>(vote.acceptors.size())), vote.proposal.value});
    for (const auto& envelope : state.envelopes)  // An ACCEPT of an abandoned ballot can still be accepted.
        if (const auto* accept = std::get_if<paxos::Accept>(&envelope->message))
            candidates.push_back({m_quorum, accept->proposal.value});
    for (const auto& member : state.members) {
        const auto& proposer = member->node.proposer();
        if (!proposer || !member->isRunning) continue;
        if (proposer->phase() == PaxosPhase::Accept) candidates.push_back({m_quorum, proposer->intendedValue()});
        if (proposer->phase() != PaxosPhase::Prepare) continue;
        const auto answered = static_cast<std::size_t>(proposer->responders().size());
        const auto promises =
            static_cast<std::size_t>(std::ranges::count_if(state.envelopes, [&](const auto& envelope) {
                return envelope->to == member->node.config().self &&
                       std::holds_alternative<paxos::Promise>(envelope->message);
            }));
        candidates.push_back({missing(answered + promises) + missing(answered) + m_quorum, std::nullopt});
    }
    std::uint32_t best = UINT32_MAX;
    for (auto one = candidates.begin(); one != candidates.end(); ++one)
        for (auto other = candidates.begin(); other != one; ++other)
            if (!one->value || !other->value || *one->value != *other->value)
                best = std::min(best, one->moves + other->moves);
    return best;
}

std::optional<InvariantViolation> PaxosGame::violated(const State& state) const {
    std::set<paxos::Value> chosen;
    for (const BallotVotes& vote : state.votes)
        if (m_rules.isQuorum(vote.acceptors)) chosen.insert(vote.proposal.value);
    if (chosen.size() < 2) return std::nullopt;
    return InvariantViolation{"P-01", *chosen.begin() + " and " + *chosen.rbegin() + " were both chosen"};
}

}  // namespace qs::model_check
