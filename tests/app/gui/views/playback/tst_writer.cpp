// Tests the writer on a real simulator. Each click writes the next value or reads it, optionally at a selected node. A
// client is pinned to its node, and withdraws a request that the node does not accept.
#include <QComboBox>
#include <QDialog>
#include <QMenu>
#include <QTest>

#include "app/gui/views/faults/active_fault_list.h"
#include "app/model/clients/placed_clients.h"
#include "tests/support/writer_fixture.h"

namespace tst_writer {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TstWriter : public QObject {
    Q_OBJECT

private slots:
    void generatesSuccessiveValues() {
        QCOMPARE(nextAlphabeticValue(""), std::string("a"));
        QCOMPARE(nextAlphabeticValue("a"), std::string("b"));
        QCOMPARE(nextAlphabeticValue("z"), std::string("aa"));
        QCOMPARE(nextAlphabeticValue("az"), std::string("ba"));
        QCOMPARE(nextAlphabeticValue("some text"), std::string("a"));
    }

    void eachClickWritesNextValue() {
        WriterFixture b;
        b.writer.writeNextValue();
        b.writer.writeNextValue();  // before the first one is committed
        b.pass(1000);
        QCOMPARE(b.hello(), std::string("b"));
        b.writer.writeNextValue();
        b.pass(1000);
        QCOMPARE(b.hello(), std::string("c"));
    }

    void twoQuickClicksAfterCustomDataWriteTwoValues() {
        WriterFixture b;
        b.executeCommand("client amy at 1");
        b.executeCommand("client amy: create /hello \"some text\"");
        b.pass(1000);
        b.writer.writeNextValue();
        b.writer.writeNextValue();
        b.pass(1000);
        QCOMPARE(b.hello(), std::string("b"));
    }

    /// The server crashes, and the client sends a write before it notices. No server ever receives the request.
    void writeToJustCrashedServerHasUnknownOutcome() {
        WriterFixture b;
        b.writer.writeNextValue();
        b.pass(1000);
        std::vector<bool> known;
        connect(&b.run.clients, &ClientInfo::responseReceived, &b.window,
                [&](const analysis::RequestOutcome& response) { known.push_back(response.isOutcomeKnown); });
        b.executeCommand("kill 1");  // the writer connects to node 1
        b.writer.writeNextValue();
        b.pass(3000);
        QCOMPARE(known, std::vector<bool>{false});
        b.writer.writeNextValue();
        b.pass(1000);
        QCOMPARE(known, (std::vector<bool>{false, true}));
        QCOMPARE(b.hello(), std::string("c"));
    }

    void watchAtNodeFiresAtTheNextWrite() {
        WriterFixture b;
        for (int fired = 1; fired <= 2; ++fired) {  // The znode exists only the second time.
            b.writer.watchAtNode(NodeId{2});
            b.pass(1000);
            b.writer.writeNextValue();
            b.pass(1000);
            QCOMPARE(std::ranges::count(b.run.index.captions().captions(), CaptionKind::WatchFired, &Caption::kind),
                     fired);
        }
    }

    /// A write at a node uses that node's client, which is started only once.
    void writeAtNodeUsesPinnedClient() {
        WriterFixture b;
        b.writer.writeNextValueToNode(NodeId{2});
        b.pass(1000);
        b.writer.writeNextValueToNode(NodeId{2});
        b.pass(1000);
        QCOMPARE(b.lines, (QStringList{u"client ben at 2 readonly send-timeout 1s"_s,
                                       u"client ben: create /hello \"a\""_s, u"client ben: set /hello \"b\""_s}));
        QCOMPARE(b.hello(), std::string("b"));
    }

    void writeUsesSelectedNodeWhileItRuns() {
        WriterFixture b;
        b.run.viewState.selectNode(NodeId{2});
        QVERIFY(b.writer.defaultWriteNode() == NodeId{2});
        b.writer.writeNextValue();
        b.pass(1000);
        QCOMPARE(b.lines.last(), u"client ben: create /hello \"a\""_s);

        b.executeCommand("kill 2");
        b.pass(1);
        b.writer.writeNextValue();
        b.pass(1000);
        QCOMPARE(b.hello(), std::string("b"));
    }

