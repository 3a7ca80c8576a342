// Tests the agendas of the built-in workshops, and stepping through them in a live window.
#include <QAbstractButton>
#include <QLabel>
#include <QListWidget>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBrowser>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/gui/tabs/learn/lesson_row.h"
#include "app/gui/window/workshop_controller.h"
#include "tests/support/clipped_text.h"
#include "tests/support/dialogs.h"
#include "tests/support/windows.h"

namespace tst_workshops {

using namespace qs;
using namespace qs::window;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

/// The targets that are not lessons, with the object name of the page that each shows. The others need a cluster.
const QMap<QString, QString> Pages{{u"data-centers"_s, u"deploymentsPage"_s},
                                   {u"partition"_s, u"comparePage"_s},
                                   {u"fault-test"_s, u"faultTestExample"_s}};
const QStringList ClusterTargets{u"cluster"_s, u"incidents"_s};

bool opensLesson(const WorkshopStep& step) {
    return !step.target.isEmpty() && !Pages.contains(step.target) && !ClusterTargets.contains(step.target);
}

QList<Workshop> workshopsIn(const QString& name) {
    const LanguageManager language(name);
    return builtInWorkshops();
}

/// Returns everything about the steps that does not depend on the language.
QStringList outlineOf(const QList<Workshop>& workshops) {
    QStringList out;
    for (const Workshop& workshop : workshops)
        for (const WorkshopStep& step : workshop.steps)
            out << u"%1+%2 %3, %4 questions, %5 paragraphs"_s.arg(step.startMinute)
                       .arg(step.minutes)
                       .arg(step.target)
                       .arg(step.questions.size())
                       .arg(step.notes.count(u"\n\n"_s));
    return out;
}

QList<LessonRow*> showWorkshops(test::LiveWindow& app) {
    auto& chapters = app.child<QListWidget>("chapterList");
    chapters.setCurrentRow(chapters.count() - 2);
    return app.window().findChildren<LessonRow*>();
}

/// A window in which a workshop has been selected on the Learn tab.
struct Trainer : test::LiveWindow {
    explicit Trainer(qsizetype number, const QString& language = u"en"_s)
        : LiveWindow({}, language), workshop(builtInWorkshops().at(number)) {
        start();
        window().resize(1280, 720);
        window().openPage(u"learn"_s);
        for (LessonRow* row : showWorkshops(*this))
            if (row->text() == workshop.title) row->click();
    }

    QString title() { return child<QLabel>("workshopTitle").text(); }
    QString notes() { return child<QTextBrowser>("workshopText").toPlainText(); }
    /// Clicks Open, and returns whether a lesson has replaced the run.
    bool opensLesson() {
        return isReplacedBy([this] { click("workshopOpen"); }) && window().lesson();
    }

    const Workshop workshop;
};

}  // namespace

class TestWorkshops : public QObject {
    Q_OBJECT
private slots:
    void minutesAddUp() {
        QList<int> lengths;
        for (const Workshop& workshop : workshopsIn(u"en"_s)) {
            int minute = 0;
            for (const WorkshopStep& step : workshop.steps) {
                QCOMPARE(step.startMinute, minute);
                QVERIFY2(!step.notes.isEmpty(), qPrintable(step.title));
                QVERIFY2(step.target.isEmpty() || !step.questions.isEmpty(), qPrintable(step.title));
                minute += step.minutes;
            }
            lengths << minute;
        }
        QCOMPARE(lengths, QList({90, 210, 90}));
    }

    void languagesHaveSameSteps() { QCOMPARE(outlineOf(workshopsIn(u"zh_CN"_s)), outlineOf(workshopsIn(u"en"_s))); }

    /// The guide allows two minutes for each page and each question.
    void lessonsExistAndFillTheirTime() {
        const std::vector<backend::BuiltInScenario> lessons = backend::listBuiltInScenarios();
        for (const Workshop& workshop : workshopsIn(u"en"_s)) {
            for (const WorkshopStep& step : workshop.steps) {
                if (!opensLesson(step)) continue;

                const QString file = builtInScenarioFile(step.target);
                const auto lesson = std::ranges::find(lessons, file, &backend::BuiltInScenario::file);
                QVERIFY2(lesson != lessons.end(), qPrintable(step.target));
                QVERIFY2(step.notes.simplified().contains(QString::fromStdString(lesson->question.text)),
                         qPrintable(step.target));
                if (lesson->isExercise) continue;

                QCOMPARE(step.minutes, 2 * (static_cast<qsizetype>(lesson->pageCount) + step.questions.size()));
            }
        }
    }

    /// The program of the lab holds a lock, and prints the state of its session.
    void labFollowsSessionsAndLocks() {
        for (const Workshop& workshop : workshopsIn(u"en"_s)) {
            QStringList taught;
            for (const WorkshopStep& step : workshop.steps) {
                if (step.target == u"cluster"_s) {
                    QVERIFY2(taught.contains(u"crashed_service_stays_listed"_s), qPrintable(workshop.title));
                    QVERIFY2(taught.contains(u"lock_held_twice"_s), qPrintable(workshop.title));
                }
                taught << step.target;
            }
        }
    }

