// Text for the log grid: the history of one transaction on one replica.
#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>

#include "app/views/history/txn_log/txn_log_index.h"

namespace qs::app {

class LogGridText {
    Q_DECLARE_TR_FUNCTIONS(LogGridText)
public:
    /// One event in a transaction's history, and the sequence number of its record.
    struct HistoryLine {
        QString text;
        std::uint64_t seq = 0;
    };
    LogGridText(const TxnLogIndex& logIndex, const RecordStore& records) : m_logIndex(logIndex), m_records(records) {}
    /// Returns a description such as "2:7: create /x (1 byte)".
    QString title(trace::TxnRef txn) const;
    /// Returns the events up to record `seq` that led to the transaction's state on the replica in `row`, in order.
    /// Each includes the time since the proposal, as in "synced to disk +12 ms". May be empty.
    QList<HistoryLine> history(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const;
    /// Returns a cell's tooltip: the title, whether the replica in `row` has the transaction, and its history.
    QString toolTip(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const;

private:
    QString timeSinceProposal(std::uint64_t seq, trace::TxnRef txn) const;
    QString removalReason(std::uint64_t seq) const;

    const TxnLogIndex& m_logIndex;
    const RecordStore& m_records;
};

}  // namespace qs::app
