// Describes records in English, one line each, for transcripts of scenarios and for the command line. The window has
// words of its own (app/model/text/record_words.h).
#pragma once

#include <string>

#include "engine/trace/record/tables.h"

namespace qs::trace {

/// The event without time and node: "PROPOSAL 1:5 create /x (3 bytes) -> 2", "leads epoch 2".
std::string describe(const Record& record, const Tables& tables);
/// The event with time and node, such as "12.345 s  node 3  leads epoch 2". Records without a node have "-" in its
/// place.
std::string transcriptLine(const Record& record, const Tables& tables);
/// True for the records that transcripts and event lists show by default: not timers, heartbeats or single messages.
bool isNotable(const Record& record);

}  // namespace qs::trace
