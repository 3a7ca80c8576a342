#include "app/shell/opening.h"

#include "app/backend/daemon/daemon_socket.h"

namespace qs::app {

namespace {

/// The ensemble of a challenge, with two proposers. Time stands, and each message waits for the user. A proposer whose
/// ballot is rejected begins the next one at once, so that no timer has to run out.
SimulatorBackendOptions gameOf(const Challenge& challenge) {
    SimulatorBackendOptions out;
    out.simulator.protocol = Protocol::Paxos;
    out.simulator.variant = challenge.variant;
    out.simulator.paxos.rules = PaxosRules::withSeparateRoles(2, challenge.acceptorsUnder(challenge.variant), 1);
    out.simulator.paxos.rules.variant = challenge.variant;
    out.simulator.paxos.backoff = Backoff::None;
    out.clientPort = 0;
    out.speed.paused = out.speed.byHand = true;
    out.challenge = challenge;
    return out;
}

World chosenWorld(const Opening& what, SimulatorBackendOptions before) {
    if (const auto* local = std::get_if<LocalEnsembleOptions>(&what)) {
        LocalEnsembleOptions servers = takenUp(*local);
        if (std::holds_alternative<OwnServers>(servers.servers)) servers.listen = before.listen;
        return servers;
    }
    if (const auto* challenge = std::get_if<Challenge>(&what)) return gameOf(*challenge);
    if (const auto* moves = std::get_if<ReplayedTry>(&what)) {
        SimulatorBackendOptions game = gameOf(moves->challenge);
        game.scenario = moves->scenario;
        game.repeat = true;
        return game;
    }
    if (const auto* file = std::get_if<PlayedFile>(&what)) {
        before.scenario = file->scenario;
        before.repeat = file->repeat;
        before.page = isLesson(file->scenario) ? file->page : 0;
        before.speed.paused = false;  // an opened file is to be played
        return before;
    }
    const auto& wanted = std::get<NewEnsemble>(what);
    before.simulator = wanted.simulator;
    before.scenario.reset();
    before.repeat = false;
    before.page = 0;
    before.clientPort = wanted.clientPort;
    before.speed.paused = wanted.paused;
    return before;
}

}  // namespace

LocalEnsembleOptions takenUp(LocalEnsembleOptions servers) {
    servers.keepRunning = servers.keepRunning || isDaemonRunning(folderOf(servers));
    return servers;
}

World worldOf(const Opening& what, SimulatorBackendOptions& last) {
    World out = chosenWorld(what, last);
    const auto* simulator = std::get_if<SimulatorBackendOptions>(&out);
    if (!simulator || simulator->challenge.kind != Challenge::Kind::None) return out;
    const quint16 port = last.clientPort;
    last = *simulator;
    if (last.simulator.protocol == Protocol::Paxos) last.clientPort = port;  // clients of Paxos have none
    return out;
}

}  // namespace qs::app
