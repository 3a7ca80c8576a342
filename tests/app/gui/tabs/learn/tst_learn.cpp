// Tests the lesson panel: when each control is enabled, and the feedback for each answer.
#include <QLabel>
#include <QLineEdit>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTest>

#include "app/gui/tabs/learn/choice_button.h"
#include "app/gui/tabs/learn/lesson_list.h"
#include "app/gui/tabs/learn/lesson_panel.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/move_text.h"
#include "app/gui/tabs/learn/quorum_diagram.h"
#include "app/gui/tabs/learn/task_hint_overlay.h"
#include "app/gui/tabs/learn/worksheet.h"
#include "tests/support/results.h"
#include "tests/support/runs.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widgets.h"

namespace tst_learn {

using namespace qs;
using namespace qs::model;
using namespace qs::tabs;
using namespace Qt::StringLiterals;
using Stage = LessonPosition::Stage;
using Verdict = ChoiceButton::Verdict;

namespace {

constexpr int RightChoice = 1;

LessonPage page(const char* question, const char* task) {
    return {{question}, {{{"no"}, {"because"}}, {{"yes"}}, {{"never"}, {"since"}}}, {task}, {"explanation"}};
}

struct ShownLesson {
    LessonState state{Lesson{u"/somewhere/two.scenario"_s,
                             {"Two"},
                             {page("first", "crash it"), page("second", "")},
                             {{"summary"}, {{{"Quorum"}, {"A majority."}}}, {"A paper"}}}};
    TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    LessonPanel panel{state, index};
    QSignalSpy advanced{&state, &LessonState::continueRequested};

    ShownLesson() {
        test::showWindow(panel, {panel.width(), 700});
        state.setPosition({1, Stage::Question});
    }
    QAbstractButton& button(const char* name) const { return test::child<QAbstractButton>(panel, name); }
    QString text(const char* name) const { return test::child<QLabel>(panel, name).text(); }
    void click(const char* name) const { test::click(button(name)); }
    void press(Qt::Key key) { QTest::keyClick(&panel, key); }
};

}  // namespace

class TestLearn : public QObject {
    Q_OBJECT
    const test::TemporarySettings m_settings;

private slots:
    void init() { QSettings().clear(); }

    void nextRequiresAnswerAndTask() {
        ShownLesson lesson;
        QVERIFY(!lesson.button("lessonNext").isEnabled());
        QVERIFY(!lesson.button("lessonDoIt").isVisible());

        lesson.click("lessonChoice1");
        lesson.click("lessonChoice2");  // the answer can be changed until the task is done
        QCOMPARE(lesson.advanced.count(), 1);
        QVERIFY(!lesson.button("lessonNext").isEnabled());

        lesson.state.setPosition({1, Stage::Task, {"kill 3"}});
        QVERIFY(lesson.button("lessonDoIt").isVisible());
        QCOMPARE(lesson.button("lessonDoIt").toolTip(), u"kill 3"_s);
        QVERIFY(!lesson.button("lessonNext").isEnabled());

        QSignalSpy asked(&lesson.state, &LessonState::taskRequested);
        lesson.click("lessonDoIt");
        QCOMPARE(asked.count(), 1);

        lesson.state.setPosition({1, Stage::Playing});
        QVERIFY(!lesson.button("lessonNext").isEnabled());
        QVERIFY(!lesson.button("lessonChoice1").isEnabled());

        lesson.state.setPosition({1, Stage::Explanation});
        QVERIFY(lesson.button("lessonNext").isEnabled());
        lesson.click("lessonNext");
        lesson.click("lessonNext");  // a double-click advances only once
        QCOMPARE(lesson.advanced.count(), 2);
    }

