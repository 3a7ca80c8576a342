#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"

#include <QAction>
#include <QHeaderView>
#include <QMessageBox>
#include <QPainter>
#include <QPushButton>
#include <QTabWidget>
#include <QTableView>
#include <QToolButton>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/clusters/remote/connection_color.h"
#include "app/gui/tabs/clusters/remote/remote_scene.h"
#include "app/gui/tabs/clusters/remote/remote_session_page.h"
#include "app/gui/tabs/clusters/remote/remote_watch_page.h"
#include "app/gui/tabs/clusters/remote/remote_znodes.h"
#include "app/gui/tabs/clusters/remote/server_charts.h"
#include "app/gui/tabs/clusters/remote/server_table.h"
#include "app/gui/tabs/clusters/remote/sign_in_dialog.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/second_click.h"
#include "app/gui/views/topology/topology_view.h"
#include "app/gui/views/znodes/actions/typed_acl.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int MaxVisibleServers = 5;  ///< The server table scrolls if it has more rows than this.
constexpr int FrameWidth = 5;         ///< Width of the colored frame, in pixels.
constexpr int MessageTimeoutMs = 20'000;

QStringList namesOf(const client::ConnectString& ensemble) {
    return toStringList(ensemble.servers, [](const client::ServerAddress& server) { return nameOf(server); });
}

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
      m_state(ui::named(new ui::ElidedLabel(this), u"attachState"_s)),
      m_messageLabel(ui::named(new ui::ElidedLabel(this), u"attachSaid"_s)),
      m_accessLabel(ui::named(new ui::Label(this), u"attachLock"_s)),
      m_allow(ui::named(new QAction(tr("&Allow changes"), this), u"attachAllow"_s)),
      m_signIn(ui::named(new QAction(this), u"attachWho"_s)),
      m_znodes(new RemoteZnodePanel(m_client, m_ensemble.chroot, this)),
      m_sessions(new RemoteSessionPage(m_client, m_ensemble.servers, tls, this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"attachWindow"_s);
    setUpActions();

    const bool hasFrame = backgroundColorOf(connection.color).isValid();
    QHBoxLayout* tools = ui::hbox({{m_state, 1}});
    if (!hasFrame) tools->addWidget(m_accessLabel);
    auto* disconnect = ui::named(new QAction(tr("Disconnect"), this), u"attachDisconnect"_s);
    connect(disconnect, &QAction::triggered, this, [this] { confirmClose([] {}); });
    for (QAction* action : {m_allow, m_signIn, disconnect}) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(action);
        tools->addWidget(button);
    }

    auto* inner = new QWidget(this);
    inner->setAutoFillBackground(true);
    ui::vbox(inner, {tools, {createTabs(tls), 1}, m_messageLabel});

    const int frame = hasFrame ? FrameWidth : 0;
    QVBoxLayout* whole = ui::vbox(this, {frame, 0, frame, frame}, {});
    whole->setSpacing(0);
    if (hasFrame) whole->addWidget(createBanner());
    whole->addWidget(inner, 1);

    m_messageTimer.setSingleShot(true);
    connect(&m_messageTimer, &QTimer::timeout, m_messageLabel, &QLabel::clear);
    connect(&m_client, &client::RemoteClient::stateChanged, this, &RemoteEnsemblePage::showState);

    showState();
    setChangesAllowed(false);
}

void RemoteEnsemblePage::setUpActions() {
    m_allow->setCheckable(true);
    m_allow->setToolTip(tr("The connection is read-only until you turn on this option."));
    m_signIn->setToolTip(
        tr("Authenticate the session with a user name and password to access znodes protected by an ACL."));

    connect(m_allow, &QAction::toggled, this, &RemoteEnsemblePage::setChangesAllowed);
    connect(m_allow, &QAction::triggered, this, &ui::ignoreSecondClick);
    connect(m_signIn, &QAction::triggered, this, &RemoteEnsemblePage::showSignInDialog);
}

/// Creates the banner at the top of the frame, which shows the ensemble's name.
QWidget* RemoteEnsemblePage::createBanner() {
    auto* banner = ui::named(new QWidget(this), u"attachBand"_s);
    auto* name = new ui::ElidedLabel(banner);
    name->setText(m_connection.title());
    QFont bold = name->font();
    bold.setBold(true);
    name->setFont(bold);

    ui::hbox(banner, {8, 4, 8, 4}, {{name, 1}, m_accessLabel});
    for (QLabel* label : {static_cast<QLabel*>(name), m_accessLabel}) {
        QPalette white = label->palette();
        white.setColor(QPalette::WindowText, Qt::white);
        label->setPalette(white);
    }
    return banner;
}

QWidget* RemoteEnsemblePage::createServerTable() {
    auto* view = ui::named(new QTableView(this), u"attachServers"_s);
    view->setAccessibleName(tr("Servers"));
    view->setModel(m_servers);
    ui::setUpPlainTable(*view, QAbstractItemView::NoSelection);
    view->setFocusPolicy(Qt::TabFocus);
    view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    view->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    view->horizontalHeader()->setStretchLastSection(true);

    const int rows = std::min(MaxVisibleServers, static_cast<int>(m_ensemble.servers.size()));
    const auto fitHeight = [view, rows] {
        view->setFixedHeight(view->horizontalHeader()->sizeHint().height() +
                             rows * view->verticalHeader()->defaultSectionSize() + 2 * view->frameWidth());
    };
    fitHeight();
    connect(view->horizontalHeader(), &QHeaderView::geometriesChanged, view, fitHeight);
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

    auto* charts = new ServerCharts(namesOf(m_ensemble), this);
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

void RemoteEnsemblePage::setChangesAllowed(bool allowed) {
    m_accessLabel->setText(allowed ? tr("\u26a0 changes allowed") : tr("read-only"));
    m_znodes->setChangesAllowed(allowed);
}

void RemoteEnsemblePage::showState() {
    m_state->setText(m_client.statusText());
    const QStringList users = views::userNamesOf(m_client.identities());
    m_signIn->setText(users.isEmpty() ? tr("&Sign in...")
                                      : tr("&Signed in: %1").arg(toButtonText(users.join(u", "_s))));
}

/// The password is sent to the server with the next request and is stored only in the session.
void RemoteEnsemblePage::showSignInDialog() {
    auto* dialog = new SignInDialog(views::userNamesOf(m_client.identities()), m_client.isRefused(), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);

    connect(dialog, &SignInDialog::signOutRequested, this, [this] { m_client.signOut(); });
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        if (dialog->usesSasl()) return m_client.signInWithSasl(dialog->user(), dialog->password());
        m_client.signIn(dialog->user(), dialog->password(), this, [this](const QString& problem) {
            showMessage(problem);
            m_znodes->reload();
        });
    });
    dialog->open();
}

void RemoteEnsemblePage::showMessage(const QString& message) {
    m_messageLabel->setText(message);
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

    auto* box = new QMessageBox(
        QMessageBox::Question, tr("Unsaved changes"),
        tr("Disconnect from %1? These unsaved changes will be lost: %2").arg(m_connection.title(), unsaved),
        QMessageBox::Cancel, this);
    connect(box->addButton(tr("Discard"), QMessageBox::DestructiveRole), &QPushButton::clicked, this, finish);
    ui::openConfirmation(box);
}

}  // namespace qs::tabs

#include "moc_remote_ensemble_page.cpp"
