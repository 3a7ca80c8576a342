// Polls an event loop's connections for readability. It uses its own epoll set and registers each connection once,
// whereas Asio would register it again before every wait.
#pragma once

#include <asio/any_io_executor.hpp>
#include <asio/execution_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <functional>
#include <memory>
#include <vector>

namespace qs::server {

class ReadPoller : public asio::execution_context::service {
public:
    class Reader {
    public:
        virtual ~Reader() = default;
        /// Called once per round while data or end of stream is available. A round is one epoll_wait() call plus the
        /// callbacks for its results.
        virtual void onReadable() = 0;
    };

    static asio::execution_context::id id;
    static ReadPoller& of(const asio::any_io_executor& loop);
    explicit ReadPoller(asio::execution_context& loop);

    /// Starts watching `descriptor` and keeps `reader` alive until remove(). Returns false on failure.
    bool add(int descriptor, std::shared_ptr<Reader> reader);
    /// Stops watching `descriptor`. Must be called before it is closed.
    void remove(int descriptor);
    /// Calls `f` once all readers of the current round have been called. If no round is in progress, returns false and
    /// never calls `f`.
    bool runAfterPollRound(const std::function<void()>& f);

private:
    void shutdown() override;
    void wait();
    void serve();

    asio::posix::stream_descriptor m_set;
    std::vector<std::shared_ptr<Reader>> m_readers;  ///< indexed by descriptor
    std::vector<std::function<void()>> m_after;
    std::vector<std::function<void()>> m_due;
    bool m_serving = false;
};

}  // namespace qs::server
