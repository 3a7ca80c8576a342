// The events that each connection must get from its watches, derived from the trace and not from the servers' own watch
// tables. WatchSet arms a watch, WatchRemoved disarms it, an applied change makes an event due, and WatchFired shows
// that the event was sent. Source: ZooKeeper 3.8 programmer's guide, watches; zookeeper-protocol.md 2.6, and
// zookeeper-protocol.md 9.24 for the single mode that a connection has per path and table.
#pragma once

#include <map>
#include <set>
#include <string>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::check {

class WatchTracker {
public:
    enum class Verdict : std::uint8_t {
        Irrelevant,     ///< the record is neither an event nor a reply to a client that watches
        Expected,       ///< an event that was due
        OutOfOrder,     ///< an event that was due, sent before the event of an earlier transaction
        Replay,         ///< an event that is not judged: a setWatches is under way, or the path is in m_restricted
        Duplicate,      ///< a further event of a one-shot watch that has fired already
        Spurious,       ///< an event without a cause: no watched znode changed
        Response,       ///< a reply while no event is due
        EarlyResponse,  ///< a reply while an event is due, which must come first
    };
    static trace::EventTypeSet kinds() {
        return trace::EventTypeSet::of<trace::WatchSet, trace::WatchRemoved, trace::Applied, trace::ClientCall,
                                       trace::ClientDisconnected, trace::NodeKilled, trace::WatchFired,
                                       trace::ClientReturn>();
    }
    /// Judges one record. Sets `path` to the path of the event; for EarlyResponse, to that of the event that is due.
    Verdict update(const trace::Record& record, const trace::Tables& tables, std::string& path);

private:
    struct Event {
        tree::WatchEventType type;
        std::string path;
        Zxid zxid;  ///< zxid of the change
        auto operator<=>(const Event&) const = default;
    };
    enum class Mode : std::uint8_t { Once, Persistent, Recursive };
    using Table = std::map<std::string, Mode, std::less<>>;  ///< modes of watches, by path
    struct Connection {
        NodeId node;
        Table data;
        Table child;
        std::multiset<Event> due;
        std::multiset<Zxid> dueZxids;  ///< the zxid of each event in `owed`
        std::set<std::string> spent;   ///< paths whose one-shot watches fired and were not set again
        std::uint64_t setWatchesCalls = 0;
    };

    void arm(const trace::WatchSet& e, NodeId node, const std::string& path);
    void disarm(const trace::WatchRemoved& e, const std::string& path);
    Verdict classifyEvent(const trace::WatchFired& e, const std::string& path);
    Verdict classifyResponse(const trace::ClientReturn& e, std::string& path);
    void applied(NodeId node, const tree::Txn& txn);
    void change(NodeId node, Zxid zxid, tree::WatchEventType type, const std::string& path);
    static bool trigger(Connection& c, Table& table, const std::string& path);
    static bool hasRecursiveWatch(const Table& table, std::string_view path);
    bool wasRestricted(const std::string& path) const { return m_restricted.contains(path); }

    std::map<ConnectionId, Connection> m_connections;
    std::set<std::string> m_restricted;  ///< paths to which a transaction ever gave another ACL than the open one
};

}  // namespace qs::check
