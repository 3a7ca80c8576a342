#include "engine/server/net/stream.h"

#include <sys/ioctl.h>

#include <algorithm>
#include <array>
#include <asio/connect.hpp>
#include <asio/error.hpp>
#include <asio/ip/v6_only.hpp>
#include <asio/post.hpp>
#include <chrono>
#include <system_error>
#include <utility>
#include <vector>

#include "engine/base/format.h"

namespace qs::host {

using asio::ip::tcp;

namespace {

constexpr std::size_t MaxRetainedBytes = std::size_t{64} << 10U;
constexpr std::chrono::seconds LastBytes{5};     ///< after finish(), time for the other end to accept more bytes
constexpr std::chrono::milliseconds Breath{50};  ///< pause after a failed accept, for example for lack of descriptors
constexpr std::size_t ReadBytes = std::size_t{64} * 1024;

/// An address as ZooKeeper writes it, also in `ip` identities. An IPv4 address that came over an IPv6 socket is written
/// as IPv4, an IPv6 address with all its groups.
std::string textOf(const asio::ip::address& address) {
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

/// Empties a buffer. The memory of a large one is given back: there may be thousands of connections.
void empty(std::string& buffer) {
    buffer.clear();
    if (buffer.capacity() > MaxRetainedBytes) buffer.shrink_to_fit();
}

}  // namespace

Stream::Stream(tcp::socket socket)
    : m_socket(std::move(socket)),
      m_readiness(Readiness::of(m_socket.get_executor())),
      m_closeTimer(m_socket.get_executor()) {
    asio::error_code ignored;
    m_socket.set_option(tcp::no_delay(true), ignored);
    const auto remote = m_socket.remote_endpoint(ignored);
    m_address = textOf(remote.address());
    m_port = remote.port();
    m_ownPort = m_socket.local_endpoint(ignored).port();
    m_socket.non_blocking(true, ignored);
}

void Stream::start(OnBytes onBytes, OnEnd onEnd) {
    m_onBytes = std::move(onBytes);
    m_onEnd = std::move(onEnd);
    readOn();
}

void Stream::readOn() {
    if (m_reading || m_held || m_cut || m_closed || (m_finishing && !m_shut)) return;
    m_reading = m_readiness.add(m_socket.native_handle(), shared_from_this());
    if (m_reading) return;
    asio::post(m_socket.get_executor(),  // the caller may not have stored this connection yet
               [self = shared_from_this()] { self->end("cannot add the connection to the epoll set"); });
}

void Stream::stopReading() {
    if (std::exchange(m_reading, false)) m_readiness.remove(m_socket.native_handle());
}

/// Reads into a buffer that all connections share, so that a silent connection needs none of its own.
void Stream::onReadable() {
    thread_local std::vector<char> buffer(ReadBytes);
    asio::error_code error;
    const std::size_t count = m_socket.read_some(asio::buffer(buffer), error);
    if (error == asio::error::would_block) return;
    if (!error && !isLate()) return handOut(std::string_view(buffer.data(), count));
    if (!isLate()) return end(error.message());
    if (error) stopReading();
    queueLate(std::string(buffer.data(), count), error ? error.message() : std::string());
}

void Stream::handOut(std::string_view bytes) {
    const OnBytes onBytes = m_onBytes;  // a copy: the call may replace m_onBytes
    onBytes(bytes);
}

bool Stream::setDelay(std::unique_ptr<Delay>& delay, std::chrono::microseconds by) {
    if (!delay && by.count() > 0) delay = std::make_unique<Delay>(Delay{asio::steady_timer(m_socket.get_executor())});
    if (!delay || by >= std::exchange(delay->by, by)) return false;
    const auto latest = std::chrono::steady_clock::now() + by;
    for (Late& each : delay->late)
        each.due = std::min(each.due, latest);
    return true;
}

void Stream::delay(std::chrono::microseconds by) {
    if (!setDelay(m_delay, by)) return;
    // The caller may be going through its connections, which these bytes may end.
    asio::post(m_socket.get_executor(), [self = shared_from_this()] { self->handOutLate(); });
}

void Stream::queueLate(std::string bytes, std::string why) {
    m_delay->late.push_back({std::chrono::steady_clock::now() + m_delay->by, std::move(bytes), std::move(why)});
    if (m_delay->late.size() == 1) handOutLate();
}

/// Hands out the delayed bytes that are due, in their order.
void Stream::handOutLate() {
    std::deque<Late>& late = m_delay->late;
    while (!late.empty() && !m_held && !m_cut && !m_closed && !m_finishing) {
        if (late.front().due > std::chrono::steady_clock::now()) {
            m_delay->timer.expires_at(late.front().due);
            m_delay->timer.async_wait([self = shared_from_this()](const asio::error_code& error) {
                if (!error) self->handOutLate();
            });
            return;
        }
        const Late next = std::move(late.front());
        late.pop_front();
        if (next.bytes.empty()) return end(next.why);
        handOut(next.bytes);
    }
}

void Stream::delayWriting(std::chrono::microseconds by) {
    if (!setDelay(m_leaving, by)) return;
    asio::post(m_socket.get_executor(), [self = shared_from_this()] { self->releaseLate(); });
}

/// Writes the delayed bytes that are due, in their order.
void Stream::releaseLate() {
    while (!m_closed && !m_leaving->late.empty()) {
        auto& [due, bytes, why] = m_leaving->late.front();
        if (due > std::chrono::steady_clock::now()) {
            m_leaving->timer.expires_at(due);
            m_leaving->timer.async_wait([self = shared_from_this()](const asio::error_code& error) {
                if (!error) self->releaseLate();
            });
            break;
        }
        m_leaving->size -= bytes.size();
        release(bytes);
        m_leaving->late.pop_front();
    }
    send();
}

void Stream::cut(bool on) {
    if (m_closed || std::exchange(m_cut, on) == on) return;
    if (on) return stopReading();
    // The caller may be going through its connections, which these bytes may end.
    asio::post(m_socket.get_executor(), [self = shared_from_this()] {
        if (self->m_delay) self->handOutLate();
        self->send();
    });
    readOn();
}

void Stream::flush() {
    // A large buffer is given back after each flush. It would grow anew in steps, each of which copies it. The
    // guess is modest, because one event may be written to thousands of connections at once.
    m_expected =
        m_gathered.size() > MaxRetainedBytes / 2 ? std::min(m_gathered.size() * 5 / 4, 2 * MaxRetainedBytes) : 0;
    if (m_leaving && m_leaving->isActive()) {
        m_leaving->size += m_gathered.size();
        m_leaving->late.push_back(
            {std::chrono::steady_clock::now() + m_leaving->by, std::exchange(m_gathered, {}), {}});
        if (m_leaving->late.size() == 1) releaseLate();
        return;
    }
    release(m_gathered);
    send();
}

/// Moves the bytes behind those that wait to be written, and leaves `bytes` empty.
void Stream::release(std::string& bytes) {
    if (m_released.size() > Piece) {
        m_inPieces += m_released.size();
        m_pieces.push_back(std::exchange(m_released, {}));
    }
    if (m_released.empty()) return std::swap(m_released, bytes);
    m_released += std::exchange(bytes, {});
}

void Stream::send() {
    if (!m_underWay.empty() || m_closed || m_cut) return;
    if (!m_pieces.empty()) {
        m_underWay = std::move(m_pieces.front());
        m_pieces.pop_front();
        m_inPieces -= m_underWay.size();
        return writeOn();
    }
    if (!m_released.empty()) {
        asio::error_code error;  // ignored: async_write() reports it again
        const std::size_t sent = m_socket.write_some(asio::buffer(m_released), error);
        if (sent < m_released.size()) {
            std::swap(m_underWay, m_released);
            m_written = sent;
            return writeOn();
        }
        empty(m_released);
    }
    if (!m_gathered.empty() || (m_leaving && !m_leaving->late.empty())) return;
    if (m_finishing) return endWriting();
    if (m_onWritten) m_onWritten();
}

void Stream::writeOn() {
    m_socket.async_write_some(asio::buffer(m_underWay) + m_written,
                              [self = shared_from_this()](const asio::error_code& error, std::size_t count) {
                                  self->onWritten(error, count);
                              });
}

void Stream::onWritten(const asio::error_code& error, std::size_t count) {
    if (m_closed) return;
    m_written += count;
    if (!error && m_written < m_underWay.size()) return writeOn();
    empty(m_underWay);
    m_written = 0;
    if (error) return m_finishing ? close() : end(error.message());
    send();
}

void Stream::hold(bool on) {
    if (std::exchange(m_held, on) == on) return;
    if (on) return stopReading();
    // The caller may be going through its connections, which these bytes may end.
    if (m_delay) asio::post(m_socket.get_executor(), [self = shared_from_this()] { self->handOutLate(); });
    readOn();
}

void Stream::end(const std::string& why) {
    const OnEnd onEnd = std::move(m_onEnd);
    close();
    if (onEnd) onEnd(why);
}

void Stream::close() {
    if (std::exchange(m_closed, true)) return;
    const StreamPtr self = shared_from_this();  // the functions dropped below may own this stream
    stopReading();
    asio::error_code ignored;
    m_closeTimer.cancel();
    if (m_delay) m_delay->timer.cancel();
    if (m_leaving) m_leaving->timer.cancel();
    m_socket.close(ignored);
    m_onBytes = nullptr;
    m_onEnd = nullptr;
    m_onWritten = nullptr;
    m_written = 0;
    m_pieces.clear();
    m_inPieces = 0;
    for (std::string* buffer : {&m_gathered, &m_released, &m_underWay})
        empty(*buffer);  // the owner may keep this stream for a while
}

void Stream::finish() {
    if (m_closed || std::exchange(m_finishing, true)) return;
    stopReading();
    m_onEnd = nullptr;
    awaitEnd();
    send();
}

/// Tells the other end that no more comes, and reads until it closes. Bytes left unread in close() would reset the
/// connection, and with it the last answers on their way.
void Stream::endWriting() {
    if (m_shut) return;
    if (unaccepted() == 0) return close();
    m_shut = true;
    asio::error_code ignored;
    m_socket.shutdown(tcp::socket::shutdown_send, ignored);
    m_onBytes = [](std::string_view) {};
    m_held = false;
    readOn();
}

/// Number of bytes that the other end's system has not accepted yet.
std::size_t Stream::unaccepted() {
    int inSystem = 0;
    if (::ioctl(m_socket.native_handle(), TIOCOUTQ, &inSystem) != 0) inSystem = 0;
    return unsent() + static_cast<std::size_t>(inSystem);
}

/// Closes the connection unless the other end accepts some of the last bytes within LastBytes.
void Stream::awaitEnd() {
    m_closeTimer.expires_after(LastBytes);
    m_closeTimer.async_wait([self = shared_from_this(), before = unaccepted()](const asio::error_code& error) {
        if (error) return;
        if (self->unaccepted() >= before && !self->m_cut) return self->close();
        self->awaitEnd();
    });
}

void flushAll(std::vector<StreamPtr>& streams) {
    for (std::size_t i = 0; i < streams.size(); ++i) {
        const StreamPtr stream = streams[i];
        stream->flush();
    }
    streams.clear();
}

// --- Listener ------------------------------------------------------------------------------------------------------

tcp::endpoint firstChoice(const tcp::resolver::results_type& found) {
    const auto v4 = std::find_if(found.begin(), found.end(), [](const tcp::resolver::results_type::value_type& each) {
        return each.endpoint().address().is_v4();
    });
    return (v4 == found.end() ? found.begin() : v4)->endpoint();
}

Result<tcp::endpoint> resolve(asio::io_context& loop, const config::HostPort& at, bool anyAddress) {
    asio::error_code error;
    if (anyAddress) return tcp::endpoint(tcp::v4(), at.port);
    tcp::resolver resolver(loop);
    const auto found = resolver.resolve(at.host, std::to_string(at.port), error);
    if (error || found.empty()) return Error{at.host, "cannot resolve host name: " + error.message()};
    return firstChoice(found);
}

struct Listener::State : std::enable_shared_from_this<Listener::State> {
    State(asio::io_context& loop, OnAccept f) : acceptor(loop), again(loop), onAccept(std::move(f)) {}

