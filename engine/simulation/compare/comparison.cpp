#include "engine/simulation/compare/comparison.h"

#include <algorithm>
#include <iterator>

#include "engine/base/format.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::compare {

namespace {

/// The sides into which cut links divide the servers: within a side, each reaches another one in both directions. One
/// side: there is no such cut.
std::vector<NodeSet> sidesIn(const sim::Simulator& simulator) {
    std::vector<NodeSet> out;
    for (const NodeId node : simulator.membership().all().nodes()) {
        NodeSet side = NodeSet::of(node);
        const auto reaches = [&](const NodeSet& other) {
            return std::ranges::any_of(
                other.nodes(), [&](NodeId n) { return !simulator.linkCut(n, node) && !simulator.linkCut(node, n); });
        };
        for (const NodeSet& other : out)
            if (reaches(other)) side = side.unite(other);
        std::erase_if(out, [&](const NodeSet& other) { return !other.intersect(side).empty(); });
        out.push_back(side);
    }
    return out;
}

/// All registers exist before the workload begins, so a server that does not find one shows an old state.
Outcome outcomeOf(const client::NamedResponse& response, bool isWrite) {
    if (response.withdrawn) return Outcome::Withdrawn;
    if (response.connectionLoss) return Outcome::Unknown;
    const bool isOk = response.error == tree::ErrorCode::Ok || (response.error == tree::ErrorCode::NoNode && !isWrite);
    return isOk ? Outcome::Ok : Outcome::Failed;
}

/// Notes what a read has shown. Siblings stand on a line each, the newest first.
void showIn(Operation& read, const std::string& data) {
    std::size_t end = data.find('\n');
    read.value = data.substr(0, end);
    while (end != std::string::npos) {
        const std::size_t from = end + 1;
        end = data.find('\n', from);
        read.beside.push_back(data.substr(from, end == std::string::npos ? end : end - from));
    }
}

}  // namespace

System::System(const SystemPlan& plan)
    : m_plan(plan),
      m_simulator(plan.config),
      m_suite(m_simulator.setting()),
      m_lineage(plan.config.protocol == Protocol::Eventual && plan.config.eventual.rules.keepsSiblings),
      m_distances(plan.config.membership(), plan.config.latency) {
    collect();
}

/// Returns false if the Lab has refused the command.
bool System::give(const command::Command& command, const std::string& text) {
    const auto done = m_simulator.execute(command, trace::CommandSource::Scenario);
    if (!done) {
        m_refusals.push_back({m_simulator.now(), text, done.error().text});
        return false;
    }
    m_commands.emplace_back(m_simulator.now(), text);
    const auto* request = std::get_if<command::ClientRequest>(&command);
    const auto* start = std::get_if<command::ClientStart>(&command);
    if (request) ++m_requestCounts[request->client];
    if (start) m_clients.emplace(start->name, *start);
    if (!request && !start) m_changedAt = m_simulator.now();
    return true;
}

/// Lets the client of that request ask for something else about the same znode.
bool System::submitRequest(command::ClientVerb verb, const command::ClientRequest& like) {
    command::ClientRequest out;
    out.client = like.client;
    out.verb = verb;
    out.path = like.path;
    return give(out, command::format(out));
}

/// The client that reads at this server now. A read-only server takes no session of the ensemble. So there the program
/// of `reader` opens a second, read-only session, as with any ZooKeeper client. It keeps the first one, and returns to
/// it as soon as the server has a leader. Source: ZooKeeper 3.8.6 ReadOnlyZooKeeperServer.validateSession().
std::string System::readerNow(NodeId node, const std::string& reader) {
    std::string& second = m_second[node];
    if (m_readOnly.contains(node) && second.empty()) {
        command::ClientStart start = m_clients.at(reader);
        const std::string name = "local" + toString(node);  // ZooKeeper calls such a session local
        start.name = name;
        for (int number = 2; m_clients.contains(start.name); ++number)
            start.name = fmt::format("{}-{}", name, number);
        if (give(start, command::format(start))) second = start.name;
    } else if (!second.empty() && m_simulator.serving(node)) {
        command::ClientRequest close;
        close.client = std::exchange(second, {});
        close.verb = command::ClientVerb::Close;
        give(close, command::format(close));
    }
    return m_readOnly.contains(node) && !second.empty() ? second : reader;
}

