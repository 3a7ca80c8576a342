#include "app/cli/headless.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/cli/diagnostic.h"
#include "app/cli/headless_run.h"

namespace qs::app {

namespace {

constexpr int CannotWrite = 2;

/// `report`: becomes how the scenario `play` has ended.
int run(const World& world, const QString& traceFile, bool keep, const std::optional<scenario::Scenario>& play,
        std::optional<scenario::Report>& report) {
    std::unique_ptr<TraceFile> trace;
    if (!traceFile.isEmpty()) {
        // A trace inside a new cluster directory would make that directory look like someone else's.
        const auto* local = std::get_if<LocalEnsembleOptions>(&world);
        if (const auto* own = local ? std::get_if<OwnServers>(&local->servers) : nullptr) {
            if (const auto error = ServerFiles::claimFolder(own->folder)) return failWith(error->message());
        }
        trace = std::make_unique<TraceFile>(traceFile, settingOf(world));
        if (!trace->problem().isEmpty()) return failWith(trace->problem().toStdString());
    }
    HeadlessRun run(world, std::move(trace), keep, play);
    run.start();
    const int status = QCoreApplication::exec();
    run.stop();
    report = run.report();
    return status == 0 && (run.traceFailed() || run.streamFailed()) ? CannotWrite : status;
}

}  // namespace

int runHeadless(const World& world, const QString& traceFile, bool keep) {
    std::optional<scenario::Report> none;
    return run(world, traceFile, keep, std::nullopt, none);
}

int playHeadless(const std::vector<HeadlessPlay>& futures, const QString& traceFile, JunitFile& junit) {
    std::vector<scenario::ScenarioResult> played;
    int worst = 0;
    for (const HeadlessPlay& future : futures) {
        std::optional<scenario::Report> report;
        const int status = run(future.world, traceFile, false, future.scenario, report);
        if (QuitSignals::received() != 0 && (!report || &future != &futures.back()))
            return failWith("interrupted before the scenario finished", 128 + QuitSignals::received());
        if (!report) return status;
        worst = std::max(worst, status);
        played.push_back({future.scenario, *report});
    }
    const QString problem = junit.save(scenario::toJunitXml(played));
    return problem.isEmpty() ? worst : failWith(problem.toStdString());
}

}  // namespace qs::app
