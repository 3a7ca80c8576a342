// Tests the time band on a real simulator: its still axis, the events that it marks, navigation, and that it repaints
// only when something has moved.
#include <QHelpEvent>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QToolTip>
#include <QWheelEvent>

#include "app/common/strings/to_qstring.h"
#include "app/gui/views/timeline/time_axis.h"
#include "app/gui/views/timeline/time_band.h"
#include "app/model/run/manual_delivery.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"
#include "tests/support/sliced_work.h"
#include "tests/support/widgets.h"

namespace tst_time_band {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;
using Kind = TimeBandEvent::Kind;

namespace {

/// Counts how often the band is painted.
class CountedBand : public TimeBand {
public:
    using TimeBand::TimeBand;
    int paints = 0;

protected:
    void paintEvent(QPaintEvent* event) override {
        ++paints;
        TimeBand::paintEvent(event);
    }
};

struct ShownBand : test::SimulatedRun {
    CountedBand band{index, viewState};

    explicit ShownBand(const simulator::SimulatorConfig& config = {.voterCount = 5}) : SimulatedRun(config, 0s) {
        test::showWindow(band, {1100, 83});
        pass(StartupTime);
    }

    QString toolTipAt(QPoint point) {
        QHelpEvent help(QEvent::ToolTip, point, band.mapToGlobal(point));
        QCoreApplication::sendEvent(&band, &help);
        return QToolTip::text();
    }
    const std::vector<TimeBandEvent>& stops() const { return band.bandIndex().events(); }
    const std::vector<TimeBandEvent>& writes() const { return band.bandIndex().writes(); }
    int count(Kind kind) const {
        return static_cast<int>(std::ranges::count(stops(), kind, &TimeBandEvent::kind) +
                                std::ranges::count(writes(), kind, &TimeBandEvent::kind));
    }
    QStringList labels() const {
        return toStringList(stops(), [this](const TimeBandEvent& stop) { return band.labelOf(stop); });
    }
    std::vector<MarkSymbol> symbols() const { return placeMarks(band.bandIndex(), band.axis()); }
    double pixelOf(VirtualTime time) const { return band.axis().pixelOf(time); }
    void turnWheel(QPointF point, int steps) {
        const QPoint angle(0, QWheelEvent::DefaultDeltasPerStep);
        QWheelEvent step(point, band.mapToGlobal(point), {}, angle, Qt::NoButton, {}, Qt::NoScrollPhase, false);
        for (int i = 0; i < steps; ++i)
            QCoreApplication::sendEvent(&band, &step);
    }
    QPoint pointOf(const TimeBandEvent& stop) const {
        constexpr int MarkerRowY = 9;
        return {static_cast<int>(pixelOf(stop.startTime)), MarkerRowY};
    }
};

}  // namespace

class TestTimeBand : public QObject {
    Q_OBJECT
private slots:
    void labelsAvoidPlayhead() {
        ShownBand timeline;
        timeline.execute("kill leader");
        timeline.pass(3s);
        for (int millis = 0; millis < 6000; millis += 50) {
            timeline.index.seekToTime(VirtualTime::ofMs(millis));
            const double x = timeline.pixelOf(timeline.index.now());
            const QRectF playhead = LeaderRow.between(x - 1, x + 1);
            for (const test::PaintedText& each : QList(test::TextRecorder(timeline.band).texts))
                QVERIFY2(!each.ink.intersects(playhead), qPrintable(each.text));
        }
    }

    void offersResetWhileZoomed() {
        ShownBand timeline;
        auto& reset = test::child<QToolButton>(timeline.band, "resetTimelineZoom");
        QVERIFY(reset.isHidden());
        QTest::keyClick(&timeline.band, Qt::Key_Plus);
        QVERIFY(reset.isVisible());
        reset.click();
        QVERIFY(reset.isHidden());
    }

