// Tests that all text in the main window fits its widget and that no widget overflows or overlaps another. Covers both
// languages, small and large screens, and every panel. Also tests that the Chinese UI contains no English.
#include <QCoreApplication>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QTabWidget>
#include <QTableView>
#include <QTableWidget>
#include <QTest>
#include <QTreeView>

#include "app/gui/tabs/compare/compare_page.h"
#include "app/gui/tabs/compare/compare_topology_view.h"
#include "app/gui/tabs/compare/metric_table.h"
#include "app/gui/ui/frame/caption_bar.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/events/event_list.h"
#include "app/gui/window/presenter_mode.h"
#include "engine/base/phrases.h"
#include "tests/support/clipped_text.h"
#include "tests/support/compare_pages.h"
#include "tests/support/debug_pages.h"
#include "tests/support/misplaced.h"
#include "tests/support/painted_text.h"
#include "tests/support/sliced_work.h"
#include "tests/support/widget_text.h"
#include "tests/support/widgets.h"
#include "tests/support/window_pages.h"

namespace tst_clipped_labels {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

constexpr QSize LaptopSize{1440, 900};
constexpr QSize DesktopSize{1920, 1080};
/// Virtual seconds per real second, so that a test need not wait long for a comparison.
constexpr double FastForward = 20;

/// Describes the texts that do not fit, and the widgets that overflow or overlap.
QStringList layoutProblems(const QWidget& root) {
    return test::clippedTexts(root) + test::misplacedWidgets(root);
}

/// Lets the comparison run for `span`, and then describes what does not fit on its page.
QStringList problemsAfter(test::Time span, SnapshotWindow& scene, ComparePage& page) {
    const VirtualTime until = page.displayedState() ? page.displayedState()->now + span : VirtualTime();
    const auto hasPassed = [&] { return page.displayedState() && page.displayedState()->now >= until; };
    if (!test::eventually(hasPassed)) return {u"the comparison has stopped"_s};

    scene.waitForStableLayout();
    QStringList out = layoutProblems(page);
    for (const MetricTable* metrics : page.findChildren<MetricTable*>())
        out << metrics->elidedTexts();
    return out;
}

QStringList elidedLabels(const QWidget& root) {
    QStringList out;
    for (const QLabel* label : root.findChildren<QLabel*>())
        if (const auto* line = dynamic_cast<const ElidedLabel*>(label); line && line->isElided()) out << line->text();
    return out;
}

}  // namespace

