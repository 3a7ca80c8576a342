// The main view of the Explore tab and of lessons. It shows the topology with the transaction log below it, the
// sequence diagram, or the recipes. An ExploreBar switches among them.
#pragma once

#include <QWidget>
#include <functional>

#include "app/model/run/view_context.h"

namespace qs::views {
class BranchPanes;
class TopologyCanvas;
}  // namespace qs::views

namespace qs::tabs {

class ExploreView : public QWidget {
    Q_OBJECT
public:
    /// `createRecipes` may be null.
    ExploreView(const model::ViewContext& context, std::function<QWidget*()> createRecipes);

    /// Returns the topology view of the current branch.
    views::TopologyCanvas& topology() const;

private:
    void showMode();

    const model::ViewState& m_state;
    const std::function<QWidget*()> m_createRecipes;
    views::BranchPanes* m_panes;
    QWidget* m_recipes = nullptr;  ///< Created when it is first shown.
};

}  // namespace qs::tabs
