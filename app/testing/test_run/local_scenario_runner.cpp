#include "app/testing/test_run/local_scenario_runner.h"

#include <algorithm>
#include <array>

#include "app/backend/local/unsupported_commands.h"
#include "app/common/monotonic_clock.h"
#include "engine/base/format.h"
#include "engine/trace/command/select.h"

namespace qs::testing {

using control::SetTrigger;
using model::NodeState;
using scenario::StepAction;
using scenario::StepList;
using scenario::WaitForEvent;

namespace {

/// A server that has just started acknowledges nothing until it has read its data.
constexpr std::chrono::seconds BarrierTimeout{60};
/// A trigger is armed this long before a preceding delay ends. An armed trigger can slow the servers down.
constexpr VirtualTime TriggerLead = VirtualTime::ofMs(500);
constexpr VirtualTime PauseTimeout = VirtualTime::ofMs(2000);
constexpr std::size_t MaxModelBytes = 32UZ << 20U;

/// Returns true if a command follows the `on` step at `index` before any time passes.
bool precedesCommand(const StepList& steps, std::size_t index) {
    using namespace scenario;
    for (std::size_t i = index + 1; i < steps.size(); ++i) {
        if (isOneOf<RunCommand>(steps[i].action)) return true;
        if (isOneOf<DelayStep, WaitForEvent>(steps[i].action)) return false;
    }
    return false;
}

template <class Command>
bool isCommand(const StepList& steps, std::size_t index) {
    if (index >= steps.size()) return false;
    const auto* step = std::get_if<scenario::RunCommand>(&steps[index].action);
    if (!step) return false;

    const auto command = command::parse(step->text);
    return command && isOneOf<Command>(*command);
}

/// Returns true if the step at `index` waits for a client, and the next one arms a fault. The client's first request
/// would otherwise be over before the command takes effect.
bool mayHitFirstRequest(const StepList& steps, std::size_t index) {
    if (!isOneOf<scenario::WaitForClient>(steps[index].action)) return false;
    return isCommand<command::DropResponse>(steps, index + 1) || isCommand<command::Inject>(steps, index + 1);
}

/// Returns true for `expect injected`. The trace shows that the fault has fired before the servers have carried it out.
bool awaitsInjection(const StepAction& action) {
    const auto* expected = std::get_if<scenario::ExpectProgram>(&action);
    return expected && expected->condition == scenario::ExpectProgram::Condition::Injected;
}

/// Returns the types of the records that can complete the step (see scenario::StepEvaluator). A server cannot pause
/// after its own death, and has nothing left to do at that point.
const char* recordTypesOf(const WaitForEvent& on) {
    using enum WaitForEvent::EventKind;
    switch (on.eventKind) {
        case Proposed:
            return "Proposed,SlotProposed";
        case Logged:
            return "TxnLogged";
        case Durable:
            return "Persisted,SlotAccepted";
        case Acked:
            return "Persisted,MessageReceived";
        case Committed:
            return "Committed";
        case Applied:
            return "Applied";
        case Sent:
            return "MessageSent";
        case Received:
            return "MessageReceived";
        case Looking:
            return "RoleChanged";
        case Established:
            return "EpochEstablished,RoleChanged";
        case Serving:
            return "ServingStarted";
        case Snapshot:
            return "SnapshotStarted";
        case Promised:
            return "BallotPromised";
        case Accepted:
            return "ValueAccepted";
        case Chosen:
            return "ValueChosen";
        case Learned:
            return "ValueLearned";
        case Died:
            break;
    }
    return "";
}

/// Returns true if the step at `index` is an `on` step at whose event the servers must pause for a command.
bool needsPause(const StepList& steps, std::size_t index) {
    const auto* on = std::get_if<WaitForEvent>(&steps[index].action);
    if (!on) return false;

    const bool canPause = *recordTypesOf(*on) != '\0';
    return canPause && precedesCommand(steps, index);
}

SetTrigger triggerFor(const WaitForEvent& on) {
    using enum WaitForEvent::EventKind;
    SetTrigger out;
    out.events = recordTypesOf(on);
    out.sendsToPeersFirst = on.eventKind == Sent;

    const auto kind = on.eventKind == Acked ? MessageKind::Ack : on.messageKind;
    if (kind) out.messageKind = fmt::format("{}", *kind);

    // Without the path, the servers only pause more often.
    if (on.path.size() <= SetTrigger::MaxPathBytes) out.path = on.path;
    return out;
}

/// Returns the name of a setting of the `ensemble` line that the servers lack, or null if the line uses none.
const char* unsupportedSetting(const simulator::SimulatorConfig& config, bool isApache) {
    const simulator::SimulatorConfig defaults;
    if (config.variant != defaults.variant) return config.variant.isBasic() ? "basic" : "without";
    if (config.zxidCounterAtEpochStart != defaults.zxidCounterAtEpochStart) return "startCounter";
    if (config.initialSequenceNumber != defaults.initialSequenceNumber) return "firstSequence";
    if (config.commitLogCount != defaults.commitLogCount) return "commitLogCount";
    if (config.bandwidth != defaults.bandwidth) return "bandwidth";
    if (config.sliceBudget != defaults.sliceBudget) return "slice";
    if (config.isReconfigEnabled != defaults.isReconfigEnabled) return "reconfigEnabled";
    if (isApache && config.isReadOnlyModeEnabled) return "readonly";
    if (isApache && config.finalizeWait != defaults.finalizeWait) return "finalizeWait";
    return nullptr;
}

/// Returns why a local cluster cannot play the step at `index`, or an empty text if it can.
Text unsupportedStepReason(const StepList& steps, std::size_t index, const command::NodeBindings& names,
                           const trace::Coverage& coverage) {
    using namespace scenario;
    const StepAction& action = steps[index].action;
    if (const auto* step = std::get_if<RunCommand>(&action)) {
        const auto command = command::parse(step->text, names);
        return command ? backend::localUnsupportedReason(*command, coverage) : Text();
    }

    const auto* on = std::get_if<WaitForEvent>(&action);
    const bool awaitsSnapshot = on && on->eventKind == WaitForEvent::EventKind::Snapshot;
    if (awaitsSnapshot && precedesCommand(steps, index))
        return "this trigger requires the simulator, because a server cannot pause its snapshot";
    if (awaitsSnapshot && coverage.disk != trace::Evidence::Recorded)
        return "the snapshots of Apache ZooKeeper are not observable";

    if (isOneOf<HandleEvents>(action))
        return "this step requires the simulator, because a local cluster runs in real time";
    if (isOneOf<AskQuestion, AssignTask, ShowExplanation>(action))
        return "lessons require the simulator, because a local cluster runs in real time";
    return {};
}

}  // namespace

/// Exposes the cluster's state to the scenario.
class LocalScenarioRunner::ClusterProbe final : public scenario::EnsembleProbe {
public:
    explicit ClusterProbe(const LocalScenarioRunner& runner) : m_model(*runner.m_model), m_runner(runner) {}

