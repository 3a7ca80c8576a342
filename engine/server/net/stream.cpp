#include "engine/server/net/stream.h"

#include <fmt/ranges.h>

#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <asio/connect.hpp>
#include <asio/error.hpp>
#include <asio/ip/v6_only.hpp>
#include <asio/post.hpp>
#include <cerrno>
#include <system_error>
#include <utility>

#include "engine/base/format.h"
#include "engine/server/files/log.h"

namespace qs::server {

using asio::ip::tcp;

namespace {

constexpr std::size_t MaxRetainedBytes = 64UZ << 10U;
constexpr std::chrono::seconds LingerTimeout{
    5};  ///< time allowed after closeGracefully() for the peer to accept more data
/// Delay after a failed accept, for example for lack of file descriptors.
constexpr std::chrono::milliseconds AcceptRetryDelay{50};
/// A stream stops reading while this much received data waits for its delay, as a full TCP window would.
constexpr std::size_t MaxDelayedBytes = 16UZ << 20U;
constexpr std::size_t ReadBytes = 64UZ * 1024;

/// Formats an address as ZooKeeper does, including in `ip` identities. IPv4-mapped addresses are written as IPv4, and
/// IPv6 addresses are not abbreviated.
std::string formatAddress(const asio::ip::address& address) {
    if (address.is_v4()) return address.to_string();
    const asio::ip::address_v6 v6 = address.to_v6();
    if (v6.is_v4_mapped()) return asio::ip::make_address_v4(asio::ip::v4_mapped, v6).to_string();
    const auto bytes = v6.to_bytes();
    std::array<unsigned, 8> groups{};
    for (std::size_t i = 0; i < groups.size(); ++i)
        groups.at(i) = bytes.at(2 * i) * 256U + bytes.at(2 * i + 1);
    const std::string out = fmt::format("{:x}", fmt::join(groups, ":"));
    return v6.scope_id() == 0 ? out : fmt::format("{}%{}", out, v6.scope_id());
}

/// Clears a buffer and frees its memory if it is large, since there may be thousands of connections.
void clearBuffer(std::string& buffer) {
    buffer.clear();
    if (buffer.capacity() > MaxRetainedBytes) buffer.shrink_to_fit();
}

}  // namespace

Stream::Stream(tcp::socket socket)
    : m_socket(std::move(socket)),
      m_poller(ReadPoller::of(m_socket.get_executor())),
      m_timeout(m_socket.get_executor()) {
    asio::error_code ignored;
    m_socket.set_option(tcp::no_delay(true), ignored);
    const auto remote = m_socket.remote_endpoint(ignored);
    m_address = formatAddress(remote.address());
    m_port = remote.port();
    m_localPort = m_socket.local_endpoint(ignored).port();
    m_socket.non_blocking(true, ignored);
}

void Stream::start(OnBytes onBytes, OnEnd onEnd) {
    m_onBytes = std::move(onBytes);
    m_onEnd = std::move(onEnd);
    startReading();
}

void Stream::startReading() {
    if (m_reading || m_held || m_cut || m_closed || (m_finishing && !m_shut)) return;
    if (m_delay && m_delay->size > MaxDelayedBytes && !m_finishing) return;
    m_reading = m_poller.add(m_socket.native_handle(), shared_from_this());
    if (m_reading) return;
    asio::post(m_socket.get_executor(),  // deferred, because the caller may not have stored this connection yet
               [self = shared_from_this()] { self->end("cannot add the connection to the epoll set"); });
}

void Stream::stopReading() {
    if (std::exchange(m_reading, false)) m_poller.remove(m_socket.native_handle());
}

/// Reads into a buffer shared by all connections, so idle connections need no buffer of their own.
void Stream::onReadable() {
    thread_local std::vector<char> buffer(ReadBytes);
    asio::error_code error;
    const std::size_t count = m_socket.read_some(asio::buffer(buffer), error);
    if (error == asio::error::would_block) return;
    m_awaitsOwnerCheck = false;
    if (!error && !isDelayed()) return deliver(std::string_view(buffer.data(), count));
    if (!isDelayed()) return end(error.message());
    if (error) stopReading();
    queueDelayed(std::string(buffer.data(), count), error ? error.message() : std::string());
}

void Stream::deliver(std::string_view bytes) {
    const OnBytes onBytes = m_onBytes;  // copied because the call may replace m_onBytes
    onBytes(bytes);
}

bool Stream::setDelay(std::unique_ptr<Delay>& delay, std::chrono::microseconds by) {
    if (!delay && by.count() > 0) delay = std::make_unique<Delay>(Delay{asio::steady_timer(m_socket.get_executor())});
    if (!delay || by >= std::exchange(delay->by, by)) return false;
    const auto latest = std::chrono::steady_clock::now() + by;
    for (DelayedData& each : delay->late)
        each.due = std::min(each.due, latest);
    return true;
}

void Stream::setReadDelay(std::chrono::microseconds by) {
    if (!setDelay(m_delay, by)) return;
    // Post the delivery to the event loop, because the caller may be iterating over connections that the delivered data
    // could close.
    asio::post(m_socket.get_executor(), [self = shared_from_this()] { self->deliverDelayed(); });
}

void Stream::queueDelayed(std::string bytes, std::string reason) {
    m_delay->size += bytes.size();
    if (m_delay->size > MaxDelayedBytes) stopReading();
    m_delay->late.push_back({std::chrono::steady_clock::now() + m_delay->by, std::move(bytes), std::move(reason)});
    if (m_delay->late.size() == 1) deliverDelayed();
}

/// Delivers the delayed data that is due, in order.
void Stream::deliverDelayed() {
    std::deque<DelayedData>& late = m_delay->late;
    while (!late.empty() && !m_held && !m_cut && !m_closed && !m_finishing) {
        if (late.front().due > std::chrono::steady_clock::now()) {
            m_delay->timer.expires_at(late.front().due);
            m_delay->timer.async_wait([self = shared_from_this()](const asio::error_code& error) {
                if (!error) self->deliverDelayed();
            });
            return;
        }
        const DelayedData next = std::move(late.front());
        late.pop_front();
        if (next.bytes.empty()) return end(next.reason);
        const bool wasFull = m_delay->size > MaxDelayedBytes;
        m_delay->size -= next.bytes.size();
        if (wasFull) startReading();
        deliver(next.bytes);
    }
}

void Stream::setWriteDelay(std::chrono::microseconds by) {
    if (!setDelay(m_writeDelay, by)) return;
    asio::post(m_socket.get_executor(), [self = shared_from_this()] { self->releaseDelayed(); });
}

/// Writes the delayed data that is due, in order.
void Stream::releaseDelayed() {
    while (!m_closed && !m_writeDelay->late.empty()) {
        auto& [due, bytes, reason] = m_writeDelay->late.front();
        if (due > std::chrono::steady_clock::now()) {
            m_writeDelay->timer.expires_at(due);
            m_writeDelay->timer.async_wait([self = shared_from_this()](const asio::error_code& error) {
                if (!error) self->releaseDelayed();
            });
            break;
        }
        m_writeDelay->size -= bytes.size();
        release(bytes);
        m_writeDelay->late.pop_front();
    }
    send();
}

bool Stream::hasPeerClosed() {
    char next = 0;
    const ssize_t count = ::recv(descriptor(), &next, 1, MSG_PEEK | MSG_DONTWAIT);
    return count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR);
}

