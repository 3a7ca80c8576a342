// A property test of the stage's layout, for every ensemble, every split into groups, and every size of the view.
#include <QTest>

#include "app/gui/views/topology/topology_view.h"
#include "tests/support/handwritten_trace.h"
#include "tests/support/painted_text.h"
#include "tests/support/widgets.h"

namespace tst_topology_layout {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// The stage of Explore in a window of 1280x720 pixels, if it has exactly 40 % of the window.
constexpr QSize ExploreSize(968, 381);
/// From Debug's overview and a Compare pane, through side by side and a lesson, to a 4K screen.
constexpr QSize ViewSizes[] = {{288, 180},  {608, 200},  {484, 330}, {488, 200},  {880, 430},
                               ExploreSize, {1280, 480}, {600, 900}, {1608, 680}, {3528, 1760}};
constexpr qreal MinLegiblePixels = 9.99;  // 10, with a tolerance for rounding

/// Returns groups of consecutive nodes with the given sizes.
std::vector<NodeSet> groupsOf(const std::vector<int>& counts) {
    std::vector<NodeSet> out;
    int next = 1;
    for (const int count : counts) {
        out.emplace_back();
        for (int i = 0; i < count; ++i)
            out.back().insert(test::nodeId(next++));
    }
    return out;
}

/// Returns a request for every partition of the nodes into one to three sides. Observers are placed like voters.
std::vector<LayoutRequest> partitionsOf(int nodeCount, QSize size) {
    std::vector<LayoutRequest> out{{size, Grouping::None, groupsOf({nodeCount})}};
    for (int first = 1; first < nodeCount; ++first) {
        out.push_back({size, Grouping::Partition, groupsOf({first, nodeCount - first})});
        for (int second = 1; first + second < nodeCount; ++second)
            out.push_back({size, Grouping::Partition, groupsOf({first, second, nodeCount - first - second})});
    }
    return out;
}

/// Returns a request for every placement of the nodes in one to three sites, which may be empty.
std::vector<LayoutRequest> placementsOf(int nodeCount, QSize size) {
    std::vector<LayoutRequest> out{{size, Grouping::Sites, groupsOf({nodeCount})}};
    for (int first = 0; first <= nodeCount; ++first) {
        out.push_back({size, Grouping::Sites, groupsOf({first, nodeCount - first})});
        for (int second = 0; first + second <= nodeCount; ++second)
            out.push_back({size, Grouping::Sites, groupsOf({first, second, nodeCount - first - second})});
    }
    return out;
}

std::vector<LayoutRequest> paxosRolesOf(int acceptorCount, QSize size) {
    return {{size, Grouping::Roles, groupsOf({acceptorCount})},
            {size, Grouping::Roles, groupsOf({2, acceptorCount, 1})},
            {size, Grouping::Roles, groupsOf({acceptorCount, acceptorCount, acceptorCount})}};
}

QString nameOf(const LayoutRequest& request) {
    QStringList counts;
    for (const NodeSet group : request.groups)
        counts << QString::number(group.size());
    return u"grouping %1, %2 nodes, %3x%4"_s.arg(static_cast<int>(request.grouping))
        .arg(counts.join(u'|'))
        .arg(request.size.width())
        .arg(request.size.height());
}

/// Returns the first defect of the layout, or an empty string.
QString defectOf(const LayoutRequest& request) {
    constexpr qreal Tolerance = 0.1;
    const TopologyLayout layout = computeLayout(request);
    std::vector<QRectF> regions{layout.footnote};
    std::vector<QRectF> taken;

    for (std::size_t group = 0; group < request.groups.size(); ++group) {
        const QRectF region = layout.regions.at(group);
        if (!QRectF({}, layout.size).contains(region)) return u"a region leaves the view"_s;
        if (overlapsAny(inflated(region, -Tolerance), regions)) return u"regions overlap"_s;
        regions.push_back(region);
        if (request.grouping != Grouping::None) taken.push_back(titleRowOf(region));

        for (const NodeId node : request.groups[group].nodes()) {
            for (const QRectF& box : {layout.card(node), layout.nodes.at(node).chips}) {
                if (box.isEmpty()) continue;
                if (!region.contains(inflated(box, -Tolerance))) return u"node %1 leaves its region"_s.arg(node.value);
                if (overlapsAny(inflated(box, -Tolerance), taken)) return u"node %1 overlaps"_s.arg(node.value);
                taken.push_back(box);
            }
        }
    }
    return {};
}

/// Returns a scene in which node N has the value "vN", and a client.
TopologyScene sceneOf(const LayoutRequest& request) {
    TopologyScene out;
    for (const NodeSet group : request.groups) {
        if (request.grouping == Grouping::Partition)
            out.sides.push_back({group, model::SideStatus::NoQuorum, u"1 of 9: no quorum"_s, u"no quorum"_s});

        for (const NodeId id : group.nodes()) {
            NodeItem& node = out.nodes.emplace_back();
            node.id = id;
            node.name = QString::number(id.value);
            node.role = trace::Role::Leading;
            node.roleText = u"Leader"_s;
            node.alive = true;
            node.data.term = u"epoch 12"_s;
            node.data.subject = u"/a/rather/long/path ="_s;
            node.data.value = u"\"v%1\""_s.arg(id.value);
            node.data.position = {u"zxid"_s, u"12:345"_s};
            node.clients.chips = {{.client = "ada", .externalConnection = {}, .name = u"ada"_s}};
        }
    }
    return out;
}

QList<test::PaintedText> textsOf(const TopologyScene& scene, QSize size) {
    TopologyView view;
    view.resize(size);
    view.setScene(scene, false);
    return test::TextRecorder(view).texts;
}

}  // namespace

