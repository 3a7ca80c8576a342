#include "app/gui/ui/frame/playback_controls.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <utility>

#include "app/gui/ui/frame/icon_button.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int TimelineGap = 16;
constexpr int ClockWidth = 84;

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

}  // namespace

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
    : QWidget(parent), m_row(hbox(this, {8, 0, 12, 0}, {})), m_clock(named(new Label(this), name + u"Shown"_s)) {
    setBackgroundRole(QPalette::Window);
    setAutoFillBackground(true);

    m_row->setSpacing(0);
    m_row->addWidget(makeIconButton(name + u"Pause"_s, actions.pause, this));
    m_row->addWidget(makeIconButton(name + u"Previous"_s, actions.previous, this));
    m_row->addWidget(makeIconButton(name + u"Next"_s, actions.next, this));
    m_row->addSpacing(TimelineGap);
    m_row->addWidget(timeline, 1);
    m_row->addWidget(named(makeLiveButton(actions.goLive, this), name + u"Live"_s));
    m_row->addWidget(m_clock);

    m_clock->setAlignment(Qt::AlignCenter);
    m_clock->setAccessibleName(tr("Virtual time"));
    const auto fitClock = [this] {
        m_clock->setFont(boldFont(FontSize::Table));
        m_clock->setFixedWidth(scaled(ClockWidth));
    };
    fitClock();
    onFontChange(this, fitClock);
}

void PlaybackControls::showTime(std::int64_t timeUs) {
    m_clock->setText(tr("%1 s").arg(static_cast<double>(timeUs) / 1e6, 0, 'f', 3));
}

void PlaybackControls::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(0, 0, width(), 1, palette().color(QPalette::Mid));
}

}  // namespace qs::ui

#include "moc_playback_controls.cpp"
