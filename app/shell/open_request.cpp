#include "app/shell/open_request.h"

namespace qs::shell {

namespace {

/// Returns the options for a challenge: two proposers, paused, with manual delivery. A proposer retries immediately
/// after a rejection, so that the user never has to wait for a timer.
backend::SimulatorBackendOptions challengeOptions(const Challenge& challenge) {
    backend::SimulatorBackendOptions out;
    out.config.protocol = Protocol::Paxos;
    out.config.variant = challenge.variant;
    out.config.paxosSettings.rules = PaxosRules::withSeparateRoles(2, challenge.acceptorCountFor(challenge.variant), 1);
    out.config.paxosSettings.rules.variant = challenge.variant;
    out.config.paxosSettings.backoff = BackoffPolicy::None;
    out.clientPort = 0;
    out.speed.paused = out.speed.manualDelivery = true;
    out.challenge = challenge;
    return out;
}

backend_factory::AnyBackendOptions resolveOptions(const OpenRequest& what, backend::SimulatorBackendOptions before) {
    if (const auto* cluster = std::get_if<ClusterRequest>(&what)) return cluster->backend;
    if (const auto* recording = std::get_if<backend::FileBackendOptions>(&what)) return *recording;
    if (const auto* challenge = std::get_if<Challenge>(&what)) return challengeOptions(*challenge);
    if (const auto* moves = std::get_if<ChallengeReplay>(&what)) {
        backend::SimulatorBackendOptions game = challengeOptions(moves->challenge);
        game.scenario = moves->scenario;
        game.isReplay = true;
        return game;
    }
    if (const auto* file = std::get_if<ScenarioFile>(&what)) {
        before.speed.paused = false;  // start playing immediately
        return withScenario(std::move(before), *file);
    }
    const auto& wanted = std::get<workspaces::EnsembleOptions>(what);
    before.config = wanted.simulatorConfig;
    before.scenario.reset();
    before.branches = {};
    before.view.reset();
    before.isReplay = false;
    before.lessonPage = 0;
    before.hasExampleTree = true;
    before.clientPort = wanted.clientPort;
    before.speed.paused = wanted.startsPaused;
    return before;
}

}  // namespace

backend::SimulatorBackendOptions withScenario(backend::SimulatorBackendOptions options, const ScenarioFile& file) {
    options.branches = backend::BranchTree(file.scenario, file.branch);
    options.scenario = options.branches.runOf(file.branch);
    options.view = file.scenario.view;
    options.isReplay = file.shouldReplay;
    options.lessonPage = backend::isLesson(file.scenario) ? file.startPage : 0;
    return options;
}

backend_factory::AnyBackendOptions backendOptionsFor(const OpenRequest& request,
                                                     backend::SimulatorBackendOptions& lastOptions) {
    backend_factory::AnyBackendOptions out = resolveOptions(request, lastOptions);
    const auto* simulator = std::get_if<backend::SimulatorBackendOptions>(&out);
    if (!simulator || simulator->challenge.kind != Challenge::Kind::None) return out;
    const quint16 port = lastOptions.clientPort;
    lastOptions = *simulator;
    if (!traitsOf(lastOptions.config.protocol).hasZnodes) lastOptions.clientPort = port;
    return out;
}

}  // namespace qs::shell
