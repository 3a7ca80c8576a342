// Tests every outcome and symptom of a run of a fault test, with handwritten histories.
#include <QTest>
#include <QTranslator>

#include "app/testing/fault_test/fault_report.h"
#include "app/testing/fault_test/fault_trial.h"

namespace tst_judgment {

using namespace qs;
using namespace qs::testing;
using namespace Qt::StringLiterals;
using Ending = RunResult::Ending;
using Condition = scenario::ExpectProgram::Condition;
using tree::ErrorCode;

ProgramEvent request(const std::string& operation, std::optional<ErrorCode> response) {
    return {ProgramEvent::Kind::Request, {}, "program", {operation, "/n"}, response};
}

ProgramEvent write(const std::string& operation) {
    ProgramEvent out = request(operation, ErrorCode::Ok);
    out.write = std::make_shared<tree::Txn>(tree::Txn{{}, 1, {}, 0, tree::SetDataTxn{"/n", {}, 1}});
    return out;
}

const FinalData UsualData{{"/n", {"1"}}, {"/lock", {"", "program"}}};

ProgramEvent sequentialCreate(const std::string& number, const std::string& data) {
    ProgramEvent out = request("create", ErrorCode::Ok);
    out.write =
        std::make_shared<tree::Txn>(tree::Txn{{}, 1, {}, 0, tree::CreateTxn{"/n" + number, tree::Data(data), {}}});
    return out;
}

/// One run whose first request loses its response. Without faults, the program writes once.
struct Trial {
    std::string operation = "setData";
    Ending ending = Ending::Succeeded;
    std::vector<ProgramEvent> later = {};
    FinalData data = UsualData;
    QByteArray printed = "done";
    QString errors = {};
    std::optional<scenario::StepAction> failedStep = {};
    std::map<Probe, QString> failedProbes = {};
    bool isService = false;
    bool allowsErrors = false;
    std::string path = "/n";

    FaultTestOptions options() const {
        FaultTestOptions out;
        out.probes = {{Probe::Check, u"./check.sh"_s}};
        if (isService) out.probes.insert({{Probe::Ready, u"./ready.sh"_s}, {Probe::Workload, u"./work.sh"_s}});
        out.allowsErrors = allowsErrors;
        return out;
    }
    command::Inject inject() const { return {RequestFault::ResponseLost, "program", {operation, path}}; }
    RunResult result() const {
        RunResult out{.ending = ending,
                      .history = {.events = {write(operation), {ProgramEvent::Kind::Fault, {}, "program"}},
                                  .data = data,
                                  .fault = 1,
                                  .faultedRequest = 0,
                                  .printedLines = printedLinesOf(printed)},
                      .failedStep = failedStep,
                      .failedProbes = failedProbes,
                      .standardError = errors};
        out.history.events.insert(out.history.events.end(), later.begin(), later.end());
        return out;
    }
    Judgment judgment(const command::Inject& fault, const RunResult& run) const {
        const ProgramHistory usual{
            .events = {write(operation)}, .data = UsualData, .printedLines = printedLinesOf("done")};
        return judge(fault, run, Baseline({usual}, {}), options());
    }
    Judgment judgment() const { return judgment(inject(), result()); }
    FaultRun run() const { return {{0, inject()}, judgment(), explain(judgment(), inject(), result(), options())}; }
    bool yields(FaultOutcome outcome, Symptom symptom) const {
        return judgment().outcome == outcome && judgment().symptom == symptom;
    }
};

QString exception(const QString& message) {
    return u"Traceback (most recent call last):\n  File x\n%1\n"_s.arg(message);
}

const QString LostConnection = exception(u"kazoo.exceptions.ConnectionLoss"_s);
const scenario::ExpectProgram ReadyStep{Condition::Ready};
const scenario::ExpectProgram CheckStep{Condition::Check};

FaultReport reportOf(const std::vector<Trial>& trials) {
    FaultReport out;
    for (const Trial& trial : trials)
        out.runs.push_back(trial.run());
    return out;
}

/// A program creates a sequential znode, and does so again after it has lost the response.
Judgment judgeRepeatedCreate(const std::string& data, const QByteArray& usualOutput, const QByteArray& output) {
    const ProgramHistory usual{.events = {sequentialCreate("0000000000", data)},
                               .data = {{"/n0000000000", {data}}},
                               .sequenceNumbers = {0},
                               .printedLines = printedLinesOf(usualOutput)};
    ProgramHistory faulty = usual;
    faulty.events.insert(faulty.events.end(),
                         {{ProgramEvent::Kind::Fault, {}, "program"}, sequentialCreate("0000000001", data)});
    faulty.data["/n0000000001"] = {data};
    faulty.fault = 1;
    faulty.faultedRequest = 0;
    faulty.sequenceNumbers.insert(1);
    faulty.printedLines = printedLinesOf(output);
    return judge(Trial{"create"}.inject(), {Ending::Succeeded, faulty}, Baseline({usual}, {}), {});
}

/// Gives all texts the same wording.
class OneWordTranslator : public QTranslator {
public:
    bool isEmpty() const override { return false; }
    QString translate(const char*, const char*, const char*, int) const override { return u"word"_s; }
};

class TestJudgment : public QObject {
    Q_OBJECT

