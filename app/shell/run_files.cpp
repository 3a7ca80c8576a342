#include "app/shell/run_files.h"

#include <QAction>
#include <QCheckBox>
#include <QDateTime>
#include <QFileInfo>
#include <QInputDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QUrl>
#include <utility>

#include "app/backend/daemon/daemon_socket.h"
#include "app/backend/net/port_block.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/common/plain_text.h"
#include "app/common/supplied_scenarios.h"
#include "app/shell/future_choice.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/ui/widgets/second_click.h"
#include "app/workspaces/start/new_ensemble_dialog.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

QString usualFolder() {
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) + u"/ensemble"_s;
}

}  // namespace

RunFiles::RunFiles(Run& run, Preferences& preferences, QWidget& window)
    : QObject(&window), m_run(run), m_preferences(preferences), m_window(window) {
    makeBeginnings();
}

void RunFiles::makeBeginnings() {
    auto* simulator = new QAction(tr("&New ensemble..."), this);
    simulator->setShortcut(QKeySequence(u"Ctrl+Shift+N"_s));
    simulator->setToolTip(tr("Choose the nodes, seed and timing of a simulated ensemble"));
    connect(simulator, &QAction::triggered, this, &RunFiles::chooseNew);
    auto* servers = new QAction(tr("New &local cluster..."), this);
    servers->setShortcut(QKeySequence(u"Ctrl+Alt+N"_s));
    servers->setToolTip(tr("Run server processes on this machine, with data in a folder that you choose"));
    connect(servers, &QAction::triggered, this, [this] { chooseLocal(); });
    auto* window = new QAction(tr("New &window"), this);
    window->setToolTip(tr("Start another ensemble in a new window while this one keeps running"));
    connect(window, &QAction::triggered, this, &RunFiles::newWindowRequested);
    m_beginnings = {simulator, servers, window};
}

void RunFiles::addOpeningsTo(QMenu& menu) {
    addBeginningsTo(menu);
    QMenu* open = menu.addMenu(tr("&Open"));
    open->setToolTipsVisible(true);
    open->addAction(tr("&Play from the start..."), QKeySequence::Open, this, [this] { chooseFile(false); })
        ->setToolTip(tr("Play a scenario file in a new ensemble"));
    open->addAction(tr("&Continue saved run..."), QKeySequence(u"Ctrl+Shift+O"_s), this, [this] { chooseFile(true); })
        ->setToolTip(tr("Replay a saved run and pause where it was saved"));
    m_recent = menu.addMenu(tr("Open re&cent"));
    m_recent->setObjectName(u"recentFiles"_s);
    m_recent->setToolTipsVisible(true);
    fillRecent();
    m_profiles = menu.addMenu(tr("&Profiles"));
    m_profiles->setObjectName(u"profiles"_s);
    m_profiles->setToolTipsVisible(true);
    m_removeProfile = new QMenu(tr("&Remove"), m_profiles);
    m_removeProfile->setObjectName(u"removeProfile"_s);
    fillProfiles();
}

QList<QAction*> RunFiles::addSaveTo(QMenu& menu) {
    m_save = menu.addAction(tr("&Save run..."), QKeySequence(u"Ctrl+Shift+S"_s), this, [this] {
        m_afterSave = {};
        emit scenarioTextRequested();
    });
    // Elsewhere the key saves the data of a znode.
    if (isPaxos()) m_save->setShortcuts({m_save->shortcut(), QKeySequence::Save});
    m_save->setEnabled(!m_over);
    m_save->setToolTip(tr("Save the seed and commands as a scenario file that replays the run up to now"));
    m_export = menu.addAction(tr("Export &zoo.cfg files..."), this, &RunFiles::exportConfigs);
    m_export->setObjectName(u"exportConfigs"_s);
    m_export->setEnabled(false);
    m_export->setToolTip(tr("Write ZooKeeper-compatible configuration files to an empty folder"));
    return {m_save, m_export};
}

void RunFiles::setOver(bool over) {
    m_over = over;
    if (m_save) m_save->setEnabled(!over);
}

