// A table of the changes to one znode and their zxids, newest first. The model scans the replica's applied transactions
// backward, a few milliseconds at a time. When the replica applies more, only the new ones are scanned.
#pragma once

#include <QTimer>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "app/gui/ui/widgets/table_model.h"
#include "app/model/store/txn_notation.h"
#include "engine/analysis/client_directory.h"

namespace qs::views {

/// One transaction's effect on one znode.
struct ZnodeChange {
    struct Created {
        tree::Data data;
    };
    struct DataSet {
        tree::Data data;
        std::int32_t version = 0;  ///< The new version.
    };
    struct AclSet {
        std::int32_t version = 0;  ///< The new version of the ACL.
    };
    struct Deleted {
        bool isSessionCleanup = false;  ///< True if an ephemeral znode was deleted because its session ended.
    };
    struct ChildCreated {
        std::string name;
    };
    struct ChildDeleted {
        std::string name;
        bool isSessionCleanup = false;
    };

    /// Returns the data that the change wrote, or null if it wrote none.
    const tree::Data* writtenData() const;

    std::variant<Created, DataSet, AclSet, Deleted, ChildCreated, ChildDeleted> effect;
};

class HistoryModel : public ui::TableModel {
    Q_OBJECT
public:
    enum Column { ZxidColumn, Time, Change, Value, Author };

    explicit HistoryModel(const trace::Tables& tables, QObject* parent = nullptr,
                          model::TxnNotation notation = model::TxnNotation::Zxid);

    /// Shows the history of `path` up to `head`, the last transaction that the replica has applied. An empty `path`
    /// clears the model.
    void setPathAndHead(const std::string& path, trace::TxnRef head);
    /// Sets whether the creation and deletion of children is listed.
    void setIncludeChildren(bool include);
    /// `names` provides the Author column's text for a session. It must remain callable for the lifetime of the model.
    void setSessionNameLookup(std::function<QString(SessionId)> names) { m_names = std::move(names); }
    bool isScanning() const { return m_timer.isActive(); }

    trace::TxnRef txnAt(int row) const { return m_rows.at(static_cast<std::size_t>(row)).txn; }
    void setUsesHex(bool on) { m_usesHex = on; }
    QString txnPhraseAt(int row) const { return model::txnIdPhrase(m_tables.zxid(txnAt(row)), m_notation); }
    const ZnodeChange& changeAt(int row) const { return m_rows.at(static_cast<std::size_t>(row)).change; }
    /// Returns the row of the transaction with this zxid, or -1.
    int rowOf(Zxid zxid) const;

    std::size_t size() const override { return m_rows.size(); }
    QVariant data(const QModelIndex& index, int role) const override;

signals:
    void scanProgressed();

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
    const model::TxnNotation m_notation;
    bool m_usesHex = false;
    std::function<QString(SessionId)> m_names;
    std::string m_path;
    trace::TxnRef m_head;  ///< The newest transaction that the rows will cover once the scan completes.
    /// The transaction at which the backward scan stops, because existing rows cover all earlier changes. 0 for a full
    /// scan.
    trace::TxnRef m_end;
    trace::TxnRef m_at;  ///< The next transaction to scan.
    int m_insertAt = 0;  ///< The row at which the next change is inserted.
    bool m_includeChildren = false;
    std::vector<Row> m_rows;
    QTimer m_timer;
};

}  // namespace qs::views
