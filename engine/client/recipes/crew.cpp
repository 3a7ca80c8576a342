#include "engine/client/recipes/crew.h"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::recipe {

using command::Recipe;

namespace {

/// Number of clients that look services up. All others offer one.
constexpr int Consumers = 2;
std::uint32_t usualClients(Recipe recipe) {
    return recipe == Recipe::Registry ? 5 : 4;
}

constexpr std::array Names{"ada", "bob", "cem", "dan", "eve", "fay", "gus", "ida", "jan", "kim", "leo", "mia"};

std::string freeName(const std::function<bool(const std::string&)>& isTaken) {
    for (int round = 1;; ++round) {
        for (const char* each : Names) {
            std::string name = round == 1 ? each : each + std::to_string(round);
            if (!isTaken(name)) return name;
        }
    }
}

}  // namespace

Text refusal(trace::ClientState state, const std::string& client) {
    if (state == trace::ClientState::Running) return {};
    return state == trace::ClientState::Dead ? say<Phrase::ClientIsDead>(client) : say<Phrase::ClientIsFrozen>(client);
}

// --- Groups ----------------------------------------------------------------------------------------------------------

Text Crew::refusal(const command::RunRecipe& wanted) const {
    const auto known = m_groups.find(wanted.recipe);
    if (known == m_groups.end() || known->second.clients.empty()) return {};
    const Group& group = known->second;
    if (group.path != wanted.path) return say<Phrase::RecipeIsElsewhere>(group.path);
    const bool isSo = wanted.clients.value_or(group.clients.size()) == group.clients.size() &&
                      wanted.wakesAll.value_or(group.wakesAll) == group.wakesAll &&
                      wanted.hasFence.value_or(group.file.hasFence) == group.file.hasFence &&
                      wanted.value.value_or(group.value) == group.value &&
                      wanted.each.value_or(group.each) == group.each;
    return isSo ? say<Phrase::RecipeIsSo>() : Text();
}

Text Crew::run(const command::RunRecipe& wanted, const std::function<bool(const std::string&)>& isTaken, Effects& out) {
    const auto known = m_groups.find(wanted.recipe);
    const bool isRun = known != m_groups.end() && !known->second.clients.empty();
    const std::size_t before = isRun ? known->second.clients.size() : usualClients(wanted.recipe);
    if (known == m_groups.end() || known->second.path != wanted.path)
        m_groups.insert_or_assign(wanted.recipe, Group{wanted.path});
    Group& group = m_groups.at(wanted.recipe);
    group.wakesAll = wanted.wakesAll.value_or(group.wakesAll);
    group.file.hasFence = wanted.hasFence.value_or(group.file.hasFence);
    group.value = wanted.value.value_or(group.value);
    group.each = wanted.each.value_or(group.each);
    for (const std::string& client : group.clients)
        tellSettings(client, out);
    const std::size_t count = wanted.clients.value_or(static_cast<std::uint32_t>(before));
    while (group.clients.size() < count)
        start(wanted.recipe, freeName([&](const std::string& name) { return has(name) || isTaken(name); }), out);
    while (group.clients.size() > count)
        endLast(wanted.recipe, out);
    noteGroup(wanted.recipe, out);
    return say<Phrase::RecipeRuns>(std::string(toString(wanted.recipe)), wanted.path, group.clients.size());
}

template <class P>
std::ptrdiff_t Crew::countOf(const Group& group) const {
    return std::ranges::count_if(
        group.clients, [&](const std::string& each) { return std::holds_alternative<P>(m_clients.at(each).part); });
}

