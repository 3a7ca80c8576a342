#include "app/gui/window/cluster_switcher_linux.h"

#include <QRegularExpression>
#include <QTimer>

#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/directory/file_lock.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/clusters/cluster_process.h"
#include "app/gui/window/ensemble_controls.h"
#include "engine/server/control/apache_installation.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// How often a change checks whether the commands before it have ended.
constexpr int ClusterRetryMs = 50;

Result<backend::ServerSet> serversOfCluster(const QString& name) {
    const auto cluster = cluster::Cluster::open(name);
    return cluster ? cluster->servers() : cluster.error();
}

/// Returns true if a cluster for this choice is one that can be resized.
bool isResizable(const EnsembleChoice& choice) {
    return traitsOf(choice.protocol.protocol).hasReconfiguration && choice.voterCount > 1;
}

/// A resizable cluster matches whatever its size is, because the user expects to find its data again.
bool clusterMatches(const QString& name, const EnsembleChoice& choice) {
    const auto servers = serversOfCluster(name);
    if (!servers || servers->protocol != choice.protocol.protocol || servers->isApache() != choice.usesApache())
        return false;

    const Membership& members = servers->membership;
    const bool hasObservers = members.observers.size() == choice.observerCount;
    if (isResizable(choice) && servers->fixedMembershipReason().empty())
        return hasObservers || choice.observerCount == 0;
    return hasObservers && members.voters.size() == choice.voterCount;
}

QString defaultClusterNameFor(const EnsembleChoice& choice) {
    if (isResizable(choice) && !choice.usesApache()) return DefaultClusterName;

    const QString kind = choice.usesApache() ? u"apache"_s : toQString(choice.protocol.protocol);
    const QString name = u"%1-%2"_s.arg(DefaultClusterName, kind);
    return isResizable(choice) ? name : u"%1-%2"_s.arg(name).arg(choice.voterCount + choice.observerCount);
}

/// Returns true while a command starts, stops or changes the cluster. A second one would be refused.
bool isBusy(const cluster::Cluster& cluster) {
    return cluster::FileLock::holderOf(cluster.commandLockPath()).has_value();
}

bool isGeneratedClusterName(const QString& name) {
    static const QRegularExpression pattern(uR"(^%1(?:-([a-z]+))?(?:-\d+){0,2}$)"_s.arg(DefaultClusterName));
    const QRegularExpressionMatch match = pattern.match(name);
    const QString kind = match.captured(1);
    return match.hasMatch() && (kind.isEmpty() || kind == u"apache" || parseProtocol(kind.toStdString()));
}

}  // namespace

ClusterSwitcher::ClusterSwitcher(MainWindow& window, ClusterLauncher& launcher)
    : QObject(&window), m_window(window), m_launcher(launcher) {
    window.ensembleControls().offerApache([this] {
        const auto installation = control::findApacheInstallation(apacheHome().toStdString());
        return installation ? QString() : translated(installation.error());
    });
    connect(&window.ensembleControls(), &EnsembleControls::processesRequested, this, &ClusterSwitcher::switchTo);
    connect(&window.ensembleControls(), &EnsembleControls::resizeRequested, this, &ClusterSwitcher::resize);
    connect(&window.runFiles(), &RunFiles::openRequested, this, &ClusterSwitcher::stopReplacedClusters);
    connect(&window, &MainWindow::runAdded, this, &ClusterSwitcher::noteShownCluster);
}

void ClusterSwitcher::noteShownCluster() {
    const QString& shown = m_window.info().clusterName;
    if (shown.isEmpty()) return;

    m_shownClusters.removeAll(shown);
    m_shownClusters.prepend(shown);
    if (const auto servers = serversOfCluster(shown))
        m_window.ensembleControls().setFixedSizeReason(translated(servers->fixedMembershipReason()));
}

void ClusterSwitcher::resize() {
    EnsembleControls& controls = m_window.ensembleControls();
    const std::optional<int> target = controls.resizeTarget();
    if (!target || m_isResizing) return;

    // The window already shows why a cluster has failed.
    model::LiveStatus& live = m_window.context().live;
    const QString& name = m_window.info().clusterName;
    const auto cluster = cluster::Cluster::open(name);
    if (!cluster || live.hasClusterStopped()) return controls.endResize();

    const bool isStarting = cluster->state() != cluster::Cluster::State::Running;
    if (isStarting || isBusy(*cluster)) return m_resizeTimer.start(ClusterRetryMs);

    const auto onDone = [this, &controls, name, target](bool ok, const QString& message) {
        m_isResizing = false;
        if (controls.resizeTarget() != target || m_window.info().clusterName != name) return resize();

        controls.endResize();
        emit m_window.runFiles().noticePosted(
            ok ? tr("\"%1\" now has %n voter(s), and has kept its data.", nullptr, *target).arg(name)
               : tr("\"%1\" could not be resized: %2").arg(name, message));
    };

    m_isResizing = true;
    emit live.noticePosted(tr("Resizing \"%1\" to %n voter(s)...", nullptr, *target).arg(name));
    tabs::runClusterProcess({u"resize"_s, name, u"--servers"_s, QString::number(*target)}, this, onDone);
}

