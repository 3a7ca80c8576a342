// The part of caption_text.h for ensembles of Paxos: the steps of the protocol, and the faults that mean something
// else here than for ZAB.
#pragma once

#include <optional>

#include "app/model/text/caption_text.h"

namespace qs::app {

/// None: the words of caption_fault_text.h are right. Requires: the ensemble runs Paxos.
std::optional<CaptionText> paxosCaptionText(const Caption& caption, const TraceIndex& index);

}  // namespace qs::app
