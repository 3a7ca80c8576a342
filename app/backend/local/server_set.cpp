#include "app/backend/local/server_set.h"

#include <QDir>
#include <QFileInfo>
#include <QNetworkInterface>
#include <QRegularExpression>
#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "app/common/net/listen_address.h"
#include "app/common/net/port_block.h"
#include "app/common/save_file.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/containers.h"
#include "engine/base/io/read_text.h"
#include "engine/base/io/trusted_path.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/config/properties.h"
#include "engine/zookeeper/config/stray_text.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace qs::backend {

using namespace Qt::StringLiterals;

namespace {

// --- Recognizing configuration files ---------------------------------------------------------------------------------

constexpr int MaxDepth = 3;
/// Maximum number of directories to search for configuration files. The user may choose a very large directory tree.
constexpr int MaxDirectories = 300;

/// Returns true if the file is a ZooKeeper server configuration: a properties file that sets a data directory and a
/// port. Documentation that quotes these settings is not a properties file.
bool isZooConfig(const QFileInfo& file) {
    constexpr qint64 MaxBytes = 64 << 10;
    static const QRegularExpression sampleOrBackup(
        uR"(^zoo_sample\.cfg$|(~|\.(bak|orig|old|dpkg-\w+|rpm\w+|template))$)"_s);
    static const QRegularExpression assignment(uR"(^\s*[\w.-]+\s*[=:])"_s);

    const QString name = file.fileName();
    if (name.contains(sampleOrBackup)) return false;
    if (name.startsWith(u"zoo") && name.endsWith(u".cfg")) return true;

    const auto text = file.size() <= MaxBytes ? readConfigFile(file.filePath()) : Error{};
    if (!text) return false;

    const QStringList lines = toQString(*text).split(u'\n');
    bool hasDataDir = false;
    bool hasPort = false;
    for (const config::Property& each : config::readProperties(*text)) {
        if (!lines.value(each.line - 1).contains(assignment)) return false;
        if (each.key == "dataDir") hasDataDir = true;
        if (each.key == "clientPort" || each.key == "dynamicConfigFile" || each.key.starts_with("server."))
            hasPort = true;
    }
    return hasDataDir && hasPort;
}

// --- Reading the files of one server ---------------------------------------------------------------------------------

struct ParsedServer {
    NodeId id;
    config::ZooConfig config;
    ServerEntry entry;
};

QUrl httpUrl(const std::optional<config::HostPort>& address, const QString& path) {
    if (!address) return {};
    QUrl out(u"http:"_s);
    out.setHost(toQString(address->host));
    out.setPort(address->port);
    out.setPath(path);
    return out;
}

QString resolvedPath(const QDir& directory, const std::string& path) {
    return QDir::cleanPath(directory.absoluteFilePath(toQString(path)));
}

Result<ParsedServer> parseServer(const QDir& directory, const QString& path, const Result<std::string>& text,
                                 bool isApache) {
    QS_TRY(text);
    const auto exists = [&](const std::string& other) { return QFileInfo::exists(resolvedPath(directory, other)); };
    QS_TRY(config::checkPathsAndSecrets(*text, path.toStdString(), exists));

    const auto read = [&](const std::string& other) { return readConfigFile(resolvedPath(directory, other)); };
    auto config = config::parseZooConfig(*text, path.toStdString(), read, isApache);
    QS_TRY(config);

    constexpr NodeId StandaloneId{1};
    ParsedServer out{StandaloneId, std::move(config).value(), {.configPath = path}};
    out.entry.dataDir = resolvedPath(directory, out.config.dataDir);
    out.entry.adminUrl = httpUrl(out.config.adminAddress, u"/commands"_s);
    out.entry.metricsUrl = httpUrl(out.config.metricsAddress, u"/metrics"_s);
    const QString logDir =
        out.config.dataLogDir.empty() ? out.entry.dataDir : resolvedPath(directory, out.config.dataLogDir);
    out.entry.dataLogDir = logDir;

    // Check who can modify the configuration file and data directories. Another user with write access could make the
    // server overwrite arbitrary files.
    for (const QString& used : {QFileInfo(path).absolutePath(), path, out.entry.dataDir, logDir,
                                out.entry.dataDir + u"/version-2"_s, logDir + u"/version-2"_s})
        QS_TRY(io::checkTrustedPath(nativePath(used)));

    if (!out.config.isEnsemble()) return out;
    const QString idFile = out.entry.dataDir + u"/myid"_s;
    const auto idText = readConfigFile(idFile);
    const auto myId = idText ? config::parseMyId(*idText, idFile.toStdString()) : idText.error();
    QS_TRY(myId);

    out.id = myId->id;
    out.entry.listVersion = out.config.ensemble.version;
    const bool wasNeverReconfigured = out.entry.listVersion == 0;
    if (wasNeverReconfigured && !out.config.ensemble.servers.contains(out.id))
        return fileError(path, u"missing server.%1 entry for the ID in %2"_s.arg(out.id.value).arg(idFile));
    return out;
}

// --- Checking that the servers can run together ----------------------------------------------------------------------

/// Returns all ports of the server, with 0 for those that it does not use.
std::array<quint16, 5> portsOf(const ServerEntry& server) {
    return {server.ports.clientPort, server.ports.quorumPort, server.ports.electionPort,
            static_cast<quint16>(server.adminUrl.port(0)), static_cast<quint16>(server.metricsUrl.port(0))};
}

/// Returns an error about `other` if its settings do not allow it to run together with `one`.
Result<void> checkAgreement(const ParsedServer& one, const ParsedServer& other) {
    const config::ZooConfig& a = one.config;
    const config::ZooConfig& b = other.config;
    const auto differs = [&](const QString& what) {
        return fileError(other.entry.configPath, u"%1 differs from the value in %2"_s.arg(what, one.entry.configPath));
    };

    if (a.tickTime != b.tickTime || a.initLimit != b.initLimit || a.syncLimit != b.syncLimit)
        return differs(u"tickTime, initLimit or syncLimit"_s);
    if (a.reconfigEnabled != b.reconfigEnabled) return differs(u"reconfigEnabled"_s);
    if (a.protocol != b.protocol) return differs(u"consensus"_s);

    // A server that has missed a reconfiguration gets the newer list when it starts.
    const bool canReconfigure = a.reconfigEnabled && traitsOf(a.protocol).hasReconfiguration;
    if (canReconfigure && a.ensemble.version != b.ensemble.version) return {};

    config::ServerList list = b.ensemble;
    list.version = a.ensemble.version;
    if (list == a.ensemble) return {};
    return fileError(other.entry.configPath, u"the server list differs from the one in %1"_s.arg(one.entry.configPath));
}

Result<void> checkDistinct(const std::vector<ParsedServer>& all) {
    for (auto other = all.begin(); other != all.end(); ++other) {
        for (auto one = all.begin(); one != other; ++one) {
            const QString& path = one->entry.configPath;
            if (one->id == other->id)
                return fileError(other->entry.configPath,
                                 u"server ID %1 is also used by %2"_s.arg(one->id.value).arg(path));
            if (one->entry.dataDir == other->entry.dataDir)
                return fileError(other->entry.configPath, u"dataDir is also used by %1"_s.arg(path));
        }
    }
    return {};
}

/// Marks the servers whose settings differ from those of the majority. Returns the configuration with the newest server
/// list among the others. Requires: some server has no problem.
const config::ZooConfig& findCommonConfig(std::vector<ParsedServer>& all) {
    const auto agreeingCount = [&all](const ParsedServer& one) {
        return std::ranges::count_if(all, [&one](const ParsedServer& other) {
            return !one.entry.problem && !other.entry.problem && checkAgreement(one, other).ok();
        });
    };

    const ParsedServer& typical = *std::ranges::max_element(all, {}, agreeingCount);
    const config::ZooConfig* newest = &typical.config;
    for (ParsedServer& each : all) {
        if (!each.entry.problem) each.entry.problem = checkAgreement(typical, each).failure();
        if (!each.entry.problem && each.entry.listVersion > newest->ensemble.version) newest = &each.config;
    }
    return *newest;
}

/// Returns the IPv4 address of this machine on which a server listens, or a null address if there is none.
QHostAddress localAddress(const std::string& host) {
    const QHostAddress address =
        host == "localhost" ? QHostAddress(QHostAddress::LocalHost) : QHostAddress(toQString(host));
    if (address == QHostAddress::AnyIPv4 || address == QHostAddress::AnyIPv6) return QHostAddress::AnyIPv4;
    const bool isLocal = address.isLoopback() || QNetworkInterface::allAddresses().contains(address);
    return isLocal && address.protocol() == QAbstractSocket::IPv4Protocol ? address : QHostAddress();
}

/// Whether clientPort and clientPortAddress, which make up `own`, agree with the server's line in the server list.
bool matchesListedAddress(const config::HostPort& own, const config::HostPort& listed) {
    if (own.port != listed.port) return false;
    return own.host == listed.host || own.host == "0.0.0.0" || localAddress(own.host) == localAddress(listed.host);
}

/// Fills in the server's line and ports, and returns the address on which it listens for clients.
Result<QHostAddress> locate(ParsedServer& server, const config::ZooConfig& common) {
    ServerEntry& entry = server.entry;
    std::optional<config::HostPort> client = server.config.clientAddress;
    if (common.isEnsemble()) {
        // Apache ZooKeeper saves a list without the server itself while that server joins, and after it has left.
        const bool isListed = server.config.ensemble.servers.contains(server.id);
        const auto& lines = (isListed ? server.config : common).ensemble.servers;
        if (!lines.contains(server.id))
            return fileError(entry.configPath, u"server %1 is not in the server list"_s.arg(server.id.value));

        entry.line = lines.at(server.id);
        entry.ports = {.quorumPort = entry.line.quorumAddress.port, .electionPort = entry.line.electionAddress.port};

        const std::optional<config::HostPort>& listed = entry.line.clientAddress;
        if (listed && client && !matchesListedAddress(*client, *listed))
            return fileError(
                entry.configPath,
                u"clientPort or clientPortAddress differs from the address in server.%1"_s.arg(server.id.value));
        if (listed) client = listed;
    }

    if (!client) return fileError(entry.configPath, u"clientPort is not set"_s);
    entry.ports.clientPort = client->port;
    if (const QHostAddress address = localAddress(client->host); !address.isNull()) return address;
    return fileError(
        entry.configPath,
        u"the server listens only on %1, which is not an IPv4 address of this machine"_s.arg(toQString(client->host)));
}

/// Returns an error if `server` uses a port twice, or a port of a server in `set`.
Result<void> checkPorts(const ServerSet& set, NodeId id, const ServerEntry& server) {
    std::set<quint16> own;
    for (const quint16 port : portsOf(server)) {
        if (port == 0) continue;
        if (!own.insert(port).second)
            return fileError(server.configPath, u"server %1 uses port %2 twice"_s.arg(id.value).arg(port));
        for (const auto& [otherId, other] : set.servers) {
            if (other.problem || !other.usedPorts().contains(port)) continue;
            return fileError(
                server.configPath,
                u"port %1 is used by both server %2 and server %3; Quorumscope needs separate ports for each server, even if their addresses differ"_s
                    .arg(port)
                    .arg(otherId.value)
                    .arg(id.value));
        }
    }
    return {};
}

/// Adds the server to the set, with the first problem that it has.
void addServer(ServerSet& set, ParsedServer server, const config::ZooConfig& common) {
    ServerEntry& entry = server.entry;
    const Result<QHostAddress> address = locate(server, common);
    if (!entry.problem && !address) entry.problem = address.error();

    const NodeSet earlier = set.startableServers();
    const bool hasOtherAddress = !entry.problem && !earlier.empty() &&
                                 net::localConnectAddress(*address) != net::localConnectAddress(set.listenAddress);
    if (hasOtherAddress) {
        const QString& otherPath = set.servers.at(earlier.nodes().front()).configPath;
        entry.problem = fileError(entry.configPath, u"clientPortAddress differs from the value in %1"_s.arg(otherPath));
    }

    if (!entry.problem) entry.problem = checkPorts(set, server.id, entry).failure();
    if (!entry.problem && *address != QHostAddress::LocalHost) set.listenAddress = *address;
    set.servers.emplace(server.id, entry);
}

Result<ServerSet> buildServerSet(const QString& directory, const QString& apacheHome, std::vector<ParsedServer> all) {
    QS_TRY(checkDistinct(all));
    const config::ZooConfig& common = findCommonConfig(all);

    ServerSet out;
    out.directory = directory;
    out.apacheHome = apacheHome;
    out.isReconfigEnabled =
        common.reconfigEnabled && common.isEnsemble() && traitsOf(common.protocol).hasReconfiguration;
    if (out.isReconfigEnabled) out.newestList = common.ensemble;
    out.membership = common.isEnsemble() ? common.ensemble.membership() : Membership::ofSize(1, 0);
    out.protocol = common.protocol;

    out.limits.tick = common.tickTime;
    if (common.initLimit != 0) out.limits.initLimit = common.initLimit;
    if (common.syncLimit != 0) out.limits.syncLimit = common.syncLimit;
    if (common.finalizeWait) out.limits.finalizeWait = *common.finalizeWait;

    std::vector<NodeId> ids = out.membership.allMembers().nodes();
    for (const ParsedServer& each : all)
        ids.push_back(each.id);
    for (const NodeId id : ids) {
        if (!id.canBeTraced()) {
            return fileError(directory,
                             u"cannot display server %1: only IDs from 1 to %2 are supported"_s.arg(id.value).arg(
                                 NodeId::MaxTraceableId));
        }
        if (!std::ranges::contains(all, id, &ParsedServer::id))
            return fileError(directory, u"no configuration file found for server %1"_s.arg(id.value));
    }

    // Of two servers that conflict, the later one gets the problem.
    for (const ParsedServer& each : all)
        addServer(out, each, common);
    if (out.startableServers().empty()) return *out.servers.begin()->second.problem;
    return out;
}

/// ZooKeeper resolves a relative path against the directory in which it was started, which no file records. Returns an
/// error if `directory` may be the wrong choice, because the server would then start with an empty tree.
Result<void> checkRelativeDataDirectories(const QString& directory, const QString& configPath) {
    const auto text = readConfigFile(configPath);
    QS_TRY(text);

    for (const config::Property& each : config::readProperties(*text)) {
        const QString path = toQString(each.value);
        const bool isDataDirectory = each.key == "dataDir" || each.key == "dataLogDir";
        if (!isDataDirectory || path.isEmpty() || QDir::isAbsolutePath(path)) continue;

        const auto hasData = [&each](const QString& base) {
            return !QDir(resolvedPath(base, each.value) + u"/version-2"_s).isEmpty();
        };
        const QString configDir = QFileInfo(configPath).absolutePath();
        const QStringList otherBases{configDir, configDir + u"/.."_s, configDir + u"/../bin"_s, QDir::currentPath()};
        const auto otherBase = std::ranges::find_if(otherBases, hasData);
        const bool hasDataElsewhere = otherBase != otherBases.end();
        const QString resolved = resolvedPath(directory, each.value);
        if (hasData(directory) || (!hasDataElsewhere && QFileInfo(resolved).isDir())) continue;

        const QString reason = hasDataElsewhere
                                   ? u"has no data, whereas %1 has;"_s.arg(resolvedPath(*otherBase, each.value))
                                   : u"does not exist; create it to start with an empty tree, or"_s;
        return fileError(
            configPath + u':' + QString::number(each.line),
            u"%1 is relative, and %2 %3 use an absolute path"_s.arg(toQString(each.key), resolved, reason));
    }
    return {};
}

}  // namespace

