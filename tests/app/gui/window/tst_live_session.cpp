// Tests LiveSession. Changing the language preserves the window height and the selected znode, and a lazily started
// ensemble does not start early.
#include <QAbstractButton>
#include <QTest>
#include <QTreeView>
#include <optional>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/host_window.h"
#include "app/gui/window/live_session.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/theme_manager.h"
#include "tests/support/debug_pages.h"
#include "tests/support/sliced_work.h"
#include "tests/support/temporary_settings.h"

namespace tst_live_session {

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace qs::window;
using namespace Qt::StringLiterals;

class TestLiveSession : public QObject {
    Q_OBJECT
private slots:
    void languageChangePreservesSizeAndSelection() {
        LanguageManager language(u"en"_s);
        SimulatorBackendOptions options;
        options.clientPort = 0;
        options.speed = SpeedSettings{false, false, 1};  // in slow motion, the election takes ten seconds
        LiveSession session(options, m_host, m_theme, language, {});
        QTRY_VERIFY(session.run().index.liveState().leader());
        m_host.resize(m_host.width(), Height);
        QTRY_COMPARE(session.window().height(), Height);
        session.window().frame().panelColumn().open(u"znodes"_s);
        const auto tree = [&] { return session.window().findChild<QTreeView*>(u"znodeTree"_s); };
        QTRY_COMPARE(tree()->model()->rowCount(tree()->model()->index(0, 0)), 1);
        const QModelIndex root = tree()->model()->index(0, 0);
        tree()->setCurrentIndex(tree()->model()->index(0, 0, root));
        for (const QString& name : {u"zh_CN"_s, u"en"_s}) {
            const QPointer<MainWindow> before = &session.window();
            language.setLanguage(name);
            QTRY_VERIFY(!before);
            test::finishLayout();
            QTRY_COMPARE(session.window().height(), Height);
            QTRY_COMPARE(tree()->currentIndex().data().toString(), u"zookeeper"_s);
        }
        session.window().frame().open(u"start"_s);
        const QPointer<MainWindow> before = &session.window();
        language.setLanguage(u"zh_CN"_s);
        QTRY_VERIFY(!before);
        session.window().frame().open(u"explore"_s);
        QCOMPARE(session.window().frame().panelColumn().openPanels(), QStringList{u"znodes"_s});
        language.setLanguage(u"en"_s);
    }

    /// A single key opens the highlighted lesson, and the window that plays it stays in presenter mode.
    void lessonStartsInPresenterMode() {
        LanguageManager language(u"en"_s);
        SimulatorBackendOptions options;
        options.clientPort = 0;
        std::optional<OpenRequest> requested;
        std::optional<LiveSession> session;
        session.emplace(options, m_host, m_theme, language,
                        [&requested](const OpenRequest& what) { requested = what; });
        session->window().frame().open(u"learn"_s);
        QVERIFY(QTest::qWaitForWindowActive(&m_host));
        QTest::keyClick(&session->window(), Qt::Key_F5);
        QTRY_VERIFY(requested);
        QVERIFY(session->window().presenterMode().isPresenting());
        options.scenario = std::get<ScenarioFile>(*requested).scenario;
        options.lessonPage = 1;
        session->saveLayout();
        session.emplace(options, m_host, m_theme, language, LiveSession::ReopenCallback());
        QTRY_VERIFY(session->window().presenterMode().isPresenting());
        QCOMPARE(session->window().frame().tabs().at(session->window().frame().currentIndex()).name, u"learn"_s);
        QTest::keyClick(&session->window(), Qt::Key_F5);
        QVERIFY(!session->window().presenterMode().isPresenting());
    }

    void everyLessonOpens() {
        LanguageManager language(u"en"_s);
        for (const BuiltInScenario& each : listBuiltInScenarios()) {
            if (each.pageCount == 0) continue;
            SimulatorBackendOptions options;
            options.clientPort = 0;
            options.scenario = readScenario(each.file).value();
            options.lessonPage = 1;
            LiveSession session(options, m_host, m_theme, language, {});
            const auto isShown = [&] {
                const QString name = each.isExercise ? u"exerciseCard"_s : u"lessonChoice1"_s;
                const auto* widget = session.window().findChild<QWidget*>(name);
                return widget && widget->isVisibleTo(&session.window());
            };
            QTRY_VERIFY2(isShown() && session.run().index.records().lastSeq() > 0, qPrintable(each.file));
            QVERIFY(!session.window().grab().isNull());
        }
    }

    void ensembleStartsLazily_data() {
        QTest::addColumn<QString>("tab");
        for (const char* tab : {"explore", "recipes", "debug"})
            QTest::newRow(tab) << QString(QLatin1String(tab));
    }
    void ensembleStartsLazily() {
        QFETCH(QString, tab);
        LanguageManager language(u"en"_s);
        SimulatorBackendOptions options;
        options.clientPort = 0;
        options.speed = SpeedSettings{false, false, 1};
        LiveSession session(options, m_host, m_theme, language, {}, LiveSession::StartMode::OnDemand);
        test::finishLayout();
        QVERIFY(!session.hasStarted());
        QCOMPARE(session.run().index.records().lastSeq(), std::size_t{0});
        session.window().openPage(tab);
        QTRY_VERIFY(session.run().index.liveState().leader());
    }

    /// The Debug tab embeds the Znodes panel.
    void leavingPresenterModeKeepsZnodesInDebugTab() {
        LanguageManager language(u"en"_s);
        SimulatorBackendOptions options;
        options.clientPort = 0;
        LiveSession session(options, m_host, m_theme, language, {});
        MainWindow& window = session.window();
        window.frame().open(u"explore"_s);
        window.frame().panelColumn().open(u"znodes"_s);
        window.presenterMode().setPresenting(true);
        test::openDebugPage(window, "showPrograms");
        window.presenterMode().setPresenting(false);
        const auto* page = window.findChild<QWidget*>(u"debugPage"_s);
        const QWidget* znodes = window.frame().panelColumn().panel(u"znodes"_s);
        QVERIFY(page->isAncestorOf(znodes));
        QVERIFY(znodes->isVisibleTo(page));
        window.frame().open(u"explore"_s);
    }

private:
    static constexpr int Height = 690;  ///< window height on a 1280x720 screen

    test::TemporarySettings m_settings;
    ThemeManager m_theme;
    HostWindow m_host;
};

QTEST_MAIN(TestLiveSession)

}  // namespace tst_live_session

#include "tst_live_session.moc"
