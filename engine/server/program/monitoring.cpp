#include "engine/server/program/monitoring.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/watch_manager.h"
#include "engine/zookeeper/codec/path_listings.h"

namespace qs::server {

namespace {

using Json = nlohmann::ordered_json;

/// Converts the lines of a four-letter word's response to an object. Numbers become JSON numbers.
Json fieldsOf(const std::string& text, std::string_view prefix, std::string_view separator) {
    Json out = Json::object();
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
        const std::size_t end = line.find(separator);
        if (end == std::string::npos) continue;
        const std::string value = line.substr(end + separator.size());
        const Json number = Json::parse(value, nullptr, false);
        out[line.substr(prefix.size(), end - prefix.size())] = number.is_number() ? number : Json(value);
    }
    return out;
}

Json environmentFields(const MonitoredServer& s, const char* word, std::string_view separator) {
    return fieldsOf(replica::AdminCommands::formatEnvironmentResponse(word, s.environment, s.replica.config,
                                                                      s.replica.replication.status()),
                    {}, separator);
}

Json monitor(const MonitoredServer& s) {
    return fieldsOf(s.replica.adminCommands.monitor(s.environment, s.replica), "zk_", "\t");
}

/// Apache ZooKeeper prints a session ID as a signed decimal number.
std::int64_t signedId(SessionId session) {
    return static_cast<std::int64_t>(session.value);
}

Json configuration(const MonitoredServer& s) {
    Json conf = environmentFields(s, "conf", "=");
    return {{"client_port", conf["clientPort"]},
            {"data_dir", conf["dataDir"]},
            {"data_log_dir", conf["dataLogDir"]},
            {"tick_time", conf["tickTime"]},
            {"max_client_cnxns", conf["maxClientCnxns"]},
            {"min_session_timeout", conf["minSessionTimeout"]},
            {"max_session_timeout", conf["maxSessionTimeout"]},
            {"server_id", conf["serverId"]},
            {"client_port_listen_backlog", conf["clientPortListenBacklog"]}};
}

Json connectionList(const MonitoredServer& s, bool isBrief) {
    Json list = Json::array();
    for (const auto& [id, c] : s.replica.connections.allConnections()) {
        const replica::ConnectionStatistics& stats = c.statistics;
        list.push_back({{"remote_socket_address", config::formatHostPort({c.address, c.port})},
                        {"interest_ops", 1},
                        {"outstanding_requests", c.queue.size()},
                        {"packets_received", stats.packetsReceived},
                        {"packets_sent", stats.packetsSent}});
        if (isBrief) continue;
        list.back().update(Json{{"session_id", signedId(c.session)},
                                {"last_operation", stats.lastOperation},
                                {"established", c.openedAtMs},
                                {"session_timeout", c.timeoutMs},
                                {"last_cxid", stats.lastCxid},
                                {"last_zxid", static_cast<std::int64_t>(stats.lastZxid.value)},
                                {"last_response_time", stats.lastResponseTimeMs},
                                {"last_latency", stats.latencyMs.last},
                                {"min_latency", stats.latencyMs.min},
                                {"avg_latency", stats.latencyMs.sum / std::max<std::int64_t>(stats.latencyMs.count, 1)},
                                {"max_latency", stats.latencyMs.max}});
    }
    return {{"connections", list}, {"secure_connections", Json::array()}};
}

Json serverStats(const MonitoredServer& s) {
    const auto sizes = [](const replica::SizeStatistics& of) {
        return Json{{"last_buffer_size", of.last}, {"min_buffer_size", of.min}, {"max_buffer_size", of.max}};
    };
    Json all = monitor(s);
    Json stats{{"client_response_stats", sizes(s.replica.statistics.responseSizes)},
               {"data_dir_size", s.environment.dataDirBytes},
               {"log_dir_size", s.environment.logDirBytes},
               {"last_processed_zxid", s.replica.replication.servedZxid().value},
               {"num_alive_client_connections", all["num_alive_connections"]}};
    for (const char* key : {"packets_sent", "packets_received", "server_state", "outstanding_requests", "min_latency",
                            "avg_latency", "max_latency", "auth_failed_count", "uptime"})
        stats[key] = all[key];
    Json out{{"version", all["version"]},
             {"read_only", s.replica.replication.isReadOnly()},
             {"server_stats", stats},
             {"client_response", sizes(s.replica.statistics.responseSizes)},
             {"node_count", all["znode_count"]}};
    if (all["server_state"] == "leader") out["proposal_stats"] = sizes(s.replica.statistics.proposalSizes);
    return out;
}

Json statsWithConnections(const MonitoredServer& s) {
    Json out = serverStats(s);
    out.update(connectionList(s, true));
    return out;
}

// The following objects can have very many keys, so they use nlohmann::json, whose insertions take logarithmic time.

/// Converts a large object without searching for each key.
Json orderedObject(const nlohmann::json& object) {
    Json::object_t out;
    for (const auto& [key, value] : object.items())
        out.emplace_back(key, value);
    return out;
}

Json sessionDump(const MonitoredServer& s) {
    nlohmann::json expiries = nlohmann::json::object();
    nlohmann::json ephemerals = nlohmann::json::object();
    s.replica.sessions.tracker().forEach(
        [&](SessionId session, VirtualTime at) { expiries[std::to_string(at.ms())].push_back(signedId(session)); });
    const tree::Tree& tree = s.replica.replication.tree();
    tree.sessions().forEach([&](SessionId session, const tree::SessionInfo&) {
        for (const auto& path : tree.ephemeralsOf(session))
            ephemerals[std::to_string(signedId(session))].push_back(std::string(path));
    });
    return {{"expiry_time_to_session_ids", orderedObject(expiries)},
            {"session_id_to_ephemeral_paths", orderedObject(ephemerals)}};
}

Json watchList(const MonitoredServer& s, bool byPath) {
    nlohmann::json out = nlohmann::json::object();
    for (const auto& [path, id] : s.replica.watches.table().dataWatches()) {
        const std::int64_t session = signedId(s.replica.connections.allConnections().at(id).session);
        if (byPath) out[std::string(path)].push_back(session);
        if (!byPath) out[std::to_string(session)].push_back(std::string(path));
    }
    return Json::object({{byPath ? "path_to_session_ids" : "session_id_to_watched_paths", orderedObject(out)}});
}

Json watchSummary(const MonitoredServer& s) {
    const tree::WatchTable::WatchCounts counts = s.replica.watches.table().dataWatchCounts();
    return {
        {"num_connections", counts.connections}, {"num_paths", counts.paths}, {"num_total_watches", counts.watches}};
}

Json digestList(const MonitoredServer& s) {
    Json list = Json::array();
    for (const auto& [zxid, digest] : s.replica.adminCommands.digests())
        list.push_back({{"zxid", zxid.value}, {"digest", digest}});
    return Json::object({{"digests", list}});
}

Json leaderInfo(const MonitoredServer& s) {
    auto* found = findValue(s.members.servers, s.leader);
    if (!found) return Json::object({{"error", "server is not initialized"}});
    return {{"is_leader", s.leader == s.replica.config.peer.self},
            {"leader_id", s.leader.value},
            {"leader_ip", found->quorumAddress.host}};
}

Json votingView(const MonitoredServer& s) {
    Json voters = Json::object();
    for (const auto& [id, line] : s.members.servers) {
        if (line.isObserver) continue;
        voters[toString(id)] = {
            {"server_addresses", Json::array({config::formatHostPort(line.quorumAddress)})},
            {"election_addresses", Json::array({config::formatHostPort(line.electionAddress)})},
            {"client_address", line.clientAddress ? config::formatHostPort(*line.clientAddress) : ""},
            {"learner_type", "participant"}};
    }
    return Json::object({{"current_config", voters}});
}

Json zabState(const MonitoredServer& s) {
    if (s.replica.config.isStandalone) return {{"voting", false}, {"zabstate", ""}};
    const replica::ReplicationStatus status = s.replica.replication.status();
    const Zxid zxid = s.replica.replication.servedZxid();
    return {{"myid", s.replica.config.peer.self.value},
            {"is_leader", status.role == trace::Role::Leading},
            {"voting", status.membership.voters.contains(s.replica.config.peer.self)},
            {"last_zxid", fmt::format("{:#x}", zxid.value)},
            {"zab_epoch", zxid.epoch().value},
            {"zab_counter", zxid.counter()},
            {"zabstate", fmt::format("{}", status.phase)}};
}

struct AdminCommand {
    std::string_view name;
    std::string_view alias;
    Json (*run)(const MonitoredServer&);
    bool requiresService = true;