class TestTopologyLayout : public QObject {
    Q_OBJECT
private slots:
    /// Nine voters and nine observers are the largest ensemble.
    void nothingOverlaps() {
        for (const QSize size : ViewSizes) {
            for (const int nodeCount : {1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 18}) {
                for (const auto requestsOf : {partitionsOf, placementsOf, paxosRolesOf}) {
                    if (nodeCount > 9 && requestsOf != partitionsOf) continue;

                    for (const LayoutRequest& request : requestsOf(nodeCount, size)) {
                        const QString defect = defectOf(request);
                        QVERIFY2(defect.isEmpty(), qPrintable(nameOf(request) + u": "_s + defect));
                    }
                }
            }
        }
    }

    void partitionKeepsLevelOfDetail() {
        for (const QSize size : ViewSizes) {
            for (int nodeCount = 1; nodeCount <= 11; ++nodeCount) {
                const std::vector<LayoutRequest> requests = partitionsOf(nodeCount, size);
                const CardDetail detail = computeLayout(requests.front()).detail;
                for (const LayoutRequest& request : requests) {
                    const TopologyLayout layout = computeLayout(request);
                    QVERIFY2(layout.detail == detail, qPrintable(nameOf(request)));
                    QVERIFY(detail == CardDetail::Compact || layout.scale * StageTextSize >= MinLegiblePixels);
                }
            }
        }
    }

    void everyCardShowsItsValue() {
        for (const QSize size : ViewSizes) {
            for (int nodeCount = 1; nodeCount <= 9; ++nodeCount) {
                for (const LayoutRequest& request : partitionsOf(nodeCount, size)) {
                    // The sides are ordered by size.
                    if (!std::ranges::is_sorted(request.groups, std::greater(), &NodeSet::size)) continue;

                    const TopologyScene scene = sceneOf(request);
                    const QList<test::PaintedText> texts = textsOf(scene, size);
                    for (const NodeItem& node : scene.nodes)
                        QVERIFY2(std::ranges::count(texts, node.data.value, &test::PaintedText::text) == 1,
                                 qPrintable(nameOf(request)));

                    const qreal smallest = std::ranges::min(texts, {}, &test::PaintedText::pixelSize).pixelSize;
                    QVERIFY2(size != ExploreSize || smallest >= MinLegiblePixels, qPrintable(nameOf(request)));
                }
            }
        }
    }

    void exploreHasFullCardsForUpToNineNodes() {
        for (int nodeCount = 1; nodeCount <= 9; ++nodeCount)
            QVERIFY2(computeLayout(partitionsOf(nodeCount, ExploreSize).front()).detail == CardDetail::Full,
                     QByteArray::number(nodeCount));
    }

