// Caption text for node, disk, clock, link and message faults, and for changes of the membership.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns those of `links` that still have a fault in `state`.
Links faultyLinks(const Links& links, const ClusterState& state);
/// Counts links. Both directions between two nodes count as one link.
int countLinks(const Links& links);
/// Lists the first few links, such as "1↔2, 3→1".
QString linkListText(const Links& links, const trace::Tables& tables);

/// `details` are those of `caption`.
CaptionText faultCaptionText(const caption::Fault& details, const Caption& caption, const TraceIndex& index);

}  // namespace qs::model
