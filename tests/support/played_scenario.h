// A scenario that has been played to its end, and the Run that a view would read.
#pragma once

#include <QtGlobal>

#include "app/model/run/run.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace qs::test {

struct PlayedScenario {
    /// Aborts the test if a step fails. `text` must have no branches.
    explicit PlayedScenario(const std::string& text) : runner(scenario::parse(text, "test").value()) {
        runner.run();
        if (runner.failure()) qFatal("%s\n%s", runner.failure()->message().c_str(), runner.transcript().c_str());
        run.append(runner.takeBatch());
    }

    scenario::ScenarioRunner runner;
    model::Run run{runner.simulator().ensembleSettings()};
    model::TraceIndex& index = run.index;
};

}  // namespace qs::test
