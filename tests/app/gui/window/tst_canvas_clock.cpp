#include <QTest>

#include "app/gui/window/canvas_clock.h"

namespace tst_canvas_clock {

using namespace qs;
using namespace qs::window;

class TestCanvasClock : public QObject {
    Q_OBJECT
private slots:
    void interpolatesTimeBetweenBatches() {
        CanvasClock clock;
        clock.setSpeed(0.01, 0);
        clock.onBatchReceived(VirtualTime::ofMs(100), 1000);
        QVERIFY(clock.isExtrapolating());
        QCOMPARE(clock.displayTimeAt(11'000).us, std::int64_t{100'100});
        QCOMPARE(clock.displayTimeAt(9'000'000).us, std::int64_t{100'500});  // capped at MaxExtrapolationUs
    }

    /// A message sent at the end of a real-time stretch starts its animation at the sender.
    void realTimeDoesNotRunAhead() {
        CanvasClock clock;
        clock.setSpeed(1, 0);
        clock.onBatchReceived(VirtualTime::ofMs(1000), 0);
        QCOMPARE(clock.displayTimeAt(16'000).ms(), 1000);
        clock.setSpeed(1.0 / 80, 16'000);
        clock.onBatchReceived(VirtualTime{1'000'200}, 16'000);
        QCOMPARE(clock.displayTimeAt(16'000).us, std::int64_t{1'000'200});
        QCOMPARE(clock.displayTimeAt(32'000).us, std::int64_t{1'000'400});
    }
};

QTEST_APPLESS_MAIN(TestCanvasClock)

}  // namespace tst_canvas_clock

#include "tst_canvas_clock.moc"
