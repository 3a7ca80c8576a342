#include "app/backend/local/server_files.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <cerrno>
#include <cstring>
#include <utility>

#include "app/backend/local/extra_config.h"
#include "app/common/save_file.h"
#include "engine/base/io/output_file.h"
#include "engine/base/io/read_file.h"
#include "engine/base/io/trusted_path.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* CommonSettings =
    "4lw.commands.whitelist=*\n"
    "autopurge.purgeInterval=1\n"
    "preAllocSize=1024\n"
    "extendedTypesEnabled=true\n";
constexpr const char* ExtraConfigHeader = "\n# Own lines\n";
constexpr QLatin1String InUse("the directory is in use by another Quorumscope instance");

std::optional<Error> write(const QString& path, const QString& text, io::FileAccess access) {
    return io::saveFile(nativePath(path), text.toStdString(), access);
}

QString describe(const Membership& membership) {
    const auto counted = [](auto count, const QString& noun) -> QString {
        return QString::number(count) + u' ' + noun + (count == 1 ? QString() : u"s"_s);
    };
    return counted(membership.voters.size(), u"voter"_s) + u" and "_s +
           counted(membership.observers.size(), u"observer"_s);
}

/// Returns the group and weight lines of zoo.cfg. ZooKeeper ignores weights unless groups are defined, so weighted
/// voters without groups are written as a single group.
QString quorumLines(const Membership& members) {
    QString out;
    std::vector<NodeSet> groups = members.groups;
    if (groups.empty() && !members.weights.empty()) groups = {members.voters};
    int number = 0;
    for (const NodeSet& group : groups) {
        QStringList ids;
        for (const NodeId each : group.nodes())
            ids << QString::number(each.value);
        out += u"group.%1=%2\n"_s.arg(++number).arg(ids.join(u':'));
    }
    for (const auto& [server, weight] : members.weights)
        out += u"weight.%1=%2\n"_s.arg(server.value).arg(weight);
    return out;
}

QString serverLines(const ServerFilesConfig& plan) {
    QString out;
    for (const NodeId each : plan.membership.allMembers().nodes()) {
        const ServerPorts& at = plan.ports.at(each.value - 1U);
        out += u"server.%1=127.0.0.1:%2:%3%4\n"_s.arg(each.value)
                   .arg(at.quorumPort)
                   .arg(at.electionPort)
                   .arg(plan.membership.observers.contains(each) ? u":observer"_s : QString());
    }
    return out;
}

/// Escapes the characters that are special in a Java properties value.
QString escapedProperty(QString value) {
    return value.replace(u'\\', u"\\\\"_s).replace(u'\n', u"\\n"_s).replace(u'\r', u"\\r"_s);
}

QString configPath(const QString& directory, NodeId server) {
    return directory + u'/' + QString::number(server.value) + u"/zoo.cfg"_s;
}

QString lockPath(const QString& directory) {
    return directory + u"/lock"_s;
}

QString markerPath(const QString& directory) {
    return directory + u"/.quorumscope-cluster"_s;
}

/// Returns true if Quorumscope created the cluster in `directory`.
bool isClusterDirectory(const QString& directory) {
    if (QFileInfo(markerPath(directory)).isFile()) return true;
    // Earlier versions of Quorumscope wrote no marker file. Recognize their directories by the lock file and the
    // generated lines in zoo.cfg.
    QFile config(configPath(directory, NodeId{1}));
    return QFileInfo(lockPath(directory)).isFile() && QFileInfo(config).isFile() && config.open(QIODevice::ReadOnly) &&
           config.read(io::MaxConfigBytes).contains(CommonSettings);
}

/// Checks that no entry of the cluster directory is a symbolic link or belongs to another user.
std::optional<Error> checkEntries(const QString& directory) {
    std::error_code error;
    const std::filesystem::path canonical = std::filesystem::canonical(nativePath(directory), error);
    return error ? fileError(directory, QString::fromStdString(error.message()))
                 : io::checkDirectoryTreeOwnership(canonical);
}

