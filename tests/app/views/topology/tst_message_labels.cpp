// Tests that the nodes, quorum tallies and message labels of the topology view do not overlap.
#include <QTest>

#include "app/views/topology/card_layout.h"
#include "app/views/topology/message_card_layer.h"
#include "app/views/topology/scene_painter.h"
#include "tests/support/simulator_fixture.h"

namespace tst_message_labels {

using namespace qs;
using namespace qs::app;

namespace {

/// The size of the topology view above the transaction log, in windows of 1280x720, 1440x900 and 1920x1080 pixels.
constexpr QSize CanvasSizes[] = {{1204, 310}, {1300, 470}, {1260, 480}};

}  // namespace

class TestMessageLabels : public QObject {
    Q_OBJECT
private slots:
    void nodesAndTalliesStayOnTheirSide() {
        for (const QSize size : {CanvasSizes[0], CanvasSizes[1], QSize(760, 310), QSize(1844, 900)}) {
            for (int voters = 1; voters <= 9; ++voters) {
                for (int observers = 0; observers <= 2; observers += 2) {
                    for (int minority = 0; 2 * minority <= voters; ++minority) {
                        const Membership membership = Membership::ofSize(voters, observers);
                        std::vector<NodeSet> sides(minority == 0 ? 0 : 2);
                        for (const NodeId node : membership.allMembers().nodes())
                            if (minority > 0) sides[node.value <= minority ? 1 : 0].insert(node);
                        const TopologyLayout layout = computeCardLayout(membership, sides, size);
                        const QByteArray name = QStringLiteral("%1+%2 nodes, %3 cut off, %4 wide")
                                                    .arg(voters)
                                                    .arg(observers)
                                                    .arg(minority)
                                                    .arg(size.width())
                                                    .toUtf8();
                        for (const auto& [node, center] : layout.nodeCenters) {
                            const QRectF area = usableArea(layout.sideOf(node), size, 1).adjusted(-1, -1, 1, 1);
                            const QRectF tally = quorumTallyBox(layout, node);
                            const QRectF frame = sides.empty() ? area : layout.sideOf(node).box;
                            QVERIFY2(tally.isNull() || (frame.contains(tally) && !overlapsAnyNode(layout, tally)),
                                     name);
                            if (!layout.hasCards()) continue;
                            QVERIFY2(area.contains(nodeRect(layout, node)), name);
                            for (const auto& other : layout.nodeCenters)
                                QVERIFY2(other.first == node ||
                                             !nodeRect(layout, other.first).intersects(nodeRect(layout, node)),
                                         name);
                        }
                    }
                }
            }
        }
    }

    void commonEnsemblesGetCards() {
        for (const QSize size : CanvasSizes) {
            for (int voters = 1; voters <= 5; ++voters)
                QVERIFY2(computeCardLayout(Membership::ofSize(voters, 0), {}, size).hasCards(),
                         QByteArray::number(voters));
            QVERIFY(computeCardLayout(Membership::ofSize(3, 0), {NodeSet(0b110), NodeSet(0b1000)}, size).hasCards());
            QVERIFY(computeCardLayout(Membership::ofSize(5, 0), {NodeSet(0b1110), NodeSet(0b110000)}, size).hasCards());
            QVERIFY(!computeCardLayout(Membership::ofSize(9, 0), {}, size).hasCards());
        }
    }

    void labelsDoNotOverlap_data() {
        QTest::addColumn<int>("voters");
        QTest::addColumn<QSize>("size");
        for (const int voters : {3, 5, 9})
            for (const QSize size : CanvasSizes)
                QTest::addRow("%d nodes, %d wide", voters, size.width()) << voters << size;
    }
    void labelsDoNotOverlap() {
        QFETCH(int, voters);
        QFETCH(QSize, size);
        SimulatorFixture bench(voters);
        const TopologyLayout layout = computeCardLayout(bench.index.membership(), {}, size);
        MessageCardLayer messages(bench.index, bench.view);
        bench.executeCommand("client ada at 1");
        bench.pass(500);
        int pills = 0;
        int dotsDuringWrites = 0;
        for (const char* commandText : {"client ada: create /hello a", "client ada: set /hello b", "kill leader"}) {
            bench.executeCommand(commandText);
            for (int ms = 0; ms < 400; ++ms) {
                bench.pass(1);
                const TopologyScene scene = buildScene(bench.index, bench.view, {});
                std::vector<QRectF> taken = occupiedBoxes(scene, layout);
                messages.placeMessageCards(scene, layout, bench.index.now(), MessageCardLayer::MotionMode::Moving, 0,
                                           taken);
                std::ptrdiff_t represented = 0;
                for (const MessageCardLayer::PlacedCard& card : messages.cards()) {
                    represented += card.messageCount;
                    if (card.isDot) {
                        dotsDuringWrites += commandText[0] == 'c';
                        continue;
                    }
                    QVERIFY(!overlapsAnyNode(layout, card.box));
                    QVERIFY(
                        std::ranges::none_of(taken, [&card](const QRectF& box) { return box.intersects(card.box); }));
                    taken.push_back(card.box);
                    ++pills;
                }
                QCOMPARE(represented, std::ranges::count_if(bench.index.inFlightMessages(), [&](const auto& each) {
                             return scene.visibleLinks.isMessageVisible(each.second, bench.view);
                         }));
            }
        }
        QVERIFY(pills > 100);
        // With five nodes in the smallest window, the shortest link has space for only one pill.
        const bool isCrowded = voters == 9 || (voters == 5 && size == CanvasSizes[0]);
        if (!isCrowded) QCOMPARE(dotsDuringWrites, 0);
    }
};

QTEST_MAIN(TestMessageLabels)

}  // namespace tst_message_labels

#include "tst_message_labels.moc"
