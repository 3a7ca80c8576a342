#include "app/backend/local/data_file_monitor.h"

#include <sys/stat.h>

#include <QDateTime>
#include <QDir>
#include <algorithm>
#include <utility>

#include "app/common/save_file.h"
#include "engine/base/containers.h"

namespace qs::backend {

bool DataFileMonitor::onStarting(const QStringList& dataDirs) {
    m_dataDirs = dataDirs;
    const Directories now = scan();

    const auto isGone = [&now](const auto& earlier) {
        auto* found = findValue(now, earlier.first);
        if (!found) return true;
        return found->inode != earlier.second.inode || found->createdMs != earlier.second.createdMs;
    };

    const bool lostDirectory = std::ranges::any_of(std::exchange(m_whileServing, {}), isGone);
    const bool changedWhileDown = m_atExit && now != *m_atExit;
    return std::exchange(m_wasOpenLogDeleted, false) || lostDirectory || changedWhileDown;
}

void DataFileMonitor::onServing() {
    if (m_whileServing.empty()) m_whileServing = scan();
}

void DataFileMonitor::onStopping(qint64 pid) {
    const QDir descriptors(QStringLiteral("/proc/%1/fd").arg(pid));
    for (const QFileInfo& descriptor : descriptors.entryInfoList(QDir::Files | QDir::System)) {
        const QString target = descriptor.symLinkTarget();
        if (target.contains(u"/version-2/log.") && target.endsWith(u" (deleted)")) m_wasOpenLogDeleted = true;
    }
}

void DataFileMonitor::acceptChanges() {
    m_wasOpenLogDeleted = false;
    m_whileServing.clear();
    m_atExit = scan();
}

DataFileMonitor::Directories DataFileMonitor::scan() const {
    constexpr std::int64_t NsPerSecond = 1'000'000'000;
    Directories out;
    for (const QString& dataDir : m_dataDirs) {
        const QString path = dataDir + QStringLiteral("/version-2");
        struct stat entry {};
        if (::stat(nativePath(path).c_str(), &entry) != 0) continue;

        const QDateTime created = QFileInfo(path).birthTime();
        Directory directory{entry.st_ino, created.isValid() ? created.toMSecsSinceEpoch() : 0, {}};
        for (const QString& name : QDir(path).entryList(QDir::Files, QDir::NoSort)) {
            if (::stat(nativePath(path + u'/' + name).c_str(), &entry) != 0) continue;
            const std::int64_t changedNs = entry.st_ctim.tv_sec * NsPerSecond + entry.st_ctim.tv_nsec;
            directory.files[name] = {entry.st_ino, entry.st_size, changedNs};
        }

        if (!directory.files.empty()) out[path] = std::move(directory);
    }
    return out;
}

}  // namespace qs::backend
