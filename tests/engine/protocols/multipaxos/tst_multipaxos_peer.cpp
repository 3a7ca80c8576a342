// Tests how a Multi-Paxos peer detects failures and lost messages.
#include <QTest>

#include "engine/protocols/multipaxos/peer.h"
#include "tests/engine/protocols/multipaxos/samples.h"

namespace tst_multipaxos_peer {

using namespace qs;
using namespace qs::multipaxos;
using namespace qs::multipaxos::samples;

/// Server 3, whose disk completes every write at once.
struct Server {
    explicit Server(const DurableState& durable = {}) : peer(configOf(Three), durable) { peer.start(out.step()); }

    void step(const Input& input, test::Time now = {}) {
        peer.step(input, out.step(now));
        if (const auto writes = out.all<Persist>(); !writes.empty())
            peer.step(protocols::Persisted{writes.back().id}, out.step(now));
    }
    /// Handles a message, and forgets the earlier effects.
    void receive(NodeId from, Message message, test::Time now = {}) {
        out.clear();
        step(Received{from, 0, std::move(message)}, now);
    }
    void follow() {
        step(Received{One, 0, Accept{First, 1, shared(Leads{})}});
        receive(One, Chosen{First, 2, {}, VirtualTime{}});
    }
    void startBallot() {
        receive(One, PreVote{{}, 1, true});
        step(protocols::TimerFired{TimerKind::Backoff});
    }
    bool stoppedServing() const {
        return std::ranges::any_of(out.all<ServingChanged>(), [](const ServingChanged& e) { return !e.isServing; });
    }

    Output out;
    Peer peer;
};

class TestMultiPaxosPeer : public QObject {
    Q_OBJECT

private slots:
    void followerKeepsClientsWithoutHeartbeatsWhileEntriesArrive() {
        Server server;
        server.follow();
        for (Slot slot = 2; slot < 20; ++slot) {
            const auto now = slot * 400ms;
            server.receive(One, Accept{First, slot, shared(NoOp{})}, now);
            QVERIFY(!server.stoppedServing());
            QVERIFY(server.out.all<protocols::SetTimer>().at(0).timer == TimerKind::Election);
            server.receive(One, Chosen{First, slot + 1, {}, test::Time(now - 100ms)}, now);
        }
    }

    void followerClosesClientsIfRoundTripTakesSyncLimit() {
        Server server;
        server.follow();
        server.receive(One, Chosen{First, 2, {}, VirtualTime{}}, 2s);
        QVERIFY(server.stoppedServing());
        QVERIFY(server.out.all<protocols::Emit>().at(0).event.text->english.starts_with("closing client connections"));
    }

    void followerRepliesWhileHeartbeatsAreQueued() {
        Server server;
        server.follow();
        server.step(protocols::TimerFired{TimerKind::Heartbeat}, 250ms);
        QVERIFY(server.out.sent<HeartbeatReply>(One).empty());
        server.step(protocols::TimerFired{TimerKind::Heartbeat}, 500ms);
        QCOMPARE(server.out.sent<HeartbeatReply>(One).size(), 1UZ);
    }

    void leaderCountsVotesAsContact() {
        Server server;
        server.startBallot();
        server.receive(One, Promise{server.peer.ballot(), 1, {}});
        for (auto now = 1500ms; now < 10s; now += 1500ms)
            server.receive(One, Accepted{server.peer.ballot(), 1}, now);
        QVERIFY(server.peer.role() == trace::Role::Leading);

        server.step(protocols::TimerFired{TimerKind::Heartbeat}, 11s);
        QVERIFY(server.peer.role() == trace::Role::Looking);
    }

    void leaderResendsOnEvidenceOfLossAndNotOnTimeout() {
        Server server;
        server.startBallot();
        server.receive(One, Promise{server.peer.ballot(), 1, {}});
        server.receive(One, HeartbeatReply{server.peer.ballot(), {}, VirtualTime{}}, 1s);
        server.step(protocols::TimerFired{TimerKind::Heartbeat}, 1s);
        QVERIFY(server.out.sent<Accept>(One).empty());

        server.receive(One, HeartbeatReply{server.peer.ballot(), {}, VirtualTime::ofMs(1000)}, 1010ms);
        QCOMPARE(server.out.sent<Accept>(One).size(), 1UZ);
    }

    void repeatsVotesOnlyOnRequest() {
        Server server(withVotes());
        const auto votesIn = [&server](const Prepare& prepare) {
            server.receive(Two, prepare);
            if (!server.out.sent<PromiseKeepAlive>(Two).empty()) return -1;
            return static_cast<int>(server.out.sent<Promise>(Two).at(0).votes.size());
        };
        QCOMPARE(votesIn({Second, 3}), 6);
        QCOMPARE(votesIn({Second, 3}), -1);
        QCOMPARE(votesIn({Second, 3, true}), 6);
    }

    void candidateAsksForVotesThatWereLost() {
        Server server;
        server.startBallot();
        server.receive(One, PromiseKeepAlive{server.peer.ballot(), 1});
        QVERIFY(server.peer.role() == trace::Role::Looking);
        QVERIFY(server.out.sent<Prepare>(One).at(0).lacksVotes);
    }
};

QTEST_APPLESS_MAIN(TestMultiPaxosPeer)

}  // namespace tst_multipaxos_peer

#include "tst_multipaxos_peer.moc"
