// Bounds the volume of log lines that clients can cause at will.
#pragma once

#include <chrono>
#include <set>
#include <string>

namespace qs::server {

class LogThrottle {
public:
    /// Returns false if the line has been logged in the current minute, or if too many other lines have.
    bool admits(const std::string& line) {
        constexpr std::size_t MaxLinesPerMinute = 64;
        const auto now = std::chrono::steady_clock::now();
        if (now >= m_minuteEnd) {
            m_minuteEnd = now + std::chrono::minutes(1);
            m_lines.clear();
        }
        return m_lines.size() < MaxLinesPerMinute && m_lines.insert(line).second;
    }

private:
    std::chrono::steady_clock::time_point m_minuteEnd;
    std::set<std::string> m_lines;
};

}  // namespace qs::server
