// Tests that a client detects the crash of a server that never accepted its connection because the server was frozen.
#include <QTest>

#include "engine/simulation/simulator/simulator.h"

namespace tst_unaccepted_connections {

using namespace qs;
using namespace qs::simulator;

namespace {

void execute(Simulator& simulator, const char* line) {
    const auto response = simulator.execute(command::parse(line).value(), trace::CommandSource::Scenario);
    if (!response) qFatal("%s: %s", line, response.error().message().c_str());
}

bool isClosed(Simulator& simulator) {
    const auto outputs = simulator.takeClientOutput();
    return std::ranges::any_of(
        outputs, [](const ExternalClientOutput& o) { return o.connection.value == 1 && o.isConnectionClosed; });
}

}  // namespace

class TestUnacceptedConnections : public QObject {
    Q_OBJECT
private slots:
    void crashResetsConnectionImmediately() {
        Simulator simulator{SimulatorConfig{}};
        simulator.runUntil(VirtualTime::ofMs(2000));
        execute(simulator, "freeze 1");
        execute(simulator, "conn 1 open 1");
        execute(simulator, "conn 1 send 72756f6b");
        simulator.runUntil(VirtualTime::ofMs(3000));
        QVERIFY(!isClosed(simulator));
        execute(simulator, "kill 1");
        execute(simulator, "restart 1");
        QVERIFY(isClosed(simulator));
    }

    /// A power failure is silent. After the reboot, the machine resets connections that it does not know.
    void powerFailureIsDetectedOnNextSend() {
        Simulator simulator{SimulatorConfig{}};
        simulator.runUntil(VirtualTime::ofMs(2000));
        execute(simulator, "freeze 1");
        execute(simulator, "conn 1 open 1");
        execute(simulator, "poweroff 1");
        execute(simulator, "restart 1");
        QVERIFY(!isClosed(simulator));
        execute(simulator, "conn 1 send 72756f6b");
        QVERIFY(isClosed(simulator));
    }

    void simulatedClientFailsOver() {
        Simulator simulator{SimulatorConfig{}};
        simulator.runUntil(VirtualTime::ofMs(2000));
        execute(simulator, "freeze 1");
        execute(simulator, "client a at 1,2");
        simulator.runUntil(VirtualTime::ofMs(2100));
        execute(simulator, "kill 1");
        execute(simulator, "client a: create /a");
        simulator.runUntil(VirtualTime::ofMs(2600));
        QCOMPARE(simulator.takeClientResponses().size(), std::size_t{1});
    }
};

QTEST_GUILESS_MAIN(TestUnacceptedConnections)

}  // namespace tst_unaccepted_connections

#include "tst_unaccepted_connections.moc"