    const trace::Tables& tables() const override { return m_model.tables; }
    std::vector<NodeId> nodes(const command::NodeSelection& selection) const override {
        command::NodeRoles roles{m_model.state.membership(), leader(), {}, {}};
        roles.sites = m_model.state.sites();
        for (const auto& [id, node] : m_model.state.nodes()) {
            if (node.isAlive && node.role == trace::Role::Following) roles.followers.insert(id);
            if (!node.isAlive || node.isFrozen) roles.stopped.insert(id);
        }

        const auto found = command::select(roles, selection);
        return found ? *found : std::vector<NodeId>();
    }
    NodeId leader() const override { return m_model.state.leader(); }
    NodeSet voters() const override { return m_model.state.membership().voters; }
    bool toleratesSiteFailure() const override {
        return m_model.state.sites().toleratesSiteFailure(m_model.state.membership());
    }
    trace::Role role(NodeId node) const override {
        const NodeState& view = m_model.state.node(node);
        return view.isAlive ? view.role : trace::Role::Down;
    }
    bool serving(NodeId node) const override {
        const NodeState& view = m_model.state.node(node);
        return view.isAlive && view.isServing && !view.isFrozen;
    }
    const tree::Tree* treeOf(NodeId node) const override {
        const NodeState& view = m_model.state.node(node);
        return view.isAlive ? &view.tree : nullptr;
    }
    bool converged() const override {
        if (!leader()) return false;
        const NodeState& leading = m_model.state.node(leader());
        for (const auto& [id, node] : m_model.state.nodes())
            if (node.isAlive && (!serving(id) || !hasSameHistory(node, leading))) return false;
        return true;
    }
    bool hasClient(const std::string& name) const override {
        for (const auto& [connection, client] : m_model.state.clients())
            if (!name.empty() && m_model.directory.ownerOf(client.session).label == name) return true;

        const Result<std::string> client = m_runner.m_program.resolveName(name);
        return client && std::ranges::contains(clientNames(), *client);
    }
    std::vector<std::string> clientNames() const override {
        std::vector<std::string> out;
        for (const auto& [connection, client] : m_model.state.clients()) {
            if (!client.session) continue;
            std::string name = nameOf(client.session);
            if (!name.empty()) out.push_back(std::move(name));
        }
        return out;
    }
    Result<bool> holds(const scenario::ExpectProgram& step) const override {
        return m_runner.m_program.holds(step, m_runner.m_now);
    }
    Result<NodeSet> serversThatLogged(const std::string& text) const override {
        NodeSet out;
        for (const auto& [id, node] : m_model.state.nodes())
            if (m_runner.m_logs->hasLogged(id, text)) out.insert(id);
        return out;
    }
    const PaxosRules& paxosRules() const override { return m_runner.m_settings.paxosRules; }
    std::string status() const override {
        std::string out;
        for (const auto& [id, node] : m_model.state.nodes())
            out += (out.empty() ? "" : "; ") + m_model.state.statusLine(id);
        return out;
    }

private:
    /// Returns an empty string if the session has no name. A client of somebody else gets a name that no step can use.
    std::string nameOf(SessionId session) const {
        const std::string& external = m_model.requests.externalName(session);
        if (external.empty()) return m_model.requests.builtInClientNameOf(session);

        const bool isEarlier = m_runner.m_earlierSessions.contains(session);
        const bool isOtherProgram = m_runner.m_seesOnlyProgram && !command::isProgramName(external);
        if (isEarlier || isOtherProgram) return external + " (not part of this run)";
        return external;
    }

