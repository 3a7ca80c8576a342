#include "app/gui/window/run_files.h"

#include <QAction>
#include <QDateTime>
#include <QDir>
#include <QDropEvent>
#include <QFileInfo>
#include <QMimeData>
#include <QProgressDialog>
#include <QSettings>
#include <utility>

#include "app/backend/recording_files/recording_files.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/start/given_state_dialog.h"
#include "app/gui/tabs/start/new_ensemble_dialog.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/window/branch_dialog.h"
#include "app/gui/window/run_link.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/platform.h"
#include "engine/simulation/scenario/saved_by.h"

#if QS_LOCAL_CLUSTERS
#include "app/backend/server_logs/log_files.h"
#include "app/gui/tabs/clusters/data_directory/data_directory_window.h"
#include "engine/analysis/logs/log_trace.h"
#endif

namespace qs::window {

using namespace Qt::StringLiterals;

RunFiles::RunFiles(Preferences& preferences, QWidget& window)
    : QObject(&window), m_preferences(preferences), m_window(window) {
    createNewActions();
    window.setAcceptDrops(platform::HasLocalClusters);
    window.installEventFilter(this);
    for (const Confirmation* each : {&m_confirmLoseRun, &m_confirmDiscard})
        connect(each, &Confirmation::canceled, this, &RunFiles::openCanceled);
}

void RunFiles::setRun(model::Run& run) {
    delete m_loader;
    m_shown = {.run = &run, .unsavedEdits = [] { return QString(); }};
}

void RunFiles::createNewActions() {
    const auto makeAction = [this](const QString& text, const QKeySequence& keys, const QString& toolTip, auto slot) {
        auto* action = new QAction(text, this);
        action->setShortcut(keys);
        action->setToolTip(toolTip);
        connect(action, &QAction::triggered, this, slot);
        return action;
    };

    QAction* simulator =
        makeAction(tr("&New ensemble..."), u"Ctrl+Shift+E"_s,
                   tr("Choose the nodes, seed and timing of a simulated ensemble"), &RunFiles::promptForNewEnsemble);
    QAction* servers =
        makeAction(tr("New &local cluster..."), u"Ctrl+Alt+N"_s,
                   tr("Create a named cluster of server processes on this machine"), &RunFiles::newClusterRequested);
    QAction* window =
        makeAction(tr("New &window"), {}, tr("Start another ensemble in a new window while this one keeps running"),
                   &RunFiles::newWindowRequested);
    QAction* state = makeAction(tr("Set &up a state..."), {},
                                tr("Start from given logs, votes or ballots, as in a homework question"),
                                &RunFiles::promptForGivenState);
    state->setObjectName(u"setUpState"_s);

    m_newActions = {simulator, state};
    if (platform::HasLocalClusters) m_newActions << servers << window;
}

void RunFiles::addOpenActionsTo(QMenu& menu) {
    addNewActionsTo(menu);
    menu.addAction(tr("&Open..."), QKeySequence::Open, this, &RunFiles::promptForFile)
        ->setToolTip(platform::HasLocalClusters
                         ? tr("Open a scenario, a saved run, a recording, or the logs or data of ZooKeeper servers")
                         : QString());

    m_recentMenu = menu.addMenu(tr("Open re&cent"));
    m_recentMenu->setObjectName(u"recentFiles"_s);
    m_recentMenu->setToolTipsVisible(true);

    connect(&menu, &QMenu::aboutToShow, this, [this] {
        m_recentFiles = RecentFiles();  // Another window may have changed the list.
        fillRecentMenu();
    });
    fillRecentMenu();
}

QList<QAction*> RunFiles::addSaveActionsTo(QMenu& menu) {
    m_save =
        menu.addAction(tr("&Save run..."), QKeySequence(u"Ctrl+Shift+S"_s), this, &RunFiles::scenarioTextRequested);
    // Bind the standard Save shortcut only for Paxos. With ZAB and the AP store, that shortcut saves a znode's data.
    if (hasRoles()) m_save->setShortcuts({m_save->shortcut(), QKeySequence::Save});
    m_save->setEnabled(!m_shown.savingDisabled);
    m_save->setToolTip(tr("Save the seed and commands as a scenario file that replays the run up to this point"));

    QAction* link = ui::named(menu.addAction(tr("Copy l&ink"), this, &RunFiles::linkRequested), u"copyLink"_s);
    link->setToolTip(tr("Copy an address that opens this moment in a browser. Nothing is uploaded."));
    link->setEnabled(m_save->isEnabled());
    connect(m_save, &QAction::enabledChanged, link, &QAction::setEnabled);

    QAction* record = menu.addAction(tr("Save recor&ding..."), this, [this] {
        ui::chooseFile(
            &m_window,
            {ui::FileRequest::Save, tr("Save recording"), tr("Recordings (*.qsrec)"), defaultFileName() + u".qsrec"_s},
            std::bind_front(&RunFiles::recordingSaveRequested, this));
    });
    record->setObjectName(u"saveRecording"_s);
    record->setToolTip(tr("Save everything that has happened so far, to inspect it later"));

    m_export = menu.addAction(tr("Export &zoo.cfg files..."), this,
                              [this] { emit configExportRequested(*m_shown.initialOptions); });
    m_export->setVisible(platform::HasLocalClusters);
    m_export->setObjectName(u"exportConfigs"_s);
    m_export->setEnabled(false);
    m_export->setToolTip(tr("Write ZooKeeper-compatible configuration files to an empty folder"));

    return {m_save, record, m_export};
}

void RunFiles::setSavingDisabled(bool savingDisabled) {
    m_shown.savingDisabled = savingDisabled;
    if (m_save) m_save->setEnabled(!savingDisabled);

    // A simulator that has failed never returns its scenario text.
    if (savingDisabled && m_shown.afterKeeping) std::exchange(m_shown.afterKeeping, {})();
}

void RunFiles::fillRecentMenu() {
    m_recentMenu->clear();

    const QStringList names = uniqueDisplayNames(toStringList(m_recentFiles.files(), &RecentFile::path));
    for (int i = 0; i < names.size(); ++i) {
        const RecentFile& file = m_recentFiles.files().at(i);
        const QString name = toButtonText(names.at(i));
        const QString title =
            file.isSavedRun ? tr("&%1  %2 (run)").arg(i + 1).arg(name) : tr("&%1  %2").arg(i + 1).arg(name);

        // Queued, because openRecentFile() rebuilds this menu if the file is missing, which deletes the triggered
        // action.
        QAction* action = m_recentMenu->addAction(title);
        action->setToolTip(QDir::toNativeSeparators(file.path));
        connect(
            action, &QAction::triggered, this, [this, file] { openRecentFile(file); }, Qt::QueuedConnection);
    }

    m_recentMenu->addSeparator();
    QAction* clear = m_recentMenu->addAction(tr("C&lear list"));
    connect(
        clear, &QAction::triggered, this,
        [this] {
            m_recentFiles.clear();
            fillRecentMenu();
        },
        Qt::QueuedConnection);

    m_recentMenu->setEnabled(!names.isEmpty());
    emit recentFilesChanged();
}

void RunFiles::setInitialOptions(const tabs::EnsembleOptions& ensemble) {
    m_shown.initialOptions = ensemble;
    if (m_export) m_export->setEnabled(traitsOf(ensemble.simulatorConfig.protocol).hasLeader);
}

// --- Files ---------------------------------------------------------------------------------------------------------

void RunFiles::addRecentFile(const QString& file, bool replay, qint64 seconds) {
    m_shown.file = file;
    if (QFileInfo(file).path() == builtInScenarioDirectory()) return;  // The Learn tab lists these already.

    const bool isKept = QFileInfo(file).absolutePath() == keptRunsFolder();
    if (!isKept && !ui::canReopenChosenFiles()) return;

    m_recentFiles.add(file, replay, seconds);
    if (!isKept) ui::rememberFolderOf(file);
    fillRecentMenu();
}

void RunFiles::openRecentFile(const RecentFile& file) {
    if (QFileInfo::exists(file.path)) return openScenarioFile(file.path, file.isSavedRun);

    m_recentFiles.remove(file.path);
    fillRecentMenu();
    ui::showWarning(&m_window, tr("File not found"),
                    tr("%1 no longer exists and has been removed from the recent files.").arg(file.path));
}

void RunFiles::promptForNewEnsemble() {
    if (m_dialog) return m_dialog->activateWindow();

    tabs::EnsembleOptions defaults = tabs::loadEnsembleOptions(QSettings());
    // Do not reuse the last settings if they are for a different protocol than the current run.
    if (m_shown.initialOptions &&
        m_shown.initialOptions->simulatorConfig.protocol != defaults.simulatorConfig.protocol) {
        defaults.simulatorConfig = {};
        defaults.simulatorConfig.protocol = m_shown.initialOptions->simulatorConfig.protocol;
    }
    if (defaults.clientPort != 0) defaults.clientPort = defaultPort();

    m_dialog = new tabs::NewEnsembleDialog(defaults, &m_window);
    ui::openDialog(m_dialog, [this] {
        const tabs::EnsembleOptions chosen = m_dialog->options();
        QSettings settings;
        tabs::saveEnsembleOptions(settings, chosen);
        if (chosen.clientPort != 0 && chosen.clientPort != defaultPort())
            m_preferences.setClientPort(chosen.clientPort);
        requestOpen(chosen);
    });
}

void RunFiles::promptForGivenState() {
    const simulator::SimulatorConfig current =
        m_shown.initialOptions ? m_shown.initialOptions->simulatorConfig : simulator::SimulatorConfig();
    auto* dialog = new tabs::GivenStateDialog(current, &m_window);
    ui::openDialog(dialog, [this, dialog] { startSimulator(dialog->config()); });
}

std::set<quint16> RunFiles::simulatorPorts() const {
    if (!m_shown.initialOptions) return {};

    std::set<quint16> out;
    for (const ReplicaEndpoint& each : m_shown.endpoints)
        out.insert(each.port);
    return out;
}

void RunFiles::startSimulator(const simulator::SimulatorConfig& config) {
    tabs::EnsembleOptions wanted{config, defaultPort()};
    if (!traitsOf(config.protocol).hasZnodes) wanted.clientPort = 0;
    requestOpen(wanted);
}

void RunFiles::requestOpen(const OpenRequest& request) {
    confirmEndRun([this, request] {
        const auto* wanted = std::get_if<tabs::EnsembleOptions>(&request);
        const bool selectsOtherPort = wanted && wanted->clientPort != 0 && wanted->clientPort != m_port;
        if (selectsOtherPort) m_port.reset();
        emit openRequested(request);
    });
}

void RunFiles::promptForFile() {
    const QString filter =
        tr("Scenarios, recordings, server logs and data (*.scenario *.qsrec *.log *.log.* *.out *.txt "
           "snapshot.* log.*);;All files (*)");
    ui::chooseFiles(&m_window, {ui::FileRequest::OpenMany, tr("Open"), filter},
                    std::bind_front(&RunFiles::openFiles, this));
}

bool RunFiles::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop)
        return QObject::eventFilter(watched, event);

    auto* drop = static_cast<QDropEvent*>(event);
    QStringList files;
    for (const QUrl& url : drop->mimeData()->urls())
        if (url.isLocalFile()) files << url.toLocalFile();
    if (files.isEmpty()) return false;

    drop->setDropAction(Qt::CopyAction);
    drop->accept();
    if (event->type() == QEvent::Drop) QTimer::singleShot(0, this, [this, files] { openFiles(files); });
    return true;
}

