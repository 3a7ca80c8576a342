// Places of the nodes in the picture of a pane. The nodes keep the order that they have on the topology canvas. They
// have no labels here, so they are as large as the room between the title of their side and its value allows.
#pragma once

#include "app/views/topology/layout.h"

namespace qs::app {

/// `sides`: those of a cut; empty: the ensemble is whole. `area`: the room for all of them. `below`: pixels at the
/// lower edge of each side that stay free. `scale`: factor by which type is larger than its usual size.
Layout paneLayoutOf(const Membership& membership, const std::vector<NodeSet>& sides, const QRectF& area, qreal below,
                    qreal scale);

}  // namespace qs::app