    bool hasSameHistory(const NodeState& a, const NodeState& b) const {
        if (a.lastAppliedTxn == b.lastAppliedTxn) return true;

        // An Apache server that restarts before the first write reports the start of its epoch, and the others 0:0.
        const auto hasNoWrite = [this](const NodeState& node) {
            return tables().zxid(node.lastAppliedTxn).counter() == 0;
        };
        return hasNoWrite(a) && hasNoWrite(b) && a.tree.digest() == b.tree.digest();
    }

    const Model& m_model;
    const LocalScenarioRunner& m_runner;
};

LocalScenarioRunner::LocalScenarioRunner(const trace::EnsembleSettings& settings, backend::BackendHandle& backend,
                                         backend::CommandDispatcher& dispatcher, ProgramAccess program,
                                         FinishedCallback onFinished)
    : m_settings(settings),
      m_backend(backend),
      m_dispatcher(dispatcher),
      m_program(std::move(program)),
      m_onFinished(std::move(onFinished)) {}

Result<void> LocalScenarioRunner::validate(const scenario::Scenario& scenario, const trace::Coverage& coverage) {
    using namespace scenario;
    if (!traitsOf(scenario.config.protocol).hasLeader)
        return Error{scenario.file,
                     "a local cluster requires the protocol " + protocolKeywords(&ProtocolTraits::hasLeader)};

    if (!scenario.config.given.empty()) return Error{scenario.file, "a given state requires the simulator"};
    if (const char* setting = unsupportedSetting(scenario.config, !coverage.isComplete()))
        return Error{scenario.file,
                     fmt::format("this cluster does not support {}= in the ensemble line; use the simulator", setting)};

    command::NodeBindings names;  // Validation needs only the bound names, so the node IDs are arbitrary.
    for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
        const ScenarioStep& step = scenario.steps[i];
        if (const auto* leader = std::get_if<ExpectLeader>(&step.action))
            names.emplace(leader->leaderBindingName, NodeId{1});

        const Text reason = unsupportedStepReason(scenario.steps, i, names, coverage);
        if (!reason.empty()) return Error{scenario.file + ":" + std::to_string(step.line), reason};
    }
    return {};
}

