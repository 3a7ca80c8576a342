#include "engine/simulation/simulator/simulator.h"

#include <algorithm>

#include "engine/simulation/simulator/executor.h"
#include "engine/simulation/simulator/simulation.h"

namespace qs::simulator {

Membership SimulatorConfig::membership() const {
    if (traitsOf(protocol).hasRoles)
        return {paxosSettings.rules.acceptors,
                paxosSettings.rules.allNodes().without(paxosSettings.rules.acceptors),
                {},
                {}};
    Membership out = Membership::ofSize(voterCount, observerCount);
    out.weights = weights;
    out.groups = groups;
    return out;
}

std::string SimulatorConfig::nameOf(NodeId node) const {
    return traitsOf(protocol).hasRoles ? paxosSettings.rules.nameOf(node) : toString(node);
}

Simulator::Simulator(const SimulatorConfig& config) : m_simulation(std::make_unique<Simulation>(config)) {
    QS_CHECK(config.voterCount >= 1 && config.voterCount <= 9 && config.observerCount >= 0 &&
             config.observerCount <= 9);
    QS_CHECK(config.membership().validate().empty());
    QS_CHECK(!traitsOf(config.protocol).hasRoles || config.paxosSettings.rules.variant == config.variant);
    if (!config.given.empty()) {
        m_simulation->nodes.startFromGivenState();
        return;
    }
    for (const NodeId id : m_simulation->nodes.membership().allMembers().nodes())
        m_simulation->nodes.start(id);
}
Simulator::Simulator(const Simulator& other) : m_simulation(std::make_unique<Simulation>(*other.m_simulation)) {}
Simulator& Simulator::operator=(const Simulator& other) {
    if (this != &other) m_simulation = std::make_unique<Simulation>(*other.m_simulation);
    return *this;
}
Simulator::Simulator(Simulator&&) noexcept = default;
Simulator& Simulator::operator=(Simulator&&) noexcept = default;
Simulator::~Simulator() = default;

const SimulatorConfig& Simulator::config() const {
    return m_simulation->nodes.config();
}
const Membership& Simulator::membership() const {
    return m_simulation->nodes.membership();
}
TimeLimits Simulator::timeLimits() const {
    return timeLimitsOf(config());
}
trace::EnsembleSettings Simulator::ensembleSettings() const {
    trace::EnsembleSettings out{config().membership(),          timeLimits(),      config().zxidCounterAtEpochStart,
                                config().initialSequenceNumber, config().protocol, config().variant};
    if (traitsOf(out.protocol).hasRoles) out.paxosRules = config().paxosSettings.rules;
    if (traitsOf(out.protocol).isLeaderless()) out.storeRules = config().eventualSettings.rules;
    return out;
}
VirtualTime Simulator::now() const {
    return m_simulation->journal.now();
}
const trace::Tables& Simulator::tables() const {
    return m_simulation->journal.tables();
}
trace::Batch Simulator::takeBatch() {
    m_simulation->journal.evictOldEntries();
    return m_simulation->journal.takeBatch();
}
std::vector<ExternalClientOutput> Simulator::takeClientOutput() {
    return m_simulation->clientNetwork.takeOutput();
}
std::vector<client::ResponseWithClientName> Simulator::takeClientResponses() {
    return m_simulation->clients.takeResponses();
}

int Simulator::pendingClientRequestCount() const {
    int out = 0;
    for (const auto& [name, c] : m_simulation->clients.all())
        if (c.processState != trace::ClientProcessState::Dead) out += c.stateMachine.pendingCount();
    return out;
}

// --- Time ----------------------------------------------------------------------------------------------------------

std::optional<VirtualTime> Simulator::nextEventAt() const {
    return m_simulation->scheduler.nextEventTime();
}

std::uint64_t Simulator::handledEventCount() const {
    return m_simulation->scheduler.handledEventCount();
}

std::size_t Simulator::inFlightMessageCount() const {
    return m_simulation->network.inFlightCount();
}

bool Simulator::step() {
    const ProtocolCheckWaiver waiver(config().variant.isUnsafe());
    return m_simulation->scheduler.step();
}

bool Simulator::settle() {
    const ProtocolCheckWaiver waiver(config().variant.isUnsafe());
    return m_simulation->scheduler.settle();
}

void Simulator::runUntil(VirtualTime until) {
    QS_CHECK(until >= now());
    while (nextEventAt() && *nextEventAt() <= until)
        step();
    m_simulation->journal.setTime(until);
}

// --- Queries -------------------------------------------------------------------------------------------------------

bool Simulator::isAlive(NodeId node) const {
    return m_simulation->nodes[node].process.has_value();
}
trace::Role Simulator::role(NodeId node) const {
    const SimNode& state = m_simulation->nodes[node];
    return state.process ? state.process->status().role : trace::Role::Down;
}
bool Simulator::isFrozen(NodeId node) const {
    return m_simulation->nodes[node].isFrozen;
}
bool Simulator::isPoweredOff(NodeId node) const {
    return m_simulation->nodes[node].poweredOff;
}
bool Simulator::canStart(NodeId node) const {
    const SimNode& state = m_simulation->nodes[node];
    return state.process || state.disk.startupError().empty();
}
bool Simulator::hasConverged() const {
    if (!traitsOf(config().protocol).isLeaderless() && !leader()) return false;
    std::optional<DataFingerprint> common;
    for (const auto& [id, state] : m_simulation->nodes.all()) {
        if (!state.process) continue;
        const DataFingerprint own = state.process->dataFingerprint();
        if (!isServing(id) || (common && *common != own)) return false;
        common = own;
    }
    return common.has_value();
}
bool Simulator::isLinkCut(NodeId from, NodeId to) const {
    return m_simulation->network.isCut(from, to);
}
const Sites& Simulator::sites() const {
    return m_simulation->network.sites();
}
std::vector<Fault> Simulator::faults() const {
    std::vector<Fault> out;
    for (const trace::ActiveFaults* each : {&m_simulation->nodes.faults(), &m_simulation->network.faults()})
        out.append_range(each->all());
    return out;
}
bool Simulator::hasInjected() const {
    return m_simulation->injector.hasFired();
}
bool Simulator::isClientPartitioned(ConnectionId connection) const {
    return m_simulation->clientNetwork.isCutOff(connection);
}
SimulatorActivity Simulator::activity() const {
    using enum SimulatorActivity::Kind;
    const TrafficCounts& traffic = m_simulation->network.traffic();
    const auto isStoring = [](const auto& n) {
        return n.second.isRunning() && n.second.disk.isSyncingNonSessionData();
    };
    const auto kind = [&] {
        if (traffic.electionMessages > 0) return Electing;
        if (traffic.replicationMessages > 0) return Replicating;
        if (std::ranges::any_of(m_simulation->nodes.all(), isStoring)) return Persisting;
        return m_simulation->clientNetwork.inFlightCount() > 0 ? ClientRequests : None;
    };
    return {kind(), traffic.changeCount, m_simulation->peerConnections.deliveredMessageCount()};
}

bool Simulator::isServing(NodeId node) const {
    const SimNode& state = m_simulation->nodes[node];
    return state.isRunning() && state.process->serving();
}

NodeId Simulator::leader() const {
    return m_simulation->nodes.leader();
}

const tree::Tree* Simulator::treeOf(NodeId node) const {
    const SimNode& state = m_simulation->nodes[node];
    return state.process ? state.process->tree() : nullptr;
}

std::vector<NodeId> Simulator::selectNodes(const command::NodeSelection& selection) const {
    const auto found = command::select(m_simulation->nodes.nodeRoles(), selection);
    return found ? *found : std::vector<NodeId>();
}

bool Simulator::hasClient(const std::string& name) const {
    if (const ConnectionId external = m_simulation->clientNetwork.externalConnection(name))
        return static_cast<bool>(m_simulation->clientNetwork.find(external)->session);
    const SimClient* builtIn = m_simulation->clients.find(name);
    return builtIn && builtIn->connection && builtIn->stateMachine.session();
}

std::vector<std::string> Simulator::clientNames() const {
    std::vector<std::string> out;
    for (const auto& [name, client] : m_simulation->clients.all())
        if (hasClient(name)) out.push_back(name);
    for (const auto& [session, name] : m_simulation->clientNetwork.sessionNames())
        if (hasClient(name)) out.push_back(name);
    return out;
}

command::ClientNameStatus Simulator::clientNameStatus(const std::string& name) const {
    const ClientNetwork& network = m_simulation->clientNetwork;
    // A client can open its next session before all followers have learned that the previous one has ended.
    const tree::Tree* newest = leader() && traitsOf(config().protocol).hasLeader ? treeOf(leader()) : nullptr;
    const bool hasEnded = newest && network.sessionOf(name) && !newest->sessions().find(network.sessionOf(name));
    const bool isInUse = hasEnded ? network.hasOpenConnection(name) : network.isExternal(name);
    return {m_simulation->clients.find(name) != nullptr, isInUse, network.faultOf(name)};
}

bool Simulator::hasSessionName(SessionId session) const {
    return !m_simulation->clientNetwork.nameOf(session).empty();
}

std::string Simulator::lockHolder() const {
    return m_simulation->clients.recipes().lockHolder();
}

std::string Simulator::status() const {
    std::string out;
    for (const auto& [id, state] : m_simulation->nodes.all()) {
        if (!membership().allMembers().contains(id)) continue;
        if (!out.empty()) out += "; ";
        out += state.process ? state.process->describe(state.isFrozen) : tables().nameOf(id) + " down";
    }
    return out;
}

Result<Text> Simulator::execute(const command::Command& command, trace::CommandSource source) {
    const ProtocolCheckWaiver waiver(config().variant.isUnsafe());
    Result<Text> response = executeCommand(*m_simulation, command, source);
    if (response) m_simulation->nodes.advanceMembership();
    return response;
}

}  // namespace qs::simulator
