#include "app/net/peer_program.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <algorithm>
#include <filesystem>

#include "engine/base/platform/platform.h"
#include "engine/trace/command/command.h"

namespace qs::net {

using namespace Qt::StringLiterals;

namespace {

/// Columns of /proc/net/tcp.
enum Column { Local = 1, Remote = 2, Inode = 9 };
/// Indices into the result of statFieldsOf().
enum StatField { StateField = 0, ParentField = 1, StartTimeField = 19 };
/// Maximum number of bits in a PID (Linux PID_MAX_LIMIT).
constexpr int IdBits = 22;

quint16 portOf(const QByteArray& address) {
    return address.mid(address.lastIndexOf(':') + 1).toUShort(nullptr, 16);
}

/// Returns the inode of the socket that connects the two ports, or an empty array if there is none.
QByteArray inodeBetween(quint16 from, quint16 to) {
    if (const quint64 inode = platform::loopbackSocketInode(from, to)) return QByteArray::number(inode);
    // The tables are much slower, but they have all addresses.
    for (const auto& name : {u"/proc/net/tcp"_s, u"/proc/net/tcp6"_s}) {
        QFile table(name);
        if (!table.open(QIODevice::ReadOnly)) continue;
        const QByteArray port = QString::asprintf(":%04X ", from).toLatin1();
        for (QByteArray line = table.readLine(); !line.isEmpty(); line = table.readLine()) {
            if (!line.contains(port)) continue;
            const QList<QByteArray> columns = line.simplified().split(' ');
            if (columns.size() > Inode && columns[Inode] != "0" && portOf(columns[Local]) == from &&
                portOf(columns[Remote]) == to)
                return columns[Inode];
        }
    }
    return {};
}

bool ownsSocket(qint64 pid, const std::string& socket) {
    std::error_code error;
    std::error_code ignored;
    std::filesystem::directory_iterator each("/proc/" + std::to_string(pid) + "/fd", error);
    for (; !error && each != end(each); each.increment(error))
        if (std::filesystem::read_symlink(each->path(), ignored) == socket) return true;
    return false;
}

/// Returns the highest IDs first, because a client is usually a recent process.
std::vector<qint64> allPids() {
    std::vector<qint64> out;
    for (const QString& name : QDir(u"/proc"_s).entryList(QDir::Dirs, QDir::Unsorted))
        if (const qint64 pid = name.toLongLong()) out.push_back(pid);
    std::ranges::sort(out, std::greater());
    return out;
}

QByteArray readProcFile(qint64 id, const char* name) {
    QFile file(u"/proc/%1/%2"_s.arg(id).arg(QLatin1String(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Returns the fields of /proc/PID/stat that follow the name.
QList<QByteArray> statFieldsOf(qint64 pid) {
    const QByteArray stat = readProcFile(pid, "stat");
    return stat.mid(stat.lastIndexOf(')') + 2).split(' ');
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

PeerProgram findPeerProgram(quint16 from, quint16 to, qint64 likelyProcess) {
    QByteArray inode = inodeBetween(from, to);
    if (inode.isEmpty()) inode = inodeBetween(from, to);  // A read can skip a row if the table changes meanwhile.
    if (inode.isEmpty()) return {};
    const std::string socket = "socket:[" + inode.toStdString() + "]";
    // A child that has the socket of its parent has only inherited it.
    const auto isOwner = [&socket](qint64 id) {
        return ownsSocket(id, socket) && !ownsSocket(statFieldsOf(id).value(ParentField).toLongLong(), socket);
    };
    const qint64 likely = pidOf(likelyProcess);
    for (const qint64 id : isOwner(likely) ? std::vector{likely} : allPids()) {
        if (!isOwner(id)) continue;
        const QByteArray line = readProcFile(id, "cmdline");
        const QByteArray directory = QFile::symLinkTarget(u"/proc/%1/cwd"_s.arg(id)).toUtf8();
        return {nameOf(id), processKeyOf(id),
                QCryptographicHash::hash(directory + '\0' + line, QCryptographicHash::Sha256)};
    }
    return {};
}

qint64 processKeyOf(qint64 pid) {
    const QList<QByteArray> fields = statFieldsOf(pid);
    if (fields.size() <= StartTimeField || fields[StateField] == "Z") return 0;
    return fields[StartTimeField].toLongLong() << IdBits | pid;
}

int pidOf(qint64 processKey) {
    return static_cast<int>(processKey % (1 << IdBits));
}

bool isProcessRunning(qint64 process) {
    return processKeyOf(pidOf(process)) == process;
}

bool isCheckCommand(qint64 process) {
    return readProcFile(pidOf(process), "environ").split('\0').contains(QByteArray(CheckEnvVar) + "=1");
}

bool belongsTo(qint64 process, const ProgramUnderTest& program) {
    if (process == 0) return program.hasPrivatePorts;
    const QByteArray marker = QByteArray(RunEnvVar) + '=' + QByteArray::number(program.run);
    // A process that is older than both the root and the run cannot descend from either.
    const qint64 earliestStart = (program.root == 0 ? program.run : std::min(program.root, program.run)) >> IdBits;
    while (process != 0 && process >> IdBits >= earliestStart) {
        if (process == program.root || readProcFile(pidOf(process), "environ").split('\0').contains(marker))
            return true;
        process = processKeyOf(statFieldsOf(pidOf(process)).value(ParentField).toLongLong());
    }
    return false;
}

std::vector<qint64> processesOf(const ProgramUnderTest& program) {
    std::vector<qint64> out;
    for (const qint64 pid : allPids())
        if (const qint64 process = processKeyOf(pid); process != 0 && belongsTo(process, program))
            out.push_back(process);
    return out;
}

}  // namespace qs::net