VirtualTime LocalScenarioRunner::present() const {
    return monotonicNow() - m_backend.backend().clockOrigin().value_or(monotonicNow());
}

void LocalScenarioRunner::play(scenario::Scenario steps, std::function<void()> onStarted) {
    m_scenario = std::move(steps);
    m_onStarted = std::move(onStarted);
    m_next = 0;
    m_stepEndTimes.clear();
    m_timesDone = 0;
    m_started = false;
    m_isPlaying = true;
    awaitEffects();
}

void LocalScenarioRunner::awaitEffects() {
    ++m_pendingBarriers;
    requestBarrier(QDeadlineTimer(BarrierTimeout));
}

void LocalScenarioRunner::requestBarrier(QDeadlineTimer deadline) {
    m_dispatcher.awaitServers([this, deadline](bool ok, const Text& response) {
        const bool isServerLate = ok && !response.empty();
        if (isServerLate && m_isPlaying && !deadline.hasExpired()) return requestBarrier(deadline);

        --m_pendingBarriers;
        if (!ok) return fail(response.english);
        if (isServerLate)
            return fail(fmt::format("{} has not responded for {} s", response.english, BarrierTimeout.count()));

        m_effectsUpTo = present();
        proceed();
    });
}

void LocalScenarioRunner::onServerPaused(NodeId server, VirtualTime time) {
    if (m_trigger.events.empty()) return;  // Disarming has resumed the server.
    m_paused[server] = time;
    proceed();
}

void LocalScenarioRunner::follow(trace::Recording& recording, const std::vector<trace::CheckerStatus>& checks) {
    m_checks = checks;
    if (!m_model) m_model.emplace(m_settings, recording, recording.firstSegment());

    std::size_t segment = m_model->window.currentSegment();
    readUpTo(segment);
    while (segment != recording.lastSegment()) {
        ++segment;
        const bool hasGap = m_model->window.isOvertaken() || m_model->window.error();
        if (hasGap) {
            segment = std::max(segment, recording.firstSegment());
            m_queued.clear();
            m_unseen.clear();
        }

        // Waiting records refer to the tables of the model.
        const bool hasWaitingRecords = !m_queued.empty() || !m_unseen.empty();
        const bool shouldShrink = !hasWaitingRecords && m_model->window.estimatedBytes() > MaxModelBytes;
        if (hasGap || shouldShrink) m_model.emplace(m_settings, recording, segment);
        readUpTo(segment);
    }
}

void LocalScenarioRunner::readUpTo(std::size_t segment) {
    const trace::WindowPart part = m_model->window.read(SIZE_MAX, segment);
    const trace::Batch& batch = part.batch;
    m_model->tables.append(batch);
    if (part.checkpoint) restore(*part.checkpoint);

    for (const trace::Record& record : batch.records) {
        m_model->clients.apply(record);
        m_model->requests.apply(record);
    }

    m_queued.append_range(batch.records);
    m_receivedUpTo = std::max(m_receivedUpTo, batch.endTime);
    proceed();
}

void LocalScenarioRunner::restore(const trace::Checkpoint& checkpoint) {
    m_model->tables.parseCommands(checkpoint.retained);

    const std::array<analysis::Projection*, 3> projections{&m_model->state, &m_model->clients, &m_model->requests};
    for (const trace::Record& record : checkpoint.retained)
        for (analysis::Projection* projection : projections)
            projection->apply(record);
    for (analysis::Projection* projection : projections)
        if (checkpoint.lastSeq != 0) projection->restore(checkpoint);
    m_evaluator.restore(checkpoint, m_model->tables);
}

