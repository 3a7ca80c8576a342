// The workspace Explore. Its picture is the topology canvas: the nodes of the ensemble with their links, messages and
// clients. Its large buttons (zab_button_row.h, paxos_button_row.h) write to the ensemble, break it and heal it.
#pragma once

#include "app/model/run/context.h"
#include "app/ui/frame/workspace.h"
#include "app/views/playback/propose_controller.h"
#include "app/views/playback/writer.h"

namespace qs::app {

/// `challenge`: the game that is played with the ensemble. Requires: `writer` and `proposing` outlive the workspace.
Workspace exploreWorkspace(const Context& context, Writer& writer, ProposeController& proposing,
                           const Challenge& challenge = {});

}  // namespace qs::app
