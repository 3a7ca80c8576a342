// Paints what a Scene shows of a Paxos ensemble: headline, nodes and tallies, in scene coordinates.
#pragma once

#include <QPainter>

#include "app/ui/style/theme.h"
#include "app/views/topology/scene.h"

namespace qs::app {

/// The tallies that are shown where there is room for `room` of them: the newest ballot always, then those that chose a
/// value, then later ones. Requires: `room` is not 0.
std::vector<TallyItem> selectTallies(std::size_t maxCount, std::vector<TallyItem> tallies);

/// Returns the boxes of the nodes and of the lines of text below them, which no message should cover. Requires:
/// scene.paxos.
std::vector<QRectF> paintPaxos(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme);

}  // namespace qs::app