void LocalScenarioRunner::observe(const client::ResponseWithClientName& response) {
    m_evaluator.observe({response});
    proceed();
}

/// Returns true once the trace contains the last command and its effects, so that the next step can run.
bool LocalScenarioRunner::isReady() const {
    const bool hasEffects = !m_executed && m_pendingBarriers == 0 && m_now >= m_effectsUpTo;
    return m_isPlaying && !m_awaitingResponse && hasEffects;
}

void LocalScenarioRunner::ignoreEarlierHistory(VirtualTime start, bool hasProgram) {
    m_runStart = start;
    m_forgetsHistory = true;
    m_seesOnlyProgram = hasProgram;
}

std::set<std::string> LocalScenarioRunner::otherPrograms() const {
    if (!m_model) return {};

    std::set<std::string> out;
    for (const auto& [connection, client] : m_model->state.clients()) {
        const std::string& name = m_model->requests.externalName(client.session);
        if (!name.empty() && !command::isProgramName(name)) out.insert(name);
    }
    return out;
}

void LocalScenarioRunner::forgetHistory() {
    m_forgetsHistory = false;
    m_evaluator.forgetPastEvents();
    for (const auto& [connection, client] : m_model->state.clients())
        m_earlierSessions.insert(client.session);
}

/// Feeds the records to the steps one at a time.
void LocalScenarioRunner::proceed() {
    while (m_model) {
        showUnseenRecords();
        if (m_forgetsHistory && m_now >= m_runStart) forgetHistory();
        if (isReady()) runSteps();
        if (isReady() && !m_unseen.empty()) continue;

        if (!m_queued.empty()) {
            applyNextRecord();
        } else if (m_now < m_receivedUpTo) {
            m_now = m_receivedUpTo;
        } else {
            return resumeServers();
        }
    }
}

/// A step that is ready gets one record, so that an `on` step stops at its event. If no step has started, the records
/// are history.
void LocalScenarioRunner::showUnseenRecords() {
    if (m_unseen.empty()) return;

    const bool hasStarted = m_isPlaying && !m_onStarted;
    if (!hasStarted) return observeUnseen(m_unseen.size());
    if (isReady()) observeUnseen(1);
}

void LocalScenarioRunner::applyNextRecord() {
    const trace::Record record = m_queued.front();
    m_queued.pop_front();

    if (m_unseen.empty()) m_evaluator.resolveNodesBeforeEvent(nextOn(), ClusterProbe(*this));
    m_model->state.apply(record);
    m_unseen.push_back(record);
    m_now = std::max(m_now, record.at);
    checkCommandIssued(record);
}

/// Checks whether the record shows that the pending command was issued. All earlier records describe the state before
/// the command.
void LocalScenarioRunner::checkCommandIssued(const trace::Record& record) {
    const auto* issued = trace::as<trace::CommandIssued>(record);
    if (!issued || !m_executed) return;

    // The trace has the client's name instead of a label or a session ID.
    command::Command expected = *m_executed;
    const auto& recorded = m_model->tables.command(*issued);
    const std::string* name = recorded ? command::clientFieldOf(*recorded) : nullptr;
    if (name && command::clientFieldOf(expected)) expected = command::withClient(expected, *name);
    if (m_model->tables.text(issued->text) != command::formatRedacted(expected)) return;

    m_executed.reset();
    observeUnseen(m_unseen.size());
}

void LocalScenarioRunner::observeUnseen(std::size_t count) {
    const auto end = m_unseen.begin() + static_cast<std::ptrdiff_t>(count);
    m_evaluator.observe({m_unseen.begin(), end}, m_model->tables);
    m_unseen.erase(m_unseen.begin(), end);
}

/// Returns the `on` step that the next record could complete.
const WaitForEvent* LocalScenarioRunner::nextOn() const {
    for (std::size_t i = m_next; i < m_scenario.steps.size(); ++i)
        if (const auto* on = std::get_if<WaitForEvent>(&m_scenario.steps[i].action)) return on;
    return nullptr;
}

// --- Triggers