    /// The end of the label may be elided, so the important word comes first.
    void chosenValueLabelStartsWithChosen() {
        ShownBand timeline({.protocol = Protocol::Paxos});
        timeline.execute("propose P1 tea");
        timeline.pass(300ms);
        const auto chosen = std::ranges::find(timeline.stops(), Kind::Committed, &TimeBandEvent::kind);
        QVERIFY(chosen != timeline.stops().end());
        const QString tip = timeline.toolTipAt(timeline.pointOf(*chosen));
        QVERIFY2(tip.startsWith(u"chosen: tea"_s), qPrintable(tip));
    }

    /// An AP store has no leader by design, so the band must not report a missing one.
    void apStoreIsLabeledLeaderless() {
        ShownBand timeline({.protocol = Protocol::Eventual});
        const QString tip = timeline.toolTipAt(timeline.band.bars().front().box.center().toPoint());
        QVERIFY2(tip.startsWith(u"leaderless"_s), qPrintable(tip));
    }

    /// With manual delivery, no time passes between the two choices that violate agreement.
    void twoChosenValuesGetSeparateMarks() {
        ShownBand timeline(test::configWithout(Rule::PaxosReportVote));
        const auto isWanted = [&](const InFlightMessage& flight, const std::string& move) {
            const trace::Tables& tables = timeline.index.tables();
            return move == std::string(toString(flight.message.kind)) + " " + tables.nameOf(flight.from) + "->" +
                               tables.nameOf(flight.message.to);
        };

        for (const std::string move :
             {"propose P1 tea", "propose P2 coffee", "PREPARE P1->A1", "PREPARE P1->A2", "PROMISE A1->P1",
              "PROMISE A2->P1", "PREPARE P2->A3", "ACCEPT P1->A1", "PREPARE P2->A1", "PROMISE A3->P2", "PROMISE A1->P2",
              "ACCEPT P2->A3", "ACCEPT P1->A2", "ACCEPT P2->A1"}) {
            const auto& flights = timeline.index.inFlightMessages();
            const auto found =
                std::ranges::find_if(flights, [&](const auto& each) { return isWanted(each.second, move); });
            const command::Command next =
                found == flights.end()
                    ? command::parse(move).value()
                    : deliverCommand(found->second.from, found->second.message, found->second.sentSeq);
            timeline.execute(next);
            timeline.pass(0ms);
            timeline.simulator.settle();
            timeline.flush();
        }
        QCOMPARE(timeline.count(Kind::Committed), 2);

        const QStringList texts = toStringList(test::TextRecorder(timeline.band).texts, &test::PaintedText::text);
        QVERIFY2(texts.join(u' ').contains(u"chosen: tea; chosen: coffee"_s), qPrintable(texts.join(u'|')));
    }

    /// The ballots of two proposers overlap, so each gets its own lane. With manual delivery no time passes, but each
    /// bar is still wide enough for its number.
    void overlappingBallotsGetSeparateLanes() {
        ShownBand timeline({.protocol = Protocol::Paxos});
        for (const char* text : {"hold all->all", "propose P1 tea", "propose P2 coffee"}) {
            timeline.execute(text);
            timeline.simulator.settle();
            timeline.flush();
        }
        const auto& spans = timeline.band.bandIndex().leaderSpans();
        QCOMPARE(spans.size(), 3UZ);
        QVERIFY(spans[1].lane != spans[2].lane);
        QVERIFY(spans[1].endTime.isNever());
        QVERIFY(spans[2].endTime.isNever());
        QVERIFY(spans[1].startTime == spans[2].startTime);

        const QStringList texts = toStringList(test::TextRecorder(timeline.band).texts, &test::PaintedText::text);
        QVERIFY(texts.contains(toQString(spans[1].ballot)));
        QVERIFY(texts.contains(toQString(spans[2].ballot)));

        timeline.execute("release all");
        timeline.pass(3s);
        QVERIFY(!spans[1].endTime.isNever());
    }

