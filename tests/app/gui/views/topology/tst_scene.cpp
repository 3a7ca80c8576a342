// Tests the scene of the topology view. A link is written as its two node IDs, joined by "x" if it is cut in both
// directions, and by ">" or "<" if it is cut in one.
#include <QTest>

#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/model/run/run.h"
#include "tests/support/run_fixture.h"
#include "tests/support/simulator_fixture.h"

namespace tst_scene {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TestScene : public QObject {
    Q_OBJECT
private slots:
    void showsLinksThatCarryMessages_data() {
        QTest::addColumn<QString>("commands");
        QTest::addColumn<int>("hovered");
        QTest::addColumn<QString>("links");
        QTest::newRow("leader to followers") << u""_s << 0 << u"1-5 2-5 3-5 4-5"_s;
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
            if (!link.isActive && !link.isCut() && link.faults.empty()) continue;
            const QString sign = link.isCutForward && link.isCutBackward ? u"x"_s : link.isCutForward ? u">"_s : u"<"_s;
            links << u"%1%2%3"_s.arg(link.from.value).arg(link.isCut() ? sign : u"-"_s).arg(link.to.value);
        }
        links.sort();
        QTEST(links.join(u' '), "links");
    }

    void tallyOmitsQuorumSizeDuringQuestion() {
        SimulatorFixture bench(4);
        bench.executeCommand("client ada at 4");
        bench.executeCommand("client ada: create /x");
        bench.pass(200);
        QCOMPARE(buildScene(bench.index, bench.view, {}).proposals.at(0).ackCountText, u"4 of 4 ACKs, 3 required"_s);

        bench.view.setAwaitingPrediction(true);
        const ProposalItem tally = buildScene(bench.index, bench.view, {}).proposals.at(0);
        QCOMPARE(tally.ackCountText, QString());
        QCOMPARE(tally.voters.size(), std::size_t{4});
    }

    void paxosOmitsVerdictsDuringQuestion() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Paxos;
        config.paxosSettings.rules = PaxosRules::withSeparateRoles(2, 3, 1);
        SimulatorFixture bench(config);
        bench.executeCommand("propose P1 tea");
        bench.pass(200);

