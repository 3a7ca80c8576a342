// The configuration files and data directories of a running local cluster. Users may edit the files meanwhile.
#pragma once

#include <QCoreApplication>
#include <map>
#include <string>

#include "app/backend/local/server_set.h"

namespace qs::backend {

class EnsembleFiles {
    Q_DECLARE_TR_FUNCTIONS(EnsembleFiles)

public:
    using Settings = std::map<std::string, std::string>;
    explicit EnsembleFiles(ServerSet servers) : m_set(std::move(servers)) {}

    /// Returns the servers as they were when the cluster started, with the later changes of its membership.
    const ServerSet& set() const { return m_set; }
    const ServerEntry& entryOf(NodeId server) const { return m_set.servers.at(server); }
    /// Returns the servers as the files now describe them.
    Result<ServerSet> inspect() const;
    /// Returns the settings in the server's configuration file, without the addresses, which the server rewrites.
    Settings readSettings(NodeId server) const;

    /// Returns the secret from which the servers derive session passwords, and creates its file if necessary. The
    /// secret is stored because sessions outlive a restart of the cluster.
    Result<std::string> sessionSecret();
    /// Fails if the files no longer allow the server to join the others.
    Result<void> recheck(NodeId server);
    /// Fails if the addresses of a member are unknown.
    Result<config::ServerList> serverListOf(const Membership& members);
    /// Creates the files of a server that is going to join `members`.
    Result<void> create(NodeId server, const Membership& members);
    /// Forgets the server, even if its files cannot be deleted.
    Result<void> remove(NodeId server);
    /// Deletes all of a stopped server's data except myid.
    Result<void> wipe(NodeId server) const;

private:
    /// Like inspect(), but also updates the entries that had a problem. Fails if the whole cluster must be restarted.
    Result<ServerSet> reread();

    ServerSet m_set;
    std::string m_sessionSecret;  ///< Empty until the first call of sessionSecret().
};

}  // namespace qs::backend
