#include "app/backend/local/process_monitor.h"

#include <unistd.h>

#include <QByteArrayList>
#include <QFile>

namespace qs::backend {

using namespace Qt::StringLiterals;

/// The second field is the program name in parentheses. The name may itself contain parentheses and spaces, so the
/// other fields are counted from the last closing parenthesis.
std::optional<ProcessCounters> ProcessCounters::parse(std::string_view text) {
    constexpr qsizetype User = 12, System = 13, Resident = 22;  // field indices, starting at the second field

    // The second field is the program's name in parentheses, which can contain any character.
    const auto end = text.rfind(')');
    if (end == std::string_view::npos) return std::nullopt;
    const QByteArrayList fields = QByteArrayView(text.substr(end)).toByteArray().split(' ');

    bool isValid = true;
    const auto numberAt = [&](qsizetype index) { return isValid ? fields.value(index).toULongLong(&isValid) : 0; };
    const ProcessCounters out{numberAt(User) + numberAt(System), numberAt(Resident)};
    if (!isValid) return std::nullopt;
    return out;
}

std::optional<ProcessCounters> ProcessCounters::read(qint64 pid) {
    QFile stat(u"/proc/%1/stat"_s.arg(pid));
    return stat.open(QIODevice::ReadOnly) ? parse(stat.readAll().toStdString()) : std::nullopt;
}

std::optional<ProcessUsage> ProcessMonitor::sample(qint64 pid) {
    const auto now = ProcessCounters::read(pid);
    if (!now) return std::nullopt;

    const auto at = std::chrono::steady_clock::now();
    const std::chrono::duration<double> since = at - m_sampledAt;
    ProcessUsage out{0, static_cast<qint64>(now->residentPages) * ::sysconf(_SC_PAGESIZE)};
    if (pid == m_pid && since.count() > 0) {
        const auto seconds = static_cast<double>(now->cpuTicks - m_ticks) / static_cast<double>(::sysconf(_SC_CLK_TCK));
        out.cpuCores = seconds / since.count();
    }

    m_pid = pid;
    m_ticks = now->cpuTicks;
    m_sampledAt = at;
    return out;
}

}  // namespace qs::backend
