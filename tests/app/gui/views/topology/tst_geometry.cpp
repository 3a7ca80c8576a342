#include <QTest>
#include <cmath>

#include "app/gui/views/topology/geometry.h"
#include "tests/support/handwritten_trace.h"

namespace tst_geometry {

using namespace qs;
using namespace qs::views;

namespace {
qreal distance(QPointF a, QPointF b) {
    return std::hypot(a.x() - b.x(), a.y() - b.y());
}
}  // namespace

class TestGeometry : public QObject {
    Q_OBJECT
private slots:
    void nodeRadiusStaysPositiveInTinyView() {
        const std::vector<NodeSet> sides{NodeSet(0b00110), NodeSet(0b11000)};
        QVERIFY(computeLayout(Membership::ofSize(3, 1), sides, QSizeF(400, 30)).nodeRadius > 0);
    }

    void nodesFitWithoutOverlap_data() {
        QTest::addColumn<int>("voters");
        QTest::addColumn<int>("observers");
        QTest::addColumn<QSizeF>("size");
        for (int n = 1; n <= 9; ++n) {
            QTest::addRow("%d voters", n) << n << 0 << QSizeF(1280, 800);
            QTest::addRow("%d voters small", n) << n << 0 << QSizeF(600, 400);
        }
        QTest::newRow("observers") << 5 << 3 << QSizeF(1000, 700);
    }
    void nodesFitWithoutOverlap() {
        QFETCH(int, voters);
        QFETCH(int, observers);
        QFETCH(QSizeF, size);
        const TopologyLayout layout = computeLayout(Membership::ofSize(voters, observers), {}, size);
        QCOMPARE(static_cast<int>(layout.nodeCenters.size()), voters + observers);

        const QRectF area(QPointF(0, 0), size);
        for (const auto& [id, center] : layout.nodeCenters) {
            QVERIFY(area.contains(center - QPointF(layout.nodeRadius, layout.nodeRadius)));
            QVERIFY(area.contains(center + QPointF(layout.nodeRadius, layout.nodeRadius)));
            for (const auto& [other, otherCenter] : layout.nodeCenters) {
                if (other != id) QVERIFY(distance(center, otherCenter) > 2 * layout.nodeRadius);
            }
        }
    }

    /// A link that passes through a third node would appear to be connected to it.
    void observerLinksAvoidVoters() {
        for (const int voters : {3, 4, 5}) {
            const TopologyLayout layout = computeLayout(Membership::ofSize(voters, 2), {}, QSizeF(1364, 600));
            const auto at = [&layout](int node) { return layout.nodeCenters.at(test::nodeId(node)); };
            for (const int observer : {voters + 1, voters + 2})
                for (int a = 1; a <= voters; ++a)
                    for (int b = 1; b <= voters; ++b)
                        QVERIFY(a == b || distanceToSegment(at(b), {at(a), at(observer)}) > layout.nodeRadius);
        }
    }

    /// Three or four voters are ordered from left to right. More voters are ordered clockwise from the top.
    void nodesAreOrderedById() {
        const auto at = [](int voters, int node) {
            const TopologyLayout layout = computeLayout(Membership::ofSize(voters, 0), {}, QSizeF(1280, 600));
            return layout.nodeCenters.at(test::nodeId(node));
        };
        QVERIFY(at(3, 1).x() < at(3, 2).x());
        QVERIFY(at(3, 2).x() < at(3, 3).x());
        QVERIFY(at(3, 2).y() < at(3, 1).y());
        QVERIFY(at(3, 1).y() == at(3, 3).y());
        QVERIFY(at(4, 1).x() < at(4, 2).x());
        QVERIFY(at(4, 2).x() < at(4, 3).x());
        QVERIFY(at(4, 2).y() < at(4, 1).y());
        QVERIFY(at(4, 1).y() == at(4, 3).y());
        QVERIFY(at(4, 3).y() < at(4, 4).y());

        for (int node = 2; node <= 5; ++node)
            QVERIFY(at(5, 1).y() < at(5, node).y());
        QVERIFY(at(5, 2).x() > at(5, 1).x());
        QVERIFY(at(5, 5).x() < at(5, 1).x());
        QVERIFY(at(5, 3).x() > at(5, 4).x());
    }

