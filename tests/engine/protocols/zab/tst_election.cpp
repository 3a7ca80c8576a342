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
struct Fixture {
    Core core;
    Election election{0};
    Effects out;

    static Config configOf() {
        Config c;
        c.self = NodeId{2};
        c.membership = Membership::ofSize(3, 0);
        return c;
    }
    Fixture() : core(configOf(), {}) { election.start(core, {}, out); }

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
        Fixture f;
        f.receive(One, NodeId{2});
        QCOMPARE(f.waitsStarted(), 1);
        QVERIFY(!f.winner());
        f.election.onTimer(f.core, trace::TimerKind::FinalizeWait, f.out);
        QVERIFY(f.winner() == NodeId{2});
    }

    /// See Leader::successorVote().
    void votesForTheSuccessorOfAFailedLeader() {
        Fixture f;
        f.election = Election{1};
        f.election.start(f.core, Vote{One, Zxid::of(Epoch{1}, 2), Epoch{1}}, f.out);
        QVERIFY(f.election.vote().leader == One);
        f.receive(Three, Three);
        QVERIFY(f.election.vote().leader == One);
    }

    void unanimousVoteEndsElectionImmediately() {
        Fixture f;
        f.receive(One, Three);
        f.receive(Three, Three);
        QVERIFY(f.winner() == Three);
    }

    /// Every further vote restarts the wait, as in ZooKeeper.
    void repeatedVoteRestartsFinalizeWait() {
        Fixture f;
        f.receive(One, NodeId{2});
        QCOMPARE(f.waitsStarted(), 1);
        f.receive(One, NodeId{2});
        QCOMPARE(f.waitsStarted(), 1);
    }

    void betterVoteRestartsFinalizeWait() {
        Fixture f;
        f.receive(One, NodeId{2});
        QCOMPARE(f.waitsStarted(), 1);
        f.receive(One, Three);
        QCOMPARE(f.waitsStarted(), 1);
        QVERIFY(!f.winner());
        QVERIFY(f.election.vote().leader == Three);
    }

    /// Server 1 had a leader when it received our vote, so it only replied. It needs our vote again once it is LOOKING.
    void resendsVoteToFormerFollower() {
        Fixture f;
        const Vote own{NodeId{2}, {}, {}};
        const auto votesTo = [&f](NodeId to) {
            int n = 0;
            for (const Effect& e : std::exchange(f.out, {})) {
                const auto* send = std::get_if<Send>(&e);
                if (send && send->to == to) ++n;
            }
            return n;
        };
        QCOMPARE(votesTo(One), 1);
        f.receive(One, One);
        QCOMPARE(votesTo(One), 0);  // server 1 knows our vote
        f.election.onNotification(f.core, One, {trace::Role::Following, Vote{Three, {}, {}}, f.election.round() - 1},
                                  f.out);
        QCOMPARE(votesTo(One), 0);
        f.receive(One, One);
        QCOMPARE(votesTo(One), 1);
        f.receive(One, One);
        QCOMPARE(votesTo(One), 0);
        QVERIFY(f.election.vote() == own);
    }

    void doesNotWaitForUnreachableVoter_data() {
        QTest::addColumn<bool>("before");
        QTest::newRow("known before the votes agree") << true;
        QTest::newRow("known during the wait") << false;
    }
    void doesNotWaitForUnreachableVoter() {
        QFETCH(bool, before);
        Fixture f;
        if (before) f.election.onUnreachable(f.core, Three, f.out);
        QVERIFY(!f.winner());
        f.receive(One, NodeId{2});
        if (!before) f.election.onUnreachable(f.core, Three, f.out);
        QVERIFY(f.winner() == NodeId{2});
    }

    /// An unreachable server does not count as a vote.
    void minorityElectsNoLeader() {
        Fixture f;
        f.election.onUnreachable(f.core, Three, f.out);
        f.election.onUnreachable(f.core, One, f.out);
        QVERIFY(!f.winner());
        QCOMPARE(f.waitsStarted(), 0);
    }

    void waitsForVoterThatIsReachableAgain() {
        Fixture f;
        f.election.onUnreachable(f.core, Three, f.out);
        f.election.onNotification(f.core, Three, {trace::Role::Looking, Vote{One, {}, {}}, f.election.round()}, f.out);
        f.receive(One, NodeId{2});
        QVERIFY(!f.winner());
        QCOMPARE(f.waitsStarted(), 1);
    }
};

QTEST_APPLESS_MAIN(TestElection)

}  // namespace tst_election

#include "tst_election.moc"
