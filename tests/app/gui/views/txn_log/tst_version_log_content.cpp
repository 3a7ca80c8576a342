// Tests the grid that shows which writes each node of an AP store holds.
#include <QTest>

#include "app/gui/views/txn_log/version_log_content.h"
#include "tests/support/runs.h"

namespace tst_version_log_content {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// Returns the states of the cells of each row.
QStringList rowsOf(VersionLogContent& content) {
    content.readNewRecords();

    QStringList out;
    for (const LogFrame::Row& row : content.frame(0, content.shownColumnCount(), true).rows) {
        QStringList cells;
        for (const LogFrame::Cell& cell : row.cells)
            cells << (cell.state == CellState::Absent ? u"-"_s : content.stateName(cell.state));
        out << cells.join(u' ');
    }
    return out;
}

}  // namespace

class TestVersionLogContent : public QObject {
    Q_OBJECT
private slots:
    void concurrentWriteIsLostAfterHeal() {
        test::SimulatedRun ensemble({.protocol = Protocol::Eventual, .voterCount = 2});
        VersionLogContent content(ensemble.index);
        ensemble.executeEach({"cut 1<->2", "client amy at 1", "client ben at 2", "client amy: create /a x"}, 100ms);
        const VirtualTime afterFirstWrite = ensemble.index.now();
        ensemble.executeEach({"client ben: create /a y"}, 100ms);
        QCOMPARE(rowsOf(content), (QStringList{u"Stored -"_s, u"- Stored"_s}));

        ensemble.execute("heal all");
        ensemble.pass(10s);
        QCOMPARE(rowsOf(content), (QStringList{u"Lost Stored"_s, u"- Stored"_s}));
        QVERIFY(content.details({0, 1}).toolTip.startsWith(u"Written at node 2"));

        ensemble.index.seekToTime(afterFirstWrite);
        QCOMPARE(rowsOf(content), (QStringList{u"Stored"_s, u"-"_s}));
    }

    void overwrittenWriteIsNotLost() {
        test::SimulatedRun ensemble({.protocol = Protocol::Eventual, .voterCount = 2});
        VersionLogContent content(ensemble.index);
        ensemble.executeEach({"client amy at 1", "client amy: create /a x", "client amy: set /a y"}, 500ms);
        QCOMPARE(rowsOf(content), (QStringList{u"Overwritten Stored"_s, u"Overwritten Stored"_s}));
    }

    void writeWithSlowClockComesFirst() {
        test::SimulatedRun ensemble({.protocol = Protocol::Eventual, .voterCount = 2});
        VersionLogContent content(ensemble.index);
        ensemble.executeEach({"cut 1<->2", "skew 1 5s", "client amy at 1", "client ben at 2", "client amy: create /a x",
                              "client ben: create /a y"},
                             100ms);

        QCOMPARE(rowsOf(content), (QStringList{u"- Stored"_s, u"Stored -"_s}));
        QCOMPARE(content.columnOf(content.keyOf(1)), std::optional<std::size_t>(1));
    }
};

QTEST_MAIN(TestVersionLogContent)

}  // namespace tst_version_log_content

#include "tst_version_log_content.moc"
