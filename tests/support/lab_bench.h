// Command sink for tests. It executes the commands in a Lab, and keeps the trace of the Lab in an index. Virtual time
// passes only when the test calls pass() or steps the Lab.
#pragma once

#include <QStringList>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "engine/simulation/simulator/lab.h"

namespace qs::app {

class LabBench : public CommandSink {
public:
    explicit LabBench(int voters = 3, int observers = 0) : LabBench(configOf(voters, observers)) {}
    explicit LabBench(const sim::LabConfig& config) : lab(config), index(lab.setting()) { pass(3000); }

    void submit(const command::Command& command) override {
        lines.append(QString::fromStdString(command::format(command)));
        const auto answer = lab.execute(command, trace::CommandSource::User);
        if (!answer) refusals.append(QString::fromStdString(answer.error().message()));
        observe();
    }
    void order(const char* text) {
        submit(command::parse(text).value());
        lines.clear();
    }
    /// Gives the order as a scenario does.
    void stage(const char* text) {
        if (!lab.execute(command::parse(text).value(), trace::CommandSource::Scenario)) qFatal("%s", text);
        observe();
    }
    void pass(int millis) {
        lab.runUntil(lab.now() + VirtualTime::ofMs(millis));
        observe();
    }
    void observe() { index.append(lab.takeBatch()); }

    sim::Lab lab;
    TraceIndex index;
    ViewState view;
    QStringList lines;     ///< texts of the commands submitted since the last order()
    QStringList refusals;  ///< error messages of the commands that the Lab refused

private:
    static sim::LabConfig configOf(int voters, int observers) {
        sim::LabConfig out;
        out.voters = voters;
        out.observers = observers;
        return out;
    }
};

}  // namespace qs::app