    void accept() {
        acceptor.async_accept([self = shared_from_this()](const asio::error_code& error, tcp::socket socket) {
            if (error == asio::error::operation_aborted || !self->acceptor.is_open()) return;
            if (error) return self->acceptLater();
            self->onAccept(std::make_shared<Stream>(std::move(socket)));
            self->accept();
        });
    }
    void acceptLater() {
        again.expires_after(Breath);
        again.async_wait([self = shared_from_this()](const asio::error_code& error) {
            if (!error && self->acceptor.is_open()) self->accept();
        });
    }

    tcp::acceptor acceptor;
    asio::steady_timer again;
    OnAccept onAccept;
};

Listener::Listener(std::shared_ptr<State> state) : m_state(std::move(state)) {}

// NOLINTNEXTLINE(bugprone-exception-escape): Canceling a timer cannot fail.
Listener::~Listener() {
    asio::error_code ignored;
    m_state->again.cancel();
    m_state->acceptor.close(ignored);
}

Result<std::unique_ptr<Listener>> Listener::at(asio::io_context& loop, const tcp::endpoint& where, OnAccept onAccept) {
    auto state = std::make_shared<State>(loop, std::move(onAccept));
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
        error = listenAt(tcp::endpoint(tcp::v4(), where.port()));  // a system without IPv6
    }
    if (error) return Error{{}, error.message()};
    state->accept();
    return std::unique_ptr<Listener>(new Listener(std::move(state)));
}

std::string Listener::open(asio::io_context& loop, const tcp::endpoint& where, const OnAccept& onAccept,
                           std::unique_ptr<Listener>& out) {
    auto made = at(loop, where, onAccept);
    asio::error_code ignored;
    const tcp::endpoint before = out ? out->m_state->acceptor.local_endpoint(ignored) : tcp::endpoint();
    if (!made && out && before.port() == where.port()) {  // one of the addresses may include the other
        out.reset();
        made = at(loop, where, onAccept);
        if (!made) {
            if (auto previous = at(loop, before, onAccept)) out = std::move(previous).value();
        }
    }
    if (!made) return made.error().message();
    out = std::move(made).value();
    return {};
}

// --- Dialer --------------------------------------------------------------------------------------------------------

struct Dialer::State : std::enable_shared_from_this<Dialer::State> {
    State(asio::io_context& loop, OnDone f)
        : resolver(loop), socket(loop), timeoutTimer(loop), pause(loop), onDone(std::move(f)) {}

