#include "app/cluster/directory/cluster_ports.h"

#include "app/common/net/port_block.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/phrases.h"
#include "engine/server/control/apache_installation.h"

namespace qs::cluster {

namespace {

Error noFreePortsError() {
    return plainError(QCoreApplication::translate("Cluster", "there are no free ports"));
}

/// Returns the first free and unclaimed port above `after` and claims it, or returns 0 if there is none.
quint16 claimNextPort(int after, PortClaims& claimed) {
    for (int next = after + 1; next <= MaxPort; ++next) {
        const auto port = static_cast<quint16>(next);
        if (claimed.emplace(port, QString()).second && net::probePortBlock(port, 1).busyPort == 0) return port;
    }
    return 0;
}

Result<std::vector<backend::ServerPorts>> reserveTemporaryPorts(const ClusterPlan& plan,
                                                                net::PortReservation& reservation) {
    std::vector<backend::ServerPorts> out;
    for (int i = 0; i < plan.voters + plan.observers; ++i) {
        const auto client =
            plan.clientPort != 0 ? static_cast<quint16>(plan.clientPort + i) : reservation.reserveFreePort();
        out.push_back({client, reservation.reserveFreePort(), reservation.reserveFreePort()});
        if (client == 0 || out.back().quorumPort == 0 || out.back().electionPort == 0) return noFreePortsError();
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
    return 0;
}

Result<std::vector<backend::ServerPorts>> choosePorts(const ClusterPlan& plan, net::PortReservation& reservation) {
    constexpr int PeerPortOffset = 100;  // leaves room for the client ports of further clusters
    constexpr int FallbackPeerPort = 2888;
    const int count = plan.voters + plan.observers;
    if (plan.isTemporary && plan.clientPort == 0) return reserveTemporaryPorts(plan, reservation);

    PortClaims claimed = claimedPorts();
    const quint16 client = plan.clientPort != 0
                               ? plan.clientPort
                               : findUnclaimedBlock(count, Cluster::DefaultClientPort, claimed, &reservation);
    if (const Text error = net::portRangeError(client, count); !error.empty()) return Error{{}, error};

    const net::PortBlockResult block = net::probePortBlock(client, count);
    if (plan.checksPorts && block.busyPort != 0) {
        const auto owner = claimed.find(block.busyPort);
        if (owner == claimed.end()) return Error{{}, net::portInUseText(block, count)};
        return plainError(QCoreApplication::translate("Cluster", "port %1 is in use by cluster '%2'")
                              .arg(block.busyPort)
                              .arg(owner->second));
    }

    if (plan.isTemporary) return reserveTemporaryPorts(plan, reservation);
    for (int i = 0; i < count; ++i)
        claimed.emplace(static_cast<quint16>(client + i), QString());

    // Each server has a quorum port and an election port.
    quint16 peers = findUnclaimedBlock(2 * count, client + PeerPortOffset, claimed, &reservation);
    if (peers == 0) peers = findUnclaimedBlock(2 * count, FallbackPeerPort, claimed, &reservation);
    if (client == 0 || peers == 0)
        return Error{{}, makeText<Phrase::NoPortsForServers>(2 * count, FallbackPeerPort, MaxPort)};

    std::vector<backend::ServerPorts> out;
    out.reserve(static_cast<std::size_t>(count));
    for (int i = 0; i < count; ++i) {
        out.push_back({static_cast<quint16>(client + i), static_cast<quint16>(peers + 2 * i),
                       static_cast<quint16>(peers + 2 * i + 1)});
    }
    return out;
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

    // Consecutive client ports stay consecutive, even in a temporary cluster.
    const int previous = first.ports.clientPort + server.value - firstId.value - 1;
    const bool areConsecutive = last.ports.clientPort - first.ports.clientPort == usable.back().value - firstId.value;
    plan.clientPort = areConsecutive ? claimNextPort(previous, claimed) : nextPort(previous);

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
    if (plan.clientPort == 0 || line.quorumAddress.port == 0 || line.electionAddress.port == 0)
        return noFreePortsError();
    return plan;
}

}  // namespace qs::cluster
