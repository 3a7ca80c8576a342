#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"

#include <QAction>
#include <QDialog>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QTabWidget>
#include <QTableView>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/clusters/remote/connection_color.h"
#include "app/gui/tabs/clusters/remote/remote_scene.h"
#include "app/gui/tabs/clusters/remote/remote_session_page.h"
#include "app/gui/tabs/clusters/remote/remote_watch_page.h"
#include "app/gui/tabs/clusters/remote/remote_znodes.h"
#include "app/gui/tabs/clusters/remote/server_charts.h"
#include "app/gui/tabs/clusters/remote/server_table.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/page_header.h"
#include "app/gui/ui/widgets/second_click.h"
#include "app/gui/views/topology/topology_view.h"
#include "app/gui/views/znodes/actions/sign_in_dialog.h"
#include "app/gui/views/znodes/actions/typed_acl.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int FrameWidth = 5;  ///< Width of the colored frame, in pixels.
constexpr int MessageTimeoutMs = 20'000;

/// Returns the window's visible dialogs, children before their parents.
QList<QPointer<QDialog>> openDialogsOf(const QWidget& window) {
    QList<QPointer<QDialog>> out;
    for (QDialog* each : window.findChildren<QDialog*>())
        if (each->isVisible()) out.prepend(each);
    return out;
}

}  // namespace

RemoteEnsemblePage::RemoteEnsemblePage(const client::SavedConnection& connection,
                                       const std::optional<net::TlsOptions>& tls)
    : m_connection(connection),
      m_ensemble(client::parseConnectString(connection.address.toStdString()).value()),
      m_client(m_ensemble, tls, this),
      m_servers(new ServerTableModel(m_ensemble.servers, tls, this)),
      m_header(new ui::PageHeader(u"attach"_s)),
      m_allowButton(m_header->addButton(u"attachAllowButton"_s, ui::Icon::Write)),
      m_message(new ui::Notice(u"attachSaid"_s)),
      m_outdated(new ui::Notice(u"attachOutdated"_s)),
      m_allow(ui::named(new QAction(this), u"attachAllow"_s)),
      m_signIn(ui::named(new QAction(tr("&Sign in..."), this), u"attachWho"_s)),
      m_znodes(new RemoteZnodePanel(m_client, m_ensemble.chroot, this)),
      m_sessions(new RemoteSessionPage(m_client, m_ensemble.servers, tls, this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"attachWindow"_s);
    setUpActions();

    auto* inner = ui::onSurface(new QWidget(this));
    ui::vbox(inner, ui::PageMargins, {m_header, m_outdated, {createTabs(tls), 1}, m_message});
    const int frame = backgroundColorOf(connection.color).isValid() ? FrameWidth : 0;
    ui::vbox(this, QMargins() + frame, {inner});

    m_messageTimer.setSingleShot(true);
    connect(&m_messageTimer, &QTimer::timeout, m_message, &QWidget::hide);
    connect(&m_client, &client::RemoteClient::stateChanged, this, &RemoteEnsemblePage::showState);

    connect(m_servers, &ServerTableModel::reportReceived, this, &RemoteEnsemblePage::showState);

    showState();
    m_znodes->setChangesAllowed(false);
}

void RemoteEnsemblePage::setUpActions() {
    m_allow->setCheckable(true);
    m_signIn->setToolTip(
        tr("Authenticate the session with a user name and password to access znodes protected by an ACL."));

    QMenu* menu = m_header->addMenu();
    menu->addAction(m_signIn);
    menu->addAction(tr("&Disconnect"), this, [this] { confirmClose([] {}); })->setObjectName(u"attachDisconnect"_s);

    m_allowButton->setPrimary(false);  // Changes to a production ensemble are not to be encouraged.
    connect(m_allowButton, &QPushButton::clicked, m_allow, &QAction::trigger);
    connect(m_allow, &QAction::toggled, m_znodes, &RemoteZnodePanel::setChangesAllowed);
    connect(m_allow, &QAction::toggled, this, &RemoteEnsemblePage::showState);
    connect(m_allow, &QAction::triggered, this, &ui::ignoreSecondClick);
    connect(m_signIn, &QAction::triggered, this, &RemoteEnsemblePage::showSignInDialog);
}

QWidget* RemoteEnsemblePage::createServerTable() {
    auto* view = ui::named(new QTableView(this), u"attachServers"_s);
    view->setAccessibleName(tr("Servers"));
    view->setModel(m_servers);
    ui::setUpSummaryTable(*view);
    view->setFocusPolicy(Qt::TabFocus);
    view->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    for (const int column : {ServerTableModel::Address, ServerTableModel::Role, ServerTableModel::Latency})
        view->horizontalHeader()->setSectionResizeMode(column, QHeaderView::ResizeToContents);
    ui::padCells(*view);
    return view;
}

QWidget* RemoteEnsemblePage::createTopology() {
    auto* out = new QWidget(this);
    auto* note = ui::muted(new ui::ElidedLabel(out));
    note->setText(
        tr("Each server is polled every five seconds. The lag is the approximate number of transactions behind the "
           "leader."));

    auto* topology = new views::TopologyView;
    topology->reserve({.hasChips = false});
    const auto refresh = [this, topology] { topology->setScene(remoteSceneOf(*m_servers), false); };
    connect(m_servers, &QAbstractItemModel::dataChanged, topology, refresh);
    refresh();

    ui::vbox(out, {0, 8, 0, 0}, {{topology, 1}, createServerTable(), note});
    return out;
}

