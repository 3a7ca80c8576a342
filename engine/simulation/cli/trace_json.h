// Exports a trace as JSON Lines, one object per record, with strings, enumerators and transactions expanded inline so
// that consumers do not need the trace tables. See engine/trace/stream/stream_writer.h for the complete format.
#pragma once

#include <string>

#include "engine/trace/record/batch.h"

namespace qs::cli {

/// Returns one line of JSON per record. `tables` must contain all entries up to the end of the batch.
/// If `startUnixMs` is not 0, "time" has the wall-clock time of each record, in ISO 8601.
std::string toJsonLines(const trace::Batch& batch, const trace::Tables& tables, std::int64_t startUnixMs = 0);

}  // namespace qs::cli
