#include "engine/host/turns.h"

#include <algorithm>
#include <utility>

namespace qs::host {

Turns::Turns(asio::io_context& loop, std::function<void()> others, std::vector<Work> works)
    : m_timer(loop), m_others(std::move(others)), m_works(std::move(works)) {}

void Turns::spend(std::chrono::steady_clock::duration time) {
    m_spent += time;
    if (!hasTime()) soon();
}

void Turns::endRound() {
    if (hasTime()) m_spent = {};
}

/// A timer fires only after the loop has asked the system for input, which a posted function need not wait for.
void Turns::soon() {
    if (std::exchange(m_isPlanned, true)) return;
    m_timer.expires_after({});
    m_timer.async_wait([this](const asio::error_code& error) {
        if (!error) take();
    });
}

void Turns::take() {
    m_others();
    m_isPlanned = false;
    m_spent = {};
    for (const Work& work : m_works)
        if (work()) soon();
    std::rotate(m_works.begin(), m_works.begin() + 1, m_works.end());
}

}  // namespace qs::host
