// Tests Activity with hand-written records: each metric, quantiles compared with sorted samples, and the memory bound
// for a long run.
#include <QTest>
#include <algorithm>
#include <limits>
#include <numeric>

#include "app/model/history/trace_index.h"
#include "tests/support/batches.h"

namespace tst_activity {

using namespace qs;
using namespace qs::model;

namespace {

constexpr VirtualTime ms(std::int64_t t) {
    return VirtualTime::ofMs(t);
}
constexpr int All = std::numeric_limits<int>::max();

Zxid zxid(std::uint32_t counter) {
    return Zxid::of(Epoch{1}, counter);
}

std::vector<ActivityBucket> everything(const ActivityHistory& activity) {
    return activity.bucketsBetween({}, activity.end(), BucketWidth, All);
}

struct Fixture {
    TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    test::Batches b;

    const ActivityHistory& activity() {
        index.append(b.take());
        return index.activity();
    }
    void upTo(VirtualTime at) { b.add(at, 1, trace::TimerFired{trace::TimerKind::LeaderTick}); }
};

}  // namespace

class TstActivity : public QObject {
    Q_OBJECT

private slots:
    void quantilesApproximateExactValues() {
        LatencyHistogram histogram;
        LatencyHistogram second;
        std::vector<std::int64_t> samples;
        std::uint64_t draw = 7;
        for (int i = 0; i < 5000; ++i) {
            draw = draw * 6364136223846793005u + 1442695040888963407u;
            samples.push_back(static_cast<std::int64_t>((draw >> 33) % 2'000'000));
            (i % 3 == 0 ? histogram : second).add(samples.back());
        }
        histogram.merge(second);
        std::sort(samples.begin(), samples.end());
        QCOMPARE(histogram.count(), std::int64_t{5000});
        for (const int percent : {1, 50, 90, 99, 100}) {
            const double exact = double(samples[static_cast<std::size_t>(5000 * percent / 100 - 1)]);
            const double got = double(histogram.percentileUs(percent));
            QVERIFY2(std::abs(got - exact) <= exact / 15 + 1, qPrintable(QString::number(percent)));
        }
        QCOMPARE(histogram.maxUs(), samples.back());
    }

