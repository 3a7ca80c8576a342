// Tests the Charts panel with real mouse and key events: selecting charts, zooming and panning, clicking to move the
// cursor, pausing updates, the empty state, and saving an image.
#include <QImage>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QWheelEvent>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/charts/charts_panel.h"
#include "app/gui/views/charts/time_chart.h"
#include "tests/support/client_events.h"
#include "tests/support/runs.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widgets.h"

namespace tst_charts_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

/// A run of 100 virtual seconds with a commit and an acknowledged write in almost every second. Link 1->2 is cut from
/// 40 s to 50 s, and node 3 crashes at 45 s.
struct ShownCharts : test::HandwrittenRun {
    ChartsPanel panel{index, viewState, live};
    std::uint32_t counter = 0;

    ShownCharts() {
        startNodes();
        for (int node = 1; node <= 3; ++node)
            at(1s).add(node, trace::ServingStarted{Epoch{1}, {}, {}});
        writeEverySecond(2s, 40s);
        at(40s).add(0, trace::FaultChanged{FaultKind::Cut, true, NodeId{1}, NodeId{2}});
        writeEverySecond(41s, 45s);
        at(45s).add(3, trace::NodeKilled{1});
        writeEverySecond(46s, 50s);
        at(50s).add(0, trace::FaultChanged{FaultKind::Cut, false, NodeId{1}, NodeId{2}});
        writeEverySecond(51s, 100s);
        flush();

        test::showWindow(panel, {900, 260});
        panel.refreshNow();
    }

    void writeEverySecond(std::chrono::seconds first, std::chrono::seconds last) {
        for (auto second = first; second <= last; ++second) {
            const Zxid zxid = Zxid::of(Epoch{1}, ++counter);
            const auto write = createTxn(zxid, "/n" + std::to_string(counter));
            const auto request = test::requestEvent(codec::Opcode::Create, ConnectionId{1}, int(counter));
            at(second).add(2, request);
            add(1, trace::Committed{write, zxid, test::AckedByNodes1And2});
            add(1, trace::Applied{write, zxid});
            pass(20ms);
            add(2, test::responseEvent(request));
        }
    }
    /// Returns the IDs of the visible charts.
    QStringList shown() const {
        QStringList out;
        for (const TimeChart* chart : panel.findChildren<TimeChart*>())
            if (chart->isVisible()) out << chart->content().id;
        return out;
    }
    TimeChart& plot() { return test::child<TimeChart>(panel); }
    TimeSpan span() { return plot().content().span; }
    void toggle(const QString& id) { panel.findChild<QAction*>(u"show_"_s + id)->trigger(); }
    ChartContent wholeRun(ChartKind kind) const {
        return ActivityCharts::contentOf(kind, index, {{}, Time(100s)}, Time(100s));
    }
    QPoint pointAt(Time moment) {
        return {qRound(plot().xOf(moment)), qRound(plot().chart()->plotArea().center().y())};
    }
    void idleUntil(Time moment) {
        at(moment).add(1, trace::TimerFired{trace::TimerKind::LeaderTick});
        flush();
        panel.refreshNow();
    }
    void wheel(int notches, Qt::KeyboardModifiers modifiers, const QPoint& where) {
        QWheelEvent event(where, plot().viewport()->mapToGlobal(where), {},
                          {0, notches * QWheelEvent::DefaultDeltasPerStep}, Qt::NoButton, modifiers, Qt::NoScrollPhase,
                          false);
        QApplication::sendEvent(plot().viewport(), &event);
    }
    double spanSeconds() { return double(span().length().us) / 1e6; }
};

/// Returns a chart of one minute, with a write in each of its first `count` seconds.
ChartContent latencyChart(int count, int latencyMs) {
    const VirtualTime latency = VirtualTime::ofMs(latencyMs);
    LatencySeries series;
    for (int second = 0; second < count; ++second)
        series.add(Time(second * 1s), {latency, latency, latency});

    ChartContent chart = ActivityCharts::describe(ChartKind::Latency);
    chart.span = {{}, Time(60s)};
    chart.now = Time(60s);
    chart.addLatencyCurves(series);
    return chart;
}

/// Returns the last band of the lane.
ChartBand lastBandOf(const ChartContent& chart, qsizetype lane) {
    return *std::find_if(chart.bands.rbegin(), chart.bands.rend(),
                         [lane](const auto& band) { return band.lane == lane; });
}

}  // namespace

