// Tests the Charts panel with real mouse and key events: selecting charts, zooming and panning, clicking to move the
// cursor, pausing updates, and exporting files.
#include <QImage>
#include <QLabel>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QWheelEvent>

#include "app/ui/style/theme.h"
#include "app/views/history/charts/charts_panel.h"
#include "app/views/history/charts/plot_view.h"
#include "app/views/history/charts/time_chart.h"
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
        panel = std::make_unique<ChartsPanel>(index, state);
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
    QToolButton* chip(const QString& id) { return panel->findChild<QToolButton*>(u"chip_"_s + id); }
    TimeChart* chart(const QString& id) { return panel->findChild<TimeChart*>(u"chart_"_s + id); }
    PlotView& plot() { return chart(u"throughput"_s)->plot(); }
    void click(const QString& id) { QTest::mouseClick(chip(id), Qt::LeftButton); }
    QPoint at(double second) {
        return {int(std::lround(plot().xOf(second))), int(plot().chart()->plotArea().center().y())};
    }
    void wheel(int delta, Qt::KeyboardModifiers modifiers, const QPoint& where) {
        QWheelEvent event(where, plot().viewport()->mapToGlobal(where), {}, {0, delta}, Qt::NoButton, modifiers,
                          Qt::NoScrollPhase, false);
        QApplication::sendEvent(plot().viewport(), &event);
    }
    double length() { return double(panel->visibleSpan().length().us) / 1e6; }
};

}  // namespace

class TstChartsPanel : public QObject {
    Q_OBJECT

private slots:
    void init() { QSettings().clear(); }

    void showsAtMostThreeChartsAndRemembersThem() {
        {
            Fixture f;
            QCOMPARE(f.panel->selectedCharts().size(), 3);
            f.click(u"lag"_s);
            f.click(u"elections"_s);
            QCOMPARE(f.panel->selectedCharts(), QList({ChartKind::Lag, ChartKind::Elections, ChartKind::Availability}));
            QVERIFY(!f.chip(u"throughput"_s)->isChecked());
            QVERIFY(!f.chart(u"throughput"_s)->isVisible());
            QVERIFY(f.chart(u"lag"_s)->isVisible());
        }
        Fixture again;
        QCOMPARE(again.panel->selectedCharts(), QList({ChartKind::Lag, ChartKind::Elections, ChartKind::Availability}));
    }

    void cannotHideLastChart() {
        Fixture f;
        for (const QString& id : {u"throughput"_s, u"latency"_s, u"availability"_s})
            f.click(id);
        QCOMPARE(f.panel->selectedCharts(), QList({ChartKind::Availability}));
        QVERIFY(f.chip(u"availability"_s)->isChecked());
    }

