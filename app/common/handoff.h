// Makes the synchronization between the backend thread and the consumer thread visible to ThreadSanitizer. Qt orders
// queued signals and QThread::wait() with its own internal locks. If Qt was built without the sanitizer, those locks
// are invisible and every batch would be reported as a data race. To prevent this, the sender calls releaseFence()
// before Qt queues a signal, and the receiver calls acquireFence() before it handles the signal. The remaining reports
// are Qt's own accesses to the queued call, which tests/sanitizers/tsan.supp suppresses.
#pragma once

#include <atomic>

namespace qs::handoff {

inline std::atomic<unsigned> syncCounter = 0;

/// Makes all earlier writes of this thread visible to any thread that later calls acquireFence().
inline void releaseFence() {
    syncCounter.fetch_add(1, std::memory_order_acq_rel);
}

/// Makes the writes that other threads made before calling releaseFence() visible to this thread.
inline void acquireFence() {
    syncCounter.load(std::memory_order_acquire);
}

}  // namespace qs::handoff
