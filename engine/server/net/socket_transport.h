// Transport over TCP, on the event loop of a server process.
#pragma once

#include "engine/server/net/stream.h"

namespace qs::server {

class SocketTransport : public Transport {
public:
    explicit SocketTransport(asio::io_context& loop, PeerPolicy peers = PeerPolicy::Anyone)
        : m_loop(loop), m_peerPolicy(peers) {}
    /// Blocks during host name resolution.
    Result<std::string> listen(const config::HostPort& at, bool anyAddress, OnConnection onAccept) override;
    OperationHandle dial(const config::HostPort& to, OnConnection onDone) override;
    OperationHandle startTimer(std::chrono::milliseconds pause, std::function<void()> then) override;
    std::chrono::microseconds now() const override;

private:
    asio::io_context& m_loop;
    const PeerPolicy m_peerPolicy;
    std::unique_ptr<Listener> m_listener;
};

}  // namespace qs::server