    void showsStaleRaftLeaderUntilItStepsDown() {
        ShownBand timeline(test::configWithout(Rule::RaftCheckQuorum));
        const NodeId first = timeline.leader();
        const auto& spans = timeline.band.bandIndex().leaderSpans();

        timeline.execute("cut leader<->all");
        timeline.pass(30s);
        QVERIFY(spans.back().leader != first);
        QVERIFY(spans.back().otherLeaders == NodeSet::of(first));

        timeline.execute("heal all");
        timeline.pass(10s);
        QVERIFY(spans.back().leader);
        QVERIFY(spans.back().otherLeaders.empty());
    }

    void showsLeadersAndCommits() {
        ShownBand timeline;
        const NodeId first = timeline.leader();
        QVERIFY(timeline.band.bandIndex().leaderSpans().back().leader == first);

        timeline.execute("client x at all");
        timeline.pass(300ms);
        QCOMPARE(timeline.count(Kind::Committed), 0);  // opening a session changes no znode

        timeline.executeEach({"client x: create /hello a", "client x: set /hello b"}, 300ms);
        QCOMPARE(timeline.count(Kind::Committed), 2);

        timeline.execute("kill leader");
        timeline.pass(5s);
        const auto& spans = timeline.band.bandIndex().leaderSpans();
        QVERIFY(spans.back().leader == timeline.leader());
        QVERIFY(spans.back().epoch > Epoch{1});
        QVERIFY(!spans[spans.size() - 2].leader);
        QVERIFY(spans[spans.size() - 3].leader == first);

        const auto fault = std::ranges::find(timeline.stops(), Kind::Fault, &TimeBandEvent::kind);
        QVERIFY(fault != timeline.stops().end());
        QVERIFY(fault->fault == FaultKind::Dead);
        QVERIFY(fault->nodes.contains(first));
    }

    /// A partition is one mark, regardless of how many links it cuts.
    void partitionIsOneMarkWithSideSizes() {
        ShownBand timeline;
        timeline.execute("cut 1,2<->3,4,5");
        timeline.pass(300ms);
        QCOMPARE(timeline.count(Kind::Fault), 1);
        QCOMPARE(timeline.stops().back().sideSizes, (std::vector{3, 2}));
        timeline.execute("heal all");
        timeline.pass(300ms);
        QCOMPARE(timeline.count(Kind::Recovered), 1);
    }

    void partitionCountsOnlyRunningNodes() {
        ShownBand timeline;
        timeline.executeEach({"kill 4", "cut minority<->majority"}, 300ms);
        QCOMPARE(timeline.stops().back().sideSizes, (std::vector{3, 1}));
    }

    /// A mark covers one kind of fault, so two simultaneous commands produce two marks, side by side.
    void differentFaultKindsGetSeparateMarks() {
        ShownBand timeline;
        timeline.executeEach({"kill 4", "cut 1,2<->3,4,5"});
        timeline.pass(10ms);
        QCOMPARE(timeline.count(Kind::Fault), 2);
        const TimeBandEvent& cut = timeline.stops().back();
        const TimeBandEvent& crash = timeline.stops()[timeline.stops().size() - 2];
        QVERIFY(crash.fault == FaultKind::Dead);
        QVERIFY(cut.fault == FaultKind::Cut);
        QCOMPARE(crash.nodes.size(), 1);

        const std::vector<MarkSymbol> symbols = timeline.symbols();
        QCOMPARE(symbols.size(), 2UZ);
        QVERIFY(symbols[1].x - symbols[0].x >= MarkRow.height);
    }

