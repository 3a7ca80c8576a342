#include "app/gui/tabs/explore/explore.h"

#include <QCoreApplication>

#include "app/gui/tabs/explore/paxos_button_row.h"
#include "app/gui/tabs/explore/zab_button_row.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/topology/topology_canvas.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

struct Explore {
    Q_DECLARE_TR_FUNCTIONS(Explore)
};

/// Creates a row that shows the buttons of either the ensemble or the recipes, to match the main view.
QWidget* createSwitchingRow(const model::ViewState* state, const std::function<QWidget*()>& createEnsembleRow,
                            const ui::ViewFactory& recipes) {
    auto* both = new QWidget;
    QWidget* ensembleRow = createEnsembleRow();
    QLayout* rows = ui::hbox(both, ui::NoMargins, {ensembleRow});

    QWidget* recipeRow = nullptr;  // Created when it is first shown.
    auto followView = [=]() mutable {
        const bool showsRecipes = state->areRecipesShown();
        if (showsRecipes && !recipeRow) {
            recipeRow = recipes.createButtonRow();
            rows->addWidget(recipeRow);
        }

        // Hide first, so that the window never has to fit both rows.
        if (showsRecipes) ensembleRow->hide();
        if (recipeRow) recipeRow->setVisible(showsRecipes);
        if (!showsRecipes) ensembleRow->show();
    };
    followView();
    QObject::connect(state, &model::ViewState::mainViewChanged, both, followView);
    return both;
}

}  // namespace

ui::Tab exploreTab(const model::ViewContext& context, views::QuickWriteController& writer,
                   views::ProposalController& proposing, const ExploreExtras& extras) {
    ui::Tab out{.name = u"explore"_s, .title = Explore::tr("Explore"), .shortcutDigit = 3};
    if (traitsOf(context.run.index.settings().protocol).hasRoles) {
        const auto fillMenu = [context, &proposing](QMenu& menu, NodeId node) {
            if (context.run.index.settings().paxosRules.proposers.contains(node)) proposing.fillMenu(menu, node);
        };
        out.createView = [context, extras, fillMenu] {
            auto* view = new ExploreView(context, extras);
            view->topology().setNodeMenuCallback(fillMenu);
            return view;
        };
        out.createButtonRow = [context, &proposing] { return new PaxosButtonRow(context, proposing); };
    } else {
        const auto fillMenu = [&writer](QMenu& menu, NodeId node) { writer.fillNodeMenu(menu, node); };
        out.createView = [context, extras, fillMenu, &writer] {
            auto* view = new ExploreView(context, extras);
            view->topology().setNodeMenuCallback(fillMenu);
            view->topology().setClientMenuCallback(
                [&writer](QMenu& menu, const model::SelectedClient& client) { writer.fillClientMenu(menu, client); });
            return view;
        };
        out.createButtonRow = [context, &writer] { return new ZabButtonRow(context, writer); };
    }

    if (extras.recipes.createButtonRow)
        out.createButtonRow =
            std::bind_front(createSwitchingRow, &context.run.viewState, out.createButtonRow, extras.recipes);
    return out;
}

}  // namespace qs::tabs
