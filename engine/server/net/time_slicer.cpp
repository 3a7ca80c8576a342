#include "engine/server/net/time_slicer.h"

#include <algorithm>
#include <utility>

namespace qs::server {

TimeSlicer::TimeSlicer(asio::io_context& loop, Clock::duration maxHold, Callbacks callbacks)
    : m_timer(loop), m_maxHold(maxHold), m_callbacks(std::move(callbacks)) {}

void TimeSlicer::holdInput(bool on) {
    if (!on) {
        m_holdBegin.reset();
    } else if (!m_holdBegin) {
        m_holdBegin = m_callbacks.now();
    }
    m_isHeld = on && m_callbacks.now() - *m_holdBegin < m_maxHold;
}

void TimeSlicer::setUrgentMode(bool on) {
    if (on != m_roundBegin.has_value()) m_roundBegin = on ? std::optional(m_callbacks.now()) : std::nullopt;
}

void TimeSlicer::chargeTime(Clock::duration time) {
    m_spent += time;
    if (!hasTimeLeft()) schedule();
}

void TimeSlicer::endIteration() {
    if (hasTimeLeft()) m_spent = {};
}

/// Uses a timer instead of asio::post(), because a timer fires only after the event loop has polled for input.
void TimeSlicer::schedule() {
    if (std::exchange(m_isScheduled, true)) return;
    m_timer.expires_after({});
    m_timer.async_wait([this](const asio::error_code& error) {
        if (!error) runSlice();
    });
}

void TimeSlicer::runSlice() {
    m_callbacks.serveClients();
    m_callbacks.flush();
    m_isScheduled = false;
    const Clock::time_point begin = m_callbacks.now();
    const Clock::time_point end = begin + (begin - m_roundBegin.value_or(begin));
    runTasks();
    while (m_roundBegin) {
        m_callbacks.flush();  // sending is most of the cost of watch events, so it counts toward this slice
        if (m_callbacks.now() >= end) break;
        runTasks();
    }
    if (m_roundBegin) m_roundBegin = m_callbacks.now();
}

void TimeSlicer::runTasks() {
    m_spent = {};
    for (const Task& each : m_callbacks.tasks)
        if (each()) schedule();
    std::rotate(m_callbacks.tasks.begin(), m_callbacks.tasks.begin() + 1, m_callbacks.tasks.end());
}

}  // namespace qs::server
