// The model for the Events panel. It lists notable trace records, one per row and newest last. Heartbeats, timers and
// similar records are hidden by default. Repeated connection failures are collapsed into one row with a count. The
// links cut or healed by one command also share a row. Row text is generated on demand, and filtering is time-sliced to
// keep the UI responsive.
#pragma once

#include <QAbstractTableModel>
#include <QString>
#include <QTimer>
#include <map>
#include <vector>

#include "app/model/store/record_store.h"
#include "app/model/store/txn_notation.h"
#include "engine/trace/record/coverage.h"

namespace qs::model {

class ClientInfo;

class EventLogModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Time, Node, Type, TxnId, Description, ColumnCount };
    enum Role { SeqRole = Qt::UserRole };

    explicit EventLogModel(const RecordStore& records);

    /// Sets the source of the client names used in the rows. Requires: `clients` outlives the model.
    void setClients(const ClientInfo& clients) { m_clients = &clients; }
    /// Sets which records are marked as inferred.
    void setCoverage(const trace::Coverage& coverage) { m_coverage = coverage; }
    void setTxnNotation(TxnNotation notation) { m_notation = notation; }
    /// Reads the records that were appended to the store. If there are many, a timer continues reading them later so
    /// that the UI stays responsive.
    void readNewRecords();
    /// Synchronously reads all records up to `seq`. Requires: no filter is set, because filtering formats every record
    /// and is slow.
    void readUpTo(quint64 seq);
    /// Sets whether to list all records, including heartbeats and timers.
    void setShowAllRecords(bool all);
    /// Lists only the records whose text contains `text`, ignoring case. An empty string clears the filter.
    void setFilter(const QString& text);

    /// Drops all rows and starts reading the records in the store again.
    void rebuild();

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;
    /// Returns the row of record `seq` or of the next listed record, or -1 if there is none yet.
    int rowOf(quint64 seq) const;

private:
    template <class Predicate>
    void readWhile(Predicate shouldContinue);
    bool passesFilter(const trace::Record& record) const;
    bool collapseIfRepeated(const trace::Record& record);
    bool collapseInto(std::uint64_t& firstSeq, const trace::Record& record);

    const RecordStore& m_records;
    const ClientInfo* m_clients = nullptr;
    trace::Coverage m_coverage;
    TxnNotation m_notation = TxnNotation::Zxid;
    std::vector<std::uint64_t> m_listedSeqs;  ///< Sequence numbers of the listed records, in ascending order.
    std::uint64_t m_lastReadSeq = 0;          ///< The last record that has been read, whether listed or not.
    /// The sequence number of the first of the current failed connection attempts, by node and reason.
    std::map<std::pair<NodeId, std::uint32_t>, std::uint64_t> m_firstFailedConnectSeqs;
    /// The sequence number of the first link that a command cut or healed, by that of the command and the new state.
    std::map<std::pair<std::uint64_t, bool>, std::uint64_t> m_firstLinkSeqs;
    /// The number of additional records collapsed into a listed record, by its sequence number.
    std::map<std::uint64_t, int> m_collapsedCounts;
    QTimer m_readTimer;
    bool m_showAll = false;
    QString m_filter;
};

}  // namespace qs::model
