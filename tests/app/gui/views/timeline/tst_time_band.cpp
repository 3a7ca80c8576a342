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
#include "engine/simulation/simulator/simulator.h"
#include "tests/support/painted_text.h"
#include "tests/support/sliced_work.h"

namespace tst_time_band {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using Kind = TimeBandEvent::Kind;

namespace {

simulator::SimulatorConfig five() {
    simulator::SimulatorConfig out;
    out.voterCount = 5;
    return out;
}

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

struct Fixture {
    simulator::Simulator simulator;
    TraceIndex index{simulator.ensembleSettings()};
    ViewState state;
    CountedBand band{index, state};

    explicit Fixture(const simulator::SimulatorConfig& config = five()) : simulator(config) {
        band.resize(1100, 83);
        band.show();
        if (!QTest::qWaitForWindowExposed(&band)) qFatal("no window");
        runFor(3000);
        QObject::connect(&state, &ViewState::cursorChanged, &band, [this] {
            if (!state.cursor()) return index.goLive();
            if (state.cursor()->recordSeq != 0) return index.seekToRecord(state.cursor()->recordSeq);
            index.seekToTime(state.cursor()->time);
        });
    }
    void runFor(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        index.append(simulator.takeBatch());
    }
    void execute(const std::string& text) {
        const auto result = simulator.execute(command::parse(text).value(), trace::CommandSource::User);
        if (!result) qFatal("%s", text.c_str());
        runFor(300);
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
        Fixture b;
        b.execute("kill leader");
        b.runFor(3000);
        for (int millis = 0; millis < 6000; millis += 50) {
            b.index.seekToTime(VirtualTime::ofMs(millis));
            const TimeBandGeometry geometry = b.band.bandGeometry();
            const double x = geometry.pixelOf(b.index.now(), b.index.shownState().seq());
            const QRectF playhead(x - 1, 0, 2, geometry.barRowRect().bottom());
            for (const test::PaintedText& each : QList(test::TextRecorder(b.band).texts))
                QVERIFY2(!each.ink.intersects(playhead), qPrintable(each.text));
        }
    }

    void offersResetWhileZoomed() {
        Fixture f;
        auto* reset = f.band.findChild<QToolButton*>(QStringLiteral("resetTimelineZoom"));
        QVERIFY(reset && reset->isHidden());
        QTest::keyClick(&f.band, Qt::Key_Plus);
        QVERIFY(reset->isVisible());
        reset->click();
        QVERIFY(reset->isHidden());
    }

    /// The end of the label may be elided, so the important word comes first.
    void chosenValueLabelStartsWithChosen() {
        simulator::SimulatorConfig paxos;
        paxos.protocol = Protocol::Paxos;
        paxos.paxosSettings.rules = PaxosRules::withSeparateRoles(2, 3, 1);
        Fixture b(paxos);
        b.execute("propose P1 tea");
        const auto chosen = std::ranges::find(b.stops(), Kind::Committed, &TimeBandEvent::kind);
        QVERIFY(chosen != b.stops().end());
        const QPoint at = b.pointOf(*chosen);
        QHelpEvent help(QEvent::ToolTip, at, b.band.mapToGlobal(at));
        QCoreApplication::sendEvent(&b.band, &help);
        QVERIFY2(QToolTip::text().startsWith(QStringLiteral("chosen: tea")), qPrintable(QToolTip::text()));
    }

    /// An AP store has no leader by design, so the band must not report a missing one.
    void apStoreIsLabeledLeaderless() {
        simulator::SimulatorConfig store;
        store.protocol = Protocol::Eventual;
        Fixture b(store);
        const QPoint bar(static_cast<int>(b.band.pixelOf(VirtualTime::ofMs(1000))), b.band.height() * 6 / 10);
        QHelpEvent help(QEvent::ToolTip, bar, b.band.mapToGlobal(bar));
        QCoreApplication::sendEvent(&b.band, &help);
        QVERIFY2(QToolTip::text().startsWith(QStringLiteral("leaderless")), qPrintable(QToolTip::text()));
    }

