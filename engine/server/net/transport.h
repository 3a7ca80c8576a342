// Connections between servers as ElectionConnectionManager sees them: TCP in a server process (socket_transport.h), and
// virtual time in the campaign of engine/simulation/operator_fuzz/operator_fuzz.h.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::host {

/// One end of a connection: hands out bytes as they arrive, and writes gathered bytes in one go.
class Connection {
public:
    using OnBytes = std::function<void(std::string_view)>;
    using OnEnd = std::function<void(const std::string& reason)>;

    virtual ~Connection() = default;
    /// Begins to read. `onEnd` is called at most once, when the other end closes or the connection breaks; not after
    /// close() or finish(). Another call of start() replaces both functions.
    virtual void start(OnBytes onBytes, OnEnd onEnd) = 0;
    /// Sets a function that is called whenever nothing is left to be written.
    virtual void setDrainedCallback(std::function<void()> f) = 0;
    /// Gathers bytes until flush(). None of them leaves earlier, even if a write is in progress.
    virtual void write(std::string_view bytes) = 0;
    virtual void flush() = 0;
    /// Number of bytes that are still to be written, gathered ones included.
    virtual std::size_t unsent() const = 0;
    /// Stops reading and handing out bytes while `on`. Calls no callback itself.
    virtual void hold(bool on) = 0;
    /// Hands out the bytes that are read from now on only after a delay of `by`; 0: at once, unless earlier bytes are
    /// still delayed.
    virtual void delay(std::chrono::microseconds by) = 0;
    /// Closes the connection at once. No callback runs after that, and all of them are freed.
    virtual void close() = 0;
    /// Hands out nothing more, and closes the connection once everything is flushed and the other end has accepted it,
    /// or accepts nothing for a while.
    virtual void finish() = 0;

    /// IP address of the other end, as text.
    virtual const std::string& address() const = 0;
    virtual std::uint16_t port() const = 0;
    /// Port of this end.
    virtual std::uint16_t localPort() const = 0;
};
using ConnectionPtr = std::shared_ptr<Connection>;

class Transport {
public:
    using OnConnection = std::function<void(const ConnectionPtr&)>;
    /// An attempt to connect, or a pause. Its end cancels what has not happened yet.
    using Pending = std::shared_ptr<void>;

    virtual ~Transport() = default;
    /// Accepts connections at `at`, or at every local address with the same port if `anyAddress`. Replaces an earlier
    /// address of this transport. Returns `at` with the IP address that the host name stands for. Errors: the system's
    /// message; the transport then listens where it did before.
    virtual Result<std::string> listen(const config::HostPort& at, bool anyAddress, OnConnection onAccept) = 0;
    /// `onDone` gets null if no connection comes about. It may end the attempt.
    virtual Pending dial(const config::HostPort& to, OnConnection onDone) = 0;
    virtual Pending after(std::chrono::milliseconds pause, std::function<void()> then) = 0;
    /// Time since a moment that stays the same.
    virtual std::chrono::microseconds now() const = 0;
};

}  // namespace qs::host
