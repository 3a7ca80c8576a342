// Shows the thread sanitizer the order between a worker thread and its consumer. Qt delivers a queued signal
// after its emission, and returns from QThread::wait() after the end of the thread, but it ensures both by locks of its
// own. If Qt was built without the sanitizer, the sanitizer does not see these locks, and would report every batch as a
// race. Therefore the sending thread calls releaseFence() before Qt queues a signal, and the receiving thread calls
// acquireFence() before it handles the signal. The races that remain in the report are Qt's own accesses to the queued
// call; tests/tsan.supp suppresses them.
#pragma once

#include <atomic>

namespace qs::app::handoff {

inline std::atomic<unsigned> syncCounter = 0;

/// Makes all earlier writes of this thread visible to every thread that calls acquireFence() later.
inline void releaseFence() {
    syncCounter.fetch_add(1, std::memory_order_acq_rel);
}

/// Makes visible to this thread what other threads wrote before their calls of releaseFence().
inline void acquireFence() {
    syncCounter.load(std::memory_order_acquire);
}

}  // namespace qs::app::handoff
