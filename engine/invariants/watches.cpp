#include "engine/invariants/watches.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

using tree::WatchEventType;

namespace {

/// Locks and queues use each path only once, so a long run has any number of them.
constexpr std::size_t MaxRememberedPaths = 1024;

}  // namespace

WatchTracker::Classification WatchTracker::update(const trace::Record& r, const trace::Tables& tables,
                                                  std::string& path) {
    if (const auto* set = trace::as<trace::WatchSet>(r)) {
        arm(*set, r.node, tables.text(set->path));
    } else if (const auto* removed = trace::as<trace::WatchRemoved>(r)) {
        disarm(*removed, tables.text(removed->path));
    } else if (const auto* change = trace::as<trace::Applied>(r)) {
        if (const tree::TxnPtr& txn = tables.txn(change->txn)) {
            applied(r.node, *txn);
        } else {
            for (auto& [id, c] : m_connections)
                c.isUnchecked = c.isUnchecked || c.node == r.node;
        }
    } else if (const auto* reset = trace::as<trace::TreeReset>(r)) {
        if (!m_recovered.contains(r.node)) noteRecoveredAcls(reset->txn, tables);
        m_recovered.insert(r.node);
    } else if (const auto* call = trace::as<trace::ClientCall>(r)) {
        if (opcode::isSetWatches(call->opcode)) ++m_connections[call->connection].setWatchesCalls;
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
        m_connections.erase(gone->connection);
    } else if (trace::as<trace::NodeKilled>(r)) {
        std::erase_if(m_connections, [&](const auto& c) { return c.second.node == r.node; });
    } else if (const auto* fired = trace::as<trace::WatchFired>(r)) {
        path = tables.text(fired->path);
        return classifyEvent(*fired, path);
    } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
        return classifyResponse(*response, path);
    }
    return Classification::Irrelevant;
}

WatchTracker::Classification WatchTracker::classifyEvent(const trace::WatchFired& e, const std::string& path) {
    Connection& c = m_connections[e.connection];
    if (c.isUnchecked) return Classification::Replay;
    const auto due = c.due.lower_bound({e.type, path, {}});
    if (due != c.due.end() && due->type == e.type && due->path == path) {
        const Zxid zxid = due->zxid;
        c.due.erase(due);
        c.dueZxids.erase(c.dueZxids.find(zxid));
        const bool late = !c.dueZxids.empty() && *c.dueZxids.begin() < zxid;
        return late ? Classification::OutOfOrder : Classification::Expected;
    }
    if (c.setWatchesCalls > 0 || wasRestricted(path)) return Classification::Replay;
    return c.spent.contains(path) ? Classification::Duplicate : Classification::Spurious;
}

WatchTracker::Classification WatchTracker::classifyResponse(const trace::ClientReturn& e, std::string& path) {
    auto* found = findValue(m_connections, e.connection);
    if (!found || found->isUnchecked) return Classification::Irrelevant;
    Connection& c = *found;
    if (opcode::isSetWatches(e.opcode) && c.setWatchesCalls > 0) --c.setWatchesCalls;
    if (!c.due.empty()) {
        path = c.due.begin()->path;
        return Classification::EarlyResponse;
    }
    const bool watched =
        !c.data.empty() || !c.child.empty() || !c.persistent.empty() || !c.recursive.empty() || !c.spent.empty();
    return watched ? Classification::Response : Classification::Irrelevant;
}

void WatchTracker::arm(const trace::WatchSet& e, NodeId node, const std::string& path) {
    Connection& c = m_connections[e.connection];
    c.node = node;
    c.spent.erase(path);
    switch (e.kind) {
        case tree::WatchKind::DataWatch:
        case tree::WatchKind::ExistsWatch:
            c.data.insert(path);
            break;
        case tree::WatchKind::ChildWatch:
            c.child.insert(path);
            break;
        case tree::WatchKind::Persistent:
            c.persistent.insert(path);
            break;
        case tree::WatchKind::PersistentRecursive:
            c.recursive.insert(path);
            break;
    }
}

