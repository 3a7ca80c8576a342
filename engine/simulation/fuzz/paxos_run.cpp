#include <optional>
#include <set>

#include "engine/simulation/fuzz/fault_injection_run.h"
#include "engine/simulation/fuzz/fault_plan.h"
#include "engine/simulation/fuzz/goal_tracker.h"

namespace qs::fuzz {

namespace {

/// The message kinds that a fault may target. An empty string means all kinds.
const std::vector<std::string> Kinds{"", "PREPARE", "PROMISE", "ACCEPT", "ACCEPTED", "REJECT"};

simulator::SimulatorConfig drawPaxosConfig(const SeedOptions& options, Rng& rng) {
    simulator::SimulatorConfig c = drawBaseConfig(Protocol::Paxos, options, rng);
    c.paxosSettings.retryInterval = VirtualTime::ofMs(rng.uniformBetween(50, 300));
    c.paxosSettings.backoff = static_cast<BackoffPolicy>(rng.uniformBelow(3));
    const int proposers = static_cast<int>(rng.uniformBetween(2, 3));
    const int learners = static_cast<int>(rng.uniformBetween(1, 2));
    c.paxosSettings.rules = rng.withProbability(1, 3)
                                ? PaxosRules::withCombinedRoles(options.replicaCount)
                                : PaxosRules::withSeparateRoles(proposers, options.replicaCount, learners);
    return c;
}

class PaxosRun : FaultInjectionRun {
public:
    explicit PaxosRun(const SeedOptions& options)
        : FaultInjectionRun(options, 3, drawPaxosConfig),
          m_allowCorruption(options.replicaCount > 2 && m_rng.withProbability(1, 2)) {}

    SeedResult run() {
        SeedResult out = runChecked([this] {
            runFaultPhase();
            runRecoveryPhase();
        });
        out.totals.epochChanges = m_ballots.size();
        out.totals.goalCounts = m_goals.counts();
        return out;
    }

private:
    void onRecord(const trace::Record& r) override {
        m_goals.observe(r, m_simulator.tables());
        if (const auto* begun = trace::as<trace::BallotStarted>(r)) m_ballots.insert(begun->ballot);
        if (trace::as<trace::ValueChosen>(r)) ++m_result.totals.committedOperations;
        if (trace::as<trace::ValueLearned>(r)) m_informed.insert(r.node);
        if (trace::as<trace::NodeKilled>(r)) m_informed.erase(r.node);
    }

    void propose() {
        static constexpr const char* Values[] = {"tea", "coffee", "cocoa", "milk"};
        const std::string node = randomNodeOf(m_config.paxosSettings.rules.proposers);
        if (execute("propose " + node + ' ' + Values[m_rng.uniformBelow(4)])) ++m_result.totals.submittedOperations;
    }

    /// Corrupts an acceptor's disk. A run always corrupts the same acceptor, so that the other acceptors retain the
    /// chosen value.
    void corruptOneDisk() {
        if (!m_corruptedAcceptor) m_corruptedAcceptor = randomNodeOf(m_config.paxosSettings.rules.acceptors);
        execute("kill " + *m_corruptedAcceptor);
        if (execute("disk " + *m_corruptedAcceptor + " rot")) ++m_result.totals.faultCommandCount;
        execute("restart " + *m_corruptedAcceptor);
    }

    void runFaultPhase() {
        const VirtualTime end{m_rng.uniformBetween(MaxFaultPhaseDuration.us / 8, MaxFaultPhaseDuration.us)};
        while (!hasFailed() && m_simulator.now() < end) {
            if (m_rng.withProbability(1, 12)) propose();
            if (m_rng.withProbability(1, 6) && execute(drawFaultCommand(Kinds))) ++m_result.totals.faultCommandCount;
            if (m_allowCorruption && m_rng.withProbability(1, 60)) corruptOneDisk();
            advance(StepDuration);
        }
    }

    // --- Recovery phase --------------------------------------------------------------------------------------------

    /// Returns the time allowed for recovery. It exceeds the time limit of invariant P-13, so that the checker reports
    /// a violation before the run times out.
    VirtualTime recoveryTimeout() const {
        const TimeLimits limits = m_simulator.timeLimits();
        return VirtualTime{20 * (limits.tick.us * 4 + limits.connectTimeout.us * 3)};
    }

    /// Returns true if the final proposer and all running learners have learned the chosen value.
    bool allLearned() const {
        NodeSet learners = NodeSet::of(m_finalProposer);
        for (const NodeId n : m_config.paxosSettings.rules.learners.nodes())
            if (m_simulator.isAlive(n)) learners.insert(n);
        return learners.without(m_informed).empty();
    }

    void runRecoveryPhase() {
        if (hasFailed()) return;
        clearFaults();
        // Restarting the proposers makes them forget their values.
        const NodeSet& proposers = m_config.paxosSettings.rules.proposers;
        for (const NodeId n : proposers.nodes())
            execute("kill " + toString(n));
        execute("restart all");
        std::vector<NodeId> running;
        for (const NodeId n : proposers.nodes())
            if (m_simulator.isAlive(n)) running.push_back(n);
        m_finalProposer = running[m_rng.uniformBelow(running.size())];
        execute("propose " + toString(m_finalProposer) + " water");
        ++m_result.totals.submittedOperations;
        const VirtualTime deadline = m_simulator.now() + recoveryTimeout();
        while (!hasFailed() && !allLearned() && m_simulator.now() < deadline)
            advance(StepDuration);
        if (!allLearned()) {
            execute("heal all");  // Produce a trace record, because the checkers run only on new records.
            collectOutput();
        }
        if (allLearned()) {
            ++m_result.totals.acknowledgedOperations;
        } else {
            reportViolation("liveness", "the proposer or a learner had not learned the chosen value " +
                                            toString(recoveryTimeout()) +
                                            " after the faults were cleared: " + m_simulator.status());
        }
    }

    GoalTracker m_goals{m_simulator.membership()};
    std::set<Ballot> m_ballots;  ///< All ballots started so far.
    NodeSet m_informed;          ///< Nodes that have learned the chosen value.
    NodeId m_finalProposer;      ///< The only active proposer in the recovery phase.
    bool m_allowCorruption = false;
    std::optional<std::string> m_corruptedAcceptor;
};

}  // namespace

SeedResult fuzzPaxosWithSeed(const SeedOptions& options) {
    return PaxosRun(options).run();
}

}  // namespace qs::fuzz
