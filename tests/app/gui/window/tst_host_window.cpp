// Tests the top-level window, which keeps its position and size when the ensemble is replaced.
#include <QApplication>
#include <QLineEdit>
#include <QScreen>
#include <QTest>

#include "app/gui/ui/widgets/window_placement.h"
#include "app/gui/window/host_window.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/windows.h"

namespace tst_host_window {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;

class TestHostWindow : public QObject {
    Q_OBJECT
private slots:
    void anotherEnsembleOpensInTheSameWindow() {
        test::LiveWindow app;
        app.start();
        HostWindow& host = app.host();
        test::showWindow(host);
        QCOMPARE(app.window().window(), &host);

        const QRect chosenByUser(30, 40, 1100, 690);
        host.setGeometry(chosenByUser);
        EVENTUALLY_COMPARE(app.window().size(), chosenByUser.size());
        const WId windowId = host.winId();

        app.options.config.voterCount = 5;
        app.start();
        QApplication::processEvents();
        QCOMPARE(host.winId(), windowId);
        QCOMPARE(host.geometry(), chosenByUser);
        QCOMPARE(app.window().size(), chosenByUser.size());
        QCOMPARE(app.frame().currentView()->findChild<QWidget*>(u"picture"_s), host.focusWidget());
        QCOMPARE(std::ranges::count_if(QApplication::topLevelWidgets(), &QWidget::isVisible), 1);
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
        QVERIFY((screen + (QMargins() + ui::WindowBorder)).contains(small.frameGeometry()));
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
        QVERIFY(!host.close());
        QVERIFY(host.isVisible());

        inside.saved = true;
        QVERIFY(host.close());
        QVERIFY(!host.isVisible());
    }
};

QTEST_MAIN(TestHostWindow)

}  // namespace tst_host_window

#include "tst_host_window.moc"
