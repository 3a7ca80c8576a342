// Tests that chart axes use round numbers, and that zooming and panning keep the visible time range within the run.
#include <QTest>

#include "app/gui/views/charts/axis_scale.h"
#include "app/gui/views/charts/time_window.h"

namespace tst_axis_scale {

using namespace qs;
using namespace qs::views;

namespace {
constexpr VirtualTime s(std::int64_t seconds) {
    return VirtualTime::ofMs(seconds * 1000);
}
}  // namespace

class TstAxisScale : public QObject {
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
        const auto spanAt = [&window](int now) {
            window.setTimes(s(now));
            return window.span();
        };
        QCOMPARE(spanAt(2), (TimeSpan{s(0), s(10)}));
        QCOMPARE(spanAt(30), (TimeSpan{s(0), s(30)}));
        QCOMPARE(spanAt(100), (TimeSpan{s(40), s(100)}));

        window.follow(TimeWindow::Mode::WholeRun);
        QCOMPARE(spanAt(100), (TimeSpan{s(0), s(100)}));
        QCOMPARE(spanAt(200), (TimeSpan{s(0), s(200)}));
    }

    void lastMinuteContainsTheCursor() {
        TimeWindow window;
        window.setTimes(s(500), s(450));
        QCOMPARE(window.span(), (TimeSpan{s(440), s(500)}));
        window.setTimes(s(500), s(130));
        QCOMPARE(window.span(), (TimeSpan{s(120), s(180)}));
    }

    void zoomKeepsAnchorAndStopsFollowing() {
        TimeWindow window;
        window.follow(TimeWindow::Mode::WholeRun);
        window.setTimes(s(100));
        window.zoom(0.5, s(25));
        window.setTimes(s(500));
        QCOMPARE(window.span(), (TimeSpan{VirtualTime::ofMs(12'500), VirtualTime::ofMs(62'500)}));
    }

    void clampsZoomToMinSpanAndWholeRun() {
        TimeWindow window;
        window.setTimes(s(100));
        for (int i = 0; i < 50; ++i)
            window.zoom(0.5, s(50));
        QCOMPARE(window.span().length().us, TimeWindow::MinSpan.us);

        for (int i = 0; i < 50; ++i)
            window.zoom(2, s(50));
        QCOMPARE(window.mode(), TimeWindow::Mode::WholeRun);
        QVERIFY(!window.isZoomed());
    }

    void clampsPanToRun() {
        TimeWindow window;
        window.setTimes(s(100));
        window.zoomTo({s(20), s(30)});
        window.pan(-10);
        QCOMPARE(window.span(), (TimeSpan{s(0), s(10)}));
        window.pan(100);
        QCOMPARE(window.span(), (TimeSpan{s(90), s(100)}));
    }

    void ignoresPanWhileFollowing() {
        TimeWindow window;
        window.setTimes(s(100));
        window.pan(-1);
        QCOMPARE(window.span(), (TimeSpan{s(40), s(100)}));
    }
};

QTEST_APPLESS_MAIN(TstAxisScale)

}  // namespace tst_axis_scale

#include "tst_axis_scale.moc"
