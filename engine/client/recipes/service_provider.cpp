#include "engine/client/recipes/service_provider.h"

namespace qs::recipes {

void ServiceProvider::begin(Actions& out) {
    m_stage = Stage::Registering;
    // The registry entry contains a made-up address whose last octet is the instance number.
    const std::string address = "10.0.0." + clientName().substr(clientName().rfind('-') + 1) + ":8080";
    sendRequest({.verb = client::Verb::Create, .path = entry(), .data = address, .ephemeral = true}, out);
}

void ServiceProvider::verifyEntry(Actions& out) {
    m_stage = Stage::Verifying;
    sendRequest(client::Verb::Get, entry(), out, true);
}

void ServiceProvider::onResponse(const client::Response& response, Actions& out) {
    const bool gone = response.error == tree::ErrorCode::NoNode;
    switch (m_stage) {
        case Stage::Registering:
            return gone ? createPath(out) : verifyEntry(out);
        case Stage::Clearing:
            return begin(out);
        case Stage::Verifying:
            if (gone) return begin(out);
            if (response.stat.ephemeralOwner == session()) return;
            m_stage = Stage::Clearing;
            return sendRequest(client::Verb::Delete, entry(), out);
    }
}

void ServiceProvider::onWatchEvent(const client::WatchEvent& event, Actions& out) {
    if (event.path == entry()) verifyEntry(out);
}

}  // namespace qs::recipes