        for (const bool isAsking : {false, true}) {
            bench.view.setAwaitingPrediction(isAsking);
            const PaxosScene scene = buildScene(bench.index, bench.view, {}).paxos.value();
            QCOMPARE(scene.headline.isEmpty(), isAsking);
            QCOMPARE(scene.tallies.at(0).summary.isEmpty(), isAsking);
        }
    }

    /// Node 1 joins while a proposal is outstanding, as in ZOOKEEPER-4394.
    void joiningFollowerShowsQueueAndHasNotAcknowledged() {
        for (const bool emptiesQueue : {false, true}) {
            simulator::SimulatorConfig config;
            config.variant.setOff(Rule::ZabKeepProposals, emptiesQueue);
            SimulatorFixture bench(config);
            bench.executeCommand("client ada at 3");
            bench.pass(200);
            for (const char* command :
                 {"kill 1", "hold ACK 2->3", "hold UPTODATE 3->1", "client ada: create /x", "restart 1"})
                bench.executeCommand(command);
            bench.pass(400);

            TopologyScene scene = buildScene(bench.index, bench.view, {});
            addNodeCardData(scene, bench.index, bench.view);
            QCOMPARE(scene.nodes.at(0).data.fields[1].value, emptiesQueue ? u"empty"_s : u"1:2"_s);
            QVERIFY(scene.nodes.at(1).data.fields[1].isCommitPoint);

            // The leader has received the ACK of NEWLEADER, which is no ACK of the proposal.
            const TallyVoter joiner = scene.proposals.at(0).voters.at(0);
            QVERIFY(joiner.isLogged && !joiner.isAcknowledged);
        }
    }

    void showsIdleLinksOfUpToFiveNodes() {
        SimulatorFixture five(5);
        QCOMPARE(buildScene(five.index, five.view, {}).links.size(), std::size_t{10});

        SimulatorFixture seven(7);
        SceneInteractionState focus;
        QCOMPARE(buildScene(seven.index, seven.view, focus).links.size(), std::size_t{6});
        focus.hoveredItem = {NodeId{1}, {}};
        QCOMPARE(buildScene(seven.index, seven.view, focus).links.size(), std::size_t{11});
    }

    /// A new leader is shown as LEADING only once it is serving, which matches the time band.
    void leaderIsProspectiveUntilServing() {
        SimulatorFixture bench(3);
        bench.executeCommand("kill leader");
        QStringList roles;
        for (int i = 0; i < 2000; ++i) {
            bench.pass(1);
            for (const NodeItem& node : buildScene(bench.index, bench.view, {}).nodes)
                if (bench.index.node(node.id).role == trace::Role::Leading && !roles.contains(node.roleText))
                    roles << node.roleText;
        }
        QCOMPARE(roles, (QStringList{u"Prospective leader"_s, u"LEADING"_s}));
    }

    /// Session creation is not a user's write. After a rejected write, it could be mistaken for that write.
    void sessionCreationIsNotShownAsWrite() {
        SimulatorFixture bench(3);
        const auto watch = [&bench](int millis) {
            std::set<MessageKind> seen;
            std::size_t tallies = 0;
            for (int i = 0; i < millis; ++i) {
                bench.pass(1);
                const TopologyScene scene = buildScene(bench.index, bench.view, {});
                tallies = std::max(tallies, scene.proposals.size());
                for (const auto& [sent, flight] : bench.index.inFlightMessages())
                    if (scene.visibleLinks.isMessageVisible(flight, bench.view)) seen.insert(flight.message.kind);
            }
            return std::pair(seen, tallies);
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
        simulator::Simulator simulator{simulator::SimulatorConfig{}};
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
        QCOMPARE(std::ranges::count(links(), true, &LinkItem::isActive), 2);
        for (const LinkItem& link : links()) {
            if (!link.isActive) continue;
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
            const TopologyLayout layout = computeCardLayout(bench.index.membership(), {}, size);
            for (const QRectF& label : linkFaultBoxes(scene, layout))
                QVERIFY(!label.intersects(layout.sides.front().tallyBox));
        }
    }

    /// The smallest size is that of a 1280x720 window with an open panel.
    void tallyIsInTopRightCorner() {
        for (const QSizeF size : {QSizeF(820, 333), QSizeF(1204, 333), QSizeF(1260, 480)}) {
            for (const int voters : {1, 2, 3, 4, 5, 7, 9}) {
                const TopologyLayout layout = computeCardLayout(Membership::ofSize(voters, 0), {}, size);
                QVERIFY(layout.hasCards() || voters > 5);
                QCOMPARE(layout.sides.front().tallyBox.topRight(),
                         usableArea(layout.sides.front(), size, 1).topRight());
            }
        }
    }

    void crowdedSideKeepsItsTallyAndItsLinksVisible() {
        RunFixture bench(5);
        for (const char* text : {"client ada at 2", "client ben at 3", "client ada: get -w /", "client ben: get -w /",
                                 "cut 1,2,3<->4,5"}) {
            bench.executeCommand(text);
            bench.pass(300);
        }

        const TopologyLayout layout =
            computeCardLayout(bench.run.index.membership(), {NodeSet(0b1110), NodeSet(0b110000)}, {820, 333});
        QVERIFY(!layout.sides.front().tallyBox.isNull());

        TopologyScene scene = buildScene(bench.run.index, bench.run.viewState, {}, bench.run.clients.requests);
        ClientCardLayer cards;
        cards.placeAll(scene, {}, layout, layout.size);
        QVERIFY(!cards.positions().empty());
        for (const auto& [node, box] : cards.positions())
            QVERIFY(!overlapsAnyLink(layout, box));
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
        analysis::RequestTracker tracker(bench.index.clientIndex(), bench.index.tables());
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
        analysis::RequestTracker tracker(bench.index.clientIndex(), bench.index.tables());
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
                    if (canvas.toolTipFor(QPointF(x, y)).startsWith(u"client ada, "_s)) return true;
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

    /// A one-time watch is shown from the moment it is set until its notification is sent.
    void clientCardShowsWatchAndNotification() {
        RunFixture bench;
        const auto cardAfter = [&bench](const std::string& command, int millis) {
            bench.executeCommand(command);
            bench.pass(millis);
            const auto cards = buildScene(bench.run.index, bench.run.viewState, {}, bench.run.clients.requests).cards;
            const auto card = std::ranges::find(cards, "ada", &ClientCard::clientName);
            return card == cards.end() ? ClientCard() : *card;
        };
        bench.executeCommand("client ada at 1");
        bench.executeCommand("client ben at 2");
        QVERIFY(!cardAfter("client ben: create /config v1", 500).symbol.isWatching);
        const ClientCard watching = cardAfter("client ada: get -w /config", 20'000);
        QVERIFY(watching.symbol.isWatching && !watching.message);
        QCOMPARE(watching.responseText, u"watching /config"_s);
        QVERIFY2(watching.requestText.endsWith(u"→ \"v1\""_s), qPrintable(watching.requestText));
        const VirtualTime before = bench.run.index.now();
        const ClientCard notified = cardAfter("client ben: set /config v2", 200);
        QVERIFY(!notified.symbol.isWatching && notified.message);
        QCOMPARE(notified.responseText, u"NodeDataChanged /config"_s);
        bench.run.index.seekToTime(before - VirtualTime::ofMs(1));
        QCOMPARE(cardAfter("client ben: get /config", 0), watching);
    }

    void watcherNeverReturnsToItsEarlierRead() {
        RunFixture bench;
        for (const char* text : {"client ada at 1", "client ben at 2", "client ben: create /a v1",
                                 "client ada: get -w /a", "client ben: set /a v2", "client ben: get -w /a"}) {
            bench.executeCommand(text);
            bench.pass(300);
        }

        bench.executeCommand("kill leader");
        QStringList textsOfBen;
        for (int i = 0; i < 500; ++i) {
            bench.pass(20);
            const auto cards = buildScene(bench.run.index, bench.run.viewState, {}, bench.run.clients.requests).cards;
            QCOMPARE(cards.size(), std::size_t{2});
            QCOMPARE(cards[0].responseText, u"NodeDataChanged /a"_s);
            QVERIFY(cards[1].showsWatch || cards[1].status != CardResponseStatus::Success);
            textsOfBen << cards[1].responseText;
        }
        QVERIFY(textsOfBen.contains(u"watch suspended"_s));
        QCOMPARE(textsOfBen.last(), u"watching /a"_s);
    }

    void clientCardsKeepTheirPlaces() {
        RunFixture bench;
        const QSizeF size(820, 356);
        const TopologyLayout layout = computeCardLayout(bench.run.index.membership(), {}, size);
        ClientCardLayer cards;
        TopologyScene painted;
        ClientCardPositions first;
        for (const char* text : {"client ada at 1", "client ben at 2", "client cleo at 3", "client ada: create /a",
                                 "client ben: get -w /a", "client cleo: get /a", "cut 1<->2", "heal all", "kill leader",
                                 "restart all", "client ada: set /a a-value-that-would-get-a-much-wider-card"}) {
            bench.executeCommand(text);
            for (const int millis : {20, 200, 9000}) {
                bench.pass(millis);
                TopologyScene scene = buildScene(bench.run.index, bench.run.viewState, {}, bench.run.clients.requests);
                cards.placeAll(scene, painted, layout, size);
                painted = scene;
                for (const auto& [node, box] : cards.positions())
                    QVERIFY2(first.try_emplace(node, box).first->second == box, text);
            }
        }
        QCOMPARE(first.size(), std::size_t{3});
    }

    void clientCardsLeaveCutMarkFree() {
        RunFixture bench;
        for (const char* text : {"client ada at 1", "client ben at 2", "client cleo at 3", "client ada: get /",
                                 "client ben: get /", "client cleo: get /"})
            bench.executeCommand(text);
        bench.pass(200);
        bench.executeCommand("cut 1<->3");
        bench.pass(1);

        const TopologyLayout layout = computeCardLayout(bench.run.index.membership(), {}, {820, 215});
        TopologyScene scene = buildScene(bench.run.index, bench.run.viewState, {}, bench.run.clients.requests);
        ClientCardLayer cards;
        cards.placeAll(scene, {}, layout, layout.size);
        QVERIFY(!cards.positions().empty());
        const QRectF button(cutMarkPosition(scene, layout, {NodeId{1}, NodeId{3}}) - QPointF(49, 13), QSizeF(98, 26));
        for (const auto& [node, box] : cards.positions())
            QVERIFY(!box.intersects(button));
    }

    void lowRingShowsItsClientsAndCrown() {
        SimulatorFixture bench(5);
        const TopologyLayout layout = computeCardLayout(bench.index.membership(), {}, {820, 210});
        TopologyScene scene = buildScene(bench.index, bench.view, {});
        scene.proposals.clear();
        for (NodeItem& node : scene.nodes) {
            node.clients.resize(2);
            node.role = node.id == NodeId{2} ? trace::Role::Leading : trace::Role::Following;
        }

        for (const QRectF& box : occupiedBoxes(scene, layout))
            QVERIFY(box.bottom() <= layout.size.height());

        // These boxes include a margin around the text.
        const std::vector<QRectF> labels = labelBoxes(scene, layout);
        for (auto label = labels.begin(); label != labels.end(); ++label)
            QVERIFY(!overlapsAny(label->adjusted(1, 1, -1, -1), {labels.begin(), label}));
    }

    void nodeCardsShowTheDisplayedZnode() {
        SimulatorFixture bench(3);
        const auto cards = [&bench] {
            TopologyScene scene = buildScene(bench.index, bench.view, {});
            addNodeCardData(scene, bench.index, bench.view);
            QStringList out;
            for (const NodeItem& node : scene.nodes)
                out << u"%1 %2 %3=%4%5"_s.arg(node.data.fields[0].value, node.data.fields[1].value, node.data.path,
                                              node.data.value, node.data.isValueNew ? u"!"_s : QString());
            return out.join(u", "_s);
        };
        bench.executeCommand("client ada at 3");
        bench.executeCommand("client ada: create /a x");
        bench.pass(300);
        bench.executeCommand("hold COMMIT 3->1");
        bench.executeCommand("client ada: create /b y");
        bench.pass(300);
        QCOMPARE(cards(), u"1:3 1:2 /b=, 1:3 1:3 /b=\"y\"!, 1:3 1:3 /b=\"y\"!"_s);
        bench.view.selectZnode(u"/a"_s);
        bench.executeCommand("kill 2");
        QCOMPARE(cards(), u"1:3 1:2 /a=\"x\"!, 1:3 1:3 =, 1:3 1:3 /a=\"x\""_s);
    }

    void storeCardsShowDivergingValues() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Eventual;
        SimulatorFixture bench(config);
        const auto valuesAfter = [&bench](std::initializer_list<const char*> commands) {
            for (const char* command : commands) {
                bench.executeCommand(command);
                bench.pass(3000);
            }
            TopologyScene scene = buildScene(bench.index, bench.view, {});
            addNodeCardData(scene, bench.index, bench.view);
            QString out;
            for (const NodeItem& node : scene.nodes)
                out += node.data.value;
            return out.remove(u'"');
        };
        QCOMPARE(valuesAfter({"client ada at 1", "client ben at 3", "client ada: create /k a"}), u"aaa"_s);
        QCOMPARE(valuesAfter({"cut 1,2<->3", "client ada: set /k b", "client ben: set /k c"}), u"bbc"_s);
        QCOMPARE(valuesAfter({"heal all", "client ada: get /k"}), u"ccc"_s);
    }

    void explainsWhyNodeStaysLooking() {
        SimulatorFixture bench(3);
        TopologyCanvas canvas(bench.index, bench.view, bench);
        canvas.resize(820, 356);
        const auto nodesAfter = [&](const char* text) {
            bench.executeCommand(text);
            bench.pass(20'000);
            canvas.grab();
            return canvas.scene().nodes;
        };

        const std::vector<NodeItem> nodes = nodesAfter("cut 1<->3");
        QCOMPARE(nodes[0].note, u"Reaches node 2, but needs a direct link to the leader."_s);
        QVERIFY(!nodes[0].noteBox.isNull());
        QVERIFY(nodes[1].note.isEmpty() && nodes[2].note.isEmpty());
        QVERIFY(nodesAfter("heal all")[0].note.isEmpty());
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
