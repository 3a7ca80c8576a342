#include "app/workspaces/start/local_cluster_dialog.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSpinBox>
#include <utility>

#include "app/backend/local/extra_config.h"
#include "app/backend/net/port_block.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FolderColumns = 44;
constexpr int SlowReadMs = 300;  ///< A progress message is shown for scans that take longer.
constexpr int LinesShown = 5;

/// Returns the path in `field`. Expands a leading tilde, as a shell does.
QString typedPath(const QLineEdit& field) {
    const QString text = field.text().trimmed();
    return text == u"~" || text.startsWith(u"~/") ? QDir::homePath() + text.mid(1) : text;
}

QSpinBox* createSpinBox(QWidget& parent, const QString& name, const sim::Bounds<int>& range, int value) {
    auto* box = named(new QSpinBox(&parent), name);
    box->setRange(range.min, range.max);
    box->setValue(value);
    return box;
}

}  // namespace

LocalClusterDialog::LocalClusterDialog(const ManagedClusterOptions& initial, bool keepRunning,
                                       CurrentRunResources closing, QWidget* parent)
    : QDialog(parent),
      m_closing(std::move(closing)),
      m_scanner(new FolderScanner(this)),
      m_userKeepRunning(keepRunning),
      m_userPort(initial.clientPort),
      m_folder(named(new QLineEdit(initial.directory, this), u"localFolder"_s)),
      m_voters(createSpinBox(*this, u"localVoters"_s, sim::bounds::VoterCountRange, initial.voters)),
      m_observers(createSpinBox(*this, u"localObservers"_s, sim::bounds::ObserverCountRange, initial.observers)),
      m_port(createSpinBox(*this, u"localPort"_s, {1, MaxPort}, initial.clientPort)),
      m_extraConfig(named(new QPlainTextEdit(initial.extraConfig, this), u"localLines"_s)),
      m_multiPaxos(named(new QCheckBox(tr("&Multi-Paxos instead of ZAB"), this), u"localMultiPaxos"_s)),
      m_production(named(new QCheckBox(tr("Production t&imeouts"), this), u"localProduction"_s)),
      m_background(named(new QCheckBox(tr("&Keep running when this window closes"), this), u"localKeep"_s)),
      m_status(named(wrappingLabel(this), u"localSays"_s)) {
    setWindowTitle(tr("Local cluster"));
    m_folder->setMinimumWidth(FolderColumns * fontMetrics().averageCharWidth());
    m_folder->setToolTip(tr("The folder that stores each server's zoo.cfg, data and log"));
    m_port->setToolTip(tr("The client port of server 1. The other servers use consecutive ports."));
    m_extraConfig->setPlaceholderText(u"maxSessionTimeout=60000"_s);
    m_extraConfig->setToolTip(tr("Lines to add to each server's zoo.cfg, such as tickTime, initLimit or syncLimit"));
    m_extraConfig->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_extraConfig->setTabChangesFocus(true);
    m_extraConfig->setFixedHeight(LinesShown * QFontMetrics(m_extraConfig->font()).lineSpacing() +
                                  2 * m_extraConfig->frameWidth() +
                                  static_cast<int>(2 * m_extraConfig->document()->documentMargin()));
    const auto updateCheckBoxes = [this] {
        m_multiPaxos->setChecked(protocolOf(m_extraConfig->toPlainText()) == Protocol::MultiPaxos);
        m_production->setChecked(hasProductionTimeouts(m_extraConfig->toPlainText()));
    };
    updateCheckBoxes();
    m_multiPaxos->setToolTip(tr("The protocol of a cluster cannot be changed later."));
    m_production->setToolTip(tr(
        "Uses the same timeouts as Apache ZooKeeper. Session timeouts range from 4 to 40 s, and writes are unavailable "
        "for more than half a second after the leader fails. Shorter timeouts can hide bugs in your program."));
    m_background->setChecked(keepRunning);
    m_background->setToolTip(tr("A background daemon runs the servers. Open the folder again to reattach."));
    m_status->setMinimumHeight(2 * fontMetrics().lineSpacing());
    m_status->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_status->setForegroundRole(QPalette::PlaceholderText);
    auto* browse = new QPushButton(tr("&Browse..."), this);
    browse->setAutoDefault(false);
    setTabOrder(m_folder, browse);
    setTabOrder(browse, m_voters);
    auto* folder = hbox({{m_folder, 1}, browse});
    auto* form = new QFormLayout;
    form->addRow(tr("&Folder"), folder);
    qobject_cast<QLabel*>(form->labelForField(folder))->setBuddy(m_folder);
    form->addRow({}, m_status);
    form->addRow(tr("&Voters"), m_voters);
    form->addRow(tr("&Observers"), m_observers);
    form->addRow(tr("First client &port"), m_port);
    form->addRow(tr("Extra &zoo.cfg lines"), m_extraConfig);
    form->addRow({}, hbox({m_multiPaxos, m_production}));
    form->addRow({}, m_background);
    for (QWidget* field : std::initializer_list<QWidget*>{m_voters, m_observers, m_port, m_extraConfig})
        field->setAccessibleName(qobject_cast<QLabel*>(form->labelForField(field))->text().remove(u'&'));
    m_folder->setAccessibleName(tr("Folder"));
    QDialogButtonBox* buttons = makeDialogButtons(this);
    m_start = buttons->addButton(tr("&Start"), QDialogButtonBox::AcceptRole);
    m_start->setObjectName(u"localStart"_s);
    m_start->setDefault(true);
    vbox(this, {form, buttons});
    connect(browse, &QPushButton::clicked, this, &LocalClusterDialog::browse);
    connect(m_folder, &QLineEdit::textChanged, this, &LocalClusterDialog::onFolderChanged);
    connect(m_extraConfig, &QPlainTextEdit::textChanged, this, &LocalClusterDialog::refresh);
    connect(m_extraConfig, &QPlainTextEdit::textChanged, this, updateCheckBoxes);
    connect(m_multiPaxos, &QCheckBox::clicked, m_extraConfig, [this](bool on) {
        m_extraConfig->setPlainText(
            withProtocol(m_extraConfig->toPlainText(), on ? Protocol::MultiPaxos : Protocol::Zab));
    });
    connect(m_production, &QCheckBox::clicked, m_extraConfig,
            [this](bool on) { m_extraConfig->setPlainText(withProductionTimeouts(m_extraConfig->toPlainText(), on)); });
    connect(m_background, &QCheckBox::toggled, this, &LocalClusterDialog::refresh);
    for (QSpinBox* box : {m_voters, m_observers, m_port})
        connect(box, &QSpinBox::valueChanged, this, &LocalClusterDialog::refresh);
    connect(m_scanner, &FolderScanner::finished, this, &LocalClusterDialog::onScanFinished);
    m_slowTimer.setSingleShot(true);
    connect(&m_slowTimer, &QTimer::timeout, this, &LocalClusterDialog::onScanSlow);
    onFolderChanged();
}

