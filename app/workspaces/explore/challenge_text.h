// The texts of the challenges: the goal, the rules, the moves, and the reason for which a try failed.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/common/challenge.h"
#include "engine/simulation/model_check/paxos_coach.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

class ChallengeText {
    Q_DECLARE_TR_FUNCTIONS(ChallengeText)
public:
    static QString title(Challenge::Kind kind);
    static QString goal(Challenge::Kind kind);
    /// The rules by which the ensemble would play the challenge: Paxos, or with one mistake.
    static QString rules(ProtocolVariant variant, const Challenge& challenge);
    /// Reason why a second value cannot be chosen: who told whom. Requires: the try was lost.
    static QString failure(const Challenge::Defeat& failure, const trace::Tables& tables);
    /// The same of the try before this one.
    static QString previousFailure(const Challenge::Defeat& failure, const trace::Tables& tables);
    /// The move as an order to the player, without a full stop.
    static QString move(const explorer::PaxosMove& move, const trace::Tables& tables);
    /// All moves, a line each. Messages of one kind and ballot that are delivered one after the other share a line.
    static QStringList schedule(const std::vector<explorer::PaxosMove>& moves, const trace::Tables& tables);

private:
    static QString deliver(const explorer::PaxosMove& move, NodeSet acceptors, const trace::Tables& tables);
};

}  // namespace qs::app