    bool listsPaths() const { return codec::listsPaths(name) || codec::listsPaths(alias); }
};

constexpr AdminCommand HttpCommands[] = {
    {"configuration", "conf", configuration},
    {"connections", "cons", [](const MonitoredServer& s) { return connectionList(s, false); }},
    {"dirs", "", [](const MonitoredServer& s) { return environmentFields(s, "dirs", ": "); }},
    {"dump", "", sessionDump},
    {"environment", "envi", [](const MonitoredServer& s) { return environmentFields(s, "envi", "="); }, false},
    {"get_trace_mask", "gtmk",
     [](const MonitoredServer& s) {
         return Json::object({{"tracemask", s.replica.adminCommands.traceMask()}});
     },
     false},
    {"hash", "", digestList},
    {"is_read_only", "isro",
     [](const MonitoredServer& s) {
         return Json::object({{"read_only", s.replica.replication.isReadOnly()}});
     }},
    {"leader", "lead", leaderInfo},
    {"monitor", "mntr", monitor, false},
    {"ruok", "", [](const MonitoredServer&) { return Json::object(); }},
    {"server_stats", "srvr", serverStats},
    {"stats", "stat", statsWithConnections},
    {"voting_view", "", votingView},
    {"watch_summary", "wchs", watchSummary},
    {"watches", "wchc", [](const MonitoredServer& s) { return watchList(s, false); }},
    {"watches_by_path", "wchp", [](const MonitoredServer& s) { return watchList(s, true); }},
    {"zabstate", "", zabState, false},
};

/// Returns true for the metrics that only grow. All others are gauges.
bool isCounter(std::string_view key) {
    constexpr std::string_view Gauges[] = {"ephemerals_count", "znode_count", "watch_count",
                                           "open_file_descriptor_count", "max_file_descriptor_count"};
    constexpr std::string_view Counters[] = {
        "packets_received", "packets_sent",        "stale_sessions_expired",         "response_bytes",
        "watch_bytes",      "connection_rejected", "sessionless_connections_expired"};
    return key.ends_with("_count") ? !std::ranges::contains(Gauges, key) : std::ranges::contains(Counters, key);
}

}  // namespace