class TestChartsPanel : public QObject {
    Q_OBJECT

private slots:
    void init() { QSettings().clear(); }

    void showsAtMostThreeChartsAndRemembersThem() {
        const QStringList selected{u"lag"_s, u"elections"_s, u"availability"_s};
        {
            ShownCharts charts;
            QCOMPARE(charts.shown().size(), 3);
            charts.toggle(u"lag"_s);
            charts.toggle(u"elections"_s);
            QCOMPARE(charts.shown(), selected);

            emit test::child<QMenu>(charts.panel).aboutToShow();
            QVERIFY(!test::child<QAction>(charts.panel, "show_throughput").isChecked());
            QVERIFY(test::child<QAction>(charts.panel, "show_availability").isChecked());
        }
        QCOMPARE(ShownCharts().shown(), selected);
    }

    void cannotHideLastChart() {
        ShownCharts charts;
        for (const QString& id : charts.shown())
            charts.toggle(id);
        QCOMPARE(charts.shown(), QStringList{u"availability"_s});
    }

    void wheelAndKeysZoomPanAndReset() {
        ShownCharts charts;
        QCOMPARE(charts.spanSeconds(), 60.0);
        const QPoint anchor = charts.pointAt(70s);
        // One notch shrinks the range to 70 %, and the time under the pointer stays in place.
        charts.wheel(1, {}, anchor);
        QVERIFY(std::abs(charts.spanSeconds() - 0.7 * 60) < 0.01);
        QVERIFY(std::abs(charts.pointAt(70s).x() - anchor.x()) <= 1);

        QTest::keyClick(&charts.plot(), Qt::Key_Plus);
        QVERIFY(charts.spanSeconds() < 30);
        const VirtualTime from = charts.span().from;
        QTest::keyClick(&charts.plot(), Qt::Key_Left);
        QVERIFY(charts.span().from < from);

        // With Shift, the wheel pans.
        charts.wheel(-1, Qt::ShiftModifier, charts.pointAt(70s));
        QVERIFY(charts.span().from >= from);

        QTest::keyClick(&charts.plot(), Qt::Key_0);
        QCOMPARE(charts.spanSeconds(), 60.0);
    }

    void dragSelectsRangeWithoutMovingCursor() {
        ShownCharts charts;
        QTest::mousePress(charts.plot().viewport(), Qt::LeftButton, {}, charts.pointAt(60s));
        QTest::mouseMove(charts.plot().viewport(), charts.pointAt(70s));
        QTest::mouseRelease(charts.plot().viewport(), Qt::LeftButton, {}, charts.pointAt(80s));
        QVERIFY(std::abs(charts.spanSeconds() - 20) < 1);
        QVERIFY(!charts.viewState.cursor());
    }

    void clickMovesCursorAndClickAtEndGoesLive() {
        ShownCharts charts;
        test::click(*charts.plot().viewport(), charts.pointAt(70s));
        QVERIFY(charts.viewState.cursor().has_value());
        QVERIFY(std::abs(double(charts.viewState.cursor()->time.us) / 1e6 - 70) < 0.5);
        test::click(*charts.plot().viewport(), charts.pointAt(101s));
        QVERIFY(!charts.viewState.cursor());
    }

    void followsTheCursorIntoEarlierMinutes() {
        ShownCharts charts;
        charts.index.seekToTime(Time(10s));
        EVENTUALLY_COMPARE(charts.span(), (TimeSpan{Time(0s), Time(60s)}));
        QVERIFY(charts.plot().content().cursor == Time(10s));

        charts.index.goLive();
        EVENTUALLY_VERIFY(!charts.plot().content().cursor);
        QCOMPARE(charts.span().to.us, charts.index.now().us);
    }

    void pausedChartsIgnoreNewRecords() {
        ShownCharts charts;
        test::child<QToolButton>(charts.panel, "chartsPause").click();
        const ChartContent before = charts.plot().content();
        charts.idleUntil(500s);
        QCOMPARE(charts.plot().content(), before);

        test::child<QToolButton>(charts.panel, "chartsPause").click();
        QCOMPARE(charts.span().to.us, Time(500s).us);
    }

