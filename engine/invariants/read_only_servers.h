// Tracks the servers that are in read-only mode. Checkers ignore the responses of these servers, which may reflect
// transactions that are never committed. Source: ZooKeeper 3.8 programmer's guide, read-only mode.
#pragma once

#include "engine/trace/record/event_type_set.h"

namespace qs::invariants {

class ReadOnlyServers {
public:
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::ReadOnlyChanged, trace::NodeKilled>();
    }
    void update(const trace::Record& record) {
        const auto* changed = trace::as<trace::ReadOnlyChanged>(record);
        if (changed && changed->on) m_nodes.insert(record.node);
        if (trace::as<trace::NodeKilled>(record) || (changed && !changed->on)) m_nodes.erase(record.node);
    }
    bool contains(NodeId node) const { return node && m_nodes.contains(node); }

private:
    NodeSet m_nodes;
};

}  // namespace qs::invariants
