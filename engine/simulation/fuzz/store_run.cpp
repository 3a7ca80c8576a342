#include "engine/simulation/fuzz/fault_injection_run.h"
#include "engine/simulation/fuzz/fault_plan.h"

namespace qs::fuzz {

namespace {

/// The message kinds that a fault may target. An empty string means all kinds.
const std::vector<std::string> StoreKinds{"", "WRITE", "KEPT", "READ", "DIGEST", "LIST"};

simulator::SimulatorConfig drawStoreConfig(const SeedOptions& options, Rng& rng) {
    simulator::SimulatorConfig c = drawBaseConfig(Protocol::Eventual, options, rng);
    c.eventualSettings.antiEntropyInterval = VirtualTime::ofMs(rng.uniformBetween(200, 1000));
    c.eventualSettings.hintedHandoff = rng.withProbability(3, 4);
    c.snapCount = static_cast<std::size_t>(rng.uniformBetween(5, 100));
    // In every third run, each request needs responses from several replicas, up to a majority.
    if (const auto variation = static_cast<int>(options.seed / 3 % 1000); options.seed % 3 == 0) {
        const int majority = c.voterCount / 2 + 1;
        c.eventualSettings.rules = {1 + variation % majority, 1 + variation / majority % majority};
    }
    c.eventualSettings.rules.keepsSiblings = options.seed % 7 == 0;
    return c;
}

class StoreRun : FaultInjectionRun {
public:
    explicit StoreRun(const SeedOptions& options) : FaultInjectionRun(options, 5, drawStoreConfig) {}

    SeedResult run() {
        return runChecked([this] {
            for (int n = 1; n <= m_config.voterCount; ++n)
                execute("client c" + std::to_string(n) + " at " + std::to_string(n));
            execute("client mover at all");
            runFaultPhase();
            runRecoveryPhase();
        });
    }

private:
    void onRecord(const trace::Record& r) override {
        const auto* kept = trace::as<trace::VersionStored>(r);
        if (kept && m_simulator.tables().zxid(kept->txn).epoch().value == r.node.value)
            ++m_result.totals.committedOperations;
    }

    // --- Clients ---------------------------------------------------------------------------------------------------

    std::string drawPath() {
        static constexpr const char* Paths[] = {"/a", "/b", "/c", "/c/x", "/c/y"};
        return Paths[m_rng.uniformBelow(5)];
    }
    std::string drawRequest() {
        const std::string path = drawPath();
        const std::string value = " v" + std::to_string(m_result.totals.submittedOperations);
        const std::uint64_t roll = m_rng.uniformBelow(8);
        if (roll < 2) return "create " + path + value;
        if (roll < 3) return "delete " + path;
        if (roll < 4) return "ls " + path;
        if (roll < 5) return "get " + path;
        return "set " + path + value;
    }
    /// Sends a request, sometimes followed immediately by a read.
    void submitRequest() {
        const auto client = m_rng.uniformBelow(static_cast<std::uint64_t>(m_config.voterCount) + 1);
        const std::string name = client == 0 ? "mover" : "c" + std::to_string(client);
        if (execute("client " + name + ": " + drawRequest())) ++m_result.totals.submittedOperations;
        if (m_rng.withProbability(1, 3) && execute("client " + name + ": get " + drawPath()))
            ++m_result.totals.submittedOperations;
    }
    void onResponse(const client::ResponseWithClientName& response) override {
        ++(response.connectionLoss ? m_result.totals.connectionLosses : m_result.totals.acknowledgedOperations);
    }

    // --- Phases ----------------------------------------------------------------------------------------------------

    /// Returns a random fault. Clock skew can make an earlier write overwrite a later one, but this violates no
    /// invariant.
    std::string drawFault() {
        if (m_usesMachineFaults && m_rng.withProbability(1, 10)) {
            const std::string ahead = std::to_string(m_rng.uniformBetween(0, 5000));
            return "skew " + randomNode() + ' ' + ahead + "ms";
        }
        if (m_rng.withProbability(1, 10)) return "cut " + randomNode() + "<->all";
        return drawFaultCommand(StoreKinds);
    }

    /// Injects faults under client load. The phase is extended until the run has enough responses to be meaningful.
    void runFaultPhase() {
        const VirtualTime end{m_rng.uniformBetween(MaxFaultPhaseDuration.us / 8, MaxFaultPhaseDuration.us)};
        const auto isShort = [this] { return m_result.totals.acknowledgedOperations < SeedResult::MinResponses; };
        while (!hasFailed() && (m_simulator.now() < end || (isShort() && m_simulator.now() < MaxFaultPhaseDuration))) {
            if (m_rng.withProbability(1, 3)) submitRequest();
            if (m_rng.withProbability(1, 12) && execute(drawFault())) ++m_result.totals.faultCommandCount;
            advance(StepDuration);
        }
    }

    /// Waits for the servers to converge. The wait exceeds the time limit of invariant A-02, so that the checker
    /// reports a violation before the run times out.
    void runRecoveryPhase() {
        if (hasFailed()) return;
        clearFaults();
        execute("restart all");
        const TimeLimits limits = m_simulator.timeLimits();
        const VirtualTime end = m_simulator.now() + VirtualTime{12 * limits.tick.us + 30 * limits.connectTimeout.us};
        while (!hasFailed() && m_simulator.now() < end)
            advance(VirtualTime::ofMs(100));
        if (!m_simulator.hasConverged())
            reportViolation("liveness", "the servers have different data: " + m_simulator.status());
    }
};

}  // namespace

SeedResult fuzzStoreWithSeed(const SeedOptions& options) {
    return StoreRun(options).run();
}

}  // namespace qs::fuzz
