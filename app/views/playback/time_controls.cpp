#include "app/views/playback/time_controls.h"

#include <QAction>
#include <QEvent>
#include <QGridLayout>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <cmath>

#include "app/model/store/text.h"
#include "app/ui/style/type.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int PauseWidth = 112;
constexpr int StepWidth = 88;
constexpr int PaceWidth = 100;  ///< the widest pace has an arrow beside it
constexpr int Gap = 8;

}  // namespace

TimeControls::TimeControls(const TraceIndex& index, const LiveFacts& live, const Transport& transport, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_live(live),
      m_pause(makeButton(transport.pauseAction())),
      m_step(makeButton(transport.stepAction())),
      m_time(new Label(this)),
      m_pace(new QToolButton(this)),
      m_paces(transport.paceMenu()) {
    m_pause->setObjectName(u"timePause"_s);
    m_step->setObjectName(u"timeStep"_s);
    m_time->setObjectName(u"timeShown"_s);
    m_time->setAlignment(Qt::AlignCenter);
    m_time->setAccessibleName(tr("Virtual time"));
    m_pace->setObjectName(u"timePace"_s);
    m_pace->setAutoRaise(true);
    m_pace->setPopupMode(QToolButton::InstantPopup);
    m_pace->setMenu(transport.paceMenu());
    m_pace->setFocusPolicy(Qt::TabFocus);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(Gap);
    grid->setVerticalSpacing(4);
    grid->addWidget(m_pause, 0, 0);
    grid->addWidget(m_step, 0, 1);
    grid->addWidget(m_time, 1, 0);
    grid->addWidget(m_pace, 1, 1);
    dress();
    connect(&m_live, &LiveFacts::timeChanged, this, &TimeControls::refreshPace);
    connect(m_pace, &QToolButton::clicked, transport.realTimeAction(), &QAction::trigger);
    m_second.setSingleShot(true);
    m_second.setInterval(1000);
    connect(&m_second, &QTimer::timeout, this, [this] {
        if (m_isOld) refreshTimeSoon();
    });
    connect(&m_index, &TraceIndex::updated, this, &TimeControls::refreshTimeSoon);
    connect(&m_live, &LiveFacts::refreshAsked, this, &TimeControls::refreshTime);
    connect(&m_index, &TraceIndex::momentChanged, this, &TimeControls::refreshTime);
    refreshPace();
}

QPushButton* TimeControls::makeButton(QAction* action) {
    auto* button = new QPushButton(this);
    button->setFocusPolicy(Qt::TabFocus);
    const auto refresh = [button, action] {
        button->setIcon(action->icon());
        button->setText(action->iconText());
        button->setToolTip(action->toolTip());
        button->setEnabled(action->isEnabled());
    };
    connect(action, &QAction::changed, button, refresh);
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    refresh();
    return button;
}

void TimeControls::dress() {
    m_pause->setFixedWidth(scaled(PauseWidth));
    m_step->setFixedWidth(scaled(StepWidth));
    m_time->setFont(typeFont(Type::Table, true));
    m_time->setFixedWidth(scaled(PauseWidth));
    m_pace->setFixedWidth(scaled(PaceWidth));
}

void TimeControls::refreshPace() {
    const Speed& speed = m_live.speed();
    const bool waits = m_live.outsideWaits();
    m_pace->setText(m_live.isRealTime() ? tr("real time") : waits ? tr("to real time") : paceText(m_live.pace()));
    offerRealTime(waits);
    m_pace->setEnabled(!m_live.isRealTime());
    QStringList tip;
    if (waits)
        tip << tr("A program outside waits for its answer. A click lets time run as fast as it does for the program.");
    if (!m_live.isRealTime()) {
        const QString now = speedText(speed.inForce);
        tip << (speed.why.phrase == Phrase{} ? now : tr("%1, %2").arg(now, inWindowLanguage(speed.why)));
    }
    if (speed.inForce > 0) tip << tr("%1 events/s").arg(QLocale().toString(std::llround(speed.records)));
    m_pace->setToolTip(tip.join(u'\n'));
    refreshTime();
}

/// The menu then opens from the menu of the ensemble alone.
void TimeControls::offerRealTime(bool offered) {
    if (offered == (m_pace->menu() == nullptr)) return;
    m_pace->setMenu(offered ? nullptr : m_paces);
    QPalette colours;
    if (offered) colours.setColor(QPalette::ButtonText, colours.color(QPalette::Link));
    m_pace->setPalette(colours);
}

void TimeControls::refreshTimeSoon() {
    m_isOld = true;
    if (m_live.pace().paused) return refreshTime();
    if (m_second.isActive()) return;
    refreshTime();
    m_second.start();
}

/// Shows tenths while time runs, because more could not be read, and thousandths while it stands.
void TimeControls::refreshTime() {
    const bool stands = m_live.pace().paused || !m_index.isLive();
    const double seconds = static_cast<double>(m_index.now().us) / 1e6;
    m_isOld = false;
    m_time->setText(tr("%1 s").arg(seconds, 0, 'f', stands ? 3 : 1));
    m_time->setToolTip(m_live.isRealTime() ? tr("Since the servers were started") : tr("Virtual time of the ensemble"));
}

void TimeControls::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) dress();
}

}  // namespace qs::app

#include "moc_time_controls.cpp"
