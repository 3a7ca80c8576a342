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

/// The trace of a program, the audit of its faults, and the state of its run.
struct AuditedProgram : test::ProgramTrace {
    explicit AuditedProgram(const FaultAudit::Options& options = {.hasProgram = true}) : audit(options) {
        QFETCH_GLOBAL(bool, isReworded);
        if (isReworded) rewordReasons();
        state.startsProgram = options.hasProgram;
        state.program = {.isRunning = options.hasProgram, .hasProcesses = options.hasProgram};
    }

    void read(std::uint32_t session) {
        request(session, Opcode::GetData, "/a");
        respond(session, Opcode::GetData);
    }
    void killByCommand(int node) {
        issue("kill " + std::to_string(node));
        kill(node);
    }
    void exitProgram() {
        state.program.isRunning = false;
        state.program.hasProcesses = false;
        state.program.firstProcessEnd = now();
        audit.setExitTime(now());
    }

    void follow() {
        recorder.recorder.append(takeBatch());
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

class TestVerdict : public QObject {
    Q_OBJECT
private slots:
    void initTestCase_data() {
        QTest::addColumn<bool>("isReworded");
        QTest::newRow("as written") << false;
        QTest::newRow("reworded") << true;
    }

    void failedProgramStillGetsItsCheck() {
        AuditedProgram run;
        run.open(1);
        run.exitProgram();
        run.state.program.failure = ExitCodeOne;
        QVERIFY(run.canEnd());

        run.state.outlivesFailure = true;
        QVERIFY(!run.canEnd());
        run.state.steps.haveEnded = true;
        QVERIFY(run.canEnd());
    }

    void stepsDecideAfterAllowedError() {
        AuditedProgram run;
        run.open(1);
        run.state.program.hasWorkloadFailed = true;
        QVERIFY(run.verdict() == WorkloadFailed);

        run.state.program.failure = ExitCodeOne;
        run.state.allowsErrors = true;
        QVERIFY(run.verdict() == Passed);
        run.state.steps.failure = trace::Verdict{{}, "the check failed"};
        QVERIFY(run.verdict() == StepFailed);
    }

    void gapInTraceIsNoPass() {
        AuditedProgram run;
        run.open(1);
        run.state.hasTraceGap = true;
        QVERIFY(run.verdict() == TraceIncomplete);
        QCOMPARE(exitCodeOf(TraceIncomplete), int{ExitBadInput});

        run.state.program.failure = ExitCodeOne;
        QVERIFY(run.verdict() == ProgramFailed);
    }

    void runWithoutProgramPasses() {
        AuditedProgram run(FaultAudit::Options{});
        run.killByCommand(1);
        QVERIFY(run.verdict() == Passed);
    }

    void programThatSurvivesFaultPasses() {
        AuditedProgram run;
        run.open(1);
        run.killByCommand(1);
        run.resume(1, 2);
        run.exitProgram();
        QVERIFY(run.verdict() == Passed);
    }

    void nextTestInheritsClientButNoFault() {
        AuditedProgram run;
        run.open(1);
        run.issue("drop response client program");
        QVERIFY(run.hasMissed(Reason::NoWriteFollowed));
        QVERIFY(run.audit.clientsAwaitingDrop() == std::set<std::string>{"program"});

        run.audit.beginTest(run.now(), true);
        QVERIFY(run.verdict() == Passed);

        run.disconnect(1);
        run.end(1);
        run.follow();
        run.audit.beginTest(run.now(), true);
        QVERIFY(run.verdict() == NeverConnected);
    }

    void optionalClientIsAuditedOnlyIfItConnects() {
        AuditedProgram run;
        run.audit.beginTest(run.now(), false);
        run.killByCommand(1);
        QVERIFY(run.verdict() == Passed);

        run.open(1, 2);
        run.issue("drop response client program");
        QVERIFY(run.hasMissed(Reason::NoWriteFollowed));
    }

    void worstFailureIsVerdict() {
        AuditedProgram run;
        QVERIFY(run.verdict() == NeverConnected);
        run.state.steps.failure = {run.now(), "a step"};
        QVERIFY(run.verdict() == StepFailed);

        run.state.program.failure = ExitCodeOne;
        QVERIFY(run.verdict() == ProgramFailed);
        run.state.hasUnexpectedViolation = true;
        QVERIFY(run.verdict() == InvariantViolated);

        run.state.wasStopped = true;
        QVERIFY(run.verdict() == Stopped);
    }

    void exitCodeFollowsVerdict() {
        QCOMPARE(exitCodeOf(Passed), 0);
        QCOMPARE(exitCodeOf(FaultMissed), ExitRefused);
        QCOMPARE(exitCodeOf(InvariantViolated), ExitViolation);
    }

    void backgroundProcessFailsOnlyIfItUsesCluster() {
        AuditedProgram run;
        run.open(1);
        run.disconnect(1);
        run.state.program.firstProcessEnd = run.now();
        run.state.program.lateFailure = ExitCodeOne;
        run.pass(1s);
        QVERIFY(run.verdict() == Passed);
        run.open(2);
        QVERIFY(run.verdict() == ProgramFailed);
    }

    void terminateRightAfterFaultTestsNothing() {
        AuditedProgram run;
        run.open(1);
        run.state.terminatesProgram = true;
        run.state.steps.unawaitedFault = "kill leader";
        QVERIFY(run.verdict() == FaultNotAwaited);
    }

    void serviceMustNotExitAfterFault() {
        AuditedProgram run;
        run.state.terminatesProgram = true;
        run.open(1);
        run.killByCommand(1);
        run.exitProgram();
        QVERIFY(run.verdict() == ServiceExited);
    }

    void serviceMustReconnect() {
        AuditedProgram run;
        run.state.terminatesProgram = true;
        run.open(1);
        run.issue(command::ResetClient{"program"});
        run.disconnect(1);
        QVERIFY(run.verdict() == ServiceVanished);

        run.state.isOver = false;
        QVERIFY(run.verdict() == Passed);

        run.state.isOver = true;
        run.resume(1, 2);
        QVERIFY(run.verdict() == Passed);
    }

    // --- Faults that reach nobody

    void faultForOtherProgramIsMissed() {
        AuditedProgram run;
        run.open(1);
        run.open(2, 1, "zkCli");
        run.issue(command::ResetClient{"zkCli"});
        QVERIFY(run.hasMissed(Reason::OtherProgram));
    }

    void injectMustFire() {
        const std::string inject = "inject response-lost client program on create /a";
        AuditedProgram run;
        run.open(1);
        run.issue(inject);
        QVERIFY(run.hasMissed(Reason::NeverTriggered));
        QVERIFY(run.audit.isArmed());

        run.issue(inject, trace::CommandSource::ExternalClient);
        QVERIFY(run.verdict() == Passed);
        QVERIFY(!run.audit.isArmed());
    }

    void dropResponseMustDropOne() {
        AuditedProgram run;
        run.open(1);
        run.issue("drop response client program");
        QVERIFY(run.hasMissed(Reason::NoWriteFollowed));
        run.disconnect(1, makeText<Phrase::ResponseDropped>());
        QVERIFY(run.verdict() == Passed);
    }

    void cutMustIncludeServerOfClient() {
        AuditedProgram run;
        run.open(1, 1);
        run.issue("cut client program at 2");
        run.cutClient("program", NodeSet{0b100});
        run.read(1);
        QVERIFY(run.hasMissed(Reason::UnusedServers));
        run.cutClient("program", NodeSet{0b110});
        QVERIFY(run.verdict() == Passed);
    }

    void expiryMustEndSession() {
        AuditedProgram run;
        run.open(1);
        run.issue("expire client program");
        QVERIFY(run.hasMissed(Reason::SessionSurvived));

        run.end(1);
        QVERIFY(run.verdict() == Passed);
        QVERIFY(run.audit.hasUnnoticedExpiry(run.now()));

        run.disconnect(1, makeText<Phrase::SessionExpired>());
        run.follow();
        QVERIFY(!run.audit.hasUnnoticedExpiry(run.now()));
    }

    void faultThatEndsBeforeConnectIsMissed() {
        AuditedProgram run;
        run.killByCommand(1);
        run.restart(1);
        run.pass(10ms);
        run.open(1);
        QVERIFY(run.hasMissed(Reason::BeforeConnect));
    }

    void faultThatLastsUntilConnectCounts() {
        AuditedProgram run;
        run.killByCommand(1);
        run.pass(10ms);
        run.open(1, 2);
        QVERIFY(run.verdict() == Passed);
    }

    void faultAfterDisconnectIsMissed() {
        AuditedProgram run;
        run.open(1);
        run.disconnect(1);
        run.killByCommand(1);
        QVERIFY(run.hasMissed(Reason::AfterDisconnect));
    }

    void faultAfterExitIsMissed() {
        AuditedProgram run;
        run.open(1);
        run.exitProgram();
        run.pass(10ms);
        run.issue("kill 1");
        QVERIFY(run.hasMissed(Reason::AfterExit));
    }

    void shortFaultNeedsRequest() {
        AuditedProgram run;
        run.open(1);
        run.issue("freeze 1");
        run.setFault(FaultKind::Frozen, 1, true);
        run.pass(100ms);
        run.setFault(FaultKind::Frozen, 1, false);
        QVERIFY(run.hasMissed(Reason::TooShort));
        run.read(1);
        QVERIFY(run.verdict() == Passed);
    }

    void longFaultMeetsPing() {
        AuditedProgram run;
        run.open(1);
        run.issue("freeze 1");
        run.setFault(FaultKind::Frozen, 1, true);
        run.pass(run.SessionTimeoutMs / 3 * 1ms);
        QVERIFY(run.verdict() == Passed);
    }

    void sharedClusterIgnoresFaultsOfUsers() {
        AuditedProgram run({.hasProgram = true, .sharedSince = VirtualTime()});
        run.open(1);
        run.issue("expire client program", trace::CommandSource::User);
        QVERIFY(run.verdict() == Passed);
    }

    // --- The end of a run

    void runWaitsForStepsAndProgram() {
        AuditedProgram run;
        run.open(1);
        QVERIFY(!run.canEnd());
        run.state.steps.haveEnded = true;
        QVERIFY(!run.canEnd());
        run.exitProgram();
        QVERIFY(run.canEnd());
    }

    void runEndsAtFailureOfProgram() {
        AuditedProgram run;
        run.state.program.failure = ExitCodeOne;
        QVERIFY(run.canEnd());
    }

    void serviceGetsTimeToFail() {
        AuditedProgram run;
        run.state.terminatesProgram = true;
        run.state.steps.haveEnded = true;
        run.open(1);
        run.issue(command::ResetClient{"program"});
        run.disconnect(1);
        run.pass(2s);
        QVERIFY(!run.canEnd());

        run.resume(1, 2);
        QVERIFY(!run.canEnd());
        run.pass(1s);
        QVERIFY(run.canEnd());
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
        QVERIFY(copy);
        QVERIFY(copy->failedStep == outcome.failedStep);
        QCOMPARE(copy->toJson(), outcome.toJson());
        QVERIFY(!RunOutcome::fromJson({}));
    }
};

QTEST_GUILESS_MAIN(TestVerdict)

}  // namespace tst_verdict

#include "tst_verdict.moc"