/// The part that a further client takes. A registry needs two consumers first, and a configuration centre a publisher.
Crew::Part Crew::partIn(Recipe recipe, const std::string& client) const {
    const Group& group = m_groups.at(recipe);
    const std::string unique = client + m_run;
    switch (recipe) {
        case Recipe::Lock:
            return Lock(unique, group.path, Lock::Work::Writes, group.wakesAll);
        case Recipe::Election:
            return Lock(unique, group.path, Lock::Work::Leads, group.wakesAll);
        case Recipe::Registry:
            if (countOf<Reader>(group) >= Consumers) return Provider(client, group.path);
            return Reader(client, group.path, Reader::What::Children);
        case Recipe::Config:
            if (countOf<Publisher>(group) == 0) return Publisher(client, group.path);
            return Reader(client, group.path, Reader::What::Data);
        case Recipe::Names:
            break;
    }
    return Namer(unique, group.path);
}

void Crew::start(Recipe recipe, const std::string& client, Effects& out) {
    m_clients.emplace(client, Client{partIn(recipe, client), recipe});
    m_groups.at(recipe).clients.push_back(client);
    out.emplace_back(Start{client});
    tellSettings(client, out);
}

/// Lets the client leave that started last.
void Crew::endLast(Recipe recipe, Effects& out) {
    std::vector<std::string>& clients = m_groups.at(recipe).clients;
    const std::string name = clients.back();
    clients.pop_back();
    Client& client = m_clients.at(name);
    if (client.isFrozen) {
        out.emplace_back(End{name});
        return;
    }
    Actions actions;
    client.member().leave(actions);
    carryOut(name, actions, out);
}

void Crew::end(const std::string& client, Effects& out) {
    const auto own = m_clients.find(client);
    if (own == m_clients.end()) return;
    const Recipe recipe = own->second.recipe;
    m_clients.erase(own);
    if (std::erase(m_groups.at(recipe).clients, client) > 0) noteGroup(recipe, out);
}

void Crew::tellSettings(const std::string& client, Effects& out) {
    const auto own = m_clients.find(client);
    if (own == m_clients.end() || own->second.isFrozen) return;  // a frozen client learns them when it goes on
    const Group& group = m_groups.at(own->second.recipe);
    Actions actions;
    std::visit(overload{
                   [&](Lock& lock) { lock.setWakesAll(group.wakesAll, actions); },
                   [&](Publisher& publisher) { publisher.publish(group.value, actions); },
                   [&](Namer& namer) { namer.setWanted(group.each, actions); },
                   [](const Provider&) {},
                   [](const Reader&) {},
               },
               own->second.part);
    carryOut(client, actions, out);
}

void Crew::noteGroup(Recipe recipe, Effects& out) const {
    const Group& group = m_groups.at(recipe);
    const auto count = static_cast<std::uint32_t>(group.clients.size());
    out.emplace_back(
        Note{trace::Event{trace::RecipeChanged{recipe, {}, count, group.wakesAll, group.file.hasFence, group.each}},
             group.path});
}

// --- Clients ---------------------------------------------------------------------------------------------------------

Text Crew::refusal(const command::ClientAct& act, const std::string& client,
                   const std::optional<Process>& process) const {
    using enum command::ClientAct::What;
    if (client.empty()) return say<Phrase::NobodyHoldsLock>();
    if (!process) return say<Phrase::NoSuchClient>(client);
    if (process->hasClosed) return say<Phrase::ClientHasClosed>(client);
    const bool isFrozen = process->state == trace::ClientState::Frozen;
    if (!isFrozen || act.what == Freeze || act.what == Release)
        if (Text why = recipe::refusal(process->state, client); !why.empty()) return why;
    if (!isFrozen && act.what == Thaw) return say<Phrase::ClientIsNotFrozen>(client);
    const Lock* lock = lockOf(client);
    if (act.what == Release && (!lock || lock->token() == Zxid{})) return say<Phrase::ClientHoldsNothing>(client);
    return {};
}

