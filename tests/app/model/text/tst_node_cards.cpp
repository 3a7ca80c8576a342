// Tests that the card of a node shows no value that is uncommitted, and no zxid that the node has failed to log.
#include <QTest>

#include "app/model/text/protocol_presenter.h"
#include "tests/support/runs.h"

namespace tst_node_cards {

using namespace qs;
using namespace qs::model;

class TestNodeCards : public QObject {
    Q_OBJECT
private slots:
    void prospectiveLeaderShowsCommittedValue() {
        test::SimulatedRun ensemble;
        for (const char* each :
             {"client amy at 3", "client amy: create /x a", "hold ACK all->all", "client amy: set /x b", "kill 3"}) {
            ensemble.execute(each);
            ensemble.pass(800ms);
        }
        const NodeState& node = ensemble.index.node(NodeId{2});
        QVERIFY(node.tree.find("/x"));
        QVERIFY(*node.tree.find("/x")->data == "b");

        QCOMPARE(cardWithZnodeValue(node, "/x", ensemble.index).value, QStringLiteral("\"a\""));
    }

    void crashedNodeShowsLastZxidOnDisk() {
        test::SimulatedRun ensemble;
        for (const char* each : {"client amy at 3", "client amy: create /x a", "disk 3 full", "client amy: set /x b"}) {
            ensemble.execute(each);
            ensemble.pass(800ms);
        }
        const NodeState& node = ensemble.index.node(NodeId{3});
        QVERIFY(!node.isAlive);

        const ProtocolPresenter& presenter = presenterOf(ensemble.index);
        QCOMPARE(presenter.cardOf(node, {}, ensemble.index).position.value, QStringLiteral("1:2"));
        QCOMPARE(presenter.describeNode(node, ensemble.index), QStringList{QStringLiteral("On disk: 1:1, 1:2")});
    }
};

QTEST_GUILESS_MAIN(TestNodeCards)

}  // namespace tst_node_cards

#include "tst_node_cards.moc"
