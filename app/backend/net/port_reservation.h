// Reserves a server's TCP ports on 127.0.0.1 while the server is down, so that other programs cannot take them. The
// sockets do not listen, so connections are refused.
#pragma once

#include <QtGlobal>
#include <initializer_list>
#include <vector>

namespace qs::app {

class PortReservation {
public:
    PortReservation() = default;
    ~PortReservation() { release(); }
    PortReservation(const PortReservation&) = delete;
    PortReservation& operator=(const PortReservation&) = delete;

    /// Replaces the reservation with these ports. Skips port 0 and ports that are already in use.
    void reservePorts(std::initializer_list<quint16> ports);
    void release();

private:
    std::vector<int> m_sockets;
};

}  // namespace qs::app
