#include "app/gui/views/playback/time_controls.h"

#include <QAction>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <cmath>

#include "app/common/strings/translation.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/segmented_control.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int ClockIntervalMs = 1000;
constexpr int SlowMotionClockIntervalMs = 100;
constexpr int StepWidth = 80;
constexpr int SpeedWidth = 108;  ///< Fits the widest speed label and the menu arrow.

}  // namespace

TimeControls::TimeControls(const model::TraceIndex& index, const model::ViewState& state, const model::LiveStatus& live,
                           const PlaybackController& playback, QWidget* parent)
    : ui::PlaybackControls(u"time"_s, playback.pauseAction(), parent),
      m_index(index),
      m_state(state),
      m_live(live),
      m_step(addButton(u"timeStep"_s, playback.stepAction(), 1)),
      m_speedButton(ui::makeToolButton(u"timePace"_s, {}, {}, this)),
      m_speedMenu(playback.speedMenu()),
      m_replaySwitch(new ui::SegmentedControl(this)) {
    ui::openMenuOnPress(*m_speedButton);
    m_speedButton->setMenu(playback.speedMenu());
    m_row->addWidget(m_speedButton);

    m_replaySwitch->addSegment(
        u"replayActions"_s, tr("Replay my actions"),
        tr("Replay your actions and every election in slow motion. The servers are not slowed down."));
    m_replaySwitch->addSegment(u"showRealTime"_s, tr("Real time"), tr("Always show the present"));
    m_row->addWidget(m_replaySwitch);
    connect(m_replaySwitch, &ui::SegmentedControl::activated, this,
            [action = playback.replayActionsAction()](int segment) {
                if (action->isChecked() != (segment == 0)) action->trigger();
            });

    TimeControls::updateSizes();
    connect(&m_live, &model::LiveStatus::playbackChanged, this, &TimeControls::refreshSpeed);
    connect(m_speedButton, &QToolButton::clicked, playback.realTimeAction(), &QAction::trigger);
    m_throttleTimer.setObjectName(u"clockTimer"_s);
    m_throttleTimer.setSingleShot(true);
    connect(&m_throttleTimer, &QTimer::timeout, this, [this] {
        if (m_isClockStale) refreshTimeSoon();
    });
    connect(&m_index, &model::TraceIndex::updated, this, &TimeControls::refreshTimeSoon);
    connect(&m_live, &model::LiveStatus::refreshRequested, this, &TimeControls::refreshTime);
    connect(&m_index, &model::TraceIndex::cursorChanged, this, &TimeControls::refreshSpeed);
    refreshSpeed();
}

void TimeControls::updateSizes() {
    ui::PlaybackControls::updateSizes();
    m_step->setFixedWidth(ui::scaled(StepWidth));
    m_speedButton->setFixedWidth(ui::scaled(SpeedWidth));
}

/// Returns an empty string if the speed button has nothing to say or to offer.
QString TimeControls::speedButtonText() const {
    const model::SpeedStatus& speed = m_live.speed();
    const SpeedSettings& setting = m_live.speedSetting();
    const bool isRealTime = !m_live.capabilities().hasTimeControl;
    // A backend that runs in real time gives a reason only if its trace has become unavailable.
    if (isRealTime && !speed.reason.empty()) return tr("not updating");
    if (m_showsCatchingUp) return tr("catching up");

    if (isRealTime) {
        const bool isViewingHistory = !m_index.isLive() && !m_state.isReplayingAction();
        return isViewingHistory || m_live.capabilities().isReadOnly ? speedLabel(setting) : QString();
    }

    if (m_live.isExternalClientWaiting()) return tr("use real time");
    // Automatic slow motion varies the speed, so show the factor that currently applies.
    const bool isVarying = setting.autoSlowMotion && !setting.manualDelivery && speed.currentSpeed > 0;
    return isVarying ? speedText(speed.currentSpeed) : speedLabel(setting);
}

void TimeControls::refreshSpeed() {
    const model::SpeedStatus& speed = m_live.speed();
    const bool waits = m_live.isExternalClientWaiting();
    m_showsCatchingUp = m_index.extent().isCatchingUp;
    offerRealTime(waits);

    const QString text = speedButtonText();
    m_speedButton->setText(text);
    m_speedButton->setVisible(!text.isEmpty());
    m_replaySwitch->setVisible(text.isEmpty());
    m_replaySwitch->setCurrentIndex(m_live.speedSetting().replaysActions ? 0 : 1);

    QStringList tip;
    if (waits) tip << tr("An external client is waiting for a response. Click to switch to real time.");
    if (m_live.capabilities().hasTimeControl) {
        const QString now = speedText(speed.currentSpeed);
        tip << (speed.reason.phrase == Phrase{} ? now : tr("%1, %2").arg(now, translated(speed.reason)));
    }
    if (speed.currentSpeed > 0) tip << tr("%1 events/s").arg(QLocale().toString(std::llround(speed.recordsPerSecond)));
    m_speedButton->setToolTip(tip.join(u'\n'));
    refreshTime();
}

/// If `offered` is true, clicking the speed button switches to real time instead of opening the speed menu.
void TimeControls::offerRealTime(bool offered) {
    if (offered == (m_speedButton->menu() == nullptr)) return;
    m_speedButton->setMenu(offered ? nullptr : m_speedMenu);
    QPalette colors;
    if (offered) colors.setColor(QPalette::ButtonText, colors.color(QPalette::Link));
    m_speedButton->setPalette(colors);
}

void TimeControls::refreshTimeSoon() {
    if (m_showsCatchingUp != m_index.extent().isCatchingUp) refreshSpeed();
    m_isClockStale = true;
    if (m_live.speedSetting().paused) return refreshTime();
    if (m_throttleTimer.isActive()) return;
    refreshTime();
    const double speed = m_live.speed().currentSpeed;
    m_throttleTimer.start(speed > 0 && speed < 1 ? SlowMotionClockIntervalMs : ClockIntervalMs);
}

void TimeControls::refreshTime() {
    m_isClockStale = false;
    showTime(m_index.now().us);

    const Capabilities& capabilities = m_live.capabilities();
    if (capabilities.hasTimeControl) return clockLabel().setToolTip(tr("Virtual time of the ensemble"));
    clockLabel().setToolTip(capabilities.isReadOnly ? tr("Time since the run started")
                                                    : tr("Time since the servers started"));
}

}  // namespace qs::views

#include "moc_time_controls.cpp"