    static std::optional<Ending> endingAfter(const scenario::StepAction& failedStep) {
        const RunOutcome printed{
            .exitCode = 1, .verdict = {VerdictKind::StepFailed, {}, "any text"}, .failedStep = failedStep};
        return endingOf(*RunOutcome::fromJson(printed.toJson()));
    }

private slots:
    void reproductionShowsOnlyHarmlessSettings() {
        FaultTestOptions options;
        options.settings = {u"plugin.token=abc"_s, u"jvmFlags=-Dkey=abc"_s, u"zookeeper.maxClientCnxns=70"_s};
        QCOMPARE(trialCommand(options, u"a.scenario"_s).filter(u"--set"_s),
                 (QStringList{u"--set=plugin.token=REPLACE_WITH_SECRET"_s, u"--set=jvmFlags=REPLACE_WITH_SECRET"_s,
                              u"--set=zookeeper.maxClientCnxns=70"_s}));
    }

    void endingFollowsVerdictOfRun() {
        QVERIFY(endingOf({}) == Ending::Succeeded);
        QVERIFY(endingOf({.verdict = {VerdictKind::ProgramFailed}, .hasProgramFailed = true}) == Ending::Failed);
        QVERIFY(endingOf({.verdict = {VerdictKind::FaultMissed}}) == Ending::Succeeded);
        QVERIFY(endingOf({.hasProgramFailed = true}) == Ending::Failed);  // With --allow-errors, the run passes.
        QVERIFY(endingOf({.verdict = {VerdictKind::ServiceVanished}}) == Ending::ConditionFailed);
        QVERIFY(!endingOf({.verdict = {VerdictKind::InvariantViolated}}));
    }

    void endingFollowsFailedStep() {
        const VirtualTime limit = VirtualTime::ofMs(5000);
        QVERIFY(endingAfter(scenario::ExpectProgram{Condition::Exit, limit}) == Ending::TimedOut);
        QVERIFY(endingAfter(scenario::ExpectProgram{Condition::Ready, limit}) == Ending::ConditionFailed);
        QVERIFY(endingAfter(scenario::ExpectZnode{true, "/a", {}, "leader", limit}) == Ending::ConditionFailed);
        QVERIFY(!endingAfter(scenario::parse("expect leader within 300s", "test")->steps[0].action));
    }

    void sameDataPasses() { QVERIFY(Trial{}.yields(FaultOutcome::Passed, Symptom::None)); }

    void runWithoutItsFaultDoesNotPass() {
        QVERIFY(Trial{}.judgment({}, {Ending::NotInjected, {}}).outcome == FaultOutcome::NotReached);
        QVERIFY(Trial{}.judgment({}, {Ending::Failed, {}}).symptom == Symptom::FailedBeforeFault);
    }

    void hangWithoutFaultIsNoPass() {
        QVERIFY(Trial{}.judgment({}, {Ending::TimedOut, {}}).outcome == FaultOutcome::Hang);
    }

    void programThatIsStoppedHangs() {
        QVERIFY(Trial{.ending = Ending::TimedOut}.yields(FaultOutcome::Hang, Symptom::Hang));
        QVERIFY(Trial{.ending = Ending::TooLarge}.yields(FaultOutcome::NotTested, Symptom::None));
    }

