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
#include "tests/support/durations.h"
#include "tests/support/ports.h"
#include "tests/support/results.h"
#include "tests/support/timers.h"
#include "tests/support/waiting.h"

namespace tst_simulator_backend {

using namespace qs;
using namespace qs::backend;
using namespace Qt::StringLiterals;

namespace {

constexpr SpeedSettings Paused{.paused = true};
constexpr SpeedSettings SlowMotion{};

constexpr SpeedSettings fixedSpeed(double factor) {
    return {.pace = Pace::Fixed, .factor = factor};
}

SimulatorBackendOptions quick() {
    return {.config = {}, .clientPort = 0, .speed = fixedSpeed(20)};
}

SimulatorBackendOptions paused() {
    return {.config = {}, .clientPort = 0, .speed = Paused};
}

SimulatorBackendOptions withClientPorts(SimulatorBackendOptions options) {
    options.clientPort = test::firstOwnPort();
    return options;
}

SimulatorBackendOptions withScenario(SimulatorBackendOptions options, const std::string& text) {
    options.scenario = scenario::parse(text, "s").value();
    return options;
}

QString english(const Text& text) {
    return QString::fromStdString(text.english);
}

/// Runs a backend and stores everything it emits. The signals are received on the test thread.
class ThreadedEnsemble : public QObject {
public:
    explicit ThreadedEnsemble(const SimulatorBackendOptions& options)
        : handle(std::make_unique<SimulatorBackend>(options)) {
        Backend* backend = &handle.backend();
        connect(backend, &Backend::batchReady, this, [this](const trace::BatchPtr& batch) {
            batches.push_back(batch);
            for (const trace::Narration& narration : batch->narrations)
                narrations.append(QString::fromStdString(narration.message.text));
            if (acknowledging) handle.backend().acknowledge();
        });
        connect(backend, &Backend::commandFinished, this,
                [this](const trace::CommandPtr& command, bool ok, const Text& text) {
                    responses.append(QString::fromStdString(command::format(*command)) +
                                     (ok ? u" ok "_s : u" error "_s) + english(text));
                });
        connect(backend, &Backend::leaderChanged, this, [this](NodeId node) { leader = node; });
        connect(&backend->timeSignals, &TimeSignals::speedChanged, this, [this](double speed, const Text& why) {
            speeds.append(why.empty() ? u"%1x"_s.arg(speed) : english(why));
        });
        connect(backend, &Backend::endpointsChanged, this,
                [this](const QList<ReplicaEndpoint>& latest) { endpoints = latest; });
        connect(backend, &Backend::clientsChanged, this,
                [this](const QList<ExternalClient>& latest) { clients = latest; });
        connect(backend, &Backend::failed, this, [this](const Text& text) { failures.append(english(text)); });
        connect(backend, &Backend::startFailed, this,
                [this](const Text& text) { startFailures.append(english(text)); });
        connect(backend, &Backend::messageLogged, this, [this](const Text& line) { log.append(english(line)); });
        connect(backend, &Backend::statusReported, this, [this](const QString& text) { statuses.append(text); });
        connect(&backend->timeSignals, &TimeSignals::goalReached, this,
                [this](quint64 record) { goals.append(record); });
        connect(&backend->runSignals, &RunSignals::runScenarioReady, this,
                [this](const QString& text) { runs.append(text); });
        connect(backend, &Backend::rateMeasured, this, [this](double records) { rates.append(records); });
        connect(&backend->scenarioSignals, &ScenarioSignals::lessonAdvanced, this,
                [this](const LessonPosition& latest) { lesson = latest; });
        connect(&test::timerOf(*backend, "tickTimer"), &QTimer::timeout, this, [this] { ++ticks; });
        handle.start();
    }

