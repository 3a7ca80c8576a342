#include "app/backend/net/peer_program.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <algorithm>
#include <filesystem>

#include "engine/trace/command/command.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Columns of /proc/net/tcp.
enum Column { Local = 1, Remote = 2, Inode = 9 };
/// Maximum number of bits in a PID (Linux PID_MAX_LIMIT).
constexpr int IdBits = 22;

quint16 portOf(const QByteArray& address) {
    return address.mid(address.lastIndexOf(':') + 1).toUShort(nullptr, 16);
}

/// Returns the inode of the socket that connects the two ports, or an empty array if there is none.
QByteArray inodeBetween(quint16 from, quint16 to) {
    for (const auto& name : {u"/proc/net/tcp"_s, u"/proc/net/tcp6"_s}) {
        QFile table(name);
        if (!table.open(QIODevice::ReadOnly)) continue;
        for (const QByteArray& line : table.readAll().split('\n')) {
            const QList<QByteArray> columns = line.simplified().split(' ');
            if (columns.size() > Inode && portOf(columns[Local]) == from && portOf(columns[Remote]) == to)
                return columns[Inode];
        }
    }
    return {};
}

bool ownsSocket(const QString& process, const std::string& socket) {
    std::error_code error;
    const std::filesystem::directory_iterator all("/proc/" + process.toStdString() + "/fd", error);
    return std::any_of(begin(all), end(all), [&](const std::filesystem::directory_entry& each) {
        return std::filesystem::read_symlink(each.path(), error) == socket;
    });
}

QByteArray readProcFile(qint64 id, const char* name) {
    QFile file(u"/proc/%1/%2"_s.arg(id).arg(QLatin1String(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Returns the value for PeerProgram::processKey, or 0 if the process has exited.
qint64 processKey(qint64 id) {
    constexpr int StartTime = 19;  // counted from the state field, which follows the name
    const QByteArray stat = readProcFile(id, "stat");
    const QList<QByteArray> fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');
    return fields.size() <= StartTime || fields[0] == "Z" ? 0 : fields[StartTime].toLongLong() << IdBits | id;
}

/// Returns the process name. Linux truncates it, so a long name is completed from the command line, which has the
/// program or its script, or else from the executable's path.
QByteArray fullNameOf(qint64 id) {
    constexpr qsizetype TruncatedLength = 15;
    constexpr qsizetype MaxLength = 64;
    QByteArray name = readProcFile(id, "comm");
    name.chop(1);  // the line break
    if (name.size() < TruncatedLength) return name;
    const QByteArray executable = QFile::symLinkTarget(u"/proc/%1/exe"_s.arg(id)).toUtf8();
    const QList<QByteArray> paths = readProcFile(id, "cmdline").split('\0') << executable;
    for (const QByteArray& path : paths) {
        // A program can overwrite its command line with a status text.
        const QByteArray file = path.mid(path.lastIndexOf('/') + 1).split(' ').first();
        if (file.startsWith(name)) return file.left(MaxLength);
    }
    return name;
}

/// Returns the process name, sanitized for use as a client name.
std::string nameOf(qint64 id) {
    std::string name = fullNameOf(id).trimmed().toStdString();
    for (char& c : name)
        if (!command::isValidClientName({&c, 1})) c = '-';
    return name;
}

}  // namespace

PeerProgram findPeerProgram(quint16 from, quint16 to) {
    const QByteArray inode = inodeBetween(from, to);
    if (inode.isEmpty()) return {};
    const std::string socket = "socket:[" + inode.toStdString() + "]";
    for (const QString& process : QDir(u"/proc"_s).entryList({u"[0-9]*"_s}, QDir::Dirs)) {
        if (!ownsSocket(process, socket)) continue;
        const qint64 id = process.toLongLong();
        const QByteArray line = readProcFile(id, "cmdline");
        const QByteArray directory = QFile::symLinkTarget(u"/proc/%1/cwd"_s.arg(id)).toUtf8();
        return {nameOf(id), processKey(id),
                QCryptographicHash::hash(directory + '\0' + line, QCryptographicHash::Sha256)};
    }
    return {};
}

bool isProcessRunning(qint64 process) {
    return processKey(process % (1 << IdBits)) == process;
}

}  // namespace qs::app
