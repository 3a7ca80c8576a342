// Tests the gateway with real loopback sockets. The test acts as the replicas.
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include "app/backend/gateway/gateway.h"
#include "app/backend/simulator/gateway_bridge_linux.h"
#include "app/backend/simulator/simulator_backend.h"
#include "app/common/net/listen_address.h"
#include "tests/support/ports.h"
#include "tests/support/waiting.h"

namespace tst_gateway {

using namespace qs;
using namespace qs::backend;
using namespace qs::net;

namespace {

constexpr int Replicas = 3;

/// Listens on a free port range. Returns the first port of the range.
quint16 listening(Gateway& gateway) {
    return gateway.listen(test::firstOwnPort(), BusyPortPolicy::NextBlock).firstPort;
}

void connectTo(QTcpSocket& socket, quint16 port) {
    socket.connectToHost(QHostAddress::LocalHost, port);
    // Runs the event loop, so that the gateway accepts.
    EVENTUALLY_COMPARE(socket.state(), QAbstractSocket::ConnectedState);
}

}  // namespace

class TestGateway : public QObject {
    Q_OBJECT
private slots:
    void listensOnConsecutivePorts() {
        Gateway gateway(Replicas);
        QSignalSpy announced(&gateway, &Gateway::endpointsChanged);
        const quint16 first = listening(gateway);
        QVERIFY(first != 0);
        QCOMPARE(announced.size(), 1);
        const QList<ReplicaEndpoint> expected = {{NodeId{1}, first},
                                                 {NodeId{2}, static_cast<quint16>(first + 1)},
                                                 {NodeId{3}, static_cast<quint16>(first + 2)}};
        QVERIFY(gateway.endpoints() == expected);
    }

    /// 127.0.0.2 represents another address of this machine, such as its LAN address.
    void listensOnOtherAddressesOnlyIfRequested() {
        for (const auto address : {QHostAddress::LocalHost, QHostAddress::AnyIPv4}) {
            Gateway gateway(Replicas, QHostAddress(address));
            const quint16 port = listening(gateway);
            QTcpSocket socket;
            socket.connectToHost(QStringLiteral("127.0.0.2"), port);
            const bool isOpen = address == QHostAddress::AnyIPv4;
            QCOMPARE(socket.waitForConnected(), isOpen);
            QCOMPARE(!exposureWarning(QHostAddress(address)).isEmpty(), isOpen);
        }
    }

    void handlesBusyPortInRange_data() {
        QTest::addColumn<int>("whenBusy");
        QTest::newRow("refuse") << static_cast<int>(BusyPortPolicy::Fail);
        QTest::newRow("next block") << static_cast<int>(BusyPortPolicy::NextBlock);
    }
    void handlesBusyPortInRange() {
        QFETCH(int, whenBusy);
        QTcpServer other;
        quint16 first = 0;
        {
            Gateway probe(Replicas);
            first = listening(probe);
        }
        QVERIFY(other.listen(QHostAddress::LocalHost, static_cast<quint16>(first + 1)));

        Gateway gateway(Replicas);
        const PortBlockResult block = gateway.listen(first, static_cast<BusyPortPolicy>(whenBusy));
        QCOMPARE(block.busyPort, static_cast<quint16>(first + 1));
        QVERIFY(block.nextFreePort >= first + 2);
        QCOMPARE(block.firstPort,
                 static_cast<BusyPortPolicy>(whenBusy) == BusyPortPolicy::Fail ? quint16{0} : block.nextFreePort);
    }

    /// If the port range would exceed 65535, the simulator opens no ports at all.
    void rejectsRangeBeyondLastPort() {
        QVERIFY(portRangeError(MaxPort - 2, 3).empty());
        SimulatorBackendOptions options;
        options.config.voterCount = 9;
        options.clientPort = MaxPort - 4;
        for (const BusyPortPolicy whenBusy : {BusyPortPolicy::Fail, BusyPortPolicy::NextBlock}) {
            options.busyPortPolicy = whenBusy;
            SimulatorBackend ensemble(options);
            QStringList messages;
            const auto collect = [&messages](const Text& text) { messages << QString::fromStdString(text.english); };
            connect(&ensemble, &Backend::startFailed, this, collect);
            connect(&ensemble, &Backend::messageLogged, this, collect);
            QSignalSpy announced(&ensemble, &Backend::endpointsChanged);
            ensemble.start();
            QVERIFY(announced.isEmpty());
            QCOMPARE(messages.size(), 1);
            QVERIFY2(messages[0].startsWith(QLatin1String("client port 65531 is too high for 9 nodes")),
                     qPrintable(messages[0]));
            ensemble.stop();
        }
    }

