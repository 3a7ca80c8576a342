#include "app/backend/local/server_set.h"

#include <QDir>
#include <QFileInfo>
#include <QNetworkInterface>
#include <QRegularExpression>
#include <algorithm>
#include <utility>
#include <vector>

#include "app/backend/net/listen_address.h"
#include "app/backend/net/port_block.h"
#include "app/common/save_file.h"
#include "engine/base/io/read_file.h"
#include "engine/base/io/trusted_path.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/config/properties.h"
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

/// Returns true if the file is a ZooKeeper server configuration: a properties file that sets a data directory and a
/// port. Documentation that quotes these settings is not a properties file.
bool isZooConfig(const QFileInfo& file) {
    constexpr qint64 MaxBytes = 64 << 10;
    static const QRegularExpression copy(uR"(^zoo_sample\.cfg$|(~|\.(bak|orig|old|dpkg-\w+|rpm\w+|template))$)"_s);
    static const QRegularExpression assignment(uR"(^\s*[\w.-]+\s*[=:])"_s);
    const QString name = file.fileName();
    if (name.contains(copy)) return false;
    if (name.startsWith(u"zoo") && name.endsWith(u".cfg")) return true;
    const auto text = file.size() <= MaxBytes ? readConfigFile(file.filePath()) : Error{};
    if (!text) return false;
    const QStringList lines = QString::fromStdString(*text).split(u'\n');
    bool hasDataDir = false;
    bool hasPort = false;
    for (const config::Property& each : config::readProperties(*text)) {
        if (!lines.value(each.line - 1).contains(assignment)) return false;
        hasDataDir = hasDataDir || each.key == "dataDir";
        hasPort =
            hasPort || each.key == "clientPort" || each.key == "dynamicConfigFile" || each.key.starts_with("server.");
    }
    return hasDataDir && hasPort;
}

/// Returns the IPv4 address of this machine on which a server listens, or a null address if there is none.
QHostAddress localAddress(const std::string& host) {
    const QHostAddress address =
        host == "localhost" ? QHostAddress(QHostAddress::LocalHost) : QHostAddress(QString::fromStdString(host));
    if (address == QHostAddress::AnyIPv4 || address == QHostAddress::AnyIPv6) return QHostAddress::AnyIPv4;
    const bool isLocal = address == QHostAddress::LocalHost || QNetworkInterface::allAddresses().contains(address);
    return isLocal && address.protocol() == QAbstractSocket::IPv4Protocol ? address : QHostAddress();
}

struct ParsedServer {
    NodeId id;
    config::ZooConfig config;
    ServerEntry entry;
    QHostAddress listenAddress = {};
};

QUrl httpUrl(const std::optional<config::HostPort>& address, const QString& path) {
    if (!address) return {};
    QUrl out(u"http:"_s);
    out.setHost(QString::fromStdString(address->host));
    out.setPort(address->port);
    out.setPath(path);
    return out;
}

