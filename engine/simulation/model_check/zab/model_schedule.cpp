#include "engine/simulation/model_check/zab/model_schedule.h"

#include <algorithm>
#include <array>

#include "engine/base/format.h"
#include "engine/simulation/scenario/line_reader.h"

namespace qs::model_check {

using Kind = ModelEvent::Kind;

namespace {

constexpr std::size_t MaxFaultFreeEvents = 10000;
constexpr unsigned MaxBound = 100;
constexpr std::array<std::pair<std::string_view, std::uint8_t ModelBounds::*>, 5> Bounds{
    {{"crashes", &ModelBounds::crashCount},
     {"resets", &ModelBounds::resetCount},
     {"transactions", &ModelBounds::txnCount},
     {"timeouts", &ModelBounds::timeoutCount},
     {"resends", &ModelBounds::resendCount}}};

// --- Reading -------------------------------------------------------------------------------------------------------

class Planner {
public:
    explicit Planner(const scenario::Scenario& scenario)
        : m_scenario(scenario), m_model(std::clamp(scenario.config.voterCount, 1, 5)) {
        m_state = m_model.initial();
    }

    Result<ModelCheckPlan> run() {
        ModelCheckPlan& plan = m_plan;
        plan.voterCount = m_scenario.config.voterCount;
        if (m_scenario.config.protocol != Protocol::Zab)
            return Error{m_scenario.file, "the model checker requires the zab protocol here"};
        if (plan.voterCount > static_cast<int>(ZabModel::MaxVoters) || m_scenario.config.observerCount > 0)
            return Error{m_scenario.file, "the model checker supports 1 to 5 replicas and no observers"};
        if (!m_scenario.branches.empty()) return Error{m_scenario.file, "the model checker does not support branches"};
        for (const scenario::ScenarioParameter& p : m_scenario.parameters)
            setBound(p);
        for (const scenario::ScenarioStep& step : m_scenario.steps) {
            if (m_error) break;
            m_line = step.line;
            applyStep(step.action);
        }
        if (m_error) return *m_error;
        return plan;
    }

private:
    void fail(const std::string& text) {
        if (m_error) return;
        m_error = Error{m_line > 0 ? m_scenario.file + ":" + std::to_string(m_line) : m_scenario.file, text};
    }

    void setBound(const scenario::ScenarioParameter& p) {
        const auto known = std::ranges::find(Bounds, p.name, [](const auto& b) { return b.first; });
        const auto value = scenario::parseNumber(p.value, 0, MaxBound);
        if (known == Bounds.end()) {
            fail("unknown bound " + p.name + "; expected crashes, resets, transactions, timeouts or resends");
        } else if (!value) {
            fail("param " + p.name + ": expected a number up to 100, found " + p.value);
        } else {
            m_plan.bounds.*(known->second) = static_cast<std::uint8_t>(*value);
        }
    }

    void applyStep(const scenario::StepAction& action) {
        if (const auto* step = std::get_if<scenario::RunCommand>(&action)) return applyStep(*step);
        if (const auto* step = std::get_if<scenario::ExpectLeader>(&action)) return runUntilLeader(*step);
        if (isOneOf<scenario::ExpectConverged>(action)) return runWithoutFaults([] { return false; });
        if (!isOneOf<scenario::DelayStep, scenario::ShowCaption, scenario::SetCommandSource,
                     scenario::VerifyInvariants>(action))
            failUnsupported();
    }
    void failUnsupported() {
        fail(
            "unsupported step: the model checker accepts only commands for a single message, disk, timer or process, "
            "`expect leader` and `expect converged`");
    }

    void applyStep(const scenario::RunCommand& step) {
        const auto parsed = command::parse(step.text, m_names);
        if (!parsed) return fail(parsed.error().message());
        for (int i = 0; i < step.repeatCount && !m_error; ++i)
            perform(parsed.value());
    }

