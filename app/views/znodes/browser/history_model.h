// History of one znode as a table, newest change first, with the zxid of each change. The model walks the transactions
// that the replica has applied, from the last one backwards, a few milliseconds at a time. When the replica has applied
// more, the model walks only the new ones.
#pragma once

#include <QTimer>
#include <functional>
#include <string>
#include <vector>

#include "app/model/state/client_index.h"
#include "app/ui/widgets/table_model.h"

namespace qs::app {

/// One transaction's effect on one znode.
struct ZnodeChange {
    enum class Kind { Created, DataSet, AclSet, Deleted, ChildCreated, ChildDeleted };
    Kind kind = Kind::Created;
    tree::Data data;            ///< Created, DataSet: the data that was written
    std::string child;          ///< ChildCreated, ChildDeleted: name of the child
    std::int32_t version = 0;   ///< DataSet, AclSet: the new version
    bool sessionEnded = false;  ///< Deleted, ChildDeleted: an ephemeral was deleted because its session ended
};
/// Effects of the transaction on the znode at `path`, in order; empty: it does not touch the znode.
std::vector<ZnodeChange> changesOf(const tree::Txn& txn, const std::string& path);

class HistoryModel : public TableModel {
    Q_OBJECT
public:
    enum Column { ZxidColumn, Time, Change, Value, Author };

    explicit HistoryModel(const trace::Tables& tables, QObject* parent = nullptr);

    /// `head`: last transaction that the replica has applied. An empty `path` gives no rows.
    void setSource(const std::string& path, trace::TxnRef head);
    /// `with`: creations and deletions of children are listed, too.
    void setIncludeChildren(bool include);
    /// `names` gives the text of the column By for a session. It is called as long as the model lives.
    void setNameLookup(std::function<QString(SessionId)> names) { m_names = std::move(names); }
    bool isScanning() const { return m_timer.isActive(); }

    trace::TxnRef txnAt(int row) const { return m_rows.at(static_cast<std::size_t>(row)).txn; }
    const ZnodeChange& changeAt(int row) const { return m_rows.at(static_cast<std::size_t>(row)).change; }
    /// Row of the transaction with that zxid; -1: none.
    int rowOf(Zxid zxid) const;

    std::size_t size() const override { return m_rows.size(); }
    QVariant data(const QModelIndex& index, int role) const override;

signals:
    void progressed();

private:
    struct Row {
        trace::TxnRef txn;
        ZnodeChange change;
    };

    void restart();
    void step();
    bool extendsHistory(trace::TxnRef head) const;
    QString describe(const ZnodeChange& change) const;
    QString actor(const Row& row) const;

    const trace::Tables& m_tables;
    std::function<QString(SessionId)> m_names;
    std::string m_path;
    trace::TxnRef m_head;  ///< last transaction of the history that the rows show when the walk is over
    trace::TxnRef m_end;   ///< transaction at which the walk ends, as the rows cover the history up to it; 0: none
    trace::TxnRef m_at;    ///< next transaction to look at
    int m_insertAt = 0;    ///< row at which the next change found is inserted
    bool m_includeChildren = false;
    std::vector<Row> m_rows;
    QTimer m_timer;
};

}  // namespace qs::app
