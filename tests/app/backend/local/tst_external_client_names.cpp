// Tests the naming of external clients. Different programs get different names, and a program keeps its name across
// sessions.
#include <unistd.h>
#include <QProcess>
#include <QTest>

#include "app/backend/local/external_client_names.h"

#include "app/common/net/peer_program.h"

namespace tst_external_client_names {

using namespace qs;
using namespace qs::backend;
using namespace qs::net;

namespace {

struct Fixture {
    std::set<qint64> exited;  ///< IDs of processes that have exited
    std::map<std::string, ClientFault> faults;
    ExternalClientNames names{ProgramNames([this](qint64 process) { return !exited.contains(process); })};
    const ProgramNames::NameStatusLookup useOf = [this](const std::string& name) {
        return command::ClientNameStatus{false, names.contains(name), faults[name]};
    };
    trace::Tables tables;
    std::uint32_t last = 0;

    ConnectionId open(SessionId session) {
        const ConnectionId connection{++last};
        trace::Batch batch;
        add(batch, trace::ClientConnected{connection, true});
        add(batch, trace::SessionOpened{connection, session, 4000, false});
        names.update(batch, tables);
        return connection;
    }
    std::string connectProgram(SessionId session, qint64 process, const QByteArray& start = {}) {
        std::string name = names.programs().chooseName({"python3", process, start}, useOf);
        names.assignName(open(session), name);
        return name;
    }
    void closeSession(SessionId session) {
        trace::Batch batch;
        tree::Txn txn;
        txn.session = session;
        txn.body = tree::CloseSessionTxn{};
        batch.txns.push_back({std::make_shared<const tree::Txn>(txn), {}});
        tables.append(batch.texts, batch.txns);
        add(batch, trace::Committed{trace::TxnRef{static_cast<std::uint32_t>(tables.txnCount() - 1)}, {}, 0});
        names.update(batch, tables);
    }
    static void add(trace::Batch& batch, const trace::Event& event) {
        trace::Record record;
        record.node = NodeId{1};
        record.event = event;
        batch.records.push_back(record);
    }
};

}  // namespace

class TstExternalClientNames : public QObject {
    Q_OBJECT
private slots:
    void assignsDistinctNames() {
        Fixture b;
        QCOMPARE(b.connectProgram(SessionId{1}, 100), std::string("python3"));
        QCOMPARE(b.connectProgram(SessionId{2}, 200), std::string("python3-2"));
    }

    /// Faults are stored by client name, so a new session must not change the name.
    void keepsNameAcrossSessions() {
        Fixture b;
        b.connectProgram(SessionId{1}, 100);
        b.connectProgram(SessionId{2}, 200);
        b.closeSession(SessionId{1});
        b.closeSession(SessionId{2});
        QCOMPARE(b.connectProgram(SessionId{3}, 200), std::string("python3-2"));
        QCOMPARE(b.connectProgram(SessionId{4}, 300), std::string("python3-3"));
        QCOMPARE(b.connectProgram(SessionId{5}, 100), std::string("python3"));
    }

    void keepsUserAssignedName() {
        Fixture b;
        b.connectProgram(SessionId{1}, 100);
        b.names.rename(ConnectionId{1}, "billing");
        b.closeSession(SessionId{1});
        QCOMPARE(b.connectProgram(SessionId{2}, 100), std::string("billing"));
    }

    void doesNotReuseNameWithActiveFault() {
        Fixture b;
        b.connectProgram(SessionId{1}, 100);
        b.faults["python3"].delay = VirtualTime::ofMs(1);
        b.closeSession(SessionId{1});
        QCOMPARE(b.connectProgram(SessionId{2}, 200), std::string("python3-2"));
        QCOMPARE(b.connectProgram(SessionId{3}, 100), std::string("python3"));
    }

    void restartedProgramKeepsName() {
        Fixture b;
        b.connectProgram(SessionId{1}, 100);
        b.exited.insert(100);
        QCOMPARE(b.connectProgram(SessionId{2}, 200), std::string("python3"));
        b.closeSession(SessionId{1});
        QVERIFY(b.names.sessionOf("python3") == SessionId{2});
    }

    void restartedProgramKeepsNumberedName() {
        Fixture b;
        b.connectProgram(SessionId{1}, 100);
        b.connectProgram(SessionId{2}, 200);
        b.exited.insert(200);
        QCOMPARE(b.connectProgram(SessionId{3}, 300), std::string("python3-2"));
        b.closeSession(SessionId{3});
        QCOMPARE(b.connectProgram(SessionId{4}, 400), std::string("python3-3"));
        QCOMPARE(b.connectProgram(SessionId{5}, 300), std::string("python3-2"));
    }

