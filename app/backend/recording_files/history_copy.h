// Lets another thread read the history of a run while the run continues.
#pragma once

#include <functional>

#include "engine/trace/recording/recording.h"

namespace qs::backend {

struct HistoryCopy {
    std::vector<trace::FileRange> contents;  ///< See Recording::contents().
    int runNumber = 0;                       ///< Changes when a rewind or a branch replaces the run.
};

/// Requests a copy of the history that starts at or before `from`. The copier calls `receive` at most once, on any
/// thread.
using HistoryCopier = std::function<void(VirtualTime from, std::function<void(Result<HistoryCopy>)> receive)>;

/// Returns a copy without the segments that end before `from`. It refers to the files, and does not read them.
Result<HistoryCopy> copyHistory(const trace::Recording& recording, VirtualTime from, int runNumber = 0);
/// Opens the copy. As soon as `isCanceled` returns true, every read fails, which ends any search in the recording.
Result<trace::Recording> openCopy(const HistoryCopy& copy, std::function<bool()> isCanceled);

}  // namespace qs::backend
