#include "app/backend/net/port_reservation.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "engine/base/platform/platform.h"

namespace qs::app {

namespace {

/// Binds a socket to the port. Returns its descriptor, or -1 if the port is in use.
int bindTo(quint16 port) {
    const int fd = ::socket(AF_INET, SOCK_STREAM | platform::closeOnExecSocketFlag(), 0);
    if (fd < 0) return -1;
    const auto setReuse = [fd](int on) { ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on); };
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    // Connections of the crashed server may linger on the port, so binding requires SO_REUSEADDR.
    setReuse(1);
    const bool bound = ::bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    // Clear SO_REUSEADDR. Otherwise another program that sets the option could listen on the port.
    setReuse(0);
    if (bound) return fd;
    ::close(fd);
    return -1;
}

}  // namespace

void PortReservation::reservePorts(std::initializer_list<quint16> ports) {
    release();
    for (const quint16 port : ports) {
        if (port == 0) continue;
        if (const int fd = bindTo(port); fd >= 0) m_sockets.push_back(fd);
    }
}

void PortReservation::release() {
    for (const int fd : m_sockets)
        ::close(fd);
    m_sockets.clear();
}

}  // namespace qs::app
