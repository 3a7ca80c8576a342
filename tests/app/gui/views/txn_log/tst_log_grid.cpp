#include <QContextMenuEvent>
#include <QFile>
#include <QMenu>
#include <QScrollBar>
#include <QTest>
#include <set>

#include "app/gui/views/txn_log/log_grid.h"
#include "app/gui/views/txn_log/raft_log_content.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/support/batches.h"
#include "tests/support/sliced_work.h"

namespace tst_log_grid {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using trace::TxnRef;

namespace {

struct Fixture {
    TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    ViewState state;
    LogGrid grid{index, state};
    test::Batches batches;
    int clock = 0;
    Epoch epoch{1};
    std::uint32_t counter = 0;  ///< the counter of the epoch's last transaction

    Fixture() {
        for (int n = 1; n <= 3; ++n)
            batches.add({}, n, trace::NodeStarted{1});
        flush();
        grid.resize(700, 220);
        grid.show();
        grid.activateWindow();
        grid.setFocus();
        if (!QTest::qWaitForWindowActive(&grid)) qFatal("the window never became active");
    }
    void flush() {
        index.append(batches.take());
        test::finishSlicedWork();
    }
    /// Adds a transaction that node 1 proposes and that is durable on nodes 1 and 2. Returns the seq of node 2's
    /// Persisted record.
    std::uint64_t write() {
        const Zxid zxid = Zxid::of(epoch, ++counter);
        const TxnRef txn = batches.create(zxid, "/n" + toString(zxid));
        const VirtualTime at = VirtualTime::ofMs(++clock * 10);
        batches.add(at, 1, trace::Proposed{txn, zxid});
        std::uint64_t last = 0;
        for (int n = 1; n <= 2; ++n) {
            batches.add(at, n, trace::TxnLogged{txn, zxid});
            last = batches.add(at, n, trace::Persisted{trace::PersistedKind::Txn, {}, txn, zxid});
        }
        flush();
        return last;
    }
    QPoint center(std::size_t row, std::size_t column) { return grid.gridGeometry().cellRect({row, column}).center(); }
    void click(std::size_t row, std::size_t column) {
        QTest::mouseClick(grid.viewport(), Qt::LeftButton, {}, center(row, column));
    }
};

}  // namespace

class TestLogGrid : public QObject {
    Q_OBJECT
private slots:
    void keepsSubjectOfCaptionInView() {
        Fixture f;
        for (int i = 0; i < 20; ++i)
            f.write();
        f.batches.add(VirtualTime::ofMs(500), 1, trace::Committed{TxnRef{2}, Zxid::of(f.epoch, 2), 6});
        f.flush();

        QCOMPARE(f.grid.subjectColumn(), std::optional<std::size_t>(1));
        const GridGeometry grid = f.grid.gridGeometry();
        const QRect cell = grid.cellRect({1, 1});
        QVERIFY(grid.bodyRect().contains(cell));
        const QImage picture = f.grid.viewport()->grab().toImage();
        QCOMPARE(picture.pixelColor(cell.topLeft()), themeOf(f.grid.palette()).accent);
    }

    void legendStartsWithVisibleStates() {
        Fixture f;
        QVERIFY(f.grid.legend().front().first == CellState::Committed);
        f.write();
        QVERIFY(f.grid.legend().front().first == CellState::Logged);
    }

    /// These protocols log a request before they validate it, so a committed entry may change nothing.
    void marksEntryThatFailed() {
        for (const Protocol protocol : {Protocol::Raft, Protocol::MultiPaxos}) {
            simulator::SimulatorConfig config;
            config.protocol = protocol;
            simulator::Simulator simulator(config);
            const auto runOn = [&simulator] { simulator.runUntil(simulator.now() + VirtualTime::ofMs(3000)); };
            runOn();
            for (const char* text :
                 {"client amy at 1", R"(client amy: create /x "a")", R"(client amy: create /x "b")"}) {
                QVERIFY2(simulator.execute(command::parse(text).value(), trace::CommandSource::User), text);
                runOn();
            }
            TraceIndex index{simulator.ensembleSettings()};
            index.append(simulator.takeBatch());
            const std::size_t end = SlotLogContent(index).shownColumnCount();
            const LogFrame frame = protocol == Protocol::Raft ? RaftLogContent(index).frame(end - 2, end, true)
                                                              : SlotLogContent(index).frame(end - 2, end, true);
            QCOMPARE(frame.rows[0].cells[0].content, QStringLiteral("/x=a"));
            QCOMPARE(frame.rows[0].cells[1].content, QStringLiteral("failed"));
        }
    }

