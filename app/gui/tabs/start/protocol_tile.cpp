#include "app/gui/tabs/start/protocol_tile.h"

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

namespace {

/// Returns the colors of the outline and the fill.
std::pair<QColor, QColor> sketchColorsOf(SketchNode::Role role, const Theme& theme) {
    using enum SketchNode::Role;
    if (role == Leader) return {theme.leaderNode, theme.leaderTint};
    if (role == Proposer) return {theme.lookingNode, theme.lookingTint};
    if (role == Learner || role == Peer) return {theme.statusOk, theme.okTint};
    return {theme.followerNode, theme.followerTint};
}

void paintSketch(QPainter& p, const QList<SketchNode>& nodes, const QRectF& area, const Theme& theme) {
    using enum SketchNode::Role;
    const qreal radius = area.height() / 7.5;
    const auto centerOf = [&](const SketchNode& node) {
        return area.center() + node.position * (area.height() / 2 - radius);
    };

    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(theme.linkStroke, 1.2));
    for (const SketchNode& from : nodes) {
        for (const SketchNode& to : nodes) {
            const bool isPeerLink = from.role == Peer && &from < &to;  // drawn once for each pair
            const bool isAcceptorLink = from.role == Acceptor && to.role != Acceptor;
            if (from.role == Leader || isPeerLink || isAcceptorLink) p.drawLine(centerOf(from), centerOf(to));
        }
    }

    for (const SketchNode& node : nodes) {
        const auto [line, fill] = sketchColorsOf(node.role, theme);
        const QRectF box(centerOf(node) - QPointF(radius, radius), QSizeF(radius, radius) * 2);
        ui::drawRoundedRect(p, QPen(line, node.role == Leader ? 2.5 : 1.5), fill, box,
                            node.role == Acceptor ? radius / 3 : radius);
    }
}

}  // namespace

ProtocolTile::ProtocolTile(const ProtocolChoice& choice) : m_choice(choice) {
    setText(choice.name);
    setAccessibleDescription(choice.summary);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void ProtocolTile::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = ui::themeOf(palette());
    ui::paintRoundedBox(p, rect(), isDown() ? theme.selectionBackground : theme.surface,
                        hasFocus() || underMouse() ? theme.accent : theme.border, hasFocus() ? 2 : 1);

    const qreal em = font().pixelSize();
    const QRectF inside = QRectF(rect()).adjusted(em, 0.9 * em, -em, -0.8 * em);
    paintSketch(p, m_choice.sketch, inside.adjusted(0, 0, 0, -2.6 * em), theme);

    ui::drawText(p, font(), theme.text, inside.adjusted(0, 0, 0, -1.1 * em), Qt::AlignBottom, text());
    QFont small = ui::scaledFont(font(), 0.82);
    small.setBold(false);
    ui::drawText(p, small, theme.mutedText, inside, Qt::AlignBottom,
                 ui::elideWords(m_choice.summary, small, inside.width()));
}

}  // namespace qs::tabs
