#include "app/backend/local/server_set.h"

#include <QDir>
#include <QFileInfo>
#include <QHostAddress>
#include <QRegularExpression>
#include <utility>
#include <vector>

#include "app/common/save_file.h"
#include "engine/base/io/read_file.h"
#include "engine/base/io/trusted_path.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int MaxDepth = 3;
/// Maximum number of directories to search for configuration files. The user may choose a very large directory tree.
constexpr int MaxDirectories = 300;

Result<std::string> readConfigFile(const QString& path) {
    return io::readFile(path.toStdString(), io::MaxConfigBytes);
}

/// Returns true if the file is a ZooKeeper server configuration. The extension is not enough, because other programs
/// also use *.cfg files.
bool isZooConfig(const QString& path) {
    if (QFileInfo(path).fileName().startsWith(u"zoo"_s)) return true;
    static const QRegularExpression dataDir(u"^[ \\t]*dataDir[ \\t]*[=:]"_s, QRegularExpression::MultilineOption);
    const auto text = readConfigFile(path);
    return text && QString::fromStdString(*text).contains(dataDir);
}

QStringList findConfigFiles(const QString& directory) {
    QStringList out;
    QStringList level{directory};
    int visited = 0;
    for (int depth = 0; depth <= MaxDepth; ++depth) {
        QStringList below;
        for (const QString& each : std::as_const(level)) {
            if (++visited > MaxDirectories) return out;
            const QDir here(each);
            for (const QString& file : here.entryList({u"*.cfg"_s}, QDir::Files, QDir::Name))
                if (file != u"zoo_sample.cfg" && isZooConfig(here.filePath(file))) out << here.filePath(file);
            for (const QString& child :
                 here.entryList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks, QDir::Name))
                below << here.filePath(child);
        }
        level = std::move(below);
    }
    return out;
}

/// Returns true if a server that listens on `host` is reachable at 127.0.0.1.
bool listensOnLoopback(const std::string& host) {
    const QString name = QString::fromStdString(host);
    if (name == u"localhost") return true;
    const QHostAddress address(name);
    return address == QHostAddress(QHostAddress::AnyIPv4) || address == QHostAddress(QHostAddress::AnyIPv6) ||
           address == QHostAddress(QHostAddress::LocalHost);
}

struct ParsedServer {
    NodeId id;
    config::ZooConfig config;
    ServerEntry entry;
};

Result<ParsedServer> parseServer(const QString& path) {
    const auto text = readConfigFile(path);
    if (!text) return text.error();
    auto config = config::parseZooConfig(*text, path.toStdString(), [](const std::string& other) {
        return readConfigFile(QString::fromStdString(other));
    });
    if (!config) return config.error();
    ParsedServer out{NodeId{1}, std::move(config).value(), {path, {}, {}, {}}};
    out.entry.dataDir = QDir(QString::fromStdString(out.config.dataDir)).absolutePath();
    out.entry.logPath = out.entry.dataDir + u"/quorumscope.log"_s;
    // Check who can modify the configuration file and data directories. Another user with write access could make the
    // server overwrite arbitrary files.
    const QString logDir =
        out.config.dataLogDir.empty() ? out.entry.dataDir : QString::fromStdString(out.config.dataLogDir);
    for (const QString& used : {QFileInfo(path).absolutePath(), path, out.entry.dataDir, logDir,
                                out.entry.dataDir + u"/version-2"_s, logDir + u"/version-2"_s})
        if (const auto unsafe = io::checkTrustedPath(nativePath(used))) return *unsafe;
    if (const auto unsafe = io::checkDirectoryTreeOwnership(nativePath(out.entry.logPath))) return *unsafe;
    std::optional<config::HostPort> client = out.config.clientAddress;
    if (out.config.isEnsemble()) {
        const QString idFile = out.entry.dataDir + u"/myid"_s;
        const auto idText = readConfigFile(idFile);
        if (!idText) return idText.error();
        const auto own = config::parseMyId(*idText, idFile.toStdString());
        if (!own) return own.error();
        out.id = own->id;
        const auto line = out.config.ensemble.servers.find(out.id);
        if (line == out.config.ensemble.servers.end())
            return fileError(path, u"missing server.%1 entry for the ID in %2"_s.arg(out.id.value).arg(idFile));
        out.entry.ports = {0, line->second.quorumAddress.port, line->second.electionAddress.port};
        if (line->second.clientAddress) client = line->second.clientAddress;
    }
    if (!client) return fileError(path, u"clientPort is not set"_s);
    if (!listensOnLoopback(client->host)) {
        return fileError(path, u"the server listens only on %1 and is not reachable at 127.0.0.1"_s.arg(
                                   QString::fromStdString(client->host)));
    }
    out.entry.ports.clientPort = client->port;
    return out;
}

