// Uses handcrafted votes to test when an election waits for a better vote.
#include <QTest>

#include "engine/protocols/zab/election.h"

namespace tst_election {

using namespace qs;
using namespace qs::zab;

namespace {

const NodeId One{1};
const NodeId Three{3};

/// An election at server 2 of 3. The logs of all servers are empty.
struct ElectingServer {
    Core core;
    Election election{0};
    Effects out;

    static Config configOf() {
        Config c;
        c.self = NodeId{2};
        c.membership = Membership::ofSize(3, 0);
        return c;
    }
    ElectingServer() : core(configOf(), {}) { election.start(core, {}, out); }

    void receive(NodeId from, NodeId leader) {
        const Notification n{trace::Role::Looking, Vote{leader, {}, {}}, election.round()};
        election.onNotification(core, from, n, out);
    }
    /// Returns how many times the finalizeWait timer was started since the last call.
    int waitsStarted() {
        int n = 0;
        for (const Effect& e : std::exchange(out, {})) {
            const auto* timer = std::get_if<SetTimer>(&e);
            if (timer && timer->timer == trace::TimerKind::FinalizeWait) ++n;
        }
        return n;
    }
    NodeId winner() const { return election.winner() ? election.winner()->leader : NodeId{}; }
};

}  // namespace

class TestElection : public QObject {
    Q_OBJECT
private slots:
    void waitsForSilentVoter() {
        ElectingServer server;
        server.receive(One, NodeId{2});
        QCOMPARE(server.waitsStarted(), 1);
        QVERIFY(!server.winner());
        server.election.onTimer(server.core, trace::TimerKind::FinalizeWait, server.out);
        QVERIFY(server.winner() == NodeId{2});
    }

    /// See Leader::successorVote().
    void votesForTheSuccessorOfAFailedLeader() {
        ElectingServer server;
        server.election = Election{1};
        server.election.start(server.core, Vote{One, Zxid::of(Epoch{1}, 2), Epoch{1}}, server.out);
        QVERIFY(server.election.vote().leader == One);
        server.receive(Three, Three);
        QVERIFY(server.election.vote().leader == One);
    }

    void unanimousVoteEndsElectionImmediately() {
        ElectingServer server;
        server.receive(One, Three);
        server.receive(Three, Three);
        QVERIFY(server.winner() == Three);
    }

    /// Every further vote restarts the wait, as in ZooKeeper.
    void repeatedVoteRestartsFinalizeWait() {
        ElectingServer server;
        server.receive(One, NodeId{2});
        QCOMPARE(server.waitsStarted(), 1);
        server.receive(One, NodeId{2});
        QCOMPARE(server.waitsStarted(), 1);
    }

    void betterVoteRestartsFinalizeWait() {
        ElectingServer server;
        server.receive(One, NodeId{2});
        QCOMPARE(server.waitsStarted(), 1);
        server.receive(One, Three);
        QCOMPARE(server.waitsStarted(), 1);
        QVERIFY(!server.winner());
        QVERIFY(server.election.vote().leader == Three);
    }

    /// Server 1 had a leader when it received our vote, so it only replied. It needs our vote again once it is LOOKING.
    void resendsVoteToFormerFollower() {
        ElectingServer server;
        const Vote own{NodeId{2}, {}, {}};
        const auto votesTo = [&server](NodeId to) {
            int n = 0;
            for (const Effect& e : std::exchange(server.out, {})) {
                const auto* send = std::get_if<Send>(&e);
                if (send && send->to == to) ++n;
            }
            return n;
        };
        QCOMPARE(votesTo(One), 1);

        server.receive(One, One);
        QCOMPARE(votesTo(One), 0);  // server 1 knows our vote

        server.election.onNotification(
            server.core, One, {trace::Role::Following, Vote{Three, {}, {}}, server.election.round() - 1}, server.out);
        QCOMPARE(votesTo(One), 0);

        server.receive(One, One);
        QCOMPARE(votesTo(One), 1);

        server.receive(One, One);
        QCOMPARE(votesTo(One), 0);
        QVERIFY(server.election.vote() == own);
    }

    void doesNotWaitForUnreachableVoter_data() {
        QTest::addColumn<bool>("before");
        QTest::newRow("known before the votes agree") << true;
        QTest::newRow("known during the wait") << false;
    }
    void doesNotWaitForUnreachableVoter() {
        QFETCH(bool, before);
        ElectingServer server;
        if (before) server.election.onUnreachable(server.core, Three, server.out);
        QVERIFY(!server.winner());
        server.receive(One, NodeId{2});
        if (!before) server.election.onUnreachable(server.core, Three, server.out);
        QVERIFY(server.winner() == NodeId{2});
    }

    /// An unreachable server does not count as a vote.
    void minorityElectsNoLeader() {
        ElectingServer server;
        server.election.onUnreachable(server.core, Three, server.out);
        server.election.onUnreachable(server.core, One, server.out);
        QVERIFY(!server.winner());
        QCOMPARE(server.waitsStarted(), 0);
    }

    void waitsForVoterThatIsReachableAgain() {
        ElectingServer server;
        server.election.onUnreachable(server.core, Three, server.out);
        server.election.onNotification(server.core, Three,
                                       {trace::Role::Looking, Vote{One, {}, {}}, server.election.round()}, server.out);
        server.receive(One, NodeId{2});
        QVERIFY(!server.winner());
        QCOMPARE(server.waitsStarted(), 1);
    }
};

QTEST_APPLESS_MAIN(TestElection)

}  // namespace tst_election

#include "tst_election.moc"