std::optional<HttpResponse> adminResponse(std::string_view path, const MonitoredServer& server) {
    constexpr std::string_view Prefix = "/commands/";
    if (path == "/commands" || path == Prefix) {
        std::string links;
        for (const AdminCommand& each : HttpCommands)
            links += fmt::format("<a href=\"/commands/{0}\">{0}</a>\n<br/>\n", each.name);
        return HttpResponse{"text/html", links};
    }
    if (!path.starts_with(Prefix)) return std::nullopt;
    const std::string_view name = path.substr(Prefix.size());
    const auto* command =
        std::ranges::find_if(HttpCommands, [&](const AdminCommand& c) { return c.name == name || c.alias == name; });
    const replica::Replication& replication = server.replica.replication;
    const bool isKnown = command != std::end(HttpCommands);
    Json out = Json::object();
    if (!isKnown) {
        out["error"] = fmt::format("Unknown command: {}", name);
    } else if (command->listsPaths() && !server.mayListPaths()) {
        out["error"] = "Only the user who runs this server can use this command";
    } else if (command->requiresService && !replication.acceptsClients(server.replica.config) &&
               !replication.isReadOnly()) {
        out["error"] = "This ZooKeeper instance is not currently serving requests";
    } else {
        out = command->run(server);
    }
    out["command"] = isKnown ? command->name : name;
    out.emplace("error", nullptr);
    return HttpResponse{"application/json", out.dump(2, ' ', false, Json::error_handler_t::replace) + "\n"};
}

std::optional<HttpResponse> metricsResponse(std::string_view path, const MonitoredServer& server) {
    if (path != "/metrics") return std::nullopt;
    const Json all = monitor(server);
    std::string out =
        fmt::format("# TYPE server_state gauge\nserver_state{{state={}}} 1\n", all["server_state"].dump());
    for (const auto& [key, value] : all.items()) {
        // In mntr, the summary NAME has the keys avg_NAME, min_NAME, max_NAME, cnt_NAME and sum_NAME.
        const std::string summary = key.size() > 4 && key[3] == '_' ? key.substr(4) : std::string();
        if (key.starts_with("cnt_")) {
            out += fmt::format("# TYPE {0} summary\n{0}_count {1}\n{0}_sum {2}\n", summary, value.dump(),
                               all["sum_" + summary].dump());
        } else if (value.is_number() && !all.contains("cnt_" + summary)) {
            out += fmt::format("# TYPE {0} {1}\n{0} {2}\n", key, isCounter(key) ? "counter" : "gauge", value.dump());
        }
    }
    return HttpResponse{"text/plain; version=0.0.4; charset=utf-8", out};
}

}  // namespace qs::server