/// Returns an error if the two servers cannot belong to the same ensemble.
std::optional<Error> findConflict(const ParsedServer& one, const ParsedServer& other) {
    const config::ZooConfig& a = one.config;
    const config::ZooConfig& b = other.config;
    if (one.id == other.id)
        return fileError(other.entry.configPath,
                         u"server ID %1 is also used by %2"_s.arg(one.id.value).arg(one.entry.configPath));
    config::ServerList mine = a.ensemble;
    config::ServerList theirs = b.ensemble;
    mine.version = theirs.version = 0;
    if (mine != theirs)
        return fileError(other.entry.configPath,
                         u"the server list differs from the one in %1"_s.arg(one.entry.configPath));
    if (a.tickTime != b.tickTime || a.initLimit != b.initLimit || a.syncLimit != b.syncLimit) {
        return fileError(other.entry.configPath,
                         u"tickTime, initLimit or syncLimit differs from the value in %1"_s.arg(one.entry.configPath));
    }
    if (a.protocol != b.protocol)
        return fileError(other.entry.configPath, u"consensus differs from the value in %1"_s.arg(one.entry.configPath));
    if (one.entry.dataDir == other.entry.dataDir)
        return fileError(other.entry.configPath, u"dataDir is also used by %1"_s.arg(one.entry.configPath));
    return std::nullopt;
}

std::optional<Error> findPortConflict(const ServerSet& set) {
    std::map<quint16, NodeId> taken;
    for (const auto& [id, server] : set.servers) {
        for (const quint16 port : {server.ports.clientPort, server.ports.quorumPort, server.ports.electionPort}) {
            if (port == 0) continue;
            const auto [it, first] = taken.emplace(port, id);
            if (first) continue;
            return fileError(
                server.configPath,
                u"port %1 is used by both server %2 and server %3, so they cannot run on the same machine"_s.arg(port)
                    .arg(it->second.value)
                    .arg(id.value));
        }
    }
    return std::nullopt;
}

Result<ServerSet> buildServerSet(const QString& directory, const std::vector<ParsedServer>& all) {
    ServerSet out;
    out.directory = directory;
    const config::ZooConfig& any = all.front().config;
    out.membership = any.isEnsemble() ? any.ensemble.membership() : Membership::ofSize(1, 0);
    out.protocol = any.protocol;
    out.limits.tick = any.tickTime;
    if (any.initLimit != 0) out.limits.initLimit = any.initLimit;
    if (any.syncLimit != 0) out.limits.syncLimit = any.syncLimit;
    if (any.finalizeWait) out.limits.finalizeWait = *any.finalizeWait;
    for (const ParsedServer& each : all) {
        for (const ParsedServer& before : all) {
            if (&before == &each) break;
            if (auto error = findConflict(before, each)) return *std::move(error);
        }
        out.servers.emplace(each.id, each.entry);
    }
    for (const NodeId id : out.membership.allMembers().nodes()) {
        if (!id.canBeTraced()) {
            return fileError(directory,
                             u"cannot display server %1: only IDs from 1 to %2 are supported"_s.arg(id.value).arg(
                                 NodeId::MaxTraceableId));
        }
        if (!out.servers.contains(id))
            return fileError(directory, u"no configuration file found for server %1"_s.arg(id.value));
    }
    if (auto error = findPortConflict(out)) return *std::move(error);
    return out;
}

}  // namespace

Error fileError(const QString& path, const QString& what) {
    return {path.toStdString(), what.toStdString()};
}

Result<std::optional<ServerSet>> findServerSet(const QString& directory) {
    const QString absolute = QDir(directory).absolutePath();
    std::vector<ParsedServer> all;
    for (const QString& path : findConfigFiles(absolute)) {
        auto one = parseServer(path);
        if (!one) return one.error();
        all.push_back(std::move(one).value());
    }
    if (all.empty()) return std::optional<ServerSet>();
    auto set = buildServerSet(absolute, all);
    if (!set) return set.error();
    return std::optional(std::move(set).value());
}

Result<ServerSet> openServerSet(const QString& directory) {
    auto found = findServerSet(directory);
    if (!found) return found.error();
    if (!*found) return fileError(directory, u"no zoo.cfg files found"_s);
    return **found;
}

}  // namespace qs::app
