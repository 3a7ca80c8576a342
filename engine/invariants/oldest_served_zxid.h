// Ghost state: the lowest last-applied zxid of any serving server. No response can reflect an older state, so the
// CheckerSuite prunes the committed tree up to this zxid.
#pragma once

#include <algorithm>
#include <map>
#include <optional>

#include "engine/trace/record/event_type_set.h"

namespace qs::invariants {

class OldestServedZxid {
public:
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::Applied, trace::TreeReset, trace::ServingStarted, trace::ServingStopped,
                                       trace::NodeKilled>();
    }
    void observe(const trace::Record& r);
    /// Returns 0 if no server is serving.
    Zxid zxid() const {
        std::optional<Zxid> out;
        for (const auto& [id, node] : m_nodes)
            if (node.serves) out = std::min(out.value_or(node.zxid), node.zxid);
        return out.value_or(Zxid{});
    }

private:
    struct Node {
        Zxid zxid;  ///< last applied transaction
        bool serves = false;
    };
    std::map<NodeId, Node> m_nodes;
};

}  // namespace qs::invariants
