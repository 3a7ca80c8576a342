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
#include <QMenuBar>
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
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/ui/widgets/large_button.h"
#include "app/gui/views/faults/network_shapes.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/views/sequence/sequence_diagram.h"
#include "app/gui/views/timeline/time_band.h"
#include "app/gui/views/txn_log/log_grid.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/run_files.h"
#include "app/model/store/command_sink.h"
#include "engine/simulation/simulator/simulator.h"
#include "tests/support/debug_pages.h"
#include "tests/support/dialogs.h"
#include "tests/support/painted_text.h"
#include "tests/support/sliced_work.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/timers.h"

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

class Recorder : public CommandSink {
public:
    void submit(const command::Command& command) override { commands.push_back(command::format(command)); }
    std::vector<std::string> commands;
};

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

}  // namespace

class TestMainWindow : public QObject {
    Q_OBJECT
private slots:
    void init() {
        const auto played = playScenario(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios/zab_overview.scenario"),
                                         VirtualTime::ofMs(1500));
        QVERIFY(played.ok());
        m_run = std::make_unique<Run>(played->settings);
        m_language = std::make_unique<LanguageManager>(u"en"_s);
        m_theme = std::make_unique<ThemeManager>();
        m_theme->setTheme(u"light"_s);
        m_live = std::make_unique<LiveStatus>();
        m_sink = {};
        build();
        m_window->appendBatch(played->batch);
    }
    void cleanup() {
        m_window.reset();
        m_run.reset();
    }

    /// The AP store has the same tabs as ZAB, but no recipes.
    void apStoreKeepsAllTabs() {
        QStringList tabs;
        for (const Tab& each : m_window->frame().tabs())
            tabs << each.title;
        m_window.reset();
        trace::EnsembleSettings setting = m_run->index.settings();
        setting.protocol = Protocol::Eventual;
        m_run = std::make_unique<Run>(setting);
        build();
        QStringList storeTabs;
        for (const Tab& each : m_window->frame().tabs())
            storeTabs << each.title;
        QCOMPARE(storeTabs, tabs);
        QVERIFY(!m_window->findChild<QWidget*>(u"showRecipes"_s)->isEnabled());
        m_window->openPage(u"recipes"_s);
        QCOMPARE(m_window->currentPage(), u"explore"_s);
    }

    void recipesViewChangesRunOnlyOnRequest() {
        const auto button = [this](const QString& name) { return m_window->findChild<QAbstractButton*>(name); };
        button(u"showRecipes"_s)->click();
        QTRY_VERIFY(button(u"recipeBegin"_s)->isVisible());
        QVERIFY(button(u"lockAdd"_s)->isVisible() && !button(u"largeWrite"_s)->isVisible());
        QVERIFY(m_sink.commands.empty());

        button(u"recipeBegin"_s)->click();
        QCOMPARE(m_sink.commands, std::vector<std::string>{"recipe lock /lock"});

        button(u"showTopology"_s)->click();
        QVERIFY(!button(u"lockAdd"_s)->isVisible() && button(u"largeWrite"_s)->isVisible());
    }

    /// Every menu item is reachable from the keyboard, through a shortcut or through mnemonics.
    void everyActionIsReachableFromTheKeyboard() {
        QStringList unreachable;
        for (const QAction* menu : m_window->menuBar()->actions()) {
            QVERIFY2(menu->text().contains(u'&'), qPrintable(menu->text()));
            for (const QAction* entry : entriesOf(menu->menu()->actions())) {
                QVERIFY(!entry->text().isEmpty());
                if (!entry->text().contains(u'&') && entry->shortcut().isEmpty()) unreachable << entry->text();
            }
        }
        QVERIFY2(unreachable.isEmpty(), qPrintable(unreachable.join(u", "_s)));
    }

    /// Qt treats a mnemonic that the menu bar also uses as ambiguous, even if that menu is disabled.
    void widgetsDoNotShareMnemonicsWithTheMenuBar() {
        for (const Panel& panel : m_window->frame().panelColumn().panels())
            openPanel(panel.name);
        QStringList texts;
        for (const QAbstractButton* button : m_window->findChildren<QAbstractButton*>())
            texts << button->text();
        for (const QLabel* label : m_window->findChildren<QLabel*>())
            if (label->buddy()) texts << label->text();
        for (const QTabBar* bar : m_window->findChildren<QTabBar*>())
            for (int i = 0; i < bar->count(); ++i)
                texts << bar->tabText(i);
        QStringList shared;
        for (const QAction* menu : m_window->menuBar()->actions())
            for (const QString& text : std::as_const(texts))
                if (QKeySequence::mnemonic(text) == QKeySequence::mnemonic(menu->text())) shared << text;
        QVERIFY2(shared.isEmpty(), qPrintable(shared.join(u", "_s)));
    }

    /// Space only pauses and resumes, regardless of which button or combo box has focus. Enter activates the focused
    /// button. A text field receives the space character.
    void spacePausesWithoutActivatingButtons() {
        const test::TemporarySettings settings;
        int toggles = 0;
        openPanel(u"faults"_s);
        for (QWidget* each : m_window->findChildren<QWidget*>()) {
            const bool isButton = qobject_cast<QAbstractButton*>(each) || qobject_cast<QComboBox*>(each);
            if (!isButton || !each->isVisible() || !each->isEnabled() || each->focusPolicy() == Qt::NoFocus) continue;
            auto* box = qobject_cast<QComboBox*>(each);
            if (box && box->isEditable()) continue;
            each->setFocus();
            const bool paused = m_window->playbackController().speedSetting().paused;
            QTest::keyClick(each, Qt::Key_Space);
            QVERIFY2(m_window->playbackController().speedSetting().paused != paused, qPrintable(each->objectName()));
            QVERIFY2(m_sink.commands.empty(), qPrintable(each->objectName()));
            ++toggles;
        }
        QVERIFY(toggles > 8);
        openPanel(u"events"_s);
        auto* line = m_window->findChild<QLineEdit*>(u"console"_s);
        line->setFocus();
        const bool paused = m_window->playbackController().speedSetting().paused;
        QTest::keyClick(line, Qt::Key_Space);
        QCOMPARE(line->text(), u" "_s);
        QCOMPARE(m_window->playbackController().speedSetting().paused, paused);
        line->clear();
        openPanel(u"faults"_s);
        auto* apply = m_window->findChild<QPushButton*>(u"faultApply"_s);
        apply->setFocus();
        QTest::keyClick(apply, Qt::Key_Return);
        QCOMPARE(m_sink.commands.size(), std::size_t{1});
    }