class TestClippedLabels : public QObject {
    Q_OBJECT
private slots:
    void allTextFits_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("scenario");
        QTest::addColumn<QSize>("size");
        for (const QString& language : {u"en"_s, u"zh_CN"_s}) {
            for (const QString& scenario : {u"wiped_disk_loses_a_write"_s, u"sessions_and_ephemerals"_s}) {
                for (const QSize size : {QSize(), test::ProjectorSize, LaptopSize, DesktopSize}) {
                    const QString sizeName =
                        size.isValid() ? u"%1x%2"_s.arg(size.width()).arg(size.height()) : u"minimum"_s;
                    QTest::newRow(qPrintable(u"%1 %2 %3"_s.arg(language, scenario, sizeName)))
                        << language << scenario << size;
                }
            }
        }
    }
    /// Visits every panel and every tab. An invalid size stands for the smallest possible window.
    void allTextFits() {
        QFETCH(QString, language);
        QFETCH(QString, scenario);
        QFETCH(QSize, size);
        const auto scene = test::openSnapshot(scenario, 4s, language, size);
        const bool isSmallest = !size.isValid();
        if (isSmallest) test::makeSmall(*scene);

        QStringList problems;
        const auto inspect = [&] { problems << layoutProblems(scene->window()); };

        test::eachPage(*scene, inspect);
        // The test screen is smaller than the minimum window size, so the Start tab would be too small.
        if (!isSmallest) {
            for (const QString& tab : {u"start"_s, u"recipes"_s, u"compare"_s, u"debug"_s}) {
                scene->window().openPage(tab);
                scene->waitForStableLayout();
                inspect();
            }
            test::openDebugPage(scene->window(), "showPrograms");
            scene->waitForStableLayout();
            inspect();
        }

        problems.removeDuplicates();
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }

    void lessonsFit_data() {
        QTest::addColumn<QString>("lesson");
        QTest::addColumn<std::size_t>("pageCount");
        for (const BuiltInScenario& each : listBuiltInScenarios()) {
            const QString lesson = QFileInfo(each.file).baseName();
            if (each.pageCount > 0) QTest::newRow(qPrintable(lesson)) << lesson << each.pageCount;
        }
    }
    void lessonsFit() {
        QFETCH(QString, lesson);
        QFETCH(std::size_t, pageCount);
        for (const QString& language : {u"en"_s, u"zh_CN"_s}) {
            for (std::size_t page = 1; page <= pageCount; ++page) {
                const QStringList problems = layoutProblems(test::openLessonPage(lesson, page, language)->window());
                QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
            }
        }
    }

    /// Checks a comparison before it starts, while it runs, during a partition and after healing.
    void comparisonsFit_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        for (const QString& language : {u"en"_s, u"zh_CN"_s})
            for (const QSize size : {test::ProjectorSize, LaptopSize})
                QTest::newRow(qPrintable(u"%1 %2"_s.arg(language).arg(size.width()))) << language << size;
    }
    void comparisonsFit() {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        const auto scene = test::openSnapshot(u"zab_overview"_s, 4s, language, size);
        ComparePage& page = test::openPartitionPage(scene->window());
        page.comparisonThread().setSpeed(FastForward);

        QStringList problems;
        const auto inspectAfter = [&](test::Time span) {
            problems << problemsAfter(span, *scene, page);
            if (language != u"en"_s) problems << test::englishIn(page);
        };

        inspectAfter(0s);
        inspectAfter(4s);
        test::child<QAbstractButton>(page, "compareCut").click();
        inspectAfter(8s);
        test::child<QAbstractButton>(page, "compareHeal").click();
        inspectAfter(4s);
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }

    /// Checks a comparison on a 1280x720 projector, controlled only by the presenter keys.
    void comparisonsFitInPresenterMode_data() { eventTimesFit_data(); }
    void comparisonsFitInPresenterMode() {
        QFETCH(QString, language);
        const auto scene = test::openSnapshot(u"zab_overview"_s, 4s, language, test::ProjectorSize);
        MainWindow& window = scene->window();
        test::setPresenting(window, true);

        // D switches from the data centers to the partitions.
        test::openDeploymentsPage(window);
        QTest::keyClick(&window, Qt::Key_D);
        auto& page = test::child<ComparePage>(window);
        QVERIFY(page.isVisible());

        page.comparisonThread().setSpeed(FastForward);
        EVENTUALLY_VERIFY(page.displayedState() != nullptr);

        // C cuts the nodes into two sides, H heals the cut, and M makes three sides, none of which has a majority.
        struct Step {
            Qt::Key key;
            std::size_t sideCount;
        };
        for (const Step step : {Step{Qt::Key_C, 2}, {Qt::Key_H, 0}, {Qt::Key_M, 3}}) {
            QTest::keyClick(&window, step.key);
            EVENTUALLY_COMPARE(page.displayedState()->systems[0].scene.sides.size(), step.sideCount);

            QStringList problems = problemsAfter(6s, *scene, page);
            problems << elidedLabels(page);
            QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));

            // The nodes must not shrink to make room for the texts.
            for (const CompareTopologyView* view : page.findChildren<CompareTopologyView*>())
                QVERIFY2(view->nodeLayout().scale >= 1, qPrintable(QString::number(view->nodeLayout().scale)));
        }
        window.presenterMode().setPresenting(false);
    }

    void eventTimesFit_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << u"en"_s;
        QTest::newRow("zh_CN") << u"zh_CN"_s;
    }
    void eventTimesFit() {
        QFETCH(QString, language);
        const auto scene = test::openSnapshot(u"five_nodes_split"_s, 4s, language);
        scene->window().frame().panelColumn().open(u"events"_s);
        test::finishSlicedWork();
        scene->waitForStableLayout();
        const auto& table = test::child<QTableView>(scene->window(), "eventTable");
        QVERIFY(table.model()->rowCount() > 20);  // The loop below must have something to check.

        for (int row = 0; row < table.model()->rowCount(); ++row) {
            const QModelIndex cell = table.model()->index(row, EventLogModel::Time);
            QVERIFY2(table.sizeHintForIndex(cell).width() <= table.columnWidth(EventLogModel::Time),
                     qPrintable(cell.data().toString()));
        }
    }

    void narrowEventListShowsLongDetailsInFull() {
        constexpr int LegibleLength = 48;
        const auto scene = test::openSnapshot(u"zab_overview"_s, 4s, u"en"_s, test::ProjectorSize);
        scene->window().frame().panelColumn().open(u"events"_s);
        test::finishSlicedWork();
        scene->waitForStableLayout();
        auto& table = test::child<QTableView>(scene->window(), "eventTable");
        QVERIFY(table.model()->rowCount() > 20);

        for (int row = 0; row < table.model()->rowCount(); ++row) {
            const QModelIndex detail = table.model()->index(row, EventLogModel::Description);
            if (detail.data().toString().size() > LegibleLength) continue;

            table.scrollTo(detail);
            QString painted;
            for (const test::PaintedText& each : QList(test::TextRecorder(*table.viewport()).texts))
                painted += each.text;
            QVERIFY2(painted.remove(u' ').contains(detail.data().toString().remove(u' ')),
                     qPrintable(detail.data().toString()));
        }
    }

    void znodesFitNarrowestPanelWithoutLeader_data() { eventTimesFit_data(); }
    void znodesFitNarrowestPanelWithoutLeader() {
        QFETCH(QString, language);
        const auto scene = test::openSnapshot(u"sessions_and_ephemerals"_s, 4s, language, test::ProjectorSize);
        scene->window().frame().panelColumn().open(u"znodes"_s);
        scene->window().frame().body().setPanelWidth(FrameBody::MinPanelWidth);
        const auto& frame = test::child<QScrollArea>(scene->window(), "panel_znodes");

        const CaptionLog& captions = scene->run().index.captions();
        for (auto stop = captions.nextCaptionCursor(0); stop; stop = captions.nextCaptionCursor(stop->recordSeq)) {
            scene->run().viewState.setCursor(stop);
            emit scene->liveStatus().refreshRequested();
            scene->waitForStableLayout();
            QCOMPARE(frame.widget()->width(), frame.width());
            QCOMPARE(layoutProblems(frame), QStringList());
        }
        QVERIFY(!scene->run().index.leader());  // The panel has shown its longest text.
    }

    void znodeTreeShowsAtLeastElevenRows() {
        const auto scene = test::openSnapshot(u"zab_overview"_s, 4s, u"en"_s, test::ProjectorSize);
        scene->window().frame().panelColumn().open(u"znodes"_s);
        scene->waitForStableLayout();
        const auto& tree = test::child<QTreeView>(scene->window(), "znodeTree");
        const int rowHeight = tree.visualRect(tree.model()->index(0, 0)).height();
        QVERIFY2(tree.viewport()->height() >= 11 * rowHeight, qPrintable(QString::number(tree.viewport()->height())));
    }

    void chineseUiContainsNoEnglish_data() {
        QTest::addColumn<QString>("scenario");
        QTest::newRow("invariants hold") << u"sessions_and_ephemerals"_s;
        QTest::newRow("an invariant is violated") << u"wiped_disk_loses_a_write"_s;
    }
    void chineseUiContainsNoEnglish() {
        QFETCH(QString, scenario);
        const auto scene = test::openSnapshot(scenario, 4s, u"zh_CN"_s);
        QCOMPARE(scene->run().index.violations().empty(), scenario == u"sessions_and_ephemerals"_s);

        // Bring as much text on screen as possible: all kinds of records, and the reason for slow motion.
        scene->run().eventLog.setShowAllRecords(true);
        test::finishSlicedWork();
        scene->liveStatus().setSpeed(
            {.currentSpeed = 0.05, .reason = makeText<Phrase::SlowForMessages>(), .recordsPerSecond = 10});
        QVERIFY(scene->run().eventLog.rowCount() > 200);

        QStringList english;
        test::eachPage(*scene, [&] { english << test::englishIn(scene->window()); });
        for (const QLabel* label : scene->window().findChildren<QLabel*>(u"invariantMessage"_s))
            if (label->text().contains(u"bytes"_s)) english << label->text();
        english.removeDuplicates();
        QVERIFY2(english.isEmpty(), qPrintable(english.join(u'\n')));
    }

    void scenarioTextFollowsUiLanguage() {
        const auto scene = test::openSnapshot(u"sessions_and_ephemerals"_s, 4s, u"zh_CN"_s);
        QCOMPARE(scene->window().windowTitle(), u"会话与临时节点 - Quorumscope"_s);
        const QString caption = test::child<CaptionBar>(scene->window()).caption().description;
        QVERIFY2(caption.contains(u"“节点 2 也崩溃。"_s), qPrintable(caption));
    }

    /// Tests that clippedTexts() detects every kind of clipped text.
    void detectsClippedText() {
        QWidget window;
        auto* row = new QHBoxLayout(&window);
        const auto add = [row](QWidget* widget) {
            row->addWidget(widget);
            return widget;
        };

        auto* box = new QComboBox;
        box->addItem(u"a choice"_s);
        auto* tabs = new QTabBar;
        tabs->addTab(u"a tab"_s);
        tabs->setUsesScrollButtons(false);
        auto* table = new QTableWidget(1, 1);
        table->setHorizontalHeaderLabels({u"a header"_s});
        table->verticalHeader()->hide();
        auto* wrapped = new QLabel(u"some words that wrap"_s);
        wrapped->setWordWrap(true);
        auto* line = new QLineEdit(u"a line"_s);
        line->setReadOnly(true);
        const QList<QWidget*> narrow{add(new QLabel(u"a label"_s)),
                                     add(new QPushButton(u"a button"_s)),
                                     add(box),
                                     add(tabs),
                                     add(wrapped),
                                     add(line)};
        add(table);
        test::showWindow(window);
        QCOMPARE(test::clippedTexts(window), QStringList());

        constexpr QSize TooSmall{20, 10};
        for (QWidget* widget : narrow)
            widget->setFixedSize(TooSmall);
        table->setColumnWidth(0, TooSmall.width());
        EVENTUALLY_COMPARE(wrapped->width(), TooSmall.width());

        const QString found = test::clippedTexts(window).join(u'\n');
        for (const QString& text :
             {u"a label"_s, u"a button"_s, u"a choice"_s, u"a tab"_s, u"some words"_s, u"a line"_s, u"a header"_s})
            QVERIFY2(found.contains(text), qPrintable(text + u" is not among\n"_s + found));
    }

    /// Tests misplacedWidgets() itself.
    void detectsMisplacedWidgets() {
        // Two halves fill the window exactly.
        constexpr QSize Half{150, 200};
        QWidget window;
        QWidget left(&window);
        QWidget right(&window);
        left.setGeometry({QPoint(), Half});
        right.setGeometry({QPoint(Half.width(), 0), Half});
        test::showWindow(window, {2 * Half.width(), Half.height()});
        QCOMPARE(test::misplacedWidgets(window), QStringList());

        right.move(Half.width() - 1, 0);  // overlaps the left half
        QCOMPARE(test::misplacedWidgets(window).size(), 1);
        right.move(Half.width() + 1, 0);  // overflows the window
        QCOMPARE(test::misplacedWidgets(window).size(), 1);
    }
};

QTEST_MAIN(TestClippedLabels)

}  // namespace tst_clipped_labels

#include "tst_clipped_labels.moc"
