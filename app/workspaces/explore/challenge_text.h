// Text for the challenges: the goal, the rules, the moves, and why an attempt failed.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/common/challenge.h"
#include "engine/simulation/model_check/paxos_coach.h"
#include "engine/trace/record/tables.h"

namespace qs::workspaces {

class ChallengeText {
    Q_DECLARE_TR_FUNCTIONS(ChallengeText)
public:
    static QString title(Challenge::Kind kind);
    static QString goal(Challenge::Kind kind);
    /// Returns the name of the protocol variant: correct Paxos, or Paxos with one bug.
    static QString variantName(ProtocolVariant variant, const Challenge& challenge);
    /// Explains why a second value can no longer be chosen. Call this only for a failed attempt.
    static QString failureExplanation(const Challenge::DefeatReason& failureExplanation, const trace::Tables& tables);
    /// Explains why the previous attempt failed.
    static QString previousFailureExplanation(const Challenge::DefeatReason& failure, const trace::Tables& tables);
    /// Formats the move as an instruction to the player, without a final period.
    static QString describeMove(const model_check::PaxosMove& move, const trace::Tables& tables);
    /// Formats the moves one per line. Consecutive deliveries of the same message type and ballot share a line.
    static QStringList describeMoves(const std::vector<model_check::PaxosMove>& moves, const trace::Tables& tables);

private:
    static QString describeDelivery(const model_check::PaxosMove& move, NodeSet acceptors, const trace::Tables& tables);
};

}  // namespace qs::workspaces
