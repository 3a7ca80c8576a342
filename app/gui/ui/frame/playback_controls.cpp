#include "app/gui/ui/frame/playback_controls.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <utility>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int TimelineGap = 12;
constexpr int ClockWidth = 100;
constexpr int SpeedWidth = 96;  ///< Fits the widest name of a speed and the menu arrow.

/// Creates a button that is visible only while `action` is enabled, and keeps its space meanwhile.
QPushButton* makeLiveButton(QAction* action, QWidget* parent) {
    auto* button = new QPushButton(parent);
    button->setFocusPolicy(Qt::TabFocus);
    keepSpaceWhenHidden(*button);

    const auto refresh = [button, action] {
        button->setText(action->iconText());
        button->setToolTip(action->toolTip());
        button->setVisible(action->isEnabled());
    };
    QObject::connect(action, &QAction::changed, button, refresh);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    refresh();
    return button;
}

QToolButton* makeSkipButton(const QString& name, QAction* action, QWidget* parent) {
    QToolButton* button = makeToolButton(name, {}, {}, parent);
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setDefaultAction(action);
    return button;
}

QToolButton* makeSpeedButton(const QString& name, QMenu* menu, QWidget* parent) {
    QToolButton* button = makeToolButton(name, menu->menuAction()->iconText(), {}, parent);
    button->setAccessibleDescription(PlaybackControls::tr("Speed"));
    button->setMenu(menu);
    openMenuOnPress(*button);
    QObject::connect(menu->menuAction(), &QAction::changed, button,
                     [button, menu] { button->setText(menu->menuAction()->iconText()); });
    return button;
}

}  // namespace

QAction* makeSkipAction(QObject* parent) {
    auto* action = new QAction(lineIcon(Icon::Skip), PlaybackControls::tr("S&kip to the result"), parent);
    action->setIconText(PlaybackControls::tr("Skip"));
    action->setShortcut(QKeySequence(u"Alt+End"_s));
    action->setToolTip(PlaybackControls::tr("Go to the result of the current action (Alt+End)"));
    return action;
}

void PauseAction::setState(State state, const QString& toolTip) {
    const bool paused = state == State::Paused;
    const bool waiting = state == State::Waiting;
    QString defaultTip = paused ? tr("Resume virtual time (Space)") : tr("Pause virtual time (Space)");
    if (waiting)
        defaultTip = tr("Virtual time is stopped while you read or answer. Click to keep it paused afterward (Space).");
    setToolTip(toolTip.isEmpty() ? defaultTip : toolTip);

    // Skip redundant updates, because setting an icon always repaints the button.
    if (std::exchange(m_state, state) == state) return;

    if (state == State::Stopped) {
        setText(tr("&Play"));
        setIconText(tr("Play"));
        return setIcon(lineIcon(Icon::Resume));
    }

    if (paused) {
        setText(tr("Resu&me"));
        setIconText(tr("Resume"));
        return setIcon(lineIcon(Icon::Resume));
    }

    setText(tr("&Pause"));
    setIconText(waiting ? tr("Waiting") : tr("Pause"));
    setIcon(lineIcon(waiting ? Icon::Clock : Icon::Pause));
}

PlaybackControls::PlaybackControls(const QString& name, const Actions& actions, QWidget* timeline, QWidget* parent)
    : QWidget(parent), m_clock(named(new Label(this), name + u"Shown"_s)) {
    setBackgroundRole(QPalette::Window);
    setAutoFillBackground(true);

    QHBoxLayout* row = hbox(this, {8, 0, 12, 0}, {});
    row->setSpacing(0);
    row->addWidget(makeIconButton(name + u"Pause"_s, actions.pause, this));
    row->addWidget(makeIconButton(name + u"Previous"_s, actions.previous, this));
    row->addWidget(makeIconButton(name + u"Next"_s, actions.next, this));
    row->addWidget(makeSkipButton(name + u"Skip"_s, actions.skip, this));
    row->addSpacing(TimelineGap);
    row->addWidget(timeline, 1);
    row->addWidget(named(makeLiveButton(actions.goLive, this), name + u"Live"_s));
    row->addWidget(m_clock);
    m_speed = makeSpeedButton(name + u"Pace"_s, actions.speed, this);
    row->addWidget(m_speed);

    m_clock->setAlignment(Qt::AlignCenter);
    m_clock->setAccessibleName(tr("Virtual time"));
    followFont(this, [this] {
        m_clock->setFont(boldFont(FontSize::Table));
        m_clock->setFixedWidth(scaled(ClockWidth));
        m_speed->setFixedWidth(scaled(SpeedWidth));
    });
    addEdgeLine(this, Qt::TopEdge);
}

void PlaybackControls::showTime(std::int64_t timeUs) {
    m_clock->setText(tr("%1 s").arg(static_cast<double>(timeUs) / 1e6, 0, 'f', 3));
}

}  // namespace qs::ui

#include "moc_playback_controls.cpp"
