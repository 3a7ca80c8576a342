// Tests DaemonServer, which lets GUIs connect to a headless cluster. DaemonBackend acts as the GUI. Each GUI receives
// the full trace, regardless of when it connects, and the responses to its own commands.
#include <QLocalServer>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <atomic>

#include "engine/base/phrases.h"

#include "app/backend/daemon/daemon_backend.h"
#include "app/backend/daemon/daemon_server.h"
#include "app/backend/daemon/daemon_socket.h"
#include "tests/support/batches.h"

namespace tst_daemon_server {

using namespace qs;
using namespace qs::app;

namespace {

/// Returns the English text of a signal argument.
QString english(const QVariant& text) {
    return QString::fromStdString(text.value<Text>().english);
}

/// A backend that acknowledges every command and does nothing.
class IdleBackend : public Backend, public ReadTracingControl {
public:
    void setReadTracing(bool on) override { emit readTracingChanged(on); }
    void start() override {}
    void stop() override {}
    void execute(const command::Command& command, trace::CommandSource) override {
        ++executed;
        emit commandFinished(QString::fromStdString(command::format(command)), true,
                             "done: " + command::format(command));
    }
    void reportStatus() override { emit statusReported(QStringLiteral("idle")); }
    std::atomic<int> executed = 0;
};

/// Connects like a GUI and stores the sequence numbers of the records it receives.
class DaemonClient {
public:
    explicit DaemonClient(const LocalBackendOptions& options) : backend(options) {
        QObject::connect(&backend, &Backend::batchReady, &backend, [this](const trace::BatchPtr& batch) {
            backend.acknowledge();
            for (const trace::Record& record : batch->records)
                records.push_back(record.seq);
            texts += batch->texts.size();
            upTo = batch->endTime;
        });
        backend.start();
    }
    DaemonBackend backend;
    std::vector<std::uint64_t> records;
    std::size_t texts = 0;
    VirtualTime upTo;
};

}  // namespace

class TstDaemonServer : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    QTemporaryDir m_runtime;
    LocalBackendOptions m_options;
    std::unique_ptr<BackendHandle> m_handle;
    std::unique_ptr<CommandDispatcher> m_dispatcher;
    std::unique_ptr<DaemonServer> m_server;
    std::unique_ptr<test::Batches> m_batches;

    void startDaemon(qint64 maxBytes = DaemonServer::MaxTraceBytes) {
        m_handle = std::make_unique<BackendHandle>(std::make_unique<IdleBackend>());
        m_dispatcher = std::make_unique<CommandDispatcher>(*m_handle);
        m_server = std::make_unique<DaemonServer>(m_directory.path(), settingsOf(m_options), *m_handle, *m_dispatcher,
                                                  maxBytes);
        m_batches = std::make_unique<test::Batches>();
        QVERIFY(m_server->listen().empty());
    }
    void feedRecords(int count) {
        for (int i = 0; i < count; ++i)
            m_batches->add(VirtualTime{++m_now}, 1, trace::ServingStopped{});
        m_server->feed(m_batches->take());
    }
    std::int64_t m_now = 0;

private slots:
    void initTestCase() {
        QVERIFY(m_directory.isValid() && m_runtime.isValid());
        qputenv("XDG_RUNTIME_DIR", m_runtime.path().toLocal8Bit());
        m_options.servers = ManagedClusterOptions{3, 0, 2181, m_directory.path(), {}};
        m_options.detach = true;
    }
    void init() {
        m_now = 0;
        startDaemon();
    }
    void cleanup() {
        m_server.reset();
        m_dispatcher.reset();
        m_handle.reset();
    }