    void marksSayOnlyWhatHappened_data() {
        QTest::addColumn<QString>("faults");
        QTest::addColumn<QString>("commands");
        QTest::addColumn<QString>("labels");
        const auto row = [](const char* name, const QString& faults, const QString& commands, const QString& labels) {
            QTest::newRow(name) << faults << commands << labels;
        };

        row("one link of a partition", u"cut 4<->all"_s, u"heal 4<->5"_s, u"healed: 4↔5"_s);
        row("a cut within one side", u"cut 1,2<->3,4,5"_s, u"cut 3->4"_s, u"link cut: 3→4"_s);
        row("several kinds on alternate links", u"cut 1->2; delay 1->3 5ms; cut 1->4"_s, u"heal all"_s,
            u"cleared: 1→3; healed: 2 link(s)"_s);
        row("a crash ends a freeze", u"freeze 1"_s, u"kill 1"_s, u"node 1 crashed"_s);
        row("two ways to go down", u"freeze 3"_s, u"kill 1; poweroff 2"_s, u"node 1 crashed; node 2 lost power"_s);
        row("two clients", u"client x at 1; client y at 1"_s, u"freeze client x; kill client y"_s,
            u"x frozen; y crashed"_s);
    }
    void marksSayOnlyWhatHappened() {
        QFETCH(QString, faults);
        QFETCH(QString, commands);
        ShownBand timeline;
        const auto executeAtOnce = [&timeline](const QString& list) {
            for (const QString& each : list.split(u"; "_s))
                timeline.execute(each.toStdString(), trace::CommandSource::Scenario);
            timeline.pass(300ms);
        };

        executeAtOnce(faults);
        const qsizetype before = timeline.labels().size();
        executeAtOnce(commands);

        QStringList added = timeline.labels().mid(before);
        added.sort();
        QTEST(added.join(u"; "_s), "labels");
    }

    /// A real process starts only after the commands of Heal have been executed.
    void lateRestartIsNotMergedWithHealedLink() {
        test::HandwrittenRun run({Membership::ofSize(5, 0)});
        const auto setCut = [&run](bool on, std::uint64_t cause) {
            trace::FaultChanged change{};
            change.kind = FaultKind::Cut;
            change.on = on;
            change.from = NodeId{1};
            change.to = NodeId{4};
            run.add(0, change, cause);
        };
        run.startNodes(5);
        run.at(1s).add(5, trace::NodeKilled{1, trace::ExitKind::Crash});
        run.pass(1s);
        setCut(true, run.issue("cut 1->4"));
        run.at(3s).issue("restart all");
        setCut(false, run.issue("heal all"));
        run.at(3010ms).add(5, trace::NodeStarted{2});
        run.flush();

        TimeBand band(run.index, run.viewState);
        test::showWindow(band, {1100, 83});
        const auto labelOf = [&band](const TimeBandEvent& mark) { return band.labelOf(mark); };
        QCOMPARE(toStringList(band.bandIndex().events(), labelOf).join(u"; "_s),
                 u"node 5 crashed; link cut: 1→4; healed: 1→4; node 5 restarted"_s);
    }

    void crowdedMarksAreCountedAndReachable() {
        ShownBand timeline;
        for (int i = 0; i < 5; ++i)
            timeline.executeEach({"kill 1", "restart 1"}, 50ms);
        QCOMPARE(timeline.stops().size(), 10UZ);

        std::size_t shown = 0;
        for (const MarkSymbol& symbol : timeline.symbols())
            shown += symbol.marks.size();
        QCOMPARE(shown, timeline.stops().size());
        const MarkSymbol last = timeline.symbols().back();
        QVERIFY(last.marks.size() > 1);
        const QString tip = timeline.toolTipAt({qRound(last.x), 9});
        QCOMPARE(tip.count(u"node 1"_s), std::ssize(last.marks));

        for (auto stop = timeline.stops().rbegin(); stop != timeline.stops().rend(); ++stop) {
            QTest::keyClick(&timeline.band, Qt::Key_Left);
            QCOMPARE(timeline.viewState.cursor()->recordSeq, quint64{stop->lastSeq});
        }

        timeline.turnWheel(timeline.pointOf(timeline.stops().front()), 5);
        QCOMPARE(timeline.symbols().size(), timeline.stops().size());
    }