void Stream::setLinkCut(bool on) {
    if (m_closed || std::exchange(m_cut, on) == on) return;
    if (on) return stopReading();
    // Post the write to the event loop, because the caller may be iterating over connections that could be closed as a
    // result.
    asio::post(m_socket.get_executor(), [self = shared_from_this()] {
        if (self->m_delay) self->deliverDelayed();
        self->send();
    });
    startReading();
}

void Stream::flush() {
    // Estimate the size of the next flush, because a large buffer is freed after each flush and regrowing it would copy
    // its contents repeatedly. The estimate is capped, because one watch event may be written to thousands of
    // connections at once.
    m_expected =
        m_buffered.size() > MaxRetainedBytes / 2 ? std::min(m_buffered.size() * 5 / 4, 2 * MaxRetainedBytes) : 0;
    if (m_writeDelay && m_writeDelay->isActive()) {
        m_writeDelay->size += m_buffered.size();
        m_writeDelay->late.push_back(
            {std::chrono::steady_clock::now() + m_writeDelay->by, std::exchange(m_buffered, {}), {}});
        if (m_writeDelay->late.size() == 1) releaseDelayed();
        return;
    }
    release(m_buffered);
    send();
}

/// Moves `bytes` to the end of the write queue and leaves it empty.
void Stream::release(std::string& bytes) {
    if (m_released.size() > ChunkBytes) {
        m_chunkedBytes += m_released.size();
        m_chunks.push_back(std::exchange(m_released, {}));
    }
    if (m_released.empty()) return std::swap(m_released, bytes);
    m_released += std::exchange(bytes, {});
}