    void faultButtonsDoNotTakeFocus() {
        openPanel(u"faults"_s);
        auto* before = m_window->focusWidget();
        QVERIFY(before);
        for (auto* button : m_window->findChild<QWidget*>(u"faultPalette"_s)->findChildren<QAbstractButton*>()) {
            if (!button->isVisible() || !button->isEnabled() || button->objectName() == u"faultBothWays") continue;
            QTest::mouseClick(button, Qt::LeftButton);
            QCOMPARE(m_window->focusWidget(), before);
        }
        QVERIFY(!m_sink.commands.empty());
    }

    void menuItemsSubmitCommands() {
        trigger(u"Ctrl+Shift+L"_s);
        trigger(u"Ctrl+Shift+H"_s);
        QCOMPARE(m_sink.commands, (std::vector<std::string>{"kill leader", "heal all"}));
    }

    void mainButtonsSubmitCommands() {
        const auto click = [this](const QString& name) {
            m_sink.commands.clear();
            emit m_live->refreshRequested();
            QTest::mouseClick(m_window->findChild<LargeButton*>(name), Qt::LeftButton, {}, {20, 20});
            return m_sink.commands;
        };
        QCOMPARE(click(u"largeWrite"_s),
                 (std::vector<std::string>{"client you at all", "client you: create /hello \"a\""}));
        QCOMPARE(click(u"largeWrite"_s), std::vector<std::string>{"client you: set /hello \"b\""});
        QCOMPARE(click(u"largeCrash"_s), std::vector<std::string>{"kill leader"});
        QCOMPARE(click(u"largeSplit"_s), std::vector<std::string>{"cut minority<->majority"});
        QVERIFY(!m_window->findChild<LargeButton*>(u"largeHeal"_s)->isEnabled());  // no active faults
    }

    void partitionButtonAndItsPresetShareEnabledState() {
        const auto same = [this] {
            emit m_live->refreshRequested();
            const auto shapes = m_window->findChild<LargeButton*>(u"largeSplit"_s)->menu()->actions();
            const auto* small = shapes.at(static_cast<int>(NetworkShape::Partition));
            return std::pair(small->isEnabled(), m_window->findChild<LargeButton*>(u"largeSplit"_s)->isEnabled());
        };
        QCOMPARE(same(), std::pair(true, true));
        m_run->viewState.setCursor(Cursor{VirtualTime::ofMs(40), 0});  // in history, before a leader is elected
        QCOMPARE(same(), std::pair(false, false));
        m_run->viewState.setCursor({});
        QCOMPARE(same(), std::pair(true, true));
    }

    /// A notice does not cover the caption or move any widget. A click dismisses it.
    void noticeDoesNotChangeLayout() {
        const auto geometries = [this] {
            QList<QRect> out;
            for (const QWidget* each : m_window->frame().findChildren<QWidget*>())
                if (each->isVisible() && each->objectName() != u"noticeClose") out << each->geometry();
            return out;
        };
        QApplication::processEvents();
        const auto before = geometries();
        const CaptionContent caption = m_window->findChild<CaptionBar*>()->caption();
        emit m_live->noticePosted(u"port 2181 is in use, so clients connect from port 2191 on"_s);
        QApplication::processEvents();
        auto* bar = m_window->findChild<NoticeBar*>();
        QVERIFY(bar->notice().startsWith(u"Port 2181"_s));
        QVERIFY(m_window->findChild<CaptionBar*>()->caption() == caption);
        QCOMPARE(geometries(), before);
        QTest::mouseClick(bar->findChild<QToolButton*>(u"noticeClose"_s), Qt::LeftButton);
        QVERIFY(bar->notice().isEmpty());
    }

    void switchingTabClearsNotice() {
        emit m_live->noticePosted(u"there is no leader"_s);
        test::fireTimer(*m_window, "sameActionTimer");  // The switch is not the action that caused the notice.
        m_window->frame().open(u"learn"_s);
        QCOMPARE(m_window->findChild<NoticeBar*>()->notice(), QString());
    }

    void presenterModeCanBeExitedWithMouse() {
        auto* leave = m_window->findChild<QPushButton*>(u"leaveStage"_s);
        QVERIFY(!leave->isVisible());
        m_window->presenterMode().setPresenting(true);
        QVERIFY(!leave->isVisible());
        QTest::mouseMove(m_window->windowHandle(), {301, 2});
        QApplication::processEvents();
        QVERIFY(leave->isVisible());
        QVERIFY(m_window->rect().contains(QRect(leave->mapTo(m_window.get(), QPoint()), leave->size())));
        QTest::mouseClick(leave, Qt::LeftButton);
        QVERIFY(!m_window->presenterMode().isPresenting() && !leave->isVisible());
    }

    void savedRunIsNamedAfterItsFile() {
        SimulatorBackendOptions lab;
        lab.scenario.emplace();
        lab.scenario->name = {"A run of seed 1"};
        lab.scenario->file = "/runs/Friday workshop.scenario";
        QCOMPARE(windowInfoFor(lab).title.text, std::string("A run of seed 1"));
        lab.isReplay = true;
        QCOMPARE(windowInfoFor(lab).title.text, std::string("Friday workshop"));
    }

