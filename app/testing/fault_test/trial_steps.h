// The scenario steps of the runs of a fault test, and how long those runs take.
#pragma once

#include "app/testing/fault_test/fault_plan.h"

namespace qs::testing {

/// What the fault-free runs have shown.
struct ProgramProfile {
    VirtualTime duration = {};          ///< Of the slowest run.
    VirtualTime sessionTimeout = {};    ///< The longest one.
    std::size_t sessionCount = 0;       ///< The sessions that a service always has connected at the end.
    std::size_t readySessionCount = 0;  ///< The sessions that it always has opened when it is first ready.
    bool hasForeignSession = false;     ///< See ProgramState.
    bool hasSeenLeader = false;         ///< The command of --is-leader has succeeded.
    /// For each pattern of --znode, the matches that a service always has at the end.
    std::map<std::string, std::size_t> znodeCounts = {};
    std::vector<scenario::ExpectProgram> footprint = {};  ///< See footprintOf().
    /// If what a service holds changes with time alone, the age at which that was seen. Runs then observe it this long.
    VirtualTime settlingTime = {};
    bool canRepeatWorkload = false;  ///< The workload and the check also succeed if the workload runs twice.
    bool canHandOver = false;        ///< The instances lead in turn if each leader is taken away.

    void add(const ProgramHistory& run, VirtualTime runDuration, const FaultTestOptions& options);
};

class TrialSteps {
public:
    /// `options` must outlive this object.
    TrialSteps(const FaultTestOptions& options, const ProgramProfile& profile)
        : m_options(options), m_profile(profile) {}

    /// Returns how long each step may wait in a run with this fault, or in one without faults.
    VirtualTime limitFor(std::optional<RequestFault> fault) const;
    /// Returns how long such a run probably takes if it passes.
    VirtualTime estimateFor(std::optional<RequestFault> fault) const;

    /// Returns how many of the steps of forLearning() wait until a service works.
    std::size_t readyStepCount() const;

    // These return one step per line.
    /// Returns the steps that precede the fault in a run with a fault, so that such a run sends the same requests.
    std::string forLearning() const;
    /// Returns the steps that use a service once, and then leave it alone.
    std::string forIdleTime(VirtualTime time) const;
    /// Returns the steps of a run with a fault, without the fault.
    std::string forControl() const;
    /// Returns the steps that run a program that exits, and then run one of its instances again.
    std::string forSecondRun(std::size_t instance, bool awaitsExpiry) const;
    // These show whether the end of a service's runs also succeeds without a fault.
    std::string forSecondWorkload() const;
    std::string forHandover() const;
    /// Returns the steps that fire a service's data watch. They write `data` to the znode, or else create that.
    std::string forWatchEvent(const std::string& path, const std::optional<std::string>& data) const;
    /// The steps also fail as long as the program leaves the data or the output in `differences`.
    std::string forFault(const PlannedRun& plan, const Differences& differences = {}) const;

private:
    std::string expectWorking(VirtualTime limit, const std::map<std::string, std::size_t>& znodeCounts = {}) const;
    std::string expectProbe(Probe probe, VirtualTime limit) const;
    std::string expectSessions(VirtualTime limit) const;
    std::string expectLeadership(VirtualTime limit) const;
    std::string forService(const PlannedRun& plan) const;
    std::string driveService(VirtualTime limit) const;
    std::string useAgain(VirtualTime limit) const;
    std::string handOver(VirtualTime limit) const;
    std::string demandProof(VirtualTime limit) const;
    std::string forProgram(const command::Inject& inject, const Differences& differences) const;

    const FaultTestOptions& m_options;
    const ProgramProfile m_profile;
};

}  // namespace qs::testing
