#include "engine/server/net/read_poller.h"

#include <sys/epoll.h>

#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

namespace qs::server {

namespace {

constexpr std::size_t MaxEventsPerRound = 128;

asio::io_context& ioContext(asio::execution_context& loop) {
    return static_cast<asio::io_context&>(loop);
}

}  // namespace

asio::execution_context::id ReadPoller::id;

ReadPoller& ReadPoller::of(const asio::any_io_executor& loop) {
    return asio::use_service<ReadPoller>(asio::query(loop, asio::execution::context));
}

ReadPoller::ReadPoller(asio::execution_context& loop) : service(loop), m_set(ioContext(loop)) {
    const int set = ::epoll_create1(EPOLL_CLOEXEC);
    if (set < 0) throw std::system_error(errno, std::system_category(), "epoll_create1");
    m_set.assign(set);
    wait();
}

void ReadPoller::shutdown() {
    asio::error_code ignored;
    m_set.close(ignored);
    m_after.clear();
    // Empty m_readers first, because a reader's destructor may call remove()
    const auto readers = std::exchange(m_readers, {});
}

bool ReadPoller::add(int descriptor, std::shared_ptr<Reader> reader) {
    const auto at = static_cast<std::size_t>(descriptor);
    if (m_readers.size() <= at) m_readers.resize(at + 1);
    epoll_event interest{};
    interest.events = EPOLLIN;
    interest.data.fd = descriptor;
    if (::epoll_ctl(m_set.native_handle(), EPOLL_CTL_ADD, descriptor, &interest) != 0) return false;
    m_readers[at] = std::move(reader);
    return true;
}

void ReadPoller::remove(int descriptor) {
    const auto at = static_cast<std::size_t>(descriptor);
    if (at >= m_readers.size() || !m_readers[at]) return;
    ::epoll_ctl(m_set.native_handle(), EPOLL_CTL_DEL, descriptor, nullptr);
    m_readers[at].reset();
}

bool ReadPoller::runAfterPollRound(const std::function<void()>& f) {
    if (m_serving) m_after.push_back(f);
    return m_serving;
}

void ReadPoller::wait() {
    m_set.async_wait(asio::posix::stream_descriptor::wait_read, [this](const asio::error_code& error) {
        if (error) return;
        serve();
        wait();
    });
}

void ReadPoller::serve() {
    std::array<epoll_event, MaxEventsPerRound> events;
    const int count = ::epoll_wait(m_set.native_handle(), events.data(), static_cast<int>(events.size()), 0);
    m_serving = true;
    for (int i = 0; i < count; ++i) {
        // An earlier callback in this poll round may have removed this descriptor's reader. If a new connection has
        // reused the descriptor, the new reader is called and may find nothing to read.
        const auto at = static_cast<std::size_t>(events.at(static_cast<std::size_t>(i)).data.fd);
        if (const std::shared_ptr<Reader> reader = m_readers[at]) reader->onReadable();
    }
    m_serving = false;
    std::swap(m_due, m_after);
    for (const std::function<void()>& f : m_due)
        f();
    m_due.clear();
}

}  // namespace qs::server
