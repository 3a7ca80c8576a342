#include "app/ensemble/peer_program.h"

#include <QDir>
#include <QFile>
#include <algorithm>
#include <filesystem>

#include "engine/command/command.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Columns of /proc/net/tcp.
enum Column { Local = 1, Remote = 2, Inode = 9 };

quint16 portOf(const QByteArray& address) {
    return address.mid(address.lastIndexOf(':') + 1).toUShort(nullptr, 16);
}

/// The inode of the socket that connects the two ports; empty: there is none.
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

bool holds(const QString& process, const std::string& socket) {
    std::error_code error;
    const std::filesystem::directory_iterator all("/proc/" + process.toStdString() + "/fd", error);
    return std::any_of(begin(all), end(all), [&](const std::filesystem::directory_entry& each) {
        return std::filesystem::read_symlink(each.path(), error) == socket;
    });
}

}  // namespace

PeerProgram programBetween(quint16 from, quint16 to) {
    const QByteArray inode = inodeBetween(from, to);
    if (inode.isEmpty()) return {};
    const std::string socket = "socket:[" + inode.toStdString() + "]";
    for (const QString& process : QDir(u"/proc"_s).entryList({u"[0-9]*"_s}, QDir::Dirs)) {
        if (!holds(process, socket)) continue;
        QFile comm(u"/proc/%1/comm"_s.arg(process));
        if (!comm.open(QIODevice::ReadOnly)) return {};
        std::string name = comm.readAll().trimmed().toStdString();
        for (char& c : name)
            if (!command::isClientName({&c, 1})) c = '-';
        return {name, process.toLongLong()};
    }
    return {};
}

bool processRuns(qint64 process) {
    QFile file(u"/proc/%1/stat"_s.arg(process));
    const QByteArray stat = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return !stat.isEmpty() && !stat.mid(stat.lastIndexOf(')')).startsWith(") Z");
}

}  // namespace qs::app
