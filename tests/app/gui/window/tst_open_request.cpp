// Tests which settings a new ensemble inherits from the previous one.
#include <QTest>

#include "app/gui/window/open_request.h"

namespace tst_open_request {

using namespace qs;
using namespace qs::backend;
using namespace qs::window;
using namespace qs::tabs;

class TestOpenRequest : public QObject {
    Q_OBJECT
private slots:
    /// A scenario does not specify a client port, so it inherits one. Paxos never accepts external clients, but that
    /// must not disable the port for the next ensemble.
    void scenarioAfterPaxosKeepsClientPort() {
        SimulatorBackendOptions last;
        last.clientPort = 4181;
        EnsembleOptions paxos;
        paxos.simulatorConfig.protocol = Protocol::Paxos;
        paxos.clientPort = 0;
        QCOMPARE(std::get<SimulatorBackendOptions>(backendOptionsFor(paxos, last)).clientPort, quint16(0));
        QCOMPARE(std::get<SimulatorBackendOptions>(backendOptionsFor(ScenarioFile{}, last)).clientPort, quint16(4181));

        EnsembleOptions closed;
        closed.clientPort = 0;
        backendOptionsFor(closed, last);
        QCOMPARE(std::get<SimulatorBackendOptions>(backendOptionsFor(ScenarioFile{}, last)).clientPort, quint16(0));
    }
};

QTEST_GUILESS_MAIN(TestOpenRequest)

}  // namespace tst_open_request

#include "tst_open_request.moc"
