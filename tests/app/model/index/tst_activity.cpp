// Tests each metric of ActivityHistory with hand-written records.
#include <QTest>
#include <algorithm>

#include "app/model/index/activity_history.h"
#include "app/model/index/trace_index.h"
#include "tests/support/batches.h"

namespace tst_activity {

using namespace qs;
using namespace qs::model;

namespace {

constexpr VirtualTime ms(std::int64_t t) {
    return VirtualTime::ofMs(t);
}

Zxid zxid(std::uint32_t counter) {
    return Zxid::of(Epoch{1}, counter);
}

/// Returns the value of each bucket up to `end`.
QList<double> valuesOf(const TimeSeries& series, VirtualTime end) {
    QList<double> out;
    for (const QList<QPointF>& stretch : series.stretches({{}, end}))
        for (const QPointF& point : stretch)
            out << point.y();
    return out;
}

struct Fixture {
    TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    test::Batches b;

    const ActivityHistory& activity() {
        index.append(b.take());
        return index.activity();
    }
    void upTo(VirtualTime at) { b.add(at, 1, trace::TimerFired{trace::TimerKind::LeaderTick}); }
    const NodeActivity& node(std::uint8_t id) { return activity().nodes().at(NodeId{id}); }
    /// Returns the median, the 99th percentile and the maximum of the first second, or nothing if it had no writes.
    QList<double> latenciesMs() {
        upTo(ms(1000));
        QList<double> out;
        for (const TimeSeries& series : activity().writeLatency().quantiles)
            out << valuesOf(series, ms(1000));
        return out;
    }
};

}  // namespace

class TstActivity : public QObject {
    Q_OBJECT

private slots:
    void computesQuantilesOfEachSecond() {
        Fixture f;
        for (int xid = 1; xid <= 200; ++xid)
            f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, xid, 1, {}});
        for (int xid = 1; xid <= 200; ++xid)
            f.b.add(ms(xid), 2, trace::ClientReturn{ConnectionId{1}, {}, xid, 1, {}, {}, 0});
        QCOMPARE(f.latenciesMs(), (QList<double>{100, 198, 200}));
    }

    void countsCommitsPerSecond() {
        Fixture f;
        for (std::uint32_t i = 1; i <= 3; ++i) {
            const auto txn = f.b.create(zxid(i), "/n");
            f.b.add(ms(i == 3 ? 2600 : 100), 1, trace::Committed{txn, zxid(i), 6});
        }
        QCOMPARE(valuesOf(f.activity().commits(), ms(3000)), (QList<double>{2, 0, 1}));
    }

    void measuresWriteLatencyAndIgnoresReads() {
        Fixture f;
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 1, 1, {}});
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 2, 4, {}});
        f.b.add(ms(30), 2, trace::ClientReturn{ConnectionId{1}, {}, 1, 1, {}, {}, 0});
        f.b.add(ms(40), 2, trace::ClientReturn{ConnectionId{1}, {}, 2, 4, {}, {}, 0});
        QCOMPARE(f.latenciesMs(), (QList<double>{30, 30, 30}));
    }

    void countsReconfigAsWrite() {
        Fixture f;
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 1, 16, {}});
        f.b.add(ms(30), 2, trace::ClientReturn{ConnectionId{1}, {}, 1, 16, {}, {}, 0});
        QCOMPARE(f.latenciesMs(), (QList<double>{30, 30, 30}));
    }

    void writeWithoutResponseHasNoLatency() {
        Fixture f;
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 1, 1, {}});
        f.b.add(ms(10), 2, trace::ClientDisconnected{ConnectionId{1}, {}, {}});
        f.b.add(ms(0 + 20), 2, trace::ClientReturn{ConnectionId{1}, {}, 1, 1, {}, {}, 0});
        f.b.add(ms(30), 3, trace::ClientCall{ConnectionId{2}, {}, 1, 1, {}});
        f.b.add(ms(40), 3, trace::NodeKilled{1});
        f.b.add(ms(50), 3, trace::ClientReturn{ConnectionId{2}, {}, 1, 1, {}, {}, 0});
        QVERIFY(f.latenciesMs().isEmpty());
    }

    void lagCountsCommittedButUnappliedTxns() {
        Fixture f;
        for (std::uint32_t i = 1; i <= 5; ++i) {
            const auto txn = f.b.create(zxid(i), "/n" + std::to_string(i));
            f.b.add(ms(i * 300), 1, trace::Committed{txn, zxid(i), 6});
            f.b.add(ms(i * 300), 1, trace::Applied{txn, zxid(i)});
            if (i <= 2) f.b.add(ms(i * 300), 2, trace::Applied{txn, zxid(i)});
        }
        f.b.add(ms(2000), 3, trace::TreeReset{{5}, zxid(5)});
        f.upTo(ms(3000));
        QCOMPARE(f.node(1).lag.current(), 0.0);
        QCOMPARE(f.node(2).lag.current(), 3.0);
        QCOMPARE(f.node(3).lag.current(), 0.0);
        QCOMPARE(valuesOf(f.node(3).lag, ms(3000)).at(6), 5.0);
    }

    void nodeAtUncommittedTxnHasNoLag() {
        Fixture f;
        const auto first = f.b.create(zxid(1), "/a");
        const auto second = f.b.create(zxid(2), "/b");
        f.b.add(ms(0), 1, trace::Committed{first, zxid(1), 6});
        f.b.add(ms(0), 2, trace::TreeReset{second, zxid(2)});
        f.upTo(ms(600));
        QCOMPARE(f.node(2).lag.current(), 0.0);
    }

    void inFlightMessagesAndOpenProposalsAreGauges() {
        Fixture f;
        const auto sent = f.b.add(ms(0), 1, f.b.message(2, trace::MessageKind::Proposal, zxid(1), ms(700)));
        const auto lost = f.b.add(ms(0), 1, f.b.message(2, trace::MessageKind::Commit, zxid(1), ms(700)));
        f.b.add(ms(0), 1, f.b.message(2, trace::MessageKind::Ping, {}, ms(700)));
        f.b.add(ms(100), 1, trace::Proposed{f.b.create(zxid(1), "/a"), zxid(1)});
        f.b.add(ms(700), 2, trace::MessageReceived{sent, NodeId{1}, trace::MessageKind::Proposal, {}});
        f.b.add(ms(800), 1, trace::MessageDropped{lost, trace::DropReason::DroppedByCommand});
        f.b.add(ms(900), 1, trace::NodeKilled{1});
        f.upTo(ms(1500));
        QCOMPARE(valuesOf(f.node(2).inFlightMessages, ms(1200)), (QList<double>{2, 2, 1, 0, 0}));
        QCOMPARE(valuesOf(f.activity().pendingProposals(), ms(1200)), (QList<double>{1, 1, 1, 0, 0}));
    }

    void tracksFaultAndOutageIntervals() {
        Fixture f;
        for (int n = 1; n <= 3; ++n) {
            f.b.add(ms(0), n, trace::NodeStarted{1});
            f.b.add(ms(500), n, trace::ServingStarted{Epoch{1}, {}, {}});
        }
        f.b.add(ms(1000), 0, trace::FaultChanged{FaultKind::Cut, true, NodeId{1}, NodeId{2}});
        f.b.add(ms(1000), 0, trace::FaultChanged{FaultKind::Clog, true, NodeId{2}, NodeId{3}, ms(1500).us});
        f.b.add(ms(1200), 3, trace::FaultChanged{FaultKind::Frozen, true, NodeId{3}});
        f.b.add(ms(1400), 3, trace::NodeKilled{1});
        f.b.add(ms(2000), 0, trace::FaultChanged{FaultKind::Cut, false, NodeId{1}, NodeId{2}});
        f.b.add(ms(2100), 3, trace::NodeStarted{2});
        f.upTo(ms(3000));
        const ActivityHistory& d = f.activity();
        const auto faults = d.faults().bandsBetween({}, ms(3000));
        const auto spanOf = [&](FaultKind kind) {
            const auto it =
                std::find_if(faults.begin(), faults.end(), [&](const auto& x) { return x.key.kind == kind; });
            return it == faults.end() ? std::pair(-1L, -1L) : std::pair(it->begin.ms(), it->end.ms());
        };
        QCOMPARE(spanOf(FaultKind::Cut), std::pair(1000L, 2000L));
        QCOMPARE(spanOf(FaultKind::Clog), std::pair(1000L, 1500L));
        QCOMPARE(spanOf(FaultKind::Frozen), std::pair(1200L, 1400L));
        QCOMPARE(spanOf(FaultKind::Dead), std::pair(1400L, 2100L));
        QCOMPARE(faults.size(), std::size_t{4});
        QStringList outages;
        for (const auto& outage : d.outages().bandsBetween({}, ms(3000))) {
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
            bands.open(key, ms(i * 1000));
            bands.close(key, ms(i * 1000 + 400));
        }
        const auto all = bands.bandsBetween({}, ms(Count * 1000));
        QVERIFY(all.size() <= BandList<FaultKind>::MaxClosedBands);
        QCOMPARE(all.front().begin.us, std::int64_t{0});
        QCOMPARE(all.back().begin.us, ms((Count - 1) * 1000).us);
        const auto recent = bands.bandsBetween(ms((Count - 60) * 1000), ms(Count * 1000));
        QCOMPARE(recent.size(), std::size_t{60});
    }
};

QTEST_APPLESS_MAIN(TstActivity)

}  // namespace tst_activity

#include "tst_activity.moc"
