// Tests the time band on a real simulator: the events that it marks, navigation, and that it repaints for new events
// but rarely while only time passes.
#include <QHelpEvent>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QToolTip>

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
    QPoint pointOf(const TimeBandEvent& stop) const {
        constexpr int MarkerRowY = 9;
        return {static_cast<int>(band.pixelOf(stop.startTime)), MarkerRowY};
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
            const TimeBandGeometry geometry = timeline.band.bandGeometry();
            const double x = geometry.pixelOf(timeline.index.now(), timeline.index.shownState().seq());
            const QRectF playhead(x - 1, 0, 2, geometry.barRowRect().bottom());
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
        const QPoint bar(static_cast<int>(timeline.band.pixelOf(Time(1s))), timeline.band.height() * 6 / 10);
        const QString tip = timeline.toolTipAt(bar);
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

        const auto first = std::ranges::find(timeline.stops(), Kind::Committed, &TimeBandEvent::kind);
        QVERIFY(std::next(first)->x - first->x > 100);  // each has space for its label
    }

    /// The ballots of two proposers overlap, so each gets its own lane. With manual delivery no time passes, but the
    /// user's steps are still spaced apart.
    void overlappingBallotsGetSeparateLanes() {
        ShownBand timeline({.protocol = Protocol::Paxos});
        for (const char* text : {"hold all->all", "propose P1 tea", "propose P2 coffee"}) {
            timeline.execute(text);
            timeline.simulator.settle();
            timeline.flush();
        }
        const auto& spans = timeline.band.bandIndex().leaderSpans();
        QCOMPARE(spans.size(), std::size_t{3});
        QVERIFY(spans[1].lane != spans[2].lane);
        QVERIFY(spans[1].endTime.isNever());
        QVERIFY(spans[2].endTime.isNever());
        QVERIFY(timeline.stops()[spans[1].startEventIndex].startTime ==
                timeline.stops()[spans[2].startEventIndex].startTime);
        QVERIFY(timeline.stops()[spans[2].startEventIndex].x - timeline.stops()[spans[1].startEventIndex].x > 20);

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

    /// A mark covers one kind of fault, so two simultaneous commands produce two marks, each with space for its label.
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
        QVERIFY(cut.x - crash.x > 60);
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
        QStringList marks;
        for (const TimeBandEvent& stop : timeline.stops())
            if (stop.isMark()) marks << timeline.band.labelOf(stop);
        QCOMPARE(marks.join(QLatin1String(", ")),
                 QLatin1String("x: connection reset, x delayed, x recovered, x isolated, x recovered, x frozen, x "
                               "recovered, x crashed"));
    }

    void powerFailureIsNotMarkedAsCrash() {
        ShownBand timeline;
        timeline.execute("poweroff 1");
        timeline.pass(300ms);
        QCOMPARE(timeline.band.labelOf(timeline.stops().back()), QLatin1String("node 1 lost power"));
    }

    void writesNeverMoveFaultAndZoomKeepsCursor() {
        ShownBand timeline;
        timeline.execute("client x at leader");
        timeline.pass(300ms);
        const VirtualTime crash = timeline.simulator.now();
        timeline.execute("kill 1");
        timeline.pass(300ms);
        const double place = timeline.band.pixelOf(crash);
        timeline.executeEach(std::vector<std::string>(100, "client x: create -s /item"), 300ms);
        QCOMPARE(timeline.band.pixelOf(crash), place);
        QVERIFY(place > 0);
        QVERIFY(timeline.band.pixelOf(timeline.simulator.now()) < timeline.band.width());

        timeline.viewState.setCursor(Cursor{crash, 0});
        QTest::keyClick(&timeline.band, Qt::Key_Plus);
        QCOMPARE(qRound(timeline.band.pixelOf(crash)), qRound(place));
        QVERIFY(timeline.band.pixelOf(timeline.simulator.now()) > timeline.band.width());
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

    void positionAndTimeConversionsAreInverse() {
        ShownBand timeline;
        timeline.executeEach({"client x at all", "client x: create /hello a"}, 300ms);
        timeline.pass(20s);
        timeline.execute("client x: set /hello b");
        timeline.pass(2s);
        const TimeBandIndex& band = timeline.band.bandIndex();
        const VirtualTime end = timeline.simulator.now();
        double before = -1;
        for (std::int64_t us = 0; us <= end.us; us += 100'000) {
            const double place = band.positionOf(VirtualTime{us}, end);
            QVERIFY(place >= before);
            QVERIFY(place <= band.totalWidth());
            before = place;
            const VirtualTime back = band.timeAt(place, end);
            QVERIFY2(std::abs(back.us - us) <= 50, qPrintable(QString::number(back.us - us)));
        }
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

    void axisMarksIdleTimeButNotElections() {
        ShownBand timeline;
        timeline.pass(60s);
        timeline.execute("kill leader");
        timeline.pass(800ms);

        const TimeAxis axis = timeAxisOf(timeline.band.bandGeometry());
        QCOMPARE(axis.compressedSpans.size(), std::size_t{1});
        QCOMPARE(axis.compressedSpans.front().right, timeline.band.pixelOf(Time(63s)));
        QVERIFY(axis.ticks.size() >= 5);
        QCOMPARE(axis.ticks.front().label, u"0 s"_s);
        for (const TimeAxis::Tick& tick : axis.ticks)
            QVERIFY(qAbs(timeline.band.bandGeometry().timeAt(tick.box.left()).us - tick.time.us) <= 1);
    }

    /// Ten more seconds move the ticks of the axis by less than 5 %.
    void rarelyRepaintsWhenOnlyTimePasses() {
        ShownBand timeline;
        timeline.pass(240s);
        test::finishPainting();
        const int before = timeline.band.paints;
        for (int i = 0; i < 40; ++i) {
            timeline.pass(250ms);
            QCoreApplication::processEvents();
        }
        const int idle = timeline.band.paints;
        QVERIFY(idle <= before + 1);

        timeline.execute("kill 1");
        timeline.pass(300ms);
        EVENTUALLY_VERIFY(timeline.band.paints > idle);
    }
};

QTEST_MAIN(TestTimeBand)

}  // namespace tst_time_band

#include "tst_time_band.moc"