void Stream::send() {
    if (!m_inFlight.empty() || m_closed || m_cut) return;
    if (!m_chunks.empty()) {
        m_inFlight = std::move(m_chunks.front());
        m_chunks.pop_front();
        m_chunkedBytes -= m_inFlight.size();
        return continueWriting();
    }
    if (!m_released.empty()) {
        asio::error_code error;  // ignored here, because async_write() reports the same error
        const std::size_t sent = m_socket.write_some(asio::buffer(m_released), error);
        if (sent < m_released.size()) {
            std::swap(m_inFlight, m_released);
            m_written = sent;
            return continueWriting();
        }
        clearBuffer(m_released);
    }
    if (!m_buffered.empty() || (m_writeDelay && !m_writeDelay->late.empty())) return;
    if (m_finishing) return endWriting();
    if (m_onWritten) m_onWritten();
}

void Stream::continueWriting() {
    m_socket.async_write_some(asio::buffer(m_inFlight) + m_written,
                              [self = shared_from_this()](const asio::error_code& error, std::size_t count) {
                                  self->onWritten(error, count);
                              });
}

void Stream::onWritten(const asio::error_code& error, std::size_t count) {
    if (m_closed) return;
    m_written += count;
    if (!error && m_written < m_inFlight.size()) return continueWriting();
    clearBuffer(m_inFlight);
    m_written = 0;
    if (error) return m_finishing ? close() : end(error.message());
    send();
}

void Stream::setReadPaused(bool on) {
    if (std::exchange(m_held, on) == on) return;
    if (on) return stopReading();
    // Post the delivery to the event loop, because the caller may be iterating over connections that the buffered data
    // could close.
    if (m_delay) asio::post(m_socket.get_executor(), [self = shared_from_this()] { self->deliverDelayed(); });
    startReading();
}

void Stream::end(const std::string& reason) {
    const OnEnd onEnd = std::move(m_onEnd);
    close();
    if (onEnd) onEnd(reason);
}

void Stream::close() {
    if (std::exchange(m_closed, true)) return;
    const StreamPtr self = shared_from_this();  // the callbacks released below may own this stream
    stopReading();
    asio::error_code ignored;
    m_timeout.cancel();
    if (m_delay) m_delay->timer.cancel();
    if (m_writeDelay) m_writeDelay->timer.cancel();
    m_socket.close(ignored);
    m_onBytes = nullptr;
    m_onEnd = nullptr;
    m_onWritten = nullptr;
    m_written = 0;
    m_chunks.clear();
    m_chunkedBytes = 0;
    for (std::string* buffer : {&m_buffered, &m_released, &m_inFlight})
        clearBuffer(*buffer);  // the owner may keep this stream for a while
}

void Stream::closeGracefully() {
    if (m_closed || std::exchange(m_finishing, true)) return;
    stopReading();
    m_onEnd = nullptr;
    awaitEnd();
    send();
}

/// Shuts down the write side and reads until the peer closes. Closing with unread data would reset the connection and
/// lose the last responses in flight.
void Stream::endWriting() {
    if (m_shut) return;
    if (unackedBytes() == 0 && !m_awaitsOwnerCheck) return close();
    m_shut = true;
    asio::error_code ignored;
    m_socket.shutdown(tcp::socket::shutdown_send, ignored);
    m_onBytes = [](std::string_view) {};
    m_held = false;
    startReading();
}

/// Returns the number of bytes that the peer has not acknowledged yet.
std::size_t Stream::unackedBytes() {
    int inSystem = 0;
    if (::ioctl(m_socket.native_handle(), TIOCOUTQ, &inSystem) != 0) inSystem = 0;
    return unsentBytes() + static_cast<std::size_t>(inSystem);
}

/// Closes the connection unless the peer accepts more data within LingerTimeout.
void Stream::awaitEnd() {
    m_timeout.expires_after(LingerTimeout);
    m_timeout.async_wait([self = shared_from_this(), before = unackedBytes()](const asio::error_code& error) {
        if (error) return;
        if (self->unackedBytes() >= before && !self->m_cut) return self->close();
        self->awaitEnd();
    });
}

