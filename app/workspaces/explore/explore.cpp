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

std::map<NodeId, QString> usageLabels(const QList<ReplicaUsage>& usage) {
    constexpr double Mebi = 1 << 20;
    std::map<NodeId, QString> notes;
    for (const auto& [node, used] : usage) {
        notes[node] = Explore::tr("%1% CPU · %2 MiB")
                          .arg(used.cpuCores * 100, 0, 'f', 1)
                          .arg(static_cast<double>(used.residentBytes) / Mebi, 0, 'f', 1);
    }
    return notes;
}

/// Creates the topology view, which displays the trace. The theme, pause state, server resource usage and live time
/// come from LiveStatus. `fillMenu` adds the client actions to a node's context menu.
TopologyCanvas* createTopologyView(const ViewContext& context, std::function<void(QMenu&, NodeId)> fillMenu) {
    TraceIndex& index = context.run.index;
    LiveStatus& live = context.live;
    auto* canvas = new TopologyCanvas(index, context.run.viewState, context.sink);
    canvas->setObjectName(u"picture"_s);
    canvas->setRequestTracker(context.run.clients.requests);
    canvas->setNodeMenuCallback(std::move(fillMenu));
    const auto connectTo = [&](auto signal, auto refresh) {
        QObject::connect(&live, signal, canvas, refresh);
        refresh();
    };
    connectTo(&LiveStatus::appearanceChanged, [canvas, &live] {
        canvas->setTheme(live.appearance().theme);
        canvas->setReducedMotion(live.appearance().reducedMotion);
    });
    connectTo(&LiveStatus::playbackChanged,
              [canvas, &live] { canvas->setPaused(live.speed().currentSpeed == 0, live.speedSetting().paused); });
    const auto updateManualDelivery = [canvas, &live] {
        canvas->setManualDelivery(live.speedSetting().manualDelivery, live.hintedCommand().isEmpty());
    };
    connectTo(&LiveStatus::playbackChanged, updateManualDelivery);
    connectTo(&LiveStatus::hintChanged, updateManualDelivery);
    connectTo(&LiveStatus::replicaUsageChanged,
              [canvas, &live] { canvas->setNodeToolTipNotes(usageLabels(live.replicaUsage())); });
    connectTo(&LiveStatus::displayTimeChanged, [canvas, &live, &index] {
        if (index.isLive()) canvas->setTime(live.displayTime());
    });
    const auto showHistory = [canvas, &index] {
        if (!index.isLive()) canvas->setTime(index.now());
    };
    QObject::connect(&index, &TraceIndex::cursorChanged, canvas, showHistory);
    showHistory();
    return canvas;
}

}  // namespace

Workspace exploreWorkspace(const ViewContext& context, QuickWriteController& writer, ProposalController& proposing,
                           const Challenge& challenge) {
    Workspace out{u"explore"_s, Explore::tr("Explore"), 3, {}, {}};
    if (context.run.index.settings().protocol == Protocol::Paxos) {
        const auto fillMenu = [context, &proposing](QMenu& menu, NodeId node) {
            if (context.run.index.settings().paxosRules.proposers.contains(node)) proposing.fillMenu(menu, node);
        };
        out.createView = [context, fillMenu] {
            return new ExploreView(context, createTopologyView(context, fillMenu));
        };
        out.createButtonRow = [context, &proposing, challenge] {
            return new PaxosButtonRow(context, proposing, challenge);
        };
    } else {
        const auto fillMenu = [&writer](QMenu& menu, NodeId node) { writer.fillNodeMenu(menu, node); };
        out.createView = [context, fillMenu, &writer] {
            TopologyCanvas* view = createTopologyView(context, fillMenu);
            view->setClientMenuCallback(
                [&writer](QMenu& menu, const SelectedClient& client) { writer.fillClientMenu(menu, client); });
            return new ExploreView(context, view);
        };
        out.createButtonRow = [context, &writer] { return new ZabButtonRow(context, writer); };
    }
    return out;
}

}  // namespace qs::app
