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

/// Lets `span` pass, and returns the number of writes that the next tick of the box sends.
qsizetype tickAfter(test::RunWithWriter& ensemble, Time span) {
    ensemble.pass(span);
    ensemble.submitted.clear();
    test::fireTimer(ensemble.window, "keepWritingTimer");
    return ensemble.submitted.size();
}

class TestKeepWritingBox : public QObject {
    Q_OBJECT

private slots:
    void writesOneAtATimeWhileChecked() {
        test::RunWithWriter ensemble;
        KeepWritingBox box(ensemble.context, ensemble.writer, &ensemble.window);
        QCOMPARE(tickAfter(ensemble, 500ms), 0);
        box.click();
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
        QCOMPARE(tickAfter(ensemble, 0ms), 0);
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
        box.click();
        QCOMPARE(tickAfter(ensemble, 500ms), 0);
    }

    void anotherViewCanTurnItOn() {
        test::RunWithWriter ensemble;
        KeepWritingBox box(ensemble.context, ensemble.writer, &ensemble.window);
        emit ensemble.live.keepWritingRequested();
        QVERIFY(box.isChecked());
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
    }

    void waitsInHistoryAndWhilePaused() {
        test::RunWithWriter ensemble;
        KeepWritingBox box(ensemble.context, ensemble.writer, &ensemble.window);
        box.click();
        ensemble.index.seekToTime(Time(1s));
        QCOMPARE(tickAfter(ensemble, 500ms), 0);
        ensemble.index.goLive();
        QCOMPARE(tickAfter(ensemble, 500ms), 1);

        SpeedSettings speed;
        speed.paused = true;
        ensemble.live.setSpeedSetting(speed);
        QCOMPARE(tickAfter(ensemble, 500ms), 0);
    }

    void continuesAfterAFailover() {
        test::RunWithWriter ensemble;
        KeepWritingBox box(ensemble.context, ensemble.writer, &ensemble.window);
        box.click();
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
        ensemble.execute("kill leader");
        QCOMPARE(tickAfter(ensemble, 10s), 1);
    }
};

QTEST_MAIN(TestKeepWritingBox)

}  // namespace tst_keep_writing_box

#include "tst_keep_writing_box.moc"