Result<std::string> readConfigFile(const QString& path) {
    return io::readConfigText(path.toStdString());
}

std::set<quint16> ServerEntry::usedPorts() const {
    const auto all = portsOf(*this);
    std::set<quint16> out(all.begin(), all.end());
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
    if (!traitsOf(protocol).hasReconfiguration) return makeText<Phrase::MembershipChangeNeedsZab>();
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

NodeSet ServerSet::startableServers() const {
    NodeSet out;
    for (const auto& [id, server] : servers)
        if (!server.problem) out.insert(id);
    return out;
}

Result<void> ServerSet::checkServers(NodeSet ids) const {
    for (const auto& [id, server] : servers)
        if (server.problem && ids.contains(id)) return server.problem;
    return {};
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

Result<ServerSet> inspectServerSet(const QString& directory, const QStringList& configPaths, const QString& apacheHome,
                                   const std::map<QString, std::string>& editedTexts) {
    if (configPaths.isEmpty()) return fileError(directory, u"no ZooKeeper configuration files found"_s);

    std::vector<ParsedServer> all;
    std::vector<Error> errors;
    for (const QString& path : configPaths) {
        auto* edited = findValue(editedTexts, path);
        const auto text = edited ? Result<std::string>(*edited) : readConfigFile(path);
        auto parsed = parseServer(directory, path, text, !apacheHome.isEmpty());
        if (parsed) {
            all.push_back(std::move(parsed).value());
            continue;
        }

        // The server stays in the set with its problem if the name of its directory reveals its ID.
        const QDir own = QFileInfo(path).dir();
        const NodeId id{own.dirName().toUShort()};
        if (id.value == 0 || own != QDir(directory + u'/' + own.dirName())) return parsed.error();
        all.push_back({.id = id, .config = {}, .entry = {.configPath = path, .dataDir = own.filePath(u"data"_s)}});
        all.back().entry.problem = errors.emplace_back(parsed.error());
    }

    // If the set is unusable, a file that could not be parsed is the most likely cause.
    if (errors.size() == all.size()) return errors.front();
    auto out = buildServerSet(QDir(directory).absolutePath(), apacheHome, std::move(all));
    if (!out && !errors.empty()) return errors.front();
    return out;
}

Result<ServerSet> readServerSet(const QString& directory, const QStringList& configPaths, const QString& apacheHome) {
    auto out = inspectServerSet(directory, configPaths, apacheHome);
    if (!out) return out;

    for (const auto& [id, server] : out->servers)
        QS_TRY(server.problem ? server.problem : checkRelativeDataDirectories(directory, server.configPath));
    return out;
}

Text findBusyPort(const ServerSet& set) {
    for (const auto& [server, entry] : set.servers)
        for (const quint16 port : entry.usedPorts())
            if (!entry.problem && net::findFreePortBlock(port, 1) != port)
                return makeText<Phrase::ServerPortInUse>(entry.configPath.toStdString(), port, server);
    return {};
}

bool areCompatible(const ServerSet& one, const ServerSet& other) {
    const auto shared = [](const ServerSet& set) {
        return std::tie(set.isReconfigEnabled, set.protocol, set.listenAddress, set.limits.tick, set.limits.initLimit,
                        set.limits.syncLimit, set.limits.finalizeWait);
    };
    const auto isSameServer = [](const auto& a, const auto& b) {
        return a.second.problem || b.second.problem ||
               (a.second.ports == b.second.ports && a.second.dataDir == b.second.dataDir);
    };

    const bool wasReconfigured = one.newestList.version != other.newestList.version;
    return (wasReconfigured || one.membership == other.membership) && shared(one) == shared(other) &&
           std::ranges::equal(one.servers, other.servers, isSameServer);
}

bool allowsRollingRestart(const ServersReport& report, const Membership& members) {
    NodeSet serving;
    for (const ServerStatus& server : report.servers)
        if (server.isHealthy()) serving.insert(server.id);

    const auto isDispensable = [&](NodeId id) { return members.isQuorum(serving.without(NodeSet::of(id))); };
    return !serving.empty() && std::ranges::all_of(serving.nodes(), isDispensable) && !report.needsClusterRestart;
}

}  // namespace qs::backend