void RunFiles::openFiles(const QStringList& files) {
    if (files.size() == 1) return openScenarioFile(files.first());
    openServerLogs(files);
}

void RunFiles::openServerLogs([[maybe_unused]] const QStringList& files) {
#if QS_LOCAL_CLUSTERS
    const auto read = [this, files](const ui::BackgroundTask::Progress& progress) -> std::function<void()> {
        const auto logs = backend::readServerLogs(files, [&progress](qint64 bytes, qint64 totalBytes) {
            return progress(static_cast<int>(100 * bytes / std::max(totalBytes, bytes + 1)));
        });
        if (!logs)
            return [this, logs] { ui::showWarning(&m_window, tr("Cannot open logs"), translated(logs.error())); };

        const auto recording = std::make_shared<trace::Recording>(analysis::traceOf(**logs));
        const backend::FileBackendOptions request{files.first(), recording->header(), *logs, recording,
                                                  files.size() - 1};
        return [this, request] { requestOpen(request); };
    };

    delete m_loader;
    m_loader = new ui::BackgroundTask(tr("Open"), tr("Reading the logs"), m_window, read);
    m_loader->setParent(this);
#endif
}

void RunFiles::openScenarioFile(const QString& file, bool replay, std::size_t page) {
    constexpr qint64 LargeFileBytes = 1 << 20;  // Larger files would block the UI noticeably.
    const auto onLoaded = [this, replay, page](const Result<scenario::Scenario>& scenario) {
        if (!scenario) return ui::showWarning(&m_window, tr("Cannot play file"), toQString(scenario.error().message()));

        // A file that the recent files list as a saved run may since have been edited into a lesson.
        const bool isLesson = backend::isLesson(*scenario);
        const bool isBuiltIn = toQString(scenario->file).startsWith(builtInScenarioDirectory());
        const bool isSavedRun = !isLesson && (replay || (scenario->view && !isBuiltIn));

        const auto open = [this, file = *scenario, isSavedRun, page](std::size_t branch) {
            requestOpen(ScenarioFile{file, isSavedRun, page, branch});
        };
        if (isLesson || scenario->branches.empty()) return open(0);
        if (scenario->view) return open(scenario->view->branch);
        promptForBranch(*scenario, m_window, open);
    };

    delete m_loader;
#if QS_LOCAL_CLUSTERS
    if (backend::looksLikeServerLog(file)) return openServerLogs({file});
    if (cluster::isDataDirectoryPath(file))
        return (new tabs::DataDirectoryWindow(file, Preferences().historyLimits()))->show();
#endif
    if (backend::isRecordedTrace(file)) return openRecording(file);

    const QFileInfo info(file);
    if (!info.isFile() || info.size() < LargeFileBytes) return onLoaded(backend::readScenario(file));

    const auto read = [file, onLoaded](const ui::BackgroundTask::Progress& progress) {
        return std::bind_front(onLoaded, backend::readScenario(file, io::PipePolicy::Refuse, progress));
    };
    m_loader = new ui::BackgroundTask(tr("Open"), tr("Reading %1").arg(abbreviated(info.fileName())), m_window, read);
    m_loader->dialog().setObjectName(u"readingFile"_s);
    m_loader->setParent(this);
}

