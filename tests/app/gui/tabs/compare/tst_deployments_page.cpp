// Tests the "Data centers" page of the Compare tab, and the slide that it exports.
#include <QAbstractButton>
#include <QApplication>
#include <QBarSeries>
#include <QBarSet>
#include <QClipboard>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>
#include <QToolButton>

#include "app/gui/tabs/compare/compare_page.h"
#include "app/gui/tabs/compare/compare_tab.h"
#include "app/gui/tabs/compare/deployment_comparison.h"
#include "app/gui/tabs/compare/deployment_edits.h"
#include "app/gui/tabs/compare/deployment_slide.h"
#include "app/gui/tabs/compare/outage_table.h"
#include "app/gui/tabs/compare/site_latency_chart.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/site_map_editor.h"
#include "tests/support/clipped_text.h"
#include "tests/support/painted_text.h"
#include "tests/support/results.h"

namespace tst_deployments_page {

using namespace qs;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

// The rows and columns of the table.
constexpr int EastFails = 1;
constexpr int NorthFails = 3;
constexpr int LostWrites = 7;
constexpr int ColumnA = 1;
constexpr int ColumnB = 2;

struct Fixture {
    model::LiveStatus live;
    SharedComparison shared;
    CompareTab tab{shared, live};
    DeploymentComparison& comparison = shared.deployments();
    OutageTable& table = *tab.findChild<OutageTable*>();
    QWidget& editor = *tab.findChild<QWidget*>(u"deploymentA"_s);
    views::SiteMapEditor& map = *editor.findChild<views::SiteMapEditor*>();
    std::optional<scenario::Scenario> explored;

    Fixture() {
        QObject::connect(&tab, &CompareTab::exploreRequested,
                         [this](const scenario::Scenario& run) { explored = run; });
        tab.resize(1280, 650);
        tab.show();
    }

    bool waitUntilComplete() {
        return QTest::qWaitFor([this] { return comparison.isComplete(); }, 60'000);
    }
    /// Returns the text form of deployment A.
    QString edited() const { return QString::fromStdString(compare::format(comparison.results()[0].deployment)); }
    QString cell(int row, int column) const { return table.item(row, column)->text(); }
    QString headline() const { return tab.findChild<QLabel*>(u"deploymentsHeadline"_s)->text(); }

    void set(std::string_view text) { comparison.setDeployment(0, compare::parseDeployment(text).value()); }
    void click(const char* name) { tab.findChild<QAbstractButton*>(QLatin1String(name))->click(); }
    void clickCell(int row, int column) {
        QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, table.visualItemRect(table.item(row, column)).center());
    }

    /// Returns the items of one of the menus of deployment A.
    QList<QAction*> itemsOf(const QString& button) {
        QMenu* menu = editor.findChild<QToolButton*>(button)->menu();
        emit menu->aboutToShow();
        return menu->actions();
    }

