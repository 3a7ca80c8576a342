#include "app/gui/tabs/clusters/clusters_tab.h"

#include <QPushButton>
#include <QStackedWidget>

#include "app/client/saved_connection.h"
#include "app/gui/tabs/clusters/cluster_list.h"
#include "app/gui/tabs/clusters/cluster_page.h"
#include "app/gui/tabs/clusters/cluster_process.h"
#include "app/gui/tabs/clusters/remote/remote_ensembles.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/unavailable_page.h"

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
      m_list(new ClusterList),
      m_page(new ClusterPage),
      m_pages(new QStackedWidget),
      m_connectionTitle(new ui::Label),
      m_result(ui::named(ui::wrappingLabel(nullptr), u"clusterResult"_s)),
      m_command(ui::named(new ui::CodeSnippetBox, u"clusterCommand"_s)) {
    setObjectName(u"clustersTab"_s);
    m_pages->addWidget(createEmptyPage());
    m_pages->addWidget(m_page);
    m_pages->addWidget(createConnectionPage());

    m_command->setAccessibleName(tr("Equivalent command"));
    m_command->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_command->setPlainText(clusterCommandLine({u"list"_s}));
    m_result->setContentsMargins(20, 0, 20, 0);
    m_result->hide();

    QWidget* sidebar = createSidebar();
    auto* right = new QWidget;
    right->setBackgroundRole(QPalette::Base);
    right->setAutoFillBackground(true);
    QLayout* command = ui::hbox({new ui::Label(m_command->accessibleName()),
                                 {m_command, 1},
                                 m_command->makeCopyButton(tr("Copy the command"))});
    command->setContentsMargins(20, 0, 20, 10);
    ui::vbox(right, ui::NoMargins, {{m_pages, 1}, m_result, command});
    ui::hbox(this, ui::NoMargins, {sidebar, {right, 1}})->setSpacing(0);
    setFocusProxy(m_list);

    connect(m_monitor, &ClusterMonitor::clustersRead, m_list, &ClusterList::setClusters);
    connect(m_monitor, &ClusterMonitor::detailsRead, m_page, &ClusterPage::setDetails);
    connect(m_list, &ClusterList::entrySelected, this, &ClustersTab::onSelected);
    connect(m_page, &ClusterPage::commandRequested, this, &ClustersTab::run);
    connect(m_page, &ClusterPage::startRequested, this, &ClustersTab::start);
    connect(m_page, &ClusterPage::openRequested, this, m_hooks.exploreCluster);
    connect(m_page, &ClusterPage::recordingRequested, this, m_hooks.openRecording);
    connect(m_remotes.get(), &RemoteEnsembles::pageClosed, this, [this] {
        if (!m_address.isEmpty()) showConnectionPage();
    });

    m_list->select(m_hooks.currentCluster, {});
}

ClustersTab::~ClustersTab() {
    for (RemoteEnsemblePage* page : m_pages->findChildren<RemoteEnsemblePage*>(Qt::FindDirectChildrenOnly)) {
        m_pages->removeWidget(page);
        page->setParent(nullptr);
    }
}

void ClustersTab::showConnection(const QString& address) {
    m_list->select({}, address);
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
    auto* create = ui::named(new QPushButton(tr("New cluster...")), u"newCluster"_s);
    connect(create, &QPushButton::clicked, this, m_hooks.promptForNewCluster);
    auto* remote = ui::named(new QPushButton(tr("Connect...")), u"newConnection"_s);
    connect(remote, &QPushButton::clicked, this, [this] { m_remotes->showConnectDialog(window()); });

    auto* out = new QWidget;
    const auto fitWidth = [out] { out->setFixedWidth(ui::scaled(256)); };
    fitWidth();
    ui::onFontChange(out, fitWidth);
    ui::vbox(out, {8, 4, 8, 10}, {{m_list, 1}, ui::hbox({create, remote})});
    return out;
}

QWidget* ClustersTab::createEmptyPage() {
    return ui::makeUnavailablePage(
        {tr("No clusters yet"),
         tr("A local cluster is a set of server processes on this computer. It keeps its data, "
            "and any ZooKeeper client can connect to it."),
         tr("New cluster..."), u"firstCluster"_s},
        m_hooks.promptForNewCluster);
}

QWidget* ClustersTab::createConnectionPage() {
    m_connectionTitle->setFont(ui::boldFont(ui::FontSize::Heading));

    auto* open = ui::named(new QPushButton(tr("Connect")), u"openConnection"_s);
    open->setDefault(true);
    connect(open, &QPushButton::clicked, this, [this] { m_remotes->connectTo(m_address, window()); });

    auto* forget = ui::named(new QPushButton(tr("Forget")), u"forgetConnection"_s);
    connect(forget, &QPushButton::clicked, this, [this] {
        client::forgetConnection(m_address);
        m_monitor->poll();
    });

    auto* out = new QWidget;
    ui::vbox(out, {20, 12, 20, 8},
             {ui::hbox({{m_connectionTitle, 1}, forget, open}),
              ui::wrappingLabel(tr("Not connected. The connection is read-only until you allow changes."), out),
              ui::Stretch{1}});
    return out;
}

void ClustersTab::onSelected(const QString& cluster, const QString& address) {
    m_address = address;
    m_page->reset(cluster);
    m_monitor->select(cluster);

    if (!address.isEmpty()) {
        showConnectionPage();
        m_command->setPlainText(u"quorumscope connect "_s + address);
    } else if (cluster.isEmpty()) {
        m_pages->setCurrentIndex(EmptyPageIndex);
        m_command->setPlainText(clusterCommandLine({u"list"_s}));
    } else {
        m_pages->setCurrentIndex(ClusterPageIndex);
        m_command->setPlainText(clusterCommandLine({u"status"_s, cluster}));
    }

    m_connectionTitle->setText(address.isEmpty() ? QString() : client::connectionFor(address).title());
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
    m_command->setPlainText(clusterCommandLine(arguments));
    m_result->hide();

    // The page itself shows the effect of most commands.
    const bool showsOutput = arguments.first() == u"remove" || arguments.first() == u"record";
    runClusterProcess(arguments, this, [this, showsOutput](bool ok, const QString& message) {
        if (!ok || showsOutput) showResult(ok, message);
        m_monitor->poll();
    });
}

void ClustersTab::showResult(bool ok, const QString& message) {
    QPalette colors = palette();
    if (!ok) colors.setColor(QPalette::Text, ui::themeOf(colors).statusError);
    m_result->setForegroundRole(QPalette::Text);
    m_result->setPalette(colors);

    m_result->setText(ok ? message : tr("Failed: %1").arg(message));
    m_result->show();
}

}  // namespace qs::tabs

#include "moc_clusters_tab.cpp"