    /// With manual delivery, no time passes between the two choices that violate agreement.
    void twoChosenValuesGetSeparateMarks() {
        simulator::SimulatorConfig paxos;
        paxos.protocol = Protocol::Paxos;
        paxos.variant = paxos.paxosSettings.rules.variant = ProtocolVariant::without({Rule::PaxosReportVote});
        Fixture b(paxos);
        const auto isWanted = [&](const InFlightMessage& flight, const std::string& move) {
            const trace::Tables& tables = b.index.tables();
            return move == std::string(toString(flight.message.kind)) + " " + tables.nameOf(flight.from) + "->" +
                               tables.nameOf(flight.message.to);
        };
        for (const std::string move :
             {"propose P1 tea", "propose P2 coffee", "PREPARE P1->A1", "PREPARE P1->A2", "PROMISE A1->P1",
              "PROMISE A2->P1", "PREPARE P2->A3", "ACCEPT P1->A1", "PREPARE P2->A1", "PROMISE A3->P2", "PROMISE A1->P2",
              "ACCEPT P2->A3", "ACCEPT P1->A2", "ACCEPT P2->A1"}) {
            const auto& flights = b.index.inFlightMessages();
            const auto found =
                std::ranges::find_if(flights, [&](const auto& each) { return isWanted(each.second, move); });
            const command::Command next =
                found == flights.end()
                    ? command::parse(move).value()
                    : deliverCommand(found->second.from, found->second.message, found->second.sentSeq);
            QVERIFY(b.simulator.execute(next, trace::CommandSource::User).ok());
            b.simulator.runUntil(b.simulator.now());
            b.simulator.settle();
            b.index.append(b.simulator.takeBatch());
        }
        QCOMPARE(b.count(Kind::Committed), 2);
        const auto first = std::ranges::find(b.stops(), Kind::Committed, &TimeBandEvent::kind);
        QVERIFY(std::next(first)->x - first->x > 100);  // each has space for its label
    }

    /// The ballots of two proposers overlap, so each gets its own lane. With manual delivery no time passes, but the
    /// user's steps are still spaced apart.
    void overlappingBallotsGetSeparateLanes() {
        simulator::SimulatorConfig paxos;
        paxos.protocol = Protocol::Paxos;
        Fixture b(paxos);
        for (const char* text : {"hold all->all", "propose P1 tea", "propose P2 coffee"}) {
            QVERIFY(b.simulator.execute(command::parse(text).value(), trace::CommandSource::User).ok());
            b.simulator.settle();
            b.index.append(b.simulator.takeBatch());
        }
        const auto& spans = b.band.bandIndex().leaderSpans();
        QCOMPARE(spans.size(), std::size_t{3});
        QVERIFY(spans[1].lane != spans[2].lane);
        QVERIFY(spans[1].endTime.isNever() && spans[2].endTime.isNever());
        QVERIFY(b.stops()[spans[1].startEventIndex].startTime == b.stops()[spans[2].startEventIndex].startTime);
        QVERIFY(b.stops()[spans[2].startEventIndex].x - b.stops()[spans[1].startEventIndex].x > 20);
        b.execute("release all");
        b.runFor(3000);
        QVERIFY(!spans[1].endTime.isNever());
    }

    void showsStaleRaftLeaderUntilItStepsDown() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Raft;
        config.variant = ProtocolVariant::without({Rule::RaftCheckQuorum});
        Fixture b(config);
        const NodeId first = b.simulator.leader();
        const auto& spans = b.band.bandIndex().leaderSpans();

