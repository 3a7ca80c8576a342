// Chooses the ports of new clusters and servers. It avoids the ports of other clusters, even of those that are stopped.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "app/cluster/directory/cluster.h"

namespace qs::cluster {

/// Maps a port to the name of the cluster that uses it.
using PortClaims = std::map<quint16, QString>;
/// The ports of a cluster's servers, ordered by ID.
using ClusterPorts = std::vector<backend::ServerPorts>;

/// Returns the ports of all clusters, including the stopped ones.
PortClaims claimedPorts();
/// Returns the first of `count` consecutive free ports, or 0 if there are none. If `reservation` is not null, it claims
/// the block, so that a cluster in another home cannot choose the same one. Ports in `closing` count as free.
quint16 findUnclaimedBlock(int count, int from, const PortClaims& claimed, net::PortReservation* reservation,
                           const std::set<quint16>& closing = {});
/// Chooses the ports of a new cluster. A temporary cluster gets them from the kernel, and any other gets unclaimed
/// blocks. A client port in the plan takes precedence in both cases.
Result<ClusterPorts> choosePorts(const ClusterPlan& plan, net::PortReservation& reservation);
/// Gives a new server the ports that follow those of `set`. Its server list is `members` with itself as an observer, so
/// that it cannot help to form a quorum by mistake. `temporaryPorts` is null unless the cluster is temporary.
Result<NewServerConfig> planNewServer(const backend::ServerSet& set, NodeId server, const QString& dataDir,
                                      const config::ServerList& members, net::PortReservation* temporaryPorts);

}  // namespace qs::cluster
