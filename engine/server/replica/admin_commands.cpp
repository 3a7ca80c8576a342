#include "engine/server/replica/admin_commands.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/watch_manager.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::replica {

namespace {

/// Clients parse the leading numbers as the ZooKeeper version.
constexpr const char* VersionText = "3.8.6-quorumscope-" QS_VERSION ", built on 2027-01-01 00:00 UTC";

bool isAmong(std::string_view word, std::initializer_list<std::string_view> words) {
    return std::find(words.begin(), words.end(), word) != words.end();
}

/// Builds text with one key and value per line.
class Lines {
public:
    Lines(std::string prefix, std::string separator) : m_prefix(std::move(prefix)), m_separator(std::move(separator)) {}

    void put(const std::string& key, const std::string& value) { m_out += m_prefix + key + m_separator + value + "\n"; }
    void put(const std::string& key, std::integral auto number) { put(key, std::to_string(number)); }
    template <class T>
    void put(const std::string& key, const std::optional<T>& value) {
        if (value) put(key, *value);
    }
    void put(const std::string& name, const SizeStatistics& sizes) {
        put("last_" + name, sizes.last);
        put("min_" + name, sizes.min);
        put("max_" + name, sizes.max);
    }
    void put(const std::string& name, const MetricSummary& summary) {
        putRange(name, summary);
        put("cnt_" + name, summary.count);
        put("sum_" + name, summary.sum);
    }
    void putRange(const std::string& name, const MetricSummary& summary) {
        put("avg_" + name, summary.meanText());
        put("min_" + name, summary.min);
        put("max_" + name, summary.max);
    }
    std::string take() { return std::move(m_out); }

private:
    std::string m_prefix;
    std::string m_separator;
    std::string m_out;
};

// --- srvr, stat and cons -------------------------------------------------------------------------------------------

const char* serverMode(const StepContext& ctx) {
    if (ctx.replication.isReadOnly()) return "read-only";

    const trace::Role role = ctx.replication.status().role;
    if (role == trace::Role::Leading) return ctx.config.isStandalone ? "standalone" : "leader";
    if (role == trace::Role::Observing) return "observer";
    if (role == trace::Role::Following) return "follower";
    return "looking";
}

/// Returns the isro response.
const char* accessMode(const StepContext& ctx) {
    if (ctx.replication.isReadOnly()) return "ro";
    if (ctx.replication.acceptsClients(ctx.config)) return "rw";
    return "null";
}

/// ZooKeeper counts the root twice, as "" and as "/".
std::size_t reportedZnodeCount(const tree::Tree& tree) {
    return tree.size() + 1;
}

/// Returns the srvr response. For stat, `clients` is the list of connections to include.
std::string srvr(const std::string& clients, const StepContext& ctx) {
    const ServerStatistics& s = ctx.statistics;
    std::string out = fmt::format("Zookeeper version: {}\n", VersionText);
    if (ctx.replication.isReadOnly()) out += "READ-ONLY mode; serving only read-only clients\n";
    out += clients;

    out += fmt::format("Latency min/avg/max: {}/{}/{}\n", s.latencyMs.min, s.latencyMs.meanText(), s.latencyMs.max);
    out += fmt::format("Received: {}\nSent: {}\n", s.packetsReceived, s.packetsSent);
    out += fmt::format("Connections: {}\nOutstanding: {}\n", ctx.connections.allConnections().size(),
                       ctx.connections.outstandingRequestCount());
    out += fmt::format("Zxid: {:#x}\nMode: {}\n", ctx.replication.servedZxid().value, serverMode(ctx));
    out += fmt::format("Node count: {}\n", reportedZnodeCount(ctx.replication.tree()));

    const bool leadsEnsemble = ctx.replication.isLeader() && !ctx.config.isStandalone;
    if (!leadsEnsemble) return out;

    const SizeStatistics& sizes = s.proposalSizes;
    return out + fmt::format("Proposal sizes last/min/max: {}/{}/{}\n", sizes.last, sizes.min, sizes.max);
}

std::string remoteAddress(const ClientConnection& c) {
    // A simulated connection has no port, so its ID distinguishes it from the others.
    const std::uint64_t port = c.port != 0 ? c.port : c.id.value;
    return fmt::format("/{}:{}", config::withIpv6Brackets(c.address), port);
}

/// Returns the fields that cons adds for a connection with a session.
std::string sessionFields(const ClientConnection& c) {
    const ConnectionStatistics& s = c.statistics;
    std::string out = fmt::format(",sid={},lop={},est={},to={}", c.session, s.lastOperation, c.openedAtMs, c.timeoutMs);
    if (s.lastCxid >= 0) out += fmt::format(",lcxid={:#x}", s.lastCxid);
    out += fmt::format(",lzxid={:#x},lresp={},llat={}", s.lastZxid.value, s.lastResponseTimeMs, s.latencyMs.last);

    const std::int64_t mean = s.latencyMs.count == 0 ? 0 : s.latencyMs.sum / s.latencyMs.count;
    return out + fmt::format(",minlat={},avglat={},maxlat={}", s.latencyMs.min, mean, s.latencyMs.max);
}

enum class ConnectionDetail : std::uint8_t { Brief, WithSession };

/// Returns one line per connection. `requester` is the connection that has sent the four-letter word.
std::string connectionLines(const ClientConnections& connections, ConnectionId requester, ConnectionDetail detail) {
    std::string out;
    for (const auto& [id, c] : connections.allConnections()) {
        // The number in brackets shows whether the server still reads from the connection.
        const bool isReading = id != requester;
        out += fmt::format(" {}[{}](queued={},recved={},sent={}", remoteAddress(c), isReading ? 1 : 0, c.queue.size(),
                           c.statistics.packetsReceived, c.statistics.packetsSent);
        if (detail == ConnectionDetail::WithSession && c.session) out += sessionFields(c);
        out += ")\n";
    }
    return out;
}

// --- wchs, wchc and wchp -------------------------------------------------------------------------------------------

/// Summarizes the data watches.
std::string wchs(const tree::WatchTable& watches) {
    const tree::WatchTable::WatchCounts counts = watches.dataWatchCounts();
    return fmt::format("{} connections watching {} paths\nTotal watches:{}\n", counts.connections, counts.paths,
                       counts.watches);
}

/// Lists the watched paths of each session.
std::string wchc(const tree::WatchTable& watches, const ClientConnections& connections) {
    std::map<SessionId, std::string> pathsBySession;
    for (const auto& [path, id] : watches.dataWatches()) {
        const SessionId session = connections.allConnections().at(id).session;
        pathsBySession[session] += fmt::format("\t{}\n", path);
    }

    std::string out;
    for (const auto& [session, paths] : pathsBySession)
        out += fmt::format("{}\n{}", session, paths);
    return out + "\n";
}

/// Lists the watching sessions of each path.
std::string wchp(const tree::WatchTable& watches, const ClientConnections& connections) {
    std::string out;
    std::string previousPath;
    for (const auto& [path, id] : watches.dataWatches()) {
        if (path != previousPath) out += path + "\n";
        previousPath = path;

        const SessionId session = connections.allConnections().at(id).session;
        out += fmt::format("\t{}\n", session);
    }
    return out + "\n";
}

// --- dump ----------------------------------------------------------------------------------------------------------

struct Date {
    std::int64_t year = 1970;
    std::size_t monthIndex = 0;  ///< 0 for January.
    std::int64_t day = 1;
};

std::int64_t daysInMonth(const Date& date) {
    constexpr std::array<std::int64_t, 12> Days{31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    constexpr std::size_t February = 1;

    const bool isCentury = date.year % 100 == 0;
    const bool isLeapYear = isCentury ? date.year % 400 == 0 : date.year % 4 == 0;
    if (isLeapYear && date.monthIndex == February) return 29;
    return Days.at(date.monthIndex);
}

Date dateOf(std::int64_t daysSince1970) {
    Date date{.day = 1 + daysSince1970};
    while (date.day > daysInMonth(date)) {
        date.day -= daysInMonth(date);
        date.monthIndex = (date.monthIndex + 1) % 12;
        if (date.monthIndex == 0) ++date.year;
    }
    return date;
}

/// Formats a non-negative time in ms since 1970 as Java does: "Mon Nov 23 03:02:00 UTC 2026".
std::string dateText(std::int64_t ms) {
    // January 1, 1970 was a Thursday.
    constexpr std::array<const char*, 7> Weekdays{"Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"};
    constexpr std::array<const char*, 12> Months{"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                                 "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

    const std::int64_t seconds = ms / 1000;
    const std::int64_t minutes = seconds / 60;
    const std::int64_t hours = minutes / 60;
    const std::int64_t days = hours / 24;

    const Date date = dateOf(days);
    const char* weekday = Weekdays.at(static_cast<std::size_t>(days % 7));
    return fmt::format("{} {} {:02} {:02}:{:02}:{:02} UTC {}", weekday, Months.at(date.monthIndex), date.day,
                       hours % 24, minutes % 60, seconds % 60, date.year);
}

/// Names of sessions or connections, by the time at which they expire.
using ExpirySets = std::map<VirtualTime, std::vector<std::string>>;

std::string expiryLines(const ExpirySets& sets, std::int64_t clockOriginMs) {
    std::size_t elements = 0;
    std::string lines;
    for (const auto& [at, each] : sets) {
        elements += each.size();
        lines += fmt::format("{} expire at {}:\n\t{}\n", each.size(), dateText(clockOriginMs + at.ms()),
                             fmt::join(each, "\n\t"));
    }
    return fmt::format("Sets ({})/({}):\n{}", sets.size(), elements, lines);
}

std::string globalSessionLines(const tree::Tree& tree) {
    std::string out = fmt::format("Global Sessions({}):\n", tree.sessions().size());
    tree.sessions().forEach([&](SessionId session, const tree::SessionInfo& info) {
        out += fmt::format("{}\t{}ms\n", session, info.timeoutMs);
    });
    return out;
}

std::string ephemeralLines(const tree::Tree& tree) {
    std::size_t owners = 0;
    std::string lines;
    tree.sessions().forEach([&](SessionId session, const tree::SessionInfo&) {
        const auto paths = tree.ephemeralsOf(session);
        if (paths.empty()) return;

        ++owners;
        lines += fmt::format("{}:\n\t{}\n", session, fmt::join(paths, "\n\t"));
    });
    return fmt::format("Sessions with Ephemerals ({}):\n{}", owners, lines);
}

ExpirySets sessionExpirySets(const SessionTracker& tracker) {
    ExpirySets sets;
    tracker.forEach([&](SessionId session, VirtualTime expiresAt) { sets[expiresAt].push_back(toString(session)); });
    return sets;
}

ExpirySets connectionExpirySets(const ClientConnections& connections, const SessionTracker& tracker) {
    ExpirySets sets;
    for (const auto& [id, c] : connections.allConnections()) {
        const VirtualTime expiresAt = tracker.expiryBucket(c.lastReceivedAt + c.idleTimeout());
        sets[expiresAt].push_back(fmt::format("ip: {} sessionId: {}", remoteAddress(c), c.session));
    }
    return sets;
}

/// Lists the sessions, their ephemeral znodes and the connections.
std::string dump(const StepContext& ctx) {
    const SessionTracker& tracker = ctx.sessions.tracker();
    const tree::Tree& tree = ctx.replication.tree();
    const std::int64_t clockOriginMs = ctx.config.clockOriginMs;

    // A server knows the expiry times only of the sessions that it expires itself.
    std::string out = "SessionTracker dump:\n";
    if (ctx.replication.isReadOnly()) {
        out += "Local Session " + expiryLines(sessionExpirySets(tracker), clockOriginMs);
        out += globalSessionLines(tree);
    } else if (ctx.replication.isLeader()) {
        out += "Session " + expiryLines(sessionExpirySets(tracker), clockOriginMs);
    } else {
        out += globalSessionLines(tree);
    }

    out += "ephemeral nodes dump:\n" + ephemeralLines(tree);
    out += "Connections dump:\n";
    return out + "Connections " + expiryLines(connectionExpirySets(ctx.connections, tracker), clockOriginMs);
}

// --- mntr and conf -------------------------------------------------------------------------------------------------

std::string peerState(const ReplicationStatus& peer) {
    std::string role = config::toLowerAscii(trace::toString(peer.role));
    if (peer.phase == trace::Phase::Election) return role;
    return fmt::format("{} - {}", role, peer.phase);
}

constexpr std::pair<tree::WatchEventType, const char*> WatcherNames[] = {
    {tree::WatchEventType::NodeCreated, "node_created_watch_count"},
    {tree::WatchEventType::NodeDeleted, "node_deleted_watch_count"},
    {tree::WatchEventType::NodeDataChanged, "node_changed_watch_count"},
    {tree::WatchEventType::NodeChildrenChanged, "node_children_watch_count"},
};

/// Returns the keys that ZooKeeper has had since 3.4. They come first and are followed by the process's metrics,
/// because common monitors read only the first 2,048 bytes.
std::string classicMetrics(VirtualTime uptime, const StepContext& ctx) {
    const ServerStatistics& s = ctx.statistics;
    const ReplicationStatus peer = ctx.replication.status();
    const tree::Tree& tree = ctx.replication.tree();

    Lines out("zk_", "\t");
    out.put("version", VersionText);
    out.put("server_state", serverMode(ctx));
    out.put("ephemerals_count", tree.ephemeralCount());
    out.put("num_alive_connections", ctx.connections.allConnections().size());
    out.putRange("latency", s.latencyMs);
    out.put("outstanding_requests", ctx.connections.outstandingRequestCount());
    out.put("znode_count", reportedZnodeCount(tree));
    out.put("global_sessions", tree.sessions().size());
    out.put("local_sessions", ctx.replication.isReadOnly() ? ctx.sessions.tracker().size() : 0);
    out.put("packets_received", s.packetsReceived);
    out.put("packets_sent", s.packetsSent);
    out.put("client_response_size", s.responseSizes);
    out.put("watch_count", ctx.watches.table().size());
    out.put("approximate_data_size", tree.approximateDataSize());
    out.put("uptime", uptime.ms());

    const bool leadsEnsemble = peer.role == trace::Role::Leading && !ctx.config.isStandalone;
    if (!leadsEnsemble) return out.take();

    const NodeSet synced = peer.learners;
    const int followers = synced.intersect(peer.membership.voters).size();
    const int observers = synced.intersect(peer.membership.observers).size();
    out.put("learners", synced.size());
    out.put("synced_followers", followers);
    out.put("synced_observers", observers);
    out.put("synced_non_voting_followers", synced.size() - followers - observers);
    out.put("pending_syncs", peer.pendingSyncCount);
    out.put("leader_uptime", (ctx.now - peer.leadingSince).ms());
    out.put("proposal_size", s.proposalSizes);
    return out.take();
}

/// Returns the rest of the mntr response, which follows the metrics of the process.
std::string furtherMetrics(const StepContext& ctx) {
    const ServerStatistics& s = ctx.statistics;
    const ReplicationStatus peer = ctx.replication.status();

    Lines out("zk_", "\t");
    out.put("bytes_received_count", s.bytesReceived);
    out.put("connection_request_count", s.connectionRequests);
    out.put("connection_revalidate_count", s.connectionRevalidations);
    out.put("revalidate_count", s.revalidationCount);
    out.put("stale_sessions_expired", s.staleSessionsExpired);
    out.put("auth_failed_count", s.authenticationFailures);
    out.put("readlatency", s.readLatency);
    out.put("updatelatency", s.updateLatency);
    out.put("digest_mismatches_count", s.digestMismatches);
    out.put("proposal_count", s.proposalCount);
    out.put("commit_count", s.committedTxnCount);
    out.put("snap_count", s.snapCount);
    out.put("diff_count", s.diffCount);
    out.put("looking_count", s.lookingCount);
    out.put("response_bytes", s.responseBytes);
    out.put("watch_bytes", s.watchEventBytes);
    out.put("propagation_latency", s.propagationLatency);

    for (const auto& [type, name] : WatcherNames) {
        auto* watchers = findValue(s.watchersPerChange, type);
        out.put(name, !watchers ? MetricSummary{} : *watchers);
    }
    if (ctx.config.isStandalone) return out.take();

    out.put("election_time", s.electionTimes);
    out.put("unavailable_time", s.unavailableTimes);
    out.put("learner_proposal_received_count", s.proposalsReceived);
    out.put("learner_commit_received_count", s.commitsReceived);
    out.put("peer_state", peerState(peer));
    out.put("quorum_size", peer.membership.voters.size());
    return out.take();
}

std::string membershipLines(const ReplicationStatus& status) {
    if (!status.configText.empty()) return status.configText;

    // A simulated ensemble has no configuration text, so list only the IDs and roles.
    std::string out;
    for (const NodeId node : status.membership.allMembers().nodes()) {
        const char* role = status.membership.observers.contains(node) ? "observer" : "participant";
        out += fmt::format("server.{}={}\n", node, role);
    }
    return out + "version=0";
}

std::string conf(const ProcessEnvironment& environment, const ReplicaConfig& config, const ReplicationStatus& status) {
    const zab::Config& zab = config.peer;
    const std::int32_t minTimeoutMs = config.negotiateSessionTimeoutMs(std::numeric_limits<std::int32_t>::min());
    const std::int32_t maxTimeoutMs = config.negotiateSessionTimeoutMs(std::numeric_limits<std::int32_t>::max());

    Lines out("", "=");
    out.put("clientPort", environment.clientPort);
    out.put("secureClientPort", -1);
    out.put("dataDir", environment.dataDir);
    out.put("dataDirSize", environment.dataDirBytes);
    out.put("dataLogDir", environment.dataLogDir);
    out.put("dataLogSize", environment.logDirBytes);
    out.put("tickTime", zab.tickTime.ms());
    out.put("maxClientCnxns", environment.maxClientConnections);
    out.put("minSessionTimeout", minTimeoutMs);
    out.put("maxSessionTimeout", maxTimeoutMs);
    out.put("clientPortListenBacklog", -1);  // the system default
    out.put("serverId", static_cast<int>(zab.self.value));
    if (config.isStandalone) return out.take();

    out.put("initLimit", zab.initLimit);
    out.put("syncLimit", zab.syncLimit);
    out.put("electionAlg", 3);  // fast leader election
    out.put("electionPort", environment.electionPort);
    out.put("quorumPort", environment.quorumPort);
    out.put("peerType", status.membership.observers.contains(zab.self) ? 1 : 0);
    return out.take() + "membership: \n" + membershipLines(status);
}

// --- Information about the process ---------------------------------------------------------------------------------

std::string dirs(const ProcessEnvironment& environment) {
    Lines out("", ": ");
    out.put("datadir_size", environment.dataDirBytes);
    out.put("logdir_size", environment.logDirBytes);
    return out.take();
}

std::string envi(const ProcessEnvironment& environment) {
    Lines out("", "=");
    out.put("zookeeper.version", VersionText);
    for (const auto& [key, value] : environment.environmentProperties)
        out.put(key, value);
    return "Environment:\n" + out.take();
}

/// Returns the part of the mntr response between classicMetrics() and furtherMetrics().
std::string processMetrics(const ProcessEnvironment& environment) {
    Lines out("zk_", "\t");
    out.put("open_file_descriptor_count", environment.openDescriptorCount);
    out.put("max_file_descriptor_count", environment.maxDescriptorCount);
    out.put("fsynctime", environment.logSyncTimes);
    out.put("snapshottime", environment.snapshotTimes);
    out.put("connection_rejected", environment.connectionsRefused);
    out.put("connection_drop_count", environment.connectionsDropped);
    out.put("sessionless_connections_expired", environment.sessionlessTimeouts);
    return out.take();
}

// --- Dispatch ------------------------------------------------------------------------------------------------------

bool isWhitelisted(std::string_view word, const ReplicaConfig& config) {
    return !config.fourLetterWordWhitelist || config.fourLetterWordWhitelist->contains(word);
}

/// As in ZooKeeper, only a few words work while the server serves no clients (zookeeper-protocol.md 8).
bool isAvailableNow(std::string_view word, const StepContext& ctx) {
    if (isAmong(word, {"ruok", "isro", "envi", "gtmk", "stmk"})) return true;
    return ctx.replication.acceptsClients(ctx.config) || ctx.replication.isReadOnly();
}

std::string notServingResponse(std::string_view word) {
    std::string out = "This ZooKeeper instance is not currently serving requests";
    if (word != "hash") out += "\n";  // ZooKeeper omits the newline for this word.
    return out;
}

}  // namespace

void AdminCommands::handle(ClientConnection& c, StepContext& ctx) {
    const std::string word = c.frameReader.bufferedBytes().substr(0, FourLetterWordBytes);
    const bool isAllowed = isWhitelisted(word, ctx.config);

    // stmk is followed by the new trace mask, which may arrive separately.
    const bool needsMask = isAllowed && word == "stmk";
    if (needsMask && c.frameReader.bufferedSize() < FourLetterWordBytes + sizeof(m_traceMask)) return;

    ctx.statistics.countReceived(c.statistics, FourLetterWordBytes);
    if (!isAllowed) {
        ctx.out.push_back(ClientSend{c.id, word + " is not executed because it is not in the whitelist.\n"});
        ++ctx.statistics.packetsSent;
    } else if (!isAvailableNow(word, ctx)) {
        ctx.out.push_back(ClientSend{c.id, notServingResponse(word)});
        ++ctx.statistics.packetsSent;
    } else {
        respond(c, word, ctx);
    }

    // The response has no length prefix, so the client reads until the connection is closed.
    ctx.connections.close(c.id, makeText<Phrase::FourLetterWord>(word), ctx);
}

/// Executes the word and sends its response. The driver inserts the information about the process.
void AdminCommands::respond(const ClientConnection& c, const std::string& word, StepContext& ctx) {
    std::string response = execute(c, word, ctx);
    ++ctx.statistics.packetsSent;
    if (!response.empty()) ctx.out.push_back(ClientSend{c.id, std::move(response)});

    const bool needsDriver = isAmong(word, {"conf", "dirs", "envi", "mntr", "srst"});
    if (needsDriver) ctx.out.push_back(EnvironmentRequest{c.id, word});

    if (word == "mntr") ctx.out.push_back(ClientSend{c.id, furtherMetrics(ctx)});
}

/// Returns the part of the response that the replica can produce without information about the server process.
std::string AdminCommands::execute(const ClientConnection& c, std::string_view word, StepContext& ctx) {
    if (word == "ruok") return "imok";
    if (word == "isro") return accessMode(ctx);
    if (word == "gtmk") return std::to_string(m_traceMask);
    if (word == "srvr") return srvr({}, ctx);
    if (word == "cons") return connectionLines(ctx.connections, c.id, ConnectionDetail::WithSession) + "\n";
    if (word == "dump") return dump(ctx);
    if (word == "hash") return digestLines();
    if (word == "mntr") return classicMetrics(ctx.now - m_startedAt, ctx);
    if (word == "wchs") return wchs(ctx.watches.table());
    if (word == "wchc") return wchc(ctx.watches.table(), ctx.connections);
    if (word == "wchp") return wchp(ctx.watches.table(), ctx.connections);
    if (word == "stat") {
        const std::string clients = connectionLines(ctx.connections, c.id, ConnectionDetail::Brief);
        return srvr("Clients:\n" + clients + "\n", ctx);
    }

    // These words change the state.
    if (word == "stmk") {
        m_traceMask = codec::JuteReader(c.frameReader.bufferedBytes().substr(FourLetterWordBytes)).readInt64();
        return std::to_string(m_traceMask);
    }
    if (word == "crst") {
        ctx.connections.resetStatistics();
        return "Connection stats reset.\n";
    }
    if (word == "srst") {
        ctx.statistics = {};
        return "Server stats reset.\n";
    }

    // The whole response to the remaining words comes from formatEnvironmentResponse().
    return {};
}

std::string AdminCommands::digestLines() const {
    std::string out;
    for (const auto& [zxid, digest] : m_digests)
        out += fmt::format("{:x}: {}\n", zxid.value, digest);
    return out;
}

std::string AdminCommands::formatEnvironmentResponse(std::string_view word, const ProcessEnvironment& environment,
                                                     const ReplicaConfig& config, const ReplicationStatus& status) {
    if (word == "conf") return conf(environment, config, status);
    if (word == "dirs") return dirs(environment);
    if (word == "envi") return envi(environment);
    if (word == "srst") return {};  // For srst, the driver resets its own counters and adds no text.
    return processMetrics(environment);
}

std::string AdminCommands::monitor(const ProcessEnvironment& environment, const StepContext& ctx) const {
    return classicMetrics(ctx.now - m_startedAt, ctx) + processMetrics(environment) + furtherMetrics(ctx);
}

// --- Metrics of the protocol ---------------------------------------------------------------------------------------

void AdminCommands::observe(const trace::EmittedEvent& emitted, VirtualTime now, ServerStatistics& statistics) {
    if (const auto* applied = std::get_if<trace::Applied>(&emitted.event)) {
        onApplied(*applied, *emitted.txn, statistics);
    } else if (std::holds_alternative<trace::TreeReset>(emitted.event)) {
        m_digests.clear();
    } else if (std::holds_alternative<trace::Proposed>(emitted.event)) {
        ++statistics.proposalCount;
    } else if (std::holds_alternative<trace::Committed>(emitted.event)) {
        ++statistics.committedTxnCount;
    } else if (const auto* chosen = std::get_if<trace::SyncChosen>(&emitted.event)) {
        std::uint64_t& count = chosen->mode == trace::SyncMode::Snap ? statistics.snapCount : statistics.diffCount;
        ++count;
    } else if (const auto* changed = std::get_if<trace::RoleChanged>(&emitted.event)) {
        onRoleChanged(changed->role, now, statistics);
    }
}

/// Compares the tree's digest with the leader's, and keeps some digests for the word `hash`.
void AdminCommands::onApplied(const trace::Applied& applied, const tree::Txn& txn, ServerStatistics& statistics) {
    const bool hasLeadersDigest = txn.treeDigest != 0;
    if (hasLeadersDigest && txn.treeDigest != applied.digest) ++statistics.digestMismatches;

    // All servers keep the digests of the same zxids, so that an operator can compare them. The values are those of
    // ZooKeeper's DataTree.
    constexpr std::uint64_t DigestInterval = 128;
    constexpr std::size_t MaxDigests = 1024;
    if (applied.zxid.value % DigestInterval == 0) m_digests.emplace_back(applied.zxid, applied.digest);
    if (m_digests.size() > MaxDigests) m_digests.pop_front();
}

/// Measures elections. One starts when the peer becomes LOOKING, and ends with any other role.
void AdminCommands::onRoleChanged(trace::Role role, VirtualTime now, ServerStatistics& statistics) {
    if (role == trace::Role::Looking) {
        ++statistics.lookingCount;
        if (!m_lookingSince) m_lookingSince = now;
        if (!m_downSince) m_downSince = now;
    } else if (m_lookingSince) {
        statistics.electionTimes.add((now - *m_lookingSince).ms());
        m_lookingSince.reset();
    }
}

void AdminCommands::onServiceUp(VirtualTime now, ServerStatistics& statistics) {
    if (!m_downSince) return;

    statistics.unavailableTimes.add((now - *m_downSince).ms());
    m_downSince.reset();
}

}  // namespace qs::replica
