#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolTip>
#include <algorithm>
#include <cstdlib>

#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/gui/views/topology/topology_commands.h"
#include "tests/support/batches.h"
#include "tests/support/painted_text.h"
#include "tests/support/run_fixture.h"
#include "tests/support/simulator_fixture.h"

namespace tst_topology_canvas {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

class Recorder : public CommandSink {
public:
    void submit(const command::Command& c) override { texts << QString::fromStdString(command::format(c)); }
    QString disabledReason(const command::Command&) const override { return reason; }
    QStringList texts;
    QString reason;
};

/// Returns true if two images are equal except for rounding. In a clipped region, Qt rounds the coverage of edge pixels
/// differently, which changes their color channels by a few units.
bool alike(const QImage& a, const QImage& b) {
    const auto near = [](uchar x, uchar y) { return std::abs(x - y) <= 4; };
    return a.size() == b.size() && std::equal(a.constBits(), a.constBits() + a.sizeInBytes(), b.constBits(), near);
}

/// Counts the paint events of a widget.
class PaintCount : public QObject {
public:
    explicit PaintCount(QWidget& widget) { widget.installEventFilter(this); }
    /// Processes pending paint events and returns how many occurred since the last call.
    int take() {
        QCoreApplication::processEvents();
        return std::exchange(m_count, 0);
    }
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == QEvent::Paint) ++m_count;
        return false;
    }

private:
    int m_count = 0;
};

struct Fixture {
    TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    ViewState state;
    Recorder sink;
    TopologyCanvas canvas{index, state, sink};
    TopologyLayout layout;
    test::Batches batches;

    Fixture() {
        for (int n = 1; n <= 3; ++n)
            batches.add({}, n, trace::NodeStarted{1});
        flush();
        canvas.resize(900, 600);
        canvas.show();
        canvas.activateWindow();
        canvas.setFocus();
        if (!QTest::qWaitForWindowActive(&canvas)) qFatal("the window never became active");
        layout = computeCardLayout(index.membership(), {}, canvas.size());
    }
    std::uint64_t send(int from, int to, trace::MessageKind kind, int at, int arrives) {
        const auto zxid = Zxid::of(Epoch{1}, 5);
        const auto sent =
            batches.add(VirtualTime::ofMs(at), from, batches.message(to, kind, zxid, VirtualTime::ofMs(arrives)));
        flush();
        return sent;
    }
    void drag(QPoint from, QPoint to) {
        QTest::mousePress(&canvas, Qt::LeftButton, {}, from);
        QTest::mouseMove(&canvas, (from + to) / 2);
        QMouseEvent move(QEvent::MouseMove, to, canvas.mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(&canvas, &move);
        QTest::mouseRelease(&canvas, Qt::LeftButton, {}, to);
    }
    void hover(QPointF at) {
        QMouseEvent move(QEvent::MouseMove, at, canvas.mapToGlobal(at), Qt::NoButton, Qt::NoButton, {});
        QCoreApplication::sendEvent(&canvas, &move);
    }
    void cut(NodeId from, NodeId to) {
        batches.add(VirtualTime::ofMs(5), 0, trace::FaultChanged{FaultKind::Cut, true, from, to});
        flush();
    }
    QStringList visibleButtons() const {
        QStringList names;
        for (const QPushButton* each : canvas.findChildren<QPushButton*>())
            if (each->isVisible()) names << each->objectName();
        return names;
    }
    QPushButton* button(const QString& name) const { return canvas.findChild<QPushButton*>(name); }
    void click(const QString& name) const {
        QTRY_VERIFY2(button(name)->isVisible(), qPrintable(name));
        QTest::mouseClick(button(name), Qt::LeftButton);
    }
    void flush() { index.append(batches.take()); }
    QPoint center(int n) const { return layout.nodeCenters.at(NodeId{static_cast<std::uint8_t>(n)}).toPoint(); }
};

}  // namespace

class TestTopologyCanvas : public QObject {
    Q_OBJECT
private slots:
    void timesOutOnlyFollowers() {
        TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
        test::Batches batches;
        for (int n = 1; n <= 3; ++n) {
            const trace::Phase phase = n == 2 ? trace::Phase::Candidate : trace::Phase::Waiting;
            batches.add({}, n, trace::NodeStarted{1});
            batches.add({}, n, trace::RoleChanged{trace::Role::Looking, phase, NodeId{}, Epoch{1}, {}});
        }
        index.append(batches.take());
        ViewState state;
        Recorder sink;
        QWidget canvas;
        const TopologyCommands commands(index, state, sink, canvas);
        QMenu menu;
        commands.fillItemMenu(menu, {NodeId{1}, NodeId{}});
        for (QAction* action : menu.actions())
            if (action->text() == TopologyCommands::tr("Time out all followers")) action->trigger();
        QVERIFY(sink.texts.value(0).contains(u"all not 2"_s));
    }

