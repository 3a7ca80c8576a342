// The texts of the log grid: a word for each step, and the story of one transaction on one replica.
#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>

#include "app/views/history/txn_log/txn_log_index.h"

namespace qs::app {

class GridText {
    Q_DECLARE_TR_FUNCTIONS(GridText)
public:
    /// The word for a step: "written", "acked"; empty for Absent.
    static QString step(EntryStep step);

    /// One event of a story, and the seq of its record.
    struct Line {
        QString text;
        std::uint64_t seq = 0;
    };
    GridText(const TxnLogIndex& logIndex, const RecordStore& records) : m_logIndex(logIndex), m_records(records) {}
    /// The transaction in words: "2:7: create /x (1 byte)".
    QString title(trace::TxnRef txn) const;
    /// The events up to the record `seq` that brought the transaction to its present state on the replica of `row`, in
    /// order, each with the time since the proposal: "durable on its disk +12 ms". May be empty.
    QList<Line> history(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const;
    /// Text of the tooltip of a cell: title(), whether the replica of `row` has the transaction, and history().
    QString toolTip(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const;

private:
    QString timeSinceProposal(std::uint64_t seq, trace::TxnRef txn) const;
    QString removalReason(std::uint64_t seq) const;

    const TxnLogIndex& m_logIndex;
    const RecordStore& m_records;
};

}  // namespace qs::app
