// The event list: notable records in words, newest last. Heartbeats, timers and the like are hidden by default. A
// client that gets no session tries again and again: its attempts at a node share one row, which counts them. So do the
// links that one command cuts or heals. The text of a row is made when the row is shown. A filter reads the run in
// slices of time, so that a long run does not block the window.
#pragma once

#include <QAbstractTableModel>
#include <QString>
#include <QTimer>
#include <map>
#include <vector>

#include "app/model/store/record_store.h"

namespace qs::app {

class ClientInfo;

class EventLogModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Time, Description, ColumnCount };
    enum Role { SeqRole = Qt::UserRole };

    explicit EventLogModel(const RecordStore& records, QObject* parent = nullptr);

    /// Sets the clients of the run, so that each has its name in the texts. Requires: `clients` outlives the model.
    void setClients(const ClientInfo& clients) { m_clients = &clients; }
    /// Takes in the records that were appended to the store. If there are many, a timer takes in the rest later.
    void readNewRecords();
    /// Takes in all records up to `seq` at once. Requires: no filter is set, because a filter needs the text of every
    /// record, which takes long.
    void readTo(quint64 seq);
    /// True: lists all records, including heartbeats and timers.
    void setShowAll(bool all);
    /// Lists only records whose text contains `text`, whatever its case. Empty: no filter.
    void setFilter(const QString& text);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;
    /// Row of the record `seq`, or of the first listed one after it; -1 if there is none (yet).
    int rowOf(quint64 seq) const;

private:
    template <class Predicate>
    void readWhile(Predicate shouldContinue);
    bool passesFilter(const trace::Record& record) const;
    bool collapseIfRepeated(const trace::Record& record);
    bool collapseInto(std::uint32_t& first, const trace::Record& record);
    void rebuild();

    const RecordStore& m_records;
    const ClientInfo* m_clients = nullptr;
    std::vector<std::uint32_t> m_rows;  ///< seqs of the listed records, ascending
    std::uint64_t m_read = 0;           ///< number of records taken in, listed or not
    /// The row of the last client connection that ended without a session, by node and reason.
    std::map<std::pair<NodeId, std::uint32_t>, std::uint32_t> m_failedConnects;
    /// The row of the first link that a command has cut or healed, by the seq of the command and the new state.
    std::map<std::pair<std::uint64_t, trace::LinkState>, std::uint32_t> m_links;
    std::map<std::uint32_t, int> m_collapsedCounts;  ///< number of further records that a row stands for, by its seq
    QTimer m_readTimer;
    bool m_showAll = false;
    QString m_filter;
};

}  // namespace qs::app
