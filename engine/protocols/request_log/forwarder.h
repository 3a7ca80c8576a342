// The requests that a replica has accepted from its clients, until they are executed. They are sent to each new leader
// in order, within a window, and sent again from the first one that is lost. Source: the replica's "proposals" in van
// Renesse and Altinbuken, "Paxos Made Moderately Complex", section 2.1, which has no window.
#pragma once

#include <deque>

#include "engine/protocols/request_log/entry.h"

namespace qs::request_log {

class Forwarder {
public:
    /// See Config::windowBytes.
    explicit Forwarder(std::size_t windowBytes) : m_windowBytes(windowBytes) {}

    /// Requires: the request's ID is higher than all earlier ones.
    void add(RequestPtr request);
    /// Returns the next request and marks it as sent at `now`, or returns null if there is none or the window is full.
    /// The request stays queued until onExecuted(). The last request that is sent may exceed the window.
    RequestPtr takeNext(VirtualTime now);
    /// Drops the requests up to and including `executed`.
    void onExecuted(const RequestId& executed);
    /// Handles the leader's report that it has the requests up to `lastReceived`. If the next one was sent before
    /// `lostBefore`, it is lost, and takeNext() continues from that request. A report drops no request, because the
    /// leader may still fail.
    void onReport(const RequestId& lastReceived, VirtualTime lostBefore);
    /// Makes takeNext() start over, for a new leader.
    void restart() { rewind(0); }

private:
    struct Pending {
        RequestPtr request;
        VirtualTime sentAt = {};
    };

    /// Treats all but the first `sentCount` requests as not sent.
    void rewind(std::size_t sentCount);

    std::size_t m_windowBytes;
    std::deque<Pending> m_requests;  ///< In the order of their IDs.
    std::size_t m_sentCount = 0;     ///< The first this many requests have been sent to the current leader.
    std::size_t m_sentBytes = 0;     ///< The encoded size of those requests.
};

}  // namespace qs::request_log
