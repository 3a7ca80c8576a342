// Tests the grid that shows which writes each node of an AP store holds.
#include <QTest>

#include "app/gui/views/txn_log/version_grid.h"
#include "tests/support/simulator_fixture.h"

namespace tst_version_grid {

using namespace qs;
using namespace qs::views;

class TestVersionGrid : public QObject {
    Q_OBJECT
private slots:
    void laterWriteOverwritesEarlierWriteAfterHeal() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Eventual;
        config.voterCount = 2;
        SimulatorFixture bench(config);
        const VersionGrid grid(bench.index);
        for (const char* command : {"cut 1<->2", "client amy at 1", "client ben at 2", "client amy: create /a x",
                                    "client ben: create /a y"}) {
            bench.executeCommand(command);
            bench.pass(100);
        }
        using Cells = std::map<NodeId, CellState>;
        QCOMPARE(grid.columns(5).size(), std::size_t{2});
        QVERIFY(grid.columns(5).front().cells == (Cells{{NodeId{1}, CellState::Committed}}));
        QVERIFY(grid.columns(5).back().cells == (Cells{{NodeId{2}, CellState::Committed}}));
        bench.executeCommand("heal all");
        bench.pass(10'000);
        QVERIFY(grid.columns(5).front().cells.at(NodeId{1}) == CellState::Truncated);
        QVERIFY(grid.columns(5).back().cells ==
                (Cells{{NodeId{1}, CellState::Committed}, {NodeId{2}, CellState::Committed}}));
    }
};

QTEST_MAIN(TestVersionGrid)

}  // namespace tst_version_grid

#include "tst_version_grid.moc"
