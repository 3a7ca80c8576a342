// Tests that an uncommitted entry has no effect on what the views show.
#include <QTest>

#include "app/model/text/protocol_presenter.h"
#include "tests/support/simulator_fixture.h"

namespace tst_commit_tracker {

using namespace qs;
using namespace qs::app;

class TestCommitTracker : public QObject {
    Q_OBJECT
private slots:
    void deposedLeaderExpiresNoSession() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Raft;
        config.variant = ProtocolVariant::BasicRaft;
        SimulatorFixture f(config);
        const analysis::ClientIndex& clients = f.index.clientIndex();
        f.executeCommand("client amy at follower");
        f.pass(1000);
        f.executeCommand("cut leader<->all");
        f.pass(30'000);
        QCOMPARE(clients.commits().proposedExpiries().size(), std::size_t{1});
        QVERIFY(clients.expiredSessions().empty());

        f.executeCommand("client amy: close");
        f.pass(1000);
        QVERIFY(clients.commits().proposedExpiries().empty());
        QVERIFY(clients.expiredSessions().empty());
    }

    void nextLeaderCommitsInheritedExpiry() {
        SimulatorFixture f;
        f.executeCommand("client amy at 1");
        f.pass(1000);
        f.executeCommand("hold ACK all->3");
        f.executeCommand("expire client amy");
        f.pass(100);
        QVERIFY(f.index.clientIndex().expiredSessions().empty());

        f.executeCommand("kill 3");
        f.pass(2000);
        QCOMPARE(f.index.clientIndex().expiredSessions().size(), std::size_t{1});
    }

    void prospectiveLeaderShowsCommittedValue() {
        SimulatorFixture f;
        for (const char* each :
             {"client amy at 3", "client amy: create /x a", "hold ACK all->all", "client amy: set /x b", "kill 3"}) {
            f.executeCommand(each);
            f.pass(800);
        }
        const NodeState& node = f.index.node(NodeId{2});
        QVERIFY(node.tree.find("/x") && *node.tree.find("/x")->data == "b");

        NodeCardData card;
        addZnodeValue(card, node, "/x", f.index);
        QCOMPARE(card.value, QStringLiteral("\"a\""));
    }
};

QTEST_GUILESS_MAIN(TestCommitTracker)

}  // namespace tst_commit_tracker

#include "tst_commit_tracker.moc"