VirtualTime LocalScenarioRunner::dueTime(const scenario::DelayStep& delay, VirtualTime start) const {
    return (delay.isAbsolute ? m_runStart : start) + delay.time;
}

/// Returns the trigger of the next `on` step that precedes a command, unless a delay keeps that step far away.
SetTrigger LocalScenarioRunner::nextTrigger() const {
    for (std::size_t i = m_next; i < m_scenario.steps.size(); ++i) {
        const StepAction& action = m_scenario.steps[i].action;
        if (const auto* delay = std::get_if<scenario::DelayStep>(&action)) {
            const bool isRunning = i == m_next && m_started;
            const VirtualTime due = dueTime(*delay, isRunning ? m_stepStart : m_now);
            if (due > m_now + TriggerLead) break;
        }

        if (needsPause(m_scenario.steps, i)) return triggerFor(std::get<WaitForEvent>(action));
        if (mayHitFirstRequest(m_scenario.steps, i)) return {.events = "SessionOpened", .messageKind = {}, .path = {}};
    }
    return {};
}

bool LocalScenarioRunner::updateTrigger(const SetTrigger& trigger) {
    if (m_trigger == trigger) return false;
    m_trigger = trigger;

    if (trigger.events.empty()) {
        m_paused.clear();
        m_dispatcher.call(&backend::TriggerControl::setTrigger, trigger);
        return false;
    }

    m_awaitingResponse = true;
    m_dispatcher.call(&backend::TriggerControl::setTrigger, trigger, [this](bool ok, const Text& response) {
        m_awaitingResponse = false;
        if (!ok) fail("cannot arm the trigger: " + response.english);
        proceed();
    });
    return true;
}

/// Never disarms, because that would resume a paused server. That is left to resumeServers().
bool LocalScenarioRunner::armNextTrigger() {
    const SetTrigger trigger = nextTrigger();
    if (trigger.events.empty()) return false;
    return updateTrigger(trigger);
}

/// Resumes the servers whose pause the steps have passed without running a command.
void LocalScenarioRunner::resumeServers() {
    const bool mayNeedPause = !isReady() || m_onStarted || m_matchedAt;
    if (mayNeedPause) return;
    const bool isArming = updateTrigger(nextTrigger());
    if (isArming) return;

    for (const auto& [server, pausedAt] : std::map(m_paused)) {
        if (pausedAt > m_now) continue;
        m_backend.call(&backend::TriggerControl::resumeServer, server);
        m_paused.erase(server);
    }
}

LocalScenarioRunner::Progress LocalScenarioRunner::awaitPause() {
    if (!m_paused.empty()) {
        m_matchedAt.reset();
        return Progress::Done;
    }

    if (m_now >= *m_matchedAt + PauseTimeout) fail("the event occurred before its trigger was armed");
    return Progress::Waiting;
}

// --- Steps

/// Arms what must be in place before a program starts, and then calls m_onStarted.
LocalScenarioRunner::Progress LocalScenarioRunner::start() {
    if (armNextTrigger()) return Progress::Waiting;

    const bool beginsWithInject = m_next == 0 && isCommand<command::Inject>(m_scenario.steps, 0);
    if (beginsWithInject) {
        if (attempt(m_scenario.steps[0].action) == Progress::Waiting) return Progress::Waiting;
        ++m_next;
    }

    m_evaluator.observe({}, m_model->tables);  // An earlier event must not complete an `on` step.
    const std::function<void()> onStarted = std::exchange(m_onStarted, {});
    onStarted();
    return Progress::Done;
}

/// Runs steps until one has to wait.
void LocalScenarioRunner::runSteps() {
    if (m_onStarted && start() == Progress::Waiting) return;

    while (m_next < m_scenario.steps.size()) {
        const StepAction& action = m_scenario.steps[m_next].action;
        if (isOneOf<scenario::RunCommand>(action) && armNextTrigger()) return;
        if (!m_started) {
            m_started = true;
            m_stepStart = m_now;
            m_timesDone = 0;
        }

        if (attempt(action) == Progress::Waiting) return;
        ++m_next;
        m_stepEndTimes.resize(m_next, m_now);
        m_started = false;
        if (awaitsInjection(action)) return awaitEffects();
    }
    finish(std::nullopt);
}

