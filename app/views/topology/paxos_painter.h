// Paints the Paxos part of a Scene (headline, nodes and tallies) in scene coordinates.
#pragma once

#include <QPainter>

#include "app/ui/style/theme.h"
#include "app/views/topology/scene.h"

namespace qs::app {

/// Selects at most `maxCount` tallies to show. The newest ballot comes first in priority, then ballots that chose a
/// value, then the remaining ballots from newest to oldest. `maxCount` must not be 0.
std::vector<TallyItem> selectTallies(std::size_t maxCount, std::vector<TallyItem> tallies);

/// Paints the scene and returns the boxes of the nodes and their text, which messages should not cover. scene.paxos
/// must be set.
std::vector<QRectF> paintPaxos(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme);

}  // namespace qs::app
