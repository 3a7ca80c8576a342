// Tests the main window without a backend: its menus, keys, panels, layout and presenter mode.
#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QCloseEvent>
#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTabWidget>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QToolButton>
#include <QToolTip>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/gui/tabs/debug/fault_test/fault_test_page.h"
#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/ui/widgets/large_button.h"
#include "app/gui/views/faults/network_shapes.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/views/sequence/sequence_diagram.h"
#include "app/gui/views/timeline/time_band.h"
#include "app/gui/views/txn_log/log_grid.h"
#include "app/gui/window/run_files.h"
#include "tests/support/debug_pages.h"
#include "tests/support/dialogs.h"
#include "tests/support/painted_text.h"
#include "tests/support/sliced_work.h"
#include "tests/support/timers.h"
#include "tests/support/windows.h"

namespace tst_main_window {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

/// Returns all actions in the menus and their submenus.
QList<QAction*> entriesOf(const QList<QAction*>& actions) {
    QList<QAction*> out;
    for (QAction* action : actions) {
        if (action->isSeparator()) continue;
        if (action->menu()) {
            out += entriesOf(action->menu()->actions());
        } else {
            out.append(action);
        }
    }
    return out;
}

QString describe(const QWidget& widget) {
    return QDebug::toString(&widget) + u" is now at "_s + QDebug::toString(widget.geometry());
}

/// Returns the menu item with this shortcut, or null.
QAction* menuItem(test::OfflineWindow& app, const char* keys) {
    for (QAction* each : entriesOf(app.frame().mainMenu().actions()))
        if (each->shortcut() == QKeySequence(QLatin1String(keys))) return each;
    return nullptr;
}

void triggerShortcut(test::OfflineWindow& app, const char* keys) {
    QVERIFY2(menuItem(app, keys), keys);
    menuItem(app, keys)->trigger();
}

void clickPanelTab(test::OfflineWindow& app, const QString& name) {
    test::finishLayout();
    const QList<Panel>& panels = app.panels().panels();
    const auto index = std::ranges::find(panels, name, &Panel::name) - panels.begin();
    auto& tabs = app.child<QTabBar>("panelTabs");
    test::click(tabs, tabs.tabRect(static_cast<int>(index)).center());
}

}  // namespace

class TestMainWindow : public QObject {
    Q_OBJECT
private slots:
    /// The AP store has the same tabs as ZAB, but no recipes.
    void apStoreKeepsAllTabs() {
        const auto titlesOf = [](const WindowFrame& frame) {
            QStringList out;
            for (const Tab& each : frame.tabs())
                out << each.title;
            return out;
        };

        const QStringList zabTitles = titlesOf(test::OfflineWindow().frame());
        test::SimulatedWindow app({.protocol = Protocol::Eventual});
        QCOMPARE(titlesOf(app.frame()), zabTitles);
        QVERIFY(!app.child("showRecipes").isEnabled());

        app.window().openPage(u"recipes"_s);
        QCOMPARE(app.window().currentPage(), u"explore"_s);
    }

    void recipesViewChangesRunOnlyOnRequest() {
        test::OfflineWindow app;
        app.click("showRecipes");
        EVENTUALLY_VERIFY(app.child("recipeBegin").isVisible());
        QVERIFY(app.child("lockAdd").isVisible());
        QVERIFY(!app.child("largeWrite").isVisible());
        QVERIFY(app.submitted.empty());

        app.click("recipeBegin");
        QCOMPARE(app.submitted, QStringList{u"recipe lock /lock"_s});

        app.click("showTopology");
        QVERIFY(!app.child("lockAdd").isVisible());
        QVERIFY(app.child("largeWrite").isVisible());
    }

    /// Every menu item is reachable from the keyboard, through a shortcut or through mnemonics.
    void everyActionIsReachableFromTheKeyboard() {
        test::OfflineWindow app;
        QStringList unreachable;
        for (const QAction* menu : app.frame().mainMenu().actions()) {
            QVERIFY2(menu->text().contains(u'&'), qPrintable(menu->text()));
            for (const QAction* entry : entriesOf(menu->menu()->actions())) {
                QVERIFY(!entry->text().isEmpty());
                if (!entry->text().contains(u'&') && entry->shortcut().isEmpty()) unreachable << entry->text();
            }
        }
        QVERIFY2(unreachable.isEmpty(), qPrintable(unreachable.join(u", "_s)));
    }

    /// Qt ignores a shortcut that is also the mnemonic of a widget.
    void noMnemonicTakesShortcutOfMenu() {
        test::OfflineWindow app;
        for (const Panel& panel : app.panels().panels())
            app.openPanel(panel.name);
        QStringList texts;
        for (const QAbstractButton* button : app.window().findChildren<QAbstractButton*>())
            texts << button->text();
        for (const QLabel* label : app.window().findChildren<QLabel*>())
            if (label->buddy()) texts << label->text();
        for (const QTabBar* bar : app.window().findChildren<QTabBar*>())
            for (int i = 0; i < bar->count(); ++i)
                texts << bar->tabText(i);
        QStringList shared;
        for (const QString& text : std::as_const(texts))
            if (QKeySequence::mnemonic(text) == QKeySequence(u"Alt+M"_s)) shared << text;
        QVERIFY2(shared.isEmpty(), qPrintable(shared.join(u", "_s)));
    }

