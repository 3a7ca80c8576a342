// Command sink for tests. It executes the commands in a Lab, and keeps the trace of the Lab in an index. Virtual time
// passes only when the test calls pass() or steps the Lab.
#pragma once

#include <QStringList>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::app {

class SimulatorFixture : public CommandSink {
public:
    explicit SimulatorFixture(int voters = 3, int observers = 0) : SimulatorFixture(configOf(voters, observers)) {}
    explicit SimulatorFixture(const sim::SimulatorConfig& config) : simulator(config), index(simulator.setting()) {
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
    /// Gives the order as a scenario does.
    void executeAsScenario(const char* text) {
        if (!simulator.execute(command::parse(text).value(), trace::CommandSource::Scenario)) qFatal("%s", text);
        observe();
    }
    void pass(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        observe();
    }
    void observe() { index.append(simulator.takeBatch()); }

    sim::Simulator simulator;
    TraceIndex index;
    ViewState view;
    QStringList lines;       ///< texts of the commands submitted since the last executeCommand()
    QStringList rejections;  ///< error messages of the commands that the Lab refused

private:
    static sim::SimulatorConfig configOf(int voters, int observers) {
        sim::SimulatorConfig out;
        out.voters = voters;
        out.observers = observers;
        return out;
    }
};

}  // namespace qs::app
