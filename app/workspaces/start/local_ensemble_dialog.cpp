#include "app/workspaces/start/local_ensemble_dialog.h"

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

#include "app/backend/local/own_lines.h"
#include "app/backend/net/port_block.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FolderColumns = 44;
constexpr int SlowReadMs = 300;  ///< if reading the folder takes longer, the dialog says so
constexpr int LinesShown = 5;

/// Returns the path in `field`. Expands a leading tilde, as a shell does.
QString typedPath(const QLineEdit& field) {
    const QString text = field.text().trimmed();
    return text == u"~" || text.startsWith(u"~/") ? QDir::homePath() + text.mid(1) : text;
}

QSpinBox* number(QWidget& parent, const QString& name, const sim::Bounds<int>& range, int value) {
    auto* box = named(new QSpinBox(&parent), name);
    box->setRange(range.min, range.max);
    box->setValue(value);
    return box;
}

}  // namespace

LocalEnsembleDialog::LocalEnsembleDialog(const OwnServers& begin, bool keepRunning, ClosingRun closing, QWidget* parent)
    : QDialog(parent),
      m_closing(std::move(closing)),
      m_look(new FolderLook(this)),
      m_wantsToKeep(keepRunning),
      m_ownPort(begin.clientPort),
      m_folder(named(new QLineEdit(begin.folder, this), u"localFolder"_s)),
      m_voters(number(*this, u"localVoters"_s, sim::bounds::Voters, begin.voters)),
      m_observers(number(*this, u"localObservers"_s, sim::bounds::Observers, begin.observers)),
      m_port(number(*this, u"localPort"_s, {1, LastPort}, begin.clientPort)),
      m_lines(named(new QPlainTextEdit(begin.ownLines, this), u"localLines"_s)),
      m_production(named(new QCheckBox(tr("Production t&imeouts"), this), u"localProduction"_s)),
      m_keep(named(new QCheckBox(tr("&Keep running when this window closes"), this), u"localKeep"_s)),
      m_says(named(wrappingLabel(this), u"localSays"_s)) {
    setWindowTitle(tr("Local cluster"));
    m_folder->setMinimumWidth(FolderColumns * fontMetrics().averageCharWidth());
    m_folder->setToolTip(tr("Stores each server's zoo.cfg, data and log"));
    m_port->setToolTip(tr("The port of server 1. The other servers use consecutive ports."));
    m_lines->setPlaceholderText(u"maxSessionTimeout=60000"_s);
    m_lines->setToolTip(tr("Lines to add to each server's zoo.cfg, such as tickTime, initLimit or syncLimit"));
    m_lines->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_lines->setTabChangesFocus(true);
    m_lines->setFixedHeight(LinesShown * QFontMetrics(m_lines->font()).lineSpacing() + 2 * m_lines->frameWidth() +
                            static_cast<int>(2 * m_lines->document()->documentMargin()));
    m_production->setChecked(hasProductionTimes(begin.ownLines));
    m_production->setToolTip(
        tr("Matches Apache ZooKeeper: session timeouts range from 4 to 40 s, and writes are unavailable for more than "
           "half a second after the leader fails. Shorter timeouts can hide bugs in your program."));
    m_keep->setChecked(keepRunning);
    m_keep->setToolTip(tr("A background daemon runs the servers. Open the folder again to reattach."));
    m_says->setMinimumHeight(2 * fontMetrics().lineSpacing());
    m_says->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_says->setForegroundRole(QPalette::PlaceholderText);
    auto* browse = new QPushButton(tr("&Browse..."), this);
    browse->setAutoDefault(false);
    setTabOrder(m_folder, browse);
    setTabOrder(browse, m_voters);
    auto* folder = hbox({{m_folder, 1}, browse});
    auto* form = new QFormLayout;
    form->addRow(tr("&Folder"), folder);
    qobject_cast<QLabel*>(form->labelForField(folder))->setBuddy(m_folder);
    form->addRow({}, m_says);
    form->addRow(tr("&Voters"), m_voters);
    form->addRow(tr("&Observers"), m_observers);
    form->addRow(tr("First client &port"), m_port);
    form->addRow(tr("Extra &zoo.cfg lines"), m_lines);
    form->addRow({}, m_production);
    form->addRow({}, m_keep);
    for (QWidget* field : std::initializer_list<QWidget*>{m_voters, m_observers, m_port, m_lines})
        field->setAccessibleName(qobject_cast<QLabel*>(form->labelForField(field))->text().remove(u'&'));
    m_folder->setAccessibleName(tr("Folder"));
    QDialogButtonBox* buttons = dialogButtons(this);
    m_start = buttons->addButton(tr("&Start"), QDialogButtonBox::AcceptRole);
    m_start->setObjectName(u"localStart"_s);
    m_start->setDefault(true);
    vbox(this, {form, buttons});
    connect(browse, &QPushButton::clicked, this, &LocalEnsembleDialog::browse);
    connect(m_folder, &QLineEdit::textChanged, this, &LocalEnsembleDialog::onFolder);
    connect(m_lines, &QPlainTextEdit::textChanged, this, &LocalEnsembleDialog::refresh);
    connect(m_lines, &QPlainTextEdit::textChanged, m_production,
            [this] { m_production->setChecked(hasProductionTimes(m_lines->toPlainText())); });
    connect(m_production, &QCheckBox::clicked, m_lines,
            [this](bool on) { m_lines->setPlainText(withProductionTimes(m_lines->toPlainText(), on)); });
    connect(m_keep, &QCheckBox::toggled, this, &LocalEnsembleDialog::refresh);
    for (QSpinBox* box : {m_voters, m_observers, m_port})
        connect(box, &QSpinBox::valueChanged, this, &LocalEnsembleDialog::refresh);
    connect(m_look, &FolderLook::looked, this, &LocalEnsembleDialog::onLooked);
    m_slow.setSingleShot(true);
    connect(&m_slow, &QTimer::timeout, this, &LocalEnsembleDialog::onSlow);
    onFolder();
}

