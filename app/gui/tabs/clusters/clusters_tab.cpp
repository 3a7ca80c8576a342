#include "app/gui/tabs/clusters/clusters_tab.h"

#include <QMenu>
#include <QStackedWidget>

#include "app/client/saved_connection.h"
#include "app/common/strings/plain_text.h"
#include "app/gui/tabs/clusters/cluster_list.h"
#include "app/gui/tabs/clusters/cluster_page.h"
#include "app/gui/tabs/clusters/cluster_process.h"
#include "app/gui/tabs/clusters/remote/remote_ensembles.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/empty_state.h"
#include "app/gui/ui/widgets/large_button.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/page_header.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

enum PageIndex { EmptyPageIndex, ClusterPageIndex, ConnectionPageIndex };

}  // namespace

ClustersTab::ClustersTab(ClustersHooks hooks, std::shared_ptr<RemoteEnsembles> remotes, QWidget* parent)
    : QWidget(parent),
      m_hooks(std::move(hooks)),
      m_remotes(std::move(remotes)),
      m_monitor(new ClusterMonitor(*this)),
      m_list(new ClusterList(*m_remotes)),
      m_page(new ClusterPage),
      m_pages(new QStackedWidget),
      m_connectionHeader(new ui::PageHeader(u"connection"_s)),
      m_result(new ui::Notice(u"clusterResult"_s)),
      m_command(new ui::CopyField(u"clusterCommand"_s, tr("Equivalent command"), ui::CopyField::Mode::Labeled)) {
    setObjectName(u"clustersTab"_s);
    m_pages->addWidget(createEmptyPage());
    m_pages->addWidget(m_page);
    m_pages->addWidget(createConnectionPage());

    m_command->setText(clusterCommandLine({u"list"_s}));

    QWidget* sidebar = createSidebar();
    auto* right = ui::onSurface(new QWidget);
    ui::vbox(right, ui::NoMargins, {{m_pages, 1}, ui::vbox(nullptr, {24, 0, 24, 4}, {m_result, m_command})})
        ->setSpacing(0);
    ui::hbox(this, ui::NoMargins, {sidebar, {right, 1}})->setSpacing(0);
    setFocusProxy(m_list);

    connect(m_monitor, &ClusterMonitor::clustersRead, m_list, &ClusterList::setClusters);
    connect(m_monitor, &ClusterMonitor::detailsRead, m_page, &ClusterPage::setDetails);
    connect(m_list, &ClusterList::entrySelected, this, &ClustersTab::onSelected);
    connect(m_page, &ClusterPage::commandRequested, this, &ClustersTab::run);
    connect(m_page, &ClusterPage::startRequested, this, &ClustersTab::start);
    connect(m_page, &ClusterPage::openRequested, this, m_hooks.openCluster);
    connect(m_page, &ClusterPage::recordingRequested, this, m_hooks.openRecording);
    connect(m_remotes.get(), &RemoteEnsembles::pageClosed, this, [this] {
        if (!m_address.isEmpty()) showConnectionPage();
    });
}

ClustersTab::~ClustersTab() {
    for (RemoteEnsemblePage* page : m_pages->findChildren<RemoteEnsemblePage*>(Qt::FindDirectChildrenOnly)) {
        m_pages->removeWidget(page);
        page->setParent(nullptr);
    }
}

void ClustersTab::selectCluster(const QString& name) {
    m_list->selectWhenListed(name, {});
    m_monitor->poll();
}

void ClustersTab::showConnection(const QString& address) {
    m_list->selectWhenListed({}, address);
    onSelected({}, address);
    m_pages->currentWidget()->setFocus();
    m_monitor->poll();
}

void ClustersTab::showConnectionPage() {
    RemoteEnsemblePage* page = m_remotes->find(m_address);
    if (!page) return m_pages->setCurrentIndex(ConnectionPageIndex);

    if (m_pages->indexOf(page) < 0) m_pages->addWidget(page);
    m_pages->setCurrentWidget(page);
}

