// Tests Add caption in a live session with a real simulator.
#include <QInputDialog>
#include <QTest>

#include "app/gui/views/playback/playback_controller.h"
#include "tests/support/windows.h"

namespace tst_add_caption {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

QInputDialog& openDialog(test::LiveWindow& app) {
    app.trigger("addCaption");
    return dynamic_cast<QInputDialog&>(*QApplication::activeModalWidget());
}

class TestAddCaption : public QObject {
    Q_OBJECT
private slots:
    void dialogPausesPlayingRun() {
        test::LiveWindow app;
        app.openSavedRun("ensemble zab replicas=5\nby user\nat 2s\n");
        app.window().playbackController().setPaused(false);

        QInputDialog& dialog = openDialog(app);
        QVERIFY(app.live().speedSetting().paused);
        dialog.reject();
        QVERIFY(!app.live().speedSetting().paused);
    }

    void captionInHistoryKeepsLaterActions() {
        test::LiveWindow app;
        app.openSavedRun("ensemble zab replicas=5\nby user\nat 2s kill 1\nat 3s\n");
        const std::uint64_t recordCount = app.index().records().lastSeq();

        app.seek(1500ms);
        QInputDialog& dialog = openDialog(app);
        dialog.setTextValue(u"Watch node 1"_s);
        dialog.accept();
        EVENTUALLY_VERIFY(app.isReady());

        const trace::Narration* shown = app.index().captions().narrationAt(app.index().shownState().seq());
        QVERIFY(shown);
        QCOMPARE(shown->message.text, "Watch node 1");
        QCOMPARE(shown->at.ms(), 1500);
        QCOMPARE(app.index().now().ms(), 1500);
        QCOMPARE(app.index().records().lastSeq(), recordCount);
        QCOMPARE(app.branches().all().size(), 1U);
        QVERIFY(app.run().hasUnsavedChanges());
    }
};

QTEST_MAIN(TestAddCaption)

}  // namespace tst_add_caption

#include "tst_add_caption.moc"
