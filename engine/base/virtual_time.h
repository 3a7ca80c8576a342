// A time point or duration in microseconds. In the simulator, time is virtual and starts at 0. A real server reads it
// from the monotonic clock.
#pragma once

#include <compare>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>

namespace qs {

struct VirtualTime {
    std::int64_t us = 0;
    static constexpr VirtualTime ofMs(std::int64_t ms) { return VirtualTime{ms * 1000}; }
    static constexpr VirtualTime never() { return VirtualTime{std::numeric_limits<std::int64_t>::max()}; }
    constexpr std::int64_t ms() const { return us / 1000; }
    constexpr bool isNever() const { return us == never().us; }
    auto operator<=>(const VirtualTime&) const = default;
    constexpr VirtualTime operator+(VirtualTime d) const { return VirtualTime{us + d.us}; }
    constexpr VirtualTime operator-(VirtualTime d) const { return VirtualTime{us - d.us}; }
};

/// Formats a time in seconds with three decimals, such as "12.345 s". Returns "never" for never().
std::string toString(VirtualTime t);
/// Parses a duration of up to 1000 days, such as "3s", "2500ms" or "40us". Returns nullopt for any other text.
std::optional<VirtualTime> parseDuration(std::string_view text);
/// Formats a duration for parseDuration(), using the largest unit that represents it exactly.
std::string formatDuration(VirtualTime t);

}  // namespace qs