    VirtualTime now() const { return batches.empty() ? VirtualTime{} : batches.back()->endTime; }
    /// Returns the whole trace so far.
    trace::Batch wholeTrace() const {
        trace::Batch all;
        for (const auto& batch : batches)
            append(all, *batch);
        return all;
    }
    /// Returns the records whose event is of type E.
    template <class E>
    std::vector<trace::Record> recordsOf() const {
        std::vector<trace::Record> out = wholeTrace().records;
        std::erase_if(out, [](const trace::Record& record) { return !trace::as<E>(record); });
        return out;
    }
    trace::Record lastRecord() const { return wholeTrace().records.back(); }
    std::uint64_t hash(const SimulatorBackendOptions& options) const {
        trace::StreamHash out(settingsOf(options));
        out.add(wholeTrace());
        return out.value();
    }
    /// Returns the command that delivers the oldest in-flight message, or an empty string if only heartbeats are in
    /// flight.
    std::string nextDelivery() const {
        std::map<std::uint64_t, std::string> inFlight;
        for (const trace::Record& record : wholeTrace().records) {
            if (const auto* sent = trace::as<trace::MessageSent>(record); sent && !trace::isHeartbeat(sent->kind))
                inFlight[record.seq] = "deliver " + toString(record.node) + "->" + toString(sent->to) +
                                       " sent=" + std::to_string(record.seq);
            if (const auto* received = trace::as<trace::MessageReceived>(record)) inFlight.erase(received->sent);
            if (const auto* dropped = trace::as<trace::MessageDropped>(record)) inFlight.erase(dropped->sent);
        }
        return inFlight.empty() ? std::string() : inFlight.begin()->second;
    }

    void execute(const std::string& line) { handle.execute(command::parse(line).value(), trace::CommandSource::User); }
    void setSpeed(const SpeedSettings& speed) { handle.call(&TimeControl::setSpeed, speed); }
    /// Waits until the backend reports that it has reached the goal.
    void runUntil(const StopCondition& goal) {
        const qsizetype reached = goals.size();
        handle.call(&TimeControl::runUntil, goal);
        EVENTUALLY_COMPARE(goals.size(), reached + 1);
    }
    /// Waits until more than `span` of virtual time has passed. Requires: the backend is not paused.
    void pass(test::Time span) {
        const VirtualTime end = now() + span;
        EVENTUALLY_VERIFY(now() > end);
    }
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
        EVENTUALLY_VERIFY(ticks >= wanted);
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
    QStringList startFailures;
    QStringList log;
    QStringList statuses;
    QList<quint64> goals;
    QStringList runs;
    QStringList narrations;
    QList<double> rates;
    LessonPosition lesson;
    QList<ReplicaEndpoint> endpoints;
    QList<ExternalClient> clients;
    NodeId leader;
};

}  // namespace

class TestSimulatorBackend : public QObject {
    Q_OBJECT
private slots:
    void electsALeaderAndSendsEveryRecordOnce() {
        ThreadedEnsemble ensemble(quick());
        EVENTUALLY_VERIFY(ensemble.leader);
        ensemble.handle.stop();
        QCoreApplication::sendPostedEvents();

        std::uint64_t seq = 0;
        VirtualTime at;
        for (const auto& batch : ensemble.batches) {
            QVERIFY(batch->endTime >= at);
            at = batch->endTime;
            for (const trace::Record& record : batch->records)
                QCOMPARE(record.seq, ++seq);
        }
        QVERIFY(seq > 50);
    }

    void batchesIncludeInvariantStatus() {
        ThreadedEnsemble ensemble(quick());
        EVENTUALLY_VERIFY(ensemble.leader);
        QVERIFY(
            std::ranges::any_of(ensemble.batches, [](const auto& batch) { return !batch->checkerStatuses.empty(); }));
    }

    void waitsForAConsumerThatIsBehind() {
        ThreadedEnsemble ensemble(quick());
        ensemble.acknowledging = false;
        EVENTUALLY_VERIFY(ensemble.batches.size() > Backend::MaxUnackedBatches);
        ensemble.catchUp();
        const std::size_t received = ensemble.batches.size();

        ensemble.waitForTicks(60);  // Even an idle ensemble publishes a batch within 50 ticks.
        QCOMPARE(ensemble.batches.size(), received);
        QVERIFY(received <= Backend::MaxUnackedBatches + 2);

        const VirtualTime stoppedAt = ensemble.now();
        ensemble.acknowledging = true;
        for (std::size_t i = 0; i < received; ++i)
            ensemble.handle.backend().acknowledge();
        EVENTUALLY_VERIFY(ensemble.batches.size() > received + 1);
        // The backend does not make up for those ticks, which would be at least 6 s of virtual time at 20x.
        QVERIFY(ensemble.batches[received]->endTime - stoppedAt < test::Time(3s));
    }

    void pauseStopsTime() {
        ThreadedEnsemble ensemble(paused());
        EVENTUALLY_COMPARE(ensemble.batches.size(), 1U);
        ensemble.tickAndFlush();
        QCOMPARE(ensemble.batches.size(), 1U);
        QCOMPARE(ensemble.now().us, 0);
        EVENTUALLY_COMPARE(ensemble.speeds, QStringList{u"paused"_s});

        ensemble.setSpeed(fixedSpeed(2));
        EVENTUALLY_VERIFY(ensemble.leader);
        EVENTUALLY_COMPARE(ensemble.speeds.last(), u"2x"_s);
    }