    /// A presentation remote can only advance with Page Down.
    void stepCanBeCompletedWithKeyboard() {
        ShownLesson lesson;
        lesson.button("lessonChoice1").setFocus();
        lesson.press(Qt::Key_2);
        QCOMPARE(lesson.state.selectedChoiceIndex(), 1);

        lesson.state.setPosition({1, Stage::Playing});
        QVERIFY(!lesson.button("lessonBack").hasFocus());

        lesson.state.setPosition({1, Stage::Task, {"kill 3"}});
        QVERIFY(lesson.button("lessonDoIt").hasFocus());
        QSignalSpy asked(&lesson.state, &LessonState::taskRequested);
        lesson.press(Qt::Key_PageDown);
        QCOMPARE(asked.count(), 1);

        lesson.state.setPosition({1, Stage::Explanation});
        lesson.press(Qt::Key_1);
        QCOMPARE(lesson.state.selectedChoiceIndex(), 1);
        lesson.press(Qt::Key_PageDown);
        QCOMPARE(lesson.advanced.count(), 2);
    }

    void pageDownSkipsQuestionDespiteWindowShortcut() {
        ShownLesson lesson;
        QSignalSpy nextCaption(lesson.panel.addAction(QString(), QKeySequence(Qt::Key_PageDown)), &QAction::triggered);

        lesson.press(Qt::Key_PageDown);
        QCOMPARE(lesson.advanced.count(), 1);
        QCOMPARE(nextCaption.count(), 0);

        lesson.state.setPosition({1, Stage::Explanation});
        QCOMPARE(lesson.text("lessonVerdict"), QString());
        QCOMPARE(lesson.text("lessonWords"), u"explanation"_s);

        lesson.panel.setPlaybackState(LessonPanel::PlaybackState::ViewingHistory);
        lesson.press(Qt::Key_PageDown);
        QCOMPARE(lesson.advanced.count(), 1);
        QCOMPARE(nextCaption.count(), 1);
    }

    void skippedQuestionTakesOneAnswerUntilItsExplanation() {
        ShownLesson lesson;
        lesson.state.setPosition({1, Stage::Playing});
        lesson.click("lessonChoice2");
        QCOMPARE(lesson.state.selectedChoiceIndex(), 1);
        QVERIFY(!lesson.button("lessonChoice1").isEnabled());
    }

    void pageWithoutTaskWaitsForNext() {
        ShownLesson lesson;
        lesson.state.setPosition({2, Stage::Question});
        QVERIFY(!lesson.button("lessonNext").isEnabled());

        lesson.click("lessonChoice1");
        QCOMPARE(lesson.advanced.count(), 0);
        QVERIFY(lesson.button("lessonNext").isEnabled());

        lesson.click("lessonNext");
        QCOMPARE(lesson.advanced.count(), 1);
    }

    void eachAnswerHasFeedback_data() {
        QTest::addColumn<int>("choice");
        QTest::addColumn<QString>("title");
        QTest::addColumn<QString>("feedback");
        QTest::newRow("wrong") << 0 << u"Not quite."_s << u"because\n\nexplanation"_s;
        QTest::newRow("right") << 1 << u"Correct."_s << u"explanation"_s;
        QTest::newRow("also wrong") << 2 << u"Not quite."_s << u"since\n\nexplanation"_s;
    }
    void eachAnswerHasFeedback() {
        QFETCH(int, choice);
        QFETCH(QString, title);
        QFETCH(QString, feedback);
        ShownLesson lesson;
        lesson.state.selectChoice(choice);

        lesson.state.setPosition({1, Stage::Playing});
        for (const ChoiceButton* each : lesson.panel.choiceButtons())
            QCOMPARE(each->verdict(), Verdict::Ungraded);

        lesson.state.setPosition({1, Stage::Explanation});
        QCOMPARE(lesson.text("lessonVerdict"), title);
        QCOMPARE(lesson.text("lessonWords"), feedback);
        for (int i = 0; i < 3; ++i) {
            const Verdict ifWrong = i == choice ? Verdict::Incorrect : Verdict::Ungraded;
            QCOMPARE(lesson.panel.choiceButtons().at(i)->verdict(), i == RightChoice ? Verdict::Correct : ifWrong);
        }

        lesson.state.selectChoice(1 - choice);  // too late
        QCOMPARE(lesson.state.selectedChoiceIndex(), choice);
    }

