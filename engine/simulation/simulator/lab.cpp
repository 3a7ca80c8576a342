#include "engine/simulation/simulator/lab.h"

#include <algorithm>

#include "engine/simulation/simulator/executor.h"
#include "engine/simulation/simulator/simulation.h"

namespace qs::sim {

Membership LabConfig::membership() const {
    if (protocol == Protocol::Paxos)
        return {paxos.rules.acceptors, paxos.rules.all().without(paxos.rules.acceptors), {}, {}};
    Membership out = Membership::ofSize(voters, observers);
    out.weights = weights;
    out.groups = groups;
    return out;
}

Lab::Lab(const LabConfig& config) : m_simulation(std::make_unique<Simulation>(config)) {
    QS_CHECK(config.voters >= 1 && config.voters <= 9 && config.observers >= 0 && config.observers <= 9);
    QS_CHECK(config.membership().problem().empty());
    QS_CHECK(config.protocol != Protocol::Paxos || config.paxos.rules.variant == config.variant);
    for (const NodeId id : m_simulation->nodes.membership().all().nodes())
        m_simulation->nodes.start(id);
}
Lab::Lab(const Lab& other) : m_simulation(std::make_unique<Simulation>(*other.m_simulation)) {}
Lab& Lab::operator=(const Lab& other) {
    if (this != &other) m_simulation = std::make_unique<Simulation>(*other.m_simulation);
    return *this;
}
Lab::Lab(Lab&&) noexcept = default;
Lab& Lab::operator=(Lab&&) noexcept = default;
Lab::~Lab() = default;

const LabConfig& Lab::config() const {
    return m_simulation->nodes.config();
}
const Membership& Lab::membership() const {
    return m_simulation->nodes.membership();
}
TimeLimits Lab::timeLimits() const {
    return timeLimitsOf(config());
}
trace::Setting Lab::setting() const {
    trace::Setting out{membership(),           timeLimits(),      config().startCounter,
                       config().firstSequence, config().protocol, config().variant};
    if (out.protocol == Protocol::Paxos) out.paxos = config().paxos.rules;
    if (out.protocol == Protocol::Eventual) out.store = config().eventual.rules;
    return out;
}
VirtualTime Lab::now() const {
    return m_simulation->journal.now();
}
const trace::Tables& Lab::tables() const {
    return m_simulation->journal.tables();
}
trace::Batch Lab::takeBatch() {
    m_simulation->journal.forget();
    return m_simulation->journal.take();
}
std::vector<ClientOutput> Lab::takeClientOutput() {
    return m_simulation->clientNetwork.takeOutput();
}
std::vector<client::NamedAnswer> Lab::takeClientAnswers() {
    return m_simulation->clients.takeAnswers();
}

int Lab::pendingClientRequests() const {
    int out = 0;
    for (const auto& [name, c] : m_simulation->clients.all())
        if (c.state != trace::ClientState::Dead) out += c.machine.pending();
    return out;
}

// --- Time ----------------------------------------------------------------------------------------------------------

std::optional<VirtualTime> Lab::nextEventAt() const {
    return m_simulation->scheduler.nextAt();
}

std::uint64_t Lab::eventsHandled() const {
    return m_simulation->scheduler.handled();
}

std::size_t Lab::messagesInFlight() const {
    return m_simulation->network.inFlight();
}

bool Lab::step() {
    return m_simulation->scheduler.step();
}

bool Lab::settle() {
    return m_simulation->scheduler.settle();
}

void Lab::runUntil(VirtualTime until) {
    QS_CHECK(until >= now());
    while (nextEventAt() && *nextEventAt() <= until)
        step();
    m_simulation->journal.setTime(until);
}

// --- Questions -----------------------------------------------------------------------------------------------------

bool Lab::alive(NodeId node) const {
    return m_simulation->nodes[node].process.has_value();
}
trace::Role Lab::role(NodeId node) const {
    const Computer& computer = m_simulation->nodes[node];
    return computer.process ? computer.process->status().role : trace::Role::Down;
}
bool Lab::frozen(NodeId node) const {
    return m_simulation->nodes[node].frozen;
}
bool Lab::poweredOff(NodeId node) const {
    return m_simulation->nodes[node].poweredOff;
}
bool Lab::canStart(NodeId node) const {
    const Computer& computer = m_simulation->nodes[node];
    return computer.process || computer.disk.problem().empty();
}
bool Lab::converged() const {
    if (config().protocol != Protocol::Eventual && !leader()) return false;
    std::optional<Held> held;
    for (const auto& [id, computer] : m_simulation->nodes.all()) {
        if (!computer.process) continue;
        const Held own = computer.process->held();
        if (!serving(id) || (held && *held != own)) return false;
        held = own;
    }
    return held.has_value();
}
bool Lab::linkCut(NodeId from, NodeId to) const {
    return m_simulation->network.isCut(from, to);
}
bool Lab::isCutOff(ConnectionId connection) const {
    return m_simulation->clientNetwork.isCutOff(connection);
}
Activity Lab::activity() const {
    using enum Activity::Kind;
    const Traffic& traffic = m_simulation->network.traffic();
    const auto isStoring = [](const auto& n) {
        return n.second.isRunning() && n.second.disk.busyWithMoreThanSessions();
    };
    const auto kind = [&] {
        if (traffic.electing > 0) return Electing;
        if (traffic.writing > 0) return Writing;
        if (std::ranges::any_of(m_simulation->nodes.all(), isStoring)) return Storing;
        return m_simulation->clientNetwork.traffic() > 0 ? Asking : None;
    };
    return {kind(), traffic.changes, m_simulation->peers.delivered()};
}

bool Lab::serving(NodeId node) const {
    const Computer& computer = m_simulation->nodes[node];
    return computer.isRunning() && computer.process->serving();
}

NodeId Lab::leader() const {
    return m_simulation->nodes.leader();
}

const tree::Tree* Lab::treeOf(NodeId node) const {
    const Computer& computer = m_simulation->nodes[node];
    return computer.process ? computer.process->tree() : nullptr;
}

std::vector<NodeId> Lab::nodes(const command::Selection& selection) const {
    const auto found = command::select(m_simulation->nodes.standing(), selection);
    return found ? *found : std::vector<NodeId>();
}

bool Lab::hasClient(const std::string& name) const {
    if (const ConnectionId outside = m_simulation->clientNetwork.externalConnection(name))
        return static_cast<bool>(m_simulation->clientNetwork.find(outside)->session);
    const SimClient* builtIn = m_simulation->clients.find(name);
    return builtIn && builtIn->connection && builtIn->machine.session();
}

std::vector<std::string> Lab::clients() const {
    std::vector<std::string> out;
    for (const auto& [name, client] : m_simulation->clients.all())
        if (hasClient(name)) out.push_back(name);
    for (const auto& [session, name] : m_simulation->clientNetwork.names())
        if (hasClient(name)) out.push_back(name);
    return out;
}

command::NameUse Lab::useOf(const std::string& name) const {
    const ClientNetwork& network = m_simulation->clientNetwork;
    return {m_simulation->clients.find(name) != nullptr, network.isExternal(name), network.faultOf(name)};
}

bool Lab::namesSession(SessionId session) const {
    return !m_simulation->clientNetwork.nameOf(session).empty();
}

std::string Lab::lockHolder() const {
    return m_simulation->clients.recipes().lockHolder();
}

std::string Lab::status() const {
    std::string out;
    for (const auto& [id, computer] : m_simulation->nodes.all()) {
        if (!out.empty()) out += "; ";
        out += computer.process ? computer.process->describe(computer.frozen) : tables().nameOf(id) + " down";
    }
    return out;
}

Result<Text> Lab::execute(const command::Command& command, trace::CommandSource source) {
    return executeCommand(*m_simulation, command, source);
}

}  // namespace qs::sim
