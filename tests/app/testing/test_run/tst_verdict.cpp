// Tests every verdict of a run, with handwritten traces. Each test runs twice, the second time with reworded reasons.
#include <QTest>

#include "app/common/process/diagnostic.h"
#include "app/testing/test_run/run_outcome.h"
#include "tests/support/program_trace.h"
#include "tests/support/recordings.h"

namespace tst_verdict {

using namespace qs;
using namespace qs::process;
using namespace qs::testing;
using analysis::FaultAudit;
using analysis::MissedFault;
using codec::Opcode;
using enum VerdictKind;
using Reason = MissedFault::Reason;

const ProcessFailure ExitCodeOne{.program = "app", .code = 1};

struct Fixture : test::ProgramTrace {
    explicit Fixture(const FaultAudit::Options& options = {.hasProgram = true}) : audit(options) {
        QFETCH_GLOBAL(bool, isReworded);
        if (isReworded) rewordReasons();
        state.startsProgram = options.hasProgram;
        state.program = {.isRunning = options.hasProgram, .hasProcesses = options.hasProgram};
    }

    void read(std::uint32_t session) {
        request(session, Opcode::GetData, "/a");
        respond(session, Opcode::GetData);
    }
    void exitProgram() {
        state.program.isRunning = false;
        state.program.hasProcesses = false;
        state.program.firstProcessEnd = now();
        audit.setExitTime(now());
    }

    void follow() {
        recorder.recorder.append(take());
        audit.follow(recorder.recording);
        state.now = now();
    }
    VerdictKind verdict() {
        follow();
        const Verdict out = judgeRun(state, audit);
        QS_CHECK(out.message.empty() == out.hasPassed());
        return out.kind;
    }
    bool hasMissed(Reason reason) { return verdict() == FaultMissed && audit.missedFault(now())->reason == reason; }
    bool canEnd() {
        follow();
        return canEndRun(state, audit);
    }

    test::MemoryRecorder recorder{{}, trace::Recorder::DefaultSegmentRecords};
    FaultAudit audit;
    RunState state{.isOver = true};
};

class VerdictTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase_data() {
        QTest::addColumn<bool>("isReworded");
        QTest::newRow("as written") << false;
        QTest::newRow("reworded") << true;
    }

    void failedProgramStillGetsItsCheck() {
        Fixture f;
        f.open(1);
        f.exitProgram();
        f.state.program.failure = ExitCodeOne;
        QVERIFY(f.canEnd());

        f.state.outlivesFailure = true;
        QVERIFY(!f.canEnd());
        f.state.steps.haveEnded = true;
        QVERIFY(f.canEnd());
    }

    void stepsDecideAfterAllowedError() {
        Fixture f;
        f.open(1);
        f.state.program.hasWorkloadFailed = true;
        QVERIFY(f.verdict() == WorkloadFailed);

        f.state.program.failure = ExitCodeOne;
        f.state.allowsErrors = true;
        QVERIFY(f.verdict() == Passed);
        f.state.steps.failure = trace::Verdict{{}, "the check failed"};
        QVERIFY(f.verdict() == StepFailed);
    }

    void gapInTraceIsNoPass() {
        Fixture f;
        f.open(1);
        f.state.hasTraceGap = true;
        QVERIFY(f.verdict() == TraceIncomplete);
        QCOMPARE(exitCodeOf(TraceIncomplete), int{ExitBadInput});

        f.state.program.failure = ExitCodeOne;
        QVERIFY(f.verdict() == ProgramFailed);
    }

    void runWithoutProgramPasses() {
        Fixture f(FaultAudit::Options{});
        f.issue("kill 1");
        f.kill(1);
        QVERIFY(f.verdict() == Passed);
    }

    void programThatSurvivesFaultPasses() {
        Fixture f;
        f.open(1);
        f.issue("kill 1");
        f.kill(1);
        f.resume(1, 2);
        f.exitProgram();
        QVERIFY(f.verdict() == Passed);
    }

    void nextTestInheritsClientButNoFault() {
        Fixture f;
        f.open(1);
        f.issue("drop response client program");
        QVERIFY(f.hasMissed(Reason::NoWriteFollowed));
        QVERIFY(f.audit.clientsAwaitingDrop() == std::set<std::string>{"program"});

        f.audit.beginTest(f.now(), true);
        QVERIFY(f.verdict() == Passed);

        f.disconnect(1);
        f.end(1);
        f.follow();
        f.audit.beginTest(f.now(), true);
        QVERIFY(f.verdict() == NeverConnected);
    }

