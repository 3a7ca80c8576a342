// Builds the scene of the topology view without a canvas.
#pragma once

#include "app/gui/views/topology/topology_scene.h"
#include "tests/support/runs.h"

namespace qs::test {

inline views::TopologyScene sceneOf(const ViewedRun& viewed, const views::SceneInteractionState& focus = {}) {
    return views::buildScene(viewed.index, viewed.viewState, focus, viewed.run.clients.requests);
}

}  // namespace qs::test
