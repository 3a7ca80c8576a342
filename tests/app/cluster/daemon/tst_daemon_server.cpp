// Tests DaemonServer, which lets GUIs connect to a cluster's daemon. DaemonBackend acts as the GUI. Each GUI receives
// the whole history, regardless of when it connects, and the responses to its own commands.
#include <QLocalServer>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <atomic>

#include "app/cluster/daemon/daemon_backend.h"
#include "app/cluster/daemon/daemon_server.h"
#include "app/cluster/directory/cluster_history.h"
#include "engine/trace/recording/trace_window.h"
#include "tests/support/handwritten_trace.h"
#include "tests/support/results.h"
#include "tests/support/timers.h"
#include "tests/support/waiting.h"

namespace tst_daemon_server {

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace Qt::StringLiterals;

namespace {

/// Returns the English text of a signal argument.
QString english(const QVariant& text) {
    return QString::fromStdString(text.value<Text>().english);
}

QString commandText(const QVariant& command) {
    return QString::fromStdString(command::format(*command.value<trace::CommandPtr>()));
}

/// A backend that acknowledges every command and does nothing.
class IdleBackend : public Backend, public ReadTracingControl, public TriggerControl {
public:
    void setTrigger(const control::SetTrigger& trigger) override {
        isArmed = !trigger.events.empty();
        emit commandFinished({}, true, {});
    }
    void resumeServer(NodeId) override {}
    void setReadTracing(bool on) override { emit serverSignals.readTracingChanged(on); }
    void start() override {}
    void stop() override {}
    void execute(const command::Command& command, trace::CommandSource) override {
        ++executed;
        emit commandFinished(std::make_shared<command::Command>(command), true, "done: " + command::format(command));
    }
    void reportStatus() override { emit statusReported(u"idle"_s); }
    std::atomic<int> executed = 0;
    std::atomic<bool> isArmed = false;
};

/// Connects like a GUI and stores the sequence numbers of the records it receives.
class DaemonClient {
public:
    explicit DaemonClient(const DaemonBackendOptions& options) : backend(options) {
        QObject::connect(&backend, &Backend::recordingOpened, &backend, [this](const auto& opened) {
            m_recording = opened;
            m_recording->setFileFactory([] { return trace::makeMemoryFile(); });
            read();
        });
        QObject::connect(&backend, &Backend::blockReceived, &backend, [this](const QByteArray& block) {
            backend.acknowledge();
            QVERIFY(m_recording->appendBlock(block.toStdString()).ok());
            read();
        });
        backend.start();
    }
    void execute(const char* line) { backend.execute(command::parse(line).value(), trace::CommandSource::User); }

    DaemonBackend backend;
    std::vector<std::uint64_t> records;
    std::size_t texts = 0;
    VirtualTime upTo;

private:
    void read() {
        if (!m_window || m_window->isOvertaken()) m_window.emplace(*m_recording, m_recording->firstSegment());
        const trace::Batch batch = m_window->read(SIZE_MAX).batch;
        for (const trace::Record& record : batch.records)
            records.push_back(record.seq);
        texts += batch.texts.size();
        upTo = batch.endTime;
    }

    std::shared_ptr<trace::Recording> m_recording;
    std::optional<trace::TraceWindow> m_window;
};

}  // namespace

class TestDaemonServer : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    DaemonBackendOptions m_options{Cluster(m_directory.path()), {}};
    const SocketAddress m_address{m_options.cluster};
    std::unique_ptr<BackendHandle> m_handle;
    std::unique_ptr<CommandDispatcher> m_dispatcher;
    std::unique_ptr<HistoryWriter> m_history;
    std::unique_ptr<DaemonServer> m_server;
    std::optional<test::HandwrittenTrace> m_trace;
    std::int64_t m_startUnixMs = 0;

    void startDaemon(std::uint64_t maxBytes = 1U << 24U) {
        m_handle = std::make_unique<BackendHandle>(std::make_unique<IdleBackend>());
        m_dispatcher = std::make_unique<CommandDispatcher>(*m_handle);
        m_history.reset();
        m_history =
            std::make_unique<HistoryWriter>(m_options.cluster.historyDirectory(),
                                            trace::RecordingHeader{settingsOf(m_options), ++m_startUnixMs}, maxBytes);
        m_server = std::make_unique<DaemonServer>(m_options.cluster, m_history->recording(), *m_handle, *m_dispatcher);
        m_trace.emplace();
        QVERIFY(test::messageOf(m_server->listen()).empty());
    }
    void feedRecords(int count) {
        for (int i = 0; i < count; ++i) {
            m_trace->pass(1us);
            m_trace->add(1, trace::ServingStopped{});
        }
        flush();
    }
    void flush() {
        m_history->append(m_trace->takeBatch());
        m_server->publishTrace();
    }

private slots:
    void initTestCase() { m_options.servers.membership = Membership::ofSize(3, 0); }
    void init() { startDaemon(); }
    void cleanup() {
        m_server.reset();
        m_dispatcher.reset();
        m_handle.reset();
    }

