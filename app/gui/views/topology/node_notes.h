// Positions and paints the text beside a node that is not part of its card or label.
#pragma once

#include "app/gui/views/topology/topology_scene.h"

namespace qs::views {

/// Sets NodeItem::noteBox to a free place next to each node that has a note. If there is none, the node's card shows a
/// short warning instead. Notes never displace the client cards at `cards`.
void placeNodeNotes(TopologyScene& scene, const TopologyLayout& layout, const ClientCardPositions& cards);

void paintNodeNotes(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme,
                    const QColor& background);

}  // namespace qs::views
