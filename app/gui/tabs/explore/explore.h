// The Explore tab. Its main view (explore_view.h) shows the ensemble's nodes, logs, messages and clients. The buttons
// in the bar above it (explore_bar.h) write to the ensemble, inject faults and clear them.
#pragma once

#include "app/gui/tabs/explore/explore_bar.h"
#include "app/gui/ui/frame/tab.h"
#include "app/gui/views/playback/proposal_controller.h"
#include "app/gui/views/playback/quick_write_controller.h"
#include "app/model/run/view_context.h"

namespace qs::tabs {

/// The parts of the tab that other modules provide.
struct ExploreExtras {
    ui::ViewFactory recipes = {};
    ExploreBarParts bar = {};  ///< exploreTab() adds the buttons.
};

/// `writer` and `proposing` must outlive the tab.
ui::Tab exploreTab(const model::ViewContext& context, views::QuickWriteController& writer,
                   views::ProposalController& proposing, const ExploreExtras& extras = {});

/// Creates the bar and the view of `explore`, a result of exploreTab(), in one widget for a lesson.
QWidget* createLessonStage(const ui::Tab& explore, const model::ViewState& state);

}  // namespace qs::tabs