    /// A killed process leaves its socket file behind.
    void replacesStaleSocketFile() {
        m_server.reset();
        QFile left(m_address.path());
        QVERIFY(left.open(QIODevice::WriteOnly));
        QVERIFY(m_options.cluster.state() == Cluster::State::Crashed);

        startDaemon();
        feedRecords(1);
        const DaemonClient client(m_options);
        EVENTUALLY_COMPARE(client.records.size(), 1U);
    }

    /// A frozen daemon accepts connections but sends nothing. The GUI keeps waiting and logs a message.
    void reportsUnresponsiveDaemon() {
        m_server.reset();
        QLocalServer silent;
        QVERIFY(silent.listen(m_address.path()));

        DaemonClient client(m_options);
        QSignalSpy logged(&client.backend, &Backend::messageLogged);
        QSignalSpy failed(&client.backend, &Backend::failed);
        EVENTUALLY_VERIFY(!logged.isEmpty());
        QVERIFY(english(logged.first().first()).contains(u"is not responding"_s));
        QCOMPARE(failed.count(), 0);
    }

    void doesNotReconnectAfterMalformedMessage() {
        m_server.reset();
        QLocalServer malformedServer;
        QVERIFY(malformedServer.listen(m_address.path()));
        int connections = 0;
        connect(&malformedServer, &QLocalServer::newConnection, &malformedServer, [&] {
            ++connections;
            malformedServer.nextPendingConnection()->write(QByteArray(8, '\0'));
        });

        DaemonClient client(m_options);
        QSignalSpy failed(&client.backend, &Backend::failed);
        EVENTUALLY_VERIFY(!failed.isEmpty());

        QCoreApplication::processEvents();
        test::fireTimer(client.backend, "retryTimer");
        QCoreApplication::processEvents();  // The server would accept a second connection here.
        QCOMPARE(failed.count(), 1);
        QCOMPARE(connections, 1);
    }

