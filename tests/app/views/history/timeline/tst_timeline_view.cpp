#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

#include "app/views/history/timeline/timeline_panel.h"
#include "app/views/history/timeline/timeline_view.h"
#include "tests/support/batches.h"

namespace tst_timeline_view {

using namespace qs;
using namespace qs::app;

namespace {

/// Returns eight records. 1 to 3: three nodes start. 4 to 7: node 1 sends a proposal to node 2 and receives its ACK,
/// with each record causing the next. 8: node 3 is killed.
trace::Batch sampleBatch(test::Batches& b) {
    for (int n = 1; n <= 3; ++n)
        b.add({}, n, trace::NodeStarted{1});
    b.add(VirtualTime::ofMs(100), 1,
          b.message(2, MessageKind::Proposal, Zxid::of(Epoch{1}, 1), VirtualTime::ofMs(200)));
    b.add(VirtualTime::ofMs(200), 2, trace::MessageReceived{4, NodeId{1}, MessageKind::Proposal, {}});
    b.add(VirtualTime::ofMs(300), 2, b.message(1, MessageKind::Ack, Zxid::of(Epoch{1}, 1), VirtualTime::ofMs(400)));
    b.add(VirtualTime::ofMs(400), 1, trace::MessageReceived{6, NodeId{2}, MessageKind::Ack, {}});
    b.add(VirtualTime::ofMs(450), 3, trace::NodeKilled{1});
    trace::Batch out = b.take();
    for (std::size_t i = 4; i < 7; ++i)
        out.records[i].cause = i;
    out.endTime = VirtualTime::ofMs(500);
    return out;
}

}  // namespace

class TestTimelineView : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_index = std::make_unique<TraceIndex>(trace::EnsembleSettings{Membership::ofSize(3, 0)});
        m_state = std::make_unique<ViewState>();
        m_panel = std::make_unique<TimelinePanel>(*m_index, *m_state);
        m_panel->resize(900, 300);
        m_panel->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_panel.get()));
        test::Batches b;
        m_index->append(sampleBatch(b));
        view().zoomToFit();
    }
    void cleanup() { m_panel.reset(); }

    void clickSelectsRecord() {
        for (const quint64 seq : {4, 7, 8}) {
            QTest::mouseClick(view().viewport(), Qt::LeftButton, {}, view().pointOf(seq).toPoint());
            QCOMPARE(m_state->selectedRecord(), seq);
        }
        // Clicking the middle of a message's line also selects the message.
        const QPointF middle = (view().pointOf(4) + view().pointOf(5)) / 2;
        QTest::mouseClick(view().viewport(), Qt::LeftButton, {}, middle.toPoint());
        QCOMPARE(m_state->selectedRecord(), quint64{4});
    }

    void ctrlArrowsFollowCauseAndEffect() {
        m_state->selectRecord(7);
        view().setFocus();
        QTest::keyClick(&view(), Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(m_state->selectedRecord(), quint64{6});
        QTest::keyClick(&view(), Qt::Key_Left, Qt::ControlModifier);
        QTest::keyClick(&view(), Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(m_state->selectedRecord(), quint64{4});
        QVERIFY(!m_panel->findChild<QToolButton*>(QStringLiteral("timelineCause"))->isEnabled());
        QTest::keyClick(&view(), Qt::Key_Right, Qt::ControlModifier);
        QCOMPARE(m_state->selectedRecord(), quint64{5});
        QTest::mouseClick(m_panel->findChild<QToolButton*>(QStringLiteral("timelineEffect")), Qt::LeftButton);
        QCOMPARE(m_state->selectedRecord(), quint64{6});
    }

    void arrowKeysMoveAlongLane() {
        m_state->selectRecord(4);
        QTest::keyClick(&view(), Qt::Key_Right);
        QCOMPARE(m_state->selectedRecord(), quint64{7});
        QTest::keyClick(&view(), Qt::Key_Left);
        QCOMPARE(m_state->selectedRecord(), quint64{4});
    }

    void rulerMovesCursorAndGoesLiveAtEnd() {
        const QPoint at(static_cast<int>(view().pointOf(5).x()), 8);
        QTest::mousePress(view().viewport(), Qt::LeftButton, {}, at);
        QVERIFY(m_state->cursor());
        QVERIFY(std::abs(m_state->cursor()->time.ms() - 200) <= 2);
        QTest::mouseMove(view().viewport(), QPoint(view().viewport()->width() - 2, 8));
        QVERIFY(!m_state->cursor());
        QTest::mouseRelease(view().viewport(), Qt::LeftButton, {}, at);
    }

    void doubleClickAndEnterMoveCursor() {
        QTest::mouseDClick(view().viewport(), Qt::LeftButton, {}, view().pointOf(7).toPoint());
        QCOMPARE(m_state->cursor(), std::optional(Cursor{VirtualTime::ofMs(400), 7}));
        m_state->selectRecord(4);
        QTest::keyClick(&view(), Qt::Key_Return);
        QCOMPARE(m_state->cursor()->recordSeq, quint64{4});
    }

    void hiddenKindsAreNotHit() {
        m_state->setMessageKindShown(MessageKind::Proposal, false);
        const QPointF middle = (view().pointOf(4) + view().pointOf(5)) / 2;
        QCOMPARE(view().recordAt(middle), quint64{0});
        m_state->setMessageKindShown(MessageKind::Proposal, true);
        QCOMPARE(view().recordAt(middle), quint64{4});
    }

    void followsUntilScrolledAway() {
        auto* follow = m_panel->findChild<QToolButton*>(QStringLiteral("timelineFollow"));
        QVERIFY(follow->isChecked());
        view().zoomBy(8);
        QVERIFY(view().axis().isAtEnd());
        QTest::keyClick(&view(), Qt::Key_Home);
        QVERIFY(!follow->isChecked());
        QCOMPARE(view().axis().scrollPosition(), 0.0);
        trace::Batch later;
        later.endTime = VirtualTime::ofMs(4000);
        m_index->append(later);
        QCOMPARE(view().axis().scrollPosition(), 0.0);
        QTest::keyClick(&view(), Qt::Key_End);
        QVERIFY(follow->isChecked());
        QVERIFY(view().axis().isAtEnd());
        QTest::keyClick(&view(), Qt::Key_Home);
        m_state->setCursor(Cursor{VirtualTime::ofMs(1), 0});
        QVERIFY(!follow->isChecked());
        m_state->setCursor({});
        QVERIFY2(follow->isChecked() && view().axis().isAtEnd(), "going live must scroll to the end");
        QTest::keyClick(&view(), Qt::Key_Home);
        m_state->setCursor({});
        QVERIFY2(follow->isChecked() && view().axis().isAtEnd(), "going live again must also scroll to the end");
        m_state->selectRecord(4);
        QVERIFY(!follow->isChecked());
        QTest::keyClick(&view(), Qt::Key_End);
        m_state->selectZnode(QStringLiteral("/job"));
        m_state->selectNode(NodeId{2});
        QVERIFY2(follow->isChecked(), "other selections must not scroll back to the old record");
    }

    void revealsRecordSelectedElsewhere() {
        view().zoomBy(16);
        QTest::keyClick(&view(), Qt::Key_End);
        m_state->selectRecord(4);
        const double x = view().pointOf(4).x();
        QVERIFY(x > 0 && x < view().viewport()->width());
    }

    void catchesUpWhenShown() {
        m_panel->hide();
        trace::Batch later;
        later.records.push_back({9, VirtualTime::ofMs(600), 0, NodeId{3}, trace::NodeStarted{2}});
        later.endTime = VirtualTime::ofMs(700);
        m_index->append(later);
        m_panel->show();
        QVERIFY(view().timelineIndex().stateSpans(NodeId{3}).back().isAlive);
        QCOMPARE(view().axis().timeAt(view().axis().totalWidth()).ms(), 700);
    }

    /// A hidden view reads no new records, but its event-based axis already covers them. Painting must work in this
    /// state.
    void paintsBeforeCatchingUp() {
        view().setAxisMode(AxisMode::Events);
        m_panel->hide();
        trace::Batch later;
        for (std::uint64_t seq = 9; seq < 3 * TimelineIndex::RecordsPerChunk; ++seq)
            later.records.push_back({seq, VirtualTime::ofMs(600), 0, NodeId{3}, trace::TimerFired{}});
        later.endTime = VirtualTime::ofMs(700);
        m_index->append(later);
        m_state->selectRecord(2 * TimelineIndex::RecordsPerChunk);
        QVERIFY(!m_panel->grab().isNull());
        m_panel->show();
        QVERIFY(view().timelineIndex().inFlightAtChunkOf(2 * TimelineIndex::RecordsPerChunk).empty());
    }

    /// A cached strip must look the same as a newly painted one.
    void cachedStripsAreNotStale() {
        test::Batches more;
        trace::Batch batch;
        for (int i = 0; i < 60; ++i) {
            view().viewport()->grab();  // paints strips and caches them
            batch = {};
            const std::uint64_t seq = m_index->records().size() + 1;
            const VirtualTime at = VirtualTime::ofMs(500 + 10 * i);
            const auto message = more.message(2, MessageKind::Ack, {}, at + VirtualTime::ofMs(300));
            batch.records.push_back({seq, at, 0, NodeId{1}, message});
            if (i > 30)
                batch.records.push_back(
                    {seq + 1, at, 0, NodeId{2}, trace::MessageReceived{seq - 29, NodeId{1}, MessageKind::Ack, {}}});
            if (i > 30 && !trace::as<trace::MessageSent>(m_index->records().at(seq - 29))) batch.records.pop_back();
            batch.endTime = at;
            m_index->append(batch);
        }
        view().zoomToFit();
        view().zoomBy(1.7);
        const QImage cached = view().viewport()->grab().toImage();
        view().setTheme(lightTheme());  // drops all cached strips
        QCOMPARE(view().viewport()->grab().toImage(), cached);
    }

private:
    TimelineView& view() { return m_panel->view(); }

    std::unique_ptr<TraceIndex> m_index;
    std::unique_ptr<ViewState> m_state;
    std::unique_ptr<TimelinePanel> m_panel;
};

QTEST_MAIN(TestTimelineView)

}  // namespace tst_timeline_view

#include "tst_timeline_view.moc"
