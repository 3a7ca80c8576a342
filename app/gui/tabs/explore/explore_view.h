// The main view of the Explore tab and of lessons. A switch selects the topology with the transaction log below it,
// the sequence diagram, or the recipes.
#pragma once

#include <QWidget>

#include "app/gui/ui/frame/tab.h"
#include "app/gui/ui/widgets/segmented_control.h"
#include "app/model/run/view_context.h"

class QMenu;

namespace qs::views {
class BranchPanes;
class TopologyCanvas;
}  // namespace qs::views

namespace qs::tabs {

/// The optional parts of the view, which lessons leave out.
struct ExploreExtras {
    ui::ViewFactory recipes = {};
    std::function<QWidget*()> createSideBySideControl = {};
    std::function<QWidget*()> createConnectString = {};
    std::function<QWidget*()> createHeader = {};  ///< Creates a widget above everything else.
};

class ExploreView : public QWidget {
    Q_OBJECT
public:
    explicit ExploreView(const model::ViewContext& context, ExploreExtras extras = {});

    /// Returns the topology view of the current branch.
    views::TopologyCanvas& topology() const;

private:
    QWidget* createToolBar();
    void createViewSwitch();
    void fillShowMenu(QMenu& menu);
    void showMode();

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    const ExploreExtras m_extras;
    ui::SegmentedControl* m_modes = nullptr;
    QWidget* m_diagramControls = nullptr;
    views::BranchPanes* m_panes;
    QWidget* m_recipes = nullptr;  ///< Created when it is first shown.
};

}  // namespace qs::tabs
