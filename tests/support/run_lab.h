// A Lab whose trace a Run keeps, as behind a window. Virtual time passes only when the test calls pass().
#pragma once

#include <QStringList>
#include <QTest>

#include "app/model/run/context.h"
#include "engine/simulation/simulator/lab.h"

namespace qs::app {

struct RunLab : CommandSink {
    sim::Lab lab;
    Run run{lab.setting()};
    LiveFacts live;
    Context context{run, *this, live};
    QStringList lines;  ///< texts of the commands submitted so far

    explicit RunLab(int voters = 3) : lab(configOf(voters)) { pass(3000); }
    static sim::LabConfig configOf(int voters) {
        sim::LabConfig out;
        out.voters = voters;
        return out;
    }
    void order(const std::string& text) {
        QVERIFY(lab.execute(command::parse(text).value(), trace::CommandSource::User).ok());
    }
    void submit(const command::Command& command) override {
        lines.append(QString::fromStdString(command::format(command)));
        QVERIFY(lab.execute(command, trace::CommandSource::User).ok());
    }
    void pass(int millis) {
        lab.runUntil(lab.now() + VirtualTime::ofMs(millis));
        run.append(lab.takeBatch());
    }
};

}  // namespace qs::app