Result<ParsedServer> parseServer(const QDir& directory, const QString& path) {
    const auto absolute = [&](const std::string& other) {
        return QDir::cleanPath(directory.absoluteFilePath(QString::fromStdString(other)));
    };
    const auto text = readConfigFile(path);
    if (!text) return text.error();
    auto config = config::parseZooConfig(*text, path.toStdString(),
                                         [&](const std::string& other) { return readConfigFile(absolute(other)); });
    if (!config) return config.error();
    ParsedServer out{NodeId{1}, std::move(config).value(), {path, {}, {}, {}}};
    out.entry.dataDir = absolute(out.config.dataDir);
    out.entry.adminUrl = httpUrl(out.config.adminAddress, u"/commands"_s);
    out.entry.metricsUrl = httpUrl(out.config.metricsAddress, u"/metrics"_s);
    // Check who can modify the configuration file and data directories. Another user with write access could make the
    // server overwrite arbitrary files.
    const QString logDir = out.config.dataLogDir.empty() ? out.entry.dataDir : absolute(out.config.dataLogDir);
    for (const QString& used : {QFileInfo(path).absolutePath(), path, out.entry.dataDir, logDir,
                                out.entry.dataDir + u"/version-2"_s, logDir + u"/version-2"_s})
        if (const auto unsafe = io::checkTrustedPath(nativePath(used))) return *unsafe;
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
        out.entry.line = line->second;
        out.entry.listVersion = out.config.ensemble.version;
        out.entry.ports = {0, line->second.quorumAddress.port, line->second.electionAddress.port};
        if (line->second.clientAddress) client = line->second.clientAddress;
    }
    if (!client) return fileError(path, u"clientPort is not set"_s);
    out.listenAddress = localAddress(client->host);
    if (out.listenAddress.isNull()) {
        return fileError(path, u"the server listens only on %1, which is not an IPv4 address of this machine"_s.arg(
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
    if (a.tickTime != b.tickTime || a.initLimit != b.initLimit || a.syncLimit != b.syncLimit) {
        return fileError(other.entry.configPath,
                         u"tickTime, initLimit or syncLimit differs from the value in %1"_s.arg(one.entry.configPath));
    }
    if (a.reconfigEnabled != b.reconfigEnabled)
        return fileError(other.entry.configPath,
                         u"reconfigEnabled differs from the value in %1"_s.arg(one.entry.configPath));
    if (a.protocol != b.protocol)
        return fileError(other.entry.configPath, u"consensus differs from the value in %1"_s.arg(one.entry.configPath));
    if (localConnectAddress(one.listenAddress) != localConnectAddress(other.listenAddress))
        return fileError(other.entry.configPath,
                         u"clientPortAddress differs from the value in %1"_s.arg(one.entry.configPath));
    if (one.entry.dataDir == other.entry.dataDir)
        return fileError(other.entry.configPath, u"dataDir is also used by %1"_s.arg(one.entry.configPath));
    return std::nullopt;
}

std::optional<Error> findPortConflict(const ServerSet& set) {
    std::map<quint16, NodeId> taken;
    for (const auto& [id, server] : set.servers) {
        for (const quint16 port : server.ports.all()) {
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
    const ParsedServer& newest =
        *std::ranges::max_element(all, {}, [](const auto& each) { return each.config.ensemble.version; });
    const config::ZooConfig& any = newest.config;
    out.isReconfigEnabled = any.reconfigEnabled && any.isEnsemble() && any.protocol == Protocol::Zab;
    if (out.isReconfigEnabled) out.newestList = any.ensemble;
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
        // A server that has missed a reconfiguration gets the newer list when it starts.
        config::ServerList list = each.config.ensemble;
        const bool isOutdated = out.isReconfigEnabled && list.version < any.ensemble.version;
        list.version = any.ensemble.version;
        if (!isOutdated && list != any.ensemble)
            return fileError(each.entry.configPath,
                             u"the server list differs from the one in %1"_s.arg(newest.entry.configPath));
        out.servers.emplace(each.id, each.entry);
        if (!each.listenAddress.isLoopback()) out.listenAddress = each.listenAddress;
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

std::set<quint16> ServerEntry::usedPorts() const {
    std::set<quint16> out{ports.clientPort, ports.quorumPort, ports.electionPort,
                          static_cast<quint16>(adminUrl.port(0)), static_cast<quint16>(metricsUrl.port(0))};
    out.erase(0);
    return out;
}

QStringList ServerSet::urls(QUrl ServerEntry::*which) const {
    QStringList out;
    for (const auto& [id, server] : servers)
        if (!(server.*which).isEmpty()) out << (server.*which).toString();
    return out;
}

Text ServerSet::fixedMembershipReason() const {
    if (protocol != Protocol::Zab) return makeText<Phrase::MembershipChangeNeedsZab>();
    if (!ownsData) return makeText<Phrase::MembershipOfOwnFiles>();
    if (servers.size() == 1) return makeText<Phrase::MembershipOfStandalone>();
    return isReconfigEnabled ? Text() : makeText<Phrase::ReconfigIsDisabled>();
}

config::ServerList ServerSet::serverListOf(const Membership& members) const {
    config::ServerList out;
    for (const auto& [id, server] : servers) {
        if (!members.allMembers().contains(id)) continue;
        out.servers[id] = server.line;
        out.servers[id].isObserver = members.observers.contains(id);
    }
    return out;
}

QStringList ServerSet::configPaths() const {
    QStringList out;
    for (const auto& [id, server] : servers)
        out << server.configPath;
    return out;
}

QStringList findConfigFiles(const QString& directory) {
    constexpr qsizetype MaxFilesPerDirectory = 200;
    QStringList out;
    QStringList level{QDir(directory).absolutePath()};
    int visited = 0;
    for (int depth = 0; depth <= MaxDepth; ++depth) {
        QStringList below;
        for (const QString& each : std::as_const(level)) {
            if (++visited > MaxDirectories) return out;
            const QDir here(each);
            for (const QFileInfo& file : here.entryInfoList(QDir::Files, QDir::Name).mid(0, MaxFilesPerDirectory))
                if (isZooConfig(file)) out << file.filePath();
            for (const QString& child :
                 here.entryList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks, QDir::Name))
                if (!child.startsWith(u"version-2")) below << here.filePath(child);
        }
        level = std::move(below);
    }
    return out;
}

Result<ServerSet> readServerSet(const QString& directory, const QStringList& configPaths) {
    if (configPaths.isEmpty()) return fileError(directory, u"no ZooKeeper configuration files found"_s);
    std::vector<ParsedServer> all;
    for (const QString& path : configPaths) {
        auto one = parseServer(directory, path);
        if (!one) return one.error();
        all.push_back(std::move(one).value());
    }
    return buildServerSet(QDir(directory).absolutePath(), all);
}

Text findBusyPort(const ServerSet& set) {
    for (const auto& [server, entry] : set.servers)
        for (const quint16 port : entry.usedPorts())
            if (findFreePortBlock(port, 1) != port)
                return makeText<Phrase::ServerPortInUse>(entry.configPath.toStdString(), port, server);
    return {};
}

bool areCompatible(const ServerSet& one, const ServerSet& other) {
    const auto shared = [](const ServerSet& set) {
        return std::tie(set.isReconfigEnabled, set.protocol, set.listenAddress, set.limits.tick, set.limits.initLimit,
                        set.limits.syncLimit, set.limits.finalizeWait);
    };
    const auto isSameServer = [](const auto& a, const auto& b) {
        return a.second.ports == b.second.ports && a.second.dataDir == b.second.dataDir;
    };
    const bool wasReconfigured = one.newestList.version != other.newestList.version;
    return (wasReconfigured || one.membership == other.membership) && shared(one) == shared(other) &&
           std::ranges::equal(one.servers, other.servers, isSameServer);
}

}  // namespace qs::app
