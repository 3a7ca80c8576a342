// Tests that the nodes, quorum tallies and message labels of the topology view do not overlap.
#include <QTest>

#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/message_card_layer.h"
#include "app/gui/views/topology/scene_painter.h"
#include "tests/support/runs.h"

namespace tst_message_labels {

using namespace qs;
using namespace qs::views;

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

    /// The sizes are those of a 1280x720 window with an open panel.
    void clientCardsStayNearTheirNodes() {
        for (const QSize size : {QSize(820, 300), QSize(820, 323)}) {
            for (const int voters : {4, 5}) {
                const TopologyLayout layout = computeCardLayout(Membership::ofSize(voters, 0), {}, size, 1, true);
                QVERIFY(layout.hasCards());

                std::vector<QRectF> occupied = nodeObstacles(layout, layout.sides.front().nodes);
                occupied.push_back(layout.sides.front().tallyBox);
                ClientCard card;
                card.node = NodeId{1};
                ClientCardPositions places;
                placeCards(places, {card}, layout, size, occupied);
                // The top node needs the top left corner. In a diamond, that is node 2.
                const QPointF center = places.at(card.node).center();
                QVERIFY(center.x() < size.width() / 2);
                QCOMPARE(center.y() < size.height() / 2, voters == 5);
            }
        }
    }

    void notificationCoversNoCard() {
        const TopologyLayout layout = computeCardLayout(Membership::ofSize(3, 0), {}, {820, 323});
        const QRectF node = nodeRect(layout, NodeId{2});
        const ClientMessage message{ClientMessage::Kind::Notification, QStringLiteral("NodeChildrenChanged"), {}};
        for (const qreal distance : {12, 160}) {
            const QRectF card(node.left() - distance - 130, node.top(), 130, ClientCardHeight);
            for (const qreal progress : {0.0, 0.5, 1.0}) {
                const QRectF pill = clientMessageBox(message, progress, NodeId{2}, {{NodeId{2}, card}}, layout);
                QVERIFY(!pill.isNull());
                QVERIFY(!pill.intersects(card));
                QVERIFY(!pill.intersects(node));
            }
        }
    }

    void nineNodesCoverNothing_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("isPartitioned");
        QTest::newRow("beside a panel") << QSize(820, 323) << false;
        QTest::newRow("partitioned") << QSize(820, 323) << true;
        QTest::newRow("side by side") << QSize(600, 270) << false;
        QTest::newRow("side by side above a tall log") << QSize(600, 247) << false;
        QTest::newRow("side by side in presenter mode") << QSize(640, 410) << false;
    }
    void nineNodesCoverNothing() {
        QFETCH(QSize, size);
        QFETCH(bool, isPartitioned);
        test::SimulatedRun ensemble({.voterCount = 9});
        std::vector<NodeSet> sides;
        if (isPartitioned) sides = {NodeSet(0b1011111000), NodeSet(0b0100000110)};
        const TopologyLayout layout = computeCardLayout(ensemble.index.membership(), sides, size);
        QVERIFY(!overlapsAnyLink(layout, layout.sides.front().tallyBox));

        TopologyScene scene = buildScene(ensemble.index, ensemble.viewState, {});
        for (NodeItem& node : scene.nodes)
            node.role = trace::Role::Following;  // labelBoxes() would include a crown.
        std::vector<QRectF> taken{layout.sides.front().tallyBox};
        for (const QRectF& padded : labelBoxes(scene, layout)) {
            const QRectF label = padded.adjusted(3, 3, -3, -3);
            QVERIFY(!overlapsAnyNode(layout, label));
            QVERIFY(!overlapsAny(label, taken));
            taken.push_back(label);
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
        test::SimulatedRun ensemble({.voterCount = voters});
        const TopologyLayout layout = computeCardLayout(ensemble.index.membership(), {}, size);
        MessageCardLayer messages(ensemble.index, ensemble.viewState);
        ensemble.execute("client ada at 1");
        ensemble.pass(500ms);
        int pills = 0;
        int dotsDuringWrites = 0;
        for (const char* commandText : {"client ada: create /hello a", "client ada: set /hello b", "kill leader"}) {
            ensemble.execute(commandText);
            for (int ms = 0; ms < 400; ++ms) {
                ensemble.pass(1ms);
                const TopologyScene scene = buildScene(ensemble.index, ensemble.viewState, {});
                std::vector<QRectF> taken = occupiedBoxes(scene, layout);
                messages.placeMessageCards(scene, layout, ensemble.index.now(), MessageCardLayer::MotionMode::Moving, 0,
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
                QCOMPARE(represented, std::ranges::count_if(ensemble.index.inFlightMessages(), [&](const auto& each) {
                             return scene.visibleLinks.isMessageVisible(each.second, ensemble.viewState);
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
