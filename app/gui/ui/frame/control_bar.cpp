#include "app/gui/ui/frame/control_bar.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>
#include <algorithm>

#include "app/gui/ui/frame/button_row.h"
#include "app/gui/ui/style/fonts.h"

namespace qs::ui {

ControlBar::ControlBar(QWidget* playbackControls, QWidget* actions, QWidget* parent)
    : QWidget(parent),
      m_layout(new QBoxLayout(QBoxLayout::LeftToRight, this)),
      m_playbackControls(playbackControls),
      m_actions(actions) {
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(0);
    m_layout->addWidget(playbackControls, 0, Qt::AlignLeft);
    m_layout->addWidget(actions, 1);
    setFixedHeight(scaled(ButtonRow::Height));
}

QSize ControlBar::minimumSizeHint() const {
    return {std::max(m_playbackControls->sizeHint().width(), m_actions->minimumSizeHint().width()), height()};
}

void ControlBar::arrange() {
    const int needed = m_playbackControls->sizeHint().width() + m_actions->minimumSizeHint().width();
    const bool wraps = !m_playbackControls->isHidden() && !m_actions->isHidden() && width() < needed;
    m_layout->setDirection(wraps ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_playbackControls->setFixedHeight(scaled(ButtonRow::Height));
    setFixedHeight((wraps ? 2 : 1) * scaled(ButtonRow::Height));
}

bool ControlBar::event(QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::Resize || type == QEvent::Show || type == QEvent::LayoutRequest || type == QEvent::FontChange)
        arrange();
    return QWidget::event(event);
}

void ControlBar::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(0, 0, width(), 1, palette().color(QPalette::Mid));
}

}  // namespace qs::ui