    /// The GUI sees a crash before its consequences are simulated, so it can pause in between.
    void waitsForGuiAfterNotableEvent() {
        ThreadedEnsemble ensemble(quick());
        EVENTUALLY_VERIFY(ensemble.leader);

        connect(&ensemble.handle.backend(), &Backend::batchReady, &ensemble, [&](const trace::BatchPtr& batch) {
            const bool crash = std::ranges::any_of(
                batch->records, [](const auto& record) { return trace::as<trace::NodeKilled>(record) != nullptr; });
            if (crash) ensemble.setSpeed({.paused = true, .pace = Pace::Fixed, .factor = 20});
            if (!batch->records.empty()) ensemble.handle.call(&TimeControl::resumeAfter, batch->records.back().seq);
        });

        ensemble.setSpeed({.pace = Pace::Fixed, .factor = 20, .pausesAtCaptions = true});
        ensemble.pass(2s);

        ensemble.execute("kill leader");
        EVENTUALLY_COMPARE(ensemble.recordsOf<trace::NodeKilled>().size(), 1U);
        ensemble.tickAndFlush();

        QCOMPARE(ensemble.lastRecord().at.us, ensemble.recordsOf<trace::NodeKilled>().front().at.us);
    }

    void automaticSpeedReportsReason() {
        SimulatorBackendOptions options = quick();
        options.speed = SlowMotion;
        ThreadedEnsemble ensemble(options);
        EVENTUALLY_VERIFY(ensemble.speeds.contains(u"slow motion: messages in flight"_s));
        EVENTUALLY_VERIFY(ensemble.leader);
        EVENTUALLY_COMPARE(ensemble.speeds.last(), u"1x"_s);
    }

    void stepEventHandlesOneEvent() {
        ThreadedEnsemble ensemble(paused());
        EVENTUALLY_COMPARE(ensemble.batches.size(), 1U);
        for (std::size_t i = 2; i < 20; ++i) {
            ensemble.handle.call(&TimeControl::stepEvent);
            EVENTUALLY_VERIFY(ensemble.batches.size() >= i);
        }
        QVERIFY(ensemble.now() > VirtualTime{});
        QVERIFY(ensemble.now() < test::Time(1s));
    }

    void stepMessageEndsWithADelivery() {
        ThreadedEnsemble ensemble(paused());
        EVENTUALLY_COMPARE(ensemble.batches.size(), 1U);
        for (std::size_t i = 2; i < 12; ++i) {
            ensemble.handle.call(&TimeControl::stepMessage);
            EVENTUALLY_COMPARE(ensemble.batches.size(), i);
            const auto delivered =
                std::ranges::count_if(ensemble.batches.back()->records, [](const trace::Record& record) {
                    const auto* received = trace::as<trace::MessageReceived>(record);
                    return received && !trace::isHeartbeat(received->kind);
                });
            QCOMPARE(delivered, 1);
        }
    }

    void stepMessageReportsNoMessagesInFlight() {
        ThreadedEnsemble ensemble(paused());
        const test::Time settled = 10s;
        ensemble.runUntil({UntilTime{settled}});

        ensemble.handle.call(&TimeControl::stepMessage);
        EVENTUALLY_COMPARE(ensemble.log, QStringList{u"no messages are in flight"_s});
        ensemble.catchUp();
        QCOMPARE(ensemble.now().us, settled.us);

        ensemble.execute("kill leader");
        ensemble.handle.call(&TimeControl::stepMessage);  // the next message belongs to an election
        EVENTUALLY_VERIFY(ensemble.now() > settled);
        QCOMPARE(ensemble.log.size(), 1);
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
        ThreadedEnsemble ensemble(withScenario(paused(), "ensemble zab replicas=5 seed=3\n" + scenario.toStdString()));
        const test::Time later = scenario.contains("30s") ? 10s : 45s;
        ensemble.runUntil({UntilTime{later}});

        for (int i = 0; i < 3; ++i) {
            const VirtualTime before = ensemble.now();
            ensemble.handle.call(&TimeControl::stepMessage);
            ensemble.handle.call(&Backend::reportStatus);
            EVENTUALLY_COMPARE(ensemble.statuses.size(), i + 1);
            QVERIFY2(ensemble.now() - before <= test::Time(1s),
                     qPrintable(QString::number((ensemble.now() - before).ms())));
        }

        QCOMPARE(ensemble.log.last(), u"no messages are in flight"_s);
        QCOMPARE(ensemble.now().us, later.us);
    }

