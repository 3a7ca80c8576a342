#include "app/model/state/session_places.h"

namespace qs::app {

void SessionPlaces::fold(const trace::Record& r, const Picture& before, const UnansweredWrites& unanswered,
                         const trace::Tables& tables) {
    if (const auto* opened = trace::as<trace::SessionOpened>(r)) {
        const auto client = before.clients().find(opened->connection);
        m_places[opened->session] = {r.node, client != before.clients().end() && !client->second.outside};
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
        const auto client = before.clients().find(gone->connection);
        if (client != before.clients().end()) lose(client->second, unanswered);
    } else if (trace::as<trace::NodeKilled>(r)) {
        for (const auto& [connection, client] : before.clients())
            if (client.node == r.node) lose(client, unanswered);
    } else if (const auto* expired = trace::as<trace::SessionExpired>(r)) {
        const auto place = m_places.find(expired->session);
        if (place == m_places.end()) return;
        place->second.expired = true;
        place->second.endedBy = r.cause;
    } else if (const auto* committed = trace::as<trace::Committed>(r)) {
        const tree::Txn& txn = *tables.txn(committed->txn);
        if (std::holds_alternative<tree::CloseSessionTxn>(txn.body)) m_places.erase(txn.session);
    }
}

void SessionPlaces::lose(const ClientView& client, const UnansweredWrites& unanswered) {
    const auto place = m_places.find(client.session);
    if (place != m_places.end() && place->second.own) place->second.unanswered = unanswered.of(client.connection);
}

const SessionPlaces::Place* SessionPlaces::of(SessionId session) const {
    const auto it = m_places.find(session);
    return it == m_places.end() ? nullptr : &it->second;
}

}  // namespace qs::app