    void fewCardsGrowToUseTheStage() {
        for (const QSize size : {ExploreSize, QSize(1608, 680)}) {
            const TopologyLayout layout = computeLayout({size, Grouping::None, groupsOf({3})});
            const QRectF top = layout.card(NodeId{1});
            const QRectF all = top | layout.card(NodeId{2}) | layout.card(NodeId{3});
            QVERIFY(top.width() > layout.size.width() / 5);
            QVERIFY(all.width() > 0.8 * layout.size.width());

            // The label of a proposal still has a way to go on every link.
            constexpr QSizeF LabelSize(110, 20);
            for (const DirectedLink& link : {DirectedLink{NodeId{1}, NodeId{2}}, DirectedLink{NodeId{2}, NodeId{3}}})
                QVERIFY(linkLine(layout, link, LabelSize).length() > 2 * LabelSize.height());
        }
    }

    void sitesAndLargestEnsembleAreLegibleInExplore() {
        std::vector<LayoutRequest> requests{partitionsOf(18, ExploreSize).front()};
        for (int nodeCount = 1; nodeCount <= 9; ++nodeCount)
            std::ranges::copy(placementsOf(nodeCount, ExploreSize), std::back_inserter(requests));

        for (const LayoutRequest& request : requests)
            QVERIFY2(computeLayout(request).scale * StageTextSize >= MinLegiblePixels, qPrintable(nameOf(request)));
    }

    void ringRunsClockwiseFromTop() {
        const TopologyLayout layout = computeLayout({ExploreSize, Grouping::None, groupsOf({5})});
        const auto at = [&layout](int node) { return layout.card(test::nodeId(node)).center(); };

        for (int node = 2; node <= 5; ++node)
            QVERIFY(at(1).y() < at(node).y());
        QVERIFY(at(5).x() < at(4).x() && at(4).x() < at(1).x() && at(1).x() < at(3).x() && at(3).x() < at(2).x());
    }

    /// A link that passes behind a card would appear to be connected to it.
    void linksOfUsualEnsemblesPassNoCard() {
        std::vector<LayoutRequest> requests;
        for (int nodeCount = 3; nodeCount <= 5; ++nodeCount)
            requests.push_back({ExploreSize, Grouping::None, groupsOf({nodeCount})});
        requests.push_back({ExploreSize, Grouping::Sites, groupsOf({1, 1, 1})});

        for (const LayoutRequest& request : requests) {
            const TopologyLayout layout = computeLayout(request);
            for (const auto& [a, one] : layout.nodes)
                for (const auto& [b, other] : layout.nodes)
                    for (qreal t = 0.02; a < b && t < 0.99; t += 0.02)
                        QVERIFY2(!nodeAt(layout, linkLine(layout, {a, b}).pointAt(t)), qPrintable(nameOf(request)));
        }
    }

    void diagonalsOfSquareHaveTheirOwnAnchors() {
        const TopologyLayout layout = computeLayout({ExploreSize, Grouping::None, groupsOf({4})});
        const QLineF between(linkAnchor(layout, {NodeId{1}, NodeId{3}}), linkAnchor(layout, {NodeId{2}, NodeId{4}}));
        QVERIFY(between.length() > 24);
    }

    void emptyViewHasLayout() {
        for (const QSize size : {QSize(0, 0), QSize(400, 1), QSize(1, 400)})
            QCOMPARE(computeLayout({size, Grouping::Partition, groupsOf({3, 2})}).nodes.size(), 5UZ);
    }

    void longValueIsElidedInsteadOfDropped() {
        const LayoutRequest request{ExploreSize, Grouping::None, groupsOf({1})};
        TopologyScene scene = sceneOf(request);
        scene.nodes.front().data.value = u"\"%1end\""_s.arg(QString(200, u'x'));

        const auto isValue = [](const test::PaintedText& each) { return each.text.startsWith(u"\"xxx"); };
        QVERIFY(std::ranges::any_of(textsOf(scene, ExploreSize), isValue));
    }

    void cameraMappingRoundTrips() {
        const Camera camera = Camera{}.zoomedBy(2, {100, 50}).zoomedBy(1.5, {300, 200});
        QCOMPARE(camera.toScene(camera.toView(QPointF(70, 80))), QPointF(70, 80));
        QCOMPARE(Camera{}.zoomedBy(100, {0, 0}).scale, Camera::MaxScale);
    }
};

QTEST_MAIN(TestTopologyLayout)

}  // namespace tst_topology_layout

#include "tst_topology_layout.moc"
