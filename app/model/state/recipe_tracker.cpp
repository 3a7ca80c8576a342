#include "app/model/state/recipe_tracker.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::model {

void RecipeTracker::apply(const trace::Record& r, const trace::Tables& tables) {
    if (const auto* group = trace::as<trace::RecipeChanged>(r)) {
        m_groups.insert_or_assign(group->recipe, *group);
    } else if (const auto* named = trace::as<trace::SessionNamed>(r)) {
        const std::string& name = tables.text(named->client);
        RecipeClient& client = m_clients[name];
        client.session = named->session;
        client.recipe = named->recipe;
        client.hasSessionExpired = false;
        m_bySession[named->session] = name;
    } else if (const auto* believed = trace::as<trace::ClientLockChanged>(r)) {
        RecipeClient& client = m_clients[tables.text(believed->client)];
        client.token = believed->token;
        if (believed->token != Zxid{}) client.lastToken = believed->token;
        client.heldSince = r.at;
    } else if (const auto* changed = trace::as<trace::ClientChanged>(r)) {
        RecipeClient& client = m_clients[tables.text(changed->client)];
        client.state = changed->state;
        client.stateSince = r.at;
        if (changed->state == trace::ClientProcessState::Dead) client.token = {};
    } else if (const auto* written = trace::as<trace::ResourceWritten>(r)) {
        RecipeClient& client = m_clients[tables.text(written->client)];
        client.lastWriteAt = r.at;
        m_highestToken = std::max(written->highest, written->refused ? Zxid{} : written->token);
        if (written->token < written->highest || client.hasSessionExpired)
            m_lastStaleWrite = {tables.text(written->client), written->token, written->highest, written->refused, r.at};
    }
}

void RecipeTracker::markExpired(SessionId session) {
    auto* owner = findValue(m_bySession, session);
    if (!owner) return;
    RecipeClient& client = m_clients.at(*owner);
    client.hasSessionExpired = client.hasSessionExpired || client.session == session;
}

const trace::RecipeChanged* RecipeTracker::recipeConfig(command::Recipe recipe) const {
    return findValue(m_groups, recipe);
}

std::string RecipeTracker::holderName(command::Recipe recipe) const {
    std::string out;
    Zxid newest;
    for (const auto& [name, client] : m_clients) {
        if (client.recipe != recipe || client.hasSessionExpired || client.token <= newest) continue;
        newest = client.token;
        out = name;
    }
    return out;
}

const RecipeClient* RecipeTracker::clientOf(SessionId session) const {
    auto* name = findValue(m_bySession, session);
    return name ? &m_clients.at(*name) : nullptr;
}

}  // namespace qs::model
