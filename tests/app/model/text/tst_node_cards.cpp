// Tests that the card of a node shows no value that is uncommitted, and no zxid that the node has failed to log.
#include <QTest>

#include "app/model/text/protocol_presenter.h"
#include "tests/support/simulator_fixture.h"

namespace tst_node_cards {

using namespace qs;
using namespace qs::model;

class TestNodeCards : public QObject {
    Q_OBJECT
private slots:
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

    void crashedNodeShowsLastZxidOnDisk() {
        SimulatorFixture f;
        for (const char* each : {"client amy at 3", "client amy: create /x a", "disk 3 full", "client amy: set /x b"}) {
            f.executeCommand(each);
            f.pass(800);
        }
        const NodeState& node = f.index.node(NodeId{3});
        QVERIFY(!node.isAlive);

        const ProtocolPresenter& presenter = presenterOf(f.index);
        QCOMPARE(presenter.cardOf(node, {}, f.index).fields[0].value, QStringLiteral("1:2"));
        QCOMPARE(presenter.describeNode(node, f.index), QStringList{QStringLiteral("On disk: 1:1, 1:2")});
    }
};

QTEST_GUILESS_MAIN(TestNodeCards)

}  // namespace tst_node_cards

#include "tst_node_cards.moc"
