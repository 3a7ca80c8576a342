// Tests when Keep writing sends a write.
#include <QTest>

#include "app/gui/tabs/explore/keep_writing_box.h"
#include "tests/support/run_fixture.h"
#include "tests/support/timers.h"

namespace tst_keep_writing_box {

using namespace qs;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

struct Fixture : RunFixture {
    QWidget window;
    QuickWriteController writer{context, window};
    KeepWritingBox box{context, writer, &window};

    /// Returns the number of writes that the next tick sends.
    qsizetype tickAfter(int millis) {
        pass(millis);
        lines.clear();
        test::fireTimer(box, "keepWritingTimer");
        return lines.size();
    }
};

class TstKeepWritingBox : public QObject {
    Q_OBJECT

private slots:
    void writesOneAtATimeWhileChecked() {
        Fixture b;
        QCOMPARE(b.tickAfter(500), 0);
        b.box.click();
        QCOMPARE(b.tickAfter(500), 1);
        QCOMPARE(b.tickAfter(0), 0);
        QCOMPARE(b.tickAfter(500), 1);
        b.box.click();
        QCOMPARE(b.tickAfter(500), 0);
    }

    void anotherViewCanTurnItOn() {
        Fixture b;
        emit b.live.keepWritingRequested();
        QVERIFY(b.box.isChecked());
        QCOMPARE(b.tickAfter(500), 1);
    }

    void waitsInHistoryAndWhilePaused() {
        Fixture b;
        b.box.click();
        b.run.index.seekToTime(VirtualTime::ofMs(1000));
        QCOMPARE(b.tickAfter(500), 0);
        b.run.index.goLive();
        QCOMPARE(b.tickAfter(500), 1);

        SpeedSettings speed;
        speed.paused = true;
        b.live.setSpeedSetting(speed);
        QCOMPARE(b.tickAfter(500), 0);
    }

    void continuesAfterAFailover() {
        Fixture b;
        b.box.click();
        QCOMPARE(b.tickAfter(500), 1);
        b.executeCommand("kill leader");
        QCOMPARE(b.tickAfter(10'000), 1);
    }
};

QTEST_MAIN(TstKeepWritingBox)

}  // namespace tst_keep_writing_box

#include "tst_keep_writing_box.moc"
