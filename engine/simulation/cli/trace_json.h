// The trace as JSON: one object in a line for each record, with texts, enumerators and transactions written out. It is
// for programs that read a trace without its tables; engine/trace/stream/stream_writer.h has the complete format.
#pragma once

#include <string>

#include "engine/trace/record/batch.h"

namespace qs::campaign {

/// One line of JSON for each record of the batch. Requires: `tables` holds all entries up to the end of the batch.
std::string toJsonLines(const trace::Batch& batch, const trace::Tables& tables);

}  // namespace qs::campaign
