#include "engine/protocols/paxos/messages.h"

#include "engine/base/overload.h"

namespace qs::paxos {

namespace {

trace::EmittedEvent sent(MessageKind kind, Ballot ballot, const Value& value = {}, Ballot other = {}) {
    trace::MessageSent event{};
    event.channel = trace::Channel::Datagram;
    event.kind = kind;
    event.content = trace::SentBallot{ballot, other, {}, false, false};
    return {event, nullptr, value};
}

}  // namespace

trace::EmittedEvent describe(const Message& message) {
    const auto with = [](trace::EmittedEvent out, bool trace::SentBallot::*flag, bool value) {
        std::get<trace::SentBallot>(std::get<trace::MessageSent>(out.event).content).*flag = value;
        return out;
    };
    return std::visit(
        overload{
            [](const Prepare& m) { return sent(MessageKind::Prepare, m.ballot); },
            [&](const Promise& m) {
                trace::EmittedEvent out =
                    m.acceptedProposal
                        ? sent(MessageKind::Promise, m.ballot, m.acceptedProposal->value, m.acceptedProposal->ballot)
                        : sent(MessageKind::Promise, m.ballot);
                return with(std::move(out), &trace::SentBallot::isFaulty, m.isAcceptedProposalCorrupt);
            },
            [](const Reject& m) { return sent(MessageKind::Reject, m.ballot, {}, m.promisedBallot); },
            [](const Accept& m) { return sent(MessageKind::Accept, m.proposal.ballot, m.proposal.value); },
            [](const Accepted& m) {
                return m.proposal ? sent(MessageKind::Accepted, m.proposal->ballot, m.proposal->value)
                                  : sent(MessageKind::Accepted, {});
            },
            [](const Chosen& m) { return sent(MessageKind::Chosen, m.proposal.ballot, m.proposal.value); },
            [&](const Ask& m) {
                return with(sent(MessageKind::Ask, {}), &trace::SentBallot::requestsBallot, m.isNewBallotRequested);
            },
        },
        message);
}

Message messageOf(const trace::MessageSent& sent, const Value& value) {
    const trace::SentBallot& content = std::get<trace::SentBallot>(sent.content);
    const auto proposalIn = [&](Ballot ballot) {
        return ballot ? std::optional(Proposal{ballot, value}) : std::nullopt;
    };
    switch (sent.kind) {
        case MessageKind::Prepare:
            return Prepare{content.ballot};
        case MessageKind::Promise:
            return Promise{content.ballot, proposalIn(content.other), content.isFaulty};
        case MessageKind::Reject:
            return Reject{content.ballot, content.other};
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
