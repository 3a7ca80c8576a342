// Tests the simulator: determinism, checkpoints, and the effects of faults on nodes, links, disks and clients.
#include <QTest>

#include <set>

#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_simulator {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// Takes the records, and returns them in the format of a trace file.
std::string takeStream(SimulatedEnsemble& ensemble) {
    std::string out;
    trace::StreamWriter(out, ensemble.simulator.ensembleSettings()).write(ensemble.simulator.takeBatch());
    return out;
}

/// Connects an external client to the node. `request` opens or resumes its session.
void connectClient(SimulatedEnsemble& ensemble, ConnectionId connection, NodeId node,
                   const codec::ConnectRequest& request) {
    constexpr auto Source = trace::CommandSource::ExternalClient;
    ensemble.execute(command::OpenClientConnection{connection, node}, Source);
    ensemble.execute(command::SendClientBytes{connection, codec::encodeConnectRequest(request)}, Source);
    ensemble.pass(500ms);
}

/// Opens a session for the external client `billing` on connection 51. Returns the request that resumes the session.
codec::ConnectRequest connectBilling(SimulatedEnsemble& ensemble) {
    codec::ConnectRequest request;
    request.timeoutMs = 4000;
    connectClient(ensemble, ConnectionId{51}, NodeId{1}, request);

    const auto response = codec::decodeConnectResponse(ensemble.simulator.takeClientOutput().at(0).bytes.substr(4));
    request.session = response->session;
    request.password = response->password;
    ensemble.execute("name conn 51 billing");
    return request;
}

/// Takes the records, and returns the messages from the leader that `node` has received in them.
std::vector<trace::MessageReceived> takeReceivedFromLeader(SimulatedEnsemble& ensemble, NodeId node) {
    std::vector<trace::MessageReceived> out;
    for (const trace::Record& record : ensemble.takeRecords()) {
        const auto* received = trace::as<trace::MessageReceived>(record);
        if (received && record.node == node && received->from == ensemble.leader()) out.push_back(*received);
    }
    return out;
}

}  // namespace

class TestSimulator : public QObject {
    Q_OBJECT
private slots:
    /// A name belongs to the session, so the client keeps it on its next connection.
    void externalClientKeepsNameAcrossConnections() {
        SimulatedEnsemble ensemble;
        const codec::ConnectRequest resume = connectBilling(ensemble);
        QVERIFY(!ensemble.tryExecute("client billing at 1"));
        QVERIFY(!ensemble.tryExecute("name conn 52 other"));

        ensemble.execute("reset client billing");
        QVERIFY(ensemble.simulator.takeClientOutput().at(0).isConnectionClosed);
        QVERIFY(!ensemble.tryExecute("reset client billing"));

        connectClient(ensemble, ConnectionId{53}, NodeId{1}, resume);
        ensemble.execute("reset client billing");
    }

    /// A client that is cut off stays cut off on its next connection, even after its session expires. The bytes that it
    /// sent arrive after the heal.
    void externalClientStaysCutOffAcrossConnections() {
        SimulatedEnsemble ensemble;
        const codec::ConnectRequest resume = connectBilling(ensemble);
        ensemble.execute("cut client billing");
        QVERIFY(ensemble.simulator.isClientPartitioned(ConnectionId{51}));

        connectClient(ensemble, ConnectionId{53}, NodeId{2}, resume);
        QVERIFY(ensemble.simulator.isClientPartitioned(ConnectionId{53}));

        ensemble.pass(8s);
        connectClient(ensemble, ConnectionId{55}, NodeId{3}, resume);
        QVERIFY(ensemble.simulator.takeClientOutput().empty());

        ensemble.execute("heal client billing");
        ensemble.pass(500ms);
        const auto output = ensemble.simulator.takeClientOutput();
        const auto last = std::ranges::find(output, ConnectionId{55}, &simulator::ExternalClientOutput::connection);
        QVERIFY(last != output.end());
        QCOMPARE(codec::decodeConnectResponse(last->bytes.substr(4))->timeoutMs, 0);  // the session has expired
    }

