// Tests when Keep writing sends a write.
#include <QTest>

#include "app/gui/tabs/explore/keep_writing_action.h"
#include "tests/support/run_with_writer.h"
#include "tests/support/timers.h"

namespace tst_keep_writing_action {

using namespace qs;
using namespace qs::tabs;
using namespace Qt::StringLiterals;
using test::Time;

/// Lets `span` pass, and returns the number of writes that the next tick of the timer sends.
qsizetype tickAfter(test::RunWithWriter& ensemble, Time span) {
    ensemble.pass(span);
    ensemble.submitted.clear();
    test::fireTimer(ensemble.window, "keepWritingTimer");
    return ensemble.submitted.size();
}

class TestKeepWritingAction : public QObject {
    Q_OBJECT

private slots:
    void writesOneAtATimeWhileChecked() {
        test::RunWithWriter ensemble;
        KeepWritingAction action(ensemble.context, ensemble.writer, &ensemble.window);
        QCOMPARE(tickAfter(ensemble, 500ms), 0);
        action.trigger();
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
        QCOMPARE(tickAfter(ensemble, 0ms), 0);
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
        action.trigger();
        QCOMPARE(tickAfter(ensemble, 500ms), 0);
    }

    void anotherViewCanTurnItOn() {
        test::RunWithWriter ensemble;
        KeepWritingAction action(ensemble.context, ensemble.writer, &ensemble.window);
        emit ensemble.live.keepWritingRequested();
        QVERIFY(action.isChecked());
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
    }

    void waitsInHistoryAndWhilePaused() {
        test::RunWithWriter ensemble;
        KeepWritingAction action(ensemble.context, ensemble.writer, &ensemble.window);
        action.trigger();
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
        KeepWritingAction action(ensemble.context, ensemble.writer, &ensemble.window);
        action.trigger();
        QCOMPARE(tickAfter(ensemble, 500ms), 1);
        ensemble.execute("kill leader");
        QCOMPARE(tickAfter(ensemble, 10s), 1);
    }
};

QTEST_MAIN(TestKeepWritingAction)

}  // namespace tst_keep_writing_action

#include "tst_keep_writing_action.moc"
