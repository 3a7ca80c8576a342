#include <QTest>

#include <set>

#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace tst_simulator {

using namespace qs;
using namespace qs::simulator;

namespace {

constexpr auto ms = &VirtualTime::ofMs;

bool attempt(Simulator& simulator, const std::string& text) {
    const auto command = command::parse(text);
    return command && simulator.execute(*command, trace::CommandSource::Campaign).ok();
}

/// Executes a command, which must be valid in the current state.
void run(Simulator& simulator, const std::string& text) {
    if (!attempt(simulator, text)) qFatal("refused: %s", text.c_str());
}

void advance(Simulator& simulator, std::int64_t millis) {
    simulator.runUntil(simulator.now() + ms(millis));
}

std::string bytes(Simulator& simulator) {
    std::string out;
    trace::StreamWriter(out, simulator.ensembleSettings()).write(simulator.takeBatch());
    return out;
}

Simulator settled(int voters = 3, int observers = 0) {
    SimulatorConfig c;
    c.voterCount = voters;
    c.observerCount = observers;
    Simulator simulator(c);
    advance(simulator, 3000);
    return simulator;
}

}  // namespace

class TestSimulator : public QObject {
    Q_OBJECT
private slots:
    /// A name belongs to the session, so the client keeps it on its next connection.
    void externalClientKeepsNameAcrossConnections() {
        Simulator simulator = settled();
        codec::ConnectRequest request;
        request.timeoutMs = 4000;
        const auto connect = [&](ConnectionId connection) {
            QVERIFY(simulator.execute(command::OpenClientConnection{connection, NodeId{1}},
                                      trace::CommandSource::ExternalClient));
            const command::SendClientBytes hello{connection, codec::encodeConnectRequest(request)};
            QVERIFY(simulator.execute(hello, trace::CommandSource::ExternalClient));
            advance(simulator, 500);
        };
        connect(ConnectionId{51});
        const auto response = codec::decodeConnectResponse(simulator.takeClientOutput().at(0).bytes.substr(4));
        request.session = response->session;
        request.password = response->password;
        run(simulator, "name conn 51 billing");
        QVERIFY(!attempt(simulator, "client billing at 1"));
        QVERIFY(!attempt(simulator, "name conn 52 other"));
        run(simulator, "reset client billing");
        QVERIFY(simulator.takeClientOutput().at(0).isConnectionClosed);
        QVERIFY(!attempt(simulator, "reset client billing"));
        connect(ConnectionId{53});
        run(simulator, "reset client billing");
    }

    /// A client that is cut off stays cut off on its next connection, even after its session expires. The bytes that it
    /// sent arrive after the heal.
    void externalClientStaysCutOffAcrossConnections() {
        Simulator simulator = settled();
        codec::ConnectRequest request;
        request.timeoutMs = 4000;
        const auto connect = [&](ConnectionId connection, NodeId node) {
            QVERIFY(simulator.execute(command::OpenClientConnection{connection, node},
                                      trace::CommandSource::ExternalClient));
            const command::SendClientBytes hello{connection, codec::encodeConnectRequest(request)};
            QVERIFY(simulator.execute(hello, trace::CommandSource::ExternalClient));
            advance(simulator, 500);
        };
        connect(ConnectionId{51}, NodeId{1});
        const auto response = codec::decodeConnectResponse(simulator.takeClientOutput().at(0).bytes.substr(4));
        request.session = response->session;
        request.password = response->password;
        run(simulator, "name conn 51 billing");
        run(simulator, "cut client billing");
        QVERIFY(simulator.isClientPartitioned(ConnectionId{51}));
        connect(ConnectionId{53}, NodeId{2});
        QVERIFY(simulator.isClientPartitioned(ConnectionId{53}));
        advance(simulator, 8000);
        connect(ConnectionId{55}, NodeId{3});
        QVERIFY(simulator.takeClientOutput().empty());
        run(simulator, "heal client billing");
        advance(simulator, 500);
        const auto output = simulator.takeClientOutput();
        const auto last = std::ranges::find(output, ConnectionId{55}, &ExternalClientOutput::connection);
        QVERIFY(last != output.end());
        QCOMPARE(codec::decodeConnectResponse(last->bytes.substr(4))->timeoutMs, 0);  // the session has expired
    }

