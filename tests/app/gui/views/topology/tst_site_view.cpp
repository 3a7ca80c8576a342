// Tests the sites in the topology view: how they are drawn, and the mouse actions on them.
#include <QComboBox>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QTest>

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

/// The canvas of five nodes in three sites.
struct ShownSites : test::SimulatedRun {
    TopologyCanvas canvas{index, viewState, *this};

    ShownSites() : SimulatedRun({.voterCount = 5}) {
        test::showWindow(canvas, {968, 398});
        canvas.setReducedMotion(true);
        execute("sites East=3,4,5 West=1,2 North=none East<->West=60ms");
    }

    QPoint titleOf(std::size_t site) const { return canvas.regionBounds(site).topLeft().toPoint() + QPoint(20, 10); }
    void clickButton(const char* name) {
        canvas.updateControls();
        auto& button = test::child<QPushButton>(canvas, name);
        QVERIFY2(button.isVisible(), name);
        test::click(button);
        flush();
    }
    void chooseFromMenu(const QString& text) {
        clickButton("itemMenu");
        QMenu* menu = canvas.findChildren<QMenu*>(Qt::FindDirectChildrenOnly).last();
        const QList<QAction*> actions = menu->actions();
        const auto action = std::ranges::find(actions, text, &QAction::text);
        QVERIFY2(action != actions.end(), qPrintable(text));
        (*action)->trigger();
        menu->close();
        flush();
    }
    Sites sites() const { return index.shownState().sites(); }
};

}  // namespace

class TestSiteView : public QObject {
    Q_OBJECT
private slots:
    void distanceIsNoFault() {
        const ShownSites topology;
        const TopologyScene& scene = topology.canvas.scene();
        QCOMPARE(scene.sites.size(), 3UZ);
        QCOMPARE(scene.roundTrips.size(), 3UZ);
        QCOMPARE(scene.roundTrips.front().shortText, u"60 ms"_s);
        QVERIFY(std::ranges::all_of(scene.links, [](const LinkItem& link) { return link.faults.empty(); }));
    }

    void buttonsActOnWholeSite() {
        ShownSites topology;
        test::click(topology.canvas, topology.titleOf(1));
        for (const char* name : {"failSite", "restartSite"})
            topology.clickButton(name);
        for (const QString& text : {u"Cut off site"_s, u"Reconnect site"_s}) {
            test::click(topology.canvas, topology.titleOf(1));
            topology.chooseFromMenu(text);
        }

        const QStringList expected{u"kill site:West"_s, u"restart site:West"_s, u"cut site:West<->all"_s,
                                   u"heal site:West<->all"_s};
        QCOMPARE(topology.submitted, expected);
    }

    void cutOffSiteIsOneCut() {
        ShownSites topology;
        topology.execute("sites East=4,5 West=1,2 North=3");
        const auto places = topology.canvas.nodeLayout().nodes;
        topology.execute("cut site:West<->all");

        const TopologyScene& scene = topology.canvas.scene();
        QVERIFY(topology.canvas.nodeLayout().nodes == places);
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

    void menuMovesNode() {
        ShownSites topology;
        const Sites expected = topology.sites().withNodeIn(NodeId{1}, 2);
        test::click(topology.canvas, topology.canvas.nodePosition(NodeId{1}).toPoint());
        topology.chooseFromMenu(u"Move to North"_s);
        QVERIFY(topology.sites() == expected);
    }

    void dialogEditsAndRemovesSites() {
        ShownSites topology;
        test::click(topology.canvas, topology.titleOf(2));
        topology.chooseFromMenu(u"Sites..."_s);
        auto& dialog = test::child<SitesDialog>(topology.canvas);
        QVERIFY(dialog.sites() == topology.sites());

        // Node 1 follows the three nodes of East.
        auto& map = test::child<SiteMapEditor>(dialog);
        test::click(map, map.mapLayout().nodes.at(3).center().toPoint());
        test::child<QAction>(map, "moveToSite2").trigger();
        test::child<QMenu>(map).close();
        QCOMPARE(dialog.sites().siteOf(NodeId{1}), 2UZ);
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
