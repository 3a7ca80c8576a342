// Paints the Paxos part of a Scene (headline, nodes and tallies) in scene coordinates.
#pragma once

#include <QPainter>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/topology_scene.h"

namespace qs::views {

/// Selects at most `maxCount` ballot tallies to show. The newest ballot has the highest priority, followed by ballots
/// that chose a value, then the remaining ballots from newest to oldest. `maxCount` must not be 0.
std::vector<BallotTallyItem> selectTallies(std::size_t maxCount, std::vector<BallotTallyItem> tallies);

/// Paints the scene and returns the boxes of the nodes and their text, which messages should not cover. scene.paxos
/// must be set.
std::vector<QRectF> paintPaxosScene(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout,
                                    const Theme& theme);

}  // namespace qs::views