    /// Space only pauses and resumes, regardless of which button or combo box has focus. Enter activates the focused
    /// button. A text field receives the space character.
    void spacePausesWithoutActivatingButtons() {
        test::OfflineWindow app;
        int toggles = 0;
        app.openPanel("faults");
        for (QWidget* each : app.window().findChildren<QWidget*>()) {
            const bool isButton = qobject_cast<QAbstractButton*>(each) || qobject_cast<QComboBox*>(each);
            if (!isButton || !each->isVisible() || !each->isEnabled() || each->focusPolicy() == Qt::NoFocus) continue;
            auto* box = qobject_cast<QComboBox*>(each);
            if (box && box->isEditable()) continue;
            each->setFocus();
            const bool paused = app.window().playbackController().speedSetting().paused;
            QTest::keyClick(each, Qt::Key_Space);
            QVERIFY2(app.window().playbackController().speedSetting().paused != paused, qPrintable(each->objectName()));
            QVERIFY2(app.submitted.empty(), qPrintable(each->objectName()));
            ++toggles;
        }
        QVERIFY(toggles > 8);

        app.openPanel("events");
        auto& line = app.child<QLineEdit>("console");
        line.setFocus();
        const bool paused = app.window().playbackController().speedSetting().paused;
        QTest::keyClick(&line, Qt::Key_Space);
        QCOMPARE(line.text(), u" "_s);
        QCOMPARE(app.window().playbackController().speedSetting().paused, paused);

        line.clear();
        app.openPanel("faults");
        auto& apply = app.child<QPushButton>("faultApply");
        apply.setFocus();
        QTest::keyClick(&apply, Qt::Key_Return);
        QCOMPARE(app.submitted.size(), 1);
    }

    void faultButtonsDoNotTakeFocus() {
        test::OfflineWindow app;
        app.openPanel("faults");
        auto* before = app.window().focusWidget();
        QVERIFY(before);

        for (auto* button : app.child("faultPalette").findChildren<QAbstractButton*>()) {
            if (!button->isVisible() || !button->isEnabled() || button->objectName() == u"faultBothWays") continue;
            test::click(*button);
            QCOMPARE(app.window().focusWidget(), before);
        }
        QVERIFY(!app.submitted.empty());
    }

    void menuItemsSubmitCommands() {
        test::OfflineWindow app;
        triggerShortcut(app, "Ctrl+Shift+L");
        triggerShortcut(app, "Ctrl+Shift+H");
        QCOMPARE(app.submitted, (QStringList{u"kill leader"_s, u"heal all"_s}));
    }

    void mainButtonsSubmitCommands() {
        test::OfflineWindow app;
        const auto click = [&](const char* name) {
            app.submitted.clear();
            emit app.live.refreshRequested();
            test::click(app.child<LargeButton>(name), {20, 20});
            return app.submitted;
        };

        QCOMPARE(click("largeWrite"), (QStringList{u"client you at all"_s, u"client you: create /hello \"a\""_s}));
        QCOMPARE(click("largeWrite"), QStringList{u"client you: set /hello \"b\""_s});
        QCOMPARE(click("largeCrash"), QStringList{u"kill leader"_s});
        QCOMPARE(click("largeSplit"), QStringList{u"cut minority<->majority"_s});
        QVERIFY(!app.child<LargeButton>("largeHeal").isEnabled());  // no active faults
    }

    void partitionButtonAndItsPresetShareEnabledState() {
        test::OfflineWindow app;
        const auto enabledStates = [&] {
            emit app.live.refreshRequested();
            const auto shapes = app.child<LargeButton>("largeSplit").menu()->actions();
            const auto* preset = shapes.at(static_cast<int>(NetworkShape::Partition));
            return std::pair(preset->isEnabled(), app.child<LargeButton>("largeSplit").isEnabled());
        };

        QCOMPARE(enabledStates(), std::pair(true, true));
        app.seek(40ms);  // in history, before a leader is elected
        QCOMPARE(enabledStates(), std::pair(false, false));

        app.viewState.setCursor({});
        QCOMPARE(enabledStates(), std::pair(true, true));
    }

    /// A notice does not cover the caption or move any widget. A click dismisses it.
    void noticeDoesNotChangeLayout() {
        test::OfflineWindow app;
        const auto geometries = [&] {
            QList<QRect> out;
            for (const QWidget* each : app.frame().findChildren<QWidget*>())
                if (each->isVisible() && !each->objectName().startsWith(u"notice")) out << each->geometry();
            return out;
        };

        QApplication::processEvents();
        const auto before = geometries();
        const CaptionContent caption = app.child<CaptionBar>().caption();
        emit app.live.noticePosted(u"port 2181 is in use, so clients connect from port 2191 on"_s);
        QApplication::processEvents();
        auto& bar = app.child<NoticeBar>();
        QVERIFY(bar.notice().startsWith(u"Port 2181"_s));
        QVERIFY(app.child<CaptionBar>().caption() == caption);
        QCOMPARE(geometries(), before);

        test::click(test::child(bar, "noticeClose"));
        QVERIFY(bar.notice().isEmpty());
    }

