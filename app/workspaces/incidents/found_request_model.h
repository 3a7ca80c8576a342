// The table model of the Requests page. It does not sort, because it has only the first rows of the result.
#pragma once

#include <QCoreApplication>

#include "app/model/history/trace_index.h"
#include "app/model/store/txn_notation.h"
#include "app/ui/widgets/table_model.h"
#include "app/workspaces/incidents/request_search.h"

namespace qs::workspaces {

class FoundRequestModel : public ui::TableModel {
    Q_DECLARE_TR_FUNCTIONS(FoundRequestModel)
public:
    FoundRequestModel(const model::TraceIndex& index, QObject* parent);

    void setRequests(std::vector<analysis::TracedRequest> requests, const analysis::WallClock& clock);
    const std::vector<analysis::TracedRequest>& requests() const { return m_requests; }
    /// Returns -1 if the request with this ClientCall record is not listed.
    int rowOf(std::uint64_t callSeq) const;

    QVariant data(const QModelIndex& index, int role) const override;

private:
    std::size_t size() const override { return m_requests.size(); }
    QString textOf(const analysis::TracedRequest& request, RequestColumn column) const;

    const model::TxnNotation m_notation;
    std::vector<analysis::TracedRequest> m_requests;
    analysis::WallClock m_clock;
};

}  // namespace qs::workspaces