void WatchTracker::disarm(const trace::WatchRemoved& e, const std::string& path) {
    Connection& c = m_connections[e.connection];
    using enum tree::WatcherType;
    if (e.type == AnyWatches || e.type == DataWatches) c.data.erase(path);
    if (e.type == AnyWatches || e.type == ChildWatches) c.child.erase(path);
    if (e.type == AnyWatches || e.type == PersistentWatches) c.persistent.erase(path);
    if (e.type == AnyWatches || e.type == RecursiveWatches) c.recursive.erase(path);
}

/// No record applies the transactions that were on disk before the trace began.
void WatchTracker::noteRecoveredAcls(trace::TxnRef last, const trace::Tables& tables) {
    for (trace::TxnRef at = last; tables.txn(at); at = tables.previous(at)) {
        applied({}, *tables.txn(at));
        if (!tables.treeAfter(at)) continue;
        tables.treeAfter(at)->forEach(
            [this](std::string_view path, const tree::Znode& znode) { noteAcl(std::string(path), znode.acl, {}); });
    }
}

void WatchTracker::noteAcl(const std::string& path, const tree::AclList& acl, Zxid zxid) {
    if (*acl == *tree::openAcl()) return;
    Zxid& changed = m_restricted[path];
    changed = std::max(changed, zxid);
}

void WatchTracker::noteDeletion(const std::string& path, Zxid zxid) {
    auto* restricted = findValue(m_restricted, path);
    if (!restricted || *restricted >= zxid) return;
    m_deletedRestricted.emplace_back(*restricted = zxid, path);
    if (m_deletedRestricted.size() <= MaxRememberedPaths) return;
    const auto oldest = m_restricted.find(m_deletedRestricted.front().second);
    if (oldest != m_restricted.end() && oldest->second == m_deletedRestricted.front().first) m_restricted.erase(oldest);
    m_deletedRestricted.pop_front();
}

void WatchTracker::applied(NodeId node, const tree::Txn& txn) {
    const auto created = [&](const tree::CreateTxn& b) {
        noteAcl(b.path, b.acl, txn.zxid);
        change(node, txn.zxid, WatchEventType::NodeCreated, b.path);
    };
    const auto deleted = [&](const std::string& path) {
        change(node, txn.zxid, WatchEventType::NodeDeleted, path);
        noteDeletion(path, txn.zxid);
    };
    const auto set = [&](const tree::SetDataTxn& b) {
        change(node, txn.zxid, WatchEventType::NodeDataChanged, b.path);
    };
    const overload operation{created, set, [&](const tree::DeleteTxn& b) { deleted(b.path); },
                             [](const tree::CheckTxn&) {}, [](const tree::ErrorTxn&) {}};
    std::visit(overload{
                   operation,
                   [&](const tree::SetAclTxn& b) { noteAcl(b.path, b.acl, txn.zxid); },
                   [&](const tree::MultiTxn& b) {
                       if (b.hasFailed()) return;
                       for (const tree::TxnPart& part : b.parts) {
                           std::visit(operation, part);
                       }
                   },
                   [](const tree::CreateSessionTxn&) {},
                   [&](const tree::CloseSessionTxn& b) {
                       for (const std::string& path : b.paths)
                           deleted(path);
                   },
                   [&](const tree::ReconfigTxn& b) { set(b.asSetData()); },
               },
               txn.body);
}

void WatchTracker::change(NodeId node, Zxid zxid, WatchEventType type, const std::string& path) {
    const std::string parent(tree::parentPath(path));
    const auto expect = [&](Connection& c, WatchEventType eventType, const std::string& eventPath) {
        if (wasRestricted(eventPath)) return;
        c.due.insert({eventType, eventPath, zxid});
        c.dueZxids.insert(zxid);
    };
    for (auto& [id, c] : m_connections) {
        if (c.node != node || c.isUnchecked) continue;
        bool notified = trigger(c, c.data, path) || hasRecursiveWatch(c.recursive, path);
        if (type == WatchEventType::NodeDeleted) {
            const bool child = trigger(c, c.child, path);
            notified = notified || child;  // A connection with watches in both tables gets only one event.
        }
        if (notified) expect(c, type, path);
        if (type != WatchEventType::NodeDataChanged && trigger(c, c.child, parent))
            expect(c, WatchEventType::NodeChildrenChanged, parent);
    }
}