void flushAll(std::vector<StreamPtr>& streams) {
    for (std::size_t i = 0; i < streams.size(); ++i) {
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): flush() can append to the vector.
        const StreamPtr stream = streams[i];
        stream->flush();
    }
    streams.clear();
}

// --- Listener ------------------------------------------------------------------------------------------------------

tcp::endpoint preferredEndpoint(const tcp::resolver::results_type& found) {
    const auto v4 = std::find_if(found.begin(), found.end(), [](const tcp::resolver::results_type::value_type& each) {
        return each.endpoint().address().is_v4();
    });
    return (v4 == found.end() ? found.begin() : v4)->endpoint();
}

Result<tcp::endpoint> resolveListenAddress(asio::io_context& loop, const config::HostPort& at, bool anyAddress) {
    asio::error_code error;
    if (anyAddress) return tcp::endpoint(tcp::v4(), at.port);
    tcp::resolver resolver(loop);
    const auto found = resolver.resolve(at.host, std::to_string(at.port), error);
    if (error || found.empty()) return Error{at.host, "cannot resolve host name: " + error.message()};
    return preferredEndpoint(found);
}

struct Listener::State : std::enable_shared_from_this<Listener::State> {
    State(asio::io_context& loop, OnAccept f, PeerPolicy admitted)
        : acceptor(loop), retryTimer(loop), onAccept(std::move(f)), policy(admitted) {}

    void accept() {
        acceptor.async_accept([self = shared_from_this()](const asio::error_code& error, tcp::socket socket) {
            if (error == asio::error::operation_aborted || !self->acceptor.is_open()) return;
            if (error) return self->acceptLater();
            if (admitsAccepted(self->policy, socket.native_handle())) {
                self->onAccept(std::make_shared<Stream>(std::move(socket)));
            } else {
                self->logRefusal(socket);
            }
            self->accept();
        });
    }
    /// Logs only the first refusal, so that another user cannot flood the log. A socket without an owner is usually
    /// that of a server that has exited.
    void logRefusal(tcp::socket& socket) {
        if (hasLoggedRefusal) return;
        if (platform::ownerOfAcceptedPeer(socket.native_handle()) != platform::SocketOwner::OtherUser) return;

        hasLoggedRefusal = true;
        asio::error_code ignored;
        logLine(LogLevel::Warn, fmt::format("refusing connections from another user on port {}, which is only for the "
                                            "servers of this cluster",
                                            acceptor.local_endpoint(ignored).port()));
    }
    void acceptLater() {
        retryTimer.expires_after(AcceptRetryDelay);
        retryTimer.async_wait([self = shared_from_this()](const asio::error_code& error) {
            if (!error && self->acceptor.is_open()) self->accept();
        });
    }

    tcp::acceptor acceptor;
    asio::steady_timer retryTimer;
    OnAccept onAccept;
    PeerPolicy policy;
    bool hasLoggedRefusal = false;
};

Listener::Listener(std::shared_ptr<State> state) : m_state(std::move(state)) {}

// NOLINTNEXTLINE(bugprone-exception-escape): Canceling a timer cannot fail.
Listener::~Listener() {
    asio::error_code ignored;
    m_state->retryTimer.cancel();
    m_state->acceptor.close(ignored);
}

Result<std::unique_ptr<Listener>> Listener::at(asio::io_context& loop, const tcp::endpoint& where, OnAccept onAccept,
                                               PeerPolicy policy) {
    auto state = std::make_shared<State>(loop, std::move(onAccept), policy);
    const auto listenAt = [&acceptor = state->acceptor](const tcp::endpoint& endpoint) {
        asio::error_code error;
        acceptor.open(endpoint.protocol(), error);
        if (!error && endpoint.address() == asio::ip::address_v6::any())
            acceptor.set_option(asio::ip::v6_only(false), error);
        if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
        if (!error) acceptor.bind(endpoint, error);
        if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
        return error;
    };
    const bool any = where.address().is_unspecified();
    asio::error_code error = listenAt(any ? tcp::endpoint(tcp::v6(), where.port()) : where);
    if (any && (error == asio::error::address_family_not_supported || error == std::errc::address_not_available)) {
        asio::error_code ignored;
        state->acceptor.close(ignored);
        error = listenAt(tcp::endpoint(tcp::v4(), where.port()));  // fall back to IPv4 on a system without IPv6
    }
    if (error) return Error{{}, error.message()};
    state->accept();
    return std::unique_ptr<Listener>(new Listener(std::move(state)));
}