    /// A demo holds messages only to show them one at a time.
    void demoHoldsAreNotFaults() {
        ShownBand timeline;
        for (const char* commandText : {"hold PROPOSAL leader->followers", "release all"}) {
            timeline.execute(commandText, trace::CommandSource::Scenario);
            timeline.pass(300ms);
        }
        QCOMPARE(timeline.count(Kind::Fault) + timeline.count(Kind::Recovered), 0);
        timeline.execute("hold ACK 1->leader");
        timeline.pass(300ms);
        QCOMPARE(timeline.count(Kind::Fault), 1);
    }

    void marksProposalWithoutQuorum() {
        ShownBand timeline;
        timeline.executeEach({"client x at leader", "cut leader->all", "client x: create /lonely"}, 300ms);
        QCOMPARE(timeline.count(Kind::NoQuorum), 1);
    }

    void marksRejectedWrite() {
        ShownBand timeline;
        timeline.executeEach({"client dan at 1 send-timeout 1s", "cut 1<->all"}, 300ms);
        timeline.pass(5s);
        timeline.execute("client dan: create /hello a");
        timeline.pass(3s);
        QCOMPARE(timeline.count(Kind::Refused), 1);
        QCOMPARE(timeline.count(Kind::OutcomeUnknown), 0);
    }

    /// A session that expires and loses its lock is marked. A session that is closed normally is not.
    void marksExpiredSession() {
        ShownBand timeline;
        const std::string node = toString(timeline.leader() == NodeId{1} ? NodeId{2} : NodeId{1});
        timeline.executeEach({"client x at " + node, "client x: create -e /lock", "client x: close"}, 300ms);
        QCOMPARE(timeline.count(Kind::SessionExpired), 0);
        timeline.executeEach({"client y at " + node, "client y: create -e /lock", "cut " + node + "<->all"}, 300ms);
        timeline.pass(20s);
        QCOMPARE(timeline.count(Kind::SessionExpired), 1);
    }

    void marksClientFaults() {
        ShownBand timeline;
        timeline.execute("client x at 1");
        timeline.pass(300ms);
        timeline.executeEach({"drop client x", "delay client x 100ms", "delay client x ok", "cut client x", "heal all",
                              "freeze client x", "thaw client x", "kill client x"},
                             300ms);
        QCOMPARE(timeline.labels().join(QLatin1String(", ")),
                 QLatin1String("x: connection reset, x delayed, x recovered, x isolated, x recovered, x frozen, x "
                               "recovered, x crashed"));
    }

    void powerFailureIsNotMarkedAsCrash() {
        ShownBand timeline;
        timeline.execute("poweroff 1");
        timeline.pass(300ms);
        QCOMPARE(timeline.band.labelOf(timeline.stops().back()), QLatin1String("node 1 lost power"));
    }

    void zoomKeysKeepCursorInPlace() {
        ShownBand timeline;
        timeline.pass(20s);
        timeline.viewState.setCursor(Cursor{Time(5s), 0});
        const double place = timeline.pixelOf(Time(5s));

        QTest::keyClick(&timeline.band, Qt::Key_Plus);
        QCOMPARE(qRound(timeline.pixelOf(Time(5s))), qRound(place));
        QVERIFY(timeline.pixelOf(timeline.simulator.now()) > timeline.band.width());

        QTest::keyClick(&timeline.band, Qt::Key_End);
        QVERIFY(timeline.pixelOf(timeline.simulator.now()) < timeline.band.width());
    }

    /// Consecutive writes share a mark so that there are few of them under load.
    void groupsConsecutiveWrites() {
        ShownBand timeline;
        timeline.executeEach({"client x at leader", "client x: create /a"}, 300ms);
        for (int i = 0; i < 50; ++i)
            timeline.execute("client x: set /a b");
        timeline.pass(2s);
        QVERIFY2(timeline.count(Kind::Committed) <= 6, qPrintable(QString::number(timeline.count(Kind::Committed))));

        int all = 0;
        for (const TimeBandEvent& stop : timeline.writes())
            all += stop.occurrenceCount;
        QCOMPARE(all, 51);
    }

