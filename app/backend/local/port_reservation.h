// Keeps TCP ports of 127.0.0.1 from other programs while the server that owns them is down. Nothing listens there, so
// connections are refused.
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

    /// Holds these ports, and no others. Leaves out port 0, and ports that another program has taken already.
    void reservePorts(std::initializer_list<quint16> ports);
    void release();

private:
    std::vector<int> m_sockets;
};

}  // namespace qs::app
