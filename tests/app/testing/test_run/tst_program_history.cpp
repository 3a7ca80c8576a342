// Tests what a recording says about the program under test, with handwritten traces.
#include <QTest>

#include "app/testing/test_run/program_history.h"
#include "app/testing/test_run/protected_data.h"
#include "tests/support/program_trace.h"
#include "tests/support/recordings.h"

namespace tst_program_history {

using namespace qs;
using namespace qs::testing;
using codec::Opcode;

/// The trace of a program, whose history is read from a recording.
struct RecordedProgram : test::ProgramTrace {
    void login(std::uint32_t session, const std::string& client = "program") {
        commit(session, tree::CreateSessionTxn{SessionTimeoutMs});
        open(session, 1, client);
    }
    void createEphemeral(std::uint32_t session, const std::string& path) {
        request(session, Opcode::Create, path);
        commit(session, tree::CreateTxn{path, tree::Data("x"), tree::openAcl(), tree::ZnodeKind::Ephemeral, 1});
    }
    void arm(const std::string& inject) { issue(m_inject = inject); }
    void fire() { issue(m_inject, trace::CommandSource::ExternalClient); }
    /// Session 1 creates an ephemeral znode, and loses its connection instead of getting the response.
    void loseResponseToCreate(const std::string& path) {
        arm("inject response-lost client program on create /lock-*");
        login(1);
        createEphemeral(1, path);
        fire();
        disconnect(1, makeText<Phrase::ResponseDropped>());
    }

    ProgramHistory history() {
        test::MemoryRecorder recorder({}, trace::Recorder::DefaultSegmentRecords);
        recorder.recorder.append(takeBatch());
        return *readProgramHistory(recorder.recording);
    }

    ProtectedData protectedData() {
        test::MemoryRecorder recorder({}, trace::Recorder::DefaultSegmentRecords);
        recorder.recorder.append(takeBatch());
        return ProtectedData::of(recorder.recording);
    }

private:
    std::string m_inject;
};

class TestProgramHistory : public QObject {
    Q_OBJECT
private slots:
    void protectsPathThatWasEverUnreadable() {
        const tree::AclList closed = tree::makeAcl({{31, "ip", "127.0.0.1"}, {2, "world", "anyone"}});
        RecordedProgram program;
        program.login(1);
        program.commit(1, tree::CreateTxn{"/public", tree::Data("open"), tree::makeAcl({{1, "world", "anyone"}})});
        program.commit(1, tree::CreateTxn{"/later", tree::Data("one"), tree::openAcl()});
        program.commit(1, tree::SetAclTxn{"/later", closed, 1});
        program.commit(1, tree::CreateTxn{"/earlier", tree::Data("two"), closed});
        program.commit(1, tree::SetAclTxn{"/earlier", tree::openAcl(), 1});
        program.commit(1, tree::MultiTxn{{tree::CreateTxn{"/deleted", tree::Data("three"), closed}}});
        program.commit(1, tree::DeleteTxn{"/deleted"});
        program.commit(1, tree::CreateTxn{"/copy", tree::Data("key=three;"), tree::openAcl()});

        const ProtectedData secrets = program.protectedData();
        for (const char* path : {"/later", "/earlier", "/deleted", "/copy", "/del*"})
            QVERIFY2(secrets.covers(path), path);
        QVERIFY(!secrets.covers("/public"));
    }

    void findsRequestThatTriggeredFault() {
        RecordedProgram program;
        program.arm("inject response-lost client program on create /lock-* occurrence=2");
        program.login(1);
        program.createEphemeral(1, "/lock-a");
        program.respond(1, Opcode::Create);
        program.createEphemeral(1, "/lock-b");
        program.fire();

        const ProgramHistory history = program.history();
        const ProgramEvent* request = history.committedFaultedRequest();
        QVERIFY(request);
        QVERIFY(!request->response);
        QCOMPARE(request->request.path, "/lock-b");
    }

    void keepsEphemeralsOfClosedSession() {
        RecordedProgram program;
        program.login(1);
        program.createEphemeral(1, "/a");
        program.request(1, Opcode::CloseSession);
        program.end(1);
        program.respond(1, Opcode::CloseSession);

        const ProgramHistory history = program.history();
        QCOMPARE(history.data.at("/a").owner, "program");
        QVERIFY(!history.lastTree.find("/a"));
        QVERIFY(history.events.back().response);
    }

    void leavesOutEphemeralsOfLostSession() {
        RecordedProgram program;
        program.login(1);
        program.createEphemeral(1, "/a");
        program.issue("expire client program");
        program.end(1);
        program.login(2);
        QVERIFY(program.history().data.empty());
    }

    void abandonedSessionLeavesNoOrphan() {
        RecordedProgram program;
        program.loseResponseToCreate("/lock-a");

        program.login(2, "program#2");
        program.end(1);
        program.createEphemeral(2, "/lock-b");

        const FinalData data = program.history().data;
        QVERIFY(data.at("/lock-a").isOptional);
        QVERIFY(!data.at("/lock-b").isOptional);
    }

    void resumedSessionKeepsItsOrphan() {
        RecordedProgram program;
        program.loseResponseToCreate("/lock-a");
        program.resume(1, 2);

        program.login(2, "program#2");
        QVERIFY(!program.history().data.at("/lock-a").isOptional);
    }

    void sessionThatKeepsWritingKeepsItsOrphan() {
        RecordedProgram program;
        program.loseResponseToCreate("/lock-a");
        program.resume(1, 2);
        program.createEphemeral(1, "/lock-b");
        program.end(1);

        program.login(2);
        QVERIFY(!program.history().data.at("/lock-a").isOptional);
    }

    void checkDoesNotChangeFinalData() {
        RecordedProgram program;
        program.login(1);
        program.request(1, Opcode::Create, "/n");
        program.commit(1, tree::CreateTxn{"/n", tree::Data("2"), tree::openAcl(), tree::ZnodeKind::Persistent, 1});

        program.login(2, "check");
        program.commit(2, tree::DeleteTxn{"/n"});
        QCOMPARE(program.history().data.at("/n").data, "2");
    }

    void knowsSequenceNumbersAndPreviousData() {
        RecordedProgram program;
        program.login(1);
        program.createEphemeral(1, "/n-0000000000");
        program.createEphemeral(1, "/account-0000000042");
        program.commit(1, tree::SetDataTxn{"/n-0000000000", tree::Data("y"), 1});

        const ProgramHistory history = program.history();
        QVERIFY(history.sequenceNumbers == std::multiset<std::int64_t>{0});
        QCOMPARE(history.data.at("/n-0000000000").previousData, "x");
    }

    void noticesReturnToExpiredSession() {
        RecordedProgram program;
        program.rewordReasons();
        program.login(1);
        program.arm("inject outage client program");
        program.fire();
        program.kill(1);
        program.end(1);
        program.disconnect(1, makeText<Phrase::SessionExpired>());
        QVERIFY(program.history().hasReturnedTooLate);
    }
};

QTEST_GUILESS_MAIN(TestProgramHistory)

}  // namespace tst_program_history

#include "tst_program_history.moc"
