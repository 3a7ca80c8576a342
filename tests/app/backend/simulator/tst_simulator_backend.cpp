// Tests SimulatorBackend on its worker thread: batches, pausing and stepping, back-pressure, responses and external
// clients. A failed internal check must stop only the affected backend.
#include <QFile>
#include <QRegularExpression>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>
#include <QThread>
#include <algorithm>

#include "app/backend/api/backend_handle.h"
#include "app/backend/simulator/simulator_backend.h"
#include "engine/trace/stream/stream_hash.h"
#include "tests/support/ports.h"
#include "tests/support/timers.h"

namespace tst_simulator_backend {

using namespace qs;
using namespace qs::backend;

namespace {

constexpr int WaitTimeoutMs = 20'000;

SimulatorBackendOptions quick() {
    SimulatorBackendOptions options;
    options.clientPort = 0;
    options.speed = SpeedSettings{false, false, 20.0};
    return options;
}

SimulatorBackendOptions paused() {
    SimulatorBackendOptions options = quick();
    options.speed = SpeedSettings{true, true, 1.0};
    return options;
}

QString english(const Text& text) {
    return QString::fromStdString(text.english);
}

/// Runs a backend and stores everything it emits. The signals are received on the test thread.
class Consumer : public QObject {
public:
    explicit Consumer(const SimulatorBackendOptions& options) : handle(std::make_unique<SimulatorBackend>(options)) {
        Backend* backend = &handle.backend();
        connect(backend, &Backend::batchReady, this, [this](const trace::BatchPtr& batch) {
            batches.push_back(batch);
            for (const trace::Narration& narration : batch->narrations)
                narrations.append(QString::fromStdString(narration.message.text));
            if (acknowledging) handle.backend().acknowledge();
        });
        connect(backend, &Backend::commandFinished, this, [this](const QString& command, bool ok, const Text& text) {
            responses.append(command + (ok ? QStringLiteral(" ok ") : QStringLiteral(" error ")) + english(text));
        });
        connect(backend, &Backend::leaderChanged, this, [this](NodeId now) { leader = now; });
        connect(&backend->timeSignals, &TimeSignals::speedChanged, this,
                [this](double, const Text& why) { speeds.append(english(why)); });
        connect(backend, &Backend::endpointsChanged, this,
                [this](const QList<ReplicaEndpoint>& now) { endpoints = now; });
        connect(backend, &Backend::clientsChanged, this, [this](const QList<ExternalClient>& now) { clients = now; });
        connect(backend, &Backend::failed, this, [this](const Text& text) { failures.append(english(text)); });
        connect(backend, &Backend::startFailed, this, [this](const Text& text) { busy.append(english(text)); });
        connect(backend, &Backend::messageLogged, this, [this](const Text& line) { log.append(english(line)); });
        connect(backend, &Backend::statusReported, this, [this](const QString& text) { statuses.append(text); });
        connect(&backend->timeSignals, &TimeSignals::goalReached, this,
                [this](quint64 record) { goals.append(record); });
        connect(&backend->runSignals, &RunSignals::runScenarioReady, this,
                [this](const QString& text) { runs.append(text); });
        connect(backend, &Backend::rateMeasured, this, [this](double records) { rates.append(records); });
        connect(&backend->scenarioSignals, &ScenarioSignals::lessonAdvanced, this,
                [this](const LessonPosition& now) { lesson = now; });
        connect(&backend->timeSignals, &TimeSignals::externalClientDelayed, this,
                [this](bool on) { waits.append(on); });
        connect(&test::timerOf(*backend, "tickTimer"), &QTimer::timeout, this, [this] { ++ticks; });
        handle.start();
    }

    VirtualTime upTo() const { return batches.empty() ? VirtualTime{} : batches.back()->endTime; }
    std::size_t records() const {
        std::size_t out = 0;
        for (const auto& batch : batches)
            out += batch->records.size();
        return out;
    }
    const trace::Record& last() const { return batches.back()->records.back(); }
    /// Hash of the whole trace so far.
    std::uint64_t hash(const SimulatorBackendOptions& options) const {
        trace::Batch all;
        for (const auto& batch : batches)
            append(all, *batch);
        trace::StreamHash out(settingsOf(options));
        out.add(all);
        return out.value();
    }
    template <class E>
    int count() const {
        int out = 0;
        for (const auto& batch : batches)
            for (const trace::Record& record : batch->records)
                out += trace::as<E>(record) ? 1 : 0;
        return out;
    }
    /// Returns the command that delivers the oldest in-flight message, or an empty string if only heartbeats are in
    /// flight.
    std::string nextDelivery() const {
        std::map<std::uint64_t, std::string> inFlight;
        for (const auto& batch : batches) {
            for (const trace::Record& r : batch->records) {
                if (const auto* sent = trace::as<trace::MessageSent>(r); sent && !trace::isHeartbeat(sent->kind))
                    inFlight[r.seq] =
                        "deliver " + toString(r.node) + "->" + toString(sent->to) + " sent=" + std::to_string(r.seq);
                if (const auto* received = trace::as<trace::MessageReceived>(r)) inFlight.erase(received->sent);
                if (const auto* dropped = trace::as<trace::MessageDropped>(r)) inFlight.erase(dropped->sent);
            }
        }
        return inFlight.empty() ? std::string() : inFlight.begin()->second;
    }
    void executeAsUser(const char* text) { handle.execute(command::parse(text).value(), trace::CommandSource::User); }
    /// Waits for the backend thread to finish its current work, then receives everything it has emitted.
    void catchUp() {
        QMetaObject::invokeMethod(
            &handle.backend(), [] {}, Qt::BlockingQueuedConnection);
        QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);
    }
    /// Waits for `wanted` more ticks of the backend. Each tick advances the simulation, unless something holds it.
    void waitForTicks(int wanted) {
        catchUp();
        ticks = 0;
        QTRY_VERIFY_WITH_TIMEOUT(ticks >= wanted, WaitTimeoutMs);
        catchUp();
    }
    /// Lets the backend run for a whole tick interval, then receives any progress that it has made.
    void tickAndFlush() {
        waitForTicks(2);
        handle.call(&Backend::reportStatus);  // publishes the pending batch
        catchUp();
    }

