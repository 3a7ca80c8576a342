#include "engine/base/virtual_time.h"

#include <algorithm>
#include <charconv>

#include "engine/base/format.h"

namespace qs {

namespace {

constexpr VirtualTime MaxDuration = VirtualTime::ofMs(1000LL * 24 * 3600 * 1000);

/// Returns 0 for an unknown unit.
std::int64_t microsecondsPer(std::string_view unit) {
    if (unit == "us") return 1;
    if (unit == "ms") return 1000;
    if (unit == "s") return 1000000;
    return 0;
}

}  // namespace

std::string toString(VirtualTime t) {
    if (t.isNever()) return "never";
    if (t.us < 0) return "-" + toString(VirtualTime{-t.us});
    return fmt::format("{}.{:03} s", t.ms() / 1000, t.ms() % 1000);
}

std::optional<VirtualTime> parseDuration(std::string_view text) {
    const auto digits = std::min(text.find_first_not_of("0123456789"), text.size());
    std::int64_t n = 0;
    if (std::from_chars(text.data(), text.data() + digits, n).ec != std::errc{}) return std::nullopt;
    const std::string_view unit = text.substr(digits);
    const std::int64_t us = microsecondsPer(unit);
    if (us == 0 || n > MaxDuration.us / us) return std::nullopt;
    return VirtualTime{n * us};
}

std::string formatDuration(VirtualTime t) {
    if (t.us % 1000000 == 0) return std::to_string(t.us / 1000000) + "s";
    if (t.us % 1000 == 0) return std::to_string(t.us / 1000) + "ms";
    return std::to_string(t.us) + "us";
}

}  // namespace qs
