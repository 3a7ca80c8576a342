// The network interface used by ElectionConnectionManager. It is implemented over TCP in a server process
// (socket_transport.h), and in virtual time by the operator fuzzer (tests/operator_fuzz/operator_fuzz.h).
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::server {

/// One end of a connection. It delivers data as it arrives and buffers writes until flush().
class Connection {
public:
    using OnBytes = std::function<void(std::string_view)>;
    using OnEnd = std::function<void(const std::string& reason)>;

    virtual ~Connection() = default;
    /// Starts reading. `onEnd` is called at most once, when the peer closes or the connection fails, but not after
    /// close() or closeGracefully(). Calling start() again replaces both callbacks.
    virtual void start(OnBytes onBytes, OnEnd onEnd) = 0;
    /// Sets a callback that runs whenever the write queue becomes empty.
    virtual void setDrainedCallback(std::function<void()> f) = 0;
    /// Buffers bytes until flush(). They are never sent earlier, even if a write is in progress.
    virtual void write(std::string_view bytes) = 0;
    virtual void flush() = 0;
    /// Returns the number of unsent bytes, including buffered ones.
    virtual std::size_t unsentBytes() const = 0;
    /// Pauses reading and delivery while `on` is true. Does not invoke any callback.
    virtual void setReadPaused(bool on) = 0;
    /// Delays all data read from now on by the duration `by`. With a delay of 0, data is delivered immediately, unless
    /// earlier data is still delayed.
    virtual void setReadDelay(std::chrono::microseconds by) = 0;
    /// Closes the connection immediately and releases all callbacks without running them.
    virtual void close() = 0;
    /// Closes the connection gracefully. Delivery stops, and the connection closes once the peer has accepted all data
    /// or stops making progress.
    virtual void closeGracefully() = 0;

    /// Returns the peer's IP address as text.
    virtual const std::string& peerAddress() const = 0;
    virtual std::uint16_t peerPort() const = 0;
    virtual std::uint16_t localPort() const = 0;
};
using ConnectionPtr = std::shared_ptr<Connection>;

class Transport {
public:
    using OnConnection = std::function<void(const ConnectionPtr&)>;
    /// A handle to a connection attempt or a timer. Destroying it cancels the operation.
    using OperationHandle = std::shared_ptr<void>;

    virtual ~Transport() = default;
    /// Listens on `at`, or on all local addresses with that port if `anyAddress` is true, replacing any previous
    /// address. Returns `at` with the host name resolved to an IP address. On error, the transport keeps its previous
    /// address.
    virtual Result<std::string> listen(const config::HostPort& at, bool anyAddress, OnConnection onAccept) = 0;
    /// Connects to `to`. On failure, `onDone` receives null. `onDone` may destroy the handle.
    virtual OperationHandle dial(const config::HostPort& to, OnConnection onDone) = 0;
    virtual OperationHandle startTimer(std::chrono::milliseconds pause, std::function<void()> then) = 0;
    /// Returns the monotonic time.
    virtual std::chrono::microseconds now() const = 0;
};

}  // namespace qs::server