        b.execute("cut leader<->all");
        b.runFor(30'000);
        QVERIFY(spans.back().leader != first && spans.back().otherLeaders == NodeSet::of(first));

        b.execute("heal all");
        b.runFor(10'000);
        QVERIFY(spans.back().leader && spans.back().otherLeaders.empty());
    }

    void showsLeadersAndCommits() {
        Fixture b;
        const NodeId first = b.simulator.leader();
        QVERIFY(b.band.bandIndex().leaderSpans().back().leader == first);
        b.execute("client x at all");
        QCOMPARE(b.count(Kind::Committed), 0);  // opening a session changes no znode
        b.execute("client x: create /hello a");
        b.execute("client x: set /hello b");
        QCOMPARE(b.count(Kind::Committed), 2);
        b.execute("kill leader");
        b.runFor(5000);
        const auto& spans = b.band.bandIndex().leaderSpans();
        QVERIFY(spans.back().leader == b.simulator.leader());
        QVERIFY(spans.back().epoch > Epoch{1});
        QVERIFY(!spans[spans.size() - 2].leader);
        QVERIFY(spans[spans.size() - 3].leader == first);
        const auto fault = std::ranges::find(b.stops(), Kind::Fault, &TimeBandEvent::kind);
        QVERIFY(fault != b.stops().end() && fault->fault == FaultKind::Dead && fault->nodes.contains(first));
    }

    /// A partition is one mark, regardless of how many links it cuts.
    void partitionIsOneMarkWithSideSizes() {
        Fixture b;
        b.execute("cut 1,2<->3,4,5");
        QCOMPARE(b.count(Kind::Fault), 1);
        QCOMPARE(b.stops().back().sideSizes, (std::vector{3, 2}));
        b.execute("heal all");
        QCOMPARE(b.count(Kind::Recovered), 1);
    }

    void partitionCountsOnlyRunningNodes() {
        Fixture b;
        b.execute("kill 4");
        b.execute("cut minority<->majority");
        QCOMPARE(b.stops().back().sideSizes, (std::vector{3, 1}));
    }

    /// A mark covers one kind of fault, so two simultaneous commands produce two marks, each with space for its label.
    void differentFaultKindsGetSeparateMarks() {
        Fixture b;
        for (const char* commandText : {"kill 4", "cut 1,2<->3,4,5"})
            QVERIFY(b.simulator.execute(command::parse(commandText).value(), trace::CommandSource::User).ok());
        b.runFor(10);
        QCOMPARE(b.count(Kind::Fault), 2);
        const TimeBandEvent& cut = b.stops().back();
        const TimeBandEvent& crash = b.stops()[b.stops().size() - 2];
        QVERIFY(crash.fault == FaultKind::Dead && cut.fault == FaultKind::Cut);
        QCOMPARE(crash.nodes.size(), 1);
        QVERIFY(cut.x - crash.x > 60);
    }

    /// A demo holds messages only to show them one at a time.
    void demoHoldsAreNotFaults() {
        Fixture b;
        for (const char* commandText : {"hold PROPOSAL leader->followers", "release all"}) {
            QVERIFY(b.simulator.execute(command::parse(commandText).value(), trace::CommandSource::Scenario).ok());
            b.runFor(300);
        }
        QCOMPARE(b.count(Kind::Fault) + b.count(Kind::Recovered), 0);
        b.execute("hold ACK 1->leader");
        QCOMPARE(b.count(Kind::Fault), 1);
    }

    void marksProposalWithoutQuorum() {
        Fixture b;
        b.execute("client x at leader");
        b.execute("cut leader->all");
        b.execute("client x: create /lonely");
        QCOMPARE(b.count(Kind::NoQuorum), 1);
    }

    void marksRejectedWrite() {
        Fixture b;
        b.execute("client dan at 1 send-timeout 1s");
        b.execute("cut 1<->all");
        b.runFor(5000);
        b.execute("client dan: create /hello a");
        b.runFor(3000);
        QCOMPARE(b.count(Kind::Refused), 1);
        QCOMPARE(b.count(Kind::OutcomeUnknown), 0);
    }

    /// A session that expires and loses its lock is marked. A session that is closed normally is not.
    void marksExpiredSession() {
        Fixture b;
        const std::string node = toString(b.simulator.leader() == NodeId{1} ? NodeId{2} : NodeId{1});
        b.execute("client x at " + node);
        b.execute("client x: create -e /lock");
        b.execute("client x: close");
        QCOMPARE(b.count(Kind::SessionExpired), 0);
        b.execute("client y at " + node);
        b.execute("client y: create -e /lock");
        b.execute("cut " + node + "<->all");
        b.runFor(20'000);
        QCOMPARE(b.count(Kind::SessionExpired), 1);
    }

    void marksClientFaults() {
        Fixture b;
        b.execute("client x at 1");
        for (const char* each : {"drop client x", "delay client x 100ms", "delay client x ok", "cut client x",
                                 "heal all", "freeze client x", "thaw client x", "kill client x"})
            b.execute(each);
        QStringList marks;
        for (const TimeBandEvent& stop : b.stops())
            if (stop.isMark()) marks << b.band.labelOf(stop);
        QCOMPARE(marks.join(QLatin1String(", ")),
                 QLatin1String("x: connection reset, x delayed, x recovered, x isolated, x recovered, x frozen, x "
                               "recovered, x crashed"));
    }

    void powerFailureIsNotMarkedAsCrash() {
        Fixture b;
        b.execute("poweroff 1");
        QCOMPARE(b.band.labelOf(b.stops().back()), QLatin1String("node 1 lost power"));
    }

    void writesNeverMoveFaultAndZoomKeepsCursor() {
        Fixture b;
        b.execute("client x at leader");
        const VirtualTime crash = b.simulator.now();
        b.execute("kill 1");
        const double place = b.band.pixelOf(crash);
        for (int i = 0; i < 100; ++i)
            b.execute("client x: create -s /item");
        QCOMPARE(b.band.pixelOf(crash), place);
        QVERIFY(place > 0 && b.band.pixelOf(b.simulator.now()) < b.band.width());

        b.state.setCursor(Cursor{crash, 0});
        QTest::keyClick(&b.band, Qt::Key_Plus);
        QCOMPARE(qRound(b.band.pixelOf(crash)), qRound(place));
        QVERIFY(b.band.pixelOf(b.simulator.now()) > b.band.width());
    }

    /// Consecutive writes share a mark so that there are few of them under load.
    void groupsConsecutiveWrites() {
        Fixture b;
        b.execute("client x at leader");
        b.execute("client x: create /a");
        for (int i = 0; i < 50; ++i)
            QVERIFY(b.simulator.execute(command::parse("client x: set /a b").value(), trace::CommandSource::User).ok());
        b.runFor(2000);
        QVERIFY2(b.count(Kind::Committed) <= 6, qPrintable(QString::number(b.count(Kind::Committed))));
        int all = 0;
        for (const TimeBandEvent& stop : b.writes())
            all += stop.occurrenceCount;
        QCOMPARE(all, 51);
    }

    void positionAndTimeConversionsAreInverse() {
        Fixture b;
        b.execute("client x at all");
        b.execute("client x: create /hello a");
        b.runFor(20'000);
        b.execute("client x: set /hello b");
        b.runFor(2000);
        const TimeBandIndex& band = b.band.bandIndex();
        const VirtualTime end = b.simulator.now();
        double before = -1;
        for (std::int64_t us = 0; us <= end.us; us += 100'000) {
            const double place = band.positionOf(VirtualTime{us}, end);
            QVERIFY(place >= before && place <= band.totalWidth());
            before = place;
            const VirtualTime back = band.timeAt(place, end);
            QVERIFY2(std::abs(back.us - us) <= 50, qPrintable(QString::number(back.us - us)));
        }
    }

    void clickMovesCursorAndDoubleClickOpensSequenceDiagram() {
        Fixture b;
        b.execute("client x at all");
        b.execute("client x: create /hello a");
        b.runFor(2000);
        const QSignalSpy lanes(&b.band, &TimeBand::diagramRequested);
        const TimeBandEvent written = b.writes().back();
        QTest::mouseClick(&b.band, Qt::LeftButton, {}, b.pointOf(written));
        QVERIFY(b.state.cursor());
        QCOMPARE(b.state.cursor()->recordSeq, quint64{written.lastSeq});
        QTest::mouseClick(&b.band, Qt::LeftButton, {}, {b.band.width() - 4, 60});
        QVERIFY(!b.state.cursor());
        // Mimic the window system, which delivers the second press as a double-click event. QTest would send both.
        QTest::mouseClick(&b.band, Qt::LeftButton, {}, b.pointOf(written));
        const QPointF at = b.pointOf(written);
        QMouseEvent second(QEvent::MouseButtonDblClick, at, b.band.mapToGlobal(at), Qt::LeftButton, Qt::LeftButton, {});
        QApplication::sendEvent(&b.band, &second);
        QCOMPARE(lanes.size(), 1);
        QVERIFY(!b.state.cursor());
    }

    void arrowKeysMoveBetweenMarks() {
        Fixture b;
        b.execute("client x at all");
        b.execute("client x: create /hello a");
        b.execute("client x: set /hello b");
        b.band.setFocus();
        const QSignalSpy lanes(&b.band, &TimeBand::diagramRequested);
        const std::vector<TimeBandEvent> stops = b.writes();
        QTest::keyClick(&b.band, Qt::Key_Left);
        QCOMPARE(b.state.cursor()->recordSeq, quint64{stops.back().lastSeq});
        QTest::keyClick(&b.band, Qt::Key_Left);
        QCOMPARE(b.state.cursor()->recordSeq, quint64{stops[stops.size() - 2].lastSeq});
        QTest::keyClick(&b.band, Qt::Key_Right);
        QTest::keyClick(&b.band, Qt::Key_Right);
        QVERIFY(!b.state.cursor());
        QTest::keyClick(&b.band, Qt::Key_Home);
        QCOMPARE(b.state.cursor()->time.us, std::int64_t{0});
        QTest::keyClick(&b.band, Qt::Key_End);
        QVERIFY(!b.state.cursor());
        QTest::keyClick(&b.band, Qt::Key_Return);
        QCOMPARE(lanes.size(), 1);
    }

    void axisMarksIdleTimeButNotElections() {
        Fixture b;
        b.runFor(60'000);
        b.execute("kill leader");
        b.runFor(500);

        const TimeAxis axis = timeAxisOf(b.band.bandGeometry());
        QCOMPARE(axis.compressedSpans.size(), std::size_t{1});
        QCOMPARE(axis.compressedSpans.front().right, b.band.pixelOf(VirtualTime::ofMs(63'000)));
        QVERIFY(axis.ticks.size() >= 5);
        QCOMPARE(axis.ticks.front().label, QStringLiteral("0 s"));
        for (const TimeAxis::Tick& tick : axis.ticks)
            QVERIFY(qAbs(b.band.bandGeometry().timeAt(tick.box.left()).us - tick.time.us) <= 1);
    }

    /// Ten more seconds move the ticks of the axis by less than 5 %.
    void rarelyRepaintsWhenOnlyTimePasses() {
        Fixture b;
        b.runFor(240'000);
        test::finishPainting();
        const int before = b.band.paints;
        for (int i = 0; i < 40; ++i) {
            b.runFor(250);
            QCoreApplication::processEvents();
        }
        const int idle = b.band.paints;
        QVERIFY(idle <= before + 1);
        b.execute("kill 1");
        QTRY_VERIFY(b.band.paints > idle);
    }
};

QTEST_MAIN(TestTimeBand)

}  // namespace tst_time_band

#include "tst_time_band.moc"
