#include "app/ensemble/peer_program.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <algorithm>
#include <filesystem>

#include "engine/command/command.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Columns of /proc/net/tcp.
enum Column { Local = 1, Remote = 2, Inode = 9 };
/// Number of bits of a process id, at most (PID_MAX_LIMIT of Linux).
constexpr int IdBits = 22;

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

QByteArray fileOf(qint64 id, const char* name) {
    QFile file(u"/proc/%1/%2"_s.arg(id).arg(QLatin1String(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The number for PeerProgram::process; 0: the process has ended.
qint64 processWith(qint64 id) {
    constexpr int StartTime = 19;  // counted from the state, which follows the name
    const QByteArray stat = fileOf(id, "stat");
    const QList<QByteArray> fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');
    return fields.size() <= StartTime || fields[0] == "Z" ? 0 : fields[StartTime].toLongLong() << IdBits | id;
}

bool matches(const QString& word, const QString& pattern) {
    return QRegularExpression(QRegularExpression::anchoredPattern(pattern)).match(word).hasMatch();
}

/// The file's name without its folder, its version and its ending: "billing" for "lib/billing-1.2.jar".
QString stemOf(const QString& file) {
    return file.section(u'/', -1, -1, QString::SectionSkipEmpty).remove(QRegularExpression(uR"((-\d+)?\..*)"_s));
}

/// The script or module that Python runs. Empty: it has none, or an unknown option leaves open which word that is.
QString scriptOf(const QStringList& line) {
    for (qsizetype i = 1; i < line.size(); ++i) {
        if (!line[i].startsWith(u'-')) return stemOf(line[i]);
        if (matches(line[i], u"-[bBdEiIOPqRsSuvx]*m"_s)) return line.value(i + 1).section(u'.', -1);
        if (!matches(line[i], u"-[bBdEiIOPqRsSuvx]+|-[bBdEiIOPqRsSuvx]*[WX].*"_s)) break;
        if (matches(line[i], u"-[bBdEiIOPqRsSuvx]*[WX]"_s)) ++i;
    }
    return {};
}

/// The main class or jar that Java runs. Empty: a file of options or an unknown option leaves open which word that is.
QString mainOf(const QStringList& line) {
    for (qsizetype i = 1; i < line.size() && !line[i].startsWith(u'@'); ++i) {
        const QString& word = line[i];
        if (word == u"-jar") return stemOf(line.value(i + 1));
        if (word == u"-m" || word == u"--module") return line.value(i + 1).section(u'.', -1);
        if (!word.startsWith(u'-')) return word.endsWith(u".java") ? stemOf(word) : word.section(u'.', -1);
        if (matches(word, u"-cp|-classpath|-p|--(class-path|module-path|add-[a-z]+)"_s)) {
            ++i;
        } else if (matches(word, u"--[^=]*|--module=.*"_s)) {
            break;
        }
    }
    return {};
}

}  // namespace

/// A runner of tests tells nothing of the program, and a scenario is to work under each of them.
std::string programName(const QString& process, const QStringList& commandLine) {
    const QString runner = commandLine.value(0).section(u'/', -1);
    QString own;
    if (matches(runner, uR"((python|pypy)[\d.]*)"_s)) own = scriptOf(commandLine);
    if (runner == u"java") own = mainOf(commandLine);
    const QString tests = u"pytest|unittest|JUnit.*|junit.*|ConsoleLauncher|TestNG|surefire.*|ForkedBooter|Gradle.*"_s;
    const bool tells = matches(own, uR"([\w-]+)"_s) && !matches(own, tests);
    std::string name = (tells ? own : process).toStdString();
    for (char& c : name)
        if (!command::isClientName({&c, 1})) c = '-';
    return name;
}

PeerProgram programBetween(quint16 from, quint16 to) {
    const QByteArray inode = inodeBetween(from, to);
    if (inode.isEmpty()) return {};
    const std::string socket = "socket:[" + inode.toStdString() + "]";
    for (const QString& process : QDir(u"/proc"_s).entryList({u"[0-9]*"_s}, QDir::Dirs)) {
        if (!holds(process, socket)) continue;
        const qint64 id = process.toLongLong();
        const QByteArray line = fileOf(id, "cmdline");
        const QByteArray folder = QFile::symLinkTarget(u"/proc/%1/cwd"_s.arg(id)).toUtf8();
        return {programName(QString::fromUtf8(fileOf(id, "comm").trimmed()), QString::fromUtf8(line).split(u'\0')),
                processWith(id), QCryptographicHash::hash(folder + '\0' + line, QCryptographicHash::Sha256)};
    }
    return {};
}

bool processRuns(qint64 process) {
    return processWith(process % (1 << IdBits)) == process;
}

}  // namespace qs::app
