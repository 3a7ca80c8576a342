// Runs the main window of a build without local clusters.
#include <QTest>

#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/session_switcher.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"

using namespace qs;
using namespace qs::backend;
using namespace qs::window;
using namespace qs::ui;
using namespace Qt::StringLiterals;

class TestPortableWindow : public QObject {
    Q_OBJECT
private slots:
    void electsLeaderAndExplainsMissingTabs() {
        const qs::test::TemporarySettings settings;
        UiSettings ui;
        SessionSwitcher sessions(ui);
        sessions.start(SimulatorBackendOptions(), LiveSession::StartMode::Immediately);
        WindowFrame& frame = sessions.window().frame();
        EVENTUALLY_VERIFY(frame.findChild<QWidget*>(u"largeCrash"_s)->isEnabled());
        for (const QString& tab : {u"debug"_s, u"clusters"_s}) {
            frame.open(tab);
            QVERIFY(frame.currentView()->findChild<QWidget*>(u"getDesktop"_s));
        }
    }
};

QTEST_MAIN(TestPortableWindow)

#include "portable_window.moc"
