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
#include "tests/support/batches.h"
#include "tests/support/simulator_fixture.h"
#include "tests/support/temporary_settings.h"

namespace tst_charts_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

constexpr VirtualTime s(int seconds) {
    return VirtualTime::ofMs(seconds * 1000);
}

/// A run of 100 virtual seconds with a commit and an acknowledged write in almost every second. Link 1->2 is cut from
/// 40 s to 50 s, and node 3 crashes at 45 s.
struct Fixture {
    TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    ViewState state;
    LiveStatus live;
    test::Batches b;
    std::uint32_t counter = 0;
    std::unique_ptr<ChartsPanel> panel;

    Fixture() {
        for (int n = 1; n <= 3; ++n) {
            b.add({}, n, trace::NodeStarted{1});
            b.add(s(1), n, trace::ServingStarted{Epoch{1}, {}, {}});
        }
        run(2, 40);
        b.add(s(40), 0, trace::FaultChanged{FaultKind::Cut, true, NodeId{1}, NodeId{2}});
        run(41, 45);
        b.add(s(45), 3, trace::NodeKilled{1});
        run(46, 50);
        b.add(s(50), 0, trace::FaultChanged{FaultKind::Cut, false, NodeId{1}, NodeId{2}});
        run(51, 100);
        index.append(b.take());
        panel = std::make_unique<ChartsPanel>(index, state, live);
        panel->resize(900, 260);
        panel->show();
        panel->activateWindow();
        if (!QTest::qWaitForWindowExposed(panel.get())) qFatal("the panel is not shown");
        panel->refreshNow();
    }
    void run(int from, int to) {
        for (int second = from; second <= to; ++second) {
            const Zxid zxid = Zxid::of(Epoch{1}, ++counter);
            const auto txn = b.create(zxid, "/n" + std::to_string(counter));
            b.add(s(second), 2, trace::ClientCall{ConnectionId{1}, {}, int(counter), 1, {}});
            b.add(s(second), 1, trace::Committed{txn, zxid, 6});
            b.add(s(second), 1, trace::Applied{txn, zxid});
            b.add(s(second) + VirtualTime::ofMs(20), 2,
                  trace::ClientReturn{ConnectionId{1}, {}, int(counter), 1, {}, {}, 0});
        }
    }
    /// Returns the IDs of the visible charts.
    QStringList shown() const {
        QStringList out;
        for (const TimeChart* chart : panel->findChildren<TimeChart*>())
            if (chart->isVisible()) out << chart->content().id;
        return out;
    }
    TimeChart& plot() { return *panel->findChild<TimeChart*>(); }
    TimeSpan span() { return plot().content().span; }
    void toggle(const QString& id) { panel->findChild<QAction*>(u"show_"_s + id)->trigger(); }
    ChartContent wholeRun(ChartKind kind) const { return ActivityCharts::contentOf(kind, index, {{}, s(100)}, s(100)); }
    QPoint at(int second) { return {qRound(plot().xOf(s(second))), qRound(plot().chart()->plotArea().center().y())}; }
    void passUntil(VirtualTime time) {
        b.add(time, 1, trace::TimerFired{trace::TimerKind::LeaderTick});
        index.append(b.take());
        panel->refreshNow();
    }
    void wheel(int delta, Qt::KeyboardModifiers modifiers, const QPoint& where) {
        QWheelEvent event(where, plot().viewport()->mapToGlobal(where), {}, {0, delta}, Qt::NoButton, modifiers,
                          Qt::NoScrollPhase, false);
        QApplication::sendEvent(plot().viewport(), &event);
    }
    double length() { return double(span().length().us) / 1e6; }
};

/// Returns a chart of one minute, with a write in each of its first `count` seconds.
ChartContent latencyChart(int count, int latencyMs) {
    const VirtualTime latency = VirtualTime::ofMs(latencyMs);
    LatencySeries series;
    for (int second = 0; second < count; ++second)
        series.add(s(second), {latency, latency, latency});

    ChartContent chart = ActivityCharts::describe(ChartKind::Latency);
    chart.span = {{}, s(60)};
    chart.now = s(60);
    chart.addLatencyCurves(series);
    return chart;
}

/// Returns the last band of the lane.
ChartBand lastBandOf(const ChartContent& chart, qsizetype lane) {
    return *std::find_if(chart.bands.rbegin(), chart.bands.rend(),
                         [lane](const auto& band) { return band.lane == lane; });
}

}  // namespace

class TstChartsPanel : public QObject {
    Q_OBJECT

private slots:
    void init() { QSettings().clear(); }

    void showsAtMostThreeChartsAndRemembersThem() {
        const QStringList selected{u"lag"_s, u"elections"_s, u"availability"_s};
        {
            Fixture f;
            QCOMPARE(f.shown().size(), 3);
            f.toggle(u"lag"_s);
            f.toggle(u"elections"_s);
            QCOMPARE(f.shown(), selected);

            emit f.panel->findChild<QMenu*>()->aboutToShow();
            QVERIFY(!f.panel->findChild<QAction*>(u"show_throughput"_s)->isChecked());
            QVERIFY(f.panel->findChild<QAction*>(u"show_availability"_s)->isChecked());
        }
        QCOMPARE(Fixture().shown(), selected);
    }