    void drag(std::size_t server, QPointF target) {
        QTest::mousePress(&map, Qt::LeftButton, {}, map.mapLayout().nodes.at(server).center().toPoint());
        QMouseEvent move(QEvent::MouseMove, target, map.mapToGlobal(target), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(&map, &move);
        QTest::mouseRelease(&map, Qt::LeftButton, {}, target.toPoint());
    }
    void dragToSite(std::size_t server, std::size_t site) { drag(server, map.mapLayout().sites.at(site).center()); }

    void selectInServerMenu(const QString& item) {
        const std::unique_ptr<QMenu> menu(map.findChild<QMenu*>(u"placedNodeMenu"_s));
        QVERIFY(menu && menu->findChild<QAction*>(item));
        menu->findChild<QAction*>(item)->trigger();
    }
};

/// Lets the current run end, and delivers its result.
void finishCurrentRun() {
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::sendPostedEvents();
}

}  // namespace

class TstDeploymentsPage : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        ui::installFonts();
        ui::applyTheme(lightTheme());
    }

    void opensWithTwoSitesBesideThree() {
        Fixture f;
        QVERIFY(f.tab.findChild<QWidget*>(u"deploymentsPage"_s)->isVisible());
        QVERIFY(f.waitUntilComplete());

        QCOMPARE(f.cell(EastFails, ColumnA), u"✗ Nobody: 2 of 5 voters"_s);
        QCOMPARE(f.cell(EastFails, ColumnB), u"✓ West and North"_s);
        QCOMPARE(f.cell(NorthFails, ColumnA), u"No servers there"_s);
        QCOMPARE(f.cell(LostWrites, ColumnA), u"0"_s);
        QCOMPARE(f.headline(),
                 u"A stops accepting writes if East fails. B keeps accepting writes if any one site fails."_s);

        const auto* series = static_cast<QBarSeries*>(f.tab.findChild<SiteLatencyChart*>()->chart()->series().first());
        QCOMPARE(series->count(), 2);
        QVERIFY(series->barSets()[0]->at(0) < 20);  // A has a quorum in East.
        QVERIFY(series->barSets()[1]->at(0) > 20);  // B waits for North.
    }

    void partitionPageRunsWhenShown() {
        Fixture f;
        f.click("showPartition");
        QVERIFY(!f.table.isVisible());

        const ComparePage& page = f.tab.partitionPage();
        QTRY_VERIFY_WITH_TIMEOUT(page.displayedState(), 60'000);
        const VirtualTime first = page.displayedState()->now;
        QTRY_VERIFY_WITH_TIMEOUT(page.displayedState()->now > first, 60'000);
    }

    void focusFollowsThePage() {
        Fixture f;
        f.tab.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&f.tab));
        f.table.setFocus();

        f.click("showPartition");
        QVERIFY(f.tab.partitionPage().isAncestorOf(QApplication::focusWidget()));
        f.click("showDeployments");
        QCOMPARE(QApplication::focusWidget(), f.tab.findChild<QWidget*>(u"deploymentsPage"_s));
    }

    void editDiscardsOnlyItsOwnResults() {
        Fixture f;
        QVERIFY(f.waitUntilComplete());

        f.click("addVoter");
        QCOMPARE(f.edited(), u"zab 4+2"_s);
        QCOMPARE(f.cell(EastFails, ColumnA), u"Not measured yet"_s);
        QCOMPARE(f.cell(LostWrites, ColumnA), u"Not measured yet"_s);
        QCOMPARE(f.cell(EastFails, ColumnB), u"✓ West and North"_s);
        QCOMPARE(f.headline(), u"Measured 7 of 12 runs..."_s);
        QVERIFY(!f.tab.findChild<QAction*>(u"copySlide"_s)->isEnabled());

        f.clickCell(EastFails, ColumnA);
        QVERIFY(!f.explored);
    }

    void warnsIfDistantSiteCannotWrite() {
        Fixture f;
        f.set("3+2 round-trips=10s,20ms,50ms");
        QVERIFY(f.waitUntilComplete());
        QCOMPARE(f.cell(0, ColumnA), u"East only"_s);
        QCOMPARE(f.table.item(0, ColumnA)->background().color(), lightTheme().warningTint);
    }

    void ignoresRunThatEndedBeforeAnEdit() {
        Fixture f;
        QVERIFY(f.waitUntilComplete());

        f.set("3");
        QThreadPool::globalInstance()->waitForDone();
        f.set("1+1+1");
        QVERIFY(f.waitUntilComplete());
        QCOMPARE(f.cell(0, ColumnA), u"✓ East, West and North"_s);
    }

    void cancelsAndResumes() {
        Fixture f;
        QVERIFY(f.waitUntilComplete());
        const auto* progress = f.tab.findChild<QProgressBar*>(u"deploymentsProgress"_s);
        QVERIFY(!progress->isVisible());

        f.set("2+2");
        f.click("deploymentsCancel");
        finishCurrentRun();
        finishCurrentRun();
        QVERIFY(f.comparison.results()[0].outages.empty());
        QCOMPARE(f.headline(), u"Canceled after 7 of 12 runs."_s);
        QVERIFY(progress->isVisible() && progress->value() == 7);

        const QSignalSpy steps(&f.comparison, &DeploymentComparison::changed);
        f.click("deploymentsCancel");
        QVERIFY(f.waitUntilComplete());
        QCOMPARE(steps.size(), 1 + 5);  // The table fills run by run.
        QCOMPARE(f.cell(EastFails, ColumnA), u"✗ Nobody: 2 of 4 voters"_s);
    }

    void cellOpensItsRunBeforeTheOutage() {
        Fixture f;
        QVERIFY(f.waitUntilComplete());

        f.clickCell(NorthFails, ColumnA);
        QVERIFY(!f.explored);

        f.clickCell(EastFails, ColumnB);
        const compare::OutageResult* measured = f.comparison.results()[1].find(compare::AllOutages[EastFails]);
        QVERIFY(f.explored && f.explored->steps == measured->run.steps);
        QVERIFY(f.explored->view->time == measured->startTime - VirtualTime::ofMs(100));
        QCOMPARE(f.explored->view->tab, std::string("explore"));

        QTest::keyClick(&f.table, Qt::Key_Left);
        QTest::keyClick(&f.table, Qt::Key_Return);
        QCOMPARE(f.explored->name.text, std::string("Deployment A: East fails"));
    }

    void lostWritesOpenAPartition() {
        Fixture f;
        f.itemsOf(u"deploymentPreset"_s).last()->trigger();
        QCOMPARE(f.edited(), u"eventual 2+2+1"_s);
        QVERIFY(f.waitUntilComplete());

        QVERIFY(f.cell(LostWrites, ColumnA).toInt() > 0);
        f.clickCell(LostWrites, ColumnA);
        QVERIFY(f.explored && f.explored->name.text.ends_with("is cut off"));
    }

    void showsWhoCanRead() {
        Fixture f;
        f.set("3 observers=0+1+1 readonly=on");
        QVERIFY(f.waitUntilComplete());

        QCOMPARE(f.cell(EastFails, ColumnA), u"✗ Nobody: 0 of 3 voters"_s);
        f.click("showReaders");
        QCOMPARE(f.cell(EastFails, ColumnA), u"✓ West and North"_s);
    }

    void dragsServers() {
        Fixture f;
        f.dragToSite(1, 2);
        QCOMPARE(f.edited(), u"zab 2+2+1"_s);

        f.dragToSite(0, 1);
        QCOMPARE(f.edited(), u"zab 1+3+1 leader=West"_s);

        f.click("addObserver");
        f.dragToSite(4, 0);
        QCOMPARE(f.edited(), u"zab 1+3+1 observers=1 leader=West"_s);

        f.drag(0, QPointF(1, f.map.height() - 1));
        QCOMPARE(f.edited(), u"zab 1+3+1 observers=1 leader=West"_s);
    }

    void editsServersByKeyboard() {
        Fixture f;
        QTest::keyClick(&f.map, Qt::Key_Left);
        QTest::keyClick(&f.map, Qt::Key_Return);
        f.selectInServerMenu(u"moveToSite2"_s);
        QCOMPARE(f.edited(), u"zab 3+1+1"_s);

        QTest::keyClick(&f.map, Qt::Key_Return);
        f.selectInServerMenu(u"makeLeader"_s);
        QCOMPARE(f.edited(), u"zab 3+1+1 leader=North"_s);

        QTest::keyClick(&f.map, Qt::Key_Delete);
        QCOMPARE(f.edited(), u"zab 3+1"_s);
    }

    void explainsInvalidEdits() {
        Fixture f;
        const QSignalSpy notices(&f.live, &model::LiveStatus::noticePosted);

        f.set("1");
        QTest::keyClick(&f.map, Qt::Key_Delete);
        QCOMPARE(f.edited(), u"zab 1"_s);
        QCOMPARE(notices.value(0).value(0).toString(), u"A deployment needs at least one voter."_s);

        f.set("5+4");
        f.click("addObserver");
        QCOMPARE(f.edited(), u"zab 5+4"_s);
        QCOMPARE(notices.value(1).value(0).toString(), u"A deployment can have at most 9 servers."_s);
    }

    void presetsKeepProtocolAndRoundTrips() {
        Fixture f;
        f.set("raft 3+2");
        f.map.findChild<QSpinBox*>(u"roundTrip1"_s)->setValue(35'000);
        f.itemsOf(u"deploymentPreset"_s).at(2)->trigger();
        QCOMPARE(f.edited(), u"raft 2+2 round-trips=60ms,35ms,50ms"_s);
    }

    void roundTripFieldReadsUnits() {
        Fixture f;
        QSpinBox* field = f.map.findChild<QSpinBox*>(u"roundTrip0"_s);
        const auto enter = [field](const QString& text) {
            field->selectAll();
            QTest::keyClicks(field, text);
            QTest::keyClick(field, Qt::Key_Return);
            return field->text();
        };
        QCOMPARE(enter(u"3 s"_s), u"3000 ms"_s);
        QCOMPARE(enter(u"0.5s"_s), u"500 ms"_s);
        QCOMPARE(enter(u"0.25"_s), u"0.25 ms"_s);
        QCOMPARE(enter(u"40"_s), u"40 ms"_s);
        for (const QString& invalid : {u"3 min"_s, u"0,5 s"_s, u"11 s"_s, u"-1"_s})
            QCOMPARE(enter(invalid), u"40 ms"_s);
        QCOMPARE(f.edited(), u"zab 3+2 round-trips=40ms,20ms,50ms"_s);
    }

    void everyPresetWorksWithEveryProtocol() {
        for (const DeploymentPreset& preset : deploymentPresets()) {
            for (const Protocol protocol : protocolsWith(&ProtocolTraits::hasZnodes)) {
                const compare::Deployment changed = withProtocol(preset.deployment, protocol, false);
                QVERIFY(changed.problem().empty());
                QCOMPARE(placementOf(changed).nodes.size(), placementOf(preset.deployment).nodes.size());
                QVERIFY(withPreset(changed, preset).problem().empty());
            }
        }
    }

    /// Opening a run replaces the window, and with it the tab.
    void recreatedTabKeepsDeployments() {
        Fixture f;
        f.set("2+2");
        QVERIFY(f.waitUntilComplete());

        const CompareTab next(f.shared, f.live);
        QCOMPARE(next.findChild<OutageTable*>()->item(EastFails, ColumnA)->text(), f.cell(EastFails, ColumnA));
    }

    void longestTextsFitProjector_data() {
        QTest::addColumn<QString>("deployment");
        for (const char* text : {"zab 2+2+1 observers=2+1+1 readonly=on", "multipaxos 2+2 round-trips=10s",
                                 "eventual 9", "raft 7 observers=2"})
            QTest::newRow(text) << QString::fromLatin1(text);
    }

    void longestTextsFitProjector() {
        QFETCH(QString, deployment);
        const ui::ScopedFontScale presenterFont(1.25);
        const QSize belowTabs(1280, 665);
        Fixture f;
        f.tab.setPresenterMode(true);
        for (const std::size_t index : {0U, 1U})
            f.comparison.setDeployment(index, compare::parseDeployment(deployment.toStdString()).value());
        QVERIFY(f.waitUntilComplete());

        f.tab.resize(belowTabs);
        for (int pass = 0; pass < 10; ++pass)
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QCOMPARE(f.tab.size(), belowTabs);

        const QStringList problems =
            test::clippedTexts(f.tab) + test::paintedTextFaults(f.tab, {}) + test::misplacedWidgets(f.tab);
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
        QVERIFY(f.table.viewport()->rect().contains(f.table.visualItemRect(f.table.item(LostWrites, ColumnB))));
    }

    void copiesSlide() {
        Fixture f;
        QVERIFY(f.waitUntilComplete());

        f.tab.findChild<QAction*>(u"copySlide"_s)->trigger();
        QCOMPARE(QApplication::clipboard()->image().size(), QSize(1920, 1080));
    }

    void slideHasTableChartAndConclusions() {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"slide.svg"_s));
        QCOMPARE(test::messageOf(measureAndWriteSlide({"3+2", "raft 2+2+1"}, file.fileName())), std::string());

        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray svg = file.readAll();
        for (const char* text :
             {"B: Raft", "60 ms", "Nobody: 2 of 5 voters", "B: reads", "Write latency", "A stops accepting"})
            QVERIFY2(svg.contains(text), text);
    }

    void slideRejectsBadInput() {
        const QTemporaryDir folder;
        QVERIFY(test::messageOf(measureAndWriteSlide({"3+2"}, folder.filePath(u"a.html"_s))).ends_with(".svg or .pdf"));
        QVERIFY(test::messageOf(measureAndWriteSlide({"0"}, folder.filePath(u"a.png"_s))).ends_with("one voter"));
        QVERIFY(QDir(folder.path()).isEmpty());
    }
};

QTEST_MAIN(TstDeploymentsPage)

}  // namespace tst_deployments_page

#include "tst_deployments_page.moc"
