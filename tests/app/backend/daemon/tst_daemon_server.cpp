// Tests DaemonServer, which lets windows connect to an ensemble that runs without a window. DaemonBackend plays the
// windows: each gets the whole trace, whenever it connects, and the answers to its own commands.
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

/// The English words of a text that a signal carried.
QString english(const QVariant& text) {
    return QString::fromStdString(text.value<Text>().english);
}

/// An ensemble that answers every command and does nothing.
class Idle : public Backend {
public:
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

/// Connects as a window does, and keeps the seqs of the records that it receives.
class Watcher {
public:
    explicit Watcher(const LocalBackendOptions& options) : ensemble(options) {
        QObject::connect(&ensemble, &Backend::batchReady, &ensemble, [this](const trace::BatchPtr& batch) {
            ensemble.acknowledge();
            for (const trace::Record& record : batch->records)
                records.push_back(record.seq);
            texts += batch->texts.size();
            upTo = batch->endTime;
        });
        ensemble.start();
    }
    DaemonBackend ensemble;
    std::vector<std::uint64_t> records;
    std::size_t texts = 0;
    VirtualTime upTo;
};

}  // namespace

class TstDaemonServer : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    QTemporaryDir m_runtime;
    LocalBackendOptions m_options;
    std::unique_ptr<BackendHandle> m_handle;
    std::unique_ptr<CommandDispatcher> m_dispatcher;
    std::unique_ptr<DaemonServer> m_server;
    std::unique_ptr<test::Batches> m_batches;

    void keep(qint64 maxBytes = DaemonServer::MaxTraceBytes) {
        m_handle = std::make_unique<BackendHandle>(std::make_unique<Idle>());
        m_dispatcher = std::make_unique<CommandDispatcher>(*m_handle);
        m_server =
            std::make_unique<DaemonServer>(m_folder.path(), settingOf(m_options), *m_handle, *m_dispatcher, maxBytes);
        m_batches = std::make_unique<test::Batches>();
        QVERIFY(m_server->listen().empty());
    }
    void happens(int count) {
        for (int i = 0; i < count; ++i)
            m_batches->add(VirtualTime{++m_now}, 1, trace::ServingStopped{});
        m_server->feed(m_batches->take());
    }
    std::int64_t m_now = 0;

