#include "engine/base/virtual_time.h"

#include <algorithm>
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
    if (unit.starts_with(' ')) unit.remove_prefix(1);

    constexpr std::pair<std::string_view, std::int64_t> Units[] = {
        {"us", 1}, {"ms", Millisecond}, {"s", Second}, {"m", Minute}, {"min", Minute}, {"h", Hour}, {"d", Day}};
    for (const auto& [name, us] : Units)
        if (name == unit) return us;
    return 0;
}

std::int64_t roundedTo(std::int64_t step, std::int64_t us) {
    const std::int64_t withoutOverflow = std::min(us, VirtualTime::never().us - step);
    return (withoutOverflow + step / 2) / step * step;
}

/// Formats `us` as a decimal number of units, without trailing zeros.
std::string decimal(std::int64_t us, std::int64_t unit, std::string_view symbol) {
    std::string number = fmt::format("{}.{:03}", us / unit, us % unit * 1000 / unit);
    number.erase(number.find_last_not_of('0') + 1);
    if (number.ends_with('.')) number.pop_back();
    return fmt::format("{} {}", number, symbol);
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

std::string describeDuration(VirtualTime t, SmallestUnit smallest) {
    if (t.isNever()) return toString(t);
    if (t.us < 0) return "-" + describeDuration(VirtualTime{-t.us}, smallest);
    if (smallest == SmallestUnit::Second) {
        t.us -= t.us % Second;
        if (t.us == 0) return "0 s";
    }

    if (t.us > 0 && t.us < 50) return "<0.1 ms";
    if (t.us < 10 * Millisecond) return decimal(roundedTo(100, t.us), Millisecond, "ms");
    if (const auto us = roundedTo(Millisecond, t.us); us < Second) return decimal(us, Millisecond, "ms");
    if (t.us < 10 * Second) return decimal(roundedTo(10 * Millisecond, t.us), Second, "s");
    if (const auto us = roundedTo(100 * Millisecond, t.us); us < Minute) return decimal(us, Second, "s");

    const std::int64_t us = roundedTo(Second, t.us);
    const auto twoUnits = [us](std::int64_t large, const char* largeSymbol, std::int64_t small, const char* symbol) {
        const std::int64_t rest = us % large / small;
        const std::string out = fmt::format("{} {}", us / large, largeSymbol);
        return rest == 0 ? out : fmt::format("{} {} {}", out, rest, symbol);
    };
    if (us < Hour) return twoUnits(Minute, "min", Second, "s");
    if (us < Day) return twoUnits(Hour, "h", Minute, "min");
    return twoUnits(Day, "d", Hour, "h");
}

}  // namespace qs
