#include <QContextMenuEvent>
#include <QFile>
#include <QMenu>
#include <QScrollBar>
#include <QTest>
#include <set>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/txn_log/grid_painter.h"
#include "app/gui/views/txn_log/log_grid.h"
#include "app/gui/views/txn_log/raft_log_content.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"
#include "tests/support/sliced_work.h"
#include "tests/support/widgets.h"

namespace tst_log_grid {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;
using trace::TxnRef;

namespace {

struct ShownLogGrid : test::HandwrittenRun {
    LogGrid grid{index, viewState};
    Epoch epoch{1};
    std::uint32_t counter = 0;  ///< the counter of the epoch's last transaction

    ShownLogGrid() {
        startNodes();
        flush();
        test::showWindow(grid, {700, 220});
        grid.setFocus();
    }

    void flush() {
        HandwrittenRun::flush();
        test::finishSlicedWork();
    }
    /// Adds a transaction that node 1 proposes and that is durable on nodes 1 and 2. Returns the seq of node 2's
    /// Persisted record.
    std::uint64_t write() {
        const Zxid zxid = Zxid::of(epoch, ++counter);
        const TxnRef txn = createTxn(zxid, "/n" + toString(zxid));
        pass(10ms);
        add(1, trace::Proposed{txn, zxid});
        std::uint64_t last = 0;
        for (int n = 1; n <= 2; ++n) {
            add(n, trace::TxnLogged{txn, zxid});
            last = add(n, trace::Persisted{trace::PersistedKind::Txn, {}, txn, zxid});
        }
        flush();
        return last;
    }
    QStringList headings() const {
        QStringList out;
        for (const LogHeader::Label& label : grid.header().labels)
            out << label.text;
        return out;
    }
    QPoint center(std::size_t row, std::size_t column) { return grid.gridGeometry().cellRect({row, column}).center(); }
    void clickCell(std::size_t row, std::size_t column) { test::click(*grid.viewport(), center(row, column)); }
};

}  // namespace

class TestLogGrid : public QObject {
    Q_OBJECT
private slots:
    void keepsSubjectOfCaptionInView() {
        ShownLogGrid log;
        for (int i = 0; i < 20; ++i)
            log.write();
        log.at(500ms).add(1, trace::Committed{TxnRef{2}, Zxid::of(log.epoch, 2), 6});
        log.flush();

        QCOMPARE(log.grid.subjectColumn(), std::optional<std::size_t>(1));
        const GridGeometry grid = log.grid.gridGeometry();
        const QRect cell = grid.cellRect({1, 1});
        QVERIFY(grid.bodyRect().contains(cell));
        const QImage picture = log.grid.viewport()->grab().toImage();
        QCOMPARE(picture.pixelColor(cell.topLeft()), themeOf(log.grid.palette()).accent);
    }

    void shortensValueBeforePath() {
        const QFont font = uiFont(FontSize::Small);
        const auto shortensTo = [&font](const QString& content, const QString& expected) {
            const int width = QFontMetrics(font).horizontalAdvance(expected) + 1;
            QCOMPARE(shortenedContent(content, font, width), expected);
        };
        shortensTo(u"/config=hello world and more"_s, u"/config=hello…"_s);
        shortensTo(u"/workers/w-0000000000"_s, u"/workers/w-…00"_s);
        shortensTo(u"/workers/w-0000000000"_s, u"…/w-…00"_s);
        shortensTo(u"/configuration=a"_s, u"a"_s);
        shortensTo(u"/configuration=value"_s, u"/configura…"_s);
        shortensTo(u"/x=b v1"_s, u"/x=b"_s);
        shortensTo(u"/a=b"_s, u"/a=b"_s);
    }

    void scrollsOnlyOnceColumnsFillWidth() {
        ShownLogGrid log;
        while (log.grid.horizontalScrollBar()->maximum() == 0)
            log.write();

        const GridGeometry grid = log.grid.gridGeometry();
        QVERIFY(grid.metrics.rowHeaderWidth + grid.offsetOf(grid.columnCount) > log.grid.width());
        const int unusedWidth = log.grid.width() - grid.cellRect({0, grid.columnCount - 1}).right();
        QVERIFY(unusedWidth < grid.metrics.cellWidth);
    }