void RunFiles::openRecording(const QString& file) {
    const auto options = backend::readFileBackendOptions(file);
    if (!options) return ui::showWarning(&m_window, tr("Cannot open recording"), translated(options.error()));
    requestOpen(*options);
}

void RunFiles::continueRun(const scenario::Scenario& run) {
    requestOpen(ScenarioFile{.scenario = run, .shouldReplay = true});
}

void RunFiles::confirmEndRun(std::function<void()> onConfirmed) {
    // Check for unsaved edits last, because the user can keep typing while the run is being saved.
    auto leave = [this, onConfirmed = std::move(onConfirmed)] { confirmDiscardEdits(onConfirmed); };

    if (!hasUnsaved()) return leave();
    const bool isAlreadyWaiting = std::exchange(m_shown.afterKeeping, std::move(leave)) != nullptr;
    if (!isAlreadyWaiting) emit scenarioTextRequested();
}

void RunFiles::keepRun(const QString& text) {
    const std::function<void()> onKept = m_shown.afterKeeping ? std::exchange(m_shown.afterKeeping, {}) : [] {};
    const QString file = newKeptRunPath(defaultFileName());
    if (const auto problem = backend::writeScenario(file, text).failure()) {
        const QString reason = toQString(problem->message());
        return m_confirmLoseRun.ask(tr("Not saved"),
                                    tr("The current run could not be added to the recent files: %1").arg(reason),
                                    tr("&End without saving"), onKept);
    }

    m_shown.run->markSaved();
    addRecentFile(file, /*replay=*/true, m_shown.run->index.liveState().now().ms() / 1000);
    m_recentFiles.pruneKeptRuns();
    m_hasKeptRun = true;
    onKept();
}