    void opensScenariosAndSavedRuns() {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"some.scenario"_s);
        QSignalSpy chosen(&m_window->runFiles(), &RunFiles::openRequested);
        for (const bool repeat : {false, true}) {
            QVERIFY(writeScenario(file, repeat ? u"kill 1\nview\n"_s : u"kill 1\n"_s).ok());
            trigger(u"Ctrl+O"_s);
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
        const QTemporaryDir folder;
        rememberFolderOf(folder.filePath(u"some.png"_s));
        rememberFolderOf(builtInScenarioDirectory() + u"/zab_overview.scenario"_s);
        m_window->runFiles().setInitialOptions(EnsembleOptions{});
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
            (void)QTest::qWaitFor([&] { return !initial.isEmpty(); });
            return initial;
        };
        m_window->frame().panelColumn().panel(u"charts"_s);
        openPanel(u"znodes"_s);
        m_run->viewState.selectZnode(u"/"_s);
        QStringList triggered;
        for (QAction* each : m_window->findChildren<QAction*>()) {
            const bool saves = each->objectName() == u"exportConfigs" || each->objectName() == u"znodeExport" ||
                               each->text() == u"Save as &PNG..." || each->shortcut() == QKeySequence(u"Ctrl+O"_s);
            if (!saves) continue;
            triggered << each->text();
            QVERIFY2(each->isEnabled(), qPrintable(each->text()));
            QCOMPARE(QDir(initialFolder([each] { each->trigger(); })), QDir(folder.path()));
        }
        QCOMPARE(triggered.size(), 4);
        QCOMPARE(QDir(initialFolder([this] { m_window->runFiles().save(u"kill 1\n"_s); })), QDir(folder.path()));
    }

    void savesRunToSelectedFile() {
        QSignalSpy asked(&m_window->runFiles(), &RunFiles::scenarioTextRequested);
        trigger(u"Ctrl+Shift+S"_s);
        QCOMPARE(asked.count(), 1);
        const QTemporaryDir folder;
        m_window->runFiles().save(u"at 3s kill leader\n"_s);
        test::answerFileDialog(folder.filePath(u"mine.scenario"_s));
        const auto saved = readScenario(folder.filePath(u"mine.scenario"_s));
        QVERIFY(saved.ok());
        QCOMPARE(saved->steps.size(), std::size_t{2});
    }

    /// Closing the window quits the application. If there are unsaved commands, the window asks for confirmation first,
    /// unless the ensemble has failed.
    void quitKeepsUnsavedCommands() {
        QSignalSpy closedSpy(m_window.get(), &MainWindow::closed);
        QCloseEvent whileQuitting;
        whileQuitting.ignore();
        connect(m_window.get(), &MainWindow::closed, this,
                [&] { QCoreApplication::sendEvent(m_window.get(), &whileQuitting); });
        QVERIFY(!m_window->close());  // only emits closed(); the application then quits and closes the window
        QCOMPARE(closedSpy.count(), 1);
        QVERIFY(whileQuitting.isAccepted());
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"kill.scenario"_s);
        QVERIFY(writeScenario(file, u"by user\nat 2s kill leader\nwait 1ms\n"_s).ok());
        const auto played = playScenario(file, VirtualTime::ofMs(2500));
        m_run = std::make_unique<Run>(played->settings);
        build();
        m_window->appendBatch(played->batch);
        QSignalSpy secondClosedSpy(m_window.get(), &MainWindow::closed);
        const QSignalSpy asked(&m_window->runFiles(), &RunFiles::scenarioTextRequested);
        entryNamed(u"&Quit"_s)->trigger();
        QCOMPARE(asked.count(), 1);
        QCOMPARE(secondClosedSpy.count(), 0);
        m_live->setFailureReason(u"backend failure"_s);  // A backend that has failed never responds.
        QCOMPARE(secondClosedSpy.count(), 1);
    }

    /// A change in the menu appears in the settings dialog, and vice versa.
    void settingsDialogAndMenuStayInSync() {
        trigger(u"Ctrl+,"_s);
        auto* themeBox = m_window->findChild<QComboBox*>(u"settingsTheme"_s);
        QVERIFY(themeBox && m_window->isSettingsDialogOpen());
        QTest::keyClick(themeBox, Qt::Key_End);  // selects "dark", the last entry
        QCOMPARE(m_theme->themeName(), u"dark"_s);
        auto* motion = m_window->findChild<QCheckBox*>(u"settingsMotion"_s);
        for (int i = 0; i < 2; ++i) {
            QTest::keyClick(motion, Qt::Key_Space);
            QCOMPARE(m_live->appearance().reducedMotion, motion->isChecked());
            QCOMPARE(Preferences().reducedMotion(), motion->isChecked());
        }
        auto* language = m_window->findChild<QComboBox*>(u"settingsLanguage"_s);
        QCOMPARE(language->currentData().toString(), u"en"_s);
        QSignalSpy changed(m_language.get(), &LanguageManager::languageChanged);
        QTest::keyClick(language, Qt::Key_End);
        QCOMPARE(changed.count(), 1);
        QCOMPARE(m_language->languageName(), u"zh_CN"_s);
        m_theme->setTheme(u"system"_s);
    }

    /// The window fits a 1280x720 screen, where the topology view is 456 pixels high, less if the sequence diagram of
    /// three nodes is open. The minimum window size is 1024x640.
    void fitsSmallScreen_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << u"en"_s;
        QTest::newRow("zh_CN") << u"zh_CN"_s;
    }
    void fitsSmallScreen() {
        QFETCH(QString, language);
        m_language->setLanguage(language);
        build();
        const QSize minimum = m_window->centralWidget()->minimumSizeHint();
        QVERIFY2(minimum.width() <= 1024 && minimum.height() <= 612,
                 qPrintable(u"%1x%2"_s.arg(minimum.width()).arg(minimum.height())));
        m_window->resize(1280, 720);
        QTRY_COMPARE(m_window->size(), QSize(1280, 720));
        const auto* topology = m_window->findChild<QWidget*>(u"picture"_s);
        const auto* sequence = m_window->findChild<SequenceDiagram*>();
        const auto* log = m_window->findChild<LogGrid*>();
        auto* band = m_window->findChild<TimeBand*>();
        QTRY_VERIFY2(topology->height() >= 300, qPrintable(QString::number(topology->height())));
        QVERIFY(log->isVisible() && !sequence->isVisible());
        QCOMPARE(log->gridGeometry().maxScrollY(), 0);
        QTRY_COMPARE(m_window->frame().height() - m_window->frame().body().geometry().bottom() - 1, 152);
        QTest::mouseDClick(band, Qt::LeftButton, {}, {20, 20});
        QTRY_VERIFY(sequence->isVisible() && !topology->isVisible());
        QTRY_VERIFY(sequence->sequenceGeometry().rowsPerPage() >= 18);
        trigger(u"Ctrl+D"_s);
        QTRY_VERIFY(!sequence->isVisible() && log->isVisible());
        m_window->findChild<QAbstractButton*>(u"logTitle"_s)->click();
        QTRY_VERIFY(!log->isVisible() && topology->height() >= 420);
    }

    void initialSizeFitsScreen() {
        const QSize screen = m_window->screen()->availableSize();
        QVERIFY(m_window->width() <= screen.width() && m_window->height() <= screen.height());
    }

    /// Activity of the ensemble or its clients never moves or resizes a widget.
    void layoutIsStableDuringActivity() {
        simulator::Simulator lab{simulator::SimulatorConfig{}};
        m_run = std::make_unique<Run>(lab.ensembleSettings());
        build();
        const auto runCommand = [&](const std::string& text) {
            if (!text.empty()) {
                const auto command = command::parse(text);
                QVERIFY2(command.ok(), command ? "" : command.error().message().c_str());
                QVERIFY(lab.execute(*command, trace::CommandSource::User).ok());
            }
            lab.runUntil(lab.now() + VirtualTime::ofMs(3000));
            m_window->appendBatch(lab.takeBatch());
            emit m_live->refreshRequested();
            for (int i = 0; i < 5; ++i)
                QApplication::processEvents();
        };
        runCommand({});
        runCommand("client ada at all");
        runCommand("client ada: create /a \"x\"");
        const auto geometries = [this] {
            QHash<QWidget*, QRect> out;
            for (QWidget* each : m_window->findChildren<QWidget*>()) {
                bool scrolls = false;
                for (QWidget* ancestor = each->parentWidget(); ancestor; ancestor = ancestor->parentWidget())
                    scrolls = scrolls || qobject_cast<QAbstractScrollArea*>(ancestor);
                if (each->isVisible() && !scrolls) out.insert(each, each->geometry());
            }
            out.insert(m_window.get(), m_window->geometry());
            return out;
        };
        const std::string longName(255, 'n');
        std::string multi = "client ada: multi ";
        for (int i = 0; i < 400; ++i)
            multi += (i > 0 ? "; " : "") + std::string("create /") + std::to_string(i) + longName.substr(4) + " \"x\"";
        int number = 0;
        for (const Panel& panel : m_window->frame().panelColumn().panels()) {
            openPanel(panel.name);
            const auto before = geometries();
            const std::string path = "/" + std::to_string(++number) + longName.substr(2);
            runCommand("client ada: create " + path + " \"" + std::string(900'000, 'v') + "\"");
            if (number == 1) runCommand(multi);
            m_run->viewState.selectZnode(QString::fromStdString(path));
            runCommand("client ada: set /a \"" + std::string(3000, 'w') + "\"");
            const auto after = geometries();
            for (auto it = before.begin(); it != before.end(); ++it) {
                if (!after.contains(it.key())) continue;
                const QRect now = after.value(it.key());
                const QString kind = QString::fromLatin1(it.key()->metaObject()->className());
                QVERIFY2(now == it.value(),
                         qPrintable(u"%1, %2 '%3': %4x%5 was %6x%7"_s.arg(panel.name, kind, it.key()->objectName())
                                        .arg(now.width())
                                        .arg(now.height())
                                        .arg(it->width())
                                        .arg(it->height())));
            }
        }
    }

    /// Clicking a rail button toggles its panel. Shift+click opens a second panel below the first. Esc returns focus to
    /// the topology view.
    void railShowsOnePanelAtATime() {
        PanelColumn& panels = m_window->frame().panelColumn();
        const auto click = [this](const QString& name, Qt::KeyboardModifiers keys = {}) {
            auto* button = m_window->findChild<QAbstractButton*>(u"rail_"_s + name);
            // A synthetic click does not set QApplication::keyboardModifiers(), so emit the rail's signal directly.
            if (keys == Qt::NoModifier) return QTest::mouseClick(button, Qt::LeftButton);
            emit m_window->frame().rail().panelClicked(name, true);
        };
        m_window->resize(1280, 720);
        QApplication::processEvents();
        QVERIFY(panels.openPanels().isEmpty());
        const int topologyWidth = m_window->findChild<QWidget*>(u"picture"_s)->width();
        click(u"faults"_s);
        QCOMPARE(panels.openPanels(), QStringList{u"faults"_s});
        QVERIFY(m_window->findChild<QWidget*>(u"picture"_s)->width() < topologyWidth);
        click(u"events"_s);
        QCOMPARE(panels.openPanels(), QStringList{u"events"_s});
        click(u"faults"_s, Qt::ShiftModifier);
        QCOMPARE(panels.openPanels(), (QStringList{u"events"_s, u"faults"_s}));
        click(u"events"_s);
        QCOMPARE(panels.openPanels(), QStringList{u"events"_s});
        panels.panel(u"events"_s)->findChild<QWidget*>(u"eventShowAll"_s)->setFocus();
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Escape);
        QCOMPARE(m_window->focusWidget()->objectName(), u"picture"_s);
        click(u"events"_s);
        QVERIFY(panels.openPanels().isEmpty());
        QCOMPARE(m_window->findChild<QWidget*>(u"picture"_s)->width(), topologyWidth);
    }

    void manualDeliveryShowsPendingMessagesInEventsPanel() {
        openPanel(u"events"_s);
        const auto* messages = m_window->findChild<QWidget*>(u"inbox"_s);
        QVERIFY(!messages->isVisible());

        SpeedSettings manual;
        manual.manualDelivery = true;
        m_live->setSpeedSetting(manual);
        QVERIFY(messages->isVisible());

        entryOf(u"F6"_s)->trigger();  // The console is on the other page.
        QVERIFY(!messages->isVisible());
    }

    void startOpensFaultTest() {
        m_window->frame().open(u"start"_s);
        m_window->findChild<QAbstractButton*>(u"startFaultTest"_s)->click();
        QVERIFY(m_window->findChild<FaultTestPage*>()->isVisible());
        QCOMPARE(m_window->focusWidget()->objectName(), u"faultTest-command"_s);
    }

    /// The Debug tab temporarily takes over the Znodes panel.
    void restoresPanelAfterTabWithoutRail() {
        WindowFrame& frame = m_window->frame();
        openPanel(u"znodes"_s);
        for (const QString& other : {u"start"_s, u"debug"_s}) {
            frame.open(other);
            if (other == u"debug") test::openDebugPage(*m_window, "showPrograms");
            QVERIFY(frame.panelColumn().openPanels().isEmpty());
            frame.open(u"learn"_s);
            frame.open(u"explore"_s);
            QCOMPARE(frame.panelColumn().openPanels(), QStringList{u"znodes"_s});
            QVERIFY(frame.panelColumn().panel(u"znodes"_s)->isVisible());
        }
    }

    /// When a panel closes, focus moves to the panel that replaces it, or to the topology view.
    void focusFollowsPanels() {
        PanelColumn& panels = m_window->frame().panelColumn();
        const auto click = [this](const QString& name) {
            QTest::mouseClick(m_window->findChild<QAbstractButton*>(u"rail_"_s + name), Qt::LeftButton);
        };
        for (const Panel& panel : panels.panels()) {
            click(u"events"_s);
            m_window->findChild<QWidget*>(u"eventShowAll"_s)->setFocus();
            if (panel.name == u"events") continue;
            click(panel.name);
            const auto* frame = m_window->findChild<QWidget*>(u"panel_"_s + panel.name);
            QVERIFY2(frame == m_window->focusWidget() || frame->isAncestorOf(m_window->focusWidget()),
                     qPrintable(panel.name));
            QTest::keyClick(m_window->focusWidget(), Qt::Key_Escape);
            QCOMPARE(m_window->focusWidget()->objectName(), u"picture"_s);
        }
        click(u"events"_s);
        m_window->findChild<QWidget*>(u"eventShowAll"_s)->setFocus();
        click(u"events"_s);
        QCOMPARE(m_window->focusWidget()->objectName(), u"picture"_s);
    }

    /// In a window that is 720 pixels high, a panel gets 456 pixels including its title. A taller panel would get an
    /// outer scroll bar in addition to the scroll bars of its lists.
    void everyPanelFitsASmallWindow() {
        constexpr int MaxHeight = 456 - 40;
        QStringList tooTall;
        for (const Panel& panel : m_window->frame().panelColumn().panels()) {
            openPanel(panel.name);
            QWidget* content = m_window->frame().panelColumn().panel(panel.name);
            for (auto* tabs : content->findChildren<QTabWidget*>())
                for (int i = 0; i < tabs->count(); ++i)
                    tabs->setCurrentIndex(i);
            // The column changes its width between panels, and the charts adapt to it at their next refresh.
            const auto height = [content] { return content->minimumSizeHint().height(); };
            if (!QTest::qWaitFor([&] { return height() <= MaxHeight; }))
                tooTall << u"%1: %2"_s.arg(panel.name).arg(height());
        }
        QVERIFY2(tooTall.isEmpty(), qPrintable(tooTall.join(u", "_s)));
    }

    /// Two panels share the height according to their needs, so the Transaction log panel shows all three nodes even
    /// below another panel.
    void twoPanelsShareTheHeightByNeed() {
        PanelColumn& panels = m_window->frame().panelColumn();
        m_window->resize(1280, 900);
        panels.setOpenPanels({u"events"_s, u"faults"_s});
        QApplication::processEvents();
        const QWidget* faults = panels.panel(u"faults"_s);
        QVERIFY(faults->parentWidget()->height() >= faults->minimumSizeHint().height());
    }

    /// The topology view zooms only while it is visible and no text field has focus.
    void zoomAppliesOnlyToFocusedView() {
        const auto screenshot = [this] { return m_window->frame().view(u"explore"_s)->grab().toImage(); };
        m_live->setAppearance({m_theme->theme(), true});
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        openPanel(u"events"_s);
        m_window->findChild<QWidget*>(u"eventFilter"_s)->setFocus();
        m_run->viewState.setCursor(Cursor{VirtualTime::ofMs(300), 0});  // the view is static while it shows history
        QImage before;
        const auto isStable = [&] { return screenshot() == std::exchange(before, screenshot()); };
        QTRY_VERIFY(isStable());
        trigger(u"Ctrl++"_s);
        QVERIFY(screenshot() == before);
        m_window->frame().open(u"start"_s);
        trigger(u"Ctrl++"_s);
        m_window->frame().open(u"explore"_s);
        openPanel(u"events"_s);
        // A focused topology view would draw a focus ring.
        m_window->findChild<QWidget*>(u"eventFilter"_s)->setFocus();
        QTRY_VERIFY(screenshot() == before);
        m_window->findChild<QWidget*>(u"picture"_s)->setFocus();
        trigger(u"Ctrl++"_s);
        QVERIFY(screenshot() != before);
    }

    /// A click selects an event. A double-click or Enter moves the cursor to it.
    void activatingEventMovesCursor() {
        openPanel(u"events"_s);
        auto* events = m_window->findChild<QTableView*>(u"eventTable"_s);
        const auto centerOf = [events](int row) { return events->visualRect(events->model()->index(row, 0)).center(); };
        events->scrollToTop();
        QTest::mouseClick(events->viewport(), Qt::LeftButton, {}, centerOf(1));
        const quint64 clicked = m_run->viewState.selectedRecord();
        QVERIFY(clicked != 0);
        QVERIFY(!m_run->viewState.cursor());
        QTest::mouseDClick(events->viewport(), Qt::LeftButton, {}, centerOf(1));
        QCOMPARE(m_run->viewState.cursor(), (Cursor{m_run->index.records().at(clicked).at, clicked}));
        events->selectRow(2);
        QTest::keyClick(events, Qt::Key_Return);
        QCOMPARE(m_run->viewState.cursor()->recordSeq, m_run->viewState.selectedRecord());
        QVERIFY(m_run->viewState.selectedRecord() != clicked);
        QTest::mouseClick(m_window->findChild<QAbstractButton*>(u"sentencePresent"_s), Qt::LeftButton);
        QVERIFY(!m_run->viewState.cursor());
    }

    void goToLiveClearsSelectedEvent() {
        openPanel(u"events"_s);
        auto* events = m_window->findChild<QTableView*>(u"eventTable"_s);
        events->selectRow(2);
        m_run->viewState.setCursor(Cursor{VirtualTime::ofMs(300), 0});
        QVERIFY(m_run->viewState.selectedRecord() != 0);
        QTest::mouseClick(m_window->findChild<QAbstractButton*>(u"sentencePresent"_s), Qt::LeftButton);
        QCOMPARE(m_run->viewState.selectedRecord(), quint64{0});
        QVERIFY(!events->selectionModel()->hasSelection());
        QCOMPARE(events->verticalScrollBar()->value(), events->verticalScrollBar()->maximum());
    }

    /// A detached panel leaves the column. Clicking its rail button docks it again.
    void panelCanBeDetached() {
        PanelColumn& panels = m_window->frame().panelColumn();
        openPanel(u"faults"_s);
        QTest::mouseClick(
            m_window->findChild<QWidget*>(u"panel_faults"_s)->findChild<QAbstractButton*>(u"panelWindow"_s),
            Qt::LeftButton);
        QVERIFY(panels.openPanels().isEmpty());
        const QPointer<QWidget> detached = panels.panel(u"faults"_s)->window();
        QVERIFY(detached != m_window.get() && detached->isVisible());
        detached->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(detached));
        QTest::keyClick(detached, Qt::Key_Space);
        QVERIFY(m_window->playbackController().speedSetting().paused);
        QVERIFY(detached->screen()->availableGeometry().contains(detached->frameGeometry()));
        QTest::keyClick(detached, Qt::Key_Escape);  // returns focus to the topology view
        QVERIFY(panels.panel(u"faults"_s)->isVisible());
        detached->close();
        QVERIFY(!panels.panel(u"faults"_s)->isVisible());
        panels.toggle(u"faults"_s, false);
        QCOMPARE(panels.panel(u"faults"_s)->window(), m_window.get());
        QVERIFY(panels.panel(u"faults"_s)->isVisible());
    }

    void viewsHistoryAndReturnsToLive() {
        auto* goToLive = m_window->findChild<QAbstractButton*>(u"sentencePresent"_s);
        QVERIFY(!goToLive->isVisible());
        m_run->viewState.setCursor(Cursor{VirtualTime::ofMs(300), 0});
        QVERIFY(goToLive->isVisible());
        QCOMPARE(m_run->index.now().ms(), 300);
        QCOMPARE(m_window->findChild<QLabel*>(u"timeShown"_s)->text(), u"0.300 s"_s);
        trigger(u"Ctrl+Shift+L"_s);
        QVERIFY(m_sink.commands.empty());  // no commands are sent while viewing history
        QVERIFY(!m_window->findChild<LargeButton*>(u"largeWrite"_s)->isEnabled());
        QTest::mouseClick(goToLive, Qt::LeftButton);
        QVERIFY(m_run->index.isLive());
        QVERIFY(!goToLive->isVisible());
        QVERIFY(m_window->findChild<LargeButton*>(u"largeWrite"_s)->isEnabled());
    }

    void presenterKeysWorkOnlyInPresenterMode() {
        QTest::keyClick(m_window.get(), Qt::Key_K);
        QVERIFY(m_sink.commands.empty());
        m_window->presenterMode().setPresenting(true);
        QVERIFY(!m_window->menuBar()->isVisible());
        QTest::keyClick(m_window.get(), Qt::Key_K);
        QTest::keyClick(m_window.get(), Qt::Key_H);
        QCOMPARE(m_sink.commands, (std::vector<std::string>{"kill leader", "heal all"}));
        QTest::keyClick(m_window.get(), Qt::Key_W);
        QCOMPARE(m_sink.commands.back(), std::string("client you: create /hello \"a\""));
        QSignalSpy stepped(&m_window->playbackController(), &PlaybackController::stepMessageRequested);
        QTest::keyClick(m_window.get(), Qt::Key_Right);
        QVERIFY(m_window->playbackController().speedSetting().paused);
        QCOMPARE(stepped.count(), 0);
        QTest::keyClick(m_window.get(), Qt::Key_Right);
        QCOMPARE(stepped.count(), 1);
        QTest::keyClick(m_window.get(), Qt::Key_L);
        emit m_window->frame().noticeCloseRequested();
        const test::TextRecorder caption(*m_window->findChild<CaptionBar*>());
        QVERIFY(std::ranges::any_of(caption.texts, [](const auto& each) { return each.text.contains(u"will crash"); }));
        QVERIFY(!m_window->findChild<QWidget*>(u"rowWords"_s)->isVisible());
        QTest::keyClick(m_window.get(), Qt::Key_D);
        QVERIFY(m_live->armedTriggerText().isEmpty());
        QTest::keyClick(m_window.get(), Qt::Key_Escape);
        QVERIFY(!m_window->presenterMode().isPresenting());
        QVERIFY(m_window->menuBar()->isVisible());
    }

    void menuShortcutsWorkInPresenterMode() {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        for (const bool on : {true, false}) {
            QTest::keyClick(m_window.get(), Qt::Key_F5, Qt::ShiftModifier);
            QCOMPARE(m_window->presenterMode().isPresenting(), on);
        }
    }

    /// Presenter mode uses large fonts and keeps the controls below the topology view. Leaving it restores the geometry
    /// and font of every widget.
    void leavingPresenterModeRestoresLayout() {
        openPanel(u"faults"_s);
        const auto state = [this] {
            for (int i = 0; i < 5; ++i)
                QApplication::processEvents();
            QHash<QWidget*, std::pair<QRect, int>> out;
            for (QWidget* each : m_window->findChildren<QWidget*>())
                if (each->isVisible()) out.insert(each, {each->geometry(), each->fontInfo().pixelSize()});
            return out;
        };
        const auto before = state();
        const int usual = QFontInfo(QApplication::font()).pixelSize();
        m_window->presenterMode().setPresenting(true);
        state();
        QVERIFY(QFontInfo(QApplication::font()).pixelSize() * 4 >= usual * 5);
        QVERIFY(m_window->frame().panelColumn().openPanels().isEmpty());
        QVERIFY(!m_window->findChild<QWidget*>(u"timeBand"_s)->isVisible());
        m_window->frame().revealBars();
        for (const QString& name : {u"timeBand"_s, u"timePause"_s, u"largeWrite"_s, u"sentenceBar"_s})
            QVERIFY2(m_window->findChild<QWidget*>(name)->isVisible(), qPrintable(name));
        m_window->presenterMode().setPresenting(false);
        const auto after = state();
        QCOMPARE(after.size(), before.size());
        QStringList changed;
        for (auto each = before.begin(); each != before.end(); ++each) {
            const auto& [was, fontSize] = each.value();
            const auto [is, fontSizeNow] = after.value(each.key());
            if (is == was && fontSizeNow == fontSize) continue;
            changed << u"%1 '%2': %3,%4 %5x%6 was %7,%8 %9x%10"_s
                           .arg(QString::fromLatin1(each.key()->metaObject()->className()), each.key()->objectName())
                           .arg(is.x())
                           .arg(is.y())
                           .arg(is.width())
                           .arg(is.height())
                           .arg(was.x())
                           .arg(was.y())
                           .arg(was.width())
                           .arg(was.height());
        }
        QVERIFY2(changed.isEmpty(), qPrintable(changed.join(u'\n')));
    }

    void presenterBarsAppearOnlyAtAnEdge() {
        m_window->presenterMode().setPresenting(true);
        test::finishLayout();
        const auto* tabs = m_window->findChild<QWidget*>(u"workspaces"_s);

        QTest::mouseMove(m_window->windowHandle(), m_window->rect().center());
        QVERIFY(!tabs->isVisible());

        QTest::mouseMove(m_window->windowHandle(), QPoint(100, m_window->height() - 1));
        const auto* timeline = m_window->findChild<QWidget*>(u"timeBand"_s);
        QVERIFY(timeline->isVisible() && !tabs->isVisible());

        auto* caption = m_window->findChild<CaptionBar*>(u"sentenceBar"_s);
        const QPoint at = caption->textRect().center();
        QHelpEvent hover(QEvent::ToolTip, at, caption->mapToGlobal(at));
        QApplication::sendEvent(caption, &hover);
        QVERIFY(!QToolTip::isVisible());

        QTest::mouseMove(m_window->windowHandle(), QPoint(100, 1));
        QVERIFY(tabs->isVisible() && !timeline->isVisible());
    }

    void valuesOfRuleFitInSmallWindow() {
        m_window->resize(1280, 640);
        openPanel(u"rules"_s);
        const auto* values = m_window->findChild<QLabel*>(u"ruleStep"_s);
        QTRY_COMPARE(values->visibleRegion().boundingRect(), values->rect());
    }

    void rulesStayOpenInPresenterMode() {
        m_window->presenterMode().setPresenting(true);
        QTest::keyClick(m_window->frame().currentView(), Qt::Key_U);
        m_window->frame().revealBars(Qt::TopEdge);
        QCOMPARE(m_window->frame().panelColumn().openPanels(), QStringList{u"rules"_s});

        m_window->frame().open(u"compare"_s);
        QVERIFY(m_window->frame().panelColumn().openPanels().isEmpty());
    }

    void bannerDoesNotAnswerFirstQuestion() {
        m_window.reset();
        m_run = std::make_unique<Run>(trace::EnsembleSettings{
            .membership = Membership::ofSize(3, 0), .variant = ProtocolVariant::without({Rule::ZabCommitQuorum})});
        LessonPage question;
        question.question.text = "What happens?";
        WindowInfo info;
        info.lesson = std::make_shared<LessonState>(Lesson{u"lesson"_s, {}, {question, LessonPage()}});
        build(info);
        const auto* banner = m_window->findChild<QLabel*>(u"ruleBanner"_s);

        info.lesson->setPosition({1, LessonPosition::Stage::Question});
        QCOMPARE(banner->text(), u"Rule 9 is off."_s);
        info.lesson->setPosition({1, LessonPosition::Stage::Explanation});
        QVERIFY(banner->isVisible() && banner->text().startsWith(u"Rule 9 is off: The leader commits"));
        info.lesson->setPosition({2, LessonPosition::Stage::Task});
        QVERIFY(banner->isHidden());
    }

    /// saveLayout() leaves presenter mode first, so it saves the normal layout.
    void savedLayoutIgnoresPresenterMode() {
        const test::TemporarySettings settings;
        openPanel(u"rules"_s);
        m_window->presenterMode().setPresenting(true);
        m_window->saveLayout();
        QVERIFY(!m_window->presenterMode().isPresenting());
        build();
        m_window->restoreLayout();
        QCOMPARE(m_window->frame().panelColumn().openPanels(), QStringList{u"rules"_s});
        QVERIFY(m_window->menuBar()->isVisible());
    }

    void rebuiltWindowKeepsViewingHistory() {
        m_run->viewState.setCursor(Cursor{VirtualTime::ofMs(300), 0});
        build();
        QVERIFY(m_window->findChild<QWidget*>(u"sentencePresent"_s)->isVisible());
        QCOMPARE(m_run->index.now().ms(), 300);
        for (const QAction* entry : m_window->actions()) {
            if (entry->shortcut() == QKeySequence(u"Ctrl+I"_s)) QVERIFY(!entry->isEnabled());
        }
    }

    /// With a local cluster, actions that require virtual time are unavailable. Only a replay can be paused.
    void localClusterDisablesVirtualTimeActions() {
        m_window.reset();
        m_live = std::make_unique<LiveStatus>();
        m_window = std::make_unique<MainWindow>(WindowInfo{{}, 0, u"one"_s, capabilitiesOf(LocalBackendOptions{})},
                                                ViewContext{*m_run, m_sink, *m_live}, *m_theme, *m_language);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
        for (const QString& keys : {u"Space"_s, u"F10"_s, u"F9"_s, u"F7"_s})
            QVERIFY2(!entryOf(keys) || !entryOf(keys)->isEnabled(), qPrintable(keys));
        QVERIFY(!entryOf(u"Ctrl+Shift+S"_s)->isEnabled());
        QVERIFY(entryOf(u"Ctrl+Shift+L"_s)->isEnabled());
        QVERIFY(entryOf(u"Ctrl+Alt+N"_s)->isEnabled());
        QVERIFY(m_window->findChild<QAbstractButton*>(u"realProcesses"_s)->isChecked());
        m_live = std::make_unique<LiveStatus>();
        build();
        QVERIFY(m_window->findChild<QAbstractButton*>(u"simulated"_s)->isChecked());
        QVERIFY(entryOf(u"Space"_s)->isEnabled() && entryOf(u"Ctrl+Shift+S"_s)->isEnabled());
    }

    /// A locale without a translation gets English texts with correct plurals.
    void unknownLocaleHasEnglishPlurals() {
        m_window.reset();
        m_language.reset();
        const LanguageManager system{QString()};  // the locale of the tests is C, which has no translation
        QCOMPARE(QCoreApplication::translate("qs::views::TreePage", "%1 of %n child(ren)", nullptr, 1).arg(1),
                 u"1 of 1 child"_s);
    }

    /// A window that is rebuilt for another language still has the whole run.
    void rebuildsWindowInAnotherLanguage() {
        const QString english = m_window->menuBar()->actions().first()->text();
        const auto records = m_run->index.records().lastSeq();
        QVERIFY(records > 100);
        m_language->setLanguage(u"zh_CN"_s);
        build();
        QCOMPARE(m_run->index.records().lastSeq(), records);
        QVERIFY(m_window->menuBar()->actions().first()->text() != english);
        QStringList untranslated;
        for (const QAction* entry : entriesOf(m_window->menuBar()->actions())) {
            QString text = entry->text();
            text.remove(QRegularExpression(u"\\(&.\\)"_s)).remove(u'…').remove(QRegularExpression(u"^&\\d  "_s));
            // A speed such as "1/20x" does not count as English.
            static const QRegularExpression englishText(u"^(?=.*[A-Za-z]{2})[\\x20-\\x7e]{3,}$"_s);
            if (englishText.match(text).hasMatch()) untranslated << text;
        }
        for (const QString& named : {u"&English"_s, u"ACL"_s, u"znode"_s})
            untranslated.removeAll(named);
        QVERIFY2(untranslated.isEmpty(), qPrintable(untranslated.join(u", "_s)));
        QVERIFY(m_window->windowTitle().contains(u"Quorumscope"_s));
    }