void RunFiles::fillRecent() {
    m_recent->clear();
    QStringList paths;
    for (const RecentFile& file : m_files.files())
        paths << file.path;
    const QStringList names = namesApart(paths);
    for (int i = 0; i < names.size(); ++i) {
        const RecentFile& file = m_files.files().at(i);
        const QString name = buttonText(names.at(i));
        const QString title =
            file.repeat ? tr("&%1  %2 (run)").arg(i + 1).arg(name) : tr("&%1  %2").arg(i + 1).arg(name);
        // Queued, because openRecent() rebuilds this menu if the file is gone, and so deletes the triggered action.
        QAction* action = m_recent->addAction(title);
        action->setToolTip(QDir::toNativeSeparators(file.path));
        connect(
            action, &QAction::triggered, this, [this, file] { openRecent(file); }, Qt::QueuedConnection);
    }
    m_recent->addSeparator();
    QAction* clear = m_recent->addAction(tr("C&lear list"));
    connect(
        clear, &QAction::triggered, this,
        [this] {
            m_files.clear();
            fillRecent();
        },
        Qt::QueuedConnection);
    m_recent->setEnabled(!names.isEmpty());
    emit recentChanged();
}

// --- Profiles ------------------------------------------------------------------------------------------------------

void RunFiles::setBegunWith(const BegunWith& ensemble) {
    m_begunWith = ensemble;
    const auto* local = std::get_if<LocalEnsembleOptions>(&ensemble);
    const auto* simulator = std::get_if<NewEnsemble>(&ensemble);
    const bool hasServers =
        simulator ? simulator->simulator.protocol == Protocol::Zab : std::holds_alternative<OwnServers>(local->servers);
    if (m_export) m_export->setEnabled(hasServers);
    if (m_profiles) fillProfiles();
}

void RunFiles::fillProfiles() {
    m_profiles->clear();
    QAction* save = m_profiles->addAction(tr("&Save this ensemble..."), this, &RunFiles::askProfileName);
    save->setObjectName(u"saveProfile"_s);
    save->setEnabled(m_begunWith.has_value());
    save->setToolTip(tr("Save this ensemble's startup settings as a named profile"));
    m_removeProfile->clear();
    m_profiles->addMenu(m_removeProfile);
    m_profiles->addSeparator();
    const QStringList names = Profiles().names();
    m_removeProfile->setEnabled(!names.isEmpty());
    for (const QString& name : names) {
        const QString title = buttonText(name);
        // Queued, because the receivers may rebuild this menu and delete the triggered action.
        connect(
            m_profiles->addAction(title), &QAction::triggered, this, [this, name] { openProfile(name); },
            Qt::QueuedConnection);
        connect(
            m_removeProfile->addAction(title), &QAction::triggered, this,
            [this, name] {
                Profiles().remove(name);
                fillProfiles();
                emit said(tr("Removed profile %1").arg(name));
            },
            Qt::QueuedConnection);
    }
}

