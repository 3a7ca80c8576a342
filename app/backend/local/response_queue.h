// Delivers command responses in submission order. A response is held until the servers have acknowledged all control
// commands sent for that command, or until a timeout expires.
#pragma once

#include <QDeadlineTimer>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>

#include "engine/base/ids.h"

namespace qs::backend {

class ResponseQueue {
public:
    /// `timeout` is the maximum time that a response waits for acknowledgments.
    explicit ResponseQueue(std::chrono::milliseconds timeout) : m_timeout(timeout) {}

    /// Makes the next response wait until `process` has acknowledged its control commands up to `sequence`.
    void expectAck(NodeId process, std::uint64_t sequence) { m_expectedAcks[process] = sequence; }
    /// Queues a response. `respond` is called once all earlier responses have been delivered and the expected
    /// acknowledgments have arrived. An acknowledgment is expected for each expectAck() call since the previous
    /// enqueue().
    ///
    /// On timeout, `onTimeout` is called instead, with the ID of a process that has not acknowledged. `onTimeout` may
    /// be omitted if no acknowledgment is expected.
    void enqueue(std::function<void()> respond, std::function<void(NodeId late)> onTimeout = {});
    /// Records that `process` has executed its first `count` control commands.
    void acknowledge(NodeId process, std::uint64_t count);
    /// Stops waiting for `process`. Call this when the process is frozen or has exited.
    void stopWaitingFor(NodeId process);
    /// Delivers all responses that are ready. Call this periodically, because timeouts are detected only here.
    void deliverReady();

private:
    /// The sequence number of each process's last control command.
    using SequenceNumbers = std::map<NodeId, std::uint64_t>;
    struct PendingResponse {
        SequenceNumbers awaited;
        QDeadlineTimer deadline;
        std::function<void()> respond;
        std::function<void(NodeId)> onTimeout;
    };

    const std::chrono::milliseconds m_timeout;
    SequenceNumbers m_expectedAcks;
    std::deque<PendingResponse> m_pending;
};

}  // namespace qs::backend
