#include <map>
#include <optional>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/identities.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/read_only_servers.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

/// Checks the watch events that setWatches replays after a reconnect. The S-11 checker covers events lost on a live
/// connection. No event is required for:
/// - an exists watch on a znode that was created and deleted while the client was disconnected,
/// - a persistent watch, or
/// - a znode that the client may not read.
///
/// ZooKeeper 3.8.6 does send an event in the last case (verification.md 2, notes on S-14 and S-16).
class NoEventLost : public TreeChecker {
public:
    NoEventLost()
        : TreeChecker("S-14", "No lost watch events",
                      "When a client reconnects and restores its watches, each watch fires if the client missed a "
                      "change; otherwise, the watch is set again.",
                      ReadOnlyServers::eventTypes() | ConnectionIdentities::eventTypes() |
                          trace::EventTypeSet::of<trace::WatchRestored, trace::WatchSet, trace::WatchFired,
                                                  trace::Applied, trace::ClientReturn, trace::ClientDisconnected>()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        m_readOnly.update(r);
        m_identities.update(r);
        if (const auto* restored = trace::as<trace::WatchRestored>(r)) {
            m_replays[restored->connection].push_back({*restored, r.node});
        } else if (const auto* applied = trace::as<trace::Applied>(r)) {
            onApplied(r.node, applied->zxid);
        } else if (const auto* set = trace::as<trace::WatchSet>(r)) {
            recordOutcome(set->connection, set->path, Outcome::Set);
        } else if (const auto* fired = trace::as<trace::WatchFired>(r)) {
            recordOutcome(fired->connection, fired->path, Outcome::Fired);
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (opcode::isSetWatches(response->opcode) && !m_readOnly.contains(r.node)) verify(r, *response, tables);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            m_replays.erase(gone->connection);
        }
    }

private:
    enum class Outcome : std::uint8_t { Set, Fired };
    struct RestoredWatch {
        trace::WatchRestored watch;
        NodeId server;
        std::optional<Outcome> outcome = {};
        std::optional<Zxid> restoredAt = {};  ///< Unset if the server has applied nothing since it restored the watch.
    };

    /// A server restores many watches in several time slices, and may apply transactions in between. Such a
    /// transaction triggers the watches that are already restored in the ordinary way.
    void onApplied(NodeId server, Zxid zxid) {
        for (auto& [connection, watches] : m_replays)
            for (auto it = watches.rbegin(); it != watches.rend() && it->server == server && !it->restoredAt; ++it)
                it->restoredAt = CommittedTree::precedingZxid(zxid);
    }

    void recordOutcome(ConnectionId connection, trace::TextRef path, Outcome outcome) {
        auto* found = findValue(m_replays, connection);
        if (!found) return;
        RestoredWatch& last = found->back();
        if (last.watch.path == path && !last.outcome) last.outcome = outcome;
    }

    void verify(const trace::Record& r, const trace::ClientReturn& response, const trace::Tables& tables) {
        const auto it = m_replays.find(response.connection);
        if (it == m_replays.end()) return;
        for (const RestoredWatch& restored : it->second)
            checkOne(r, response, restored, tables.text(restored.watch.path));
        m_replays.erase(it);
    }

    void checkOne(const trace::Record& r, const trace::ClientReturn& response, const RestoredWatch& restored,
                  const std::string& path) {
        const Zxid restoredAt = restored.restoredAt.value_or(response.zxid);
        if (isSystemPath(path) || !m_tree->knows(restoredAt)) return;
        const CommittedTree::CommittedZnodeState* node = m_tree->findZnode(path, restoredAt);
        const bool due = mustFire(restored.watch, node);
        recordEvaluation(due);
        if (!restored.outcome) {
            const bool mayRead = !node || aclPermits(node->znode.acl, tree::AclPermission::Read,
                                                     m_identities.identitiesOf(response.connection))
                                              .value_or(false);
            if (mayRead)
                reportViolation(r, makeText<Phrase::WatchNotRestored>(response.session, restored.watch.zxid, path));
        } else if (*restored.outcome == Outcome::Set && due) {
            reportViolation(r, makeText<Phrase::ChangeNotNotified>(response.session, restored.watch.zxid, path));
        }
    }

    /// Returns true if the watch must fire immediately. `node` is the znode's current state, or null if it does not
    /// exist.
    static bool mustFire(const trace::WatchRestored& watch, const CommittedTree::CommittedZnodeState* node) {
        switch (watch.kind) {
            case tree::WatchKind::DataWatch:
                return !node || node->znode.mzxid > watch.zxid;
            case tree::WatchKind::ExistsWatch:
                return node != nullptr;
            case tree::WatchKind::ChildWatch:
                return !node || node->znode.pzxid > watch.zxid;
            case tree::WatchKind::Persistent:
            case tree::WatchKind::PersistentRecursive:
                return false;
        }
        return false;
    }

    ConnectionIdentities m_identities;
    std::map<ConnectionId, std::vector<RestoredWatch>> m_replays;
    ReadOnlyServers m_readOnly;
};

}  // namespace

std::unique_ptr<Checker> makeLostEventChecker() {
    return makeChecker<NoEventLost>();
}

}  // namespace qs::invariants
