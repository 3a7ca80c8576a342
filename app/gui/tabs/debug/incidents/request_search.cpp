#include "app/gui/tabs/debug/incidents/request_search.h"

#include <algorithm>

namespace qs::tabs {

using analysis::TracedRequest;

Result<std::vector<TracedRequest>> findLastRequests(trace::Recording& recording, VirtualTime time, std::size_t count) {
    std::vector<TracedRequest> out;
    const auto add = [&](const TracedRequest& request) {
        if (request.receivedAt > time) return;

        // Requests do not end in the order in which they arrived.
        out.insert(std::ranges::upper_bound(out, request.callSeq, {}, &TracedRequest::callSeq), request);
        if (out.size() > count) out.erase(out.begin());
    };

    analysis::RequestScanner scanner(add);
    QS_TRY(analysis::RecordingCursor().read(recording, scanner));
    std::ranges::for_each(scanner.pendingRequests(), add);
    return out;
}

Result<std::optional<TracedRequest>> findRequest(trace::Recording& recording, std::uint64_t callSeq) {
    std::optional<TracedRequest> ended;
    analysis::RequestScanner scanner([&](TracedRequest request) {
        if (request.callSeq == callSeq) ended = std::move(request);
    });

    const trace::SegmentSummary segment = recording.summary(recording.segmentOf(callSeq));
    analysis::RecordingCursor cursor(segment.startTime - VirtualTime{1});
    for (;;) {
        const Result<bool> hasRead = cursor.readSegment(recording, scanner);
        QS_TRY(hasRead);
        if (ended) return ended;

        const std::vector<TracedRequest>& pending = scanner.pendingRequests();
        const auto request = std::ranges::find(pending, callSeq, &TracedRequest::callSeq);
        const bool isPending = request != pending.end();
        const bool isAtEnd = !*hasRead;
        if (isPending && isAtEnd) return std::optional(*request);
        if (!isPending && (isAtEnd || cursor.readUpTo() > segment.endTime)) return ended;
    }
}

}  // namespace qs::tabs
