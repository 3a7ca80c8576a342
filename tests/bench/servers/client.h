// A blocking ZooKeeper client for the benchmarks, and helpers that build requests.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::bench {

using Clock = std::chrono::steady_clock;

/// Sends a four-letter word. Returns the response, or an empty string if none arrives within a second.
std::string fourLetterWord(std::uint16_t port, std::string_view word);

/// A session on one blocking socket. No function throws. If a receive fails or times out, the connection is closed.
class Client {
public:
    Client() = default;
    ~Client();
    Client(Client&& other) noexcept;
    Client& operator=(Client&& other) noexcept;

    /// Opens a new session. `timeout` applies to connecting and to each later response. Returns false if the server
    /// does not accept the session in time.
    bool connect(std::uint16_t port, std::chrono::milliseconds timeout);
    bool connected() const { return m_socket >= 0; }
    int socket() const { return m_socket; }
    void close();

    /// Returns false if the request cannot be sent.
    bool send(const codec::Request& request);
    /// Returns the error code of the next reply, skipping watch notifications. Returns nullopt if the connection
    /// breaks, the timeout expires, or a reply is malformed.
    std::optional<tree::ErrorCode> receiveReply();
    /// Waits for the next watch notification, skipping replies. Returns false in the cases where receiveReply() returns
    /// nullopt.
    bool waitForNotification();
    /// Sends the request and returns the result of receiveReply().
    std::optional<tree::ErrorCode> call(const codec::Request& request);

private:
    std::optional<std::string> frame();

    int m_socket = -1;
    std::int32_t m_xid = 0;
    codec::FrameReader m_in;
};

/// Time and port of the first write that received a response.
struct FirstWrite {
    Clock::time_point at;
    std::uint16_t port = 0;
};
/// Retries a write to `path` on all ports in parallel until a server responds. The znode need not exist. Returns
/// nullopt if no server responds within `timeout`.
std::optional<FirstWrite> firstWrite(const std::vector<std::uint16_t>& ports, const std::string& path,
                                     std::chrono::milliseconds timeout);

codec::Request createRequest(const std::string& path, std::size_t bytes);
codec::Request setRequest(const std::string& path, std::size_t bytes);
codec::Request getRequest(const std::string& path, bool watch = false);

}  // namespace qs::bench