private:
    void build(const WindowInfo& info = {}) {
        m_window.reset();
        m_window = std::make_unique<MainWindow>(info, ViewContext{*m_run, m_sink, *m_live}, *m_theme, *m_language);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    }

    void openPanel(const QString& name) {
        m_window->frame().panelColumn().open(name);
        test::finishSlicedWork();
    }

    QAction* entryOf(const QString& keys) {
        for (QAction* each : entriesOf(m_window->menuBar()->actions())) {
            if (each->shortcut() == QKeySequence(keys)) return each;
        }
        return nullptr;
    }
    QAction* entryNamed(const QString& text) {
        for (QAction* each : entriesOf(m_window->menuBar()->actions())) {
            if (each->text() == text) return each;
        }
        qFatal("no menu item %s", qPrintable(text));
    }
    void trigger(const QString& keys) {
        QAction* wanted = entryOf(keys);
        QVERIFY2(wanted, qPrintable(keys));
        wanted->trigger();
    }

    test::TemporarySettings m_settings;
    Recorder m_sink;
    std::unique_ptr<Run> m_run;
    std::unique_ptr<LiveStatus> m_live;
    std::unique_ptr<LanguageManager> m_language;
    std::unique_ptr<ThemeManager> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestMainWindow)

}  // namespace tst_main_window

#include "tst_main_window.moc"
