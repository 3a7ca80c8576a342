// Tests parsing of the srvr response.
#include <QTest>

#include "app/client/server_report.h"

namespace tst_server_report {

using namespace qs;
using namespace qs::client;

class TestServerReport : public QObject {
    Q_OBJECT
private slots:
    void ignoresAnImpossibleLatency() {
        for (const QByteArray mean : {"inf", "nan", "1e308", "-1"}) {
            const auto report =
                parseServerReport("Zookeeper version: 3\nMode: leader\nLatency min/avg/max: 0/" + mean + "/0");
            QCOMPARE(report.value().meanLatencyMs, 0.0);
        }
    }

    /// The response is from Apache ZooKeeper 3.8.0.
    void parsesLeaderResponse() {
        const auto report = parseServerReport(
            "Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2022-12-18 22:48 UTC\n"
            "Latency min/avg/max: 0/1.25/37\nReceived: 12\nSent: 11\nConnections: 2\nOutstanding: 1\n"
            "Zxid: 0x100000007\nMode: leader\nNode count: 1004\nProposal sizes last/min/max: 48/48/48\n");
        QVERIFY(report.has_value());
        QCOMPARE(report->version, QStringLiteral("3.8.0"));
        QCOMPARE(report->mode, QStringLiteral("leader"));
        QVERIFY(report->zxid == Zxid::of(Epoch{1}, 7));
        QCOMPARE(report->meanLatencyMs, 1.25);
        QCOMPARE(report->maxLatencyMs, qint64{37});
        QCOMPARE(report->connectionCount, 1);  // without the connection of the poll
        QCOMPARE(report->outstandingRequests, 1);
        QCOMPARE(report->znodeCount, qint64{1004});
    }

    void rejectsOtherResponses() {
        QVERIFY(!parseServerReport("").has_value());
        QVERIFY(!parseServerReport("This ZooKeeper instance is not currently serving requests\n").has_value());
        QVERIFY(!parseServerReport("srvr is not executed because it is not in the whitelist.\n").has_value());
    }
};

QTEST_GUILESS_MAIN(TestServerReport)

}  // namespace tst_server_report

#include "tst_server_report.moc"