    /// A path that is invalid without a chroot is also invalid with one. A sequential child of "/" is created under the
    /// chroot.
    void clientCannotEscapeChroot() {
        Simulator simulator = settled();
        run(simulator, "client b at 1");
        run(simulator, "client b: create /app");
        advance(simulator, 500);
        run(simulator, "client a at 1 chroot /app");
        for (const char* request : {"create x evil", "create x/y", "create \"\" evil", "create -s / child",
                                    "multi create -s / other; create x"})
            run(simulator, std::string("client a: ") + request);
        advance(simulator, 500);
        QStringList created;
        int refused = 0;
        for (const client::ResponseWithClientName& each : simulator.takeClientResponses()) {
            if (each.client != "a") continue;
            if (each.error == tree::ErrorCode::Ok) created << QString::fromStdString(each.path);
            refused += each.error != tree::ErrorCode::Ok ? 1 : 0;
        }
        QCOMPARE(created, QStringList("/0000000000"));
        QCOMPARE(refused, 4);
        QVERIFY(simulator.treeOf(NodeId{1})->find("/app/0000000000") && !simulator.treeOf(NodeId{1})->find("/appx"));
    }

    void clientDelayAppliesInBothDirections() {
        Simulator simulator = settled();
        run(simulator, "client x at 1");
        advance(simulator, 500);
        const auto latency = [&simulator] {
            run(simulator, "client x: exists /");
            const VirtualTime begin = simulator.now();
            while (simulator.takeClientResponses().empty())
                simulator.step();
            return simulator.now() - begin;
        };
        const VirtualTime usual = latency();
        run(simulator, "delay client x 200ms");
        QCOMPARE((latency() - usual).us, VirtualTime::ofMs(400).us);
        run(simulator, "delay client x ok");
        QCOMPARE(latency().us, usual.us);
    }

    void electsLeaderAtEverySize_data() {
        QTest::addColumn<int>("voters");
        for (int n = 1; n <= 9; ++n)
            QTest::addRow("%d", n) << n;
    }
    void electsLeaderAtEverySize() {
        QFETCH(int, voters);
        Simulator simulator = settled(voters, voters == 3 ? 2 : 0);
        QVERIFY(simulator.leader());
        for (const NodeId n : simulator.membership().allMembers().nodes())
            QVERIFY(simulator.isServing(n));
    }

    void isDeterministic() {
        const auto runOnce = [] {
            Simulator simulator = settled();
            run(simulator, "client x at all");
            run(simulator, "client x: create /a hello");
            advance(simulator, 300);
            run(simulator, "kill leader");
            advance(simulator, 2000);
            run(simulator, "restart all");
            advance(simulator, 2000);
            return bytes(simulator);
        };
        const std::string first = runOnce();
        QVERIFY(first.starts_with(trace::StreamMagic));
        QVERIFY(first.size() > 10000);
        QVERIFY(first == runOnce());
    }

    void copyIsIndependentCheckpoint() {
        Simulator simulator = settled();
        run(simulator, "client x at all");
        run(simulator, "client x: create /a 1");
        advance(simulator, 5);
        bytes(simulator);
        Simulator copy = simulator;
        run(copy, "kill leader");
        advance(copy, 2000);
        Simulator other = simulator;
        advance(simulator, 2000);
        advance(other, 2000);
        QVERIFY(bytes(simulator) == bytes(other));
        QVERIFY(simulator.treeOf(simulator.leader())->find("/a"));
        QVERIFY(copy.leader() != simulator.leader());
    }

    void crashKeepsOnlyLoggedWrites() {
        Simulator simulator = settled();
        run(simulator, "client x at all");
        advance(simulator, 300);
        run(simulator, "client x: create /kept 1");
        advance(simulator, 300);
        run(simulator, "client x: create /lost 1");
        advance(simulator, 2);  // the proposal is in flight and not on any disk
        run(simulator, "kill all");
        advance(simulator, 100);
        run(simulator, "restart all");
        advance(simulator, 4000);
        const tree::Tree* tree = simulator.treeOf(simulator.leader());
        QVERIFY(tree->find("/kept"));
        QVERIFY(!tree->find("/lost"));
    }

