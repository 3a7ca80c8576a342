// Tests how each kind of series turns samples into points, and what a long run keeps.
#include <QTest>

#include "app/model/index/time_series.h"

namespace tst_time_series {

using namespace qs;
using namespace qs::model;

namespace {

constexpr VirtualTime ms(std::int64_t time) {
    return VirtualTime::ofMs(time);
}

/// Has two samples in the second second, and one in the fourth.
TimeSeries sampled(TimeSeries::Kind kind) {
    TimeSeries series(kind);
    series.add(ms(1100), 5);
    series.add(ms(1200), 2);
    series.add(ms(3100), 1);
    return series;
}

}  // namespace

class TstTimeSeries : public QObject {
    Q_OBJECT

private slots:
    void levelLastsUntilTheNextSample() {
        const TimeSeries series = sampled(TimeSeries::Kind::Level);
        QCOMPARE(series.stretches({{}, ms(3900)}), (Stretches{{{1.5, 5}, {2.5, 2}, {3.5, 1}}}));
        QCOMPARE(series.stretches({ms(8000), ms(8900)}), (Stretches{{{8.5, 1}}}));
    }

    void unknownLevelInterruptsTheCurve() {
        TimeSeries series = sampled(TimeSeries::Kind::Level);
        series.add(ms(4000), TimeSeries::Unknown);
        series.add(ms(6000), 7);
        QCOMPARE(series.stretches({ms(3000), ms(6900)}), (Stretches{{{3.5, 1}}, {{6.5, 7}}}));
    }

    void peakHasGapsWithoutSamples() {
        QCOMPARE(sampled(TimeSeries::Kind::Peak).stretches({{}, ms(5000)}), (Stretches{{{1.5, 5}}, {{3.5, 1}}}));
    }

    void rateOmitsTheIncompleteBucket() {
        QCOMPARE(sampled(TimeSeries::Kind::Rate).stretches({ms(1200), ms(1400)}, ms(3900)).size(), 1);
        QCOMPARE(sampled(TimeSeries::Kind::Rate).stretches({{}, ms(3900)}), (Stretches{{{1.5, 7}, {2.5, 0}}}));
    }

    void restartKeepsOnlyTheCurrentValue() {
        TimeSeries series = sampled(TimeSeries::Kind::Level);
        series.restart(ms(5000));
        QCOMPARE(series.stretches({{}, ms(5900)}), (Stretches{{{5.5, 1}}}));
    }

    void scrollingKeepsBucketBoundaries() {
        const TimeSeries series = sampled(TimeSeries::Kind::Level);
        const QPointF before = series.stretches({ms(10'100), ms(410'100)}).first().at(1);
        QCOMPARE(series.stretches({ms(11'900), ms(411'900)}).first().at(1), before);
    }

    void longRunWidensOldBucketsAndKeepsRates() {
        constexpr int Seconds = 100'000;
        TimeSeries series(TimeSeries::Kind::Rate);
        for (int second = 0; second < Seconds; ++second)
            series.add(ms(second * 1000), 3);

        const auto pointsOf = [&series](int from, int to) {
            return series.stretches({ms(from * 1000), ms(to * 1000)}).first();
        };
        const QList<QPointF> all = pointsOf(0, Seconds);
        const QList<QPointF> old = pointsOf(0, 1024);
        const QList<QPointF> recent = pointsOf(Seconds - 100, Seconds);
        QVERIFY(all.size() <= TimeSeries::MaxPoints + 1);
        QCOMPARE(old.size(), 4);
        QCOMPARE(recent.size(), 100);

        for (const QPointF& point : all + old + recent)
            QCOMPARE(point.y(), 3.0);
    }
};

QTEST_APPLESS_MAIN(TstTimeSeries)

}  // namespace tst_time_series

#include "tst_time_series.moc"
