// Tests the sites in the topology view: their layout, and the mouse actions on them.
#include <QComboBox>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QTest>

#include "app/gui/views/topology/site_layout.h"
#include "app/gui/views/topology/site_map_editor.h"
#include "app/gui/views/topology/sites_dialog.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/model/text/caption_text.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_site_view {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// Returns sites with the given numbers of nodes.
std::vector<NodeSet> sitesOf(const std::vector<int>& counts) {
    std::vector<NodeSet> out;
    std::uint8_t next = 1;
    for (const int count : counts) {
        out.emplace_back();
        for (int i = 0; i < count; ++i)
            out.back().insert(NodeId{next++});
    }
    return out;
}

/// Returns every placement of one to nine nodes in one to three sites.
std::vector<std::vector<int>> allPlacements() {
    std::vector<std::vector<int>> out;
    for (int all = 1; all <= 9; ++all) {
        out.push_back({all});
        for (int first = 0; first <= all; ++first) {
            out.push_back({first, all - first});
            for (int second = 0; first + second <= all; ++second)
                out.push_back({first, second, all - first - second});
        }
    }
    return out;
}

/// Returns the first defect of the layout, or an empty string.
QString defectOf(const TopologyLayout& layout) {
    std::vector<QRectF> boxes = siteLabelBoxes(layout);
    if (layout.sides.front().tallyBox.isNull()) return u"no tally"_s;
    boxes.push_back(layout.sides.front().tallyBox);

    for (const SiteRegion& site : layout.sites) {
        if (!QRectF({}, layout.size).contains(site.box)) return u"a region leaves the canvas"_s;
        for (const SiteRegion& other : layout.sites)
            if (&other != &site && other.box.intersects(site.box)) return u"regions overlap"_s;
        for (const NodeId node : site.nodes.nodes())
            if (!site.box.contains(nodeRect(layout, node))) return u"a node leaves its region"_s;
    }

    for (const QRectF& box : boxes)
        if (overlapsAnyNode(layout, box)) return u"a node covers text"_s;
    for (const auto& [a, from] : layout.nodeCenters)
        for (const auto& [b, to] : layout.nodeCenters)
            if (a < b && QLineF(from, to).length() <= 2 * layout.nodeRadius) return u"nodes overlap"_s;
    return {};
}

/// The canvas of five nodes in three sites.
struct ShownSites : test::SimulatedRun {
    TopologyCanvas canvas{index, viewState, *this};

    ShownSites() : SimulatedRun({.voterCount = 5}) {
        test::showWindow(canvas, {1000, 300});
        canvas.setReducedMotion(true);
        execute("sites East=3,4,5 West=1,2 North=none East<->West=60ms");
    }

    QPoint titleOf(std::size_t site) const { return canvas.siteBounds(site).topLeft().toPoint() + QPoint(20, 10); }
    void clickButton(const char* name) {
        canvas.updateControls();
        auto& button = test::child<QPushButton>(canvas, name);
        QVERIFY2(button.isVisible(), name);
        test::click(button);
        flush();
    }
    Sites sites() const { return index.shownState().sites(); }
};

}  // namespace

class TestSiteView : public QObject {
    Q_OBJECT
private slots:
    void everyPlacementFits() {
        for (const QSizeF size : {QSizeF(1280, 600), QSizeF(1000, 300), QSizeF(900, 230), QSizeF(620, 260)}) {
            for (const std::vector<int>& counts : allPlacements()) {
                const QString defect = defectOf(computeSiteLayout(sitesOf(counts), {}, size));
                if (!defect.isEmpty()) qWarning() << size << counts;
                QCOMPARE(defect, QString());
            }
        }
    }

    void usualPlacementsKeepLabelsInLowCanvas() {
        for (const std::vector<int>& counts : {std::vector{3, 2, 0}, {2, 2, 1}, {1, 1, 1}, {3, 2}})
            QVERIFY(computeSiteLayout(sitesOf(counts), {}, {900, 250}).hasLabels);
    }

    void tallyIsNearItsPartitionSide() {
        const std::vector<NodeSet> sites = sitesOf({3, 2});
        const TopologyLayout layout = computeSiteLayout(sites, sites, {900, 300});
        QVERIFY(layout.sides[0].tallyBox.left() < layout.sides[1].tallyBox.left());
        QCOMPARE(defectOf(layout), QString());
        QVERIFY(!overlapsAny(layout.sides[0].tallyBox, siteLabelBoxes(layout)));
    }

    void distanceIsNoFault() {
        const ShownSites topology;
        const TopologyScene& scene = topology.canvas.scene();
        QCOMPARE(scene.sites.size(), std::size_t{3});
        QCOMPARE(scene.roundTrips.size(), std::size_t{3});
        QCOMPARE(scene.roundTrips.front().shortText, u"60 ms"_s);
        QVERIFY(std::ranges::all_of(scene.links, [](const LinkItem& link) { return link.faults.empty(); }));
    }

    void buttonsActOnWholeSite() {
        ShownSites topology;
        test::click(topology.canvas, topology.titleOf(1));
        for (const char* name : {"failSite", "restartSite", "cutOffSite", "reconnectSite"})
            topology.clickButton(name);

        const QStringList expected{u"kill site:West"_s, u"restart site:West"_s, u"cut site:West<->all"_s,
                                   u"heal site:West<->all"_s};
        QCOMPARE(topology.submitted, expected);
    }

