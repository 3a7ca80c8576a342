// Tests the grid that shows which writes each node of an AP store holds.
#include <QTest>

#include "app/gui/views/txn_log/version_grid.h"
#include "tests/support/runs.h"

namespace tst_version_grid {

using namespace qs;
using namespace qs::views;

class TestVersionGrid : public QObject {
    Q_OBJECT
private slots:
    void laterWriteOverwritesEarlierWriteAfterHeal() {
        test::SimulatedRun ensemble({.protocol = Protocol::Eventual, .voterCount = 2});
        const VersionGrid grid(ensemble.index);
        ensemble.executeEach(
            {"cut 1<->2", "client amy at 1", "client ben at 2", "client amy: create /a x", "client ben: create /a y"},
            100ms);
        using Cells = std::map<NodeId, CellState>;
        QCOMPARE(grid.columns(5).size(), std::size_t{2});
        QVERIFY(grid.columns(5).front().cells == (Cells{{NodeId{1}, CellState::Committed}}));
        QVERIFY(grid.columns(5).back().cells == (Cells{{NodeId{2}, CellState::Committed}}));

        ensemble.execute("heal all");
        ensemble.pass(10s);
        QVERIFY(grid.columns(5).front().cells.at(NodeId{1}) == CellState::Truncated);
        QVERIFY(grid.columns(5).back().cells ==
                (Cells{{NodeId{1}, CellState::Committed}, {NodeId{2}, CellState::Committed}}));
    }
};

QTEST_MAIN(TestVersionGrid)

}  // namespace tst_version_grid

#include "tst_version_grid.moc"
