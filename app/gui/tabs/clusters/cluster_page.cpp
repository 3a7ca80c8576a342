#include "app/gui/tabs/clusters/cluster_page.h"

#include <QDateTime>
#include <QDesktopServices>
#include <QDir>
#include <QMenu>
#include <QTabWidget>

#include "app/common/strings/translation.h"
#include "app/gui/tabs/clusters/cluster_config_view.h"
#include "app/gui/tabs/clusters/cluster_list.h"
#include "app/gui/tabs/clusters/cluster_log_view.h"
#include "app/gui/tabs/clusters/cluster_process.h"
#include "app/gui/tabs/clusters/cluster_server_table.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/master_list.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/page_header.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

ClusterPage::ClusterPage()
    : m_header(new ui::PageHeader(u"cluster"_s)),
      m_explore(m_header->addButton(u"openCluster"_s, ui::Icon::Topology, tr("Explore"))),
      m_debug(m_header->addButton(u"debugCluster"_s, ui::Icon::Search, tr("Debug"))),
      m_startStop(m_header->addButton(u"startStopCluster"_s, ui::Icon::Stop)),
      m_address(new ui::CopyField(u"clusterAddress"_s, tr("Connect string"), ui::CopyField::Mode::OneLine)),
      m_banner(new ui::Notice(u"clusterBanner"_s)),
      m_bannerButton(m_banner->addButton(u"clusterBannerButton"_s)),
      m_servers(new ClusterServerTable),
      m_logs(new ClusterLogView),
      m_config(new ClusterConfigView),
      m_prometheus(ui::muted(ui::named(new ui::ElidedLabel, u"clusterPrometheus"_s))),
      m_recordings(ui::named(new ui::MasterList(tr("Recordings")), u"clusterRecordings"_s)),
      m_record(ui::makeCompactButton(u"recordCluster"_s, tr("Save recording"))) {
    setUpHeader();
    ui::vbox(this, ui::PageMargins, {m_header, m_address, m_banner, m_servers, {createTabs(), 1}})->setSpacing(8);

    // The button starts a restart, or cancels the rolling restart that is in progress.
    connect(m_bannerButton, &QPushButton::clicked, this, [this] {
        if (m_details.progress.total == 0)
            return request(u"restart"_s, canRestartRolling() ? QStringList{u"--rolling"_s} : QStringList());
        cluster::Cluster(m_details.directory).interruptCommand();
    });
    connect(m_servers, &ClusterServerTable::commandRequested, this, &ClusterPage::commandRequested);
    connect(m_servers, &ClusterServerTable::removalRequested, this, [this](NodeId server) {
        confirm(tr("Remove server"),
                tr("Server %1 will leave the cluster, and its copy of the data will be deleted. Its clients must "
                   "connect to another server. If it is the leader, all clients reconnect after an election.")
                    .arg(server.value),
                {u"remove-server"_s, m_details.status.name, QString::number(server.value)});
    });

    reset({});
}

void ClusterPage::setUpHeader() {
    connect(m_explore, &QPushButton::clicked, this,
            [this] { emit openRequested(m_details.status.name, u"explore"_s); });
    connect(m_debug, &QPushButton::clicked, this, [this] { emit openRequested(m_details.status.name, u"debug"_s); });
    connect(m_startStop, &QPushButton::clicked, this, [this] {
        if (isRunning()) return request(u"stop"_s);
        emit startRequested(m_details.status);
    });

    QMenu* menu = m_header->addMenu();
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillMenu(*menu); });
}

void ClusterPage::fillMenu(QMenu& menu) {
    const auto add = [&](const QString& text, const QString& action, const QStringList& arguments, bool isEnabled) {
        QAction* out = menu.addAction(text, this, [=, this] { request(action, arguments); });
        out->setEnabled(isEnabled && !m_details.isBusy);
        return ui::named(out, action);
    };

    menu.clear();
    add(tr("&Rolling restart"), u"restart"_s, {u"--rolling"_s}, canRestartRolling())
        ->setToolTip(tr("Restart one server at a time, the leader last, without losing the quorum"));
    const QString fixedReason = fixedMembershipReason();
    add(tr("Add a &voter"), u"add-server"_s, {}, fixedReason.isEmpty())->setToolTip(fixedReason);
    add(tr("Add an &observer"), u"add-server"_s, {u"--observer"_s}, fixedReason.isEmpty())->setToolTip(fixedReason);
    menu.addSeparator();

    const bool outlivesWindow =
        isRunning() ? m_details.ownerPid != QCoreApplication::applicationPid() : keepsClustersRunning();
    ui::addCheckableAction(menu, tr("&Keep running when this window closes"), outlivesWindow, [this, outlivesWindow] {
        setRunsInBackground(!outlivesWindow);
    })->setObjectName(u"keepRunning"_s);
    menu.addAction(tr("Open &folder"), this,
                   [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_details.directory)); });
    menu.addSeparator();
    menu.addAction(tr("Re&move..."), this, &ClusterPage::confirmRemove)->setEnabled(!m_details.isBusy);
}

