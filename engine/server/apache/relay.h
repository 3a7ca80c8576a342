// One proxied connection. It consists of a stream to the proxy's own server and a stream to the remote party, which is
// a client or another server's proxy. A subclass decodes the bytes and forwards them.
#pragma once

#include <array>
#include <memory>

#include "engine/server/apache/inferred_replica.h"
#include "engine/server/apache/output_gate.h"

namespace qs::apache {

/// The parts of a proxy that all its connections use.
struct ProxyContext {
    asio::io_context& loop;
    const config::ZooConfig& config;
    NodeId self;
    server::TraceRecorder& recorder;
    InferredReplica& replica;
    OutputGate& gate;
};

class Relay : public std::enable_shared_from_this<Relay> {
public:
    enum Side : std::uint8_t { Server, Remote };

    /// `accepted` is the stream of side `acceptedSide`. It is not read until dial() has succeeded.
    Relay(const ProxyContext& context, Side acceptedSide, server::StreamPtr accepted, bool leadsToPeer);
    virtual ~Relay() = default;
    Relay(const Relay&) = delete;
    Relay& operator=(const Relay&) = delete;

    /// Connects the other side, and retries for the duration `retryFor`. Closes the relay if that fails.
    void dial(const std::string& host, std::uint16_t port, std::chrono::milliseconds retryFor = {});
    /// Closes both streams after the bytes that have been forwarded. `by` is the side that closed the connection.
    void close(Side by);
    bool isClosed() const { return m_isClosed; }

protected:
    virtual void onConnected() {}
    virtual void onBytes(Side from, std::string_view bytes) = 0;
    virtual void onClosed(Side by) = 0;

    bool isConnected() const { return m_streams[Server] && m_streams[Remote]; }
    /// Requires: isConnected(), or `side` is the accepted side.
    server::Stream& stream(Side side) const { return *m_streams.at(side); }
    /// Sends bytes to the side opposite `from`.
    void forward(Side from, std::string_view bytes);
    /// Stops or resumes reading from the remote side.
    void setRemoteHeld(bool on);
    /// Reports bytes that cannot be decoded, in the trace and in the server's log.
    void reportUndecodable(Text message);

    const ProxyContext m_context;

private:
    static Side opposite(Side side) { return side == Server ? Remote : Server; }
    void start(Side side);
    void updateReading(Side side);

    const bool m_leadsToPeer;
    std::array<server::StreamPtr, 2> m_streams;
    std::unique_ptr<server::Dialer> m_dialer;
    bool m_isRemoteHeld = false;
    bool m_isClosed = false;
};

}  // namespace qs::apache
