// Describes all the history that a run still has, in memory or on disk. The views hold only a window of it.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "engine/trace/recording/trace_window.h"

namespace qs {

/// A position in history, either just after a record or at a time between two records.
struct Cursor {
    VirtualTime time;
    /// Sequence number of the record just before the cursor, or 0 if only `time` defines the position.
    std::uint64_t recordSeq = 0;
    bool operator==(const Cursor&) const = default;
};

/// The limits on the history of a run, in MiB.
struct HistoryLimits {
    int memoryMiB = 300;  ///< The target for the whole application.
    int diskMiB = 2048;
};

struct HistoryExtent {
    std::uint64_t firstSeq = 1;  ///< Greater than 1 if the oldest history has been dropped.
    std::uint64_t lastSeq = 0;
    VirtualTime startTime;
    VirtualTime endTime;
    /// The segments before the newest one, oldest first. May be null.
    std::shared_ptr<const std::vector<trace::SegmentSummary>> earlierSegments;
    trace::SegmentSummary lastSegment;
    std::int64_t startUnixMs = 0;  ///< The wall-clock time at time 0, or 0 if the time is virtual or unknown.
    bool isCatchingUp = false;     ///< Whether the live view is noticeably behind the present.
    /// Whether the recording is damaged, or is no longer written because of an error.
    bool isIncomplete = false;
    std::optional<trace::Verdict> verdict = {};  ///< Set for the recording of a failed test run.
};

/// What the views need next. The batch also has the violations and checker statuses that are new in the whole run.
struct HistoryUpdate : trace::WindowPart {
    HistoryExtent extent;
    /// Whether the update starts the trace of another branch, which replaces the whole run. It has a checkpoint.
    bool isNewRun = false;
    /// For a new run, the last record that it shares with the previous one. Violations up to there are not sent again.
    std::uint64_t sharedSeq = 0;
};
using HistoryUpdatePtr = std::shared_ptr<const HistoryUpdate>;

}  // namespace qs