    void namesErrorOfRetry() {
        const auto symptomOf = [](const std::string& operation, const std::vector<ProgramEvent>& later) {
            const Judgment out = Trial{.operation = operation,
                                       .ending = Ending::Failed,
                                       .later = later,
                                       .errors = exception(u"KeyError: 1"_s)}
                                     .judgment();
            return out.outcome == FaultOutcome::Error ? out.symptom : Symptom::None;
        };
        QVERIFY(symptomOf("create", {}) == Symptom::ProgramFailed);
        QVERIFY(symptomOf("create", {request("create", ErrorCode::NodeExists)}) == Symptom::RetryGotNodeExists);
        QVERIFY(symptomOf("setData", {request("setData", ErrorCode::BadVersion)}) == Symptom::RetryGotBadVersion);
        QVERIFY(symptomOf("delete", {request("delete", ErrorCode::NoNode)}) == Symptom::RetryGotNoNode);
        QVERIFY(symptomOf("setData", {request("setData", ErrorCode::NoNode)}) == Symptom::ProgramFailed);
        // These programs have handled the error, and have failed for another reason.
        QVERIFY(symptomOf("delete", {request("delete", ErrorCode::NoNode), request("setData", ErrorCode::NoNode)}) ==
                Symptom::ProgramFailed);
        QVERIFY(symptomOf("create", {request("create", ErrorCode::NodeExists), write("setData")}) ==
                Symptom::ProgramFailed);
    }

    void namesDoubleWriteOnlyWithProof() {
        Trial trial;
        trial.data["/n"].data = "2";
        QVERIFY(trial.yields(FaultOutcome::Different, Symptom::DifferentData));
        trial.later = {write("setData")};
        QVERIFY(trial.yields(FaultOutcome::Different, Symptom::WriteAppliedTwice));
    }

    void namesExtraAndMissingEphemerals() {
        Trial trial{.operation = "create"};
        trial.data["/orphan"] = {"", "program"};
        QVERIFY(trial.yields(FaultOutcome::Different, Symptom::OrphanedEphemeral));
        QCOMPARE(explain(trial.judgment(), trial.inject(), trial.result(), {}).lesson, u"orphaned_lock"_s);

        trial.data = {{"/n", {"1"}}};
        QVERIFY(trial.yields(FaultOutcome::Different, Symptom::MissingEphemeral));
    }

    void lostItemShowsInOutput() {
        const Trial trial{.operation = "delete", .printed = "not done"};
        QVERIFY(trial.yields(FaultOutcome::Different, Symptom::DifferentOutput));
        QCOMPARE(trial.run().explanation.data, QList<QStringList>({{u"Output"_s, u"\"done\""_s, u"\"not done\""_s}}));
    }

    void skippedSequenceNumberIsNoFinding() {
        QVERIFY(judgeRepeatedCreate("", "id 0", "id 1").hasSkippedSequenceNumber);
        QVERIFY(judgeRepeatedCreate("", "id 0", "id 1").outcome == FaultOutcome::Passed);
        QVERIFY(isFailure(judgeRepeatedCreate("", "id 0, stock 0", "id 1, stock -1").outcome));
        QVERIFY(judgeRepeatedCreate("", "queued", "queued").symptom == Symptom::WriteAppliedTwice);
        QVERIFY(judgeRepeatedCreate("job", "id 0", "id 1").symptom == Symptom::WriteAppliedTwice);
    }

    void skippedSequenceNumberDoesNotExcuseLostUpdate() {
        const auto runWith = [](const std::string& value, std::uint64_t version) {
            return ProgramHistory{.events = {write("setData")}, .data = {{"/n", {.data = value, .version = version}}}};
        };
        RunResult run{.history = runWith("3077", 1)};
        run.history.events = {request("setData", std::nullopt), {ProgramEvent::Kind::Fault, {}, "program"}};
        run.history.faultedRequest = 0;
        run.history.fault = 1;
        run.history.sequenceNumbers = {0};

        const Baseline baseline({runWith("1024", 2), runWith("2993", 2)}, {});
        QVERIFY(isFailure(judge({RequestFault::RequestLost, "program", {"setData", "/n"}}, run, baseline, {}).outcome));
    }

    void violationIsUnsafeEvenIfErrorsAreAllowed() {
        const Trial trial{.ending = Ending::InvariantFailed,
                          .failedProbes = {{Probe::Invariant, u"token 3 after 7"_s}},
                          .allowsErrors = true};
        QVERIFY(trial.yields(FaultOutcome::Unsafe, Symptom::InvariantFailed));
        QCOMPARE(trial.run().explanation.title, u"The invariant failed: token 3 after 7"_s);
    }

