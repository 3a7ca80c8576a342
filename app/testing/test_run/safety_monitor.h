// Runs the probes of the conditions that must always hold: --is-leader for each instance, and --invariant.
#pragma once

#include <QTimer>

#include "app/testing/test_run/leader_answers.h"
#include "app/testing/test_run/repeated_command.h"
#include "app/testing/test_run/tested_program.h"

namespace qs::testing {

class SafetyMonitor : public QObject {
    Q_OBJECT
public:
    /// With this exit code, the command of --invariant says that it could not tell, as for `git bisect run`.
    static constexpr int UndecidedExitCode = 125;

    /// The arguments must outlive this object.
    SafetyMonitor(const RunOptions& options, const RunTrace& trace, const TestedProgram& program,
                  InstanceTracker& instances);

    /// Requires: the program has started. `audit` must outlive this object.
    void start(const analysis::FaultAudit& audit);
    void stop();
    /// Call this after stop(). It runs the command of --invariant once more, and processes events meanwhile. A run that
    /// `hasPassed` so far fails if that command has never decided.
    void finish(bool hasPassed);

    /// Call this repeatedly. It returns true once answers since the first call show one leader, which no fault has
    /// disabled. For a takeover, that must be another one than in roles(). Otherwise, this sets roles().
    Result<bool> pollSingleLeader(bool isTakeover);
    /// Makes the next pollSingleLeader() a first call.
    void stopPolling() { m_pollingSince.reset(); }
    /// Returns the leader, followed by the standbys in the order in which they have queued. It is empty at first.
    const std::vector<std::size_t>& roles() const { return m_roles; }

    /// Returns true while the run must not end: two instances claim to lead, or the only one that does may have been
    /// replaced without knowing it. After a proof of two leaders, this lasts only long enough to show how long they
    /// led.
    bool isUndecided() const { return m_isUndecided; }
    /// Call this when the steps have ended. Two instances that keep claiming to lead then fail even without a proof.
    void demandDecision() { m_doubtSince = m_trace.now(); }

    /// Returns the first violation or unusable probe, or nullopt. It is final.
    const std::optional<Verdict>& failure() const { return m_failure; }
    /// Removes what a command has printed from the message of failure().
    void hideOutput();
    /// Returns the instances of a TwoLeaders failure. Otherwise, returns those that claim to lead.
    std::vector<std::size_t> leaders() const;
    /// Returns --invariant if it could not tell at the end, and --is-leader if it has ever exceeded its time.
    const std::set<Probe>& undecidedProbes() const { return m_undecidedProbes; }
    /// Returns the output of a failed invariant, and that of --is-leader if it is the probe of the failed step.
    std::map<Probe, QString> failedProbes(std::optional<Probe> ofFailedStep) const;

signals:
    /// failure() or isUndecided() has changed.
    void stateChanged();

private:
    void poll();
    void askInstance(std::size_t instance, RepeatedCommand& command);
    /// Returns true if an attempt has ended.
    bool pollInvariant();
    /// Returns the instances whose latest answer is that they lead.
    std::vector<std::size_t> claimants() const;
    void lookForTwoLeaders();
    bool mayHaveTwoLeaders() const;
    bool canAsk(std::size_t instance) const;
    void assignRoles(std::size_t leader);
    /// Fails the run and returns true if the command cannot run or hangs, although there has been no fault.
    bool rejectUnusable(Probe probe, const RepeatedCommand& command, const RepeatedCommand::Attempt& attempt);
    void fail(VerdictKind kind, VirtualTime time, const std::string& message, const QString& output = {});

    const RunOptions& m_options;
    const RunTrace& m_trace;
    const TestedProgram& m_program;
    InstanceTracker& m_instances;
    const analysis::FaultAudit* m_audit = nullptr;  ///< Set by start().
    QTimer m_timer;

    std::map<std::size_t, RepeatedCommand> m_leaderProbes;  ///< By instance.
    LeaderAnswers m_answers;
    std::optional<VirtualTime> m_pollingSince;
    std::vector<std::size_t> m_roles;
    std::vector<std::size_t> m_twoLeaders;
    bool m_isUndecided = false;
    /// The steps have ended, and nobody has been stepping down since.
    VirtualTime m_doubtSince = VirtualTime::never();

    std::optional<RepeatedCommand> m_invariant;
    bool m_hasInvariantEverHeld = false;
    std::set<Probe> m_undecidedProbes;
    std::optional<Verdict> m_failure;
    std::string m_messageWithoutOutput;  ///< Of `m_failure`.
};

}  // namespace qs::testing