void RunFiles::askProfileName() {
    auto* box = new QInputDialog(&m_window);
    box->setObjectName(u"profileName"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setWindowTitle(tr("Save this ensemble"));
    box->setLabelText(tr("Profile name (replaces any profile with the same name):"));
    connect(box, &QInputDialog::textValueSelected, this, [this](const QString& text) {
        const QString name = text.simplified();
        if (name.isEmpty() || !m_begunWith) return;
        const QString problem = Profiles().save(name, *m_begunWith);
        fillProfiles();
        if (!problem.isEmpty()) return void(QMessageBox::warning(&m_window, tr("Not saved"), problem));
        emit said(tr("Saved profile %1").arg(name));
    });
    box->open();
}

void RunFiles::openProfile(const QString& name) {
    const auto ensemble = Profiles().read(name);
    QString problem;
    if (!ensemble) {
        problem = QString::fromStdString(ensemble.error().message());
    } else if (const auto* local = std::get_if<LocalEnsembleOptions>(&*ensemble);
               local && !isDaemonRunning(folderOf(*local))) {
        problem = LocalEnsembleDialog::portProblem(*local, closingRun().ports);
    }
    if (!problem.isEmpty()) {
        QMessageBox::warning(&m_window, tr("Cannot start profile"), problem);
        return;
    }
    std::visit([this](const auto& what) { end([this, what] { emit openRequested(what); }); }, *ensemble);
}

void RunFiles::exportConfigs() {
    const QString folder =
        QFileDialog::getExistingDirectory(&m_window, tr("Select an empty folder for the zoo.cfg files"), runFolder());
    if (folder.isEmpty() || !m_begunWith) return;
    const auto written = exportServers(folder, *m_begunWith);
    if (!written) {
        QMessageBox::warning(&m_window, tr("Export failed"), QString::fromStdString(written.error().message()));
        return;
    }
    rememberFolderOf(folder);
    emit said(tr("Exported %n zoo.cfg file(s) to %1", nullptr, static_cast<int>(written->size())).arg(folder));
}

// --- Files ---------------------------------------------------------------------------------------------------------

void RunFiles::remember(const QString& file, bool repeat, qint64 seconds) {
    m_files.add(file, repeat, seconds);
    rememberFolderOf(file);
    fillRecent();
}

void RunFiles::openRecent(const RecentFile& file) {
    if (QFileInfo::exists(file.path)) return open(file.path, file.repeat);
    m_files.remove(file.path);
    fillRecent();
    auto* box = new QMessageBox(QMessageBox::Warning, tr("File not found"),
                                tr("%1 no longer exists and has been removed from the recent files.").arg(file.path),
                                QMessageBox::Ok, &m_window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

void RunFiles::chooseNew() {
    if (m_dialog) return m_dialog->activateWindow();
    NewEnsemble begin = lastEnsemble(QSettings());
    // The last choice is of no use for another protocol than that on the screen.
    const auto* open = m_begunWith ? std::get_if<NewEnsemble>(&*m_begunWith) : nullptr;
    if (open && open->simulator.protocol != begin.simulator.protocol) {
        begin.simulator = {};
        begin.simulator.protocol = open->simulator.protocol;
    }
    if (begin.clientPort != 0) begin.clientPort = usualPort();
    m_dialog = new NewEnsembleDialog(begin, &m_window);
    m_dialog->setAttribute(Qt::WA_DeleteOnClose);
    m_dialog->setUnsaved(hasUnsaved());
    connect(m_dialog, &NewEnsembleDialog::saveRequested, this, &RunFiles::scenarioTextRequested);
    connect(m_dialog, &QDialog::accepted, this, [this] {
        const NewEnsemble chosen = m_dialog->chosen();
        QSettings settings;
        rememberEnsemble(settings, chosen);
        if (chosen.clientPort != 0 && chosen.clientPort != usualPort()) m_preferences.setClientPort(chosen.clientPort);
        leavePrograms([this, chosen] { leaveText([this, chosen] { emit openRequested(chosen); }); });
    });
    m_dialog->open();
}

ClosingRun RunFiles::closingRun() const {
    const auto* local = m_begunWith ? std::get_if<LocalEnsembleOptions>(&*m_begunWith) : nullptr;
    ClosingRun out;
    if (local && local->keepRunning) return out;
    if (local) out.folder = folderOf(*local);
    const auto* own = local ? std::get_if<OwnServers>(&local->servers) : nullptr;
    for (const Endpoint& each : m_endpoints) {
        // The endpoint of a server that is down has no port, but the run holds its port.
        const bool isHeld = own && each.port == 0;
        out.ports.insert(isHeld ? static_cast<quint16>(own->clientPort + each.node.value - 1) : each.port);
    }
    const auto* set = local ? std::get_if<ServerSet>(&local->servers) : nullptr;
    if (!set) return out;
    for (const auto& [server, entry] : set->servers)
        out.ports.insert({entry.ports.client, entry.ports.quorum, entry.ports.election});
    return out;
}

void RunFiles::rememberServers() {
    const auto* local = m_begunWith ? std::get_if<LocalEnsembleOptions>(&*m_begunWith) : nullptr;
    if (!local) return;
    QSettings().setValue(u"local/folder"_s, folderOf(*local));
    QSettings().setValue(u"local/keepRunning"_s, local->keepRunning);
}

void RunFiles::chooseLocal(bool atOnce) {
    if (m_local) return m_local->activateWindow();
    const ClosingRun closing = closingRun();
    const quint16 usual = usualPort();
    OwnServers begin;
    const quint16 free = findFreeBlock(usual, begin.voters + begin.observers, closing.ports);
    begin.clientPort = free == 0 ? usual : free;
    begin.folder = QSettings().value(u"local/folder"_s, usualFolder()).toString();
    auto* dialog =
        new LocalEnsembleDialog(begin, QSettings().value(u"local/keepRunning"_s).toBool(), closing, &m_window);
    m_local = dialog;
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog, offered = begin.clientPort] {
        const LocalEnsembleOptions chosen = dialog->chosen();
        // A port that was offered because the usual one is in use today does not become the usual one.
        const auto* own = std::get_if<OwnServers>(&chosen.servers);
        if (own && own->clientPort != offered) m_preferences.setClientPort(own->clientPort);
        end([this, chosen] { emit openRequested(chosen); });
    });
    if (atOnce) return dialog->accept();
    dialog->open();
}

void RunFiles::startSimulator(int voters) {
    NewEnsemble wanted;
    wanted.simulator.voters = voters;
    wanted.clientPort = usualPort();
    end([this, wanted] { emit openRequested(wanted); });
}

void RunFiles::beginPaxos() {
    NewEnsemble wanted;
    wanted.simulator.protocol = Protocol::Paxos;
    wanted.clientPort = 0;
    end([this, wanted] { emit openRequested(wanted); });
}

void RunFiles::beginChallenge(const Challenge& challenge) {
    const auto open = [this, challenge] { emit openRequested(challenge); };
    if (m_isTry) return leaveText(open);
    end(open);
}

void RunFiles::chooseFile(bool repeat) {
    FileDialog dialog(&m_window, repeat ? tr("Continue saved run") : tr("Play from the start"),
                      tr("Scenarios (*.scenario);;All files (*)"));
    const QString supplied = suppliedScenarios();
    if (!supplied.isEmpty()) {
        dialog.setSidebarUrls(dialog.sidebarUrls() << QUrl::fromLocalFile(supplied));
        if (!repeat && !hasRunFolder()) dialog.setDirectory(supplied);
    }
    const QString file = dialog.getFileName();
    if (!file.isEmpty()) open(file, repeat);
}

void RunFiles::open(const QString& file, bool repeat, std::size_t page) {
    constexpr qint64 Long = 1 << 20;  // bytes that take longer to read than a click may
    const auto take = [this, repeat, page](const Result<scenario::Scenario>& scenario) {
        if (!scenario) {
            QMessageBox::warning(&m_window, tr("Cannot play file"), QString::fromStdString(scenario.error().message()));
            return;
        }
        chooseFuture(*scenario, m_window, [this, repeat, page](const scenario::Scenario& future) {
            end([this, what = PlayedFile{future, repeat, page}] { emit openRequested(what); });
        });
    };
    delete m_reading;
    const QFileInfo info(file);
    if (!info.isFile() || info.size() < Long) return take(readScenario(file));
    m_reading = new FileReading(file, m_window, take);
    m_reading->setParent(this);
}

void RunFiles::goOnWith(const scenario::Scenario& run) {
    end([this, what = PlayedFile{run, true}] { emit openRequested(what); },
        tr("The run on the Explore tab will be lost. The comparison is not affected. You can save the run as a "
           "scenario file and replay it later."));
}

void RunFiles::end(std::function<void()> then, const QString& question) {
    // The text comes last, because more can be typed while the run is saved.
    auto leave = [this, then = std::move(then)] { leavePrograms([this, then] { leaveText(then); }); };
    if (!hasUnsaved() || !m_preferences.askBeforeEnding()) return leave();
    m_onEndConfirmed = std::move(leave);
    ask(question);
}

QStringList RunFiles::programsLeftBehind() const {
    const auto* local = m_begunWith ? std::get_if<LocalEnsembleOptions>(&*m_begunWith) : nullptr;
    if (!local || local->keepRunning) return {};
    QStringList out;
    for (const auto& [connection, client] : m_run.index.live().clients())
        if (client.external && client.session) out << shortSessionName(client.session, m_run.clients.requests);
    out.sort();
    return out;
}

void RunFiles::leavePrograms(std::function<void()> then) {
    constexpr int MaxListed = 5;
    const QStringList programs = programsLeftBehind();
    if (programs.isEmpty() || !m_preferences.askBeforeEnding()) return then();
    QString names = programs.mid(0, MaxListed).join(tr(", "));
    if (programs.size() > MaxListed) names += u" ..."_s;
    const QString text = tr("%n client(s) still connected: %1.", nullptr, static_cast<int>(programs.size())).arg(names);
    m_confirmStop.ask(tr("Stop the cluster?"), text, tr("&Stop cluster"), std::move(then));
}

void RunFiles::leaveText(std::function<void()> then) {
    const QString unsaved = m_unsavedTexts();
    if (unsaved.isEmpty()) return then();
    const QString text = tr("If you leave this ensemble, your unsaved edits will be lost: %1").arg(unsaved);
    m_confirmDiscard.ask(tr("Not saved"), text, tr("Discard"), std::move(then));
}

void RunFiles::Confirmation::ask(const QString& title, const QString& text, const QString& button,
                                 std::function<void()> then) {
    confirmed = std::move(then);
    if (dialog) return dialog->activateWindow();
    auto* box = new QMessageBox(QMessageBox::Question, title, text, QMessageBox::Cancel, &owner.m_window);
    dialog = box;
    box->setObjectName(objectName);
    box->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton* confirm = box->addButton(button, QMessageBox::DestructiveRole);
    box->setDefaultButton(QMessageBox::Cancel);
    connect(box, &QDialog::finished, &owner, [this, box, confirm] {
        dialog.clear();
        ignoreSecondClick();
        const auto action = std::exchange(confirmed, {});
        if (box->clickedButton() == confirm) action();
    });
    box->open();
}

void RunFiles::ask(const QString& question) {
    if (m_asking)
        return m_asking->activateWindow();  // the answer in the open dialog applies to the latest m_onEndConfirmed
    auto* box = new QMessageBox(
        QMessageBox::Question, tr("End the run?"),
        !question.isEmpty() ? question
                            : tr("This run will be lost. You can save it as a scenario file and replay it later."),
        QMessageBox::Cancel, &m_window);
    m_asking = box;
    box->setObjectName(u"endRun"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton* save = box->addButton(tr("&Save run..."), QMessageBox::AcceptRole);
    QPushButton* let = box->addButton(tr("&End without saving"), QMessageBox::DestructiveRole);
    box->setDefaultButton(save);
    auto* never = new QCheckBox(tr("Do not ask &again"), box);
    box->setCheckBox(never);
    connect(box, &QDialog::finished, this, [this, box, save, let, never] {
        m_asking.clear();
        ignoreSecondClick();
        const QAbstractButton* button = box->clickedButton();
        const bool goesOn = button == save || button == let;
        if (goesOn && never->isChecked()) m_preferences.setAskBeforeEnding(false);
        auto then = std::exchange(m_onEndConfirmed, {});
        if (button == let) return then();
        if (button != save) return;
        m_afterSave = std::move(then);
        emit scenarioTextRequested();
    });
    box->open();
}

void RunFiles::save(const QString& text) {
    const auto then = std::exchange(m_afterSave, {});
    const QString ensemble = isPaxos() ? u"paxos"_s : u"%1-nodes"_s.arg(m_run.index.nodes().size());
    const QString now = QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HHmm"_s);
    const QString usual = u"%1-%2.scenario"_s.arg(ensemble, now);
    const QString file = FileDialog(&m_window, tr("Save run"), tr("Scenarios (*.scenario)"), usual).getFileName();
    if (file.isEmpty()) return;
    if (const auto problem = writeScenario(file, text)) {
        QMessageBox::warning(&m_window, tr("Not saved"), QString::fromStdString(problem->message()));
        return;
    }
    m_run.markSaved();
    if (m_dialog) m_dialog->setUnsaved(false);
    remember(file, true, m_run.index.live().now().ms() / 1000);
    emit said(tr("Saved: %1").arg(file));
    if (then) then();
}

}  // namespace qs::app

#include "moc_run_files.cpp"
