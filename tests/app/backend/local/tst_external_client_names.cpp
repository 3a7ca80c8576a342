// Tests the naming of external clients. Different programs get different names, and a program keeps its name across
// sessions.
#include <unistd.h>
#include <QProcess>
#include <QTest>

#include "app/backend/local/external_client_names.h"

#include "app/common/net/peer_program.h"
#include "engine/trace/command/process_label.h"
#include "tests/support/handwritten_trace.h"

namespace tst_external_client_names {

using namespace qs;
using namespace qs::backend;
using namespace qs::net;

namespace {

/// Process keys. A process on another machine, or of another user, is unknown.
enum : qint64 { UnknownProcess = 0, ProcessA = 100, ProcessB, ProcessC, ProcessD, ProcessE, ProcessF };

struct NamedSession {
    std::string name;
    ConnectionId connection;
    SessionId id;
};

/// The names that a cluster gives to the sessions of processes that are all called "python3".
struct NamedPrograms : test::HandwrittenTrace {
    std::set<qint64> exited;  ///< IDs of processes that have exited
    std::map<std::string, ClientFault> faults;
    ExternalClientNames names{ProgramNames([this](qint64 process) { return !exited.contains(process); })};
    const ProgramNames::NameStatusLookup statusOf = [this](const std::string& name) {
        return command::ClientNameStatus{.isExternal = names.contains(name), .fault = faults[name]};
    };
    const qint64 thisProcess = processKeyOf(QCoreApplication::applicationPid());
    std::uint32_t sessionCount = 0;

    void flush() { names.update(takeBatch(), tables()); }
    /// Opens a session. Processes with the same `launchHash` are runs of the same program.
    NamedSession open(qint64 process, const QByteArray& launchHash = {}) {
        ++sessionCount;
        const NamedSession session{names.programs().chooseName({"python3", process, launchHash}, statusOf),
                                   ConnectionId{sessionCount}, SessionId{sessionCount}};

        add(1, trace::ClientConnected{.connection = session.connection, .external = true});
        add(1, trace::SessionOpened{
                   .connection = session.connection, .session = session.id, .timeoutMs = 4000, .resumed = false});
        flush();
        names.assignName(session.connection, session.name);
        return session;
    }
    void close(const NamedSession& session) {
        tree::Txn closing;
        closing.session = session.id;
        closing.body = tree::CloseSessionTxn{};
        add(1, trace::Committed{txn(closing), {}, 0});
        flush();
    }
};

}  // namespace

class TestExternalClientNames : public QObject {
    Q_OBJECT
private slots:
    void assignsDistinctNames() {
        NamedPrograms cluster;
        QCOMPARE(cluster.open(ProcessA).name, "python3");
        QCOMPARE(cluster.open(ProcessB).name, "python3-2");
    }

    /// Faults are stored by client name, so a new session must not change the name.
    void keepsNameAcrossSessions() {
        NamedPrograms cluster;
        const NamedSession first = cluster.open(ProcessA);
        const NamedSession second = cluster.open(ProcessB);
        cluster.close(first);
        cluster.close(second);

        QCOMPARE(cluster.open(ProcessB).name, "python3-2");
        QCOMPARE(cluster.open(ProcessC).name, "python3-3");
        QCOMPARE(cluster.open(ProcessA).name, "python3");
    }

    void keepsUserAssignedName() {
        NamedPrograms cluster;
        const NamedSession session = cluster.open(ProcessA);
        cluster.names.rename(session.connection, "billing");
        cluster.close(session);

        QCOMPARE(cluster.open(ProcessA).name, "billing");
    }

    void doesNotReuseNameWithActiveFault() {
        NamedPrograms cluster;
        const NamedSession session = cluster.open(ProcessA);
        cluster.faults[session.name].delay = test::Time(1ms);
        cluster.close(session);

        QCOMPARE(cluster.open(ProcessB).name, "python3-2");
        QCOMPARE(cluster.open(ProcessA).name, "python3");
    }

    void restartedProgramKeepsName() {
        NamedPrograms cluster;
        const NamedSession old = cluster.open(ProcessA);
        cluster.exited.insert(ProcessA);
        const NamedSession restarted = cluster.open(ProcessB);
        QCOMPARE(restarted.name, "python3");

        // The old session ends only later, and does not take the name with it.
        cluster.close(old);
        QVERIFY(cluster.names.sessionOf("python3") == restarted.id);
    }

    void restartedProgramKeepsNumberedName() {
        NamedPrograms cluster;
        cluster.open(ProcessA);
        cluster.open(ProcessB);
        cluster.exited.insert(ProcessB);
        const NamedSession restarted = cluster.open(ProcessC);
        QCOMPARE(restarted.name, "python3-2");

        // The name now belongs to process C, even while that has no session.
        cluster.close(restarted);
        QCOMPARE(cluster.open(ProcessD).name, "python3-3");
        QCOMPARE(cluster.open(ProcessC).name, "python3-2");
    }

    void keepsNamesWhenRestartedInDifferentOrder() {
        NamedPrograms cluster;
        const NamedSession first = cluster.open(ProcessA, "first.py");
        const NamedSession second = cluster.open(ProcessB, "second.py");
        cluster.names.rename(second.connection, "bob");

        // Both programs exit. Their latest names stay reserved.
        cluster.exited = {ProcessA, ProcessB};
        cluster.close(first);
        cluster.close(second);
        QVERIFY(cluster.names.isReserved("python3"));
        QVERIFY(cluster.names.isReserved("bob"));
        QVERIFY(!cluster.names.isReserved("python3-2"));

        // Only one new run of each program inherits its name.
        QCOMPARE(cluster.open(ProcessC, "third.py").name, "python3-3");
        QCOMPARE(cluster.open(ProcessD, "second.py").name, "bob");
        QCOMPARE(cluster.open(ProcessE, "second.py").name, "python3-4");
        QCOMPARE(cluster.open(ProcessF, "first.py").name, "python3");
    }

    void unknownProcessesOfOneAddressShareTheirNames() {
        NamedPrograms cluster;
        const NamedSession first = cluster.open(UnknownProcess);
        const NamedSession second = cluster.open(UnknownProcess);
        cluster.close(first);
        cluster.close(second);

        QCOMPARE(cluster.open(UnknownProcess).name, second.name);
        QCOMPARE(cluster.open(UnknownProcess).name, first.name);
    }

    void labelAddressesEachSessionOfOneProcess() {
        NamedPrograms cluster;
        QStringList labels;
        for (const qint64 process : {ProcessA, ProcessB, ProcessA}) {
            const NamedSession session = cluster.open(process);
            const command::NameClient naming = cluster.names.programs().namingCommand(
                session.connection, session.name, {"python3", process}, cluster.statusOf);
            labels << QString::fromStdString(command::processLabel(naming.processNumber));
        }
        QCOMPARE(labels.join(u' '), u"A B A");

        const auto expand = [&cluster](const char* line) {
            std::string out;
            const auto execute = [&out](const command::Command& each) -> Result<Text> {
                out += command::format(each) + ';';
                return Text();
            };
            return cluster.names.programs().executeByLabel(command::parse(line).value(), cluster.statusOf, execute)
                       ? out
                       : "";
        };
        QCOMPARE(expand("cut client A"), "cut client python3;cut client python3-3;");
        QCOMPARE(expand("expire client B"), "expire client python3-2;");
        QCOMPARE(expand("expire client C"), "expire client C;");
    }
};

QTEST_GUILESS_MAIN(TestExternalClientNames)

}  // namespace tst_external_client_names

#include "tst_external_client_names.moc"