    /// With manual delivery, a write advances one message at a time and no time passes. No heartbeat is missed
    /// afterward.
    void manualDeliveryDoesNotAdvanceTime() {
        ThreadedEnsemble ensemble(paused());
        const test::Time settled = 10s;
        ensemble.runUntil({UntilTime{settled}});

        ensemble.setSpeed({.paused = true, .manualDelivery = true});
        ensemble.execute("client x at all");
        ensemble.execute("client x: create /x");

        int delivered = 0;
        for (; delivered < 100; ++delivered) {
            ensemble.handle.call(&Backend::reportStatus);
            EVENTUALLY_COMPARE(ensemble.statuses.size(), delivered + 1);
            const std::string next = ensemble.nextDelivery();
            if (next.empty()) break;
            ensemble.execute(next);
            EVENTUALLY_COMPARE(ensemble.responses.size(), delivered + 3);
            QVERIFY2(ensemble.responses.last().contains(u" ok "_s), qPrintable(ensemble.responses.last()));
        }

        // One request, and two each of proposals, ACKs and commits; the session opens automatically.
        QCOMPARE(delivered, 7);
        QVERIFY2(ensemble.log.last().startsWith(u"x #1: ok"_s), qPrintable(ensemble.log.last()));
        QCOMPARE(ensemble.now().us, settled.us);

        const NodeId leader = ensemble.leader;
        ensemble.setSpeed(fixedSpeed(20));
        EVENTUALLY_VERIFY(ensemble.now() > settled + test::Time(20s));
        QCOMPARE(ensemble.leader.value, leader.value);
        QCOMPARE(ensemble.recordsOf<trace::EpochEstablished>().size(), 1U);
    }

    /// While only heartbeats are in flight, a few batches per second are enough.
    void idleEnsembleSendsFewBatches() {
        ThreadedEnsemble ensemble(quick());
        EVENTUALLY_VERIFY(ensemble.leader);
        ensemble.setSpeed(SlowMotion);
        EVENTUALLY_COMPARE(ensemble.speeds.last(), u"1x"_s);
        ensemble.pass(300ms);

        QElapsedTimer wall;
        wall.start();
        ensemble.catchUp();
        const std::size_t before = ensemble.batches.size();
        ensemble.pass(2s);
        const auto sent = static_cast<qint64>(ensemble.batches.size() - before);
        QVERIFY2(sent >= 2 && sent <= 1 + 5 * wall.elapsed() / 1000, qPrintable(QString::number(sent)));

        ensemble.execute("client x at all");
        EVENTUALLY_VERIFY(ensemble.recordsOf<trace::SessionOpened>().size() == 1U);
    }

    void respondsToCommandsInOrder() {
        ThreadedEnsemble ensemble(quick());
        EVENTUALLY_VERIFY(ensemble.leader);

        ensemble.execute("kill 2");
        ensemble.execute("kill 2");
        ensemble.handle.call(&Backend::reportStatus);
        ensemble.execute("restart 2");
        ensemble.execute("conn 5 open 1");

        EVENTUALLY_COMPARE(ensemble.responses.size(), 4);
        QVERIFY(ensemble.responses[0].startsWith(u"kill 2 ok"_s));
        QVERIFY(ensemble.responses[1].startsWith(u"kill 2 error"_s));
        QVERIFY(ensemble.responses[2].startsWith(u"restart 2 ok"_s));
        QVERIFY(ensemble.responses[3].contains(u"error conn is reserved"_s));
        QCOMPARE(ensemble.statuses.size(), 1);
        QVERIFY(ensemble.statuses[0].contains(u"2 down"_s));
    }

    void connectionMadeWhilePausedWaits() {
        ThreadedEnsemble ensemble(withClientPorts(paused()));
        EVENTUALLY_COMPARE(ensemble.endpoints.size(), 3);

        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, ensemble.endpoints[0].port);
        socket.write("ruok");
        EVENTUALLY_VERIFY(!ensemble.log.isEmpty());
        QVERIFY(ensemble.log.last().startsWith(u"paused: 1 external connection is waiting"_s));

        ensemble.tickAndFlush();
        QCoreApplication::processEvents();  // The socket would read a response here.
        QCOMPARE(socket.bytesAvailable(), 0);

        ensemble.setSpeed(SlowMotion);
        EVENTUALLY_COMPARE(socket.bytesAvailable(), qint64{4});
        QCOMPARE(socket.readAll(), QByteArray("imok"));
    }

