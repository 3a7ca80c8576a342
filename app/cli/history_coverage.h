// Reports which parts of a period the history lacks, so that a gap is never taken for a quiet time.
#pragma once

#include "app/cli/history_command.h"
#include "app/cli/history_output.h"
#include "app/cli/history_source.h"

namespace qs::cli {

/// Formats a time of a Period. It is in virtual time unless `isClockTime` is set.
QString periodTimeText(qint64 ms, bool isClockTime,
                       model::HistoryText::Precision precision = model::HistoryText::Precision::Seconds);

/// Returns the span that a duration or a clock time denotes. A time of day is its last occurrence up to `latest`.
/// Requires: isHistoryTime(text).
Result<Period> resolveTime(const QString& text, bool hasClockTimes, const QDateTime& latest);
/// Resolves --since and --until.
Result<Period> requestedPeriod(const HistoryOptions& options, bool hasClockTimes, QDateTime latest);

class HistoryCoverage {
    Q_DECLARE_TR_FUNCTIONS(HistoryCoverage)
public:
    /// Requires: the source and the output outlive this object.
    HistoryCoverage(HistorySource& source, Period period, HistoryOutput& output)
        : m_source(source), m_period(period), m_output(output) {}

    /// Passes the runs that overlap the period to `read`, oldest first, and reports what is missing around them. A live
    /// run is always passed.
    void visit(const std::function<void(const HistoryRun&)>& read);
    /// Adds a run that has begun after visit().
    void add(const HistoryRun& run);
    /// Takes note of what has been added to the last run.
    void update(const HistoryRun& run);

    /// Returns true if a run overlaps `period`.
    bool covers(Period period) const;
    /// Returns a phrase such as "the history covers 14:00:02 to 14:09:12".
    QString describeHistory() const;
    /// Returns the part of the period that the history spans, such as "from 14:00:02 to 14:09:12". Requires: covers()
    /// is true for the period.
    QString describePeriod() const;

private:
    QString time(qint64 ms) const { return periodTimeText(ms, m_source.hasClockTimes()); }
    void reportBeginning(const HistoryRun& first);
    void reportBreakBefore(const HistoryRun& run);
    void reportEnd();
    void findMissingFiles();
    /// Reports a loss that the limits of the history do not explain.
    void warn(const Error& error);

    HistorySource& m_source;
    const Period m_period;
    HistoryOutput& m_output;
    std::vector<Period> m_runs;
    cluster::MissingFiles m_missing;
    bool m_isIncomplete = false;  ///< Something is missing in the period.

    // These describe the last of m_runs.
    std::int64_t m_startUnixMs = 0;
    std::optional<Error> m_damage;
    bool m_hasUnreadable = false;
    bool m_wasKilled = false;  ///< Its daemon has not closed the last file.
};

}  // namespace qs::cli
