#include "engine/server/files/log.h"

#include <unistd.h>

#include <array>
#include <chrono>
#include <ctime>
#include <string>

#include "engine/base/format.h"
#include "engine/base/printable.h"

namespace qs::server {

void logLine(LogLevel level, std::string_view text) {
    constexpr std::array<const char*, 3> Names{"INFO ", "WARN ", "ERROR"};
    const auto now = std::chrono::system_clock::now();
    const auto seconds = std::chrono::system_clock::to_time_t(now);
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch()).count() % 1000;
    std::tm local{};
    localtime_r(&seconds, &local);
    std::array<char, 40> at{};
    std::strftime(at.data(), at.size(), "%Y-%m-%d %H:%M:%S", &local);
    const std::string line =
        fmt::format("{},{:03} {} {}\n", at.data(), ms, Names[static_cast<std::size_t>(level)], toPrintable(text));
    // A single write keeps lines from interleaving. Errors are ignored.
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, line.data(), line.size());
}

}  // namespace qs::server
