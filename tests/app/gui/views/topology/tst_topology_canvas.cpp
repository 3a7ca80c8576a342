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

#include "app/gui/views/topology/topology_canvas.h"
#include "app/gui/views/topology/topology_commands.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"
#include "tests/support/scenes.h"
#include "tests/support/widgets.h"

namespace tst_topology_canvas {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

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

/// The canvas of three running nodes, with the keyboard focus.
struct ShownCanvas : test::HandwrittenRun {
    QString refusal;  ///< The reason why every command is unavailable, or an empty string.
    TopologyCanvas canvas{index, viewState, *this};

    ShownCanvas() {
        startNodes();
        flush();
        test::showWindow(canvas, {900, 600});
        canvas.setFocus();
    }
    QString disabledReason(const command::Command&) const override { return refusal; }

    /// Sends a message with zxid 1:5 at 10 ms.
    std::uint64_t send(int from, int to, trace::MessageKind kind, Time arrival = 20ms) {
        const auto sent = at(10ms).add(from, message(to, kind, Zxid::of(Epoch{1}, 5), arrival));
        flush();
        return sent;
    }
    void makeLeader(int node) {
        add(node, trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, test::nodeId(node), Epoch{1}, {}});
        flush();
    }
    void kill(int node) {
        at(5ms).add(node, trace::NodeKilled{});
        flush();
    }
    void cut(int from, int to) {
        at(5ms).add(0, trace::FaultChanged{FaultKind::Cut, true, test::nodeId(from), test::nodeId(to)});
        flush();
    }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(&canvas, key, modifiers); }
    void drag(QPoint from, QPoint to) {
        QTest::mousePress(&canvas, Qt::LeftButton, {}, from);
        QTest::mouseMove(&canvas, (from + to) / 2);
        QMouseEvent move(QEvent::MouseMove, to, canvas.mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(&canvas, &move);
        QTest::mouseRelease(&canvas, Qt::LeftButton, {}, to);
    }
    void hover(QPointF point) {
        QMouseEvent move(QEvent::MouseMove, point, canvas.mapToGlobal(point), Qt::NoButton, Qt::NoButton, {});
        QCoreApplication::sendEvent(&canvas, &move);
    }
    void clickNode(int node) { test::click(canvas, center(node)); }
    void clickButton(const char* name) const {
        EVENTUALLY_VERIFY2(visibleButtons().contains(QLatin1String(name)), name);
        test::click(button(name));
    }
    QMenu* openMenu(int node) {
        QContextMenuEvent event(QContextMenuEvent::Mouse, center(node), canvas.mapToGlobal(center(node)));
        QCoreApplication::sendEvent(&canvas, &event);
        return canvas.findChildren<QMenu*>(Qt::FindDirectChildrenOnly).last();
    }

    QImage image() { return canvas.grab().toImage(); }
    QPoint center(int node) const { return canvas.nodePosition(test::nodeId(node)).toPoint(); }
    QPushButton& button(const char* name) const { return test::child<QPushButton>(canvas, name); }
    QStringList visibleButtons() const {
        QStringList names;
        for (const QPushButton* each : canvas.findChildren<QPushButton*>())
            if (each->isVisible()) names << each->objectName();
        return names;
    }
};

}  // namespace

class TestTopologyCanvas : public QObject {
    Q_OBJECT
private slots:
    void timesOutOnlyFollowers() {
        test::HandwrittenRun election;
        election.startNodes();
        for (int node = 1; node <= 3; ++node) {
            const trace::Phase phase = node == 2 ? trace::Phase::Candidate : trace::Phase::Waiting;
            election.add(node, trace::RoleChanged{trace::Role::Looking, phase, NodeId{}, Epoch{1}, {}});
        }
        election.flush();

        QWidget canvas;
        const TopologyCommands commands(election.index, election.viewState, election, canvas);
        QMenu menu;
        commands.fillItemMenu(menu, NodeId{1});
        for (QAction* action : menu.actions())
            if (action->text() == TopologyCommands::tr("Time out all followers")) action->trigger();
        QVERIFY(election.submitted.value(0).contains(u"all not 2"_s));
    }

