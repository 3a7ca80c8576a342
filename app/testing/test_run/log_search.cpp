#include "app/testing/test_run/log_search.h"

#include <QFileInfo>
#include <algorithm>
#include <utility>

namespace qs::testing {

namespace {

QByteArray readLogFrom(const QString& path, qint64 offset) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) && file.seek(offset) ? file.readAll() : QByteArray();
}

}  // namespace

LogSearch::LogSearch(const backend::ServerSet& servers) {
    for (NodeId id{1}; id.canBeTraced(); ++id.value)
        m_logs[id] = {servers.logPathOf(id), QFileInfo(servers.logPathOf(id)).size()};
}

bool LogSearch::hasLogged(NodeId server, const std::string& text) {
    Log& log = m_logs[server];
    const bool wasRotated = QFileInfo(log.path).size() < std::max(log.start, log.searched);
    if (wasRotated) log.backupStart = std::exchange(log.start, 0);

    if (log.text != text || wasRotated) {
        log.text = text;
        log.searched = log.start;
        log.isFound = log.backupStart && readLogFrom(log.path + QStringLiteral(".1"), *log.backupStart).contains(text);
    }
    if (log.isFound) return true;

    const QByteArray bytes = readLogFrom(log.path, log.searched);
    log.searched += bytes.lastIndexOf('\n') + 1;  // The last line may be incomplete.
    log.isFound = bytes.contains(text);
    return log.isFound;
}

}  // namespace qs::testing
