#include "engine/base/virtual_time.h"

#include <utility>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"

namespace qs {

namespace {

constexpr std::int64_t Millisecond = 1000;
constexpr std::int64_t Second = 1000 * Millisecond;
constexpr std::int64_t Minute = 60 * Second;
constexpr std::int64_t Hour = 60 * Minute;
constexpr std::int64_t Day = 24 * Hour;

/// Returns 0 for an unknown unit.
std::int64_t microsecondsPer(std::string_view unit) {
    constexpr std::pair<std::string_view, std::int64_t> Units[] = {{"us", 1},     {"ms", Millisecond}, {"s", Second},
                                                                   {"m", Minute}, {"h", Hour},         {"d", Day}};
    for (const auto& [name, us] : Units)
        if (name == unit) return us;
    return 0;
}

}  // namespace

std::string toString(VirtualTime t) {
    if (t.isNever()) return "never";
    if (t.us < 0) return "-" + toString(VirtualTime{-t.us});
    return fmt::format("{}.{:03} s", t.ms() / 1000, t.ms() % 1000);
}

std::optional<VirtualTime> parseDuration(std::string_view text, VirtualTime max) {
    const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
    const std::int64_t unit = microsecondsPer(text.substr(number.size()));
    const std::size_t point = number.find('.');
    const auto whole = parseInteger<std::int64_t>(number.substr(0, point));
    if (unit == 0 || !whole || *whole > max.us / unit) return std::nullopt;

    VirtualTime out{*whole * unit};
    if (point == std::string_view::npos) return out;

    const std::string_view decimals = number.substr(point + 1);
    std::int64_t place = unit;
    for (const char digit : decimals) {
        if (digit == '.' || place % 10 != 0) return std::nullopt;
        place /= 10;
        out.us += (digit - '0') * place;
    }
    if (decimals.empty() || out > max) return std::nullopt;
    return out;
}

std::string formatDuration(VirtualTime t) {
    if (t.us % Second == 0) return std::to_string(t.us / Second) + "s";
    if (t.us % Millisecond == 0) return std::to_string(t.ms()) + "ms";
    return std::to_string(t.us) + "us";
}

}  // namespace qs
