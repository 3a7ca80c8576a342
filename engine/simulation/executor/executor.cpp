#include "engine/simulation/executor/executor.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::executor {

namespace {

Text unknownClientText(const std::string& name, const FaultTarget& target) {
    constexpr int MaxListed = 20;
    std::string known;
    for (int count = 0; const std::string& each : target.clientNames()) {
        if (each == name || count > MaxListed) continue;
        known += (count == 0 ? "" : ", ") + (count == MaxListed ? "..." : each);
        ++count;
    }
    return known.empty() ? makeText<Phrase::NoSuchClient>(name) : makeText<Phrase::NoSuchClientAmong>(name, known);
}

}  // namespace

using Response = CommandExecutor::Response;

Response CommandExecutor::execute() {
    const auto runIfShared = [this](const auto& c) -> Response {
        if constexpr (requires { this->run(c); })
            return this->run(c);
        else
            return reject(makeText<Phrase::LocalUnsupported>());
    };
    return std::visit(runIfShared, m_command);
}

void CommandExecutor::recordCommand() {
    m_target.setCause(0);
    m_cause = m_target.record(command::formatRedacted(m_command), m_source);
    m_target.setCause(m_cause);
}

// --- Nodes and disks -----------------------------------------------------------------------------------------------

Response CommandExecutor::forEachNode(const command::NodeSelection& selection, const NodePredicate& isEligible,
                                      Phrase ineligible, Phrase done, const std::function<void(NodeId)>& action) {
    const command::NodeRoles selectionContext = m_target.nodeRoles();
    const auto chosen = command::selectEligible(selectionContext, selection, isEligible, ineligible);
    if (!chosen) return chosen.error();
    recordCommand();
    std::string names;
    for (const NodeId n : *chosen) {
        m_target.setCause(m_cause);  // Restore the trace cause, which the previous action may have changed.
        action(n);
        names += (names.empty() ? "" : ",") + selectionContext.paxos.nameOf(n);
    }
    return Text(done, {names});
}

/// Like forEachNode(), but for an action on the files of nodes that are down. `diskProblem` reports why a node's files
/// are unsuitable. Such a node is skipped if the selection is a group; otherwise the command fails with `rejection`. If
/// the action fails on one node, it still runs on the remaining nodes.
Response CommandExecutor::forEachDeadNode(const command::NodeSelection& selection, const NodeErrorFunction& diskProblem,
                                          Phrase rejection, Phrase groupIneligible, Phrase done,
                                          const NodeErrorFunction& action) {
    const auto nodes = select(selection);
    if (!nodes) return nodes.error();
    for (const NodeId n : *nodes) {
        const Text problem = selection.isGroup() ? Text() : diskProblem(n);
        if (!problem.empty()) return reject(Text(rejection, {nameOf(n), problem}));
    }
    const auto isEligible = [&](NodeId n) { return !m_target.node(n).alive && diskProblem(n).empty(); };
    const Phrase ineligible =
        selection.isGroup() && m_target.supportsDiskInspection() ? groupIneligible : Phrase::IsRunning;
    Text errors;
    const Response response = forEachNode(selection, isEligible, ineligible, done, [&](NodeId n) {
        const Text error = action(n);
        if (!error.empty()) errors = errors.empty() ? error : makeText<Phrase::JoinedErrors>(errors, error);
    });
    return errors.empty() ? response : reject(errors);
}

Response CommandExecutor::run(const command::Kill& c) {
    return forEachNode(c.nodes, alivePredicate(), Phrase::IsAlreadyDown, Phrase::Killed,
                       [&](NodeId n) { m_target.kill(n); });
}

Response CommandExecutor::run(const command::Stop& c) {
    return forEachNode(c.nodes, alivePredicate(), Phrase::IsAlreadyDown, Phrase::Stopped,
                       [&](NodeId n) { m_target.stop(n); });
}

Response CommandExecutor::run(const command::Restart& c) {
    const auto problem = [&](NodeId n) { return m_target.startBlockedReason(n); };
    return forEachDeadNode(c.nodes, problem, Phrase::CannotStart, Phrase::IsRunningOrCannotStart, Phrase::Restarted,
                           [&](NodeId n) { return m_target.start(n); });
}

