#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/views/faults/active_fault_list.h"
#include "app/gui/views/faults/network_shapes.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/site_text.h"

namespace qs::views {

namespace {

/// A network is still reported as a ring or chain if at most this many links are cut beyond those that the shape
/// requires.
constexpr int MaxExtraCuts = 2;

/// Two sets of nodes such that every node in `from` is cut off from every node in `to`.
struct CutSets {
    NodeSet from;
    NodeSet to;
};

/// Groups the cut links so that each link is in exactly one group. Links cut by the same command stay together. If
/// `bothWays` is true, `links` contains both directions of each link.
std::vector<CutSets> groupCuts(std::set<std::pair<NodeId, NodeId>> links, bool bothWays) {
    std::vector<CutSets> out;
    while (!links.empty()) {
        std::map<NodeId, NodeSet> targets;
        for (const auto& [from, to] : links)
            targets[from].insert(to);

        // Take the targets of the first node, and every node that is cut off from all of them.
        CutSets sets{{}, targets.begin()->second};
        for (const auto& [from, to] : targets)
            if (sets.to.without(to).empty()) sets.from.insert(from);

        for (const NodeId from : sets.from.nodes())
            for (const NodeId to : sets.to.nodes()) {
                links.erase({from, to});
                if (bothWays) links.erase({to, from});
            }
        out.push_back(sets);
    }
    return out;
}

QString cutPattern(const CutSets& sets, bool bothWays) {
    if (!bothWays) return ActiveFaultList::tr("One-way cut from %1 to %2: messages are queued");
    if (sets.from.size() != 1) return ActiveFaultList::tr("Nodes %1 are partitioned from %2");
    if (sets.to.size() != 1) return ActiveFaultList::tr("Node %1 is isolated from %2");
    return ActiveFaultList::tr("Link between %1 and %2 is cut: messages are queued");
}

ActiveFault cutFault(const CutSets& sets, bool bothWays, const model::TraceIndex& index) {
    const QString text = cutPattern(sets, bothWays);
    return {
        text.arg(model::nodeNameListText(sets.from, index.tables()), model::nodeNameListText(sets.to, index.tables())),
        ActiveFaultList::tr("Heal"),
        command::clear(FaultKind::Cut, toNodeSelection(sets.from.nodes()), toNodeSelection(sets.to.nodes()), bothWays)};
}

ActiveFault shapeFault(const DetectedNetworkShape& found) {
    QString label = found.shape == NetworkShape::Ring
                        ? ActiveFaultList::tr("Ring: each node can reach only its two neighbors")
                        : ActiveFaultList::tr("Chain: each node can reach only adjacent nodes");
    if (found.additionalCutLinkCount != 0)
        label = ActiveFaultList::tr("%1 (%n more link(s) cut)", nullptr, found.additionalCutLinkCount).arg(label);
    return {label, ActiveFaultList::tr("Heal"), healEveryCut(), networkShapeText(found.shape).name};
}

/// Describes the cuts that partition the ensemble into `sides` as a single fault.
ActiveFault partitionFault(const std::vector<model::PartitionSide>& sides, const model::TraceIndex& index) {
    const auto isRunning = [&index](NodeId id) { return index.node(id).isAlive && !index.node(id).isFrozen; };

    QStringList sizes;
    QStringList members;
    for (const model::PartitionSide& side : sides) {
        sizes << QString::number(std::ranges::count_if(side.nodes.nodes(), isRunning));
        members << nodeListText(side.nodes);
    }

    const QString brief = ActiveFaultList::tr("Partition %1").arg(sizes.join(QStringLiteral(" | ")));
    if (sides.size() == 2) {
        ActiveFault out = cutFault({sides[1].nodes, sides[0].nodes}, BothWays, index);
        out.shortLabel = brief;
        return out;
    }
    return {ActiveFaultList::tr("%1: the sides cannot reach each other (%2)")
                .arg(brief, members.join(QStringLiteral(" | "))),
            ActiveFaultList::tr("Heal"), healEveryCut(), brief};
}

/// Returns false if a node that is not running is still connected to another side.
bool areAllSeparated(const std::vector<model::PartitionSide>& sides, const model::ClusterState& state) {
    const NodeSet all = state.membership().allMembers();
    return std::ranges::all_of(sides, [&](const model::PartitionSide& side) {
        return model::areSeparated(side.nodes, all.without(side.nodes), state);
    });
}

void addCuts(const model::TraceIndex& index, QList<ActiveFault>& faults) {
    const std::vector<model::PartitionSide> sides = model::partitionSides(index.shownState());
    if (!sides.empty() && areAllSeparated(sides, index.shownState()))
        return faults.append(partitionFault(sides, index));

    std::set<std::pair<NodeId, NodeId>> twoWayLinks;
    std::set<std::pair<NodeId, NodeId>> oneWayLinks;
    for (const auto& [from, to] : index.cutLinks()) {
        auto& links = index.isLinkCut(to, from) ? twoWayLinks : oneWayLinks;
        links.insert({from, to});
    }

    const std::vector<CutSets> twoWayCuts = groupCuts(twoWayLinks, BothWays);
    const auto shape = twoWayCuts.size() > 1 ? detectRingOrChain(index) : std::nullopt;
    if (shape && shape->additionalCutLinkCount <= MaxExtraCuts) return faults.append(shapeFault(*shape));

    for (const CutSets& sets : twoWayCuts)
        faults.append(cutFault(sets, BothWays, index));
    for (const CutSets& sets : groupCuts(oneWayLinks, OneWay))
        faults.append(cutFault(sets, OneWay, index));
}

/// Adds the faults of the table that `isListed` accepts. Faults with the same recovery command share an entry.
void addTableFaults(const model::TraceIndex& index, const std::function<bool(const Fault&)>& isListed,
                    QList<ActiveFault>& faults) {
    for (const trace::ActiveFault& fault : index.shownState().faults().all()) {
        if (*fault.type().texts.active == 0 || model::isForPresentation(fault) || !isListed(fault)) continue;

        const command::SetFault recovery = command::recoveryFrom(fault);
        const char* button = recovery.fault.type().texts.clearButton;
        const auto shared = std::ranges::find(faults, command::Command(recovery), &ActiveFault::recoveryCommand);
        if (shared != faults.end()) {
            shared->label += u'\n' + model::activeFaultText(fault, index);
        } else {
            faults.append({model::activeFaultText(fault, index),
                           *button == 0 ? ActiveFaultList::tr("Clear") : model::faultTableText(button), recovery});
        }
    }
}

/// Returns true if the fault is a hold that intercepts all messages on its link, rather than only one message kind,
/// zxid or path.
bool holdsAllMessages(const Fault& fault) {
    return fault.kind == FaultKind::Hold && !fault.messageKind() && !fault.zxid() && fault.text.empty();
}

/// Returns true if all messages and timers are held.
bool isManualDelivery(const model::TraceIndex& index) {
    const trace::ActiveFaults& faults = index.shownState().faults();
    const std::size_t nodes = index.nodes().size();
    return std::cmp_equal(std::ranges::count_if(faults.all(), holdsAllMessages), nodes * (nodes - 1)) &&
           faults.of(FaultKind::Timers).size() == nodes;
}

}  // namespace

QList<ActiveFault> activeFaults(const model::TraceIndex& index) {
    QList<ActiveFault> faults;
    const bool manual = isManualDelivery(index);

    // Do not report a replica that has not started yet as crashed. A replica may not have started at the very beginning
    // of a run, or when the user views history before the replica's first record.
    const bool mayNotHaveStarted = !index.isLive() || index.shownState().seq() == 0;
    for (const auto& [id, node] : index.nodes()) {
        if (node.isAlive || (mayNotHaveStarted && !node.hasStarted)) continue;

        QString text = ActiveFaultList::tr("Node %1 crashed");
        if (node.exitKind == trace::ExitKind::Shutdown) text = ActiveFaultList::tr("Node %1 is stopped");
        if (node.exitKind == trace::ExitKind::PowerFailure) text = ActiveFaultList::tr("Node %1 lost power");
        faults.append(
            {text.arg(index.nameOf(id)), ActiveFaultList::tr("Restart"), command::Restart{command::selectNode(id)}});
    }

    // Manual delivery holds all timers and messages. One entry stands for those faults.
    const auto isListedForNode = [manual](const Fault& each) {
        return !each.to && !(manual && each.kind == FaultKind::Timers);
    };
    addTableFaults(index, isListedForNode, faults);

    for (const auto& [name, client] : index.shownState().recipes().clients()) {
        if (client.state != trace::ClientProcessState::Frozen) continue;
        faults.append({ActiveFaultList::tr("Client %1 is frozen").arg(toQString(name)), ActiveFaultList::tr("Thaw"),
                       command::ClientAction{command::ClientAction::Kind::Thaw, name}});
    }

    if (manual) {
        faults.append({ActiveFaultList::tr("Manual delivery: all messages and timers are held"),
                       ActiveFaultList::tr("Release"), command::ReleaseAll{}});
    }

    addCuts(index, faults);
    const auto isListedForLink = [manual](const Fault& each) { return each.to && !(manual && holdsAllMessages(each)); };
    addTableFaults(index, isListedForLink, faults);
    return faults;
}

}  // namespace qs::views