    BackendHandle handle;
    int ticks = 0;
    std::vector<trace::BatchPtr> batches;
    bool acknowledging = true;
    QStringList responses;
    QStringList speeds;
    QStringList failures;
    QStringList busy;
    QStringList log;
    QStringList statuses;
    QList<quint64> goals;
    QStringList runs;
    QStringList narrations;
    QList<double> rates;
    QList<bool> waits;
    LessonPosition lesson;
    QList<ReplicaEndpoint> endpoints;
    QList<ExternalClient> clients;
    NodeId leader;
};

}  // namespace

class SimulatorBackendTest : public QObject {
    Q_OBJECT
private slots:
    void electsALeaderAndSendsEveryRecordOnce() {
        Consumer consumer(quick());
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        consumer.handle.stop();
        QCoreApplication::sendPostedEvents();
        std::uint64_t seq = 0;
        VirtualTime at;
        for (const auto& batch : consumer.batches) {
            QVERIFY(batch->endTime >= at);
            at = batch->endTime;
            for (const trace::Record& record : batch->records)
                QCOMPARE(record.seq, ++seq);
        }
        QVERIFY(seq > 50);
    }

    void batchesIncludeInvariantStatus() {
        Consumer consumer(quick());
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        QVERIFY(std::any_of(consumer.batches.begin(), consumer.batches.end(),
                            [](const auto& batch) { return !batch->checkerStatuses.empty(); }));
    }

    void waitsForAConsumerThatIsBehind() {
        Consumer consumer(quick());
        consumer.acknowledging = false;
        QTRY_VERIFY_WITH_TIMEOUT(consumer.batches.size() > Backend::MaxUnackedBatches, WaitTimeoutMs);
        consumer.catchUp();
        const std::size_t received = consumer.batches.size();
        consumer.waitForTicks(60);  // Even an idle ensemble publishes a batch within 50 ticks.
        QCOMPARE(consumer.batches.size(), received);
        QVERIFY(received <= Backend::MaxUnackedBatches + 2);
        const VirtualTime stoppedAt = consumer.upTo();
        consumer.acknowledging = true;
        for (std::size_t i = 0; i < received; ++i)
            consumer.handle.backend().acknowledge();
        QTRY_VERIFY_WITH_TIMEOUT(consumer.batches.size() > received + 1, WaitTimeoutMs);
        // The backend does not make up for those ticks, which would be at least 6 s of virtual time at 20x.
        QVERIFY(consumer.batches[received]->endTime - stoppedAt < VirtualTime::ofMs(3000));
    }