private slots:
    void initTestCase() {
        QVERIFY(m_folder.isValid() && m_runtime.isValid());
        qputenv("XDG_RUNTIME_DIR", m_runtime.path().toLocal8Bit());
        m_options.servers = ManagedServers{3, 0, 2181, m_folder.path(), {}};
        m_options.detach = true;
    }
    void init() {
        m_now = 0;
        keep();
    }
    void cleanup() {
        m_server.reset();
        m_dispatcher.reset();
        m_handle.reset();
    }

    void itIsFound() {
        QVERIFY(isDaemonRunning(m_folder.path()));
        QVERIFY(isDaemonRunning(m_folder.path() + QStringLiteral("/../") + QDir(m_folder.path()).dirName()));
        m_server.reset();
        QVERIFY(!isDaemonRunning(m_folder.path()));
    }
    /// A killed process leaves its socket file behind; the next DaemonServer replaces the file.
    void aDeadOneIsReplaced() {
        m_server.reset();
        QFile left(daemonSocketPath(m_folder.path()));
        QVERIFY(left.open(QIODevice::WriteOnly));
        QVERIFY(!isDaemonRunning(m_folder.path()));
        keep();
        QVERIFY(isDaemonRunning(m_folder.path()));
    }
    /// A frozen keeper accepts connections and says nothing. A window waits for it and reports that it is silent.
    void aSilentOneIsSpokenOf() {
        m_server.reset();
        QLocalServer silent;
        QVERIFY(silent.listen(daemonSocketPath(m_folder.path())));
        Watcher watcher(m_options);
        QSignalSpy said(&watcher.ensemble, &Backend::logged);
        QSignalSpy failed(&watcher.ensemble, &Backend::failed);
        QVERIFY(said.wait(10'000));
        QVERIFY(english(said.first().first()).contains(QStringLiteral("is not responding")));
        QCOMPARE(failed.count(), 0);
    }
    /// A window gives up a peer that sends malformed messages, and does not connect again.
    void whoWasGivenUpStaysSo() {
        m_server.reset();
        QLocalServer babbler;
        QVERIFY(babbler.listen(daemonSocketPath(m_folder.path())));
        int connections = 0;
        connect(&babbler, &QLocalServer::newConnection, &babbler, [&] {
            ++connections;
            babbler.nextPendingConnection()->write(QByteArray(8, '\0'));
        });
        Watcher watcher(m_options);
        QSignalSpy failed(&watcher.ensemble, &Backend::failed);
        QVERIFY(failed.wait(10'000));
        QTest::qWait(200);
        QCOMPARE(failed.count(), 1);
        QCOMPARE(connections, 1);
    }
    void nobodyElseMayConnect() {
        QVERIFY(QFileInfo::exists(daemonSocketPath(m_folder.path())));
        const auto rights = QFileInfo(daemonSocketPath(m_folder.path())).permissions();
        QVERIFY(!(rights & (QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther)));
    }

    /// A window receives the records from before it connected, and all later ones.
    void allIsTold() {
        m_server->feed({VirtualTime{}, {}, {"a text without records"}, {}, {}, {}, {}});
        happens(3);
        happens(10'000);
        Watcher first(m_options);
        QTRY_COMPARE(first.records.size(), std::size_t{10'003});
        happens(2);
        Watcher second(m_options);
        QTRY_COMPARE(first.records.size(), std::size_t{10'005});
        QTRY_COMPARE(second.records.size(), std::size_t{10'005});
        for (const Watcher* each : {&first, &second}) {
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
        Watcher first(m_options);
        Watcher second(m_options);
        QSignalSpy ofFirst(&first.ensemble, &Backend::commandFinished);
        QSignalSpy ofSecond(&second.ensemble, &Backend::commandFinished);
        QSignalSpy status(&second.ensemble, &Backend::statusReported);
        happens(1);
        QTRY_COMPARE(first.records.size(), std::size_t{1});
        QTRY_COMPARE(second.records.size(), std::size_t{1});
        first.ensemble.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        second.ensemble.execute(command::parse("kill 2").value(), trace::CommandSource::User);
        second.ensemble.reportStatus();
        first.ensemble.execute(command::parse("restart 3").value(), trace::CommandSource::User);
        QTRY_COMPARE(ofFirst.size(), 2);
        QTRY_COMPARE(ofSecond.size(), 1);
        QTRY_COMPARE(status.size(), 1);
        QCOMPARE(english(ofFirst.at(0).at(2)), QStringLiteral("done: kill 1"));
        QCOMPARE(ofFirst.at(1).at(0).toString(), QStringLiteral("restart 3"));
        QCOMPARE(english(ofSecond.at(0).at(2)), QStringLiteral("done: kill 2"));
        QCOMPARE(status.at(0).at(0).toString(), QStringLiteral("idle"));
    }
    /// The servers need the password, and the logs of the window must not have it.
    void aPasswordIsSentAndNotShown() {
        Watcher watcher(m_options);
        QSignalSpy answered(&watcher.ensemble, &Backend::commandFinished);
        // QSignalSpy would record the signal on the backend's thread.
        QStringList given;
        connect(&m_handle->backend(), &Backend::commandFinished, &watcher.ensemble,
                [&given](const QString& command) { given.append(command); });
        watcher.ensemble.execute(*command::parse("client a: auth digest a:secret"), trace::CommandSource::User);
        QTRY_COMPARE(answered.count(), 1);
        QTRY_COMPARE(given.count(), 1);
        QVERIFY(given.first().contains(QStringLiteral("secret")));
        QVERIFY(answered.first().first().toString().startsWith(QStringLiteral("client a: auth hashed \"a:")));
    }
    void dropsResponseForDisconnectedClient() {
        auto first = std::make_unique<Watcher>(m_options);
        Watcher second(m_options);
        QSignalSpy ofSecond(&second.ensemble, &Backend::commandFinished);
        happens(1);
        QTRY_COMPARE(first->records.size(), std::size_t{1});
        QTRY_COMPARE(second.records.size(), std::size_t{1});
        first->ensemble.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        first->ensemble.stop();
        first.reset();
        second.ensemble.execute(command::parse("kill 2").value(), trace::CommandSource::User);
        QTRY_COMPARE(ofSecond.size(), 1);
        QCOMPARE(english(ofSecond.at(0).at(2)), QStringLiteral("done: kill 2"));
        QCOMPARE(static_cast<Idle&>(m_handle->backend()).executed.load(), 2);
    }

    /// A keeper that is about to end may accept a connection and close it. The next keeper gets the questions.
    void resendsRequestsToNextDaemon() {
        m_server.reset();
        QLocalServer leaving;
        QVERIFY(leaving.listen(daemonSocketPath(m_folder.path())));
        Watcher watcher(m_options);
        QSignalSpy answered(&watcher.ensemble, &Backend::commandFinished);
        watcher.ensemble.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        QVERIFY(leaving.waitForNewConnection(10'000));
        leaving.nextPendingConnection()->abort();
        leaving.close();
        keep();
        watcher.ensemble.execute(command::parse("kill 2").value(), trace::CommandSource::User);
        QTRY_COMPARE(answered.size(), 2);
        QCOMPARE(english(answered.at(0).at(2)), QStringLiteral("done: kill 1"));
        QCOMPARE(english(answered.at(1).at(2)), QStringLiteral("done: kill 2"));
    }
    void stopFailsPendingCommands() {
        Watcher watcher(m_options);
        QSignalSpy answered(&watcher.ensemble, &Backend::commandFinished);
        happens(1);
        QTRY_COMPARE(watcher.records.size(), std::size_t{1});
        watcher.ensemble.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        watcher.ensemble.stop();
        QCOMPARE(answered.size(), 1);
        QCOMPARE(answered.at(0).at(0).toString(), QStringLiteral("kill 1"));
        QVERIFY(!answered.at(0).at(1).toBool());
    }

    void shutsDownOnRequest() {
        QSignalSpy stopRequests(m_server.get(), &DaemonServer::shutdownRequested);
        Watcher watcher(m_options);
        QSignalSpy ended(&watcher.ensemble, &Backend::failed);
        happens(1);
        QTRY_COMPARE(watcher.records.size(), std::size_t{1});
        watcher.ensemble.stopCluster();
        QTRY_COMPARE(stopRequests.size(), 1);
        m_server.reset();
        QTRY_COMPARE(ended.size(), 1);
        QCOMPARE(english(ended.at(0).at(0)), QStringLiteral("the cluster was stopped on request"));
    }
    void itsEndIsNoticed() {
        Watcher watcher(m_options);
        QSignalSpy ended(&watcher.ensemble, &Backend::failed);
        QSignalSpy answered(&watcher.ensemble, &Backend::commandFinished);
        happens(1);
        QTRY_COMPARE(watcher.records.size(), std::size_t{1});
        m_server.reset();
        QTRY_COMPARE(ended.size(), 1);
        watcher.ensemble.execute(command::parse("kill 1").value(), trace::CommandSource::User);
        QCOMPARE(answered.size(), 1);
        QVERIFY(!answered.at(0).at(1).toBool());
    }

    /// Once a trace exceeds the size limit, its further records are neither stored nor sent. The ensemble still answers
    /// commands and can be ended.
    void stopsStoringTraceAtSizeLimit() {
        m_server.reset();
        keep(20'000);
        Watcher watcher(m_options);
        QSignalSpy said(&watcher.ensemble, &Backend::logged);
        QSignalSpy status(&watcher.ensemble, &Backend::statusReported);
        happens(1);
        QTRY_COMPARE(watcher.records.size(), std::size_t{1});
        happens(10'000);
        QTRY_COMPARE(said.size(), 1);
        QVERIFY(english(said.at(0).at(0)).contains(QStringLiteral("is not shown")));
        Watcher late(m_options);
        QSignalSpy saidLate(&late.ensemble, &Backend::logged);
        QTRY_COMPARE(saidLate.size(), 1);
        happens(1);
        watcher.ensemble.reportStatus();
        QTRY_COMPARE(status.size(), 1);
        QSignalSpy stopRequests(m_server.get(), &DaemonServer::shutdownRequested);
        late.ensemble.stopCluster();
        QTRY_COMPARE(stopRequests.size(), 1);
        QCOMPARE(watcher.records.size(), std::size_t{1});
    }
    /// The last records, which explain the end of an ensemble, reach a window before the message about the end.
    void theLastRecordsArrive() {
        Watcher watcher(m_options);
        QSignalSpy over(&watcher.ensemble, &Backend::failed);
        happens(1);
        QTRY_COMPARE(watcher.records.size(), std::size_t{1});
        happens(30'000);
        emit m_handle->backend().failed("why");
        QTRY_COMPARE(over.size(), 1);
        QCOMPARE(english(over.at(0).at(0)), QStringLiteral("why"));
        QCOMPARE(watcher.records.size(), std::size_t{30'001});
    }
    void rejectsSecondDaemonForDirectory() {
        happens(1);
        DaemonServer another(m_folder.path(), settingOf(m_options), *m_handle, *m_dispatcher);
        QVERIFY(another.listen().phrase == Phrase::ClusterAlreadyRunning);
        QVERIFY(isDaemonRunning(m_folder.path()));
    }

    void anotherMembershipIsRefused() {
        happens(1);
        LocalBackendOptions other = m_options;
        std::get<ManagedServers>(other.servers).voters = 5;
        Watcher watcher(other);
        QSignalSpy refused(&watcher.ensemble, &Backend::failed);
        QTRY_COMPARE(refused.size(), 1);
        QVERIFY(english(refused.at(0).at(0)).contains(QStringLiteral("different members")));
    }
    /// A peer that sends malformed messages is disconnected. The windows stay connected.
    void garbageIsCutOff() {
        Watcher watcher(m_options);
        QLocalSocket stranger;
        stranger.connectToServer(daemonSocketPath(m_folder.path()));
        QVERIFY(stranger.waitForConnected());
        QSignalSpy gone(&stranger, &QLocalSocket::disconnected);
        stranger.write("GET / HTTP/1.1\r\n\r\n");
        QTRY_COMPARE(gone.size(), 1);
        happens(1);
        QTRY_COMPARE(watcher.records.size(), std::size_t{1});
    }
};

QTEST_GUILESS_MAIN(TstDaemonServer)

}  // namespace tst_daemon_server

#include "tst_daemon_server.moc"
