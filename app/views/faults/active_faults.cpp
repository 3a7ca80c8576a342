#include "app/model/store/text.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/paxos_text.h"
#include "app/views/faults/fault_panel.h"
#include "app/views/faults/fault_state.h"
#include "app/views/faults/network_shapes.h"
#include "app/views/messages/inbox.h"

namespace qs::app {

namespace {

constexpr int MaxExtraCuts = 2;  ///< Maximum number of extra cuts that are reported as part of a ring or chain.

/// Two sets of nodes such that every node in `from` is cut off from every node in `to`.
struct CutSets {
    NodeSet from;
    NodeSet to;
};

/// Groups the cut links so that each link is in exactly one group. Links that one command cut between two sets stay
/// together. If `bidirectional` is true, `links` contains both directions of each link.
std::vector<CutSets> groupCuts(std::set<std::pair<NodeId, NodeId>> links, bool bothWays) {
    std::vector<CutSets> out;
    while (!links.empty()) {
        std::map<NodeId, NodeSet> targets;
        for (const auto& [from, to] : links)
            targets[from].insert(to);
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

ActiveFault cutFault(const CutSets& sets, bool bothWays, const TraceIndex& index) {
    const bool isPair = sets.from.size() == 1 && sets.to.size() == 1;
    const QString text = !bothWays               ? FaultPanel::tr("One-way cut from %1 to %2: messages are queued")
                         : isPair                ? FaultPanel::tr("Link between %1 and %2 is cut: messages are queued")
                         : sets.from.size() == 1 ? FaultPanel::tr("Node %1 is isolated from %2")
                                                 : FaultPanel::tr("Nodes %1 are partitioned from %2");
    return {text.arg(nodeNames(sets.from, index.tables()), nodeNames(sets.to, index.tables())), FaultPanel::tr("Heal"),
            command::Heal{selectionOf(sets.from.nodes()), selectionOf(sets.to.nodes()), bothWays}};
}

ActiveFault shapeFault(const DetectedShape& found) {
    const command::Selection all{command::NodeSelector::all()};
    ActiveFault out{found.shape == NetworkShape::Ring
                        ? FaultPanel::tr("Ring: each node can reach only its two neighbors")
                        : FaultPanel::tr("Chain: each node can reach only adjacent nodes"),
                    FaultPanel::tr("Heal"), command::Heal{all, all, true}, shapeName(found.shape)};
    if (found.extraCuts == 0) return out;
    out.label = FaultPanel::tr("%1 (%n more link(s) cut)", nullptr, found.extraCuts).arg(out.label);
    return out;
}

QString diskFaultText(const trace::DiskChanged& fault) {
    switch (fault.state) {
        case trace::DiskState::Ok:
            break;
        case trace::DiskState::Full:
            return FaultPanel::tr("Disk of node %1 is full: the next write crashes the node");
        case trace::DiskState::Failing:
            return FaultPanel::tr("Disk of node %1 fails on the next sync");
        case trace::DiskState::Lying:
            return FaultPanel::tr("Disk of node %1 acknowledges syncs but skips them");
        case trace::DiskState::Slow:
            return FaultPanel::tr("Disk syncs on node %1 are %n× slower", nullptr, static_cast<int>(fault.factor));
        case trace::DiskState::Held:
            return FaultPanel::tr("Disk syncs on node %1 are held until released");
        case trace::DiskState::NoFiles:
            return FaultPanel::tr("Node %1 is out of file descriptors: opening a file crashes it");
        case trace::DiskState::Short:
            return FaultPanel::tr("Disk of node %1 makes short writes (half at first)");
    }
    return FaultPanel::tr("Disk of node %1 is healthy");
}

QString holdText(const trace::HoldChanged& h, const TraceIndex& index) {
    QString what = h.anyKind ? FaultPanel::tr("All traffic") : fromLatin1(toString(h.kind));
    if (h.zxid != Zxid{}) what += QLatin1Char(' ') + toQString(h.zxid);
    const std::string& path = index.tables().text(h.path);
    if (!path.empty()) what += QLatin1Char(' ') + QString::fromStdString(path);
    return FaultPanel::tr("%1 from %2 to %3 is held")
        .arg(what, nameOf(h.from, index.tables()), nameOf(h.to, index.tables()));
}

QString durationText(VirtualTime t) {
    return QString::fromStdString(formatDuration(VirtualTime{t.us < 0 ? -t.us : t.us}));
}

QString delayText(const trace::LinkDelayed& d) {
    switch (d.distribution) {
        case trace::LatencyDistribution::None:
            return FaultPanel::tr("Messages from %1 to %2 are delayed by %3");
        case trace::LatencyDistribution::Exponential:
            return FaultPanel::tr("Messages from %1 to %2 are delayed by %3 on average (exponential)");
        case trace::LatencyDistribution::Pareto:
            return FaultPanel::tr("Messages from %1 to %2 are delayed by %3 on average (long tail)");
    }
    return {};
}

/// Describes the cuts that partition the ensemble into `sides` as a single fault.
ActiveFault partitionFault(const std::vector<PartitionSide>& sides, const TraceIndex& index) {
    const command::Selection all{command::NodeSelector::all()};
    QStringList sizes;
    QStringList members;
    for (const PartitionSide& side : sides) {
        sizes << QString::number(side.nodes.size());
        members << nodeListText(side.nodes);
    }
    const QString brief = FaultPanel::tr("Partition %1").arg(sizes.join(QStringLiteral(" | ")));
    if (sides.size() == 2) {
        ActiveFault out = cutFault({sides[1].nodes, sides[0].nodes}, true, index);
        out.summary = brief;
        return out;
    }
    return {
        FaultPanel::tr("%1: the sides cannot reach each other (%2)").arg(brief, members.join(QStringLiteral(" | "))),
        FaultPanel::tr("Heal"), command::Heal{all, all, true}, brief};
}

void addCuts(const TraceIndex& index, QList<ActiveFault>& faults) {
    const std::vector<PartitionSide> sides = partitionSides(index.shown(), index.membership());
    if (!sides.empty()) {
        faults.append(partitionFault(sides, index));
        return;
    }
    std::set<std::pair<NodeId, NodeId>> links;
    std::set<std::pair<NodeId, NodeId>> oneWayLinks;  // links that are cut in one direction only
    for (const auto& [from, to] : index.cuts())
        (index.linkCut(to, from) ? links : oneWayLinks).insert({from, to});
    const std::vector<CutSets> both = groupCuts(links, true);
    const auto shape = both.size() > 1 ? detectShape(index) : std::nullopt;
    if (shape && shape->extraCuts <= MaxExtraCuts) return faults.append(shapeFault(*shape));
    for (const CutSets& sets : both)
        faults.append(cutFault(sets, true, index));
    for (const CutSets& sets : groupCuts(oneWayLinks, false))
        faults.append(cutFault(sets, false, index));
}

void addLinkFaults(const TraceIndex& index, bool manual, QList<ActiveFault>& faults) {
    addCuts(index, faults);
    for (const ActiveHold& h : index.holds()) {
        if (h.isStaged || (manual && holdsAll(h))) continue;
        faults.append({holdText(h, index), FaultPanel::tr("Release"), command::Release{selectorOf(h, index.tables())}});
    }
    for (const auto& [link, d] : index.delays()) {
        faults.append(
            {delayText(d).arg(nameOf(d.from, index.tables()), nameOf(d.to, index.tables()), durationText(d.by)),
             FaultPanel::tr("Clear"),
             command::Delay{command::selectNode(d.from),
                            command::selectNode(d.to),
                            false,
                            {},
                            command::LatencyDistribution::None}});
    }
    for (const auto& [link, until] : index.clogs()) {
        if (until <= index.now()) continue;
        faults.append({FaultPanel::tr("Link from %1 to %2 is clogged: %3 left")
                           .arg(nameOf(link.first, index.tables()), nameOf(link.second, index.tables()),
                                toQString(until - index.now())),
                       FaultPanel::tr("Clear"),
                       command::Clog{command::selectNode(link.first), command::selectNode(link.second), false, {}}});
    }
}

void addClockFaults(const NodeState& node, const TraceIndex& index, bool manual, QList<ActiveFault>& faults) {
    if (node.timersHeld && !manual) {
        faults.append({FaultPanel::tr("Timers of node %1 are held").arg(nameOf(node.id, index.tables())),
                       FaultPanel::tr("Release"), command::ReleaseTimers{command::selectNode(node.id)}});
    }
    if (node.cost.us != 0) {
        faults.append(
            {FaultPanel::tr("Node %1 takes %2 per event").arg(nameOf(node.id, index.tables()), durationText(node.cost)),
             FaultPanel::tr("Clear"), command::Slow{command::selectNode(node.id), {}}});
    }
    if (node.clockOffset.us != 0) {
        const QString text = node.clockOffset.us > 0 ? FaultPanel::tr("Wall clock of node %1 is %2 ahead")
                                                     : FaultPanel::tr("Wall clock of node %1 is %2 behind");
        faults.append({text.arg(nameOf(node.id, index.tables()), durationText(node.clockOffset)),
                       FaultPanel::tr("Reset"), command::Skew{command::selectNode(node.id), {}}});
    }
    if (node.clockPerMille != 1000) {
        const double percent = node.clockPerMille / 10.0;
        faults.append({FaultPanel::tr("Clocks of node %1 run at %2% of normal speed")
                           .arg(nameOf(node.id, index.tables()), QString::number(percent, 'g', 4)),
                       FaultPanel::tr("Reset"), command::Drift{command::selectNode(node.id), 1000}});
    }
}

void addClientFaults(const TraceIndex& index, QList<ActiveFault>& faults) {
    for (const auto& [name, fault] : index.shown().clientFaults()) {
        if (const NodeSet cut{fault.cutFrom}; !cut.empty()) {
            faults.append(
                {FaultPanel::tr("Client %1 is cut off from %2").arg(toQString(name), nodesPhrase(cut, index.tables())),
                 FaultPanel::tr("Heal"), command::HealClient{name, {}}});
        }
        if (fault.delay.us == 0) continue;
        faults.append({FaultPanel::tr("Messages to and from client %1 are delayed by %2")
                           .arg(toQString(name), durationText(fault.delay)),
                       FaultPanel::tr("Clear"), command::DelayClient{name, {}}});
    }
}

}  // namespace

QList<ActiveFault> activeFaults(const TraceIndex& index) {
    QList<ActiveFault> faults;
    const bool manual = isManualDelivery(index);
    // A replica that has not started yet is not reported as crashed. This applies before the first record of the run,
    // and when viewing history before the replica's own first record.
    const bool mayNotHaveStarted = !index.isLive() || index.shown().seq() == 0;
    for (const auto& [id, node] : index.nodes()) {
        if (node.alive || (mayNotHaveStarted && !node.started)) continue;
        faults.append({FaultPanel::tr("Node %1 crashed").arg(nameOf(id, index.tables())), FaultPanel::tr("Restart"),
                       command::Restart{command::selectNode(id)}});
    }
    for (const auto& [id, node] : index.nodes()) {
        if (!node.alive || !node.frozen) continue;
        faults.append({FaultPanel::tr("Node %1 is frozen").arg(nameOf(id, index.tables())), FaultPanel::tr("Thaw"),
                       command::Thaw{command::selectNode(id)}});
    }
    for (const auto& [name, client] : index.shown().recipes().clients()) {
        if (client.state != trace::ClientProcessState::Frozen) continue;
        faults.append({FaultPanel::tr("Client %1 is frozen").arg(toQString(name)), FaultPanel::tr("Thaw"),
                       command::ClientAction{command::ClientAction::Kind::Thaw, name}});
    }
    addClientFaults(index, faults);
    for (const auto& [id, node] : index.nodes()) {
        QStringList disk;
        for (const trace::DiskChanged& fault : node.disk.changes())
            disk << diskFaultText(fault).arg(nameOf(id, index.tables()));
        if (disk.isEmpty()) continue;
        faults.append({disk.join(u'\n'), FaultPanel::tr("Repair"),
                       command::DiskFault{command::selectNode(id), command::DiskFault::Kind::Ok, 0, {}}});
    }
    for (const auto& [id, node] : index.nodes())
        addClockFaults(node, index, manual, faults);
    if (manual) {
        faults.append({FaultPanel::tr("Manual delivery: all messages and timers are held"), FaultPanel::tr("Release"),
                       command::ReleaseAll{}});
    }
    addLinkFaults(index, manual, faults);
    return faults;
}

}  // namespace qs::app
