// Tests how a run and the pages that its author adds become a lesson, without any widget.
#include <QTest>

#include "app/backend/simulator/simulator_run.h"
#include "app/model/run/manual_delivery.h"
#include "app/workspaces/authoring/goal_starts.h"
#include "app/workspaces/authoring/lesson_assembly.h"

namespace tst_lesson_assembly {

using namespace qs;
using namespace qs::workspaces;
using namespace Qt::StringLiterals;

namespace {

using Stage = LessonPosition::Stage;

/// Acts on a simulation as the author does in the window.
class Author {
public:
    explicit Author(const std::string& ensemble = "zab replicas=5")
        : m_run(scenario::parse("ensemble " + ensemble + "\nwait 0ms", {})->config) {
        wait(2000);
    }

    void act(const std::string& text) {
        const auto response = m_run.execute(command::parse(text).value(), trace::CommandSource::User, false);
        if (!response) qFatal("%s: %s", text.c_str(), response.error().message().c_str());
    }
    void wait(int ms) { m_run.runUntil(m_run.simulator().now() + VirtualTime::ofMs(ms)); }
    backend::SimulatorRun& run() { return m_run; }
    Cursor now() {
        append(m_trace, m_run.takeBatch());
        return {m_run.simulator().now(), m_run.lastSeq()};
    }
    const std::vector<trace::Record>& records() {
        now();
        return m_trace.records;
    }
    backend::RunActions actions() {
        return readRun(m_run.commandLog().toScenarioText({}, m_run.currentPosition())).value();
    }

    void ask(const Cursor& moment) {
        draft.add({moment, scenario::AskQuestion{{"Q"}, {{{"yes"}}, {{"no"}, {"because"}}}}, {"E"}}, 0);
    }
    /// Adds a goal with the offered condition that has this text.
    void addGoal(const std::string& wanted, const Cursor& earliest = {}) {
        const GoalStart start = findGoalStarts(actions(), earliest, now()).at(0);
        for (const OfferedCondition& each : start.conditions)
            if (scenario::formatCondition(each.condition) == wanted)
                return draft.add({now(), DraftGoal{start.moment, {{"T"}}, {each.condition}}, {"E"}}, 0);
        qFatal("%s is not offered", wanted.c_str());
    }
    /// Returns the conditions that have become true since the first action after `earliest`.
    QStringList newConditions(const Cursor& earliest = {}) {
        const std::vector<GoalStart> starts = findGoalStarts(actions(), earliest, now());
        QStringList out;
        for (const OfferedCondition& each : starts.at(0).conditions)
            if (!each.holdsAtStart) out << conditionText(each.condition, m_run.simulator().config().protocol);
        return out;
    }
    Result<std::string> lesson() { return assembleLesson(actions(), "Title", draft.recap(), draft.pagesOf(0)); }

