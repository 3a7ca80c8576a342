// Tests parsing of a server's connections and ephemeral znodes. The responses are from Apache ZooKeeper 3.8.0.
#include <QTest>

#include "app/client/session_report.h"

namespace tst_session_report {

using namespace qs;
using namespace qs::client;
using namespace Qt::StringLiterals;

class TestSessionReport : public QObject {
    Q_OBJECT
private slots:
    void parsesFourLetterWordResponses() {
        const QList<ConnectedClient> clients = parseConnections(
            " /127.0.0.1:55564[1](queued=0,recved=1,sent=0)\n"
            " /0:0:0:0:0:0:0:1:39326[1](queued=0,recved=24,sent=24,sid=0x100019db9f00000,lop=SETD,est=1798147964842,"
            "to=10000,lcxid=0x17,lzxid=0x100000090,lresp=27133140,llat=10,minlat=0,avglat=7,maxlat=12)\n\n");
        QCOMPARE(clients.size(), 1);
        const ConnectedClient& client = clients.first();
        QCOMPARE(client.address, u"0:0:0:0:0:0:0:1:39326"_s);
        QVERIFY(client.session == SessionId{0x100019db9f00000});
        QCOMPARE(client.requestCount, qint64{24});
        QCOMPARE(client.lastOperation, u"SETD"_s);
        QCOMPARE(client.meanLatencyMs, 7.0);

        const EphemeralsBySession owners = parseEphemerals(
            "SessionTracker dump:\nGlobal Sessions(2):\n0x100019db9f00000\t10000ms\n0x200019db9ea0000\t10000ms\n"
            "ephemeral nodes dump:\nSessions with Ephemerals (1):\n0x200019db9ea0000:\n\t/app/x1\n\t/app/s1\n"
            "Connections dump:\n");
        QCOMPARE(owners.size(), 1UZ);
        QCOMPARE(owners.at(SessionId{0x200019db9ea0000}), (QStringList{u"/app/x1"_s, u"/app/s1"_s}));
    }

    void parsesAdminServerResponses() {
        const auto clients = parseAdminConnections(
            R"({"connections": [{"remote_socket_address": "127.0.0.1:37604", "packets_received": 22,
                "session_id": 144116965016469504, "last_operation": "SETD", "avg_latency": 8}],
                "secure_connections": [], "command": "connections", "error": null})");
        QVERIFY(clients);
        QCOMPARE(clients->size(), 1);
        QVERIFY(clients->first().session == SessionId{144116965016469504});
        const auto owners = parseAdminEphemerals(
            R"({"session_id_to_ephemeral_paths": {"144116965016469504": ["/a", "/b"]}, "command": "dump",
                "error": null})");
        QVERIFY(owners);
        QCOMPARE(owners->at(SessionId{144116965016469504}).size(), 2U);
    }

    /// A different service may be listening on the AdminServer port.
    void rejectsOtherResponses() {
        QVERIFY(parseConnections("cons is not executed because it is not in the whitelist.\n").isEmpty());
        QVERIFY(parseEphemerals("").empty());
        for (const char* other : {"", "<html></html>", "[]", "{}", R"({"command": "connections", "error": "no"})"})
            QVERIFY2(!parseAdminConnections(other), other);
        QVERIFY(!parseAdminEphemerals(R"({"command": "connections", "error": null})"));
    }
};

QTEST_GUILESS_MAIN(TestSessionReport)

}  // namespace tst_session_report

#include "tst_session_report.moc"
