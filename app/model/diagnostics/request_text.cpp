#include "app/model/diagnostics/request_text.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/store/txn_notation.h"
#include "engine/trace/record/multi_operations.h"

namespace qs::model {

using namespace Qt::StringLiterals;
using analysis::StepKind;

namespace {

bool seesDisks(const RunContext& run) {
    return run.settings.coverage.disk == trace::Evidence::Recorded;
}

}  // namespace

QString RequestText::operation(const analysis::TracedRequest& request) {
    QString name = toQString(trace::opcodeName(request.opcode));
    if (request.path.empty()) return name;
    if (request.deletedWith != analysis::SessionEnd::None) {
        const bool hasExpired = request.deletedWith == analysis::SessionEnd::Expired;
        return (hasExpired ? tr("%1 %2, because its session expired") : tr("%1 %2, because its session was closed"))
            .arg(name, HistoryText::quoted(request.path));
    }

    const bool isMulti = trace::hasOperations(request.opcode);
    return name + u' ' + HistoryText::quoted(isMulti ? trace::summarizeOperations(request.path) : request.path);
}

QString RequestText::result(const analysis::TracedRequest& request) {
    if (request.end == analysis::RequestEnd::Pending) return tr("pending");
    if (request.end == analysis::RequestEnd::Aborted) return tr("outcome unknown");
    if (request.end == analysis::RequestEnd::Dropped) return tr("too large");
    return request.error == tree::ErrorCode::Ok ? tr("ok") : toQString(request.error);
}

QString RequestText::txnId(Zxid zxid, const RunContext& run) {
    const ProtocolTraits& protocol = traitsOf(run.settings.protocol);
    if (!protocol.hasRequestLog) return tr("zxid %1").arg(toQString(toHex(zxid)));
    return txnIdPhrase(zxid, protocol.hasBallots ? TxnNotation::Slot : TxnNotation::Entry);
}

QString RequestText::labelOf(const analysis::PathStep& step, const RunContext& run) {
    switch (step.kind) {
        case StepKind::Message:
            return tr("Send %1 to server %2").arg(toQString(step.message), toQString(step.receiver));
        case StepKind::Fsync:
            return seesDisks(run) ? tr("fsync") : tr("Log and fsync (inferred)");
        case StepKind::Timer:
            return tr("Wait for the %1 timer").arg(toQString(step.timer));
        case StepKind::Wait:
            break;
    }
    return tr("Queue and process");
}

QString RequestText::bottleneckOf(const analysis::PathStep& step, const RunContext& run) {
    const QString server = toQString(step.node);
    const QString duration = durationText(step.duration());
    switch (step.kind) {
        case StepKind::Message:
            return tr("The longest step was the %1 message from server %2 to server %3, which took %4.")
                .arg(toQString(step.message), server, toQString(step.receiver), duration);
        case StepKind::Fsync:
            if (seesDisks(run))
                return tr("The longest step was the wait for an fsync on server %1, which took %2.")
                    .arg(server, duration);
            return tr("The longest step was on server %1, which took %2 to acknowledge the write.")
                .arg(server, duration);
        case StepKind::Timer:
            return tr("The longest step was the wait for the %1 timer of server %2, which took %3.")
                .arg(toQString(step.timer), server, duration);
        case StepKind::Wait:
            break;
    }
    return tr("The longest step was inside server %1, and took %2.").arg(server, duration);
}

QStringList RequestText::summary(const analysis::RequestTimeline& timeline, const RunContext& run) {
    const analysis::TracedRequest& request = timeline.request;
    const QString latency = durationText(request.latency);
    QStringList out{tr("Server %1 received %2 from %3 at %4.")
                        .arg(toQString(request.server), operation(request), HistoryText::process(request.client),
                             HistoryText::time(request.receivedAt, run.clock, HistoryText::Precision::Milliseconds))};

    if (request.end == analysis::RequestEnd::Pending) return out << tr("It has had no response for %1.").arg(latency);
    if (request.end == analysis::RequestEnd::Aborted)
        return out << tr("The connection closed after %1 without a response, so the client does not know the outcome.")
                          .arg(latency);

    if (request.end == analysis::RequestEnd::Dropped) {
        out << tr("It responded with %1 bytes, and the client closed the connection.").arg(request.oversizedBytes);
    } else if (request.zxid == Zxid{}) {
        out << tr("It responded after %1 with the result %2.").arg(latency, result(request));
    } else {
        out << tr("It responded after %1 with the result %2, as %3.")
                   .arg(latency, result(request), txnId(request.zxid, run));
    }
    if (timeline.steps.size() > 1) out << bottleneckOf(analysis::longestStep(timeline.steps), run);
    return out;
}

std::vector<WaterfallRow> RequestText::waterfall(const analysis::RequestTimeline& timeline, const RunContext& run) {
    const auto rowOf = [&](const analysis::PathStep& step) {
        return WaterfallRow{.server = step.node,
                            .label = labelOf(step, run),
                            .note = durationText(step.duration()),
                            .start = step.start - timeline.request.receivedAt,
                            .end = step.end - timeline.request.receivedAt,
                            .endSeq = step.endSeq};
    };

    std::vector<WaterfallRow> out;
    for (const analysis::PathStep& step : timeline.steps) {
        WaterfallRow& row = out.emplace_back(rowOf(step));
        row.isCritical = true;
        if (timeline.request.end != analysis::RequestEnd::Answered) row.label = tr("Wait for the response");

        const auto isThisFsync = [&step](const analysis::ReplicaFsync& each) {
            return each.isCritical && each.step.node == step.node && each.step.end == step.end;
        };
        if (step.kind == StepKind::Fsync && std::ranges::any_of(timeline.fsyncs, isThisFsync))
            row.note = tr("%1, completes the quorum").arg(row.note);
    }

    for (const analysis::ReplicaFsync& fsync : timeline.fsyncs) {
        if (fsync.isCritical) continue;
        WaterfallRow& row = out.emplace_back(rowOf(fsync.step));
        row.note = (fsync.isInQuorum ? tr("%1, in the quorum") : tr("%1, not needed")).arg(row.note);
    }
    std::ranges::stable_sort(out, {}, &WaterfallRow::start);
    return out;
}

}  // namespace qs::model
