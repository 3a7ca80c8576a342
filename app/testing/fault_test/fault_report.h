// The results of a fault test, and their forms as text, JSON and JUnit XML. json-output.md specifies the JSON
// objects.
#pragma once

#include <QCoreApplication>
#include <QJsonObject>

#include "app/testing/fault_test/explanation.h"
#include "app/testing/fault_test/fault_plan.h"

namespace qs::testing {

/// One pair of a request and a fault.
struct FaultRun {
    PlannedRun plan;
    Judgment judgment = {};  ///< The judgment of the first attempt.
    Explanation explanation = {};
    int attemptCount = 0;  ///< The attempts that have reached the fault.
    int failureCount = 0;  ///< The attempts that have failed with the same outcome.
    bool isAccepted = false;
    bool wasWorkloadInterrupted = false;  ///< See InstanceOutcome, also for the next member.
    std::set<Probe> undecidedProbes = {};
    VirtualTime duration = {};  ///< Of the first attempt. Before that, it is an estimate.
    QString output = {};        ///< The last lines of the program's output.
    // The following are set only for a failure. They are empty if the file was not kept.
    QString scenarioFile = {};
    QString recordingFile = {};
    QString outputFile = {};
    QString reproduction = {};  ///< The shell command that plays the scenario.

    bool isFlaky() const { return isFailure(judgment.outcome) && failureCount < attemptCount; }
    QString title() const;
    /// Returns the fault and the request as in acceptanceLine().
    QString place() const;
    /// Returns the line that accepts this failure. It names no client or occurrence, which depend on timing.
    QString acceptanceLine() const;
};

class FaultReport {
    Q_DECLARE_TR_FUNCTIONS(FaultReport)
public:
    /// The failed runs that have one cause. The first one is repeated to confirm the finding.
    using Finding = std::vector<const FaultRun*>;

    std::vector<FaultRun> runs;
    QStringList notes;
    QString error;                              ///< Why the test is incomplete, or empty.
    std::optional<VirtualTime> dryRunEstimate;  ///< Set if the runs are only listed.
    bool comparesNothing = false;               ///< The program leaves no data and no output, and has no probes.
    bool allowsErrors = false;
    bool usesFixture = false;  ///< The texts name the arguments of the marker of pytest instead of options.

    /// Returns true if the run makes the test fail.
    bool counts(const FaultRun& run) const;
    /// Returns the findings that make the test fail, worst first.
    std::vector<Finding> findings() const;
    int countOf(FaultOutcome outcome) const;
    /// Returns the number of runs that have an outcome.
    int attemptedCount() const;
    /// Returns false if so many attempted runs were not reached or not tested that the absence of findings means
    /// little.
    bool hasReachedEnough() const;
    /// Returns the indices of the selected runs, in the order in which they are made.
    std::vector<std::size_t> selectedRuns() const;
    /// Requires: `run` is an element of `runs`.
    std::size_t indexOf(const FaultRun& run) const { return static_cast<std::size_t>(&run - runs.data()); }

    QString toText() const;
    QJsonObject toJson() const;
    QJsonObject toJson(const FaultRun& run) const;
    QByteArray toJunitXml(const QString& suiteName) const;

private:
    static QString describe(const Finding& finding);
    QString listPlan() const;
    QString headline() const;
    /// Returns an empty string unless the test has passed without comparing anything.
    QString caveat() const;
    /// Returns the headline and the number of runs with each outcome.
    QString summary() const;
    /// Returns `notes`, and what was left out or tolerated.
    QStringList allNotes() const;
};

}  // namespace qs::testing
