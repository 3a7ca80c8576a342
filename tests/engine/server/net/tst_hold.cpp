// Tests of the time for which the chores hold back packets, on a clock that only the work moves.
#include <QTest>
#include <asio/io_context.hpp>

#include "engine/server/net/time_slicer.h"

namespace tst_hold {

using namespace qs::host;
using namespace std::chrono_literals;

namespace {

/// A server with a packet that waits behind 100 chores of 1 ms each.
struct Held {
    asio::io_context loop;
    TimeSlicer::Clock::time_point now;
    int chores = 100;
    int maxInARow = 0;  ///< chores between two rounds of the clients
    int inARow = 0;
    std::optional<TimeSlicer::Clock::duration> waited;  ///< by the packet
    TimeSlicer turns;

    /// `round`: time that the clients take between two turns.
    Held(TimeSlicer::Clock::duration round, TimeSlicer::Clock::duration maxHold)
        : turns(loop, maxHold,
                {[this, round] {
                     now += round;
                     inARow = 0;
                 },
                 [] {},
                 {[this] { return doChore(); }, [this] { return passPacket(); }},
                 [this] { return now; }}) {
        turns.hold(true);
        turns.setUrgent(true);
        turns.schedule();
        loop.run();
    }
    bool doChore() {
        if (chores == 0) return false;
        now += 1ms;
        maxInARow = std::max(maxInARow, ++inARow);
        turns.hold(--chores > 0);
        turns.setUrgent(chores > 0);
        return chores > 0;
    }
    bool passPacket() {
        if (!waited && turns.acceptsInput()) waited = now.time_since_epoch();
        return !waited;
    }
};

}  // namespace

class TestHold : public QObject {
    Q_OBJECT

private slots:
    void busyClientsAndTheChoresGetTheSameTime() {
        const Held held(20ms, 1h);
        QVERIFY(*held.waited >= 200ms && *held.waited <= 220ms);
        QCOMPARE(held.maxInARow, 20);
    }

    void idleClientsWaitForOneChore() { QCOMPARE(Held(10us, 1h).maxInARow, 1); }

    void packetsPassAfterMaxHold() {
        const Held held(5ms, 50ms);
        QVERIFY(*held.waited >= 50ms && *held.waited <= 56ms);
        QCOMPARE(held.chores, 0);
    }
};

QTEST_APPLESS_MAIN(TestHold)

}  // namespace tst_hold

#include "tst_hold.moc"
