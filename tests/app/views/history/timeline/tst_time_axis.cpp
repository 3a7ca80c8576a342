#include <QTest>

#include "app/views/history/timeline/time_axis.h"
#include "tests/support/batches.h"

namespace tst_time_axis {

using namespace qs;
using namespace qs::app;

namespace {

/// Appends `count` records at 0, 10, 20, ... ms.
void fill(RecordStore& records, int count) {
    test::Batches b;
    for (int i = 0; i < count; ++i)
        b.add(VirtualTime::ofMs(10 * i), 1, trace::NodeFrozen{});
    records.append(b.take());
}

}  // namespace

class TestTimeAxis : public QObject {
    Q_OBJECT
private slots:
    void pixelAndTimeConversionsAreInverse() {
        RecordStore records;
        fill(records, 1000);
        TimeAxis axis(records);
        axis.setWidth(800);
        axis.setEndTime(VirtualTime::ofMs(10'000));
        for (const AxisMode mode : {AxisMode::Time, AxisMode::Events}) {
            axis.setMode(mode);
            axis.zoom(3, 100);
            for (const std::uint64_t seq : {2u, 17u, 500u, 999u}) {
                const double pixel = axis.pixelOf(records.at(seq));
                QCOMPARE(axis.timeAt(pixel).us, records.at(seq).at.us);
                QCOMPARE(axis.firstSeqAt(pixel), seq);
                QCOMPARE(axis.firstSeqAt(pixel + 0.01), seq + 1);
            }
        }
    }

    void zoomKeepsPointUnderMouse() {
        RecordStore records;
        fill(records, 1000);
        TimeAxis axis(records);
        axis.setWidth(800);
        axis.setEndTime(VirtualTime::ofMs(10'000));
        axis.scrollTo(3000);
        const VirtualTime before = axis.timeAt(axis.scrollPosition() + 250);
        axis.zoom(2.5, 250);
        QVERIFY(std::abs((axis.timeAt(axis.scrollPosition() + 250) - before).us) <= 1000);
    }

    void wholeRunFits() {
        RecordStore records;
        fill(records, 1000);
        TimeAxis axis(records);
        axis.setWidth(800);
        axis.setEndTime(VirtualTime::ofMs(10'000));
        axis.zoomToFit();
        QVERIFY(axis.totalWidth() + TimeAxis::EndMargin <= 800.5);
        axis.zoom(0.01, 0);
        QVERIFY(axis.totalWidth() + TimeAxis::EndMargin >= 799.5);
        axis.scrollTo(1e9);
        QVERIFY(axis.scrollPosition() <= 0.5);
    }

    void handlesEmptyRun() {
        RecordStore records;
        TimeAxis axis(records);
        axis.setWidth(300);
        axis.zoomToFit();
        QCOMPARE(axis.firstSeqAt(10), std::uint64_t{1});
        QCOMPARE(axis.timeAt(10).us, 0);
        axis.setMode(AxisMode::Events);
        QCOMPARE(axis.firstSeqAt(10), std::uint64_t{1});
        QCOMPARE(axis.timeAt(10).us, 0);
    }
};

QTEST_MAIN(TestTimeAxis)

}  // namespace tst_time_axis

#include "tst_time_axis.moc"
