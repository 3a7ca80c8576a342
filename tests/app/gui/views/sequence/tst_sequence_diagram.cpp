#include <QScrollBar>
#include <QTest>

#include "app/gui/views/sequence/sequence_diagram.h"
#include "tests/support/run_fixture.h"
#include "tests/support/sliced_work.h"

namespace tst_sequence_diagram {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct Fixture : RunFixture {
    SequenceDiagram diagram{run.index, run.clients, run.viewState};

    explicit Fixture(int voters = 3) : RunFixture(voters) {
        QObject::connect(&run.viewState, &ViewState::cursorChanged, &diagram, [this] {
            const auto& cursor = run.viewState.cursor();
            cursor ? run.index.seekToRecord(cursor->recordSeq) : run.index.goLive();
        });
        diagram.resize(1200, 440);
        diagram.show();
        test::finishSlicedWork();
    }
    const std::deque<SequenceRow>& rows() const { return diagram.sequenceIndex().rows(); }

    /// Executes the command, lets time pass, and returns the labels of the new arrows.
    QStringList arrowsOf(const std::string& command, int millis) {
        const std::size_t first = rows().size();
        executeCommand(command);
        pass(millis);
        test::finishSlicedWork();
        QStringList out;
        for (std::size_t row = first; row < rows().size(); ++row) {
            const SequenceRowContent content = SequenceText(run.index, run.clients).contentOf(rows()[row]);
            if (!content.name.isEmpty())
                out << u"%1>%2 %3 %4"_s.arg(content.from ? content.from.value : 0)
                           .arg(content.to ? content.to.value : 0)
                           .arg(content.name, content.detail);
        }
        return out;
    }
};

}  // namespace

class TestSequenceDiagram : public QObject {
    Q_OBJECT
private slots:
    void labelsEveryArrowOfAWrite() {
        Fixture f;
        f.arrowsOf("client ada at 1", 500);
        QStringList arrows = f.arrowsOf("client ada: create /a x", 200);
        QCOMPARE(arrows.takeFirst(), u"0>1 create /a from client ada"_s);
        QCOMPARE(arrows.takeLast(), u"1>0 OK 1:2 to client ada"_s);
        QVERIFY(arrows.takeFirst().startsWith(u"1>3 REQUEST"_s));
        arrows.sort();
        QCOMPARE(
            arrows.join(u", "_s),
            u"1>3 ACK 1:2, 2>3 ACK 1:2, 3>1 COMMIT 1:2, 3>1 PROPOSAL 1:2 /a=x, 3>2 COMMIT 1:2, 3>2 PROPOSAL 1:2 /a=x"_s);
    }

    void bracketsThePhasesOfALeaderChange() {
        Fixture f;
        const std::size_t first = f.rows().size();
        QVERIFY(f.arrowsOf("kill leader", 3000).contains(u"2>1 VOTE for node 2, epoch 1, zxid 0:0"_s));
        QStringList phases;
        for (std::size_t row = first; row < f.rows().size(); ++row) {
            const QString phase = SequenceText::phaseText(f.rows()[row].phase).name;
            if (!phase.isEmpty() && !phases.endsWith(phase)) phases << phase;
        }
        QCOMPARE(phases.join(u' '), u"Election Discovery Synchronization"_s);
        QVERIFY(f.diagram.sequenceIndex().roleOf(f.rows().back(), NodeId{2}) == trace::Role::Leading);
        QVERIFY(f.diagram.sequenceIndex().roleOf(f.rows().back(), NodeId{3}) == trace::Role::Down);
    }

    void showsBlockedAndLostMessagesAsStubs() {
        Fixture f;
        f.arrowsOf("client ada at 3", 500);
        f.executeCommand("hold PROPOSAL 3->1");
        const std::size_t first = f.rows().size();
        QVERIFY(f.arrowsOf("client ada: create /a x", 100).contains(u"3>1 PROPOSAL 1:2 /a=x (to 1, blocked)"_s));
        f.arrowsOf("reset 3<->1", 100);
        f.arrowsOf("release all", 1000);
        const auto isLost = [&f](const SequenceRow& row) {
            return SequenceText(f.run.index, f.run.clients).contentOf(row).detail == u"1:2 /a=x (to 1, lost)"_s;
        };
        QVERIFY(std::any_of(f.rows().begin() + static_cast<std::ptrdiff_t>(first), f.rows().end(), isLost));
    }

    /// A minority keeps voting, and the majority keeps pinging, for as long as the partition lasts.
    void foldsPingsAndRepeatedVotes() {
        Fixture f(5);
        f.arrowsOf("cut 1,2<->3,4,5", 30'000);
        const std::size_t settled = f.rows().size();
        const SequenceRow before = f.rows().back();
        f.pass(120'000);
        test::finishSlicedWork();
        const auto isNewVote = [](const SequenceRow& row) { return row.kind == SequenceRow::Kind::Message; };
        QVERIFY(std::none_of(f.rows().begin() + static_cast<std::ptrdiff_t>(settled), f.rows().end(), isNewVote));
        QVERIFY(f.rows().back().foldedPings > before.foldedPings && f.rows().back().foldedVotes > before.foldedVotes);
        f.run.viewState.setPingsShown(true);
        QTRY_VERIFY(f.rows().size() > settled + 100);
    }

    void clickAndKeysMoveTheCursor() {
        Fixture f;
        const std::size_t row = f.diagram.sequenceGeometry().firstRow + 3;
        QTest::mouseClick(f.diagram.viewport(), Qt::LeftButton, {},
                          f.diagram.sequenceGeometry().rowRect(row).center().toPoint());
        QCOMPARE(f.run.index.shownState().seq(), f.rows()[row].seq);
        QCOMPARE(f.diagram.sequenceGeometry().firstRow, row - 3);
        QTest::keyClick(&f.diagram, Qt::Key_Down);
        QCOMPARE(f.run.index.shownState().seq(), f.rows()[row + 1].seq);
        QTest::keyClick(&f.diagram, Qt::Key_Home);
        QCOMPARE(f.diagram.sequenceGeometry().firstRow, std::size_t{0});
        QTest::keyClick(&f.diagram, Qt::Key_End);
        QVERIFY(f.run.index.isLive());
        QCOMPARE(f.diagram.verticalScrollBar()->value(), f.diagram.verticalScrollBar()->maximum());
    }

    void followsNewRowsUnlessScrolledAway() {
        Fixture f;
        QScrollBar* bar = f.diagram.verticalScrollBar();
        f.arrowsOf("client ada at 1", 500);
        QVERIFY(bar->maximum() > 2);
        QCOMPARE(bar->value(), bar->maximum());
        bar->setValue(2);
        f.arrowsOf("client ada: create /a", 500);
        QCOMPARE(bar->value(), 2);
    }
};

QTEST_MAIN(TestSequenceDiagram)

}  // namespace tst_sequence_diagram

#include "tst_sequence_diagram.moc"
