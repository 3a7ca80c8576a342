// Tests every outcome and symptom of a run of a fault test, with handwritten histories.
#include <QTest>
#include <QTranslator>

#include "app/testing/campaign/fault_report.h"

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

/// One run whose first request loses its response. Without faults, the program writes once.
struct Trial {
    std::string operation = "setData";
    Ending ending = Ending::Succeeded;
    std::vector<ProgramEvent> later = {};
    FinalData data = UsualData;
    bool isService = false;

    command::Inject inject() const { return {RequestFault::ResponseLost, "program", {operation, "/n"}}; }
    RunResult result() const {
        RunResult out{ending,
                      {.events = {write(operation), {ProgramEvent::Kind::Fault, {}, "program"}},
                       .data = data,
                       .fault = 1,
                       .faultedRequest = 0}};
        out.history.events.insert(out.history.events.end(), later.begin(), later.end());
        return out;
    }
    Judgment judgment(const command::Inject& fault, const RunResult& run) const {
        const std::vector<ProgramHistory> faultFree{{{write(operation)}, UsualData}};
        return judge(fault, run, faultFree, Baseline(faultFree), isService);
    }
    Judgment judgment() const { return judgment(inject(), result()); }
    bool yields(FaultOutcome outcome, Symptom symptom) const {
        return judgment().outcome == outcome && judgment().symptom == symptom;
    }
};

/// Gives all texts the same wording.
class OneWordTranslator : public QTranslator {
public:
    bool isEmpty() const override { return false; }
    QString translate(const char*, const char*, const char*, int) const override { return u"word"_s; }
};

class JudgmentTest : public QObject {
    Q_OBJECT

    static std::optional<Ending> endingAfter(const scenario::StepAction& failedStep) {
        const RunOutcome printed{
            .exitCode = 1, .verdict = {VerdictKind::StepFailed, {}, "any text"}, .failedStep = failedStep};
        return endingOf(*RunOutcome::fromJson(printed.toJson()));
    }

private slots:
    void endingFollowsVerdictOfRun() {
        QVERIFY(endingOf({}) == Ending::Succeeded);
        QVERIFY(endingOf({.verdict = {VerdictKind::ProgramFailed}, .hasProgramFailed = true}) == Ending::Failed);
        QVERIFY(endingOf({.verdict = {VerdictKind::ServiceVanished}}) == Ending::AuditFailed);
        QVERIFY(!endingOf({.verdict = {VerdictKind::InvariantViolated}}));
    }

    void endingFollowsFailedStep() {
        const VirtualTime limit = VirtualTime::ofMs(5000);
        QVERIFY(endingAfter(scenario::ExpectProgram{Condition::Exit, limit}) == Ending::TimedOut);
        QVERIFY(endingAfter(scenario::ExpectProgram{Condition::Ready, limit}) == Ending::CheckFailed);
        QVERIFY(endingAfter(scenario::ExpectZnode{true, "/a", {}, "leader", limit}) == Ending::CheckFailed);
        QVERIFY(!endingAfter(scenario::parse("expect leader within 300s", "test")->steps[0].action));
    }

    void sameDataPasses() {
        QVERIFY(Trial{}.yields(FaultOutcome::Passed, Symptom::None));
        QVERIFY(Trial{.ending = Ending::AuditFailed}.yields(FaultOutcome::Passed, Symptom::None));
    }

    void runWithoutItsFaultNeitherPassesNorFails() {
        for (const Ending ending : {Ending::Succeeded, Ending::Failed})
            QVERIFY(Trial{}.judgment({}, {ending, {}}).outcome == FaultOutcome::NotReached);
    }

    void programThatIsStoppedHangs() {
        QVERIFY(Trial{.ending = Ending::TimedOut}.yields(FaultOutcome::Hang, Symptom::Hang));
        QVERIFY(Trial{.ending = Ending::TooLarge}.yields(FaultOutcome::Hang, Symptom::Hang));
    }

    void namesErrorOfRetry() {
        const auto symptomOf = [](const std::string& operation, const std::vector<ProgramEvent>& later) {
            const Judgment out = Trial{operation, Ending::Failed, later}.judgment();
            return out.outcome == FaultOutcome::Error ? out.symptom : Symptom::None;
        };
        QCOMPARE(symptomOf("create", {}), Symptom::ProgramFailed);
        QCOMPARE(symptomOf("create", {request("create", ErrorCode::NodeExists)}), Symptom::RetryGotNodeExists);
        QCOMPARE(symptomOf("setData", {request("setData", ErrorCode::BadVersion)}), Symptom::RetryGotBadVersion);
        QCOMPARE(symptomOf("delete", {request("delete", ErrorCode::NoNode)}), Symptom::RetryGotNoNode);
        QCOMPARE(symptomOf("setData", {request("setData", ErrorCode::NoNode)}), Symptom::ProgramFailed);
        // This program has handled the error, and has failed for another reason.
        QCOMPARE(symptomOf("create", {request("create", ErrorCode::NodeExists), write("setData")}),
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

    void failedCheckIsDifference() {
        QVERIFY(Trial{.ending = Ending::CheckFailed}.yields(FaultOutcome::Different, Symptom::CheckFailed));
        QVERIFY((Trial{.ending = Ending::CheckFailed, .isService = true}.yields(FaultOutcome::Different,
                                                                                Symptom::NotRecovered)));
    }

    void dataOfServiceIsNotCompared() {
        QVERIFY((Trial{.data = {}, .isService = true}.yields(FaultOutcome::Passed, Symptom::None)));
    }

    void idleServiceMustPassAudit() {
        const Trial trial{.ending = Ending::AuditFailed, .isService = true};
        QCOMPARE(trial.judgment({RequestFault::Disconnect, "program"}, trial.result()).symptom, Symptom::NotRecovered);
    }

    void expiryAfterOutageIsInconclusive() {
        const Trial trial{.ending = Ending::Failed};
        RunResult result = trial.result();
        result.history.hasReturnedTooLate = true;
        QVERIFY(trial.judgment({RequestFault::Outage, {}}, result).outcome == FaultOutcome::NotReached);
        QVERIFY(trial.judgment({RequestFault::LeaderCrash, {}}, result).outcome == FaultOutcome::Error);
    }

    void findingsDoNotDependOnWording() {
        OneWordTranslator translator;
        QCoreApplication::installTranslator(&translator);
        QCOMPARE(symptomTitle(Symptom::Hang), symptomTitle(Symptom::ProgramFailed));

        const PlannedRun plan{0, Trial{}.inject()};
        FaultReport report;
        for (const Ending ending : {Ending::Failed, Ending::TimedOut, Ending::TimedOut})
            report.runs.push_back({plan, Trial{.ending = ending}.judgment()});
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

QTEST_GUILESS_MAIN(JudgmentTest)

}  // namespace tst_judgment

#include "tst_judgment.moc"
