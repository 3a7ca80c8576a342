// Tests faults between clients and nodes. No fault reorders a connection, and commands can target an external client
// that is between connections.
#include <QTest>

#include "engine/simulation/simulator/simulator.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace tst_client_faults {

using namespace qs;
using namespace qs::simulator;

namespace {

/// A simulator with an elected leader, and the external client `billing` connected to node 1.
struct Fixture {
    Simulator simulator{SimulatorConfig{}};
    const ConnectionId connection{1};

    Fixture() {
        advance(3000);
        connect(connection, "billing");
    }
    void connect(ConnectionId id, const std::string& name) {
        codec::ConnectRequest request;
        request.timeoutMs = 10'000;
        executeExternal(command::OpenClientConnection{id, NodeId{1}});
        executeExternal(command::NameClient{id, name});
        executeExternal(command::SendClientBytes{id, codec::encodeConnectRequest(request)});
        advance(200);
        simulator.takeClientOutput();
    }
    void executeExternal(const command::Command& command) {
        QVERIFY(simulator.execute(command, trace::CommandSource::ExternalClient));
    }
    void send(std::int32_t xid, const codec::Request& request) {
        executeExternal(command::SendClientBytes{connection, codec::encodeRequest(xid, request)});
    }
    QString execute(const std::string& text) {
        const auto result = simulator.execute(command::parse(text).value(), trace::CommandSource::User);
        return QString::fromStdString(result ? "ok " + result->english : result.error().text.english);
    }
    void run(std::initializer_list<std::string> commands) {
        for (const std::string& each : commands) {
            const QString result = execute(each);
            QVERIFY2(result.startsWith("ok "), qPrintable(result));
        }
    }
    void advance(std::int64_t ms) { simulator.runUntil(simulator.now() + VirtualTime::ofMs(ms)); }
    /// Returns the xids of the responses that the external client has received, in order.
    QList<int> receivedXids() {
        codec::FrameReader frames;
        for (const ExternalClientOutput& each : simulator.takeClientOutput())
            frames.feed(each.bytes);
        QList<int> out;
        while (const auto frame = frames.next())
            out << codec::decodeReplyHeader(*frame)->xid;
        return out;
    }
    /// Returns, for each response to a simulated client, whether the request succeeded.
    QList<bool> successes() {
        QList<bool> out;
        for (const client::ResponseWithClientName& each : simulator.takeClientResponses())
            out << (each.error == tree::ErrorCode::Ok && !each.connectionLoss);
        return out;
    }
};

}  // namespace

class TestClientFaults : public QObject {
    Q_OBJECT
private slots:
    void healPreservesResponseOrder() {
        Fixture b;
        b.send(1, tree::CreateRequest{"/y", tree::Data(""), *tree::openAcl()});
        b.run({"cut client billing"});
        b.send(2, codec::GetDataRequest{"/y"});
        b.advance(500);
        QCOMPARE(b.receivedXids(), QList<int>());
        QCOMPARE(b.execute("heal all"), "ok healed");
        QCOMPARE(b.receivedXids(), (QList{1, 2}));
    }

    void cutAndFrozenNodePreserveWriteOrder() {
        Fixture b;
        b.run({"client ada at 1", "client ada: create /a 0"});
        b.advance(500);
        b.run({"cut client ada", "client ada: set /a 1"});
        b.advance(20);
        b.run({"freeze 1", "client ada: set /a 2"});
        b.advance(20);
        b.run({"heal client ada", "thaw 1"});
        b.advance(500);
        QCOMPARE(b.successes(), (QList{true, true, true}));
        QVERIFY(!b.simulator.activity().isActive());
    }

    void cutAndFrozenClientPreserveResponseOrder() {
        Fixture b;
        b.run({"client ada at 1"});
        b.advance(500);
        b.run({"client ada: get /", "client ada: create /a 0", "freeze client ada"});
        b.advance(5);
        b.run({"cut client ada"});
        b.advance(200);
        b.run({"thaw client ada", "heal client ada"});
        b.advance(200);
        QCOMPARE(b.successes(), (QList{true, true}));
    }

    void removingDelayAffectsMessagesInFlight() {
        Fixture b;
        b.run({"delay client billing 1s"});
        b.send(1, codec::GetDataRequest{"/"});
        b.advance(1500);
        b.send(2, codec::GetDataRequest{"/"});
        b.run({"delay client billing ok"});
        b.send(3, codec::GetDataRequest{"/"});
        QCOMPARE(b.receivedXids(), (QList{1, 2, 3}));
    }

    void shorterDelayAffectsMessagesInFlight() {
        Fixture b;
        b.run({"client ada at 1"});
        b.advance(500);
        b.run({"delay client ada 60s", "client ada: get /", "client ada: get /", "delay client ada 10ms"});
        b.advance(22);
        QCOMPARE(b.successes(), (QList{true, true}));
    }

    void disconnectedExternalClientKeepsItsName() {
        Fixture b;
        b.run({"drop client billing"});
        QVERIFY(!b.simulator.hasClient("billing"));
        QCOMPARE(b.execute("drop client billing"), "client billing is not connected");
        QVERIFY(b.execute("kill client billing").startsWith("billing is an external client"));
        QVERIFY(b.execute("client billing: get /").startsWith("billing is an external client"));
        QCOMPARE(b.execute("client billing at 1"), "a different client named billing already exists");
        b.connect(ConnectionId{3}, "other");
        QCOMPARE(b.execute("name conn 3 billing"), "a different client named billing already exists");
        b.run({"expire client billing"});
        b.advance(200);
        QCOMPARE(b.execute("expire client billing"), "client billing does not exist; the clients are: other");
    }

    void newSessionTakesNameFromOlderSession() {
        Fixture b;
        b.connect(ConnectionId{3}, "billing");
        b.run({"expire client billing"});
        b.advance(200);
        const auto output = b.simulator.takeClientOutput();
        QVERIFY(output.size() == 1 && output[0].connection == ConnectionId{3} && output[0].isConnectionClosed);
        QVERIFY(!b.simulator.clientNameStatus("billing").isExternal);
    }

    void forgetsClosedConnection() {
        Fixture b;
        b.run({"kill 1"});
        QCOMPARE(b.execute("name conn 1 ghost"), b.execute("name conn 99 ghost"));
        b.advance(1);
        b.run({"conn 3 open 2", "conn 1 open 2"});
    }

    /// The client will try another node and must be able to use its name there.
    void connectionClosedByClientReleasesName() {
        Fixture b;
        b.run({"freeze 2", "conn 3 open 2", "name conn 3 other"});
        QVERIFY(b.simulator.clientNameStatus("other").isExternal);
        b.run({"conn 3 close"});
        QVERIFY(!b.simulator.clientNameStatus("other").isExternal);
    }
};

QTEST_GUILESS_MAIN(TestClientFaults)

}  // namespace tst_client_faults

#include "tst_client_faults.moc"
