// Tests Add caption in a live session with a real simulator.
#include <QInputDialog>
#include <QTest>

#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/window/host_window.h"
#include "app/gui/window/live_session.h"
#include "app/gui/window/main_window.h"
#include "tests/support/temporary_settings.h"

namespace tst_add_caption {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace Qt::StringLiterals;

class TestAddCaption : public QObject {
    Q_OBJECT

    /// Opens the steps as a saved run, which is paused at its end.
    void openRun(const std::string& steps) {
        SimulatorBackendOptions options;
        options.clientPort = 0;
        const ScenarioFile file{scenario::parse("ensemble zab replicas=5\nby user\n" + steps, {}).value(), true};
        m_session.emplace(withScenario(options, file), m_host, m_theme, m_language, [](const OpenRequest&) {});
        QTRY_VERIFY_WITH_TIMEOUT(isReady(), TimeoutMs);
    }
    ViewContext context() { return m_session->window().context(); }
    const TraceIndex& index() { return m_session->run().index; }
    bool isReady() { return context().live.branches().mode() == BranchState::Mode::Ready; }
    void seek(int ms) { context().run.viewState.setCursor(Cursor{VirtualTime::ofMs(ms)}); }
    QInputDialog* openDialog() {
        m_host.findChild<QAction*>(u"addCaption"_s)->trigger();
        return qobject_cast<QInputDialog*>(QApplication::activeModalWidget());
    }

private slots:
    void cleanup() { m_session.reset(); }

    void dialogPausesPlayingRun() {
        openRun("at 2s\n");
        m_session->window().playbackController().setPaused(false);

        QInputDialog* dialog = openDialog();
        QVERIFY(context().live.speedSetting().paused);
        dialog->reject();
        QVERIFY(!context().live.speedSetting().paused);
    }

    void captionInHistoryKeepsLaterActions() {
        openRun("at 2s kill 1\nat 3s\n");
        const std::uint64_t recordCount = index().records().lastSeq();
        seek(1500);
        QInputDialog* dialog = openDialog();
        dialog->setTextValue(u"Watch node 1"_s);
        dialog->accept();
        QTRY_VERIFY_WITH_TIMEOUT(isReady(), TimeoutMs);

        const trace::Narration* shown = index().captions().narrationAt(index().shownState().seq());
        QVERIFY(shown && shown->message.text == "Watch node 1");
        QCOMPARE(shown->at.ms(), 1500);
        QCOMPARE(index().now().ms(), 1500);
        QCOMPARE(index().records().lastSeq(), recordCount);
        QCOMPARE(context().live.branches().all().size(), 1U);
        QVERIFY(m_session->run().hasUnsavedChanges());
    }

private:
    static constexpr int TimeoutMs = 60'000;

    test::TemporarySettings m_settings;
    ThemeManager m_theme;
    LanguageManager m_language{u"en"_s};
    HostWindow m_host;
    std::optional<LiveSession> m_session;
};

QTEST_MAIN(TestAddCaption)

}  // namespace tst_add_caption

#include "tst_add_caption.moc"