    void explainsHowToContinueFromPauseAndHistory() {
        ShownLesson lesson;
        lesson.state.setPosition({1, Stage::Task, {"kill 3"}});
        lesson.panel.setPlaybackState(LessonPanel::PlaybackState::ViewingHistory);
        QVERIFY(lesson.text("lessonVerdict").contains(u"Ctrl+End"_s));

        lesson.panel.setPlaybackState(LessonPanel::PlaybackState::Paused);
        QCOMPARE(lesson.text("lessonVerdict"), QString());

        lesson.state.setPosition({1, Stage::Playing});
        QVERIFY(lesson.text("lessonVerdict").contains(u"Space"_s));
    }

    void backReturnsToStartOfStep() {
        ShownLesson lesson;
        std::size_t page = 0;
        connect(&lesson.state, &LessonState::restartRequested, this, [&page](std::size_t wanted) { page = wanted; });
        QVERIFY(!lesson.button("lessonBack").isEnabled());

        lesson.click("lessonChoice1");
        lesson.click("lessonBack");
        QCOMPARE(std::exchange(page, 0), 1UZ);

        const auto& task = test::child(lesson.panel, "lessonTask");
        QVERIFY(task.isVisible());
        lesson.state.setPosition({1, Stage::Failed});
        QVERIFY(!task.isVisible());  // the task returns when the step is replayed

        lesson.state.setPosition({2, Stage::Question});
        lesson.click("lessonBack");
        QCOMPARE(std::exchange(page, 0), 1UZ);

        lesson.state.setPosition({2, Stage::Failed});
        lesson.click("lessonBack");
        QCOMPARE(page, 2UZ);
    }

    /// The hint uses the labels of the node's context menu.
    void hintNamesNodeAndMenuItem() {
        const auto hintText = [](const std::vector<std::string>& task) {
            return hintForTask(task, trace::Tables()).text;
        };
        QCOMPARE(hintText({"cut 3<->1,2,3"}), u"Click ··· > Isolate"_s);
        QCOMPARE(hintText({"client amy at 1", "client amy: create /hello a"}), u"Click ··· > Write here"_s);
        QVERIFY(hintForTask({"client amy at 1", "client amy: create /hello a"}, {}).target ==
                views::StageItem(NodeId{1}));
        QVERIFY(hintForTask({"kill 2"}, {}).target == views::StageItem(NodeId{2}));
        QCOMPARE(hintForTask({"kill 2"}, {}).text, u"Click Crash"_s);
        QCOMPARE(hintText({"heal all"}), QString());
    }

    void hintAndMoveNameSites() {
        const std::string placement = "sites East=3,4,5 West=1,2 North=none";
        const Sites sites = std::get<command::SetSites>(command::parse(placement).value()).sites;
        QCOMPARE(hintForTask({"kill 1,2"}, {}, sites).text, u"Click Fail site"_s);
        QVERIFY(hintForTask({"kill 1,2"}, {}, sites).target == views::StageItem(views::SiteIndex{1}));
        QVERIFY(hintForTask({"kill 2"}, {}, sites).target == views::StageItem(NodeId{2}));
        QCOMPARE(describeMove({.time = {}, .command = placement}, {}),
                 u"place nodes 3, 4 and 5 in East; nodes 1 and 2 in West"_s);
    }

