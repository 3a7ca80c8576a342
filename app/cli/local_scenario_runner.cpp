#include "app/cli/local_scenario_runner.h"

#include <algorithm>

#include "app/backend/local/unsupported_commands.h"
#include "engine/trace/command/select.h"

namespace qs::app {

namespace {

/// Time within which servers report a command's immediate effects, such as a crash.
constexpr VirtualTime MaxEffectDelay = VirtualTime::ofMs(30);

}  // namespace

/// Exposes the cluster's state to the scenario.
class LocalScenarioRunner::ClusterProbe final : public scenario::EnsembleProbe {
public:
    explicit ClusterProbe(const LocalScenarioRunner& runner) : m_runner(runner) {}

    const trace::Tables& tables() const override { return m_runner.m_tables; }
    std::vector<NodeId> nodes(const command::NodeSelection& selection) const override {
        command::NodeRoles roles{m_runner.m_settings.membership, leader(), {}, {}};
        for (const auto& [id, node] : m_runner.m_state.nodes())
            if (node.isAlive && node.zab.role == trace::Role::Following) roles.followers.insert(id);
        const auto found = command::select(roles, selection);
        return found ? *found : std::vector<NodeId>();
    }
    NodeId leader() const override { return m_runner.m_state.leader(); }
    trace::Role role(NodeId node) const override {
        const NodeState& view = m_runner.m_state.node(node);
        return view.isAlive ? view.zab.role : trace::Role::Down;
    }
    bool serving(NodeId node) const override {
        const NodeState& view = m_runner.m_state.node(node);
        return view.isAlive && view.isServing && !view.isFrozen;
    }
    const tree::Tree* treeOf(NodeId node) const override {
        const NodeState& view = m_runner.m_state.node(node);
        return view.isAlive ? &view.tree : nullptr;
    }
    bool converged() const override {
        std::optional<trace::TxnRef> history;
        for (const auto& [id, node] : m_runner.m_state.nodes()) {
            if (!node.isAlive) continue;
            if (!serving(id) || (history && *history != node.lastAppliedTxn)) return false;
            history = node.lastAppliedTxn;
        }
        return leader() && history;
    }
    bool hasClient(const std::string& name) const override {
        return std::ranges::any_of(m_runner.m_state.clients(), [&](const auto& client) {
            const SessionId session = client.second.session;
            return session && (m_runner.m_requests.externalName(session) == name ||
                               m_runner.m_requests.builtInClientNameOf(session) == name);
        });
    }
    std::vector<std::string> clientNames() const override {
        std::vector<std::string> out;
        for (const auto& [connection, client] : m_runner.m_state.clients()) {
            if (!client.session) continue;
            const std::string& external = m_runner.m_requests.externalName(client.session);
            const std::string& name =
                external.empty() ? m_runner.m_requests.builtInClientNameOf(client.session) : external;
            if (!name.empty()) out.push_back(name);
        }
        return out;
    }
    const PaxosRules& paxosRules() const override { return m_runner.m_settings.paxosRules; }
    std::string status() const override {
        std::string out;
        for (const auto& [id, node] : m_runner.m_state.nodes())
            out += (out.empty() ? "" : "; ") + m_runner.m_state.statusLine(id);
        return out;
    }

private:
    const LocalScenarioRunner& m_runner;
};

LocalScenarioRunner::LocalScenarioRunner(scenario::Scenario scenario, const trace::EnsembleSettings& settings,
                                         CommandDispatcher& dispatcher, FinishedCallback onFinished)
    : m_scenario(std::move(scenario)),
      m_settings(settings),
      m_dispatcher(dispatcher),
      m_onFinished(std::move(onFinished)),
      m_histories(settings.firstSequenceNumber),
      m_state(settings, m_tables, m_histories) {}

std::string LocalScenarioRunner::validate(const scenario::Scenario& scenario) {
    using namespace scenario;
    if (!traitsOf(scenario.config.protocol).hasLeader)
        return scenario.file + ": a local cluster supports only ZAB and Multi-Paxos";
    command::NodeBindings names;  // Validation needs only the bound names, so the node IDs are arbitrary.
    for (const ScenarioStep& step : scenario.steps) {
        const std::string location = scenario.file + ":" + std::to_string(step.line) + ": ";
        if (const auto* leader = std::get_if<ExpectLeader>(&step.action))
            names.emplace(leader->leaderBindingName, NodeId{1});
        if (const auto* doStep = std::get_if<RunCommand>(&step.action)) {
            const auto command = command::parse(doStep->text, names);
            if (const Text reason = command ? localUnsupportedReason(*command) : Text(); !reason.empty())
                return location + reason.english;
        }
        const StepAction& action = step.action;
        if (std::holds_alternative<HandleEvents>(action))
            return location + "this step requires the simulator, because a local cluster runs in real time";
        if (std::holds_alternative<AskQuestion>(action) || std::holds_alternative<AssignTask>(action) ||
            std::holds_alternative<ShowExplanation>(action))
            return location + "lessons require the simulator, because a local cluster runs in real time";
    }
    return {};
}

void LocalScenarioRunner::startSteps() {
    m_running = true;
    proceed();
}

void LocalScenarioRunner::observe(const trace::Batch& batch) {
    m_tables.append(batch.texts, batch.txns);
    for (const trace::Record& record : batch.records) {
        m_clients.apply(record);
        m_requests.apply(record);
    }
    m_queued.insert(m_queued.end(), batch.records.begin(), batch.records.end());
    m_receivedUpTo = std::max(m_receivedUpTo, batch.endTime);
    if (!batch.checkerStatuses.empty()) m_checks = batch.checkerStatuses;
    proceed();
}

void LocalScenarioRunner::observe(const client::ResponseWithClientName& response) {
    m_evaluator.observe({response});
    proceed();
}

/// Returns true once the trace contains the last command and its effects, so that the next step can run.
bool LocalScenarioRunner::isReady() const {
    return m_running && !m_awaitingResponse && !m_executed && m_now >= m_effectsUpTo;
}

/// Feeds the records to the steps one at a time.
void LocalScenarioRunner::proceed() {
    while (!m_finished) {
        if (isReady()) {
            if (!m_unseen.empty()) m_evaluator.observe(std::exchange(m_unseen, {}), m_tables);
            runSteps();
        }
        if (m_finished || (m_queued.empty() && m_now >= m_receivedUpTo)) return;
        if (m_queued.empty()) {
            m_now = m_receivedUpTo;
            continue;
        }
        const trace::Record record = m_queued.front();
        m_queued.pop_front();
        if (m_unseen.empty()) m_evaluator.resolveNodesBeforeEvent(nextOn(), ClusterProbe(*this));
        m_state.apply(record);
        m_unseen.push_back(record);
        m_now = std::max(m_now, record.at);
        checkCommandIssued(record);
    }
}

/// Checks whether the record shows that the pending command was issued. All earlier records describe the state before
/// the command.
void LocalScenarioRunner::checkCommandIssued(const trace::Record& record) {
    const auto* issued = trace::as<trace::CommandIssued>(record);
    if (!issued || !m_executed || m_tables.text(issued->text) != *m_executed) return;
    m_executed.reset();
    m_effectsUpTo = record.at + MaxEffectDelay;
    m_evaluator.observe(std::exchange(m_unseen, {}), m_tables);
}

/// Returns the `on` step that the next record could complete.
const scenario::WaitForEvent* LocalScenarioRunner::nextOn() const {
    for (std::size_t i = m_next; i < m_scenario.steps.size(); ++i)
        if (const auto* on = std::get_if<scenario::WaitForEvent>(&m_scenario.steps[i].action)) return on;
    return nullptr;
}

/// Runs steps until one has to wait.
void LocalScenarioRunner::runSteps() {
    while (!m_finished && m_next < m_scenario.steps.size()) {
        if (!std::exchange(m_started, true)) {
            m_stepStart = m_now;
            m_timesDone = 0;
        }
        if (attempt(m_scenario.steps[m_next].action) == Progress::Waiting || m_finished) return;
        ++m_next;
        m_started = false;
    }
    if (!m_finished) finish();
}

LocalScenarioRunner::Progress LocalScenarioRunner::attempt(const scenario::StepAction& action) {
    using namespace scenario;
    if (const auto* delay = std::get_if<DelayStep>(&action)) {
        const VirtualTime due = delay->isAbsolute ? delay->time : m_stepStart + delay->time;
        return m_now >= due ? Progress::Done : Progress::Waiting;
    }
    if (const auto* doStep = std::get_if<RunCommand>(&action)) return execute(*doStep);
    if (const auto* by = std::get_if<SetCommandSource>(&action)) m_source = by->source;
    if (!StepEvaluator::canEvaluate(action)) return Progress::Done;
    const auto done = m_evaluator.isDone(action, ClusterProbe(*this), m_checks);
    if (!done) {
        fail(done.error().text.english);
    } else if (!*done && hasTimedOut(timeoutOf(action))) {
        fail(m_evaluator.timeoutMessage(action, ClusterProbe(*this)));
    }
    return done && *done ? Progress::Done : Progress::Waiting;
}

LocalScenarioRunner::Progress LocalScenarioRunner::execute(const scenario::RunCommand& step) {
    if (m_timesDone == step.repeatCount) return Progress::Done;
    const auto command = command::parse(step.text, m_evaluator.bindings());
    if (!command) {
        fail(step.text + ": " + command.error().message());
        return Progress::Waiting;
    }
    m_awaitingResponse = true;
    m_executed = command::formatRedacted(*command);
    m_dispatcher.execute(*command, m_source, [this, given = *command, text = step.text](bool ok, const Text& response) {
        if (m_finished) return;
        m_awaitingResponse = false;
        if (!ok) return fail(scenario::withoutPassword(text) + ": " + response.english);
        ++m_timesDone;
        if (const auto* request = std::get_if<command::ClientRequest>(&given))
            m_evaluator.onRequestSent(request->client);
        proceed();
    });
    return Progress::Waiting;
}

void LocalScenarioRunner::fail(const std::string& reason) {
    if (m_finished) return;
    m_finished = true;
    const std::string location = m_scenario.file + ":" + std::to_string(m_scenario.steps[m_next].line);
    m_onFinished(
        {m_next, Error{location, reason}, m_checks, m_evaluator.unexpectedViolationCount(m_checks), m_now, true});
}

void LocalScenarioRunner::finish() {
    m_finished = true;
    m_onFinished({m_next, std::nullopt, m_checks, m_evaluator.unexpectedViolationCount(m_checks), m_now, true});
}

}  // namespace qs::app
