#include "app/gui/tabs/clusters/remote/remote_watch_page.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QSortFilterProxyModel>
#include <QTableView>

#include "app/client/saved_connection.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/empty_state.h"
#include "app/gui/ui/widgets/table_model.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/store/znode_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// This allows for about 100,000 watches per server.
constexpr qint64 MaxWatchResponseBytes = 4 << 20;

}  // namespace

class RemoteWatchPage::Model : public ui::TableModel {
public:
    enum Column { Path, Session, Server };

    explicit Model(QObject* parent)
        : TableModel({RemoteWatchPage::tr("Znode"), RemoteWatchPage::tr("Session"), RemoteWatchPage::tr("Server")},
                     parent) {}

    const client::ListedWatch& at(int row) const { return m_rows[static_cast<std::size_t>(row)].first; }

    void clear() {
        beginResetModel();
        m_rows.clear();
        endResetModel();
    }

    void append(const QList<client::ListedWatch>& watches, const QString& server) {
        beginResetModel();
        for (const client::ListedWatch& watch : watches)
            m_rows.emplace_back(watch, server);
        endResetModel();
    }

    QVariant data(const QModelIndex& index, int role) const override {
        if (role != Qt::DisplayRole) return {};

        constexpr qsizetype MaxPathLength = 1000;
        const auto& [watch, server] = m_rows[static_cast<std::size_t>(index.row())];
        if (index.column() == Path) return abbreviated(watch.path, MaxPathLength);
        return index.column() == Session ? toQString(watch.session) : server;
    }

private:
    std::size_t size() const override { return m_rows.size(); }

    std::vector<std::pair<client::ListedWatch, QString>> m_rows;
};

RemoteWatchPage::RemoteWatchPage(std::vector<client::ServerAddress> servers, const std::optional<net::TlsOptions>& tls,
                                 QWidget* parent)
    : QStackedWidget(parent),
      m_servers(std::move(servers)),
      m_tls(tls),
      m_model(new Model(this)),
      m_list(ui::named(new QPushButton(tr("Refresh"), this), u"refreshWatches"_s)),
      m_status(ui::named(new ui::WrappedLabel(this), u"watchStatus"_s)) {
    auto* filter = new QLineEdit(this);
    ui::setUpFilterField(*filter, tr("Path, session or server"));
    auto* proxy = new QSortFilterProxyModel(this);
    proxy->setSourceModel(m_model);
    proxy->setFilterKeyColumn(-1);

    auto* view = ui::named(new QTableView(this), u"attachWatches"_s);
    view->setAccessibleName(tr("Watches"));
    view->setModel(proxy);
    ui::setUpPlainTable(*view, QAbstractItemView::SingleSelection);
    view->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);

    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* results = new QWidget;
    ui::vbox(results, {0, 8, 0, 0}, {ui::hbox({{filter, 1}, m_list}), {view, 1}, ui::muted(m_status)});

    const auto list = [this, results] {
        setCurrentWidget(results);
        m_model->clear();
        m_problems.clear();
        query(0, "wchp");
    };
    addWidget(ui::makeEmptyState(
        {ui::Icon::Watch, tr("Who watches what?"),
         tr("Listing watches can stall a server that has many of them, so it is done only on request."),
         tr("List watches"), u"listWatches"_s},
        list));
    addWidget(results);

    connect(filter, &QLineEdit::textChanged, proxy, &QSortFilterProxyModel::setFilterFixedString);
    connect(m_list, &QPushButton::clicked, this, list);
    connect(view, &QTableView::activated, this, [this, proxy](const QModelIndex& index) {
        const client::ListedWatch& watch = m_model->at(proxy->mapToSource(index).row());
        if (index.column() == Model::Session) {
            emit sessionRequested(watch.session);
        } else {
            emit znodeRequested(watch.path);
        }
    });
}

void RemoteWatchPage::query(std::size_t server, const QByteArray& word) {
    const bool isFinished = server == m_servers.size();
    m_list->setEnabled(isFinished);
    if (isFinished)
        return m_status->setWrappedText((QStringList{tr("ZooKeeper does not list child watches. %n watch(es) listed.",
                                                        nullptr, m_model->rowCount())} +
                                         m_problems)
                                            .join(u'\n'));

    const QString name = nameOf(m_servers[server]);
    m_status->setWrappedText(tr("Querying %1...").arg(name));

    const auto onResponse = [this, server, word, name](const QByteArray& response, const QString& error) {
        if (client::isWhitelistRejection(response) && word == "wchp") return query(server, "wchc");

        if (client::isWhitelistRejection(response)) {
            m_problems
                << tr("%1 does not allow the query. Add wchp to 4lw.commands.whitelist in its zoo.cfg.").arg(name);
        } else if (response.isEmpty() || response.contains("not currently serving")) {
            m_problems << tr("%1: %2").arg(name, response.isEmpty() ? error : tr("not serving"));
        } else {
            m_model->append(client::parseWatches(response), name);
        }

        query(server + 1, "wchp");
    };

    client::sendFourLetterWord({toQString(m_servers[server].host), m_servers[server].port}, m_tls, word,
                               MaxWatchResponseBytes, this, onResponse);
}

}  // namespace qs::tabs

#include "moc_remote_watch_page.cpp"
