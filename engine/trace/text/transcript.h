// Selects and formats the records of transcripts, which scenarios and the command line print in English.
#pragma once

#include <string>

#include "engine/trace/record/tables.h"

namespace qs::trace {

/// Returns describeLine() in English, such as "12.345 s  node 3  leads epoch 2".
std::string transcriptLine(const Record& record, const Tables& tables);
/// True for the records that transcripts and event lists show by default: not timers, heartbeats or single messages.
bool isNotable(const Record& record);

}  // namespace qs::trace
