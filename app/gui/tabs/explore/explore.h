// The Explore tab. Its main view (explore_view.h) shows the ensemble's nodes, logs, messages and clients. Its main
// buttons (zab_button_row.h, paxos_button_row.h) write to the ensemble, inject faults and clear them.
#pragma once

#include "app/gui/tabs/explore/explore_view.h"
#include "app/gui/ui/frame/tab.h"
#include "app/gui/views/playback/proposal_controller.h"
#include "app/gui/views/playback/quick_write_controller.h"
#include "app/model/run/view_context.h"

namespace qs::tabs {

/// `writer` and `proposing` must outlive the tab.
ui::Tab exploreTab(const model::ViewContext& context, views::QuickWriteController& writer,
                   views::ProposalController& proposing, const ExploreExtras& extras = {});

}  // namespace qs::tabs
