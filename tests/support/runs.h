// The Run that a view reads, fed by a simulator or by a handwritten trace. Both fixtures have everything that a view
// takes, either as one `context` or in parts.
#pragma once

#include <QStringList>

#include "app/model/run/view_context.h"
#include "tests/support/handwritten_trace.h"
#include "tests/support/simulated_ensemble.h"

namespace qs::test {

/// A Run whose index follows the cursor, as in the window, and a sink that lists the commands of the views.
struct ViewedRun : model::CommandSink {
    explicit ViewedRun(const trace::EnsembleSettings& settings = {Membership::ofSize(3, 0)}) : run(settings) {
        QObject::connect(&viewState, &model::ViewState::cursorChanged, &index, [this] { run.seekToCursor(); });
    }

    void submit(const command::Command& command) override { submitted << model::commandText(command); }

    model::Run run;
    model::TraceIndex& index = run.index;
    model::ViewState& viewState = run.viewState;
    model::LiveStatus live;
    model::ViewContext context{run, *this, live};
    QStringList submitted;  ///< The commands that views have submitted. The test's own are not among them.
};

/// Executes the commands of the views. As with a real backend, their records arrive later, with the next flush().
struct SimulatedRun : SimulatedEnsemble, ViewedRun {
    explicit SimulatedRun(const simulator::SimulatorConfig& config = {}, Time startupTime = StartupTime)
        : SimulatedEnsemble(config, startupTime), ViewedRun(simulator.ensembleSettings()) {
        SimulatedRun::flush();
    }

    void submit(const command::Command& command) override {
        ViewedRun::submit(command);

        const Result<Text> response = simulator.execute(command, trace::CommandSource::User);
        if (!response) onRejected(response.error());
    }
    void flush() override { run.append(simulator.takeBatch()); }

    /// Called when the simulator rejects the command of a view. By default, that aborts the test.
    std::function<void(const Error&)> onRejected = [](const Error& error) {
        qFatal("the simulator rejected the command of a view: %s", error.message().c_str());
    };
};

struct HandwrittenRun : HandwrittenTrace, ViewedRun {
    using ViewedRun::ViewedRun;

    /// Passes the new records to the Run.
    void flush() { run.append(takeBatch()); }
};

}  // namespace qs::test