Response CommandExecutor::run(const command::Freeze& c) {
    const auto running = [&](NodeId n) { return m_target.node(n).alive && !m_target.node(n).frozen; };
    return forEachNode(c.nodes, running, Phrase::IsDownOrFrozen, Phrase::Froze, [&](NodeId n) { m_target.freeze(n); });
}

Response CommandExecutor::run(const command::Thaw& c) {
    const auto frozen = [&](NodeId n) { return m_target.node(n).frozen; };
    return forEachNode(c.nodes, frozen, Phrase::IsNotFrozen, Phrase::Thawed, [&](NodeId n) { m_target.thaw(n); });
}

Response CommandExecutor::run(const command::DiskFault& c) {
    using What = command::DiskFault::Kind;
    using trace::DiskState;
    const auto change = [&](DiskState state, Phrase done) {
        const trace::DiskChanged changed{state, state == DiskState::Slow ? c.numericArgument : 1};
        const auto isEligible = [&](NodeId n) {
            return state != DiskState::Ok || m_target.node(n).diskFaulty || isFuzzing();
        };
        return forEachNode(c.nodes, isEligible, Phrase::HasNoDiskFaults, done,
                           [&](NodeId n) { m_target.changeDisk(n, changed); });
    };
    const auto problem = [&](NodeId n) { return m_target.damageRejectionReason(n, c); };
    switch (c.kind) {
        case What::Full:
            return change(DiskState::Full, Phrase::DiskNowFull);
        case What::NoFileDescriptors:
            return change(DiskState::NoFiles, Phrase::DiskNowOutOfFiles);
        case What::ShortWrites:
            return change(DiskState::Short, Phrase::DiskNowShort);
        case What::Failing:
            return change(DiskState::Failing, Phrase::DiskNowFailing);
        case What::IgnoresFsync:
            return change(DiskState::Lying, Phrase::DiskNowIgnoresSync);
        case What::Slow:
            return change(DiskState::Slow, Phrase::DiskNowSlow);
        case What::Hold:
            return change(DiskState::Held, Phrase::DiskNowHeld);
        case What::Ok:
            return change(DiskState::Ok, Phrase::DiskNowOk);
        case What::BitRot:
        case What::Garbage:
        case What::Misdirected:
        case What::MissingFile:
        case What::Tail:
        case What::Wipe:
            return forEachDeadNode(c.nodes, problem, Phrase::NodeNotEligible, Phrase::IsRunningOrHasNoData,
                                   Phrase::DiskDamaged, [&](NodeId n) { return m_target.damageDisk(n, c); });
        case What::Sync:
        case What::Crash:
        case What::PowerOff:
        case What::Swap:
            break;  // The simulator's subclass handles the remaining disk faults.
    }
    return reject(makeText<Phrase::NoSuchFault>());
}

// --- Membership ----------------------------------------------------------------------------------------------------

Response CommandExecutor::run(const command::AddServer& c) {
    Text problem = m_target.fixedMembershipReason();
    if (problem.empty()) problem = m_target.membership().checkAdd(c.isObserver);
    if (problem.empty() && !m_target.nodeRoles().leader) problem = makeText<Phrase::ChangeNeedsLeader>();
    if (!problem.empty()) return reject(problem);
    recordCommand();
    const NodeId server = m_target.membership().nextId();
    problem = m_target.addServer(server, c.isObserver);
    return problem.empty() ? Response(makeText<Phrase::AddingServer>(server)) : reject(problem);
}

Response CommandExecutor::run(const command::RemoveServer& c) {
    if (Text reason = m_target.fixedMembershipReason(); !reason.empty()) return reject(std::move(reason));
    const command::NodeRoles roles = m_target.nodeRoles();
    const auto selected = command::selectEligible(roles, c.nodes, anyNode, Phrase::None);
    if (!selected) return selected.error();
    if (selected->size() > 1) return reject(makeText<Phrase::RemoveOneServer>());
    NodeSet running;
    for (const NodeId n : roles.membership.allMembers().nodes())
        if (m_target.node(n).alive && !m_target.node(n).frozen) running.insert(n);
    const NodeId server = selected->front();
    if (Text reason = m_target.membership().checkRemove(server, running); !reason.empty())
        return reject(std::move(reason));
    if (!roles.leader) return reject(makeText<Phrase::ChangeNeedsLeader>());
    recordCommand();
    m_target.membership().remove(server);
    return makeText<Phrase::RemovingServer>(server);
}

// --- Links ---------------------------------------------------------------------------------------------------------

