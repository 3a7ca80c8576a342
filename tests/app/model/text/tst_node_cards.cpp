// Tests that an uncommitted entry has no effect on what the card of a node shows.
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
};

QTEST_GUILESS_MAIN(TestNodeCards)

}  // namespace tst_node_cards

#include "tst_node_cards.moc"