    void perform(const command::Command& c) {
        using What = command::DiskFault::Kind;
        if (const auto* deliver = std::get_if<command::Deliver>(&c)) {
            perform(deliver->messages);
        } else if (const auto* fire = std::get_if<command::FireTimer>(&c)) {
            performOnEach(fire->nodes, Kind::Fire, fire->timer);
        } else if (const auto* disk = std::get_if<command::DiskFault>(&c); disk && disk->kind == What::Sync) {
            performOnEach(disk->nodes, Kind::Sync);
        } else if (const auto* kill = std::get_if<command::Kill>(&c)) {
            performOnEach(kill->nodes, Kind::Kill);
        } else if (const auto* restart = std::get_if<command::Restart>(&c)) {
            performOnEach(restart->nodes, Kind::Restart);
        } else if (const auto* reset = std::get_if<command::Reset>(&c)) {
            const NodeId a = singleNode(reset->from);
            const NodeId b = singleNode(reset->to);
            perform(ModelEvent{Kind::Reset, std::min(a, b), std::max(a, b)});
        } else if (const auto* client = std::get_if<command::StartClient>(&c)) {
            perform(ModelEvent{Kind::Propose, singleNode(client->nodes), {}});
        } else if (!command::injects(c, FaultKind::Hold) && !command::injects(c, FaultKind::DiskHeld)) {
            failUnsupported();
        }
    }

    void perform(const command::MessageSelector& m) {
        const NodeId from = singleNode(m.from);
        const NodeId to = singleNode(m.to);
        if (m_error) return;
        if (!m.kind || m.bidirectional || m.zxid || !m.path.empty() || m.sentSeq != 0)
            return fail("expected deliver KIND A->B, with a message kind and one direction");
        const bool vote = *m.kind == trace::MessageKind::Notification;
        const ModelEvent event{vote ? Kind::DeliverVote : Kind::DeliverPacket, from, to};
        if (!vote && isPossible(event) && m_model.nextMessageKind(m_state, from, to) != *m.kind)
            return fail(fmt::format("the next message from {} to {} is {}", from, to,
                                    m_model.nextMessageKind(m_state, from, to)));
        perform(event);
    }

    void performOnEach(const command::NodeSelection& nodes, Kind kind, TimerKind timer = ModelEvent().timer) {
        for (const command::NodeSelector& s : nodes.set)
            perform(ModelEvent{kind, node(s), {}, timer});
        if (nodes.firstEligibleOnly || !nodes.excluded.empty()) failUnsupported();
    }
    NodeId singleNode(const command::NodeSelection& nodes) {
        if (nodes.firstEligibleOnly || !nodes.excluded.empty() || nodes.set.size() != 1) failUnsupported();
        return nodes.set.empty() ? NodeId{} : node(nodes.set.front());
    }
    NodeId node(const command::NodeSelector& s) {
        if (s.kind == command::NodeSelector::Kind::Leader && leader()) return leader();
        if (s.kind != command::NodeSelector::Kind::Node || s.node.value > m_plan.voterCount)
            fail("expected a node number, or `leader` while a leader is serving");
        return s.node;
    }
    NodeId leader() const {
        for (const NodeId n : m_model.membership().voters.nodes())
            if (m_model.node(m_state, n).canPropose()) return n;
        return {};
    }

    bool isPossible(const ModelEvent& event) const {
        std::vector<ModelEvent> all;
        m_model.appendPossibleEvents(m_state, all);
        return std::ranges::contains(all, event);
    }
    void perform(const ModelEvent& event) {
        if (m_error) return;
        if (!isPossible(event))
            return fail("this event is not possible in the current state: " + m_model.status(m_state));
        m_state = m_model.apply(m_state, event);
        m_plan.setupEvents.push_back(event);
        if (const auto violation = m_model.violated(m_state))
            fail(violation->checkId + " is violated before the search starts");
    }