    void offersToKeepWritingWhileNobodyWrites() {
        ShownCharts charts;
        auto& button = test::child<QPushButton>(charts.panel, "chartsKeepWriting");
        QVERIFY(!button.isVisible());

        charts.idleUntil(157s);  // Only a few writes remain in the last minute.
        QVERIFY(button.isVisible());
        QCOMPARE(charts.shown().size(), 3);

        charts.idleUntil(500s);
        QVERIFY(button.isVisible());
        QCOMPARE(charts.shown(), QStringList{u"availability"_s});

        connect(&charts.live, &LiveStatus::keepWritingRequested, [&charts] { charts.viewState.setKeepsWriting(true); });
        charts.viewState.setCursor(Cursor{Time(490s)});
        test::click(button);
        QVERIFY(!charts.viewState.cursor());
        QVERIFY(!button.isVisible());
        QCOMPARE(charts.shown().size(), 3);
    }

    void recordingDoesNotOfferToKeepWriting() {
        ShownCharts charts;
        charts.live.setCapabilities({.isReadOnly = true});
        charts.idleUntil(500s);
        QVERIFY(!test::child<QPushButton>(charts.panel, "chartsKeepWriting").isVisible());
        QCOMPARE(charts.shown().size(), 3);
    }

    void curvesMatchRecordedActivity() {
        const ShownCharts charts;
        // A point is in the middle of its second, which has one write.
        QVERIFY(charts.wholeRun(ChartKind::Throughput).curves.first().points.contains(QPointF(60.5, 1.0)));

        const ChartContent latency = charts.wholeRun(ChartKind::Latency);
        QCOMPARE(latency.curves.size(), 3);
        QCOMPARE(latency.curves.last().points.last().y(), 20.0);  // Every write takes 20 ms.

        const ChartContent lag = charts.wholeRun(ChartKind::Lag);
        QCOMPARE(lag.curves[1].points.last().y(), 99.0);  // Node 2 has applied none of the 99 writes.
    }

    void availabilityLanesAreContiguousAndShowDowntime() {
        const ChartContent content = ShownCharts().wholeRun(ChartKind::Availability);
        QCOMPARE(content.lanes.size(), 3);

        std::array<VirtualTime, 3> reached{};
        for (const ChartBand& band : content.bands)
            if (band.lane) QVERIFY(band.span.from == std::exchange(reached.at(std::size_t(*band.lane)), band.span.to));
        QCOMPARE(std::count(reached.begin(), reached.end(), Time(100s)), 3);

        QCOMPARE(lastBandOf(content, 0).label, u"node 1: serving"_s);
        QCOMPARE(lastBandOf(content, 2).label, u"node 3: not running"_s);
        QCOMPARE(lastBandOf(content, 2).span.from.us, Time(45s).us);
    }

    void toolTipNamesTheFaultsOfItsTime() {
        ShownCharts charts;
        const QString during = charts.plot().toolTipAt(charts.pointAt(47s));
        QVERIFY2(during.contains(u"link 1→2 cut"_s) && during.contains(u"node 3 down"_s), qPrintable(during));
        QVERIFY2(during.contains(u"Throughput: 1"_s), qPrintable(during));
        QVERIFY(!charts.plot().toolTipAt(charts.pointAt(60s)).contains(u"cut"_s));
    }

    void partitionIsOneFault() {
        test::SimulatedRun ensemble;
        ensemble.execute("cut 1<->all");
        ensemble.pass(1s);

        const ChartContent content =
            ActivityCharts::contentOf(ChartKind::Throughput, ensemble.index, {{}, Time(4s)}, Time(4s));
        QCOMPARE(content.bands.size(), 1);
        QCOMPARE(content.bands.first().label, u"links cut"_s);
    }

    void faultOfSeveralNodesNamesThemAll() {
        test::SimulatedRun ensemble;
        ensemble.execute("disk 1 slow 10ms");
        ensemble.pass(5ms);  // as on real processes
        ensemble.execute("disk 2 slow 10ms");
        ensemble.pass(1s);

        const ChartContent content =
            ActivityCharts::contentOf(ChartKind::Throughput, ensemble.index, {{}, Time(4s)}, Time(4s));
        QCOMPARE(content.bands.size(), 1);
        QCOMPARE(content.bands.first().label, u"disk fault: nodes 1 and 2"_s);
    }

