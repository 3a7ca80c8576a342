// Tests how each kind of series turns samples into points, and what a long run keeps.
#include <QTest>

#include "app/model/index/time_series.h"
#include "tests/support/durations.h"

namespace tst_time_series {

using namespace qs;
using namespace qs::model;
using test::Time;

namespace {

/// Has two samples in the bucket from 1 s to 2 s, and one in the bucket from 3 s to 4 s. The point of a bucket is in
/// its middle, so the tests expect points at 1.5 s, 2.5 s and so on.
TimeSeries sampled(TimeSeries::Kind kind) {
    TimeSeries series(kind);
    series.add(Time(1100ms), 5);
    series.add(Time(1200ms), 2);
    series.add(Time(3100ms), 1);
    return series;
}

}  // namespace

class TestTimeSeries : public QObject {
    Q_OBJECT

private slots:
    /// A bucket shows its highest sample, and an empty bucket shows the last sample before it.
    void levelLastsUntilTheNextSample() {
        const TimeSeries series = sampled(TimeSeries::Kind::Level);
        QCOMPARE(series.stretches({{}, Time(3900ms)}), (Stretches{{{1.5, 5}, {2.5, 2}, {3.5, 1}}}));
        QCOMPARE(series.stretches({Time(8s), Time(8900ms)}), (Stretches{{{8.5, 1}}}));
    }

    void unknownLevelInterruptsTheCurve() {
        TimeSeries series = sampled(TimeSeries::Kind::Level);
        series.add(Time(4s), TimeSeries::Unknown);
        series.add(Time(6s), 7);
        QCOMPARE(series.stretches({Time(3s), Time(6900ms)}), (Stretches{{{3.5, 1}}, {{6.5, 7}}}));
    }

    void peakHasGapsWithoutSamples() {
        QCOMPARE(sampled(TimeSeries::Kind::Peak).stretches({{}, Time(5s)}), (Stretches{{{1.5, 5}}, {{3.5, 1}}}));
    }

    /// The rate of a bucket is the sum of its samples. The bucket from 3 s to 4 s has not ended yet.
    void rateOmitsTheIncompleteBucket() {
        QCOMPARE(sampled(TimeSeries::Kind::Rate).stretches({Time(1200ms), Time(1400ms)}, Time(3900ms)).size(), 1);
        QCOMPARE(sampled(TimeSeries::Kind::Rate).stretches({{}, Time(3900ms)}), (Stretches{{{1.5, 7}, {2.5, 0}}}));
    }

    void restartKeepsOnlyTheCurrentValue() {
        TimeSeries series = sampled(TimeSeries::Kind::Level);
        series.restart(Time(5s));
        QCOMPARE(series.stretches({{}, Time(5900ms)}), (Stretches{{{5.5, 1}}}));
    }

    /// A span of 400 s has buckets of 4 s, so both spans begin in the bucket from 8 s to 12 s.
    void scrollingKeepsBucketBoundaries() {
        const TimeSeries series = sampled(TimeSeries::Kind::Level);
        const QPointF before = series.stretches({Time(10'100ms), Time(410'100ms)}).first().at(1);
        QCOMPARE(series.stretches({Time(11'900ms), Time(411'900ms)}).first().at(1), before);
    }

    void longRunWidensOldBucketsAndKeepsRates() {
        constexpr int Seconds = 100'000;
        TimeSeries series(TimeSeries::Kind::Rate);
        for (int second = 0; second < Seconds; ++second)
            series.add(Time(second * 1s), 3);

        const auto pointsOf = [&series](int from, int to) {
            return series.stretches({Time(from * 1s), Time(to * 1s)}).first();
        };
        const QList<QPointF> all = pointsOf(0, Seconds);
        const QList<QPointF> old = pointsOf(0, 1024);
        const QList<QPointF> recent = pointsOf(Seconds - 100, Seconds);
        QVERIFY(all.size() <= TimeSeries::MaxPoints + 1);
        QCOMPARE(old.size(), 1024 / 256);  // Buckets of 256 s fit the old samples into a quarter of MaxBuckets.
        QCOMPARE(recent.size(), 100);      // one for each second

        for (const QPointF& point : all + old + recent)
            QCOMPARE(point.y(), 3.0);
    }
};

QTEST_APPLESS_MAIN(TestTimeSeries)

}  // namespace tst_time_series

#include "tst_time_series.moc"