    /// A path that is invalid without a chroot is also invalid with one. A sequential child of "/" is created under the
    /// chroot.
    void clientCannotEscapeChroot() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client b at 1");
        ensemble.execute("client b: create /app");
        ensemble.pass(500ms);

        ensemble.execute("client a at 1 chroot /app");
        for (const char* request : {"create x evil", "create x/y", "create \"\" evil", "create -s / child",
                                    "multi create -s / other; create x"})
            ensemble.execute(std::string("client a: ") + request);
        ensemble.pass(500ms);

        QStringList created;
        int refused = 0;
        for (const client::ResponseWithClientName& each : ensemble.simulator.takeClientResponses()) {
            if (each.client != "a") continue;
            if (each.error == tree::ErrorCode::Ok) created << QString::fromStdString(each.path);
            refused += each.error != tree::ErrorCode::Ok ? 1 : 0;
        }
        QCOMPARE(created, QStringList("/0000000000"));
        QCOMPARE(refused, 4);
        QVERIFY(ensemble.simulator.treeOf(NodeId{1})->find("/app/0000000000"));
        QVERIFY(!ensemble.simulator.treeOf(NodeId{1})->find("/appx"));
    }

    void clientDelayAppliesInBothDirections() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at 1");
        ensemble.pass(500ms);
        const auto latency = [&] {
            ensemble.execute("client x: exists /");
            const VirtualTime begin = ensemble.simulator.now();
            while (ensemble.simulator.takeClientResponses().empty())
                ensemble.simulator.step();
            return ensemble.simulator.now() - begin;
        };

        const VirtualTime usual = latency();
        ensemble.execute("delay client x 200ms");
        QCOMPARE((latency() - usual).us, VirtualTime::ofMs(400).us);

        ensemble.execute("delay client x ok");
        QCOMPARE(latency().us, usual.us);
    }

    void electsLeaderAtEverySize_data() {
        QTest::addColumn<int>("voters");
        for (int n = 1; n <= 9; ++n)
            QTest::addRow("%d", n) << n;
    }
    void electsLeaderAtEverySize() {
        QFETCH(int, voters);
        SimulatedEnsemble ensemble({.voterCount = voters, .observerCount = voters == 3 ? 2 : 0});
        QVERIFY(ensemble.leader());
        for (const NodeId n : ensemble.simulator.membership().allMembers().nodes())
            QVERIFY(ensemble.simulator.isServing(n));
    }

    void isDeterministic() {
        const auto runOnce = [] {
            SimulatedEnsemble ensemble;
            ensemble.execute("client x at all");
            ensemble.execute("client x: create /a hello");
            ensemble.pass(300ms);
            ensemble.execute("kill leader");
            ensemble.pass(2s);
            ensemble.execute("restart all");
            ensemble.pass(2s);
            return takeStream(ensemble);
        };

        const std::string first = runOnce();
        QVERIFY(first.starts_with(trace::StreamMagic));
        QVERIFY(first.size() > 10000);
        QVERIFY(first == runOnce());
    }

    void copyIsIndependentCheckpoint() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at all");
        ensemble.execute("client x: create /a 1");
        ensemble.pass(5ms);
        ensemble.takeRecords();

        SimulatedEnsemble copy = ensemble;
        copy.execute("kill leader");
        copy.pass(2s);

        SimulatedEnsemble other = ensemble;
        ensemble.pass(2s);
        other.pass(2s);
        QVERIFY(takeStream(ensemble) == takeStream(other));
        QVERIFY(ensemble.leaderTree().find("/a"));
        QVERIFY(copy.leader() != ensemble.leader());
    }

    void crashKeepsOnlyLoggedWrites() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at all");
        ensemble.pass(300ms);
        ensemble.execute("client x: create /kept 1");
        ensemble.pass(300ms);

        ensemble.execute("client x: create /lost 1");
        ensemble.pass(2ms);  // the proposal is in flight and not on any disk
        ensemble.execute("kill all");
        ensemble.pass(100ms);

        ensemble.execute("restart all");
        ensemble.pass(4s);
        QVERIFY(ensemble.leaderTree().find("/kept"));
        QVERIFY(!ensemble.leaderTree().find("/lost"));
    }

    /// After a process crash, its writes survive in the page cache. A power failure may lose them.
    void powerLossDropsOnlyUnsyncedWrites() {
        int forgotten = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            SimulatedEnsemble ensemble({.seed = seed});
            ensemble.execute("client x at all");
            ensemble.execute("client x: create /kept 1");
            ensemble.pass(500ms);
            ensemble.execute("disk all poweroff 1");
            ensemble.execute("client x: create /torn 1");
            ensemble.pass(500ms);
            QVERIFY(!ensemble.simulator.isAlive(NodeId{1}));
            QVERIFY(!ensemble.simulator.isAlive(NodeId{2}));
            QVERIFY(!ensemble.simulator.isAlive(NodeId{3}));

            ensemble.execute("restart all");
            ensemble.pass(8s);
            QVERIFY(ensemble.leader());
            QVERIFY(ensemble.leaderTree().find("/kept"));
            if (!ensemble.leaderTree().find("/torn")) ++forgotten;
        }
        QVERIFY(forgotten > 0);
        QVERIFY(forgotten < 20);
    }

    void bitRotPreventsStartAndNamesFile() {
        int refused = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            SimulatedEnsemble ensemble({.seed = seed});
            ensemble.execute("client x at all");
            for (int i = 0; i < 10; ++i)
                ensemble.execute("client x: create -s /n- 0123456789");
            ensemble.pass(500ms);

            ensemble.execute("kill 2");
            ensemble.execute("disk 2 rot");
            const auto response = ensemble.tryExecute("restart 2");
            if (response.ok()) continue;  // bit rot in the last record looks like a torn write
            ++refused;
            QVERIFY(response.error().message().starts_with("2 cannot start from its disk: log.1"));

            ensemble.execute("kill 1");
            ensemble.execute("restart all");
            QVERIFY(ensemble.simulator.isAlive(NodeId{1}));
            QVERIFY(!ensemble.simulator.isAlive(NodeId{2}));

            ensemble.execute("disk 2 wipe");
            ensemble.execute("restart 2");
            ensemble.pass(5s);
            QVERIFY(ensemble.simulator.isServing(NodeId{2}));
            QVERIFY(ensemble.simulator.treeOf(NodeId{2})->find("/n-0000000009"));
        }
        QVERIFY(refused > 10);
    }

    void fullDiskCrashesNodeUntilCleared() {
        SimulatedEnsemble ensemble;
        ensemble.execute("disk leader full");
        const NodeId old = ensemble.leader();
        ensemble.execute("client x at all");
        ensemble.pass(3s);
        QVERIFY(!ensemble.simulator.isAlive(old));
        QVERIFY(ensemble.leader());
        QVERIFY(ensemble.leader() != old);

        ensemble.execute("restart " + toString(old));
        ensemble.pass(3s);
        QVERIFY(!ensemble.simulator.isAlive(old));

        ensemble.execute("disk all ok");
        ensemble.execute("restart " + toString(old));
        ensemble.pass(3s);
        QVERIFY(ensemble.simulator.isServing(old));
    }

    void invalidCommandsChangeNothing() {
        SimulatedEnsemble ensemble;
        ensemble.takeRecords();
        for (const char* text :
             {"restart 1", "thaw 2", "heal 1->2", "kill 7", "client y: get /", "hold ACK 2->1 path=/a"}) {
            QVERIFY2(!ensemble.tryExecute(text), text);
        }
        QCOMPARE(ensemble.takeRecords().size(), 0U);
        QVERIFY(ensemble.tryExecute("kill 1"));
        QVERIFY(!ensemble.tryExecute("kill 1"));
    }

    void cutHoldsAndHealReleases() {
        SimulatedEnsemble ensemble;
        const NodeId leader = ensemble.leader();
        ensemble.execute("cut leader->all");
        ensemble.pass(300ms);
        ensemble.execute("heal all");
        ensemble.pass(1s);
        QVERIFY(ensemble.leader() == leader);  // the cut was shorter than syncLimit

        ensemble.execute("cut leader<->all");
        ensemble.pass(6s);
        QVERIFY(ensemble.leader());
        QVERIFY(ensemble.leader() != leader);
        QVERIFY(!ensemble.simulator.isServing(leader));

        ensemble.execute("heal all");
        ensemble.pass(3s);
        QVERIFY(ensemble.simulator.isServing(leader));
    }

    void frozenLeaderRejoinsAfterThaw() {
        SimulatedEnsemble ensemble;
        const NodeId leader = ensemble.leader();
        ensemble.execute("freeze leader");
        ensemble.pass(6s);
        QVERIFY(ensemble.leader());
        QVERIFY(ensemble.leader() != leader);

        ensemble.execute("thaw all");
        ensemble.pass(3s);
        QVERIFY(ensemble.simulator.role(leader) == trace::Role::Following);
    }

    void sessionsExpireInVirtualTime() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at 1");
        ensemble.pass(300ms);
        ensemble.execute("client x: create -e /e 1");
        ensemble.pass(300ms);
        QVERIFY(ensemble.simulator.treeOf(NodeId{2})->find("/e"));

        ensemble.execute("kill 1");
        ensemble.pass(8s);
        QVERIFY(!ensemble.simulator.treeOf(NodeId{2})->find("/e"));
        QCOMPARE(ensemble.simulator.treeOf(NodeId{2})->sessions().size(), 0U);
    }

    // --- Messages, links, machines -------------------------------------------------------------------------------

    /// Messages queued behind a held message on the same connection also wait, and arrive in the order sent.
    void holdPreservesOrder() {
        SimulatedEnsemble ensemble;
        const NodeId follower = ensemble.node("follower");
        const std::string link = toString(ensemble.leader()) + "->" + toString(follower);
        ensemble.execute("client x at leader");
        ensemble.pass(100ms);
        ensemble.takeRecords();
        ensemble.execute("hold PROPOSAL " + link);
        ensemble.execute("client x: create /a");
        ensemble.pass(1500ms);

        const auto kinds = [&] {
            std::vector<trace::MessageKind> out;
            for (const auto& message : takeReceivedFromLeader(ensemble, follower))
                out.push_back(message.kind);
            return out;
        };
        QVERIFY(kinds().empty());  // not even a ping
        QVERIFY(!ensemble.tryExecute("deliver COMMIT " + link));

        ensemble.execute("deliver " + link);
        ensemble.pass(1ms);
        QVERIFY(kinds() == std::vector{trace::MessageKind::Proposal});

        ensemble.pass(100ms);
        auto rest = kinds();
        QVERIFY(rest.size() > 1);
        std::erase(rest, trace::MessageKind::Ping);
        QVERIFY(rest == std::vector{trace::MessageKind::Commit});
        QVERIFY(ensemble.simulator.treeOf(follower)->find("/a"));
    }

    /// Time is paused. After each manual delivery, disks and clients finish their pending work.
    void writeCompletesWithManualDelivery() {
        SimulatedEnsemble ensemble;
        const VirtualTime then = ensemble.simulator.now();
        ensemble.takeRecords();
        ensemble.execute("client x at leader");
        ensemble.execute("client x: create /a");

        std::map<std::uint64_t, std::string> inFlight;
        const auto settle = [&] {
            ensemble.simulator.runUntil(then);
            ensemble.simulator.settle();
            for (const trace::Record& record : ensemble.takeRecords()) {
                if (const auto* sent = trace::as<trace::MessageSent>(record); sent && !trace::isHeartbeat(sent->kind))
                    inFlight[record.seq] = "deliver " + toString(record.node) + "->" + toString(sent->to);
                if (const auto* received = trace::as<trace::MessageReceived>(record)) inFlight.erase(received->sent);
            }
        };

        int delivered = 0;
        for (settle(); !inFlight.empty() && delivered < 100; ++delivered) {
            const auto [seq, command] = *inFlight.begin();
            QVERIFY(!ensemble.tryExecute(command));  // without sent=, only held messages match

            ensemble.execute(command + " sent=" + std::to_string(seq));
            settle();
        }
        QCOMPARE(delivered, 6);  // two proposals, acks and commits; the session opens automatically
        QCOMPARE(ensemble.simulator.pendingClientRequestCount(), 0);
        QCOMPARE(ensemble.simulator.now().us, then.us);
        QVERIFY(!ensemble.simulator.settle());

        ensemble.pass(20s);
        QVERIFY(ensemble.leader());
    }

    void heldDiskSyncsOnCommand() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at leader");
        ensemble.pass(100ms);
        QVERIFY(!ensemble.tryExecute("disk leader sync"));

        ensemble.execute("disk all hold");
        ensemble.execute("client x: create /a");
        ensemble.pass(300ms);
        QCOMPARE(ensemble.simulator.pendingClientRequestCount(), 1);

        ensemble.execute("disk leader sync");  // only the leader's log is durable
        ensemble.pass(300ms);
        QVERIFY(!ensemble.tryExecute("disk leader sync"));
        QCOMPARE(ensemble.simulator.pendingClientRequestCount(), 1);

        ensemble.execute("disk any followers sync");
        ensemble.pass(100ms);
        QCOMPARE(ensemble.simulator.pendingClientRequestCount(), 0);

        ensemble.execute("disk all ok");  // pending syncs complete automatically
        ensemble.pass(100ms);
        QVERIFY(!ensemble.tryExecute("disk any all sync"));
        for (const NodeId n : ensemble.simulator.membership().voters.nodes())
            QVERIFY(ensemble.simulator.treeOf(n)->find("/a"));
    }

    void timerFiresOnCommand() {
        SimulatedEnsemble ensemble;
        const NodeId follower = ensemble.node("follower");
        const std::string node = toString(follower);
        QVERIFY(!ensemble.tryExecute("fire finalizeWait " + node));  // the follower is not in an election
        QVERIFY(!ensemble.tryExecute("fire leaderTick " + node));

        ensemble.execute("fire syncLimit " + node);
        QVERIFY(ensemble.simulator.role(follower) == trace::Role::Looking);
        QVERIFY(!ensemble.tryExecute("fire syncLimit " + node));

        ensemble.pass(2s);
        QVERIFY(ensemble.simulator.isServing(follower));

        ensemble.execute("freeze " + node);
        QVERIFY(!ensemble.tryExecute("fire syncLimit " + node));
    }

    void connectionCloseCanBeHeld() {
        SimulatedEnsemble ensemble;
        const NodeId leader = ensemble.leader();
        const std::string link = toString(leader) + "->followers";
        const command::NodeSelection followers = *command::parseNodeSelection("followers");
        ensemble.execute("hold END " + link);
        ensemble.execute("kill leader");
        ensemble.pass(500ms);
        for (const NodeId n : ensemble.simulator.selectNodes(followers))
            QVERIFY(ensemble.simulator.role(n) == trace::Role::Following);
        QVERIFY(!ensemble.tryExecute("deliver PROPOSAL " + toString(leader) + "->all"));

        ensemble.execute("deliver END " + toString(leader) + "->all");
        ensemble.pass(1ms);
        QVERIFY(ensemble.simulator.selectNodes(followers).empty());
    }

    void heldTimersWaitUntilTheyAreFired() {
        SimulatedEnsemble ensemble;
        ensemble.execute("hold timers all");
        QVERIFY(!ensemble.tryExecute("hold timers 1"));

        ensemble.execute("hold all<->all");
        ensemble.pass(60s);
        ensemble.takeRecords();
        ensemble.pass(60s);
        QVERIFY(ensemble.takeRecords().empty());
        QVERIFY(ensemble.leader());  // no timeout has ended the epoch

        ensemble.execute("fire leaderTick leader");
        QVERIFY(!ensemble.takeEvents<trace::TimerFired>().empty());

        ensemble.execute("release all");
        QVERIFY(!ensemble.tryExecute("release timers 1"));

        ensemble.pass(0ms);
        QVERIFY(!ensemble.takeRecords().empty());  // overdue timers fire immediately

        ensemble.pass(20s);
        QVERIFY(ensemble.leader());
    }

    void duplicateArrivesAfterOriginal() {
        SimulatedEnsemble ensemble;
        ensemble.execute("hold PING all->all");
        ensemble.pass(1s);
        const NodeId leader = ensemble.leader();
        const NodeId other = ensemble.node("follower");
        const std::string link = toString(leader) + "->" + toString(other);

        ensemble.takeRecords();
        ensemble.execute("duplicate PING " + link);
        QVERIFY(!ensemble.tryExecute("duplicate PROPOSAL " + link));
        const auto duplicates = ensemble.takeEvents<trace::MessageDuplicated>();
        QVERIFY(!duplicates.empty());

        ensemble.execute("release all");
        ensemble.pass(1s);
        std::vector<std::uint64_t> received;
        for (const auto& message : takeReceivedFromLeader(ensemble, other))
            received.push_back(message.sent);
        QVERIFY(std::ranges::is_sorted(received));
        for (const auto& duplicate : duplicates)
            QCOMPARE(std::ranges::count(received, duplicate.copy), 1);
    }

    void selectsMessageByRecordNumber() {
        SimulatedEnsemble ensemble;
        const NodeId leader = ensemble.leader();
        const NodeId other = ensemble.node("follower");
        const std::string link = "PING " + toString(leader) + "->" + toString(other);
        ensemble.execute("hold PING all->all");
        ensemble.takeRecords();
        ensemble.pass(1200ms);  // shorter than syncLimit

        std::vector<std::uint64_t> sent;
        for (const trace::Record& record : ensemble.takeRecords()) {
            const auto* event = trace::as<trace::MessageSent>(record);
            if (event && event->kind == trace::MessageKind::Ping && record.node == leader && event->to == other)
                sent.push_back(record.seq);
        }
        QVERIFY(sent.size() >= 3);

        const auto named = [](std::uint64_t seq) { return " sent=" + std::to_string(seq); };
        // Only the first message of a connection can be delivered.
        QVERIFY(!ensemble.tryExecute("deliver " + link + named(sent[1])));
        ensemble.execute("drop " + link + named(sent[1]));
        ensemble.execute("deliver " + link + named(sent[0]));
        ensemble.pass(0ms);
        ensemble.execute("deliver " + link + named(sent[2]));
        ensemble.pass(0ms);

        std::vector<std::uint64_t> received;
        for (const auto& message : takeReceivedFromLeader(ensemble, other))
            received.push_back(message.sent);
        QCOMPARE(received, (std::vector{sent[0], sent[2]}));
    }

    void eventCountIdentifiesPositionInRun() {
        SimulatedEnsemble original;
        SimulatedEnsemble stepped({}, 0s);
        const std::uint64_t eventCount = original.simulator.handledEventCount();

        QVERIFY(stepped.passUntil([&] { return stepped.simulator.handledEventCount() >= eventCount; }));
        stepped.simulator.runUntil(original.simulator.now());

        QCOMPARE(stepped.simulator.handledEventCount(), eventCount);
        QVERIFY(takeStream(original) == takeStream(stepped));
    }

    void healAllClearsHoldsDelaysAndClogs() {
        SimulatedEnsemble ensemble;
        ensemble.execute("hold all->all");
        ensemble.execute("delay all->all 300ms pareto");
        ensemble.execute("clog all->all 60s");
        ensemble.pass(5s);
        QVERIFY(!ensemble.leader());

        ensemble.execute("heal all");
        ensemble.pass(5s);
        QVERIFY(ensemble.leader());
        QVERIFY(!ensemble.tryExecute("release all"));
    }

    void delayAddsLatencyWithDistribution() {
        const auto latenciesMs = [](const std::string& spread) {
            SimulatedEnsemble ensemble;
            ensemble.takeRecords();
            ensemble.execute("delay all->all 50ms" + spread);
            ensemble.pass(3s);
            std::set<std::int64_t> took;
            for (const trace::Record& record : ensemble.takeRecords()) {
                if (const auto* event = trace::as<trace::MessageSent>(record))
                    took.insert((event->expectedAt - record.at).ms());
            }
            return took;
        };

        const auto exactly = latenciesMs("");
        QVERIFY(*exactly.begin() >= 58);
        QVERIFY(*exactly.rbegin() <= 62);
        const auto spread = latenciesMs(" exp");
        QVERIFY(*spread.begin() < 40);
        QVERIFY(*spread.rbegin() > 100);
    }

    void clogExpires() {
        SimulatedEnsemble ensemble;
        ensemble.execute("clog leader->all 1s");
        ensemble.pass(990ms);
        QVERIFY(ensemble.leader());

        ensemble.takeRecords();
        ensemble.pass(9ms);
        for (const auto& message : ensemble.takeEvents<trace::MessageReceived>())
            QVERIFY(message.from != ensemble.leader());

        ensemble.pass(1s);
        QVERIFY(ensemble.leader());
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
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at leader");
        ensemble.pass(100ms);
        ensemble.execute(longer.toStdString());
        ensemble.execute("client x: create /a");
        ensemble.pass(10ms);

        ensemble.execute(shorter.toStdString());
        ensemble.simulator.takeClientResponses();
        ensemble.pass(200ms);
        QCOMPARE(ensemble.simulator.takeClientResponses().size(), 1U);
    }

    void slowestSyncDoesNotOverflow() {
        SimulatedEnsemble ensemble({.voterCount = 1, .fsyncTime = test::Time(1000 * 24h)}, 0s);
        ensemble.execute("disk 1 slow 1h");
        for (int i = 0; i < 12; ++i) {
            ensemble.execute("kill 1");
            ensemble.execute("restart 1");
            ensemble.pass(1s);
        }
        QVERIFY(ensemble.takeEvents<trace::Persisted>().empty());
    }

    void killedClientCannotRestart() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at 1");
        ensemble.execute("kill client x");
        QVERIFY(!ensemble.tryExecute("client x at 1"));
    }

    void droppedProposalIsLost() {
        SimulatedEnsemble ensemble;
        ensemble.execute("client x at leader");
        ensemble.pass(100ms);
        ensemble.execute("hold PROPOSAL leader->followers");
        ensemble.execute("client x: create /a");
        ensemble.pass(100ms);
        ensemble.execute("drop PROPOSAL leader->followers");
        QVERIFY(!ensemble.tryExecute("drop PROPOSAL leader->followers"));

        ensemble.execute("release all");
        ensemble.pass(500ms);
        for (const client::ResponseWithClientName& response : ensemble.simulator.takeClientResponses())
            QVERIFY(response.path != "/a");
    }

    void resetAffectsOnlyOneConnection() {
        SimulatedEnsemble ensemble;
        const NodeId leader = ensemble.leader();
        const NodeId follower = ensemble.node("follower");
        ensemble.execute("reset " + toString(leader) + "<->" + toString(follower));
        QVERIFY(ensemble.simulator.role(follower) == trace::Role::Looking);
        QVERIFY(ensemble.simulator.isServing(leader));

        ensemble.pass(3s);
        QVERIFY(ensemble.simulator.isServing(follower));
        QVERIFY(ensemble.leader() == leader);
    }

    void powerOffDoesNotCloseConnections() {
        SimulatedEnsemble ensemble;
        const NodeId leader = ensemble.leader();
        ensemble.execute("poweroff leader");
        ensemble.pass(1s);
        for (const NodeId n : ensemble.simulator.membership().voters.nodes())
            QVERIFY(n == leader || ensemble.simulator.role(n) == trace::Role::Following);

        ensemble.execute("restart all");
        ensemble.pass(12s);  // the restarted node may believe it is the leader for up to initLimit
        QVERIFY(ensemble.leader());
        for (const NodeId n : ensemble.simulator.membership().voters.nodes())
            QVERIFY(ensemble.simulator.isServing(n));
    }

    void slowNodeHandlesOneEventAtATime() {
        SimulatedEnsemble ensemble;
        const NodeId leader = ensemble.leader();
        ensemble.takeRecords();
        ensemble.execute("slow leader 20ms");
        ensemble.execute("client x at leader");
        for (int i = 0; i < 5; ++i)
            ensemble.execute("client x: create -s /n-");
        ensemble.pass(3s);

        VirtualTime last = test::Time(-1s);
        for (const trace::Record& record : ensemble.takeRecords()) {
            if (record.node != leader || !trace::as<trace::MessageReceived>(record)) continue;
            QVERIFY((record.at - last).ms() >= 20);
            last = record.at;
        }
        QVERIFY(last.us > 0);

        ensemble.execute("slow all ok");
        ensemble.pass(1s);
        QVERIFY(ensemble.simulator.treeOf(leader)->find("/n-0000000004"));
    }

    void clockSkewAffectsOnlyMtime() {
        SimulatedEnsemble ensemble;
        ensemble.execute("skew leader 3600s");
        ensemble.execute("client x at leader");
        ensemble.execute("client x: create /a");
        ensemble.pass(500ms);
        const tree::Znode* znode = ensemble.leaderTree().find("/a");
        QVERIFY(znode);
        const std::int64_t expected =
            ensemble.simulator.config().clockOriginMs + 3600 * 1000 + ensemble.simulator.now().ms();
        QVERIFY(std::abs(znode->mtimeMs - expected) < 600);
    }

    void clockDriftScalesTimers() {
        const auto pings = [](const std::string& drift) {
            SimulatedEnsemble ensemble;
            // Only a fuzzer may set the drift that a clock already has.
            ensemble.execute("drift leader " + drift, trace::CommandSource::Campaign);
            ensemble.takeRecords();
            ensemble.pass(10s);
            const auto fired = ensemble.takeEvents<trace::TimerFired>();
            return std::ranges::count(fired, trace::TimerKind::LeaderTick, &trace::TimerFired::timer);
        };

        const auto usual = pings("1000");
        QVERIFY(std::abs(pings("2000") - 2 * usual) <= 2);
        QVERIFY(std::abs(2 * pings("500") - usual) <= 2);
    }

    /// After a reset at any byte, a pending request fails with connection loss and the session continues.
    void sessionSurvivesResetAtAnyByte() {
        for (int after = 0; after < 90; after += 3) {
            SimulatedEnsemble ensemble;
            ensemble.execute("client x at leader");
            ensemble.pass(100ms);
            ensemble.execute("reset client x after " + std::to_string(after));
            ensemble.execute("client x: create /a");
            ensemble.execute("client x: create /b");
            ensemble.pass(8s);
            const auto responses = ensemble.simulator.takeClientResponses();
            QCOMPARE(responses.size(), 2U);
            QVERIFY(responses[0].connectionLoss || ensemble.leaderTree().find("/a"));

            ensemble.execute("client x: create /last");
            ensemble.pass(1s);
            QVERIFY(ensemble.leaderTree().find("/last"));
        }
    }

    void resolvesNodeSelectors() {
        SimulatedEnsemble ensemble({.voterCount = 5, .observerCount = 1});
        const auto resolve = [&](const std::string& selector) {
            std::string out;
            for (const NodeId n : ensemble.simulator.selectNodes(*command::parseNodeSelection(selector)))
                out += toString(n);
            return out;
        };
        const std::string leader = toString(ensemble.leader());
        QCOMPARE(resolve("all"), std::string("123456"));
        QCOMPARE(resolve("observers"), std::string("6"));
        QCOMPARE(resolve("minority").size(), 2U);
        QVERIFY(resolve("minority").contains(leader));
        QCOMPARE(resolve("majority").size(), 3U);
        QCOMPARE(resolve("followers").size(), 4U);
        QCOMPARE(resolve("follower").size(), 1U);
        QCOMPARE(resolve("all not 1,3"), std::string("2456"));
        QCOMPARE(resolve("leader not leader"), std::string());

        ensemble.execute("kill any not leader");
        QCOMPARE(resolve("followers").size(), 3U);
        ensemble.execute("kill any");
    }
};

QTEST_APPLESS_MAIN(TestSimulator)

}  // namespace tst_simulator

#include "tst_simulator.moc"
