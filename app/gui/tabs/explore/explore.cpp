#include "app/gui/tabs/explore/explore.h"

#include <QCoreApplication>

#include "app/gui/tabs/explore/explore_view.h"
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

}  // namespace

ui::Tab exploreTab(const model::ViewContext& context, views::QuickWriteController& writer,
                   views::ProposalController& proposing, const ExploreExtras& extras) {
    ui::Tab out{.name = u"explore"_s, .title = Explore::tr("Explore"), .shortcutDigit = 3};
    const bool hasRoles = context.run.index.traits().hasRoles;
    out.createView = [context, extras, hasRoles, &writer, &proposing] {
        auto* view = new ExploreView(context, extras.recipes.createView);
        views::TopologyCanvas& topology = view->topology();
        if (hasRoles) {
            topology.setNodeMenuCallback([context, &proposing](QMenu& menu, NodeId node) {
                if (context.run.index.settings().paxosRules.proposers.contains(node)) proposing.fillMenu(menu, node);
            });
        } else {
            topology.setNodeMenuCallback(std::bind_front(&views::QuickWriteController::fillNodeMenu, &writer));
            topology.setClientMenuCallback(std::bind_front(&views::QuickWriteController::fillClientMenu, &writer));
        }
        return view;
    };
    ExploreBarParts bar = extras.bar;
    bar.createRecipeButtons = extras.recipes.createButtonRow;

    if (hasRoles) {
        bar.createEnsembleButtons = [context, &proposing] { return new PaxosButtonRow(context, proposing); };
    } else {
        bar.createEnsembleButtons = [context, &writer] { return new ZabButtonRow(context, writer); };
    }

    out.createButtonRow = [context, bar] { return new ExploreBar(context, bar); };
    out.hasWideButtonRow = bar.createConnectString != nullptr;
    return out;
}

QWidget* createLessonStage(const ui::Tab& explore, const model::ViewState& state) {
    auto* out = new QWidget;
    QWidget* bar = explore.createButtonRow();
    QWidget* view = explore.createView();
    ui::vbox(out, ui::NoMargins, {bar, {view, 1}})->setSpacing(0);
    out->setFocusProxy(view);

    // The tasks of a lock need the buttons.
    const auto followPresenter = [bar, &state] { bar->setHidden(state.isPresenting() && !state.areRecipesShown()); };
    QObject::connect(&state, &model::ViewState::mainViewChanged, bar, followPresenter);
    followPresenter();
    return out;
}

}  // namespace qs::tabs
