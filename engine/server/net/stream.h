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

#include "engine/server/net/read_poller.h"
#include "engine/server/net/transport.h"

namespace qs::host {

class Stream final : public Connection, public ReadPoller::Reader, public std::enable_shared_from_this<Stream> {
public:
    /// Size in bytes above which a buffer does not grow for bytes that must wait: growing copies it.
    static constexpr std::size_t ChunkBytes = std::size_t{1} << 20U;

    explicit Stream(asio::ip::tcp::socket socket);

    void start(OnBytes onBytes, OnEnd onEnd) override;
    void setDrainedCallback(std::function<void()> f) override { m_onWritten = std::move(f); }
    void write(std::string_view bytes) override {
        if (m_buffered.empty()) m_buffered.reserve(m_expected);
        m_buffered += bytes;
    }
    /// The same as write(), but does not copy many bytes if no others are gathered.
    void writeOwned(std::string&& bytes) {
        constexpr std::size_t MinMoveBytes = std::size_t{64} * 1024;
        if (m_buffered.empty() && bytes.size() > MinMoveBytes) {
            m_buffered = std::move(bytes);
        } else {
            write(bytes);
        }
    }
    void flush() override;
    bool hasBufferedData() const { return !m_buffered.empty(); }
    std::size_t unsent() const override {
        return m_buffered.size() + m_released.size() + m_chunkedBytes + m_inFlight.size() - m_written +
               (m_writeDelay ? m_writeDelay->size : 0);
    }
    void hold(bool on) override;
    void delay(std::chrono::microseconds by) override;
    /// Hands out the bytes of the present call again, after the delay. Requires: there is a delay, and nothing waits
    /// for it.
    void putBack(std::string_view bytes) { queueDelayed(std::string(bytes), {}); }
    /// The same as delay() for what is written: flushed bytes leave after `by`.
    void delayWriting(std::chrono::microseconds by);
    /// While `on`, nothing is read and nothing leaves, not even the end of the connection after finish(). Calls no
    /// callback itself.
    void cut(bool on);
    void close() override;
    void finish() override;

    const std::string& address() const override { return m_address; }
    /// The number of the socket among the open files of this process.
    int descriptor() { return m_socket.native_handle(); }
    std::uint16_t port() const override { return m_port; }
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
    asio::steady_timer m_closeTimer;
    std::string m_address;
    std::uint16_t m_port = 0;
    std::uint16_t m_localPort = 0;
    std::string m_buffered;
    std::size_t m_expected = 0;       ///< bytes that the next flush() may have, judging by the last one
    std::string m_released;           ///< the last flushed bytes, to be written after m_chunks
    std::list<std::string> m_chunks;  ///< earlier flushed bytes, to be written after m_inFlight
    std::size_t m_chunkedBytes = 0;   ///< number of bytes in m_chunks
    std::string m_inFlight;           ///< bytes that are being written; empty: none
    std::size_t m_written = 0;        ///< bytes of m_inFlight that the system has taken
    OnBytes m_onBytes;
    OnEnd m_onEnd;
    std::function<void()> m_onWritten;
    struct DelayedData {
        std::chrono::steady_clock::time_point due;
        std::string bytes;  ///< bytes to hand out; empty: the connection ended, for the reason `why`
        std::string reason;
    };
    struct Delay {
        asio::steady_timer timer;
        std::chrono::microseconds by{};
        std::deque<DelayedData> late = {};
        std::size_t size = 0;  ///< number of bytes in `late`; only m_writeDelay counts them
        bool isActive() const { return by.count() > 0 || !late.empty(); }
    };
    /// Sets a delay, and creates it if needed. Returns true if it became shorter, so that bytes may be due.
    bool setDelay(std::unique_ptr<Delay>& delay, std::chrono::microseconds by);

    std::unique_ptr<Delay> m_delay;       ///< for received bytes; null if they were never delayed
    std::unique_ptr<Delay> m_writeDelay;  ///< for flushed bytes; null if they were never delayed
    bool m_reading = false;
    bool m_held = false;
    bool m_cut = false;
    bool m_finishing = false;
    bool m_shut = false;  ///< everything is written after finish(), and the other end knows that no more comes
    bool m_closed = false;
};
using StreamPtr = std::shared_ptr<Stream>;

/// Flushes all streams, including any that are added meanwhile, and empties the vector.
void flushAll(std::vector<StreamPtr>& streams);

/// The endpoint that Java takes of those that a name stands for: the first one of IPv4, if there is one.
asio::ip::tcp::endpoint preferredEndpoint(const asio::ip::tcp::resolver::results_type& found);
/// The endpoint at which a server listens: the address `at`, or every local address with the same port if `anyAddress`.
/// Blocks on the resolver.
Result<asio::ip::tcp::endpoint> resolve(asio::io_context& loop, const config::HostPort& at, bool anyAddress);

/// Accepts connections at one address until it is destroyed. An unspecified address, 0.0.0.0 or ::, stands for all IPv4
/// and IPv6 addresses, as in ZooKeeper.
class Listener {
public:
    using OnAccept = std::function<void(StreamPtr)>;
    /// Opens a listener and replaces `out` by it. Returns the system's error message; empty: success. After an error
    /// `out` listens where it did before, or is null if that address cannot be opened again.
    static std::string open(asio::io_context& loop, const asio::ip::tcp::endpoint& where, const OnAccept& onAccept,
                            std::unique_ptr<Listener>& out);
    ~Listener();  // NOLINT(bugprone-exception-escape)

private:
    struct State;
    explicit Listener(std::shared_ptr<State> state);
    static Result<std::unique_ptr<Listener>> at(asio::io_context& loop, const asio::ip::tcp::endpoint& where,
                                                OnAccept onAccept);
    std::shared_ptr<State> m_state;
};

/// Longest time to wait for a connection to another server.
inline constexpr std::chrono::milliseconds DialTimeout{5000};

/// Resolves a host name and connects, within `patience`. On failure `onDone` gets null. A refused connection is tried
/// again for the duration `again`, because the other server may be about to listen. Destroying the Dialer cancels the
/// attempt without calling `onDone`; `onDone` may destroy the Dialer.
class Dialer {
public:
    using OnDone = std::function<void(StreamPtr)>;
    Dialer(asio::io_context& loop, const std::string& host, std::uint16_t port, std::chrono::milliseconds closeTimer,
           OnDone onDone, std::chrono::milliseconds retryFor = {});
    ~Dialer();  // NOLINT(bugprone-exception-escape)

private:
    struct State;
    std::shared_ptr<State> m_state;
};

}  // namespace qs::host
