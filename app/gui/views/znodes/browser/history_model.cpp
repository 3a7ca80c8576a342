#include "app/gui/views/znodes/browser/history_model.h"

#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/gui/views/znodes/editor/data_format.h"
#include "app/model/store/time_slice.h"
#include "app/model/store/znode_text.h"
#include "engine/base/overload.h"

namespace qs::views {

namespace {

/// How many transactions extendsHistory() searches for m_head. If m_head is older than that, the whole history is
/// rescanned.
constexpr int MaxIncrementalTxns = 10'000;

/// Collects a transaction's effects on the znode at `path`, in order.
struct ChangeCollector {
    void operator()(const tree::CreateTxn& t) {
        if (t.path == path) changes.push_back({ZnodeChange::Created{t.data}});
        if (listsChild(t.path)) changes.push_back({ZnodeChange::ChildCreated{std::string(tree::baseName(t.path))}});
    }
    void operator()(const tree::DeleteTxn& t) { addDeletion(t.path, false); }
    void operator()(const tree::SetDataTxn& t) {
        if (t.path == path) changes.push_back({ZnodeChange::DataSet{t.data, t.version}});
    }
    void operator()(const tree::SetAclTxn& t) {
        if (t.path == path) changes.push_back({ZnodeChange::AclSet{t.version}});
    }
    void operator()(const tree::CloseSessionTxn& t) {
        for (const std::string& ephemeral : t.paths)
            addDeletion(ephemeral, true);
    }
    void operator()(const tree::MultiTxn& t) {
        if (t.hasFailed()) return;
        for (const tree::TxnPart& part : t.parts)
            std::visit(*this, part);
    }
    void operator()(const tree::CheckTxn&) {}
    void operator()(const tree::CreateSessionTxn&) {}
    void operator()(const tree::ReconfigTxn& t) { (*this)(t.asSetData()); }
    void operator()(const tree::ErrorTxn&) {}

    bool listsChild(const std::string& other) const {
        return includesChildren && other != "/" && tree::parentPath(other) == path;
    }
    void addDeletion(const std::string& deleted, bool isSessionCleanup) {
        if (deleted == path) changes.push_back({ZnodeChange::Deleted{isSessionCleanup}});
        if (listsChild(deleted))
            changes.push_back({ZnodeChange::ChildDeleted{std::string(tree::baseName(deleted)), isSessionCleanup}});
    }

    const std::string& path;
    const bool includesChildren;
    std::vector<ZnodeChange> changes = {};
};

}  // namespace

const tree::Data* ZnodeChange::writtenData() const {
    if (const auto* created = std::get_if<Created>(&effect)) return &created->data;
    if (const auto* set = std::get_if<DataSet>(&effect)) return &set->data;
    return nullptr;
}

HistoryModel::HistoryModel(const trace::Tables& tables, QObject* parent, model::TxnNotation notation)
    : ui::TableModel({model::txnIdTitle(notation), tr("Time"), tr("Change"), tr("Data"), tr("Client")}, parent),
      m_tables(tables),
      m_notation(notation) {
    m_timer.setInterval(0);
    connect(&m_timer, &QTimer::timeout, this, &HistoryModel::step);
}

void HistoryModel::setPathAndHead(const std::string& path, trace::TxnRef head) {
    if (path == m_path && head == m_head) return;

    if (path == m_path && !isScanning() && extendsHistory(head)) {
        m_end = m_head;
        m_head = m_at = head;
        m_insertAt = 0;
        m_timer.start();
        return;
    }

    m_path = path;
    m_head = head;
    restart();
}

void HistoryModel::setIncludeChildren(bool include) {
    if (include == m_includeChildren) return;
    m_includeChildren = include;
    restart();
}

void HistoryModel::restart() {
    beginResetModel();
    m_rows.clear();
    endResetModel();

    m_end = {};
    m_at = m_path.empty() ? trace::TxnRef{} : m_head;
    m_insertAt = 0;
    m_timer.start();
}

/// Returns true if `head` extends the listed history by at most MaxIncrementalTxns transactions.
bool HistoryModel::extendsHistory(trace::TxnRef head) const {
    trace::TxnRef at = head;
    for (int i = 0; i < MaxIncrementalTxns && at; ++i) {
        if (at == m_head) return true;
        at = m_tables.previous(at);
    }
    return at == m_head;
}

void HistoryModel::step() {
    const model::TimeSlice slice;
    std::vector<Row> found;
    while (m_at != m_end && m_at && !slice.hasExpired()) {
        ChangeCollector collector{m_path, m_includeChildren};
        std::visit(collector, m_tables.txn(m_at)->body);
        for (auto change = collector.changes.rbegin(); change != collector.changes.rend(); ++change)
            found.push_back({m_at, std::move(*change)});
        m_at = m_tables.previous(m_at);
    }

    if (!found.empty()) {
        const int count = static_cast<int>(found.size());
        beginInsertRows({}, m_insertAt, m_insertAt + count - 1);
        m_rows.insert(m_rows.begin() + m_insertAt, std::make_move_iterator(found.begin()),
                      std::make_move_iterator(found.end()));
        endInsertRows();
        m_insertAt += count;
    }

    if (m_at == m_end || !m_at) m_timer.stop();
    emit scanProgressed();
}

int HistoryModel::rowOf(Zxid zxid) const {
    const auto found = std::ranges::find(m_rows, zxid, [this](const Row& row) { return m_tables.zxid(row.txn); });
    return found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
}

QString HistoryModel::describe(const ZnodeChange& change) const {
    const overload textOf{
        [](const ZnodeChange::Created&) { return tr("created"); },
        [](const ZnodeChange::DataSet& set) { return tr("version %1").arg(set.version); },
        [](const ZnodeChange::AclSet& set) { return tr("ACL set, version %1").arg(set.version); },
        [](const ZnodeChange::Deleted& deleted) {
            return deleted.isSessionCleanup ? tr("deleted (session ended)") : tr("deleted");
        },
        [](const ZnodeChange::ChildCreated& child) { return tr("child %1 created").arg(toQString(child.name)); },
        [](const ZnodeChange::ChildDeleted& child) {
            const QString pattern =
                child.isSessionCleanup ? tr("child %1 deleted (session ended)") : tr("child %1 deleted");
            return pattern.arg(toQString(child.name));
        },
    };
    return std::visit(textOf, change.effect);
}

QString HistoryModel::actor(const Row& row) const {
    const SessionId session = m_tables.txn(row.txn)->session;
    if (!session) return tr("leader");
    return m_names ? m_names(session) : toQString(session);
}

QVariant HistoryModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::ToolTipRole)) return {};

    const Row& row = m_rows.at(static_cast<std::size_t>(index.row()));
    switch (static_cast<Column>(index.column())) {
        case ZxidColumn:
            if (m_usesHex && m_notation == model::TxnNotation::Zxid) return toQString(toHex(m_tables.zxid(row.txn)));
            return model::txnIdText(m_tables.zxid(row.txn), m_notation);
        case Time:
            return model::timestampText(m_tables.txn(row.txn)->timeMs, false);
        case Change:
            return describe(row.change);
        case Value:
            return dataPreviewText(row.change.writtenData() ? *row.change.writtenData() : tree::Data());
        case Author:
            return actor(row);
    }
    return {};
}

}  // namespace qs::views

#include "moc_history_model.cpp"
