#include "app/workspaces/explore/explore.h"

#include <QCoreApplication>

#include "app/views/topology/topology_canvas.h"
#include "app/workspaces/explore/explore_row.h"
#include "app/workspaces/explore/paxos_row.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

struct Explore {
    Q_DECLARE_TR_FUNCTIONS(Explore)
};

std::map<NodeId, QString> notesOf(const QList<ReplicaUsage>& usage) {
    constexpr double Mebi = 1 << 20;
    std::map<NodeId, QString> notes;
    for (const auto& [node, takes] : usage) {
        notes[node] = Explore::tr("%1% CPU · %2 MiB")
                          .arg(takes.cores * 100, 0, 'f', 1)
                          .arg(static_cast<double>(takes.bytes) / Mebi, 0, 'f', 1);
    }
    return notes;
}

/// Makes the topology canvas. It shows the trace, and LiveStatus tells it the rest: the theme, whether time stands,
/// what the server processes use, and the moment to show while the run goes on. `fillMenu`: adds to the menu of a node
/// what clients can do there.
TopologyCanvas* createTopologyView(const Context& context, std::function<void(QMenu&, NodeId)> fillMenu) {
    TraceIndex& index = context.run.index;
    LiveStatus& live = context.live;
    auto* canvas = new TopologyCanvas(index, context.run.state, context.sink);
    canvas->setObjectName(u"picture"_s);
    canvas->setRequests(context.run.clients.requests);
    canvas->setClientMenu(std::move(fillMenu));
    const auto connectTo = [&](auto signal, auto refresh) {
        QObject::connect(&live, signal, canvas, refresh);
        refresh();
    };
    connectTo(&LiveStatus::looksChanged, [canvas, &live] {
        canvas->setTheme(live.looks().theme);
        canvas->setReducedMotion(live.looks().reducedMotion);
    });
    connectTo(&LiveStatus::timeChanged,
              [canvas, &live] { canvas->setPaused(live.speed().inForce == 0, live.speedSetting().paused); });
    const auto followHand = [canvas, &live] {
        canvas->setByHand(live.speedSetting().byHand, live.hintedStep().isEmpty());
    };
    connectTo(&LiveStatus::timeChanged, followHand);
    connectTo(&LiveStatus::hintChanged, followHand);
    connectTo(&LiveStatus::usageChanged, [canvas, &live] { canvas->setNotes(notesOf(live.usage())); });
    connectTo(&LiveStatus::displayTimeChanged, [canvas, &live, &index] {
        if (index.isLive()) canvas->setTime(live.displayTime());
    });
    const auto showPast = [canvas, &index] {
        if (!index.isLive()) canvas->setTime(index.now());
    };
    QObject::connect(&index, &TraceIndex::cursorChanged, canvas, showPast);
    showPast();
    return canvas;
}

}  // namespace

Workspace exploreWorkspace(const Context& context, Writer& writer, Proposing& proposing, const Challenge& challenge) {
    Workspace out{u"explore"_s, Explore::tr("Explore"), 3, {}, {}};
    if (context.run.index.setting().protocol == Protocol::Paxos) {
        const auto fillMenu = [context, &proposing](QMenu& menu, NodeId node) {
            if (context.run.index.setting().paxos.proposers.contains(node)) proposing.fillMenu(menu, node);
        };
        out.make = [context, fillMenu] { return createTopologyView(context, fillMenu); };
        out.large = [context, &proposing, challenge] { return new PaxosRow(context, proposing, challenge); };
    } else {
        const auto fillMenu = [&writer](QMenu& menu, NodeId node) { writer.fillMenu(menu, node); };
        out.make = [context, fillMenu, &writer] {
            TopologyCanvas* view = createTopologyView(context, fillMenu);
            view->setClientActs(
                [&writer](QMenu& menu, const ChosenClient& client) { writer.fillClientMenu(menu, client); });
            return view;
        };
        out.large = [context, &writer] { return new ExploreRow(context, writer); };
    }
    return out;
}

}  // namespace qs::app
