// AP store checkers that compare a server's responses with its own and other servers' disks: and
//
#include <algorithm>
#include <set>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/durable_versions.h"
#include "engine/invariants/healthy_core.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/outstanding_calls.h"
#include "engine/invariants/properties.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::invariants {

namespace {

bool changesZnode(std::int32_t code) {
    return code == opcode::Create || code == opcode::Create2 || code == opcode::SetData || code == opcode::Delete;
}

class StoredBeforeResponse : public Checker {
public:
    StoredBeforeResponse()
        : Checker("A-05", "On disk before the response",
                  "A server acknowledges a write only once it is on its disk. A write with a later timestamp may still "
                  "replace it, even a concurrent one.",
                  DurableVersions::eventTypes() |
                      trace::EventTypeSet::of<trace::ClientReturn, trace::VersionsRead, trace::NodeKilled>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_versions.observe(r, tables);
        if (const auto* kept = trace::as<trace::VersionStored>(r)) {
            const tree::Txn& txn = *tables.txn(kept->txn);
            if (txn.zxid.epoch().value == r.node.value) m_written.insert({r.node, txn.session, txn.cxid});
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (response->error == tree::ErrorCode::Ok && changesZnode(response->opcode)) verify(r, *response);
        } else if (const auto* read = trace::as<trace::VersionsRead>(r)) {
            recordEvaluation(read->count > 0);
            if (read->digest != m_versions.serverState(r.node).digest)
                reportViolation(r, makeText<Phrase::RestartLosesVersions>(r.node));
        } else if (trace::as<trace::NodeKilled>(r)) {
            std::erase_if(m_written, [&](const Request& request) { return std::get<NodeId>(request) == r.node; });
        }
    }

private:
    /// Identifies a request by server, session and xid.
    using Request = std::tuple<NodeId, SessionId, std::int32_t>;

    void verify(const trace::Record& r, const trace::ClientReturn& response) {
        recordEvaluation(true);
        if (m_written.extract({r.node, response.session, response.xid})) return;
        reportViolation(
            r, makeText<Phrase::AckedUnpersistedWrite>(r.node, trace::opcodeName(response.opcode), response.session));
    }

    DurableVersions m_versions;
    std::multiset<Request> m_written;  ///< writes that are durable on their server but not yet acknowledged
};

/// Checks that a read returns the newest version on the server's disk. Znodes with children are skipped, because a
/// parent can exist without a version of its own.
class LatestLocalRead : public Checker {
public:
    LatestLocalRead()
        : Checker("A-06", "Latest local version",
                  "A read returns the latest version on the disk of the server that handles it. Reads are monotonic as "
                  "long as the client stays on the same server.",
                  DurableVersions::eventTypes() |
                      trace::EventTypeSet::of<trace::ClientCall, trace::ClientReturn, trace::ClientDisconnected>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_versions.observe(r, tables);
        if (const auto* call = trace::as<trace::ClientCall>(r)) {
            if (call->opcode == opcode::GetData) m_pending[call->connection].emplace(call->xid, call->path);
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            auto* pending = findValue(m_pending, response->connection);
            if (!pending || response->opcode != opcode::GetData) return;
            if (const auto path = takeOldest(*pending, response->xid)) verify(r, *response, tables.text(*path), tables);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            m_pending.erase(gone->connection);
        }
    }

private:
    /// Siblings are returned together, one per line, newest first. `shown` must be nonempty and contain no tombstones.
    static std::uint64_t contentOf(const DurableVersions::Versions& shown, const trace::Tables& tables) {
        const tree::Txn& version = *tables.txn(shown.back().txn);
        tree::Data data = tree::dataOf(version.body);
        if (shown.size() > 1) {
            std::string lines;
            for (std::size_t i = shown.size(); i-- > 0;)
                lines += std::string(*tree::dataOf(tables.txn(shown[i].txn)->body)) + (i > 0 ? "\n" : "");
            data = tree::Data(lines);
        }
        tree::Stat stat;
        stat.czxid = stat.mzxid = stat.pzxid = version.zxid;
        stat.ctimeMs = stat.mtimeMs = version.timeMs;
        stat.dataLength = static_cast<std::int32_t>(data.length());
        tree::ContentHash hash;
        hash.addData(data);
        hash.addStat(stat);
        return hash.value();
    }

