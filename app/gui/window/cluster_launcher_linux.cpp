#include "app/gui/window/cluster_launcher_linux.h"

#include "app/common/strings/language_manager.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/clusters/cluster_process.h"
#include "app/gui/tabs/clusters/new_cluster_dialog.h"
#include "app/gui/tabs/start/config_export_linux.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/model/clients/client_info.h"

namespace qs::window {

using namespace Qt::StringLiterals;

ClusterLauncher::ClusterLauncher(RunFiles& files, QWidget& window)
    : QObject(&window), m_files(files), m_window(window) {
    connect(&files, &RunFiles::newClusterRequested, this, [this] { promptForLocalCluster(); });
    connect(&files, &RunFiles::defaultClusterRequested, this, &ClusterLauncher::startDefaultCluster);
    connect(&files, &RunFiles::clusterRequested, this,
            [this](const QString& name, const QString& tab) { openCluster(name, tab, IfStopped::LeaveStopped); });
    connect(&files, &RunFiles::configExportRequested, this, &ClusterLauncher::exportConfigs);
}

void ClusterLauncher::promptForLocalCluster(const QString& tab) {
    if (m_dialog) return m_dialog->activateWindow();

    auto* dialog = new tabs::NewClusterDialog(m_files.defaultPort(), m_files.simulatorPorts(), &m_window);
    m_dialog = dialog;
    ui::openDialog(dialog, [this, dialog, tab] { openCluster(dialog->clusterName(), tab, IfStopped::Start); });
}

void ClusterLauncher::startDefaultCluster() {
    const QString name = DefaultClusterName;
    if (cluster::Cluster::names().contains(name)) return openCluster(name, {}, IfStopped::Start);

    createCluster(name, {}, {}, [this, name](bool ok) {
        if (ok) openCluster(name, {}, IfStopped::Start);
    });
}

void ClusterLauncher::createCluster(const QString& name, const EnsembleChoice& choice, const QString& apacheHome,
                                    const std::function<void(bool ok)>& done) {
    const quint16 firstPort = m_files.defaultPort() != 0 ? m_files.defaultPort() : cluster::Cluster::DefaultClientPort;
    const quint16 port =
        cluster::Cluster::suggestPort(choice.voterCount + choice.observerCount, firstPort, m_files.simulatorPorts());
    QStringList arguments{u"create"_s, name, u"--port"_s, QString::number(port), u"--skip-port-check"_s};
    arguments << u"--protocol"_s << toQString(choice.protocol.protocol);
    arguments << u"--servers"_s << QString::number(choice.voterCount);
    arguments << u"--observers"_s << QString::number(choice.observerCount);
    if (choice.usesApache()) arguments << u"--apache"_s << apacheHome;

    tabs::runClusterProcess(arguments, this, [this, done](bool ok, const QString& message) {
        if (!ok) emit m_files.noticePosted(message);
        done(ok);
    });
}

void ClusterLauncher::openCluster(const QString& name, const QString& tab, IfStopped ifStopped) {
    const auto cluster = cluster::Cluster::open(name);
    const auto servers = cluster ? cluster->servers() : cluster.error();
    if (!servers) return emit m_files.noticePosted(translated(servers.error()));

    const QStringList command =
        ifStopped == IfStopped::Start ? tabs::clusterStartArguments(name) + languageArguments() : QStringList();
    m_files.requestOpen(ClusterRequest{cluster::DaemonBackendOptions{*cluster, *servers, command}, tab});
}

void ClusterLauncher::confirmQuit(const QString& shownCluster, const std::function<void()>& onConfirmed) {
    constexpr int MaxListed = 5;
    QStringList owned = Preferences().confirmBeforeStoppingCluster() ? cluster::Cluster::names() : QStringList();
    owned.removeIf([](const QString& name) {
        const cluster::Cluster cluster(cluster::Cluster::rootDirectory() + u'/' + name);
        const bool isOwned = cluster.owner() == QCoreApplication::applicationPid();
        return !isOwned || cluster.state() != cluster::Cluster::State::Running;
    });
    if (owned.isEmpty()) return m_files.confirmEndRun(onConfirmed);

    QString text = tr("The servers of %1 will stop. Their data will be kept.").arg(owned.join(tr(", ")));
    if (const QStringList clients = connectedClients(); owned.contains(shownCluster) && !clients.isEmpty()) {
        QString names = clients.mid(0, MaxListed).join(tr(", "));
        if (clients.size() > MaxListed) names += u" ...";
        text +=
            u"\n\n"_s + tr("%n client(s) still connected: %1.", nullptr, static_cast<int>(clients.size())).arg(names);
    }

    m_confirmStop.ask(tr("Stop the cluster?"), text, tr("&Stop cluster"),
                      [this, onConfirmed] { m_files.confirmEndRun(onConfirmed); });
}

void ClusterLauncher::exportConfigs(const tabs::EnsembleOptions& ensemble) {
    const ui::FileRequest request{ui::FileRequest::Directory, tr("Select an empty folder for the zoo.cfg files")};
    ui::chooseFile(&m_window, request, [this, ensemble](const QString& folder) {
        if (const auto error = tabs::exportServerConfigs(folder, ensemble).failure())
            return ui::showWarning(&m_window, tr("Export failed"), translated(*error));

        const int count = ensemble.simulatorConfig.membership().allMembers().size();
        emit m_files.noticePosted(tr("Exported %n zoo.cfg file(s) to %1", nullptr, count).arg(folder));
    });
}

int ClusterLauncher::builtInConnectionCount() const {
    int count = 0;
    for (const auto& [connection, client] : m_files.run().index.liveState().clients())
        if (!client.isExternal) ++count;
    return count;
}

QStringList ClusterLauncher::connectedClients() const {
    const model::Run& run = m_files.run();
    QStringList out;
    for (const auto& [connection, client] : run.index.liveState().clients())
        if (client.isExternal && client.session) out << model::shortSessionName(client.session, run.clients.requests);
    out.sort();
    return out;
}

}  // namespace qs::window
