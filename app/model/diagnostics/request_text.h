// Describes a request, and lays out its critical path as the rows of a waterfall.
#pragma once

#include "app/model/diagnostics/history_text.h"
#include "engine/analysis/history/critical_path.h"

namespace qs::model {

struct WaterfallRow {
    NodeId server;
    QString label;  ///< What the server did, such as "fsync" or "Send ACK to server 3".
    QString note;   ///< The duration and any remark, such as "1.12 s, not needed".
    /// The times since the server received the request. A row that is not critical can end after the response.
    VirtualTime start;
    VirtualTime end;
    bool isCritical = false;   ///< The critical rows add up to the request's latency.
    std::uint64_t endSeq = 0;  ///< The record at which the step ends.
};

class RequestText {
    Q_DECLARE_TR_FUNCTIONS(RequestText)
public:
    /// Returns the operation and its path, such as "setData /orders/last".
    static QString operation(const analysis::TracedRequest& request);
    /// Returns "ok", the name of the error, "pending" or "outcome unknown".
    static QString result(const analysis::TracedRequest& request);
    /// Returns a transaction's ID as the protocol names it, such as "zxid 2:418" or "slot 17".
    static QString txnId(Zxid zxid, const RunContext& run);
    /// Says in sentences what became of the request, and where it spent most of its time.
    static QStringList summary(const analysis::RequestTimeline& timeline, const RunContext& run);
    /// Returns the critical steps and the other servers' fsyncs, in the order of their start.
    static std::vector<WaterfallRow> waterfall(const analysis::RequestTimeline& timeline, const RunContext& run);

private:
    static QString labelOf(const analysis::PathStep& step, const RunContext& run);
    static QString bottleneckOf(const analysis::PathStep& step, const RunContext& run);
};

}  // namespace qs::model