/// A write waits for a read of its own if siblings are kept: it replaces only what its client has read.
void System::execute(const TimedCommand& entry) {
    const auto parsed = command::parse(entry.command);
    if (!parsed) {
        m_refusals.push_back({m_simulator.now(), entry.command, parsed.error().text});
        return;
    }
    command::Command command = *parsed;
    std::string text = entry.command;
    auto* request = std::get_if<command::ClientRequest>(&command);
    const bool begins = request && entry.begins;
    const bool isRead = begins && !entry.begins->isWrite;
    const bool readsFirst = begins && entry.begins->isWrite && m_lineage.keepsSiblings();
    if (isRead && m_plan.config.readOnly) {
        request->client = readerNow(entry.begins->node, request->client);
        text = command::format(command);
    }
    if (isRead && m_plan.syncsReads) submitRequest(command::ClientVerb::Sync, *request);
    if (!(readsFirst ? submitRequest(command::ClientVerb::Get, *request) : give(command, text))) return;
    noteSides();
    if (readsFirst) m_prepared[m_history.size()] = entry.command;
    if (begins) {
        m_open[{request->client, m_requestCounts[request->client]}] = m_history.size();
        m_history.push_back(*entry.begins);
        m_history.back().invokedAt = m_simulator.now();
    }
    noteStops();
    collect();
}

void System::noteStops() {
    for (const auto& [request, index] : m_open) {
        Operation& op = m_history[index];
        const bool runs = m_simulator.alive(op.node) && !m_simulator.frozen(op.node);
        if (!runs && op.stopped.isNever()) op.stopped = m_simulator.now();
    }
}

/// A cut that makes no sides, such as one in a single direction, counts as none.
void System::noteSides() {
    std::vector<NodeSet> sides = sidesIn(m_simulator);
    if (!m_cuts.empty() && m_cuts.back().until.isNever()) {
        if (m_cuts.back().sides == sides) return;
        const Writes still = atRiskWith(sides);
        std::ranges::copy_if(atRiskWith(m_cuts.back().sides), std::inserter(m_wereAtRisk, m_wereAtRisk.end()),
                             [&](const auto& write) { return !still.contains(write); });
        m_cuts.back().until = m_simulator.now();
    }
    if (sides.size() > 1) m_cuts.push_back({std::move(sides), m_simulator.now()});
}

std::size_t System::atRisk() const {
    Writes all = m_wereAtRisk;
    if (!m_cuts.empty() && m_cuts.back().until.isNever()) all.merge(atRiskWith(m_cuts.back().sides));
    return all.size();
}

void System::runUntil(VirtualTime until) {
    if (until <= m_simulator.now()) return;  // as in a scenario, nothing happens between two commands at one instant
    for (;;) {
        const std::optional<VirtualTime> next = m_simulator.nextEventAt();
        const bool isOver = !next || *next > until;
        if (!m_due.empty() && (isOver || *next > m_simulator.now())) {
            giveDue();
        } else if (isOver) {
            break;
        } else {
            m_simulator.step();
            processResponses();
        }
    }
    m_simulator.runUntil(until);
    collect();
}

/// A read whose sync was not done is over, whatever it shows.
void System::processResponses() {
    for (const client::NamedResponse& response : m_simulator.takeClientResponses()) {
        auto open = m_open.find({response.client, response.request});
        const bool isSync = open == m_open.end() && m_plan.syncsReads;
        if (isSync) open = m_open.find({response.client, response.request + 1});
        if (open == m_open.end()) continue;
        Operation& op = m_history[open->second];
        const Outcome outcome = outcomeOf(response, op.isWrite);
        if (isSync && (op.isWrite || outcome == Outcome::Ok)) continue;
        const bool waitedForRead = m_prepared.contains(open->second);
        if (waitedForRead && outcome == Outcome::Ok) {
            m_due.push_back(open->second);
            m_open.erase(open);
            continue;
        }
        if (waitedForRead) m_prepared.erase(open->second);
        op.outcome = waitedForRead ? Outcome::Withdrawn : outcome;
        op.ended = m_simulator.now();
        if (!op.isWrite && op.outcome == Outcome::Ok) showIn(op, response.data);
        m_open.erase(open);
    }
}

