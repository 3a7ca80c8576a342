#include "engine/trace/text/transcript_paxos.h"

namespace qs::trace {

namespace {

std::string valueText(TextRef value, const Tables& t) {
    return "\"" + t.text(value) + "\"";
}

}  // namespace

std::string paxosText(const ValueOffered& e, const Tables& t) {
    return "is to propose " + valueText(e.value, t);
}

std::string paxosText(const BallotBegun& e, const Tables&) {
    return "begins ballot " + toString(e.ballot);
}

std::string paxosText(const ValueProposed& e, const Tables& t) {
    const std::string what = "proposes " + valueText(e.value, t) + " in ballot " + toString(e.ballot);
    if (!e.reporter) return what + ": no promise tells of another value";
    return what + ", because " + t.nameOf(e.reporter) + " has accepted it in ballot " + toString(e.from);
}

std::string paxosText(const BallotAbandoned& e, const Tables& t) {
    return "gives up ballot " + toString(e.ballot) + ": " + t.nameOf(e.by) + " has promised ballot " +
           toString(e.promised);
}

std::string paxosText(const BallotPromised& e, const Tables&) {
    return "promises ballot " + toString(e.ballot);
}

std::string paxosText(const ValueAccepted& e, const Tables& t) {
    return "accepts " + valueText(e.value, t) + " in ballot " + toString(e.ballot);
}

std::string paxosText(const ValueChosen& e, const Tables& t) {
    std::string acceptors;
    for (const NodeId n : NodeSet{e.acceptors}.nodes())
        acceptors += (acceptors.empty() ? "" : ", ") + t.nameOf(n);
    return "completes a quorum: " + valueText(e.value, t) + " is chosen, accepted in ballot " + toString(e.ballot) +
           " by " + acceptors;
}

std::string paxosText(const ValueLearned& e, const Tables& t) {
    return "knows that " + valueText(e.value, t) + " is chosen";
}

std::string paxosText(const VotesRead& e, const Tables& t) {
    if (!e.promised && !e.isFaulty) return "has promised and accepted nothing";
    const std::string promised = "has promised ballot " + toString(e.promised);
    if (e.isFaulty) return promised + ", and cannot read what it has accepted";
    if (!e.accepted) return promised + ", and accepted nothing";
    return promised + ", and accepted " + valueText(e.value, t) + " in ballot " + toString(e.accepted);
}

std::string ballotText(const SentBallot& content, const Tables& t) {
    if (content.asksBallot) return " for a ballot";
    if (!content.ballot) return {};
    std::string out = " " + toString(content.ballot);
    if (content.isFaulty) return out + ", cannot read what it has accepted";
    if (content.other && content.value.index == 0) return out + ", has promised " + toString(content.other);
    if (content.other) return out + ", has accepted " + valueText(content.value, t) + " in " + toString(content.other);
    return content.value.index == 0 ? out : out + " " + valueText(content.value, t);
}

}  // namespace qs::trace
