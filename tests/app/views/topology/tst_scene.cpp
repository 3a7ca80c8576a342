// Tests the scene of the topology view. A link is written as its two node IDs, joined by "x" if it is cut in both
// directions, and by ">" or "<" if it is cut in one.
#include <QFontMetricsF>
#include <QTest>

#include "app/model/run/run.h"
#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/views/topology/scene_painter.h"
#include "app/views/topology/topology_canvas.h"
#include "tests/support/simulator_fixture.h"

namespace tst_scene {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

class TestScene : public QObject {
    Q_OBJECT
private slots:
    void showsLinksThatCarryMessages_data() {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<int>("hovered");
        QTest::addColumn<QString>("links");
        QTest::newRow("leader to followers") << u""_s << 0 << u"1-5 2-5 3-5 4-5"_s;
        QTest::newRow("plus links of the hovered node") << u""_s << 1 << u"1-2 1-3 1-4 1-5 2-5 3-5 4-5"_s;
        QTest::newRow("all to all in an election") << u"kill 5"_s << 0 << u"1-2 1-3 1-4 2-3 2-4 3-4"_s;
        QTest::newRow("none between two sides") << u"cut 1,2,3<->4,5"_s << 4 << u"1-3 2-3 4-5"_s;
        QTest::newRow("each cut of a bridge once") << u"cut 1,2<->4,5"_s << 0 << u"1-2 1x4 1x5 2x4 2x5 3-5 4-5"_s;
        QTest::newRow("a cut in one direction") << u"cut 1->3;cut 4->2"_s << 0 << u"1-5 1>3 2-5 2<4 3-5 4-5"_s;
        QTest::newRow("a faulty link") << u"delay 1->2 5ms"_s << 0 << u"1-2 1-5 2-5 3-5 4-5"_s;
    }
    void showsLinksThatCarryMessages() {
        QFETCH(QString, commands);
        QFETCH(int, hovered);
        SimulatorFixture bench(5);
        for (const QString& commandText : commands.split(u';', Qt::SkipEmptyParts))
            bench.executeCommand(qPrintable(commandText));
        bench.pass(commands.startsWith(u"kill"_s) ? 40 : 10'000);
        SceneInteractionState focus;
        focus.hoveredItem = {NodeId::fromByte(static_cast<std::uint8_t>(hovered)), {}};
        QStringList links;
        for (const LinkItem& link : buildScene(bench.index, bench.view, focus).links) {
            const QString sign = link.isCutForward && link.isCutBackward ? u"x"_s : link.isCutForward ? u">"_s : u"<"_s;
            links << u"%1%2%3"_s.arg(link.from.value).arg(link.isCut() ? sign : u"-"_s).arg(link.to.value);
        }
        links.sort();
        QTEST(links.join(u' '), "links");
    }

    /// A new leader is shown as LEADING only once it is serving, which matches the time band.
    void leaderIsProspectiveUntilServing() {
        SimulatorFixture bench(3);
        bench.executeCommand("kill leader");
        QStringList roles;
        for (int i = 0; i < 2000; ++i) {
            bench.pass(1);
            for (const NodeItem& node : buildScene(bench.index, bench.view, {}).nodes)
                if (bench.index.node(node.id).zab.role == trace::Role::Leading && !roles.contains(node.roleText))
                    roles << node.roleText;
        }
        QCOMPARE(roles, (QStringList{u"Prospective leader"_s, u"LEADING"_s}));
    }

    /// Session creation is not a user's write. After a rejected write, it could be mistaken for that write.
    void sessionCreationIsNotShownAsWrite() {
        SimulatorFixture bench(3);
        const auto watch = [&bench](int millis) {
            std::set<MessageKind> seen;
            std::size_t pies = 0;
            for (int i = 0; i < millis; ++i) {
                bench.pass(1);
                const TopologyScene scene = buildScene(bench.index, bench.view, {});
                pies = std::max(pies, scene.proposals.size());
                for (const auto& [sent, flight] : bench.index.inFlightMessages())
                    if (scene.visibleLinks.isMessageVisible(flight, bench.view)) seen.insert(flight.message.kind);
            }
            return std::pair(seen, pies);
        };
        bench.executeCommand("client ada at 1");
        const auto opening = watch(300);
        QCOMPARE(bench.index.clients().size(), std::size_t{1});
        QVERIFY(bench.index.clients().begin()->second.session);
        QCOMPARE(opening.first.size(), std::size_t{0});
        QCOMPARE(opening.second, std::size_t{0});
        bench.executeCommand("client ada: create /a");
        const auto writing = watch(300);
        QCOMPARE(writing.first, (std::set<MessageKind>{MessageKind::Ack, MessageKind::Proposal, MessageKind::Commit,
                                                       MessageKind::Request}));
        QCOMPARE(writing.second, std::size_t{1});
    }

    /// A wiped disk can lose an acknowledged write. The card must then stop showing the write as committed.
    void lostWriteIsNotShownAsCommitted() {
        sim::Simulator simulator{sim::SimulatorConfig{}};
        Run run(simulator.ensembleSettings());
        const auto responseAfter = [&](const QStringList& commands, int millis) {
            for (const QString& commandText : commands)
                if (!simulator.execute(command::parse(commandText.toStdString()).value(), trace::CommandSource::User)
                         .ok())
                    qFatal("%s", qPrintable(commandText));
            simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
            run.append(simulator.takeBatch());
            const auto cards = buildScene(run.index, run.viewState, {}, run.clients.requests).cards;
            return cards.empty() ? QString() : cards.front().responseText;
        };
        responseAfter({}, 3000);
        QCOMPARE(
            responseAfter({u"client ada at leader"_s, u"hold PROPOSAL 3->2"_s, u"client ada: create /paid"_s}, 500),
            u"written"_s);
        QCOMPARE(responseAfter({u"kill all"_s, u"disk 1 wipe"_s, u"restart 1,2"_s}, 2000),
                 u"acknowledged, then lost"_s);
    }

    /// Every fault label of a link stays readable, whether the link is horizontal or steep.
    void faultLabelsDoNotOverlap() {
        SimulatorFixture bench(3);
        for (const char* fault : {"hold PROPOSAL 3->1,2", "hold ACK 1,2->3", "hold COMMIT 3->1,2", "cut 1<->2",
                                  "hold ACK 1->2", "delay 1->2 20ms"})
            bench.executeCommand(fault);
        const TopologyScene scene = buildScene(bench.index, bench.view, {});
        const TopologyLayout layout = computeLayout(bench.index.membership(), {}, QSizeF(1364, 600));
        const std::vector<QRectF> boxes = linkFaultBoxes(scene, layout);
        QCOMPARE(boxes.size(), std::size_t{8});
        for (std::size_t i = 0; i < boxes.size(); ++i)
            for (std::size_t j = 0; j < i; ++j)
                QVERIFY(!boxes[i].intersects(boxes[j]));
    }

    /// A demo holds messages only to show them one at a time.
    void demoHoldsAreNotFaults() {
        SimulatorFixture bench(3);
        for (const char* commandText : {"hold PROPOSAL 3->1,2", "hold ACK 1,2->3", "hold COMMIT 3->1,2"})
            bench.executeAsScenario(commandText);
        const auto links = [&bench] { return buildScene(bench.index, bench.view, {}).links; };
        QCOMPARE(links().size(), std::size_t{2});
        for (const LinkItem& link : links()) {
            QVERIFY(!link.hasNonCutFault());
            QCOMPARE(link.faults.size(), std::size_t{1});  // one subtle marker without a label
            QVERIFY(link.faults.front().text.isEmpty());
        }
        bench.executeCommand("delay 1->3 5ms");
        QVERIFY(std::ranges::any_of(links(), &LinkItem::hasNonCutFault));
    }

    void faultLabelsDoNotCoverProposals() {
        SimulatorFixture bench(3);
        bench.executeCommand("client ada at 3");
        bench.pass(500);
        for (const char* fault : {"hold PROPOSAL 3->1,2", "hold ACK 1,2->3", "hold COMMIT 3->1,2"})
            bench.executeCommand(fault);
        bench.executeCommand("client ada: create /a");
        bench.pass(100);
        const TopologyScene scene = buildScene(bench.index, bench.view, {});
        QCOMPARE(scene.proposals.size(), std::size_t{1});
        for (const QSizeF size : {QSizeF(1204, 456), QSizeF(1364, 600)}) {
            const TopologyLayout layout = computeLayout(bench.index.membership(), {}, size);
            for (const QRectF& label : linkFaultBoxes(scene, layout))
                QVERIFY(!label.intersects(proposalPieBoxes(layout, scene.proposals).front()));
        }
    }

    /// Students read the pie chart as a map of the ensemble.
    void slicesPointAtTheirVoters() {
        for (const int voters : {3, 5}) {
            const TopologyLayout layout = computeLayout(Membership::ofSize(voters, 0), {}, QSizeF(1204, 456));
            for (int leader = 1; leader <= voters; ++leader) {
                ProposalItem pie;
                pie.leader = NodeId{static_cast<std::uint16_t>(leader)};
                for (const auto& [node, center] : layout.nodeCenters)
                    pie.slices.push_back({1, false, false, node});
                const QPointF middle = proposalPieCenter(layout, {pie}, 0);
                qreal angle = alignSlicesToVoters(pie.slices, middle, layout);
                const qreal width = 2 * M_PI / voters;
                for (const VoterPieSlice& slice : pie.slices) {
                    const QPointF direction = layout.nodeCenters.at(slice.voter) - middle;
                    const qreal off =
                        std::remainder(std::atan2(direction.x(), -direction.y()) - angle - width / 2, 2 * M_PI);
                    QVERIFY2(std::abs(off) < (voters == 3 ? width / 2 : width),
                             qPrintable(
                                 u"%1 of %2, leader %3: %4"_s.arg(slice.voter.value).arg(voters).arg(leader).arg(off)));
                    angle += width;
                }
            }
        }
    }

    /// An elided zxid keeps its last digits, which distinguish it from its neighbors.
    void proposalTitleFitsBelowPie() {
        const auto fits = [](const QString& text, qreal width) {
            return QFontMetricsF(uiFont(FontSize::Table, true)).horizontalAdvance(text) <= width;
        };
        const TopologyLayout layout = computeLayout(Membership::ofSize(3, 0), {}, QSizeF(1204, 456));
        std::vector<ProposalItem> pies;
        QStringList titles;
        for (const char* zxid : {"1:4294967291", "1:4294967292", "1:4294967293"}) {
            ProposalItem pie;
            pie.leader = NodeId{3};
            pie.zxid = fromLatin1(zxid);
            pie.title = pie.zxid + u" committed"_s;
            pies.push_back(pie);
        }
        for (std::size_t i = 0; i < pies.size(); ++i) {
            const qreal width = proposalPieBoxes(layout, pies)[i].width();
            titles << proposalPieTitle(pies[i], false, width);
            QVERIFY2(fits(titles.last(), width), qPrintable(titles.last()));
            QVERIFY(titles.last().startsWith(u"1:"_s) && titles.last().endsWith(pies[i].zxid.last(2)));
        }
        QCOMPARE(titles.removeDuplicates(), 0);
        const qreal alone = proposalPieBoxes(layout, {pies.front()}).front().width();
        const QString title = proposalPieTitle(pies.front(), true, alone);
        QVERIFY2(fits(title, alone) && title.endsWith(u"91 committed"_s), qPrintable(title));
        pies.front().zxid = u"2:17"_s;
        QCOMPARE(proposalPieTitle(pies.front(), false, alone), u"2:17"_s);
    }

    /// Closing a session is not a user's write. After a rejected write, it could be mistaken for that write.
    void labelsSessionClose() {
        SimulatorFixture bench(3);
        bench.executeCommand("client ada at 1");
        bench.pass(500);
        bench.executeCommand("client ada: close");
        bench.pass(500);
        QCOMPARE(buildScene(bench.index, bench.view, {}).proposals.at(0).title, u"close session"_s);
    }

    /// Next to "cannot commit", an older write would appear to have been committed on that side.
    void sideWithoutQuorumShowsNoCommittedWrite() {
        SimulatorFixture bench(3);
        bench.executeCommand("client ada at all");
        bench.executeCommand("client ada: create /a");
        bench.pass(300);
        QCOMPARE(buildScene(bench.index, bench.view, {}).proposals.size(), std::size_t{1});
        bench.executeCommand("cut leader<->all");
        bench.pass(20);
        const TopologyScene cut = buildScene(bench.index, bench.view, {});
        QCOMPARE(cut.sides.size(), std::size_t{2});
        QCOMPARE(cut.proposals.size(), std::size_t{0});
    }

    /// The view shows which node the Write button uses, both before and after the first request.
    void guiClientHasPencilIcon() {
        SimulatorFixture bench(3);
        RequestTracker tracker(bench.index.clientIndex(), bench.index.tables());
        bench.index.attach(tracker);
        for (const char* commandText : {"client ben at 2", "client you at 1,3", "client you: create /a"}) {
            QVERIFY(bench.simulator.execute(command::parse(commandText).value(), trace::CommandSource::User).ok());
            bench.simulator.runUntil(bench.simulator.now() +
                                     VirtualTime::ofMs(10'000));  // its card has collapsed by then
            bench.observe();
            const NodeId node = servingNodeOf("you", bench.index.shownState(), tracker);
            QCOMPARE(bool(node), commandText != std::string_view("client ben at 2"));
            for (const NodeItem& item : buildScene(bench.index, bench.view, {}, tracker).nodes)
                for (const ClientSymbol& client : item.clients)
                    QCOMPARE(client.isGuiClient, item.id == node);
        }
    }

    /// A client is always visible, either as a card or, if no card fits, as a symbol.
    void clientStaysVisibleDuringPartition_data() {
        QTest::addColumn<int>("at");
        QTest::newRow("with a follower") << 1;
        QTest::newRow("with the leader") << 3;
    }
    void clientStaysVisibleDuringPartition() {
        QFETCH(const int, at);
        SimulatorFixture bench(3);
        RequestTracker tracker(bench.index.clientIndex(), bench.index.tables());
        bench.index.attach(tracker);
        TopologyCanvas canvas(bench.index, bench.view, bench);
        canvas.setRequestTracker(tracker);
        canvas.resize(1204, 456);
        canvas.show();
        QVERIFY(QTest::qWaitForWindowExposed(&canvas));
        const std::string node = std::to_string(at);
        const auto execute = [&](const std::string& text) {
            QVERIFY(bench.simulator.execute(command::parse(text).value(), trace::CommandSource::User).ok());
        };
        const auto runFor = [&](int millis) {
            bench.simulator.runUntil(bench.simulator.now() + VirtualTime::ofMs(millis));
            bench.observe();
            canvas.grab();
        };
        const auto isShown = [&canvas] {
            for (int y = 0; y < canvas.height(); y += 6)
                for (int x = 0; x < canvas.width(); x += 6)
                    if (canvas.toolTipFor(QPointF(x, y)).startsWith(u"client ada, on node"_s)) return true;
            return false;
        };
        execute("client ada at " + node);
        execute("client ada: create /a");
        runFor(300);
        QVERIFY(isShown());
        execute("cut " + node + "<->all");
        for (const int wait : {1, 500, 1800, 3000, 3000}) {
            runFor(wait);
            QVERIFY2(isShown(), qPrintable(QString::number(bench.simulator.now().ms())));
        }
    }

    /// Each node already shows its vote, so votes in flight are labeled only while paused.
    void movingVotesHaveNoLabels() {
        SimulatorFixture bench(5);
        TopologyCanvas canvas(bench.index, bench.view, bench);
        canvas.resize(1300, 700);
        bench.executeCommand("kill leader");
        const auto votes = [&bench] {
            return std::ranges::count_if(bench.index.inFlightMessages(), [](const auto& flight) {
                return flight.second.message.kind == MessageKind::Notification;
            });
        };
        for (int i = 0; i < 100 && votes() < 8; ++i)
            bench.pass(1);
        QVERIFY(votes() >= 8);
        const auto textPixels = [&canvas] {
            const QImage image = canvas.grab().toImage();
            int out = 0;
            for (int y = 0; y < image.height(); ++y)
                for (int x = 0; x < image.width(); ++x)
                    out += image.pixelColor(x, y) == lightTheme().text;
            return out;
        };
        const int moving = textPixels();
        canvas.setPaused(true);
        const int paused = textPixels();
        bench.view.setMessageKindShown(MessageKind::Notification, false);
        const int without = textPixels();
        QCOMPARE(moving, without);
        QVERIFY(paused > without);
    }

    /// Votes that a LOOKING node sends over a cut link never arrive.
    void hidesVotesOnCutLinks() {
        SimulatorFixture bench(5);
        for (const char* cut : {"cut 1,2,3<->4,5", "heal 3<->4,5"}) {
            bench.executeCommand(cut);
            int waiting = 0;
            for (int i = 0; i < 500; ++i) {
                bench.pass(20);
                const MessageVisibilityFilter visibleLinks = buildScene(bench.index, bench.view, {}).visibleLinks;
                for (const auto& [sent, flight] : bench.index.inFlightMessages()) {
                    if (!bench.index.isLinkCut(flight.from, flight.message.to)) continue;
                    if (flight.message.kind != MessageKind::Notification) continue;
                    ++waiting;
                    QVERIFY(!visibleLinks.isMessageVisible(flight, bench.view));
                }
            }
            QVERIFY2(waiting > 0, cut);
        }
    }
};

QTEST_MAIN(TestScene)

}  // namespace tst_scene

#include "tst_scene.moc"
