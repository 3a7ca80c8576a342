// Tests of the order in which connections get their turns.
#include <QTest>

#include "engine/base/fair_queue.h"

namespace tst_fair_queue {

using namespace qs;

namespace {

constexpr FairQueue::Work Little = 8'000;
constexpr FairQueue::Work Much = 512'000;

/// The connections 1 to 100, which always have more to do.
struct Crowd {
    FairQueue queue;
    FairQueue::Work expected;
    FairQueue::Work real;

    Crowd(FairQueue::Work ofExpected, FairQueue::Work ofReal) : expected(ofExpected), real(ofReal) {
        for (std::uint32_t id = 1; id <= 100; ++id)
            queue.push(ConnectionId{id}, expected);
    }
    ConnectionId serve() {
        const ConnectionId next = queue.pop();
        queue.charge(real);
        queue.push(next, expected);
        return next;
    }
    /// Number of turns that the crowd gets before one more connection.
    int turnsBefore(FairQueue::Work ofOther) {
        const ConnectionId other{1000};
        queue.push(other, ofOther);
        int turns = 0;
        for (; queue.front() != other; ++turns)
            serve();
        queue.remove(other);
        return turns;
    }
};

}  // namespace

class TestFairQueue : public QObject {
    Q_OBJECT

private slots:
    void servesEqualConnectionsRoundRobin() {
        Crowd crowd(Much, Much);
        for (std::uint32_t turn = 0; turn < 1000; ++turn)
            QCOMPARE(crowd.serve(), ConnectionId{1 + turn % 100});
    }

    void aModestConnectionPassesAGreedyCrowd() {
        Crowd crowd(Much, Much);
        for (int i = 0; i < 300; ++i) {
            QVERIFY(crowd.turnsBefore(Little) <= 3);
            crowd.serve();
        }
    }

    void aGreedyConnectionWaitsUntilEachModestOneHasGotAsMuch() {
        const int turns = Crowd(Little, Little).turnsBefore(Much);
        QVERIFY(turns >= 60 * 100 && turns <= 64 * 100);
    }

    void aCrowdThatOnlySeemsModestGetsNoMore() { QVERIFY(Crowd(Little, Much).turnsBefore(Much) <= 2 * 100); }
};

QTEST_APPLESS_MAIN(TestFairQueue)

}  // namespace tst_fair_queue

#include "tst_fair_queue.moc"
