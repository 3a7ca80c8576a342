#include "engine/client/recipes/recipe_clients.h"

#include <algorithm>
#include <array>

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::recipes {

using command::Recipe;

namespace {

/// Number of service consumers. All other clients are providers.
constexpr int Consumers = 2;
std::uint32_t defaultClientCount(Recipe recipe) {
    return recipe == Recipe::Registry ? 5 : 4;
}

constexpr std::array Names{"ada", "bob", "cem", "dan", "eve", "fay", "gus", "ida", "jan", "kim", "leo", "mia"};

/// Returns the first unused name, such as orders-2 for an instance of the service "orders", or bob if `service` is
/// empty.
std::string freeName(const std::string& service, const std::function<bool(const std::string&)>& isTaken) {
    for (int round = 1;; ++round) {
        if (!service.empty()) {
            std::string name = service + "-" + std::to_string(round);
            if (!isTaken(name)) return name;
            continue;
        }
        for (const char* each : Names) {
            std::string name = round == 1 ? each : each + std::to_string(round);
            if (!isTaken(name)) return name;
        }
    }
}

}  // namespace

Text rejectionReason(trace::ClientProcessState state, const std::string& client) {
    if (state == trace::ClientProcessState::Running) return {};
    return state == trace::ClientProcessState::Dead ? makeText<Phrase::ClientHasCrashed>(client)
                                                    : makeText<Phrase::ClientIsFrozen>(client);
}

// --- Groups ----------------------------------------------------------------------------------------------------------

Text RecipeClients::rejectionReason(const command::RunRecipe& request) const {
    auto* known = findValue(m_groups, request.recipe);
    if (!known || known->clients.empty()) return {};
    const Group& group = *known;
    if (group.path != request.path) return makeText<Phrase::RecipePathConflict>(group.path);
    const bool unchanged = request.clientCount.value_or(group.clients.size()) == group.clients.size() &&
                           request.wakesAllWaiters.value_or(group.herdEffect) == group.herdEffect &&
                           request.usesFencing.value_or(group.file.fencingEnabled) == group.file.fencingEnabled &&
                           request.value.value_or(group.value) == group.value &&
                           request.namesPerClient.value_or(group.namesPerClient) == group.namesPerClient;
    return unchanged ? makeText<Phrase::AlreadyInEffect>() : Text();
}

Text RecipeClients::run(const command::RunRecipe& request, const std::function<bool(const std::string&)>& isTaken,
                        Effects& out) {
    auto* known = findValue(m_groups, request.recipe);
    const bool isRunning = known && !known->clients.empty();
    const std::size_t before = isRunning ? known->clients.size() : defaultClientCount(request.recipe);
    if (!known || known->path != request.path) m_groups.insert_or_assign(request.recipe, Group{request.path});
    Group& group = m_groups.at(request.recipe);
    group.herdEffect = request.wakesAllWaiters.value_or(group.herdEffect);
    group.file.fencingEnabled = request.usesFencing.value_or(group.file.fencingEnabled);
    group.value = request.value.value_or(group.value);
    group.namesPerClient = request.namesPerClient.value_or(group.namesPerClient);
    for (const std::string& client : group.clients)
        applySettings(client, out);
    const std::size_t count = request.clientCount.value_or(static_cast<std::uint32_t>(before));
    const auto isUsed = [&](const std::string& name) { return contains(name) || isTaken(name); };
    while (group.clients.size() < count) {
        std::string service;
        if (request.recipe == Recipe::Registry) service = countOf<ZnodeWatcher>(group) < Consumers ? "web" : "orders";
        start(request.recipe, freeName(service, isUsed), out);
    }
    while (group.clients.size() > count)
        stopNewest(request.recipe, out);
    recordGroup(request.recipe, out);
    return makeText<Phrase::RecipeRunning>(std::string(toString(request.recipe)), request.path, group.clients.size());
}

template <class P>
std::ptrdiff_t RecipeClients::countOf(const Group& group) const {
    return std::ranges::count_if(
        group.clients, [&](const std::string& each) { return std::holds_alternative<P>(m_clients.at(each).role); });
}

/// Returns the role for a new client. The first two clients of a registry are consumers, and the first client of a
/// configuration group is the publisher.
RecipeClients::Role RecipeClients::nextRole(Recipe recipe, const std::string& client) const {
    const Group& group = m_groups.at(recipe);
    const std::string unique = client + m_suffix;
    switch (recipe) {
        case Recipe::Lock:
            return Lock(unique, group.path, Lock::HolderTask::WriteToResource, group.herdEffect);
        case Recipe::Election:
            return Lock(unique, group.path, Lock::HolderTask::ActAsLeader, group.herdEffect);
        case Recipe::Registry:
            if (countOf<ZnodeWatcher>(group) >= Consumers) return ServiceProvider(client, group.path);
            return ZnodeWatcher(client, group.path, ZnodeWatcher::Target::Children);
        case Recipe::Config:
            if (countOf<ConfigPublisher>(group) == 0) return ConfigPublisher(client, group.path);
            return ZnodeWatcher(client, group.path, ZnodeWatcher::Target::Data);
        case Recipe::Names:
            break;
    }
    return NameAllocator(unique, group.path);
}

void RecipeClients::start(Recipe recipe, const std::string& client, Effects& out) {
    m_clients.emplace(client, Client{nextRole(recipe, client), recipe});
    m_groups.at(recipe).clients.push_back(client);
    out.emplace_back(StartRecipeClient{client});
    applySettings(client, out);
}

/// Stops the most recently started client.
void RecipeClients::stopNewest(Recipe recipe, Effects& out) {
    std::vector<std::string>& clients = m_groups.at(recipe).clients;
    const std::string name = clients.back();
    clients.pop_back();
    Client& client = m_clients.at(name);
    if (client.isFrozen) {
        out.emplace_back(KillRecipeClient{name});
        return;
    }
    Actions actions;
    client.member().leave(actions);
    applyActions(name, actions, out);
}

void RecipeClients::remove(const std::string& client, Effects& out) {
    const auto entry = m_clients.find(client);
    if (entry == m_clients.end()) return;
    const Recipe recipe = entry->second.recipe;
    m_clients.erase(entry);
    if (std::erase(m_groups.at(recipe).clients, client) > 0) recordGroup(recipe, out);
}

void RecipeClients::applySettings(const std::string& client, Effects& out) {
    auto* entry = findValue(m_clients, client);
    // A frozen client receives the settings when it is thawed.
    if (!entry || entry->isFrozen) return;
    const Group& group = m_groups.at(entry->recipe);
    Actions actions;
    std::visit(overload{
                   [&](Lock& lock) { lock.setHerdEffect(group.herdEffect, actions); },
                   [&](ConfigPublisher& publisher) { publisher.publish(group.value, actions); },
                   [&](NameAllocator& namer) { namer.setTargetCount(group.namesPerClient, actions); },
                   [](const ServiceProvider&) {},
                   [](const ZnodeWatcher&) {},
               },
               entry->role);
    applyActions(client, actions, out);
}

void RecipeClients::recordGroup(Recipe recipe, Effects& out) const {
    const Group& group = m_groups.at(recipe);
    const auto count = static_cast<std::uint32_t>(group.clients.size());
    out.emplace_back(
        RecordEvent{trace::Event{trace::RecipeChanged{
                        recipe, {}, count, group.herdEffect, group.file.fencingEnabled, group.namesPerClient}},
                    group.path});
}

// --- Clients ---------------------------------------------------------------------------------------------------------

Text RecipeClients::rejectionReason(const command::ClientAction& act, const std::string& client,
                                    const std::optional<ProcessInfo>& process) const {
    using enum command::ClientAction::Kind;
    if (client.empty()) return makeText<Phrase::NoLockHolder>();
    if (!process) return makeText<Phrase::NoSuchClient>(client);
    if (act.kind == Restart) return makeText<Phrase::NeedsStartedProgram>();
    if (process->hasClosed) return makeText<Phrase::ClientHasClosed>(client);
    const bool isFrozen = process->state == trace::ClientProcessState::Frozen;
    if (!isFrozen || act.kind == Freeze || act.kind == Release)
        if (Text reason = recipes::rejectionReason(process->state, client); !reason.empty()) return reason;
    if (!isFrozen && act.kind == Thaw) return makeText<Phrase::ClientIsNotFrozen>(client);
    const Lock* lock = lockOf(client);
    if (act.kind == Release && (!lock || lock->token() == Zxid{})) return makeText<Phrase::ClientHoldsNothing>(client);
    return {};
}

Text RecipeClients::responseTo(const command::ClientAction& act, const std::string& client) const {
    switch (act.kind) {
        case command::ClientAction::Kind::Release:
            return m_clients.at(client).recipe == Recipe::Election ? makeText<Phrase::LeaderResigned>(client)
                                                                   : makeText<Phrase::LockReleased>(client);
        case command::ClientAction::Kind::Kill:
            return makeText<Phrase::ClientKilled>(client);
        case command::ClientAction::Kind::Freeze:
            return makeText<Phrase::ClientFroze>(client);
        case command::ClientAction::Kind::Restart:
            return makeText<Phrase::ClientRestarted>(client);
        case command::ClientAction::Kind::Thaw:
            break;
    }
    return makeText<Phrase::ClientThawed>(client);
}

void RecipeClients::step(const std::string& client, const client::Effect& effect, Effects& out) {
    auto* entry = findValue(m_clients, client);
    if (!entry) return;
    const auto* session = std::get_if<client::SessionEstablished>(&effect);
    if (session && !session->isResumed)
        out.emplace_back(RecordEvent{trace::Event{trace::SessionNamed{{}, session->session, entry->recipe}}, client});
    Actions actions;
    entry->member().step(effect, actions);
    applyActions(client, actions, out);
}

void RecipeClients::freeze(const std::string& client) {
    if (auto* entry = findValue(m_clients, client)) entry->isFrozen = true;
}

void RecipeClients::thaw(const std::string& client, bool isConnected, Effects& out) {
    auto* entry = findValue(m_clients, client);
    if (!entry) return;
    entry->isFrozen = false;
    if (std::exchange(entry->workPending, false)) doWork(client, lockOf(client)->token(), isConnected, out);
}

void RecipeClients::applyActions(const std::string& client, const Actions& actions, Effects& out) {
    const Recipe recipe = m_clients.at(client).recipe;
    for (const Action& action : actions) {
        std::visit(
            overload{
                [&](const SendRequest& e) {
                    out.emplace_back(SubmitClientRequest{client, e.request});
                },
                [&](const WriteSharedResource& e) { writeFile(client, e.token, out); },
                [&](const recipes::ScheduleWork& e) {
                    out.emplace_back(ScheduleWork{client, e.token});
                },
                [&](const TokenChanged& e) {
                    out.emplace_back(RecordEvent{trace::Event{trace::ClientLockChanged{{}, recipe, e.token}}, client});
                },
                [&](const ValueObserved& e) {
                    out.emplace_back(RecordEvent{trace::Event{trace::ClientLearned{{}, recipe, {}}}, client, e.value});
                },
            },
            action);
    }
}

// --- Locks and elections ---------------------------------------------------------------------------------------------

const Lock* RecipeClients::lockOf(const std::string& client) const {
    auto* entry = findValue(m_clients, client);
    return entry ? std::get_if<Lock>(&entry->role) : nullptr;
}

std::string RecipeClients::lockHolder() const {
    std::string out;
    Zxid newest;
    for (const auto& [name, client] : m_clients) {
        const Lock* lock = std::get_if<Lock>(&client.role);
        if (!lock || client.recipe != Recipe::Lock || lock->token() <= newest) continue;
        newest = lock->token();
        out = name;
    }
    return out;
}

void RecipeClients::release(const std::string& client, Effects& out) {
    Actions actions;
    lockOf(client)->release(actions);
    applyActions(client, actions, out);
}

/// Does nothing if the client's token has changed since the work was scheduled.
void RecipeClients::doWork(const std::string& client, Zxid token, bool isConnected, Effects& out) {
    Lock* lock = lockOf(client);
    if (!lock || lock->token() != token) return;
    Client& entry = m_clients.at(client);
    entry.workPending = entry.isFrozen;
    if (entry.workPending) return;
    Actions actions;
    lock->doWork(isConnected, actions);
    applyActions(client, actions, out);
}

void RecipeClients::writeFile(const std::string& client, Zxid token, Effects& out) {
    FencedFile& file = m_groups.at(Recipe::Lock).file;
    const Zxid highest = file.highestToken;
    const bool refused = !file.write(token);
    out.emplace_back(RecordEvent{trace::Event{trace::ResourceWritten{{}, token, highest, refused}}, client});
    Actions actions;
    lockOf(client)->onWriteCompleted(refused, actions);
    applyActions(client, actions, out);
}

}  // namespace qs::recipes
