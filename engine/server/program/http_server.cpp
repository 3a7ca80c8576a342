#include "engine/server/program/http_server.h"

#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include "engine/base/format.h"

namespace qs::server {

struct HttpServer::Connection {
    asio::ip::tcp::socket socket;
    asio::steady_timer deadline;
    std::shared_ptr<int> token;
    std::string bytes = {};  ///< the request, and then the response
};

HttpServer::HttpServer(asio::io_context& loop, Handler handler)
    : m_handler(std::move(handler)), m_acceptor(loop), m_retry(loop) {}

Result<void> HttpServer::listen(const config::HostPort& address) {
    try {
        const auto found = asio::ip::tcp::resolver(m_acceptor.get_executor()).resolve(address.host, "");
        m_acceptor =
            asio::ip::tcp::acceptor(m_acceptor.get_executor(), {found.begin()->endpoint().address(), address.port});
    } catch (const asio::system_error& error) {
        return Error{{}, error.code().message()};
    }
    accept();
    return {};
}

void HttpServer::accept() {
    m_acceptor.async_accept([this](const asio::error_code& error, asio::ip::tcp::socket socket) {
        constexpr long MaxConnections = 16;
        if (error == asio::error::operation_aborted) return;
        if (error) {  // The process may be out of descriptors, so an immediate retry would spin.
            m_retry.expires_after(std::chrono::milliseconds(100));
            return m_retry.async_wait([this](const asio::error_code& canceled) {
                if (!canceled) accept();
            });
        }
        if (m_connectionToken.use_count() <= MaxConnections)
            serve(std::make_shared<Connection>(
                Connection{std::move(socket), asio::steady_timer(m_acceptor.get_executor()), m_connectionToken}));
        accept();
    });
}

void HttpServer::serve(const std::shared_ptr<Connection>& connection) {
    constexpr std::size_t MaxRequestBytes = 16 << 10;
    connection->deadline.expires_after(std::chrono::seconds(10));
    connection->deadline.async_wait([weak = std::weak_ptr(connection)](asio::error_code error) {
        if (const auto late = weak.lock(); late && !error) late->socket.close(error);
    });
    const auto onRequest = [this, connection](const asio::error_code& error, std::size_t) {
        if (error) return;
        connection->bytes = respondTo(connection->bytes, connection->socket.native_handle());
        asio::async_write(connection->socket, asio::buffer(connection->bytes),
                          [connection](const asio::error_code&, std::size_t) {});
    };
    asio::async_read_until(connection->socket, asio::dynamic_buffer(connection->bytes, MaxRequestBytes), "\r\n\r\n",
                           onRequest);
}

std::string HttpServer::respondTo(std::string_view request, int socket) const {
    constexpr std::string_view Method = "GET ";
    const bool isGet = request.starts_with(Method);
    const std::string_view target = request.substr(Method.size());  // A request has at least four bytes.
    const auto found = isGet ? m_handler(target.substr(0, target.find_first_of(" ?\r")), socket) : std::nullopt;
    const char* status = found ? "200 OK" : isGet ? "404 Not Found" : "405 Method Not Allowed";
    const HttpResponse response = found.value_or(HttpResponse{"text/plain", fmt::format("{}\n", status)});
    return fmt::format(
        "HTTP/1.1 {}\r\nAllow: GET\r\nConnection: close\r\nContent-Type: {}\r\nContent-Length: {}\r\n\r\n{}", status,
        response.contentType, response.body.size(), response.body);
}

}  // namespace qs::server