Result<void> Listener::open(asio::io_context& loop, const tcp::endpoint& where, const OnAccept& onAccept,
                            std::unique_ptr<Listener>& out, PeerPolicy policy) {
    auto made = at(loop, where, onAccept, policy);
    asio::error_code ignored;
    const tcp::endpoint before = out ? out->m_state->acceptor.local_endpoint(ignored) : tcp::endpoint();
    // The old listener may be blocking the new address, since both use the same port.
    if (!made && out && before.port() == where.port()) {
        out.reset();
        made = at(loop, where, onAccept, policy);
        if (!made) {
            if (auto previous = at(loop, before, onAccept, policy)) out = std::move(previous).value();
        }
    }
    QS_TRY(made);
    out = std::move(made).value();
    return {};
}

// --- Dialer --------------------------------------------------------------------------------------------------------

struct Dialer::State : std::enable_shared_from_this<Dialer::State> {
    State(asio::io_context& loop, OnDone f, PeerPolicy admitted)
        : resolver(loop), socket(loop), timeoutTimer(loop), pause(loop), onDone(std::move(f)), policy(admitted) {}

    void start(const std::string& host, std::uint16_t port, std::chrono::milliseconds maxWait,
               std::chrono::milliseconds retryFor) {
        tryUntil = std::chrono::steady_clock::now() + retryFor;
        timeoutTimer.expires_after(maxWait);
        timeoutTimer.async_wait([self = shared_from_this()](const asio::error_code& error) {
            if (!error) self->done(false);
        });
        resolver.async_resolve(
            host, std::to_string(port),
            [self = shared_from_this()](const asio::error_code& error, const tcp::resolver::results_type& found) {
                if (error) return self->done(false);
                self->connect(found);
            });
    }
    void connect(const tcp::resolver::results_type& found) {
        if (!onDone) return;
        asio::async_connect(socket, found,
                            [self = shared_from_this(), found](const asio::error_code& error, const tcp::endpoint&) {
                                const bool inTime = std::chrono::steady_clock::now() < self->tryUntil;
                                if (error == asio::error::connection_refused && inTime && self->onDone) {
                                    self->connectLater(found);
                                } else {
                                    self->done(!error);
                                }
                            });
    }
    void connectLater(const tcp::resolver::results_type& found) {
        constexpr std::chrono::milliseconds Pause{3};
        pause.expires_after(Pause);
        pause.async_wait([self = shared_from_this(), found](const asio::error_code& error) {
            if (!error) self->connect(found);
        });
    }
    void done(bool connected) {
        const OnDone f = std::exchange(onDone, nullptr);
        cancel();
        if (!f) return;
        if (!connected || !admitsDialed(policy, socket.native_handle())) return f(nullptr);

        const auto stream = std::make_shared<Stream>(std::move(socket));
        if (policy == PeerPolicy::CurrentUser) stream->stayOpenForOwnerCheck();
        f(stream);
    }
    /// Cancels all pending operations. A connected socket stays open.
    void cancel() {
        timeoutTimer.cancel();
        pause.cancel();
        resolver.cancel();
        onDone = nullptr;
    }

    tcp::resolver resolver;
    tcp::socket socket;
    asio::steady_timer timeoutTimer;
    asio::steady_timer pause;  ///< delay between attempts
    std::chrono::steady_clock::time_point tryUntil;
    OnDone onDone;
    PeerPolicy policy;
};

Dialer::Dialer(asio::io_context& loop, const std::string& host, std::uint16_t port, PeerPolicy policy,
               std::chrono::milliseconds timeout, OnDone onDone, std::chrono::milliseconds retryFor)
    : m_state(std::make_shared<State>(loop, std::move(onDone), policy)) {
    m_state->start(host, port, timeout, retryFor);
}

// NOLINTNEXTLINE(bugprone-exception-escape): Canceling a timer cannot fail.
Dialer::~Dialer() {
    m_state->cancel();
    asio::error_code ignored;
    if (m_state->socket.is_open()) m_state->socket.close(ignored);
}

}  // namespace qs::server