    void verify(const trace::Record& r, const trace::ClientReturn& response, const std::string& path,
                const trace::Tables& tables) {
        if (response.error != tree::ErrorCode::Ok && response.error != tree::ErrorCode::NoNode) return;
        const auto& znodes = m_versions.serverState(r.node).znodes;
        const auto below = znodes.lower_bound(path + "/");
        const bool isLeaf = below == znodes.end() || !below->first.starts_with(path + "/");
        const DurableVersions::Version* newest = m_versions.newestVersion(r.node, path);
        recordEvaluation(isLeaf && newest);
        if (!isLeaf || !newest) return;
        DurableVersions::Versions shown = m_versions.versions(r.node, path);
        std::erase_if(shown, [](const DurableVersions::Version& version) { return version.isDeletion; });
        const bool exists = response.error == tree::ErrorCode::Ok;
        const bool right = exists ? !shown.empty() && response.content == contentOf(shown, tables) : shown.empty();
        if (!right) reportViolation(r, makeText<Phrase::ReadNotLatestVersion>(r.node, path, newest->zxid));
    }

    DurableVersions m_versions;
    std::map<ConnectionId, std::multimap<std::int32_t, trace::TextRef>> m_pending;  ///< paths of outstanding reads
};

class Availability : public Checker {
public:
    explicit Availability(const trace::EnsembleSettings& settings)
        : Checker("A-07", "Availability",
                  "A running server responds promptly to every request, even if it cannot reach any other server."),
          m_faults(settings.membership),
          m_timeout{10 * settings.timeLimits.connectTimeout.us} {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_faults.observe(r, tables);
        if (const auto* call = trace::as<trace::ClientCall>(r)) {
            m_open[r.node][{call->connection, call->xid}] = r.at;
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (m_open[r.node].erase({response->connection, response->xid}) > 0)
                recordEvaluation(m_faults.isHealthy(r.node));
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            std::erase_if(m_open[r.node], [&](const auto& c) { return c.first.first == gone->connection; });
        } else if (trace::as<trace::NodeKilled>(r)) {
            m_open.erase(r.node);
        }
        verify(r);
    }

private:
    /// Checks that no request is overdue. The timeout restarts whenever a fault affects the server.
    void verify(const trace::Record& r) {
        auto* open = findValue(m_open, r.node);
        if (!open) return;
        if (!m_faults.isHealthy(r.node)) m_healthySince[r.node] = r.at;
        for (auto it = open->begin(); it != open->end();) {
            const VirtualTime since = std::max(it->second, m_healthySince[r.node]);
            if (r.at - since <= m_timeout) {
                ++it;
                continue;
            }
            reportViolation(r, makeText<Phrase::ResponseOverdue>(r.node, toString(it->second)));
            it = open->erase(it);
        }
    }

    HealthyCore m_faults;
    VirtualTime m_timeout;
    /// Arrival times of outstanding requests.
    std::map<NodeId, std::map<std::pair<ConnectionId, std::int32_t>, VirtualTime>> m_open;
    std::map<NodeId, VirtualTime> m_healthySince;
};

class ReadWriteQuorums : public Checker {
public:
    explicit ReadWriteQuorums(const trace::EnsembleSettings& settings)
        : Checker(
              "A-09", "Read and write quorums",
              "An acknowledged write is durable on a write quorum. A read returns data at least as recent as what some "
              "read quorum held when the read began.",
              DurableVersions::eventTypes() | trace::EventTypeSet::of<trace::ClientCall, trace::ClientReturn,
                                                                      trace::ClientDisconnected, trace::NodeKilled>()),
          m_rules(settings.storeRules),
          m_servers(settings.membership.allMembers().nodes()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_versions.observe(r, tables);
        if (const auto* kept = trace::as<trace::VersionStored>(r)) {
            const tree::Txn& txn = *tables.txn(kept->txn);
            if (m_rules.writeQuorum > 1 && txn.zxid.epoch().value == r.node.value)
                m_written.insert(
                    {{r.node, txn.session, txn.cxid},
                     {std::string(tree::pathOf(txn.body)), DurableVersions::versionOf(kept->txn, tables)}});
        } else if (trace::as<trace::DiskLost>(r)) {
            m_lost.insert(r.node);
        } else if (const auto* call = trace::as<trace::ClientCall>(r)) {
            if (m_rules.readQuorum > 1 && isRead(call->opcode)) onRead(*call, tables);
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (changesZnode(response->opcode)) checkWrite(r, *response);
            if (isRead(response->opcode)) checkRead(r, *response);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            m_pending.erase(gone->connection);
            forget(r.node, gone->session);
        } else if (trace::as<trace::NodeKilled>(r)) {
            forget(r.node, {});
        }
    }

private:
    struct Written {
        std::string path;
        DurableVersions::Version version;
    };
    struct PendingRead {
        std::string path;
        /// Each server's newest version when the read began, if it had one.
        std::map<NodeId, DurableVersions::Version> newest;
    };

