// One end of a TCP connection on the event loop. Listener and Dialer create such connections.
#pragma once

#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <deque>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/server/net/peer_policy.h"
#include "engine/server/net/read_poller.h"
#include "engine/server/net/transport.h"

namespace qs::server {

class Stream final : public Connection, public ReadPoller::Reader, public std::enable_shared_from_this<Stream> {
public:
    /// Maximum size of a send buffer chunk in bytes. Larger buffers are not grown, because growing copies them.
    static constexpr std::size_t ChunkBytes = 1UZ << 20U;

    explicit Stream(asio::ip::tcp::socket socket);

    void start(OnBytes onBytes, OnEnd onEnd) override;
    void setDrainedCallback(std::function<void()> f) override { m_onWritten = std::move(f); }
    void write(std::string_view bytes) override {
        if (m_buffered.empty()) m_buffered.reserve(m_expected);
        m_buffered += bytes;
    }
    /// Like write(), but avoids copying a large buffer if nothing else is buffered.
    void writeOwned(std::string&& bytes) {
        constexpr std::size_t MinMoveBytes = 64UZ * 1024;
        if (m_buffered.empty() && bytes.size() > MinMoveBytes) {
            m_buffered = std::move(bytes);
        } else {
            write(bytes);
        }
    }
    void flush() override;
    bool hasBufferedData() const { return !m_buffered.empty(); }
    std::size_t unsentBytes() const override {
        return m_buffered.size() + m_released.size() + m_chunkedBytes + m_inFlight.size() - m_written +
               (m_writeDelay ? m_writeDelay->size : 0);
    }
    void setReadPaused(bool on) override;
    void setReadDelay(std::chrono::microseconds by) override;
    /// Delivers the bytes of the current read callback again after the read delay. A read delay must be set, and no
    /// delayed data may be queued.
    void redeliverAfterReadDelay(std::string_view bytes) { queueDelayed(std::string(bytes), {}); }
    /// Delays outgoing data. Flushed bytes are sent after `by`.
    void setWriteDelay(std::chrono::microseconds by);
    /// Simulates a cut link. While `on` is true, nothing is read or sent, and even a graceful close is held back. Does
    /// not invoke any callback.
    void setLinkCut(bool on);
    void close() override;
    void closeGracefully() override;
    /// Until the peer has sent something, closeGracefully() keeps the socket open and waits for the peer to close. A
    /// peer with PeerPolicy::CurrentUser would refuse a closed socket, which has no owner.
    void stayOpenForOwnerCheck() { m_awaitsOwnerCheck = true; }

    const std::string& peerAddress() const override { return m_address; }
    /// Returns true if the peer has closed its end, and all its data has been read from the socket.
    bool hasPeerClosed();
    /// Returns the socket's file descriptor.
    int descriptor() { return m_socket.native_handle(); }
    std::uint16_t peerPort() const override { return m_port; }
    std::uint16_t localPort() const override { return m_localPort; }

private:
    void startReading();
    void stopReading();
    void onReadable() override;
    void deliver(std::string_view bytes);
    bool isDelayed() const { return m_delay && m_delay->isActive(); }
    void queueDelayed(std::string bytes, std::string reason);
    void deliverDelayed();
    void releaseDelayed();
    void release(std::string& bytes);
    void end(const std::string& reason);
    void send();
    void continueWriting();
    void onWritten(const asio::error_code& error, std::size_t count);
    void endWriting();
    std::size_t unackedBytes();
    void awaitEnd();

