#include "app/gui/tabs/clusters/cluster_page.h"

#include <QCheckBox>
#include <QDateTime>
#include <QDir>
#include <QListWidget>
#include <QMenu>
#include <QMessageBox>
#include <QProgressBar>
#include <QTabWidget>

#include "app/common/strings/translation.h"
#include "app/gui/tabs/clusters/cluster_config_view.h"
#include "app/gui/tabs/clusters/cluster_list.h"
#include "app/gui/tabs/clusters/cluster_log_view.h"
#include "app/gui/tabs/clusters/cluster_process.h"
#include "app/gui/tabs/clusters/cluster_server_table.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/page_button.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

ClusterPage::ClusterPage(QWidget* parent)
    : QWidget(parent),
      m_title(ui::named(new ui::Label, u"clusterTitle"_s)),
      m_summary(ui::muted(ui::named(new ui::ElidedLabel, u"clusterSummary"_s))),
      m_startStop(ui::named(new ui::PageButton({}), u"startStopCluster"_s)),
      m_rolling(ui::named(new ui::PageButton(tr("Rolling restart")), u"rollingRestart"_s)),
      m_add(ui::named(new ui::PageButton(tr("Add server...")), u"addServer"_s)),
      m_remove(ui::named(new ui::PageButton(tr("Remove...")), u"removeCluster"_s)),
      m_open(ui::named(new ui::PageButton(tr("Open in Explore")), u"openCluster"_s)),
      m_address(ui::named(new ui::CodeSnippetBox, u"clusterAddress"_s)),
      m_background(ui::named(new QCheckBox(tr("Keep running when this window closes")), u"clusterBackground"_s)),
      m_bannerText(ui::named(ui::wrappingLabel(nullptr), u"clusterBanner"_s)),
      m_progress(new QProgressBar),
      m_bannerButton(ui::named(new ui::PageButton({}), u"clusterBannerButton"_s)),
      m_servers(new ClusterServerTable),
      m_logs(new ClusterLogView),
      m_config(new ClusterConfigView),
      m_prometheus(ui::muted(ui::named(new ui::ElidedLabel, u"clusterPrometheus"_s))),
      m_recordings(ui::named(new QListWidget, u"clusterRecordings"_s)),
      m_record(ui::named(new ui::PageButton(tr("Save recording")), u"recordCluster"_s)) {
    m_address->setAccessibleName(tr("Connect string"));
    m_address->setLineWrapMode(QPlainTextEdit::NoWrap);
    for (ui::PageButton* button : {m_startStop, m_rolling, m_add, m_remove, m_open, m_bannerButton, m_record})
        button->setCompact(true);

    QLayout* header = createHeader();
    QLayout* address = ui::hbox({new ui::Label(m_address->accessibleName()),
                                 {m_address, 1},
                                 m_address->makeCopyButton(tr("Copy the connect string")),
                                 m_rolling,
                                 m_add});
    ui::vbox(this, {20, 12, 20, 8}, {header, address, createBanner(), m_servers, {createTabs(), 1}})->setSpacing(10);

    connect(m_servers, &ClusterServerTable::commandRequested, this, &ClusterPage::commandRequested);
    connect(m_servers, &ClusterServerTable::removalRequested, this, [this](NodeId server) {
        confirm(tr("Remove server"),
                tr("Server %1 will leave the cluster, and its copy of the data will be deleted. Its clients must "
                   "connect to another server. If it is the leader, all clients reconnect after an election.")
                    .arg(server.value),
                {u"remove-server"_s, m_details.status.name, QString::number(server.value)});
    });
    connect(m_background, &QCheckBox::clicked, this, &ClusterPage::setRunsInBackground);

    reset({});
}

QLayout* ClusterPage::createHeader() {
    m_title->setFont(ui::boldFont(ui::FontSize::Heading));
    ui::onFontChange(this, [this] { m_title->setFont(ui::boldFont(ui::FontSize::Heading)); });
    m_title->setMaximumWidth(ui::scaled(220));
    m_rolling->setToolTip(tr("Restart one server at a time, the leader last, without losing the quorum"));
    m_open->setPrimary(true);

    connect(m_startStop, &QPushButton::clicked, this, [this] {
        if (m_details.status.state == cluster::Cluster::State::Running) {
            request(u"stop"_s);
        } else {
            emit startRequested(m_details.status);
        }
    });
    connect(m_rolling, &QPushButton::clicked, this, [this] { request(u"restart"_s, {u"--rolling"_s}); });

    auto* roles = ui::named(new QMenu(m_add), u"addServerMenu"_s);
    roles->addAction(tr("Add a &voter"), this, [this] { request(u"add-server"_s); });
    roles->addAction(tr("Add an &observer"), this, [this] { request(u"add-server"_s, {u"--observer"_s}); });
    connect(m_add, &QPushButton::clicked, this,
            [this, roles] { roles->popup(m_add->mapToGlobal(m_add->rect().bottomLeft())); });

    connect(m_remove, &QPushButton::clicked, this, &ClusterPage::confirmRemove);
    connect(m_open, &QPushButton::clicked, this, [this] { emit openRequested(m_details.status.name); });

    QLayout* out = ui::hbox({m_title, {m_summary, 1}, m_startStop, m_remove, m_open});
    out->setSpacing(10);
    return out;
}

QWidget* ClusterPage::createBanner() {
    auto* frame = new QFrame;
    m_banner = frame;
    frame->setFrameShape(QFrame::StyledPanel);
    m_progress->setTextVisible(false);
    ui::hbox(frame, {12, 6, 8, 6}, {{m_bannerText, 2}, {m_progress, 1}, m_bannerButton});

    // The button starts a restart, or cancels the rolling restart that is in progress.
    connect(m_bannerButton, &QPushButton::clicked, this, [this] {
        if (m_details.progress.total == 0)
            return request(u"restart"_s, canRestartRolling() ? QStringList{u"--rolling"_s} : QStringList());
        cluster::Cluster(m_details.directory).interruptCommand();
    });
    return frame;
}

