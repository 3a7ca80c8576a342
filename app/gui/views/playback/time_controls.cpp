#include "app/gui/views/playback/time_controls.h"

#include <QLabel>
#include <QLocale>
#include <QToolButton>
#include <cmath>

#include "app/common/strings/formatting.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/playback/caption_controller.h"
#include "app/gui/views/playback/speed_menu.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int ClockIntervalMs = 1000;
constexpr int SlowMotionClockIntervalMs = 100;
constexpr int TimelineHeight = 52;

}  // namespace

TimeControls::TimeControls(const model::ViewContext& context, const PlaybackController& playback,
                           const CaptionController& captions, QWidget* timeline, QWidget* parent)
    : ui::PlaybackControls(u"time"_s,
                           {.pause = playback.pauseAction(),
                            .previous = captions.backAction(),
                            .next = captions.forwardAction(),
                            .skip = playback.skipAction(),
                            .goLive = captions.goToLiveAction(),
                            .speed = playback.speedMenu()},
                           timeline, parent),
      m_index(context.run.index),
      m_state(context.run.viewState),
      m_live(context.live) {
    ui::followFont(this, [timeline] { timeline->setFixedHeight(ui::scaled(TimelineHeight)); });

    connect(&m_live, &model::LiveStatus::playbackChanged, this, &TimeControls::refreshSpeed);
    m_throttleTimer.setObjectName(u"clockTimer"_s);
    m_throttleTimer.setSingleShot(true);
    connect(&m_throttleTimer, &QTimer::timeout, this, [this] {
        if (m_isClockStale) refreshTimeSoon();
    });
    connect(&m_index, &model::TraceIndex::updated, this, &TimeControls::refreshTimeSoon);
    connect(&m_live, &model::LiveStatus::refreshRequested, this, &TimeControls::refreshTime);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, &TimeControls::refreshTime);
    connect(&m_state, &model::ViewState::debuggingChanged, this, &TimeControls::refreshTime);
    refreshSpeed();
}

void TimeControls::refreshSpeed() {
    const model::SpeedStatus& speed = m_live.speed();
    const Capabilities& capabilities = m_live.capabilities();

    QStringList tip;
    if (capabilities.hasTimeControl) {
        const QString now = speedText(speed.currentSpeed);
        tip << (speed.reason.empty() ? now : tr("%1, %2").arg(now, translated(speed.reason)));
    } else if (!capabilities.isReadOnly) {
        tip << tr("The speed of replays. The servers always run in real time.");
    }
    if (speed.currentSpeed > 0) tip << tr("%1 events/s").arg(QLocale().toString(std::llround(speed.recordsPerSecond)));
    speedButton().setToolTip(tip.join(u'\n'));
    refreshTime();
}

void TimeControls::refreshTimeSoon() {
    m_isClockStale = true;
    if (m_live.speedSetting().paused) return refreshTime();
    if (m_throttleTimer.isActive()) return;
    refreshTime();
    const double speed = m_live.speed().currentSpeed;
    m_throttleTimer.start(speed > 0 && speed < 1 ? SlowMotionClockIntervalMs : ClockIntervalMs);
}

void TimeControls::refreshTime() {
    m_isClockStale = false;
    const Capabilities& capabilities = m_live.capabilities();

    // A backend that runs in real time gives a reason only if its trace has become unavailable.
    if (!capabilities.hasTimeControl && !m_live.speed().reason.empty()) {
        clockLabel().setText(tr("not updating"));
    } else if (m_index.extent().isCatchingUp) {
        clockLabel().setText(tr("catching up"));
    } else if (m_state.isDebugging() && m_index.extent().startUnixMs != 0) {
        clockLabel().setText(timeText(m_index.now(), m_index.extent().startUnixMs));
        return clockLabel().setToolTip({});
    } else {
        showTime(m_index.now().us);
    }

    if (capabilities.hasTimeControl) return clockLabel().setToolTip(tr("Virtual time of the ensemble"));
    clockLabel().setToolTip(capabilities.isReadOnly ? tr("Time since the run started")
                                                    : tr("Time since the servers started"));
}

}  // namespace qs::views

#include "moc_time_controls.cpp"
