// Tests how long deferred work holds back packets, using a fake clock that only the work advances.
#include <QTest>
#include <asio/io_context.hpp>

#include "engine/server/net/time_slicer.h"

namespace tst_time_slicer {

using namespace qs::server;
using namespace std::chrono_literals;

namespace {

/// A server with a packet queued behind 100 deferred tasks of 1 ms each.
struct Held {
    asio::io_context loop;
    TimeSlicer::Clock::time_point now;
    int tasksLeft = 100;
    int maxInARow = 0;  ///< the most tasks run between two client rounds
    int inARow = 0;
    std::optional<TimeSlicer::Clock::duration> waited;  ///< how long the packet waited
    TimeSlicer slicer;

    /// `round` is the time that clients take between two time slices.
    Held(TimeSlicer::Clock::duration round, TimeSlicer::Clock::duration maxHold)
        : slicer(loop, maxHold,
                 {[this, round] {
                      now += round;
                      inARow = 0;
                  },
                  [] {},
                  {[this] { return runDeferredWork(); }, [this] { return passPacket(); }},
                  [this] { return now; }}) {
        slicer.holdInput(true);
        slicer.setUrgentMode(true);
        slicer.schedule();
        loop.run();
    }
    bool runDeferredWork() {
        if (tasksLeft == 0) return false;
        now += 1ms;
        maxInARow = std::max(maxInARow, ++inARow);
        slicer.holdInput(--tasksLeft > 0);
        slicer.setUrgentMode(tasksLeft > 0);
        return tasksLeft > 0;
    }
    bool passPacket() {
        if (!waited && slicer.canProcessInput()) waited = now.time_since_epoch();
        return !waited;
    }
};

}  // namespace

class TestTimeSlicer : public QObject {
    Q_OBJECT

private slots:
    void busyClientsAndDeferredWorkShareTimeEqually() {
        const Held held(20ms, 1h);
        QVERIFY(*held.waited >= 200ms);
        QVERIFY(*held.waited <= 220ms);
        QCOMPARE(held.maxInARow, 20);
    }

    void idleClientsWaitForOneTask() { QCOMPARE(Held(10us, 1h).maxInARow, 1); }

    void packetsPassAfterMaxHold() {
        const Held held(5ms, 50ms);
        QVERIFY(*held.waited >= 50ms);
        QVERIFY(*held.waited <= 56ms);
        QCOMPARE(held.tasksLeft, 0);
    }
};

QTEST_APPLESS_MAIN(TestTimeSlicer)

}  // namespace tst_time_slicer

#include "tst_time_slicer.moc"
