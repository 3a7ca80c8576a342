// Command sink for tests. Executes commands in a simulator and stores the trace in an index. Virtual time advances only
// when the test calls pass() or steps the simulator.
#pragma once

#include <QStringList>

#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs {

class SimulatorFixture : public model::CommandSink {
public:
    explicit SimulatorFixture(int voters = 3, int observers = 0) : SimulatorFixture(configOf(voters, observers)) {}
    explicit SimulatorFixture(const simulator::SimulatorConfig& config)
        : simulator(config), index(simulator.ensembleSettings()) {
        pass(3000);
    }

    void submit(const command::Command& command) override {
        lines.append(QString::fromStdString(command::format(command)));
        const auto response = simulator.execute(command, trace::CommandSource::User);
        if (!response) rejections.append(QString::fromStdString(response.error().message()));
        observe();
    }
    void executeCommand(const char* text) {
        submit(command::parse(text).value());
        lines.clear();
    }
    /// Executes the command as a scenario would.
    void executeAsScenario(const char* text) {
        if (!simulator.execute(command::parse(text).value(), trace::CommandSource::Scenario)) qFatal("%s", text);
        observe();
    }
    void pass(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        observe();
    }
    void observe() { index.append(simulator.takeBatch()); }

    simulator::Simulator simulator;
    model::TraceIndex index;
    model::ViewState view;
    QStringList lines;       ///< Commands submitted since the last executeCommand(), as text.
    QStringList rejections;  ///< Error messages for the commands that the simulator rejected.

private:
    static simulator::SimulatorConfig configOf(int voters, int observers) {
        simulator::SimulatorConfig out;
        out.voterCount = voters;
        out.observerCount = observers;
        return out;
    }
};

}  // namespace qs
