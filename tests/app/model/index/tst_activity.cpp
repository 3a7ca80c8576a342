// Tests each metric of ActivityHistory with hand-written records.
#include <QTest>
#include <algorithm>

#include "app/model/index/activity_history.h"
#include "tests/support/client_events.h"
#include "tests/support/runs.h"

namespace tst_activity {

using namespace qs;
using namespace qs::model;
using codec::Opcode;
using test::requestEvent;
using test::responseEvent;
using test::Time;

namespace {

Zxid zxid(std::uint32_t counter) {
    return Zxid::of(Epoch{1}, counter);
}

/// Returns the value of each bucket up to `end`.
QList<double> valuesOf(const TimeSeries& series, Time end) {
    QList<double> out;
    for (const QList<QPointF>& stretch : series.stretches({{}, end}))
        for (const QPointF& point : stretch)
            out << point.y();
    return out;
}

/// A handwritten run, and the metrics of its activity.
struct MeasuredRun : test::HandwrittenRun {
    const ActivityHistory& activity() {
        flush();
        return index.activity();
    }
    /// Adds a record that no metric counts, so that the trace reaches `moment`.
    void extendTo(Time moment) { at(moment).add(1, trace::TimerFired{trace::TimerKind::LeaderTick}); }
    const NodeActivity& node(std::uint8_t id) { return activity().nodes().at(NodeId{id}); }
    /// Returns the median, the 99th percentile and the maximum of the first second, or nothing if it had no writes.
    QList<double> latenciesMs() {
        extendTo(1s);
        QList<double> out;
        for (const TimeSeries& series : activity().writeLatency().quantiles)
            out << valuesOf(series, 1s);
        return out;
    }
};

}  // namespace

class TestActivity : public QObject {
    Q_OBJECT

private slots:
    /// The writes take 1, 2, ..., 200 ms. The median is the 100th, and the 99th percentile is the 198th.
    void computesQuantilesOfEachSecond() {
        MeasuredRun trace;
        std::vector<trace::ClientCall> writes;
        for (int xid = 1; xid <= 200; ++xid) {
            writes.push_back(requestEvent(Opcode::Create, ConnectionId{1}, xid));
            trace.add(2, writes.back());
        }
        for (const trace::ClientCall& write : writes)
            trace.at(write.xid * 1ms).add(2, responseEvent(write));

        QCOMPARE(trace.latenciesMs(), (QList<double>{100, 198, 200}));
    }

    /// Two transactions commit in the first second, and one in the third.
    void countsCommitsPerSecond() {
        MeasuredRun trace;
        for (std::uint32_t i = 1; i <= 3; ++i) {
            const auto txn = trace.createTxn(zxid(i), "/n");
            trace.at(i == 3 ? 2600ms : 100ms).add(1, trace::Committed{txn, zxid(i), test::AckedByNodes1And2});
        }
        QCOMPARE(valuesOf(trace.activity().commits(), 3s), (QList<double>{2, 0, 1}));
    }

    void measuresWriteLatencyAndIgnoresReads() {
        MeasuredRun trace;
        const auto write = requestEvent(Opcode::Create);
        const auto read = requestEvent(Opcode::GetData, write.connection, write.xid + 1);
        trace.add(2, write);
        trace.add(2, read);
        trace.at(30ms).add(2, responseEvent(write));
        trace.at(40ms).add(2, responseEvent(read));

        QCOMPARE(trace.latenciesMs(), (QList<double>{30, 30, 30}));
    }

    void countsReconfigAsWrite() {
        MeasuredRun trace;
        const auto reconfig = requestEvent(Opcode::Reconfig);
        trace.add(2, reconfig);
        trace.at(30ms).add(2, responseEvent(reconfig));

        QCOMPARE(trace.latenciesMs(), (QList<double>{30, 30, 30}));
    }

    void writeWithoutResponseHasNoLatency() {
        MeasuredRun trace;
        const auto disconnected = requestEvent(Opcode::Create);
        trace.add(2, disconnected);
        trace.at(10ms).add(2, trace::ClientDisconnected{disconnected.connection, {}, {}});
        trace.at(20ms).add(2, responseEvent(disconnected));

        const auto crashed = requestEvent(Opcode::Create, ConnectionId{2});
        trace.at(30ms).add(3, crashed);
        trace.at(40ms).add(3, trace::NodeKilled{1});
        trace.at(50ms).add(3, responseEvent(crashed));

        QVERIFY(trace.latenciesMs().isEmpty());
    }

    /// Five transactions commit by 1.5 s. Node 1 applies all of them, and node 2 only two. Node 3 applies none, but
    /// loads a snapshot at 2 s.
    void lagCountsCommittedButUnappliedTxns() {
        MeasuredRun trace;
        for (std::uint32_t i = 1; i <= 5; ++i) {
            const auto txn = trace.createTxn(zxid(i), "/n" + std::to_string(i));
            trace.at(i * 300ms).add(1, trace::Committed{txn, zxid(i), test::AckedByNodes1And2});
            trace.at(i * 300ms).add(1, trace::Applied{txn, zxid(i)});
            if (i <= 2) trace.at(i * 300ms).add(2, trace::Applied{txn, zxid(i)});
        }
        trace.at(2s).add(3, trace::TreeReset{{5}, zxid(5)});
        trace.extendTo(3s);

        QCOMPARE(trace.node(1).lag.current(), 0.0);
        QCOMPARE(trace.node(2).lag.current(), 3.0);
        QCOMPARE(trace.node(3).lag.current(), 0.0);
        const qsizetype bucketOfLastCommit = Time(1500ms).us / LevelResolution.us;
        QCOMPARE(valuesOf(trace.node(3).lag, 3s).at(bucketOfLastCommit), 5.0);
    }

