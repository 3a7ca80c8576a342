// Tests faults between clients and nodes. No fault reorders a connection, and commands can target an external client
// that is between connections.
#include <QTest>

#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_client_faults {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// An ensemble with the external client `billing`, which is connected to node 1.
struct EnsembleWithExternalClient : SimulatedEnsemble {
    const ConnectionId connection{1};

    EnsembleWithExternalClient() { connect(connection, "billing"); }
    void connect(ConnectionId id, const std::string& name) {
        codec::ConnectRequest request;
        request.timeoutMs = 10'000;
        executeExternal(command::OpenClientConnection{id, NodeId{1}});
        executeExternal(command::NameClient{id, name});
        executeExternal(command::SendClientBytes{id, codec::encodeConnectRequest(request)});
        pass(200ms);
        simulator.takeClientOutput();
    }
    void executeExternal(const command::Command& command) { execute(command, trace::CommandSource::ExternalClient); }
    void send(std::int32_t xid, const codec::Request& request) {
        executeExternal(command::SendClientBytes{connection, codec::encodeRequest(xid, request)});
    }
    /// Returns the reason why the simulator rejects the command, or an empty string if the simulator executes it.
    std::string errorOf(const std::string& line) {
        const Result<Text> result = tryExecute(line);
        return result ? "" : result.error().text.english;
    }
    /// Returns the xids of the responses that the external client has received, in order.
    QList<int> receivedXids() {
        codec::FrameReader frames;
        for (const simulator::ExternalClientOutput& each : simulator.takeClientOutput())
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
        EnsembleWithExternalClient ensemble;
        ensemble.send(1, tree::CreateRequest{"/y", tree::Data(""), *tree::openAcl()});
        ensemble.execute("cut client billing");
        ensemble.send(2, codec::GetDataRequest{"/y"});
        ensemble.pass(500ms);
        QCOMPARE(ensemble.receivedXids(), QList<int>());
        QCOMPARE(ensemble.tryExecute("heal all")->english, "healed");
        QCOMPARE(ensemble.receivedXids(), (QList{1, 2}));
    }

    void cutAndFrozenNodePreserveWriteOrder() {
        EnsembleWithExternalClient ensemble;
        ensemble.execute("client ada at 1");
        ensemble.execute("client ada: create /a 0");
        ensemble.pass(500ms);
        ensemble.execute("cut client ada");
        ensemble.execute("client ada: set /a 1");
        ensemble.pass(20ms);
        ensemble.execute("freeze 1");
        ensemble.execute("client ada: set /a 2");
        ensemble.pass(20ms);
        ensemble.execute("heal client ada");
        ensemble.execute("thaw 1");
        ensemble.pass(500ms);
        QCOMPARE(ensemble.successes(), (QList{true, true, true}));
        QVERIFY(!ensemble.simulator.activity().isActive());
    }

    void cutAndFrozenClientPreserveResponseOrder() {
        EnsembleWithExternalClient ensemble;
        ensemble.execute("client ada at 1");
        ensemble.pass(500ms);
        ensemble.execute("client ada: get /");
        ensemble.execute("client ada: create /a 0");
        ensemble.execute("freeze client ada");
        ensemble.pass(5ms);
        ensemble.execute("cut client ada");
        ensemble.pass(200ms);
        ensemble.execute("thaw client ada");
        ensemble.execute("heal client ada");
        ensemble.pass(200ms);
        QCOMPARE(ensemble.successes(), (QList{true, true}));
    }

    void removingDelayAffectsMessagesInFlight() {
        EnsembleWithExternalClient ensemble;
        ensemble.execute("delay client billing 1s");
        ensemble.send(1, codec::GetDataRequest{"/"});
        ensemble.pass(1500ms);
        ensemble.send(2, codec::GetDataRequest{"/"});
        ensemble.execute("delay client billing ok");
        ensemble.send(3, codec::GetDataRequest{"/"});
        QCOMPARE(ensemble.receivedXids(), (QList{1, 2, 3}));
    }

    void shorterDelayAffectsMessagesInFlight() {
        EnsembleWithExternalClient ensemble;
        ensemble.execute("client ada at 1");
        ensemble.pass(500ms);
        ensemble.execute("delay client ada 60s");
        ensemble.execute("client ada: get /");
        ensemble.execute("client ada: get /");
        ensemble.execute("delay client ada 10ms");
        ensemble.pass(22ms);
        QCOMPARE(ensemble.successes(), (QList{true, true}));
    }

    void disconnectedExternalClientKeepsItsName() {
        EnsembleWithExternalClient ensemble;
        ensemble.execute("drop client billing");
        QVERIFY(!ensemble.simulator.hasClient("billing"));
        QCOMPARE(ensemble.errorOf("drop client billing"), "client billing is not connected");
        QVERIFY(ensemble.errorOf("kill client billing").starts_with("billing is an external client"));
        QVERIFY(ensemble.errorOf("client billing: get /").starts_with("billing is an external client"));
        QCOMPARE(ensemble.errorOf("client billing at 1"), "a different client named billing already exists");

        ensemble.connect(ConnectionId{3}, "other");
        QCOMPARE(ensemble.errorOf("name conn 3 billing"), "a different client named billing already exists");

        ensemble.execute("expire client billing");
        ensemble.pass(200ms);
        QCOMPARE(ensemble.errorOf("expire client billing"), "client billing does not exist; the clients are: other");
    }

    void newSessionTakesNameFromOlderSession() {
        EnsembleWithExternalClient ensemble;
        ensemble.connect(ConnectionId{3}, "billing");
        ensemble.execute("expire client billing");
        ensemble.pass(200ms);
        const auto output = ensemble.simulator.takeClientOutput();
        QCOMPARE(output.size(), 1U);
        QVERIFY(output[0].connection == ConnectionId{3});
        QVERIFY(output[0].isConnectionClosed);
        QVERIFY(!ensemble.simulator.clientNameStatus("billing").isExternal);
    }

    void forgetsClosedConnection() {
        EnsembleWithExternalClient ensemble;
        ensemble.execute("kill 1");
        QVERIFY(!ensemble.tryExecute("name conn 1 ghost"));
        QCOMPARE(ensemble.errorOf("name conn 1 ghost"), ensemble.errorOf("name conn 99 ghost"));
        ensemble.pass(1ms);
        ensemble.execute("conn 3 open 2");
        ensemble.execute("conn 1 open 2");
    }

    /// The client will try another node and must be able to use its name there.
    void connectionClosedByClientReleasesName() {
        EnsembleWithExternalClient ensemble;
        ensemble.execute("freeze 2");
        ensemble.execute("conn 3 open 2");
        ensemble.execute("name conn 3 other");
        QVERIFY(ensemble.simulator.clientNameStatus("other").isExternal);
        ensemble.execute("conn 3 close");
        QVERIFY(!ensemble.simulator.clientNameStatus("other").isExternal);
    }
};

QTEST_GUILESS_MAIN(TestClientFaults)

}  // namespace tst_client_faults

#include "tst_client_faults.moc"