    void marksCommittedEntryThatWasOverwritten() {
        QFile file(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios/raft_figure_8.scenario"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        scenario::ScenarioRunner runner(scenario::parse(file.readAll().toStdString(), "figure 8").value());
        runner.run();
        TraceIndex index{runner.simulator().ensembleSettings()};
        index.append(runner.takeBatch());
        const auto cellOf = [&index](std::size_t row) {
            return RaftLogContent(index).frame(1, 2, true).rows[row].cells[0];
        };
        QVERIFY(cellOf(0).state == CellState::Truncated && cellOf(1).state != CellState::Truncated);

        // The entry stays visible after its last copy is gone.
        QVERIFY(runner.simulator().execute(command::parse("restart 1").value(), trace::CommandSource::User));
        runner.runUntil(runner.simulator().now() + VirtualTime::ofMs(3000));
        index.append(runner.takeBatch());
        QVERIFY(cellOf(0).state == CellState::Truncated);
        QCOMPARE(cellOf(0).heading, QStringLiteral("2\u21923"));
        QCOMPARE(cellOf(0).content, QStringLiteral("/hello=b"));
    }

    void eachRowShowsTheProgressAtItsOwnLeader() {
        const char* steps =
            "ensemble raft replicas=5 basic=on\nfire election 1\nexpect converged\nclient amy at 1\n"
            "cut 1,2<->3,4,5\nclient amy: create /x\nwait 200ms\nfire election 3\nwait 200ms\n";
        scenario::ScenarioRunner runner(scenario::parse(steps, "two leaders").value());
        runner.run();
        TraceIndex index{runner.simulator().ensembleSettings()};
        index.append(runner.takeBatch());

        const LogFrame frame = RaftLogContent(index).frame(0, 1, true);
        QCOMPARE(frame.rows[0].status, QStringLiteral("still believes that it leads term 1"));
        QVERIFY(!frame.rows[0].nextColumn);
        QCOMPARE(frame.rows[1].status, QStringLiteral("matchIndex 1, nextIndex 2"));
        QCOMPARE(frame.rows[3].status, QStringLiteral("matchIndex 0, nextIndex 1"));
    }

    void clickSelectsReplicaAndRecord() {
        Fixture f;
        const auto durable = f.write();
        f.click(1, 0);
        QCOMPARE(f.state.selectedNode().value, 2);
        QCOMPARE(f.state.selectedRecord(), quint64{durable});
        QVERIFY(!f.state.cursor());
    }

    void doubleClickAndEnterMoveTheCursor() {
        Fixture f;
        const auto first = f.write();
        const auto second = f.write();
        QTest::mouseDClick(f.grid.viewport(), Qt::LeftButton, {}, f.center(1, 0));
        QCOMPARE(f.state.cursor(), std::optional(Cursor{f.index.records().at(first).at, first}));
        f.state.setCursor(std::nullopt);
        f.click(1, 0);
        QTest::keyClick(&f.grid, Qt::Key_Right);
        QTest::keyClick(&f.grid, Qt::Key_Return);
        QCOMPARE(f.state.cursor(), std::optional(Cursor{f.index.records().at(second).at, second}));
    }

    void emptyCellSelectsNothing() {
        Fixture f;
        f.write();
        f.click(2, 0);
        QCOMPARE(f.grid.currentCell(), std::optional(GridCell{2, 0}));
        QCOMPARE(f.state.selectedRecord(), quint64{0});
        QTest::keyClick(&f.grid, Qt::Key_Return);
        QVERIFY(!f.state.cursor());
    }

    void followsLatestUnlessScrolledAway() {
        Fixture f;
        for (int i = 0; i < 80; ++i)
            f.write();
        QScrollBar* bar = f.grid.horizontalScrollBar();
        QVERIFY(bar->maximum() > 0);
        QCOMPARE(bar->value(), bar->maximum());
        bar->setValue(50);
        QVERIFY(!f.grid.isFollowing());
        f.write();
        QCOMPARE(bar->value(), 50);
        QTest::keyClick(&f.grid, Qt::Key_End);
        QVERIFY(f.grid.isFollowing());
        f.write();
        QCOMPARE(bar->value(), bar->maximum());
    }

    /// The epoch number appears above the epoch's first column, even if the previous epoch has only one column.
    void everyEpochHasHeading() {
        Fixture f;
        for (std::uint32_t epoch = 1; epoch <= 3; ++epoch) {
            f.epoch = Epoch{epoch};
            f.counter = 0;
            f.write();
        }
        const QImage image = f.grid.viewport()->grab().toImage();
        const GridGeometry grid = f.grid.gridGeometry();
        for (std::size_t column = 0; column < 3; ++column) {
            const QRect cell = grid.cellRect({0, column});
            const QRect head(cell.x() + 1, 0, cell.width() - 2, f.grid.fontMetrics().height());
            std::set<QRgb> colors;
            for (int x = head.left(); x <= head.right(); ++x)
                for (int y = head.top(); y <= head.bottom(); ++y)
                    colors.insert(image.pixel(x, y));
            QVERIFY2(colors.size() > 1, qPrintable(QStringLiteral("epoch %1 has no heading").arg(column + 1)));
        }
    }

    /// A heading covers only its own columns. A barely visible old epoch must not label the columns of the next one.
    void barelyVisibleEpochHasNoHeading() {
        Fixture f;
        for (int i = 0; i < 40; ++i)
            f.write();
        f.epoch = Epoch{2};
        f.counter = 0;
        for (int i = 0; i < 40; ++i)
            f.write();
        const GridMetrics metrics = f.grid.gridGeometry().metrics;
        f.grid.horizontalScrollBar()->setValue(40 * metrics.cellWidth - 3);
        const auto heads = f.grid.headers();
        QCOMPARE(heads.size(), std::size_t{2});
        QCOMPARE(heads[0].rect.width(), 3);
        QVERIFY(heads[0].label.isEmpty());
        QCOMPARE(heads[1].label, QStringLiteral("Epoch 2, led by node 1"));
        QCOMPARE(heads[1].rect.x(), f.grid.gridGeometry().bodyRect().x() + 3);
        // After scrolling back so that more of epoch 1 is visible, each epoch has its own heading.
        const int half = f.grid.gridGeometry().bodyRect().width() / 2;
        f.grid.horizontalScrollBar()->setValue(40 * metrics.cellWidth - half);
        QCOMPARE(f.grid.headers()[0].label, QStringLiteral("Epoch 1, led by node 1"));
        QCOMPARE(f.grid.headers()[1].label, QStringLiteral("Epoch 2, led by node 1"));
    }

    void showsHistoricalState() {
        Fixture f;
        const auto first = f.write();
        f.write();
        const QImage now = f.grid.grab().toImage();
        f.index.seekToRecord(first - 1);
        const QImage then = f.grid.grab().toImage();
        QVERIFY(now != then);
        f.click(1, 0);
        QCOMPARE(f.state.selectedRecord(), quint64{first - 1});
        f.index.goLive();
        f.state.selectRecord(0);
    }

    void recordSelectedElsewhereBecomesCurrentCell() {
        Fixture f;
        const auto first = f.write();
        for (int i = 0; i < 80; ++i)
            f.write();
        f.state.selectRecord(first);
        QCOMPARE(f.grid.currentCell(), std::optional(GridCell{1, 0}));
        QVERIFY(f.grid.gridGeometry().bodyRect().contains(f.center(1, 0)));
        // The grid moves its current cell without changing the selection.
        QCOMPARE(f.state.selectedRecord(), quint64{first});
    }

    void widthChangesByKeyAndWheel() {
        Fixture f;
        f.write();
        const int before = f.grid.gridGeometry().metrics.cellWidth;
        QTest::keyClick(&f.grid, Qt::Key_Plus);
        QVERIFY(f.grid.gridGeometry().metrics.cellWidth > before);
        QTest::keyClick(&f.grid, Qt::Key_Minus);
        QTest::keyClick(&f.grid, Qt::Key_Minus);
        const int narrow = f.grid.gridGeometry().metrics.cellWidth;
        QVERIFY(narrow < before);
        const QPoint at = f.center(0, 0);
        QWheelEvent wheel(at, f.grid.viewport()->mapToGlobal(at), {}, {0, 120}, Qt::NoButton, Qt::ControlModifier,
                          Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(f.grid.viewport(), &wheel);
        QCOMPARE(f.grid.gridGeometry().metrics.cellWidth, before);
    }

    void contextMenuListsStepsAndJumpsToThem() {
        Fixture f;
        const auto durable = f.write();
        QContextMenuEvent event(QContextMenuEvent::Mouse, f.center(1, 0), f.grid.mapToGlobal(f.center(1, 0)));
        QCoreApplication::sendEvent(f.grid.viewport(), &event);
        auto* menu = f.grid.findChild<QMenu*>();
        QVERIFY(menu);
        QAction* written = nullptr;
        for (QAction* action : menu->actions())
            if (action->text().contains(QStringLiteral("appended to the log"))) written = action;
        QVERIFY(written);
        written->trigger();
        QVERIFY(f.state.cursor());
        QCOMPARE(f.state.cursor()->recordSeq, quint64{durable - 1});
        menu->close();
    }
};

QTEST_MAIN(TestLogGrid)

}  // namespace tst_log_grid

#include "tst_log_grid.moc"
