// Tests the account of a program's sessions, with handwritten traces.
#include <QTest>

#include "engine/analysis/program_sessions.h"
#include "tests/support/program_trace.h"

namespace tst_program_sessions {

using namespace qs;
using namespace qs::analysis;
using Kinds = std::vector<SessionChange::Kind>;
using enum SessionChange::Kind;

struct Fixture : test::ProgramTrace {
    /// Returns the changes since the last call.
    Kinds read() {
        const trace::Batch batch = take();
        tables.append(batch.texts, batch.txns);
        Kinds out;
        for (const trace::Record& record : batch.records)
            for (const SessionChange& change : sessions.observe(record, tables))
                out.push_back(change.kind);
        return out;
    }
    const ProgramSession& session(std::uint32_t id) {
        read();
        return *sessions.find(SessionId{id});
    }

    trace::Tables tables;
    ProgramSessions sessions;
};

class ProgramSessionsTest : public QObject {
    Q_OBJECT
private slots:
    void ignoresOtherPrograms() {
        Fixture f;
        f.open(1, 1, "zkCli");
        QVERIFY(f.read().empty());
        QVERIFY(!f.sessions.hasAppeared());
        QVERIFY(!f.sessions.isDeserted(SessionId{1}));
    }

    void followsSessionFromOpenToEnd() {
        Fixture f;
        f.open(1);
        f.disconnect(1);
        f.resume(1, 2);
        f.resume(1, 3);
        f.end(1);
        QVERIFY(f.read() == (Kinds{Opened, Disconnected, Resumed, Moved, Ended}));
        QVERIFY(f.sessions.openSessions().empty());
        QVERIFY(f.session(1).hasEnded);
        QVERIFY(f.sessions.isDeserted(SessionId{1}));
    }

    void clientThatLeavesByItselfAbandonsSession() {
        Fixture f;
        f.open(1);
        f.disconnect(1);
        QVERIFY(f.session(1).state == ConnectionState::Abandoned);
        QVERIFY(f.sessions.isDeserted(SessionId{1}));
    }

    void resetCountsBeforeServerReportsIt() {
        Fixture f;
        f.open(1);
        f.issue(command::ResetClient{"program"});
        QVERIFY(!f.session(1).isConnected());
        f.disconnect(1);
        QVERIFY(f.session(1).state == ConnectionState::Dropped);
        f.resume(1, 2);
        QVERIFY(f.session(1).isConnected());
    }

    void resetAfterMoreBytesLeavesClientConnected() {
        Fixture f;
        f.open(1);
        f.issue(command::ResetClient{"program", 10});
        QVERIFY(f.session(1).isConnected());
    }

    void clientThatIsCutOffHasNotDeserted() {
        Fixture f;
        f.open(1);
        f.cutClient("program", NodeSet{0b1110});
        f.disconnect(1);
        QVERIFY(f.session(1).state == ConnectionState::Dropped);
        QVERIFY(!f.sessions.isDeserted(SessionId{1}));

        f.cutClient("program", {});
        f.read();
        QVERIFY(f.sessions.isDeserted(SessionId{1}));
    }

    void deathOfServerBreaksOnlyItsConnections() {
        Fixture f;
        f.open(1, 1);
        f.open(2, 2, "program#2");
        f.kill(1);
        QVERIFY(f.session(1).state == ConnectionState::Broken);
        QVERIFY(f.session(2).isConnected());
        QVERIFY(f.sessions.isAnyConnected());
    }

    void newSessionTakesOverName() {
        Fixture f;
        f.open(1);
        f.disconnect(1);
        f.open(2);
        QVERIFY(f.session(1).isSuperseded);
        QVERIFY(!f.session(2).isSuperseded);
    }

    void forgetsOldEndedSessions() {
        Fixture f;
        for (std::uint32_t session = 1; session <= 1001; ++session) {
            f.open(session);
            f.end(session);
        }
        f.read();
        QVERIFY(!f.sessions.find(SessionId{1}));
        QVERIFY(f.sessions.find(SessionId{2}));
    }
};

QTEST_GUILESS_MAIN(ProgramSessionsTest)

}  // namespace tst_program_sessions

#include "tst_program_sessions.moc"