    void clickMovesCursorAndDoubleClickOpensSequenceDiagram() {
        ShownBand timeline;
        timeline.executeEach({"client x at all", "client x: create /hello a"}, 300ms);
        timeline.pass(2s);
        const QSignalSpy lanes(&timeline.band, &TimeBand::diagramRequested);
        const TimeBandEvent written = timeline.writes().back();
        test::click(timeline.band, timeline.pointOf(written));
        QVERIFY(timeline.viewState.cursor());
        QCOMPARE(timeline.viewState.cursor()->recordSeq, quint64{written.lastSeq});

        test::click(timeline.band, {timeline.band.width() - 4, 60});
        QVERIFY(!timeline.viewState.cursor());

        // Mimic the window system, which delivers the second press as a double-click event. QTest would send both.
        test::click(timeline.band, timeline.pointOf(written));
        const QPointF at = timeline.pointOf(written);
        QMouseEvent second(QEvent::MouseButtonDblClick, at, timeline.band.mapToGlobal(at), Qt::LeftButton,
                           Qt::LeftButton, {});
        QApplication::sendEvent(&timeline.band, &second);
        QCOMPARE(lanes.size(), 1);
        QVERIFY(!timeline.viewState.cursor());
    }

    void arrowKeysMoveBetweenMarks() {
        ShownBand timeline;
        timeline.executeEach({"client x at all", "client x: create /hello a", "client x: set /hello b"}, 300ms);
        timeline.band.setFocus();
        const QSignalSpy lanes(&timeline.band, &TimeBand::diagramRequested);
        const std::vector<TimeBandEvent> stops = timeline.writes();
        QTest::keyClick(&timeline.band, Qt::Key_Left);
        QCOMPARE(timeline.viewState.cursor()->recordSeq, quint64{stops.back().lastSeq});

        QTest::keyClick(&timeline.band, Qt::Key_Left);
        QCOMPARE(timeline.viewState.cursor()->recordSeq, quint64{stops[stops.size() - 2].lastSeq});

        QTest::keyClick(&timeline.band, Qt::Key_Right);
        QTest::keyClick(&timeline.band, Qt::Key_Right);
        QVERIFY(!timeline.viewState.cursor());

        QTest::keyClick(&timeline.band, Qt::Key_Home);
        QCOMPARE(timeline.viewState.cursor()->time.us, std::int64_t{0});

        QTest::keyClick(&timeline.band, Qt::Key_End);
        QVERIFY(!timeline.viewState.cursor());

        QTest::keyClick(&timeline.band, Qt::Key_Return);
        QCOMPARE(lanes.size(), 1);
    }

    void ticksStandStillWithinSpan() {
        ShownBand timeline;
        const std::vector<TimeAxis::Tick> ticks = timeline.band.axis().ticks();
        QCOMPARE(ticks.front().label, u"0 s"_s);
        QCOMPARE(ticks.back().label, u"30 s"_s);

        for (const char* command : {"client x at all", "client x: create /a", "kill leader", "restart all",
                                    "cut minority<->majority", "heal all"}) {
            timeline.execute(command);
            timeline.pass(4s);
            QVERIFY2(timeline.band.axis().ticks() == ticks, command);
        }

        timeline.pass(4s);
        QCOMPARE(timeline.band.axis().ticks().back().label, u"60 s"_s);
    }

    void zoomedTicksStandStillWhileSpanGrows() {
        ShownBand timeline;
        QTest::keyClick(&timeline.band, Qt::Key_Plus);
        const std::vector<TimeAxis::Tick> ticks = timeline.band.axis().ticks();

        timeline.execute("kill leader");
        timeline.pass(40s);
        timeline.viewState.setCursor(Cursor{Time(5s), 0});
        timeline.viewState.setCursor({});
        QVERIFY(timeline.band.axis().ticks() == ticks);
    }

