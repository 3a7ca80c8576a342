#include "tests/walker/manual_clock.h"

#include <dlfcn.h>
#include <atomic>
#include <cstdint>
#include <ctime>

namespace qs::walker::manual_clock {

namespace {

constexpr std::int64_t NsPerSecond = 1'000'000'000;
/// The simulator reads the clock after each event, so it processes about a hundred events in a slice of 12 ms.
constexpr std::int64_t ReadingCostNs = 100'000;

std::atomic<std::int64_t> stoppedNs = 0;  ///< 0 while the real clock applies.
thread_local std::int64_t costPerReadingNs = 0;
thread_local std::int64_t chargedNs = 0;

}  // namespace

void stopAtFullMinute() {
    constexpr std::int64_t NsPerMinute = 60 * NsPerSecond;
    const std::chrono::nanoseconds now = std::chrono::steady_clock::now().time_since_epoch();
    stoppedNs = (now.count() / NsPerMinute + 1) * NsPerMinute;
}

bool isStopped() {
    return stoppedNs != 0;
}

void advance(std::chrono::milliseconds span) {
    stoppedNs += std::chrono::nanoseconds(span).count();
}

void chargeReadingsOfThisThread() {
    costPerReadingNs = ReadingCostNs;
}

/// The dynamic linker prefers this definition to that of the C library.
// NOLINTNEXTLINE(readability-identifier-naming): POSIX names this function.
extern "C" [[gnu::visibility("default")]] int clock_gettime(clockid_t clock, timespec* time) noexcept {
    static const auto readRealClock =
        reinterpret_cast<int (*)(clockid_t, timespec*)>(dlsym(RTLD_NEXT, "clock_gettime"));
    if (clock != CLOCK_MONOTONIC || !isStopped()) return readRealClock(clock, time);

    chargedNs += costPerReadingNs;
    const std::int64_t now = stoppedNs + chargedNs;
    *time = {.tv_sec = now / NsPerSecond, .tv_nsec = now % NsPerSecond};
    return 0;
}

}  // namespace qs::walker::manual_clock
