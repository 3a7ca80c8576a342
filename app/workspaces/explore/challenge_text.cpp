#include "app/workspaces/explore/challenge_text.h"

#include "app/model/store/text.h"
#include "app/model/text/paxos_text.h"

namespace qs::app {

QString ChallengeText::title(Challenge::Kind kind) {
    return kind == Challenge::Kind::BreakIt ? tr("Break it") : tr("Stall it");
}

QString ChallengeText::goal(Challenge::Kind kind) {
    return kind == Challenge::Kind::BreakIt
               ? tr("Get two different values chosen. You control the network and can delay, drop or duplicate "
                    "messages.")
               : tr("Prevent a value from being chosen for as long as you can. Every message must eventually be "
                    "delivered, and at most one node may be down at a time.");
}

QString ChallengeText::rules(ProtocolVariant variant, const Challenge& challenge) {
    switch (variant) {
        case ProtocolVariant::IgnoreAccepted:
            return tr("Accepted values are ignored");
        case ProtocolVariant::Forgetful:
            return tr("Promises are lost in a crash");
        case ProtocolVariant::HalfQuorum: {
            const int acceptors = challenge.acceptorsUnder(variant);
            return tr("Quorum is only %1 of %2 acceptors").arg(acceptors / 2).arg(acceptors);
        }
        case ProtocolVariant::None:
        case ProtocolVariant::EarlyAck:
            break;
    }
    return tr("Correct Paxos");
}

QString ChallengeText::failure(const Challenge::Defeat& failure, const trace::Tables& tables) {
    const QString value = toQString(failure.value);
    if (failure.adopter)
        return tr("%1 reported %3 to %2, so %2 proposes %3.")
            .arg(nodePhrase(failure.reporter, tables), nodePhrase(failure.adopter, tables), value);
    if (failure.holders.empty()) return tr("Only %1 can still be chosen.").arg(value);
    return tr("Every quorum includes %1, which will report %2.").arg(anyNodePhrase(failure.holders, tables), value);
}

QString ChallengeText::previousFailure(const Challenge::Defeat& failure, const trace::Tables& tables) {
    const QString value = toQString(failure.value);
    if (failure.adopter)
        return tr("Last time, %1 reported %3 to %2, so %2 had to propose %3.")
            .arg(nodePhrase(failure.reporter, tables), nodePhrase(failure.adopter, tables), value);
    return tr("Last time, only %1 could still be chosen.").arg(value);
}

QString ChallengeText::deliver(const explorer::PaxosMove& move, NodeSet acceptors, const trace::Tables& tables) {
    const QString message = fromLatin1(toString(move.message)) + u' ' + toQString(move.ballot);
    const bool isReply = move.message == MessageKind::Promise || move.message == MessageKind::Reject;
    return (isReply ? tr("Deliver %1 from %2") : tr("Deliver %1 to %2")).arg(message, nodesPhrase(acceptors, tables));
}

QString ChallengeText::move(const explorer::PaxosMove& move, const trace::Tables& tables) {
    const QString node = nodePhrase(move.node, tables);
    switch (move.kind) {
        case explorer::PaxosMove::Kind::Propose:
            return tr("Have %2 propose %1").arg(toQString(move.value), node);
        case explorer::PaxosMove::Kind::Repeat:
            return tr("Fire the timer on %1 so that it resends").arg(node);
        case explorer::PaxosMove::Kind::Crash:
            return tr("Crash and restart %1").arg(node);
        case explorer::PaxosMove::Kind::Start:
            return tr("Restart %1").arg(node);
        case explorer::PaxosMove::Kind::Deliver:
            break;
    }
    return schedule({move}, tables).join(QString());
}

QStringList ChallengeText::schedule(const std::vector<explorer::PaxosMove>& moves, const trace::Tables& tables) {
    QStringList out;
    NodeSet acceptors;
    for (std::size_t i = 0; i < moves.size(); ++i) {
        const explorer::PaxosMove& each = moves[i];
        if (each.kind != explorer::PaxosMove::Kind::Deliver) {
            out << move(each, tables);
            continue;
        }
        acceptors.insert(each.from == each.ballot.proposer() ? each.node : each.from);
        const bool continuesGroup = i + 1 < moves.size() && moves[i + 1].kind == each.kind &&
                                    moves[i + 1].message == each.message && moves[i + 1].ballot == each.ballot;
        if (continuesGroup) continue;
        out << deliver(each, acceptors, tables);
        acceptors.clear();
    }
    return out;
}

}  // namespace qs::app
