// Tests the writer on a real simulator. Each click writes the next value or reads it, optionally at a selected node. A
// client is pinned to its node, and withdraws a request that the node does not accept.
#include <QComboBox>
#include <QDialog>
#include <QMenu>
#include <QTest>

#include "app/gui/views/faults/active_fault_list.h"
#include "app/model/clients/placed_clients.h"
#include "tests/support/run_with_writer.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_writer {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// Returns the last request of the single client pinned to the node.
analysis::RequestOutcome lastRequestAt(const test::ViewedRun& viewed, NodeId node) {
    for (const PlacedClient& client : clientsAt(viewed.index.liveState(), viewed.run.clients.requests))
        if (client.node == node && client.lastRequest) return *client.lastRequest;
    return {};
}

/// Returns the leader's value of /hello, or an empty string if the znode does not exist.
std::string helloOf(const test::ViewedRun& viewed) {
    const tree::Znode* znode = viewed.index.node(viewed.index.leader()).tree.find("/hello");
    return znode ? std::string(*znode->data) : std::string();
}

/// Returns the value of /hello on each node, or "-" for a node that lacks it.
QString helloOnEachNode(const test::SimulatedEnsemble& ensemble) {
    QStringList values;
    for (const NodeId node : ensemble.simulator.membership().allMembers().nodes()) {
        const tree::Znode* znode = ensemble.simulator.treeOf(node)->find("/hello");
        values << (znode ? QString::fromStdString(std::string(*znode->data)) : u"-"_s);
    }
    return values.join(u' ');
}

}  // namespace

class TestWriter : public QObject {
    Q_OBJECT

private slots:
    void generatesSuccessiveValues() {
        QCOMPARE(nextAlphabeticValue(""), "a");
        QCOMPARE(nextAlphabeticValue("a"), "b");
        QCOMPARE(nextAlphabeticValue("z"), "aa");
        QCOMPARE(nextAlphabeticValue("az"), "ba");
        QCOMPARE(nextAlphabeticValue("some text"), "a");
    }

