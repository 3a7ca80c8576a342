// Tests the account of a program's sessions, with handwritten traces.
#include <QTest>

#include "engine/analysis/program_sessions.h"
#include "tests/support/program_trace.h"

namespace tst_program_sessions {

using namespace qs;
using namespace qs::analysis;
using Kinds = std::vector<SessionChange::Kind>;
using enum SessionChange::Kind;

/// The trace of a program, and the account of its sessions.
struct TrackedProgram : test::ProgramTrace {
    /// Returns the changes since the last call.
    Kinds read() {
        Kinds out;
        for (const trace::Record& record : takeBatch().records)
            for (const SessionChange& change : sessions.observe(record, tables()))
                out.push_back(change.kind);
        return out;
    }
    const ProgramSession& session(std::uint32_t id) {
        read();
        return *sessions.find(SessionId{id});
    }

    ProgramSessions sessions;
};

class TestProgramSessions : public QObject {
    Q_OBJECT
private slots:
    void ignoresOtherPrograms() {
        TrackedProgram program;
        program.open(1, 1, "zkCli");
        QVERIFY(program.read().empty());
        QVERIFY(!program.sessions.hasAppeared());
        QVERIFY(!program.sessions.isDeserted(SessionId{1}));
    }

    void followsSessionFromOpenToEnd() {
        TrackedProgram program;
        program.open(1);
        program.disconnect(1);
        program.resume(1, 2);
        program.resume(1, 3);
        program.end(1);
        QVERIFY(program.read() == (Kinds{Opened, Disconnected, Resumed, Moved, Ended}));
        QVERIFY(program.sessions.openSessions().empty());
        QVERIFY(program.session(1).hasEnded);
        QVERIFY(program.sessions.isDeserted(SessionId{1}));
    }

    void clientThatLeavesByItselfAbandonsSession() {
        TrackedProgram program;
        program.open(1);
        program.disconnect(1);
        QVERIFY(program.session(1).state == ConnectionState::Abandoned);
        QVERIFY(program.sessions.isDeserted(SessionId{1}));
    }

    void resetCountsBeforeServerReportsIt() {
        TrackedProgram program;
        program.open(1);
        program.issue(command::ResetClient{"program"});
        QVERIFY(!program.session(1).isConnected());
        program.disconnect(1);
        QVERIFY(program.session(1).state == ConnectionState::Dropped);
        program.resume(1, 2);
        QVERIFY(program.session(1).isConnected());
    }

    void resetAfterMoreBytesLeavesClientConnected() {
        TrackedProgram program;
        program.open(1);
        program.issue(command::ResetClient{"program", 10});
        QVERIFY(program.session(1).isConnected());
    }

    void clientThatIsCutOffHasNotDeserted() {
        TrackedProgram program;
        program.open(1);
        program.cutClient("program", NodeSet{0b1110});
        program.disconnect(1);
        QVERIFY(program.session(1).state == ConnectionState::Dropped);
        QVERIFY(!program.sessions.isDeserted(SessionId{1}));

        program.cutClient("program", {});
        program.read();
        QVERIFY(program.sessions.isDeserted(SessionId{1}));
    }

    void deathOfServerBreaksOnlyItsConnections() {
        TrackedProgram program;
        program.open(1, 1);
        program.open(2, 2, "program#2");
        program.kill(1);
        QVERIFY(program.session(1).state == ConnectionState::Broken);
        QVERIFY(program.session(2).isConnected());
        QVERIFY(program.sessions.isAnyConnected());
    }

    void newSessionTakesOverName() {
        TrackedProgram program;
        program.open(1);
        program.disconnect(1);
        program.open(2);
        QVERIFY(program.session(1).isSuperseded);
        QVERIFY(!program.session(2).isSuperseded);
    }

    void forgetsOldEndedSessions() {
        TrackedProgram program;
        for (std::uint32_t session = 1; session <= 1001; ++session) {
            program.open(session);
            program.end(session);
        }
        program.read();
        QVERIFY(!program.sessions.find(SessionId{1}));
        QVERIFY(program.sessions.find(SessionId{2}));
    }
};

QTEST_GUILESS_MAIN(TestProgramSessions)

}  // namespace tst_program_sessions

#include "tst_program_sessions.moc"