    LessonDraft draft;

private:
    backend::SimulatorRun m_run;
    trace::Batch m_trace;
};

backend::SimulatorRun startLesson(const Result<std::string>& text, std::size_t page = 1) {
    if (!text) qFatal("%s", text.error().message().c_str());
    backend::SimulatorRun student(scenario::parse(*text, {}).value());
    student.startLesson(page);
    return student;
}

void playToExplanation(backend::SimulatorRun& student) {
    student.runUntil(student.simulator().now() + VirtualTime::ofMs(60'000));
}

void solve(backend::SimulatorRun& student, std::initializer_list<const char*> moves) {
    for (const char* move : moves)
        QVERIFY(student.execute(command::parse(move).value(), trace::CommandSource::User, false).ok());
    playToExplanation(student);
    QVERIFY(student.lessonPosition().attempt == LessonPosition::Attempt::Reached);
}

}  // namespace

class TestLessonAssembly : public QObject {
    Q_OBJECT

private slots:
    void asksAtAnyRecord_data() {
        QTest::addColumn<QString>("ensemble");
        for (const char* ensemble : {"zab", "raft", "multipaxos", "eventual"})
            QTest::newRow(ensemble) << QString::fromLatin1(ensemble);
    }
    /// The reference is a branch that starts at the same cursor.
    void asksAtAnyRecord() {
        QFETCH(QString, ensemble);
        Author author(ensemble.toStdString());
        const std::uint64_t first = author.now().recordSeq;
        author.act("client amy at 1");
        author.act("client amy: create /a x");
        author.wait(100);
        author.act("kill 3");
        author.wait(300);

        const scenario::Scenario saved = author.run().toScenario().value();
        const std::vector<trace::Record> records = author.records();
        for (std::size_t i = first; i < records.size(); i += 7) {
            const Cursor moment{records[i].at, records[i].seq};
            backend::SimulatorRun branch(saved, moment);
            while (branch.isPlayingScenario())
                branch.step();
            branch.takeBatch();

            author.draft = {};
            author.ask(moment);
            backend::SimulatorRun student = startLesson(author.lesson());
            student.takeBatch();
            QVERIFY(student.lessonPosition().stage == Stage::Question);
            QCOMPARE(student.lastSeq(), branch.lastSeq());
            QCOMPARE(student.simulator().now().us, moment.time.us);
        }
    }

    void explainsQuestionWhenRunHasBecomeQuiet() {
        Author author;
        author.ask(author.now());
        author.act("kill leader");
        author.wait(40'000);

        backend::SimulatorRun student = startLesson(author.lesson());
        QVERIFY(student.simulator().isAlive(NodeId{5}));
        student.continueLesson();
        playToExplanation(student);
        QVERIFY(student.lessonPosition().stage == Stage::Explanation);
        QCOMPARE(student.simulator().status(), author.run().simulator().status());
        QVERIFY(student.simulator().now() < author.now().time);
    }

    void continuesAfterAnotherSolution() {
        Author author;
        author.act("kill 1");
        author.wait(700);
        author.act("kill 2");
        author.wait(3000);
        author.addGoal("role all down count=2");
        author.wait(500);
        author.ask(author.now());
        author.act("restart 2");
        author.wait(3000);
        const Result<std::string> lesson = author.lesson();

        // A slower student who crashes the same nodes keeps their own run.
        backend::SimulatorRun slow = startLesson(lesson);
        playToExplanation(slow);
        solve(slow, {"kill 2", "kill 1"});
        slow.continueLesson();
        QVERIFY(slow.lessonPosition() == (LessonPosition{2, Stage::Question}));
        slow.continueLesson();
        playToExplanation(slow);
        QVERIFY(slow.lessonPosition().stage == Stage::Explanation);

        // The question is about node 2, so the Learn tab must replay the lesson up to it.
        backend::SimulatorRun other = startLesson(lesson);
        solve(other, {"kill 3", "kill 4"});
        other.continueLesson();
        QVERIFY(other.lessonPosition() == (LessonPosition{2, Stage::Failed}));
        QVERIFY(!startLesson(lesson, 2).simulator().isAlive(NodeId{2}));
    }

    void usesNoEventCountOrRecordNumberAfterGoal() {
        Author author;
        author.act("kill 1");
        author.wait(100);
        author.addGoal("role 1 down");
        author.act("hold 4<->5");
        author.ask(author.now());
        author.act("client amy at 5");
        author.act("client amy: create /a");
        author.run().step();
        author.act("skew 2 1s");
        author.wait(100);

        const auto isHeld = [](const trace::Record& record) {
            const auto* sent = trace::as<trace::MessageSent>(record);
            return sent && sent->kind == MessageKind::Proposal && sent->to == NodeId{4};
        };
        command::Deliver deliver = std::get<command::Deliver>(command::parse("deliver 5->4").value());
        deliver.messages.sentSeq = std::ranges::find_if(author.records(), isHeld)->seq;
        author.act(command::format(deliver));

        const QString text = QString::fromStdString(author.lesson().value());
        const QString later = text.mid(text.indexOf(u"\ngoal "));
        QVERIFY2(later.contains(u"\ndeliver 5->4\n"), qPrintable(text));
        QVERIFY2(!later.contains(u"\nstep") && !later.contains(u"\nat "), qPrintable(text));
    }

    void offersWhatHasBecomeTrue() {
        Author author("zab replicas=3");
        author.act("client amy at 1");
        author.act("client amy: create /a x");
        author.wait(500);
        QVERIFY(author.newConditions().contains(u"/a has the value \"x\" on node 2"_s));
        QCOMPARE(findGoalStarts(author.actions(), {}, author.now()).size(), 1U);

        const Cursor written = author.now();
        author.act("kill 3");
        author.wait(5000);
        QCOMPARE(author.newConditions(written),
                 (QStringList{u"node 2 is the leader"_s, u"at least one node is down"_s, u"node 3 is down"_s}));
        QVERIFY(findGoalStarts(author.actions(), written, author.now()).at(0).moves == std::set{MoveKind::Crash});
        QVERIFY(findGoalStarts(author.actions(), author.now(), author.now()).empty());
    }

    void offersStaleReadAndChosenValue() {
        Author zab("zab replicas=3");
        zab.act("client amy at 3");
        zab.act("client bob at 1");
        zab.act("client amy: create /a x");
        zab.wait(500);
        zab.act("hold 3->1");
        zab.act("client amy: set /a y");
        zab.wait(200);
        zab.act("client bob: get /a");
        zab.wait(200);
        QCOMPARE(zab.newConditions().first(), u"a client has read a stale value"_s);
        zab.addGoal("stale read");
        QVERIFY(zab.lesson().value().find("\nwait 5ms\nexplain") != std::string::npos);

        Author paxos("paxos");
        paxos.act("propose P1 red");
        paxos.wait(1000);
        QCOMPARE(paxos.newConditions(), QStringList{u"the value \"red\" is chosen"_s});
        paxos.addGoal("chosen \"red\"");
        QVERIFY(paxos.lesson().ok());
    }

    void namesViolatedInvariant() {
        const QString text = conditionText(scenario::ExpectViolation{"Z-03", {}}, Protocol::Zab);
        QCOMPARE(text, u"the invariant \"Agreement\" is violated"_s);
    }

    void offersViolationOfDisabledRule() {
        Author author("zab replicas=3 without=durable-ack");
        author.act("client amy at 3");
        author.wait(500);
        author.act("disk followers hold");
        author.act("client amy: create /a x");
        author.wait(1000);

        const scenario::GoalCondition first =
            findGoalStarts(author.actions(), {}, author.now()).at(0).conditions.at(0).condition;
        QVERIFY(std::holds_alternative<scenario::ExpectViolation>(first));
        author.addGoal(scenario::formatCondition(first));
        QVERIFY(author.lesson().ok());
    }

    void keepsManualDeliveryAfterGoal() {
        Author author("paxos");
        author.act("kill A3");
        author.addGoal("role all down count=1");

        const Cursor first = author.now();
        author.act("propose P1 red");
        author.run().settle();
        const auto isChosen = [](const trace::Record& each) { return trace::as<trace::ValueChosen>(each) != nullptr; };
        for (std::size_t i = first.recordSeq; std::ranges::none_of(author.records(), isChosen); ++i) {
            const trace::Record record = author.records().at(i);
            const auto* sent = trace::as<trace::MessageSent>(record);
            if (!sent || !author.run().simulator().isAlive(sent->to)) continue;

            author.act(command::format(model::deliverCommand(record.node, *sent, record.seq)));
            author.wait(0);
            author.run().settle();
        }
        QVERIFY(findGoalStarts(author.actions(), first, author.now()).at(0).isManual);
        author.addGoal("chosen \"red\"", first);

        backend::SimulatorRun student = startLesson(author.lesson(), 2);
        student.performTask();
        playToExplanation(student);
        QVERIFY(student.lessonPosition().stage == Stage::Explanation);
        QCOMPARE(student.simulator().now().us, author.now().time.us);
    }

    void suggestsStartAfterAnswerToQuestion() {
        Author author;
        const Cursor asked = author.now();
        author.wait(100);
        author.act("kill leader");
        author.act("kill 1");
        author.wait(5000);
        author.act("kill 2");
        author.wait(100);

        const std::vector<GoalStart> starts = findGoalStarts(author.actions(), asked, author.now());
        QCOMPARE(starts.at(suggestedStart(starts, false)).moveText, u"crash node 5"_s);
        QCOMPARE(starts.at(suggestedStart(starts, true)).moveText, u"crash node 2"_s);
    }

    /// After a goal, the Learn tab skips from the beginning of the lesson to the next page.
    void longLessonStartsAtItsLastPage() {
        Author author;
        const auto waitForRecords = [&author](std::uint64_t count) {
            while (author.now().recordSeq < count)
                author.wait(10'000);
        };
        waitForRecords(120'000);
        author.act("kill 1");
        author.addGoal("role 1 down");
        waitForRecords(240'000);
        author.ask(author.now());

        QVERIFY(startLesson(author.lesson(), 2).lessonPosition() == (LessonPosition{2, Stage::Question}));
    }

    void rejectsGoalThatWaitingReaches() {
        Author author;
        author.act("kill leader");
        const Cursor crashed = author.now();
        author.act("kill 1");
        author.wait(5000);
        author.addGoal("leader", crashed);
        QVERIFY(author.lesson().error().message().find("just by waiting") != std::string::npos);
    }

    void rejectsQuestionInsideSolution() {
        Author author;
        author.act("kill 1");
        author.wait(100);
        const Cursor inside = author.now();
        author.wait(100);
        author.addGoal("role 1 down");
        author.ask(inside);
        QVERIFY(author.lesson().error().message().find("between 2.000 s and 2.200 s") != std::string::npos);
    }

    void rejectsGoalThatSolutionMisses() {
        Author author;
        const Cursor start = author.now();
        author.act("kill 1");
        author.draft.add({author.now(), DraftGoal{start, {{"T"}}, {scenario::ExpectStaleRead{}}}, {"E"}}, 0);
        QVERIFY(author.lesson().error().message().starts_with("A student could not finish step 1"));
    }

    void pagesFollowTheirBranches() {
        const auto at = [](int ms) { return Cursor{VirtualTime::ofMs(ms), static_cast<std::uint64_t>(ms)}; };
        LessonDraft draft;
        draft.add({at(300), scenario::AskQuestion{{"late"}, {}}}, 0);
        draft.add({at(100), scenario::AskQuestion{{"early"}, {}}}, 0);
        QCOMPARE(draft.fork(0, at(100), 1), 1U);
        QCOMPARE(draft.pagesOf(0).size(), 2U);
        QCOMPARE(draft.pagesOf(1).size(), 1U);
        QCOMPARE(draft.pagesOf(1).front().text().text, "early");

        draft.markSaved(1);
        QCOMPARE(draft.unsavedCount(), 1U);
        QCOMPARE(draft.removeBranch(0), 1U);
        QCOMPARE(draft.pagesOf(0).size(), 1U);

        draft.replace(1, {at(50), draft.entries()[1].page.content}, 0);
        QCOMPARE(draft.pagesOf(0).front().text().text, "late");
        QCOMPARE(draft.unsavedCount(), 2U);
    }
};

QTEST_GUILESS_MAIN(TestLessonAssembly)

}  // namespace tst_lesson_assembly

#include "tst_lesson_assembly.moc"
