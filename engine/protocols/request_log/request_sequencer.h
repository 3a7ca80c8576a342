// Puts the requests that a leader receives back into the order of their servers, and drops the duplicates.
#pragma once

#include <map>

#include "engine/base/membership.h"
#include "engine/protocols/request_log/replicated_state.h"

namespace qs::request_log {

class RequestSequencer {
public:
    /// Starts to accept requests. `state` must be the state after the leader's Leads entry, because only that shows
    /// which requests the earlier leaders have executed. (P-11)
    void start(const Membership& membership, const ReplicatedState& state);

    /// Calls `propose` with the request if it is the next one of its server, and then with the held requests that
    /// follow it. Holds the request if it is early. Drops it if it is a duplicate or arrives before start().
    void add(const RequestPtr& request, const auto& propose) {
        const auto found = m_origins.find(request->id.server);
        if (found == m_origins.end() || request->id <= found->second.lastProposed) return;
        auto& [last, early] = found->second;
        if (!request->id.follows(last)) {
            early.emplace(request->id, request);
            return;
        }
        last = request->id;
        propose(request);
        auto next = early.upper_bound(last);
        for (; next != early.end() && next->first.follows(last); ++next) {
            last = next->first;
            propose(next->second);
        }
        early.erase(early.begin(), next);
    }

    /// Returns the request of `server` up to which all have arrived.
    RequestId lastReceived(NodeId server) const {
        const auto found = m_origins.find(server);
        return found == m_origins.end() ? RequestId{server} : found->second.lastProposed;
    }

private:
    /// The requests that one server has forwarded.
    struct Origin {
        RequestId lastProposed;
        std::map<RequestId, RequestPtr> early = {};
    };

    std::map<NodeId, Origin> m_origins;
};

}  // namespace qs::request_log
