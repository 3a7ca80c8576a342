// Tests that a client detects the crash of a server that never accepted its connection because the server was frozen.
#include <QTest>

#include "tests/support/simulated_ensemble.h"

namespace tst_unaccepted_connections {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

bool isClosed(SimulatedEnsemble& ensemble) {
    const auto outputs = ensemble.simulator.takeClientOutput();
    return std::ranges::any_of(outputs,
                               [](const auto& each) { return each.connection.value == 1 && each.isConnectionClosed; });
}

}  // namespace

class TestUnacceptedConnections : public QObject {
    Q_OBJECT
private slots:
    void crashResetsConnectionImmediately() {
        SimulatedEnsemble ensemble;
        ensemble.execute("freeze 1");
        ensemble.execute("conn 1 open 1");
        ensemble.execute("conn 1 send 72756f6b");
        ensemble.pass(1s);
        QVERIFY(!isClosed(ensemble));

        ensemble.execute("kill 1");
        ensemble.execute("restart 1");
        QVERIFY(isClosed(ensemble));
    }

    /// A power failure is silent. After the reboot, the machine resets connections that it does not know.
    void powerFailureIsDetectedOnNextSend() {
        SimulatedEnsemble ensemble;
        ensemble.execute("freeze 1");
        ensemble.execute("conn 1 open 1");
        ensemble.execute("poweroff 1");
        ensemble.execute("restart 1");
        QVERIFY(!isClosed(ensemble));

        ensemble.execute("conn 1 send 72756f6b");
        QVERIFY(isClosed(ensemble));
    }

    void simulatedClientFailsOver() {
        SimulatedEnsemble ensemble;
        ensemble.execute("freeze 1");
        ensemble.execute("client a at 1,2");
        ensemble.pass(100ms);
        ensemble.execute("kill 1");
        ensemble.execute("client a: create /a");
        ensemble.pass(500ms);
        QCOMPARE(ensemble.simulator.takeClientResponses().size(), 1U);
    }
};

QTEST_GUILESS_MAIN(TestUnacceptedConnections)

}  // namespace tst_unaccepted_connections

#include "tst_unaccepted_connections.moc"