    void clickSelectsAndKeyKills() {
        ShownCanvas topology;
        QSignalSpy changed(&topology.viewState, &ViewState::selectionChanged);
        topology.clickNode(2);
        QCOMPARE(topology.viewState.selectedNode().value, 2);
        QCOMPARE(changed.size(), 1);
        topology.press(Qt::Key_K, Qt::ControlModifier);
        topology.press(Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(topology.submitted, QStringList({u"kill 2"_s, u"restart 2"_s}));
    }

    void linkIsCutAndHealedByMouseAndKey() {
        ShownCanvas topology;
        const QPoint on = topology.canvas.pointOnLink({NodeId{1}, NodeId{3}}, 0.2).toPoint();
        test::click(topology.canvas, on);
        topology.press(Qt::Key_X, Qt::ControlModifier);
        topology.press(Qt::Key_H, Qt::ControlModifier);
        QCOMPARE(topology.submitted, QStringList({u"cut 1<->3"_s, u"heal 1<->3"_s}));
    }

    void clickOnBackgroundDeselectsLink() {
        ShownCanvas topology;
        const QPoint on = topology.canvas.pointOnLink({NodeId{1}, NodeId{3}}, 0.2).toPoint();
        test::click(topology.canvas, on);
        QCOMPARE(topology.canvas.focusedItem().second.value, 3);
        test::click(topology.canvas, {5, 5});
        QVERIFY(!topology.canvas.focusedItem().second);
    }

    void arrowKeysNavigateNodesAndLinks() {
        ShownCanvas topology;
        topology.press(Qt::Key_Right);
        QCOMPARE(topology.canvas.focusedItem().first.value, 2);

        topology.press(Qt::Key_Down);
        QCOMPARE(topology.canvas.focusedItem().second.value, 1);

        topology.press(Qt::Key_X, Qt::ControlModifier);
        QCOMPARE(topology.submitted, QStringList{u"cut 2<->1"_s});

        topology.press(Qt::Key_Up);
        topology.press(Qt::Key_X, Qt::ControlModifier);
        QCOMPARE(topology.submitted.last(), u"cut 2<->all"_s);
    }

    /// Alt+Left navigates history, so pressing Alt must not reveal the focus indicator.
    void modifierAloneDoesNotShowFocus() {
        ShownCanvas topology;
        const QImage before = topology.image();
        for (const Qt::Key key : {Qt::Key_Alt, Qt::Key_Control, Qt::Key_Shift})
            topology.press(key);
        QVERIFY(alike(topology.image(), before));
        topology.press(Qt::Key_Right);
        QVERIFY(!alike(topology.image(), before));
    }

    void shortcutsActOnNodeSelectedElsewhere() {
        ShownCanvas topology;
        topology.press(Qt::Key_Down);
        QCOMPARE(topology.canvas.focusedItem().second.value, 2);
        topology.viewState.selectNode(NodeId{1});
        topology.press(Qt::Key_X, Qt::ControlModifier);
        QCOMPARE(topology.submitted, QStringList{u"cut 1<->all"_s});
    }

    /// A node's menu offers each fault, or its recovery command while the fault is active.
    void menuOffersOnlyApplicableActions() {
        ShownCanvas topology;
        const auto find = [](const QMenu* menu, const QString& command) -> QAction* {
            for (QAction* action : menu->actions())
                if (action->toolTip() == command) return action;
            return nullptr;
        };
        QMenu* menu = topology.openMenu(1);
        QTest::keyClick(menu, Qt::Key_Down);
        QVERIFY2(menu->activeAction() == menu->actions().at(1), "keyboard navigation must skip the title");
        QVERIFY(!find(menu, u"restart 1"_s));
        QAction* kill = find(menu, u"kill 1"_s);
        QVERIFY(kill);
        QVERIFY(kill->isEnabled());
        kill->trigger();
        QCOMPARE(topology.submitted, QStringList{u"kill 1"_s});
        menu->close();

        topology.canvas.setReducedMotion(true);
        topology.kill(1);
        for (const auto& [from, to] : {std::pair{1, 2}, {2, 1}, {1, 3}, {3, 1}})
            topology.cut(from, to);
        menu = topology.openMenu(1);
        QVERIFY(!find(menu, u"kill 1"_s));
        QVERIFY(find(menu, u"restart 1"_s));
        QVERIFY(find(menu, u"heal 1<->all"_s));
        menu->close();
    }

    void menuExpandsTransactionLog() {
        ShownCanvas topology;
        topology.viewState.setLogCollapsed(true);
        QMenu* menu = topology.openMenu(2);
        for (QAction* action : menu->actions())
            if (action->text() == u"Show transaction log"_s) action->trigger();
        QVERIFY(!topology.viewState.isLogCollapsed());
        QCOMPARE(topology.viewState.selectedNode().value, 2);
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
        test::SimulatedRun ensemble({.voterCount = 5, .observerCount = 1});
        const auto prepare = [&](TopologyCanvas& canvas) {
            canvas.resize(width, 600);
            canvas.setTheme(darkTheme());
            canvas.setPaused(true);  // While time runs, the votes that have labels depend on the earlier frames.
            canvas.zoomBy(zoom, {width / 2.0, 300});
        };

        const auto imageOf = [&](TopologyCanvas& canvas) {
            QImage out(canvas.size(), QImage::Format_ARGB32_Premultiplied);
            canvas.render(&out);
            return out;
        };

        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        prepare(canvas);
        const auto asFresh = [&] {
            TopologyCanvas fresh(ensemble.index, ensemble.viewState, ensemble);
            prepare(fresh);
            fresh.setTime(ensemble.index.now());
            return alike(imageOf(canvas), imageOf(fresh));
        };

        for (const char* commandText : {"client ada at all", "client ada: create -s /a", "kill 2", "freeze 1",
                                        "restart 2", "thaw 1", "hold 3->4", "kill leader", "heal all", "restart all"}) {
            ensemble.execute(commandText);
            for (int i = 0; i < 12; ++i) {
                ensemble.pass(i < 8 ? 7ms : 400ms);
                // Deselecting changes the links too, so the whole canvas is repainted.
                if (i == 6) ensemble.viewState.selectNode(NodeId{});
                if (i == 10) ensemble.viewState.selectNode(NodeId{2});
                QVERIFY2(asFresh(), qPrintable(u"frame %1 after %2"_s.arg(i).arg(QLatin1String(commandText))));
            }
        }
    }

    void messageMovesWithTime() {
        ShownCanvas topology;
        topology.send(1, 2, trace::MessageKind::Proposal);
        topology.canvas.setTime(Time(12ms));
        const QImage early = topology.image();
        topology.canvas.setTime(Time(18ms));
        QVERIFY(early != topology.image());
    }

    void clickOnMessageSelectsItsRecord() {
        ShownCanvas topology;
        const auto sent = topology.send(1, 2, trace::MessageKind::Proposal);
        topology.canvas.setTime(Time(15ms));
        topology.canvas.grab();
        const QPoint at = topology.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.5).toPoint();
        QVERIFY(topology.canvas.toolTipFor(at).contains(u"PROPOSAL 1:5"_s));
        QVERIFY(topology.canvas.toolTipFor(at).contains(u"Arrives in 5 ms"_s));
        test::click(topology.canvas, at);
        QCOMPARE(topology.viewState.selectedRecord(), quint64{sent});
    }

