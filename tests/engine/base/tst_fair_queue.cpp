// Tests of the order in which connections get their turns.
#include <QTest>

#include "engine/host/fair_queue.h"

namespace tst_fair_queue {

using namespace qs;
using namespace qs::host;
using namespace std::chrono_literals;

namespace {

FairQueue::Cost costOf(FairQueue::Duration turn) {
    FairQueue::Cost out;
    for (int i = 0; i < 200; ++i)
        out.note(turn);
    return out;
}

/// The connections 1 to 100, which always have more to do.
struct Crowd {
    FairQueue queue;
    FairQueue::Cost cost;

    explicit Crowd(FairQueue::Duration turn) : cost(costOf(turn)) {
        for (std::uint32_t id = 1; id <= 100; ++id)
            queue.push(ConnectionId{id}, cost);
        for (int i = 0; i < 150; ++i)
            queue.push(queue.pop(), cost);
    }
    /// Number of turns that the crowd gets before one more connection.
    int turnsBefore(FairQueue::Cost ofOther) {
        const ConnectionId other{1000};
        queue.push(other, ofOther);
        int turns = 0;
        for (ConnectionId next = queue.pop(); next != other; next = queue.pop(), ++turns)
            queue.push(next, cost);
        return turns;
    }
};

}  // namespace

class TestFairQueue : public QObject {
    Q_OBJECT

private slots:
    void equalConnectionsTakeTurnsInOrder() {
        Crowd crowd(1ms);
        for (std::uint32_t turn = 150; turn < 1000; ++turn) {
            const ConnectionId next = crowd.queue.pop();
            QCOMPARE(next, ConnectionId{1 + turn % 100});
            crowd.queue.push(next, crowd.cost);
        }
    }

    void aModestConnectionPassesAGreedyCrowd() {
        Crowd crowd(1ms);
        for (int i = 0; i < 200; ++i)
            QVERIFY(crowd.turnsBefore(costOf(5us)) <= 3);
    }

    void onePauseOfTheProcessCostsLittle() {
        FairQueue::Cost paused;
        paused.note(1s);
        QVERIFY(Crowd(1ms).turnsBefore(paused) <= 10);
    }

    void aGreedyConnectionGetsItsTurnAmongModestOnes() { QVERIFY(Crowd(1us).turnsBefore(costOf(1s)) <= 64 * 100); }
};

QTEST_APPLESS_MAIN(TestFairQueue)

}  // namespace tst_fair_queue

#include "tst_fair_queue.moc"
