// Tests the naming of external clients. Different programs get different names, and a program keeps its name across
// sessions.
#include <unistd.h>
#include <QProcess>
#include <QTest>

#include "app/backend/local/external_client_names.h"

#include "app/common/net/peer_program.h"
#include "tests/support/handwritten_trace.h"

namespace tst_external_client_names {

using namespace qs;
using namespace qs::backend;
using namespace qs::net;

namespace {

struct NamedPrograms : test::HandwrittenTrace {
    std::set<qint64> exited;  ///< IDs of processes that have exited
    std::map<std::string, ClientFault> faults;
    ExternalClientNames names{ProgramNames([this](qint64 process) { return !exited.contains(process); })};
    const ProgramNames::NameStatusLookup statusOf = [this](const std::string& name) {
        return command::ClientNameStatus{false, names.contains(name), faults[name]};
    };
    std::uint32_t connectionCount = 0;

    void flush() { names.update(takeBatch(), tables()); }
    ConnectionId open(SessionId session) {
        const ConnectionId connection{++connectionCount};
        add(1, trace::ClientConnected{connection, true});
        add(1, trace::SessionOpened{connection, session, 4000, false});
        flush();
        return connection;
    }
    std::string connectProgram(SessionId session, qint64 process, const QByteArray& start = {}) {
        std::string name = names.programs().chooseName({"python3", process, start}, statusOf);
        names.assignName(open(session), name);
        return name;
    }
    void closeSession(SessionId session) {
        tree::Txn close;
        close.session = session;
        close.body = tree::CloseSessionTxn{};
        add(1, trace::Committed{txn(close), {}, 0});
        flush();
    }
};

}  // namespace

class TstExternalClientNames : public QObject {
    Q_OBJECT
private slots:
    void assignsDistinctNames() {
        NamedPrograms cluster;
        QCOMPARE(cluster.connectProgram(SessionId{1}, 100), "python3");
        QCOMPARE(cluster.connectProgram(SessionId{2}, 200), "python3-2");
    }