    static bool isRead(std::int32_t code) { return code == opcode::GetData || code == opcode::Exists; }

    /// Discards the unacknowledged writes of a session on `server`. A null `session` selects all of the server's
    /// sessions.
    void forget(NodeId server, SessionId session) {
        std::erase_if(m_written, [&](const auto& w) {
            const auto& [node, of, xid] = w.first;
            return node == server && (!session || of == session);
        });
    }

    void onRead(const trace::ClientCall& call, const trace::Tables& tables) {
        PendingRead& pending = m_pending[call.connection].emplace(call.xid, PendingRead{})->second;
        pending.path = tables.text(call.path);
        for (const NodeId server : m_servers)
            if (const DurableVersions::Version* version = m_versions.newestVersion(server, pending.path))
                pending.newest.emplace(server, *version);
    }

    /// Checks that an acknowledged write is durable on a write quorum. A server that has lost its disk still counts
    /// toward the quorum, because the protocol cannot prevent that loss.
    void checkWrite(const trace::Record& r, const trace::ClientReturn& response) {
        const auto written = takeOldest(m_written, {r.node, response.session, response.xid});
        recordEvaluation(written && response.error == tree::ErrorCode::Ok);
        if (!written || response.error != tree::ErrorCode::Ok) return;
        const auto& [path, version] = *written;
        const auto covers = [&v = version](const DurableVersions::Version* own) { return own && !own->isBefore(v); };
        const auto holders = std::ranges::count_if(m_servers, [&, &p = path](NodeId server) {
            return m_lost.contains(server) || covers(m_versions.newestVersion(server, p)) ||
                   covers(m_versions.purgedTombstone(server, p));
        });
        if (holders < m_rules.writeQuorum)
            reportViolation(r,
                            makeText<Phrase::WriteQuorumNotMet>(r.node, version.zxid, path, static_cast<int>(holders)));
    }

    void checkRead(const trace::Record& r, const trace::ClientReturn& response) {
        auto* connection = findValue(m_pending, response.connection);
        if (!connection) return;
        const auto pending = takeOldest(*connection, response.xid);
        if (!pending) return;
        const auto& [path, newest] = *pending;
        const DurableVersions::Version* shown = m_versions.newestVersion(r.node, path);
        if (!shown) shown = m_versions.purgedTombstone(r.node, path);
        recordEvaluation(!newest.empty());
        const auto newer = std::ranges::count_if(newest, [&, &p = path](const auto& had) {
            const DurableVersions::Version* forgotten = m_versions.purgedTombstone(had.first, p);
            const bool isForgotten = forgotten && !forgotten->isBefore(had.second);
            return !isForgotten && (!shown || shown->isBefore(had.second));
        });
        const auto others = std::ssize(m_servers) - newer;
        if (others < m_rules.readQuorum && m_lost.empty())
            reportViolation(r, makeText<Phrase::ReadQuorumNotMet>(r.node, path, static_cast<int>(others)));
    }

