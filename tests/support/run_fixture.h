// A simulator whose trace is stored in a Run, as in the GUI. Virtual time advances only when the test calls pass().
#pragma once

#include <QStringList>
#include <QTest>

#include "app/model/run/view_context.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs {

struct RunFixture : model::CommandSink {
    simulator::Simulator simulator;
    model::Run run{simulator.ensembleSettings()};
    model::LiveStatus live;
    model::ViewContext context{run, *this, live};
    QStringList lines;  ///< Commands submitted so far, as text.

    explicit RunFixture(int voters = 3, Protocol protocol = DefaultProtocol) : simulator(configOf(voters, protocol)) {
        pass(3000);
    }
    static simulator::SimulatorConfig configOf(int voters, Protocol protocol = DefaultProtocol) {
        simulator::SimulatorConfig out;
        out.voterCount = voters;
        out.protocol = protocol;
        return out;
    }
    void executeCommand(const std::string& text) {
        QVERIFY(simulator.execute(command::parse(text).value(), trace::CommandSource::User).ok());
    }
    void submit(const command::Command& command) override {
        lines.append(QString::fromStdString(command::format(command)));
        QVERIFY(simulator.execute(command, trace::CommandSource::User).ok());
    }
    void pass(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        run.append(simulator.takeBatch());
    }
};

}  // namespace qs
