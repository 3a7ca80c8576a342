#include "app/shell/open_request.h"

#include "app/backend/daemon/daemon_socket.h"

namespace qs::app {

namespace {

/// Returns the options for a challenge: two proposers, paused, with manual delivery. A proposer retries immediately
/// after a rejection, so that the user never has to wait for a timer.
SimulatorBackendOptions challengeOptions(const Challenge& challenge) {
    SimulatorBackendOptions out;
    out.simulator.protocol = Protocol::Paxos;
    out.simulator.variant = challenge.variant;
    out.simulator.paxos.rules = PaxosRules::withSeparateRoles(2, challenge.acceptorsUnder(challenge.variant), 1);
    out.simulator.paxos.rules.variant = challenge.variant;
    out.simulator.paxos.backoff = Backoff::None;
    out.clientPort = 0;
    out.speed.paused = out.speed.manualDelivery = true;
    out.challenge = challenge;
    return out;
}

BackendKind resolveOptions(const OpenRequest& what, SimulatorBackendOptions before) {
    if (const auto* local = std::get_if<LocalBackendOptions>(&what)) {
        LocalBackendOptions servers = reattachIfRunning(*local);
        if (std::holds_alternative<ManagedServers>(servers.servers)) servers.listen = before.listen;
        return servers;
    }
    if (const auto* challenge = std::get_if<Challenge>(&what)) return challengeOptions(*challenge);
    if (const auto* moves = std::get_if<ReplayedTry>(&what)) {
        SimulatorBackendOptions game = challengeOptions(moves->challenge);
        game.scenario = moves->scenario;
        game.replay = true;
        return game;
    }
    if (const auto* file = std::get_if<ScenarioFile>(&what)) {
        before.scenario = file->scenario;
        before.replay = file->replay;
        before.page = isLesson(file->scenario) ? file->page : 0;
        before.speed.paused = false;  // start playing immediately
        return before;
    }
    const auto& wanted = std::get<EnsembleOptions>(what);
    before.simulator = wanted.simulator;
    before.scenario.reset();
    before.replay = false;
    before.page = 0;
    before.clientPort = wanted.clientPort;
    before.speed.paused = wanted.paused;
    return before;
}

}  // namespace

LocalBackendOptions reattachIfRunning(LocalBackendOptions servers) {
    servers.detach = servers.detach || isDaemonRunning(directoryOf(servers));
    return servers;
}

BackendKind backendOptionsFor(const OpenRequest& what, SimulatorBackendOptions& last) {
    BackendKind out = resolveOptions(what, last);
    const auto* simulator = std::get_if<SimulatorBackendOptions>(&out);
    if (!simulator || simulator->challenge.kind != Challenge::Kind::None) return out;
    const quint16 port = last.clientPort;
    last = *simulator;
    if (last.simulator.protocol == Protocol::Paxos) last.clientPort = port;  // Paxos has no client port
    return out;
}

}  // namespace qs::app