void LocalEnsembleDialog::browse() {
    // Not getExistingDirectory(): its dialog lies on the stack, and this one may be deleted while it is open.
    auto* dialog = new QFileDialog(this, tr("Cluster folder"), m_folder->text());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& chosen) {
        if (!chosen.isEmpty()) m_folder->setText(chosen);
    });
    dialog->open();
}

void LocalEnsembleDialog::onFolder() {
    m_look->look(typedPath(*m_folder));
    m_slow.start(SlowReadMs);
    m_accepts = false;
}

/// Shows what the folder holds. Disables the fields of settings that existing servers determine. Closes the dialog if
/// accept() has waited for the folder and an ensemble can start there.
void LocalEnsembleDialog::onLooked(const FolderInfo& info) {
    m_slow.stop();
    const bool accepts = std::exchange(m_accepts, false);
    m_info = info;
    const auto& [problem, held, set, hasDaemon, inUse] = m_info;
    const int offered = m_voters->value();
    if (held || set) {
        const Membership& members = set ? set->membership : held->membership;
        m_voters->setValue(members.voters.size());
        m_observers->setValue(members.observers.size());
    }
    if (held) m_lines->setPlainText(held->ownLines);
    if (m_port->isEnabled()) m_ownPort = m_port->value();
    for (QSpinBox* box : {m_voters, m_observers})
        box->setEnabled(!held && !set);
    for (QWidget* field : std::initializer_list<QWidget*>{m_port, m_lines, m_production})
        field->setEnabled(!set && !hasDaemon);
    if (m_keep->isEnabled()) m_wantsToKeep = m_keep->isChecked();
    m_keep->setChecked(hasDaemon || m_wantsToKeep);
    m_keep->setEnabled(!hasDaemon);
    m_start->setText(hasDaemon ? tr("Rea&ttach") : tr("&Start"));
    const int portOfHeld = held && hasDaemon ? held->clientPort : m_ownPort;
    m_port->setValue(set ? set->servers.begin()->second.ports.client : portOfHeld);
    refresh();
    if (accepts && m_start->isEnabled() && (isVisible() || m_voters->value() == offered)) return finish();
    if (accepts && !isVisible()) open();
}

void LocalEnsembleDialog::onSlow() {
    if (m_accepts && !isVisible()) open();
    m_says->setText(tr("Scanning the folder..."));
}

void LocalEnsembleDialog::accept() {
    m_accepts = m_look->looking();
    if (m_accepts) return;
    refresh();  // another program may have taken a port since the last change
    if (m_start->isEnabled()) finish();
}

