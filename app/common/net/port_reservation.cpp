#include "app/common/net/port_reservation.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

namespace qs::net {

namespace {

/// Whether another socket with SO_REUSEADDR can bind to the same port.
enum class PortSharing { Exclusive, Shared };

/// Binds a socket that does not listen. Returns its descriptor, or -1 if the port is in use.
int bindTo(in_addr_t host, quint16 port, PortSharing sharing) {
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return -1;

    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(host);

    // Connections of a crashed server may linger on its port, so binding to that port requires SO_REUSEADDR.
    const auto setReuse = [fd](int on) { ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on); };
    setReuse(port != 0);
    const bool isBound = ::bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    setReuse(sharing == PortSharing::Shared);
    if (isBound) return fd;

    ::close(fd);
    return -1;
}

/// A claim is a socket with a name in Linux's abstract namespace, which has the same scope as the TCP ports.
sockaddr_un addressOf(quint16 port, PortReservation::Claim kind) {
    sockaddr_un out{};
    out.sun_family = AF_UNIX;
    std::snprintf(out.sun_path + 1, sizeof out.sun_path - 1, "quorumscope/%s/%d",
                  kind == PortReservation::Claim::Chosen ? "chosen" : "running", port);
    return out;
}

}  // namespace

quint16 PortReservation::reserveFreePort() {
    const int fd = bindTo(INADDR_ANY, 0, PortSharing::Shared);
    if (fd < 0) return 0;
    m_sockets.push_back(fd);

    sockaddr_in address{};
    socklen_t size = sizeof address;
    ::getsockname(fd, reinterpret_cast<sockaddr*>(&address), &size);
    return ntohs(address.sin_port);
}

void PortReservation::blockPorts(std::initializer_list<quint16> ports) {
    release();
    for (const quint16 port : ports) {
        if (port == 0) continue;
        if (const int fd = bindTo(INADDR_LOOPBACK, port, PortSharing::Exclusive); fd >= 0) m_sockets.push_back(fd);
    }
}

bool PortReservation::claim(quint16 port, Claim kind) {
    if (m_claims.contains({port, kind})) return true;

    const int fd = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    const sockaddr_un address = addressOf(port, kind);
    if (::bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
        const bool isTaken = errno == EADDRINUSE;
        ::close(fd);
        return !isTaken;
    }

    m_sockets.push_back(fd);
    m_claims.emplace(port, kind);
    return true;
}

bool PortReservation::isClaimed(quint16 port, Claim kind) {
    const int fd = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    const sockaddr_un address = addressOf(port, kind);
    const bool exists = ::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    ::close(fd);
    return exists;
}

void PortReservation::release() {
    for (const int fd : m_sockets)
        ::close(fd);
    m_sockets.clear();
    m_claims.clear();
}

}  // namespace qs::net
