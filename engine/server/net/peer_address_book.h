// The addresses of the servers in the active and proposed configurations.
#pragma once

#include <map>

#include "engine/base/containers.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::server {

class PeerAddressBook {
public:
    /// `self` is this server. Its entry is kept even if a later configuration removes it.
    PeerAddressBook(NodeId self, const config::ServerList& list) : m_self(self), m_servers(list.servers) {}

    void update(const config::ServerList& active, const config::ServerList* proposed) {
        std::map<NodeId, config::ServerLine> all = active.servers;
        if (proposed) all.insert(proposed->servers.begin(), proposed->servers.end());
        if (const auto own = m_servers.find(m_self); own != m_servers.end()) all.insert(*own);
        m_servers = std::move(all);
    }

    const std::map<NodeId, config::ServerLine>& servers() const { return m_servers; }
    /// Returns the entry for `server`, or null if it is in neither configuration.
    const config::ServerLine* find(NodeId server) const { return findValue(m_servers, server); }
    /// Returns this server's entry. The server must belong to an ensemble.
    const config::ServerLine& ownEntry() const { return m_servers.at(m_self); }

private:
    NodeId m_self;
    std::map<NodeId, config::ServerLine> m_servers;
};

}  // namespace qs::server