    void thinRowsHaveNumbersInOneColumn() {
        const auto numbersOf = [](int observerCount) {
            test::ViewedRun viewed({.membership = Membership::ofSize(9, observerCount)});
            LogGrid grid(viewed.index, viewed.viewState);
            test::showWindow(grid, {700, LogGridLayout::heightFor(9 + observerCount, 100)});

            QStringList out;
            for (const test::PaintedText& each : test::TextRecorder(*grid.viewport()).texts)
                if (each.ink.left() < grid.gridGeometry().metrics.rowHeaderWidth / 2) out << each.text;
            return out.join(u' ') + test::paintedTextFaults(grid, {}).join(u' ');
        };
        QCOMPARE(numbersOf(0), u"1 2 3 4 5 6 7 8 9"_s);
        QCOMPARE(numbersOf(9), u"1 3 5 7 9 11 13 15 17"_s);
    }

    void legendListsOnlyVisibleStates() {
        ShownLogGrid log;
        QVERIFY(log.grid.header().legend.empty());

        log.write();
        QVERIFY(log.grid.header().legend == std::set{CellState::Logged});
    }

    void legendExplainsSessionsWhileOneIsVisible() {
        test::SimulatedRun ensemble;
        LogGrid grid(ensemble.index, ensemble.viewState);
        test::showWindow(grid, {700, 220});
        const auto explainsSessionsAfter = [&](const std::vector<std::string>& commands) {
            ensemble.executeEach(commands, 100ms);
            test::finishSlicedWork();
            return grid.header().hasSessionIcons;
        };

        QVERIFY(!explainsSessionsAfter({}));
        QVERIFY(explainsSessionsAfter({"client ada at 1", "client ada: create /a"}));
        QVERIFY(!explainsSessionsAfter(std::vector<std::string>(10, "client ada: set /a b")));
    }

    void headerNamesPositionsIfRowsAreTooThinForText() {
        ShownLogGrid log;
        log.write();
        log.write();
        QCOMPARE(log.headings(), QStringList{u"Logs, epoch 1"_s});

        log.grid.setFixedHeight(40);
        EVENTUALLY_COMPARE(log.grid.gridGeometry().metrics.textSize, 0);
        QCOMPARE(log.headings(), (QStringList{u"Logs, 1:1 /n1:1=x"_s, u"1:2 /n1:2=x"_s}));
    }

