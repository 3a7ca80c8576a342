#include "app/gui/views/playback/time_controls.h"

#include <QAction>
#include <QActionGroup>
#include <QLocale>
#include <QMenu>
#include <QToolButton>
#include <cmath>

#include "app/common/strings/translation.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/playback/caption_controller.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int ClockIntervalMs = 1000;
constexpr int SlowMotionClockIntervalMs = 100;
constexpr int TimelineHeight = 52;
constexpr int SpeedWidth = 108;  ///< Fits the widest speed label and the menu arrow.

}  // namespace

TimeControls::TimeControls(const model::ViewContext& context, const PlaybackController& playback,
                           const CaptionController& captions, QWidget* timeline, QWidget* parent)
    : ui::PlaybackControls(u"time"_s,
                           {.pause = playback.pauseAction(),
                            .previous = captions.backAction(),
                            .next = captions.forwardAction(),
                            .goLive = captions.goToLiveAction()},
                           timeline, parent),
      m_index(context.run.index),
      m_state(context.run.viewState),
      m_live(context.live),
      m_speedButton(ui::makeToolButton(u"timePace"_s, {}, {}, this)),
      m_speedMenu(playback.speedMenu()),
      m_replayMenu(makeReplayMenu(playback.replayActionsAction())) {
    ui::openMenuOnPress(*m_speedButton);
    m_speedButton->setAccessibleDescription(tr("Speed"));
    m_row->addWidget(m_speedButton);

    const auto updateSizes = [this, timeline] {
        timeline->setFixedHeight(ui::scaled(TimelineHeight));
        m_speedButton->setFixedWidth(ui::scaled(SpeedWidth));
    };
    updateSizes();
    ui::onFontChange(this, updateSizes);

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

QMenu* TimeControls::makeReplayMenu(QAction* replayActions) {
    auto* menu = ui::named(new QMenu(this), u"replayMenu"_s);
    auto* choices = new QActionGroup(menu);
    menu->setToolTipsVisible(true);

    const auto add = [&](bool replays, const QString& text, const QString& tip) {
        QAction* choice = ui::addCheckableAction(*menu, text, false, [replayActions, replays] {
            if (replayActions->isChecked() != replays) replayActions->trigger();
        });
        choice->setToolTip(tip);
        choice->setActionGroup(choices);
        connect(menu, &QMenu::aboutToShow, choice,
                [choice, replayActions, replays] { choice->setChecked(replayActions->isChecked() == replays); });
    };
    add(true, tr("Replay my actions"),
        tr("Replay your actions and every election in slow motion. The servers are not slowed down."));
    add(false, tr("Real time"), tr("Always show the present"));
    return menu;
}

bool TimeControls::followsRealProcesses() const {
    const Capabilities& capabilities = m_live.capabilities();
    if (capabilities.hasTimeControl || capabilities.isReadOnly) return false;

    return m_index.isLive() || m_state.isReplayingAction();
}

QString TimeControls::speedButtonText() const {
    const model::SpeedStatus& speed = m_live.speed();
    const SpeedSettings& setting = m_live.speedSetting();
    const bool isRealTime = !m_live.capabilities().hasTimeControl;
    // A backend that runs in real time gives a reason only if its trace has become unavailable.
    if (isRealTime && !speed.reason.empty()) return tr("not updating");
    if (m_showsCatchingUp) return tr("catching up");

    if (followsRealProcesses()) return setting.replaysActions ? tr("slow replay") : tr("real time");
    if (isRealTime) return speedLabel(setting);

    if (m_live.isExternalClientWaiting()) return tr("use real time");
    // Automatic slow motion varies the speed, so show the factor that currently applies.
    const bool isVarying = setting.autoSlowMotion && !setting.manualDelivery && speed.currentSpeed > 0;
    return isVarying ? speedText(speed.currentSpeed) : speedLabel(setting);
}

void TimeControls::refreshSpeed() {
    const model::SpeedStatus& speed = m_live.speed();
    const bool waits = m_live.isExternalClientWaiting();
    m_showsCatchingUp = m_index.extent().isCatchingUp;
    updateSpeedMenu();
    m_speedButton->setText(speedButtonText());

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

/// While an external client waits, the button has no menu, so that a click switches to real time.
void TimeControls::updateSpeedMenu() {
    const bool offersRealTime = m_live.isExternalClientWaiting();
    QMenu* menu = followsRealProcesses() ? m_replayMenu : m_speedMenu;
    if (offersRealTime) menu = nullptr;
    if (menu == m_speedButton->menu()) return;

    m_speedButton->setMenu(menu);
    QPalette colors;
    if (offersRealTime) colors.setColor(QPalette::ButtonText, colors.color(QPalette::Link));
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