Response CommandExecutor::setCuts(const Result<std::vector<Link>>& selected, bool cut) {
    if (!selected) return selected.error();
    const auto changes = [&](Link link) { return m_target.cuts().contains(link) != cut; };
    if (std::ranges::none_of(*selected, changes))
        return reject(cut ? makeText<Phrase::AlreadyCut>() : makeText<Phrase::NotCut>());
    recordCommand();
    for (const Link& link : *selected)
        if (changes(link)) m_target.setCut(link, cut);
    return cut ? makeText<Phrase::LinkCut>() : makeText<Phrase::LinkHealed>();
}

Response CommandExecutor::run(const command::HealAll&) {
    recordCommand();
    const std::set<Link> cuts = m_target.cuts();
    for (const Link& link : cuts)
        m_target.setCut(link, false);
    if (m_target.healOtherFaults() && cuts.empty()) return makeText<Phrase::LinkHealed>();
    return cuts.size() == 1 ? makeText<Phrase::HealedOne>() : makeText<Phrase::HealedMany>(cuts.size());
}

Response CommandExecutor::run(const command::Delay& c) {
    const auto selected = links(c);
    if (!selected) return selected.error();
    if (c.latency.us == 0 && !isFuzzing() &&
        std::ranges::none_of(*selected, [&](Link l) { return m_target.isDelayed(l); }))
        return reject(makeText<Phrase::NotDelayed>());
    recordCommand();
    for (const Link& link : *selected)
        m_target.setDelay(link, c.latency, c.distribution);
    return c.latency.us == 0 ? makeText<Phrase::NoLongerDelayed>() : makeText<Phrase::LinkDelayed>();
}

Response CommandExecutor::run(const command::Reset& c) {
    const auto selected = links(c);
    if (!selected) return selected.error();
    if (std::ranges::none_of(*selected, [&](Link link) { return m_target.mayBeConnected(link); }))
        return reject(makeText<Phrase::NoConnectionToReset>());
    recordCommand();
    for (const Link& link : *selected) {
        m_target.setCause(m_cause);
        m_target.resetLink(link, c.afterMessages);
    }
    return c.afterMessages == 0 ? makeText<Phrase::ConnectionReset>() : makeText<Phrase::WillBeReset>();
}

// --- Clients -------------------------------------------------------------------------------------------------------

/// Returns why a built-in client cannot accept requests, or an empty text if it can.
Text CommandExecutor::inactiveReason(const std::string& name, const ClientInfo& client) const {
    if (client.process.hasClosed || (client.isClosing && !isFuzzing())) return makeText<Phrase::ClientHasClosed>(name);
    return recipes::rejectionReason(client.process.state, name);
}

Response CommandExecutor::run(const command::StartClient& c) {
    const ClientInfo client = m_target.client(c.name);
    if (client.exists()) {
        if (client.isExternal || *client.startCommand != c) return reject(makeText<Phrase::ClientNameInUse>(c.name));
        if (Text reason = inactiveReason(c.name, client); !reason.empty()) return reject(std::move(reason));
        recordCommand();
        return makeText<Phrase::ClientAlreadyRunning>(c.name);
    }
    const auto servers = select(c.nodes);
    if (!servers) return servers.error();
    recordCommand();
    m_target.startClient(c, *servers);
    return makeText<Phrase::ClientStarted>(c.name);
}

Response CommandExecutor::run(const command::ClientRequest& c) {
    const ClientInfo client = m_target.client(c.client);
    if (client.isExternal) return reject(makeText<Phrase::ClientIsExternal>(c.client));
    if (!client.startCommand) return reject(unknownClientText(c.client, m_target));
    if (m_target.recipes().contains(c.client)) return reject(makeText<Phrase::ClientRunsRecipe>(c.client));
    Text reason = recipes::rejectionReason(client.process.state, c.client);
    if (reason.empty()) reason = inactiveReason(c.client, client);
    if (!reason.empty()) return reject(std::move(reason));
    recordCommand();
    m_target.submit(c);
    return makeText<Phrase::RequestSubmitted>();
}

Response CommandExecutor::run(const command::RunRecipe& c) {
    if (Text reason = m_target.recipes().rejectionReason(c); !reason.empty()) return reject(std::move(reason));
    recordCommand();
    return m_target.runRecipe(c);
}