void RunFiles::confirmDiscardEdits(std::function<void()> onConfirmed) {
    const QString unsaved = m_shown.unsavedEdits();
    if (unsaved.isEmpty()) return onConfirmed();

    const QString text = tr("If you leave this ensemble, your unsaved edits will be lost: %1").arg(unsaved);
    m_confirmDiscard.ask(tr("Not saved"), text, tr("Discard"), std::move(onConfirmed));
}

QString RunFiles::defaultFileName() const {
    QString ensemble = toQString(m_shown.run->index.traits().keyword);
    if (!hasRoles()) ensemble += u"-%1-nodes"_s.arg(m_shown.run->index.nodes().size());
    if (const QString builtIn = builtInNameOf(m_shown.file); !builtIn.isEmpty()) ensemble = builtIn;
    return u"%1-%2"_s.arg(ensemble, QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HHmm"_s));
}

void RunFiles::save(const QString& steps) {
    const QString text = toQString(scenario::savedByLine()) + steps;
    if (m_shown.afterKeeping) return keepRun(text);

    ui::FileRequest request{ui::FileRequest::Save, tr("Save run"), tr("Scenarios (*.scenario)"),
                            defaultFileName() + u".scenario"_s};
    if (ui::lastUsedFolder() == keptRunsFolder()) request.folder = QDir::homePath();  // Old files there are deleted.

    const qint64 seconds = m_shown.run->index.liveState().now().ms() / 1000;  // The run continues behind the dialog.
    ui::chooseFile(&m_window, request, [this, text, seconds](const QString& file) {
        if (const auto problem = backend::writeScenario(file, text).failure())
            return ui::showWarning(&m_window, tr("Not saved"), toQString(problem->message()));

        m_shown.run->markSaved();
        addRecentFile(file, /*replay=*/true, seconds);
        emit noticePosted(tr("Saved: %1").arg(file));
    });
}

}  // namespace qs::window

#include "moc_run_files.cpp"
