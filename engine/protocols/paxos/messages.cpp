#include "engine/protocols/paxos/messages.h"

#include "engine/base/overload.h"

namespace qs::paxos {

namespace {

/// The properties of a message that the trace records. See trace::SentBallot for their meaning.
struct Description {
    MessageKind kind;
    Ballot ballot = {};
    Ballot other = {};
    Value value = {};
    bool isFaulty = false;
    bool requestsBallot = false;
};

Description descriptionOf(const Prepare& m) {
    return {.kind = MessageKind::Prepare, .ballot = m.ballot};
}

Description descriptionOf(const Promise& m) {
    Description out{.kind = MessageKind::Promise, .ballot = m.ballot, .isFaulty = m.isAcceptedProposalCorrupt};
    if (m.acceptedProposal) {
        out.other = m.acceptedProposal->ballot;
        out.value = m.acceptedProposal->value;
    }
    return out;
}

Description descriptionOf(const Reject& m) {
    return {.kind = MessageKind::Reject, .ballot = m.ballot, .other = m.promisedBallot};
}

Description descriptionOf(const Accept& m) {
    return {.kind = MessageKind::Accept, .ballot = m.proposal.ballot, .value = m.proposal.value};
}

Description descriptionOf(const Accepted& m) {
    if (!m.proposal) return {.kind = MessageKind::Accepted};
    return {.kind = MessageKind::Accepted, .ballot = m.proposal->ballot, .value = m.proposal->value};
}

Description descriptionOf(const Chosen& m) {
    return {.kind = MessageKind::Chosen, .ballot = m.proposal.ballot, .value = m.proposal.value};
}

Description descriptionOf(const Ask& m) {
    return {.kind = MessageKind::Ask, .requestsBallot = m.isNewBallotRequested};
}

}  // namespace

trace::EmittedEvent describe(const Message& message) {
    const Description description = std::visit([](const auto& m) { return descriptionOf(m); }, message);

    trace::MessageSent event{};
    event.channel = trace::Channel::Datagram;
    event.kind = description.kind;
    event.content = trace::SentBallot{.ballot = description.ballot,
                                      .other = description.other,
                                      .value = {},
                                      .isFaulty = description.isFaulty,
                                      .requestsBallot = description.requestsBallot};
    return {event, nullptr, description.value};
}

Message messageOf(const trace::MessageSent& sent, const Value& value) {
    const trace::SentBallot& content = std::get<trace::SentBallot>(sent.content);
    const auto proposalIn = [&](Ballot ballot) -> std::optional<Proposal> {
        if (!ballot) return std::nullopt;
        return Proposal{ballot, value};
    };

    switch (sent.kind) {
        case MessageKind::Prepare:
            return Prepare{content.ballot};
        case MessageKind::Promise:
            return Promise{.ballot = content.ballot,
                           .acceptedProposal = proposalIn(content.other),
                           .isAcceptedProposalCorrupt = content.isFaulty};
        case MessageKind::Reject:
            return Reject{.ballot = content.ballot, .promisedBallot = content.other};
        case MessageKind::Accept:
            return Accept{{content.ballot, value}};
        case MessageKind::Accepted:
            return Accepted{proposalIn(content.ballot)};
        case MessageKind::Chosen:
            return Chosen{{content.ballot, value}};
        default:
            QS_CHECK(sent.kind == MessageKind::Ask);
            return Ask{content.requestsBallot};
    }
}

void appendState(const Proposal& proposal, StateEncoding& out) {
    out.add(proposal.ballot);
    out.addText(proposal.value);
}

void appendState(const std::optional<Proposal>& proposal, StateEncoding& out) {
    out.add(proposal.has_value());
    if (proposal) appendState(*proposal, out);
}

void appendState(const Message& message, StateEncoding& out) {
    out.add(message.index());
    std::visit(overload{
                   [&](const Prepare& m) { out.add(m.ballot); },
                   [&](const Promise& m) {
                       out.add(m.ballot);
                       appendState(m.acceptedProposal, out);
                       out.add(m.isAcceptedProposalCorrupt);
                   },
                   [&](const Reject& m) { out.add(m.ballot, m.promisedBallot); },
                   [&](const Accept& m) { appendState(m.proposal, out); },
                   [&](const Accepted& m) { appendState(m.proposal, out); },
                   [&](const Chosen& m) {
                       appendState(m.proposal, out);
                       out.add(m.isResponse);
                   },
                   [&](const Ask& m) { out.add(m.isNewBallotRequested); },
               },
               message);
}

}  // namespace qs::paxos
