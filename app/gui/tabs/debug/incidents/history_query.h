// What the user looks for in the history: the text of the search field, and the selected time range.
#pragma once

#include "app/gui/tabs/debug/incidents/history_summary.h"
#include "app/model/index/trace_index.h"

namespace qs::tabs {

struct Period {
    VirtualTime from;
    VirtualTime to;  ///< Inclusive. May be never().

    bool overlaps(VirtualTime start, VirtualTime end) const { return start <= to && end >= from; }
    bool operator==(const Period&) const = default;
};

/// The state of the controls.
struct HistoryFilter {
    QString text;
    VirtualTime range = VirtualTime::never();  ///< How far back from the end of the history to look.

    bool operator==(const HistoryFilter&) const = default;
};

/// A text can have several meanings. "0x2a" is a session or a zxid, and "2:41" a time or a zxid.
struct HistoryQuery {
    Q_DECLARE_TR_FUNCTIONS(HistoryQuery)
public:
    /// A search for a time or an ID ignores the filter's range. `newest` is the run that the window shows. The filter's
    /// times are relative to its end.
    HistoryQuery(const HistoryFilter& filter, const HistorySummary& history, const HistorySummary& newest);
    HistoryQuery(const HistoryFilter& filter, const HistorySummary& history) : HistoryQuery(filter, history, history) {}
    /// Searches the whole of a run whose history has not been summarized.
    HistoryQuery(const QString& searchText, const model::TraceIndex& index);

    bool hasId() const { return session || zxid; }
    /// Whether the text is the label of a process, such as "B".
    bool isLabel() const;
    bool isExact() const { return time || hasId(); }
    bool matches(const ListedIncident& listed, const HistorySummary& history) const;
    bool matches(const analysis::TracedRequest& request) const;
    /// Returns a message if the query's time is outside the history, or else an empty string.
    QString timeProblem(const HistorySummary& history) const;

    QString text;
    VirtualTime since;  ///< Nothing that ends earlier can match.
    std::optional<Period> time;
    std::optional<SessionId> session;
    std::optional<Zxid> zxid;

private:
    bool isIn(std::string_view haystack) const;
};

}  // namespace qs::tabs
