// Builds the menus of the main window, and its keys in presenter mode.
#include <QAction>
#include <QActionGroup>
#include <QApplication>
#include <QInputDialog>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextEdit>

#include "app/shell/guide_window.h"
#include "app/shell/key_sheet.h"
#include "app/shell/main_window.h"
#include "app/shell/presenter_mode.h"
#include "app/shell/run_files.h"
#include "app/shell/settings_dialog.h"
#include "app/ui/frame/window_frame.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/ui/widgets/find_here.h"
#include "app/views/faults/fault_history.h"
#include "app/views/history/events/command_console.h"
#include "app/views/history/events/event_list.h"
#include "app/views/history/events/events_panel.h"
#include "app/views/history/timeline/timeline_panel.h"
#include "app/views/playback/luck.h"
#include "app/views/playback/narrator.h"
#include "app/views/playback/proposing.h"
#include "app/views/playback/transport.h"
#include "app/views/playback/writer.h"
#include "app/views/topology/topology_canvas.h"
#include "app/views/znodes/browser/znode_panel.h"
#include "app/workspaces/compare/compare_page.h"
#include "app/workspaces/learn/lesson_list.h"
#include "app/workspaces/learn/worksheet.h"
#include "app/workspaces/remote/attach_window.h"
#include "app/workspaces/start/start_page.h"

