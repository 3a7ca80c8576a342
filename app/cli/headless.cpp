#include "app/cli/headless.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/cli/diagnostic.h"
#include "app/cli/headless_run.h"

namespace qs::app {

namespace {

constexpr int CannotWrite = 2;

/// Runs the backend. If `play` is set, plays that scenario and stores its result in `report`.
int run(const AnyBackendOptions& kind, const QString& traceFile, bool asDaemon,
        const std::optional<scenario::Scenario>& play, std::optional<scenario::ScenarioReport>& report) {
    std::unique_ptr<TraceFile> trace;
    if (!traceFile.isEmpty()) {
        // Claim the cluster directory before creating the trace file. A trace file in an unclaimed directory would make
        // the directory appear to belong to another program.
        const auto* local = std::get_if<LocalBackendOptions>(&kind);
        if (const auto* managed = local ? std::get_if<ManagedClusterOptions>(&local->servers) : nullptr) {
            if (const auto error = ServerFiles::claimDirectory(managed->directory)) return failWith(error->message());
        }
        trace = std::make_unique<TraceFile>(traceFile, settingsOf(kind));
        if (!trace->errorString().isEmpty()) return failWith(trace->errorString().toStdString());
    }
    HeadlessRun run(kind, std::move(trace), asDaemon, play);
    run.start();
    const int status = QCoreApplication::exec();
    run.stop();
    report = run.report();
    return status == 0 && (run.hasTraceWriteError() || run.hasStandardStreamError()) ? CannotWrite : status;
}

}  // namespace

int runHeadless(const AnyBackendOptions& kind, const QString& traceFile, bool asDaemon) {
    std::optional<scenario::ScenarioReport> none;
    return run(kind, traceFile, asDaemon, std::nullopt, none);
}

int playHeadless(const std::vector<HeadlessScenario>& branches, const QString& traceFile, JunitFile& junit) {
    std::vector<scenario::ScenarioResult> played;
    int worst = 0;
    for (const HeadlessScenario& branch : branches) {
        std::optional<scenario::ScenarioReport> report;
        const int status = run(branch.backend, traceFile, false, branch.scenario, report);
        if (QuitSignals::lastSignalNumber() != 0 && (!report || &branch != &branches.back()))
            return failWith("interrupted before the scenario finished", 128 + QuitSignals::lastSignalNumber());
        if (!report) return status;
        worst = std::max(worst, status);
        played.push_back({branch.scenario, *report});
    }
    const QString error = junit.save(scenario::toJunitXml(played));
    return error.isEmpty() ? worst : failWith(error.toStdString());
}

}  // namespace qs::app
