// Tests the scene of the topology view. A link is written as its two node IDs, joined by "x" if it is cut in both
// directions, and by ">" or "<" if it is cut in one.
#include <QTest>

#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"
#include "tests/support/widgets.h"

namespace tst_scene {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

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
        test::SimulatedRun ensemble({.voterCount = 5});
        for (const QString& commandText : commands.split(u';', Qt::SkipEmptyParts))
            ensemble.execute(commandText.toStdString());
        ensemble.pass(commands.startsWith(u"kill"_s) ? 40ms : 10s);
        SceneInteractionState focus;
        focus.hoveredItem = {test::nodeId(hovered), {}};
        QStringList links;
        for (const LinkItem& link : test::sceneOf(ensemble, focus).links) {
            if (!link.isActive && !link.isCut() && link.faults.empty()) continue;
            const QString sign = link.isCutForward && link.isCutBackward ? u"x"_s : link.isCutForward ? u">"_s : u"<"_s;
            links << u"%1%2%3"_s.arg(link.from.value).arg(link.isCut() ? sign : u"-"_s).arg(link.to.value);
        }
        links.sort();
        QTEST(links.join(u' '), "links");
    }

    void tallyOmitsQuorumSizeDuringQuestion() {
        test::SimulatedRun ensemble({.voterCount = 4});
        ensemble.execute("client ada at 4");
        ensemble.execute("client ada: create /x");
        ensemble.pass(200ms);
        QCOMPARE(test::sceneOf(ensemble).proposals.at(0).ackCountText, u"4 of 4 ACKs, 3 required"_s);

        ensemble.viewState.setAwaitingPrediction(true);
        const ProposalItem tally = test::sceneOf(ensemble).proposals.at(0);
        QCOMPARE(tally.ackCountText, QString());
        QCOMPARE(tally.voters.size(), std::size_t{4});
    }

    void paxosOmitsVerdictsDuringQuestion() {
        test::SimulatedRun ensemble({.protocol = Protocol::Paxos});
        ensemble.execute("propose P1 tea");
        ensemble.pass(200ms);

        for (const bool isAsking : {false, true}) {
            ensemble.viewState.setAwaitingPrediction(isAsking);
            const PaxosScene scene = test::sceneOf(ensemble).paxos.value();
            QCOMPARE(scene.headline.isEmpty(), isAsking);
            QCOMPARE(scene.tallies.at(0).summary.isEmpty(), isAsking);
        }
    }

    /// Node 1 joins while a proposal is outstanding, as in ZOOKEEPER-4394.
    void joiningFollowerShowsQueueAndHasNotAcknowledged() {
        for (const bool emptiesQueue : {false, true}) {
            simulator::SimulatorConfig config;
            config.variant.setOff(Rule::ZabKeepProposals, emptiesQueue);
            test::SimulatedRun ensemble(config);
            ensemble.execute("client ada at 3");
            ensemble.pass(200ms);
            ensemble.executeEach(
                {"kill 1", "hold ACK 2->3", "hold UPTODATE 3->1", "client ada: create /x", "restart 1"});
            ensemble.pass(400ms);

            TopologyScene scene = test::sceneOf(ensemble);
            addNodeCardData(scene, ensemble.index, ensemble.viewState);
            QCOMPARE(scene.nodes.at(0).data.fields[1].value, emptiesQueue ? u"empty"_s : u"1:2"_s);
            QVERIFY(scene.nodes.at(1).data.fields[1].isCommitPoint);

            // The leader has received the ACK of NEWLEADER, which is no ACK of the proposal.
            const TallyVoter joiner = scene.proposals.at(0).voters.at(0);
            QVERIFY(joiner.isLogged);
            QVERIFY(!joiner.isAcknowledged);
        }
    }

    void showsIdleLinksOfUpToFiveNodes() {
        test::SimulatedRun five({.voterCount = 5});
        QCOMPARE(test::sceneOf(five).links.size(), std::size_t{10});

        test::SimulatedRun seven({.voterCount = 7});
        SceneInteractionState focus;
        QCOMPARE(test::sceneOf(seven, focus).links.size(), std::size_t{6});
        focus.hoveredItem = {NodeId{1}, {}};
        QCOMPARE(test::sceneOf(seven, focus).links.size(), std::size_t{11});
    }

    /// A new leader is shown as LEADING only once it is serving, which matches the time band.
    void leaderIsProspectiveUntilServing() {
        test::SimulatedRun ensemble;
        ensemble.execute("kill leader");
        QStringList roles;
        for (int i = 0; i < 2000; ++i) {
            ensemble.pass(1ms);
            for (const NodeItem& node : test::sceneOf(ensemble).nodes)
                if (ensemble.index.node(node.id).role == trace::Role::Leading && !roles.contains(node.roleText))
                    roles << node.roleText;
        }
        QCOMPARE(roles, (QStringList{u"Prospective leader"_s, u"LEADING"_s}));
    }

    /// Session creation is not a user's write. After a rejected write, it could be mistaken for that write.
    void sessionCreationIsNotShownAsWrite() {
        test::SimulatedRun ensemble;
        // Returns the kinds of the messages that are drawn within 300 ms, and the largest number of tallies.
        const auto watch = [&ensemble] {
            std::set<MessageKind> seen;
            std::size_t tallies = 0;
            for (int i = 0; i < 300; ++i) {
                ensemble.pass(1ms);
                const TopologyScene scene = test::sceneOf(ensemble);
                tallies = std::max(tallies, scene.proposals.size());
                for (const auto& [sent, flight] : ensemble.index.inFlightMessages())
                    if (scene.visibleLinks.isMessageVisible(flight, ensemble.viewState))
                        seen.insert(flight.message.kind);
            }
            return std::pair(seen, tallies);
        };

        ensemble.execute("client ada at 1");
        const auto opening = watch();
        QCOMPARE(ensemble.index.clients().size(), std::size_t{1});
        QVERIFY(ensemble.index.clients().begin()->second.session);
        QCOMPARE(opening.first.size(), std::size_t{0});
        QCOMPARE(opening.second, std::size_t{0});

        ensemble.execute("client ada: create /a");
        const auto writing = watch();
        QCOMPARE(writing.first, (std::set<MessageKind>{MessageKind::Ack, MessageKind::Proposal, MessageKind::Commit,
                                                       MessageKind::Request}));
        QCOMPARE(writing.second, std::size_t{1});
    }

    /// A wiped disk can lose an acknowledged write. The card must then stop showing the write as committed.
    void lostWriteIsNotShownAsCommitted() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at leader", "hold PROPOSAL 3->2", "client ada: create /paid"});
        ensemble.pass(500ms);
        QCOMPARE(test::sceneOf(ensemble).cards.at(0).responseText, u"written"_s);

        ensemble.executeEach({"kill all", "disk 1 wipe", "restart 1,2"});
        ensemble.pass(2s);
        QCOMPARE(test::sceneOf(ensemble).cards.at(0).responseText, u"acknowledged, then lost"_s);
    }

    /// Every fault label of a link stays readable, whether the link is horizontal or steep.
    void faultLabelsDoNotOverlap() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"hold PROPOSAL 3->1,2", "hold ACK 1,2->3", "hold COMMIT 3->1,2", "cut 1<->2",
                              "hold ACK 1->2", "delay 1->2 20ms"});
        const TopologyScene scene = test::sceneOf(ensemble);
        const TopologyLayout layout = computeLayout(ensemble.index.membership(), {}, QSizeF(1364, 600));
        const std::vector<QRectF> boxes = linkFaultBoxes(scene, layout);
        QCOMPARE(boxes.size(), std::size_t{8});

        for (std::size_t i = 0; i < boxes.size(); ++i)
            for (std::size_t j = 0; j < i; ++j)
                QVERIFY(!boxes[i].intersects(boxes[j]));
    }

    /// A demo holds messages only to show them one at a time.
    void demoHoldsAreNotFaults() {
        test::SimulatedRun ensemble;
        for (const char* commandText : {"hold PROPOSAL 3->1,2", "hold ACK 1,2->3", "hold COMMIT 3->1,2"})
            ensemble.execute(commandText, trace::CommandSource::Scenario);
        const auto links = [&ensemble] { return test::sceneOf(ensemble).links; };
        QCOMPARE(std::ranges::count(links(), true, &LinkItem::isActive), 2);

        for (const LinkItem& link : links()) {
            if (!link.isActive) continue;
            QVERIFY(!link.hasNonCutFault());
            QCOMPARE(link.faults.size(), std::size_t{1});  // one subtle marker without a label
            QVERIFY(link.faults.front().text.isEmpty());
        }
        ensemble.execute("delay 1->3 5ms");
        QVERIFY(std::ranges::any_of(links(), &LinkItem::hasNonCutFault));
    }

    void faultLabelsDoNotCoverProposals() {
        test::SimulatedRun ensemble;
        ensemble.execute("client ada at 3");
        ensemble.pass(500ms);
        ensemble.executeEach({"hold PROPOSAL 3->1,2", "hold ACK 1,2->3", "hold COMMIT 3->1,2"});
        ensemble.execute("client ada: create /a");
        ensemble.pass(100ms);
        const TopologyScene scene = test::sceneOf(ensemble);
        QCOMPARE(scene.proposals.size(), std::size_t{1});

        for (const QSizeF size : {QSizeF(1204, 456), QSizeF(1364, 600)}) {
            const TopologyLayout layout = computeCardLayout(ensemble.index.membership(), {}, size);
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
        test::SimulatedRun ensemble({.voterCount = 5});
        ensemble.executeEach(
            {"client ada at 2", "client ben at 3", "client ada: get -w /", "client ben: get -w /", "cut 1,2,3<->4,5"},
            300ms);

        const TopologyLayout layout =
            computeCardLayout(ensemble.index.membership(), {NodeSet(0b1110), NodeSet(0b110000)}, {820, 333});
        QVERIFY(!layout.sides.front().tallyBox.isNull());

        TopologyScene scene = test::sceneOf(ensemble);
        ClientCardLayer cards;
        cards.placeAll(scene, {}, layout, layout.size);
        QVERIFY(!cards.positions().empty());
        for (const auto& [node, box] : cards.positions())
            QVERIFY(!overlapsAnyLink(layout, box));
    }

    /// Closing a session is not a user's write. After a rejected write, it could be mistaken for that write.
    void labelsSessionClose() {
        test::SimulatedRun ensemble;
        ensemble.execute("client ada at 1");
        ensemble.pass(500ms);
        ensemble.execute("client ada: close");
        ensemble.pass(500ms);
        QCOMPARE(test::sceneOf(ensemble).proposals.at(0).title, u"close session"_s);
    }

    /// Next to "cannot commit", an older write would appear to have been committed on that side.
    void sideWithoutQuorumShowsNoCommittedWrite() {
        test::SimulatedRun ensemble;
        ensemble.execute("client ada at all");
        ensemble.execute("client ada: create /a");
        ensemble.pass(300ms);
        QCOMPARE(test::sceneOf(ensemble).proposals.size(), std::size_t{1});

        ensemble.execute("cut leader<->all");
        ensemble.pass(20ms);
        const TopologyScene cut = test::sceneOf(ensemble);
        QCOMPARE(cut.sides.size(), std::size_t{2});
        QCOMPARE(cut.proposals.size(), std::size_t{0});
    }

    /// The view shows which node the Write button uses, both before and after the first request.
    void guiClientHasPencilIcon() {
        test::SimulatedRun ensemble;
        for (const char* commandText : {"client ben at 2", "client you at 1,3", "client you: create /a"}) {
            ensemble.execute(commandText);
            ensemble.pass(10s);  // its card has collapsed by then
            const NodeId node = servingNodeOf("you", ensemble.index.shownState(), ensemble.run.clients.requests);
            QCOMPARE(bool(node), commandText != std::string_view("client ben at 2"));
            for (const NodeItem& item : test::sceneOf(ensemble).nodes)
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
        test::SimulatedRun ensemble;
        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        canvas.setRequestTracker(ensemble.run.clients.requests);
        test::showWindow(canvas, {1204, 456});
        const std::string node = std::to_string(at);
        const auto isShown = [&canvas] {
            canvas.grab();
            for (int y = 0; y < canvas.height(); y += 6)
                for (int x = 0; x < canvas.width(); x += 6)
                    if (canvas.toolTipFor(QPointF(x, y)).startsWith(u"client ada, "_s)) return true;
            return false;
        };

        ensemble.execute("client ada at " + node);
        ensemble.execute("client ada: create /a");
        ensemble.pass(300ms);
        QVERIFY(isShown());

        ensemble.execute("cut " + node + "<->all");
        for (const Time wait : {1ms, 500ms, 1800ms, 3000ms, 3000ms}) {
            ensemble.pass(wait);
            QVERIFY2(isShown(), qPrintable(QString::number(ensemble.simulator.now().ms())));
        }
    }

    /// A one-time watch is shown from the moment it is set until its notification is sent.
    void clientCardShowsWatchAndNotification() {
        test::SimulatedRun ensemble;
        const auto cardAfter = [&ensemble](const std::string& command, Time span) {
            ensemble.execute(command);
            ensemble.pass(span);
            const auto cards = test::sceneOf(ensemble).cards;
            const auto card = std::ranges::find(cards, "ada", &ClientCard::clientName);
            return card == cards.end() ? ClientCard() : *card;
        };

        ensemble.execute("client ada at 1");
        ensemble.execute("client ben at 2");
        QVERIFY(!cardAfter("client ben: create /config v1", 500ms).symbol.isWatching);
        const ClientCard watching = cardAfter("client ada: get -w /config", 20s);
        QVERIFY(watching.symbol.isWatching);
        QVERIFY(!watching.message);
        QCOMPARE(watching.responseText, u"watching /config"_s);
        QVERIFY2(watching.requestText.endsWith(u"→ \"v1\""_s), qPrintable(watching.requestText));

        const VirtualTime before = ensemble.index.now();
        const ClientCard notified = cardAfter("client ben: set /config v2", 200ms);
        QVERIFY(!notified.symbol.isWatching);
        QVERIFY(notified.message);
        QCOMPARE(notified.responseText, u"NodeDataChanged /config"_s);

        ensemble.index.seekToTime(before - Time(1ms));
        QCOMPARE(cardAfter("client ben: get /config", 0ms), watching);
    }

    void watcherNeverReturnsToItsEarlierRead() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at 1", "client ben at 2", "client ben: create /a v1", "client ada: get -w /a",
                              "client ben: set /a v2", "client ben: get -w /a"},
                             300ms);

        ensemble.execute("kill leader");
        QStringList textsOfBen;
        for (int i = 0; i < 500; ++i) {
            ensemble.pass(20ms);
            const auto cards = test::sceneOf(ensemble).cards;
            QCOMPARE(cards.size(), std::size_t{2});
            QCOMPARE(cards[0].responseText, u"NodeDataChanged /a"_s);
            QVERIFY(cards[1].showsWatch || cards[1].status != CardResponseStatus::Success);
            textsOfBen << cards[1].responseText;
        }
        QVERIFY(textsOfBen.contains(u"watch suspended"_s));
        QCOMPARE(textsOfBen.last(), u"watching /a"_s);
    }

    void clientCardsKeepTheirPlaces() {
        test::SimulatedRun ensemble;
        const QSizeF size(820, 356);
        const TopologyLayout layout = computeCardLayout(ensemble.index.membership(), {}, size);
        ClientCardLayer cards;
        TopologyScene painted;
        ClientCardPositions first;
        for (const char* text : {"client ada at 1", "client ben at 2", "client cleo at 3", "client ada: create /a",
                                 "client ben: get -w /a", "client cleo: get /a", "cut 1<->2", "heal all", "kill leader",
                                 "restart all", "client ada: set /a a-value-that-would-get-a-much-wider-card"}) {
            ensemble.execute(text);
            for (const Time span : {20ms, 200ms, 9000ms}) {
                ensemble.pass(span);
                TopologyScene scene = test::sceneOf(ensemble);
                cards.placeAll(scene, painted, layout, size);
                painted = scene;
                for (const auto& [node, box] : cards.positions())
                    QVERIFY2(first.try_emplace(node, box).first->second == box, text);
            }
        }
        QCOMPARE(first.size(), std::size_t{3});
    }

    void clientCardsLeaveCutMarkFree() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at 1", "client ben at 2", "client cleo at 3", "client ada: get /",
                              "client ben: get /", "client cleo: get /"});
        ensemble.pass(200ms);
        ensemble.execute("cut 1<->3");
        ensemble.pass(1ms);

        const TopologyLayout layout = computeCardLayout(ensemble.index.membership(), {}, {820, 215});
        TopologyScene scene = test::sceneOf(ensemble);
        ClientCardLayer cards;
        cards.placeAll(scene, {}, layout, layout.size);
        QVERIFY(!cards.positions().empty());
        const QRectF button(cutMarkPosition(scene, layout, {NodeId{1}, NodeId{3}}) - QPointF(49, 13), QSizeF(98, 26));
        for (const auto& [node, box] : cards.positions())
            QVERIFY(!box.intersects(button));
    }

    void lowRingShowsItsClientsAndCrown() {
        test::SimulatedRun ensemble({.voterCount = 5});
        const TopologyLayout layout = computeCardLayout(ensemble.index.membership(), {}, {820, 210});
        TopologyScene scene = test::sceneOf(ensemble);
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
        test::SimulatedRun ensemble;
        const auto cards = [&ensemble] {
            TopologyScene scene = test::sceneOf(ensemble);
            addNodeCardData(scene, ensemble.index, ensemble.viewState);
            QStringList out;
            for (const NodeItem& node : scene.nodes)
                out << u"%1 %2 %3=%4%5"_s.arg(node.data.fields[0].value, node.data.fields[1].value, node.data.path,
                                              node.data.value, node.data.isValueNew ? u"!"_s : QString());
            return out.join(u", "_s);
        };

        ensemble.execute("client ada at 3");
        ensemble.execute("client ada: create /a x");
        ensemble.pass(300ms);
        ensemble.execute("hold COMMIT 3->1");
        ensemble.execute("client ada: create /b y");
        ensemble.pass(300ms);
        QCOMPARE(cards(), u"1:3 1:2 /b=, 1:3 1:3 /b=\"y\"!, 1:3 1:3 /b=\"y\"!"_s);

        ensemble.viewState.selectZnode(u"/a"_s);
        ensemble.execute("kill 2");
        QCOMPARE(cards(), u"1:3 1:2 /a=\"x\"!, 1:3 1:3 =, 1:3 1:3 /a=\"x\""_s);
    }

    void storeCardsShowDivergingValues() {
        test::SimulatedRun ensemble({.protocol = Protocol::Eventual});
        const auto valuesAfter = [&ensemble](const std::vector<std::string>& commands) {
            ensemble.executeEach(commands, 3s);
            TopologyScene scene = test::sceneOf(ensemble);
            addNodeCardData(scene, ensemble.index, ensemble.viewState);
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
        test::SimulatedRun ensemble;
        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        canvas.resize(820, 356);
        const auto nodesAfter = [&](const char* text) {
            ensemble.execute(text);
            ensemble.pass(20s);
            canvas.grab();
            return canvas.scene().nodes;
        };

        const std::vector<NodeItem> nodes = nodesAfter("cut 1<->3");
        QCOMPARE(nodes[0].note, u"Reaches node 2, but needs a direct link to the leader."_s);
        QVERIFY(!nodes[0].noteBox.isNull());
        QVERIFY(nodes[1].note.isEmpty());
        QVERIFY(nodes[2].note.isEmpty());
        QVERIFY(nodesAfter("heal all")[0].note.isEmpty());
    }

    /// Votes that a LOOKING node sends over a cut link never arrive.
    void hidesVotesOnCutLinks() {
        test::SimulatedRun ensemble({.voterCount = 5});
        for (const char* cut : {"cut 1,2,3<->4,5", "heal 3<->4,5"}) {
            ensemble.execute(cut);
            int waiting = 0;
            for (int i = 0; i < 500; ++i) {
                ensemble.pass(20ms);
                const MessageVisibilityFilter visibleLinks = test::sceneOf(ensemble).visibleLinks;
                for (const auto& [sent, flight] : ensemble.index.inFlightMessages()) {
                    if (!ensemble.index.isLinkCut(flight.from, flight.message.to)) continue;
                    if (flight.message.kind != MessageKind::Notification) continue;
                    ++waiting;
                    QVERIFY(!visibleLinks.isMessageVisible(flight, ensemble.viewState));
                }
            }
            QVERIFY2(waiting > 0, cut);
        }
    }
};

QTEST_MAIN(TestScene)

}  // namespace tst_scene

#include "tst_scene.moc"
