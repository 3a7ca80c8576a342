// Measures the processor time and memory that a process uses. Source: /proc/PID/stat, proc(5).
#pragma once

#include <QtGlobal>
#include <chrono>
#include <optional>
#include <string_view>

#include "app/common/usage.h"

namespace qs::app {

/// The counters of a process at one moment.
struct ProcessCounters {
    quint64 ticks = 0;  ///< processor time of all threads, user and system, in units of 1/sysconf(_SC_CLK_TCK) s
    quint64 pages = 0;  ///< resident memory, in pages
    bool operator==(const ProcessCounters&) const = default;
    /// Parses the text of /proc/PID/stat. nullopt: the text is malformed.
    static std::optional<ProcessCounters> parse(std::string_view text);
};

class ProcessMonitor {
public:
    /// The usage since the last call for the same process. The first call for a process reports 0 cores. nullopt: there
    /// is no such process.
    std::optional<ProcessUsage> sample(qint64 pid);

private:
    qint64 m_pid = 0;  ///< the process measured last; 0: none yet
    quint64 m_ticks = 0;
    std::chrono::steady_clock::time_point m_sampledAt;
};

}  // namespace qs::app
