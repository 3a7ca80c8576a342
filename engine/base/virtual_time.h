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

inline constexpr VirtualTime MaxParsedDuration = VirtualTime::ofMs(1000LL * 24 * 3600 * 1000);  ///< 1000 days

/// Formats a time in seconds with three decimals, such as "12.345 s". Returns "never" for never().
std::string toString(VirtualTime t);
/// Parses a duration such as "40us", "2500ms", "2.5s", "10m", "1h" or "2d", also as it is printed: "2.5 s" or "10 min".
/// Returns nullopt if the text has no unit, is more precise than a microsecond, or exceeds `max`.
std::optional<VirtualTime> parseDuration(std::string_view text, VirtualTime max = MaxParsedDuration);
/// Formats a duration for parseDuration(), using the largest of s, ms and us that represents it exactly.
std::string formatDuration(VirtualTime t);

enum class SmallestUnit : std::uint8_t { Millisecond, Second };
/// Formats a duration for people, with about three digits: "0.4 ms", "215 ms", "1.05 s", "9 s", "2 min 5 s" or "3 h".
/// The unit symbols are the same in every language. SmallestUnit::Second rounds down, which suits a running counter.
std::string describeDuration(VirtualTime t, SmallestUnit smallest = SmallestUnit::Millisecond);

}  // namespace qs
