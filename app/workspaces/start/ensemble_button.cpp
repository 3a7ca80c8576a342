#include "app/workspaces/start/ensemble_button.h"

#include <QtMath>
#include <algorithm>

#include "app/ui/style/fonts.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/theme.h"

namespace qs::app {

EnsembleButton::EnsembleButton(const QString& label, int voters, QWidget* parent)
    : PageButton(label, parent), m_voters(voters) {}

void EnsembleButton::paintIllustration(QPainter& painter, const QRectF& bounds) const {
    constexpr qreal MinSide = 32;  // nodes overlap in a smaller diagram
    const qreal maxSide = scaled(132);
    const qreal side = std::min({bounds.width() - 24, bounds.height() - 16, maxSide});
    if (side < MinSide) return;
    const Theme theme = themeOf(palette());
    const QColor foreground = underMouse() || hasFocus() ? theme.accent : theme.mutedText;
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal node = side / 9;
    if (m_voters == PaxosDiagram) return paintRoles(painter, bounds.center(), side, theme, foreground);
    const qreal ring = side / 2 - node;
    drawCircle(painter, QPen(theme.border, 1.5), Qt::NoBrush, bounds.center(), ring);
    painter.setPen(QPen(foreground, 1.8));
    painter.setBrush(theme.surface);
    for (int i = 0; i < m_voters; ++i) {
        const qreal angle = 2 * M_PI * i / m_voters;
        painter.drawEllipse(bounds.center() + QPointF(ring * qSin(angle), -ring * qCos(angle)), node, node);
    }
}

/// Paints two proposers, three acceptors and a learner, with the lines between them.
void EnsembleButton::paintRoles(QPainter& painter, QPointF center, qreal side, const Theme& theme,
                                const QColor& foreground) {
    const qreal wide = side / 2 - side / 9;
    const QList<QPointF> proposers{{-wide, -wide / 2}, {-wide, wide / 2}};
    const QList<QPointF> acceptors{{0, -wide}, {0, 0}, {0, wide}};
    const QPointF learner(wide, 0);
    painter.setPen(QPen(theme.border, 1.5));
    for (const QPointF& acceptor : acceptors) {
        for (const QPointF& proposer : proposers)
            painter.drawLine(center + proposer, center + acceptor);
        painter.drawLine(center + acceptor, center + learner);
    }
    painter.setPen(QPen(foreground, 1.8));
    painter.setBrush(theme.surface);
    const qreal node = side / 10;
    for (const QPointF& at : proposers + QList<QPointF>{learner})
        painter.drawEllipse(center + at, node, node);
    for (const QPointF& at : acceptors)
        painter.drawRect(QRectF(center + at - QPointF(node, node * 0.8), QSizeF(2 * node, 1.6 * node)));
}

}  // namespace qs::app

#include "moc_ensemble_button.cpp"