/// Makes the folder before the dialog closes, because the present run ends then.
void LocalEnsembleDialog::finish() {
    const auto error = m_info.set || m_info.hasDaemon ? std::nullopt : ServerFiles::claimFolder(typedPath(*m_folder));
    if (!error) return QDialog::accept();
    m_info.problem = QString::fromStdString(error->message());
    refresh();
    m_folder->setFocus();
    if (!isVisible()) open();
}

QString LocalEnsembleDialog::portProblem(const LocalEnsembleOptions& servers, const std::set<quint16>& closing) {
    if (const auto* set = std::get_if<ServerSet>(&servers.servers)) {
        for (const auto& [server, entry] : set->servers)
            for (const quint16 port : {entry.ports.client, entry.ports.quorum, entry.ports.election})
                if (port != 0 && findFreeBlock(port, 1, closing) != port)
                    return tr("Port %1 of server %2 is in use.").arg(port).arg(server.value);
        return {};
    }
    const auto& own = std::get<OwnServers>(servers.servers);
    const int count = own.voters + own.observers;
    // Besides its client port, each server has two ports for the other servers.
    if (findFreeBlock(own.clientPort + count, 2 * count, closing) == 0)
        return tr("There are not enough free ports below %1 for all servers.").arg(LastPort + 1);
    const PortBlock clients = probeBlock(own.clientPort, count, closing);
    if (clients.busyPort == 0) return {};
    if (clients.nextFree == 0)
        return tr("Port %1 is in use, and there are not enough free ports above it.").arg(clients.busyPort);
    return tr("Port %1 is in use. Ports %2 to %3 are free.")
        .arg(clients.busyPort)
        .arg(clients.nextFree)
        .arg(clients.nextFree + count - 1);
}

QString LocalEnsembleDialog::problem() const {
    if (!m_info.problem.isEmpty() || m_info.hasDaemon) return m_info.problem;
    const bool ends = !m_closing.folder.isEmpty() && QDir(m_closing.folder) == QDir(typedPath(*m_folder));
    if (m_info.inUse && !ends) return tr("Another window is running the servers in this folder.");
    QString ports = portProblem(chosen(), m_closing.ports);
    if (!ports.isEmpty() || m_info.set) return ports;
    const auto lines = readOwnLines(m_lines->toPlainText());
    return lines ? QString() : QString::fromStdString(lines.error().message());
}

QString LocalEnsembleDialog::whatBegins() const {
    if (m_info.hasDaemon)
        return tr("This cluster is already running in the background. Quorumscope will reattach to it.");
    if (m_info.set) {
        QStringList ports;
        for (const auto& [server, entry] : m_info.set->servers)
            ports << u"127.0.0.1:%1"_s.arg(entry.ports.client);
        return tr("This folder contains external zoo.cfg files, which will be used unchanged. Clients connect to %1.")
            .arg(ports.join(u", "_s));
    }
    QStringList out{m_info.held ? tr("This folder contains a cluster. Its data will be reused.")
                                : tr("A new cluster will be created.")};
    if (!m_keep->isChecked()) out[0] += u' ' + tr("The servers stop when this window closes.");
    return (out + readOwnLines(m_lines->toPlainText())->warnings).join(u'\n');
}

void LocalEnsembleDialog::done(int result) {
    m_look->disconnect(this);
    QDialog::done(result);
}

/// Updates m_says and m_start after a change, unless the folder is still being read. In that case the change cancels an
/// accept() that waits for the folder.
void LocalEnsembleDialog::refresh() {
    m_accepts = false;
    if (m_look->looking()) return;
    const QString wrong = problem();
    m_start->setEnabled(wrong.isEmpty());
    m_says->setText(wrong.isEmpty() ? whatBegins() : wrong);
    QPalette colors = palette();
    if (!wrong.isEmpty()) colors.setColor(QPalette::PlaceholderText, themeOf(colors).bad);
    m_says->setPalette(colors);
}

LocalEnsembleOptions LocalEnsembleDialog::chosen() const {
    LocalEnsembleOptions out;
    out.keepRunning = m_keep->isChecked() || m_info.hasDaemon;
    if (m_info.set) {
        out.servers = *m_info.set;
        return out;
    }
    out.servers = OwnServers{m_voters->value(), m_observers->value(), static_cast<quint16>(m_port->value()),
                             typedPath(*m_folder), m_lines->toPlainText().trimmed()};
    return out;
}

}  // namespace qs::app

#include "moc_local_ensemble_dialog.cpp"
