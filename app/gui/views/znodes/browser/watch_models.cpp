#include "app/gui/views/znodes/browser/watch_models.h"

#include <algorithm>
#include <functional>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/store/znode_text.h"

namespace qs::views {

namespace {

QString watchEventText(tree::WatchEventType type) {
    switch (type) {
        case tree::WatchEventType::NodeCreated:
            return FiredWatchModel::tr("created");
        case tree::WatchEventType::NodeDeleted:
            return FiredWatchModel::tr("deleted");
        case tree::WatchEventType::NodeDataChanged:
            return FiredWatchModel::tr("data changed");
        case tree::WatchEventType::NodeChildrenChanged:
            return FiredWatchModel::tr("children changed");
    }
    return {};
}

QString clientOnNodeText(const QString& client, NodeId node) {
    return ActiveWatchModel::tr("%1, on node %2").arg(client, toQString(node));
}

}  // namespace

ActiveWatchModel::ActiveWatchModel(const model::TraceIndex& index, const model::ClientInfo& clients, QObject* parent)
    : ui::TableModel({tr("Znode"), tr("Type"), tr("Client")}, parent), m_index(index), m_clients(clients) {
    connect(&index, &model::TraceIndex::aboutToRestart, this, [this] {
        beginResetModel();
        m_rows.clear();
        m_unsortedRows.clear();
        endResetModel();
    });
}

bool ActiveWatchModel::refresh() {
    const model::ClusterState& state = m_index.shownState();
    std::vector<Row> rows;
    for (const auto& [id, client] : state.clients()) {
        const analysis::ConnectionSpan* span = m_clients.sessions.connection(id);
        // An isolated server may not know yet that the session has expired.
        if (!span || m_clients.sessions.expiredAt(client.session) <= state.now()) continue;

        for (const analysis::WatchSpan& watch : span->watches)
            if (watch.isSetAt(state.now()))
                rows.push_back({client.session, client.node, watch.kind, watch.path, watch.setSeq});
    }
    if (rows == m_unsortedRows) return false;

    m_unsortedRows = rows;
    std::ranges::stable_sort(rows, {}, std::bind_front(&ActiveWatchModel::pathOf, this));
    setRows(std::move(rows));
    return true;
}

/// Avoids a model reset, which would lose the scroll position and the current row.
void ActiveWatchModel::setRows(std::vector<Row> rows) {
    const int before = rowCount();
    const auto after = static_cast<int>(rows.size());
    if (after > before) beginInsertRows({}, before, after - 1);
    if (after < before) beginRemoveRows({}, after, before - 1);
    m_rows = std::move(rows);
    if (after > before) endInsertRows();
    if (after < before) endRemoveRows();

    if (after > 0) emit dataChanged(index(0, Path), index(after - 1, Client));
}

std::set<SessionId> ActiveWatchModel::watchersOf(std::string_view path) const {
    std::set<SessionId> out;
    const auto byPath = std::bind_front(&ActiveWatchModel::pathOf, this);
    for (std::string_view watched = path;; watched = tree::parentPath(watched)) {
        for (const Row& row : std::ranges::equal_range(m_rows, watched, {}, byPath))
            if (watched == path || row.kind == tree::WatchKind::PersistentRecursive) out.insert(row.session);
        if (watched == "/") return out;
    }
}

QVariant ActiveWatchModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::ToolTipRole)) return {};

    const Row& row = m_rows.at(static_cast<std::size_t>(index.row()));
    if (index.column() == Path) return toQString(pathOf(row));
    if (index.column() == Kind) return model::watchTypeText(row.kind);
    return clientOnNodeText(model::clientListName(row.session, m_clients.requests), row.node);
}

FiredWatchModel::FiredWatchModel(const model::TraceIndex& index, const model::ClientInfo& clients, QObject* parent)
    : ui::TableModel({tr("Znode"), tr("Event"), tr("Client"), tr("Time")}, parent), m_index(index), m_clients(clients) {
    connect(&index, &model::TraceIndex::aboutToRestart, this, [this] {
        beginResetModel();
        m_count = 0;
        endResetModel();
    });
}

void FiredWatchModel::refresh() {
    const std::vector<analysis::WatchEvent>& events = m_clients.sessions.watchEvents();
    const auto end = std::ranges::upper_bound(events, m_index.shownState().seq(), {}, &analysis::WatchEvent::seq);
    const auto count = static_cast<std::size_t>(end - events.begin());
    if (count > m_count) {
        beginInsertRows({}, 0, static_cast<int>(count - m_count) - 1);
        m_count = count;
        endInsertRows();
    } else if (count < m_count) {
        beginRemoveRows({}, 0, static_cast<int>(m_count - count) - 1);
        m_count = count;
        endRemoveRows();
    }
}

const analysis::WatchEvent& FiredWatchModel::eventAt(int row) const {
    return m_clients.sessions.watchEvents().at(m_count - 1 - static_cast<std::size_t>(row));
}

QVariant FiredWatchModel::data(const QModelIndex& index, int role) const {
    const bool isToolTip = role == Qt::ToolTipRole;
    if (!index.isValid() || (role != Qt::DisplayRole && !isToolTip)) return {};

    const analysis::WatchEvent& event = eventAt(index.row());
    switch (static_cast<Column>(index.column())) {
        case Path:
            return toQString(m_index.tables().text(event.path));
        case Event:
            return isToolTip ? toQString(tree::toString(event.type)) : watchEventText(event.type);
        case Client:
            if (isToolTip) return clientOnNodeText(model::sessionName(event.session, m_clients.requests), event.node);
            return model::clientListName(event.session, m_clients.requests);
        case Time:
            return timeText(event.at, m_index.extent().startUnixMs);
    }
    return {};
}

}  // namespace qs::views

#include "moc_watch_models.cpp"
