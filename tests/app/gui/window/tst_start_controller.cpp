// Tests the Start and Learn tabs with the built-in scenarios: their text, the search, and the handling of their
// requests.
#include <QLineEdit>
#include <QListWidget>
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/tabs/learn/lesson_list.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/start/start_page.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/start_controller.h"
#include "app/gui/window/workshop_controller.h"
#include "tests/support/clipped_text.h"
#include "tests/support/file_menu.h"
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

/// The Start tab, which sends its requests through the File menu.
struct StartWindow : test::FileMenu {
    void showPage() {
        page.reset(makeStartPage(*files, {}));
        page->show();
    }
    PageButton& button(const QString& name) const { return test::child<PageButton>(*page, qPrintable(name)); }

    std::unique_ptr<StartPage> page;
};

class TestStartController : public QObject {
    Q_OBJECT
private slots:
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
        StartWindow start;
        const LanguageManager languageManager(language);
        start.files->addRecentFile(u"/runs/lock.scenario"_s, true, 90);
        start.showPage();
        test::showWindow(*start.page, size);
        QCoreApplication::processEvents();
        QCOMPARE(test::clippedTexts(*start.page).join(u'\n'), QString());
        QCOMPARE(start.page->size(), size);

        if (size.width() >= 1280) {
            const ScopedFontScale presenterFont(size.height() / 520.0);
            QCoreApplication::processEvents();
            EVENTUALLY_COMPARE(test::clippedTexts(*start.page).join(u'\n'), QString());
        }
        if (language == u"zh_CN") QCOMPARE(test::englishIn(*start.page), QStringList());
    }

    void playsQuestionFromStart() {
        StartWindow start;
        start.showPage();
        start.button(u"startLesson"_s).click();
        const auto file = start.takeRequest<ScenarioFile>();
        QCOMPARE(file.scenario.name.text, std::string("Why ZooKeeper"));
        QVERIFY(!file.shouldReplay);
    }

    void resumesLessonAtSavedStep() {
        StartWindow start;
        const LanguageManager language(u"en"_s);
        saveCompletedPageCount(builtInScenarioFile(u"two_of_three"_s), 1);
        saveLastOpenedLesson(builtInScenarioFile(u"two_of_three"_s));
        start.showPage();
        start.button(u"startContinue1"_s).click();
        const auto resumed = start.takeRequest<ScenarioFile>();
        QCOMPARE(resumed.scenario.name.text, std::string("Quorums"));
        QCOMPARE(resumed.startPage, 2UZ);

        // Progress belongs to a lesson, and not to its place on the path.
        start.button(u"startLesson"_s).click();
        QCOMPARE(start.takeRequest<ScenarioFile>().startPage, 1UZ);
    }

    void searchAnswersQuestions_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("question");
        QTest::addColumn<QString>("answer");
        const auto row = [](const char* language, const char* question, const char* answer) {
            QTest::newRow(question) << QString::fromUtf8(language) << QString::fromUtf8(question)
                                    << QString::fromUtf8(answer);
        };
        row("en", "Is ZooKeeper CP or AP?", "cap_theorem");
        row("en", "why do I need an odd number of servers", "why_not_four");
        row("en", "What if the master dies?", "leader_crashes");
        row("en", "How is Paxos different from two-phase commit?", "#consensus-and-two-phase-commit");
        row("en", "byzant", "#byzantine-faults");
        row("zh_CN", "\u4e3b\u8282\u70b9\u6302\u4e86\u600e\u4e48\u529e", "leader_crashes");
        row("zh_CN", "\u4ec0\u4e48\u662f\u8111\u88c2", "zombie_leader");
    }
    void searchAnswersQuestions() {
        QFETCH(QString, language);
        QFETCH(QString, question);
        QFETCH(QString, answer);
        StartWindow start;
        const LanguageManager languageManager(language);
        LessonList list(makeLearnHooks(*start.files, {}).listLessons());
        test::child<QLineEdit>(list).setText(question);

        QStringList found;
        for (const LessonRow* row : list.findChildren<LessonRow*>().mid(0, 3))
            found << row->lesson().filePath;
        QVERIFY2(!found.filter(answer).isEmpty(), qPrintable(found.join(u' ')));
    }

    void chaptersListEverythingAndHaveThumbnails() {
        StartWindow start;
        LessonList list(makeLearnHooks(*start.files, {}).listLessons());
        auto& chapters = test::child<QListWidget>(list);
        qsizetype rowCount = 0;
        for (int chapter = 0; chapter < chapters.count(); ++chapter) {
            chapters.setCurrentRow(chapter);
            rowCount += list.findChildren<LessonRow*>().size();
            if (test::child<LessonRow>(list).lesson().isWorkshop()) continue;

            auto& picture = test::child<QWidget>(list, "chapterThumbnail");
            const QRect inside = picture.rect().adjusted(10, 10, -10, -10);
            EVENTUALLY_VERIFY(picture.grab(inside).toImage() != picture.grab(inside.translated(1, 1)).toImage());
        }
        QCOMPARE(rowCount, std::ssize(listBuiltInScenarios()) + builtInWorkshops().size());
    }

    void tileSelectsProtocol() {
        StartWindow start;
        start.showPage();
        test::child<QAbstractButton>(*start.page, "start-eventual").click();
        QVERIFY(start.takeRequest<EnsembleOptions>().simulatorConfig.protocol == Protocol::Eventual);
    }

    void startsExistingDefaultClusterWithoutDialog() {
        StartWindow start;
        QVERIFY(Cluster::create(u"default"_s, {}).ok());
        start.showPage();
        start.button(u"startServers"_s).click();
        const auto options = start.takeRequest<ClusterRequest>().backend;
        QCOMPARE(std::get<DaemonBackendOptions>(options).startCommand.mid(0, 3),
                 u"start default --owner"_s.split(u' '));
    }

    void recentFilesShowTypeAndDuration() {
        StartWindow start;
        start.files->addRecentFile(u"/runs/long.scenario"_s, true, 100);
        start.files->addRecentFile(u"/runs/short.scenario"_s, true, 40);
        start.files->addRecentFile(u"/runs/mine.scenario"_s, false);
        start.files->addRecentFile(builtInScenarioDirectory() + u"/zab_overview.scenario"_s, false);
        start.showPage();
        QStringList labels;
        for (int i = 1; i <= 3; ++i)
            labels << start.button(u"startContinue%1"_s.arg(i)).plainText();
        QCOMPARE(labels, QStringList({u"mine (scenario)"_s, u"short (run, 40 s)"_s, u"long (run, 1 min 40 s)"_s}));
    }

    /// A file that is opened or saved while the tab exists appears on it immediately.
    void recentFilesUpdateImmediately() {
        StartWindow start;
        start.showPage();
        QVERIFY(!start.button(u"startContinue1"_s).isVisible());
        start.files->addRecentFile(u"/runs/mine.scenario"_s, false);
        QCOMPARE(start.button(u"startContinue1"_s).plainText(), u"mine (scenario)"_s);
    }
};

QTEST_MAIN(TestStartController)

}  // namespace tst_start_controller

#include "tst_start_controller.moc"
