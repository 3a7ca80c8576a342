// Replaces the monotonic clock of this process, which all of Qt's timers and animations read. The application then
// sees the same times on every run, however busy the machine is, and waiting costs nothing.
#pragma once

#include <chrono>

namespace qs::walker::manual_clock {

/// Stops the clock at the next full minute, because Qt aligns coarse timers with the seconds. Only advance() moves it
/// from then on.
void stopAtFullMinute();
bool isStopped();
void advance(std::chrono::milliseconds span);
/// Makes each reading on the calling thread cost that thread a little time, so that its time slices end.
void chargeReadingsOfThisThread();

}  // namespace qs::walker::manual_clock
