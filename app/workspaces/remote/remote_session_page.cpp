#include "app/workspaces/remote/remote_session_page.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QListWidget>
#include <QSortFilterProxyModel>
#include <QSplitter>
#include <QTableView>

#include "app/client/remote_client.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/wrapped_label.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

constexpr int SessionPollMs = 10'000;

}  // namespace

RemoteSessionPage::RemoteSessionPage(const client::RemoteClient& client,
                                     const std::vector<client::ServerAddress>& servers,
                                     const std::optional<net::TlsOptions>& tls, QWidget* parent)
    : QWidget(parent),
      m_client(client),
      m_table(new SessionTableModel(servers, tls, this)),
      m_proxy(new QSortFilterProxyModel(this)),
      m_view(ui::named(new QTableView(this), u"attachSessions"_s)),
      m_filter(ui::named(new QLineEdit(this), u"sessionFilter"_s)),
      m_ephemerals(ui::named(new QListWidget(this), u"sessionOwned"_s)),
      m_warning(ui::named(new ui::WrappedLabel(this), u"sessionSilent"_s)) {
    ui::setUpFilterField(*m_filter, tr("Address, session or server"));
    m_proxy->setSourceModel(m_table);
    m_proxy->setFilterKeyColumn(-1);
    m_proxy->setFilterCaseSensitivity(Qt::CaseInsensitive);
    m_view->setAccessibleName(tr("Sessions"));
    m_view->setModel(m_proxy);
    m_view->setSelectionBehavior(QAbstractItemView::SelectRows);
    ui::setUpPlainTable(*m_view, QAbstractItemView::SingleSelection);
    m_view->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_view->horizontalHeader()->setStretchLastSection(true);
    m_warning->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* right = new QWidget(this);
    auto* owned = new ui::Label(tr("Ephemera&l znodes"), right);
    owned->setBuddy(m_ephemerals);
    ui::vbox(right, ui::NoMargins, {owned, {m_ephemerals, 1}});
    auto* parts = new QSplitter(this);
    ui::addPanes(*parts, {{m_view, 3}, {right, 1}});
    ui::vbox(this, {0, 8, 0, 0}, {m_filter, {parts, 1}, m_warning});
    connect(&m_timer, &QTimer::timeout, this, &RemoteSessionPage::poll);
    connect(m_filter, &QLineEdit::textChanged, m_proxy, &QSortFilterProxyModel::setFilterFixedString);
    connect(m_table, &SessionTableModel::pollFinished, this, &RemoteSessionPage::onTableUpdated);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& now) {
        if (!now.isValid()) return;
        m_selected = m_table->sessionAt(m_proxy->mapToSource(now).row());
        updateEphemerals();
    });
    connect(m_ephemerals, &QListWidget::itemActivated, this,
            [this](const QListWidgetItem* item) { emit znodeRequested(item->text()); });
}

void RemoteSessionPage::selectSession(SessionId session) {
    m_filter->clear();
    m_selected = session;
    onTableUpdated();
}

void RemoteSessionPage::poll() {
    m_table->setOwnSession(m_client.sessionId());
    m_table->poll();
}

/// Updates the page after a poll and restores the selection.
void RemoteSessionPage::onTableUpdated() {
    const QStringList restricted = m_table->serversDenyingQueries();
    m_warning->setVisible(!restricted.isEmpty() || !m_table->sizeLimitError().isEmpty());
    m_warning->setWrappedText(restricted.isEmpty()
                                  ? m_table->sizeLimitError()
                                  : tr("Cannot list the clients of %1 because the four-letter command \"cons\" is not "
                                       "allowed. Add this line to zoo.cfg: 4lw.commands.whitelist=srvr,cons,dump")
                                        .arg(restricted.join(u", "_s)));
    const int row = m_table->rowOf(m_selected);
    const QModelIndex at = row < 0 ? QModelIndex() : m_proxy->mapFromSource(m_table->index(row, 0));
    if (at.isValid()) m_view->setCurrentIndex(at);
    updateEphemerals();
}

void RemoteSessionPage::updateEphemerals() {
    const QStringList paths = m_table->ephemeralsOf(m_selected);
    QStringList before;
    for (int i = 0; i < m_ephemerals->count(); ++i)
        before << m_ephemerals->item(i)->text();
    if (paths == before) return;
    m_ephemerals->clear();
    m_ephemerals->addItems(paths);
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

}  // namespace qs::workspaces

#include "moc_remote_session_page.cpp"
