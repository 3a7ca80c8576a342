#include "engine/simulation/scenario/task_tracker.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::scenario {

namespace {

command::NodeSelection resolve(const command::NodeSelection& nodes, const simulator::Simulator& simulator) {
    command::NodeSelection out;
    for (const NodeId node : simulator.selectNodes(nodes))
        out.set.push_back(command::NodeSelector::of(node));
    out.firstEligibleOnly = nodes.firstEligibleOnly;
    return out;
}

/// Resolves both ends of a link. A group opposite a site loses that site's nodes, as in command::selectLinks().
template <class Links>
void resolveEnds(Links& links, const simulator::Simulator& simulator) {
    const auto excludeSite = [](const command::NodeSelection& end, command::NodeSelection& other) {
        const bool isSite = end.set.size() == 1 && end.set.front().kind == command::NodeSelector::Kind::Site;
        if (isSite && other.isGroup() && other.set != end.set) other.excluded.push_back(end.set.front());
    };
    excludeSite(links.from, links.to);
    excludeSite(links.to, links.from);

    links.from = resolve(links.from, simulator);
    links.to = resolve(links.to, simulator);
}

/// Returns true if the predicate holds for every selected node, or for at least one if the selection is `any`.
template <class Predicate>
bool holdsForSelection(const command::NodeSelection& nodes, const simulator::Simulator& simulator,
                       Predicate predicate) {
    const std::vector<NodeId> found = simulator.selectNodes(nodes);
    return nodes.firstEligibleOnly ? std::ranges::any_of(found, predicate) : std::ranges::all_of(found, predicate);
}

/// Returns true if every link that the command names is in the expected state: cut if `cut` is set, and intact
/// otherwise.
template <class Links>
bool areCut(const Links& links, const simulator::Simulator& simulator, bool cut) {
    return holdsForSelection(links.from, simulator, [&](NodeId a) {
        return holdsForSelection(links.to, simulator, [&](NodeId b) {
            return a == b ||
                   (simulator.isLinkCut(a, b) == cut && (!links.bidirectional || simulator.isLinkCut(b, a) == cut));
        });
    });
}

bool isWrite(command::ClientVerb verb) {
    using command::ClientVerb;
    return verb == ClientVerb::Create || verb == ClientVerb::Set || verb == ClientVerb::Multi;
}

/// Returns whether the command's effect is in place, or nullopt if that cannot be determined from the ensemble's state.
std::optional<bool> isInEffect(const command::Command& wanted, const simulator::Simulator& simulator) {
    if (const auto* c = std::get_if<command::Kill>(&wanted))
        return holdsForSelection(c->nodes, simulator, [&](NodeId n) { return !simulator.isAlive(n); });
    if (const auto* c = std::get_if<command::Restart>(&wanted))
        return holdsForSelection(c->nodes, simulator, [&](NodeId n) { return simulator.isAlive(n); });
    const auto* c = std::get_if<command::SetFault>(&wanted);
    if (c && c->fault.kind == FaultKind::Frozen)
        return holdsForSelection(c->from, simulator, [&](NodeId n) { return simulator.isFrozen(n) == c->fault.on; });
    if (c && c->fault.kind == FaultKind::Cut) return areCut(*c, simulator, c->fault.on);
    return std::nullopt;
}

/// Returns the command without the nodes for which it is already in effect.
command::Command remainingPart(command::Command wanted, const simulator::Simulator& simulator) {
    const auto nodesOf = [](command::Command& command) -> command::NodeSelection* {
        if (auto* c = std::get_if<command::Kill>(&command)) return &c->nodes;
        if (auto* c = std::get_if<command::Restart>(&command)) return &c->nodes;
        auto* c = std::get_if<command::SetFault>(&command);
        return c && c->fault.kind == FaultKind::Frozen ? &c->from : nullptr;
    };
    command::NodeSelection* nodes = nodesOf(wanted);
    if (!nodes || nodes->firstEligibleOnly) return wanted;
    std::erase_if(nodes->set, [&, one = wanted](const command::NodeSelector& node) mutable {
        *nodesOf(one) = {node};
        return isInEffect(one, simulator).value_or(false);
    });
    return wanted;
}

/// One effect of a fault: the command's variant index, a node or a directed link, and whether the fault starts.
using Change = std::tuple<std::size_t, NodeId, NodeId, bool>;

std::set<Change> changesOf(const command::Command& command) {
    std::set<Change> out;
    const auto nodes = [&out](std::size_t kind, const command::NodeSelection& of, bool on = true) {
        for (const command::NodeSelector& each : of.set)
            out.emplace(kind, each.node, NodeId(), on);
    };
    const auto links = [&out, &command](const auto& c) {
        for (const command::NodeSelector& a : c.from.set)
            for (const command::NodeSelector& b : c.to.set) {
                if (a == b) continue;
                out.emplace(command.index(), a.node, b.node, c.fault.on);
                if (c.bidirectional) out.emplace(command.index(), b.node, a.node, c.fault.on);
            }
    };
    std::visit(
        overload{
            [&](const OneOf<command::Kill, command::RemoveServer, command::Restart> auto& c) {
                nodes(command.index(), c.nodes);
            },
            [&](const command::PowerOff& c) { nodes(command::Command(command::Kill()).index(), c.nodes); },
            [&](const command::Stop& c) { nodes(command::Command(command::Kill()).index(), c.nodes); },
            [&](const command::AddServer& c) { out.emplace(command.index(), NodeId{c.isObserver}, NodeId(), true); },
            [&](const command::SetFault& c) {
                if (c.fault.kind == FaultKind::Frozen) nodes(command.index(), c.from, c.fault.on);
                if (c.fault.kind == FaultKind::Cut) links(c);
            },
            [](const auto&) {},
        },
        command);
    return out;
}

/// Returns the crashes, freezes and cuts that have started or ended between the two states.
std::set<Change> changesBetween(const simulator::Simulator& before, const simulator::Simulator& after) {
    const std::size_t kill = command::Command(command::Kill()).index();
    const std::size_t restart = command::Command(command::Restart()).index();
    const std::size_t fault = command::Command(command::SetFault()).index();
    const std::vector<NodeId> nodes = before.selectNodes({command::NodeSelector::all()});

    std::set<Change> out;
    for (const NodeId a : nodes) {
        if (before.isAlive(a) != after.isAlive(a)) {
            out.emplace(after.isAlive(a) ? restart : kill, a, NodeId(), true);
        } else if (before.isFrozen(a) != after.isFrozen(a)) {
            out.emplace(fault, a, NodeId(), after.isFrozen(a));
        }
        for (const NodeId b : nodes)
            if (before.isLinkCut(a, b) != after.isLinkCut(a, b)) out.emplace(fault, a, b, after.isLinkCut(a, b));
    }
    return out;
}

/// Returns true if the command applies to only one of its nodes, as `kill any` does.
bool selectsAnyNode(const command::Command& command) {
    return std::visit(
        [](const auto& each) {
            if constexpr (requires { each.nodes.set; }) return each.nodes.firstEligibleOnly;
            return false;
        },
        command);
}

}  // namespace