    void cutOffSiteIsOneCut() {
        ShownSites topology;
        topology.execute("sites East=4,5 West=1,2 North=3");
        const auto centers = topology.canvas.nodeLayout().nodeCenters;
        topology.execute("cut site:West<->all");

        const TopologyScene& scene = topology.canvas.scene();
        QVERIFY(topology.canvas.nodeLayout().nodeCenters == centers);
        QVERIFY(scene.roundTrips[0].isCut);
        QVERIFY(!scene.roundTrips[1].isCut);
        QVERIFY(scene.roundTrips[2].isCut);
        QVERIFY(std::ranges::none_of(scene.links, &LinkItem::isCut));
        QVERIFY(scene.sites[1].status == model::SideStatus::CannotCommit);

        topology.pass(100ms);
        const model::Caption& caption = topology.index.captions().captions().back();
        QCOMPARE(model::captionText(caption, topology.index, {}).title, u"West is cut off from the other sites"_s);
    }

    void isolatedNodeShowsItsCutLinks() {
        ShownSites topology;
        topology.execute("cut 3<->all");
        QCOMPARE(std::ranges::count_if(topology.canvas.scene().links, &LinkItem::isCut), 4);
        QVERIFY(!topology.canvas.scene().sites[0].status);
    }

    void dragMovesNode() {
        ShownSites topology;
        const Sites expected = topology.sites().withNodeIn(NodeId{3}, 2);
        const QPoint target = topology.titleOf(2);
        QTest::mousePress(&topology.canvas, Qt::LeftButton, {}, topology.canvas.nodePosition(NodeId{3}).toPoint());
        QMouseEvent move(QEvent::MouseMove, target, topology.canvas.mapToGlobal(target), Qt::NoButton, Qt::LeftButton,
                         {});
        QCoreApplication::sendEvent(&topology.canvas, &move);
        QTest::mouseRelease(&topology.canvas, Qt::LeftButton, {}, target);
        topology.flush();

        QVERIFY(topology.sites() == expected);
        QCOMPARE(topology.submitted.size(), 1);
    }

    void buttonMovesNode() {
        ShownSites topology;
        const Sites expected = topology.sites().withNodeIn(NodeId{1}, 2);
        test::click(topology.canvas, topology.canvas.nodePosition(NodeId{1}).toPoint());
        topology.clickButton("moveNode");

        const QList<QAction*> targets = test::child<QMenu>(topology.canvas).actions();
        QCOMPARE(targets.size(), 2);
        targets.last()->trigger();
        topology.flush();
        QVERIFY(topology.sites() == expected);
    }

    void dialogEditsAndRemovesSites() {
        ShownSites topology;
        test::click(topology.canvas, topology.titleOf(2));
        topology.clickButton("editSites");
        auto& dialog = test::child<SitesDialog>(topology.canvas);
        QVERIFY(dialog.sites() == topology.sites());

        // Node 1 follows the three nodes of East.
        auto& map = test::child<SiteMapEditor>(dialog);
        test::click(map, map.mapLayout().nodes.at(3).center().toPoint());
        test::child<QAction>(map, "moveToSite2").trigger();
        test::child<QMenu>(map).close();
        QCOMPARE(dialog.sites().siteOf(NodeId{1}), std::size_t{2});
        auto& count = test::child<QComboBox>(dialog, "siteCount");
        count.setCurrentIndex(0);
        QVERIFY(dialog.sites() == Sites());

        count.setCurrentIndex(2);
        QVERIFY(test::child<QSpinBox>(map, "roundTrip1").isHidden());
        auto& roundTrip = test::child<QSpinBox>(map, "roundTrip0");
        roundTrip.setFocus();
        roundTrip.selectAll();
        QTest::keyClicks(&roundTrip, u"80"_s);
        QTest::keyClick(&roundTrip, Qt::Key_Return);
        QCOMPARE(topology.submitted, QStringList{u"sites East=1,3,4,5 West=2 East<->West=80ms"_s});
    }

    void dialogKeepsNamesAndFractionalRoundTrips() {
        ShownSites topology;
        topology.execute("sites West=1,2,3 Moon=4,5 West<->Moon=1250us");
        const SitesDialog dialog(topology.sites(), topology.index.shownState().membership(), nullptr);
        QVERIFY(dialog.sites() == topology.sites());
        QCOMPARE(test::child<QSpinBox>(dialog, "roundTrip0").text(), u"1.25 ms"_s);

        test::child<QComboBox>(dialog, "siteCount").setCurrentIndex(3);
        QCOMPARE(test::child<SiteMapEditor>(dialog).placement().sites.at(1).title, u"Moon"_s);
        QCOMPARE(dialog.sites().list.at(2).name, "East");
    }

    /// Paxos can have 27 nodes.
    void mapWrapsCrowdedSite() {
        const Placement placement{.sites = {{u"East"_s}}, .nodes = std::vector<PlacedNode>(27)};
        const SiteMapLayout layout(placement, {620, 230});

        for (std::size_t i = 0; i < placement.nodes.size(); ++i) {
            QVERIFY(layout.nodes.at(i).width() >= 16);
            QVERIFY(layout.sites.at(0).contains(layout.nodes[i]));
            QVERIFY(layout.nodeAt(layout.nodes[i].center()) == i);
        }
    }
};

QTEST_MAIN(TestSiteView)

}  // namespace tst_site_view

#include "tst_site_view.moc"
