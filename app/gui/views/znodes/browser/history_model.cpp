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

class ChangeCollector {
public:
    explicit ChangeCollector(const std::string& path) : m_path(path) {}

    void operator()(const tree::CreateTxn& t) {
        using enum ZnodeChange::Kind;
        if (t.path == m_path) add({Created, t.data, {}, 0, false});
        if (isChild(t.path)) add({ChildCreated, nullptr, std::string(tree::baseName(t.path)), 0, false});
    }
    void operator()(const tree::DeleteTxn& t) { removed(t.path, false); }
    void operator()(const tree::SetDataTxn& t) {
        if (t.path == m_path) add({ZnodeChange::Kind::DataSet, t.data, {}, t.version, false});
    }
    void operator()(const tree::SetAclTxn& t) {
        if (t.path == m_path) add({ZnodeChange::Kind::AclSet, nullptr, {}, t.version, false});
    }
    void operator()(const tree::CloseSessionTxn& t) {
        for (const std::string& path : t.paths)
            removed(path, true);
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

    std::vector<ZnodeChange> take() { return std::move(m_out); }

private:
    void add(ZnodeChange change) { m_out.push_back(std::move(change)); }
    bool isChild(const std::string& path) const { return path != "/" && tree::parentPath(path) == m_path; }
    void removed(const std::string& path, bool sessionEnded) {
        using enum ZnodeChange::Kind;
        if (path == m_path) add({Deleted, nullptr, {}, 0, sessionEnded});
        if (isChild(path)) add({ChildDeleted, nullptr, std::string(tree::baseName(path)), 0, sessionEnded});
    }

    const std::string& m_path;
    std::vector<ZnodeChange> m_out;
};

bool isChildChange(const ZnodeChange& change) {
    return change.kind == ZnodeChange::Kind::ChildCreated || change.kind == ZnodeChange::Kind::ChildDeleted;
}

}  // namespace

std::vector<ZnodeChange> changesOf(const tree::Txn& txn, const std::string& path) {
    ChangeCollector changes(path);
    std::visit(changes, txn.body);
    return changes.take();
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
        auto changes = changesOf(*m_tables.txn(m_at), m_path);
        for (auto change = changes.rbegin(); change != changes.rend(); ++change) {
            if (m_includeChildren || !isChildChange(*change)) found.push_back({m_at, std::move(*change)});
        }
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
    const auto same = [&](const Row& row) { return m_tables.zxid(row.txn) == zxid; };
    const auto found = std::find_if(m_rows.begin(), m_rows.end(), same);
    return found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
}

QString HistoryModel::describe(const ZnodeChange& change) const {
    switch (change.kind) {
        case ZnodeChange::Kind::Created:
            return tr("created");
        case ZnodeChange::Kind::DataSet:
            return tr("version %1").arg(change.version);
        case ZnodeChange::Kind::AclSet:
            return tr("ACL set, version %1").arg(change.version);
        case ZnodeChange::Kind::Deleted:
            return change.isSessionCleanup ? tr("deleted (session ended)") : tr("deleted");
        case ZnodeChange::Kind::ChildCreated:
            return tr("child %1 created").arg(toQString(change.childName));
        case ZnodeChange::Kind::ChildDeleted:
            return change.isSessionCleanup ? tr("child %1 deleted (session ended)").arg(toQString(change.childName))
                                           : tr("child %1 deleted").arg(toQString(change.childName));
    }
    return {};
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
            return model::txnIdText(m_tables.zxid(row.txn), m_notation);
        case Time:
            return model::timestampText(m_tables.txn(row.txn)->timeMs, false);
        case Change:
            return describe(row.change);
        case Value:
            return dataPreviewText(row.change.data);
        case Author:
            return actor(row);
    }
    return {};
}

}  // namespace qs::views

#include "moc_history_model.cpp"