LocalScenarioRunner::Progress LocalScenarioRunner::attempt(const StepAction& action) {
    using namespace scenario;
    if (m_matchedAt) return awaitPause();
    if (const auto* delay = std::get_if<DelayStep>(&action))
        return m_now >= dueTime(*delay, m_stepStart) ? Progress::Done : Progress::Waiting;
    if (const auto* doStep = std::get_if<RunCommand>(&action)) return execute(*doStep);
    if (const auto* by = std::get_if<SetCommandSource>(&action)) m_source = by->source;
    return StepEvaluator::canEvaluate(action) ? evaluate(action) : Progress::Done;
}

LocalScenarioRunner::Progress LocalScenarioRunner::evaluate(const StepAction& action) {
    const Result<bool> isDone = m_evaluator.isDone(action, ClusterProbe(*this), m_checks);
    if (!isDone.ok()) {
        fail(isDone.error().text.english);
        return Progress::Waiting;
    }
    if (!isDone.value()) {
        if (hasTimedOut(scenario::timeoutOf(action))) fail(m_evaluator.timeoutMessage(action, ClusterProbe(*this)));
        return Progress::Waiting;
    }

    if (!needsPause(m_scenario.steps, m_next)) return Progress::Done;
    m_matchedAt = m_now;
    return awaitPause();
}

LocalScenarioRunner::Progress LocalScenarioRunner::execute(const scenario::RunCommand& step) {
    if (m_timesDone == step.repeatCount) return Progress::Done;

    const auto command = parseCommand(step.text);
    if (!command) {
        fail(step.text + ": " + command.error().message());
        return Progress::Waiting;
    }

    m_awaitingResponse = true;
    m_executed = *command;
    m_dispatcher.execute(*command, m_source, [this, given = *command, text = step.text](bool ok, const Text& response) {
        m_awaitingResponse = false;
        if (!ok) return fail(scenario::withoutPassword(text) + ": " + response.english);

        ++m_timesDone;
        if (const auto* request = std::get_if<command::ClientRequest>(&given))
            m_evaluator.onRequestSent(request->client);
        awaitEffects();
    });
    return Progress::Waiting;
}

Result<command::Command> LocalScenarioRunner::parseCommand(const std::string& text) const {
    auto parsed = command::parse(text, m_evaluator.bindings());
    QS_TRY(parsed);

    const auto* action = std::get_if<command::ClientAction>(&*parsed);
    const std::string name = action ? action->client : command::faultedClientOf(*parsed);
    const auto client = m_program.resolveName(name);
    QS_TRY(client);
    if (*client == name) return parsed;

    const auto rename = [&client](auto& each) {
        if constexpr (requires { each.client; }) each.client = *client;
        if constexpr (requires { each.fault.text; }) each.fault.text = *client;
    };
    command::Command renamed = *parsed;
    std::visit(rename, static_cast<command::CommandVariant&>(renamed));
    return renamed;
}

void LocalScenarioRunner::fail(const std::string& reason) {
    if (!m_isPlaying) return;

    // A barrier can fail after the last step.
    std::string location = m_scenario.file;
    if (m_next < m_scenario.steps.size()) location += ":" + std::to_string(m_scenario.steps[m_next].line);
    finish(Error{location, reason});
}

void LocalScenarioRunner::cancel() {
    m_isPlaying = false;
    m_onStarted = {};
    m_executed.reset();
    m_matchedAt.reset();
    updateTrigger({});
}

void LocalScenarioRunner::finish(std::optional<Error> failure) {
    cancel();
    m_onFinished({.completedStepCount = m_next,
                  .failure = std::move(failure),
                  .checkerStatuses = m_checks,
                  .unexpectedViolationCount = m_evaluator.unexpectedViolationCount(m_checks),
                  .endTime = m_now - m_runStart,
                  .isRealTime = true,
                  .stepEndTimes = m_stepEndTimes});
}

}  // namespace qs::testing
