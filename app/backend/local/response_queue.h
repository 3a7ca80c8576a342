// Answers to commands that server processes carry out. Answers keep the order of the commands. Each answer waits until
// all processes have carried out the orders of its command, but no longer than a time limit.
#pragma once

#include <QDeadlineTimer>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>

#include "engine/base/ids.h"

namespace qs::app {

class ResponseQueue {
public:
    /// `patience`: the longest time that an answer waits for processes.
    explicit ResponseQueue(std::chrono::milliseconds timeout) : m_timeout(timeout) {}

    /// Makes the next answer wait until `process` has carried out its orders up to number `order`.
    void expectAck(NodeId process, std::uint64_t sequence) { m_expectedAcks[process] = sequence; }
    /// Calls `say` once all earlier answers are given and every process that was named to expectAck() since the last
    /// call of say() has carried out its orders. If the patience expires first, calls `onTimeout` instead; `late` is a
    /// process that has not carried them out. `onTimeout` may be left out if no process was named.
    void enqueue(std::function<void()> respond, std::function<void(NodeId late)> onTimeout = {});
    /// `process` has carried out its first `orders` orders.
    void acknowledge(NodeId process, std::uint64_t count);
    /// Lets no answer wait for `process` any longer. To be called when the process is frozen or dead.
    void stopWaitingFor(NodeId process);
    /// Gives all answers that are due. To be called regularly, because only this function notices that the patience has
    /// expired.
    void deliverReady();

private:
    using SequenceNumbers = std::map<NodeId, std::uint64_t>;  ///< number of the last order of each process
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

}  // namespace qs::app