    void relaysFourLetterWordAndResponse() {
        Gateway gateway(Replicas);
        QSignalSpy waiting(&gateway, &Gateway::commandsAvailable);
        QTcpSocket socket;
        connectTo(socket, static_cast<quint16>(listening(gateway) + 1));

        socket.write("ruok");
        EVENTUALLY_VERIFY(!waiting.isEmpty());
        QCOMPARE(gateway.pendingConnectionCount(), 1);

        const auto commands = gateway.takeCommands();
        QCOMPARE(commands.size(), 2UZ);
        const auto open = std::get<command::OpenClientConnection>(commands[0].command);
        QVERIFY(open.node == NodeId{2});

        gateway.deliver({{open.connection, "imok", true}}, {});
        EVENTUALLY_COMPARE(socket.state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(socket.readAll(), QByteArray("imok"));
    }

    void clientsAreListed() {
        Gateway gateway(Replicas);
        QTcpSocket socket;
        connectTo(socket, listening(gateway));
        EVENTUALLY_COMPARE(gateway.clients().size(), 1);
        QVERIFY(gateway.clients().first().node == NodeId{1});
        QCOMPARE(gateway.clients().first().address, QStringLiteral("127.0.0.1:%1").arg(socket.localPort()));

        socket.abort();
        EVENTUALLY_COMPARE(gateway.clients().size(), 0);
    }

    void deadReplicaRefusesAndResets() {
        Gateway gateway(Replicas);
        const quint16 port = listening(gateway);
        QTcpSocket socket;
        connectTo(socket, port);
        EVENTUALLY_COMPARE(gateway.clients().size(), 1);

        gateway.setNodeState(NodeId{1}, Gateway::NodeState::Crashed);
        EVENTUALLY_COMPARE(socket.state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(gateway.endpoints().first().port, quint16{0});

        QTcpSocket late;
        late.connectToHost(QHostAddress::LocalHost, port);
        QVERIFY(!late.waitForConnected());
        QCOMPARE(late.error(), QAbstractSocket::ConnectionRefusedError);

        gateway.setNodeState(NodeId{1}, Gateway::NodeState::Running);
        QCOMPARE(gateway.endpoints().first().port, port);
        connectTo(late, port);
    }

    void poweredOffNodeSendsNoReset() {
        Gateway gateway(Replicas);
        QTcpSocket socket;
        connectTo(socket, listening(gateway));
        EVENTUALLY_COMPARE(gateway.clients().size(), 1);
        gateway.setNodeState(NodeId{1}, Gateway::NodeState::PoweredOff);
        QCOMPARE(gateway.clients().size(), 1);

        gateway.setNodeState(NodeId{1}, Gateway::NodeState::Running);
        EVENTUALLY_COMPARE(socket.state(), QAbstractSocket::UnconnectedState);
    }

    /// The end of a scenario moves its simulator, and the backend can reach that end from within setNodeState().
    void scenarioCanEndWhileNodeStatesPropagate() {
        SimulatorRun run(scenario::parse("ensemble zab replicas=3 seed=1\nkill 1\nwait 1s\n", {}).value());
        const SimulatorBackendOptions options{};
        SimulatorBackend backend(options);
        GatewayBridge bridge(run, options, backend);
        Gateway& gateway = bridge.gateway();

        // A request waits at node 2 while the scenario kills node 1.
        QTcpSocket socket;
        connectTo(socket, static_cast<quint16>(listening(gateway) + 1));
        socket.write("ruok");
        EVENTUALLY_COMPARE(gateway.pendingConnectionCount(), 1);
        run.runUntil(VirtualTime::ofMs(500));
        QVERIFY(run.isPlayingScenario());

        connect(&gateway, &Gateway::commandsAvailable, this, [&run] { run.runUntil(VirtualTime::ofMs(2000)); });
        bridge.propagate();

        QVERIFY(!run.isPlayingScenario());
        QCOMPARE(gateway.endpoints().first().port, quint16{0});
        QVERIFY(gateway.endpoints().last().port != 0);
    }

    void garbageClosesOnlySendersConnection() {
        Gateway gateway(Replicas);
        QSignalSpy logged(&gateway, &Gateway::messageLogged);
        const quint16 port = listening(gateway);
        QTcpSocket good;
        connectTo(good, port);
        QTcpSocket bad;
        connectTo(bad, port);

        bad.write("GET / HTTP/1.1\r\n\r\n");
        EVENTUALLY_COMPARE(bad.state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(logged.size(), 1);
        const auto line = logged.first().first().value<Text>();
        QVERIFY(line.english.contains("to node 1 closed"));

        QVERIFY(gateway.takeCommands().empty());
        QCOMPARE(gateway.clients().size(), 1);
        QCOMPARE(good.state(), QAbstractSocket::ConnectedState);
    }

    void connectionsAreLimited() {
        Gateway gateway(Replicas);
        const quint16 port = listening(gateway);
        std::vector<std::unique_ptr<QTcpSocket>> sockets;
        for (int i = 0; i < Gateway::MaxClientsPerReplica; ++i) {
            sockets.push_back(std::make_unique<QTcpSocket>());
            connectTo(*sockets.back(), port);
        }
        EVENTUALLY_COMPARE(gateway.clients().size(), Gateway::MaxClientsPerReplica);

        QSignalSpy logged(&gateway, &Gateway::messageLogged);
        QTcpSocket oneTooMany;
        oneTooMany.connectToHost(QHostAddress::LocalHost, port);
        EVENTUALLY_COMPARE(logged.size(), 1);
        EVENTUALLY_COMPARE(oneTooMany.state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(gateway.clients().size(), Gateway::MaxClientsPerReplica);

        QTcpSocket elsewhere;
        connectTo(elsewhere, static_cast<quint16>(port + 1));
        EVENTUALLY_COMPARE(gateway.clients().size(), Gateway::MaxClientsPerReplica + 1);
    }

    void refusedOpenClosesTheSocket() {
        Gateway gateway(Replicas);
        QTcpSocket socket;
        connectTo(socket, listening(gateway));
        socket.write("srvr");
        EVENTUALLY_COMPARE(gateway.pendingConnectionCount(), 1);

        const auto commands = gateway.takeCommands();
        gateway.rejectConnection(std::get<command::OpenClientConnection>(commands[0].command).connection,
                                 "node 2 is down");
        EVENTUALLY_COMPARE(socket.state(), QAbstractSocket::UnconnectedState);
        QVERIFY(gateway.takeCommands().empty());
    }
};

QTEST_GUILESS_MAIN(TestGateway)

}  // namespace tst_gateway

#include "tst_gateway.moc"
