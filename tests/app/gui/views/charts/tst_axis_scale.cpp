// Tests that chart axes use round numbers, and that zooming and panning keep the visible time range within the run.
#include <QTest>

#include "app/gui/views/charts/axis_scale.h"
#include "app/gui/views/charts/time_window.h"
#include "tests/support/durations.h"

namespace tst_axis_scale {

using namespace qs;
using namespace qs::views;
using test::Time;

namespace {
constexpr TimeSpan between(Time from, Time to) {
    return {from, to};
}
}  // namespace

class TestAxisScale : public QObject {
    Q_OBJECT

private slots:
    void ceilingsAreRound_data() {
        QTest::addColumn<double>("value");
        QTest::addColumn<double>("ceiling");
        QTest::newRow("zero") << 0.0 << 1.0;
        QTest::newRow("at a step") << 5.0 << 5.0;
        QTest::newRow("above a step") << 5.1 << 6.0;
        QTest::newRow("above eight") << 8.1 << 10.0;
        QTest::newRow("hundreds") << 120.0 << 200.0;
    }
    void ceilingsAreRound() {
        QFETCH(double, value);
        QTEST(roundUpAxisValue(value), "ceiling");
    }

    void stepsAreRoundAndLimited_data() {
        QTest::addColumn<double>("seconds");
        QTest::addColumn<int>("maxSteps");
        QTest::addColumn<double>("step");
        QTest::addColumn<int>("decimals");
        QTest::newRow("a hundredth") << 0.01 << 10 << 0.001 << 3;
        QTest::newRow("a second, narrow") << 1.0 << 5 << 0.2 << 1;
        QTest::newRow("a second, wide") << 1.0 << 20 << 0.05 << 2;
        QTest::newRow("a minute") << 60.0 << 4 << 15.0 << 0;
        QTest::newRow("ten minutes") << 600.0 << 6 << 120.0 << 0;
        QTest::newRow("a day") << 86400.0 << 5 << 18000.0 << 0;
    }
    void stepsAreRoundAndLimited() {
        QFETCH(double, seconds);
        QFETCH(int, maxSteps);
        QTEST(timeTickInterval(seconds, maxSteps), "step");
        QTEST(decimalPlacesFor(timeTickInterval(seconds, maxSteps)), "decimals");
    }

    void lastMinuteScrollsAndWholeRunGrows() {
        TimeWindow window;
        const auto spanAt = [&window](Time now) {
            window.setTimes(now);
            return window.span();
        };
        QCOMPARE(spanAt(2s), between(0s, TimeWindow::MinLastMinuteSpan));
        QCOMPARE(spanAt(30s), between(0s, 30s));
        QCOMPARE(spanAt(100s), between(40s, 100s));

        window.follow(TimeWindow::Mode::WholeRun);
        QCOMPARE(spanAt(100s), between(0s, 100s));
        QCOMPARE(spanAt(200s), between(0s, 200s));
    }

    void lastMinuteContainsTheCursor() {
        TimeWindow window;
        window.setTimes(Time(500s), Time(450s));
        QCOMPARE(window.span(), between(440s, 500s));
        window.setTimes(Time(500s), Time(130s));  // in the third minute of the run
        QCOMPARE(window.span(), between(120s, 180s));
    }

    void zoomKeepsAnchorAndStopsFollowing() {
        TimeWindow window;
        window.follow(TimeWindow::Mode::WholeRun);
        window.setTimes(Time(100s));
        window.zoom(0.5, Time(25s));
        window.setTimes(Time(500s));

        // The span is half as long, and the anchor is still at a quarter of it.
        QCOMPARE(window.span(), between(12500ms, 62500ms));
    }

    void clampsZoomToMinSpanAndWholeRun() {
        TimeWindow window;
        window.setTimes(Time(100s));
        for (int i = 0; i < 50; ++i)
            window.zoom(0.5, Time(50s));
        QCOMPARE(window.span().length().us, TimeWindow::MinSpan.us);

        for (int i = 0; i < 50; ++i)
            window.zoom(2, Time(50s));
        QCOMPARE(window.mode(), TimeWindow::Mode::WholeRun);
        QVERIFY(!window.isZoomed());
    }

    /// The argument of pan() is a multiple of the length of the span.
    void clampsPanToRun() {
        TimeWindow window;
        window.setTimes(Time(100s));
        window.zoomTo(between(20s, 30s));
        window.pan(-10);
        QCOMPARE(window.span(), between(0s, 10s));
        window.pan(100);
        QCOMPARE(window.span(), between(90s, 100s));
    }

    void ignoresPanWhileFollowing() {
        TimeWindow window;
        window.setTimes(Time(100s));
        window.pan(-1);
        QCOMPARE(window.span(), between(40s, 100s));
    }
};

QTEST_APPLESS_MAIN(TestAxisScale)

}  // namespace tst_axis_scale

#include "tst_axis_scale.moc"
