// Plays the lesson and the examples of goals on the guide's page "Writing a lesson", as a student would.
#include <QFile>
#include <QRegularExpression>
#include <QTest>

#include "engine/simulation/scenario/scenario_runner.h"

using namespace qs;
using namespace Qt::StringLiterals;
using scenario::Scenario;
using scenario::ScenarioRunner;
using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

/// Exceeds the timeouts of nodes and sessions.
constexpr VirtualTime ThinkingTime = VirtualTime::ofMs(60'000);

/// The code blocks of the page, without the shell commands.
struct GuidePage {
    QString savedRun;
    QString lesson;
    QString frame;  ///< Its line "..." stands for an example.
    QStringList examples;
};

GuidePage readPage(const QString& language) {
    QFile file(QStringLiteral(QS_SOURCE_DIR "/resources/docs/guide/%1/own-lesson.md").arg(language));
    if (!file.open(QIODevice::ReadOnly)) qFatal("cannot read %s", qPrintable(file.fileName()));

    const QStringList parts = QString::fromUtf8(file.readAll()).split(u"```\n"_s);
    QStringList blocks;
    for (qsizetype i = 1; i < parts.size(); i += 2)
        if (!parts[i].startsWith(u"quorumscope ")) blocks << parts[i];
    if (blocks.size() != 4) qFatal("expected four blocks of scenario text in %s", qPrintable(file.fileName()));

    return {.savedRun = blocks[0], .lesson = blocks[1], .frame = blocks[2], .examples = blocks[3].split(u"\n\n"_s)};
}

Scenario parsed(const QString& text) {
    auto out = scenario::parse(text.toStdString(), "guide");
    if (!out) qFatal("%s", out.error().message().c_str());
    return std::move(out).value();
}

/// Returns the steps of the page without their prose.
QString withoutProse(const GuidePage& page) {
    const QRegularExpression prose(u"(scenario|ask|right|wrong|because|task|hint|explain) \"[^\"]*\""_s);
    QString text = page.savedRun + page.lesson + page.frame + page.examples.join(u'\n');
    return text.replace(prose, u"\\1"_s);
}

std::vector<std::string> commandsOf(const Scenario& played) {
    ScenarioRunner runner(played);
    runner.run();
    if (runner.report().exitCode() != 0) qFatal("%s", runner.transcript().c_str());

    std::vector<std::string> out;
    for (const scenario::ExecutedCommand& each : runner.takeCommands())
        if (!each.isSettle) out.push_back(command::format(each.command));
    return out;
}

/// Checks that waiting does not reach the goal, and that the moves of the solution are allowed and reach it.
void verifyGoal(ScenarioRunner& student, const LessonPage& page) {
    QVERIFY2(student.lessonPosition().stage == Stage::Task, student.transcript().c_str());
    ScenarioRunner slowStudent = student;
    slowStudent.runUntil(student.simulator().now() + ThinkingTime);
    QVERIFY2(slowStudent.lessonPosition().attempt == Attempt::Open, slowStudent.transcript().c_str());

    for (ScenarioRunner* each : {&student, &slowStudent}) {
        each->completeTaskForStudent();
        each->run();
        QVERIFY2(each->lessonPosition().attempt == Attempt::Reached, each->transcript().c_str());
        QVERIFY2(each->lessonPosition().stage == Stage::Explanation, each->transcript().c_str());
    }

    for (const LessonMove& move : student.lessonPosition().moves) {
        if (!move.isCounted) continue;

        const MoveKind kind = scenario::moveKindOf(command::parse(move.command).value());
        QVERIFY2(std::ranges::count(page.goalOptions.value().allowedMoves, kind) > 0, move.command.c_str());
    }
}

}  // namespace

class TestOwnLesson : public QObject {
    Q_OBJECT
private slots:
    void languagesHaveSameSteps() {
        const GuidePage chinese = readPage(u"zh_CN"_s);
        QCOMPARE(withoutProse(chinese), withoutProse(m_page));
        QCOMPARE(scenario::lessonPages(parsed(chinese.lesson)).size(), 2U);
    }

    void lessonHasCommandsOfSavedRun() {
        QVERIFY(commandsOf(parsed(m_page.lesson)) == commandsOf(parsed(m_page.savedRun)));
    }

    void studentAnswersQuestionAndReachesGoal() {
        const Scenario lesson = parsed(m_page.lesson);
        ScenarioRunner student(lesson);
        student.startLesson(1);
        QVERIFY(student.lessonPosition().stage == Stage::Question);

        student.continueLesson();
        student.run();
        QVERIFY2(student.lessonPosition().stage == Stage::Explanation, student.transcript().c_str());

        student.continueLesson();
        verifyGoal(student, scenario::lessonPages(lesson).at(1));

        student.continueLesson();
        student.run();
        QVERIFY(student.finished());
        QVERIFY(!student.failure());
    }

    void hasTenExamples() { QCOMPARE(m_page.examples.size(), 10); }

    void exampleNeedsItsSolution_data() {
        QTest::addColumn<QString>("example");
        for (const QString& example : m_page.examples)
            QTest::newRow(qPrintable(example.trimmed().section(u'\n', -1))) << example;
    }

    void exampleNeedsItsSolution() {
        QFETCH(const QString, example);
        const Scenario exercise = parsed(QString(m_page.frame).replace(u"..."_s, example));
        QCOMPARE(scenario::run(exercise).exitCode, 0);

        ScenarioRunner student(exercise);
        student.startLesson(1);
        verifyGoal(student, scenario::lessonPages(exercise).at(0));
    }

private:
    const GuidePage m_page = readPage(u"en"_s);
};

QTEST_APPLESS_MAIN(TestOwnLesson)

#include "tst_own_lesson.moc"
