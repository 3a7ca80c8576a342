// Evaluates one attempt at a challenge from the run's trace.
#pragma once

#include "app/common/challenge.h"
#include "app/model/history/trace_index.h"
#include "engine/simulation/model_check/paxos_coach.h"

namespace qs::workspaces {

class ChallengeEvaluator final : private analysis::Projection {
public:
    enum class Verdict : std::uint8_t {
        InProgress,
        Won,  ///< The player got two values chosen. Applies only to the BreakSafety challenge.
        /// The goal is unreachable: a second value can no longer be chosen (BreakSafety), or a value was chosen
        /// (PreventProgress).
        Lost,
        /// The attempt appears lost, but a protocol bug may still allow a win, so the solver must decide. Applies only
        /// to BreakSafety with a buggy variant.
        Undetermined,
        Invalid,  ///< The user broke a rule of the challenge.
    };

    /// `index` must belong to a Paxos ensemble in which each node has a single role.
    ChallengeEvaluator(const model::TraceIndex& index, Challenge::Kind kind);

    /// Processes new trace records. Returns true if there were any.
    bool update();

    Verdict verdict() const { return m_verdict; }
    /// Returns the reason why the attempt is lost or appears to be lost.
    const Challenge::DefeatReason& failureReason() const { return m_failure; }
    /// Returns the number of messages delivered before a value was first chosen.
    int deliveredMessageCount() const { return m_deliveredCount; }
    /// Returns true if a message between two running nodes was dropped before a value was chosen.
    bool hasDroppedMessage() const { return m_hasDroppedMessage; }
    /// Returns the number of commands that the user has issued.
    int moveCount() const { return m_moveCount; }
    /// Returns a model of the run's current state, which is the starting point of the solver's search.
    const model_check::PaxosCoach& solverModel() const { return m_coach; }

private:
    void apply(const trace::Record& r) override;
    Verdict evaluate();
    Challenge::DefeatReason currentFailure() const;

    const model::TraceIndex& m_index;
    const Challenge::Kind m_kind;
    model_check::PaxosCoach m_coach;
    std::uint64_t m_processedRecords = 0;
    NodeSet m_down;  ///< Nodes that were running and are now crashed or frozen.
    bool m_hadTooManyDown = false;
    bool m_hasDroppedMessage = false;
    int m_deliveredCount = 0;
    int m_moveCount = 0;
    bool m_isValueChosen = false;
    Verdict m_verdict = Verdict::InProgress;
    Challenge::DefeatReason m_failure;
};

}  // namespace qs::workspaces
