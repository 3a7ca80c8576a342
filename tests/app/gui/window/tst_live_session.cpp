// Tests LiveSession, which shows a running ensemble in the main window.
#include <QAbstractButton>
#include <QLineEdit>
#include <QTabWidget>
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/ui/widgets/search_field.h"
#include "app/gui/views/timeline/time_band.h"
#include "tests/support/debug_pages.h"
#include "tests/support/sliced_work.h"
#include "tests/support/windows.h"

namespace tst_live_session {

using namespace qs;
using namespace qs::backend;
using namespace qs::window;
using namespace Qt::StringLiterals;

constexpr SpeedSettings RealTime{.pace = Pace::Fixed};  ///< In slow motion, the election takes ten seconds.

class TestLiveSession : public QObject {
    Q_OBJECT
private slots:
    void openPanelStaysAcrossRunsAndTabs() {
        test::LiveWindow app;
        app.start();
        app.panels().open(u"faults"_s);
        app.openTab("start");
        app.start();
        QCOMPARE(app.panels().openPanel(), u"faults"_s);

        app.setPresenting(true);
        app.start();
        QCOMPARE(app.panels().openPanel(), QString());
        app.setPresenting(false);
        QCOMPARE(app.panels().openPanel(), u"faults"_s);
    }

    void givenStateSaysThatItIsPaused() {
        test::LiveWindow app;
        app.open(withScenario(app.options, {scenario::parse("ensemble zab\ngiven 1 log=1:1\n", {}).value()}));
        QVERIFY(app.child<ui::NoticeBar>().notice().contains(u"paused"));
    }

    /// A single key opens the highlighted lesson, and the window stays in presenter mode.
    void lessonStartsInPresenterMode() {
        test::LiveWindow app;
        app.start();
        app.openTab("learn");
        test::showWindow(app.window());

        QVERIFY(app.isReplacedBy([&] {
            QTest::keyClick(&app.window(), Qt::Key_F5);
            QVERIFY(app.isPresenting());
        }));
        EVENTUALLY_VERIFY(app.isPresenting());
        QCOMPARE(app.frame().currentTab().name, u"learn"_s);

        // The list that was built in presenter mode returns to its usual size, and can be searched.
        test::child<QAbstractButton>(app.window(), "lessonName").click();
        const QLineEdit& search = test::child<ui::SearchField>(*app.frame().currentView()).lineEdit();
        const int presentedSize = search.font().pixelSize();

        QTest::keyClick(&app.window(), Qt::Key_F5);
        QVERIFY(!app.isPresenting());
        QVERIFY(search.font().pixelSize() < presentedSize);

        QTest::keyClick(&app.window(), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(app.window().focusWidget(), &search);
    }

    void everyLessonOpens() {
        test::LiveWindow app;
        for (const BuiltInScenario& each : listBuiltInScenarios()) {
            if (each.pageCount == 0) continue;

            app.options.scenario = readScenario(each.file).value();
            app.options.lessonPage = 1;
            app.start();
            const auto isShown = [&] {
                const QString name = each.isExercise ? u"exerciseUndo"_s : u"lessonChoice1"_s;
                const auto* widget = app.find(name);
                return widget && widget->isVisibleTo(&app.window());
            };
            EVENTUALLY_VERIFY2(isShown() && app.index().records().lastSeq() > 0, qPrintable(each.file));
            QVERIFY(!app.window().grab().isNull());
        }
    }

    void lockLessonShowsHolderOnTimeline() {
        test::LiveWindow app(RealTime);
        app.options.scenario = readScenario(builtInScenarioFile(u"lock_held_twice"_s)).value();
        app.options.lessonPage = 1;
        app.start();
        test::showWindow(app.window());

        EVENTUALLY_COMPARE(app.child<views::TimeBand>().holderBars().size(), 1UZ);
        QCOMPARE(app.frame().currentTab().name, u"learn"_s);
    }

    void ensembleStartsLazily_data() {
        QTest::addColumn<QString>("tab");
        for (const char* tab : {"explore", "recipes", "debug"})
            QTest::newRow(tab) << QString(QLatin1String(tab));
    }
    void ensembleStartsLazily() {
        QFETCH(QString, tab);
        test::LiveWindow app(RealTime);
        app.start(LiveSession::StartMode::OnDemand);
        test::finishLayout();
        QVERIFY(!app.sessions.session().hasStarted());
        QCOMPARE(app.index().records().lastSeq(), 0UZ);
        app.window().openPage(tab);
        EVENTUALLY_VERIFY(app.index().liveState().leader());
    }

    /// The Debug tab embeds the Znodes panel.
    void leavingPresenterModeKeepsZnodesInDebugTab() {
        test::LiveWindow app;
        app.start();
        app.openTab("explore");
        app.panels().open(u"znodes"_s);
        app.setPresenting(true);
        test::openDebugPage(app.window(), "showPrograms");
        app.setPresenting(false);
        app.child<QTabWidget>("programTables").setCurrentIndex(1);
        const auto& page = app.child("programsPage");
        const QWidget* znodes = app.panels().panel(u"znodes"_s);
        QVERIFY(page.isAncestorOf(znodes));
        QVERIFY(znodes->isVisibleTo(&page));
        app.openTab("explore");
    }
};

QTEST_MAIN(TestLiveSession)

}  // namespace tst_live_session

#include "tst_live_session.moc"
