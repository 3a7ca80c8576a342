// The words for captions about faults: of nodes, disks, clocks, links and messages.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::app {

/// The links of the caption on which a fault lasts at the moment of the picture.
std::vector<Link> faultyLinks(const Caption& caption, const ClusterState& state);
/// Counts links. Both directions between two nodes count as one link.
int countLinks(const std::vector<Link>& links);
/// Lists the first few links, such as "1↔2, 3→1".
QString listLinks(const std::vector<Link>& links, const trace::Tables& tables);
/// Requires: the caption is about a fault.
CaptionText faultCaptionText(const Caption& caption, const TraceIndex& index);

}  // namespace qs::app