    void keepsNamesWhenRestartedInDifferentOrder() {
        Fixture b;
        b.connectProgram(SessionId{1}, 100, "a");
        b.connectProgram(SessionId{2}, 200, "b");
        b.names.rename(ConnectionId{2}, "bob");
        b.exited = {100, 200};
        b.closeSession(SessionId{1});
        b.closeSession(SessionId{2});
        QVERIFY(b.names.isReserved("python3") && b.names.isReserved("bob") && !b.names.isReserved("python3-2"));
        QCOMPARE(b.connectProgram(SessionId{3}, 300, "c"), std::string("python3-3"));
        QCOMPARE(b.connectProgram(SessionId{4}, 400, "b"), std::string("bob"));
        QCOMPARE(b.connectProgram(SessionId{5}, 500, "b"), std::string("python3-4"));
        QCOMPARE(b.connectProgram(SessionId{6}, 600, "a"), std::string("python3"));
    }

    void newSessionDoesNotBypassPartition() {
        Fixture b;
        b.connectProgram(SessionId{1}, 100);
        QCOMPARE(b.connectProgram(SessionId{2}, 100), std::string("python3-2"));
        b.closeSession(SessionId{2});
        b.faults["python3"].unreachableNodes.insert(NodeId{1});
        QCOMPARE(b.connectProgram(SessionId{4}, 100), std::string("python3"));
    }

    void numbersOpenSessionsOfProgramUnderTest() {
        Fixture b;
        const qint64 self = processKeyOf(QCoreApplication::applicationPid());
        b.names.programs().setProgramUnderTest({self, self});
        QCOMPARE(b.connectProgram(SessionId{1}, self), std::string("program"));
        QCOMPARE(b.connectProgram(SessionId{2}, self), std::string("program#2"));
        QCOMPARE(b.connectProgram(SessionId{3}, 0), std::string("python3"));
        b.closeSession(SessionId{1});
        QCOMPARE(b.connectProgram(SessionId{4}, self), std::string("program"));
        b.faults["program#2"].unreachableNodes.insert(NodeId{1});
        QCOMPARE(b.connectProgram(SessionId{5}, self), std::string("program#2"));
        b.names.programs().setProgramUnderTest({.root = self, .run = self, .isTestRunner = true});
        QCOMPARE(b.connectProgram(SessionId{6}, self), std::string("program#3"));
        QCOMPARE(b.names.programSessions().size(), 4U);
        for (const SessionId session : {SessionId{2}, SessionId{4}, SessionId{5}})
            b.closeSession(session);
        QCOMPARE(b.connectProgram(SessionId{7}, self), std::string("program#2"));
    }

    /// The parent of this process stands for a daemon that was running before the test.
    void privateClusterTestsEverySession() {
        Fixture b;
        const qint64 self = processKeyOf(QCoreApplication::applicationPid());
        const qint64 daemon = processKeyOf(getppid());
        b.names.programs().setProgramUnderTest({.root = self, .run = self, .hasPrivateCluster = true});
        QCOMPARE(b.connectProgram(SessionId{1}, daemon), std::string("program"));
        QCOMPARE(b.connectProgram(SessionId{2}, 0), std::string("program#2"));

        b.names.programs().setProgramUnderTest({.root = self, .run = self});
        QCOMPARE(b.connectProgram(SessionId{3}, daemon), std::string("python3"));
    }

    void probeAndItsDescendantsAreNotUnderTest() {
        QProcess probe;
        probe.start("/usr/bin/env", {QString(ProbeEnvVar) + "=1", "sh", "-c", "env -i sh -c 'echo $$; read line'; :"});
        QVERIFY(probe.waitForReadyRead());
        const qint64 child = processKeyOf(probe.readLine().trimmed().toLongLong());

        Fixture b;
        const qint64 self = processKeyOf(QCoreApplication::applicationPid());
        b.names.programs().setProgramUnderTest({.root = self, .run = self, .hasPrivateCluster = true});
        QCOMPARE(b.connectProgram(SessionId{1}, processKeyOf(probe.processId())), std::string("python3"));
        QCOMPARE(b.connectProgram(SessionId{2}, child), std::string("python3-2"));

        probe.closeWriteChannel();
        QVERIFY(probe.waitForFinished());
    }

    /// Programs on other machines have no local process ID.
    void neverReusesNameOfUnknownProcess() {
        Fixture b;
        b.connectProgram(SessionId{1}, 0);
        b.connectProgram(SessionId{2}, 0);
        b.closeSession(SessionId{1});
        b.closeSession(SessionId{2});
        QCOMPARE(b.connectProgram(SessionId{3}, 0), std::string("python3-3"));
    }
};

QTEST_GUILESS_MAIN(TstExternalClientNames)

}  // namespace tst_external_client_names

#include "tst_external_client_names.moc"
