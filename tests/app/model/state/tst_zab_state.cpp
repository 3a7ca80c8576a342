// Compares the tree that the model shows for a ZAB node with the tree that the simulated node has.
#include <QTest>

#include "tests/support/runs.h"

namespace tst_zab_state {

using namespace qs;

class TestZabState : public QObject {
    Q_OBJECT
private slots:
    void followerWithoutTruncationKeepsExtraWrite() {
        test::SimulatedRun ensemble(test::configWithout(Rule::ZabTruncate));
        const auto verifyTrees = [&ensemble](NodeId withExtraWrite) {
            for (const auto& [id, node] : ensemble.index.nodes()) {
                QCOMPARE(node.tree.find("/extra") != nullptr, id == withExtraWrite);
                QCOMPARE(node.tree.digest(), ensemble.simulator.treeOf(id)->digest());
            }
        };

        ensemble.executeEach({"client ada at 3", "hold PROPOSAL 3->all", "client ada: create /extra"}, 100ms);
        ensemble.executeEach({"kill all", "release all", "restart 1,2", "restart 3", "client bob at 1"}, 2s);
        ensemble.executeEach({"client bob: create /later"}, 100ms);
        verifyTrees(NodeId{3});

        ensemble.executeEach({"kill 3", "restart 3"}, 2s);
        verifyTrees(NodeId{3});

        // The follower notices that its digests differ from the leader's, and asks for a snapshot.
        ensemble.executeEach(std::vector<std::string>(20, "client bob: set /later b"), 100ms);
        verifyTrees({});
    }
};

QTEST_MAIN(TestZabState)

}  // namespace tst_zab_state

#include "tst_zab_state.moc"
