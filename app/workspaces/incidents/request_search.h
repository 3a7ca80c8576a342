// Finds requests in a history of any length, with bounded memory.
#pragma once

#include <QDeadlineTimer>

#include "app/workspaces/incidents/history_query.h"

namespace qs::workspaces {

enum class RequestColumn : int { Time, Client, Server, Operation, Result, Txn, Latency };

struct RequestOrder {
    RequestColumn column = RequestColumn::Time;
    bool isDescending = true;

    /// Returns whether `a` is listed before `b`. Among equal requests, the newest is first.
    bool operator()(const analysis::TracedRequest& a, const analysis::TracedRequest& b) const;
};

struct FoundRequests {
    std::vector<analysis::TracedRequest> first;  ///< The matches that come first in the order.
    std::uint64_t matchCount = 0;
};

class RequestSearch {
public:
    static constexpr std::size_t DefaultLimit = 5000;

    RequestSearch(HistoryQuery query, RequestOrder order, std::size_t limit = DefaultLimit);
    Q_DISABLE_COPY_MOVE(RequestSearch)

    /// Continues the search, in the same recording or in a later copy. Returns true if the deadline has interrupted it.
    Result<bool> readMore(trace::Recording& recording, QDeadlineTimer deadline = QDeadlineTimer::Forever);
    VirtualTime readUntil() const { return m_cursor.readUpTo(); }
    /// Returns true if no later request can match.
    bool isFinished() const;
    /// Includes the requests that are still pending.
    FoundRequests found() const;

private:
    void add(analysis::TracedRequest request);

    const HistoryQuery m_query;
    const RequestOrder m_order;
    const std::size_t m_limit;
    analysis::RecordingCursor m_cursor;
    analysis::RequestScanner m_scanner;
    FoundRequests m_ended;  ///< Not sorted, and up to twice as many as the limit.
};

/// Returns the request whose ClientCall record is `callSeq`, or nullopt if the recording does not have it.
Result<std::optional<analysis::TracedRequest>> findRequest(trace::Recording& recording, std::uint64_t callSeq);

/// Returns CSV (RFC 4180) with a header row. It is for programs, and therefore always in English.
QByteArray requestsToCsv(const std::vector<analysis::TracedRequest>& requests, const analysis::WallClock& clock);

}  // namespace qs::workspaces
