#include "app/workspaces/learn/step_bar.h"

#include <QPainter>

#include "app/ui/style/theme.h"
#include "app/ui/style/type.h"

namespace qs::app {

namespace {

constexpr int BarHeight = 6;
constexpr qreal BetweenParts = 6;

}  // namespace

StepBar::StepBar(int parts, QWidget* parent) : QWidget(parent), m_parts(parts) {
    setFixedHeight(scaled(BarHeight));
}

void StepBar::setFilled(int parts) {
    m_filled = parts;
    update();
}

void StepBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(Qt::NoPen);
    const Theme theme = themeOf(palette());
    const qreal wide = (width() - BetweenParts * (m_parts - 1)) / m_parts;
    for (int i = 0; i < m_parts; ++i) {
        p.setBrush(i < m_filled ? theme.accent : theme.border);
        p.drawRoundedRect(QRectF(i * (wide + BetweenParts), 0, wide, height()), height() / 2.0, height() / 2.0);
    }
}

}  // namespace qs::app