    void partitionSidesContainTheirNodes_data() {
        QTest::addColumn<Membership>("membership");
        QTest::addColumn<QList<quint64>>("sides");
        QTest::addColumn<QSizeF>("size");
        for (const QSizeF size : {QSizeF(1364, 600), QSizeF(1204, 456), QSizeF(844, 456), QSizeF(640, 380)}) {
            const auto row = [&](const char* name, int voters, int observers, const QList<quint64>& sides) {
                QTest::addRow("%s, %.0f wide", name, size.width())
                    << Membership::ofSize(voters, observers) << sides << size;
            };
            row("3 | 2", 5, 0, {0b1110, 0b110000});
            row("4 | 1", 5, 0, {0b11110, 0b100000});
            row("5 | 4", 9, 0, {0b111110, 0b1111000000});
            row("2 | 2 | 1", 5, 0, {0b110, 0b11000, 0b100000});
            row("five isolated", 5, 0, {0b10, 0b100, 0b1000, 0b10000, 0b100000});
            row("observers", 5, 2, {0b1001110, 0b10110000});
            row("observers partitioned", 3, 2, {0b1110, 0b110000});
        }
    }
    void partitionSidesContainTheirNodes() {
        QFETCH(Membership, membership);
        QFETCH(QList<quint64>, sides);
        QFETCH(QSizeF, size);
        std::vector<NodeSet> sets;
        for (const quint64 bits : sides)
            sets.emplace_back(bits);
        const TopologyLayout layout = computeLayout(membership, sets, size);
        QCOMPARE(layout.nodeCenters.size(), static_cast<std::size_t>(membership.allMembers().size()));

        const qreal radius = layout.nodeRadius;
        for (const PartitionSideRegion& side : layout.sides) {
            QVERIFY(QRectF({}, size).contains(side.box));
            for (const PartitionSideRegion& other : layout.sides)
                QVERIFY(&other == &side || !other.box.intersects(side.box));
            for (const NodeId node : side.nodes.nodes()) {
                const QPointF center = layout.nodeCenters.at(node);
                QVERIFY(side.box.contains(QRectF(center.x() - radius, center.y() - radius, 2 * radius, 2 * radius)));
                for (const NodeId other : side.nodes.nodes())
                    QVERIFY(other == node || distance(center, layout.nodeCenters.at(other)) > 2 * radius);
            }
        }
    }

    void cameraMappingRoundTrips() {
        const Camera camera = Camera{}.zoomedBy(2, {100, 50}).zoomedBy(1.5, {300, 200});
        QVERIFY(distance(camera.toScene(camera.toView({70, 80})), {70, 80}) < 0.001);
        QCOMPARE(Camera{}.zoomedBy(100, {0, 0}).scale, Camera::MaxScale);
    }

    void oppositeLinksDoNotOverlap() {
        const TopologyLayout layout = computeLayout(Membership::ofSize(3, 0), {}, QSizeF(900, 600));
        const QLineF there = linkLine(layout, {NodeId{1}, NodeId{2}});
        const QLineF back = linkLine(layout, {NodeId{2}, NodeId{1}});
        QVERIFY(distance(there.center(), back.center()) > 8);
    }

    void hitTestsFindNodesAndLinks() {
        const TopologyLayout layout = computeLayout(Membership::ofSize(5, 0), {}, QSizeF(900, 600));
        for (const auto& [id, center] : layout.nodeCenters)
            QCOMPARE(nodeAt(layout, center).value().value, id.value);
        QVERIFY(!nodeAt(layout, QPointF(1, 1)));
        const DirectedLink link{NodeId{2}, NodeId{4}};
        const auto hit = linkAt(layout, linkLine(layout, link).pointAt(0.3));
        QVERIFY(hit.has_value());
        QVERIFY(*hit == link);
        QVERIFY(!linkAt(layout, QPointF(2, 2)));
    }
};

QTEST_APPLESS_MAIN(TestGeometry)

}  // namespace tst_geometry

#include "tst_geometry.moc"