void ClusterSwitcher::switchTo(const EnsembleChoice& choice) {
    EnsembleControls& controls = m_window.ensembleControls();
    const bool isStillWanted = controls.isSwitching() && controls.choice() == choice;
    if (!isStillWanted) return;

    const QString name = clusterNameFor(choice);
    if (m_isCreating || m_stoppingClusters.contains(name))
        return QTimer::singleShot(ClusterRetryMs, this, [this, choice] { switchTo(choice); });

    if (const auto servers = serversOfCluster(name)) {
        controls.setNextClusterSize(servers->membership.voters.size());
        return m_launcher.openCluster(name, {}, IfStopped::Start);
    }

    m_isCreating = true;
    m_launcher.createCluster(name, choice, apacheHome(), [this, choice, name](bool ok) {
        m_isCreating = false;
        if (!ok || !clusterMatches(name, choice)) return emit m_window.runFiles().openCanceled();
        switchTo(choice);
    });
}

QString ClusterSwitcher::clusterNameFor(const EnsembleChoice& choice) const {
    for (const QString& shown : std::as_const(m_shownClusters))
        if (clusterMatches(shown, choice)) return shown;

    // The user may have used the name of a default cluster for another one.
    const QStringList taken = cluster::Cluster::names();
    QString name = defaultClusterNameFor(choice);
    for (int number = 2; taken.contains(name) && !clusterMatches(name, choice); ++number)
        name = u"%1-%2"_s.arg(defaultClusterNameFor(choice)).arg(number);
    return name;
}

/// Prefers the installation that the window has used last.
QString ClusterSwitcher::apacheHome() const {
    for (const QString& shown : std::as_const(m_shownClusters))
        if (const auto servers = serversOfCluster(shown); servers && servers->isApache()) return servers->apacheHome;
    return toQString(control::defaultApacheHome());
}

void ClusterSwitcher::stopReplacedClusters(const OpenRequest& next) {
    if (const QString& shown = m_window.info().clusterName; !shown.isEmpty())
        m_builtInConnections[shown] = m_launcher.builtInConnectionCount();

    const auto* request = std::get_if<ClusterRequest>(&next);
    if (!request || !m_window.ensembleControls().isSwitching()) return;

    const QString opened = std::get<cluster::DaemonBackendOptions>(request->backend).cluster.name();
    for (const QString& name : std::as_const(m_shownClusters))
        if (name != opened && isGeneratedClusterName(name)) stopIfUnused(name);
}

bool ClusterSwitcher::mayHaveExternalClients(const cluster::Cluster& cluster) const {
    if (cluster.name() == m_window.info().clusterName) return !m_launcher.connectedClients().isEmpty();

    constexpr int TimeoutMs = 500;
    const cluster::ClusterStatus status = cluster::readClusterStatus(cluster, TimeoutMs);
    int connections = 0;
    for (const ServerStatus& server : status.report.servers)
        connections += server.connectionCount;
    return status.error || connections > m_builtInConnections[cluster.name()];
}

void ClusterSwitcher::stopIfUnused(const QString& name) {
    if (m_stoppingClusters.contains(name)) return;

    const auto cluster = cluster::Cluster::open(name);
    if (!cluster || cluster->owner() != QCoreApplication::applicationPid()) return;
    if (cluster->state() != cluster::Cluster::State::Running || isBusy(*cluster)) return;
    if (mayHaveExternalClients(*cluster)) return;

    if (name == m_window.info().clusterName)
        m_window.ensembleControls().setSwitchNotice(
            EnsembleControls::tr("The cluster \"%1\" was stopped. Its data remain on the Clusters tab.").arg(name));
    m_stoppingClusters << name;
    tabs::runClusterProcess({u"stop"_s, name}, this,
                            [this, name](bool, const QString&) { m_stoppingClusters.removeOne(name); });
}

}  // namespace qs::window