void LocalClusterDialog::browse() {
    // QFileDialog::getExistingDirectory() is unsafe here. It creates its dialog on the stack, and the parent may be
    // deleted while that dialog is open.
    auto* dialog = new QFileDialog(this, tr("Cluster folder"), m_folder->text());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& chosen) {
        if (!chosen.isEmpty()) m_folder->setText(chosen);
    });
    dialog->open();
}

void LocalClusterDialog::onFolderChanged() {
    m_scanner->scan(typedPath(*m_folder));
    m_slowTimer.start(SlowReadMs);
    m_acceptPending = false;
}

/// Shows what the folder contains and disables the fields whose values come from existing servers. Closes the dialog if
/// accept() was waiting for the scan and a cluster can start.
void LocalClusterDialog::onScanFinished(const FolderInfo& info) {
    m_slowTimer.stop();
    const bool accepts = std::exchange(m_acceptPending, false);
    m_info = info;
    const auto& [problem, held, set, hasDaemon, inUse] = m_info;
    const int offered = m_voters->value();
    if (held || set) {
        const Membership& members = set ? set->membership : held->membership;
        m_voters->setValue(members.voters.size());
        m_observers->setValue(members.observers.size());
    }
    if (held) m_extraConfig->setPlainText(held->extraConfig);
    if (m_port->isEnabled()) m_userPort = m_port->value();
    for (QWidget* field : std::initializer_list<QWidget*>{m_voters, m_observers, m_multiPaxos})
        field->setEnabled(!held && !set);
    for (QWidget* field : std::initializer_list<QWidget*>{m_port, m_extraConfig, m_production})
        field->setEnabled(!set && !hasDaemon);
    if (m_background->isEnabled()) m_userKeepRunning = m_background->isChecked();
    m_background->setChecked(hasDaemon || m_userKeepRunning);
    m_background->setEnabled(!hasDaemon);
    m_start->setText(hasDaemon ? tr("Rea&ttach") : tr("&Start"));
    const int portOfHeld = held && hasDaemon ? held->clientPort : m_userPort;
    m_port->setValue(set ? set->servers.begin()->second.ports.clientPort : portOfHeld);
    refresh();
    if (accepts && m_start->isEnabled() && (isVisible() || m_voters->value() == offered)) return finish();
    if (accepts && !isVisible()) open();
}

void LocalClusterDialog::onScanSlow() {
    if (m_acceptPending && !isVisible()) open();
    m_status->setText(tr("Scanning the folder..."));
}