    void titleQuotesFailedCheck() {
        Trial trial{.ending = Ending::ConditionFailed, .failedStep = CheckStep, .failedProbes = {{Probe::Check, {}}}};
        QCOMPARE(trial.run().explanation.title, u"The check failed: ./check.sh"_s);
        trial.failedProbes[Probe::Check] = u"Traceback:\n  File x\nAssertionError: the sum is 90"_s;
        QCOMPARE(trial.run().explanation.title, u"The check failed: AssertionError: the sum is 90"_s);
    }

    void checkDecidesAfterAllowedError() {
        Trial trial{.ending = Ending::Failed, .data = {}, .errors = exception(u"KeyError: 1"_s), .allowsErrors = true};
        QVERIFY(trial.yields(FaultOutcome::Error, Symptom::ProgramFailed));
        trial.failedStep = CheckStep;  // The check hangs.
        QVERIFY(trial.yields(FaultOutcome::Different, Symptom::CheckFailed));
        trial.failedProbes = {{Probe::Check, u"the sum is 90"_s}};
        QVERIFY(trial.yields(FaultOutcome::Different, Symptom::CheckFailed));
    }

    void dataOfServiceIsNotCompared() {
        QVERIFY((Trial{.data = {}, .printed = {}, .isService = true}.yields(FaultOutcome::Passed, Symptom::None)));
    }

    void serviceMustKeepItsSessionsAndServeItsWorkload() {
        QVERIFY((Trial{.ending = Ending::ConditionFailed,
                       .failedStep = scenario::ExpectProgram{Condition::Sessions},
                       .isService = true}
                     .yields(FaultOutcome::Different, Symptom::NotRecovered)));
        QVERIFY((Trial{.failedProbes = {{Probe::Workload, {}}}, .isService = true}.yields(FaultOutcome::Error,
                                                                                          Symptom::WorkloadFailed)));
    }

    void titleOfServiceNamesZnode() {
        Trial trial{.operation = "create",
                    .ending = Ending::ConditionFailed,
                    .data = {{"/n", {"1"}}},
                    .failedStep = ReadyStep,
                    .isService = true};
        QCOMPARE(trial.run().explanation.title, u"The service did not recover: /lock is missing"_s);
        // Patroni keeps trying to create its member's znode, and then sets it.
        trial.later = {request("create", ErrorCode::NodeExists), request("create", ErrorCode::NodeExists),
                       request("setData", ErrorCode::Ok)};
        trial.later[1].request.path = trial.later[2].request.path = "/member";
        QCOMPARE(trial.run().explanation.title,
                 u"A retry got NodeExists for the program's own znode /n, and the service did not recover"_s);
    }

    void failureAfterLateReturnCounts() {
        const Trial trial{.ending = Ending::Failed};
        RunResult result = trial.result();
        result.history.hasReturnedTooLate = true;
        QVERIFY(trial.judgment({RequestFault::Outage, {}}, result).outcome == FaultOutcome::Error);
    }

    void oneErrorLineIsOneFinding() {
        std::vector<Trial> trials{
            {.ending = Ending::Failed, .errors = LostConnection, .path = "/first"},
            {.ending = Ending::Failed, .errors = u"Error: cannot read the configuration: "_s, .path = "/second"}};
        for (const std::string name : {"a", "b", "c"}) {
            const QString errors = exception(u"KeyError: '%1'"_s.arg(QString::fromStdString(name)));
            trials.push_back({.ending = Ending::Failed, .errors = errors, .path = "/" + name});
        }
        trials.push_back({.ending = Ending::Failed, .errors = exception(u"TypeError: None"_s), .path = "/a"});

        const FaultReport report = reportOf(trials);
        const std::vector<FaultReport::Finding> findings = report.findings();
        QCOMPARE(findings.size(), 3U);
        QCOMPARE(findings.front().size(), 3U);
        QCOMPARE(findings.back().size(), 2U);
        QVERIFY(findings.back().front()->judgment.symptom == Symptom::LostConnection);
    }

    void sameFaultInLoopIsOneFinding() {
        const FaultReport report = reportOf({{.operation = "delete", .ending = Ending::TimedOut},
                                             {.operation = "delete", .data = {}},
                                             {.operation = "create", .printed = {}}});
        QCOMPARE(report.findings().size(), 2U);
        QVERIFY(report.findings().front().front()->judgment.outcome == FaultOutcome::Different);
    }

