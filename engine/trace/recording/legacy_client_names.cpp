#include "engine/trace/recording/legacy_client_names.h"

#include "engine/base/containers.h"
#include "engine/trace/command/command.h"
#include "engine/trace/stream/encoding.h"

namespace qs::trace {

namespace {

/// Returns the built-in client that the record starts or gives a request, or an empty string.
std::string commandedClient(const Record* record, const SegmentTables& tables) {
    if (!record) return {};
    if (const auto* start = commandAs<command::StartClient>(*record, tables)) return start->name;

    const auto* request = commandAs<command::ClientRequest>(*record, tables);
    return request ? request->client : std::string();
}

/// A name must have the same number in all segments, and one that no stored text has.
TextRef define(const std::string& name, SegmentTables& tables) {
    const TextRef ref{sectionChecksum(name) | 1U << 31U};
    if (!tables.find(ref)) tables.add(TextDefinition{ref, {name}});
    return ref;
}

}  // namespace

void addLegacyClientNames(Segment& segment) {
    SegmentTables& tables = segment.tables;
    std::map<SessionId, std::string> names;
    for (const auto& [name, client] : segment.checkpoint.clients)
        names[client.session] = name;

    std::map<ConnectionId, Record*> builtIn;  // The ClientConnected records.
    std::map<ConnectionId, SessionId> sessions;
    std::map<std::string, std::string> lastRequesters;  // By path.
    const auto suggest = [&](SessionId session, const std::string& name) {
        if (!name.empty()) names.try_emplace(session, name);
    };

    for (std::vector<Record>* records : {&segment.checkpoint.retained, &segment.records}) {
        for (Record& record : *records) {
            if (const auto* connected = as<ClientConnected>(record); connected && !connected->external) {
                builtIn[connected->connection] = &record;
            } else if (const auto* opened = as<SessionOpened>(record); opened && builtIn.contains(opened->connection)) {
                sessions[opened->connection] = opened->session;
                suggest(opened->session,
                        commandedClient(segment.findRecord(builtIn[opened->connection]->cause), tables));
            } else if (const auto* named = as<SessionNamed>(record)) {
                names[named->session] = tables.text(named->client);
            } else if (const auto* request = commandAs<command::ClientRequest>(record, tables)) {
                lastRequesters[request->path] = request->client;
            } else if (const auto* call = as<ClientCall>(record); call && builtIn.contains(call->connection)) {
                // A request that has waited for a connection does not have its command as its cause.
                suggest(call->session, commandedClient(segment.findRecord(record.cause), tables));
                suggest(call->session, valueOr(lastRequesters, tables.text(call->path)));
            }
        }
    }

    for (const auto& [connection, record] : builtIn) {
        const std::string name = sessions.contains(connection) ? valueOr(names, sessions[connection]) : std::string();
        std::get<ClientConnected>(record->event).peer = name.empty() ? TextRef() : define(name, tables);
    }
}

}  // namespace qs::trace