    void cannotHideLastChart() {
        Fixture f;
        for (const QString& id : f.shown())
            f.toggle(id);
        QCOMPARE(f.shown(), QStringList{u"availability"_s});
    }

    void wheelAndKeysZoomPanAndReset() {
        Fixture f;
        QCOMPARE(f.length(), 60.0);
        const QPoint anchor = f.at(70);
        f.wheel(120, {}, anchor);
        QVERIFY(std::abs(f.length() - 42) < 0.01);
        QVERIFY(std::abs(f.at(70).x() - anchor.x()) <= 1);
        QTest::keyClick(&f.plot(), Qt::Key_Plus);
        QVERIFY(f.length() < 30);
        const VirtualTime from = f.span().from;
        QTest::keyClick(&f.plot(), Qt::Key_Left);
        QVERIFY(f.span().from < from);
        f.wheel(-120, Qt::ShiftModifier, f.at(70));
        QVERIFY(f.span().from >= from);
        QTest::keyClick(&f.plot(), Qt::Key_0);
        QCOMPARE(f.length(), 60.0);
    }

    void dragSelectsRangeWithoutMovingCursor() {
        Fixture f;
        QTest::mousePress(f.plot().viewport(), Qt::LeftButton, {}, f.at(60));
        QTest::mouseMove(f.plot().viewport(), f.at(70));
        QTest::mouseRelease(f.plot().viewport(), Qt::LeftButton, {}, f.at(80));
        QVERIFY(std::abs(f.length() - 20) < 1);
        QVERIFY(!f.state.cursor());
    }

    void clickMovesCursorAndClickAtEndGoesLive() {
        Fixture f;
        QTest::mouseClick(f.plot().viewport(), Qt::LeftButton, {}, f.at(70));
        QVERIFY(f.state.cursor().has_value());
        QVERIFY(std::abs(double(f.state.cursor()->time.us) / 1e6 - 70) < 0.5);
        QTest::mouseClick(f.plot().viewport(), Qt::LeftButton, {}, f.at(101));
        QVERIFY(!f.state.cursor());
    }

    void followsTheCursorIntoEarlierMinutes() {
        Fixture f;
        f.index.seekToTime(s(10));
        QTRY_COMPARE(f.span(), (TimeSpan{s(0), s(60)}));
        QVERIFY(f.plot().content().cursor == s(10));

        f.index.goLive();
        QTRY_VERIFY(!f.plot().content().cursor);
        QCOMPARE(f.span().to.us, f.index.now().us);
    }

    void pausedChartsIgnoreNewRecords() {
        Fixture f;
        f.panel->findChild<QToolButton*>(u"chartsPause"_s)->click();
        const ChartContent before = f.plot().content();
        f.passUntil(s(500));
        QCOMPARE(f.plot().content(), before);

        f.panel->findChild<QToolButton*>(u"chartsPause"_s)->click();
        QCOMPARE(f.span().to.us, s(500).us);
    }

    void offersToKeepWritingWhileNobodyWrites() {
        Fixture f;
        auto* button = f.panel->findChild<QPushButton*>(u"chartsKeepWriting"_s);
        QVERIFY(!button->isVisible());

        f.passUntil(s(157));  // Only a few writes remain in the last minute.
        QVERIFY(button->isVisible());
        QCOMPARE(f.shown().size(), 3);

        f.passUntil(s(500));
        QVERIFY(button->isVisible());
        QCOMPARE(f.shown(), QStringList{u"availability"_s});

        connect(&f.live, &LiveStatus::keepWritingRequested, [&f] { f.state.setKeepsWriting(true); });
        f.state.setCursor(Cursor{s(490)});
        QTest::mouseClick(button, Qt::LeftButton);
        QVERIFY(!f.state.cursor());
        QVERIFY(!button->isVisible());
        QCOMPARE(f.shown().size(), 3);
    }

    void recordingDoesNotOfferToKeepWriting() {
        Fixture f;
        f.live.setCapabilities({.isReadOnly = true});
        f.passUntil(s(500));
        QVERIFY(!f.panel->findChild<QPushButton*>(u"chartsKeepWriting"_s)->isVisible());
        QCOMPARE(f.shown().size(), 3);
    }

    void curvesMatchRecordedActivity() {
        const Fixture f;
        QVERIFY(f.wholeRun(ChartKind::Throughput).curves.first().points.contains(QPointF(60.5, 1.0)));

        const ChartContent latency = f.wholeRun(ChartKind::Latency);
        QCOMPARE(latency.curves.size(), 3);
        QCOMPARE(latency.curves.last().points.last().y(), 20.0);

        const ChartContent lag = f.wholeRun(ChartKind::Lag);
        QCOMPARE(lag.curves[1].points.last().y(), 99.0);
    }