    void siblingsAreOneFinding() {
        const auto lostMail = [](const std::string& name, const QByteArray& printed) {
            FaultRun out = Trial{.operation = "delete", .printed = printed, .path = "/outbox/" + name}.run();
            out.judgment.cause = "mailed " + name;
            return out;
        };
        FaultReport report;
        report.runs = {lostMail("ann", "bob"), lostMail("bob", "ann")};
        QCOMPARE(report.findings().size(), 1U);
    }

    void droppedRequestsAreOneFinding() {
        FaultReport report;
        for (const Trial& trial : {Trial{.operation = "delete", .ending = Ending::TimedOut, .path = "/a"},
                                   Trial{.operation = "delete", .data = {}, .path = "/b"}}) {
            RunResult result = trial.result();
            result.history.events.front() = request("delete", std::nullopt);
            report.runs.push_back({{0, trial.inject()}, trial.judgment(trial.inject(), result)});
        }
        QCOMPARE(report.findings().size(), 1U);
    }

    void hangNamesWatchOfFaultedSession() {
        ProgramEvent own = request("exists", ErrorCode::Ok);
        own.watch = ProgramEvent::Watch::Waiting;
        ProgramEvent other = own;
        other.client = "program#2";

        ProgramHistory history =
            Trial{.later = {{ProgramEvent::Kind::Reconnected, {}, "program"}, own, other}}.result().history;
        history.endTime = VirtualTime::ofMs(20'000);
        QCOMPARE(waitOf(history).request->client, "program");
    }

    void failureThatDoesNotRecurIsFlaky() {
        FaultReport report = reportOf({{.data = {}}});
        report.runs.front().attemptCount = 3;
        report.runs.front().failureCount = 1;
        QVERIFY(report.toText().startsWith(u"1. Different (flaky): "));
    }

    void acceptanceCoversOnlySameDamage() {
        Trial trial;
        trial.data["/n"].data = "2";
        const QString accepted = trial.run().acceptanceLine();
        QCOMPARE(accepted, u"different-data response-lost setData /n \"/n = 2\""_s);

        trial.data["/other"] = {};
        QVERIFY(trial.run().acceptanceLine() != accepted);

        const auto lineFor = [](const QString& error) {
            return Trial{.ending = Ending::Failed, .errors = exception(error)}.run().acceptanceLine();
        };
        QCOMPARE(lineFor(u"OSError: port 41234"_s), lineFor(u"OSError: port 50001"_s));
        QVERIFY(lineFor(u"OSError: port 41234"_s) != lineFor(u"KeyError: 1"_s));
    }

    void acceptedErrorDoesNotCoverFailedCheck() {
        Trial trial{.ending = Ending::Failed, .later = {write("setData")}, .errors = u"error: aborted"_s};
        const QString accepted = trial.run().acceptanceLine();
        trial.failedProbes = {{Probe::Check, {}}};
        QVERIFY(trial.run().acceptanceLine() != accepted);
    }

    void fourFifthsOfFaultsMustBeReached() {
        FaultReport report = reportOf(std::vector<Trial>(4));
        report.runs.push_back({{}, {FaultOutcome::NotRun}});
        report.runs.push_back({{}, {FaultOutcome::NotReached}});
        QVERIFY(report.hasReachedEnough());
        report.runs.push_back({{}, {FaultOutcome::NotReached}});
        QVERIFY(!report.hasReachedEnough());
    }

    void findingsDoNotDependOnWording() {
        OneWordTranslator translator;
        QCoreApplication::installTranslator(&translator);
        FaultReport report =
            reportOf({{.ending = Ending::Failed}, {.ending = Ending::TimedOut}, {.ending = Ending::TimedOut}});
        QCOMPARE(report.runs[0].explanation.title, report.runs[1].explanation.title);
        QCOMPARE(report.findings().size(), 2U);
        QCOMPARE(report.findings().front().size(), 2U);
        report.allowsErrors = true;
        QCOMPARE(report.findings().size(), 1U);
    }

    void reportNamesArgumentsOfMarker() {
        FaultReport report;
        report.runs.push_back({{0, Trial{}.inject()}, Trial{.ending = Ending::Failed}.judgment()});
        report.runs.push_back({{0, Trial{}.inject(), Exclusion::MaxRuns}});
        QVERIFY(report.toText().contains(u"--max-runs"));

        report.usesFixture = true;
        QVERIFY(report.toText().contains(u"max_runs="));
        QVERIFY(!report.toText().contains(u"--"));
    }
};

QTEST_GUILESS_MAIN(TestJudgment)

}  // namespace tst_judgment

#include "tst_judgment.moc"