    void nodeAtUncommittedTxnHasNoLag() {
        MeasuredRun trace;
        const auto first = trace.createTxn(zxid(1), "/a");
        const auto second = trace.createTxn(zxid(2), "/b");
        trace.add(1, trace::Committed{first, zxid(1), test::AckedByNodes1And2});
        trace.add(2, trace::TreeReset{second, zxid(2)});
        trace.extendTo(600ms);
        QCOMPARE(trace.node(2).lag.current(), 0.0);
    }

    void inFlightMessagesAndOpenProposalsAreGauges() {
        MeasuredRun trace;
        const auto sent = trace.add(1, trace.message(2, trace::MessageKind::Proposal, zxid(1), 700ms));
        const auto lost = trace.add(1, trace.message(2, trace::MessageKind::Commit, zxid(1), 700ms));
        trace.add(1, trace.message(2, trace::MessageKind::Ping, {}, 700ms));
        trace.at(100ms).add(1, trace::Proposed{trace.createTxn(zxid(1), "/a"), zxid(1)});
        trace.at(700ms).add(2, trace::MessageReceived{sent, NodeId{1}, trace::MessageKind::Proposal, {}});
        trace.at(800ms).add(1, trace::MessageDropped{lost, trace::DropReason::DroppedByCommand});
        trace.at(900ms).add(1, trace::NodeKilled{1});
        trace.extendTo(1500ms);

        // Each value covers 250 ms. The ping does not count, and the proposal ends with its leader.
        QCOMPARE(valuesOf(trace.node(2).inFlightMessages, 1200ms), (QList<double>{2, 2, 1, 0, 0}));
        QCOMPARE(valuesOf(trace.activity().pendingProposals(), 1200ms), (QList<double>{1, 1, 1, 0, 0}));
    }

    void tracksFaultAndOutageIntervals() {
        MeasuredRun trace;
        for (int node = 1; node <= 3; ++node) {
            trace.at(0ms).add(node, trace::NodeStarted{1});
            trace.at(500ms).add(node, trace::ServingStarted{Epoch{1}, {}, {}});
        }

        // The cut is healed, the clog ends by itself, and the freeze ends with the crash.
        trace.at(1s).add(0, trace::FaultChanged{FaultKind::Cut, true, NodeId{1}, NodeId{2}});
        trace.at(1s).add(0, trace::FaultChanged{FaultKind::Clog, true, NodeId{2}, NodeId{3}, Time(1500ms).us});
        trace.at(1200ms).add(3, trace::FaultChanged{FaultKind::Frozen, true, NodeId{3}});
        trace.at(1400ms).add(3, trace::NodeKilled{1});
        trace.at(2s).add(0, trace::FaultChanged{FaultKind::Cut, false, NodeId{1}, NodeId{2}});
        trace.at(2100ms).add(3, trace::NodeStarted{2});
        trace.extendTo(3s);

        const ActivityHistory& activity = trace.activity();
        const auto faults = activity.faults().bandsBetween({}, Time(3s));
        const auto spanOf = [&](FaultKind kind) {
            const auto it = std::ranges::find_if(faults, [&](const auto& band) { return band.key.kind == kind; });
            return it == faults.end() ? std::pair(-1L, -1L) : std::pair(it->begin.ms(), it->end.ms());
        };
        QCOMPARE(spanOf(FaultKind::Cut), std::pair(1000L, 2000L));
        QCOMPARE(spanOf(FaultKind::Clog), std::pair(1000L, 1500L));
        QCOMPARE(spanOf(FaultKind::Frozen), std::pair(1200L, 1400L));
        QCOMPARE(spanOf(FaultKind::Dead), std::pair(1400L, 2100L));
        QCOMPARE(faults.size(), 4UZ);

        // Node 3 serves only from 500 ms until the freeze.
        QStringList outages;
        for (const auto& outage : activity.outages().bandsBetween({}, Time(3s))) {
            if (outage.key.from != NodeId{3}) continue;
            outages << QStringLiteral("%1 %2").arg(int(outage.key.kind)).arg(outage.begin.ms());
        }
        const auto text = [](ServiceState service, int at) {
            return QStringLiteral("%1 %2").arg(int(service)).arg(at);
        };
        QCOMPARE(outages, QStringList({text(ServiceState::NotServing, 0), text(ServiceState::Frozen, 1200),
                                       text(ServiceState::Down, 1400), text(ServiceState::NotServing, 2100)}));
    }

    void mergesOldShortFaults() {
        BandList<FaultKind> bands;
        const BandKey<FaultKind> key{FaultKind::Cut, NodeId{1}, NodeId{2}};
        constexpr int Count = 20'000;
        for (int i = 0; i < Count; ++i) {
            bands.open(key, Time(i * 1s));
            bands.close(key, Time(i * 1s + 400ms));
        }

        // The merged bands still cover the whole run, and those of the last minute remain separate.
        const auto all = bands.bandsBetween({}, Time(Count * 1s));
        QVERIFY(all.size() <= BandList<FaultKind>::MaxClosedBands);
        QCOMPARE(all.front().begin.us, std::int64_t{0});
        QCOMPARE(all.back().begin.us, Time((Count - 1) * 1s).us);
        const auto recent = bands.bandsBetween(Time((Count - 60) * 1s), Time(Count * 1s));
        QCOMPARE(recent.size(), 60UZ);
    }
};

QTEST_GUILESS_MAIN(TestActivity)

}  // namespace tst_activity

#include "tst_activity.moc"