QTabWidget* RemoteEnsemblePage::createTabs(const std::optional<net::TlsOptions>& tls) {
    auto* pages = ui::named(new QTabWidget(this), u"attachPages"_s);
    pages->setDocumentMode(true);

    auto* charts = new ServerCharts(m_servers->rowCount(), this);
    auto* watches = new RemoteWatchPage(m_ensemble.servers, tls, this);
    setFocusProxy(pages);

    pages->addTab(createTopology(), tr("&Topology"));
    pages->addTab(m_znodes, tr("Zn&odes"));
    pages->addTab(charts, tr("Cha&rts"));
    pages->addTab(m_sessions, tr("Sess&ions"));
    pages->addTab(watches, tr("&Watches"));

    connect(m_servers, &ServerTableModel::reportReceived, charts,
            qOverload<int, const std::optional<client::ServerReport>&>(&ServerCharts::addSample));
    connect(m_znodes, &RemoteZnodePanel::statusMessageChanged, this, &RemoteEnsemblePage::showMessage);

    const auto showSession = [this, pages](SessionId session) {
        pages->setCurrentWidget(m_sessions);
        m_sessions->selectSession(session);
    };
    const auto showZnode = [this, pages](const QString& path) {
        pages->setCurrentWidget(m_znodes);
        m_znodes->goToServerPath(path);
    };
    connect(m_znodes, &RemoteZnodePanel::showSessionRequested, this, showSession);
    connect(watches, &RemoteWatchPage::sessionRequested, this, showSession);
    connect(m_sessions, &RemoteSessionPage::znodeRequested, this, showZnode);
    connect(watches, &RemoteWatchPage::znodeRequested, this, showZnode);
    return pages;
}

ui::Tag RemoteEnsemblePage::state() const {
    if (!m_client.isConnected()) return {tr("Offline"), ui::Tone::Warning};

    // Without any report, the servers may merely refuse the query.
    const int count = servingCount();
    if (count > 0 && count < m_servers->rowCount()) return {tr("Degraded"), ui::Tone::Warning};
    return {tr("Connected"), ui::Tone::Ok};
}

int RemoteEnsemblePage::servingCount() const {
    int out = 0;
    for (int row = 0; row < m_servers->rowCount(); ++row)
        if (m_servers->reportAt(row)) ++out;
    return out;
}

void RemoteEnsemblePage::showState() {
    const bool allowsChanges = m_allow->isChecked();
    const QStringList users = views::userNamesOf(m_client.identities());
    QStringList status{m_client.statusText()};
    const int serving = servingCount();
    if (serving > 0 && m_servers->rowCount() > 1)
        status << tr("%1 of the %2 servers in the connect string are serving.").arg(serving).arg(m_servers->rowCount());
    if (!users.isEmpty()) status << tr("Signed in as %1.").arg(abbreviated(users.join(u", "_s)));

    const ui::Tag access = allowsChanges ? ui::Tag{tr("Changes allowed"), ui::Tone::Warning} : ui::Tag{tr("Read-only")};
    m_header->setTexts(m_connection.shortTitle(), joinSentences(status), m_client.isConnected() ? access : state());

    const bool isOutdated = m_hasConnected && !m_client.isConnected();
    m_hasConnected = m_hasConnected || m_client.isConnected();
    m_outdated->setMessage(
        isOutdated ? tr("The connection is lost. Znodes and watches are shown as they were before.") : QString(),
        ui::Tone::Warning);
    m_allowButton->setPlainText(allowsChanges ? tr("Make read-only") : tr("Allow changes"));
    m_allowButton->setLineIcon(allowsChanges ? ui::Icon::Lock : ui::Icon::Write);
}

/// The password is sent to the server with the next request and is stored only in the session.
void RemoteEnsemblePage::showSignInDialog() {
    using views::SignInDialog;
    const auto sasl = m_client.isRefused() ? SignInDialog::Sasl::Suggested : SignInDialog::Sasl::Available;
    auto* dialog = new SignInDialog(views::userNamesOf(m_client.identities()), sasl, this);

    connect(dialog, &SignInDialog::signOutRequested, this, [this] { m_client.signOut(); });
    ui::openDialog(dialog, [this, dialog] {
        if (dialog->usesSasl()) return m_client.signInWithSasl(dialog->user(), dialog->password());
        m_client.signIn(dialog->user(), dialog->password(), this, [this](const QString& problem) {
            showMessage(problem);
            m_znodes->reload();
        });
    });
}

void RemoteEnsemblePage::showMessage(const QString& message) {
    m_message->setMessage(message);
    m_messageTimer.start(MessageTimeoutMs);
}

void RemoteEnsemblePage::paintEvent(QPaintEvent* event) {
    QWidget::paintEvent(event);

    const QColor frameColor = backgroundColorOf(m_connection.color);
    if (frameColor.isValid()) QPainter(this).fillRect(rect(), frameColor);
}

bool RemoteEnsemblePage::hasUnsavedInput() const {
    return !openDialogsOf(*this).isEmpty() || !m_znodes->unsavedChangesSummary().isEmpty();
}

void RemoteEnsemblePage::confirmClose(const std::function<void()>& onClosed) {
    for (const QPointer<QDialog>& dialog : openDialogsOf(*this))
        if (dialog && !dialog->close()) return;

    const auto finish = [this, onClosed] {
        close();
        onClosed();
    };

    const QString unsaved = m_znodes->unsavedChangesSummary();
    if (unsaved.isEmpty()) return finish();

    QPushButton* button = ui::askToConfirm(
        this, {}, tr("Unsaved changes"),
        tr("Disconnect from %1? These unsaved changes will be lost: %2").arg(m_connection.title(), unsaved),
        tr("Discard"));
    connect(button, &QPushButton::clicked, this, finish);
}

}  // namespace qs::tabs

#include "moc_remote_ensemble_page.cpp"
