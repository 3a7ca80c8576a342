#include "app/cluster/directory/cluster_ports.h"

#include "app/common/net/port_block.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/server/control/apache_installation.h"

namespace qs::cluster {

namespace {

/// The result of a search that has found no free port.
constexpr quint16 NoPort = 0;

bool hasExplicitClientPort(const ClusterPlan& plan) {
    return plan.clientPort != 0;
}

Error noFreePortsError() {
    return plainError(QCoreApplication::translate("Cluster", "there are no free ports"));
}

/// Returns the first free and unclaimed port above `after` and claims it, or returns NoPort if there is none.
quint16 claimNextPort(int after, PortClaims& claimed) {
    for (int next = after + 1; next <= MaxPort; ++next) {
        const auto port = static_cast<quint16>(next);
        if (claimed.emplace(port, QString()).second && net::probePortBlock(port, 1).busyPort == 0) return port;
    }
    return NoPort;
}

/// Lets the kernel choose every port that the user has not chosen.
Result<ClusterPorts> reserveTemporaryPorts(const ClusterPlan& plan, net::PortReservation& reservation) {
    ClusterPorts out;
    for (int i = 0; i < plan.voters + plan.observers; ++i) {
        const auto client =
            hasExplicitClientPort(plan) ? static_cast<quint16>(plan.clientPort + i) : reservation.reserveFreePort();
        out.push_back({client, reservation.reserveFreePort(), reservation.reserveFreePort()});
        if (client == NoPort || out.back().quorumPort == NoPort || out.back().electionPort == NoPort)
            return noFreePortsError();
    }
    return out;
}

/// Adds a block of quorum and election ports to the `count` client ports that start at `firstClient`. Fails if
/// `firstClient` is NoPort.
Result<ClusterPorts> choosePermanentPorts(quint16 firstClient, int count, PortClaims claimed,
                                          net::PortReservation& reservation) {
    constexpr int PeerPortOffset = 100;     // leaves room for the client ports of further clusters
    constexpr int FallbackPeerPort = 2888;  // ZooKeeper's customary quorum port
    for (int i = 0; i < count; ++i)
        claimed.emplace(static_cast<quint16>(firstClient + i), QString());

    // Each server has a quorum port, followed by an election port.
    const int peerPortCount = 2 * count;
    quint16 firstPeer = findUnclaimedBlock(peerPortCount, firstClient + PeerPortOffset, claimed, &reservation);
    if (firstPeer == NoPort) firstPeer = findUnclaimedBlock(peerPortCount, FallbackPeerPort, claimed, &reservation);
    if (firstClient == NoPort || firstPeer == NoPort)
        return Error{{}, makeText<Phrase::NoPortsForServers>(peerPortCount, FallbackPeerPort, MaxPort)};

    ClusterPorts out;
    for (int i = 0; i < count; ++i) {
        out.push_back({.clientPort = static_cast<quint16>(firstClient + i),
                       .quorumPort = static_cast<quint16>(firstPeer + 2 * i),
                       .electionPort = static_cast<quint16>(firstPeer + 2 * i + 1)});
    }
    return out;
}

}  // namespace

PortClaims claimedPorts() {
    PortClaims out;
    for (const QString& name : Cluster::names()) {
        const auto set = Cluster(Cluster::rootDirectory() + u'/' + name).servers();
        if (!set) continue;

        for (const auto& [id, server] : set->servers)
            for (const quint16 port : server.usedPorts())
                out.emplace(port, name);
    }
    return out;
}

quint16 findUnclaimedBlock(int count, int from, const PortClaims& claimed, net::PortReservation* reservation,
                           const std::set<quint16>& closing) {
    constexpr int Step = 10;
    for (int first = from; first + count - 1 <= MaxPort; first += Step) {
        const auto next = claimed.lower_bound(static_cast<quint16>(first));
        const bool hasClaimedPort = next != claimed.end() && next->first < first + count;
        if (hasClaimedPort) continue;

        bool isReserved = true;
        if (reservation) {
            for (int port = first; isReserved && port < first + count; ++port)
                isReserved = reservation->claim(static_cast<quint16>(port), net::PortReservation::Claim::Chosen);
        }

        if (isReserved && net::probePortBlock(static_cast<quint16>(first), count, closing).busyPort == 0)
            return static_cast<quint16>(first);
    }
    return NoPort;
}

Result<ClusterPorts> choosePorts(const ClusterPlan& plan, net::PortReservation& reservation) {
    if (plan.isTemporary && !hasExplicitClientPort(plan)) return reserveTemporaryPorts(plan, reservation);

    // The client ports are consecutive, and start at the user's port or at the first free block.
    const int count = plan.voters + plan.observers;
    const PortClaims claimed = claimedPorts();
    const quint16 firstClient = hasExplicitClientPort(plan)
                                    ? plan.clientPort
                                    : findUnclaimedBlock(count, Cluster::DefaultClientPort, claimed, &reservation);
    if (const Text error = net::portRangeError(firstClient, count); !error.empty()) return Error{{}, error};

    const net::PortBlockResult block = net::probePortBlock(firstClient, count);
    if (plan.checksPorts && block.busyPort != 0) {
        auto* owner = findValue(claimed, block.busyPort);
        if (!owner) return Error{{}, net::portInUseText(block, count)};
        return plainError(QCoreApplication::translate("Cluster", "port %1 is in use by cluster '%2'")
                              .arg(block.busyPort)
                              .arg(*owner));
    }

    if (plan.isTemporary) return reserveTemporaryPorts(plan, reservation);
    return choosePermanentPorts(firstClient, count, claimed, reservation);
}

Result<NewServerConfig> planNewServer(const backend::ServerSet& set, NodeId server, const QString& dataDir,
                                      const config::ServerList& members, net::PortReservation* temporaryPorts) {
    PortClaims claimed = claimedPorts();
    // A temporary cluster is not in the root directory, so claimedPorts() does not know it.
    for (const auto& [id, each] : set.servers)
        for (const quint16 port : each.usedPorts())
            claimed.emplace(port, QString());

    const std::vector<NodeId> usable = set.startableServers().nodes();
    const NodeId firstId = usable.front();
    const backend::ServerEntry& first = set.servers.at(firstId);
    const backend::ServerEntry& last = set.servers.at(usable.back());
    const auto httpPort = [&](const QUrl& url) { return url.isEmpty() ? 0 : claimNextPort(url.port(), claimed); };
    NewServerConfig plan{dataDir, members, httpPort(last.adminUrl), httpPort(last.metricsUrl)};

    const auto nextPort = [&](int after) {
        return temporaryPorts ? temporaryPorts->reserveFreePort() : claimNextPort(after, claimed);
    };

    // If the client ports are consecutive, each is the server's ID plus the same base. They stay consecutive, even in a
    // temporary cluster. The search starts above `previous`, so its first candidate is the base plus the new ID.
    const int basePort = first.ports.clientPort - firstId.value;
    const bool areConsecutive = last.ports.clientPort == basePort + usable.back().value;
    const int previous = basePort + server.value - 1;
    plan.clientPort = areConsecutive ? claimNextPort(previous, claimed) : nextPort(previous);

    // The new server's line is a copy of the first server's, with its own addresses.
    config::ServerLine& line = plan.members.servers[server] = first.line;
    line.id = server;
    line.isObserver = true;
    if (set.isApache())
        line.quorumAddress.host = line.electionAddress.host = control::ApacheHostPrefix + toString(server);
    line.quorumAddress.port = nextPort(last.ports.electionPort);
    line.electionAddress.port = nextPort(line.quorumAddress.port);
    if (line.clientAddress) {
        line.clientAddress->port = plan.clientPort;
        plan.clientHost = toQString(line.clientAddress->host);
    }

    if (plan.clientPort == NoPort || line.quorumAddress.port == NoPort || line.electionAddress.port == NoPort)
        return noFreePortsError();
    return plan;
}

}  // namespace qs::cluster
