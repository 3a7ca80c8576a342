#include "engine/invariants/watches.h"

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"

namespace qs::check {

using tree::WatchEventType;

WatchTracker::Classification WatchTracker::update(const trace::Record& r, const trace::Tables& tables,
                                                  std::string& path) {
    if (const auto* set = trace::as<trace::WatchSet>(r)) {
        arm(*set, r.node, tables.text(set->path));
    } else if (const auto* removed = trace::as<trace::WatchRemoved>(r)) {
        disarm(*removed, tables.text(removed->path));
    } else if (const auto* change = trace::as<trace::Applied>(r)) {
        if (const tree::TxnPtr& txn = tables.txn(change->txn)) applied(r.node, *txn);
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
    const auto it = m_connections.find(e.connection);
    if (it == m_connections.end()) return Classification::Irrelevant;
    Connection& c = it->second;
    if (opcode::isSetWatches(e.opcode) && c.setWatchesCalls > 0) --c.setWatchesCalls;
    if (!c.due.empty()) {
        path = c.due.begin()->path;
        return Classification::EarlyResponse;
    }
    const bool watched = !c.data.empty() || !c.child.empty() || !c.spent.empty();
    return watched ? Classification::Response : Classification::Irrelevant;
}

void WatchTracker::arm(const trace::WatchSet& e, NodeId node, const std::string& path) {
    Connection& c = m_connections[e.connection];
    c.node = node;
    c.spent.erase(path);
    switch (e.kind) {
        case tree::WatchKind::DataWatch:
        case tree::WatchKind::ExistsWatch:
            c.data[path] = Mode::Once;
            break;
        case tree::WatchKind::ChildWatch:
            c.child[path] = Mode::Once;
            break;
        case tree::WatchKind::Persistent:
            c.data[path] = c.child[path] = Mode::Persistent;
            break;
        case tree::WatchKind::PersistentRecursive:
            c.data[path] = c.child[path] = Mode::Recursive;
            break;
    }
}

void WatchTracker::disarm(const trace::WatchRemoved& e, const std::string& path) {
    Connection& c = m_connections[e.connection];
    if (e.type != tree::WatcherType::ChildWatches) c.data.erase(path);
    if (e.type != tree::WatcherType::DataWatches) c.child.erase(path);
}

void WatchTracker::applied(NodeId node, const tree::Txn& txn) {
    const auto created = [&](const tree::CreateTxn& b) {
        if (*b.acl != *tree::openAcl()) m_restricted.insert(b.path);
        change(node, txn.zxid, WatchEventType::NodeCreated, b.path);
    };
    const auto deleted = [&](const std::string& path) { change(node, txn.zxid, WatchEventType::NodeDeleted, path); };
    const auto set = [&](const tree::SetDataTxn& b) {
        change(node, txn.zxid, WatchEventType::NodeDataChanged, b.path);
    };
    std::visit(overload{
                   [&](const tree::CreateTxn& b) { created(b); },
                   [&](const tree::DeleteTxn& b) { deleted(b.path); },
                   [&](const tree::SetDataTxn& b) { set(b); },
                   [&](const tree::SetAclTxn& b) {
                       if (*b.acl != *tree::openAcl()) m_restricted.insert(b.path);
                   },
                   [&](const tree::MultiTxn& b) {
                       if (b.hasFailed()) return;
                       for (const tree::TxnPart& part : b.parts) {
                           std::visit(overload{
                                          [&](const tree::CreateTxn& p) { created(p); },
                                          [&](const tree::DeleteTxn& p) { deleted(p.path); },
                                          [&](const tree::SetDataTxn& p) { set(p); },
                                          [](const tree::CheckTxn&) {},
                                          [](const tree::ErrorTxn&) {},
                                      },
                                      part);
                       }
                   },
                   [](const tree::CreateSessionTxn&) {},
                   [&](const tree::CloseSessionTxn& b) {
                       for (const std::string& path : b.paths)
                           deleted(path);
                   },
                   [](const tree::ErrorTxn&) {},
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
        if (c.node != node) continue;
        bool notified = trigger(c, c.data, path) || hasRecursiveWatch(c.data, path);
        if (type == WatchEventType::NodeDeleted) {
            const bool child = trigger(c, c.child, path) || hasRecursiveWatch(c.child, path);
            notified = notified || child;  // A connection with watches in both tables gets only one event.
        }
        if (notified) expect(c, type, path);
        if (type != WatchEventType::NodeDataChanged && trigger(c, c.child, parent))
            expect(c, WatchEventType::NodeChildrenChanged, parent);
    }
}

/// Returns true if `table` has a one-shot or persistent watch on exactly this path, and removes a one-shot watch.
/// Recursive watches are handled by hasRecursiveWatch().
bool WatchTracker::trigger(Connection& c, Table& table, const std::string& path) {
    const auto it = table.find(path);
    if (it == table.end() || it->second == Mode::Recursive) return false;
    if (it->second == Mode::Once) {
        table.erase(it);
        c.spent.insert(path);
    }
    return true;
}

bool WatchTracker::hasRecursiveWatch(const Table& table, std::string_view path) {
    for (;; path = tree::parentPath(path)) {
        const auto it = table.find(path);
        if (it != table.end() && it->second == Mode::Recursive) return true;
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

}  // namespace qs::check