    /// The first page may have fewer hints and choices than the page whose replay has failed.
    void startOverAfterEarlyFailureForgetsLaterPage() {
        LessonState state(
            Lesson{u"two.scenario"_s, {"Two"}, {page("first", "T"), page("second", "T")}},
            {.kind = AttemptStart::Kind::Replay, .selectedChoice = 2, .hintCount = 3, .wasGoalReached = true});
        std::optional<AttemptStart> next;
        connect(&state, &LessonState::restartRequested, this,
                [&](std::size_t, const AttemptStart& start) { next = start; });

        state.setPosition({1, Stage::Failed});
        state.startOver();
        QCOMPARE(next.value().hintCount, 0UZ);
        QCOMPARE(next->selectedChoice, -1);
        QVERIFY(!next->wasGoalReached);
    }

    void stepCountsOnceTheEarlierOnesAreDone() {
        const QString file = u"three.scenario"_s;
        saveCompletedPage(file, 3);
        QCOMPARE(completedPageCount(file), 0);
        saveCompletedPage(file, 1);
        QCOMPARE(completedPageCount(file), 1);
        saveCompletedPage(file, 2);
        QCOMPARE(completedPageCount(file), 3);
    }

    void progressIsKeyedByFileName() {
        saveCompletedPage(u"/somewhere/two.scenario"_s, 1);
        QCOMPARE(completedPageCount(u"/elsewhere/two.scenario"_s), 1);

        saveCompletedPageCount(u"two.scenario"_s, 0);
        QCOMPARE(completedPageCount(u"two.scenario"_s), 1);

        LessonList list({{u"Q"_s, u"two.scenario"_s, 2}, {u"R"_s, u"new.scenario"_s, 4}});
        const QList<LessonRow*> cards = list.findChildren<LessonRow*>();
        QVERIFY(cards.first()->accessibleDescription().endsWith(u"Step 2 of 2"_s));

        QSignalSpy chosen(&list, &LessonList::lessonSelected);
        for (LessonRow* card : cards)
            card->click();
        QCOMPARE(chosen.at(0), QVariantList({u"two.scenario"_s, 2}));
        QCOMPARE(chosen.at(1), QVariantList({u"new.scenario"_s, 1}));
    }

    void searchFindsLessonsByTerm() {
        LessonList list({{u"Q"_s, u"a.scenario"_s, 2, u"zab"_s, {u"Quorum"_s, u"Epoch"_s}},
                         {u"R"_s, u"b.scenario"_s, 2, u"paxos"_s, {u"Ballot"_s}}});
        test::showWindow(list);
        auto& search = test::child<QLineEdit>(list);
        QSignalSpy chosen(&list, &LessonList::lessonSelected);

        search.setFocus();
        QTest::keyClicks(&search, u"ballot"_s);
        QCOMPARE(list.findChildren<LessonRow*>().size(), 1);
        QTest::keyClick(&search, Qt::Key_Return);
        QCOMPARE(chosen.at(0), QVariantList({u"b.scenario"_s, 1}));

        search.setText(u"paxos"_s);  // The title of its chapter.
        QTest::keyClick(&search, Qt::Key_Return);
        QCOMPARE(chosen.value(1), chosen.at(0));
    }

    void pathContinuesAfterTheLastLesson() {
        saveCompletedPageCount(u"b.scenario"_s, 2);
        saveLastOpenedLesson(u"b.scenario"_s);
        LessonList list({{u"A"_s, u"a.scenario"_s, 2, u"zab"_s},
                         {u"B"_s, u"b.scenario"_s, 2, u"paxos"_s},
                         {u"C"_s, u"c.scenario"_s, 2, u"paxos"_s},
                         {u"D"_s, u"d.scenario"_s, 2, u"raft"_s}});
        test::showWindow(list);
        QSignalSpy chosen(&list, &LessonList::lessonSelected);
        auto& action = test::child<QPushButton>(list, "pageAction");
        QCOMPARE(action.text(), u"Continue with lesson 2"_s);
        action.click();
        QCOMPARE(chosen.value(0), QVariantList({u"c.scenario"_s, 1}));

        // A presentation remote crosses into the next chapter.
        QTest::keyClick(&list, Qt::Key_PageDown);
        list.openHighlightedLesson();
        QCOMPARE(chosen.value(1), QVariantList({u"d.scenario"_s, 1}));
    }