    void closesExternalConnectionOnCommand() {
        ThreadedEnsemble ensemble(withClientPorts(quick()));
        EVENTUALLY_VERIFY(ensemble.leader);
        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, ensemble.endpoints[0].port);
        EVENTUALLY_COMPARE(socket.state(), QAbstractSocket::ConnectedState);
        EVENTUALLY_VERIFY(!ensemble.clients.isEmpty());

        ensemble.execute("conn " + std::to_string(ensemble.clients.first().connection.value) + " close");
        EVENTUALLY_COMPARE(socket.state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(socket.error(), QAbstractSocket::RemoteHostClosedError);
        EVENTUALLY_VERIFY(ensemble.clients.isEmpty());

        ensemble.execute("conn 999 close");
        EVENTUALLY_COMPARE(ensemble.responses.size(), 2);
        QVERIFY(ensemble.responses.last().contains(u"error that connection does not exist"_s));
    }

    void killedNodeClosesItsPort() {
        ThreadedEnsemble ensemble(withClientPorts(quick()));
        EVENTUALLY_VERIFY(ensemble.leader);
        const quint16 port = ensemble.endpoints[1].port;
        QVERIFY(port != 0);

        ensemble.execute("kill 2");
        EVENTUALLY_COMPARE(ensemble.endpoints[1].port, quint16{0});
        ensemble.execute("restart 2");
        EVENTUALLY_COMPARE(ensemble.endpoints[1].port, port);
    }

