#include "app/gui/window/open_request.h"

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/window/rule_switch.h"

namespace qs::window {

namespace {

cluster::AnyBackendOptions resolveOptions(const OpenRequest& request, backend::SimulatorBackendOptions options) {
    if (const auto* cluster = std::get_if<ClusterRequest>(&request)) return cluster->backend;
    if (const auto* recording = std::get_if<backend::FileBackendOptions>(&request)) return *recording;

    options.speed.paused = options.speed.manualDelivery = false;  // Start playing immediately.
    if (const auto* file = std::get_if<ScenarioFile>(&request)) return withScenario(std::move(options), *file);

    const auto& wanted = std::get<tabs::EnsembleOptions>(request);
    options.config = wanted.simulatorConfig;

    // A new ensemble keeps nothing of the previous scenario.
    options.scenario.reset();
    options.branches = {};
    options.view.reset();
    options.isReplay = false;
    options.lessonPage = 0;
    options.attempt = {};
    options.wholeLesson.reset();
    options.hasExampleTree = true;
    options.clientPort = wanted.clientPort;
    options.speed.paused = wanted.startsPaused || !options.config.given.empty();
    return options;
}

}  // namespace

backend::SimulatorBackendOptions withScenario(backend::SimulatorBackendOptions options, const ScenarioFile& file) {
    options.branches = backend::BranchTree(file.scenario, file.branch);
    options.scenario = options.branches.runOf(file.branch);
    options.view = file.scenario.view;
    options.isReplay = file.shouldReplay;
    options.lessonPage = backend::isLesson(file.scenario) ? file.startPage : 0;
    options.attempt = file.attempt;
    options.wholeLesson.reset();

    // The student decides what happens first.
    const bool isOnlyState = !file.scenario.config.given.empty() && file.scenario.steps.size() == 1 &&
                             file.scenario.steps[0].action == scenario::StepAction(scenario::DelayStep{});
    if (isOnlyState) options.speed.paused = true;
    if (options.lessonPage == 0) return options;

    options.wholeLesson = file.scenario;
    if (options.attempt.ownCommands.empty())
        options.attempt.ownCommands = tabs::savedOwnCommands(toQString(file.scenario.file), file.startPage);
    simulator::SimulatorConfig& config = options.scenario->config;
    for (const Rule rule : file.attempt.restoredRules)
        config = withRule(config, rule, true);

    options.speed = file.speed.value_or(options.speed);
    const std::vector<LessonPage> pages = scenario::lessonPages(file.scenario);
    if (file.startPage <= pages.size() && file.attempt.startsInManualDelivery(pages[file.startPage - 1]))
        options.speed.paused = options.speed.manualDelivery = true;
    return options;
}

cluster::AnyBackendOptions backendOptionsFor(const OpenRequest& request,
                                             backend::SimulatorBackendOptions& lastOptions) {
    cluster::AnyBackendOptions out = resolveOptions(request, lastOptions);
    const auto* simulator = std::get_if<backend::SimulatorBackendOptions>(&out);
    if (!simulator) return out;

    // The next run inherits neither the speed of a retried attempt nor the missing port of a protocol without znodes.
    const quint16 port = lastOptions.clientPort;
    const SpeedSettings speed = lastOptions.speed;
    lastOptions = *simulator;
    if (simulator->attempt.kind != AttemptStart::Kind::First) lastOptions.speed = speed;
    if (!traitsOf(lastOptions.config.protocol).hasZnodes) lastOptions.clientPort = port;
    return out;
}

}  // namespace qs::window