QString ClusterPage::fixedMembershipReason() const {
    return isRunning() ? translated(m_details.servers.fixedMembershipReason()) : tr("The cluster is not running.");
}

QTabWidget* ClusterPage::createTabs() {
    auto* tabs = ui::named(new QTabWidget, u"clusterTabs"_s);
    tabs->setDocumentMode(true);

    tabs->addTab(m_logs, tr("Logs"));
    auto* configuration = new QWidget;
    ui::vbox(configuration, ui::NoMargins, {{m_config, 1}, m_prometheus});
    tabs->addTab(configuration, tr("Configuration"));
    tabs->addTab(createRecordings(), tr("Recordings"));

    connect(m_config, &ClusterConfigView::changeRequested, this,
            [this](const QStringList& arguments) { request(u"config"_s, arguments); });
    return tabs;
}

QWidget* ClusterPage::createRecordings() {
    auto* out = new QWidget;
    auto* hint = ui::muted(new ui::ElidedLabel);
    hint->setText(
        tr("Double-click a file to open it. The oldest history files are deleted; saved recordings are kept."));
    ui::vbox(out, {0, 8, 0, 0}, {ui::hbox({m_record, {hint, 1}}), {m_recordings, 1}});

    connect(m_record, &QPushButton::clicked, this, [this] {
        const QString folder = cluster::Cluster(m_details.directory).recordingsDirectory();
        QDir().mkdir(folder);
        const QString file = folder + QDateTime::currentDateTime().toString(u"/yyyy-MM-dd-HHmmss") + u".qsrec"_s;
        request(u"record"_s, {u"--output"_s, file});
    });
    connect(m_recordings, &QListWidget::itemActivated, this,
            [this] { emit recordingRequested(m_recordings->selectedKey()); });

    return out;
}

void ClusterPage::showRecordings() {
    const QLocale locale;
    QList<ui::MasterList::Entry> entries;
    for (const QFileInfo& file : std::as_const(m_details.recordings)) {
        const bool isHistory = file.path() == cluster::Cluster(m_details.directory).historyDirectory();
        const QString time = locale.toString(file.lastModified(), QLocale::ShortFormat);
        entries.append({.title = (isHistory ? tr("History until %1") : tr("Saved on %1")).arg(time),
                        .key = file.filePath(),
                        .summary = file.fileName(),
                        .note = locale.formattedDataSize(file.size(), 1, QLocale::DataSizeSIFormat),
                        .hasLineAbove = true});
    }
    m_recordings->setEntries(entries);
}

void ClusterPage::request(const QString& action, const QStringList& arguments) {
    emit commandRequested(QStringList{action, m_details.status.name} + arguments);
}

bool ClusterPage::canRestartRolling() const {
    return backend::allowsRollingRestart(m_details.status.report, m_details.servers.membership);
}

void ClusterPage::setRunsInBackground(bool on) {
    setKeepsClustersRunning(on);
    if (!isRunning()) return;

    const qint64 ownerPid = on ? 0 : QCoreApplication::applicationPid();
    if (const auto error = cluster::Cluster(m_details.directory).setOwner(ownerPid).failure())
        ui::showWarning(this, tr("Not saved"), translated(*error));
}

void ClusterPage::confirmRemove() {
    const QString name = m_details.status.name;
    const bool deletesData = m_details.servers.ownsData || m_details.servers.servers.empty();
    const QString text =
        deletesData
            ? tr("The cluster %1 will stop. Its logs, its recordings and the data in its directory will be deleted.")
            : tr("The cluster %1 will stop. Its logs and recordings will be deleted. Your own configuration files and "
                 "data directories will be kept.");
    confirm(tr("Remove cluster"), text.arg(name), {u"remove"_s, name});
}