    /// A GUI receives the records from before it connected, and all later ones.
    void sendsFullTraceToEveryClient() {
        m_trace->text("a text without records");
        flush();
        feedRecords(3);
        feedRecords(100'000);
        DaemonClient first(m_options);
        EVENTUALLY_COMPARE(first.records.size(), 100'003U);

        feedRecords(2);
        DaemonClient second(m_options);
        EVENTUALLY_COMPARE(first.records.size(), 100'005U);
        EVENTUALLY_COMPARE(second.records.size(), 100'005U);
        for (const DaemonClient* each : {&first, &second}) {
            QCOMPARE(each->texts, 1U);
            for (std::size_t i = 0; i < each->records.size(); ++i)
                QCOMPARE(each->records[i], std::uint64_t{i + 1});
        }

        m_trace->pass(5ms);
        flush();
        EVENTUALLY_VERIFY(first.upTo == m_trace->now());
        EVENTUALLY_VERIFY(second.upTo == m_trace->now());
    }

    void routesResponsesToRequester() {
        DaemonClient first(m_options);
        DaemonClient second(m_options);
        QSignalSpy firstResponses(&first.backend, &Backend::commandFinished);
        QSignalSpy secondResponses(&second.backend, &Backend::commandFinished);
        QSignalSpy status(&second.backend, &Backend::statusReported);
        feedRecords(1);
        EVENTUALLY_COMPARE(first.records.size(), 1U);
        EVENTUALLY_COMPARE(second.records.size(), 1U);

        first.execute("kill 1");
        second.execute("kill 2");
        second.backend.reportStatus();
        first.execute("restart 3");

        EVENTUALLY_COMPARE(firstResponses.size(), 2);
        EVENTUALLY_COMPARE(secondResponses.size(), 1);
        EVENTUALLY_COMPARE(status.size(), 1);
        QCOMPARE(english(firstResponses.at(0).at(2)), u"done: kill 1"_s);
        QCOMPARE(commandText(firstResponses.at(1).at(0)), u"restart 3"_s);
        QCOMPARE(english(secondResponses.at(0).at(2)), u"done: kill 2"_s);
        QCOMPARE(status.at(0).at(0).toString(), u"idle"_s);
    }

    /// The servers need the password, but it must not appear in the GUI's logs.
    void forwardsPasswordButRedactsIt() {
        DaemonClient client(m_options);
        QSignalSpy answered(&client.backend, &Backend::commandFinished);
        // QSignalSpy would record the signal on the backend's thread.
        QStringList given;
        connect(
            &m_handle->backend(), &Backend::commandFinished, &client.backend,
            [&given](const trace::CommandPtr& command) { given << QString::fromStdString(command::format(*command)); });

        client.execute("client a: auth digest a:secret");
        EVENTUALLY_COMPARE(answered.count(), 1);
        EVENTUALLY_COMPARE(given.count(), 1);
        QVERIFY(given.first().contains(u"secret"_s));
        QVERIFY(commandText(answered.first().first()).startsWith(u"client a: auth hashed \"a:"_s));
    }

    void dropsResponseForDisconnectedClient() {
        auto first = std::make_unique<DaemonClient>(m_options);
        DaemonClient second(m_options);
        QSignalSpy secondResponses(&second.backend, &Backend::commandFinished);
        feedRecords(1);
        EVENTUALLY_COMPARE(first->records.size(), 1U);
        EVENTUALLY_COMPARE(second.records.size(), 1U);

        first->execute("kill 1");
        first->backend.stop();
        first.reset();
        second.execute("kill 2");
        EVENTUALLY_COMPARE(secondResponses.size(), 1);
        QCOMPARE(english(secondResponses.at(0).at(2)), u"done: kill 2"_s);
        QCOMPARE(static_cast<IdleBackend&>(m_handle->backend()).executed.load(), 2);
    }

    void stopFailsPendingCommands() {
        DaemonClient client(m_options);
        QSignalSpy answered(&client.backend, &Backend::commandFinished);
        feedRecords(1);
        EVENTUALLY_COMPARE(client.records.size(), 1U);

        client.execute("kill 1");
        client.backend.stop();
        QCOMPARE(answered.size(), 1);
        QCOMPARE(commandText(answered.at(0).at(0)), u"kill 1"_s);
        QVERIFY(!answered.at(0).at(1).toBool());
    }

    void triggerBelongsToOneClientUntilItDisconnects() {
        const std::atomic<bool>& isArmed = static_cast<IdleBackend&>(m_handle->backend()).isArmed;
        DaemonClient owner(m_options);
        owner.backend.setTrigger({"Applied", {}, {}});
        EVENTUALLY_VERIFY(isArmed);

        DaemonClient other(m_options);
        QSignalSpy responses(&other.backend, &Backend::commandFinished);
        other.backend.setTrigger({});
        EVENTUALLY_COMPARE(responses.size(), 1);
        QVERIFY(!responses.first().at(1).toBool());
        QVERIFY(isArmed);

        owner.backend.stop();
        EVENTUALLY_VERIFY(!isArmed);
    }

    void clientDetectsDaemonExit() {
        DaemonClient client(m_options);
        QSignalSpy ended(&client.backend, &Backend::failed);
        QSignalSpy answered(&client.backend, &Backend::commandFinished);
        feedRecords(1);
        EVENTUALLY_COMPARE(client.records.size(), 1U);

        m_server.reset();
        EVENTUALLY_COMPARE(ended.size(), 1);
        client.execute("kill 1");
        QCOMPARE(answered.size(), 1);
        QVERIFY(!answered.at(0).at(1).toBool());
    }

    /// A GUI that attaches later starts at the oldest checkpoint that the history still has.
    void dropsOldHistoryAtSizeLimit() {
        constexpr std::size_t Segment = trace::Recorder::LongSegmentRecords;
        constexpr qint64 Limit = 5'000;
        m_server.reset();
        startDaemon(Limit);
        DaemonClient client(m_options);
        for (std::size_t count = Segment; count <= 12 * Segment; count += Segment) {
            feedRecords(Segment);
            EVENTUALLY_COMPARE(client.records.size(), count);
        }

        qint64 bytes = 0;
        for (const QString& file : historyFiles(m_options.cluster.historyDirectory()))
            bytes += QFileInfo(file).size();
        QVERIFY2(bytes > Limit / 2 && bytes <= Limit, QByteArray::number(bytes));

        DaemonClient late(m_options);
        EVENTUALLY_VERIFY(!late.records.empty() && late.records.back() == 12 * Segment);
        QVERIFY(late.records.front() > 1);
        QVERIFY(late.records.size() > Segment);
    }

    /// Without any history, a GUI that has not read for a long time continues at the latest checkpoint.
    void slowClientSkipsToThePresent() {
        constexpr std::size_t Total = 12 * trace::Recorder::LongSegmentRecords;
        m_server.reset();
        startDaemon(0);
        const QStringList earlierFiles = historyFiles(m_options.cluster.historyDirectory());
        DaemonClient client(m_options);
        feedRecords(1);
        EVENTUALLY_COMPARE(client.records.size(), 1U);

        feedRecords(Total - 1);
        EVENTUALLY_COMPARE(client.records.back(), Total);
        QVERIFY(client.records.size() < Total / 2);
        QCOMPARE(historyFiles(m_options.cluster.historyDirectory()), earlierFiles);
    }

    void sharesReadTracingBetweenGuis() {
        DaemonClient first(m_options);
        QSignalSpy changes(&first.backend.serverSignals, &ServerSignals::readTracingChanged);
        EVENTUALLY_COMPARE(changes.size(), 1);
        first.backend.setReadTracing(true);
        EVENTUALLY_COMPARE(changes.last(), QVariantList{true});

        DaemonClient second(m_options);
        QSignalSpy initial(&second.backend.serverSignals, &ServerSignals::readTracingChanged);
        EVENTUALLY_COMPARE(initial.size(), 1);
        QCOMPARE(initial.last(), QVariantList{true});
    }

    /// The last records explain why a cluster stopped, so they must reach the GUI before the failure message.
    void deliversLastRecordsBeforeFailure() {
        DaemonClient client(m_options);
        QSignalSpy over(&client.backend, &Backend::failed);
        feedRecords(1);
        EVENTUALLY_COMPARE(client.records.size(), 1U);

        feedRecords(30'000);
        m_server->announceStop("why");
        EVENTUALLY_COMPARE(over.size(), 1);
        QCOMPARE(english(over.at(0).at(0)), u"why"_s);
        QCOMPARE(client.records.size(), 30'001U);
    }

    void reportsRemovalOfStoppedClusterOnce() {
        DaemonClient client(m_options);
        QSignalSpy reasons(&client.backend, &Backend::failed);
        feedRecords(1);
        EVENTUALLY_COMPARE(client.records.size(), 1U);

        m_server->announceStop("why");
        EVENTUALLY_COMPARE(reasons.size(), 1);
        test::fireTimer(client.backend, "retryTimer");
        QCOMPARE(reasons.size(), 1);

        const QString elsewhere = m_directory.path() + u".removed"_s;
        QVERIFY(QDir().rename(m_directory.path(), elsewhere));
        test::fireTimer(client.backend, "retryTimer");
        test::fireTimer(client.backend, "retryTimer");
        QVERIFY(QDir().rename(elsewhere, m_directory.path()));
        QCOMPARE(reasons.size(), 2);
        QCOMPARE(english(reasons.at(1).at(0)), u"the cluster was removed"_s);
    }

    void rejectsDifferentMembership() {
        feedRecords(1);
        DaemonBackendOptions other = m_options;
        other.servers.membership = Membership::ofSize(5, 0);
        DaemonClient client(other);
        QSignalSpy refused(&client.backend, &Backend::failed);
        EVENTUALLY_COMPARE(refused.size(), 1);
        QVERIFY(english(refused.at(0).at(0)).contains(u"different members"_s));
    }

    /// Other clients stay connected.
    void disconnectsClientThatSendsGarbage() {
        DaemonClient client(m_options);
        QLocalSocket malformedClient;
        malformedClient.connectToServer(m_address.path());
        QVERIFY(malformedClient.waitForConnected());
        QSignalSpy gone(&malformedClient, &QLocalSocket::disconnected);
        malformedClient.write("GET / HTTP/1.1\r\n\r\n");
        EVENTUALLY_COMPARE(gone.size(), 1);

        feedRecords(1);
        EVENTUALLY_COMPARE(client.records.size(), 1U);
    }
};

QTEST_GUILESS_MAIN(TestDaemonServer)

}  // namespace tst_daemon_server

#include "tst_daemon_server.moc"
