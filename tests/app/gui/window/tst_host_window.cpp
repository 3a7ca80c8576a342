// Tests the top-level window, which keeps its position and size when the ensemble is replaced.
#include <QApplication>
#include <QLineEdit>
#include <QScreen>
#include <QTest>

#include "app/common/strings/language_manager.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/host_window.h"
#include "app/gui/window/live_session.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/theme_manager.h"
#include "tests/support/temporary_settings.h"

namespace tst_host_window {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace Qt::StringLiterals;

class TestHostWindow : public QObject {
    Q_OBJECT
private slots:
    void anotherEnsembleOpensInTheSameWindow() {
        const test::TemporarySettings settings;
        ThemeManager theme;
        LanguageManager language(u"en"_s);
        HostWindow host;
        SimulatorBackendOptions options;
        options.clientPort = 0;
        auto session = std::make_unique<LiveSession>(options, host, theme, language, LiveSession::ReopenCallback());
        QVERIFY(QTest::qWaitForWindowExposed(&host));
        QCOMPARE(session->window().window(), &host);
        host.setGeometry(30, 40, 1100, 690);
        QTRY_COMPARE(session->window().size(), QSize(1100, 690));
        const WId windowId = host.winId();
        session->saveLayout();
        session->stopEnsemble();
        options.config.voterCount = 5;
        session = std::make_unique<LiveSession>(options, host, theme, language, LiveSession::ReopenCallback());
        QApplication::processEvents();
        QCOMPARE(host.winId(), windowId);
        QCOMPARE(host.geometry(), QRect(30, 40, 1100, 690));
        QCOMPARE(session->window().size(), QSize(1100, 690));
        QCOMPARE(session->window().frame().currentView()->findChild<QWidget*>(QStringLiteral("picture")),
                 host.focusWidget());
        int windows = 0;
        for (const QWidget* each : QApplication::topLevelWidgets())
            windows += each->isVisible() ? 1 : 0;
        QCOMPARE(windows, 1);
    }

    void shrinksSavedGeometryToFitScreen() {
        const test::TemporarySettings settings;
        const QRect screen = QApplication::primaryScreen()->availableGeometry();
        HostWindow large;
        QWidget first;
        large.setContent(first);
        large.resize(screen.size() + QSize(160, 180));
        large.saveGeometryToSettings();
        HostWindow small;
        QWidget second;
        small.setContent(second);
        // The frame of a screen-sized window extends beyond the screen.
        QVERIFY(screen.adjusted(-5, -5, 5, 5).contains(small.frameGeometry()));
    }

    /// The main window can reject the close event to ask about unsaved work.
    void closesOnlyIfMainWindowAccepts() {
        const test::TemporarySettings settings;
        struct Unsaved : QWidget {
            bool saved = false;
            void closeEvent(QCloseEvent* event) override { event->setAccepted(saved); }
        };
        HostWindow host;
        Unsaved inside;
        host.setContent(inside);
        QVERIFY(!host.close() && host.isVisible());
        inside.saved = true;
        QVERIFY(host.close() && !host.isVisible());
    }
};

QTEST_MAIN(TestHostWindow)

}  // namespace tst_host_window

#include "tst_host_window.moc"