void ClusterPage::confirm(const QString& title, const QString& text, const QStringList& command) {
    QPushButton* button = ui::askToConfirm(this, u"confirmRemoveCluster"_s, title, text, tr("&Remove"));
    connect(button, &QPushButton::clicked, this, [this, command] { emit commandRequested(command); });
}

void ClusterPage::reset(const QString& name) {
    m_logs->reset();
    for (QMenu* menu : findChildren<QMenu*>())
        menu->close();  // Its items were meant for the previous cluster.

    ClusterDetails empty;
    empty.status.name = name;
    empty.isBusy = true;  // disables the actions
    setDetails(empty);
}

void ClusterPage::setDetails(const ClusterDetails& details) {
    m_details = details;
    showRecordings();

    const cluster::ClusterStatus& status = details.status;
    const ServersReport& report = status.report;
    QStringList summary{protocolTitle(status)};
    if (isRunning() && !status.error)
        summary << tr("%1 of %2 serving")
                       .arg(std::ranges::count_if(report.servers, &ServerStatus::isHealthy))
                       .arg(report.servers.size());
    if (report.servers.isEmpty()) {
        m_header->setTexts(status.name);
    } else {
        m_header->setTexts(status.name, summary.join(u" · "), clusterStateOf(status));
    }

    m_startStop->setPlainText(isRunning() ? tr("Stop") : tr("Start"));
    m_startStop->setLineIcon(isRunning() ? ui::Icon::Stop : ui::Icon::Resume);
    m_startStop->setPrimary(!isRunning());
    m_startStop->setEnabled(!details.isBusy);
    m_explore->setVisible(isRunning());
    m_debug->setVisible(isRunning());
    m_record->setEnabled(isRunning() || !m_details.recordings.isEmpty());

    m_address->setText(report.address());
    m_servers->setStatus(status, details.isBusy, fixedMembershipReason());
    m_logs->append(details.newLogEntries);
    m_config->setSettings(details.settings);
    updateBanner();
    updatePrometheusHint();
}

void ClusterPage::updateBanner() {
    const ServersReport& report = m_details.status.report;
    const cluster::RestartProgress& progress = m_details.progress;

    QString text;
    QString button;
    if (progress.total > 0) {
        text = tr("Rolling restart: waiting for server %1 (%2 of %3)")
                   .arg(progress.server)
                   .arg(progress.done + 1)
                   .arg(progress.total);
        button = tr("Cancel");
    } else if (m_details.status.error) {
        text = translated(*m_details.status.error);
    } else if (const auto broken = std::ranges::find_if_not(report.servers, &QString::isEmpty, &ServerStatus::problem);
               broken != report.servers.end()) {
        text = tr("Server %1 cannot start: %2").arg(broken->id.value).arg(broken->problem);
    } else if (report.violationCount > 0) {
        text = tr("An invariant was violated, or data was lost. The Debug tab and the log have the details.");
    } else if (report.needsClusterRestart || std::ranges::any_of(report.servers, &ServerStatus::needsRestart)) {
        text = tr("The configuration has changed. The servers must restart to apply it.");
        button = canRestartRolling() ? tr("Rolling restart") : tr("Restart cluster");
    } else if (!report.uncheckedReason.isEmpty()) {
        text = tr("The invariants are not being checked. The log has the details.");
    } else if (!report.historyProblem.isEmpty()) {
        text = tr("The history is not being stored. The log has the details.");
    }

    m_banner->setMessage(text, button.isEmpty() ? ui::Tone::Warning : ui::Tone::Info);
    m_bannerButton->setPlainText(button);
    m_bannerButton->setVisible(!button.isEmpty());
}

void ClusterPage::updatePrometheusHint() {
    const QStringList urls = m_details.servers.urls(&backend::ServerEntry::metricsUrl);
    m_prometheus->setVisible(!m_details.status.isApache || !urls.isEmpty());
    m_prometheus->setText(urls.isEmpty() ? tr("To enable Prometheus metrics, set metricsProvider.httpPort=7000.")
                                         : tr("Prometheus: %1").arg(urls.join(u"  ")));
}

}  // namespace qs::tabs

#include "moc_cluster_page.cpp"
