// The transaction logs of a ZAB ensemble, with one column per transaction and one heading per epoch.
#pragma once

#include "app/gui/views/txn_log/log_content.h"

namespace qs::views {

class ZabLogContent final : public LogContent {
    Q_DECLARE_TR_FUNCTIONS(ZabLogContent)
public:
    explicit ZabLogContent(const model::TraceIndex& index)
        : m_index(index), m_records(index.records()), m_logIndex(m_records, index.membership()) {}

    bool readNewRecords() override { return m_logIndex.readNewRecords(); }
    std::uint64_t lastActivitySeq() const override { return m_logIndex.lastActivitySeq(); }
    const std::vector<NodeId>& replicas() const override { return m_logIndex.replicas(); }
    std::size_t columnCount() const override { return m_logIndex.columns().size(); }
    std::size_t shownColumnCount() const override { return m_logIndex.columnCountAt(shownSeq()); }
    std::uint64_t keyOf(std::size_t column) const override { return txnAt(column).index; }
    bool isSessionColumn(std::size_t column) const override {
        return model::opensSession(txnAt(column), m_index.tables());
    }
    std::optional<std::size_t> columnOf(std::uint64_t key) const override;
    std::uint64_t keyOf(const trace::Record& record) const override { return m_logIndex.transactionOf(record).index; }
    std::uint64_t subjectOf(const model::Caption& caption) const override;
    LogFrame frame(std::size_t first, std::size_t last, bool hasText) const override;
    LogCellDetails details(GridCell cell) const override;

private:
    std::uint64_t shownSeq() const { return m_index.shownState().seq(); }
    trace::TxnRef txnAt(std::size_t column) const { return m_logIndex.columns()[column]; }
    std::vector<LogFrame::Heading> epochHeadings(std::size_t first, std::size_t last) const;
    QString timeSinceProposal(std::uint64_t seq, trace::TxnRef txn) const;
    QString removalReason(std::uint64_t seq) const;
    QList<LogHistoryLine> history(const EntryHistory& seqs, trace::TxnRef txn) const;

    const model::TraceIndex& m_index;
    const model::RecordStore& m_records;
    TxnLogIndex m_logIndex;
};

}  // namespace qs::views