command::Command resolveSelectors(command::Command command, const simulator::Simulator& simulator) {
    std::visit(
        [&](auto& c) {
            if constexpr (requires { c.nodes.set; }) c.nodes = resolve(c.nodes, simulator);
            if constexpr (requires { c.from.set; }) resolveEnds(c, simulator);
            if constexpr (requires { c.messages.from; }) resolveEnds(c.messages, simulator);
        },
        command);
    auto* act = std::get_if<command::ClientAction>(&command);
    if (act && act->kind != command::ClientAction::Kind::Release && act->client.empty())
        act->client = simulator.lockHolder();
    return command;
}

MoveKind moveKindOf(const command::Command& command) {
    using namespace qs::command;
    if (isOneOf<Kill, Stop, PowerOff, Restart>(command)) return MoveKind::Crash;
    if (isOneOf<HealAll>(command)) return MoveKind::Cut;
    if (isOneOf<Deliver, ReleaseAll>(command)) return MoveKind::Delay;
    if (isOneOf<Drop, Duplicate, Reset>(command)) return MoveKind::Drop;
    if (isOneOf<FireTimer>(command)) return MoveKind::Timer;
    if (isOneOf<SetSites>(command)) return MoveKind::Place;
    if (isOneOf<StartClient, ClientRequest, Propose>(command)) return MoveKind::Request;
    if (isOneOf<ClientAction, ResetClient, ExpireSession, DropResponse>(command)) return MoveKind::Client;

    const auto* set = std::get_if<SetFault>(&command);
    if (!set) return MoveKind::Other;

    const FaultKind kind = set->fault.kind;
    if (kind == FaultKind::Frozen) return MoveKind::Crash;
    if (kind == FaultKind::Cut) return MoveKind::Cut;
    if (kind == FaultKind::Timers) return MoveKind::Timer;
    if (typeOf(kind).scope == FaultScope::Client) return MoveKind::Client;

    const bool slowsNode = kind == FaultKind::Slow || kind == FaultKind::DiskSlow || kind == FaultKind::DiskHeld;
    const bool repairsDisk = kind == FaultKind::Disk;
    return typeOf(kind).scope == FaultScope::Link || slowsNode || repairsDisk ? MoveKind::Delay : MoveKind::Other;
}

