// Lets a test write a span of virtual time with its unit, as in `ensemble.pass(3s)`.
#pragma once

#include <chrono>

#include "engine/base/virtual_time.h"

using namespace std::chrono_literals;

namespace qs::test {

/// A span of virtual time, or a moment counted from the start of the run.
struct Time : VirtualTime {
    constexpr Time(VirtualTime time = {}) : VirtualTime(time) {}
    template <class Rep, class Period>
    constexpr Time(std::chrono::duration<Rep, Period> time) : VirtualTime{std::chrono::microseconds(time).count()} {}
};

}  // namespace qs::test
