#include "app/workspaces/incidents/found_request_model.h"

#include <QApplication>
#include <QPalette>

#include "app/diagnostics/request_text.h"
#include "app/model/store/text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/ui/style/theme.h"

namespace qs::workspaces {

FoundRequestModel::FoundRequestModel(const model::TraceIndex& index, QObject* parent)
    : ui::TableModel({tr("Time"), tr("Program"), tr("Server"), tr("Request"), tr("Result"),
                      model::txnIdTitle(model::presenterOf(index).txnNotation()), tr("Latency")},
                     parent),
      m_notation(model::presenterOf(index).txnNotation()) {}

void FoundRequestModel::setRequests(std::vector<analysis::TracedRequest> requests, const analysis::WallClock& clock) {
    const auto stateOf = [](const analysis::TracedRequest& each) {
        return std::tuple(each.callSeq, each.endSeq, each.latency);
    };
    if (std::ranges::equal(requests, m_requests, {}, stateOf, stateOf)) return;

    beginResetModel();
    m_requests = std::move(requests);
    m_clock = clock;
    endResetModel();
}

int FoundRequestModel::rowOf(std::uint64_t callSeq) const {
    const auto found = std::ranges::find(m_requests, callSeq, &analysis::TracedRequest::callSeq);
    return found == m_requests.end() ? -1 : static_cast<int>(found - m_requests.begin());
}

QString FoundRequestModel::textOf(const analysis::TracedRequest& request, RequestColumn column) const {
    using diagnostics::HistoryText;
    switch (column) {
        case RequestColumn::Time:
            return HistoryText::time(request.receivedAt, m_clock, HistoryText::Precision::Milliseconds);
        case RequestColumn::Client:
            return request.client.key().empty() ? model::toQString(request.session)
                                                : HistoryText::process(request.client);
        case RequestColumn::Server:
            return model::toQString(request.server);
        case RequestColumn::Operation:
            return diagnostics::RequestText::operation(request);
        case RequestColumn::Result:
            return diagnostics::RequestText::result(request);
        case RequestColumn::Txn:
            return request.zxid == Zxid{} ? QString() : model::txnIdText(request.zxid, m_notation);
        case RequestColumn::Latency:
            break;
    }
    return model::durationText(request.latency);
}

QVariant FoundRequestModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const analysis::TracedRequest& request = m_requests.at(static_cast<std::size_t>(index.row()));
    const auto column = static_cast<RequestColumn>(index.column());

    if (role == Qt::DisplayRole) return textOf(request, column);
    if (role != Qt::ForegroundRole) return {};

    const Theme theme = ui::themeOf(QApplication::palette());
    const bool hasSucceeded = request.end == analysis::RequestEnd::Answered && request.error == tree::ErrorCode::Ok;
    if (column == RequestColumn::Result && !hasSucceeded) return theme.statusWarning;
    if (column == RequestColumn::Latency && request.latency >= analysis::SlowRequestTime) return theme.statusWarning;
    return {};
}

}  // namespace qs::workspaces