std::optional<bool> staysWithinTask(const command::Command& executed, const simulator::Simulator& before,
                                    const simulator::Simulator& after, const std::vector<command::Command>& task) {
    // A change of the membership takes effect only once it is committed.
    const bool changesMembership = isOneOf<command::AddServer, command::RemoveServer>(executed);
    const std::set<Change> changes = changesMembership ? changesOf(executed) : changesBetween(before, after);
    if (changes.empty()) return std::nullopt;
    if (changes.size() > 1 && std::ranges::all_of(task, selectsAnyNode)) return false;

    std::set<Change> wanted;
    for (const command::Command& each : task)
        wanted.merge(changesOf(each));
    return std::ranges::includes(wanted, changes);
}

void TaskTracker::add(const command::Command& executed) {
    m_executed.push_back(executed);
    if (const auto* start = std::get_if<command::StartClient>(&m_executed.back()))
        m_servers.insert_or_assign(start->name, start->nodes);
}

std::vector<command::Command> TaskTracker::remainingCommands(const std::vector<command::Command>& task,
                                                             const simulator::Simulator& simulator) const {
    ServersByClient servers = m_servers;
    for (const command::Command& each : task)
        if (const auto* start = std::get_if<command::StartClient>(&each))
            servers.insert_or_assign(start->name, start->nodes);
    const auto isRequest = [](const auto& each) { return std::holds_alternative<command::ClientRequest>(each); };
    const auto isDone = [&](const auto& each) {
        return isInEffect(each, simulator).value_or(wasExecuted(each, servers));
    };
    const bool hasRequests = std::ranges::any_of(task, isRequest);
    const bool requestsDone =
        std::ranges::all_of(task, [&](const auto& each) { return !isRequest(each) || isDone(each); });
    std::vector<command::Command> out;
    for (const command::Command& each : task) {
        const auto* start = hasRequests ? std::get_if<command::StartClient>(&each) : nullptr;
        const bool isComplete = start ? requestsDone || hasStarted(*start) : isDone(each);
        if (!isComplete) out.push_back(remainingPart(each, simulator));
    }
    return out;
}

bool TaskTracker::hasStarted(const command::StartClient& wanted) const {
    return std::ranges::any_of(m_executed, [&wanted](const command::Command& executed) {
        const auto* start = std::get_if<command::StartClient>(&executed);
        return start && start->name == wanted.name && start->nodes == wanted.nodes;
    });
}

bool TaskTracker::wasExecuted(const command::Command& wanted, const ServersByClient& servers) const {
    const auto at = [&](const ServersByClient& of, const std::string& client) {
        auto* found = findValue(of, client);
        return found ? found->set : std::vector<command::NodeSelector>();
    };
    return std::ranges::any_of(m_executed, [&](const command::Command& executed) {
        if (executed.index() != wanted.index()) return false;
        if (const auto* start = std::get_if<command::StartClient>(&wanted))
            return std::get<command::StartClient>(executed).nodes == start->nodes;
        if (const auto* propose = std::get_if<command::Propose>(&wanted))
            return std::get<command::Propose>(executed) == *propose;
        if (const auto* deliver = std::get_if<command::Deliver>(&wanted)) {
            command::Deliver other = std::get<command::Deliver>(executed);
            other.messages.sentSeq = deliver->messages.sentSeq;  // The GUI identifies a message by its record.
            return other == *deliver;
        }
        const auto* request = std::get_if<command::ClientRequest>(&wanted);
        if (!request) return executed == wanted;
        const auto& other = std::get<command::ClientRequest>(executed);
        const bool same = isWrite(request->verb) ? isWrite(other.verb) : request->verb == other.verb;
        const auto allowed = at(servers, request->client);
        return same && request->path == other.path &&
               std::ranges::all_of(at(m_servers, other.client),
                                   [&](const auto& node) { return std::ranges::contains(allowed, node); });
    });
}

}  // namespace qs::scenario
