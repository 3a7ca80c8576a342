// Caption text for node, disk, clock, link and message faults.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns the caption's links that still have a fault in `state`.
std::vector<Link> faultyLinks(const Caption& caption, const ClusterState& state);
/// Counts links. Both directions between two nodes count as one link.
int countLinks(const std::vector<Link>& links);
/// Lists the first few links, such as "1↔2, 3→1".
QString linkListText(const std::vector<Link>& links, const trace::Tables& tables);
/// Returns the text for a fault caption. Requires: `caption` describes a fault.
CaptionText faultCaptionText(const Caption& caption, const TraceIndex& index);

}  // namespace qs::model