    void wheelAndKeysZoomPanAndReset() {
        Fixture f;
        QCOMPARE(f.length(), 60.0);
        f.wheel(120, {}, f.at(70));
        QVERIFY(std::abs(f.length() - 42) < 0.01);
        QVERIFY(std::abs(f.plot().timeInSecondsAt(f.at(70)) - 70) < 0.5);
        QTest::keyClick(&f.plot(), Qt::Key_Plus);
        QVERIFY(f.length() < 30);
        const VirtualTime from = f.panel->visibleSpan().from;
        QTest::keyClick(&f.plot(), Qt::Key_Left);
        QVERIFY(f.panel->visibleSpan().from < from);
        f.wheel(-120, Qt::ShiftModifier, f.at(70));
        QVERIFY(f.panel->visibleSpan().from >= from);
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

    void pausedChartsIgnoreNewRecords() {
        Fixture f;
        QTest::mouseClick(f.panel->findChild<QToolButton*>(u"chartsPause"_s), Qt::LeftButton);
        const TimeSpan before = f.panel->visibleSpan();
        const QString heading = f.chart(u"throughput"_s)->heading();
        f.b.add(s(500), 1, trace::TimerFired{trace::TimerKind::LeaderTick});
        f.index.append(f.b.take());
        f.panel->refreshNow();
        QCOMPARE(f.panel->visibleSpan(), before);
        QCOMPARE(f.chart(u"throughput"_s)->heading(), heading);
        QTest::mouseClick(f.panel->findChild<QToolButton*>(u"chartsPause"_s), Qt::LeftButton);
        QVERIFY(f.panel->visibleSpan().to > s(400));
    }

    void curvesMatchRecordedActivity() {
        Fixture f;
        const TimeSpan span{s(0), s(100)};
        const auto throughput = chartContentOf(ChartKind::Throughput, f.index, span, s(100)).curves.first().points;
        QVERIFY(throughput.contains(QPointF(61, 1.0)));
        const auto latency = chartContentOf(ChartKind::Latency, f.index, span, s(100));
        QCOMPARE(latency.curves.size(), 3);
        QCOMPARE(latency.curves.last().name, u"p99"_s);
        QCOMPARE(latency.curves.last().points.last().y(), 20.0);
        const auto lag = chartContentOf(ChartKind::Lag, f.index, span, s(100));
        QCOMPARE(lag.curves[0].points.last().y(), 0.0);
        QCOMPARE(lag.curves[1].points.last().y(), 98.0);
        for (const ChartKind kind : ChartKinds) {
            for (const Curve& curve : chartContentOf(kind, f.index, span, s(100)).curves)
                QVERIFY(curve.points.size() <= MaxCurvePoints);
        }
    }

    void availabilityLanesAreContiguousAndShowDowntime() {
        Fixture f;
        const auto content = chartContentOf(ChartKind::Availability, f.index, {s(0), s(100)}, s(100));
        QCOMPARE(content.lanes.size(), 3);
        for (const AvailabilityLane& lane : content.lanes) {
            double reached = 0;
            for (const auto& stretch : lane.intervals) {
                QCOMPARE(stretch.from, reached);
                reached = stretch.to;
            }
            QCOMPARE(reached, 100.0);
        }
        QCOMPARE(content.lanes[0].intervals.last().service, ServiceState::Serving);
        QCOMPARE(content.lanes[2].intervals.last().service, ServiceState::Down);
        QCOMPARE(content.lanes[2].intervals.last().from, 45.0);
    }

    void mergesOverlappingFaults() {
        Fixture f;
        const auto faults = faultBandsIn(f.index, {s(0), s(100)}, s(100));
        QCOMPARE(faults.size(), 2);
        const auto stretches = mergeFaultBands(faults);
        QCOMPARE(stretches.size(), 1);
        QCOMPARE(stretches.first().begin, 40.0);
        QCOMPARE(stretches.first().end, 100.0);
        QCOMPARE(stretches.first().faults.size(), 2);
    }

    void partitionIsOneFault() {
        const auto cut = [](int from, int to, double begin) {
            return FaultBand{FaultKind::Cut, NodeId(std::uint8_t(from)), NodeId(std::uint8_t(to)), begin, 9};
        };
        const QList<FaultBand> split{cut(1, 3, 2), cut(3, 1, 2), cut(2, 3, 2), cut(3, 2, 2)};
        QCOMPARE(faultSummary(split), u"links cut"_s);
        QCOMPARE(faultSummary({cut(1, 3, 2)}), u"link 1→3 cut"_s);
        QVERIFY(faultSummary(split + QList{cut(1, 2, 5)}).startsWith(u'2'));
        QCOMPARE(faultSummary(split + QList{FaultBand{FaultKind::Dead, NodeId{3}, {}, 4, 9}}),
                 u"node 3 down · links cut"_s);
    }

    /// Checked for a range of chart widths.
    void widerNumberDoesNotShiftPlot() {
        TimeChart chart(ChartKind::Latency);
        const auto put = [&chart](double value) {
            ChartContent content;
            content.isEmpty = false;
            for (const QString& name : {u"p50"_s, u"p90"_s, u"p99"_s})
                content.curves.append({name, name, {CurveStyle::Kind::Request, 0}, {{1, value}}});
            chart.setContent(content, {}, {s(0), s(10)});
            QCoreApplication::processEvents();
            return chart.plot().y();
        };
        chart.show();
        for (int width = 200; width < 420; width += 4) {
            chart.resize(width, 300);
            const int before = put(1);
            QCOMPARE(put(45.4), before);
            QCOMPARE(put(1234), before);
        }
    }

    void exportsReadableFilesAndReportsFailure() {
        Fixture f;
        const QTemporaryDir folder;
        QSignalSpy notices(f.panel.get(), &ChartsPanel::statusMessage);
        f.panel->savePng(folder.filePath(u"charts.png"_s));
        QVERIFY(QImage(folder.filePath(u"charts.png"_s)).width() > 800);
        f.panel->savePng(folder.filePath(u"missing/charts.png"_s));
        QCOMPARE(notices.size(), 2);
        QVERIFY(notices.last().first().toString().contains(u"Could not save"_s));
    }

    void everyChartPaintsInBothThemes() {
        Fixture f;
        for (const ChartKind kind : ChartKinds) {
            if (!f.panel->selectedCharts().contains(kind)) f.click(ChartText::descriptor(kind).id);
            for (const Theme& theme : {lightTheme(), darkTheme()}) {
                f.panel->setPalette(QPalette(theme.raisedSurface, theme.background));
                QCOMPARE(themeOf(f.chart(ChartText::descriptor(kind).id)->palette()).isDark(), theme.isDark());
                QVERIFY(!f.chart(ChartText::descriptor(kind).id)->grab().isNull());
                QVERIFY(f.chart(ChartText::descriptor(kind).id)->heading().contains(ChartText::descriptor(kind).title));
            }
        }
    }

private:
    test::TemporarySettings m_settings;

    void paxosNodesServeWhileTheyRun() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Paxos;
        SimulatorFixture f(config);
        f.executeCommand("kill A2");
        f.pass(1000);

        const ChartContent content = chartContentOf(ChartKind::Availability, f.index, {s(0), s(4)}, s(4));
        QCOMPARE(content.lanes.size(), 6);
        for (const AvailabilityLane& lane : content.lanes)
            QCOMPARE(lane.intervals.last().service, lane.name == u"A2" ? ServiceState::Down : ServiceState::Serving);

        const ChartsPanel panel(f.index, f.view);
        QCOMPARE(panel.selectedCharts(), (QList{ChartKind::Queues, ChartKind::Availability}));
        QVERIFY(!panel.findChild<QToolButton*>(u"chip_elections"_s));
    }
};

QTEST_MAIN(TstChartsPanel)

}  // namespace tst_charts_panel

#include "tst_charts_panel.moc"