QTabWidget* ClusterPage::createTabs() {
    auto* tabs = ui::named(new QTabWidget, u"clusterTabs"_s);
    tabs->setDocumentMode(true);
    tabs->setCornerWidget(m_background);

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
    m_recordings->setAccessibleName(tr("Recordings"));
    ui::vbox(out, {0, 8, 0, 0}, {ui::hbox({m_record, {hint, 1}}), {m_recordings, 1}});

    connect(m_record, &QPushButton::clicked, this, [this] {
        const QString folder = cluster::Cluster(m_details.directory).recordingsDirectory();
        QDir().mkdir(folder);
        const QString file = folder + QDateTime::currentDateTime().toString(u"/yyyy-MM-dd-HHmmss") + u".qsrec"_s;
        request(u"record"_s, {u"--output"_s, file});
    });
    connect(m_recordings, &QListWidget::itemActivated, this, [this](const QListWidgetItem* item) {
        emit recordingRequested(m_details.directory + u'/' + item->text());
    });

    return out;
}

void ClusterPage::request(const QString& action, const QStringList& arguments) {
    emit commandRequested(QStringList{action, m_details.status.name} + arguments);
}

bool ClusterPage::canRestartRolling() const {
    return backend::allowsRollingRestart(m_details.status.report, m_details.servers.membership);
}

void ClusterPage::setRunsInBackground(bool on) {
    setKeepsClustersRunning(on);
    if (m_details.status.state != cluster::Cluster::State::Running) return;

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
    auto* box = new QMessageBox(QMessageBox::Warning, title, text, QMessageBox::Cancel, this);
    box->setObjectName(u"confirmRemoveCluster"_s);
    connect(box->addButton(tr("&Remove"), QMessageBox::DestructiveRole), &QPushButton::clicked, this,
            [this, command] { emit commandRequested(command); });
    ui::openConfirmation(box);
}

void ClusterPage::reset(const QString& name) {
    m_logs->reset(cluster::Cluster::rootDirectory() + u'/' + name);

    ClusterDetails empty;
    empty.status.name = name;
    empty.isBusy = true;  // disables the actions
    setDetails(empty);
}

void ClusterPage::setDetails(const ClusterDetails& details) {
    if (std::exchange(m_details, details).recordings != details.recordings) {
        m_recordings->clear();
        m_recordings->addItems(details.recordings);
    }

    const cluster::ClusterStatus& status = details.status;
    const ServersReport& report = status.report;
    const bool isRunning = status.state == cluster::Cluster::State::Running;
    const bool isBusy = details.isBusy;

    m_title->setText(status.name);
    QStringList summary{clusterStateText(status), protocolTitle(status)};
    if (isRunning && !status.error)
        summary << tr("%1 of %2 serving")
                       .arg(std::ranges::count_if(report.servers, &ServerStatus::isHealthy))
                       .arg(report.servers.size());
    m_summary->setText(report.servers.isEmpty() ? QString() : summary.join(u" · "));

    m_startStop->setPlainText(isRunning ? tr("Stop") : tr("Start"));
    m_startStop->setEnabled(!isBusy);
    m_rolling->setEnabled(!isBusy && canRestartRolling());
    m_remove->setEnabled(!isBusy);
    m_open->setEnabled(isRunning);
    m_record->setEnabled(isRunning || !m_details.recordings.isEmpty());

    if (m_address->toPlainText() != report.address()) m_address->setPlainText(report.address());
    m_background->setChecked(isRunning ? details.ownerPid != QCoreApplication::applicationPid()
                                       : keepsClustersRunning());

    const QString fixedReason =
        isRunning ? translated(details.servers.fixedMembershipReason()) : tr("The cluster is not running.");
    m_add->setEnabled(!isBusy && fixedReason.isEmpty());
    m_add->setToolTip(fixedReason);

    m_servers->setStatus(status, isBusy, fixedReason);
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
        text = tr("An invariant was violated. The log has the details.");
    } else if (report.needsClusterRestart || std::ranges::any_of(report.servers, &ServerStatus::needsRestart)) {
        text = tr("The configuration has changed. The servers must restart to apply it.");
        button = canRestartRolling() ? tr("Rolling restart") : tr("Restart cluster");
    } else if (!report.uncheckedReason.isEmpty()) {
        text = tr("The invariants are not being checked. The log has the details.");
    } else if (!report.historyProblem.isEmpty()) {
        text = tr("The history is not being stored. The log has the details.");
    }

    m_bannerText->setText(text);
    m_bannerButton->setPlainText(button);
    m_bannerButton->setVisible(!button.isEmpty());

    m_progress->setRange(0, std::max(progress.total, 1));
    m_progress->setValue(progress.done);
    m_progress->setVisible(progress.total > 0);
    m_banner->setVisible(!text.isEmpty());
}

void ClusterPage::updatePrometheusHint() {
    const QStringList urls = m_details.servers.urls(&backend::ServerEntry::metricsUrl);
    m_prometheus->setVisible(!m_details.status.isApache || !urls.isEmpty());
    m_prometheus->setText(urls.isEmpty() ? tr("To enable Prometheus metrics, set metricsProvider.httpPort=7000.")
                                         : tr("Prometheus: %1").arg(urls.join(u"  ")));
}

}  // namespace qs::tabs

#include "moc_cluster_page.cpp"
