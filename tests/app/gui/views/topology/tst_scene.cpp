// Tests the scene of the topology view. A link is written as its two node IDs, joined by "x" if it is cut in both
// directions, and by ">" or "<" if it is cut in one.
#include <QTest>

#include "app/gui/views/topology/scene_painter.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"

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
        SceneOptions focus;
        focus.hoveredItem = test::nodeId(hovered);
        QStringList links;
        for (const LinkItem& link : test::sceneOf(ensemble, focus).links) {
            if (!link.isActive && !link.isCut() && link.faults.empty()) continue;
            const QString sign = link.isCutForward && link.isCutBackward ? u"x"_s : link.isCutForward ? u">"_s : u"<"_s;
            links << u"%1%2%3"_s.arg(link.from.value).arg(link.isCut() ? sign : u"-"_s).arg(link.to.value);
        }
        links.sort();
        QTEST(links.join(u' '), "links");
    }

    void paxosOmitsVerdictsDuringQuestion() {
        test::SimulatedRun ensemble({.protocol = Protocol::Paxos});
        ensemble.execute("propose P1 tea");
        ensemble.pass(200ms);

        for (const bool isAsking : {false, true}) {
            ensemble.viewState.setAwaitingPrediction(isAsking);
            QCOMPARE(test::sceneOf(ensemble).headline.text.isEmpty(), isAsking);
        }
    }

    /// Node 1 joins while a proposal is outstanding, as in ZOOKEEPER-4394.
    void joiningFollowerShowsQueue() {
        for (const bool emptiesQueue : {false, true}) {
            simulator::SimulatorConfig config;
            config.variant.setOff(Rule::ZabKeepProposals, emptiesQueue);
            test::SimulatedRun ensemble(config);
            ensemble.execute("client ada at 3");
            ensemble.pass(200ms);
            ensemble.executeEach(
                {"kill 1", "hold ACK 2->3", "hold UPTODATE 3->1", "client ada: create /x", "restart 1"});
            ensemble.pass(400ms);

            const TopologyScene scene = test::sceneOf(ensemble);
            QCOMPARE(scene.nodes.at(0).data.remark.text(), emptiesQueue ? u"queue empty"_s : u"queue 1:2"_s);
            QCOMPARE(scene.nodes.at(1).data.remark.text(), QString());
        }
    }

    void showsIdleLinksOfUpToFiveNodes() {
        test::SimulatedRun five({.voterCount = 5});
        QCOMPARE(test::sceneOf(five).links.size(), 10UZ);

        test::SimulatedRun seven({.voterCount = 7});
        SceneOptions focus;
        QCOMPARE(test::sceneOf(seven, focus).links.size(), 6UZ);
        focus.hoveredItem = NodeId{1};
        QCOMPARE(test::sceneOf(seven, focus).links.size(), 11UZ);
    }

    /// A new leader is shown as the leader only once it is serving, which matches the time band.
    void leaderIsOnlyElectedUntilServing() {
        test::SimulatedRun ensemble;
        ensemble.execute("kill leader");
        QStringList roles;
        for (int i = 0; i < 2000; ++i) {
            ensemble.pass(1ms);
            for (const NodeItem& node : test::sceneOf(ensemble).nodes)
                if (ensemble.index.node(node.id).role == trace::Role::Leading && !roles.contains(node.roleText))
                    roles << node.roleText;
        }
        QCOMPARE(roles, (QStringList{u"Elected"_s, u"Leader"_s}));
    }

    /// Session creation is not a user's write. After a rejected write, it could be mistaken for that write.
    void sessionCreationIsNotShownAsWrite() {
        test::SimulatedRun ensemble;
        // Returns the kinds of the messages that are drawn within 300 ms.
        const auto watch = [&ensemble] {
            std::set<MessageKind> seen;
            for (int i = 0; i < 300; ++i) {
                ensemble.pass(1ms);
                const TopologyScene scene = test::sceneOf(ensemble);
                for (const auto& [sent, flight] : ensemble.index.inFlightMessages())
                    if (scene.visibleLinks.isMessageVisible(flight, ensemble.viewState))
                        seen.insert(flight.message.kind);
            }
            return seen;
        };

        ensemble.execute("client ada at 1");
        const auto opening = watch();
        QCOMPARE(ensemble.index.clients().size(), 1UZ);
        QVERIFY(ensemble.index.clients().begin()->second.session);
        QCOMPARE(opening.size(), 0UZ);

        ensemble.execute("client ada: create /a");
        const auto writing = watch();
        QCOMPARE(writing, (std::set<MessageKind>{MessageKind::Ack, MessageKind::Proposal, MessageKind::Commit,
                                                 MessageKind::Request}));
    }

    /// A wiped disk can lose an acknowledged write. The chip must then stop showing the write as committed.
    void lostWriteIsNotShownAsCommitted() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at leader", "hold PROPOSAL 3->2", "client ada: create /paid"});
        ensemble.pass(500ms);
        QVERIFY(test::chipOf("ada", ensemble).state == ClientChip::State::Succeeded);

        ensemble.executeEach({"kill all", "disk 1 wipe", "restart 1,2"});
        ensemble.pass(2s);
        QCOMPARE(test::chipOf("ada", ensemble).event.value(0), u"acknowledged, then lost"_s);
    }

    /// Every fault label of a link stays readable, whether the link is horizontal or steep.
    void faultLabelsDoNotOverlap() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"hold PROPOSAL 3->1,2", "hold ACK 1,2->3", "hold COMMIT 3->1,2", "cut 1<->2",
                              "hold ACK 1->2", "delay 1->2 20ms"});
        const TopologyScene scene = test::sceneOf(ensemble);
        const std::vector<FaultLabel> labels = placeFaultLabels(scene, test::layoutOf(scene, {968, 398}));
        QCOMPARE(labels.size(), 8UZ);

        for (std::size_t i = 0; i < labels.size(); ++i)
            for (std::size_t j = 0; j < i; ++j)
                QVERIFY(!labels[i].box.intersects(labels[j].box));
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
            QCOMPARE(link.faults.size(), 1UZ);  // one subtle marker without a label
            QVERIFY(link.faults.front().text.isEmpty());
        }
        ensemble.execute("delay 1->3 5ms");
        QVERIFY(std::ranges::any_of(links(), &LinkItem::hasNonCutFault));
    }

    /// A one-time watch is shown from the moment it is set until its notification arrives.
    void chipShowsWatchAndNotification() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at 1", "client ben at 2", "client ben: create /config v1"}, 500ms);
        QVERIFY(test::chipOf("ada", ensemble).state == ClientChip::State::Idle);

        ensemble.execute("client ada: get -w /config");
        ensemble.pass(20s);
        const ClientChip watching = test::chipOf("ada", ensemble);
        QVERIFY(watching.state == ClientChip::State::Watching);
        QCOMPARE(watching.event, QStringList());

        const VirtualTime before = ensemble.index.now();
        ensemble.execute("client ben: set /config v2");
        ensemble.pass(200ms);
        QCOMPARE(test::chipOf("ada", ensemble).event.value(0), u"/config changed"_s);

        ensemble.index.seekToTime(before - Time(1ms));
        QCOMPARE(test::chipOf("ada", ensemble), watching);
    }

    void chipsForgetEventsAtElection() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at 1", "client ben at 2", "client ben: create /a v1", "client ada: get -w /a",
                              "client ben: set /a v2", "client ben: get -w /a"},
                             300ms);

        ensemble.execute("kill leader");
        QVERIFY(ensemble.passUntil([&] { return ensemble.index.node(NodeId{2}).role == trace::Role::Looking; }));
        ensemble.pass(20ms);
        for (int i = 0; i < 200; ++i) {
            ensemble.pass(20ms);
            QCOMPARE(test::chipOf("ada", ensemble).event, QStringList());
            QCOMPARE(test::chipOf("ben", ensemble).event, QStringList());
        }
        QVERIFY(test::chipOf("ben", ensemble).state == ClientChip::State::Watching);
    }

    void nodeCardsShowTheDisplayedZnode() {
        test::SimulatedRun ensemble;
        const auto cards = [&ensemble] {
            const TopologyScene scene = test::sceneOf(ensemble);
            QStringList out;
            for (const NodeItem& node : scene.nodes)
                out << u"%1 %2 %3%4%5"_s.arg(node.data.position.value, node.data.commitPoint.value, node.data.subject,
                                             node.data.value, node.data.isValueNew ? u"!"_s : QString());
            return out.join(u", "_s);
        };

        ensemble.execute("client ada at 3");
        ensemble.execute("client ada: create /a x");
        ensemble.pass(300ms);
        ensemble.execute("hold COMMIT 3->1");
        ensemble.execute("client ada: create /b y");
        ensemble.pass(300ms);
        QCOMPARE(cards(), u"1:3 1:2 /b =, 1:3 1:3 /b =\"y\"!, 1:3 1:3 /b =\"y\"!"_s);

        ensemble.viewState.selectZnode(u"/a"_s);
        ensemble.execute("kill 2");
        QCOMPARE(cards(), u"1:3 1:2 /a =\"x\"!, 1:3 1:3 /a =\"x\", 1:3 1:3 /a =\"x\""_s);
    }

    void cardsOfRaftFollowWriteBeforeItCommits() {
        test::SimulatedRun ensemble({.protocol = Protocol::Raft});
        ensemble.executeEach({"client ada at 1", "client ada: create /a x", "client ada: create /b y"}, 1s);
        ensemble.executeEach({"cut all<->all", "client ada: set /a z"}, 10ms);
        QCOMPARE(test::sceneOf(ensemble).nodes.at(0).data.subject, u"/a ="_s);
    }

    void cardTellsWhyRestartedNodeHasNoValue() {
        for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft}) {
            test::SimulatedRun ensemble({.protocol = protocol});
            const auto placeholderAfter = [&ensemble](const std::vector<std::string>& commands) {
                ensemble.executeEach(commands, 1s);
                return test::sceneOf(ensemble).nodes.at(0).data.placeholder;
            };

            ensemble.executeEach({"client ada at 2", "client ada: create /k a"}, 1s);
            QCOMPARE(placeholderAfter({"kill 1", "cut 1<->all", "restart 1"}), u"log not applied yet"_s);
            QCOMPARE(placeholderAfter({"kill 1", "disk 1 wipe"}), u"disk wiped"_s);
            QCOMPARE(test::sceneOf(ensemble).nodes.at(0).data.value, QString());
        }
    }

    void delayInBothDirectionsHasOneLabel() {
        test::SimulatedRun ensemble;
        const auto labelsAfter = [&ensemble](const char* command) {
            ensemble.executeEach({command}, 10ms);
            return toStringList(test::sceneOf(ensemble).links.at(0).faults, &LinkFault::text);
        };

        QCOMPARE(labelsAfter("delay 1<->2 50ms"), QStringList{u"1↔2 +50 ms"_s});
        QCOMPARE(labelsAfter("delay 2->1 70ms"), (QStringList{u"1→2 +50 ms"_s, u"2→1 +70 ms"_s}));
    }

    void storeCardsShowDivergingValues() {
        test::SimulatedRun ensemble({.protocol = Protocol::Eventual});
        const auto valuesAfter = [&ensemble](const std::vector<std::string>& commands) {
            ensemble.executeEach(commands, 3s);
            const TopologyScene scene = test::sceneOf(ensemble);
            QString out;
            for (const NodeItem& node : scene.nodes)
                out += node.data.value;
            return out.remove(u'"');
        };

        QCOMPARE(valuesAfter({"client ada at 1", "client ben at 3", "client ada: create /k a"}), u"aaa"_s);
        QCOMPARE(valuesAfter({"cut 1,2<->3", "client ada: set /k b", "client ben: set /k c"}), u"bbc"_s);
        QCOMPARE(valuesAfter({"heal all", "client ada: get /k"}), u"ccc"_s);
    }

    void footnoteExplainsWhyNodeStaysLooking() {
        test::SimulatedRun ensemble;
        ensemble.executeEach({"cut 1<->3"}, 20s);
        QCOMPARE(test::sceneOf(ensemble).footnote, u"Node 1 reaches node 2, but needs a direct link to the leader."_s);

        ensemble.executeEach({"heal all"}, 20s);
        QCOMPARE(test::sceneOf(ensemble).footnote, QString());
    }

    void fourSidesShareOneRing() {
        test::SimulatedRun ensemble({.voterCount = 7});
        ensemble.executeEach({"cut 1<->all", "cut 2<->all", "cut 3<->all"}, 20s);

        const TopologyScene scene = test::sceneOf(ensemble);
        QCOMPARE(scene.groups().size(), 1UZ);
        QVERIFY(scene.footnote.startsWith(u"The network has 4 sides"_s));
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

    void hidesMessagesToCrashedProcess_data() {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("repair");
        QTest::newRow("held") << u"hold PROPOSAL 3->1"_s << u"release all"_s;
        QTest::newRow("blocked") << u"cut 3->1"_s << u"heal all"_s;
    }
    void hidesMessagesToCrashedProcess() {
        QFETCH(QString, fault);
        QFETCH(QString, repair);
        test::SimulatedRun ensemble;
        ensemble.executeEach({"client ada at 3", fault.toStdString(), "client ada: create /a"}, 200ms);

        const auto& flights = ensemble.index.inFlightMessages();
        const auto proposal = std::ranges::find(flights, MessageKind::Proposal,
                                                [](const auto& each) { return each.second.message.kind; });
        QVERIFY(proposal != flights.end());
        const std::uint64_t sent = proposal->first;
        const std::uint64_t beforeCrash = ensemble.index.records().lastSeq();
        const auto isDrawn = [&] {
            const InFlightMessage& flight = ensemble.index.inFlightMessages().at(sent);
            return test::sceneOf(ensemble).visibleLinks.isMessageVisible(flight, ensemble.viewState);
        };
        QVERIFY(isDrawn());

        for (const QString& command : {u"kill 1"_s, u"restart 1"_s, repair}) {
            ensemble.executeEach({command.toStdString()}, 1ms);
            QVERIFY2(!isDrawn(), qPrintable(command));
        }

        ensemble.index.seekToRecord(beforeCrash);
        QVERIFY(isDrawn());
    }

    void showsDatagramThatRestartedNodeWillReceive() {
        test::SimulatedRun ensemble({.protocol = Protocol::Paxos});
        ensemble.executeEach({"hold PREPARE P1->A1", "propose P1 x", "kill A1", "restart A1"}, 20ms);

        const MessageVisibilityFilter visibleLinks = test::sceneOf(ensemble).visibleLinks;
        QVERIFY(std::ranges::any_of(ensemble.index.inFlightMessages(), [&](const auto& each) {
            return each.second.isBlocked && visibleLinks.isMessageVisible(each.second, ensemble.viewState);
        }));
    }
};

QTEST_MAIN(TestScene)

}  // namespace tst_scene

#include "tst_scene.moc"
