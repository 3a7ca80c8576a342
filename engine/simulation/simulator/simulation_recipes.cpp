// The processes of the simulation's clients, which can be frozen and killed, and what those do that run recipes.
#include <utility>

#include "engine/base/overload.h"
#include "engine/simulation/simulator/simulation.h"
#include "engine/trace/record/fields.h"

namespace qs::sim {

void Simulation::changeClient(const std::string& name, trace::ClientState state) {
    clients.at(name).state = state;
    journal.setCause(journal.write({}, trace::Event{trace::ClientChanged{journal.text(name), state}}));
}

void Simulation::freezeClient(const std::string& name) {
    changeClient(name, trace::ClientState::Frozen);
    crew.freeze(name);
}

void Simulation::thawClient(const std::string& name) {
    changeClient(name, trace::ClientState::Running);
    SimClient& c = clients.at(name);
    recipe::Crew::Effects effects;
    crew.thaw(name, c.machine.established(), effects);
    carryOutCrew(effects);
    for (const Planned& event : std::exchange(c.backlog, {}))
        process(event);
    effects.clear();
    crew.tellSettings(name, effects);
    carryOutCrew(effects);
}

void Simulation::killClient(const std::string& name) {
    changeClient(name, trace::ClientState::Dead);
    recipe::Crew::Effects effects;
    crew.end(name, effects);
    carryOutCrew(effects);
    SimClient& c = clients.at(name);
    c.backlog.clear();
    ++c.timerGeneration;
    if (c.connection) carryOutClient(name, {client::Close{}});
}

Text Simulation::runRecipe(const command::RunRecipe& wanted) {
    recipe::Crew::Effects effects;
    const auto isTaken = [this](const std::string& name) { return knowsClient(name); };
    Text answer = crew.run(wanted, isTaken, effects);
    carryOutCrew(effects);
    return answer;
}

void Simulation::actOnClient(command::ClientAct::What act, const std::string& client) {
    switch (act) {
        case command::ClientAct::What::Release:
            return releaseLock(client);
        case command::ClientAct::What::Kill:
            return killClient(client);
        case command::ClientAct::What::Freeze:
            return freezeClient(client);
        case command::ClientAct::What::Thaw:
            return thawClient(client);
    }
}

void Simulation::releaseLock(const std::string& client) {
    recipe::Crew::Effects effects;
    crew.release(client, effects);
    carryOutCrew(effects);
}

void Simulation::onWork(const WorkDue& due) {
    journal.setCause(due.cause);
    recipe::Crew::Effects effects;
    crew.work(due.client, due.token, clients.at(due.client).machine.established(), effects);
    carryOutCrew(effects);
}

void Simulation::carryOutCrew(const recipe::Crew::Effects& effects) {
    const std::uint64_t cause = journal.cause();
    for (const recipe::Crew::Effect& effect : effects) {
        std::visit(overload{
                       [&](const recipe::Crew::Start& e) {
                           startClient({e.client, {{command::NodeSelector::all()}}}, membership.all().nodes());
                       },
                       [&](const recipe::Crew::Submit& e) {
                           client::Effects ofClient;
                           clients.at(e.client).machine.step(client::Submit{e.request}, journal.now(), ofClient);
                           carryOutClient(e.client, ofClient);
                       },
                       [&](const recipe::Crew::Rest& e) {
                           schedule.at(journal.now() + recipe::Lock::Pause, WorkDue{e.client, e.token, cause});
                       },
                       [&](const recipe::Crew::End& e) {
                           killClient(e.client);
                           journal.setCause(cause);
                       },
                       [&](const recipe::Crew::Note& e) {
                           journal.write({}, trace::withTexts(e.event, journal.text(e.text), journal.text(e.more)));
                       },
                   },
                   effect);
    }
}

}  // namespace qs::sim