namespace qs::app {

using namespace Qt::StringLiterals;

void MainWindow::makeMenus() {
    for (QActionGroup* each : {m_runEntries, m_railEntries})
        each->setExclusionPolicy(QActionGroup::ExclusionPolicy::None);
    makeFileMenu();
    makeEditMenu();
    makeEnsembleMenu();
    if (!isPaxos()) {
        QMenu& znode = *menuBar()->addMenu(tr("&Znode"));
        znode.setToolTipsVisible(true);
        znode.addActions(znodes().znodeActions());
        m_znodeMenu = &znode;
    }
    makeViewMenu();
    makeHelpMenu();
    connect(m_frame, &WindowFrame::opened, this, &MainWindow::fitMenus);
    fitMenus(m_frame->workspaces().at(m_frame->current()));
    // The keys of the menus work in presenter mode, too, which hides the menu bar, and in a panel that has a window of
    // its own.
    addActions(menuBar()->actions());
    connect(&m_frame->panels(), &PanelColumn::windowOpened, this,
            [this](QWidget* window) { window->addActions(menuBar()->actions()); });
}

void MainWindow::fitMenus(const Workspace& workspace) {
    m_runEntries->setEnabled(workspace.hasTime);
    m_railEntries->setEnabled(workspace.hasRail);
    if (m_znodeMenu) m_znodeMenu->menuAction()->setEnabled(workspace.showsEnsemble);
    m_find->setEnabled(workspace.hasRail || dynamic_cast<FindHere*>(m_frame->currentPicture()));
    m_pictureMenu->clear();
    if (picture()) m_pictureMenu->addActions(picture()->viewActions());
    m_pictureMenu->setEnabled(picture());
}

void MainWindow::makeFileMenu() {
    QMenu& menu = *menuBar()->addMenu(tr("&File"));
    menu.setToolTipsVisible(true);
    menu.addAction(tr("Start pa&ge"), this, [this] { m_frame->open(u"start"_s); });
    m_files->addOpeningsTo(menu);
    menu.addAction(tr("Loo&k into a running ZooKeeper..."), this, [this] { askWhereToLook(this); });
    menu.addSeparator();
    for (QAction* save : m_files->addSaveTo(menu))
        m_runEntries->addAction(save);
    menu.addAction(tr("Works&heet of this lesson..."), this, &MainWindow::askForWorksheet)
        ->setEnabled(m_facts.lesson != nullptr);
    menu.addSeparator();
    menu.addAction(tr("&Quit"), QKeySequence::Quit, this, &QWidget::close);
}

void MainWindow::askForWorksheet() {
    const Lesson& lesson = m_facts.lesson->lesson();
    const QString usual = QFileInfo(lesson.file).completeBaseName() + u".pdf"_s;
    const QString file = FileDialog(this, tr("Save worksheet"), tr("PDF (*.pdf)"), usual).ask();
    if (file.isEmpty()) return;
    const QString problem = saveWorksheet(lesson, file);
    emit m_live.noticed(problem.isEmpty() ? tr("Saved: %1").arg(file) : tr("Could not save %1").arg(problem));
}

void MainWindow::makeEditMenu() {
    QMenu& menu = *menuBar()->addMenu(tr("&Edit"));
    QAction* undo = menu.addAction(tr("&Undo"));
    QAction* redo = menu.addAction(tr("&Redo"));
    undo->setShortcut(QKeySequence::Undo);
    redo->setShortcut(QKeySequence::Redo);
    m_runEntries->addAction(undo);
    m_runEntries->addAction(redo);
    undo->setObjectName(u"undoFault"_s);
    redo->setObjectName(u"redoFault"_s);
    if (m_facts.challenge.kind == Challenge::Kind::None) {
        followHistory(*undo, *redo);
    } else {
        undo->setText(tr("Back &one move"));
        undo->setEnabled(m_facts.challenge.replaced != nullptr);  // the challenge tells when there is a move
        connect(undo, &QAction::triggered, &m_live, &LiveFacts::moveBackAsked);
        redo->setVisible(false);
    }
    menu.addSeparator();
    m_find = menu.addAction(tr("&Find"), QKeySequence::Find, this, &MainWindow::find);
    menu.addSeparator();
    QAction* settings = menu.addAction(tr("&Settings..."), QKeySequence(u"Ctrl+,"_s), this, &MainWindow::showSettings);
    settings->setMenuRole(QAction::PreferencesRole);
}

void MainWindow::followHistory(QAction& undo, QAction& redo) {
    // A key that is pressed by habit must not end a real process.
    const auto take = [this](void (FaultHistory::*step)(), bool kills, const QString& words) {
        if (!kills || m_facts.capabilities.inMemory) return (m_history->*step)();
        auto* box = new QMessageBox(QMessageBox::Question, tr("Crash servers?"), words, QMessageBox::Cancel, this);
        box->setObjectName(u"crashAgain"_s);
        box->setAttribute(Qt::WA_DeleteOnClose);
        connect(box->addButton(tr("C&rash"), QMessageBox::DestructiveRole), &QPushButton::clicked, m_history, step);
        box->setDefaultButton(QMessageBox::Cancel);
        box->open();
    };
    connect(&undo, &QAction::triggered, this, [this, take] {
        take(&FaultHistory::undo, m_history->undoKills(),
             tr("To undo %1 kills the process of at least one server.").arg(deedInWords(m_history->undoText())));
    });
    connect(&redo, &QAction::triggered, this, [this, take] {
        take(&FaultHistory::redo, m_history->redoKills(),
             tr("To redo %1 kills the process of at least one server.").arg(deedInWords(m_history->redoText())));
    });
    const auto refresh = [this, &undo, &redo] {
        const bool live = m_run.index.isLive();
        undo.setEnabled(live && m_history->canUndo());
        redo.setEnabled(live && m_history->canRedo());
        undo.setText(m_history->canUndo() ? tr("&Undo: %1").arg(deedInWords(m_history->undoText())) : tr("&Undo"));
        redo.setText(m_history->canRedo() ? tr("&Redo: %1").arg(deedInWords(m_history->redoText())) : tr("&Redo"));
    };
    connect(m_history, &FaultHistory::changed, this, refresh);
    connect(&m_run.index, &TraceIndex::momentChanged, this, refresh);
    refresh();
}

QAction* MainWindow::addCommand(QMenu& menu, const QString& title, const QKeySequence& keys,
                                const command::Command& command) {
    QAction* action = menu.addAction(title, keys, this, [this, command] { m_sink.submit(command); });
    action->setToolTip(commandText(command));
    return action;
}

bool MainWindow::isPaxos() const {
    return m_run.index.setting().protocol == Protocol::Paxos;
}

/// Writes the next value or, in a Paxos ensemble, proposes it.
void MainWindow::writeNext() {
    if (isPaxos()) return m_proposing->proposeNext();
    m_writer->writeNext();
}

void MainWindow::addLeaderCommands(QMenu& menu) {
    using command::NodeSelector;
    menu.addAction(tr("&Write the next value"), QKeySequence(u"Ctrl+Shift+W"_s), this, &MainWindow::writeNext);
    addCommand(menu, tr("Crash the &leader"), QKeySequence(u"Ctrl+Shift+L"_s), command::Kill{{NodeSelector::leader()}});
    QAction* atAck = menu.addAction(tr("Crash the leader at its next &ack"), m_luck, &Luck::killLeaderAtNextAck);
    QAction* votes = menu.addAction(tr("W&ithhold the best candidate's votes"), m_luck, &Luck::withholdBestVote);
    for (QAction* action : {atAck, votes})
        action->setVisible(m_facts.capabilities.timeControl);
    addCommand(menu, tr("F&reeze the leader"), {}, command::Freeze{{NodeSelector::leader()}});
}

void MainWindow::makeEnsembleMenu() {
    QMenu& menu = *menuBar()->addMenu(tr("E&nsemble"));
    m_runEntries->addAction(menu.menuAction());
    menu.setToolTipsVisible(true);
    menu.addActions(m_transport->actions());
    menu.addAction(m_transport->recordAction());
    menu.addSeparator();
    using command::NodeSelector;
    if (isPaxos()) {
        menu.addAction(tr("&Propose the next value"), QKeySequence(u"Ctrl+Shift+W"_s), this, &MainWindow::writeNext);
    } else {
        addLeaderCommands(menu);
    }
    addCommand(menu, tr("Restart all crashe&d nodes"), QKeySequence(u"Ctrl+Shift+R"_s),
               command::Restart{{NodeSelector::all()}});
    addCommand(menu, tr("&Heal all links"), QKeySequence(u"Ctrl+Shift+H"_s), command::HealAll{});
    if (!m_facts.capabilities.runsInBackground) return;
    menu.addSeparator();
    menu.addAction(tr("E&nd the servers..."), this, &MainWindow::askToEnd)->setObjectName(u"endServers"_s);
}

void MainWindow::askToEnd() {
    const auto answer = QMessageBox::question(
        this, tr("End the servers"),
        tr("The servers in %1 end, and their clients lose their connections. Their data stay.").arg(m_facts.folder),
        QMessageBox::Ok | QMessageBox::Cancel, QMessageBox::Cancel);
    if (answer == QMessageBox::Ok) emit endAsked();
}

void MainWindow::makeViewMenu() {
    QMenu& menu = *menuBar()->addMenu(tr("&View"));
    for (int i = 0; i < m_frame->workspaces().size(); ++i) {
        const Workspace& workspace = m_frame->workspaces().at(i);
        menu.addAction(workspace.title, QKeySequence(u"Ctrl+%1"_s.arg(workspace.number)), this,
                       [this, i] { m_frame->open(i); });
    }
    QMenu* panels = menu.addMenu(tr("P&anels"));
    makePanelMenu(*panels);
    QAction* lanes =
        menu.addAction(tr("All &lanes of the timeline"), QKeySequence(u"Ctrl+T"_s), m_frame, &WindowFrame::toggleLanes);
    lanes->setCheckable(true);
    lanes->setChecked(m_frame->lanesHeight() > 0);
    connect(m_frame, &WindowFrame::lanesToggled, lanes, &QAction::setChecked);
    QAction* line = menu.addAction(tr("&Command line"), QKeySequence(Qt::Key_F6), this, [this] {
        m_frame->panels().open(u"events"_s);
        events().console().focusLine();
    });
    menu.addSeparator();
    const QList<QAction*> moments{m_narrator->back(), m_narrator->forward(), m_narrator->why(), m_narrator->present()};
    menu.addActions(moments);
    for (QAction* each : moments + QList{lanes})
        m_runEntries->addAction(each);
    for (QAction* each : {panels->menuAction(), line})
        m_railEntries->addAction(each);
    menu.addSeparator();
    QAction* present = menu.addAction(tr("&Presenter mode"), this, &MainWindow::present);
    present->setShortcuts({QKeySequence(Qt::Key_F5), QKeySequence(u"Ctrl+Shift+P"_s)});
    m_pictureMenu = menu.addMenu(tr("P&icture"));
    menu.addAction(tr("&Larger"), this, [this] { zoom(1); })
        ->setShortcuts({QKeySequence(u"Ctrl++"_s), QKeySequence(u"Ctrl+="_s)});
    menu.addAction(tr("&Smaller"), QKeySequence(u"Ctrl+-"_s), this, [this] { zoom(-1); });
    QAction* calm = menu.addAction(tr("Reduced &motion"));
    calm->setCheckable(true);
    connect(calm, &QAction::toggled, &m_preferences, &Preferences::setReducedMotion);
    const auto refresh = [this, calm] { calm->setChecked(m_preferences.reducedMotion()); };
    connect(&m_preferences, &Preferences::changed, calm, refresh);
    refresh();
    m_theme.addTo(*menu.addMenu(tr("C&olours")));
    m_language.addTo(*menu.addMenu(tr("La&nguage")));
}

void MainWindow::makePanelMenu(QMenu& menu) {
    int number = 0;
    for (const Panel& panel : m_frame->panels().panels()) {
        QAction* action = menu.addAction(tr("&%1  %2").arg(++number).arg(panel.title), this,
                                         [this, name = panel.name] { m_frame->panels().toggle(name, false); });
        action->setCheckable(true);
        action->setEnabled(panel.whyNot.isEmpty());
        const auto refresh = [this, action, name = panel.name] {
            action->setChecked(m_frame->panels().openPanels().contains(name));
        };
        connect(&m_frame->panels(), &PanelColumn::changed, action, refresh);
        refresh();
    }
}

/// Finds in the view that has the keyboard. If that view has nothing to search, in the events.
void MainWindow::find() {
    for (QWidget* at = QApplication::focusWidget(); at; at = at->parentWidget())
        if (auto* here = dynamic_cast<FindHere*>(at)) return here->find();
    if (auto* here = dynamic_cast<FindHere*>(m_frame->currentPicture())) return here->find();
    m_frame->panels().open(u"events"_s);
    events().list().find();
}

/// Changes the size of the text that has the keyboard, or else that of the picture. A field of one line keeps its size.
void MainWindow::zoom(int steps) {
    QWidget* focused = QApplication::focusWidget();
    if (auto* text = qobject_cast<QPlainTextEdit*>(focused)) return text->zoomIn(steps);
    if (auto* text = qobject_cast<QTextEdit*>(focused)) return text->zoomIn(steps);
    if (focused && focused->testAttribute(Qt::WA_InputMethodEnabled)) return;
    if (picture()) picture()->zoomBy(steps, QPointF(picture()->rect().center()));
}

/// Begins or ends the presenter mode. In the list of lessons it begins with the one that is highlighted, and on the
/// start page with the one that a search has found.
void MainWindow::present() {
    auto* start = qobject_cast<StartPage*>(m_frame->currentPicture());
    if (start) m_frame->open(u"explore"_s);
    m_presenter->setOn(!m_presenter->isOn());
    if (m_presenter->isOn() && start) return start->openFound();
    QWidget* picture = m_frame->currentPicture();
    auto* lessons = qobject_cast<LessonList*>(picture);
    if (!lessons) lessons = picture->findChild<LessonList*>();
    if (m_presenter->isOn() && lessons && lessons->isVisible()) lessons->openHighlighted();
}

void MainWindow::makePresenterMode() {
    const auto comparison = [this] { return findChild<ComparePage*>(); };
    for (const ComparePage::StageKey& key : ComparePage::stageKeys())
        m_presenter->addKey({key.key, key.meaning, [comparison, key] { key.act(*comparison()); }, false, u"compare"_s});
    const auto dressComparison = [this, comparison] {
        if (ComparePage* page = comparison()) page->setOnStage(m_presenter->isOn());
    };
    connect(m_presenter, &PresenterMode::changed, this, dressComparison);
    connect(m_frame, &WindowFrame::opened, this, dressComparison);
    const auto command = [this](const command::Command& what) { return [this, what] { m_sink.submit(what); }; };
    using command::NodeSelector;
    const std::initializer_list<PresenterMode::Key> keys{
        {Qt::Key_Period, tr("pause and continue; Space too"), [this] { m_transport->pauseAction()->trigger(); }},
        {Qt::Key_Right, tr("pause, then to the next message"), [this] { m_transport->step(); }},
        {Qt::Key_W, tr("write the next value"), [this] { writeNext(); }},
        {Qt::Key_K, tr("crash the leader"), command(command::Kill{{NodeSelector::leader()}})},
        {Qt::Key_F, tr("freeze the leader"), command(command::Freeze{{NodeSelector::leader()}})},
        {Qt::Key_T, tr("thaw everybody"), command(command::Thaw{{NodeSelector::all()}})},
        {Qt::Key_R, tr("restart all crashed nodes"), command(command::Restart{{NodeSelector::all()}})},
        {Qt::Key_H, tr("heal all links"), command(command::HealAll{})},
        {Qt::Key_L, tr("crash the leader at its next ack"), [this] { m_luck->killLeaderAtNextAck(); }},
        {Qt::Key_V, tr("withhold the best candidate's votes until another wins"),
         [this] { m_luck->withholdBestVote(); }},
        {Qt::Key_D, tr("disarm what is arranged"), [this] { m_luck->disarm(); }},
        {Qt::Key_N, tr("say a sentence; a recording keeps it"), [this] { askWhatToSay(); }},
        {Qt::Key_E, tr("all lanes of the timeline, by time or by events"),
         [this] { m_frame->lanesHeight() > 0 ? m_timeline->toggleAxis() : m_frame->toggleLanes(); }},
        {Qt::Key_S, tr("a spotlight on what is chosen, on and off"),
         [this] {
             if (picture()) picture()->setSpotlight(!picture()->hasSpotlight());
         }},
        {Qt::Key_Question, tr("these keys"), [this] { showKeys(); }, false},
        {Qt::Key_Escape, tr("leave presenter mode"), [this] { m_presenter->setOn(false); }, false}};
    for (const PresenterMode::Key& key : keys)
        m_presenter->addKey(key);
    connect(m_presenter, &PresenterMode::changed, this, [this](bool on) {
        if (on) emit m_live.noticed(tr("Presenter mode: ? shows the keys, Esc leaves."));
        if (!on) m_narrator->dropNotice();
        if (on) return;
        for (TopologyCanvas* each : findChildren<TopologyCanvas*>())
            each->setSpotlight(false);
    });
}

void MainWindow::askWhatToSay() {
    auto* box = new QInputDialog(this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setWindowTitle(tr("Say"));
    box->setLabelText(tr("A sentence for the audience:"));
    connect(box, &QInputDialog::textValueSelected, &m_live, &LiveFacts::sayAsked);
    box->open();
}

void MainWindow::makeHelpMenu() {
    QMenu& menu = *menuBar()->addMenu(tr("&Help"));
    menu.addAction(tr("&Guide"), this, [this] {
        auto* guide = new GuideWindow(this);
        guide->setAttribute(Qt::WA_DeleteOnClose);
        guide->show();
    });
    menu.addAction(tr("&Keys"), QKeySequence::HelpContents, this, &MainWindow::showKeys);
    menu.addAction(tr("&About Quorumscope"), this, &MainWindow::showAbout);
}

void MainWindow::showKeys() {
    KeySheet sheet(this);
    QList<std::pair<QString, QString>> presenter;
    for (const PresenterMode::Key& key : m_presenter->keys())
        if (m_presenter->isOn() ? m_presenter->acts(key) : key.workspace.isEmpty())
            presenter.append({QKeySequence(key.key).toString(QKeySequence::NativeText), key.meaning});
    if (m_presenter->isOn()) sheet.addKeys(tr("In presenter mode"), presenter);
    sheet.addActions(tr("In the menus"), *menuBar());
    sheet.addKeys(tr("In the picture"),
                  {{tr("Arrow keys"), tr("choose a node or a link")},
                   {tr("Ctrl+K, Ctrl+Shift+K"), tr("crash or restart the chosen node")},
                   {tr("Ctrl+X, Ctrl+H"), tr("cut or heal the chosen link, or all links of the node")},
                   {tr("+, -, 0"), tr("zoom in, zoom out, the whole picture")},
                   {tr("Shift+Arrow keys"), tr("move the picture")}});
    sheet.addKeys(tr("In a lesson"),
                  {{tr("1 to 4"), tr("choose that answer")}, {tr("Page Down"), tr("do the task for me, or go on")}});
    sheet.addKeys(tr("In the rail"), {{tr("Up, Down"), tr("the panel above, the one below")},
                                      {tr("Enter"), tr("open it, close it")},
                                      {tr("Shift+click"), tr("open it below the open panel")},
                                      {tr("Esc"), tr("from a panel back to the picture")}});
    sheet.addKeys(tr("In the logs"), {{tr("Arrow keys"), tr("choose a node and a transaction")},
                                      {tr("Enter"), tr("show the moment of the last thing that became true there")},
                                      {tr("+, -, End"), tr("wider, narrower; follow the newest")}});
    sheet.addKeys(tr("In the time band"), {{tr("Left, Right"), tr("the mark before, the next one")},
                                           {tr("Home, End"), tr("the begin of the run, the present")},
                                           {tr("Enter"), tr("all lanes, and closes them again")}});
    sheet.addKeys(tr("In the lanes of the timeline"),
                  {{tr("Left, Right"), tr("the event before and after it in the lane")},
                   {tr("Ctrl+Left, Ctrl+Right"), tr("its cause, and what it caused")},
                   {tr("Enter"), tr("show its moment in all views")},
                   {tr("+, -, Home, End"), tr("zoom; the begin of the run; follow its end")}});
    sheet.addKeys(tr("In the charts"), {{tr("+, -, 0"), tr("zoom in, zoom out, end the zoom")},
                                        {tr("Left, Right"), tr("earlier, later, while zoomed")}});
    sheet.addKeys(tr("In the znodes"),
                  {{tr("Ctrl+F, Ctrl+Shift+F, Ctrl+L"), tr("filter here, search below, type a path")},
                   {tr("F8, Shift+F8"), tr("next and previous difference of two nodes")}});
    if (!m_presenter->isOn()) sheet.addKeys(tr("In presenter mode"), presenter);
    sheet.exec();
}

void MainWindow::showSettings() {
    if (!m_settings) {
        m_settings = new SettingsDialog(m_preferences, m_theme, m_language, this);
        m_settings->setAttribute(Qt::WA_DeleteOnClose);
    }
    m_settings->show();
    m_settings->activateWindow();
}

void MainWindow::showAbout() {
    QMessageBox::about(this, tr("About Quorumscope"),
                       tr("Quorumscope %1\n\nA desktop application for learning, visualizing and testing "
                          "consensus.\n\nThe source code is "
                          "licensed under the Apache License 2.0. This program links Qt Charts, so the program as a "
                          "whole is licensed under the "
                          "GNU General Public License 3.0.")
                           .arg(QStringLiteral(QS_VERSION)));
}

}  // namespace qs::app