/// Creates the directory and its missing parents with mode 0700. Returns 0 on success, or the errno value.
int makePrivateDirectory(const QString& directory) {
    if (QFileInfo(directory).isDir()) return 0;
    if (const int reason = makePrivateDirectory(QFileInfo(directory).absolutePath())) return reason;
    const int reason = ::mkdir(nativePath(directory).c_str(), S_IRWXU) == 0 ? 0 : errno;
    return QFileInfo(directory).isDir() ? 0 : reason;
}

/// Acquires an advisory lock, which is held until the returned file is closed. Servers do not inherit the lock.
Result<std::unique_ptr<QFile>> lockFile(const QString& path) {
    const int fd = ::open(QFile::encodeName(path).constData(), O_CREAT | O_RDWR | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd < 0) return fileError(path, QString::fromLocal8Bit(std::strerror(errno)));
    auto file = std::make_unique<QFile>();
    if (!file->open(fd, QIODevice::ReadOnly, QFile::AutoCloseHandle)) {
        ::close(fd);
        return fileError(path, file->errorString());
    }
    if (::flock(fd, LOCK_EX | LOCK_NB) == 0) return file;
    return fileError(path, errno == EWOULDBLOCK ? InUse : QString::fromLocal8Bit(std::strerror(errno)));
}

}  // namespace

QString zooConfigText(NodeId server, const QString& dataDir, const ServerFilesConfig& plan) {
    const Membership& members = plan.membership;
    QString out = u"tickTime=%1\ninitLimit=%2\nsyncLimit=%3\n"_s.arg(plan.limits.tick.ms())
                      .arg(plan.limits.initLimit)
                      .arg(plan.limits.syncLimit);
    out += u"clientPortAddress=%1\n"_s.arg(plan.clientAddress);
    out += QString::fromLatin1(CommonSettings);
    if (plan.snapCount) out += u"snapCount=%1\n"_s.arg(*plan.snapCount);
    if (plan.readOnly) out += u"readonlymode.enabled=true\n"_s;
    out += u"dataDir=%1\nclientPort=%2\n"_s.arg(escapedProperty(dataDir),
                                                QString::number(plan.ports.at(server.value - 1U).clientPort));
    if (members.observers.contains(server)) out += u"peerType=observer\n"_s;
    if (members.allMembers().size() > 1) out += serverLines(plan) + quorumLines(members);
    return plan.extraConfig.isEmpty() ? out : out + QString::fromLatin1(ExtraConfigHeader) + plan.extraConfig + u'\n';
}

Result<std::optional<ServerFiles::ExistingClusterInfo>> ServerFiles::readClusterInfo(const QString& directory) {
    const QString absolute = QDir(directory).absolutePath();
    const QString firstConfig = configPath(absolute, NodeId{1});
    if (const auto error = io::checkTrustedPath(nativePath(absolute))) return *error;
    QFile in(firstConfig);
    if (!isClusterDirectory(absolute) || !QFileInfo(in).isFile()) return std::optional<ExistingClusterInfo>();
    if (!in.open(QIODevice::ReadOnly)) return fileError(firstConfig, in.errorString());
    const QString text = QString::fromUtf8(in.read(io::MaxConfigBytes));
    const auto config = config::parseZooConfig(text.toStdString(), firstConfig.toStdString());
    if (!config) return config.error();
    ExistingClusterInfo out{config->isEnsemble() ? config->ensemble.membership() : Membership::ofSize(1, 0),
                            {},
                            config->clientAddress ? config->clientAddress->port : quint16{0}};
    const QString begin = QString::fromLatin1(ExtraConfigHeader);
    if (const qsizetype at = text.indexOf(begin); at >= 0) out.extraConfig = text.mid(at + begin.size()).trimmed();
    return std::optional(out);
}