Text Crew::responseTo(const command::ClientAct& act, const std::string& client) const {
    switch (act.what) {
        case command::ClientAct::What::Release:
            return m_clients.at(client).recipe == Recipe::Election ? say<Phrase::LeaderResigns>(client)
                                                                   : say<Phrase::LockGivenBack>(client);
        case command::ClientAct::What::Kill:
            return say<Phrase::ClientKilled>(client);
        case command::ClientAct::What::Freeze:
            return say<Phrase::ClientFroze>(client);
        case command::ClientAct::What::Thaw:
            break;
    }
    return say<Phrase::ClientThawed>(client);
}

void Crew::step(const std::string& client, const client::Effect& effect, Effects& out) {
    const auto own = m_clients.find(client);
    if (own == m_clients.end()) return;
    const auto* session = std::get_if<client::SessionEstablished>(&effect);
    if (session && !session->resumed)
        out.emplace_back(Note{trace::Event{trace::SessionNamed{{}, session->session, own->second.recipe}}, client});
    Actions actions;
    own->second.member().step(effect, actions);
    carryOut(client, actions, out);
}

void Crew::freeze(const std::string& client) {
    if (const auto own = m_clients.find(client); own != m_clients.end()) own->second.isFrozen = true;
}

void Crew::thaw(const std::string& client, bool isConnected, Effects& out) {
    const auto own = m_clients.find(client);
    if (own == m_clients.end()) return;
    own->second.isFrozen = false;
    if (std::exchange(own->second.workWaits, false)) work(client, lockOf(client)->token(), isConnected, out);
}

void Crew::carryOut(const std::string& client, const Actions& actions, Effects& out) {
    const Recipe recipe = m_clients.at(client).recipe;
    for (const Action& action : actions) {
        std::visit(overload{
                       [&](const SendRequest& e) {
                           out.emplace_back(Submit{client, e.request});
                       },
                       [&](const WriteFile& e) { writeFile(client, e.token, out); },
                       [&](const recipe::Rest& e) {
                           out.emplace_back(Rest{client, e.token});
                       },
                       [&](const Believe& e) {
                           out.emplace_back(Note{trace::Event{trace::LockBelieved{{}, recipe, e.token}}, client});
                       },
                       [&](const Learn& e) {
                           out.emplace_back(Note{trace::Event{trace::ClientLearned{{}, recipe, {}}}, client, e.what});
                       },
                   },
                   action);
    }
}

// --- Locks and elections ---------------------------------------------------------------------------------------------

const Lock* Crew::lockOf(const std::string& client) const {
    const auto own = m_clients.find(client);
    return own == m_clients.end() ? nullptr : std::get_if<Lock>(&own->second.part);
}

std::string Crew::lockHolder() const {
    std::string out;
    Zxid newest;
    for (const auto& [name, client] : m_clients) {
        const Lock* lock = std::get_if<Lock>(&client.part);
        if (!lock || client.recipe != Recipe::Lock || lock->token() <= newest) continue;
        newest = lock->token();
        out = name;
    }
    return out;
}

void Crew::release(const std::string& client, Effects& out) {
    Actions actions;
    lockOf(client)->release(actions);
    carryOut(client, actions, out);
}

/// Does nothing if the client holds the lock by another token by now.
void Crew::work(const std::string& client, Zxid token, bool isConnected, Effects& out) {
    Lock* lock = lockOf(client);
    if (!lock || lock->token() != token) return;
    Client& own = m_clients.at(client);
    own.workWaits = own.isFrozen;
    if (own.workWaits) return;
    Actions actions;
    lock->work(isConnected, actions);
    carryOut(client, actions, out);
}

void Crew::writeFile(const std::string& client, Zxid token, Effects& out) {
    FencedFile& file = m_groups.at(Recipe::Lock).file;
    const Zxid highest = file.highest;
    const bool refused = !file.write(token);
    out.emplace_back(Note{trace::Event{trace::FileWritten{{}, token, highest, refused}}, client});
    Actions actions;
    lockOf(client)->onWritten(refused, actions);
    carryOut(client, actions, out);
}

}  // namespace qs::recipe
