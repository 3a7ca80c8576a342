// Tests what a recording says about the program under test, with handwritten traces.
#include <QTest>

#include "app/testing/test_run/program_history.h"
#include "tests/support/program_trace.h"
#include "tests/support/recordings.h"

namespace tst_program_history {

using namespace qs;
using namespace qs::testing;
using codec::Opcode;

struct Fixture : test::ProgramTrace {
    void login(std::uint32_t session) {
        commit(session, tree::CreateSessionTxn{SessionTimeoutMs});
        open(session);
    }
    void createEphemeral(std::uint32_t session, const std::string& path) {
        request(session, Opcode::Create, path);
        commit(session, tree::CreateTxn{path, tree::Data("x"), tree::openAcl(), tree::ZnodeKind::Ephemeral, 1});
    }
    void arm(const std::string& inject) { issue(m_inject = inject); }
    void fire() { issue(m_inject, trace::CommandSource::ExternalClient); }

    ProgramHistory history() {
        test::MemoryRecorder recorder({}, trace::Recorder::DefaultSegmentRecords);
        recorder.recorder.append(take());
        return *readProgramHistory(recorder.recording);
    }

private:
    std::string m_inject;
};

class ProgramHistoryTest : public QObject {
    Q_OBJECT
private slots:
    void findsRequestThatTriggeredFault() {
        Fixture f;
        f.arm("inject response-lost client program on create /lock-* occurrence=2");
        f.login(1);
        f.createEphemeral(1, "/lock-a");
        f.respond(1, Opcode::Create);
        f.createEphemeral(1, "/lock-b");
        f.fire();

        const ProgramHistory history = f.history();
        const ProgramEvent* request = history.committedFaultedRequest();
        QVERIFY(request && !request->response);
        QCOMPARE(request->request.path, "/lock-b");
    }

    void keepsEphemeralsOfClosedSession() {
        Fixture f;
        f.login(1);
        f.createEphemeral(1, "/a");
        f.request(1, Opcode::CloseSession);
        f.end(1);
        f.respond(1, Opcode::CloseSession);

        const ProgramHistory history = f.history();
        QCOMPARE(history.data.at("/a").owner, "program");
        QVERIFY(!history.lastTree.find("/a"));
        QVERIFY(history.events.back().response);
    }

    void leavesOutEphemeralsOfLostSession() {
        Fixture f;
        f.login(1);
        f.createEphemeral(1, "/a");
        f.issue("expire client program");
        f.end(1);
        f.login(2);
        QVERIFY(f.history().data.empty());
    }

    void abandonedSessionLeavesNoOrphan() {
        Fixture f;
        f.arm("inject response-lost client program on create /lock-*");
        f.login(1);
        f.createEphemeral(1, "/lock-a");
        f.fire();
        f.disconnect(1, makeText<Phrase::ResponseDropped>());

        f.commit(2, tree::CreateSessionTxn{Fixture::SessionTimeoutMs});
        f.open(2, 1, "program#2");
        f.end(1);
        f.createEphemeral(2, "/lock-b");

        const FinalData data = f.history().data;
        QVERIFY(data.at("/lock-a").isOptional && !data.at("/lock-b").isOptional);
    }

    void resumedSessionKeepsItsOrphan() {
        Fixture f;
        f.arm("inject response-lost client program on create /lock-*");
        f.login(1);
        f.createEphemeral(1, "/lock-a");
        f.fire();
        f.disconnect(1, makeText<Phrase::ResponseDropped>());
        f.resume(1, 2);

        f.commit(2, tree::CreateSessionTxn{Fixture::SessionTimeoutMs});
        f.open(2, 1, "program#2");
        QVERIFY(!f.history().data.at("/lock-a").isOptional);
    }

    void sessionThatKeepsWritingKeepsItsOrphan() {
        Fixture f;
        f.arm("inject response-lost client program on create /lock-*");
        f.login(1);
        f.createEphemeral(1, "/lock-a");
        f.fire();
        f.disconnect(1, makeText<Phrase::ResponseDropped>());
        f.resume(1, 2);
        f.createEphemeral(1, "/lock-b");
        f.end(1);

        f.login(2);
        QVERIFY(!f.history().data.at("/lock-a").isOptional);
    }

    void checkDoesNotChangeFinalData() {
        Fixture f;
        f.login(1);
        f.request(1, Opcode::Create, "/n");
        f.commit(1, tree::CreateTxn{"/n", tree::Data("2"), tree::openAcl(), tree::ZnodeKind::Persistent, 1});

        f.commit(2, tree::CreateSessionTxn{Fixture::SessionTimeoutMs});
        f.open(2, 1, "check");
        f.commit(2, tree::DeleteTxn{"/n"});
        QCOMPARE(f.history().data.at("/n").data, "2");
    }

    void knowsSequenceNumbersAndPreviousData() {
        Fixture f;
        f.login(1);
        f.createEphemeral(1, "/n-0000000000");
        f.createEphemeral(1, "/account-0000000042");
        f.commit(1, tree::SetDataTxn{"/n-0000000000", tree::Data("y"), 1});

        const ProgramHistory history = f.history();
        QVERIFY(history.sequenceNumbers == std::multiset<std::int64_t>{0});
        QVERIFY(history.data.at("/n-0000000000").previousData == "x");
    }

    void noticesReturnToExpiredSession() {
        Fixture f;
        f.rewordReasons();
        f.login(1);
        f.arm("inject outage client program");
        f.fire();
        f.kill(1);
        f.end(1);
        f.disconnect(1, makeText<Phrase::SessionExpired>());
        QVERIFY(f.history().hasReturnedTooLate);
    }
};

QTEST_GUILESS_MAIN(ProgramHistoryTest)

}  // namespace tst_program_history

#include "tst_program_history.moc"
