#include "app/cluster/directory/cluster_log.h"

#include <QDateTime>
#include <QDir>
#include <QRegularExpression>
#include <algorithm>

#include "engine/base/printable.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;

namespace {

QString logTime(const QDateTime& time) {
    return time.toString(u"yyyy-MM-dd HH:mm:ss,zzz");
}

LogEntry::Level logLevelNamed(const QString& name) {
    if (name == u"INFO") return LogEntry::Level::Info;
    if (name == u"WARN") return LogEntry::Level::Warn;
    return LogEntry::Level::Error;
}

}  // namespace

QString LogEntry::levelName() const {
    if (level == Level::Info) return u"INFO"_s;
    if (level == Level::Warn) return u"WARN"_s;
    return u"ERROR"_s;
}

void logToCluster(const Cluster& cluster, LogEntry::Level level, const QString& message) {
    constexpr qint64 MaxBytes = qint64{4} << 20;
    constexpr qsizetype MaxMessageLength = 1000;

    QFile file(cluster.logPath());
    if (QFileInfo(file).isSymLink()) return;
    if (file.size() > MaxBytes) {
        QFile::remove(file.fileName() + u".1"_s);
        QFile::rename(file.fileName(), file.fileName() + u".1"_s);
    }

    if (!file.open(QIODevice::Append | QIODevice::Unbuffered)) return;
    const QString prefix =
        logTime(QDateTime::currentDateTime()) + u' ' +
        LogEntry{.time = {}, .server = {}, .level = level, .message = {}}.levelName().leftJustified(6);
    file.write(prefix.toUtf8() + toPrintable(message.left(MaxMessageLength).toStdString()).c_str() + '\n');
}

QList<LogEntry> ClusterLogReader::read(qint64 maxBytes) {
    QList<LogEntry> out;
    readFile({}, maxBytes, out);
    for (const QString& name : QDir(m_cluster.directory()).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        if (const auto id = name.toUShort(); id != 0 && id <= NodeId::MaxTraceableId)
            readFile(NodeId{id}, maxBytes, out);

    std::ranges::stable_sort(out, {}, &LogEntry::time);
    return out;
}

void ClusterLogReader::readFile(NodeId server, qint64 maxBytes, QList<LogEntry>& out) {
    static const QRegularExpression format(uR"(^(\d{4}-\d\d-\d\d [\d:,]{12}) (INFO|WARN|ERROR) +(.*))"_s);
    static const QRegularExpression stackTraceLine(uR"(^(\s|Caused by: |[\w.$]+(Exception|Error)\b))"_s);

    QFile file(server ? m_cluster.serverLogPath(server) : m_cluster.logPath());
    if (!QFileInfo(file).isFile() || !file.open(QIODevice::ReadOnly)) return;

    auto& [offset, last] = m_files[server];
    const qint64 size = file.size();
    if (offset > size) offset = 0;  // The log was rotated.
    const bool skipsBytes = size - offset > maxBytes;
    offset = std::max(offset, size - maxBytes);
    file.seek(offset);

    // Use only complete lines.
    const QByteArray bytes = file.read(size - offset);
    const qsizetype end = bytes.lastIndexOf('\n') + 1;
    const qsizetype begin = skipsBytes ? bytes.indexOf('\n') + 1 : 0;
    offset += end;

    const qsizetype first = out.size();
    for (const QString& line : QString::fromUtf8(bytes.sliced(begin, end - begin)).split(u'\n', Qt::SkipEmptyParts)) {
        const auto match = format.match(line);
        // The lines of a Java stack trace belong to the entry before them, which an earlier call may have read.
        const bool continuesEntry = !match.hasMatch() && !last.time.isEmpty() && line.contains(stackTraceLine);
        if (continuesEntry) {
            out.append({last.time, server, last.level, line.trimmed()});
            continue;
        }

        // Apache ZooKeeper prints each file that it purges. Any other line without a level is a fatal error.
        const QString level = line.startsWith(u"Removing file: ") ? u"INFO"_s : match.captured(2);
        out.append({match.captured(1), server, logLevelNamed(level), match.hasMatch() ? match.captured(3) : line});
        last = out.last();
    }

    // A line without a timestamp was written no later than the next line.
    QString next = logTime(QFileInfo(file).lastModified());
    for (qsizetype i = out.size() - 1; i >= first; --i) {
        if (out[i].time.isEmpty()) out[i].time = i > first ? std::max(next, out[i - 1].time) : next;
        next = out[i].time;
    }
}

}  // namespace qs::cluster