    void detectsRunningDaemon() {
        QVERIFY(isDaemonRunning(m_directory.path()));
        QVERIFY(isDaemonRunning(m_directory.path() + QStringLiteral("/../") + QDir(m_directory.path()).dirName()));
        m_server.reset();
        QVERIFY(!isDaemonRunning(m_directory.path()));
    }
    /// A killed process leaves its socket file behind.
    void replacesStaleSocketFile() {
        m_server.reset();
        QFile left(daemonSocketPath(m_directory.path()));
        QVERIFY(left.open(QIODevice::WriteOnly));
        QVERIFY(!isDaemonRunning(m_directory.path()));
        startDaemon();
        QVERIFY(isDaemonRunning(m_directory.path()));
    }
    /// A frozen daemon accepts connections but sends nothing. The GUI keeps waiting and logs a message.
    void reportsUnresponsiveDaemon() {
        m_server.reset();
        QLocalServer silent;
        QVERIFY(silent.listen(daemonSocketPath(m_directory.path())));
        DaemonClient client(m_options);
        QSignalSpy logged(&client.backend, &Backend::messageLogged);
        QSignalSpy failed(&client.backend, &Backend::failed);
        QVERIFY(logged.wait(10'000));
        QVERIFY(english(logged.first().first()).contains(QStringLiteral("is not responding")));
        QCOMPARE(failed.count(), 0);
    }
    void doesNotReconnectAfterMalformedMessage() {
        m_server.reset();
        QLocalServer malformedServer;
        QVERIFY(malformedServer.listen(daemonSocketPath(m_directory.path())));
        int connections = 0;
        connect(&malformedServer, &QLocalServer::newConnection, &malformedServer, [&] {
            ++connections;
            malformedServer.nextPendingConnection()->write(QByteArray(8, '\0'));
        });
        DaemonClient client(m_options);
        QSignalSpy failed(&client.backend, &Backend::failed);
        QVERIFY(failed.wait(10'000));
        QTest::qWait(200);
        QCOMPARE(failed.count(), 1);
        QCOMPARE(connections, 1);
    }
    void socketIsAccessibleOnlyToOwner() {
        QVERIFY(QFileInfo::exists(daemonSocketPath(m_directory.path())));
        const auto permissions = QFileInfo(daemonSocketPath(m_directory.path())).permissions();
        QVERIFY(!(permissions & (QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther)));
    }

    /// A GUI receives the records from before it connected, and all later ones.
    void sendsFullTraceToEveryClient() {
        m_server->feed({VirtualTime{}, {}, {"a text without records"}, {}, {}, {}, {}});
        feedRecords(3);
        feedRecords(10'000);
        DaemonClient first(m_options);
        QTRY_COMPARE(first.records.size(), std::size_t{10'003});
        feedRecords(2);
        DaemonClient second(m_options);
        QTRY_COMPARE(first.records.size(), std::size_t{10'005});
        QTRY_COMPARE(second.records.size(), std::size_t{10'005});
        for (const DaemonClient* each : {&first, &second}) {
            QCOMPARE(each->texts, std::size_t{1});
            for (std::size_t i = 0; i < each->records.size(); ++i)
                QCOMPARE(each->records[i], std::uint64_t{i + 1});
        }
        trace::Batch nothing;
        nothing.endTime = VirtualTime{m_now + 5'000};
        m_server->feed(nothing);
        QTRY_VERIFY(first.upTo == nothing.endTime);
        QTRY_VERIFY(second.upTo == nothing.endTime);
    }

    void routesResponsesToRequester() {
        DaemonClient first(m_options);
        DaemonClient second(m_options);
        QSignalSpy firstResponses(&first.backend, &Backend::commandFinished);
        QSignalSpy secondResponses(&second.backend, &Backend::commandFinished);
        QSignalSpy status(&second.backend, &Backend::statusReported);
        feedRecords(1);
        QTRY_COMPARE(first.records.size(), std::size_t{1});
        QTRY_COMPARE(second.records.size(), std::size_t{1});
        first.backend.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        second.backend.execute(command::parse("kill 2").value(), trace::CommandSource::User);
        second.backend.reportStatus();
        first.backend.execute(command::parse("restart 3").value(), trace::CommandSource::User);
        QTRY_COMPARE(firstResponses.size(), 2);
        QTRY_COMPARE(secondResponses.size(), 1);
        QTRY_COMPARE(status.size(), 1);
        QCOMPARE(english(firstResponses.at(0).at(2)), QStringLiteral("done: kill 1"));
        QCOMPARE(firstResponses.at(1).at(0).toString(), QStringLiteral("restart 3"));
        QCOMPARE(english(secondResponses.at(0).at(2)), QStringLiteral("done: kill 2"));
        QCOMPARE(status.at(0).at(0).toString(), QStringLiteral("idle"));
    }
    /// The servers need the password, but it must not appear in the GUI's logs.
    void forwardsPasswordButRedactsIt() {
        DaemonClient client(m_options);
        QSignalSpy answered(&client.backend, &Backend::commandFinished);
        // QSignalSpy would record the signal on the backend's thread.
        QStringList given;
        connect(&m_handle->backend(), &Backend::commandFinished, &client.backend,
                [&given](const QString& command) { given.append(command); });
        client.backend.execute(*command::parse("client a: auth digest a:secret"), trace::CommandSource::User);
        QTRY_COMPARE(answered.count(), 1);
        QTRY_COMPARE(given.count(), 1);
        QVERIFY(given.first().contains(QStringLiteral("secret")));
        QVERIFY(answered.first().first().toString().startsWith(QStringLiteral("client a: auth hashed \"a:")));
    }
    void dropsResponseForDisconnectedClient() {
        auto first = std::make_unique<DaemonClient>(m_options);
        DaemonClient second(m_options);
        QSignalSpy secondResponses(&second.backend, &Backend::commandFinished);
        feedRecords(1);
        QTRY_COMPARE(first->records.size(), std::size_t{1});
        QTRY_COMPARE(second.records.size(), std::size_t{1});
        first->backend.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        first->backend.stop();
        first.reset();
        second.backend.execute(command::parse("kill 2").value(), trace::CommandSource::User);
        QTRY_COMPARE(secondResponses.size(), 1);
        QCOMPARE(english(secondResponses.at(0).at(2)), QStringLiteral("done: kill 2"));
        QCOMPARE(static_cast<IdleBackend&>(m_handle->backend()).executed.load(), 2);
    }

    /// A daemon that is shutting down may accept a connection and then close it. The requests go to the next daemon.
    void resendsRequestsToNextDaemon() {
        m_server.reset();
        QLocalServer leaving;
        QVERIFY(leaving.listen(daemonSocketPath(m_directory.path())));
        DaemonClient client(m_options);
        QSignalSpy answered(&client.backend, &Backend::commandFinished);
        client.backend.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        QVERIFY(leaving.waitForNewConnection(10'000));
        leaving.nextPendingConnection()->abort();
        leaving.close();
        startDaemon();
        client.backend.execute(command::parse("kill 2").value(), trace::CommandSource::User);
        QTRY_COMPARE(answered.size(), 2);
        QCOMPARE(english(answered.at(0).at(2)), QStringLiteral("done: kill 1"));
        QCOMPARE(english(answered.at(1).at(2)), QStringLiteral("done: kill 2"));
    }
    void stopFailsPendingCommands() {
        DaemonClient client(m_options);
        QSignalSpy answered(&client.backend, &Backend::commandFinished);
        feedRecords(1);
        QTRY_COMPARE(client.records.size(), std::size_t{1});
        client.backend.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        client.backend.stop();
        QCOMPARE(answered.size(), 1);
        QCOMPARE(answered.at(0).at(0).toString(), QStringLiteral("kill 1"));
        QVERIFY(!answered.at(0).at(1).toBool());
    }

    void shutsDownOnRequest() {
        QSignalSpy stopRequests(m_server.get(), &DaemonServer::shutdownRequested);
        DaemonClient client(m_options);
        QSignalSpy ended(&client.backend, &Backend::failed);
        feedRecords(1);
        QTRY_COMPARE(client.records.size(), std::size_t{1});
        client.backend.stopCluster();
        QTRY_COMPARE(stopRequests.size(), 1);
        m_server.reset();
        QTRY_COMPARE(ended.size(), 1);
        QCOMPARE(english(ended.at(0).at(0)), QStringLiteral("the cluster was stopped on request"));
    }
    void clientDetectsDaemonExit() {
        DaemonClient client(m_options);
        QSignalSpy ended(&client.backend, &Backend::failed);
        QSignalSpy answered(&client.backend, &Backend::commandFinished);
        feedRecords(1);
        QTRY_COMPARE(client.records.size(), std::size_t{1});
        m_server.reset();
        QTRY_COMPARE(ended.size(), 1);
        client.backend.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        QCOMPARE(answered.size(), 1);
        QVERIFY(!answered.at(0).at(1).toBool());
    }

    /// Beyond the limit, an attached GUI keeps receiving the trace. A later one gets none, but can still send commands.
    void dropsOldTraceAtSizeLimit() {
        m_server.reset();
        startDaemon(20'000);
        DaemonClient client(m_options);
        for (std::size_t count = 500; count <= 5000; count += 500) {
            feedRecords(500);
            QTRY_COMPARE(client.records.size(), count);
        }
        DaemonClient late(m_options);
        QSignalSpy logged(&late.backend, &Backend::messageLogged);
        QTRY_COMPARE(logged.size(), 1);
        QVERIFY(english(logged.at(0).at(0)).contains(QStringLiteral("cannot be shown")));
        feedRecords(1);
        QTRY_COMPARE(client.records.size(), std::size_t{5001});
        QSignalSpy stopRequests(m_server.get(), &DaemonServer::shutdownRequested);
        late.backend.stopCluster();
        QTRY_COMPARE(stopRequests.size(), 1);
        QVERIFY(late.records.empty() && logged.size() == 1);
    }
    void sharesReadTracingBetweenGuis() {
        DaemonClient first(m_options);
        QSignalSpy changes(&first.backend, &Backend::readTracingChanged);
        QTRY_COMPARE(changes.size(), 1);
        first.backend.setReadTracing(true);
        QTRY_COMPARE(changes.last(), QVariantList{true});
        DaemonClient second(m_options);
        QSignalSpy initial(&second.backend, &Backend::readTracingChanged);
        QTRY_COMPARE(initial.size(), 1);
        QCOMPARE(initial.last(), QVariantList{true});
    }
    /// The last records explain why a cluster stopped, so they must reach the GUI before the failure message.
    void deliversLastRecordsBeforeFailure() {
        DaemonClient client(m_options);
        QSignalSpy over(&client.backend, &Backend::failed);
        feedRecords(1);
        QTRY_COMPARE(client.records.size(), std::size_t{1});
        feedRecords(30'000);
        emit m_handle->backend().failed("why");
        QTRY_COMPARE(over.size(), 1);
        QCOMPARE(english(over.at(0).at(0)), QStringLiteral("why"));
        QCOMPARE(client.records.size(), std::size_t{30'001});
    }
    void rejectsSecondDaemonForDirectory() {
        feedRecords(1);
        DaemonServer another(m_directory.path(), settingsOf(m_options), *m_handle, *m_dispatcher);
        QVERIFY(another.listen().phrase == Phrase::ClusterAlreadyRunning);
        QVERIFY(isDaemonRunning(m_directory.path()));
    }

    void rejectsDifferentMembership() {
        feedRecords(1);
        LocalBackendOptions other = m_options;
        std::get<ManagedClusterOptions>(other.servers).voters = 5;
        DaemonClient client(other);
        QSignalSpy refused(&client.backend, &Backend::failed);
        QTRY_COMPARE(refused.size(), 1);
        QVERIFY(english(refused.at(0).at(0)).contains(QStringLiteral("different members")));
    }
    /// Other clients stay connected.
    void disconnectsClientThatSendsGarbage() {
        DaemonClient client(m_options);
        QLocalSocket malformedClient;
        malformedClient.connectToServer(daemonSocketPath(m_directory.path()));
        QVERIFY(malformedClient.waitForConnected());
        QSignalSpy gone(&malformedClient, &QLocalSocket::disconnected);
        malformedClient.write("GET / HTTP/1.1\r\n\r\n");
        QTRY_COMPARE(gone.size(), 1);
        feedRecords(1);
        QTRY_COMPARE(client.records.size(), std::size_t{1});
    }
};

QTEST_GUILESS_MAIN(TstDaemonServer)

}  // namespace tst_daemon_server

#include "tst_daemon_server.moc"
