// Builds the scene of the topology view without a canvas.
#pragma once

#include "app/gui/views/topology/topology_scene.h"
#include "tests/support/runs.h"

namespace qs::test {

inline views::TopologyScene sceneOf(const ViewedRun& viewed, const views::SceneOptions& options = {}) {
    return views::buildScene(viewed.index, viewed.viewState, options, viewed.run.clients.requests);
}

inline views::TopologyLayout layoutOf(const views::TopologyScene& scene, QSizeF size) {
    return views::computeLayout({size, scene.grouping(), scene.groups()});
}

/// Returns the chip of a client, or one without a name if the stage does not show that client.
inline views::ClientChip chipOf(const std::string& client, const ViewedRun& viewed) {
    for (const views::NodeItem& node : sceneOf(viewed).nodes)
        for (const views::ClientChip& chip : node.clients.chips)
            if (chip.client == client) return chip;
    return {};
}

}  // namespace qs::test