Response CommandExecutor::run(const command::ClientAction& c) {
    const recipes::RecipeClients& recipes = m_target.recipes();
    const std::string name = recipes.targetClientName(c);
    const ClientInfo client = m_target.client(name);
    if (client.isExternal) return reject(makeText<Phrase::ClientIsExternal>(name));
    if (!name.empty() && !client.exists()) return reject(unknownClientText(name, m_target));
    const auto process = client.startCommand ? std::optional(client.process) : std::nullopt;
    if (Text reason = recipes.rejectionReason(c, name, process); !reason.empty()) return reject(std::move(reason));
    recordCommand();
    const Text response = recipes.responseTo(c, name);
    m_target.applyClientAction(name, c.kind);
    return response;
}

Response CommandExecutor::run(const command::ResetClient& c) {
    const ClientInfo client = m_target.client(c.client);
    if (!client.exists()) return reject(unknownClientText(c.client, m_target));
    if (!client.connected) return reject(makeText<Phrase::ClientNotConnected>(c.client));
    recordCommand();
    m_target.resetClient(c);
    return c.afterBytes == 0 ? makeText<Phrase::ConnectionReset>() : makeText<Phrase::WillBeReset>();
}

Response CommandExecutor::run(const command::DropResponse& c) {
    const ClientInfo client = m_target.client(c.client);
    if (!client.exists()) return reject(unknownClientText(c.client, m_target));
    if (!client.connected || !client.session) return reject(makeText<Phrase::ClientNotConnected>(c.client));
    recordCommand();
    m_target.dropResponse(client.session);
    return makeText<Phrase::WillDropResponse>(c.client);
}

/// Cuts or heals the links between a client and the selected nodes. An empty selection means all nodes. Healing is
/// allowed even if the client no longer exists, so that a leftover fault can be cleared.
Response CommandExecutor::setClientCuts(const std::string& name, const command::NodeSelection& selection, bool cut) {
    const auto nodes = select(selection.set.empty() ? command::NodeSelection{command::NodeSelector::all()} : selection);
    if (!nodes) return nodes.error();
    const ClientInfo client = m_target.client(name);
    if (cut && !client.exists()) return reject(unknownClientText(name, m_target));
    command::ClientFault fault = client.fault;
    for (const NodeId n : *nodes)
        cut ? fault.unreachableNodes.insert(n) : fault.unreachableNodes.erase(n);
    if (fault == client.fault) return reject(cut ? makeText<Phrase::AlreadyCut>() : makeText<Phrase::NotCut>());
    recordCommand();
    m_target.setClientFault(name, fault);
    return cut ? makeText<Phrase::LinkCut>() : makeText<Phrase::LinkHealed>();
}

Response CommandExecutor::run(const command::DelayClient& c) {
    const ClientInfo client = m_target.client(c.client);
    if (c.latency.us == 0 && client.fault.delay.us == 0) return reject(makeText<Phrase::NotDelayed>());
    if (c.latency.us != 0 && !client.exists()) return reject(unknownClientText(c.client, m_target));
    recordCommand();
    m_target.setClientFault(c.client, {client.fault.unreachableNodes, c.latency});
    return c.latency.us == 0 ? makeText<Phrase::NoLongerDelayed>() : makeText<Phrase::LinkDelayed>();
}

Response CommandExecutor::run(const command::NameClient& c) {
    if (!m_target.isOpen(c.connection)) return reject(makeText<Phrase::NoSuchConnection>());
    if (m_target.isNameTaken(c.name, m_source)) return reject(makeText<Phrase::ClientNameInUse>(c.name));
    recordCommand();
    m_target.nameClient(c.connection, c.name);
    return makeText<Phrase::ClientNamed>(c.name);
}

Response CommandExecutor::run(const command::ExpireSession& c) {
    const ClientInfo client = m_target.client(c.client);
    const SessionId session = c.client.empty() ? c.session : client.session;
    if (!session)
        return reject(client.exists() ? makeText<Phrase::ClientHasNoSession>(c.client)
                                      : unknownClientText(c.client, m_target));
    const NodeId leader = m_target.nodeRoles().leader;
    if (!leader || m_target.node(leader).frozen) return reject(makeText<Phrase::NoLeader>());
    if (!m_target.hasSession(session)) return reject(makeText<Phrase::NoSuchSession>(toString(session)));
    recordCommand();
    m_target.expire(session);
    return makeText<Phrase::ExpiringSession>();
}

}  // namespace qs::executor