    /// After a process crash, its writes survive in the page cache. A power failure may lose them.
    void powerLossDropsOnlyUnsyncedWrites() {
        int forgotten = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            SimulatorConfig c;
            c.seed = seed;
            Simulator simulator(c);
            advance(simulator, 3000);
            run(simulator, "client x at all");
            run(simulator, "client x: create /kept 1");
            advance(simulator, 500);
            run(simulator, "disk all poweroff 1");
            run(simulator, "client x: create /torn 1");
            advance(simulator, 500);
            QVERIFY(!simulator.isAlive(NodeId{1}) && !simulator.isAlive(NodeId{2}) && !simulator.isAlive(NodeId{3}));
            run(simulator, "restart all");
            advance(simulator, 8000);
            QVERIFY(simulator.leader());
            const tree::Tree* tree = simulator.treeOf(simulator.leader());
            QVERIFY(tree->find("/kept"));
            if (!tree->find("/torn")) ++forgotten;
        }
        QVERIFY(forgotten > 0 && forgotten < 20);
    }

    void bitRotPreventsStartAndNamesFile() {
        int refused = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            SimulatorConfig c;
            c.seed = seed;
            Simulator simulator(c);
            advance(simulator, 3000);
            run(simulator, "client x at all");
            for (int i = 0; i < 10; ++i)
                run(simulator, "client x: create -s /n- 0123456789");
            advance(simulator, 500);
            run(simulator, "kill 2");
            run(simulator, "disk 2 rot");
            const auto response = simulator.execute(*command::parse("restart 2"), trace::CommandSource::Campaign);
            if (response.ok()) continue;  // bit rot in the last record looks like a torn write
            ++refused;
            QVERIFY(
                QString::fromStdString(response.error().message()).startsWith("2 cannot start from its disk: log.1"));
            run(simulator, "kill 1");
            run(simulator, "restart all");
            QVERIFY(simulator.isAlive(NodeId{1}) && !simulator.isAlive(NodeId{2}));
            run(simulator, "disk 2 wipe");
            run(simulator, "restart 2");
            advance(simulator, 5000);
            QVERIFY(simulator.isServing(NodeId{2}));
            QVERIFY(simulator.treeOf(NodeId{2})->find("/n-0000000009"));
        }
        QVERIFY(refused > 10);
    }

    void fullDiskCrashesNodeUntilCleared() {
        Simulator simulator = settled();
        run(simulator, "disk leader full");
        const NodeId old = simulator.leader();
        run(simulator, "client x at all");
        advance(simulator, 3000);
        QVERIFY(!simulator.isAlive(old));
        QVERIFY(simulator.leader() && simulator.leader() != old);
        run(simulator, "restart " + toString(old));
        advance(simulator, 3000);
        QVERIFY(!simulator.isAlive(old));
        run(simulator, "disk all ok");
        run(simulator, "restart " + toString(old));
        advance(simulator, 3000);
        QVERIFY(simulator.isServing(old));
    }

    void invalidCommandsChangeNothing() {
        Simulator simulator = settled();
        bytes(simulator);
        for (const char* text :
             {"restart 1", "thaw 2", "heal 1->2", "kill 7", "client y: get /", "hold ACK 2->1 path=/a"}) {
            QVERIFY2(!attempt(simulator, text), text);
        }
        QCOMPARE(simulator.takeBatch().records.size(), std::size_t{0});
        QVERIFY(attempt(simulator, "kill 1"));
        QVERIFY(!attempt(simulator, "kill 1"));
    }

    void cutHoldsAndHealReleases() {
        Simulator simulator = settled();
        const NodeId leader = simulator.leader();
        const std::string l = toString(leader);
        run(simulator, "cut " + l + "->all");
        advance(simulator, 300);
        run(simulator, "heal all");
        advance(simulator, 1000);
        QVERIFY(simulator.leader() == leader);  // the cut was shorter than syncLimit
        run(simulator, "cut " + l + "<->all");
        advance(simulator, 6000);
        QVERIFY(simulator.leader() && simulator.leader() != leader);
        QVERIFY(!simulator.isServing(leader));
        run(simulator, "heal all");
        advance(simulator, 3000);
        QVERIFY(simulator.isServing(leader));
    }

    void frozenLeaderRejoinsAfterThaw() {
        Simulator simulator = settled();
        const NodeId leader = simulator.leader();
        run(simulator, "freeze leader");
        advance(simulator, 6000);
        QVERIFY(simulator.leader() && simulator.leader() != leader);
        run(simulator, "thaw all");
        advance(simulator, 3000);
        QVERIFY(simulator.role(leader) == trace::Role::Following);
    }

    void sessionsExpireInVirtualTime() {
        Simulator simulator = settled();
        run(simulator, "client x at 1");
        advance(simulator, 300);
        run(simulator, "client x: create -e /e 1");
        advance(simulator, 300);
        QVERIFY(simulator.treeOf(NodeId{2})->find("/e"));
        run(simulator, "kill 1");
        advance(simulator, 8000);
        QVERIFY(!simulator.treeOf(NodeId{2})->find("/e"));
        QCOMPARE(simulator.treeOf(NodeId{2})->sessions().size(), std::size_t{0});
    }

    // --- Messages, links, machines -------------------------------------------------------------------------------

    /// Messages queued behind a held message on the same connection also wait, and arrive in the order sent.
    void holdPreservesOrder() {
        Simulator simulator = settled();
        const NodeId follower{simulator.leader() == NodeId{1} ? std::uint8_t{2} : std::uint8_t{1}};
        const std::string link = toString(simulator.leader()) + "->" + toString(follower);
        run(simulator, "client x at leader");
        advance(simulator, 100);
        simulator.takeBatch();
        run(simulator, "hold PROPOSAL " + link);
        run(simulator, "client x: create /a");
        advance(simulator, 1500);
        const auto kinds = [&] {
            std::vector<trace::MessageKind> out;
            for (const trace::Record& r : simulator.takeBatch().records) {
                const auto* e = trace::as<trace::MessageReceived>(r);
                if (e && r.node == follower && e->from == simulator.leader()) out.push_back(e->kind);
            }
            return out;
        };
        QVERIFY(kinds().empty());  // not even a ping
        QVERIFY(!attempt(simulator, "deliver COMMIT " + link));
        run(simulator, "deliver " + link);
        advance(simulator, 1);
        QVERIFY(kinds() == std::vector{trace::MessageKind::Proposal});
        advance(simulator, 100);
        auto rest = kinds();
        QVERIFY(rest.size() > 1);
        std::erase(rest, trace::MessageKind::Ping);
        QVERIFY(rest == std::vector{trace::MessageKind::Commit});
        QVERIFY(simulator.treeOf(follower)->find("/a"));
    }

    /// Time is paused. After each manual delivery, disks and clients finish their pending work.
    void writeCompletesWithManualDelivery() {
        Simulator simulator = settled();
        const VirtualTime then = simulator.now();
        (void)simulator.takeBatch();
        run(simulator, "client x at leader");
        run(simulator, "client x: create /a");
        std::map<std::uint64_t, std::string> inFlight;
        const auto settle = [&] {
            simulator.runUntil(then);
            simulator.settle();
            for (const trace::Record& r : simulator.takeBatch().records) {
                if (const auto* sent = trace::as<trace::MessageSent>(r); sent && !trace::isHeartbeat(sent->kind))
                    inFlight[r.seq] = "deliver " + toString(r.node) + "->" + toString(sent->to);
                if (const auto* received = trace::as<trace::MessageReceived>(r)) inFlight.erase(received->sent);
            }
        };
        int delivered = 0;
        for (settle(); !inFlight.empty() && delivered < 100; ++delivered) {
            const auto [seq, command] = *inFlight.begin();
            QVERIFY(!attempt(simulator, command));  // without sent=, only held messages match
            run(simulator, command + " sent=" + std::to_string(seq));
            settle();
        }
        QCOMPARE(delivered, 6);  // two proposals, acks and commits; the session opens automatically
        QCOMPARE(simulator.pendingClientRequestCount(), 0);
        QCOMPARE(simulator.now().us, then.us);
        QVERIFY(!simulator.settle());
        advance(simulator, 20'000);
        QVERIFY(simulator.leader());
    }

    void heldDiskSyncsOnCommand() {
        Simulator simulator = settled();
        run(simulator, "client x at leader");
        advance(simulator, 100);
        QVERIFY(!attempt(simulator, "disk leader sync"));
        run(simulator, "disk all hold");
        run(simulator, "client x: create /a");
        advance(simulator, 300);
        QCOMPARE(simulator.pendingClientRequestCount(), 1);
        run(simulator, "disk leader sync");  // only the leader's log is durable
        advance(simulator, 300);
        QVERIFY(!attempt(simulator, "disk leader sync"));
        QCOMPARE(simulator.pendingClientRequestCount(), 1);
        run(simulator, "disk any followers sync");
        advance(simulator, 100);
        QCOMPARE(simulator.pendingClientRequestCount(), 0);
        run(simulator, "disk all ok");  // pending syncs complete automatically
        advance(simulator, 100);
        QVERIFY(!attempt(simulator, "disk any all sync"));
        for (const NodeId n : simulator.membership().voters.nodes())
            QVERIFY(simulator.treeOf(n)->find("/a"));
    }

    void timerFiresOnCommand() {
        Simulator simulator = settled();
        const NodeId follower =
            simulator.selectNodes({command::NodeSelector{command::NodeSelector::Kind::Follower, {}}}).front();
        const std::string node = toString(follower);
        QVERIFY(!attempt(simulator, "fire finalizeWait " + node));  // the follower is not in an election
        QVERIFY(!attempt(simulator, "fire leaderTick " + node));
        run(simulator, "fire syncLimit " + node);
        QVERIFY(simulator.role(follower) == trace::Role::Looking);
        QVERIFY(!attempt(simulator, "fire syncLimit " + node));
        advance(simulator, 2000);
        QVERIFY(simulator.isServing(follower));
        run(simulator, "freeze " + node);
        QVERIFY(!attempt(simulator, "fire syncLimit " + node));
    }

    void connectionCloseCanBeHeld() {
        Simulator simulator = settled();
        const NodeId leader = simulator.leader();
        const std::string link = toString(leader) + "->followers";
        run(simulator, "hold END " + link);
        run(simulator, "kill leader");
        advance(simulator, 500);
        for (const NodeId n :
             simulator.selectNodes({command::NodeSelector{command::NodeSelector::Kind::Followers, {}}}))
            QVERIFY(simulator.role(n) == trace::Role::Following);
        QVERIFY(!attempt(simulator, "deliver PROPOSAL " + toString(leader) + "->all"));
        run(simulator, "deliver END " + toString(leader) + "->all");
        advance(simulator, 1);
        QVERIFY(simulator.selectNodes({command::NodeSelector{command::NodeSelector::Kind::Followers, {}}}).empty());
    }

    void heldTimersWaitUntilTheyAreFired() {
        Simulator simulator = settled();
        run(simulator, "hold timers all");
        QVERIFY(!attempt(simulator, "hold timers 1"));
        run(simulator, "hold all<->all");
        advance(simulator, 60000);
        (void)simulator.takeBatch();
        advance(simulator, 60000);
        QVERIFY(simulator.takeBatch().records.empty());
        QVERIFY(simulator.leader());  // no timeout has ended the epoch
        run(simulator, "fire leaderTick leader");
        const auto fired = simulator.takeBatch();
        QVERIFY(std::any_of(fired.records.begin(), fired.records.end(),
                            [](const trace::Record& r) { return trace::as<trace::TimerFired>(r) != nullptr; }));
        run(simulator, "release all");
        QVERIFY(!attempt(simulator, "release timers 1"));
        advance(simulator, 0);
        QVERIFY(!simulator.takeBatch().records.empty());  // overdue timers fire immediately
        advance(simulator, 20000);
        QVERIFY(simulator.leader());
    }

    void duplicateArrivesAfterOriginal() {
        Simulator simulator = settled();
        run(simulator, "hold PING all->all");
        advance(simulator, 1000);
        const NodeId leader = simulator.leader();
        const NodeId other{static_cast<std::uint8_t>(leader.value == 1 ? 2 : 1)};
        const std::string link = toString(leader) + "->" + toString(other);
        (void)simulator.takeBatch();
        run(simulator, "duplicate PING " + link);
        QVERIFY(!attempt(simulator, "duplicate PROPOSAL " + link));
        std::vector<std::uint64_t> copies;
        const auto batch = simulator.takeBatch();
        for (const trace::Record& r : batch.records) {
            if (const auto* repeated = trace::as<trace::MessageDuplicated>(r)) copies.push_back(repeated->copy);
        }
        QVERIFY(!copies.empty());
        run(simulator, "release all");
        advance(simulator, 1000);
        std::vector<std::uint64_t> received;
        for (const trace::Record& r : simulator.takeBatch().records) {
            const auto* e = trace::as<trace::MessageReceived>(r);
            if (e && e->from == leader && r.node == other) received.push_back(e->sent);
        }
        QVERIFY(std::is_sorted(received.begin(), received.end()));
        for (const std::uint64_t copy : copies)
            QCOMPARE(std::count(received.begin(), received.end(), copy), std::ptrdiff_t{1});
    }

    void selectsMessageByRecordNumber() {
        Simulator simulator = settled();
        const NodeId leader = simulator.leader();
        const NodeId other{static_cast<std::uint8_t>(leader.value == 1 ? 2 : 1)};
        const std::string link = "PING " + toString(leader) + "->" + toString(other);
        run(simulator, "hold PING all->all");
        (void)simulator.takeBatch();
        advance(simulator, 1200);  // shorter than syncLimit
        std::vector<std::uint64_t> sent;
        for (const trace::Record& r : simulator.takeBatch().records) {
            const auto* e = trace::as<trace::MessageSent>(r);
            if (e && e->kind == trace::MessageKind::Ping && r.node == leader && e->to == other) sent.push_back(r.seq);
        }
        QVERIFY(sent.size() >= 3);
        const auto named = [](std::uint64_t seq) { return " sent=" + std::to_string(seq); };
        // Only the first message of a connection can be delivered.
        QVERIFY(!attempt(simulator, "deliver " + link + named(sent[1])));
        run(simulator, "drop " + link + named(sent[1]));
        run(simulator, "deliver " + link + named(sent[0]));
        advance(simulator, 0);
        run(simulator, "deliver " + link + named(sent[2]));
        advance(simulator, 0);
        std::vector<std::uint64_t> received;
        for (const trace::Record& r : simulator.takeBatch().records) {
            const auto* e = trace::as<trace::MessageReceived>(r);
            if (e && e->from == leader && r.node == other) received.push_back(e->sent);
        }
        QCOMPARE(received, (std::vector{sent[0], sent[2]}));
    }

    void eventCountIdentifiesPositionInRun() {
        Simulator a = settled();
        Simulator b(SimulatorConfig{});
        while (b.handledEventCount() < a.handledEventCount())
            QVERIFY(b.step());
        b.runUntil(a.now());
        QCOMPARE(b.handledEventCount(), a.handledEventCount());
        QVERIFY(bytes(a) == bytes(b));
    }

    void healAllClearsHoldsDelaysAndClogs() {
        Simulator simulator = settled();
        run(simulator, "hold all->all");
        run(simulator, "delay all->all 300ms pareto");
        run(simulator, "clog all->all 60s");
        advance(simulator, 5000);
        QVERIFY(!simulator.leader());
        run(simulator, "heal all");
        advance(simulator, 5000);
        QVERIFY(simulator.leader());
        QVERIFY(!attempt(simulator, "release all"));
    }

    void delayAddsLatencyWithDistribution() {
        const auto slowest = [](const std::string& spread) {
            Simulator simulator = settled();
            simulator.takeBatch();
            run(simulator, "delay all->all 50ms" + spread);
            advance(simulator, 3000);
            std::set<std::int64_t> took;
            for (const trace::Record& r : simulator.takeBatch().records) {
                if (const auto* e = trace::as<trace::MessageSent>(r)) took.insert((e->expectedAt - r.at).ms());
            }
            return took;
        };
        const auto exactly = slowest("");
        QVERIFY(*exactly.begin() >= 58);
        QVERIFY(*exactly.rbegin() <= 62);
        const auto spread = slowest(" exp");
        QVERIFY(*spread.begin() < 40);
        QVERIFY(*spread.rbegin() > 100);
    }

    void clogExpires() {
        Simulator simulator = settled();
        run(simulator, "clog leader->all 1s");
        advance(simulator, 990);
        QVERIFY(simulator.leader());
        simulator.takeBatch();
        advance(simulator, 9);
        for (const trace::Record& r : simulator.takeBatch().records) {
            const auto* e = trace::as<trace::MessageReceived>(r);
            QVERIFY(!e || e->from != simulator.leader());
        }
        advance(simulator, 1000);
        QVERIFY(simulator.leader());
    }

    /// Messages sent earlier wait no longer than messages sent afterward.
    void shorteningClogOrDelayReleasesMessages_data() {
        QTest::addColumn<QString>("longer");
        QTest::addColumn<QString>("shorter");
        QTest::newRow("clog") << "clog all->all 1000s"
                              << "clog all->all 1ms";
        QTest::newRow("delay") << "delay all->all 1000s"
                               << "delay all->all 1ms";
        QTest::newRow("healed") << "delay all->all 1000s"
                                << "heal all";
    }
    void shorteningClogOrDelayReleasesMessages() {
        QFETCH(QString, longer);
        QFETCH(QString, shorter);
        Simulator simulator = settled();
        run(simulator, "client x at leader");
        advance(simulator, 100);
        run(simulator, longer.toStdString());
        run(simulator, "client x: create /a");
        advance(simulator, 10);
        run(simulator, shorter.toStdString());
        simulator.takeClientResponses();
        advance(simulator, 200);
        QCOMPARE(simulator.takeClientResponses().size(), std::size_t{1});
    }

    void slowestSyncDoesNotOverflow() {
        SimulatorConfig config;
        config.voterCount = 1;
        config.fsyncTime = ms(86'400'000'000);
        Simulator simulator(config);
        run(simulator, "disk 1 slow 1h");
        for (int i = 0; i < 12; ++i) {
            run(simulator, "kill 1");
            run(simulator, "restart 1");
            advance(simulator, 1000);
        }
        for (const trace::Record& r : simulator.takeBatch().records)
            QVERIFY(!trace::as<trace::Persisted>(r));
    }

    void killedClientCannotRestart() {
        Simulator simulator = settled();
        run(simulator, "client x at 1");
        run(simulator, "kill client x");
        QVERIFY(!attempt(simulator, "client x at 1"));
    }

    void droppedProposalIsLost() {
        Simulator simulator = settled();
        run(simulator, "client x at leader");
        advance(simulator, 100);
        run(simulator, "hold PROPOSAL leader->followers");
        run(simulator, "client x: create /a");
        advance(simulator, 100);
        run(simulator, "drop PROPOSAL leader->followers");
        QVERIFY(!attempt(simulator, "drop PROPOSAL leader->followers"));
        run(simulator, "release all");
        advance(simulator, 500);
        for (const client::ResponseWithClientName& a : simulator.takeClientResponses())
            QVERIFY(a.path != "/a");
    }

    void resetAffectsOnlyOneConnection() {
        Simulator simulator = settled();
        const NodeId leader = simulator.leader();
        const NodeId follower{leader == NodeId{1} ? std::uint8_t{2} : std::uint8_t{1}};
        run(simulator, "reset " + toString(leader) + "<->" + toString(follower));
        QVERIFY(simulator.role(follower) == trace::Role::Looking);
        QVERIFY(simulator.isServing(leader));
        advance(simulator, 3000);
        QVERIFY(simulator.isServing(follower));
        QVERIFY(simulator.leader() == leader);
    }

    void powerOffDoesNotCloseConnections() {
        Simulator simulator = settled();
        const NodeId leader = simulator.leader();
        run(simulator, "poweroff leader");
        advance(simulator, 1000);
        for (const NodeId n : simulator.membership().voters.nodes())
            QVERIFY(n == leader || simulator.role(n) == trace::Role::Following);
        run(simulator, "restart all");
        advance(simulator, 12000);  // the restarted node may believe it is the leader for up to initLimit
        QVERIFY(simulator.leader());
        for (const NodeId n : simulator.membership().voters.nodes())
            QVERIFY(simulator.isServing(n));
    }

    void slowNodeHandlesOneEventAtATime() {
        Simulator simulator = settled();
        const NodeId leader = simulator.leader();
        simulator.takeBatch();
        run(simulator, "slow leader 20ms");
        run(simulator, "client x at leader");
        for (int i = 0; i < 5; ++i)
            run(simulator, "client x: create -s /n-");
        advance(simulator, 3000);
        VirtualTime last = ms(-1000);
        for (const trace::Record& r : simulator.takeBatch().records) {
            if (r.node != leader || !trace::as<trace::MessageReceived>(r)) continue;
            QVERIFY((r.at - last).ms() >= 20);
            last = r.at;
        }
        QVERIFY(last.us > 0);
        run(simulator, "slow all ok");
        advance(simulator, 1000);
        QVERIFY(simulator.treeOf(leader)->find("/n-0000000004"));
    }

    void clockSkewAffectsOnlyMtime() {
        Simulator simulator = settled();
        run(simulator, "skew leader 3600s");
        run(simulator, "client x at leader");
        run(simulator, "client x: create /a");
        advance(simulator, 500);
        const tree::Znode* znode = simulator.treeOf(simulator.leader())->find("/a");
        QVERIFY(znode);
        const std::int64_t expected = simulator.config().clockOriginMs + 3600 * 1000 + simulator.now().ms();
        QVERIFY(std::abs(znode->mtimeMs - expected) < 600);
    }

    void clockDriftScalesTimers() {
        const auto pings = [](const std::string& drift) {
            Simulator simulator = settled();
            run(simulator, "drift leader " + drift);
            simulator.takeBatch();
            advance(simulator, 10000);
            int n = 0;
            for (const trace::Record& r : simulator.takeBatch().records) {
                const auto* e = trace::as<trace::TimerFired>(r);
                n += e && e->timer == trace::TimerKind::LeaderTick ? 1 : 0;
            }
            return n;
        };
        const int usual = pings("1000");
        QVERIFY(std::abs(pings("2000") - 2 * usual) <= 2);
        QVERIFY(std::abs(2 * pings("500") - usual) <= 2);
    }

    /// After a reset at any byte, a pending request fails with connection loss and the session continues.
    void sessionSurvivesResetAtAnyByte() {
        for (int after = 0; after < 90; after += 3) {
            Simulator simulator = settled();
            run(simulator, "client x at leader");
            advance(simulator, 100);
            run(simulator, "reset client x after " + std::to_string(after));
            run(simulator, "client x: create /a");
            run(simulator, "client x: create /b");
            advance(simulator, 8000);
            const auto responses = simulator.takeClientResponses();
            QCOMPARE(responses.size(), std::size_t{2});
            QVERIFY(responses[0].connectionLoss || simulator.treeOf(simulator.leader())->find("/a"));
            run(simulator, "client x: create /last");
            advance(simulator, 1000);
            QVERIFY(simulator.treeOf(simulator.leader())->find("/last"));
        }
    }

    void resolvesNodeSelectors() {
        Simulator simulator = settled(5, 1);
        const auto resolve = [&](const std::string& selector) {
            std::string out;
            for (const NodeId n : simulator.selectNodes(*command::parseNodeSelection(selector)))
                out += toString(n);
            return out;
        };
        const std::string leader = toString(simulator.leader());
        QCOMPARE(resolve("all"), std::string("123456"));
        QCOMPARE(resolve("observers"), std::string("6"));
        QCOMPARE(resolve("minority").size(), std::size_t{2});
        QVERIFY(resolve("minority").find(leader) != std::string::npos);
        QCOMPARE(resolve("majority").size(), std::size_t{3});
        QCOMPARE(resolve("followers").size(), std::size_t{4});
        QCOMPARE(resolve("follower").size(), std::size_t{1});
        QCOMPARE(resolve("all not 1,3"), std::string("2456"));
        QCOMPARE(resolve("leader not leader"), std::string());
        run(simulator, "kill any not leader");
        QCOMPARE(resolve("followers").size(), std::size_t{3});
        run(simulator, "kill any");
    }
};

QTEST_APPLESS_MAIN(TestSimulator)

}  // namespace tst_simulator

#include "tst_simulator.moc"
