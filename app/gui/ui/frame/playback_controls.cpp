#include "app/gui/ui/frame/playback_controls.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <utility>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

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

PlaybackControls::PlaybackControls(const QString& name, QAction* pause, QWidget* parent)
    : QWidget(parent),
      m_row(new QHBoxLayout(this)),
      m_pause(addButton(name + u"Pause"_s, pause, 0)),
      m_clock(new Label(this)) {
    m_clock->setObjectName(name + u"Shown"_s);
    m_clock->setAlignment(Qt::AlignCenter);
    m_clock->setAccessibleName(tr("Virtual time"));

    m_row->setContentsMargins(12, 0, 0, 0);
    m_row->setSpacing(6);
    m_row->addWidget(m_clock);

    PlaybackControls::updateSizes();
    onFontChange(this, [this] { updateSizes(); });
}

void PlaybackControls::showTime(std::int64_t timeUs) {
    m_clock->setText(tr("%1 s").arg(static_cast<double>(timeUs) / 1e6, 0, 'f', 3));
}

QPushButton* PlaybackControls::addButton(const QString& name, QAction* action, int column) {
    auto* button = new QPushButton(this);
    m_row->insertWidget(column, button);
    button->setObjectName(name);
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

void PlaybackControls::updateSizes() {
    m_pause->setFixedWidth(scaled(96));
    m_clock->setFont(boldFont(FontSize::Table));
    m_clock->setFixedWidth(scaled(80));
}

}  // namespace qs::ui

#include "moc_playback_controls.cpp"
