// A port on which a proxy listens in place of a server.
#pragma once

#include <chrono>
#include <optional>

#include "engine/server/net/stream.h"

namespace qs::apache {

/// Whether some process listens on the address. The test neither connects nor keeps the process from listening.
bool hasListener(asio::io_context& loop, const std::string& address, std::uint16_t port);

class ProxyPort {
public:
    /// The port is closed at first. `address` is an IP address.
    ProxyPort(asio::io_context& loop, const std::string& address, std::uint16_t port, server::PeerPolicy policy,
              server::Listener::OnAccept onAccept);

    bool isOpen() const { return m_listener != nullptr; }
    /// Opens or closes the port. The proxy of the previous process may still hold it, so the caller must repeat a call
    /// that has no effect. Throws std::runtime_error if the port has been unavailable for several seconds.
    void setOpen(bool on);

private:
    asio::io_context& m_loop;
    const asio::ip::tcp::endpoint m_endpoint;
    const server::PeerPolicy m_policy;
    const server::Listener::OnAccept m_onAccept;
    std::unique_ptr<server::Listener> m_listener;
    std::optional<std::chrono::steady_clock::time_point> m_failingSince;
};

}  // namespace qs::apache