std::optional<Error> ServerFiles::checkNotInUse(const QString& directory) {
    const QString path = lockPath(QDir(directory).absolutePath());
    const int fd = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    if (fd < 0) return std::nullopt;
    const bool taken = ::flock(fd, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
    ::close(fd);
    return taken ? std::optional(fileError(path, InUse)) : std::nullopt;
}

std::optional<Error> ServerFiles::checkDirectory(const QString& directory) {
    const QString absolute = QDir(directory).absolutePath();
    if (auto error = io::checkTrustedPath(nativePath(absolute))) return error;
    const QDir::Filters everything = QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot;
    if (QDir(absolute).isEmpty(everything) || isClusterDirectory(absolute)) return std::nullopt;
    return fileError(
        absolute, u"the directory is not empty and Quorumscope did not create it; choose a new or empty directory"_s);
}

std::optional<Error> ServerFiles::claimDirectory(const QString& directory) {
    const QString absolute = QDir(directory).absolutePath();
    if (auto error = checkDirectory(absolute)) return error;
    if (const int reason = makePrivateDirectory(absolute))
        return fileError(absolute, u"cannot create the directory: "_s + QString::fromLocal8Bit(std::strerror(reason)));
    // Check the directory again, because another user may have created part of the path since the first check.
    if (auto error = checkDirectory(absolute)) return error;
    const QFileInfo info(absolute);
    if (!info.isReadable() || !info.isWritable()) return fileError(absolute, u"the directory is not writable"_s);
    // The data contains secrets. Mode 0700 on the directory denies other users access to every file in it.
    if (::chmod(nativePath(absolute).c_str(), S_IRWXU) != 0)
        return fileError(absolute, QString::fromLocal8Bit(std::strerror(errno)));
    if (auto error = checkEntries(absolute)) return error;
    // The marker is an empty file, so it is created atomically. Another process that starts concurrently therefore
    // never sees a nonempty directory without a marker.
    QFile marker(markerPath(absolute));
    if (!marker.open(QIODevice::Append)) return fileError(marker.fileName(), marker.errorString());
    return std::nullopt;
}

Result<ServerEntries> writeServerFiles(const QString& directory, const ServerFilesConfig& plan) {
    const QString absolute = QDir(directory).absolutePath();
    ServerEntries out;
    for (const NodeId server : plan.membership.allMembers().nodes()) {
        const QString data = absolute + u'/' + QString::number(server.value) + u"/data"_s;
        const ServerEntry entry{configPath(absolute, server), data, ServerFiles::logPath(absolute, server),
                                plan.ports.at(server.value - 1U)};
        if (!QDir().mkpath(entry.dataDir)) return fileError(entry.dataDir, u"cannot create the directory"_s);
        if (const auto error =
                write(entry.dataDir + u"/myid"_s, QString::number(server.value) + u'\n', io::FileAccess::Default))
            return *error;
        if (const auto error =
                write(entry.configPath, zooConfigText(server, entry.dataDir, plan), io::FileAccess::OwnerOnly))
            return *error;
        out.emplace(server, entry);
    }
    return out;
}

Result<ServerFiles> ServerFiles::open(const QString& directory, const ServerFilesConfig& plan) {
    const QString absolute = QDir(directory).absolutePath();
    if (const auto error = claimDirectory(absolute)) return *error;
    auto lock = lockFile(lockPath(absolute));
    if (!lock) return lock.error();
    const auto existing = readClusterInfo(absolute);
    if (!existing) return existing.error();
    const Membership& wanted = plan.membership;
    const Membership actual = *existing ? (*existing)->membership : wanted;
    if (actual.voters != wanted.voters || actual.observers != wanted.observers)
        return fileError(
            absolute, u"the existing cluster has %1, but %2 were requested"_s.arg(describe(actual), describe(wanted)));
    if (*existing && protocolOf((*existing)->extraConfig) != protocolOf(plan.extraConfig))
        return fileError(absolute, u"the existing cluster runs %1, and its protocol cannot be changed"_s.arg(
                                       QLatin1String(toString(protocolOf((*existing)->extraConfig)).data())));
    auto servers = writeServerFiles(absolute, plan);
    if (!servers) return servers.error();
    return ServerFiles(std::move(servers).value(), std::move(lock).value());
}

QString ServerFiles::logPath(const QString& directory, NodeId server) {
    return directory + u'/' + QString::number(server.value) + u"/log"_s;
}

QString ServerFiles::wipe(NodeId server) const {
    const std::filesystem::path data = nativePath(m_servers.at(server).dataDir);
    // Check the directory tree again, because a symbolic link may have been added since open().
    if (const auto unsafe = io::checkDirectoryTreeOwnership(data.parent_path()))
        return QString::fromStdString(unsafe->message());
    std::error_code error;
    std::filesystem::remove_all(data / "version-2", error);
    return error ? QString::fromStdString((data / "version-2").string() + ": " + error.message()) : QString();
}

}  // namespace qs::app
