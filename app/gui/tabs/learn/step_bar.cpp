#include "app/gui/tabs/learn/step_bar.h"

#include <QPainter>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

StepBar::StepBar(int steps, QWidget* parent) : QWidget(parent), m_steps(steps) {
    setFixedHeight(ui::scaled(6));
}

void StepBar::setFilled(int steps) {
    m_filled = steps;
    update();
}

void StepBar::paintEvent(QPaintEvent*) {
    constexpr qreal Gap = 4;
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(Qt::NoPen);

    const Theme theme = ui::themeOf(palette());
    const qreal segment = (width() - Gap * (m_steps - 1)) / m_steps;
    for (int i = 0; i < m_steps; ++i) {
        p.setBrush(i < m_filled ? theme.accent : theme.border);
        p.drawRoundedRect(QRectF(i * (segment + Gap), 0, segment, height()), height() / 2.0, height() / 2.0);
    }
}

}  // namespace qs::tabs
