// Tests the Start and Learn tabs with the built-in scenarios: their text, the search, and the handling of their
// requests.
#include <QLineEdit>
#include <QMenu>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBrowser>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/tabs/learn/lesson_list.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/start/start_page.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/window/cluster_launcher_linux.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/start_controller.h"
#include "app/gui/window/workshop_controller.h"
#include "tests/support/clipped_text.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widget_text.h"

namespace tst_start_controller {

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestStartController : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_settings.emplace();
        m_run.emplace(simulator::Simulator(simulator::SimulatorConfig{}).ensembleSettings());
        m_preferences.emplace();
        m_window = std::make_unique<QWidget>();
        m_files = new RunFiles(*m_run, *m_preferences, *m_window);
        new ClusterLauncher(*m_files, *m_run, *m_window);
        m_menu = std::make_unique<QMenu>();
        m_files->addOpenActionsTo(*m_menu);
    }
    void cleanup() {
        m_page.reset();
        m_window.reset();
        m_preferences.reset();
    }

    void allTextFits_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        for (const char* language : {"en", "zh_CN"})
            for (const QSize& size : {QSize(1024, 568), QSize(1280, 648), QSize(1440, 828), QSize(1920, 1008)})
                QTest::addRow("%s %d", language, size.width()) << QString::fromLatin1(language) << size;
    }
    void allTextFits() {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        const LanguageManager languageManager(language);
        m_files->addRecentFile(u"/runs/lock.scenario"_s, true, 90);
        make();
        m_page->resize(size);
        QCoreApplication::processEvents();
        QVERIFY(QTest::qWaitForWindowExposed(m_page.get()));
        QCOMPARE(test::clippedTexts(*m_page).join(u'\n'), QString());
        QCOMPARE(m_page->size(), size);
        if (size.width() >= 1280) {
            const ScopedFontScale presenterFont(size.height() / 520.0);
            QCoreApplication::processEvents();
            QTRY_COMPARE(test::clippedTexts(*m_page).join(u'\n'), QString());
        }
        if (language == u"zh_CN") QCOMPARE(test::englishIn(*m_page), QStringList());
    }

    void playsQuestionFromStart() {
        make();
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        button(u"startLesson"_s)->click();
        QCOMPARE(opened.count(), 1);
        const auto file = std::get<ScenarioFile>(opened.first().first().value<OpenRequest>());
        QCOMPARE(file.scenario.name.text, std::string("Quorums"));
        QVERIFY(!file.shouldReplay);
    }

    void resumesLessonAtSavedStep() {
        const LanguageManager language(u"en"_s);
        saveCompletedPageCount(builtInScenarioDirectory() + u"/two_of_three.scenario"_s, 1);
        saveLastOpenedLesson(builtInScenarioDirectory() + u"/two_of_three.scenario"_s);
        make();
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        button(u"startContinue1"_s)->click();
        QCOMPARE(opened.count(), 1);
        QCOMPARE(std::get<ScenarioFile>(opened.first().first().value<OpenRequest>()).startPage, std::size_t{2});
    }

    /// Users search with their own terms and in their own language.
    void searchMatchesKeywords() {
        LessonList list(makeLearnHooks(*m_files, {}, {}).listLessons());
        const auto isFound = [](const LessonCard* card) { return !card->isHidden() && !card->lesson().isInGuide(); };
        const QList<LessonCard*> cards = list.findChildren<LessonCard*>();
        QCOMPARE(std::ranges::count_if(cards, isFound), std::ssize(listBuiltInScenarios()) + builtInWorkshops().size());
        for (const QString& word : {u"lock"_s, u"\u9501"_s, u"expire"_s, u"session"_s, u"split brain"_s}) {
            list.findChild<QLineEdit*>()->setText(word);
            QVERIFY2(std::ranges::count_if(cards, isFound) >= 2, qPrintable(word));
        }
    }

    void searchOpensGuideAtMatch() {
        for (const QString& name : {u"en"_s, u"zh_CN"_s}) {
            const LanguageManager language(name);
            const LearnHooks hooks = makeLearnHooks(*m_files, {}, {});
            LessonList list(hooks.listLessons());
            connect(&list, &LessonList::guideRequested, hooks.openGuide);
            list.findChild<QLineEdit*>()->setText(u"junit"_s);
            list.openHighlightedLesson();
            auto* page = m_window->findChild<QTextBrowser*>();
            QVERIFY(page);
            QCOMPARE(page->textCursor().selectedText().toLower(), u"junit"_s);
            QVERIFY(page->viewport()->rect().intersects(page->cursorRect()));
            delete page->window();
        }
    }

    void everyChapterHasAThumbnail() {
        const LessonList list(makeLearnHooks(*m_files, {}, {}).listLessons());
        QSet<QString> chapters;
        for (const BuiltInScenario& each : listBuiltInScenarios())
            chapters << each.chapter;
        const QList<QWidget*> thumbnails = list.findChildren<QWidget*>(u"chapterThumbnail"_s);
        QCOMPARE(thumbnails.size(), chapters.size());
        for (QWidget* each : thumbnails) {
            const QRect inside = each->rect().adjusted(10, 10, -10, -10);
            QTRY_VERIFY(each->grab(inside).toImage() != each->grab(inside.translated(1, 1)).toImage());
        }
    }

    void tileSelectsProtocol() {
        make();
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        m_page->findChild<QAbstractButton*>(u"start-eventual"_s)->click();
        QCOMPARE(opened.count(), 1);
        QVERIFY(std::get<EnsembleOptions>(opened.first().first().value<OpenRequest>()).simulatorConfig.protocol ==
                Protocol::Eventual);
    }

    void startsExistingDefaultClusterWithoutDialog() {
        QVERIFY(Cluster::create(u"default"_s, {}).ok());
        make();
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        button(u"startServers"_s)->click();
        QCOMPARE(opened.count(), 1);
        const auto options = std::get<ClusterRequest>(opened.first().first().value<OpenRequest>()).backend;
        QCOMPARE(std::get<DaemonBackendOptions>(options).startCommand.mid(0, 3),
                 u"start default --owner"_s.split(u' '));
    }

    void recentFilesShowTypeAndDuration() {
        m_files->addRecentFile(u"/runs/long.scenario"_s, true, 100);
        m_files->addRecentFile(u"/runs/short.scenario"_s, true, 40);
        m_files->addRecentFile(u"/runs/mine.scenario"_s, false);
        m_files->addRecentFile(builtInScenarioDirectory() + u"/zab_overview.scenario"_s, false);
        make();
        QStringList labels;
        for (int i = 1; i <= 3; ++i) {
            const auto* file = button(u"startContinue%1"_s.arg(i));
            labels << file->plainText();
        }
        QCOMPARE(labels, QStringList({u"mine (scenario)"_s, u"short (run, 40 s)"_s, u"long (run, 1 min 40 s)"_s}));
    }

    /// A file that is opened or saved while the tab exists appears on it immediately.
    void recentFilesUpdateImmediately() {
        make();
        QVERIFY(!button(u"startContinue1"_s)->isVisible());
        m_files->addRecentFile(u"/runs/mine.scenario"_s, false);
        QCOMPARE(button(u"startContinue1"_s)->plainText(), u"mine (scenario)"_s);
    }

private:
    void make() {
        m_page.reset(makeStartPage(*m_files, {}));
        m_page->show();
    }
    PageButton* button(const QString& name) const { return m_page->findChild<PageButton*>(name); }

    std::optional<test::TemporarySettings> m_settings;
    std::optional<Run> m_run;
    std::optional<Preferences> m_preferences;
    std::unique_ptr<QWidget> m_window;
    std::unique_ptr<QMenu> m_menu;
    RunFiles* m_files = nullptr;
    std::unique_ptr<StartPage> m_page;
};

QTEST_MAIN(TestStartController)

}  // namespace tst_start_controller

#include "tst_start_controller.moc"
