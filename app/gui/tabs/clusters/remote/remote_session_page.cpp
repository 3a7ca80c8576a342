#include "app/gui/tabs/clusters/remote/remote_session_page.h"

#include <QLineEdit>
#include <QSortFilterProxyModel>

#include "app/client/remote_client.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/notice.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int SessionPollMs = 10'000;

QSortFilterProxyModel* makeSessionFilter(QAbstractItemModel* sessions) {
    auto* out = new QSortFilterProxyModel(sessions);
    out->setSourceModel(sessions);
    out->setFilterKeyColumn(-1);
    out->setFilterCaseSensitivity(Qt::CaseInsensitive);
    return out;
}

}  // namespace

RemoteSessionPage::RemoteSessionPage(const client::RemoteClient& client,
                                     const std::vector<client::ServerAddress>& servers,
                                     const std::optional<net::TlsOptions>& tls, QWidget* parent)
    : QWidget(parent),
      m_client(client),
      m_table(new SessionTableModel(servers, tls, this)),
      m_proxy(makeSessionFilter(m_table)),
      m_view(ui::named(new views::SessionList(m_proxy), u"attachSessions"_s)),
      m_filter(ui::named(new QLineEdit(this), u"sessionFilter"_s)),
      m_offline(
          ui::muted(new ui::Label(tr("No server responds. The sessions will appear when the connection is back.")))),
      m_warning(new ui::Notice(u"sessionSilent"_s)) {
    ui::setUpFilterField(*m_filter, tr("Address, session or server"));

    m_offline->setAlignment(Qt::AlignCenter);
    ui::vbox(this, {0, 8, 0, 0}, {m_filter, m_warning, {m_view, 1}, {ui::withFont(m_offline, ui::FontSize::Body), 1}});
    m_offline->hide();

    connect(&m_timer, &QTimer::timeout, this, &RemoteSessionPage::poll);
    connect(&client, &client::RemoteClient::stateChanged, this, [this] {
        if (isVisible()) poll();
    });
    connect(m_filter, &QLineEdit::textChanged, m_proxy, &QSortFilterProxyModel::setFilterFixedString);
    connect(m_table, &SessionTableModel::pollFinished, this, &RemoteSessionPage::onTableUpdated);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& now) {
        if (now.isValid()) m_wanted = {};
    });
    connect(m_view, &views::SessionList::znodeRequested, this, &RemoteSessionPage::znodeRequested);
}

void RemoteSessionPage::selectSession(SessionId session) {
    m_filter->clear();
    m_view->setCurrentIndex({});
    m_wanted = session;
    onTableUpdated();
}

void RemoteSessionPage::poll() {
    m_table->setOwnSession(m_client.sessionId());
    m_table->poll();
}

void RemoteSessionPage::onTableUpdated() {
    const QStringList restricted = m_table->serversDenyingQueries();

    m_warning->setMessage(restricted.isEmpty()
                              ? m_table->sizeLimitError()
                              : tr("Cannot list the clients of %1 because the four-letter command \"cons\" is not "
                                   "allowed. Add this line to zoo.cfg: 4lw.commands.whitelist=srvr,cons,dump")
                                    .arg(restricted.join(u", "_s)),
                          ui::Tone::Warning);

    const bool isOffline = m_table->rowCount() == 0 && !m_client.isConnected();
    m_offline->setVisible(isOffline);
    m_filter->setHidden(isOffline);
    m_view->setHidden(isOffline);

    if (m_wanted) m_view->setCurrentIndex(m_proxy->mapFromSource(m_table->indexOfKey(m_wanted)));
}

void RemoteSessionPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    poll();
    m_timer.start(SessionPollMs);
}

void RemoteSessionPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_timer.stop();
}

}  // namespace qs::tabs

#include "moc_remote_session_page.cpp"