    void switchingTabClearsNotice() {
        test::OfflineWindow app;
        emit app.live.noticePosted(u"there is no leader"_s);
        test::fireTimer(app.window(), "sameActionTimer");  // The switch is not the action that caused the notice.
        app.openTab("learn");
        QCOMPARE(app.child<NoticeBar>().notice(), QString());
    }

    void presenterModeCanBeExitedWithMouse() {
        test::OfflineWindow app;
        auto& leave = app.child<QPushButton>("leaveStage");
        QVERIFY(!leave.isVisible());

        app.setPresenting(true);
        QVERIFY(!leave.isVisible());
        QTest::mouseMove(app.window().windowHandle(), {301, 2});
        QApplication::processEvents();
        QVERIFY(leave.isVisible());
        QVERIFY(app.window().rect().contains(QRect(leave.mapTo(&app.window(), QPoint()), leave.size())));

        test::click(leave);
        QVERIFY(!app.isPresenting());
        QVERIFY(!leave.isVisible());
    }

    void savedRunIsNamedAfterItsFile() {
        SimulatorBackendOptions options;
        options.scenario.emplace();
        options.scenario->name = {"A run of seed 1"};
        options.scenario->file = "/runs/Friday workshop.scenario";
        QCOMPARE(windowInfoFor(options).title.text, std::string("A run of seed 1"));
        options.isReplay = true;
        QCOMPARE(windowInfoFor(options).title.text, std::string("Friday workshop"));
    }