/// Gives the writes whose reads were answered at this instant.
void System::giveDue() {
    for (const std::size_t operation : std::exchange(m_due, {})) {
        const std::string text = m_prepared.extract(operation).mapped();
        const command::Command command = command::parse(text).value();
        const std::string client = std::get<command::ClientRequest>(command).client;
        if (give(command, text)) m_open[{client, m_requestCounts[client]}] = operation;
    }
}

void System::collect() {
    processResponses();
    trace::Batch batch = m_simulator.takeBatch();
    if (batch.records.empty()) return;
    m_suite.observe(batch, m_simulator.tables());
    m_lineage.take(batch, m_simulator.tables());
    m_distances.take(batch);
    for (const trace::Record& record : batch.records)
        m_readOnly.fold(record);
    m_checks = std::move(batch.checks);
    if (!m_firstViolation && !batch.violations.empty()) m_firstViolation = batch.violations.front();
    const auto move = [](auto& from, auto& to) { std::move(from.begin(), from.end(), std::back_inserter(to)); };
    move(batch.records, m_pending.records);
    move(batch.texts, m_pending.texts);
    move(batch.txns, m_pending.txns);
    move(batch.violations, m_pending.violations);
}

trace::Batch System::takeBatch() {
    m_pending.upTo = m_simulator.now();
    m_pending.checks = m_checks;
    return std::exchange(m_pending, {});
}

scenario::Scenario System::alone(VirtualTime until) const {
    const VirtualTime end = std::min(until, m_simulator.now());
    scenario::Scenario out;
    out.config = m_simulator.config();
    std::vector<scenario::Step> steps;
    VirtualTime last = VirtualTime::never();
    for (const auto& [at, text] : m_commands) {
        if (at > end) break;
        if (at != last) steps.push_back({0, 0, scenario::Delay{true, at}});
        steps.push_back({0, 0, scenario::Do{text, 1}});
        last = at;
    }
    if (last != end) steps.push_back({0, 0, scenario::Delay{true, end}});
    out.steps = std::move(steps);
    return out;
}

// --- All systems ---------------------------------------------------------------------------------------------------

Comparison::Comparison(const Plan& plan) : m_plan(plan), m_systems(plan.systems.begin(), plan.systems.end()) {
    const sim::SimulatorConfig& first = plan.systems.front().config;
    for (TimedCommand& entry : ordersOf(plan.load, first.membership().all().size(), first.seed, plan.end))
        m_orders.emplace(entry.at, std::move(entry));
    for (const TimedCommand& entry : plan.script)
        m_orders.emplace(entry.at, entry);
}

void Comparison::runUntil(VirtualTime until) {
    for (; !m_orders.empty() && m_orders.begin()->first <= until; m_orders.erase(m_orders.begin())) {
        const TimedCommand& entry = m_orders.begin()->second;
        for (System& system : m_systems) {
            system.runUntil(entry.at);
            system.execute(entry);
        }
    }
    for (System& system : m_systems)
        system.runUntil(until);
    m_now = until;
}

void Comparison::add(const TimedCommand& entry) {
    m_plan.script.insert(std::ranges::upper_bound(m_plan.script, entry.at, {}, &TimedCommand::at), entry);
    m_orders.emplace(entry.at, entry);
    runUntil(m_now);
}

/// Behind its begin, each command of the load begins an operation.
std::optional<std::string> Comparison::exceededLimit() const {
    constexpr auto Limit = sim::bounds::MaxMessagesInFlight;
    if (std::ranges::none_of(m_systems,
                             [](const System& system) { return system.simulator().messagesInFlight() > Limit; }))
        return std::nullopt;
    return fmt::format("the run exceeds the limit of {} messages in flight", Limit);
}

void Comparison::dropLater() {
    const auto isLater = [this](const TimedCommand& entry) { return entry.at > m_now && !entry.begins; };
    std::erase_if(m_plan.script, isLater);
    std::erase_if(m_orders, [&](const auto& entry) { return isLater(entry.second); });
}

}  // namespace qs::compare