    void clickSelectsAndKeyKills() {
        Fixture f;
        QSignalSpy changed(&f.state, &ViewState::selectionChanged);
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, f.center(2));
        QCOMPARE(f.state.selectedNode().value, 2);
        QCOMPARE(changed.size(), 1);
        QTest::keyClick(&f.canvas, Qt::Key_K, Qt::ControlModifier);
        QTest::keyClick(&f.canvas, Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(f.sink.texts, QStringList({QStringLiteral("kill 2"), QStringLiteral("restart 2")}));
    }

    void linkIsCutAndHealedByMouseAndKey() {
        Fixture f;
        const QPoint on = linkLine(f.layout, {NodeId{1}, NodeId{3}}).pointAt(0.4).toPoint();
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, on);
        QTest::keyClick(&f.canvas, Qt::Key_X, Qt::ControlModifier);
        QTest::keyClick(&f.canvas, Qt::Key_H, Qt::ControlModifier);
        QCOMPARE(f.sink.texts, QStringList({QStringLiteral("cut 1<->3"), QStringLiteral("heal 1<->3")}));
    }

    void clickOnBackgroundDeselectsLink() {
        Fixture f;
        const QPoint on = linkLine(f.layout, {NodeId{1}, NodeId{3}}).pointAt(0.4).toPoint();
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, on);
        QCOMPARE(f.canvas.focusedItem().second.value, 3);
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, {5, 5});
        QVERIFY(!f.canvas.focusedItem().second);
    }

    void arrowKeysNavigateNodesAndLinks() {
        Fixture f;
        f.canvas.setFocus();
        QTest::keyClick(&f.canvas, Qt::Key_Right);
        QCOMPARE(f.canvas.focusedItem().first.value, 2);
        QTest::keyClick(&f.canvas, Qt::Key_Down);
        QCOMPARE(f.canvas.focusedItem().second.value, 1);
        QTest::keyClick(&f.canvas, Qt::Key_X, Qt::ControlModifier);
        QCOMPARE(f.sink.texts, QStringList{QStringLiteral("cut 2<->1")});
        QTest::keyClick(&f.canvas, Qt::Key_Up);
        QTest::keyClick(&f.canvas, Qt::Key_X, Qt::ControlModifier);
        QCOMPARE(f.sink.texts.last(), QStringLiteral("cut 2<->all"));
    }

    /// Alt+Left navigates history, so pressing Alt must not reveal the focus indicator.
    void modifierAloneDoesNotShowFocus() {
        Fixture f;
        const QImage before = f.canvas.grab().toImage();
        for (const Qt::Key key : {Qt::Key_Alt, Qt::Key_Control, Qt::Key_Shift})
            QTest::keyClick(&f.canvas, key);
        QVERIFY(alike(f.canvas.grab().toImage(), before));
        QTest::keyClick(&f.canvas, Qt::Key_Right);
        QVERIFY(!alike(f.canvas.grab().toImage(), before));
    }

    void shortcutsActOnNodeSelectedElsewhere() {
        Fixture f;
        QTest::keyClick(&f.canvas, Qt::Key_Down);
        QCOMPARE(f.canvas.focusedItem().second.value, 2);
        f.state.selectNode(NodeId{1});
        QTest::keyClick(&f.canvas, Qt::Key_X, Qt::ControlModifier);
        QCOMPARE(f.sink.texts, QStringList{QStringLiteral("cut 1<->all")});
    }

    /// A node's menu offers each fault, or its recovery command while the fault is active.
    void menuOffersOnlyApplicableActions() {
        Fixture f;
        const auto openMenu = [&] {
            QContextMenuEvent event(QContextMenuEvent::Mouse, f.center(1), f.canvas.mapToGlobal(f.center(1)));
            QCoreApplication::sendEvent(&f.canvas, &event);
            return f.canvas.findChildren<QMenu*>(Qt::FindDirectChildrenOnly).last();
        };
        const auto find = [](const QMenu* menu, const QString& command) -> QAction* {
            for (QAction* action : menu->actions())
                if (action->toolTip() == command) return action;
            return nullptr;
        };
        QMenu* menu = openMenu();
        QTest::keyClick(menu, Qt::Key_Down);
        QVERIFY2(menu->activeAction() == menu->actions().at(1), "keyboard navigation must skip the title");
        QVERIFY(!find(menu, u"restart 1"_s));
        QAction* kill = find(menu, u"kill 1"_s);
        QVERIFY(kill && kill->isEnabled());
        kill->trigger();
        QCOMPARE(f.sink.texts, QStringList{u"kill 1"_s});
        menu->close();
        f.batches.add(VirtualTime::ofMs(5), 1, trace::NodeKilled{});
        for (const auto& [from, to] : {std::pair{1, 2}, {2, 1}, {1, 3}, {3, 1}})
            f.batches.add(VirtualTime::ofMs(5), 0,
                          trace::FaultChanged{FaultKind::Cut, true, NodeId::fromByte(std::uint8_t(from)),
                                              NodeId::fromByte(std::uint8_t(to))});
        f.canvas.setReducedMotion(true);
        f.flush();
        f.layout = computeCardLayout(f.index.membership(), {NodeSet(0b1100), NodeSet(0b10)}, f.canvas.size());
        menu = openMenu();
        QVERIFY(!find(menu, u"kill 1"_s));
        QVERIFY(find(menu, u"restart 1"_s));
        QVERIFY(find(menu, u"heal 1<->all"_s));
        menu->close();
    }

    void menuExpandsTransactionLog() {
        Fixture f;
        f.state.setLogCollapsed(true);
        QContextMenuEvent event(QContextMenuEvent::Mouse, f.center(2), f.canvas.mapToGlobal(f.center(2)));
        QCoreApplication::sendEvent(&f.canvas, &event);
        auto* menu = f.canvas.findChild<QMenu*>();
        for (QAction* action : menu->actions())
            if (action->text() == u"Show transaction log"_s) action->trigger();
        QVERIFY(!f.state.isLogCollapsed());
        QCOMPARE(f.state.selectedNode().value, 2);
        menu->close();
    }

    void partialRepaintMatchesFullRepaint_data() {
        QTest::addColumn<double>("zoom");
        QTest::addColumn<int>("width");
        QTest::newRow("plain") << 0.0 << 900;
        QTest::newRow("far") << -2.0 << 900;
        QTest::newRow("near") << 4.5 << 900;
        QTest::newRow("crowded") << 0.0 << 340;
    }
    void partialRepaintMatchesFullRepaint() {
        QFETCH(double, zoom);
        QFETCH(int, width);
        SimulatorFixture bench(5, 1);
        const auto prepare = [&](TopologyCanvas& canvas) {
            canvas.resize(width, 600);
            canvas.setTheme(darkTheme());
            canvas.zoomBy(zoom, {width / 2.0, 300});
        };
        const auto imageOf = [&](TopologyCanvas& canvas) {
            QImage out(canvas.size(), QImage::Format_ARGB32_Premultiplied);
            canvas.render(&out);
            return out;
        };
        TopologyCanvas canvas(bench.index, bench.view, bench);
        prepare(canvas);
        const auto asFresh = [&] {
            TopologyCanvas fresh(bench.index, bench.view, bench);
            prepare(fresh);
            fresh.setTime(bench.index.now());
            return alike(imageOf(canvas), imageOf(fresh));
        };
        for (const char* commandText : {"client ada at all", "client ada: create -s /a", "kill 2", "freeze 1",
                                        "restart 2", "thaw 1", "hold 3->4", "kill leader", "heal all", "restart all"}) {
            bench.executeCommand(commandText);
            for (int i = 0; i < 12; ++i) {
                bench.pass(i < 8 ? 7 : 400);
                if (i == 6) bench.view.selectNode(NodeId{});  // changes links, too, so the whole canvas is repainted
                if (i == 10) bench.view.selectNode(NodeId{2});
                QVERIFY2(asFresh(), qPrintable(u"frame %1 after %2"_s.arg(i).arg(QLatin1String(commandText))));
            }
        }
        QCOMPARE(bench.rejections, QStringList());
    }

    void messageMovesWithTime() {
        Fixture f;
        f.send(1, 2, trace::MessageKind::Proposal, 10, 20);
        f.canvas.setTime(VirtualTime::ofMs(12));
        const QImage early = f.canvas.grab().toImage();
        f.canvas.setTime(VirtualTime::ofMs(18));
        QVERIFY(early != f.canvas.grab().toImage());
    }

    void messagesDoNotCoverTheProposals() {
        Fixture f;
        f.canvas.resize(560, 380);  // small enough that the moving message's label could cover the proposal
        f.layout = computeCardLayout(f.index.membership(), {}, f.canvas.size());
        const auto zxid = Zxid::of(Epoch{1}, 5);
        f.batches.add({}, 3,
                      trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{3}, Epoch{1}, {}});
        f.batches.add(VirtualTime::ofMs(5), 3, trace::Proposed{f.batches.create(zxid, "/a"), zxid});
        f.flush();
        const TopologyScene scene = buildScene(f.index, f.state, {});
        QCOMPARE(scene.proposals.size(), 1U);
        const QRect tally = quorumTallyBox(f.layout, NodeId{3}).toAlignedRect();
        QVERIFY(!tally.isEmpty());
        f.send(3, 1, trace::MessageKind::Proposal, 10, 30);
        f.canvas.setTime(VirtualTime::ofMs(10));
        const QImage bare = f.canvas.grab(tally).toImage();
        for (int ms = 11; ms < 30; ++ms) {
            f.canvas.setTime(VirtualTime::ofMs(ms));
            QVERIFY2(f.canvas.grab(tally).toImage() == bare, qPrintable(QString::number(ms)));
        }
    }

    void clickOnMessageSelectsItsRecord() {
        Fixture f;
        const auto sent = f.send(1, 2, trace::MessageKind::Proposal, 10, 20);
        f.canvas.setTime(VirtualTime::ofMs(15));
        f.canvas.grab();
        const QPoint at = f.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.5).toPoint();
        QVERIFY(f.canvas.toolTipFor(at).contains(QStringLiteral("PROPOSAL 1:5")));
        QVERIFY(f.canvas.toolTipFor(at).contains(QStringLiteral("Arrives in 5 ms")));
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, at);
        QCOMPARE(f.state.selectedRecord(), quint64{sent});
    }

    void hiddenMessagesAreNotDrawn() {
        Fixture f;
        f.canvas.setTime(VirtualTime::ofMs(10));
        const QImage nothing = f.canvas.grab().toImage();
        f.send(1, 2, trace::MessageKind::Ping, 10, 20);
        f.canvas.setTime(VirtualTime::ofMs(15));
        const QPoint at = f.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.5).toPoint();
        QCOMPARE(f.canvas.grab().toImage(), nothing);
        QVERIFY(!f.canvas.toolTipFor(at).contains(u"PING"_s));
        f.state.setPingsShown(true);
        QVERIFY(f.canvas.grab().toImage() != nothing);
        QVERIFY(f.canvas.toolTipFor(at).contains(u"PING"_s));
    }

    void reducedMotionStopsAnimation() {
        Fixture f;
        f.canvas.setReducedMotion(true);
        f.send(1, 2, trace::MessageKind::Proposal, 10, 2000);
        f.canvas.setTime(VirtualTime::ofMs(20));
        const QImage early = f.canvas.grab().toImage();
        f.canvas.setTime(VirtualTime::ofMs(900));
        QCOMPARE(f.canvas.grab().toImage(), early);
        f.canvas.setReducedMotion(false);
        QVERIFY(f.canvas.grab().toImage() != early);
    }

    void arcDisappearsWithItsTimer() {
        Fixture f;
        f.batches.add({}, 1,
                      trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{1}, Epoch{1}, {}});
        f.flush();
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, f.center(1));
        const QImage none = f.canvas.grab().toImage();
        f.batches.add(VirtualTime::ofMs(10), 1, trace::TimerSet{TimerKind::LeaderTick, VirtualTime::ofMs(100)});
        f.flush();
        QVERIFY(f.canvas.grab().toImage() != none);
        PaintCount count(f.canvas);
        count.take();
        f.canvas.setTime(VirtualTime::ofMs(101));
        QCOMPARE(count.take(), 1);
        QCOMPARE(f.canvas.grab().toImage(), none);
        f.canvas.setTime(VirtualTime::ofMs(120));
        QCOMPARE(count.take(), 1);  // caused by grab()
    }

    /// With reduced motion, a batch repaints the canvas only if it changes more than the remaining time of the timers
    /// of the selected node.
    void reducedMotionRepaintsOnlyOnChange() {
        Fixture f;
        f.canvas.setReducedMotion(true);
        f.batches.add({}, 1,
                      trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{1}, Epoch{1}, {}});
        f.flush();
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, f.center(1));
        PaintCount count(f.canvas);
        const auto paintedAfter = [&](int ms, int node, const trace::Event& event) {
            f.batches.add(VirtualTime::ofMs(ms), node, event);
            f.flush();
            return count.take();
        };
        const trace::TimerSet timer{TimerKind::LeaderTick, VirtualTime::ofMs(5000)};
        count.take();
        for (int ms = 10; ms < 240; ms += 10)
            QCOMPARE(paintedAfter(ms, 1, timer), 0);
        QCOMPARE(paintedAfter(260, 1, timer), 1);
        QCOMPARE(paintedAfter(270, 1, timer), 0);
        QCOMPARE(paintedAfter(280, 1, f.batches.message(2, trace::MessageKind::Proposal, {}, VirtualTime::ofMs(290))),
                 1);
        QCOMPARE(paintedAfter(300, 3, trace::NodeKilled{}), 1);
    }

    /// Nothing is painted while only heartbeats are in flight. During a partition, its duration is repainted once per
    /// second.
    void idleEnsembleIsNotRepainted() {
        SimulatorFixture bench(5, 1);
        TopologyCanvas canvas(bench.index, bench.view, bench);
        canvas.resize(900, 600);
        canvas.show();
        QVERIFY(QTest::qWaitForWindowExposed(&canvas));
        PaintCount count(canvas);
        const auto paintsIn = [&](int frames) {
            int paints = 0;
            for (int i = 0; i < frames; ++i) {
                bench.pass(16);
                canvas.setTime(bench.index.now() + VirtualTime::ofMs(8));
                paints += count.take();
            }
            return paints;
        };
        bench.pass(1000);
        count.take();
        QCOMPARE(paintsIn(300), 0);
        bench.executeCommand("cut 5<->all");
        const TopologyLayout split =
            computeCardLayout(bench.index.membership(), {NodeSet(0b1011110), NodeSet(0b100000)}, canvas.size());
        QTRY_COMPARE(canvas.nodePosition(NodeId{5}), split.nodeCenters.at(NodeId{5}));
        bench.pass(20'000);
        count.take();
        const int paints = paintsIn(300);
        QVERIFY2(paints >= 4 && paints <= 6, qPrintable(QString::number(paints)));
        bench.executeCommand("heal all");
        QVERIFY(paintsIn(300) > 0);
    }

    /// Nodes slide to their sides of a partition, or jump there with reduced motion.
    void partitionMovesNodesOnce() {
        SimulatorFixture bench(5);
        TopologyCanvas canvas(bench.index, bench.view, bench);
        canvas.resize(900, 600);
        canvas.show();
        QVERIFY(QTest::qWaitForWindowExposed(&canvas));
        canvas.grab();
        const QPointF whole = canvas.nodePosition(NodeId{5});
        const TopologyLayout split =
            computeCardLayout(bench.index.membership(), {NodeSet(0b1110), NodeSet(0b110000)}, canvas.size());
        const QPointF there = split.nodeCenters.at(NodeId{5});
        bench.executeCommand("cut 1,2,3<->4,5");
        QCOMPARE(canvas.nodePosition(NodeId{5}), whole);
        QTRY_COMPARE(canvas.nodePosition(NodeId{5}), there);
        canvas.setReducedMotion(true);
        bench.executeCommand("heal all");
        QCOMPARE(canvas.nodePosition(NodeId{5}), whole);
    }

    void cotallyViewAsTextAndImage() {
        Fixture f;
        f.send(1, 2, trace::MessageKind::Proposal, 10, 20);
        f.send(1, 3, trace::MessageKind::Ping, 10, 20);
        f.batches.add(VirtualTime::ofMs(12), 2,
                      trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
        f.batches.add(VirtualTime::ofMs(12), 0, trace::FaultChanged{FaultKind::Cut, true, NodeId{3}, NodeId{1}});
        f.flush();
        const auto trigger = [&](const QString& name) { f.canvas.findChild<QAction*>(name)->trigger(); };
        trigger(u"copyAsText"_s);
        const QString text = QApplication::clipboard()->text();
        QVERIFY2(text.startsWith(u"At 0.012 s:\n"_s), qPrintable(text));
        QVERIFY(text.contains(u"Node 2 is looking for a leader."_s));
        QVERIFY(text.contains(u"Link 3 → 1 is cut"_s));
        QVERIFY(!text.contains(u"Link 1 → 3"_s));
        QVERIFY(text.contains(u"1 → 2: PROPOSAL 1:5"_s));
        QVERIFY2(!text.contains(u"PING"_s), "heartbeats must be omitted");
    }

    /// The spotlight leaves the selected node or message as bright as it was, and darkens everything else.
    void spotlightFollowsSelection() {
        Fixture f;
        const auto sent = f.send(1, 2, trace::MessageKind::Proposal, 10, 20);
        f.canvas.setTime(VirtualTime::ofMs(15));
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, f.center(2));
        const auto lightness = [&](QPointF at) {
            return f.canvas.grab().toImage().pixelColor(at.toPoint()).lightness();
        };
        const QPointF beside(0, 40);
        const QPointF two = f.center(2) + beside;
        const QPointF three = f.center(3) + beside;
        const QPointF corner(3, 3);
        const int litTwo = lightness(two);
        const int litThree = lightness(three);
        const int litCorner = lightness(corner);
        f.canvas.setSpotlightEnabled(true);
        QCOMPARE(lightness(two), litTwo);
        const int darkThree = lightness(three);
        QVERIFY(darkThree < litThree);
        QVERIFY(lightness(corner) < litCorner);
        f.state.selectNode(NodeId{3});  // as another panel does
        QVERIFY(lightness(three) > darkThree);
        QVERIFY(lightness(two) < litTwo);
        f.state.selectNode(NodeId{2});
        f.state.selectRecord(sent);
        const QPointF message = f.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.5) + QPointF(0, 18);
        QVERIFY(lightness(two) < litTwo);
        const int litMessage = lightness(message);
        f.canvas.setSpotlightEnabled(false);
        QCOMPARE(lightness(message), litMessage);
        QCOMPARE(lightness(corner), litCorner);
    }

    void wheelZoomsAroundTheMouse() {
        Fixture f;
        const QPoint at = f.center(2);
        QWheelEvent wheel(at, f.canvas.mapToGlobal(at), {}, {0, 120}, Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase,
                          false);
        QCoreApplication::sendEvent(&f.canvas, &wheel);
        QVERIFY(f.canvas.camera().scale > 1);
        QVERIFY((f.canvas.nodePosition(NodeId{2}) - at).manhattanLength() < 2);
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, f.canvas.nodePosition(NodeId{3}).toPoint());
        QCOMPARE(f.canvas.focusedItem().first.value, 3);
        QTest::keyClick(&f.canvas, Qt::Key_0);
        QCOMPARE(f.canvas.camera(), Camera{});
        QTest::keyClick(&f.canvas, Qt::Key_Minus);
        QVERIFY(f.canvas.camera().scale < 1);
    }

    void pansOnlyWhileZoomed() {
        Fixture f;
        f.drag({20, 60}, {80, 90});
        QTest::keyClick(&f.canvas, Qt::Key_Right, Qt::ShiftModifier);
        QCOMPARE(f.canvas.camera(), Camera{});

        f.canvas.zoomBy(1, {});
        f.drag({20, 60}, {520, 360});
        QCOMPARE(f.canvas.camera().offset, QPointF(500, 300));
        QTest::keyClick(&f.canvas, Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(f.canvas.camera().offset.x() < 500);
        QCOMPARE(f.sink.texts, QStringList());

        f.click(u"resetZoom"_s);
        QCOMPARE(f.canvas.camera(), Camera{});
        QTRY_COMPARE(f.visibleButtons(), QStringList());
    }

    void dragCutsCrossedLinksUnlessCanceled() {
        Fixture f;
        QTest::mousePress(&f.canvas, Qt::LeftButton, {}, {20, 300});
        f.hover({880, 300});
        QTRY_COMPARE(std::ranges::count(f.canvas.scene().links, true, &LinkItem::hasHalo), 2);
        QTest::keyClick(&f.canvas, Qt::Key_Escape);
        QTest::mouseRelease(&f.canvas, Qt::LeftButton, {}, {880, 300});
        QCOMPARE(f.sink.texts, QStringList());

        f.drag({20, 300}, {880, 300});
        QCOMPARE(f.sink.texts, (QStringList{u"cut 1<->2"_s, u"cut 2<->3"_s}));
    }

    void hoveredLinkOffersCutAndCutLinksOfferHeal() {
        Fixture f;
        f.hover(f.canvas.pointOnLink({NodeId{3}, NodeId{1}}, 0.2));
        f.click(u"cutLink"_s);

        f.cut(NodeId{1}, NodeId{3});
        f.cut(NodeId{2}, NodeId{3});
        f.hover({5, 5});
        QCOMPARE(f.visibleButtons(), QStringList(2, u"healLink"_s));
        f.click(u"healLink"_s);
        QCOMPARE(f.sink.texts, (QStringList{u"cut 1<->3"_s, u"heal 1<->3"_s}));
    }

    void partitionOffersHeal() {
        Fixture f;
        for (const NodeId other : {NodeId{1}, NodeId{2}}) {
            f.cut(NodeId{3}, other);
            f.cut(other, NodeId{3});
        }

        f.click(u"healPartition"_s);
        QCOMPARE(f.sink.texts, QStringList{u"heal 1,2<->3"_s});
    }

    void linkMenuOffersEachDirection() {
        Fixture f;
        f.cut(NodeId{3}, NodeId{1});
        f.hover(f.canvas.pointOnLink({NodeId{1}, NodeId{3}}, 0.2));
        f.click(u"linkMenu"_s);

        auto* menu = f.canvas.findChild<QMenu*>();
        for (QAction* action : menu->actions())
            action->trigger();
        menu->close();
        QCOMPARE(f.sink.texts.mid(0, 5).join(u';'),
                 u"cut 1<->3;cut 1->3;heal 3->1;delay 1->3 200ms;delay 3->1 200ms"_s);
    }

    void linkButtonsDoNotCoverMessage() {
        Fixture f;
        f.send(1, 3, trace::MessageKind::Proposal, 10, 20);
        f.canvas.setTime(VirtualTime::ofMs(15));
        f.canvas.grab();
        const QPointF middle = f.canvas.pointOnLink({NodeId{1}, NodeId{3}}, 0.5);
        f.hover(middle);
        f.canvas.grab();
        QVERIFY(f.button(u"cutLink"_s)->isVisible());
        QVERIFY(f.canvas.hitTest(middle).message && !f.canvas.childAt(middle.toPoint()));
    }

    void selectedNodeOffersItsFaults() {
        Fixture f;
        NodeId watched;
        f.canvas.setWatchCallback([&watched](NodeId node) { watched = node; });
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, f.center(2));
        for (const QString& name : {u"watchNode"_s, u"isolateNode"_s, u"crashNode"_s})
            f.click(name);
        QCOMPARE(watched.value, 2);

        f.batches.add(VirtualTime::ofMs(5), 2, trace::NodeKilled{});
        f.flush();
        QTest::mouseDClick(f.button(u"restartNode"_s), Qt::LeftButton);  // This is the end of a double-click on Crash.
        QTest::mouseRelease(f.button(u"restartNode"_s), Qt::LeftButton);
        f.click(u"restartNode"_s);
        QCOMPARE(f.sink.texts, (QStringList{u"cut 2<->all"_s, u"kill 2"_s, u"restart 2"_s}));

        QTest::keyClick(&f.canvas, Qt::Key_Escape);
        QTRY_COMPARE(f.visibleButtons(), QStringList());
    }

    void nodeButtonsCoverNoNode() {
        TraceIndex index{trace::EnsembleSettings{Membership::ofSize(5, 0)}};
        ViewState state;
        Recorder sink;
        TopologyCanvas canvas{index, state, sink};
        canvas.setWatchCallback([](NodeId) {});
        canvas.resize(820, 330);
        canvas.show();
        QVERIFY(QTest::qWaitForWindowExposed(&canvas));

        const std::vector<NodeId> nodes = index.membership().voters.nodes();
        for (const NodeId node : nodes) {
            QTest::mouseClick(&canvas, Qt::LeftButton, {}, canvas.nodeBounds(node).center().toPoint());
            canvas.updateControls();

            QRect row;
            for (const QPushButton* button : canvas.findChildren<QPushButton*>())
                if (button->isVisible()) row |= button->geometry();
            QVERIFY(canvas.rect().contains(row));
            for (const NodeId other : nodes)
                QVERIFY(!canvas.nodeBounds(other).intersects(row));
        }
    }

    void nodeButtonsAndTipCoverNoContent_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("cards") << QSize(820, 300);
        QTest::newRow("circles below an exercise") << QSize(820, 230);
    }
    void nodeButtonsAndTipCoverNoContent() {
        QFETCH(QSize, size);
        RunFixture bench(5);
        TopologyCanvas canvas{bench.run.index, bench.run.viewState, bench.context.sink};
        canvas.setRequestTracker(bench.run.clients.requests);
        canvas.setWatchCallback([](NodeId) {});
        canvas.resize(size);
        canvas.show();
        QVERIFY(QTest::qWaitForWindowExposed(&canvas));
        bench.executeCommand("client ada at 5");

        for (const NodeId node : bench.run.index.membership().voters.nodes()) {
            bench.run.viewState.selectNode(node);
            canvas.updateControls();
            bench.executeCommand("client ada: create -s /a");
            bench.pass(500);
            canvas.grab();
            canvas.updateControls();

            QRect row;
            for (const QPushButton* button : canvas.findChildren<QPushButton*>())
                if (button->isVisible()) row |= button->geometry();
            const QRectF inner = row.adjusted(1, 1, -1, -1);  // The buttons are at whole pixels.
            QVERIFY(!overlapsAny(inner, occupiedBoxes(canvas.scene(), canvas.nodeLayout())));
            for (const QPointF point : {inner.topLeft(), inner.topRight(), inner.bottomLeft(), inner.bottomRight()})
                QVERIFY(!canvas.hitTest(point).card);

            const QRectF tip = canvas.freeBoxNear(canvas.nodeBounds(node), {110, 30});
            QVERIFY(!tip.intersects(inner) && !overlapsAny(tip, occupiedBoxes(canvas.scene(), canvas.nodeLayout())));
        }
    }

    void tabReachesButtonsOfFocusedItem() {
        Fixture f;
        QTest::keyClick(&f.canvas, Qt::Key_Down);
        QTest::keyClick(&f.canvas, Qt::Key_Tab);
        QVERIFY(f.button(u"cutLink"_s)->hasFocus());

        f.cut(NodeId{1}, NodeId{2});
        QTRY_VERIFY(f.canvas.hasFocus());
        QTest::keyClick(&f.canvas, Qt::Key_Right);
        QTest::keyClick(&f.canvas, Qt::Key_Tab);
        QVERIFY(f.button(u"crashNode"_s)->hasFocus());
    }

    void unavailableButtonStatesReason() {
        Fixture f;
        f.sink.reason = u"This is a recording."_s;
        QTest::mouseClick(&f.canvas, Qt::LeftButton, {}, f.center(2));
        QVERIFY(!f.button(u"crashNode"_s)->isEnabled());
        QCOMPARE(f.button(u"crashNode"_s)->toolTip(), f.sink.reason);
    }

    void exportedCanvasHasNoButtons() {
        Fixture f;
        f.canvas.hide();
        f.canvas.setAttribute(Qt::WA_DontShowOnScreen);
        f.canvas.show();
        f.cut(NodeId{1}, NodeId{2});
        f.canvas.updateControls();
        QCOMPARE(f.visibleButtons(), QStringList());
    }

    /// The notes next to nodes describe their processes. They appear only in the live view and only for running nodes.
    void showsNotesOnlyWhileLive() {
        Fixture f;
        f.batches.add(VirtualTime::ofMs(5), 3, trace::NodeKilled{});
        f.flush();
        const QString before = f.canvas.toolTipFor(f.center(1));
        f.canvas.setNodeToolTipNotes({{NodeId{1}, u"12.0 % CPU"_s}, {NodeId{3}, u"1.0 % CPU"_s}});
        QCOMPARE(f.canvas.toolTipFor(f.center(1)), before + u"\n12.0 % CPU"_s);
        QVERIFY(!f.canvas.toolTipFor(f.center(3)).contains(u"CPU"_s));
        f.canvas.grab();
        f.index.seekToTime(VirtualTime::ofMs(1));
        QVERIFY(!f.canvas.toolTipFor(f.center(1)).contains(u"CPU"_s));
        f.index.goLive();
        f.canvas.setNodeToolTipNotes({});
        QCOMPARE(f.canvas.toolTipFor(f.center(1)), before);
    }

    void cardsNameOnlyTheirOwnProcess() {
        Fixture f;
        f.batches.add(VirtualTime::ofMs(5), 1, trace::NodeKilled{});
        f.batches.add(VirtualTime::ofMs(9), 1, trace::NodeStarted{2});
        f.flush();
        f.canvas.setProcessLabels({{NodeId{1}, u"restarted"_s}, {NodeId{2}, u"original"_s}});
        const auto isPainted = [&f](const QString& text) {
            return std::ranges::count(test::TextRecorder(f.canvas).texts, text, &test::PaintedText::text) == 1;
        };
        QVERIFY(isPainted(u"restarted"_s) && isPainted(u"original"_s));

        f.index.seekToTime(VirtualTime::ofMs(1));
        QVERIFY(!isPainted(u"restarted"_s) && isPainted(u"original"_s));
    }

    void everyNodeNamesItsProcess_data() {
        QTest::addColumn<int>("voters");
        QTest::addColumn<bool>("isPartitioned");
        QTest::addColumn<QSize>("size");
        QTest::newRow("cards above a tall log") << 5 << false << QSize(820, 300);
        QTest::newRow("circles in a partition") << 5 << true << QSize(820, 300);
        QTest::newRow("a ring of circles") << 9 << false << QSize(1460, 560);
    }
    void everyNodeNamesItsProcess() {
        QFETCH(int, voters);
        QFETCH(bool, isPartitioned);
        QFETCH(QSize, size);
        SimulatorFixture bench(voters);
        if (isPartitioned) bench.executeCommand("cut 1,2,3<->4,5");

        TopologyCanvas canvas(bench.index, bench.view, bench);
        std::map<NodeId, QString> labels;
        for (const NodeId node : bench.index.membership().voters.nodes())
            labels[node] = u"PID 29406 · port 2181"_s;
        canvas.setProcessLabels(labels);
        canvas.resize(size);
        canvas.grab();

        QString painted;
        for (const test::PaintedText& each : QList(test::TextRecorder(canvas).texts))
            painted += each.text;
        QCOMPARE(painted.count(u"PID 29406"_s), voters);
        QCOMPARE(painted.count(u"port 2181"_s), voters);
        QVERIFY(!canvas.nodeLayout().sides.front().tallyBox.isNull());
    }

    void returnKeyTooltipUpdatesLive() {
        Fixture f;
        QTest::keyClick(&f.canvas, Qt::Key_Return);
        QVERIFY(QToolTip::isVisible());
        QVERIFY(!QToolTip::text().contains(u"is down"_s));
        f.batches.add(VirtualTime::ofMs(5), 1, trace::NodeKilled{});
        f.flush();
        QTRY_VERIFY(QToolTip::text().startsWith(u"Node 1 is not running"_s));
    }

    void tooltipsDescribeLinkAndNodeFaults() {
        Fixture f;
        f.batches.add(VirtualTime::ofMs(5), 0,
                      trace::FaultChanged{FaultKind::Delay, true, NodeId{1}, NodeId{2}, VirtualTime::ofMs(200).us});
        f.batches.add(VirtualTime::ofMs(5), 0,
                      trace::FaultChanged{FaultKind::Clog, true, NodeId{1}, NodeId{2}, VirtualTime::ofMs(1505).us});
        f.batches.add(VirtualTime::ofMs(5), 2, trace::FaultChanged{FaultKind::DiskFull, true, NodeId{2}});
        f.batches.add(VirtualTime::ofMs(5), 2,
                      trace::FaultChanged{FaultKind::Slow, true, NodeId{2}, {}, VirtualTime::ofMs(20).us});
        f.flush();
        const QString link = f.canvas.toolTipFor(f.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.7));
        QVERIFY2(link.contains(QStringLiteral("1→2 +200 ms")), qPrintable(link));
        QVERIFY2(link.contains(QStringLiteral("stalled, 1.5 s left")), qPrintable(link));
        const QString node = f.canvas.toolTipFor(f.center(2));
        QVERIFY2(node.contains(QStringLiteral("disk full")), qPrintable(node));
        QVERIFY2(node.contains(QStringLiteral("slow: 20 ms/event")), qPrintable(node));
    }
};

QTEST_MAIN(TestTopologyCanvas)

}  // namespace tst_topology_canvas

#include "tst_topology_canvas.moc"