    void start(const std::string& host, std::uint16_t port, std::chrono::milliseconds maxWait,
               std::chrono::milliseconds again) {
        tryUntil = std::chrono::steady_clock::now() + again;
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
        giveUp();
        if (f) f(connected ? std::make_shared<Stream>(std::move(socket)) : nullptr);
    }
    /// Cancels all that is in progress. A connected socket stays open.
    void giveUp() {
        timeoutTimer.cancel();
        pause.cancel();
        resolver.cancel();
        onDone = nullptr;
    }

    tcp::resolver resolver;
    tcp::socket socket;
    asio::steady_timer timeoutTimer;
    asio::steady_timer pause;  ///< pause between two attempts
    std::chrono::steady_clock::time_point tryUntil;
    OnDone onDone;
};

Dialer::Dialer(asio::io_context& loop, const std::string& host, std::uint16_t port,
               std::chrono::milliseconds closeTimer, OnDone onDone, std::chrono::milliseconds again)
    : m_state(std::make_shared<State>(loop, std::move(onDone))) {
    m_state->start(host, port, closeTimer, again);
}

// NOLINTNEXTLINE(bugprone-exception-escape): Canceling a timer cannot fail.
Dialer::~Dialer() {
    m_state->giveUp();
    asio::error_code ignored;
    if (m_state->socket.is_open()) m_state->socket.close(ignored);
}

}  // namespace qs::host
