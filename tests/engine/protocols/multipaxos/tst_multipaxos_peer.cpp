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

    void step(const Input& input, std::int64_t ms) {
        peer.step(input, out.step(ms));
        if (const auto writes = out.all<Persist>(); !writes.empty())
            peer.step(protocols::Persisted{writes.back().id}, out.step(ms));
    }
    /// Handles a message, and forgets the earlier effects.
    void receive(NodeId from, Message message, std::int64_t ms = 0) {
        out.clear();
        step(Received{from, 0, std::move(message)}, ms);
    }
    void follow() {
        step(Received{One, 0, Accept{First, 1, shared(Leads{})}}, 0);
        receive(One, Chosen{First, 2, {}, VirtualTime{}});
    }
    void startBallot() {
        receive(One, PreVote{{}, 1, true});
        step(protocols::TimerFired{TimerKind::Backoff}, 0);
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
        Server s;
        s.follow();
        for (Slot slot = 2; slot < 20; ++slot) {
            const auto ms = static_cast<std::int64_t>(slot) * 400;
            s.receive(One, Accept{First, slot, shared(NoOp{})}, ms);
            QVERIFY(!s.stoppedServing() && s.out.all<protocols::SetTimer>().at(0).timer == TimerKind::Election);
            s.receive(One, Chosen{First, slot + 1, {}, VirtualTime::ofMs(ms - 100)}, ms);
        }
    }

    void followerClosesClientsIfRoundTripTakesSyncLimit() {
        Server s;
        s.follow();
        s.receive(One, Chosen{First, 2, {}, VirtualTime{}}, 2000);
        QVERIFY(s.stoppedServing());
        QVERIFY(s.out.all<protocols::Emit>().at(0).event.text->english.starts_with("closing client connections"));
    }

    void followerRepliesWhileHeartbeatsAreQueued() {
        Server s;
        s.follow();
        s.step(protocols::TimerFired{TimerKind::Heartbeat}, 250);
        QVERIFY(s.out.sent<HeartbeatReply>(One).empty());
        s.step(protocols::TimerFired{TimerKind::Heartbeat}, 500);
        QCOMPARE(s.out.sent<HeartbeatReply>(One).size(), std::size_t{1});
    }

    void leaderCountsVotesAsContact() {
        Server s;
        s.startBallot();
        s.receive(One, Promise{s.peer.ballot(), 1, {}});
        for (std::int64_t ms = 1500; ms < 10'000; ms += 1500)
            s.receive(One, Accepted{s.peer.ballot(), 1}, ms);
        QVERIFY(s.peer.role() == trace::Role::Leading);
        s.step(protocols::TimerFired{TimerKind::Heartbeat}, 11'000);
        QVERIFY(s.peer.role() == trace::Role::Looking);
    }

    void leaderResendsOnEvidenceOfLossAndNotOnTimeout() {
        Server s;
        s.startBallot();
        s.receive(One, Promise{s.peer.ballot(), 1, {}});
        s.receive(One, HeartbeatReply{s.peer.ballot(), {}, VirtualTime{}}, 1000);
        s.step(protocols::TimerFired{TimerKind::Heartbeat}, 1000);
        QVERIFY(s.out.sent<Accept>(One).empty());
        s.receive(One, HeartbeatReply{s.peer.ballot(), {}, VirtualTime::ofMs(1000)}, 1010);
        QCOMPARE(s.out.sent<Accept>(One).size(), std::size_t{1});
    }

    void repeatsVotesOnlyOnRequest() {
        Server s(withVotes());
        const auto votesIn = [&s](const Prepare& prepare) {
            s.receive(Two, prepare);
            if (!s.out.sent<PromiseKeepAlive>(Two).empty()) return -1;
            return static_cast<int>(s.out.sent<Promise>(Two).at(0).votes.size());
        };
        QCOMPARE(votesIn({Second, 3}), 6);
        QCOMPARE(votesIn({Second, 3}), -1);
        QCOMPARE(votesIn({Second, 3, true}), 6);
    }

    void candidateAsksForVotesThatWereLost() {
        Server s;
        s.startBallot();
        s.receive(One, PromiseKeepAlive{s.peer.ballot(), 1});
        QVERIFY(s.peer.role() == trace::Role::Looking && s.out.sent<Prepare>(One).at(0).lacksVotes);
    }
};

QTEST_APPLESS_MAIN(TestMultiPaxosPeer)

}  // namespace tst_multipaxos_peer

#include "tst_multipaxos_peer.moc"