    void optionalClientIsAuditedOnlyIfItConnects() {
        Fixture f;
        f.audit.beginTest(f.now(), false);
        f.issue("kill 1");
        f.kill(1);
        QVERIFY(f.verdict() == Passed);

        f.open(1, 2);
        f.issue("drop response client program");
        QVERIFY(f.hasMissed(Reason::NoWriteFollowed));
    }

    void worstFailureIsVerdict() {
        Fixture f;
        QVERIFY(f.verdict() == NeverConnected);
        f.state.steps.failure = {f.now(), "a step"};
        QVERIFY(f.verdict() == StepFailed);
        f.state.program.failure = ExitCodeOne;
        QVERIFY(f.verdict() == ProgramFailed);
        f.state.hasUnexpectedViolation = true;
        QVERIFY(f.verdict() == InvariantViolated);
        f.state.wasStopped = true;
        QVERIFY(f.verdict() == Stopped);
    }

    void exitCodeFollowsVerdict() {
        QCOMPARE(exitCodeOf(Passed), 0);
        QCOMPARE(exitCodeOf(FaultMissed), ExitRefused);
        QCOMPARE(exitCodeOf(InvariantViolated), ExitViolation);
    }

    void backgroundProcessFailsOnlyIfItUsesCluster() {
        Fixture f;
        f.open(1);
        f.disconnect(1);
        f.state.program.firstProcessEnd = f.now();
        f.state.program.lateFailure = ExitCodeOne;
        f.wait(1000);
        QVERIFY(f.verdict() == Passed);
        f.open(2);
        QVERIFY(f.verdict() == ProgramFailed);
    }

    void terminateRightAfterFaultTestsNothing() {
        Fixture f;
        f.open(1);
        f.state.terminatesProgram = true;
        f.state.steps.unawaitedFault = "kill leader";
        QVERIFY(f.verdict() == FaultNotAwaited);
    }

    void serviceMustNotExitAfterFault() {
        Fixture f;
        f.state.terminatesProgram = true;
        f.open(1);
        f.issue("kill 1");
        f.kill(1);
        f.exitProgram();
        QVERIFY(f.verdict() == ServiceExited);
    }

    void serviceMustReconnect() {
        Fixture f;
        f.state.terminatesProgram = true;
        f.open(1);
        f.issue(command::ResetClient{"program"});
        f.disconnect(1);
        QVERIFY(f.verdict() == ServiceVanished);

        f.state.isOver = false;
        QVERIFY(f.verdict() == Passed);

        f.state.isOver = true;
        f.resume(1, 2);
        QVERIFY(f.verdict() == Passed);
    }

    // --- Faults that reach nobody

    void faultForOtherProgramIsMissed() {
        Fixture f;
        f.open(1);
        f.open(2, 1, "zkCli");
        f.issue(command::ResetClient{"zkCli"});
        QVERIFY(f.hasMissed(Reason::OtherProgram));
    }

    void injectMustFire() {
        const std::string inject = "inject response-lost client program on create /a";
        Fixture f;
        f.open(1);
        f.issue(inject);
        QVERIFY(f.hasMissed(Reason::NeverTriggered));
        QVERIFY(f.audit.isArmed());

        f.issue(inject, trace::CommandSource::ExternalClient);
        QVERIFY(f.verdict() == Passed);
        QVERIFY(!f.audit.isArmed());
    }

    void dropResponseMustDropOne() {
        Fixture f;
        f.open(1);
        f.issue("drop response client program");
        QVERIFY(f.hasMissed(Reason::NoWriteFollowed));
        f.disconnect(1, makeText<Phrase::ResponseDropped>());
        QVERIFY(f.verdict() == Passed);
    }

    void cutMustIncludeServerOfClient() {
        Fixture f;
        f.open(1, 1);
        f.issue("cut client program at 2");
        f.cutClient("program", NodeSet{0b100});
        f.read(1);
        QVERIFY(f.hasMissed(Reason::UnusedServers));
        f.cutClient("program", NodeSet{0b110});
        QVERIFY(f.verdict() == Passed);
    }

