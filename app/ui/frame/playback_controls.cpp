#include "app/ui/frame/playback_controls.h"

#include <QEvent>
#include <QGridLayout>
#include <QPushButton>
#include <utility>

#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

void PauseAction::setPaused(bool paused, const QString& toolTip) {
    const QString defaultTip = paused ? tr("Resume virtual time (Space)") : tr("Pause virtual time (Space)");
    setToolTip(toolTip.isEmpty() ? defaultTip : toolTip);
    // Skip redundant updates, because setting an icon always repaints the button.
    if (std::exchange(m_paused, paused) == paused) return;
    setText(paused ? tr("Resu&me") : tr("&Pause"));
    setIconText(paused ? tr("Resume") : tr("Pause"));
    setIcon(lineIcon(paused ? Icon::Resume : Icon::Pause));
}

PlaybackControls::PlaybackControls(const QString& name, QAction* pause, QWidget* parent)
    : QWidget(parent),
      m_grid(new QGridLayout(this)),
      m_pause(addButton(name + u"Pause"_s, pause, 0)),
      m_clock(new Label(this)) {
    m_clock->setObjectName(name + u"Shown"_s);
    m_clock->setAlignment(Qt::AlignCenter);
    m_clock->setAccessibleName(tr("Virtual time"));
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(8);
    m_grid->setVerticalSpacing(4);
    m_grid->addWidget(m_clock, 1, 0);
    PlaybackControls::updateSizes();
}

void PlaybackControls::showTime(std::int64_t timeUs, int decimals) {
    m_clock->setText(tr("%1 s").arg(static_cast<double>(timeUs) / 1e6, 0, 'f', decimals));
}

QPushButton* PlaybackControls::addButton(const QString& name, QAction* action, int column) {
    auto* button = new QPushButton(this);
    m_grid->addWidget(button, 0, column);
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
    const int width = scaled(112);
    m_pause->setFixedWidth(width);
    m_clock->setFont(uiFont(FontSize::Table, true));
    m_clock->setFixedWidth(width);
}

void PlaybackControls::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) updateSizes();
}

}  // namespace qs::app

#include "moc_playback_controls.cpp"