    void pauseStopsTime() {
        Consumer consumer(paused());
        QTRY_COMPARE_WITH_TIMEOUT(consumer.batches.size(), std::size_t{1}, WaitTimeoutMs);
        consumer.tickAndFlush();
        QCOMPARE(consumer.batches.size(), std::size_t{1});
        QCOMPARE(consumer.upTo().us, std::int64_t{0});
        QTRY_COMPARE_WITH_TIMEOUT(consumer.speeds, QStringList{QStringLiteral("paused")}, WaitTimeoutMs);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{false, false, 2.0});
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.speeds.last(), QStringLiteral("2x"), WaitTimeoutMs);
    }

    /// The GUI sees a crash before its consequences are simulated, so it can pause in between.
    void waitsForGuiAfterNotableEvent() {
        Consumer consumer(quick());
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        connect(&consumer.handle.backend(), &Backend::batchReady, &consumer, [&](const trace::BatchPtr& batch) {
            const bool crash = std::ranges::any_of(
                batch->records, [](const auto& record) { return trace::as<trace::NodeKilled>(record) != nullptr; });
            if (crash) consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{true, false, 20.0});
            if (!batch->records.empty()) consumer.handle.call(&TimeControl::resumeAfter, batch->records.back().seq);
        });
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{false, false, 20.0, false, true});
        const VirtualTime before = consumer.upTo();
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() - before > VirtualTime::ofMs(2000), WaitTimeoutMs);  // time advances
        consumer.executeAsUser("kill leader");
        QTRY_COMPARE_WITH_TIMEOUT(consumer.count<trace::NodeKilled>(), 1, WaitTimeoutMs);
        consumer.tickAndFlush();
        std::vector<trace::Record> records;
        for (const auto& batch : consumer.batches)
            records.insert(records.end(), batch->records.begin(), batch->records.end());
        const auto crash = std::ranges::find_if(
            records, [](const auto& record) { return trace::as<trace::NodeKilled>(record) != nullptr; });
        QCOMPARE(records.back().at.us, crash->at.us);
    }

    void automaticSpeedReportsReason() {
        SimulatorBackendOptions options = quick();
        options.speed = SpeedSettings{};
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.speeds.contains(QStringLiteral("slow motion: messages in flight")),
                                 WaitTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, 2 * WaitTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.speeds.last(), QStringLiteral("1x"), WaitTimeoutMs);
    }

    void stepEventHandlesOneEvent() {
        Consumer consumer(paused());
        QTRY_COMPARE_WITH_TIMEOUT(consumer.batches.size(), std::size_t{1}, WaitTimeoutMs);
        for (std::size_t i = 2; i < 20; ++i) {
            consumer.handle.call(&TimeControl::stepEvent);
            QTRY_VERIFY_WITH_TIMEOUT(consumer.batches.size() >= i, WaitTimeoutMs);
        }
        QVERIFY(consumer.upTo() > VirtualTime{});
        QVERIFY(consumer.upTo() < VirtualTime::ofMs(1000));
    }

    void stepMessageEndsWithADelivery() {
        Consumer consumer(paused());
        QTRY_COMPARE_WITH_TIMEOUT(consumer.batches.size(), std::size_t{1}, WaitTimeoutMs);
        for (std::size_t i = 2; i < 12; ++i) {
            consumer.handle.call(&TimeControl::stepMessage);
            QTRY_COMPARE_WITH_TIMEOUT(consumer.batches.size(), i, WaitTimeoutMs);
            const auto& records = consumer.batches.back()->records;
            const auto delivered = std::count_if(records.begin(), records.end(), [](const trace::Record& record) {
                const auto* received = trace::as<trace::MessageReceived>(record);
                return received && !trace::isHeartbeat(received->kind);
            });
            QCOMPARE(delivered, 1);
        }
    }

    void stepMessageReportsNoMessagesInFlight() {
        Consumer consumer(paused());
        StopCondition settled;
        settled.time = VirtualTime::ofMs(10'000);
        consumer.handle.call(&TimeControl::runUntil, settled);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 1, WaitTimeoutMs);
        consumer.handle.call(&TimeControl::stepMessage);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.log, QStringList{QStringLiteral("no messages are in flight")},
                                  WaitTimeoutMs);
        consumer.catchUp();
        QCOMPARE(consumer.upTo().us, settled.time.us);
        consumer.executeAsUser("kill leader");
        consumer.handle.call(&TimeControl::stepMessage);  // the next message belongs to an election
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() > settled.time, WaitTimeoutMs);
        QCOMPARE(consumer.log.size(), 1);
    }

    /// Holds both while a scenario is playing and when the next message is far in the future.
    void stepNeverSkipsAhead_data() {
        QTest::addColumn<QByteArray>("scenario");
        QTest::addRow("scenario is waiting") << QByteArray("expect leader\nwait 2s\nwait 30s\nkill leader\n");
        QTest::addRow("two of five nodes are LOOKING")
            << QByteArray("expect leader\nkill 1,2,3\nwait 40s\nwait 100s\nheal all\n");
    }
    void stepNeverSkipsAhead() {
        QFETCH(QByteArray, scenario);
        SimulatorBackendOptions options = paused();
        const std::string text = "ensemble zab replicas=5 seed=3\n" + scenario.toStdString();
        const auto parsed = scenario::parse(text, "s");
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().message().c_str());
        options.scenario = *parsed;
        Consumer consumer(options);
        StopCondition later;
        later.time = VirtualTime::ofMs(45'000);
        if (scenario.contains("30s")) later.time = VirtualTime::ofMs(10'000);
        consumer.handle.call(&TimeControl::runUntil, later);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 1, WaitTimeoutMs);
        for (int i = 0; i < 3; ++i) {
            const VirtualTime before = consumer.upTo();
            consumer.handle.call(&TimeControl::stepMessage);
            consumer.handle.call(&Backend::reportStatus);
            QTRY_COMPARE_WITH_TIMEOUT(consumer.statuses.size(), i + 1, WaitTimeoutMs);
            QVERIFY2(consumer.upTo() - before <= VirtualTime::ofMs(1000),
                     qPrintable(QString::number((consumer.upTo() - before).ms())));
        }
        QCOMPARE(consumer.log.last(), QStringLiteral("no messages are in flight"));
        QCOMPARE(consumer.upTo().us, later.time.us);
    }

    /// With manual delivery, a write advances one message at a time and no time passes. No heartbeat is missed
    /// afterward.
    void manualDeliveryDoesNotAdvanceTime() {
        SimulatorBackendOptions options = paused();
        Consumer consumer(options);
        StopCondition settled;
        settled.time = VirtualTime::ofMs(10'000);
        consumer.handle.call(&TimeControl::runUntil, settled);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 1, WaitTimeoutMs);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{true, true, 1.0, true});
        consumer.executeAsUser("client x at all");
        consumer.executeAsUser("client x: create /x");
        int delivered = 0;
        for (; delivered < 100; ++delivered) {
            consumer.handle.call(&Backend::reportStatus);
            QTRY_COMPARE_WITH_TIMEOUT(consumer.statuses.size(), delivered + 1, WaitTimeoutMs);
            const std::string next = consumer.nextDelivery();
            if (next.empty()) break;
            consumer.executeAsUser(next.c_str());
            QTRY_COMPARE_WITH_TIMEOUT(consumer.responses.size(), delivered + 3, WaitTimeoutMs);
            QVERIFY2(consumer.responses.last().contains(QStringLiteral(" ok ")), qPrintable(consumer.responses.last()));
        }
        // One request, and two each of proposals, ACKs and commits; the session opens automatically.
        QCOMPARE(delivered, 7);
        QVERIFY2(consumer.log.last().startsWith(QStringLiteral("x #1: ok")), qPrintable(consumer.log.last()));
        QCOMPARE(consumer.upTo().us, settled.time.us);
        const NodeId leader = consumer.leader;
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{false, false, 20.0});
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() > settled.time + VirtualTime::ofMs(20'000), WaitTimeoutMs);
        QCOMPARE(consumer.leader.value, leader.value);
        QCOMPARE(consumer.count<trace::EpochEstablished>(), 1);
    }

    /// An external client runs in real time, so the user is notified when a low speed delays it.
    void reportsExternalClientDelayedByLowSpeed() {
        SimulatorBackendOptions options = quick();
        options.clientPort = test::firstOwnPort();
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{false, false, 0.01});
        QTcpSocket socket;
        socket.connectToHost(QHostAddress(QHostAddress::LocalHost), consumer.endpoints[0].port);
        socket.write(
            QByteArray::fromHex("0000002d"
                                "00000000"
                                "0000000000000000"
                                "00007530"
                                "0000000000000000"
                                "00000010"
                                "00000000000000000000000000000000"
                                "00"));
        QTRY_COMPARE_WITH_TIMEOUT(consumer.waits, QList<bool>{true}, WaitTimeoutMs);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{false, false, 1});
        QTRY_COMPARE_WITH_TIMEOUT(consumer.waits, (QList<bool>{true, false}), WaitTimeoutMs);
    }

    /// While only heartbeats are in flight, a few batches per second are enough.
    void idleEnsembleSendsFewBatches() {
        Consumer consumer(quick());
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{});
        QTRY_COMPARE_WITH_TIMEOUT(consumer.speeds.last(), QStringLiteral("1x"), WaitTimeoutMs);
        const VirtualTime quiet = consumer.upTo() + VirtualTime::ofMs(300);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() > quiet, WaitTimeoutMs);
        QElapsedTimer wall;
        wall.start();
        consumer.catchUp();
        const std::size_t before = consumer.batches.size();
        const VirtualTime end = consumer.upTo() + VirtualTime::ofMs(2000);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() >= end, WaitTimeoutMs);
        const auto sent = static_cast<qint64>(consumer.batches.size() - before);
        QVERIFY2(sent >= 2 && sent <= 1 + 5 * wall.elapsed() / 1000, qPrintable(QString::number(sent)));
        consumer.executeAsUser("client x at all");
        QTRY_VERIFY_WITH_TIMEOUT(consumer.count<trace::SessionOpened>() == 1, WaitTimeoutMs);
    }

    void respondsToCommandsInOrder() {
        Consumer consumer(quick());
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        consumer.executeAsUser("kill 2");
        consumer.executeAsUser("kill 2");
        consumer.handle.call(&Backend::reportStatus);
        consumer.executeAsUser("restart 2");
        consumer.executeAsUser("conn 5 open 1");
        QTRY_COMPARE_WITH_TIMEOUT(consumer.responses.size(), 4, WaitTimeoutMs);
        QVERIFY(consumer.responses[0].startsWith(QStringLiteral("kill 2 ok")));
        QVERIFY(consumer.responses[1].startsWith(QStringLiteral("kill 2 error")));
        QVERIFY(consumer.responses[2].startsWith(QStringLiteral("restart 2 ok")));
        QVERIFY(consumer.responses[3].contains(QStringLiteral("error conn is reserved")));
        QCOMPARE(consumer.statuses.size(), 1);
        QVERIFY(consumer.statuses[0].contains(QStringLiteral("2 down")));
    }

    void connectionMadeWhilePausedWaits() {
        SimulatorBackendOptions options = paused();
        options.clientPort = test::firstOwnPort();
        Consumer consumer(options);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.endpoints.size(), 3, WaitTimeoutMs);
        QTcpSocket socket;
        socket.connectToHost(QHostAddress(QHostAddress::LocalHost), consumer.endpoints[0].port);
        socket.write("ruok");
        QTRY_VERIFY_WITH_TIMEOUT(!consumer.log.isEmpty(), WaitTimeoutMs);
        QVERIFY(consumer.log.last().startsWith(QStringLiteral("paused: 1 external connection is waiting")));
        consumer.tickAndFlush();
        QCoreApplication::processEvents();  // The socket would read a response here.
        QCOMPARE(socket.bytesAvailable(), 0);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{});
        QTRY_COMPARE_WITH_TIMEOUT(socket.bytesAvailable(), qint64{4}, WaitTimeoutMs);
        QCOMPARE(socket.readAll(), QByteArray("imok"));
    }

    void closesExternalConnectionOnCommand() {
        SimulatorBackendOptions options = quick();
        options.clientPort = test::firstOwnPort();
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        QTcpSocket socket;
        socket.connectToHost(QHostAddress(QHostAddress::LocalHost), consumer.endpoints[0].port);
        QTRY_COMPARE_WITH_TIMEOUT(socket.state(), QAbstractSocket::ConnectedState, WaitTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(!consumer.clients.isEmpty(), WaitTimeoutMs);
        consumer.executeAsUser(
            ("conn " + std::to_string(consumer.clients.first().connection.value) + " close").c_str());
        QTRY_COMPARE_WITH_TIMEOUT(socket.state(), QAbstractSocket::UnconnectedState, WaitTimeoutMs);
        QCOMPARE(socket.error(), QAbstractSocket::RemoteHostClosedError);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.clients.isEmpty(), WaitTimeoutMs);
        consumer.executeAsUser("conn 999 close");
        QTRY_COMPARE_WITH_TIMEOUT(consumer.responses.size(), 2, WaitTimeoutMs);
        QVERIFY(consumer.responses.last().contains(QStringLiteral("error that connection does not exist")));
    }

    void killedNodeClosesItsPort() {
        SimulatorBackendOptions options = quick();
        options.clientPort = test::firstOwnPort();
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        const quint16 port = consumer.endpoints[1].port;
        QVERIFY(port != 0);
        consumer.executeAsUser("kill 2");
        QTRY_COMPARE_WITH_TIMEOUT(consumer.endpoints[1].port, quint16{0}, WaitTimeoutMs);
        consumer.executeAsUser("restart 2");
        QTRY_COMPARE_WITH_TIMEOUT(consumer.endpoints[1].port, port, WaitTimeoutMs);
    }

    void busyPortFailsOrUsesNextRange() {
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress(QHostAddress::LocalHost), test::firstOwnPort()));
        SimulatorBackendOptions options = quick();
        options.clientPort = other.serverPort();
        Consumer gui(options);
        QTRY_VERIFY_WITH_TIMEOUT(gui.leader, WaitTimeoutMs);
        QVERIFY(gui.endpoints[0].port > other.serverPort());
        QVERIFY(gui.log.first().startsWith(QStringLiteral("port %1 is in use").arg(other.serverPort())));
        options.busyPortPolicy = BusyPortPolicy::Fail;
        Consumer headless(options);
        QTRY_COMPARE_WITH_TIMEOUT(headless.busy.size(), 1, WaitTimeoutMs);
        QVERIFY(headless.busy[0].contains(QStringLiteral("the next free range is")));
        QVERIFY(headless.batches.empty());
    }

    void failedCheckStopsOnlyThisBackendAndWritesReport() {
        SimulatorBackendOptions impossible = quick();
        impossible.config.voterCount = 12;  // the engine supports at most 9
        impossible.config.seed = 4711;
        Consumer healthy(quick());
        Consumer consumer(impossible);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.failures.size(), 1, WaitTimeoutMs);
        const auto name =
            QRegularExpression(QStringLiteral("commands were saved to (\\S+)")).match(consumer.failures[0]);
        QVERIFY2(name.hasMatch(), qPrintable(consumer.failures[0]));
        QFile report(name.captured(1));
        QVERIFY(report.open(QIODevice::ReadOnly));
        QVERIFY(report.readAll().contains("seed=4711"));
        report.remove();
        consumer.executeAsUser("kill 1");
        QTRY_COMPARE_WITH_TIMEOUT(consumer.responses.size(), 1, WaitTimeoutMs);
        QVERIFY(consumer.responses[0].contains(QStringLiteral(" error ")));
        QTRY_VERIFY_WITH_TIMEOUT(healthy.leader, WaitTimeoutMs);
        QVERIFY(healthy.failures.isEmpty());
    }

    void runsUntilAnEventAndNoFurther() {
        Consumer consumer(paused());
        StopCondition goal;
        goal.kind = StopCondition::Kind::Event;
        goal.eventTypeIndex = trace::Event(trace::EpochEstablished{}).index();
        consumer.handle.call(&TimeControl::runUntil, goal);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 1, WaitTimeoutMs);
        QCOMPARE(consumer.speeds.last(), QStringLiteral("paused"));
        std::size_t found = 0;
        const trace::Record* met = nullptr;
        for (const auto& batch : consumer.batches) {
            for (const trace::Record& record : batch->records) {
                if (!trace::as<trace::EpochEstablished>(record)) continue;
                met = &record;
                ++found;
            }
        }
        QCOMPARE(found, std::size_t{1});
        QCOMPARE(consumer.goals.first(), quint64{met->seq});
        QCOMPARE(consumer.upTo().us, met->at.us);
        // Records after `met` come from the same simulation event, so they have the same time.
        QCOMPARE(consumer.last().at.us, met->at.us);
        consumer.handle.call(&TimeControl::stepEvent);  // steps still work after the goal
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() > met->at || consumer.last().seq > met->seq, WaitTimeoutMs);
    }

    void runsUntilTimeCommitAndRoleChange() {
        Consumer consumer(paused());
        StopCondition goal;
        goal.time = VirtualTime::ofMs(40'123);
        consumer.handle.call(&TimeControl::runUntil, goal);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 1, WaitTimeoutMs);
        QCOMPARE(consumer.upTo().us, std::int64_t{40'123'000});
        consumer.handle.call(&TimeControl::runUntil, goal);  // this time has already passed
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 2, WaitTimeoutMs);
        QCOMPARE(consumer.upTo().us, std::int64_t{40'123'000});
        consumer.executeAsUser("client x at all");
        consumer.executeAsUser("client x: create /x");
        goal.kind = StopCondition::Kind::Committed;
        goal.zxid = Zxid::of(Epoch{1}, 2);
        consumer.handle.call(&TimeControl::runUntil, goal);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 3, WaitTimeoutMs);
        QVERIFY(consumer.goals.last() != 0);
        consumer.executeAsUser("kill leader");
        goal.kind = StopCondition::Kind::RoleChange;
        consumer.handle.call(&TimeControl::runUntil, goal);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 4, WaitTimeoutMs);
        QVERIFY(consumer.goals.last() > consumer.goals.at(2));
    }

    void phaseChangeIsNotRoleChange() {
        const auto meets = [](trace::Role role, trace::Phase phase) {
            const trace::RoleChanged changed{role, phase, NodeId{1}, Epoch{1}, {}};
            return StopCondition{StopCondition::Kind::RoleChange}.isMetBy({1, {}, 0, NodeId{1}, trace::Event{changed}});
        };
        QVERIFY(meets(trace::Role::Looking, trace::Phase::Election));
        QVERIFY(meets(trace::Role::Following, trace::Phase::Discovery));
        QVERIFY(!meets(trace::Role::Following, trace::Phase::Synchronization));
        QVERIFY(!meets(trace::Role::Leading, trace::Phase::Broadcast));
    }

    /// The records of an external request come after the last event of a time slice, but must still be checked against
    /// the goal.
    void externalRequestMeetsGoal() {
        SimulatorBackendOptions options = quick();
        options.clientPort = test::firstOwnPort();
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.leader, WaitTimeoutMs);
        for (int i = 1; i <= 20; ++i) {
            StopCondition goal = stopAtNextEvent<trace::ClientConnected>();
            goal.runAtFullSpeed = false;
            consumer.handle.call(&TimeControl::runUntil, goal);
            QTcpSocket socket;
            socket.connectToHost(QHostAddress(QHostAddress::LocalHost), consumer.endpoints[0].port);
            socket.write("ruok");
            QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), i, WaitTimeoutMs);
            QCOMPARE(consumer.speeds.last(), QStringLiteral("paused"));
        }
    }

    void pausesImmediatelyForGoalInPast() {
        Consumer consumer(quick());
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() > VirtualTime::ofMs(10), WaitTimeoutMs);
        StopCondition goal;
        goal.time = VirtualTime::ofMs(1);
        consumer.handle.call(&TimeControl::runUntil, goal);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.goals.size(), 1, WaitTimeoutMs);
        QCOMPARE(consumer.speeds.last(), QStringLiteral("paused"));
    }

    void speedChangeCancelsGoal() {
        Consumer consumer(paused());
        StopCondition goal;
        goal.kind = StopCondition::Kind::Violation;  // this run has no violations
        goal.runAtFullSpeed = false;
        consumer.handle.call(&TimeControl::runUntil, goal);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() > VirtualTime{}, WaitTimeoutMs);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{true, true, 1.0});
        QTRY_COMPARE_WITH_TIMEOUT(consumer.speeds.last(), QStringLiteral("paused"), WaitTimeoutMs);
        const VirtualTime stoppedAt = consumer.upTo();
        consumer.tickAndFlush();
        QCOMPARE(consumer.upTo().us, stoppedAt.us);
        QVERIFY(consumer.goals.isEmpty());
    }

    void reportsRecordRate() {
        Consumer consumer(quick());
        QTRY_VERIFY_WITH_TIMEOUT(!consumer.rates.isEmpty() && consumer.rates.first() > 0, WaitTimeoutMs);
    }

    /// The simulation is paused while the lesson waits. A user command completes the task.
    void lessonWaitsForStudent() {
        using Stage = LessonPosition::Stage;
        SimulatorBackendOptions options = quick();
        options.scenario = *scenario::parse(
            "expect leader\nask \"Q\"\n  right \"R\"\n  wrong \"W\" because \"B\"\ntask \"T\"\n  kill leader\n"
            "expect leader not 3\nexplain \"E\"\n",
            "s");
        options.lessonPage = 1;
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.lesson == (LessonPosition{1, Stage::Question}), WaitTimeoutMs);
        consumer.tickAndFlush();
        const VirtualTime asked = consumer.upTo();
        consumer.tickAndFlush();
        QVERIFY(consumer.upTo() == asked);
        consumer.handle.call(&LessonControl::continueLesson);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.lesson == (LessonPosition{1, Stage::Task, {"kill 3"}}), WaitTimeoutMs);
        consumer.executeAsUser("kill 3");
        QTRY_VERIFY_WITH_TIMEOUT(consumer.lesson == (LessonPosition{1, Stage::Explanation}), WaitTimeoutMs);
        QVERIFY(consumer.upTo() > asked);
        consumer.handle.call(&LessonControl::continueLesson);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.lesson == (LessonPosition{1, Stage::Finished}), WaitTimeoutMs);
    }

    void stoppingCancelsALongStep() {
        std::string text = "client x at 1\n";
        for (int i = 0; i < 100; ++i)
            text += "repeat 10000 client x: get /\n";
        SimulatorBackendOptions options = quick();
        options.scenario = scenario::parse(text +
                                               "ask \"Q\"\n  right \"R\"\n  wrong \"W\" because \"B\"\n"
                                               "expect leader\nexplain \"E\"\n",
                                           "s")
                               .value();
        options.lessonPage = 1;
        Consumer consumer(options);
        consumer.handle.stop();
        QCoreApplication::processEvents();
        // Without cancellation the lesson would reach its question or fail at its limit.
        QVERIFY(consumer.lesson == LessonPosition{});
        QCOMPARE(consumer.log, QStringList());
    }

    /// A saved run reproduces the original trace, both in a scenario::Runner and in a backend that replays it.
    void savedRunReproducesTrace() {
        SimulatorBackendOptions options = quick();
        options.config.seed = 5;
        Consumer live(options);
        QTRY_VERIFY_WITH_TIMEOUT(live.leader, WaitTimeoutMs);
        live.executeAsUser("kill leader");
        live.executeAsUser("client x at all");
        live.executeAsUser("client x: create /x \"1\"");
        live.executeAsUser("kill 9");  // rejected because there is no node 9
        QTRY_COMPARE_WITH_TIMEOUT(live.responses.size(), 4, WaitTimeoutMs);
        const VirtualTime then = live.upTo();
        QTRY_VERIFY_WITH_TIMEOUT(live.upTo() > then + VirtualTime::ofMs(3000), WaitTimeoutMs);
        live.handle.call(&TimeControl::setSpeed, SpeedSettings{true, true, 1.0});
        live.executeAsUser("hold all<->all");
        live.handle.call(&TimeControl::stepEvent);
        live.executeAsUser("hold timers all");
        live.handle.call(&TimeControl::stepMessage);
        live.executeAsUser("restart all");
        live.handle.call(&RunRecorder::requestRunScenario, {{"saved \"here\""}});
        live.handle.stop();
        QCoreApplication::sendPostedEvents();
        QCOMPARE(live.runs.size(), 1);

        const auto saved = scenario::parse(live.runs[0].toStdString(), "saved");
        QVERIFY2(saved.ok(), saved.ok() ? "" : saved.error().message().c_str());
        QCOMPARE(saved->name.text, std::string("saved \"here\""));
        scenario::ScenarioRunner runner(*saved);
        runner.run();
        QVERIFY(!runner.failure());
        trace::StreamHash played(runner.simulator().ensembleSettings());
        played.add(runner.takeBatch());
        QCOMPARE(played.value(), live.hash(options));
        QCOMPARE(runner.simulator().now().us, live.upTo().us);

        SimulatorBackendOptions again = quick();
        again.scenario = *saved;
        again.isReplay = true;
        Consumer repeated(again);
        repeated.executeAsUser("kill 1");  // rejected during a replay
        QTRY_COMPARE_WITH_TIMEOUT(repeated.goals.size(), 1, WaitTimeoutMs);
        QCOMPARE(repeated.upTo().us, live.upTo().us);
        QCOMPARE(repeated.speeds.last(), QStringLiteral("paused"));
        QCOMPARE(repeated.hash(again), live.hash(options));
        QTRY_COMPARE_WITH_TIMEOUT(repeated.responses.size(), 1, WaitTimeoutMs);
    }

    /// Paxos nodes do not serve clients.
    void paxosOpensNoPorts() {
        SimulatorBackendOptions options = quick();
        options.config.protocol = Protocol::Paxos;
        options.clientPort = test::firstOwnPort();
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(consumer.upTo() > VirtualTime{}, WaitTimeoutMs);
        QVERIFY(std::ranges::none_of(consumer.endpoints, [](const ReplicaEndpoint& each) { return each.port != 0; }));
        QVERIFY2(consumer.log.isEmpty(), qPrintable(consumer.log.join(u'\n')));
    }

    void playsScenarioOnItsTimeline() {
        SimulatorBackendOptions options = quick();
        const auto scenario = scenario::parse(
            "scenario \"s\"\nensemble zab replicas=5 seed=3\nexpect leader as A\nsay \"There is one.\"\n"
            "at 4s kill A\nsay \"It is dead.\"\n",
            "s");
        options.scenario = *scenario;
        Consumer consumer(options);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.narrations,
                                  (QStringList{QStringLiteral("There is one."), QStringLiteral("It is dead.")}),
                                  WaitTimeoutMs);
        QVERIFY(consumer.upTo() >= VirtualTime::ofMs(4000));
    }

    /// In slow motion an election takes about ten seconds.
    void skipsFirstElectionUnlessNarrated() {
        SimulatorBackendOptions options;
        options.clientPort = 0;
        options.scenario = *scenario::parse("expect leader\nwait 1s\nsay \"There is one.\"\n", "s");
        Consumer late(options);
        QTRY_VERIFY_WITH_TIMEOUT(!late.batches.empty() && late.leader, WaitTimeoutMs);
        QVERIFY(late.batches.front()->endTime > VirtualTime::ofMs(100));
        options.scenario = *scenario::parse("say \"Three nodes start.\"\nexpect leader\n", "s");
        Consumer early(options);
        QTRY_COMPARE_WITH_TIMEOUT(early.narrations, QStringList{QStringLiteral("Three nodes start.")}, WaitTimeoutMs);
        QVERIFY(early.batches.front()->endTime == VirtualTime{});
        QVERIFY(!early.leader);
    }

    /// The last narration stays visible, and the failure is logged separately.
    void failedStepDoesNotReplaceNarration() {
        SimulatorBackendOptions options = quick();
        options.scenario = *scenario::parse("say \"Three nodes.\"\nkill 1\nexpect role 1 leading within 1s\n", "s");
        Consumer consumer(options);
        QTRY_VERIFY_WITH_TIMEOUT(!consumer.log.filter(QStringLiteral("s:3")).isEmpty(), WaitTimeoutMs);
        QCOMPARE(consumer.narrations, QStringList{QStringLiteral("Three nodes.")});
    }

    /// A manual fault ends the scenario because its steps no longer apply. After a manual write the scenario continues,
    /// and ends just as quietly if a step fails.
    void scenarioEndsWhenUserTakesOver_data() {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("scenario");
        QTest::newRow("fault") << QStringLiteral("kill 1") << QStringLiteral("wait 600s\nsay late\n");
        QTest::newRow("write followed by a failing step")
            << QStringLiteral("client ada at 1") << QStringLiteral("expect role 1 leading within 4s\n");
    }
    void scenarioEndsWhenUserTakesOver() {
        QFETCH(QString, command);
        QFETCH(QString, scenario);
        SimulatorBackendOptions options = quick();
        options.scenario = *scenario::parse(scenario.toStdString(), "s");
        Consumer consumer(options);
        int ends = 0;
        connect(&consumer.handle.backend().scenarioSignals, &ScenarioSignals::scenarioInterrupted, &consumer,
                [&ends] { ++ends; });
        consumer.executeAsUser(qPrintable(command));
        QTRY_COMPARE_WITH_TIMEOUT(ends, 1, WaitTimeoutMs);
        QVERIFY(consumer.narrations.isEmpty());
        QVERIFY(consumer.log.filter(QStringLiteral("s:")).isEmpty());
    }

    /// In slow motion, each caption stays long enough to be read. Issuing a command, pausing and resuming, or stepping
    /// skips the wait.
    void showsCaptionLongEnoughToRead() {
        SimulatorBackendOptions options = quick();
        options.speed = SpeedSettings{};
        std::string text;
        for (const char* const words : {"A", "B", "C", "D", "E", "F", "G"})
            text += std::string("say ") + words + "\n";
        options.scenario = *scenario::parse(text, "s");
        // The timer starts before the first caption can appear, so a busy machine can only increase the measured time.
        QElapsedTimer since;
        since.start();
        const qint64 readingMs = SimulatorClock::readingTimeUs({"A", {}}) / 1000;
        Consumer consumer(options);
        const auto reaches = [&](int number) {
            const auto hasEnough = [&] { return consumer.narrations.size() >= number; };
            return QTest::qWaitFor(hasEnough, WaitTimeoutMs) && consumer.narrations.size() == number;
        };
        QVERIFY(reaches(1));
        QVERIFY(reaches(2));
        QVERIFY(since.elapsed() >= readingMs);
        QVERIFY(consumer.speeds.contains(QStringLiteral("pausing so that you can read the caption")));
        consumer.executeAsUser("client ada at 1");
        QVERIFY(reaches(3));
        since.start();
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{true, true, 1.0});
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{});
        QVERIFY(reaches(4));
        QVERIFY(reaches(5));
        QVERIFY(since.elapsed() >= readingMs);
        consumer.handle.call(&TimeControl::setSpeed, SpeedSettings{true, true, 1.0});
        consumer.handle.call(&TimeControl::stepEvent);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.narrations.size(), 7, WaitTimeoutMs);
    }

    void pausedScenarioWaitsAtStart() {
        SimulatorBackendOptions options = paused();
        options.scenario = *scenario::parse("kill 1\n", "s");
        Consumer consumer(options);
        QTRY_COMPARE_WITH_TIMEOUT(consumer.batches.size(), std::size_t{1}, WaitTimeoutMs);
        QCOMPARE(consumer.upTo().us, std::int64_t{0});
    }

    void handleJoinsItsThread() {
        for (int i = 0; i < 20; ++i) {
            Consumer consumer(quick());
            if (i % 2 == 0) QTRY_VERIFY_WITH_TIMEOUT(!consumer.batches.empty(), WaitTimeoutMs);
        }
    }
};

QTEST_GUILESS_MAIN(SimulatorBackendTest)

}  // namespace tst_simulator_backend

#include "tst_simulator_backend.moc"