    void opensScenariosAndSavedRuns() {
        test::OfflineWindow app;
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"some.scenario"_s);
        QSignalSpy chosen(&app.window().runFiles(), &RunFiles::openRequested);
        for (const bool repeat : {false, true}) {
            QVERIFY(writeScenario(file, repeat ? u"kill 1\nview\n"_s : u"kill 1\n"_s).ok());
            triggerShortcut(app, "Ctrl+O");
            test::answerFileDialog(file);
            QCOMPARE(chosen.count(), 1);
            const auto what = std::get<ScenarioFile>(chosen.takeFirst().at(0).value<OpenRequest>());
            QCOMPARE(QFileInfo(QString::fromStdString(what.scenario.file)), QFileInfo(file));
            QCOMPARE(what.shouldReplay, repeat);
        }
    }

    /// Every file dialog opens in the folder of the most recently used file, regardless of its type. The folder of the
    /// built-in scenarios is ignored because users do not save there.
    void fileDialogsShareLastFolder() {
        test::OfflineWindow app;
        const QTemporaryDir folder;
        rememberFolderOf(folder.filePath(u"some.png"_s));
        rememberFolderOf(builtInScenarioDirectory() + u"/zab_overview.scenario"_s);
        app.window().runFiles().setInitialOptions(EnsembleOptions{});
        const auto initialFolder = [](const std::function<void()>& openDialog) {
            QString initial;
            QTimer poll;
            connect(&poll, &QTimer::timeout, &poll, [&] {
                auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
                if (!dialog) return;
                initial = dialog->directory().path();
                dialog->reject();
            });
            poll.start(0);
            openDialog();
            (void)test::eventually([&] { return !initial.isEmpty(); });
            return initial;
        };

        app.panels().panel(u"charts"_s);
        app.openPanel("znodes");
        app.viewState.selectZnode(u"/"_s);
        QStringList triggered;
        for (QAction* each : app.window().findChildren<QAction*>()) {
            const bool saves = each->objectName() == u"exportConfigs" || each->objectName() == u"znodeExport" ||
                               each->text() == u"Save as &PNG..." || each->shortcut() == QKeySequence(u"Ctrl+O"_s);
            if (!saves) continue;
            triggered << each->text();
            QVERIFY2(each->isEnabled(), qPrintable(each->text()));
            QCOMPARE(QDir(initialFolder([each] { each->trigger(); })), QDir(folder.path()));
        }
        QCOMPARE(triggered.size(), 4);
        QCOMPARE(QDir(initialFolder([&] { app.window().runFiles().save(u"kill 1\n"_s); })), QDir(folder.path()));
    }

    void savesRunToSelectedFile() {
        test::OfflineWindow app;
        QSignalSpy asked(&app.window().runFiles(), &RunFiles::scenarioTextRequested);
        triggerShortcut(app, "Ctrl+Shift+S");
        QCOMPARE(asked.count(), 1);

        const QTemporaryDir folder;
        app.window().runFiles().save(u"at 3s kill leader\n"_s);
        test::answerFileDialog(folder.filePath(u"mine.scenario"_s));
        const auto saved = readScenario(folder.filePath(u"mine.scenario"_s));
        QVERIFY(saved.ok());
        QCOMPARE(saved->steps.size(), 2UZ);
    }

    /// Closing the window quits the application.
    void closingQuits() {
        test::OfflineWindow app;
        QSignalSpy closed(&app.window(), &MainWindow::closed);
        QCloseEvent whileQuitting;
        whileQuitting.ignore();
        connect(&app.window(), &MainWindow::closed, this,
                [&] { QCoreApplication::sendEvent(&app.window(), &whileQuitting); });
        QVERIFY(!app.window().close());  // only emits closed(); the application then quits and closes the window
        QCOMPARE(closed.count(), 1);
        QVERIFY(whileQuitting.isAccepted());
    }

    /// The window closes only after the unsaved commands have been kept, unless the ensemble has failed.
    void quitKeepsUnsavedCommands() {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"kill.scenario"_s);
        QVERIFY(writeScenario(file, u"by user\nat 2s kill leader\nwait 1ms\n"_s).ok());

        test::OfflineWindow app(playScenario(file, test::Time(2500ms)).value());
        QSignalSpy closed(&app.window(), &MainWindow::closed);
        const QSignalSpy asked(&app.window().runFiles(), &RunFiles::scenarioTextRequested);

        for (QAction* each : entriesOf(app.frame().mainMenu().actions()))
            if (each->text() == u"&Quit") each->trigger();
        QCOMPARE(asked.count(), 1);
        QCOMPARE(closed.count(), 0);

        app.live.setFailureReason(u"backend failure"_s);  // A backend that has failed never responds.
        QCOMPARE(closed.count(), 1);
    }

    void znodesOfStoppedClusterAreReadOnly() {
        test::OfflineWindow app;
        const auto& reason = app.child<QLabel>("znodeReadOnly");
        QVERIFY(!reason.text().contains(u"has ended"));

        app.live.setCapabilities({.runsInBackground = true});
        app.live.setFailureReason(u"the cluster was stopped"_s);
        QVERIFY(reason.text().contains(u"has ended"));
    }

    /// A change in the menu appears in the settings dialog, and vice versa.
    void settingsDialogAndMenuStayInSync() {
        test::OfflineWindow app;
        triggerShortcut(app, "Ctrl+,");
        auto& themeBox = app.child<QComboBox>("settingsTheme");
        QVERIFY(themeBox.isVisible());

        QTest::keyClick(&themeBox, Qt::Key_End);  // selects "dark", the last entry
        QCOMPARE(app.uiSettings.theme.themeName(), u"dark"_s);
        auto& motion = app.child<QCheckBox>("settingsMotion");
        for (int i = 0; i < 2; ++i) {
            QTest::keyClick(&motion, Qt::Key_Space);
            QCOMPARE(app.live.appearance().reducedMotion, motion.isChecked());
            QCOMPARE(Preferences().reducedMotion(), motion.isChecked());
        }
    }

    /// The window fits a 1280x720 screen. Its minimum size is 800x500.
    void fitsSmallScreen_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << u"en"_s;
        QTest::newRow("zh_CN") << u"zh_CN"_s;
    }
    void fitsSmallScreen() {
        QFETCH(QString, language);
        test::OfflineWindow app(test::OfflineWindow::playOverview(), language);
        const QSize minimum = app.frame().minimumSizeHint();
        QVERIFY2(minimum.width() <= 800 && minimum.height() <= 500,
                 qPrintable(u"%1x%2"_s.arg(minimum.width()).arg(minimum.height())));

        app.window().resize(1280, 720);
        EVENTUALLY_COMPARE(app.window().size(), QSize(1280, 720));
        const auto& topology = app.child("picture");
        const auto& sequence = app.child<SequenceDiagram>();
        const auto& log = app.child<LogGrid>();
        auto& band = app.child<TimeBand>();
        EVENTUALLY_VERIFY2(topology.height() >= 300, qPrintable(QString::number(topology.height())));
        QVERIFY(log.isVisible());
        QVERIFY(!sequence.isVisible());
        QVERIFY(log.gridGeometry().contentHeight() <= log.viewport()->height());
        EVENTUALLY_COMPARE(app.frame().height() - app.frame().body().geometry().bottom() - 1, 114);

        QTest::mouseDClick(&band, Qt::LeftButton, {}, {20, 20});
        EVENTUALLY_VERIFY(sequence.isVisible() && !topology.isVisible());
        EVENTUALLY_VERIFY(sequence.sequenceGeometry().rowsPerPage() >= 18);

        triggerShortcut(app, "Ctrl+D");
        EVENTUALLY_VERIFY(!sequence.isVisible() && log.isVisible());
        app.click("logTitle");
        EVENTUALLY_VERIFY(!log.isVisible() && topology.height() >= 420);
    }

    void initialSizeFitsScreen() {
        test::OfflineWindow app;
        const QSize screen = app.window().screen()->availableSize();
        QVERIFY(app.window().width() <= screen.width());
        QVERIFY(app.window().height() <= screen.height());
    }

    /// Activity of the ensemble or its clients never moves or resizes a widget.
    void layoutIsStableDuringActivity() {
        test::SimulatedWindow app;
        const auto runCommand = [&](const std::string& text) {
            app.execute(text);
            app.pass(3s);
            emit app.live.refreshRequested();
            test::finishLayout();
        };

        app.pass(3s);
        runCommand("client ada at all");
        runCommand("client ada: create /a \"x\"");
        const auto geometries = [&] {
            QHash<QWidget*, QRect> out;
            for (QWidget* each : app.window().findChildren<QWidget*>()) {
                bool scrolls = false;
                for (QWidget* ancestor = each->parentWidget(); ancestor; ancestor = ancestor->parentWidget())
                    scrolls = scrolls || qobject_cast<QAbstractScrollArea*>(ancestor);
                const bool followsText = each->objectName() == u"sentenceWhy";
                if (each->isVisible() && !scrolls && !followsText) out.insert(each, each->geometry());
            }
            out.insert(&app.window(), app.window().geometry());
            return out;
        };

        const std::string longName(255, 'n');
        std::string multi = "client ada: multi ";
        for (int i = 0; i < 400; ++i)
            multi += (i > 0 ? "; " : "") + std::string("create /") + std::to_string(i) + longName.substr(4) + " \"x\"";

        QStringList moved;
        int number = 0;
        for (const Panel& panel : app.panels().panels()) {
            app.openPanel(panel.name);
            const auto before = geometries();
            const std::string path = "/" + std::to_string(++number) + longName.substr(2);
            runCommand("client ada: create " + path + " \"" + std::string(900'000, 'v') + "\"");
            if (number == 1) runCommand(multi);
            app.viewState.selectZnode(QString::fromStdString(path));
            runCommand("client ada: set /a \"" + std::string(3000, 'w') + "\"");
            const auto after = geometries();
            for (const auto& [widget, geometry] : before.asKeyValueRange())
                if (after.value(widget, geometry) != geometry) moved << panel.name + u": "_s + describe(*widget);
        }
        QVERIFY2(moved.isEmpty(), qPrintable(moved.join(u'\n')));
    }

    /// Esc returns focus to the topology view.
    void tabsShowOnePanelAtATime() {
        test::OfflineWindow app;
        PanelColumn& panels = app.panels();
        app.window().resize(1280, 720);
        test::finishLayout();
        QVERIFY(panels.openPanel().isEmpty());
        const int topologyWidth = app.child("picture").width();

        test::click(app.child("openPanels"));
        QCOMPARE(panels.openPanel(), u"znodes"_s);
        QCOMPARE(app.child("picture").width(), topologyWidth - FrameBody::DefaultPanelWidth);
        QVERIFY(!app.child("openPanels").isVisible());

        clickPanelTab(app, u"events"_s);
        QCOMPARE(panels.openPanel(), u"events"_s);
        QVERIFY(!panels.panel(u"znodes"_s)->isVisible());
        test::child(*panels.panel(u"events"_s), "eventShowAll").setFocus();
        QTest::keyClick(app.window().focusWidget(), Qt::Key_Escape);
        QCOMPARE(app.window().focusWidget()->objectName(), u"picture"_s);

        app.choose("showOptions", "showPanels");
        QVERIFY(panels.openPanel().isEmpty());
        QCOMPARE(app.child("picture").width(), topologyWidth);

        test::click(app.child("openPanels"));
        QCOMPARE(panels.openPanel(), u"events"_s);
    }

    void manualDeliveryShowsPendingMessagesInEventsPanel() {
        test::OfflineWindow app;
        app.openPanel("events");
        const auto& messages = app.child("inbox");
        QVERIFY(!messages.isVisible());

        app.live.setSpeedSetting({.manualDelivery = true});
        QVERIFY(messages.isVisible());

        triggerShortcut(app, "F6");  // The console is on the other page.
        QVERIFY(!messages.isVisible());
    }

    void startOpensFaultTest() {
        test::OfflineWindow app;
        app.openTab("start");
        app.click("startFaultTest");
        QVERIFY(app.child<FaultTestPage>().isVisible());
        QCOMPARE(app.window().focusWidget()->objectName(), u"faultTest-command"_s);
    }

    /// The Debug tab temporarily takes over the Znodes panel.
    void restoresPanelAfterTabWithoutPanels() {
        test::OfflineWindow app;
        WindowFrame& frame = app.frame();
        app.openPanel("znodes");
        for (const QString& other : {u"start"_s, u"debug"_s}) {
            frame.open(other);
            if (other == u"debug") test::openDebugPage(app.window(), "showPrograms");
            QVERIFY(frame.panelColumn().openPanel().isEmpty());
            frame.open(u"learn"_s);
            frame.open(u"explore"_s);
            QCOMPARE(frame.panelColumn().openPanel(), u"znodes"_s);
            QVERIFY(frame.panelColumn().panel(u"znodes"_s)->isVisible());
        }
    }

    /// When a panel closes, focus moves to the panel that replaces it, or to the topology view.
    void focusFollowsPanels() {
        test::OfflineWindow app;
        PanelColumn& panels = app.panels();
        const auto click = [&](const QString& name) { clickPanelTab(app, name); };
        app.openPanel("events");
        for (const Panel& panel : panels.panels()) {
            click(u"events"_s);
            app.child("eventShowAll").setFocus();
            if (panel.name == u"events") continue;
            click(panel.name);
            const auto* frame = app.find(u"panel_"_s + panel.name);
            QVERIFY2(frame == app.window().focusWidget() || frame->isAncestorOf(app.window().focusWidget()),
                     qPrintable(panel.name));
            QTest::keyClick(app.window().focusWidget(), Qt::Key_Escape);
            QCOMPARE(app.window().focusWidget()->objectName(), u"picture"_s);
        }

        click(u"events"_s);
        app.child("eventShowAll").setFocus();
        app.trigger("showPanels");
        QCOMPARE(app.window().focusWidget()->objectName(), u"picture"_s);
    }

    /// In a window that is 720 pixels high, a panel gets at least 473 pixels below its tab. A taller panel would get an
    /// outer scroll bar in addition to the scroll bars of its lists.
    void everyPanelFitsASmallWindow() {
        test::OfflineWindow app;
        constexpr int MaxHeight = 473;
        QStringList tooTall;
        for (const Panel& panel : app.panels().panels()) {
            app.openPanel(panel.name);
            QWidget* content = app.panels().panel(panel.name);
            for (auto* tabs : content->findChildren<QTabWidget*>())
                for (int i = 0; i < tabs->count(); ++i)
                    tabs->setCurrentIndex(i);
            // The column changes its width between panels, and the charts adapt to it at their next refresh.
            const auto height = [content] { return content->minimumSizeHint().height(); };
            if (!test::eventually([&] { return height() <= MaxHeight; }))
                tooTall << u"%1: %2"_s.arg(panel.name).arg(height());
        }
        QVERIFY2(tooTall.isEmpty(), qPrintable(tooTall.join(u", "_s)));
    }

    /// The topology view zooms only while it is visible and no text field has focus.
    void zoomAppliesOnlyToFocusedView() {
        test::OfflineWindow app;
        const auto screenshot = [&] { return app.frame().view(u"explore"_s)->grab().toImage(); };
        app.live.setAppearance({app.uiSettings.theme.theme(), true});
        app.openPanel("events");
        app.child("eventFilter").setFocus();
        app.seek(300ms);  // the view is static while it shows history
        QImage before;
        const auto isStable = [&] { return screenshot() == std::exchange(before, screenshot()); };
        EVENTUALLY_VERIFY(isStable());

        triggerShortcut(app, "Ctrl++");
        QVERIFY(screenshot() == before);
        app.openTab("start");
        triggerShortcut(app, "Ctrl++");
        app.openTab("explore");
        app.openPanel("events");
        // A focused topology view would draw a focus ring.
        app.child("eventFilter").setFocus();
        EVENTUALLY_VERIFY(screenshot() == before);

        app.child("picture").setFocus();
        triggerShortcut(app, "Ctrl++");
        QVERIFY(screenshot() != before);
    }

    /// A click selects an event. A double-click or Enter moves the cursor to it.
    void activatingEventMovesCursor() {
        test::OfflineWindow app;
        app.openPanel("events");
        auto& events = app.child<QTableView>("eventTable");
        const auto centerOf = [&events](int row) { return events.visualRect(events.model()->index(row, 0)).center(); };
        events.scrollToTop();
        test::click(*events.viewport(), centerOf(1));
        const quint64 clicked = app.viewState.selectedRecord();
        QVERIFY(clicked != 0);
        QVERIFY(!app.viewState.cursor());

        QTest::mouseDClick(events.viewport(), Qt::LeftButton, {}, centerOf(1));
        QCOMPARE(app.viewState.cursor(), (Cursor{app.index.records().at(clicked).at, clicked}));
        events.selectRow(2);
        QTest::keyClick(&events, Qt::Key_Return);
        QCOMPARE(app.viewState.cursor()->recordSeq, app.viewState.selectedRecord());
        QVERIFY(app.viewState.selectedRecord() != clicked);

        test::click(app.child("timeLive"));
        QVERIFY(!app.viewState.cursor());
    }

    void goToLiveClearsSelectedEvent() {
        test::OfflineWindow app;
        app.openPanel("events");
        auto& events = app.child<QTableView>("eventTable");
        events.selectRow(2);
        app.seek(300ms);
        QVERIFY(app.viewState.selectedRecord() != 0);

        test::click(app.child("timeLive"));
        QCOMPARE(app.viewState.selectedRecord(), quint64{0});
        QVERIFY(!events.selectionModel()->hasSelection());
        QCOMPARE(events.verticalScrollBar()->value(), events.verticalScrollBar()->maximum());
    }

    /// A detached panel leaves the column. Clicking its tab docks it again.
    void panelCanBeDetached() {
        test::OfflineWindow app;
        PanelColumn& panels = app.panels();
        app.openPanel("faults");
        app.choose("showOptions", "panelWindow");
        QCOMPARE(panels.openPanel(), u"znodes"_s);
        const QPointer<QWidget> detached = panels.panel(u"faults"_s)->window();
        QVERIFY(detached != &app.window());
        QVERIFY(detached->isVisible());

        test::showWindow(*detached);
        QTest::keyClick(detached, Qt::Key_Space);
        QVERIFY(app.window().playbackController().speedSetting().paused);
        QVERIFY(detached->screen()->availableGeometry().contains(detached->frameGeometry()));

        QTest::keyClick(detached, Qt::Key_Escape);  // returns focus to the topology view
        QVERIFY(panels.panel(u"faults"_s)->isVisible());
        detached->close();
        QVERIFY(!panels.panel(u"faults"_s)->isVisible());

        clickPanelTab(app, u"faults"_s);
        QCOMPARE(panels.panel(u"faults"_s)->window(), &app.window());
        QVERIFY(panels.panel(u"faults"_s)->isVisible());
    }

    void viewsHistoryAndReturnsToLive() {
        test::OfflineWindow app;
        auto& goToLive = app.child<QAbstractButton>("timeLive");
        QVERIFY(!goToLive.isVisible());

        app.seek(300ms);
        QVERIFY(goToLive.isVisible());
        QCOMPARE(app.index.now().ms(), 300);
        QCOMPARE(app.child<QLabel>("timeShown").text(), u"0.300 s"_s);

        triggerShortcut(app, "Ctrl+Shift+L");
        QVERIFY(app.submitted.empty());  // no commands are sent while viewing history
        QVERIFY(!app.child<LargeButton>("largeWrite").isEnabled());

        test::click(goToLive);
        QVERIFY(app.index.isLive());
        QVERIFY(!goToLive.isVisible());
        QVERIFY(app.child<LargeButton>("largeWrite").isEnabled());
    }

    void presenterKeysWorkOnlyInPresenterMode() {
        test::OfflineWindow app;
        QTest::keyClick(&app.window(), Qt::Key_K);
        QVERIFY(app.submitted.empty());

        app.setPresenting(true);
        QVERIFY(!app.child("mainMenu").isVisible());
        QTest::keyClick(&app.window(), Qt::Key_K);
        QTest::keyClick(&app.window(), Qt::Key_H);
        QCOMPARE(app.submitted, (QStringList{u"kill leader"_s, u"heal all"_s}));

        QTest::keyClick(&app.window(), Qt::Key_W);
        QCOMPARE(app.submitted.back(), u"client you: create /hello \"a\""_s);
        QSignalSpy stepped(&app.window().playbackController(), &PlaybackController::stepMessageRequested);
        QTest::keyClick(&app.window(), Qt::Key_Right);
        QVERIFY(app.window().playbackController().speedSetting().paused);
        QCOMPARE(stepped.count(), 0);

        QTest::keyClick(&app.window(), Qt::Key_Right);
        QCOMPARE(stepped.count(), 1);
        QTest::keyClick(&app.window(), Qt::Key_L);
        emit app.frame().noticeCloseRequested();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        const test::TextRecorder caption(app.child<CaptionBar>());
        QVERIFY(std::ranges::any_of(caption.texts, [](const auto& each) { return each.text.contains(u"will crash"); }));
        QVERIFY(!app.child("rowWords").isVisible());

        QTest::keyClick(&app.window(), Qt::Key_D);
        QVERIFY(app.live.armedTriggerText().isEmpty());
        QTest::keyClick(&app.window(), Qt::Key_Escape);
        QVERIFY(!app.isPresenting());
        QVERIFY(app.child("mainMenu").isVisible());
    }

    void menuShortcutsWorkInPresenterMode() {
        test::OfflineWindow app;
        for (const bool on : {true, false}) {
            QTest::keyClick(&app.window(), Qt::Key_F5, Qt::ShiftModifier);
            QCOMPARE(app.isPresenting(), on);
        }
    }

    /// Presenter mode uses large fonts and shows the controls only on request. Leaving it restores the geometry
    /// and font of every widget.
    void leavingPresenterModeRestoresLayout() {
        test::OfflineWindow app;
        app.openPanel("faults");
        const auto state = [&] {
            test::finishLayout();
            QHash<QWidget*, std::pair<QRect, int>> out;
            for (QWidget* each : app.window().findChildren<QWidget*>())
                if (each->isVisible()) out.insert(each, {each->geometry(), each->fontInfo().pixelSize()});
            return out;
        };

        const auto before = state();
        const int usual = QFontInfo(QApplication::font()).pixelSize();
        app.setPresenting(true);
        state();
        QVERIFY(QFontInfo(QApplication::font()).pixelSize() * 4 >= usual * 5);
        QVERIFY(app.panels().openPanel().isEmpty());
        QVERIFY(!app.child("timeBand").isVisible());

        app.frame().revealBars();
        for (const QString& name : {u"timeBand"_s, u"timePause"_s, u"largeWrite"_s, u"sentenceBar"_s})
            QVERIFY2(app.child(name).isVisible(), qPrintable(name));
        app.setPresenting(false);
        const auto after = state();
        QCOMPARE(after.size(), before.size());

        QStringList changed;
        for (const auto& [widget, was] : before.asKeyValueRange())
            if (after.value(widget) != was)
                changed << (after.contains(widget) ? describe(*widget) : u"a widget is gone"_s);
        QVERIFY2(changed.isEmpty(), qPrintable(changed.join(u'\n')));
    }

    void presenterBarsAppearOnlyAtAnEdge() {
        test::OfflineWindow app;
        app.setPresenting(true);
        test::finishLayout();
        const auto& tabs = app.child("workspaces");
        const QSize stageSize = app.child("picture").size();

        QTest::mouseMove(app.window().windowHandle(), app.window().rect().center());
        QVERIFY(!tabs.isVisible());

        QTest::mouseMove(app.window().windowHandle(), QPoint(100, app.window().height() - 1));
        const auto& timeline = app.child("timeBand");
        QVERIFY(timeline.isVisible());
        QVERIFY(!tabs.isVisible());

        auto& caption = app.child<CaptionBar>("sentenceBar");
        const QPoint at = caption.textRect().center();
        QHelpEvent hover(QEvent::ToolTip, at, caption.mapToGlobal(at));
        QApplication::sendEvent(&caption, &hover);
        QVERIFY(!QToolTip::isVisible());

        QTest::mouseMove(app.window().windowHandle(), QPoint(100, 1));
        QVERIFY(tabs.isVisible());
        QVERIFY(app.child("largeWrite").isVisible());
        QVERIFY(!timeline.isVisible());
        test::finishLayout();
        QCOMPARE(app.child("picture").size(), stageSize);
    }

    void valuesOfRuleFitInSmallWindow() {
        test::OfflineWindow app;
        app.window().resize(1280, 640);
        app.openPanel("rules");
        const auto& values = app.child<QLabel>("ruleStep");
        EVENTUALLY_COMPARE(values.visibleRegion().boundingRect(), values.rect());
    }

    void rulesStayOpenInPresenterMode() {
        test::OfflineWindow app;
        app.setPresenting(true);
        QTest::keyClick(app.frame().currentView(), Qt::Key_U);
        app.frame().revealBars(Qt::TopEdge);
        QCOMPARE(app.panels().openPanel(), u"rules"_s);
        QVERIFY(app.child("panelClose").isVisible());

        app.openTab("compare");
        QVERIFY(app.panels().openPanel().isEmpty());
    }

    void bannerDoesNotAnswerFirstQuestion() {
        LessonPage question;
        question.question.text = "What happens?";
        WindowInfo info;
        info.lesson = std::make_shared<LessonState>(Lesson{u"lesson"_s, {}, {question}});
        test::OfflineWindow app(
            {.membership = Membership::ofSize(3, 0), .variant = ProtocolVariant::without({Rule::ZabCommitQuorum})},
            info);
        const auto& banner = app.child<QLabel>("ruleBanner");

        info.lesson->setPosition({1, LessonPosition::Stage::Question});
        QCOMPARE(banner.text(), u"The rule \"Commit quorum\" is off."_s);
        info.lesson->setPosition({1, LessonPosition::Stage::Explanation});
        QVERIFY(banner.isVisible());
        QVERIFY(banner.text().startsWith(u"The rule \"Commit quorum\" is off. The leader commits"));
    }

    void savedLayoutIgnoresPresenterMode() {
        test::OfflineWindow app;
        app.openPanel("rules");
        app.setPresenting(true);
        app.window().saveLayout();
        app.setPresenting(false);
        app.window().showRun({}, app.context);
        app.window().runViews().restorePanels();
        QCOMPARE(app.panels().openPanel(), u"rules"_s);
        QVERIFY(app.child("mainMenu").isVisible());
    }

    /// With a local cluster, actions that require virtual time are unavailable. Only the view can be paused.
    void localClusterDisablesVirtualTimeActions() {
        test::SimulatedWindow app({}, {{}, 0, u"one"_s, capabilitiesOf(LocalBackendOptions{})});
        for (const char* keys : {"F10", "F9", "F7"})
            QVERIFY2(!menuItem(app, keys) || !menuItem(app, keys)->isEnabled(), keys);
        QVERIFY(!menuItem(app, "Ctrl+Shift+S")->isEnabled());
        QVERIFY(menuItem(app, "Ctrl+Shift+L")->isEnabled());
        QVERIFY(menuItem(app, "Ctrl+Alt+N")->isEnabled());
        QVERIFY(app.child<QAbstractButton>("realProcesses").isChecked());
    }

    void simulatorEnablesVirtualTimeActions() {
        test::OfflineWindow app;
        QVERIFY(app.child<QAbstractButton>("simulated").isChecked());
        QVERIFY(menuItem(app, "Space")->isEnabled());
        QVERIFY(menuItem(app, "Ctrl+Shift+S")->isEnabled());
    }

    /// A locale without a translation gets English texts with correct plurals.
    void unknownLocaleHasEnglishPlurals() {
        const LanguageManager system{QString()};  // the locale of the tests is C, which has no translation
        QCOMPARE(QCoreApplication::translate("qs::views::TreePage", "%1 of %n child(ren)", nullptr, 1).arg(1),
                 u"1 of 1 child"_s);
    }

    void menusAreTranslated() {
        test::OfflineWindow app(test::OfflineWindow::playOverview(), u"zh_CN"_s);
        QStringList untranslated;
        for (const QAction* entry : entriesOf(app.frame().mainMenu().actions())) {
            QString text = entry->text();
            text.remove(QRegularExpression(u"\\(&.\\)"_s)).remove(u'…').remove(QRegularExpression(u"^&\\d  "_s));
            // A speed such as "1/20x" does not count as English.
            static const QRegularExpression englishText(u"^(?=.*[A-Za-z]{2})[\\x20-\\x7e]{3,}$"_s);
            if (englishText.match(text).hasMatch()) untranslated << text;
        }

        for (const QString& named : {u"&English"_s, u"ACL"_s, u"znode"_s})
            untranslated.removeAll(named);
        QVERIFY2(untranslated.isEmpty(), qPrintable(untranslated.join(u", "_s)));
        QVERIFY(app.window().windowTitle().contains(u"Quorumscope"_s));
    }
};

QTEST_MAIN(TestMainWindow)

}  // namespace tst_main_window

#include "tst_main_window.moc"
