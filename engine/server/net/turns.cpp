#include "engine/server/net/turns.h"

#include <algorithm>
#include <utility>

namespace qs::host {

Turns::Turns(asio::io_context& loop, Clock::duration maxHold, Calls calls)
    : m_timer(loop), m_maxHold(maxHold), m_calls(std::move(calls)) {}

void Turns::hold(bool on) {
    if (!on) {
        m_holdBegin.reset();
    } else if (!m_holdBegin) {
        m_holdBegin = m_calls.now();
    }
    m_isHeld = on && m_calls.now() - *m_holdBegin < m_maxHold;
}

void Turns::hurry(bool on) {
    if (on != m_roundBegin.has_value()) m_roundBegin = on ? std::optional(m_calls.now()) : std::nullopt;
}

void Turns::spend(Clock::duration time) {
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
    m_calls.others();
    m_calls.flush();
    m_isPlanned = false;
    const Clock::time_point begin = m_calls.now();
    const Clock::time_point end = begin + (begin - m_roundBegin.value_or(begin));
    work();
    while (m_roundBegin) {
        m_calls.flush();  // sending is most of the work for events, so it counts for this turn
        if (m_calls.now() >= end) break;
        work();
    }
    if (m_roundBegin) m_roundBegin = m_calls.now();
}

void Turns::work() {
    m_spent = {};
    for (const Work& each : m_calls.works)
        if (each()) soon();
    std::rotate(m_calls.works.begin(), m_calls.works.begin() + 1, m_calls.works.end());
}

}  // namespace qs::host
