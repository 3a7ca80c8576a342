// Tests the order in which FairQueue schedules connections.
#include <QTest>

#include "engine/base/fair_queue.h"

namespace tst_fair_queue {

using namespace qs;

namespace {

constexpr FairQueue::WorkUnits LightWork = 8'000;
constexpr FairQueue::WorkUnits HeavyWork = 512'000;
constexpr int BacklogSize = 100;

/// Connections 1 to BacklogSize, which always have work pending.
struct Backlog {
    FairQueue queue;
    FairQueue::WorkUnits expected;
    FairQueue::WorkUnits actual;

    Backlog(FairQueue::WorkUnits expectedWork, FairQueue::WorkUnits actualWork)
        : expected(expectedWork), actual(actualWork) {
        for (std::uint32_t id = 1; id <= BacklogSize; ++id)
            queue.push(ConnectionId{id}, expected);
    }
    ConnectionId serve() {
        const ConnectionId next = queue.pop();
        queue.charge(actual);
        queue.push(next, expected);
        return next;
    }
    /// Returns the number of time slices that the backlog gets before an additional connection is served.
    int slicesBefore(FairQueue::WorkUnits otherWork) {
        const ConnectionId other{1000};
        queue.push(other, otherWork);
        int slices = 0;
        for (; queue.front() != other; ++slices)
            serve();
        queue.remove(other);
        return slices;
    }
};

}  // namespace

class TestFairQueue : public QObject {
    Q_OBJECT

private slots:
    void servesEqualConnectionsRoundRobin() {
        Backlog backlog(HeavyWork, HeavyWork);
        for (std::uint32_t slice = 0; slice < 1000; ++slice)
            QCOMPARE(backlog.serve(), ConnectionId{1 + slice % BacklogSize});
    }

    void lightConnectionOvertakesHeavyBacklog() {
        Backlog backlog(HeavyWork, HeavyWork);
        for (int i = 0; i < 300; ++i) {
            QVERIFY(backlog.slicesBefore(LightWork) <= 3);
            backlog.serve();
        }
    }

    /// Each light connection gets about as much work done as the heavy one asks for.
    void heavyConnectionWaitsUntilLightOnesGetEqualShare() {
        constexpr int Rounds = HeavyWork / LightWork;
        const int slices = Backlog(LightWork, LightWork).slicesBefore(HeavyWork);
        QVERIFY(slices >= (Rounds - 4) * BacklogSize);
        QVERIFY(slices <= Rounds * BacklogSize);
    }

    void underestimatedWorkGainsNoAdvantage() {
        QVERIFY(Backlog(LightWork, HeavyWork).slicesBefore(HeavyWork) <= 2 * BacklogSize);
    }
};

QTEST_APPLESS_MAIN(TestFairQueue)

}  // namespace tst_fair_queue

#include "tst_fair_queue.moc"