    /// The next write creates the znode, because the rejected write did not.
    void withdrawsRejectedWrite() {
        WriterFixture b(5);
        const NodeId node = b.simulator.selectNodes(command::parseNodeSelection("minority").value()).front();
        b.executeCommand("cut minority<->majority");
        b.pass(3000);
        b.writer.writeNextValueToNode(node);
        b.pass(3000);
        QVERIFY(b.lastAt(node).cancelReason == trace::AbandonReason::NoQuorum);
        b.executeCommand("heal all");
        b.pass(5000);
        QCOMPARE(b.hello(), std::string());
        b.writer.writeNextValue();
        b.pass(1000);
        QCOMPARE(b.hello(), std::string("b"));
    }

    void dialogDefaultsToNodeOfWriteButton() {
        WriterFixture b;
        const auto offered = [&b] {
            b.writer.showWriteDialog();
            auto* dialog = b.window.findChild<QDialog*>(u"write"_s);
            const QString out = dialog->findChild<QComboBox*>()->currentText();
            delete dialog;
            return out;
        };
        QCOMPARE(offered(), u"any node"_s);
        b.writer.writeNextValue();
        b.pass(1000);
        const NodeId node = servingNodeOf(GuiClient::ClientName, b.run.index.liveState(), b.run.clients.requests);
        QVERIFY(node);
        QCOMPARE(offered(), u"node %1"_s.arg(node.value));
    }

    void proposedWriteIsNotWithdrawn() {
        WriterFixture b(5);
        const NodeId leader = b.simulator.leader();
        b.writer.addPinnedClient(leader);
        b.pass(500);
        b.executeCommand("cut minority<->majority");
        b.writer.writeNextValueToNode(leader);
        b.pass(100);
        QVERIFY(b.lastAt(leader).respondedAt.isNever());
        b.pass(4000);
        QVERIFY(!b.lastAt(leader).isOutcomeKnown);
        QVERIFY(!b.lastAt(leader).cancelReason);
    }

    /// Uses only the client's context menu to write, inject faults and close the session, which deletes its ephemeral
    /// znodes.
    void clientMenuOffersRequestsAndFaults() {
        WriterFixture b;
        b.writer.addPinnedClient(NodeId{2});
        b.pass(500);
        b.executeCommand("client ben: create -e /lock");
        b.pass(500);
        const auto trigger = [&b](const QString& text) {
            QMenu menu;
            b.writer.fillClientMenu(menu, {"ben", {}});
            for (QAction* action : menu.actions())
                if (action->text() == text && action->isEnabled()) action->trigger();
            b.pass(500);
        };
        const auto holdsLock = [&b] { return b.run.index.node(b.run.index.leader()).tree.find("/lock") != nullptr; };
        trigger(u"Write"_s);
        QCOMPARE(b.hello(), std::string("a"));
        trigger(u"Read"_s);
        QCOMPARE(b.lastAt(NodeId{2}).getResult->data, std::optional<std::string>("a"));
        trigger(u"Break connection"_s);
        QVERIFY(holdsLock());
        trigger(u"Freeze"_s);
        QCOMPARE(activeFaults(b.run.index).size(), 1);
        trigger(u"Thaw"_s);
        QVERIFY(activeFaults(b.run.index).isEmpty());
        for (const auto& [fault, end] : {std::pair(u"Isolate from all servers"_s, u"Reconnect"_s),
                                         std::pair(u"Delay messages"_s, u"Remove delay"_s)}) {
            trigger(fault);
            QCOMPARE(activeFaults(b.run.index).size(), 1);
            trigger(end);
            QVERIFY(activeFaults(b.run.index).isEmpty());
        }
        trigger(u"Close session"_s);
        QVERIFY(!holdsLock());
    }

    void menuDisablesRequestsThatWouldBeRejected() {
        WriterFixture b;
        const auto offers = [&b](const std::string& client, const QString& text) {
            QMenu menu;
            b.writer.fillClientMenu(menu, {client, {}});
            const QList<QAction*> actions = menu.actions();
            const auto found = std::ranges::find(actions, text, &QAction::text);
            return found != actions.end() && (*found)->isEnabled();
        };
        b.writer.addPinnedClient(NodeId{2});
        b.executeCommand("recipe lock /locks clients=2");
        b.pass(2000);
        QVERIFY(offers("ben", u"Close session"_s));
        QVERIFY(!offers("ada", u"Close session"_s));
        QVERIFY(offers("ada", u"Freeze"_s));
        b.executeCommand("freeze client ben");
        b.pass(100);
        QVERIFY(!offers("ben", u"Close session"_s));
        QVERIFY(offers("ben", u"Thaw"_s));
    }

