// Opens the files that hold a trace. These are recordings, and the trace streams that earlier versions wrote for the
// --trace option.
#pragma once

#include "engine/trace/recording/recording.h"

namespace qs::trace_reader {

/// Returns true if `start`, the first bytes of a file, has the signature of a recording or of a trace stream.
bool isTrace(std::string_view start);
bool isTraceStream(std::string_view start);
/// Decodes the header of either format. `start` must have the first MaxRecordingHeaderBytes bytes of the file.
Result<trace::RecordingHeader> decodeTraceHeader(std::string_view start);

/// Calls Recording::open() with the checkers of the last file's ensemble. Requires: `files` is not empty.
Result<trace::Recording> openRecording(const std::vector<trace::RecordingFilePtr>& files);

/// Converts a whole trace stream to a recording in memory, and checks its invariants on the way. A damaged stream
/// yields a recording with a problem(). The conversion ends early if `isCanceled` returns true.
Result<trace::Recording> convertTraceStream(std::string_view stream, const std::function<bool()>& isCanceled = {});

}  // namespace qs::trace_reader