    void eachClickWritesNextValue() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValue();
        ensemble.writer.writeNextValue();  // before the first one is committed
        ensemble.pass(1s);
        QCOMPARE(helloOf(ensemble), "b");
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QCOMPARE(helloOf(ensemble), "c");
    }

    void everyNodeOfStoreTakesNextValue() {
        test::RunWithWriter store({.protocol = Protocol::Eventual});
        for (const NodeId node : {NodeId(), NodeId{3}, NodeId(), NodeId{2}}) {
            store.writer.writeNextValueToNode(node);
            store.pass(1s);
        }
        QCOMPARE(helloOnEachNode(store), u"d d d"_s);
        QCOMPARE(store.submitted.filter(u": create "_s).size(), 1);
        QCOMPARE(store.submitted.filter(u": set "_s).size(), 3);
    }

    void bothSidesOfStoreWriteAndOneWriteIsLost_data() {
        QTest::addColumn<bool>("exists");
        QTest::newRow("new znode") << false;
        QTest::newRow("existing znode") << true;
    }
    void bothSidesOfStoreWriteAndOneWriteIsLost() {
        QFETCH(bool, exists);
        test::RunWithWriter store({.protocol = Protocol::Eventual});
        if (exists) store.executeEach({"client ada at 2", "client ada: create /hello 1"}, 1s);

        store.execute("cut 3<->all");
        for (const NodeId node : {NodeId(), NodeId{3}}) {
            store.writer.writeNextValueToNode(node);
            store.pass(1s);
        }
        QCOMPARE(helloOnEachNode(store), u"a a b"_s);

        store.execute("heal all");
        store.pass(5s);
        QCOMPARE(helloOnEachNode(store), u"b b b"_s);
        QVERIFY(std::ranges::any_of(store.index.captions().captions(), &Caption::is<caption::WriteLost>));
    }

    /// Both clients find no znode, but only one can create it.
    void overtakenCreateBecomesSet() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValueToNode(ensemble.leader());
        ensemble.writer.writeNextValueToNode(ensemble.node("follower"));
        ensemble.pass(1s);
        ensemble.pass(1s);
        QCOMPARE(helloOnEachNode(ensemble), u"b b b"_s);
    }

    void otherRefusalDoesNotCancelSecondAttempt() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValueToNode(ensemble.leader());
        ensemble.writer.writeNextValueToNode(ensemble.node("follower"));
        ensemble.live.reportCommandResult(command::HealAll{}, false, u"refused"_s);
        ensemble.pass(1s);
        ensemble.pass(1s);
        QCOMPARE(helloOnEachNode(ensemble), u"b b b"_s);
    }

    void overtakenCreateDoesNotOverwriteLaterWriteOfItsClient() {
        test::RunWithWriter ensemble;
        const NodeId follower = ensemble.node("follower");
        for (const NodeId node : {ensemble.leader(), follower, follower})
            ensemble.writer.writeNextValueToNode(node);
        ensemble.pass(1s);
        ensemble.pass(1s);
        QCOMPARE(helloOnEachNode(ensemble), u"c c c"_s);
    }

    /// The writer has not sent the first write, as in a branch that starts while it is in flight.
    void followsWriteThatIsOnlyInTheTrace() {
        test::RunWithWriter ensemble;
        ensemble.executeEach({"client you at 1", "client you: create /hello a"});
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        ensemble.pass(1s);
        QCOMPARE(helloOnEachNode(ensemble), u"b b b"_s);
    }

    void createsDeletedZnodeAgain() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        ensemble.execute("client you: delete /hello");
        ensemble.pass(1s);
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QCOMPARE(helloOnEachNode(ensemble), u"b b b"_s);
    }

    void writeAtNodeAvoidsClientThatDoesNotRun() {
        for (const char* fault : {"freeze client ben", "kill client ben"}) {
            test::RunWithWriter ensemble;
            ensemble.writer.addPinnedClient(NodeId{2});
            ensemble.pass(500ms);
            ensemble.execute(fault);
            ensemble.writer.writeNextValueToNode(NodeId{2});
            ensemble.pass(1s);
            QCOMPARE(helloOf(ensemble), "a");
        }
    }

    void twoQuickClicksAfterCustomDataWriteTwoValues() {
        test::RunWithWriter ensemble;
        ensemble.execute("client amy at 1");
        ensemble.execute("client amy: create /hello \"some text\"");
        ensemble.pass(1s);
        ensemble.writer.writeNextValue();
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QCOMPARE(helloOf(ensemble), "b");
    }

    /// The server crashes, and the client sends a write before it notices. No server ever receives the request.
    void writeToJustCrashedServerHasUnknownOutcome() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        std::vector<bool> known;
        connect(&ensemble.run.clients, &ClientInfo::responseReceived, &ensemble.window,
                [&](const analysis::RequestOutcome& response) { known.push_back(response.isOutcomeKnown); });
        ensemble.execute("kill 1");  // the writer connects to node 1
        ensemble.writer.writeNextValue();
        ensemble.pass(3s);
        QCOMPARE(known, std::vector<bool>{false});

        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QCOMPARE(known, (std::vector<bool>{false, true}));
        QCOMPARE(helloOf(ensemble), "c");
    }

    void watchAtNodeFiresAtTheNextWrite() {
        test::RunWithWriter ensemble;
        for (int fired = 1; fired <= 2; ++fired) {  // The znode exists only the second time.
            ensemble.writer.watchAtNode(NodeId{2});
            ensemble.pass(1s);
            ensemble.writer.writeNextValue();
            ensemble.pass(1s);
            QCOMPARE(std::ranges::count_if(ensemble.index.captions().captions(), &Caption::is<caption::WatchFired>),
                     fired);
        }
    }

    /// A write at a node uses that node's client, which is started only once.
    void writeAtNodeUsesPinnedClient() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValueToNode(NodeId{2});
        ensemble.pass(1s);
        ensemble.writer.writeNextValueToNode(NodeId{2});
        ensemble.pass(1s);
        QCOMPARE(ensemble.submitted,
                 (QStringList{u"client ben at 2 readonly send-timeout 1s"_s, u"client ben: create /hello \"a\""_s,
                              u"client ben: set /hello \"b\""_s}));
        QCOMPARE(helloOf(ensemble), "b");
    }

    void writeUsesSelectedNodeWhileItRuns() {
        test::RunWithWriter ensemble;
        ensemble.viewState.selectNode(NodeId{2});
        QVERIFY(ensemble.writer.defaultWriteNode() == NodeId{2});
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QCOMPARE(ensemble.submitted.last(), u"client ben: create /hello \"a\""_s);

        ensemble.execute("kill 2");
        ensemble.pass(1ms);
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QCOMPARE(helloOf(ensemble), "b");
    }

    /// The next write creates the znode, because the rejected write did not.
    void withdrawsRejectedWrite() {
        test::RunWithWriter ensemble({.voterCount = 5});
        const NodeId node = ensemble.node("minority");
        ensemble.execute("cut minority<->majority");
        ensemble.pass(3s);
        ensemble.writer.writeNextValueToNode(node);
        ensemble.pass(3s);
        QVERIFY(lastRequestAt(ensemble, node).cancelReason == trace::AbandonReason::NoQuorum);

        ensemble.execute("heal all");
        ensemble.pass(5s);
        QCOMPARE(helloOf(ensemble), "");

        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        QCOMPARE(helloOf(ensemble), "b");
    }

    void dialogDefaultsToNodeOfWriteButton() {
        test::RunWithWriter ensemble;
        const auto offered = [&ensemble] {
            ensemble.writer.showWriteDialog();
            const std::unique_ptr<QDialog> dialog(&test::child<QDialog>(ensemble.window, "write"));
            return test::child<QComboBox>(*dialog).currentText();
        };

        QCOMPARE(offered(), u"any node"_s);
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        const NodeId node =
            servingNodeOf(GuiClient::ClientName, ensemble.index.liveState(), ensemble.run.clients.requests);
        QVERIFY(node);
        QCOMPARE(offered(), u"node %1"_s.arg(node.value));
    }

    void proposedWriteIsNotWithdrawn() {
        test::RunWithWriter ensemble({.voterCount = 5});
        const NodeId leader = ensemble.leader();
        ensemble.writer.addPinnedClient(leader);
        ensemble.pass(500ms);
        ensemble.execute("cut minority<->majority");
        ensemble.writer.writeNextValueToNode(leader);
        ensemble.pass(100ms);
        QVERIFY(lastRequestAt(ensemble, leader).respondedAt.isNever());

        ensemble.pass(4s);
        QVERIFY(!lastRequestAt(ensemble, leader).isOutcomeKnown);
        QVERIFY(!lastRequestAt(ensemble, leader).cancelReason);
    }

    /// Uses only the client's context menu to write, inject faults and close the session, which deletes its ephemeral
    /// znodes.
    void clientMenuOffersRequestsAndFaults() {
        test::RunWithWriter ensemble;
        ensemble.writer.addPinnedClient(NodeId{2});
        ensemble.pass(500ms);
        ensemble.execute("client ben: create -e /lock");
        ensemble.pass(500ms);
        const auto trigger = [&ensemble](const QString& text) {
            QMenu menu;
            ensemble.writer.fillClientMenu(menu, {"ben", {}});
            for (QAction* action : menu.actions())
                if (action->text() == text && action->isEnabled()) action->trigger();
            ensemble.pass(500ms);
        };

        const auto holdsLock = [&ensemble] {
            return ensemble.index.node(ensemble.index.leader()).tree.find("/lock") != nullptr;
        };
        trigger(u"Write"_s);
        QCOMPARE(helloOf(ensemble), "a");

        trigger(u"Read"_s);
        QCOMPARE(lastRequestAt(ensemble, NodeId{2}).getResult->data, std::optional<std::string>("a"));

        trigger(u"Break connection"_s);
        QVERIFY(holdsLock());

        trigger(u"Freeze"_s);
        QCOMPARE(activeFaults(ensemble.index).size(), 1);

        trigger(u"Thaw"_s);
        QVERIFY(activeFaults(ensemble.index).isEmpty());

        for (const auto& [fault, end] : {std::pair(u"Isolate from all servers"_s, u"Reconnect"_s),
                                         std::pair(u"Delay messages"_s, u"Remove delay"_s)}) {
            trigger(fault);
            QCOMPARE(activeFaults(ensemble.index).size(), 1);
            trigger(end);
            QVERIFY(activeFaults(ensemble.index).isEmpty());
        }
        trigger(u"Close session"_s);
        QVERIFY(!holdsLock());
    }

    void menuDisablesRequestsThatWouldBeRejected() {
        test::RunWithWriter ensemble;
        const auto offers = [&ensemble](const std::string& client, const QString& text) {
            QMenu menu;
            ensemble.writer.fillClientMenu(menu, {client, {}});
            const QList<QAction*> actions = menu.actions();
            const auto found = std::ranges::find(actions, text, &QAction::text);
            return found != actions.end() && (*found)->isEnabled();
        };

        ensemble.writer.addPinnedClient(NodeId{2});
        ensemble.execute("recipe lock /locks clients=2");
        ensemble.pass(2s);
        QVERIFY(offers("ben", u"Close session"_s));
        QVERIFY(!offers("ada", u"Close session"_s));
        QVERIFY(offers("ada", u"Freeze"_s));

        ensemble.execute("freeze client ben");
        ensemble.pass(100ms);
        QVERIFY(!offers("ben", u"Close session"_s));
        QVERIFY(offers("ben", u"Thaw"_s));
    }

    /// A client that was frozen for longer than its session timeout discovers the expiry and still executes its next
    /// request.
    void expiredClientAcceptsRequestImmediately() {
        test::RunWithWriter ensemble;
        ensemble.writer.addPinnedClient(NodeId{2});
        ensemble.pass(500ms);
        ensemble.execute("freeze client ben");
        ensemble.pass(20s);
        ensemble.execute("thaw client ben");
        ensemble.pass(60ms);
        ensemble.execute("client ben: close");
        ensemble.pass(3s);
        QVERIFY(ensemble.run.clients.requests.clients().at("ben").isClosing);

        const auto last = ensemble.run.clients.requests.history().lastRequest("ben", ensemble.index.shownState().seq());
        QVERIFY(last);
        QVERIFY(!last->cancelReason);
        QVERIFY(last->isOutcomeKnown);
        QVERIFY(last->error == tree::ErrorCode::Ok);
    }

    /// After the session of the GUI's client is closed, the GUI writes through a new client.
    void replacesGuiClientAfterClose() {
        test::RunWithWriter ensemble;
        ensemble.writer.writeNextValue();
        ensemble.pass(1s);
        ensemble.execute(closeRequest(GuiClient::ClientName));
        ensemble.pass(1ms);
        ensemble.writer.writeNextValue();  // before the session is closed
        ensemble.pass(1s);
        QCOMPARE(helloOf(ensemble), "b");
        QCOMPARE(ensemble.submitted.last(), u"client you-2: set /hello \"b\""_s);
        QVERIFY(isGuiClient("you-2"));
        QVERIFY(!isGuiClient("you-cleaner"));
        QVERIFY(!isGuiClient("yours"));
    }

    /// A client that lost its session while its node was frozen opens a new one on another node, and appears only
    /// there.
    void clientWithNewSessionAppearsOnOneNode() {
        test::RunWithWriter ensemble;
        ensemble.execute("client ada at 1,2");
        ensemble.execute("client ada: create /a x");
        ensemble.pass(500ms);
        ensemble.execute("kill 2");
        ensemble.execute("freeze 1");
        ensemble.pass(20s);
        ensemble.execute("client ada: set /a y");
        ensemble.execute("restart 2");
        ensemble.pass(20s);
        ensemble.execute("client ada: get /a");
        ensemble.pass(1s);
        const auto clients = clientsAt(ensemble.index.liveState(), ensemble.run.clients.requests);
        QCOMPARE(clients.size(), 1UZ);
        QCOMPARE(clients.front().name, std::string("ada"));
        QVERIFY(clients.front().node == NodeId{2});
        QVERIFY(clients.front().lastRequest->getResult);
    }

    /// An isolated node keeps serving reads until it detects the partition.
    void readReportsStaleness() {
        test::RunWithWriter ensemble;
        // the writer connects to node 1
        const NodeId follower = ensemble.leader() == NodeId{2} ? NodeId{3} : NodeId{2};
        ensemble.writer.writeNextValue();
        ensemble.writer.addPinnedClient(follower);
        ensemble.pass(500ms);
        ensemble.execute("cut " + toString(follower) + "<->all");
        ensemble.writer.writeNextValue();
        ensemble.writer.writeNextValue();
        ensemble.pass(200ms);
        ensemble.writer.readFromNode(follower);
        ensemble.pass(100ms);
        const auto read = lastRequestAt(ensemble, follower).getResult;
        QVERIFY(read);
        QCOMPARE(read->data, std::optional<std::string>("a"));
        QCOMPARE(read->unappliedWriteCount, 2);
    }

    /// Each additional client on a node gets a unique name, and requests use the newest client.
    void clientsStayPinnedToTheirNode() {
        test::RunWithWriter ensemble;
        QMenu menu;
        ensemble.writer.fillNodeMenu(menu, NodeId{3});
        for (int i = 0; i < 2; ++i) {
            menu.actions().at(3)->trigger();
            ensemble.pass(500ms);
        }
        ensemble.execute("kill 3");
        ensemble.pass(500ms);
        std::vector<std::string> names;
        for (const PlacedClient& client : clientsAt(ensemble.index.liveState(), ensemble.run.clients.requests)) {
            QVERIFY(client.node == NodeId{3});
            names.push_back(client.name);
        }
        QCOMPARE(names, (std::vector<std::string>{"cleo", "cleo-2"}));

        ensemble.writer.readFromNode(NodeId{3});
        QCOMPARE(ensemble.submitted.last(), u"client cleo-2: get /hello"_s);

        ensemble.pass(2s);
        QVERIFY(lastRequestAt(ensemble, NodeId{3}).cancelReason == trace::AbandonReason::ServerUnresponsive);
    }
};

QTEST_MAIN(TestWriter)

}  // namespace tst_writer

#include "tst_writer.moc"
