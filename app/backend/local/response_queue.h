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
    void ordered(NodeId process, std::uint64_t sequence) { m_ordered[process] = sequence; }
    /// Calls `say` once all earlier answers are given and every process that was named to ordered() since the last call
    /// of say() has carried out its orders. If the patience expires first, calls `sayLate` instead; `late` is a process
    /// that has not carried them out. `sayLate` may be left out if no process was named.
    void say(std::function<void()> say, std::function<void(NodeId late)> sayLate = {});
    /// `process` has carried out its first `orders` orders.
    void obeyed(NodeId process, std::uint64_t orders);
    /// Lets no answer wait for `process` any longer. To be called when the process is frozen or dead.
    void awaitNothingOf(NodeId process);
    /// Gives all answers that are due. To be called regularly, because only this function notices that the patience has
    /// expired.
    void sayWhatIsDone();

private:
    using Orders = std::map<NodeId, std::uint64_t>;  ///< number of the last order of each process
    struct Waiting {
        Orders awaited;
        QDeadlineTimer until;
        std::function<void()> say;
        std::function<void(NodeId)> sayLate;
    };

    const std::chrono::milliseconds m_timeout;
    Orders m_ordered;
    std::deque<Waiting> m_waiting;
};

}  // namespace qs::app
