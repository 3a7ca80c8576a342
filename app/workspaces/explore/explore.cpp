#include "app/workspaces/explore/explore.h"

#include <QCoreApplication>

#include "app/views/topology/topology_canvas.h"
#include "app/workspaces/explore/explore_view.h"
#include "app/workspaces/explore/paxos_button_row.h"
#include "app/workspaces/explore/zab_button_row.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

struct Explore {
    Q_DECLARE_TR_FUNCTIONS(Explore)
};

}  // namespace

Workspace exploreWorkspace(const ViewContext& context, QuickWriteController& writer, ProposalController& proposing,
                           const Challenge& challenge) {
    Workspace out{u"explore"_s, Explore::tr("Explore"), 3, {}, {}};
    if (traitsOf(context.run.index.settings().protocol).hasRoles) {
        const auto fillMenu = [context, &proposing](QMenu& menu, NodeId node) {
            if (context.run.index.settings().paxosRules.proposers.contains(node)) proposing.fillMenu(menu, node);
        };
        out.createView = [context, fillMenu] {
            auto* view = new ExploreView(context);
            view->topology().setNodeMenuCallback(fillMenu);
            return view;
        };
        out.createButtonRow = [context, &proposing, challenge] {
            return new PaxosButtonRow(context, proposing, challenge);
        };
    } else {
        const auto fillMenu = [&writer](QMenu& menu, NodeId node) { writer.fillNodeMenu(menu, node); };
        out.createView = [context, fillMenu, &writer] {
            auto* view = new ExploreView(context);
            view->topology().setNodeMenuCallback(fillMenu);
            if (!context.run.index.liveState().isLeaderless())
                view->topology().setWatchCallback([&writer](NodeId node) { writer.watchAtNode(node); });
            view->topology().setClientMenuCallback(
                [&writer](QMenu& menu, const SelectedClient& client) { writer.fillClientMenu(menu, client); });
            return view;
        };
        out.createButtonRow = [context, &writer] { return new ZabButtonRow(context, writer); };
    }
    return out;
}

}  // namespace qs::app
