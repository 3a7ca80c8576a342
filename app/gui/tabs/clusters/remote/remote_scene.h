// The topology of a remote ensemble. It shows only what each server reports about itself: its role and its last zxid,
// and the lag that follows from them. Servers are numbered in the order of the connect string.
#pragma once

#include "app/gui/tabs/clusters/remote/server_table.h"
#include "app/gui/views/topology/topology_scene.h"

namespace qs::tabs {

views::TopologyScene remoteSceneOf(const ServerTableModel& servers);

}  // namespace qs::tabs
