#include "engine/simulation/model_check/runner/model_checker.h"

#include <algorithm>
#include <ctime>

#include "engine/simulation/model_check/paxos_model.h"
#include "engine/simulation/scenario/line_reader.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace qs::model_check {

namespace {

/// Runs the scenario in the simulator and returns the IDs of the violated checks, or "assertion" if an engine assertion
/// fails.
std::string violatedChecks(const scenario::Scenario& schedule) {
    std::string out;
    try {
        for (const trace::CheckerStatus& check : scenario::run(schedule).checkerStatuses)
            if (check.violationCount > 0) out += (out.empty() ? "" : " ") + std::string(check.id);
    } catch (const CheckFailed&) {
        return "assertion";
    }
    return out;
}

/// Runs the search and measures its CPU time.
template <class M>
SearchResult<typename M::Event> runSearch(M& model, const ModelCheckOptions& options, ModelCheckResult& out) {
    const std::clock_t begin = std::clock();
    SearchResult<typename M::Event> found = Search<M>(model, {options.maxDepth, options.maxStates}).run();
    out.cpuSeconds = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
    out.eventCount = found.path.size();
    out.searchStats = found;
    return found;
}

Result<ModelCheckResult> modelCheckZab(const scenario::Scenario& scenario, const ModelCheckOptions& options) {
    const Result<ModelCheckPlan> plan = planModelCheck(scenario);
    QS_TRY(plan);
    ModelCheckResult out;
    ZabModel model(plan->voterCount);
    const ZabModel::State start = model.initial();
    model.setInitialState(replayEvents(model, plan->setupEvents), plan->bounds);
    const std::vector<ModelEvent> path = runSearch(model, options, out).path;
    if (!out.searchStats.violation) return out;
    std::vector<ModelEvent> events = plan->setupEvents;
    events.append_range(path);
    model.setInitialState(start, {});
    out.counterexample = buildReplayScenario(
        model, events, out.searchStats.violation->checkId + ", found by model checking " + scenario.name.text);
    out.simulatorViolations = violatedChecks(*out.counterexample);
    return out;
}

/// Returns the `values` parameter: the number of values that proposers choose from. Returns an error if the ensemble is
/// too large or the scenario is not supported.
Result<std::size_t> paxosValues(const scenario::Scenario& scenario) {
    const auto param = std::ranges::find(scenario.parameters, "values", &scenario::ScenarioParameter::name);
    const std::string text = param == scenario.parameters.end() ? "1" : param->value;
    const std::size_t values = scenario::parseNumber(text, 1, PaxosModel::ProposalValues.size()).value_or(0);
    if (values == 0) return Error{scenario.file, "param values: expected a number from 1 to 4, found " + text};
    const PaxosRules& rules = scenario.config.paxosSettings.rules;
    if (!rules.proposers.intersect(rules.acceptors).empty())
        return Error{scenario.file, "the model checker requires proposers and acceptors to be on separate nodes"};
    if (!PaxosModel::fitsStateLimits(rules, values))
        return Error{scenario.file, "too many acceptors, proposers or values for the model checker"};
    if (!std::ranges::all_of(scenario.steps, [](const scenario::ScenarioStep& s) {
            return std::holds_alternative<scenario::VerifyInvariants>(s.action);
        }))
        return Error{scenario.file,
                     "Paxos is model-checked from its initial state, so `verify` is the only step allowed"};
    return values;
}

/// Builds a scenario that runs the commands one at a time. The scenario holds every message until a command delivers
/// it, and prevents all timers from firing.
scenario::Scenario paxosSchedule(const scenario::Scenario& explored, const std::vector<std::string>& commands,
                                 const std::string& name) {
    constexpr VirtualTime MinimalDelay{1};
    constexpr VirtualTime SettleTime{20};  // Long enough for a message and the resulting disk write.
    constexpr VirtualTime VeryLongTimeout = VirtualTime::ofMs(1000000);
    scenario::Scenario out;
    out.name.text = name;
    out.config = explored.config;
    out.config.latency = out.config.fsyncTime = MinimalDelay;
    out.config.paxosSettings.retryInterval = VeryLongTimeout;
    out.config.paxosSettings.backoff = BackoffPolicy::Fixed;
    out.steps.add(scenario::RunCommand{"hold all->all", 1});
    for (const std::string& command : commands) {
        out.steps.add(scenario::RunCommand{command, 1});
        out.steps.add(scenario::DelayStep{false, SettleTime});
    }
    out.steps.add(scenario::VerifyInvariants{});
    return out;
}

Result<ModelCheckResult> modelCheckPaxos(const scenario::Scenario& scenario, const ModelCheckOptions& options) {
    const auto values = paxosValues(scenario);
    QS_TRY(values);
    PaxosModel model(scenario.config.paxosSettings.rules, *values);
    ModelCheckResult out;
    const std::vector<PaxosModel::Event> path = runSearch(model, options, out).path;
    if (!out.searchStats.violation) return out;
    out.counterexampleCommands = model.commandsForPath(path);
    out.counterexample =
        paxosSchedule(scenario, out.counterexampleCommands,
                      out.searchStats.violation->checkId + ", found by model checking " + scenario.name.text);
    out.simulatorViolations = violatedChecks(*out.counterexample);
    return out;
}

}  // namespace

Result<ModelCheckResult> modelCheck(const scenario::Scenario& scenario, const ModelCheckOptions& options) {
    if (scenario.config.protocol != Protocol::Zab && scenario.config.protocol != Protocol::Paxos)
        return Error{scenario.file, "the model checker supports only ZAB and Paxos"};
    if (!scenario.config.given.empty()) return Error{scenario.file, "the model checker takes no given state"};
    return scenario.config.protocol == Protocol::Paxos ? modelCheckPaxos(scenario, options)
                                                       : modelCheckZab(scenario, options);
}

}  // namespace qs::model_check