void LocalClusterDialog::accept() {
    m_acceptPending = m_scanner->isScanning();
    if (m_acceptPending) return;
    refresh();  // another program may have taken a port since the last change
    if (m_start->isEnabled()) finish();
}

/// Creates the cluster folder and then closes the dialog. The folder is created first because accepting the dialog ends
/// the current run, even if the cluster cannot start.
void LocalClusterDialog::finish() {
    const auto error =
        m_info.externalServers || m_info.hasDaemon ? std::nullopt : ServerFiles::claimDirectory(typedPath(*m_folder));
    if (!error) return QDialog::accept();
    m_info.error = QString::fromStdString(error->message());
    refresh();
    m_folder->setFocus();
    if (!isVisible()) open();
}

QString LocalClusterDialog::checkPorts(const LocalBackendOptions& servers, const std::set<quint16>& closing) {
    if (const auto* set = std::get_if<ServerSet>(&servers.servers)) {
        for (const auto& [server, entry] : set->servers)
            for (const quint16 port : {entry.ports.clientPort, entry.ports.quorumPort, entry.ports.electionPort})
                if (port != 0 && findFreePortBlock(port, 1, closing) != port)
                    return tr("Port %1 of server %2 is in use.").arg(port).arg(server.value);
        return {};
    }
    const auto& own = std::get<ManagedClusterOptions>(servers.servers);
    const int count = own.voters + own.observers;
    // In addition to its client port, each server needs a quorum port and an election port.
    if (findFreePortBlock(own.clientPort + count, 2 * count, closing) == 0)
        return tr("There are not enough free ports below %1 for all servers.").arg(MaxPort + 1);
    const PortBlockResult clients = probePortBlock(own.clientPort, count, closing);
    if (clients.busyPort == 0) return {};
    if (clients.nextFreePort == 0)
        return tr("Port %1 is in use, and there are not enough free ports above it.").arg(clients.busyPort);
    return tr("Port %1 is in use. Ports %2 to %3 are free.")
        .arg(clients.busyPort)
        .arg(clients.nextFreePort)
        .arg(clients.nextFreePort + count - 1);
}

QString LocalClusterDialog::validationError() const {
    if (!m_info.error.isEmpty() || m_info.hasDaemon) return m_info.error;
    const bool ends = !m_closing.folder.isEmpty() && QDir(m_closing.folder) == QDir(typedPath(*m_folder));
    if (m_info.isInUse && !ends) return tr("Another window is running the servers in this folder.");
    QString ports = checkPorts(options(), m_closing.ports);
    if (!ports.isEmpty() || m_info.externalServers) return ports;
    const auto lines = parseExtraConfig(m_extraConfig->toPlainText());
    return lines ? QString() : QString::fromStdString(lines.error().message());
}

QString LocalClusterDialog::summaryText() const {
    if (m_info.hasDaemon)
        return tr("This cluster is already running in the background. Quorumscope will reattach to it.");
    if (m_info.externalServers) {
        QStringList ports;
        for (const auto& [server, entry] : m_info.externalServers->servers)
            ports << u"127.0.0.1:%1"_s.arg(entry.ports.clientPort);
        return tr("This folder contains external zoo.cfg files, which will be used unchanged. Clients connect to %1.")
            .arg(ports.join(u", "_s));
    }
    QStringList out{m_info.managedCluster ? tr("This folder contains a cluster. Its data will be reused.")
                                          : tr("A new cluster will be created.")};
    if (!m_background->isChecked()) out[0] += u' ' + tr("The servers stop when this window closes.");
    return (out + parseExtraConfig(m_extraConfig->toPlainText())->warnings).join(u'\n');
}

void LocalClusterDialog::done(int result) {
    m_scanner->disconnect(this);
    QDialog::done(result);
}

/// Updates m_status and m_start after an edit, unless a scan is in progress. An edit cancels a pending accept().
void LocalClusterDialog::refresh() {
    m_acceptPending = false;
    if (m_scanner->isScanning()) return;
    const QString message = validationError();
    m_start->setEnabled(message.isEmpty());
    m_status->setText(message.isEmpty() ? summaryText() : message);
    QPalette colors = palette();
    if (!message.isEmpty()) colors.setColor(QPalette::PlaceholderText, themeOf(colors).statusError);
    m_status->setPalette(colors);
}

LocalBackendOptions LocalClusterDialog::options() const {
    LocalBackendOptions out;
    out.detach = m_background->isChecked() || m_info.hasDaemon;
    if (m_info.externalServers) {
        out.servers = *m_info.externalServers;
        return out;
    }
    out.servers = ManagedClusterOptions{m_voters->value(), m_observers->value(), static_cast<quint16>(m_port->value()),
                                        typedPath(*m_folder), m_extraConfig->toPlainText().trimmed()};
    return out;
}

}  // namespace qs::app

#include "moc_local_cluster_dialog.cpp"
