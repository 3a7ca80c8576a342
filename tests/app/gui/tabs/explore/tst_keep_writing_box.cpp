// Tests when Keep writing sends a write.
#include <QTest>

#include "app/gui/tabs/explore/keep_writing_box.h"
#include "tests/support/run_with_writer.h"
#include "tests/support/timers.h"

namespace tst_keep_writing_box {

using namespace qs;
using namespace qs::tabs;
using namespace Qt::StringLiterals;
using test::Time;

struct RunWithBox : test::RunWithWriter {
    KeepWritingBox box{context, writer, &window};

    /// Returns the number of writes that the next tick sends.
    qsizetype tickAfter(Time span) {
        pass(span);
        submitted.clear();
        test::fireTimer(box, "keepWritingTimer");
        return submitted.size();
    }
};

class TstKeepWritingBox : public QObject {
    Q_OBJECT

private slots:
    void writesOneAtATimeWhileChecked() {
        RunWithBox ensemble;
        QCOMPARE(ensemble.tickAfter(500ms), 0);
        ensemble.box.click();
        QCOMPARE(ensemble.tickAfter(500ms), 1);
        QCOMPARE(ensemble.tickAfter(0ms), 0);
        QCOMPARE(ensemble.tickAfter(500ms), 1);
        ensemble.box.click();
        QCOMPARE(ensemble.tickAfter(500ms), 0);
    }

    void anotherViewCanTurnItOn() {
        RunWithBox ensemble;
        emit ensemble.live.keepWritingRequested();
        QVERIFY(ensemble.box.isChecked());
        QCOMPARE(ensemble.tickAfter(500ms), 1);
    }

    void waitsInHistoryAndWhilePaused() {
        RunWithBox ensemble;
        ensemble.box.click();
        ensemble.index.seekToTime(Time(1s));
        QCOMPARE(ensemble.tickAfter(500ms), 0);
        ensemble.index.goLive();
        QCOMPARE(ensemble.tickAfter(500ms), 1);

        SpeedSettings speed;
        speed.paused = true;
        ensemble.live.setSpeedSetting(speed);
        QCOMPARE(ensemble.tickAfter(500ms), 0);
    }

    void continuesAfterAFailover() {
        RunWithBox ensemble;
        ensemble.box.click();
        QCOMPARE(ensemble.tickAfter(500ms), 1);
        ensemble.execute("kill leader");
        QCOMPARE(ensemble.tickAfter(10s), 1);
    }
};

QTEST_MAIN(TstKeepWritingBox)

}  // namespace tst_keep_writing_box

#include "tst_keep_writing_box.moc"
