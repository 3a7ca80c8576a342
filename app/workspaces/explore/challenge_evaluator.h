// Judges one try of a challenge by the trace of its run.
#pragma once

#include "app/common/challenge.h"
#include "app/model/history/trace_index.h"
#include "engine/simulation/model_check/paxos_coach.h"

namespace qs::app {

class ChallengeEvaluator final : private Projection {
public:
    enum class Verdict : std::uint8_t {
        Open,
        Won,           ///< BreakIt: two values are chosen
        Lost,          ///< BreakIt: no second value can be chosen any more. StallIt: a value is chosen
        Undetermined,  ///< BreakIt with a mistake in the rules: lost, unless the coach knows a way
        Invalid,       ///< a rule of the game was broken
    };

    /// Requires: the index follows an ensemble of Paxos in which each node has one role.
    ChallengeEvaluator(const TraceIndex& index, Challenge::Kind kind);

    /// Takes in the new records of the run. Returns whether there were any.
    bool update();

    Verdict verdict() const { return m_verdict; }
    /// Why the try is lost, or seems to be.
    const Challenge::Defeat& failure() const { return m_failure; }
    /// Number of messages delivered, up to the first choice of a value.
    int deliveredCount() const { return m_deliveredCount; }
    /// Whether a message was lost before a value was chosen, with both ends up.
    bool hasLostMessage() const { return m_hasLostMessage; }
    /// Number of commands that the user has given.
    int moveCount() const { return m_moveCount; }
    /// The coach, at the state of the run.
    const explorer::PaxosCoach& coach() const { return m_coach; }

private:
    void apply(const trace::Record& r) override;
    Verdict evaluate();
    Challenge::Defeat currentFailure() const;

    const TraceIndex& m_index;
    const Challenge::Kind m_kind;
    explorer::PaxosCoach m_coach;
    std::uint64_t m_processedRecords = 0;
    NodeSet m_down;  ///< nodes that have run, and are crashed or frozen
    bool m_hadTooManyDown = false;
    bool m_hasLostMessage = false;
    int m_deliveredCount = 0;
    int m_moveCount = 0;
    bool m_isValueChosen = false;
    Verdict m_verdict = Verdict::Open;
    Challenge::Defeat m_failure;
};

}  // namespace qs::app
