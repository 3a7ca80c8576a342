// Caption text for Paxos ensembles: protocol steps, and faults whose effect differs from ZAB.
#pragma once

#include <optional>

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns the Paxos-specific text for the caption, or nullopt if the generic fault text (caption_fault_text.h)
/// applies. Requires: the ensemble runs Paxos.
std::optional<CaptionText> paxosCaptionText(const Caption& caption, const TraceIndex& index);

}  // namespace qs::model