    /// Runs the ensemble without faults until `done` returns true. Events are chosen in this order of priority:
    /// messages, fsyncs, the finalizeWait timer, the redial timer.
    template <class Done>
    void runWithoutFaults(Done&& done) {
        for (std::size_t i = 0; i < MaxFaultFreeEvents && !m_error && !done(); ++i) {
            std::vector<ModelEvent> all;
            m_model.appendPossibleEvents(m_state, all);
            const auto rank = [](const ModelEvent& e) {
                if (e.kind == Kind::DeliverVote || e.kind == Kind::DeliverPacket) return 0;
                if (e.kind == Kind::Sync) return 1;
                if (e.kind != Kind::Fire) return 4;
                if (e.timer == TimerKind::FinalizeWait) return 2;
                return e.timer == TimerKind::Redial ? 3 : 4;
            };
            const auto next = std::ranges::min_element(all, {}, rank);
            if (next == all.end() || rank(*next) == 4) return;
            perform(*next);
        }
    }
    void runUntilLeader(const scenario::ExpectLeader& s) {
        if (s.expectsNoLeader || !s.excludedNodes.empty()) return failUnsupported();
        runWithoutFaults([this] { return static_cast<bool>(leader()); });
        if (!leader()) fail("no leader was elected: " + m_model.status(m_state));
        if (!s.leaderBindingName.empty()) m_names.insert_or_assign(s.leaderBindingName, leader());
    }

    const scenario::Scenario& m_scenario;
    ZabModel m_model;
    ZabModel::State m_state;
    ModelCheckPlan m_plan;
    command::NodeBindings m_names;
    int m_line = 0;
    std::optional<Error> m_error;
};

// --- Writing -------------------------------------------------------------------------------------------------------

constexpr VirtualTime MinimalDelay{1};
constexpr VirtualTime SettleTime{10};  ///< Long enough to establish a connection.
constexpr VirtualTime VeryLongTimeout = VirtualTime::ofMs(1000000);
constexpr VirtualTime ClientConnectTime = VirtualTime::ofMs(4);  ///< Long enough to connect and request a session.

std::string commandOf(const ZabModel& model, const ZabModel::State& state, const ModelEvent& e) {
    const std::string a = toString(e.node);
    const std::string link = a + "->" + toString(e.peer);
    switch (e.kind) {
        case Kind::DeliverVote:
            return "deliver NOTIFICATION " + link;
        case Kind::DeliverPacket:
            return "deliver " + std::string(toString(model.nextMessageKind(state, e.node, e.peer))) + " " + link;
        case Kind::Sync:
            return "disk " + a + " sync";
        case Kind::Fire:
            return "fire " + std::string(toString(e.timer)) + " " + a;
        case Kind::Propose:
            return "client p" + std::to_string(state.eventCounts.txnCount + 1) + " at " + a;
        case Kind::Reset:
            return "reset " + link;
        case Kind::Kill:
            return "kill " + a;
        case Kind::Restart:
            return "restart " + a;
    }
    return {};
}

}  // namespace

Result<ModelCheckPlan> planModelCheck(const scenario::Scenario& scenario) {
    return Planner(scenario).run();
}

ZabModel::State replayEvents(ZabModel& model, const std::vector<ModelEvent>& events) {
    ZabModel::State state = model.initial();
    for (const ModelEvent& event : events)
        state = model.apply(state, event);
    return state;
}

scenario::Scenario buildReplayScenario(ZabModel& model, const std::vector<ModelEvent>& events,
                                       const std::string& name) {
    scenario::Scenario out;
    out.name.text = name;
    out.config.voterCount = model.membership().voters.size();
    out.config.latency = MinimalDelay;
    out.config.fsyncTime = MinimalDelay;
    out.config.tickTime = VeryLongTimeout;
    for (const char* text : {"hold all->all", "hold END all->all", "disk all hold"})
        out.steps.add(scenario::RunCommand{text, 1});
    ZabModel::State state = model.initial();
    for (const ModelEvent& event : events) {
        out.steps.add(scenario::RunCommand{commandOf(model, state, event), 1});
        out.steps.add(scenario::DelayStep{false, event.kind == Kind::Propose ? ClientConnectTime : SettleTime});
        state = model.apply(state, event);
    }
    out.steps.add(scenario::VerifyInvariants{});
    return out;
}

}  // namespace qs::model_check
