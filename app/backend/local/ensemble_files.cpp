#include "app/backend/local/ensemble_files.h"

#include <QFileInfo>
#include <filesystem>

#include "app/common/random_secret.h"
#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "engine/base/io/output_file.h"
#include "engine/base/io/trusted_path.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::backend {

Result<ServerSet> EnsembleFiles::inspect() const {
    return inspectServerSet(m_set.directory, m_set.configPaths(), m_set.apacheHome);
}

EnsembleFiles::Settings EnsembleFiles::readSettings(NodeId server) const {
    const auto text = readConfigFile(entryOf(server).configPath);
    Settings out;
    for (const config::Property& each :
         config::readProperties(config::withoutServerList(text ? *text : "", /*withoutClientPort=*/true)))
        if (each.key != "peerType") out[each.key] = each.value;
    return out;
}

Result<std::string> EnsembleFiles::sessionSecret() {
    if (!m_sessionSecret.empty()) return m_sessionSecret;

    const QString& path = m_set.secretPath;
    const auto stored = QFileInfo::exists(path) ? readConfigFile(path) : std::string();
    QS_TRY(stored);

    // A truncated secret could be guessed. Replacing it only ends the sessions of the previous run.
    const std::string generated = randomSecret();
    const bool isIntact = stored->size() == generated.size();
    if (!isIntact) QS_TRY(io::saveFile(nativePath(path), generated, io::FileAccess::OwnerOnly));

    m_sessionSecret = isIntact ? *stored : generated;
    return m_sessionSecret;
}

Result<ServerSet> EnsembleFiles::reread() {
    auto edited = inspect();
    if (!edited) return edited;
    if (!areCompatible(m_set, *edited))
        return plainError(tr("the ports, members or timeouts have changed, so the whole cluster must be restarted"));

    for (auto& [server, entry] : m_set.servers) {
        if (!entry.problem || !edited->servers.contains(server)) continue;
        const QString logPath = entry.logPath;
        entry = edited->servers.at(server);
        entry.logPath = logPath;
    }
    return edited;
}

Result<void> EnsembleFiles::recheck(NodeId server) {
    const auto edited = reread();
    QS_TRY(edited);
    return edited->checkServers(NodeSet::of(server));
}

Result<config::ServerList> EnsembleFiles::serverListOf(const Membership& members) {
    if (!m_set.checkServers(members.allMembers()).ok()) (void)reread();

    for (const NodeId server : members.allMembers().nodes()) {
        const ServerEntry& entry = entryOf(server);
        const bool lacksAddresses = entry.problem && entry.line.id != server;
        if (lacksAddresses) return *entry.problem;
    }
    return m_set.serverListOf(members);
}

Result<void> EnsembleFiles::create(NodeId server, const Membership& members) {
    const auto list = serverListOf(members);
    QS_TRY(list);
    const auto entry = m_set.provisioner.create(server, *list);
    QS_TRY(entry);

    m_set.servers[server] = *entry;
    return {};
}

Result<void> EnsembleFiles::remove(NodeId server) {
    m_set.servers.erase(server);
    return m_set.provisioner.remove(server);
}

Result<void> EnsembleFiles::wipe(NodeId server) const {
    const std::filesystem::path data = nativePath(entryOf(server).dataDir);
    // A symbolic link may have been added since the cluster started.
    QS_TRY(io::checkDirectoryTreeOwnership(data));

    std::error_code error;
    std::filesystem::remove_all(data / "version-2", error);
    if (error) return Error{(data / "version-2").string(), error.message()};
    return {};
}

}  // namespace qs::backend
