#include "engine/server/net/socket_transport.h"

#include <utility>

namespace qs::server {

using asio::ip::tcp;

Result<std::string> SocketTransport::listen(const config::HostPort& at, bool anyAddress, OnConnection onAccept) {
    const auto resolved = resolveListenAddress(m_loop, at, false);
    QS_TRY(resolved);
    const tcp::endpoint where = anyAddress ? tcp::endpoint(tcp::v4(), at.port) : *resolved;
    QS_TRY(Listener::open(m_loop, where, std::move(onAccept), m_listener, m_peerPolicy));
    return config::formatHostPort({resolved->address().to_string(), at.port});
}

Transport::OperationHandle SocketTransport::dial(const config::HostPort& to, OnConnection onDone) {
    return std::make_shared<Dialer>(m_loop, to.host, to.port, m_peerPolicy, DialTimeout, std::move(onDone));
}

Transport::OperationHandle SocketTransport::startTimer(std::chrono::milliseconds pause, std::function<void()> then) {
    auto timer = std::make_shared<asio::steady_timer>(m_loop, pause);
    // A timer may be destroyed after it expires but before its handler runs. The handler then gets no error, so it uses
    // a weak pointer to detect the cancellation.
    timer->async_wait([then = std::move(then), waits = std::weak_ptr(timer)](const asio::error_code& error) {
        if (!error && !waits.expired()) then();
    });
    return timer;
}

std::chrono::microseconds SocketTransport::now() const {
    return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now().time_since_epoch());
}

}  // namespace qs::server
