#include "app/gui/views/topology/fault_actions.h"

#include <QCoreApplication>
#include <QMenu>
#include <QWidgetAction>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/views/topology/topology_commands.h"

namespace qs::views {

namespace {

class FaultActions {
    Q_DECLARE_TR_FUNCTIONS(TopologyCanvas)
};

}  // namespace

bool isIsolated(NodeId node, const model::ClusterState& state) {
    const auto& cuts = state.cutLinks();
    return state.nodes().size() > 1 && std::ranges::all_of(state.nodes(), [&](const auto& other) {
               return other.first == node || (cuts.contains({node, other.first}) && cuts.contains({other.first, node}));
           });
}

std::vector<FaultMenuItem> faultMenuItems(const model::NodeState& node, const model::ClusterState& state) {
    const command::NodeSelection it = command::selectNode(node.id);
    std::vector<FaultMenuItem> out;
    if (isIsolated(node.id, state)) {
        out.push_back({ui::Icon::Heal, FaultActions::tr("Reconnect"), healCommand({node.id, {}})});
    } else {
        out.push_back({ui::Icon::Partition, FaultActions::tr("Isolate"), cutCommand({node.id, {}})});
    }
    if (node.isAlive) {
        out.push_back({ui::Icon::Fault, FaultActions::tr("Crash"), command::Kill{it}});
    } else {
        out.push_back({ui::Icon::Resume, FaultActions::tr("Restart"), command::Restart{it}});
    }
    if (node.isFrozen) {
        out.push_back({ui::Icon::Freeze, FaultActions::tr("Thaw"), command::clear(FaultKind::Frozen, it)});
    } else {
        out.push_back(
            {ui::Icon::Freeze, FaultActions::tr("Freeze"), command::inject(FaultKind::Frozen, it), node.isAlive});
    }
    const bool slow = state.faults().has(FaultKind::Slow, node.id);
    out.push_back({ui::Icon::Slow, slow ? FaultActions::tr("Restore speed") : FaultActions::tr("Slow down"),
                   command::inject(FaultKind::Slow, it).withAmount(VirtualTime::ofMs(slow ? 0 : 20).us)});
    return out;
}

void addMenuTitle(QMenu& menu, const QString& title) {
    auto* label = new ui::Label(title);
    label->setFont(ui::uiFont(ui::FontSize::Table, true));
    label->setContentsMargins(10, 6, 10, 4);
    auto* action = new QWidgetAction(&menu);
    action->setDefaultWidget(label);
    action->setText(title);
    action->setSeparator(true);  // keyboard navigation skips separators
    menu.addAction(action);
}

}  // namespace qs::views
