// Base of every run of a swarm: a Lab with its checks, the commands that were given to it, and the verdict. The
// commands make a scenario that repeats the run.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/stream/stream_hash.h"

namespace qs::campaign {

class FuzzRun {
protected:
    using DrawConfig = sim::SimulatorConfig (*)(const SeedOptions& options, Rng& rng);

    /// `salt` gives each kind of run a different random sequence for the same seed.
    FuzzRun(const SeedOptions& options, std::uint64_t salt, DrawConfig drawConfig);
    FuzzRun(const FuzzRun&) = delete;
    FuzzRun& operator=(const FuzzRun&) = delete;
    virtual ~FuzzRun() = default;

    /// Takes part of a record that the checks have judged.
    virtual void onRecord(const trace::Record& r) = 0;
    /// Takes the answer to a simulated client.
    virtual void onResponse(const client::NamedResponse&) {}
    /// Adds the steps that lead from the last command to the end of the run.
    virtual void addFinalSteps(scenario::Steps& steps) const { steps.add(scenario::Delay{true, m_simulator.now()}); }

    bool hasFailed() const { return !m_result.violated.empty(); }
    /// Notes a violation. Only the first one counts, since others may follow from it.
    void reportViolation(const std::string& what, const std::string& text);
    /// Executes a command. Returns false, without any effect, if the command is impossible at this moment.
    bool execute(const std::string& text);
    void advance(VirtualTime span);
    void collect();
    /// Calls `play`, and completes and returns the result. A failed internal check ends the run as a violation.
    template <class Play>
    SeedResult runChecked(const Play& play) {
        try {
            play();
        } catch (const CheckFailed& failed) {
            collect();
            reportViolation("internal", failed.what());
        }
        return finish();
    }

    Rng m_rng;
    sim::SimulatorConfig m_config;
    sim::Simulator m_simulator;
    check::Suite m_suite;
    SeedResult m_result;

private:
    SeedResult finish();
    std::string scenarioText() const;

    std::string m_onlyCheck;
    std::optional<trace::StreamHash> m_hash;
    std::vector<std::pair<VirtualTime, std::string>> m_commands;
};

}  // namespace qs::campaign