    void busyPortFailsOrUsesNextRange() {
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress(QHostAddress::LocalHost), test::firstOwnPort()));
        SimulatorBackendOptions options = quick();
        options.clientPort = other.serverPort();

        ThreadedEnsemble gui(options);
        EVENTUALLY_VERIFY(gui.leader);
        QVERIFY(gui.endpoints[0].port > other.serverPort());
        QVERIFY(gui.log.first().startsWith(u"port %1 is in use"_s.arg(other.serverPort())));

        options.busyPortPolicy = BusyPortPolicy::Fail;
        ThreadedEnsemble headless(options);
        EVENTUALLY_COMPARE(headless.startFailures.size(), 1);
        QVERIFY(headless.startFailures[0].contains(u"the next free range is"_s));
        QVERIFY(headless.batches.empty());
    }

    void failedCheckStopsOnlyThisBackendAndWritesReport() {
        SimulatorBackendOptions impossible = quick();
        impossible.config.voterCount = 12;  // the engine supports at most 9
        impossible.config.seed = 4711;
        ThreadedEnsemble healthy(quick());
        ThreadedEnsemble ensemble(impossible);
        EVENTUALLY_COMPARE(ensemble.failures.size(), 1);

        const auto name = QRegularExpression(u"commands were saved to (\\S+)"_s).match(ensemble.failures[0]);
        QVERIFY2(name.hasMatch(), qPrintable(ensemble.failures[0]));
        QFile report(name.captured(1));
        QVERIFY(report.open(QIODevice::ReadOnly));
        QVERIFY(report.readAll().contains("seed=4711"));
        report.remove();

        ensemble.execute("kill 1");
        EVENTUALLY_COMPARE(ensemble.responses.size(), 1);
        QVERIFY(ensemble.responses[0].contains(u" error "_s));

        EVENTUALLY_VERIFY(healthy.leader);
        QVERIFY(healthy.failures.isEmpty());
    }

    void runsUntilAnEventAndNoFurther() {
        ThreadedEnsemble ensemble(paused());
        ensemble.runUntil(stopAtNextEvent<trace::EpochEstablished>());
        QCOMPARE(ensemble.speeds.last(), u"paused"_s);

        const auto found = ensemble.recordsOf<trace::EpochEstablished>();
        QCOMPARE(found.size(), 1U);
        const trace::Record& met = found.front();
        QCOMPARE(ensemble.goals.first(), quint64{met.seq});
        QCOMPARE(ensemble.now().us, met.at.us);
        // Records after `met` come from the same simulation event, so they have the same time.
        QCOMPARE(ensemble.lastRecord().at.us, met.at.us);

        ensemble.handle.call(&TimeControl::stepEvent);  // steps still work after the goal
        EVENTUALLY_VERIFY(ensemble.now() > met.at || ensemble.lastRecord().seq > met.seq);
    }

    void runsUntilTimeCommitAndRoleChange() {
        ThreadedEnsemble ensemble(paused());
        StopCondition goal{UntilTime{test::Time(40'123ms)}};
        ensemble.runUntil(goal);
        QCOMPARE(ensemble.now().us, 40'123'000);

        ensemble.runUntil(goal);  // this time has already passed
        QCOMPARE(ensemble.now().us, 40'123'000);

        ensemble.execute("client x at all");
        ensemble.execute("client x: create /x");
        goal.until = UntilCommit{Zxid::of(Epoch{1}, 2)};
        ensemble.runUntil(goal);
        QVERIFY(ensemble.goals.last() != 0);

        ensemble.execute("kill leader");
        goal.until = UntilRoleChange{};
        ensemble.runUntil(goal);
        QVERIFY(ensemble.goals.last() > ensemble.goals.at(2));
    }

    void phaseChangeIsNotRoleChange() {
        const auto meets = [](trace::Role role, trace::Phase phase) {
            const trace::RoleChanged changed{role, phase, NodeId{1}, Epoch{1}, {}};
            return StopCondition{UntilRoleChange{}}.isMetBy({1, {}, 0, NodeId{1}, trace::Event{changed}});
        };
        QVERIFY(meets(trace::Role::Looking, trace::Phase::Election));
        QVERIFY(meets(trace::Role::Following, trace::Phase::Discovery));
        QVERIFY(!meets(trace::Role::Following, trace::Phase::Synchronization));
        QVERIFY(!meets(trace::Role::Leading, trace::Phase::Broadcast));
    }

    /// The records of an external request come after the last event of a time slice, but must still be checked against
    /// the goal.
    void externalRequestMeetsGoal() {
        ThreadedEnsemble ensemble(withClientPorts(quick()));
        EVENTUALLY_VERIFY(ensemble.leader);
        for (int i = 1; i <= 20; ++i) {
            StopCondition goal = stopAtNextEvent<trace::ClientConnected>();
            goal.runAtFullSpeed = false;
            ensemble.handle.call(&TimeControl::runUntil, goal);
            QTcpSocket socket;
            socket.connectToHost(QHostAddress::LocalHost, ensemble.endpoints[0].port);
            socket.write("ruok");
            EVENTUALLY_COMPARE(ensemble.goals.size(), i);
            QCOMPARE(ensemble.speeds.last(), u"paused"_s);
        }
    }

    void pausesImmediatelyForGoalInPast() {
        ThreadedEnsemble ensemble(quick());
        EVENTUALLY_VERIFY(ensemble.now() > test::Time(10ms));
        ensemble.runUntil({UntilTime{test::Time(1ms)}});
        QCOMPARE(ensemble.speeds.last(), u"paused"_s);
    }

    void speedChangeCancelsGoal() {
        ThreadedEnsemble ensemble(paused());
        const StopCondition goal{.until = UntilViolation{}, .runAtFullSpeed = false};  // This run has no violations.
        ensemble.handle.call(&TimeControl::runUntil, goal);
        EVENTUALLY_VERIFY(ensemble.now() > VirtualTime{});

        ensemble.setSpeed(Paused);
        EVENTUALLY_COMPARE(ensemble.speeds.last(), u"paused"_s);
        const VirtualTime stoppedAt = ensemble.now();
        ensemble.tickAndFlush();
        QCOMPARE(ensemble.now().us, stoppedAt.us);
        QVERIFY(ensemble.goals.isEmpty());
    }

    void reportsRecordRate() {
        ThreadedEnsemble ensemble(quick());
        EVENTUALLY_VERIFY(!ensemble.rates.isEmpty() && ensemble.rates.first() > 0);
    }

    /// The simulation is paused while the lesson waits. A user command completes the task.
    void lessonWaitsForStudent() {
        using Stage = LessonPosition::Stage;
        SimulatorBackendOptions options = withScenario(
            quick(),
            "expect leader\nask \"Q\"\n  right \"R\"\n  wrong \"W\" because \"B\"\ntask \"T\"\n  kill leader\n"
            "expect leader not 3\nexplain \"E\"\n");
        options.lessonPage = 1;
        ThreadedEnsemble ensemble(options);
        EVENTUALLY_VERIFY(ensemble.lesson == (LessonPosition{1, Stage::Question}));

        ensemble.tickAndFlush();
        const VirtualTime asked = ensemble.now();
        ensemble.tickAndFlush();
        QVERIFY(ensemble.now() == asked);

        ensemble.handle.call(&LessonControl::continueLesson);
        EVENTUALLY_VERIFY(ensemble.lesson == (LessonPosition{1, Stage::Task, {"kill 3"}}));

        ensemble.execute("kill 3");
        EVENTUALLY_VERIFY(ensemble.lesson.stage == Stage::Explanation);
        QVERIFY(ensemble.now() > asked);

        ensemble.handle.call(&LessonControl::continueLesson);
        EVENTUALLY_VERIFY(ensemble.lesson.stage == Stage::Finished);
    }

    void stoppingCancelsALongStep() {
        std::string text = "client x at 1\n";
        for (int i = 0; i < 100; ++i)
            text += "repeat 10000 client x: get /\n";
        SimulatorBackendOptions options =
            withScenario(quick(), text +
                                      "ask \"Q\"\n  right \"R\"\n  wrong \"W\" because \"B\"\n"
                                      "expect leader\nexplain \"E\"\n");
        options.lessonPage = 1;
        ThreadedEnsemble ensemble(options);
        ensemble.handle.stop();
        QCoreApplication::processEvents();
        // Without cancellation the lesson would reach its question or fail at its limit.
        QVERIFY(ensemble.lesson == LessonPosition{});
        QCOMPARE(ensemble.log, QStringList());
    }

    /// A saved run reproduces the original trace, both in a scenario::Runner and in a backend that replays it.
    void savedRunReproducesTrace() {
        SimulatorBackendOptions options = quick();
        options.config.seed = 5;
        ThreadedEnsemble live(options);
        EVENTUALLY_VERIFY(live.leader);

        live.execute("kill leader");
        live.execute("client x at all");
        live.execute("client x: create /x \"1\"");
        live.execute("kill 9");  // rejected because there is no node 9
        EVENTUALLY_COMPARE(live.responses.size(), 4);
        live.pass(3s);

        live.setSpeed(Paused);
        live.execute("hold all<->all");
        live.handle.call(&TimeControl::stepEvent);
        live.execute("hold timers all");
        live.handle.call(&TimeControl::stepMessage);
        live.execute("restart all");
        live.handle.call(&RunRecorder::requestRunScenario, {{"saved \"here\""}});
        live.handle.stop();
        QCoreApplication::sendPostedEvents();
        QCOMPARE(live.runs.size(), 1);

        const auto saved = scenario::parse(live.runs[0].toStdString(), "saved");
        QCOMPARE(test::messageOf(saved), "");
        QCOMPARE(saved->name.text, "saved \"here\"");
        scenario::ScenarioRunner runner(*saved);
        runner.run();
        QVERIFY(!runner.failure());
        trace::StreamHash played(runner.simulator().ensembleSettings());
        played.add(runner.takeBatch());
        QCOMPARE(played.value(), live.hash(options));
        QCOMPARE(runner.simulator().now().us, live.now().us);

        SimulatorBackendOptions again = quick();
        again.scenario = *saved;
        again.isReplay = true;
        ThreadedEnsemble repeated(again);
        repeated.execute("kill 1");  // rejected during a replay
        EVENTUALLY_COMPARE(repeated.goals.size(), 1);
        QCOMPARE(repeated.now().us, live.now().us);
        QCOMPARE(repeated.speeds.last(), u"paused"_s);
        QCOMPARE(repeated.hash(again), live.hash(options));
        EVENTUALLY_COMPARE(repeated.responses.size(), 1);
    }

    /// Paxos nodes do not serve clients.
    void paxosOpensNoPorts() {
        SimulatorBackendOptions options = quick();
        options.config.protocol = Protocol::Paxos;
        options.clientPort = test::firstOwnPort();
        ThreadedEnsemble ensemble(options);
        EVENTUALLY_VERIFY(ensemble.now() > VirtualTime{});
        QVERIFY(std::ranges::none_of(ensemble.endpoints, [](const ReplicaEndpoint& each) { return each.port != 0; }));
        QVERIFY2(ensemble.log.isEmpty(), qPrintable(ensemble.log.join(u'\n')));
    }

    void playsScenarioOnItsTimeline() {
        ThreadedEnsemble ensemble(
            withScenario(quick(),
                         "scenario \"s\"\nensemble zab replicas=5 seed=3\nexpect leader as A\nsay \"There is one.\"\n"
                         "at 4s kill A\nsay \"It is dead.\"\n"));
        EVENTUALLY_COMPARE(ensemble.narrations, (QStringList{u"There is one."_s, u"It is dead."_s}));
        QVERIFY(ensemble.now() >= test::Time(4s));
    }

    /// In slow motion an election takes about ten seconds.
    void skipsFirstElectionUnlessNarrated() {
        SimulatorBackendOptions options;
        options.clientPort = 0;
        options.scenario = *scenario::parse("expect leader\nwait 1s\nsay \"There is one.\"\n", "s");
        ThreadedEnsemble late(options);
        EVENTUALLY_VERIFY(!late.batches.empty() && late.leader);
        QVERIFY(late.batches.front()->endTime > test::Time(100ms));

        options.scenario = *scenario::parse("say \"Three nodes start.\"\nexpect leader\n", "s");
        ThreadedEnsemble early(options);
        EVENTUALLY_COMPARE(early.narrations, QStringList{u"Three nodes start."_s});
        QVERIFY(early.batches.front()->endTime == VirtualTime{});
        QVERIFY(!early.leader);
    }

    /// The last narration stays visible, and the failure is logged separately.
    void failedStepDoesNotReplaceNarration() {
        ThreadedEnsemble ensemble(
            withScenario(quick(), "say \"Three nodes.\"\nkill 1\nexpect role 1 leading within 1s\n"));
        EVENTUALLY_VERIFY(!ensemble.log.filter(u"s:3"_s).isEmpty());
        QCOMPARE(ensemble.narrations, QStringList{u"Three nodes."_s});
    }

    /// A manual fault ends the scenario because its steps no longer apply. After a manual write the scenario continues,
    /// and ends just as quietly if a step fails.
    void scenarioEndsWhenUserTakesOver_data() {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("scenario");
        QTest::newRow("fault") << u"kill 1"_s << u"wait 600s\nsay late\n"_s;
        QTest::newRow("write followed by a failing step")
            << u"client ada at 1"_s << u"expect role 1 leading within 4s\n"_s;
    }
    void scenarioEndsWhenUserTakesOver() {
        QFETCH(QString, command);
        QFETCH(QString, scenario);
        ThreadedEnsemble ensemble(withScenario(quick(), scenario.toStdString()));

        int ends = 0;
        connect(&ensemble.handle.backend().scenarioSignals, &ScenarioSignals::scenarioInterrupted, &ensemble,
                [&ends] { ++ends; });

        ensemble.execute(command.toStdString());
        EVENTUALLY_COMPARE(ends, 1);
        QVERIFY(ensemble.narrations.isEmpty());
        QVERIFY(ensemble.log.filter(u"s:"_s).isEmpty());
    }

    /// In slow motion, each caption stays long enough to be read. Issuing a command, pausing and resuming, or stepping
    /// skips the wait.
    void showsCaptionLongEnoughToRead() {
        SimulatorBackendOptions options = quick();
        options.speed = SlowMotion;
        std::string text;
        for (const char* const words : {"A", "B", "C", "D", "E", "F", "G"})
            text += std::string("say ") + words + "\n";
        options.scenario = *scenario::parse(text, "s");

        // The timer starts before the first caption can appear, so a busy machine can only increase the measured time.
        QElapsedTimer since;
        since.start();
        const qint64 readingMs = SimulatorClock::readingTimeUs({"A", {}}) / 1000;
        ThreadedEnsemble ensemble(options);

        const auto reaches = [&](int number) {
            const auto hasEnough = [&] { return ensemble.narrations.size() >= number; };
            return test::eventually(hasEnough) && ensemble.narrations.size() == number;
        };

        QVERIFY(reaches(1));
        QVERIFY(reaches(2));
        QVERIFY(since.elapsed() >= readingMs);
        QVERIFY(ensemble.speeds.contains(u"pausing so that you can read the caption"_s));

        ensemble.execute("client ada at 1");
        QVERIFY(reaches(3));

        since.start();
        ensemble.setSpeed(Paused);
        ensemble.setSpeed(SlowMotion);
        QVERIFY(reaches(4));
        QVERIFY(reaches(5));
        QVERIFY(since.elapsed() >= readingMs);

        ensemble.setSpeed(Paused);
        ensemble.handle.call(&TimeControl::stepEvent);
        EVENTUALLY_COMPARE(ensemble.narrations.size(), 7);
    }

    void pausedScenarioWaitsAtStart() {
        ThreadedEnsemble ensemble(withScenario(paused(), "kill 1\n"));
        EVENTUALLY_COMPARE(ensemble.batches.size(), 1U);
        QCOMPARE(ensemble.now().us, 0);
    }

    void handleJoinsItsThread() {
        for (int i = 0; i < 20; ++i) {
            ThreadedEnsemble ensemble(quick());
            if (i % 2 == 0) EVENTUALLY_VERIFY(!ensemble.batches.empty());
        }
    }
};

QTEST_GUILESS_MAIN(TestSimulatorBackend)

}  // namespace tst_simulator_backend

#include "tst_simulator_backend.moc"