    void spanAtLeastDoublesWhenItGrows() {
        for (const VirtualTime first : {VirtualTime::ofMs(500), VirtualTime::ofMs(2000), DefaultAxisSpan}) {
            VirtualTime span = axisSpanFor({}, first);
            QCOMPARE(span.us, first.us);

            for (int step = 0; step < 20; ++step) {
                QCOMPARE(axisSpanFor(span, first).us, span.us);
                const VirtualTime grown = axisSpanFor(span + VirtualTime{1}, first);
                QVERIFY(grown >= span + span);
                span = grown;
            }
        }
    }

    void ticksStandStillWhenOldRecordsLeaveMemory() {
        test::HandwrittenRun run;
        TimeBand band(run.index, run.viewState);
        test::showWindow(band, {1100, 83});
        const auto showWindowOf = [&run](Time from, Time to) {
            HistoryUpdate update;
            update.checkpoint.emplace().time = from;
            update.batch.endTime = to;
            run.run.apply(update);
        };
        const std::vector<TimeAxis::Tick> ticks = band.axis().ticks();

        showWindowOf(10s, 25s);
        QVERIFY(band.axis().ticks() == ticks);

        showWindowOf(20s, 35s);
        QCOMPARE(band.axis().ticks().front().label, u"20 s"_s);
        QCOMPARE(band.axis().ticks().back().label, u"50 s"_s);
    }

    void spanSuitsKindOfRun() {
        test::SimulatedRun run({.protocol = Protocol::Paxos}, 200ms);
        TimeBand band(run.index, run.viewState);

        band.setRunKind(TimeBand::RunKind::Scenario);
        QCOMPARE(band.axis().to.ms(), 500);

        band.setRunKind(TimeBand::RunKind::Recording);
        QCOMPARE(band.axis().to.ms(), 200);
    }

    void shortElectionIsVisibleAndZoomRevealsIt() {
        ShownBand timeline;
        timeline.pass(600s);
        timeline.execute("kill leader");
        timeline.pass(3s);

        const std::vector<BandBar> bars = timeline.band.bars();
        const BandBar& election = bars[bars.size() - 2];
        QVERIFY(timeline.pixelOf(election.to) - timeline.pixelOf(election.from) < 2);
        QCOMPARE(qRound(election.box.width()), MinBarWidth);
        QVERIFY(bars.back().box.left() >= election.box.right() - 0.01);
        QVERIFY(timeline.toolTipAt(election.box.center().toPoint()).startsWith(u"no leader"_s));

        timeline.turnWheel(election.box.center(), 30);
        const TimeAxis axis = timeline.band.axis();
        QVERIFY(axis.from <= election.from && election.from <= axis.to);
        QVERIFY(axis.pixelOf(axis.from + Time(100us)) - axis.left > 20);
    }

    void freeRunRepaintsEventuallyWhenOnlyTimePasses() {
        ShownBand timeline;
        test::finishPainting();
        const int before = timeline.band.paints;

        timeline.pass(1s);
        EVENTUALLY_VERIFY(timeline.band.paints > before);
    }

    void repaintsOnlyWhenPlayheadMovesByPixel() {
        ShownBand timeline;
        timeline.band.setRunKind(TimeBand::RunKind::Scenario);
        timeline.pass(240s);
        test::finishPainting();
        const int before = timeline.band.paints;
        const int start = qRound(timeline.pixelOf(timeline.index.now()));
        for (int i = 0; i < 40; ++i) {
            timeline.pass(50ms);
            QCoreApplication::processEvents();
        }
        const int idle = timeline.band.paints;
        QVERIFY(idle > before);
        QVERIFY(idle - before <= qRound(timeline.pixelOf(timeline.index.now())) - start);

        timeline.execute("kill 1");
        timeline.pass(300ms);
        EVENTUALLY_VERIFY(timeline.band.paints > idle);
    }
};

QTEST_MAIN(TestTimeBand)

}  // namespace tst_time_band

#include "tst_time_band.moc"
