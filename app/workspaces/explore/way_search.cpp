#include "app/workspaces/explore/way_search.h"

#include <utility>

namespace qs::app {

WaySearch::WaySearch() : m_thread([this](const std::stop_token& ends) { work(ends); }) {}

WaySearch::~WaySearch() {
    cancel();
}

void WaySearch::begin(const explorer::PaxosCoach& coach) {
    cancel();
    {
        const std::lock_guard lock(m_mutex);
        m_stop = {};
        m_coach = coach;
    }
    m_begun.notify_one();
}

void WaySearch::cancel() {
    const std::lock_guard lock(m_mutex);
    m_stop.request_stop();
    m_coach.reset();
    m_result.reset();
}

std::optional<WaySearch::Way> WaySearch::result() const {
    const std::lock_guard lock(m_mutex);
    return m_result;
}

void WaySearch::work(const std::stop_token& ends) {
    std::unique_lock lock(m_mutex);
    while (m_begun.wait(lock, ends, [this] { return m_coach.has_value(); })) {
        const explorer::PaxosCoach coach = *std::exchange(m_coach, {});
        const std::stop_token stop = m_stop.get_token();
        lock.unlock();
        Way way = coach.solve(stop);
        lock.lock();
        if (!stop.stop_requested()) m_result = std::move(way);
    }
}

}  // namespace qs::app