    StoreRules m_rules;
    std::vector<NodeId> m_servers;
    DurableVersions m_versions;
    NodeSet m_lost;  ///< servers whose disks were lost
    /// Unacknowledged writes, keyed by coordinating server, session and xid.
    std::multimap<std::tuple<NodeId, SessionId, std::int32_t>, Written> m_written;
    std::map<ConnectionId, std::multimap<std::int32_t, PendingRead>> m_pending;  ///< outstanding reads, by xid
};

class NoLostUpdates : public Checker {
public:
    NoLostUpdates()
        : Checker("A-10", "No lost updates",
                  "When concurrent writes are kept as siblings, a version is discarded only if a client reads it and "
                  "then overwrites it.",
                  DurableVersions::eventTypes() | trace::EventTypeSet::of<trace::ClientCall, trace::ClientReturn>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        const auto* kept = trace::as<trace::VersionStored>(r);
        if (kept) recordWrite(r, *tables.txn(kept->txn));
        const bool replaces = kept && replacesData(r.node, *kept, tables);
        m_versions.observe(r, tables);
        if (replaces) {
            const std::string path(tree::pathOf(tables.txn(kept->txn)->body));
            const auto isReplacement = [&](const DurableVersions::Version& v) {
                return dependsOn(v.zxid, kept->replaced);
            };
            recordEvaluation(true);
            if (std::ranges::none_of(m_versions.versions(r.node, path), isReplacement))
                reportViolation(r, makeText<Phrase::DroppedUnreadVersion>(r.node, kept->replaced, path));
        } else if (const auto* call = trace::as<trace::ClientCall>(r)) {
            if (call->opcode == opcode::GetData)
                m_pending.insert({{call->connection, call->xid}, tables.text(call->path)});
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (response->opcode != opcode::GetData) return;
            const auto path = takeOldest(m_pending, {response->connection, response->xid});
            if (path && response->error == tree::ErrorCode::Ok)
                m_read[{r.node, response->session, *path}] = zxidsAt(r.node, *path);
        }
    }

private:
    /// Returns true if the stored version replaces a version that has data. Tombstones do not count, because a
    /// tombstone among siblings may be purged at any time.
    bool replacesData(NodeId server, const trace::VersionStored& kept, const trace::Tables& tables) const {
        const DurableVersions::Versions& own = m_versions.versions(server, tree::pathOf(tables.txn(kept.txn)->body));
        const auto gone = std::ranges::find(own, kept.replaced, &DurableVersions::Version::zxid);
        return gone != own.end() && !gone->isDeletion;
    }
    std::set<Zxid> zxidsAt(NodeId server, const std::string& path) const {
        std::set<Zxid> out;
        for (const DurableVersions::Version& version : m_versions.versions(server, path))
            out.insert(version.zxid);
        return out;
    }

    /// Records the versions that the writing client had read. A create or delete is treated as if the client had read
    /// every version on its server.
    void recordWrite(const trace::Record& r, const tree::Txn& write) {
        const bool isOwn = write.zxid.epoch().value == r.node.value;
        if (!isOwn || m_dependencies.contains(write.zxid)) return;
        const std::string path(tree::pathOf(write.body));
        const bool isSet = std::holds_alternative<tree::SetDataTxn>(write.body);
        m_dependencies[write.zxid] = isSet ? m_read[{r.node, write.session, path}] : zxidsAt(r.node, path);
    }

    /// Returns true if the write `later` causally depends on `earlier`.
    bool dependsOn(Zxid later, Zxid earlier) const {
        std::set<Zxid> seen{later};
        for (std::vector<Zxid> next{later}; !next.empty();) {
            auto* below = findValue(m_dependencies, next.back());
            next.pop_back();
            if (!below) continue;
            if (below->contains(earlier)) return true;
            for (const Zxid each : *below)
                if (seen.insert(each).second) next.push_back(each);
        }
        return false;
    }

    DurableVersions m_versions;
    std::multimap<std::pair<ConnectionId, std::int32_t>, std::string> m_pending;  ///< paths of reads, by xid
    /// The versions that each client last read.
    std::map<std::tuple<NodeId, SessionId, std::string>, std::set<Zxid>> m_read;
    std::map<Zxid, std::set<Zxid>> m_dependencies;  ///< for each write, the versions that its client had read
};

}  // namespace

void addStoreResponseCheckers(const trace::EnsembleSettings& settings, std::vector<std::unique_ptr<Checker>>& out) {
    out.push_back(makeChecker<StoredBeforeResponse>());
    out.push_back(makeChecker<LatestLocalRead>());
    if (settings.storeRules.isAlwaysAvailable()) out.push_back(makeChecker<Availability>(settings));
    out.push_back(makeChecker<ReadWriteQuorums>(settings));
    // Last-writer-wins loses updates by design.
    if (settings.storeRules.keepsSiblings) out.push_back(makeChecker<NoLostUpdates>());
}

}  // namespace qs::invariants
