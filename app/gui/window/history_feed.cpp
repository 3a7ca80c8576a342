#include "app/gui/window/history_feed.h"

#include "app/common/strings/translation.h"

namespace qs::window {

namespace {

constexpr int FrameMs = 16;

}  // namespace

HistoryFeed::HistoryFeed(backend::BackendHandle& handle, model::Run& run, model::LiveStatus& live,
                         const backend::HistoryPagerOptions& options)
    : m_handle(handle), m_run(run), m_live(live), m_pager(handle.backend(), options) {
    m_wall.start();
    m_frameTimer.setTimerType(Qt::PreciseTimer);
    m_frameTimer.setInterval(FrameMs);
    connect(&m_frameTimer, &QTimer::timeout, this, &HistoryFeed::updateDisplayTime);

    connect(&m_pager, &backend::HistoryPager::updateReady, this, [this](const HistoryUpdatePtr& update) {
        m_updates.push_back(update);
        m_nextUpdate.start();
    });
    connect(&m_pager, &backend::HistoryPager::problemFound, this, [this](const Text& problem) {
        m_live.appendConsoleLine(translated(problem));
        emit m_live.noticePosted(translated(problem));
    });
    connect(&m_run.viewState, &model::ViewState::cursorChanged, this, [this] {
        callPager([cursor = m_run.viewState.cursor()](backend::HistoryPager& pager) { pager.setCursor(cursor); });
    });

    connect(&handle.backend().timeSignals, &backend::TimeSignals::speedChanged, this,
            [this](double speed, const Text& reason) {
                m_clock.setSpeed(speed, wallUs());
                model::SpeedStatus status = m_live.speed();
                status.currentSpeed = speed;
                status.reason = reason;
                m_live.setSpeed(status);
                updateDisplayTime();
            });
}

void HistoryFeed::callPager(std::function<void(backend::HistoryPager&)> call) {
    m_handle.backend().post([pager = &m_pager, call = std::move(call)] { call(*pager); });
}

void HistoryFeed::applyPendingUpdates() {
    while (!m_updates.empty())
        applyNextUpdate();
}

/// Applies one update and schedules the next for a later event loop iteration. At full speed another update is always
/// waiting, so applying them all at once would starve keyboard and mouse events.
void HistoryFeed::applyNextUpdate() {
    const HistoryUpdatePtr update = std::move(m_updates.front());
    m_updates.pop_front();

    if (m_updates.empty()) {
        m_nextUpdate.stop();
    } else {
        m_nextUpdate.start();
    }

    callPager(&backend::HistoryPager::acknowledge);
    emit updateReady(*update);
    if (m_live.speedSetting().pausesAtCaptions && !update->batch.records.empty())
        m_handle.call(&backend::TimeControl::resumeAfter, m_run.newestSeq());

    m_newestTime = std::max(update->isNewRun ? VirtualTime() : m_newestTime, update->batch.endTime);
    if (update->isNewRun) return resetClock();
    m_clock.onBatchReceived(m_newestTime, wallUs());
    updateDisplayTime();
}

void HistoryFeed::resetClock() {
    m_clock = {};
    m_clock.setSpeed(m_live.speed().currentSpeed, wallUs());
    m_clock.onBatchReceived(m_newestTime, wallUs());
    updateDisplayTime();
}

/// Updates the displayed virtual time. The animation timer runs only while that time advances between trace batches.
void HistoryFeed::updateDisplayTime() {
    m_live.setDisplayTime(m_clock.displayTimeAt(wallUs()));
    if (!m_clock.isExtrapolating()) return m_frameTimer.stop();
    if (!m_frameTimer.isActive()) m_frameTimer.start();
}

}  // namespace qs::window

#include "moc_history_feed.cpp"