    /// A client that was frozen for longer than its session timeout discovers the expiry and still executes its next
    /// request.
    void expiredClientAcceptsRequestImmediately() {
        WriterFixture b;
        b.writer.addPinnedClient(NodeId{2});
        b.pass(500);
        b.executeCommand("freeze client ben");
        b.pass(20'000);
        b.executeCommand("thaw client ben");
        b.pass(60);
        b.executeCommand("client ben: close");
        b.pass(3000);
        QVERIFY(b.run.clients.requests.clients().at("ben").isClosing);
        const auto last = b.run.clients.requests.history().lastRequest("ben", b.run.index.shownState().seq());
        QVERIFY(last && !last->cancelReason && last->isOutcomeKnown && last->error == tree::ErrorCode::Ok);
    }

    /// After the session of the GUI's client is closed, the GUI writes through a new client.
    void replacesGuiClientAfterClose() {
        WriterFixture b;
        b.writer.writeNextValue();
        b.pass(1000);
        b.submit(closeRequest(GuiClient::ClientName));
        b.pass(1);
        b.writer.writeNextValue();  // before the session is closed
        b.pass(1000);
        QCOMPARE(b.hello(), std::string("b"));
        QCOMPARE(b.lines.last(), u"client you-2: set /hello \"b\""_s);
        QVERIFY(isGuiClient("you-2") && !isGuiClient("you-cleaner") && !isGuiClient("yours"));
    }

    /// A client that lost its session while its node was frozen opens a new one on another node, and appears only
    /// there.
    void clientWithNewSessionAppearsOnOneNode() {
        WriterFixture b;
        b.executeCommand("client ada at 1,2");
        b.executeCommand("client ada: create /a x");
        b.pass(500);
        b.executeCommand("kill 2");
        b.executeCommand("freeze 1");
        b.pass(20'000);
        b.executeCommand("client ada: set /a y");
        b.executeCommand("restart 2");
        b.pass(20'000);
        b.executeCommand("client ada: get /a");
        b.pass(1000);
        const auto clients = clientsAt(b.run.index.liveState(), b.run.clients.requests);
        QCOMPARE(clients.size(), std::size_t{1});
        QCOMPARE(clients.front().name, std::string("ada"));
        QVERIFY(clients.front().node == NodeId{2} && clients.front().lastRequest->getResult);
    }

    /// An isolated node keeps serving reads until it detects the partition.
    void readReportsStaleness() {
        WriterFixture b;
        const NodeId follower{b.simulator.leader() == NodeId{2} ? NodeId{3}
                                                                : NodeId{2}};  // the writer connects to node 1
        b.writer.writeNextValue();
        b.writer.addPinnedClient(follower);
        b.pass(500);
        b.executeCommand(("cut " + toString(follower) + "<->all").c_str());
        b.writer.writeNextValue();
        b.writer.writeNextValue();
        b.pass(200);
        b.writer.readFromNode(follower);
        b.pass(100);
        const auto read = b.lastAt(follower).getResult;
        QVERIFY(read);
        QCOMPARE(read->data, std::optional<std::string>("a"));
        QCOMPARE(read->unappliedWriteCount, 2);
    }

    /// Each additional client on a node gets a unique name, and requests use the newest client.
    void clientsStayPinnedToTheirNode() {
        WriterFixture b;
        QMenu menu;
        b.writer.fillNodeMenu(menu, NodeId{3});
        for (int i = 0; i < 2; ++i) {
            menu.actions().at(3)->trigger();
            b.pass(500);
        }
        b.executeCommand("kill 3");
        b.pass(500);
        std::vector<std::string> names;
        for (const PlacedClient& client : clientsAt(b.run.index.liveState(), b.run.clients.requests)) {
            QVERIFY(client.node == NodeId{3});
            names.push_back(client.name);
        }
        QCOMPARE(names, (std::vector<std::string>{"cleo", "cleo-2"}));
        b.writer.readFromNode(NodeId{3});
        QCOMPARE(b.lines.last(), u"client cleo-2: get /hello"_s);
        b.pass(2000);
        QVERIFY(b.lastAt(NodeId{3}).cancelReason == trace::AbandonReason::ServerUnresponsive);
    }
};

QTEST_MAIN(TstWriter)

}  // namespace tst_writer

#include "tst_writer.moc"