    /// Faults are stored by client name, so a new session must not change the name.
    void keepsNameAcrossSessions() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 100);
        cluster.connectProgram(SessionId{2}, 200);
        cluster.closeSession(SessionId{1});
        cluster.closeSession(SessionId{2});
        QCOMPARE(cluster.connectProgram(SessionId{3}, 200), "python3-2");
        QCOMPARE(cluster.connectProgram(SessionId{4}, 300), "python3-3");
        QCOMPARE(cluster.connectProgram(SessionId{5}, 100), "python3");
    }

    void keepsUserAssignedName() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 100);
        cluster.names.rename(ConnectionId{1}, "billing");
        cluster.closeSession(SessionId{1});
        QCOMPARE(cluster.connectProgram(SessionId{2}, 100), "billing");
    }

    void doesNotReuseNameWithActiveFault() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 100);
        cluster.faults["python3"].delay = VirtualTime::ofMs(1);
        cluster.closeSession(SessionId{1});
        QCOMPARE(cluster.connectProgram(SessionId{2}, 200), "python3-2");
        QCOMPARE(cluster.connectProgram(SessionId{3}, 100), "python3");
    }

    void restartedProgramKeepsName() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 100);
        cluster.exited.insert(100);
        QCOMPARE(cluster.connectProgram(SessionId{2}, 200), "python3");
        cluster.closeSession(SessionId{1});
        QVERIFY(cluster.names.sessionOf("python3") == SessionId{2});
    }

    void restartedProgramKeepsNumberedName() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 100);
        cluster.connectProgram(SessionId{2}, 200);
        cluster.exited.insert(200);
        QCOMPARE(cluster.connectProgram(SessionId{3}, 300), "python3-2");
        cluster.closeSession(SessionId{3});
        QCOMPARE(cluster.connectProgram(SessionId{4}, 400), "python3-3");
        QCOMPARE(cluster.connectProgram(SessionId{5}, 300), "python3-2");
    }

    void keepsNamesWhenRestartedInDifferentOrder() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 100, "a");
        cluster.connectProgram(SessionId{2}, 200, "b");
        cluster.names.rename(ConnectionId{2}, "bob");
        cluster.exited = {100, 200};
        cluster.closeSession(SessionId{1});
        cluster.closeSession(SessionId{2});

        QVERIFY(cluster.names.isReserved("python3"));
        QVERIFY(cluster.names.isReserved("bob"));
        QVERIFY(!cluster.names.isReserved("python3-2"));
        QCOMPARE(cluster.connectProgram(SessionId{3}, 300, "c"), "python3-3");
        QCOMPARE(cluster.connectProgram(SessionId{4}, 400, "b"), "bob");
        QCOMPARE(cluster.connectProgram(SessionId{5}, 500, "b"), "python3-4");
        QCOMPARE(cluster.connectProgram(SessionId{6}, 600, "a"), "python3");
    }

    void newSessionDoesNotBypassPartition() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 100);
        QCOMPARE(cluster.connectProgram(SessionId{2}, 100), "python3-2");
        cluster.closeSession(SessionId{2});
        cluster.faults["python3"].unreachableNodes.insert(NodeId{1});
        QCOMPARE(cluster.connectProgram(SessionId{4}, 100), "python3");
    }

    void numbersOpenSessionsOfProgramUnderTest() {
        NamedPrograms cluster;
        const qint64 self = processKeyOf(QCoreApplication::applicationPid());
        cluster.names.programs().setProgramUnderTest({self, self});
        QCOMPARE(cluster.connectProgram(SessionId{1}, self), "program");
        QCOMPARE(cluster.connectProgram(SessionId{2}, self), "program#2");
        QCOMPARE(cluster.connectProgram(SessionId{3}, 0), "python3");
        cluster.closeSession(SessionId{1});
        QCOMPARE(cluster.connectProgram(SessionId{4}, self), "program");

        cluster.faults["program#2"].unreachableNodes.insert(NodeId{1});
        QCOMPARE(cluster.connectProgram(SessionId{5}, self), "program#2");

        cluster.names.programs().setProgramUnderTest({.root = self, .run = self, .isTestRunner = true});
        QCOMPARE(cluster.connectProgram(SessionId{6}, self), "program#3");
        QCOMPARE(cluster.names.programSessions().size(), 4U);

        for (const SessionId session : {SessionId{2}, SessionId{4}, SessionId{5}})
            cluster.closeSession(session);
        QCOMPARE(cluster.connectProgram(SessionId{7}, self), "program#2");
    }

    /// The parent of this process stands for a daemon that was running before the test.
    void privateClusterTestsEverySession() {
        NamedPrograms cluster;
        const qint64 self = processKeyOf(QCoreApplication::applicationPid());
        const qint64 daemon = processKeyOf(getppid());
        cluster.names.programs().setProgramUnderTest({.root = self, .run = self, .hasPrivateCluster = true});
        QCOMPARE(cluster.connectProgram(SessionId{1}, daemon), "program");
        QCOMPARE(cluster.connectProgram(SessionId{2}, 0), "program#2");

        cluster.names.programs().setProgramUnderTest({.root = self, .run = self});
        QCOMPARE(cluster.connectProgram(SessionId{3}, daemon), "python3");
    }

    void probeAndItsDescendantsAreNotUnderTest() {
        QProcess probe;
        probe.start("/usr/bin/env", {QString(ProbeEnvVar) + "=1", "sh", "-c", "env -i sh -c 'echo $$; read line'; :"});
        QVERIFY(probe.waitForReadyRead());
        const qint64 child = processKeyOf(probe.readLine().trimmed().toLongLong());

        NamedPrograms cluster;
        const qint64 self = processKeyOf(QCoreApplication::applicationPid());
        cluster.names.programs().setProgramUnderTest({.root = self, .run = self, .hasPrivateCluster = true});
        QCOMPARE(cluster.connectProgram(SessionId{1}, processKeyOf(probe.processId())), "python3");
        QCOMPARE(cluster.connectProgram(SessionId{2}, child), "python3-2");

        probe.closeWriteChannel();
        QVERIFY(probe.waitForFinished());
    }

    /// Programs on other machines have no local process ID.
    void neverReusesNameOfUnknownProcess() {
        NamedPrograms cluster;
        cluster.connectProgram(SessionId{1}, 0);
        cluster.connectProgram(SessionId{2}, 0);
        cluster.closeSession(SessionId{1});
        cluster.closeSession(SessionId{2});
        QCOMPARE(cluster.connectProgram(SessionId{3}, 0), "python3-3");
    }
};

QTEST_GUILESS_MAIN(TstExternalClientNames)

}  // namespace tst_external_client_names

#include "tst_external_client_names.moc"
