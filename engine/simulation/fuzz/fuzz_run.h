// The base class of all fuzz runs. It owns a simulator and its checkers, and records the executed commands so that the
// run can be reproduced as a scenario.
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

namespace qs::fuzz {

/// Draws the settings of a protocol with a leader in which a server process differs from a lesson. The limits of a
/// replica are multiples of its time slice, so some seeds use a small slice, which makes it cheap to reach them.
void drawServerSettings(simulator::SimulatorConfig& config, const SeedOptions& options, Rng& rng);

class FuzzRun {
protected:
    using ConfigGenerator = simulator::SimulatorConfig (*)(const SeedOptions& options, Rng& rng);

    /// `salt` gives each kind of run a different random sequence for the same seed.
    FuzzRun(const SeedOptions& options, std::uint64_t salt, ConfigGenerator drawConfig);
    FuzzRun(const FuzzRun&) = delete;
    FuzzRun& operator=(const FuzzRun&) = delete;
    virtual ~FuzzRun() = default;

    /// Called for each trace record after the checkers have seen it.
    virtual void onRecord(const trace::Record& r) = 0;
    /// Called for each response to a simulated client.
    virtual void onResponse(const client::ResponseWithClientName&) {}
    /// Appends the steps between the last command and the end of the run.
    virtual void addFinalSteps(scenario::StepList& steps) const {
        steps.add(scenario::DelayStep{true, m_simulator.now()});
    }

    bool hasFailed() const { return !m_result.violatedCheckId.empty(); }
    /// Records a violation. Only the first violation is kept, because later ones may be its consequences.
    void reportViolation(const std::string& what, const std::string& text);
    /// Executes a command. Returns false if the simulator rejects it, in which case nothing changes.
    bool execute(const std::string& text);
    /// Returns a command that disturbs the messages of a protocol with a leader.
    std::string drawPeerMessageFault();
    void advance(VirtualTime span);
    void collectOutput();
    /// Calls `play` to perform the run and returns the run's result. A failed assertion ends the run and counts as a
    /// violation.
    template <class Play>
    SeedResult runChecked(const Play& play) {
        try {
            play();
        } catch (const CheckFailed& failed) {
            collectOutput();
            reportViolation("internal", failed.what());
        }
        return finish();
    }

    Rng m_rng;
    simulator::SimulatorConfig m_config;
    simulator::Simulator m_simulator;
    invariants::CheckerSuite m_suite;
    SeedResult m_result;

private:
    SeedResult finish();
    std::string scenarioText() const;

    std::string m_onlyCheck;
    std::optional<trace::StreamHash> m_hash;
    std::vector<std::pair<VirtualTime, std::string>> m_commands;
};

}  // namespace qs::fuzz