/// Returns true if exactly this path has a persistent watch, or a one-shot watch in `table`, which it removes.
bool WatchTracker::trigger(Connection& c, Table& table, const std::string& path) {
    if (table.erase(path) == 0) return c.persistent.contains(path);
    if (c.spent.size() == MaxRememberedPaths) c.spent.erase(c.spent.begin());
    c.spent.insert(path);
    return true;
}

bool WatchTracker::hasRecursiveWatch(const Table& table, std::string_view path) {
    for (;; path = tree::parentPath(path)) {
        if (table.contains(path)) return true;
        if (path.size() <= 1) return false;
    }
}

// --- Checkers

namespace {

using Classification = WatchTracker::Classification;

bool wasDue(Classification j) {
    return j == Classification::Expected || j == Classification::OutOfOrder;
}

/// Base class for checkers that use a WatchTracker to classify records.
class WatchChecker : public Checker {
public:
    void observe(const trace::Record& r, const trace::Tables& tables) override {
        std::string path;
        const Classification j = m_tracker.update(r, tables, path);
        if (j != Classification::Irrelevant) verify(r, j, path);
    }

protected:
    WatchChecker(std::string_view id, std::string_view name, std::string_view description)
        : Checker(id, name, description, WatchTracker::eventTypes()) {}
    virtual void verify(const trace::Record& r, Classification j, const std::string& path) = 0;

private:
    WatchTracker m_tracker;
};

class WatchesFireOnce : public WatchChecker {
public:
    WatchesFireOnce()
        : WatchChecker("S-10", "Watches fire once", "A one-time watch fires at most once each time it is set.") {}

    void verify(const trace::Record& r, Classification j, const std::string& path) override {
        if (!wasDue(j) && j != Classification::Duplicate) return;
        recordEvaluation(true);
        if (j == Classification::Duplicate) reportViolation(r, makeText<Phrase::WatchFiresAgain>(path));
    }
};

class EventsBeforeResponses : public WatchChecker {
public:
    EventsBeforeResponses()
        : WatchChecker("S-11", "Events before responses",
                       "A client receives the watch event for a change before any response that reflects the change.") {
    }

    void verify(const trace::Record& r, Classification j, const std::string& path) override {
        if (j == Classification::Response || j == Classification::EarlyResponse) recordEvaluation(true);
        if (j == Classification::EarlyResponse) {
            reportViolation(r, makeText<Phrase::ResponseBeforeEvent>(r.node, path));
        }
    }
};

class EventsInOrder : public WatchChecker {
public:
    EventsInOrder()
        : WatchChecker(
              "S-12", "Ordered watch events",
              "A client receives watch events in transaction order. Events replayed after a reconnect are exempt.") {}

    void verify(const trace::Record& r, Classification j, const std::string& path) override {
        if (!wasDue(j)) return;
        recordEvaluation(true);
        if (j == Classification::OutOfOrder) {
            reportViolation(r, makeText<Phrase::EventReordered>(path));
        }
    }
};

class NoEventWithoutCause : public WatchChecker {
public:
    NoEventWithoutCause()
        : WatchChecker("S-13", "No spurious events",
                       "Every watch event corresponds to an actual change to a watched znode.") {}

    void verify(const trace::Record& r, Classification j, const std::string& path) override {
        if (!wasDue(j) && j != Classification::Spurious) return;
        recordEvaluation(true);
        if (j == Classification::Spurious) reportViolation(r, makeText<Phrase::SpuriousEvent>(path));
    }
};

}  // namespace

std::unique_ptr<Checker> makeWatchesFireOnceChecker() {
    return makeChecker<WatchesFireOnce>();
}
std::unique_ptr<Checker> makeEventsBeforeResponsesChecker() {
    return makeChecker<EventsBeforeResponses>();
}
std::unique_ptr<Checker> makeEventOrderChecker() {
    return makeChecker<EventsInOrder>();
}
std::unique_ptr<Checker> makeSpuriousEventChecker() {
    return makeChecker<NoEventWithoutCause>();
}

}  // namespace qs::invariants