    void legendFollowsCursor() {
        TimeSeries level(TimeSeries::Kind::Level);
        level.add(Time(0s), 7);
        level.add(Time(30s), 9);

        ChartContent chart = latencyChart(0, 0);
        chart.addCurve({}, level);
        chart.cursor = Time(10s);
        chart.addCurve({}, level);
        QCOMPARE(chart.curves[0].currentValue, 9);
        QCOMPARE(chart.curves[1].currentValue, 7);
    }

    void fewSamplesAreDots() {
        const Curve few = latencyChart(3, 5).curves.first();
        QCOMPARE(few.dots.size(), 3);
        QVERIFY(few.lines.isEmpty());

        const Curve many = latencyChart(30, 5).curves.first();
        QCOMPARE(many.lines.size(), 1);
        QVERIFY(many.dots.isEmpty());
    }

    void legendListsOnlyWhatIsDrawn() {
        const auto legendOf = [](const ChartContent& content) { return ChartHeading(content, {900, 300}).texts(); };
        QCOMPARE(legendOf(latencyChart(0, 5)), QStringList{u"Write latency"_s});
        QVERIFY(legendOf(latencyChart(60, 5)).contains(u"Median: 5 ms"_s));
        QVERIFY(legendOf(latencyChart(3, 5)).contains(u"Median"_s));  // The last write was a minute ago.

        const QStringList states = legendOf(ShownCharts().wholeRun(ChartKind::Availability));
        QVERIFY(states.contains(u"not running"_s));
        QVERIFY(!states.contains(u"frozen"_s));
    }

    /// Checked for a range of chart widths.
    void widerNumberDoesNotShiftPlot() {
        for (int width = 200; width < 420; width += 4) {
            const auto heightWith = [width](int ms) {
                return ChartHeading(latencyChart(3, ms), {width, 300}).height();
            };
            QCOMPARE(heightWith(45), heightWith(1));
            QCOMPARE(heightWith(1234), heightWith(1));
        }
    }

    void savesImageAndReportsFailure() {
        ShownCharts charts;
        const QTemporaryDir folder;
        const QSignalSpy notices(&charts.live, &LiveStatus::noticePosted);
        charts.panel.savePng(folder.filePath(u"charts.png"_s));
        QVERIFY(QImage(folder.filePath(u"charts.png"_s)).width() > 800);

        charts.panel.savePng(folder.filePath(u"missing/charts.png"_s));
        QCOMPARE(notices.size(), 2);
        QVERIFY(notices.last().first().toString().contains(u"Could not save"_s));
    }

    void everyChartPaintsInBothThemes() {
        const ShownCharts charts;
        TimeChart chart;
        chart.resize(400, 200);
        for (const ChartKind kind : ActivityCharts::kindsOf(Protocol::Zab)) {
            chart.setContent(charts.wholeRun(kind));
            QVERIFY(chart.accessibleName().contains(ActivityCharts::describe(kind).title));

            chart.setPalette(paletteOf(lightTheme()));
            const QImage light = chart.grab().toImage();
            chart.setPalette(paletteOf(darkTheme()));
            QVERIFY(chart.grab().toImage() != light);
        }
    }

    void paxosNodesServeWhileTheyRun() {
        test::SimulatedRun ensemble({.protocol = Protocol::Paxos});
        ensemble.execute("kill A2");
        ensemble.pass(1s);

        const ChartContent content =
            ActivityCharts::contentOf(ChartKind::Availability, ensemble.index, {{}, Time(4s)}, Time(4s));
        QCOMPARE(content.lanes.size(), 6);
        for (qsizetype lane = 0; lane < content.lanes.size(); ++lane)
            QCOMPARE(lastBandOf(content, lane).style.name,
                     content.lanes[lane] == u"A2" ? u"not running"_s : u"serving"_s);

        const ChartsPanel panel(ensemble.index, ensemble.viewState, ensemble.live);
        QVERIFY(!panel.findChild<QAction*>(u"show_elections"_s));
        QVERIFY(!test::child<QPushButton>(panel, "chartsKeepWriting").isVisibleTo(&panel));
    }

private:
    test::TemporarySettings m_settings;
};

QTEST_MAIN(TestChartsPanel)

}  // namespace tst_charts_panel

#include "tst_charts_panel.moc"