    void availabilityLanesAreContiguousAndShowDowntime() {
        const ChartContent content = Fixture().wholeRun(ChartKind::Availability);
        QCOMPARE(content.lanes.size(), 3);

        std::array<VirtualTime, 3> reached{};
        for (const ChartBand& band : content.bands)
            if (band.lane) QVERIFY(band.span.from == std::exchange(reached.at(std::size_t(*band.lane)), band.span.to));
        QVERIFY(reached == (std::array{s(100), s(100), s(100)}));

        QCOMPARE(lastBandOf(content, 0).label, u"node 1: serving"_s);
        QCOMPARE(lastBandOf(content, 2).label, u"node 3: not running"_s);
        QCOMPARE(lastBandOf(content, 2).span.from.us, s(45).us);
    }

    void toolTipNamesTheFaultsOfItsTime() {
        Fixture f;
        const QString during = f.plot().toolTipAt(f.at(47));
        QVERIFY2(during.contains(u"link 1→2 cut"_s) && during.contains(u"node 3 down"_s), qPrintable(during));
        QVERIFY2(during.contains(u"Throughput: 1"_s), qPrintable(during));
        QVERIFY(!f.plot().toolTipAt(f.at(60)).contains(u"cut"_s));
    }

    void partitionIsOneFault() {
        SimulatorFixture f;
        f.executeCommand("cut 1<->all");
        f.pass(1000);

        const ChartContent content = ActivityCharts::contentOf(ChartKind::Throughput, f.index, {{}, s(4)}, s(4));
        QCOMPARE(content.bands.size(), 1);
        QCOMPARE(content.bands.first().label, u"links cut"_s);
    }

    void faultOfSeveralNodesNamesThemAll() {
        SimulatorFixture f;
        f.executeCommand("disk 1 slow 10ms");
        f.pass(5);  // as on real processes
        f.executeCommand("disk 2 slow 10ms");
        f.pass(1000);

        const ChartContent content = ActivityCharts::contentOf(ChartKind::Throughput, f.index, {{}, s(4)}, s(4));
        QCOMPARE(content.bands.size(), 1);
        QCOMPARE(content.bands.first().label, u"disk fault: nodes 1 and 2"_s);
    }

    void legendFollowsCursor() {
        TimeSeries level(TimeSeries::Kind::Level);
        level.add(s(0), 7);
        level.add(s(30), 9);

        ChartContent chart = latencyChart(0, 0);
        chart.addCurve({}, level);
        chart.cursor = s(10);
        chart.addCurve({}, level);
        QVERIFY(chart.curves[0].currentValue == 9 && chart.curves[1].currentValue == 7);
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

        const QStringList states = legendOf(Fixture().wholeRun(ChartKind::Availability));
        QVERIFY(states.contains(u"not running"_s) && !states.contains(u"frozen"_s));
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
        Fixture f;
        const QTemporaryDir folder;
        const QSignalSpy notices(&f.live, &LiveStatus::noticePosted);
        f.panel->savePng(folder.filePath(u"charts.png"_s));
        QVERIFY(QImage(folder.filePath(u"charts.png"_s)).width() > 800);

        f.panel->savePng(folder.filePath(u"missing/charts.png"_s));
        QCOMPARE(notices.size(), 2);
        QVERIFY(notices.last().first().toString().contains(u"Could not save"_s));
    }

    void everyChartPaintsInBothThemes() {
        const Fixture f;
        TimeChart chart;
        chart.resize(400, 200);
        for (const ChartKind kind : ActivityCharts::kindsOf(Protocol::Zab)) {
            chart.setContent(f.wholeRun(kind));
            QVERIFY(chart.accessibleName().contains(ActivityCharts::describe(kind).title));

            chart.setPalette(paletteOf(lightTheme()));
            const QImage light = chart.grab().toImage();
            chart.setPalette(paletteOf(darkTheme()));
            QVERIFY(chart.grab().toImage() != light);
        }
    }

    void paxosNodesServeWhileTheyRun() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Paxos;
        SimulatorFixture f(config);
        f.executeCommand("kill A2");
        f.pass(1000);

        const ChartContent content = ActivityCharts::contentOf(ChartKind::Availability, f.index, {{}, s(4)}, s(4));
        QCOMPARE(content.lanes.size(), 6);
        for (qsizetype lane = 0; lane < content.lanes.size(); ++lane)
            QCOMPARE(lastBandOf(content, lane).style.name,
                     content.lanes[lane] == u"A2" ? u"not running"_s : u"serving"_s);

        LiveStatus live;
        const ChartsPanel panel(f.index, f.view, live);
        QVERIFY(!panel.findChild<QAction*>(u"show_elections"_s));
        QVERIFY(!panel.findChild<QPushButton*>(u"chartsKeepWriting"_s)->isVisibleTo(&panel));
    }

private:
    test::TemporarySettings m_settings;
};

QTEST_MAIN(TstChartsPanel)

}  // namespace tst_charts_panel

#include "tst_charts_panel.moc"
