#include "app/views/topology/fault_acts.h"

#include <QCoreApplication>
#include <QMenu>
#include <QWidgetAction>
#include <algorithm>

#include "app/ui/style/type.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

namespace {

class FaultActs {
    Q_DECLARE_TR_FUNCTIONS(TopologyCanvas)
};

/// Whether no message passes between the node and any other.
bool isCutOff(NodeId node, const ClusterState& state) {
    const auto& cuts = state.cuts();
    return state.nodes().size() > 1 && std::ranges::all_of(state.nodes(), [&](const auto& other) {
               return other.first == node || (cuts.contains({node, other.first}) && cuts.contains({other.first, node}));
           });
}

}  // namespace

std::vector<FaultAct> faultActsOf(const NodeView& node, const ClusterState& state) {
    const command::Selection it = command::selectNode(node.id);
    const command::Selection all{command::NodeSelector::all()};
    std::vector<FaultAct> out;
    if (isCutOff(node.id, state)) {
        out.push_back({Icon::Heal, FaultActs::tr("Reconnect"), command::Heal{it, all, true}});
    } else {
        out.push_back({Icon::Split, FaultActs::tr("Isolate"), command::Cut{it, all, true}});
    }
    if (node.alive) {
        out.push_back({Icon::Fault, FaultActs::tr("Crash"), command::Kill{it}});
    } else {
        out.push_back({Icon::Continue, FaultActs::tr("Restart"), command::Restart{it}});
    }
    if (node.frozen) {
        out.push_back({Icon::Freeze, FaultActs::tr("Thaw"), command::Thaw{it}});
    } else {
        out.push_back({Icon::Freeze, FaultActs::tr("Freeze"), command::Freeze{it}, node.alive});
    }
    const bool slow = node.cost.us != 0;
    out.push_back({Icon::Slow, slow ? FaultActs::tr("Restore speed") : FaultActs::tr("Slow down"),
                   command::Slow{it, VirtualTime::ofMs(slow ? 0 : 20)}});
    return out;
}

void addMenuTitle(QMenu& menu, const QString& title) {
    auto* label = new Label(title);
    label->setFont(typeFont(Type::Table, true));
    label->setContentsMargins(10, 6, 10, 4);
    auto* action = new QWidgetAction(&menu);
    action->setDefaultWidget(label);
    action->setText(title);
    action->setSeparator(true);  // the keyboard passes over it
    menu.addAction(action);
}

}  // namespace qs::app
