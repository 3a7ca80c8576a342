// Tests that the main window stays, and only its run is replaced.
#include <QApplication>
#include <QComboBox>
#include <QMessageBox>
#include <QScreen>
#include <QSettings>
#include <QSignalSpy>
#include <QTest>

#include "app/gui/ui/widgets/window_placement.h"
#include "app/gui/window/run_files.h"
#include "tests/support/windows.h"

namespace tst_session_switcher {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;

class TestSessionSwitcher : public QObject {
    Q_OBJECT
private slots:
    void anotherEnsembleOpensInTheSameWindow() {
        test::LiveWindow app;
        app.start();
        MainWindow& window = app.window();
        test::showWindow(window);

        const QRect chosenByUser(30, 40, 1100, 690);
        window.setGeometry(chosenByUser);
        EVENTUALLY_COMPARE(app.frame().size(), chosenByUser.size());

        app.options.config.voterCount = 5;
        app.start();
        QApplication::processEvents();
        QCOMPARE(window.geometry(), chosenByUser);
        QCOMPARE(app.frame().currentView()->findChild<QWidget*>(u"picture"_s), window.focusWidget());
        QCOMPARE(std::ranges::count_if(QApplication::topLevelWidgets(), &QWidget::isVisible), 1);
    }

    void tabsWithoutRunStayAndOthersAreReplaced() {
        test::LiveWindow app;
        app.start();
        const QList<ui::Tab> tabs = app.frame().tabs();
        QList<QPointer<QWidget>> views;
        for (const ui::Tab& tab : tabs)
            views << app.frame().view(tab.name);

        app.start();
        QStringList kept;
        for (qsizetype i = 0; i < tabs.size(); ++i) {
            QCOMPARE(app.frame().tabs().at(i).name, tabs.at(i).name);
            if (views.at(i)) kept << tabs.at(i).name;
        }
        QCOMPARE(kept, u"start compare clusters"_s.split(u' '));
    }

    /// The run is replaced from every tab and with every panel, also while presenting.
    void replacedRunsLeaveNothingBehind() {
        test::LiveWindow app;
        app.start();
        const auto visitEverything = [&app] {
            for (const Protocol protocol : AllProtocols) {
                app.options.config = {.protocol = protocol};
                for (int tab = 0; tab < app.frame().tabs().size(); ++tab) {
                    app.setPresenting(tab % 2 == 1);
                    for (const ui::Panel& panel : app.panels().panels())
                        app.panels().open(panel.name);
                    app.frame().open(tab);
                    app.start();
                    QCOMPARE(app.isPresenting(), tab % 2 == 1);
                    QCOMPARE(app.run().viewState.isPresenting(), app.isPresenting());
                }
            }
        };
        const auto counts = [&app] {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            return QList{app.window().findChildren<QObject*>().size(), app.window().actions().size(),
                         app.window().presenterMode().shortcuts().size()};
        };

        visitEverything();
        const QList<qsizetype> before = counts();
        visitEverything();
        QCOMPARE(counts(), before);
    }

    void shrinksSavedGeometryToFitScreen() {
        test::LiveWindow app;
        const QRect screen = QApplication::primaryScreen()->availableGeometry();
        QWidget large;
        large.resize(screen.size() + QSize(160, 180));
        QSettings().setValue(WindowGeometryKey, large.saveGeometry());

        app.start();
        // The frame of a screen-sized window extends beyond the screen.
        QVERIFY((screen + (QMargins() + ui::WindowBorder)).contains(app.window().frameGeometry()));
    }

    void newLanguageOffersRestartThatProtectsUnsavedText() {
        test::LiveWindow app;
        app.start();
        app.window().runFiles().setUnsavedEditsProvider([] { return u"/draft"_s; });
        app.window().showSettings();
        QVERIFY(!app.child("settingsRestart").isVisible());

        QTest::keyClick(&app.child<QComboBox>("settingsLanguage"), Qt::Key_End);
        QCOMPARE(Preferences::language(), u"zh_CN"_s);
        QVERIFY(app.child("settingsRestart").isVisible());

        const QSignalSpy closed(&app.window(), &MainWindow::closed);
        app.click("settingsRestart");
        QVERIFY(closed.isEmpty());

        const auto& question = app.child<QMessageBox>("discardText");
        for (QAbstractButton* button : question.buttons())
            if (question.buttonRole(button) == QMessageBox::DestructiveRole) button->click();
        QCOMPARE(closed.value(0), QVariantList{true});
    }
};

QTEST_MAIN(TestSessionSwitcher)

}  // namespace tst_session_switcher

#include "tst_session_switcher.moc"