    /// The half-day workshop has every part of the 90-minute one.
    void opensEveryStep_data() {
        QTest::addColumn<int>("number");
        QTest::newRow("half day") << 1;
        QTest::newRow("Paxos and Raft") << 2;
    }
    void opensEveryStep() {
        QFETCH(int, number);
        Trainer trainer(number);
        QVERIFY(!trainer.child("workshopPrevious").isEnabled());
        for (const WorkshopStep& step : trainer.workshop.steps) {
            QCOMPARE(trainer.title(), step.title);
            QCOMPARE(trainer.child("workshopOpen").isEnabled(), !step.target.isEmpty());
            if (opensLesson(step)) {
                QVERIFY(trainer.opensLesson());
                QCOMPARE(trainer.window().lesson()->lesson().file, builtInScenarioFile(step.target));
            }
            if (Pages.contains(step.target)) {
                trainer.click("workshopOpen");
                const QWidget* page = trainer.find(Pages.value(step.target));
                QVERIFY2(page, qPrintable(step.target));
                QVERIFY2(page->isVisible(), qPrintable(step.target));
            }
            QVERIFY(trainer.child("workshopBar").isVisible());
            trainer.click("workshopNext");
        }
        QVERIFY(!trainer.child("workshopNext").isEnabled());

        trainer.click("workshopPrevious");
        QCOMPARE(trainer.title(), trainer.workshop.steps.crbegin()[1].title);
        trainer.click("workshopClose");
        QVERIFY(!trainer.child("workshopBar").isVisible());
    }

    void labWithoutClusterSuggestsCommandOfNotes() {
        Trainer trainer(0);
        const QList<WorkshopStep>& steps = trainer.workshop.steps;
        const auto lab = std::ranges::find(steps, u"cluster"_s, &WorkshopStep::target);
        trainer.window().workshopPosition()->goToStep(lab - steps.begin());

        QSignalSpy notices(&trainer.live(), &model::LiveStatus::noticePosted);
        trainer.click("workshopOpen");
        const QString command = notices.value(0).value(0).toString().section(u": "_s, 1);
        QVERIFY2(command.contains(u"--listen"_s) && lab->notes.contains(command), qPrintable(command));
    }

    void debugTabKeepsItsPageAfterLesson() {
        Trainer trainer(0);
        trainer.window().openPage(u"debug"_s);
        trainer.click("showFaultTest");
        trainer.click("workshopNext");
        QVERIFY(trainer.opensLesson());

        trainer.window().openPage(u"debug"_s);
        QVERIFY(trainer.child<QAbstractButton>("showFaultTest").isChecked());
    }

    void showsAnswersOnlyOnRequest() {
        Trainer trainer(0);
        const QList<WorkshopStep>& steps = trainer.workshop.steps;
        QVERIFY(!trainer.find("workshopText"));

        trainer.click("workshopShowNotes");
        QVERIFY(trainer.notes().contains(steps[0].questions[0].question));
        QVERIFY(!trainer.notes().contains(steps[0].questions[0].answer));

        trainer.click("workshopAnswers");
        QVERIFY(trainer.notes().contains(steps[0].questions[0].answer));

        trainer.click("workshopNext");
        QVERIFY(trainer.opensLesson());
        QVERIFY(trainer.notes().contains(steps[1].questions[0].question));
        QVERIFY(!trainer.notes().contains(steps[1].questions[0].answer));
    }

    void printsNotesAndAnswers() {
        Trainer trainer(1);
        QTextDocument document;
        setWorkshopText(document, printedNotes(trainer.workshop));
        const QString text = document.toPlainText();
        for (const WorkshopStep& step : trainer.workshop.steps) {
            QVERIFY(text.contains(step.timeText()));
            for (DiscussionQuestion each : step.questions)
                QVERIFY2(text.contains(each.answer.remove(u'`')), qPrintable(each.answer));
        }
        QVERIFY(text.contains(u"quorumscope cluster exec class restart all"_s));
        QVERIFY(!text.contains(u"two_of_three"_s));

        const QTemporaryDir directory;
        QFile pdf(directory.filePath(u"notes.pdf"_s));
        trainer.click("workshopShowNotes");
        trainer.click("workshopSavePdf");
        test::answerFileDialog(pdf.fileName());
        EVENTUALLY_VERIFY(pdf.exists());
        QVERIFY(pdf.open(QIODevice::ReadOnly));
        QVERIFY(pdf.readAll().count("/Type /Page\n") > trainer.workshop.steps.size());
    }

    /// Such a notice says that the lesson has replaced the moves of the class with its own.
    void presenterModeKeepsNotice() {
        Trainer trainer(0);
        model::LiveStatus& live = trainer.live();
        emit live.noticePosted(u"The lesson continues."_s);

        const QSignalSpy notices(&live, &model::LiveStatus::noticePosted);
        trainer.setPresenting(true);
        QVERIFY(notices.isEmpty());
    }

    void barFitsBelowLesson() {
        for (const QString& language : {u"en"_s, u"zh_CN"_s}) {
            Trainer trainer(0, language);
            trainer.click("workshopNext");
            QVERIFY(trainer.opensLesson());
            QWidget* bar = trainer.find("workshopBar");
            const int height = bar->height();

            for (const bool isPresenting : {false, true}) {
                trainer.setPresenting(isPresenting);
                bar->window()->showNormal();  // The offscreen platform's screen is smaller than a projector's.
                bar->window()->resize(1280, 720);
                EVENTUALLY_COMPARE(bar->height() > height, isPresenting);
                EVENTUALLY_COMPARE(bar->mapTo(&trainer.frame(), bar->rect().bottomLeft()).y(),
                                   trainer.frame().rect().bottom());
                EVENTUALLY_COMPARE(test::clippedTexts(*bar).join(u'\n'), QString());
            }
        }
    }
};

QTEST_MAIN(TestWorkshops)

}  // namespace tst_workshops

#include "tst_workshops.moc"