    void hiddenMessagesAreNotDrawn() {
        ShownCanvas topology;
        topology.canvas.setTime(Time(10ms));
        const QImage nothing = topology.image();
        topology.send(1, 2, trace::MessageKind::Ping);
        topology.canvas.setTime(Time(15ms));
        const QPoint at = topology.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.5).toPoint();
        QCOMPARE(topology.image(), nothing);
        QVERIFY(!topology.canvas.toolTipFor(at).contains(u"PING"_s));

        topology.viewState.setPingsShown(true);
        QVERIFY(topology.image() != nothing);
        QVERIFY(topology.canvas.toolTipFor(at).contains(u"PING"_s));
    }

    void reducedMotionStopsAnimation() {
        ShownCanvas topology;
        topology.canvas.setReducedMotion(true);
        topology.send(1, 2, trace::MessageKind::Proposal, 2s);
        topology.canvas.setTime(Time(20ms));
        const QImage early = topology.image();
        topology.canvas.setTime(Time(900ms));
        QCOMPARE(topology.image(), early);
        topology.canvas.setReducedMotion(false);
        QVERIFY(topology.image() != early);
    }

    void barDisappearsWithItsTimer() {
        ShownCanvas topology;
        topology.makeLeader(1);
        topology.clickNode(1);
        const QImage none = topology.image();
        topology.at(10ms).add(1, trace::TimerSet{TimerKind::LeaderTick, Time(100ms)});
        topology.flush();
        QVERIFY(topology.image() != none);

        PaintCount count(topology.canvas);
        count.take();
        topology.canvas.setTime(Time(101ms));
        QCOMPARE(count.take(), 1);
        QCOMPARE(topology.image(), none);

        topology.canvas.setTime(Time(120ms));
        QCOMPARE(count.take(), 1);  // caused by grab()
    }

    /// With reduced motion, a batch repaints the canvas only if it changes more than the remaining time of the timers
    /// of the selected node.
    void reducedMotionRepaintsOnlyOnChange() {
        ShownCanvas topology;
        topology.canvas.setReducedMotion(true);
        topology.makeLeader(1);
        topology.clickNode(1);
        PaintCount count(topology.canvas);
        const auto paintedAfter = [&](Time moment, int node, const trace::Event& event) {
            topology.at(moment).add(node, event);
            topology.flush();
            return count.take();
        };

        const trace::TimerSet timer{TimerKind::LeaderTick, Time(5s)};
        count.take();
        for (int ms = 10; ms < 240; ms += 10)
            QCOMPARE(paintedAfter(ms * 1ms, 1, timer), 0);
        QCOMPARE(paintedAfter(260ms, 1, timer), 1);
        QCOMPARE(paintedAfter(270ms, 1, timer), 0);
        QCOMPARE(paintedAfter(280ms, 1, topology.message(2, trace::MessageKind::Proposal, {}, 290ms)), 1);
        QCOMPARE(paintedAfter(300ms, 3, trace::NodeKilled{}), 1);
    }

    /// Nothing is painted while only heartbeats are in flight. During a partition, its duration is repainted once per
    /// second.
    void idleEnsembleIsNotRepainted() {
        test::SimulatedRun ensemble({.voterCount = 5, .observerCount = 1});
        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        test::showWindow(canvas, {900, 600});
        PaintCount count(canvas);
        const auto paintsIn = [&](int frames) {
            int paints = 0;
            for (int i = 0; i < frames; ++i) {
                ensemble.pass(16ms);
                canvas.setTime(ensemble.index.now() + Time(8ms));
                paints += count.take();
            }
            return paints;
        };

        ensemble.pass(1s);
        count.take();
        QCOMPARE(paintsIn(300), 0);

        ensemble.execute("cut 5<->all");
        EVENTUALLY_VERIFY(canvas.currentLayout().nodes == canvas.nodeLayout().nodes);

        ensemble.pass(20s);
        count.take();
        const int paints = paintsIn(300);
        QVERIFY2(paints >= 4 && paints <= 6, qPrintable(QString::number(paints)));

        ensemble.execute("heal all");
        QVERIFY(paintsIn(300) > 0);
    }

    /// Nodes slide to their sides of a partition, or jump there with reduced motion.
    void partitionMovesNodesOnce() {
        test::SimulatedRun ensemble({.voterCount = 5});
        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        test::showWindow(canvas, {900, 600});
        canvas.grab();
        const QPointF whole = canvas.nodePosition(NodeId{5});
        ensemble.execute("cut 1,2,3<->4,5");
        QCOMPARE(canvas.nodePosition(NodeId{5}), whole);
        EVENTUALLY_VERIFY(canvas.currentLayout().nodes == canvas.nodeLayout().nodes);
        QVERIFY(canvas.regionBounds(1).contains(canvas.nodeBounds(NodeId{5})));

        canvas.setReducedMotion(true);
        ensemble.execute("heal all");
        QCOMPARE(canvas.nodePosition(NodeId{5}), whole);
    }

    void copiesViewAsText() {
        ShownCanvas topology;
        topology.send(1, 2, trace::MessageKind::Proposal);
        topology.send(1, 3, trace::MessageKind::Ping);
        topology.at(12ms).add(2, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
        topology.at(12ms).add(0, trace::FaultChanged{FaultKind::Cut, true, NodeId{3}, NodeId{1}});
        topology.flush();
        test::child<QAction>(topology.canvas, "copyAsText").trigger();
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
        ShownCanvas topology;
        const auto sent = topology.send(1, 2, trace::MessageKind::Proposal);
        topology.canvas.setTime(Time(15ms));
        topology.clickNode(2);
        const auto lightness = [&](QPointF at) { return topology.image().pixelColor(at.toPoint()).lightness(); };
        const QPointF beside(0, 40);
        const QPointF two = topology.center(2) + beside;
        const QPointF three = topology.center(3) + beside;
        const QPointF corner(3, 3);
        const int litTwo = lightness(two);
        const int litThree = lightness(three);
        const int litCorner = lightness(corner);
        topology.canvas.setSpotlightEnabled(true);
        QCOMPARE(lightness(two), litTwo);

        const int darkThree = lightness(three);
        QVERIFY(darkThree < litThree);
        QVERIFY(lightness(corner) < litCorner);

        topology.viewState.selectNode(NodeId{3});  // as another panel does
        QVERIFY(lightness(three) > darkThree);
        QVERIFY(lightness(two) < litTwo);

        topology.viewState.selectNode(NodeId{2});
        topology.viewState.selectRecord(sent);
        const QPointF message = topology.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.5) + QPointF(0, 18);
        QVERIFY(lightness(two) < litTwo);
        const int litMessage = lightness(message);
        topology.canvas.setSpotlightEnabled(false);
        QCOMPARE(lightness(message), litMessage);
        QCOMPARE(lightness(corner), litCorner);
    }

    void wheelZoomsAroundTheMouse() {
        ShownCanvas topology;
        const QPoint at = topology.center(2);
        QWheelEvent wheel(at, topology.canvas.mapToGlobal(at), {}, {0, 120}, Qt::NoButton, Qt::NoModifier,
                          Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&topology.canvas, &wheel);
        QVERIFY(topology.canvas.zoom().scale > 1);
        QVERIFY((topology.canvas.nodePosition(NodeId{2}) - at).manhattanLength() < 2);

        test::click(topology.canvas, topology.canvas.nodePosition(NodeId{3}).toPoint());
        QCOMPARE(topology.canvas.focusedItem().first.value, 3);

        topology.press(Qt::Key_0);
        QCOMPARE(topology.canvas.zoom(), Camera{});

        topology.press(Qt::Key_Minus);
        QVERIFY(topology.canvas.zoom().scale < 1);
    }

    void pansOnlyWhileZoomed() {
        ShownCanvas topology;
        topology.drag({20, 60}, {80, 90});
        topology.press(Qt::Key_Right, Qt::ShiftModifier);
        QCOMPARE(topology.canvas.zoom(), Camera{});

        topology.canvas.zoomBy(1, {});
        topology.drag({20, 60}, {520, 360});
        QCOMPARE(topology.canvas.zoom().offset, QPointF(500, 300));
        topology.press(Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(topology.canvas.zoom().offset.x() < 500);
        QCOMPARE(topology.submitted, QStringList());

        topology.clickButton("resetZoom");
        QCOMPARE(topology.canvas.zoom(), Camera{});
        EVENTUALLY_VERIFY(!topology.button("resetZoom").isVisible());
    }

    void dragCutsCrossedLinksUnlessCanceled() {
        ShownCanvas topology;
        QTest::mousePress(&topology.canvas, Qt::LeftButton, {}, {20, 300});
        topology.hover({880, 300});
        EVENTUALLY_COMPARE(std::ranges::count(topology.canvas.scene().links, true, &LinkItem::hasHalo), 2);
        topology.press(Qt::Key_Escape);
        QTest::mouseRelease(&topology.canvas, Qt::LeftButton, {}, {880, 300});
        QCOMPARE(topology.submitted, QStringList());

        topology.drag({20, 300}, {880, 300});
        QCOMPARE(topology.submitted, (QStringList{u"cut 1<->2"_s, u"cut 1<->3"_s}));
    }

    void hoveredLinkOffersCutAndThenHeal() {
        ShownCanvas topology;
        topology.hover(topology.canvas.pointOnLink({NodeId{3}, NodeId{1}}, 0.2));
        QVERIFY(topology.canvas.scene().links.at(1).hasHalo);
        topology.clickButton("cutLink");

        topology.cut(1, 3);
        topology.clickButton("healLink");
        QCOMPARE(topology.submitted, (QStringList{u"cut 1<->3"_s, u"heal 1<->3"_s}));

        topology.hover({5, 5});
        QCOMPARE(topology.visibleButtons(), QStringList());
    }

    void pointerSurvivesRemovalOfHoveredLink() {
        test::SimulatedRun ensemble({.voterCount = 4});
        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        test::showWindow(canvas, {900, 600});
        const auto hoverOverLink = [&canvas](int from, int to) {
            const QPointF point = canvas.pointOnLink({test::nodeId(from), test::nodeId(to)}, 0.2);
            QMouseEvent move(QEvent::MouseMove, point, canvas.mapToGlobal(point), Qt::NoButton, Qt::NoButton, {});
            QCoreApplication::sendEvent(&canvas, &move);
        };

        canvas.setReducedMotion(true);
        hoverOverLink(2, 3);
        EVENTUALLY_VERIFY(test::child<QPushButton>(canvas, "cutLink").isVisible());

        ensemble.executeEach({"remove-server 3"}, 5s);
        QCOMPARE(canvas.scene().nodes.size(), 3U);
        hoverOverLink(1, 2);
        EVENTUALLY_VERIFY(canvas.scene().links.at(0).hasHalo);
    }

    void tooltipCoversNoButton() {
        ShownCanvas topology;
        for (const QPointF point : {topology.canvas.pointOnLink({NodeId{1}, NodeId{3}}, 0.35),
                                    topology.canvas.nodeBounds(NodeId{1}).topLeft() + QPointF(10, 2)}) {
            topology.hover(point);
            QHelpEvent help(QEvent::ToolTip, point.toPoint(), topology.canvas.mapToGlobal(point.toPoint()));
            QCoreApplication::sendEvent(&topology.canvas, &help);

            const QWidgetList windows = QApplication::topLevelWidgets();
            const auto tip = std::ranges::find(windows, Qt::ToolTip, &QWidget::windowType);
            QVERIFY(tip != windows.end() && (*tip)->isVisible());
            const QRect buttons =
                topology.canvas.controlsBox().toRect().translated(topology.canvas.mapToGlobal(QPoint()));
            QVERIFY(!buttons.isEmpty() && !buttons.intersects((*tip)->geometry()));
        }
    }

    void partitionOffersHeal() {
        ShownCanvas topology;
        for (const int other : {1, 2}) {
            topology.cut(3, other);
            topology.cut(other, 3);
        }

        EVENTUALLY_VERIFY(topology.canvas.currentLayout().nodes == topology.canvas.nodeLayout().nodes);
        topology.hover(topology.canvas.regionBounds(0).topRight() + QPointF(10, 50));
        topology.clickButton("healPartition");
        QCOMPARE(topology.submitted, QStringList{u"heal 1,2<->3"_s});
    }

    void linkMenuOffersEachDirection() {
        ShownCanvas topology;
        topology.cut(3, 1);
        topology.hover(topology.canvas.pointOnLink({NodeId{1}, NodeId{3}}, 0.2));
        topology.clickButton("itemMenu");

        auto& menu = test::child<QMenu>(topology.canvas);
        for (QAction* action : menu.actions())
            action->trigger();
        menu.close();
        QCOMPARE(topology.submitted.mid(0, 5).join(u';'),
                 u"cut 1<->3;cut 1->3;heal 3->1;delay 1->3 200ms;delay 3->1 200ms"_s);
    }

    void linkButtonsDoNotCoverPausedMessage() {
        ShownCanvas topology;
        topology.send(1, 3, trace::MessageKind::Proposal);
        topology.canvas.setTime(Time(15ms));
        topology.canvas.setPaused(true);
        topology.canvas.grab();

        const QPointF middle = topology.canvas.pointOnLink({NodeId{1}, NodeId{3}}, 0.5);
        topology.hover(middle);
        topology.canvas.grab();
        QVERIFY(topology.canvas.hitTest(middle).message);
        QCOMPARE(topology.visibleButtons(), QStringList());
    }

    void hoveredCardOffersCrashAndThenRestart() {
        ShownCanvas topology;
        topology.hover(topology.center(2));
        topology.clickButton("crashNode");

        topology.kill(2);
        EVENTUALLY_VERIFY(topology.visibleButtons().contains(u"restartNode"_s));
        QCOMPARE(topology.button("restartNode").accessibleName(), u"Restart (Node 2)"_s);
        // This is the end of a double-click on Crash.
        QTest::mouseDClick(&topology.button("restartNode"), Qt::LeftButton);
        QTest::mouseRelease(&topology.button("restartNode"), Qt::LeftButton);
        topology.clickButton("restartNode");
        QCOMPARE(topology.submitted, (QStringList{u"kill 2"_s, u"restart 2"_s}));
    }

    void buttonsAreInHeaderOfTheirCard() {
        ShownCanvas topology;
        for (const int node : {1, 2, 3}) {
            topology.hover(topology.center(node));
            const QRectF card = topology.canvas.nodeBounds(test::nodeId(node));
            const qreal headerHeight = CardHeaderHeight * topology.canvas.camera().scale;
            QVERIFY(card.adjusted(0, 0, 0, headerHeight - card.height()).contains(topology.canvas.controlsBox()));
        }
    }

    void clickOnChipShowsDetailsOfClient() {
        test::SimulatedRun ensemble;
        TopologyCanvas canvas(ensemble.index, ensemble.viewState, ensemble);
        canvas.setRequestTracker(ensemble.run.clients.requests);
        test::showWindow(canvas, {900, 600});
        ensemble.executeEach({"client ada at 1", "client ada: create /a"}, 20s);

        test::click(canvas, canvas.nodeBounds(NodeId{1}).topLeft().toPoint() + QPoint(15, -13));
        QCOMPARE(ensemble.viewState.selectedClient(), "ada");
        EVENTUALLY_VERIFY(canvas.scene().footnote.contains(u"create /a"_s));
    }

    void tabReachesButtonsOfFocusedItem() {
        ShownCanvas topology;
        topology.press(Qt::Key_Down);
        topology.press(Qt::Key_Tab);
        QVERIFY(topology.button("cutLink").hasFocus());

        topology.canvas.setFocus();
        topology.press(Qt::Key_Right);
        topology.press(Qt::Key_Tab);
        QVERIFY(topology.button("crashNode").hasFocus());
    }

    void unavailableButtonStatesReason() {
        ShownCanvas topology;
        topology.refusal = u"This is a recording."_s;
        topology.clickNode(2);
        QVERIFY(!topology.button("crashNode").isEnabled());
        QCOMPARE(topology.button("crashNode").toolTip(), topology.refusal);
    }

    void exportedCanvasHasNoButtons() {
        ShownCanvas topology;
        topology.canvas.hide();
        topology.canvas.setAttribute(Qt::WA_DontShowOnScreen);
        topology.canvas.show();
        topology.canvas.suggestItem(NodeId{1});
        topology.canvas.updateControls();
        QCOMPARE(topology.visibleButtons(), QStringList());
    }

    /// The notes next to nodes describe their processes. They appear only in the live view and only for running nodes.
    void showsNotesOnlyWhileLive() {
        ShownCanvas topology;
        topology.kill(3);
        const QString before = topology.canvas.toolTipFor(topology.center(1));
        topology.canvas.setNodeToolTipNotes({{NodeId{1}, u"12.0 % CPU"_s}, {NodeId{3}, u"1.0 % CPU"_s}});
        QCOMPARE(topology.canvas.toolTipFor(topology.center(1)), before + u"\n12.0 % CPU"_s);
        QVERIFY(!topology.canvas.toolTipFor(topology.center(3)).contains(u"CPU"_s));

        topology.canvas.grab();
        topology.index.seekToTime(Time(1ms));
        QVERIFY(!topology.canvas.toolTipFor(topology.center(1)).contains(u"CPU"_s));

        topology.index.goLive();
        topology.canvas.setNodeToolTipNotes({});
        QCOMPARE(topology.canvas.toolTipFor(topology.center(1)), before);
    }

    void detailsOfSelectedCardNameItsOwnProcess() {
        ShownCanvas topology;
        topology.kill(1);
        topology.at(9ms).add(1, trace::NodeStarted{2});
        topology.flush();
        topology.canvas.setProcessLabels({{NodeId{1}, u"restarted"_s}, {NodeId{2}, u"original"_s}});
        const auto namesProcess = [&topology](int node, const QString& label) {
            topology.viewState.selectNode(test::nodeId(node));
            const QList<test::PaintedText> texts = test::TextRecorder(topology.canvas).texts;
            return std::ranges::any_of(texts, [&label](const auto& each) { return each.text.contains(label); });
        };
        QVERIFY(namesProcess(1, u"restarted"_s));
        QVERIFY(!namesProcess(1, u"original"_s));

        topology.index.seekToTime(Time(1ms));
        QVERIFY(!namesProcess(1, u"restarted"_s));
        QVERIFY(namesProcess(2, u"original"_s));
    }

    void returnKeyTooltipUpdatesLive() {
        ShownCanvas topology;
        topology.press(Qt::Key_Return);
        QVERIFY(QToolTip::isVisible());
        QVERIFY(!QToolTip::text().contains(u"is down"_s));
        topology.kill(1);
        EVENTUALLY_VERIFY(QToolTip::text().startsWith(u"Node 1 is not running"_s));
    }

    void tooltipsDescribeLinkAndNodeFaults() {
        ShownCanvas topology;
        topology.at(5ms).add(0, trace::FaultChanged{FaultKind::Delay, true, NodeId{1}, NodeId{2}, Time(200ms).us});
        topology.at(5ms).add(0, trace::FaultChanged{FaultKind::Clog, true, NodeId{1}, NodeId{2}, Time(1505ms).us});
        topology.at(5ms).add(2, trace::FaultChanged{FaultKind::DiskFull, true, NodeId{2}});
        topology.at(5ms).add(2, trace::FaultChanged{FaultKind::Slow, true, NodeId{2}, {}, Time(20ms).us});
        topology.flush();
        const QString link = topology.canvas.toolTipFor(topology.canvas.pointOnLink({NodeId{1}, NodeId{2}}, 0.7));
        QVERIFY2(link.contains(u"1→2 +200 ms"_s), qPrintable(link));
        QVERIFY2(link.contains(u"stalled, 1.5 s left"_s), qPrintable(link));

        const QString node = topology.canvas.toolTipFor(topology.center(2));
        QVERIFY2(node.contains(u"disk full"_s), qPrintable(node));
        QVERIFY2(node.contains(u"slow: 20 ms/event"_s), qPrintable(node));
    }
};

QTEST_MAIN(TestTopologyCanvas)

}  // namespace tst_topology_canvas

#include "tst_topology_canvas.moc"
