#include "engine/server/apache/proxy_port.h"

#include "engine/base/format.h"

namespace qs::apache {

using asio::ip::tcp;

/// Sockets with SO_REUSEADDR can share an address until one of them listens.
bool hasListener(asio::io_context& loop, const std::string& address, std::uint16_t port) {
    tcp::socket probe(loop);
    asio::error_code error;
    probe.open(tcp::v4(), error);
    if (!error) probe.set_option(tcp::socket::reuse_address(true), error);
    if (!error) probe.bind({asio::ip::make_address(address), port}, error);
    return error == asio::error::address_in_use;
}

ProxyPort::ProxyPort(asio::io_context& loop, const std::string& address, std::uint16_t port, server::PeerPolicy policy,
                     server::Listener::OnAccept onAccept)
    : m_loop(loop),
      m_endpoint(asio::ip::make_address(address), port),
      m_policy(policy),
      m_onAccept(std::move(onAccept)) {}

void ProxyPort::setOpen(bool on) {
    constexpr std::chrono::seconds Timeout{3};
    if (!on) m_listener.reset();
    const Result<void> opened = on && !m_listener
                                    ? server::Listener::open(m_loop, m_endpoint, m_onAccept, m_listener, m_policy)
                                    : Result<void>();
    if (opened.ok()) return m_failingSince.reset();
    const auto now = std::chrono::steady_clock::now();
    if (!m_failingSince) m_failingSince = now;
    if (now - *m_failingSince > Timeout)
        throw std::runtime_error(fmt::format("cannot listen on {}:{}: {}", m_endpoint.address().to_string(),
                                             m_endpoint.port(), opened.error().message()));
}

}  // namespace qs::apache