    void quantilesOfEqualSamplesAreExact() {
        LatencyHistogram histogram;
        for (int i = 0; i < 3; ++i)
            histogram.add(20'000);
        QCOMPARE(histogram.percentileUs(50), std::int64_t{20'000});
        QCOMPARE(histogram.percentileUs(99), std::int64_t{20'000});
    }

    void countsCommitsPerBucket() {
        Fixture f;
        for (std::uint32_t i = 1; i <= 3; ++i) {
            const auto txn = f.b.create(zxid(i), "/n");
            f.b.add(ms(i == 3 ? 600 : 100), 1, trace::Committed{txn, zxid(i), 6});
        }
        const auto buckets = everything(f.activity());
        QCOMPARE(buckets.size(), std::size_t{3});
        QCOMPARE(buckets[0].commitCount, 2);
        QCOMPARE(buckets[1].commitCount, 0);
        QCOMPARE(buckets[2].commitCount, 1);
    }

    void measuresWriteLatencyAndIgnoresReads() {
        Fixture f;
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 1, 1, {}});
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 2, 4, {}});
        f.b.add(ms(30), 2, trace::ClientReturn{ConnectionId{1}, {}, 1, 1, {}, {}, 0});
        f.b.add(ms(40), 2, trace::ClientReturn{ConnectionId{1}, {}, 2, 4, {}, {}, 0});
        const auto buckets = everything(f.activity());
        QCOMPARE(buckets[0].writeLatency.count(), std::int64_t{1});
        QCOMPARE(buckets[0].writeLatency.percentileUs(99), std::int64_t{30'000});
    }

    void countsReconfigAsWrite() {
        Fixture f;
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 1, 16, {}});
        f.b.add(ms(30), 2, trace::ClientReturn{ConnectionId{1}, {}, 1, 16, {}, {}, 0});
        QCOMPARE(everything(f.activity())[0].writeLatency.count(), std::int64_t{1});
    }

    void writeWithoutResponseHasNoLatency() {
        Fixture f;
        f.b.add(ms(0), 2, trace::ClientCall{ConnectionId{1}, {}, 1, 1, {}});
        f.b.add(ms(10), 2, trace::ClientDisconnected{ConnectionId{1}, {}, {}});
        f.b.add(ms(0 + 20), 2, trace::ClientReturn{ConnectionId{1}, {}, 1, 1, {}, {}, 0});
        f.b.add(ms(30), 3, trace::ClientCall{ConnectionId{2}, {}, 1, 1, {}});
        f.b.add(ms(40), 3, trace::NodeKilled{1});
        f.b.add(ms(50), 3, trace::ClientReturn{ConnectionId{2}, {}, 1, 1, {}, {}, 0});
        QCOMPARE(everything(f.activity())[0].writeLatency.count(), std::int64_t{0});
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
        const auto buckets = everything(f.activity());
        QCOMPARE(buckets.back().nodes[0].lagTxnCount, 0);
        QCOMPARE(buckets.back().nodes[1].lagTxnCount, 3);
        QCOMPARE(buckets.back().nodes[2].lagTxnCount, 0);
        QCOMPARE(buckets[6].nodes[2].lagTxnCount, 5);  // a bucket stores the maximum lag in its interval
    }

    void nodeAtUncommittedTxnHasNoLag() {
        Fixture f;
        const auto first = f.b.create(zxid(1), "/a");
        const auto second = f.b.create(zxid(2), "/b");
        f.b.add(ms(0), 1, trace::Committed{first, zxid(1), 6});
        f.b.add(ms(0), 2, trace::TreeReset{second, zxid(2)});
        f.upTo(ms(600));
        QCOMPARE(everything(f.activity()).back().nodes[1].lagTxnCount, 0);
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
        const auto buckets = everything(f.activity());
        QCOMPARE(buckets[0].nodes[1].inFlightMessageCount, 2);
        QCOMPARE(buckets[1].nodes[1].inFlightMessageCount, 2);
        QCOMPARE(buckets.back().nodes[1].inFlightMessageCount, 0);
        QCOMPARE(buckets[1].outstandingProposalCount, 1);
        QCOMPARE(buckets.back().outstandingProposalCount, 0);
    }

    void longRunStaysBoundedAndKeepsTotals() {
        Fixture f;
        constexpr std::uint32_t Seconds = 5000;
        for (std::uint32_t i = 1; i <= Seconds; ++i) {
            const auto txn = f.b.create(zxid(i), "/n");
            f.b.add(ms(i * 1000), 1, trace::Committed{txn, zxid(i), 6});
        }
        const ActivityHistory& activity = f.activity();
        const auto buckets = everything(activity);
        QVERIFY(buckets.size() <= ActivityHistory::MaxOldBuckets + ActivityHistory::MaxRecentBuckets);
        std::int64_t committed = 0;
        VirtualTime reached;
        for (const ActivityBucket& bucket : buckets) {
            QCOMPARE(bucket.begin.us, reached.us);
            reached = bucket.end();
            committed += bucket.commitCount;
        }
        QCOMPARE(committed, std::int64_t{Seconds});
        QCOMPARE(buckets.back().width.us, BucketWidth.us);
        const auto few = activity.bucketsBetween({}, activity.end(), BucketWidth, 100);
        QVERIFY(few.size() <= 100);
        QCOMPARE(
            std::accumulate(few.begin(), few.end(), std::int64_t{0},
                            [](std::int64_t sum, const ActivityBucket& bucket) { return sum + bucket.commitCount; }),
            std::int64_t{Seconds});
    }

    void slidingWindowKeepsBucketBoundaries() {
        Fixture f;
        f.upTo(ms(100'000));
        const ActivityHistory& activity = f.activity();
        const auto first = activity.bucketsBetween(ms(10'100), ms(70'100), ms(1000), 300);
        const auto second = activity.bucketsBetween(ms(10'900), ms(70'900), ms(1000), 300);
        QCOMPARE(first.front().begin.us, ms(10'000).us);
        QCOMPARE(second.front().begin.us, first.front().begin.us);
        QCOMPARE(first.front().width.us, ms(1000).us);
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
