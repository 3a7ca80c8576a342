#include "app/gui/tabs/explore/explore_view.h"

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/run_pane/branch_panes.h"

namespace qs::tabs {

ExploreView::ExploreView(const model::ViewContext& context, std::function<QWidget*()> createRecipes)
    : m_state(context.run.viewState),
      m_createRecipes(std::move(createRecipes)),
      m_panes(new views::BranchPanes(context)) {
    ui::onSurface(this);
    ui::vbox(this, ui::NoMargins, {{m_panes, 1}})->setSpacing(0);

    connect(&m_state, &model::ViewState::mainViewChanged, this, &ExploreView::showMode);
    showMode();
}

views::TopologyCanvas& ExploreView::topology() const {
    return m_panes->currentPane().topology();
}

void ExploreView::showMode() {
    const bool showsRecipes = m_state.areRecipesShown() && m_createRecipes;
    if (showsRecipes && !m_recipes) {
        m_recipes = m_createRecipes();
        static_cast<QBoxLayout*>(layout())->addWidget(m_recipes, 1);
    }

    const bool hadFocus = hasFocus();
    if (m_recipes) m_recipes->setVisible(showsRecipes);
    m_panes->setVisible(!showsRecipes);
    setFocusProxy(showsRecipes ? m_recipes : m_panes);
    if (hadFocus) setFocus();
}

}  // namespace qs::tabs

#include "moc_explore_view.cpp"
