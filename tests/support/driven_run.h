// A SimulatorRun that a test drives with the verbs of SimulatedEnsemble. Unlike that, it has checkers and a command
// log, and can play a scenario.
#pragma once

#include <QtGlobal>

#include "app/backend/simulator/simulator_run.h"
#include "tests/support/durations.h"

namespace qs::test {

struct DrivenRun : backend::SimulatorRun {
    using SimulatorRun::SimulatorRun;
    DrivenRun() : SimulatorRun(simulator::SimulatorConfig{}) {}

    using SimulatorRun::execute;
    Result<Text> tryExecute(const std::string& line) {
        return execute(command::parse(line).value(), trace::CommandSource::User, false);
    }
    /// Aborts the test if the simulator rejects the command.
    void execute(const std::string& line) {
        const Result<Text> response = tryExecute(line);
        if (!response) qFatal("%s: %s", line.c_str(), response.error().message().c_str());
    }
    void pass(Time span) { runUntil(simulator().now() + span); }
};

}  // namespace qs::test
