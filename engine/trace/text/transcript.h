// Selects and formats records for the English transcripts that scenarios and the command line print.
#pragma once

#include <string>

#include "engine/trace/record/tables.h"

namespace qs::trace {

/// Returns describeLine() in English, such as "12.345 s  node 3  is leading epoch 2".
std::string transcriptLine(const Record& record, const Tables& tables);
/// Whether transcripts and event lists show the record by default. Timers, heartbeats and individual messages are
/// hidden.
bool isShownByDefault(const Record& record);

}  // namespace qs::trace
