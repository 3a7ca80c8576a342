// A minimal HTTP/1.1 server for the monitoring endpoints. It answers one GET request per connection, and limits the
// number of connections, their duration and the size of a request.
#pragma once

#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "engine/base/result.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::server {

struct HttpResponse {
    std::string contentType;
    std::string body;
};

class HttpServer {
public:
    /// Receives the request's path without its query, and the connection's socket. Returns nullopt if there is no such
    /// resource.
    using Handler = std::function<std::optional<HttpResponse>(std::string_view path, int socket)>;

    /// The event loop must not run after this object has been destroyed.
    HttpServer(asio::io_context& loop, Handler handler);
    Result<void> listen(const config::HostPort& address);

private:
    struct Connection;

    void accept();
    void serve(const std::shared_ptr<Connection>& connection);
    std::string respondTo(std::string_view request, int socket) const;

    const Handler m_handler;
    asio::ip::tcp::acceptor m_acceptor;
    asio::steady_timer m_retry;
    /// Each connection holds a copy, so the use count is the number of connections plus one.
    const std::shared_ptr<int> m_connectionToken = std::make_shared<int>();
};

}  // namespace qs::server
