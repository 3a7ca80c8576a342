#include "app/shell/opening.h"

#include "app/backend/daemon/kept_socket.h"

namespace qs::app {

namespace {

/// The ensemble of a challenge, with two proposers. Time stands, and each message waits for the user. A proposer whose
/// ballot is rejected begins the next one at once, so that no timer has to run out.
LabEnsembleOptions gameOf(const Challenge& challenge) {
    LabEnsembleOptions out;
    out.lab.protocol = Protocol::Paxos;
    out.lab.variant = challenge.variant;
    out.lab.paxos.rules = PaxosRules::apart(2, challenge.acceptorsUnder(challenge.variant), 1);
    out.lab.paxos.rules.variant = challenge.variant;
    out.lab.paxos.backoff = Backoff::None;
    out.clientPort = 0;
    out.pace.paused = out.pace.byHand = true;
    out.challenge = challenge;
    return out;
}

World chosenWorld(const Opening& what, LabEnsembleOptions before) {
    if (const auto* local = std::get_if<LocalEnsembleOptions>(&what)) {
        LocalEnsembleOptions servers = takenUp(*local);
        if (std::holds_alternative<OwnServers>(servers.servers)) servers.listen = before.listen;
        return servers;
    }
    if (const auto* challenge = std::get_if<Challenge>(&what)) return gameOf(*challenge);
    if (const auto* moves = std::get_if<ReplayedTry>(&what)) {
        LabEnsembleOptions game = gameOf(moves->challenge);
        game.scenario = moves->scenario;
        game.repeat = true;
        return game;
    }
    if (const auto* file = std::get_if<PlayedFile>(&what)) {
        before.scenario = file->scenario;
        before.repeat = file->repeat;
        before.page = isLesson(file->scenario) ? file->page : 0;
        before.pace.paused = false;  // an opened file is to be played
        return before;
    }
    const auto& wanted = std::get<NewEnsemble>(what);
    before.lab = wanted.lab;
    before.scenario.reset();
    before.repeat = false;
    before.page = 0;
    before.clientPort = wanted.clientPort;
    before.pace.paused = wanted.paused;
    return before;
}

}  // namespace

LocalEnsembleOptions takenUp(LocalEnsembleOptions servers) {
    servers.keepRunning = servers.keepRunning || isKept(folderOf(servers));
    return servers;
}

World worldOf(const Opening& what, LabEnsembleOptions& last) {
    World out = chosenWorld(what, last);
    const auto* lab = std::get_if<LabEnsembleOptions>(&out);
    if (!lab || lab->challenge.kind != Challenge::Kind::None) return out;
    const quint16 port = last.clientPort;
    last = *lab;
    if (last.lab.protocol == Protocol::Paxos) last.clientPort = port;  // clients of Paxos have none
    return out;
}

}  // namespace qs::app