    void recapListsTermsAndOffersNextLesson() {
        ShownLesson lesson;
        lesson.panel.resize(lesson.panel.width(), 200);
        lesson.panel.setNextLesson(u"Why?"_s);
        lesson.state.setPosition({2, Stage::Explanation});
        lesson.state.setPosition({2, Stage::Finished});

        QStringList shown;
        for (const QLabel* label : lesson.panel.findChildren<QLabel*>())
            if (label->isVisible()) shown << label->text();
        for (const QString& text : {u"Recap"_s, u"summary"_s, u"Quorum"_s, u"A majority."_s, u"A paper"_s})
            QVERIFY2(shown.contains(text), qPrintable(text));

        QSignalSpy next(&lesson.panel, &LessonPanel::nextLessonRequested);
        lesson.click("lessonNext");
        QCOMPARE(next.count(), 1);
    }

    /// Nodes 2 and 3 commit a write. Then node 3 crashes, and nodes 1 and 2 elect a leader.
    void quorumDiagramShowsIntersection() {
        test::SimulatedRun ensemble;
        for (const char* command : {"kill 1", "client ada at 3", "client ada: create /a", "kill 3", "restart 1"}) {
            ensemble.execute(command);
            ensemble.pass(1s);
        }

        QuorumDiagram diagram;
        diagram.showLatestQuorums(ensemble.index);
        QCOMPARE(diagram.rows().first().label, u"First ACKs for 1:2"_s);
        QCOMPARE(diagram.rows().last().label, u"Voted for node 2"_s);
        QVERIFY(diagram.intersection() == NodeSet(0b100));
    }

    void worksheetHasDiagramsAndPutsAnswerKeyLast() {
        const std::string page =
            "ask \"question\"\n  right \"R\"\n  wrong \"W\" because \"feedback\"\n"
            "expect leader\nexplain \"explanation\"\n";

        QTextDocument document;
        const auto build = [&document](const std::string& lesson) {
            return test::messageOf(buildWorksheet(scenario::parse(lesson, "f").value(), document));
        };
        QCOMPARE(build("scenario \"Two\"\nexpect leader\n" + page + "kill 1\n" + page), "");

        const QString text = document.toPlainText();
        const qsizetype answers = text.indexOf(u"Answer key: Two"_s);
        QVERIFY(text.lastIndexOf(u"question"_s) < answers);
        for (const QString& solution : {u"feedback"_s, u"explanation"_s})
            QVERIFY(text.indexOf(solution) > answers);

        const auto diagram = [&document](int number) {
            return document.resource(QTextDocument::ImageResource, u"diagram:%1"_s.arg(number)).value<QImage>();
        };
        QVERIFY(!diagram(1).isNull());
        QVERIFY(!diagram(2).isNull());
        QVERIFY(diagram(1) != diagram(2));

        QVERIFY(build(page + "restart 1\n" + page).starts_with("f:6"));
    }

    void shortPanelKeepsCorrectAndSelectedAnswers() {
        ShownLesson lesson;
        lesson.panel.resize(lesson.panel.width(), 320);
        lesson.state.selectChoice(0);
        lesson.state.setPosition({1, Stage::Explanation});
        QVERIFY(lesson.panel.choiceButtons().at(0)->isVisible());
        QVERIFY(lesson.panel.choiceButtons().at(1)->isVisible());
        QVERIFY(!lesson.panel.choiceButtons().at(2)->isVisible());

        lesson.panel.resize(lesson.panel.width(), 900);
        QVERIFY(lesson.panel.choiceButtons().at(2)->isVisible());
    }
};

QTEST_MAIN(TestLearn)

}  // namespace tst_learn

#include "tst_learn.moc"
