// Keeps TCP ports from being taken by others. Probing a port is not enough, because another process can take it between
// the probe and its use. The kernel ends all reservations when the process exits.
#pragma once

#include <QtGlobal>
#include <initializer_list>
#include <set>
#include <vector>

namespace qs::net {

class PortReservation {
public:
    /// A claim excludes other clusters, whichever user or home they belong to. Other programs ignore it.
    enum class Claim {
        Chosen,   ///< A cluster that is being created has chosen the port.
        Running,  ///< A running cluster has the port, even if no server is listening on it at the moment.
    };

    PortReservation() = default;
    ~PortReservation() { release(); }
    PortReservation(const PortReservation&) = delete;
    PortReservation& operator=(const PortReservation&) = delete;

    /// Lets the kernel choose a free port, which it then assigns to nobody else. A server can still listen on that port
    /// with SO_REUSEADDR. Returns 0 if no port is free.
    quint16 reserveFreePort();
    /// Replaces the reservation with these ports of 127.0.0.1, on which nobody can listen from then on. Skips port 0
    /// and ports that are already in use.
    void blockPorts(std::initializer_list<quint16> ports);
    /// Returns false if another object has the same claim to the port.
    bool claim(quint16 port, Claim kind);
    static bool isClaimed(quint16 port, Claim kind);
    void release();

private:
    std::vector<int> m_sockets;
    std::set<std::pair<quint16, Claim>> m_claims;
};

}  // namespace qs::net