    /// These protocols log a request before they validate it, so a committed entry may change nothing.
    void marksEntryThatFailed() {
        for (const Protocol protocol : {Protocol::Raft, Protocol::MultiPaxos}) {
            test::SimulatedRun ensemble({.protocol = protocol});
            ensemble.executeEach({"client amy at 1", "client amy: create /x a", "client amy: create /x b"}, 3s);

            const TraceIndex& index = ensemble.index;
            const std::size_t end = SlotLogContent(index).shownColumnCount();
            const LogFrame frame = protocol == Protocol::Raft ? RaftLogContent(index).frame(end - 2, end, true)
                                                              : SlotLogContent(index).frame(end - 2, end, true);
            QCOMPARE(frame.rows[0].cells[0].content, u"/x=a"_s);
            QCOMPARE(frame.rows[0].cells[1].content, u"failed"_s);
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
        QVERIFY(cellOf(0).state == CellState::Truncated);
        QVERIFY(cellOf(1).state != CellState::Truncated);

        // The entry stays visible after its last copy is gone.
        QVERIFY(runner.simulator().execute(command::parse("restart 1").value(), trace::CommandSource::User));
        runner.runUntil(runner.simulator().now() + Time(3s));
        index.append(runner.takeBatch());
        QVERIFY(cellOf(0).state == CellState::Truncated);
        QCOMPARE(cellOf(0).heading, u"2\u21923"_s);
        QCOMPARE(cellOf(0).content, u"/hello=b"_s);
    }

    void showsEntriesThatDifferBecauseARuleIsOff() {
        for (const QString& name : {u"raft_one_vote"_s, u"multipaxos_same_ballot"_s}) {
            QFile file(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios/exercise_%1.scenario").arg(name));
            QVERIFY(file.open(QIODevice::ReadOnly));
            scenario::ScenarioRunner runner(scenario::parse(file.readAll().toStdString(), "exercise").value());
            runner.run();
            TraceIndex index{runner.simulator().ensembleSettings()};
            index.append(runner.takeBatch());

            const std::size_t end = SlotLogContent(index).shownColumnCount();
            const LogFrame frame = name.startsWith(u"raft") ? RaftLogContent(index).frame(0, end, true)
                                                            : SlotLogContent(index).frame(0, end, true);
            const auto hasWrite = [](const LogFrame::Row& row) {
                return std::ranges::count(row.cells, u"/hello=b"_s, &LogFrame::Cell::content) > 0;
            };
            QVERIFY2(std::ranges::any_of(frame.rows, hasWrite), qPrintable(name));
            QVERIFY2(!std::ranges::all_of(frame.rows, hasWrite), qPrintable(name));
        }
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
        QCOMPARE(frame.rows[0].status, u"still believes that it leads term 1"_s);
        QVERIFY(!frame.rows[0].nextColumn);
        QCOMPARE(frame.rows[1].status, u"\u25cf matchIndex 1  \u25b2 nextIndex 2"_s);
        QCOMPARE(frame.rows[3].status, u"\u25cf matchIndex 0  \u25b2 nextIndex 1"_s);
    }

    void clickSelectsReplicaAndRecord() {
        ShownLogGrid log;
        const auto durable = log.write();
        log.clickCell(1, 0);
        QCOMPARE(log.viewState.selectedNode().value, 2);
        QCOMPARE(log.viewState.selectedRecord(), quint64{durable});
        QVERIFY(!log.viewState.cursor());
    }

    void doubleClickAndEnterMoveTheCursor() {
        ShownLogGrid log;
        const auto first = log.write();
        const auto second = log.write();
        QTest::mouseDClick(log.grid.viewport(), Qt::LeftButton, {}, log.center(1, 0));
        QCOMPARE(log.viewState.cursor(), std::optional(Cursor{log.index.records().at(first).at, first}));

        log.viewState.setCursor(std::nullopt);
        log.clickCell(1, 0);
        QTest::keyClick(&log.grid, Qt::Key_Right);
        QTest::keyClick(&log.grid, Qt::Key_Return);
        QCOMPARE(log.viewState.cursor(), std::optional(Cursor{log.index.records().at(second).at, second}));
    }

    void emptyCellSelectsNothing() {
        ShownLogGrid log;
        log.write();
        log.clickCell(2, 0);
        QCOMPARE(log.grid.currentCell(), std::optional(GridCell{2, 0}));
        QCOMPARE(log.viewState.selectedRecord(), quint64{0});
        QTest::keyClick(&log.grid, Qt::Key_Return);
        QVERIFY(!log.viewState.cursor());
    }

    void followsLatestUnlessScrolledAway() {
        ShownLogGrid log;
        for (int i = 0; i < 80; ++i)
            log.write();
        QScrollBar* bar = log.grid.horizontalScrollBar();
        QVERIFY(bar->maximum() > 0);
        QCOMPARE(bar->value(), bar->maximum());

        bar->setValue(50);
        QVERIFY(!log.grid.isFollowing());

        log.write();
        QCOMPARE(bar->value(), 50);

        QTest::keyClick(&log.grid, Qt::Key_End);
        QVERIFY(log.grid.isFollowing());

        log.write();
        QCOMPARE(bar->value(), bar->maximum());
    }

    /// The epoch number appears above the epoch's first column, even if the previous epoch has only one column.
    void everyEpochHasHeading() {
        ShownLogGrid log;
        for (std::uint32_t epoch = 1; epoch <= 3; ++epoch) {
            log.epoch = Epoch{epoch};
            log.counter = 0;
            log.write();
        }
        QCOMPARE(log.headings(), (QStringList{u"Logs, epoch 1"_s, u"Epoch 2"_s, u"Epoch 3"_s}));
    }

    /// A heading covers only its own columns. A barely visible old epoch must not label the columns of the next one.
    void barelyVisibleEpochHasNoHeading() {
        ShownLogGrid log;
        for (int i = 0; i < 40; ++i)
            log.write();
        log.epoch = Epoch{2};
        log.counter = 0;
        for (int i = 0; i < 40; ++i)
            log.write();
        const GridMetrics metrics = log.grid.gridGeometry().metrics;
        log.grid.horizontalScrollBar()->setValue(40 * metrics.cellWidth - 3);
        QCOMPARE(log.headings(), QStringList{u"Logs, epoch 2"_s});
        QCOMPARE(log.grid.header().labels[0].left,
                 log.grid.gridGeometry().cellRect({0, 40}).x() + GridPainter::CellMargin);

        // After scrolling back so that more of epoch 1 is visible, each epoch has its own heading.
        const int half = log.grid.gridGeometry().bodyRect().width() / 2;
        log.grid.horizontalScrollBar()->setValue(40 * metrics.cellWidth - half);
        QCOMPARE(log.headings(), (QStringList{u"Logs, epoch 1"_s, u"Epoch 2"_s}));
    }

    void showsHistoricalState() {
        ShownLogGrid log;
        const auto first = log.write();
        log.write();
        const QImage now = log.grid.grab().toImage();
        log.index.seekToRecord(first - 1);
        const QImage then = log.grid.grab().toImage();
        QVERIFY(now != then);

        log.clickCell(1, 0);
        QCOMPARE(log.viewState.selectedRecord(), quint64{first - 1});

        log.index.goLive();
        log.viewState.selectRecord(0);
    }

    void recordSelectedElsewhereBecomesCurrentCell() {
        ShownLogGrid log;
        const auto first = log.write();
        for (int i = 0; i < 80; ++i)
            log.write();
        log.viewState.selectRecord(first);
        QCOMPARE(log.grid.currentCell(), std::optional(GridCell{1, 0}));
        QVERIFY(log.grid.gridGeometry().bodyRect().contains(log.center(1, 0)));
        // The grid moves its current cell without changing the selection.
        QCOMPARE(log.viewState.selectedRecord(), quint64{first});
    }

    void widthChangesByKeyAndWheel() {
        ShownLogGrid log;
        log.write();
        const int before = log.grid.gridGeometry().metrics.cellWidth;
        QTest::keyClick(&log.grid, Qt::Key_Plus);
        QVERIFY(log.grid.gridGeometry().metrics.cellWidth > before);

        QTest::keyClick(&log.grid, Qt::Key_Minus);
        QTest::keyClick(&log.grid, Qt::Key_Minus);
        const int narrow = log.grid.gridGeometry().metrics.cellWidth;
        QVERIFY(narrow < before);
        const QPoint at = log.center(0, 0);
        QWheelEvent wheel(at, log.grid.viewport()->mapToGlobal(at), {}, {0, 120}, Qt::NoButton, Qt::ControlModifier,
                          Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(log.grid.viewport(), &wheel);
        QCOMPARE(log.grid.gridGeometry().metrics.cellWidth, before);
    }

    void contextMenuListsStepsAndJumpsToThem() {
        ShownLogGrid log;
        const auto durable = log.write();
        QContextMenuEvent event(QContextMenuEvent::Mouse, log.center(1, 0), log.grid.mapToGlobal(log.center(1, 0)));
        QCoreApplication::sendEvent(log.grid.viewport(), &event);
        auto& menu = test::child<QMenu>(log.grid);
        QAction* written = nullptr;
        for (QAction* action : menu.actions())
            if (action->text().contains(u"appended to the log"_s)) written = action;
        QVERIFY(written);

        written->trigger();
        QVERIFY(log.viewState.cursor());
        QCOMPARE(log.viewState.cursor()->recordSeq, quint64{durable - 1});
        menu.close();
    }
};

QTEST_MAIN(TestLogGrid)

}  // namespace tst_log_grid

#include "tst_log_grid.moc"
