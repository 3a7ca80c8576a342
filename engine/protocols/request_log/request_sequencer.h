// Puts the requests that a leader receives back into the order of their servers, and drops the duplicates.
#pragma once

#include <map>

#include "engine/base/containers.h"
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
        auto* found = findValue(m_origins, request->id.server);
        if (!found) return;

        Origin& origin = *found;
        const bool isDuplicate = request->id <= origin.lastProposed;
        if (isDuplicate) return;

        // A request that is proposed before its predecessor would be skipped when it is executed. (P-11)
        const bool isEarly = !request->id.follows(origin.lastProposed);
        if (isEarly) {
            origin.early.emplace(request->id, request);
            return;
        }

        origin.lastProposed = request->id;
        propose(request);

        // The request may have filled the gap before some held ones.
        auto held = origin.early.upper_bound(origin.lastProposed);
        while (held != origin.early.end() && held->first.follows(origin.lastProposed)) {
            origin.lastProposed = held->first;
            propose(held->second);
            ++held;
        }
        origin.early.erase(origin.early.begin(), held);
    }

    /// Returns the request of `server` up to which all have been proposed. A held request does not count, so the server
    /// sends it again together with the missing one.
    RequestId lastReceived(NodeId server) const {
        auto* found = findValue(m_origins, server);
        return found ? found->lastProposed : RequestId{server};
    }

private:
    /// The requests that one server has forwarded.
    struct Origin {
        RequestId lastProposed;
        std::map<RequestId, RequestPtr> early = {};  ///< The requests that wait for an earlier one.
    };

    std::map<NodeId, Origin> m_origins;
};

}  // namespace qs::request_log
