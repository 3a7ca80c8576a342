#include "app/cli/server_play.h"

#include <algorithm>

#include "app/backend/local/local_limits.h"
#include "engine/trace/command/select.h"

namespace qs::app {

namespace {

/// Time within which servers tell of what a command does to them at once, such as a crash.
constexpr VirtualTime EffectsWithin = VirtualTime::ofMs(30);

}  // namespace

/// The servers as a scenario sees them.
class ServerPlay::Servers final : public scenario::EnsembleProbe {
public:
    explicit Servers(const ServerPlay& play) : m_play(play) {}

    const trace::Tables& tables() const override { return m_play.m_tables; }
    std::vector<NodeId> nodes(const command::Selection& selection) const override {
        command::NodeRoles standing{m_play.m_setting.membership, leader(), {}, {}};
        for (const auto& [id, node] : m_play.m_state.nodes())
            if (node.alive && node.zab.role == trace::Role::Following) standing.following.insert(id);
        const auto found = command::select(standing, selection);
        return found ? *found : std::vector<NodeId>();
    }
    NodeId leader() const override { return m_play.m_state.leader(); }
    trace::Role role(NodeId node) const override {
        const NodeView& view = m_play.m_state.node(node);
        return view.alive ? view.zab.role : trace::Role::Down;
    }
    bool serving(NodeId node) const override {
        const NodeView& view = m_play.m_state.node(node);
        return view.alive && view.serving && !view.frozen;
    }
    const tree::Tree* treeOf(NodeId node) const override {
        const NodeView& view = m_play.m_state.node(node);
        return view.alive ? &view.tree : nullptr;
    }
    bool converged() const override {
        std::optional<trace::TxnRef> history;
        for (const auto& [id, node] : m_play.m_state.nodes()) {
            if (!node.alive) continue;
            if (!serving(id) || (history && *history != node.history)) return false;
            history = node.history;
        }
        return leader() && history;
    }
    bool hasClient(const std::string& name) const override {
        return std::ranges::any_of(m_play.m_state.clients(), [&](const auto& client) {
            const SessionId session = client.second.session;
            return session &&
                   (m_play.m_requests.externalName(session) == name || m_play.m_requests.clientOf(session) == name);
        });
    }
    std::vector<std::string> clients() const override {
        std::vector<std::string> out;
        for (const auto& [connection, client] : m_play.m_state.clients()) {
            if (!client.session) continue;
            const std::string& external = m_play.m_requests.externalName(client.session);
            const std::string& name = external.empty() ? m_play.m_requests.clientOf(client.session) : external;
            if (!name.empty()) out.push_back(name);
        }
        return out;
    }
    const PaxosRules& paxos() const override { return m_play.m_setting.paxos; }
    std::string status() const override {
        std::string out;
        for (const auto& [id, node] : m_play.m_state.nodes())
            out += (out.empty() ? "" : "; ") +
                   trace::formatNodeStatus(id, role(id), node.zab.epoch, node.logged, node.serving, node.frozen);
        return out;
    }

private:
    const ServerPlay& m_play;
};

ServerPlay::ServerPlay(scenario::Scenario scenario, const trace::EnsembleSettings& setting,
                       CommandDispatcher& dispatcher, Ended ended)
    : m_scenario(std::move(scenario)),
      m_setting(setting),
      m_dispatcher(dispatcher),
      m_ended(std::move(ended)),
      m_histories(setting.firstSequence),
      m_state(setting, m_tables, m_histories) {}

std::string ServerPlay::problemOf(const scenario::Scenario& scenario) {
    using namespace scenario;
    if (scenario.config.protocol != Protocol::Zab) return scenario.file + ": a local cluster supports only ZAB";
    command::Bindings names;  // the nodes behind the names make no difference here
    for (const Step& step : scenario.steps) {
        const std::string location = scenario.file + ":" + std::to_string(step.line) + ": ";
        if (const auto* leader = std::get_if<ExpectLeader>(&step.action)) names.emplace(leader->as, NodeId{1});
        if (const auto* doStep = std::get_if<Do>(&step.action)) {
            const auto command = command::parse(doStep->text, names);
            if (const Text why = command ? localRefusal(*command) : Text(); !why.empty()) return location + why.english;
        }
        const Action& action = step.action;
        if (std::holds_alternative<HandleEvents>(action))
            return location + "this step requires the simulator, because a local cluster runs in real time";
        if (std::holds_alternative<Ask>(action) || std::holds_alternative<Task>(action) ||
            std::holds_alternative<Explain>(action))
            return location + "lessons require the simulator, because a local cluster runs in real time";
    }
    return {};
}

void ServerPlay::begin() {
    m_begun = true;
    proceed();
}

void ServerPlay::take(const trace::Batch& batch) {
    m_tables.append(batch.texts, batch.txns);
    for (const trace::Record& record : batch.records) {
        m_clients.apply(record);
        m_requests.apply(record);
    }
    m_coming.insert(m_coming.end(), batch.records.begin(), batch.records.end());
    m_heardUpTo = std::max(m_heardUpTo, batch.endTime);
    if (!batch.checkers.empty()) m_checks = batch.checkers;
    proceed();
}

void ServerPlay::take(const client::NamedResponse& response) {
    m_evaluator.observe({response});
    proceed();
}

/// Whether the steps may look: the trace has told of their last command, and of its effects.
bool ServerPlay::isReady() const {
    return m_begun && !m_awaitingResponse && !m_executed && m_now >= m_effectsUpTo;
}

/// Shows the steps what has happened, one record after the other.
void ServerPlay::proceed() {
    while (!m_over) {
        if (isReady()) {
            if (!m_unseen.empty()) m_evaluator.observe(std::exchange(m_unseen, {}), m_tables);
            takeSteps();
        }
        if (m_over || (m_coming.empty() && m_now >= m_heardUpTo)) return;
        if (m_coming.empty()) {
            m_now = m_heardUpTo;
            continue;
        }
        const trace::Record record = m_coming.front();
        m_coming.pop_front();
        if (m_unseen.empty()) m_evaluator.resolveNodesBefore(nextOn(), Servers(*this));
        m_state.apply(record);
        m_unseen.push_back(record);
        m_now = std::max(m_now, record.at);
        noteDone(record);
    }
}

/// Notices when the trace tells of the command that was given. What it told before was before the command.
void ServerPlay::noteDone(const trace::Record& record) {
    const auto* issued = trace::as<trace::CommandIssued>(record);
    if (!issued || !m_executed || m_tables.text(issued->text) != *m_executed) return;
    m_executed.reset();
    m_effectsUpTo = record.at + EffectsWithin;
    m_evaluator.observe(std::exchange(m_unseen, {}), m_tables);
}

/// The `on` step that the next record can complete.
const scenario::On* ServerPlay::nextOn() const {
    for (std::size_t i = m_next; i < m_scenario.steps.size(); ++i)
        if (const auto* on = std::get_if<scenario::On>(&m_scenario.steps[i].action)) return on;
    return nullptr;
}

/// Takes steps until one has to wait.
void ServerPlay::takeSteps() {
    while (!m_over && m_next < m_scenario.steps.size()) {
        if (!std::exchange(m_started, true)) {
            m_stepStart = m_now;
            m_timesDone = 0;
        }
        if (attempt(m_scenario.steps[m_next].action) == Progress::Waiting || m_over) return;
        ++m_next;
        m_started = false;
    }
    if (!m_over) finish();
}

ServerPlay::Progress ServerPlay::attempt(const scenario::Action& action) {
    using namespace scenario;
    if (const auto* delay = std::get_if<Delay>(&action)) {
        const VirtualTime due = delay->absolute ? delay->time : m_stepStart + delay->time;
        return m_now >= due ? Progress::Done : Progress::Waiting;
    }
    if (const auto* doStep = std::get_if<Do>(&action)) return execute(*doStep);
    if (const auto* by = std::get_if<By>(&action)) m_source = by->source;
    if (!StepEvaluator::canEvaluate(action)) return Progress::Done;
    const auto done = m_evaluator.isDone(action, Servers(*this), m_checks);
    if (!done) {
        fail(done.error().text.english);
    } else if (!*done && isOver(timeoutOf(action))) {
        fail(m_evaluator.timeoutMessage(action, Servers(*this)));
    }
    return done && *done ? Progress::Done : Progress::Waiting;
}

ServerPlay::Progress ServerPlay::execute(const scenario::Do& step) {
    if (m_timesDone == step.times) return Progress::Done;
    const auto command = command::parse(step.text, m_evaluator.names());
    if (!command) {
        fail(step.text + ": " + command.error().message());
        return Progress::Waiting;
    }
    m_awaitingResponse = true;
    m_executed = command::formatRedacted(*command);
    m_dispatcher.execute(*command, m_source, [this, given = *command, text = step.text](bool ok, const Text& response) {
        if (m_over) return;
        m_awaitingResponse = false;
        if (!ok) return fail(scenario::withoutPassword(text) + ": " + response.english);
        ++m_timesDone;
        if (const auto* request = std::get_if<command::ClientRequest>(&given))
            m_evaluator.onRequestSent(request->client);
        proceed();
    });
    return Progress::Waiting;
}

void ServerPlay::fail(const std::string& why) {
    if (m_over) return;
    m_over = true;
    const std::string location = m_scenario.file + ":" + std::to_string(m_scenario.steps[m_next].line);
    m_ended({m_next, Error{location, why}, m_checks, m_evaluator.violations(m_checks), m_now, true});
}

void ServerPlay::finish() {
    m_over = true;
    m_ended({m_next, std::nullopt, m_checks, m_evaluator.violations(m_checks), m_now, true});
}

}  // namespace qs::app
