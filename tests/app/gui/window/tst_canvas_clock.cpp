// Tests how the displayed time advances between two batches of the trace.
#include <QTest>

#include "app/gui/window/canvas_clock.h"
#include "tests/support/durations.h"

namespace tst_canvas_clock {

using namespace qs;
using namespace qs::window;

class TestCanvasClock : public QObject {
    Q_OBJECT
private slots:
    void interpolatesTimeBetweenBatches() {
        constexpr int Slowdown = 100;
        constexpr test::Time BatchEnd = 100ms;
        constexpr qint64 ArrivalUs = 1000;
        CanvasClock clock;
        clock.setSpeed(1.0 / Slowdown, 0);
        clock.onBatchReceived(BatchEnd, ArrivalUs);

        QVERIFY(clock.isExtrapolating());
        QCOMPARE(clock.displayTimeAt(ArrivalUs + 10'000).us, BatchEnd.us + 10'000 / Slowdown);

        // If no batch follows, the time soon stops.
        QCOMPARE(clock.displayTimeAt(9'000'000).us, BatchEnd.us + CanvasClock::MaxExtrapolationUs / Slowdown);
    }

    /// A message sent at the end of a real-time stretch starts its animation at the sender.
    void realTimeDoesNotRunAhead() {
        constexpr qint64 FrameUs = 16'000;
        CanvasClock clock;
        clock.setSpeed(1, 0);
        clock.onBatchReceived(test::Time(1s), 0);
        QCOMPARE(clock.displayTimeAt(FrameUs).ms(), 1000);

        // The message is sent only 200 us later, and slow motion begins.
        constexpr int Slowdown = 80;
        constexpr test::Time SentAt = 1s + 200us;
        clock.setSpeed(1.0 / Slowdown, FrameUs);
        clock.onBatchReceived(SentAt, FrameUs);
        QCOMPARE(clock.displayTimeAt(FrameUs).us, SentAt.us);
        QCOMPARE(clock.displayTimeAt(2 * FrameUs).us, SentAt.us + FrameUs / Slowdown);
    }
};

QTEST_APPLESS_MAIN(TestCanvasClock)

}  // namespace tst_canvas_clock

#include "tst_canvas_clock.moc"