    void expiryMustEndSession() {
        Fixture f;
        f.open(1);
        f.issue("expire client program");
        QVERIFY(f.hasMissed(Reason::SessionSurvived));

        f.end(1);
        QVERIFY(f.verdict() == Passed);
        QVERIFY(f.audit.hasUnnoticedExpiry(f.now()));

        f.disconnect(1, makeText<Phrase::SessionExpired>());
        f.follow();
        QVERIFY(!f.audit.hasUnnoticedExpiry(f.now()));
    }

    void faultThatEndsBeforeConnectIsMissed() {
        Fixture f;
        f.issue("kill 1");
        f.kill(1);
        f.restart(1);
        f.wait(10);
        f.open(1);
        QVERIFY(f.hasMissed(Reason::BeforeConnect));
    }

    void faultThatLastsUntilConnectCounts() {
        Fixture f;
        f.issue("kill 1");
        f.kill(1);
        f.wait(10);
        f.open(1, 2);
        QVERIFY(f.verdict() == Passed);
    }

    void faultAfterDisconnectIsMissed() {
        Fixture f;
        f.open(1);
        f.disconnect(1);
        f.issue("kill 1");
        f.kill(1);
        QVERIFY(f.hasMissed(Reason::AfterDisconnect));
    }

    void faultAfterExitIsMissed() {
        Fixture f;
        f.open(1);
        f.exitProgram();
        f.wait(10);
        f.issue("kill 1");
        QVERIFY(f.hasMissed(Reason::AfterExit));
    }

    void shortFaultNeedsRequest() {
        Fixture f;
        f.open(1);
        f.issue("freeze 1");
        f.setFault(FaultKind::Frozen, 1, true);
        f.wait(100);
        f.setFault(FaultKind::Frozen, 1, false);
        QVERIFY(f.hasMissed(Reason::TooShort));
        f.read(1);
        QVERIFY(f.verdict() == Passed);
    }

    void longFaultMeetsPing() {
        Fixture f;
        f.open(1);
        f.issue("freeze 1");
        f.setFault(FaultKind::Frozen, 1, true);
        f.wait(Fixture::SessionTimeoutMs / 3);
        QVERIFY(f.verdict() == Passed);
    }

    void sharedClusterIgnoresFaultsOfUsers() {
        Fixture f({.hasProgram = true, .sharedSince = VirtualTime()});
        f.open(1);
        f.issue("expire client program", trace::CommandSource::User);
        QVERIFY(f.verdict() == Passed);
    }

    // --- The end of a run

    void runWaitsForStepsAndProgram() {
        Fixture f;
        f.open(1);
        QVERIFY(!f.canEnd());
        f.state.steps.haveEnded = true;
        QVERIFY(!f.canEnd());
        f.exitProgram();
        QVERIFY(f.canEnd());
    }

    void runEndsAtFailureOfProgram() {
        Fixture f;
        f.state.program.failure = ExitCodeOne;
        QVERIFY(f.canEnd());
    }

    void serviceGetsTimeToFail() {
        Fixture f;
        f.state.terminatesProgram = true;
        f.state.steps.haveEnded = true;
        f.open(1);
        f.issue(command::ResetClient{"program"});
        f.disconnect(1);
        f.wait(2000);
        QVERIFY(!f.canEnd());

        f.resume(1, 2);
        QVERIFY(!f.canEnd());
        f.wait(1000);
        QVERIFY(f.canEnd());
    }

    void outcomeSurvivesJson() {
        const scenario::ExpectProgram step{scenario::ExpectProgram::Condition::Exit, VirtualTime::ofMs(5000)};
        const RunOutcome outcome{.exitCode = 1,
                                 .verdict = {ProgramFailed, {}, "text"},
                                 .faults = {{{}, "kill leader"}},
                                 .hasProgramFailed = true,
                                 .programExitCode = 7,
                                 .failedStep = step};
        const auto copy = RunOutcome::fromJson(outcome.toJson());
        QVERIFY(copy && copy->failedStep == outcome.failedStep);
        QCOMPARE(copy->toJson(), outcome.toJson());
        QVERIFY(!RunOutcome::fromJson({}));
    }
};

QTEST_GUILESS_MAIN(VerdictTest)

}  // namespace tst_verdict

#include "tst_verdict.moc"