QWidget* ClustersTab::createSidebar() {
    auto* create = ui::named(new ui::LargeButton(ui::Icon::Add, tr("New cluster")), u"newCluster"_s);
    connect(create, &QAbstractButton::clicked, this, m_hooks.promptForNewCluster);
    QMenu* menu = create->addMenu();
    menu->addAction(tr("&New local cluster..."), this, m_hooks.promptForNewCluster);
    menu->addAction(tr("&Connect to an ensemble..."), this, [this] { m_remotes->showConnectDialog(window()); });

    auto* out = new QWidget;
    ui::followFont(out, [out] { out->setFixedWidth(ui::scaled(240)); });
    ui::vbox(out, {0, 12, 0, 0}, {ui::hbox(nullptr, {12, 0, 12, 0}, {create, ui::Stretch{}}), {m_list, 1}});
    return out;
}

QWidget* ClustersTab::createEmptyPage() {
    return ui::makeEmptyState({ui::Icon::Servers, tr("No clusters yet"),
                               tr("A local cluster is a set of server processes on this computer. It keeps its data, "
                                  "and any ZooKeeper client can connect to it."),
                               tr("New cluster..."), u"firstCluster"_s},
                              m_hooks.promptForNewCluster);
}

QWidget* ClustersTab::createConnectionPage() {
    QMenu* menu = m_connectionHeader->addMenu();
    menu->addAction(tr("&Edit..."), this, [this] { m_remotes->showConnectDialog(window(), m_address); });
    menu->addAction(tr("&Forget this connection"), this, [this] {
        client::forgetConnection(m_address);
        m_monitor->poll();
    });

    const ui::EmptyState invitation{ui::Icon::Plug, tr("Not connected"),
                                    tr("Connect to see the servers, znodes, sessions and watches of this ensemble. The "
                                       "connection is read-only until you allow changes."),
                                    tr("Connect"), u"openConnection"_s};
    auto* out = new QWidget;
    ui::vbox(out, ui::PageMargins,
             {m_connectionHeader,
              {ui::makeEmptyState(invitation, [this] { m_remotes->connectTo(m_address, window()); }), 1}});
    return out;
}

void ClustersTab::onSelected(const QString& cluster, const QString& address) {
    m_address = address;
    m_page->reset(cluster);
    m_monitor->select(cluster);

    if (!address.isEmpty()) {
        m_connectionHeader->setTexts(client::connectionFor(address).shortTitle(), abbreviated(address));
        showConnectionPage();
        m_command->setText(u"quorumscope connect "_s + address);
    } else if (cluster.isEmpty()) {
        m_pages->setCurrentIndex(EmptyPageIndex);
        m_command->setText(clusterCommandLine({u"list"_s}));
    } else {
        m_pages->setCurrentIndex(ClusterPageIndex);
        m_command->setText(clusterCommandLine({u"status"_s, cluster}));
    }

    m_result->hide();
}

void ClustersTab::start(const cluster::ClusterStatus& cluster) {
    // If the simulator holds the cluster's ports, the cluster must replace it.
    const std::set<quint16> held = m_hooks.simulatorPorts();
    const auto usesHeldPort = [&](const auto& server) { return held.contains(server.clientPort); };
    if (std::ranges::any_of(cluster.report.servers, usesHeldPort)) return m_hooks.showCluster(cluster.name);

    run(clusterStartArguments(cluster.name));
}

void ClustersTab::run(const QStringList& arguments) {
    m_command->setText(clusterCommandLine(arguments));
    m_result->hide();

    // The page itself shows the effect of most commands.
    const bool showsOutput = arguments.first() == u"remove" || arguments.first() == u"record";
    runClusterProcess(arguments, this, [this, showsOutput](bool ok, const QString& message) {
        if (!ok) m_result->setMessage(tr("Failed: %1").arg(message), ui::Tone::Error);
        if (ok && showsOutput) m_result->setMessage(message, ui::Tone::Ok);
        m_monitor->poll();
    });
}

}  // namespace qs::tabs

#include "moc_clusters_tab.cpp"