    asio::ip::tcp::socket m_socket;
    ReadPoller& m_poller;
    asio::steady_timer m_timeout;
    std::string m_address;
    std::uint16_t m_port = 0;
    std::uint16_t m_localPort = 0;
    std::string m_buffered;
    std::size_t m_expected = 0;       ///< expected size of the next flush(), based on the last one
    std::string m_released;           ///< the most recently flushed bytes, which are sent after those in m_chunks
    std::list<std::string> m_chunks;  ///< flushed chunks waiting to be sent after m_inFlight
    std::size_t m_chunkedBytes = 0;   ///< total size of m_chunks
    std::string m_inFlight;           ///< bytes currently being written
    std::size_t m_written = 0;        ///< bytes of m_inFlight accepted by the kernel
    OnBytes m_onBytes;
    OnEnd m_onEnd;
    std::function<void()> m_onWritten;
    struct DelayedData {
        std::chrono::steady_clock::time_point due;
        std::string bytes;  ///< data to deliver; if empty, the connection ended because of `reason`
        std::string reason;
    };
    struct Delay {
        asio::steady_timer timer;
        std::chrono::microseconds by{};
        std::deque<DelayedData> late = {};
        std::size_t size = 0;  ///< total bytes of delayed data
        bool isActive() const { return by.count() > 0 || !late.empty(); }
    };
    /// Sets the duration of `delay`, creating the object if necessary. Returns true if the duration became shorter, in
    /// which case delayed data may be due.
    bool setDelay(std::unique_ptr<Delay>& delay, std::chrono::microseconds by);

    std::unique_ptr<Delay> m_delay;       ///< simulated delay for received bytes; null if none was ever set
    std::unique_ptr<Delay> m_writeDelay;  ///< simulated delay for outgoing bytes; null if none was ever set
    bool m_reading = false;
    bool m_held = false;
    bool m_cut = false;
    bool m_finishing = false;
    bool m_shut = false;  ///< all data has been written after closeGracefully(), and the write side is shut down
    bool m_closed = false;
    bool m_awaitsOwnerCheck = false;  ///< See stayOpenForOwnerCheck().
};
using StreamPtr = std::shared_ptr<Stream>;

/// Flushes all streams, including any that are added meanwhile, and empties the vector.
void flushAll(std::vector<StreamPtr>& streams);

/// Returns the resolved endpoint that Java would use: the first IPv4 address, if there is one.
asio::ip::tcp::endpoint preferredEndpoint(const asio::ip::tcp::resolver::results_type& found);
/// Resolves the listen address `at`. If `anyAddress` is true, returns the wildcard address with the same port. Blocks
/// during host name resolution.
Result<asio::ip::tcp::endpoint> resolveListenAddress(asio::io_context& loop, const config::HostPort& at,
                                                     bool anyAddress);

/// Accepts connections on one address until it is destroyed. As in ZooKeeper, a wildcard address (0.0.0.0 or ::) covers
/// both IPv4 and IPv6.
class Listener {
public:
    using OnAccept = std::function<void(StreamPtr)>;
    /// Opens a listener and stores it in `out`. On failure,
    /// `out` listens on its previous address, or is null if that cannot be reopened. Connections that `policy` does not
    /// admit are closed before anything is read from them.
    static Result<void> open(asio::io_context& loop, const asio::ip::tcp::endpoint& where, const OnAccept& onAccept,
                             std::unique_ptr<Listener>& out, PeerPolicy policy = PeerPolicy::Anyone);
    ~Listener();  // NOLINT(bugprone-exception-escape)

private:
    struct State;
    explicit Listener(std::shared_ptr<State> state);
    static Result<std::unique_ptr<Listener>> at(asio::io_context& loop, const asio::ip::tcp::endpoint& where,
                                                OnAccept onAccept, PeerPolicy policy);
    std::shared_ptr<State> m_state;
};

/// Timeout for connecting to another server.
inline constexpr std::chrono::milliseconds DialTimeout{5000};

/// Resolves a host name and connects within `timeout`. On failure, `onDone` receives null. A refused connection is
/// retried for the duration `retryFor`, because the other server may be about to listen. Destroying the Dialer cancels
/// the attempt without calling `onDone`. The callback may destroy the Dialer. A peer that `policy` does not admit
/// counts as a failure, and receives nothing.
class Dialer {
public:
    using OnDone = std::function<void(StreamPtr)>;
    Dialer(asio::io_context& loop, const std::string& host, std::uint16_t port, PeerPolicy policy,
           std::chrono::milliseconds timeout, OnDone onDone, std::chrono::milliseconds retryFor = {});
    ~Dialer();  // NOLINT(bugprone-exception-escape)

private:
    struct State;
    std::shared_ptr<State> m_state;
};

}  // namespace qs::server
