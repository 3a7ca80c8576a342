#include "app/workspaces/recipes/scene_painter.h"

#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"

namespace qs::app {

namespace {

constexpr qreal Radius = 6;
constexpr int Inset = 16;  ///< Padding inside a card.
constexpr int ArrowheadLength = 9;

class ScenePainter {
public:
    ScenePainter(QPainter& painter, const Theme& theme) : m_p(painter), m_theme(theme) {
        m_p.setRenderHint(QPainter::Antialiasing);
    }

    void drawTitle(const RecipeScene& scene, const QRectF& bounds) {
        const QRectF& first = scene.frames.empty() ? scene.cards.front().box : scene.frames.front().box;
        QRectF line(first.left(), scaled(20), bounds.width(), scaled(24));
        line.setLeft(drawLine(line, scene.path, numericFont(uiFont(FontSize::Caption, true)), m_theme.text) +
                     scaled(16));
        line.setRight(bounds.right() - scaled(16));
        drawLine(line, scene.subtitle, uiFont(FontSize::Body, scene.isWarning),
                 scene.isWarning ? m_theme.bad : m_theme.muted);
    }

    void drawFrame(const RecipeFrame& drawFrame) {
        constexpr qreal FrameRadius = 24;
        m_p.setPen(QPen(m_theme.border, 1));
        m_p.setBrush(m_theme.background);
        m_p.drawRoundedRect(drawFrame.box, FrameRadius, FrameRadius);
        const QRectF line = drawFrame.box.adjusted(scaled(20), scaled(8), -scaled(20), 0);
        drawLine({line.topLeft(), QSizeF(line.width(), scaled(32))}, drawFrame.title, uiFont(FontSize::Body, true),
                 m_theme.text);
    }

    void drawCard(const RecipeCard& drawCard) {
        using enum RecipeCard::Style;
        const bool dashed = drawCard.style == Stale || drawCard.style == Bad;
        const QColor line = colorOf(drawCard.style);
        m_p.setPen(QPen(line, drawCard.style == Holder ? 3 : 1.5, dashed ? Qt::DashLine : Qt::SolidLine));
        m_p.setBrush(drawCard.style == Holder ? m_theme.goodSoft : m_theme.surface);
        m_p.drawRoundedRect(drawCard.box, Radius, Radius);
        drawCard.isTextOnly ? drawTextCard(drawCard) : drawCardLines(drawCard, line);
    }

    void drawArrow(const RecipeArrow& drawArrow) {
        const QColor line = colorOf(drawArrow.style);
        const bool dashed = drawArrow.style == RecipeArrow::Style::Rejected;
        m_p.setPen(QPen(line, 2, dashed ? Qt::DashLine : Qt::SolidLine));
        m_p.drawLine(drawArrow.line);
        if (drawArrow.style != RecipeArrow::Style::Herd) drawArrowhead(drawArrow.line, line);
        const QPointF middle = drawArrow.line.center();
        const bool isVertical = qAbs(drawArrow.line.dy()) > qAbs(drawArrow.line.dx());
        if (drawArrow.style == RecipeArrow::Style::Watch && !isVertical && !drawArrow.label.isEmpty()) {
            const int side = scaled(20);
            paintIcon(m_p, Icon::Watch, QRectF(middle.x() - side / 2.0, middle.y() - side - 8, side, side), line);
        }
        if (!drawArrow.boxedLabel.isEmpty()) drawBoxedLabel(drawArrow, middle, isVertical, line);
        if (drawArrow.style == RecipeArrow::Style::Watch && isVertical && !drawArrow.label.isEmpty()) {
            const int side = scaled(20);
            const QRectF eye(middle.x() + scaled(10), middle.y() - side / 2.0, side, side);
            paintIcon(m_p, Icon::Watch, eye, line);
            drawLine({eye.right() + scaled(6), eye.top(), qreal(scaled(120)), eye.height()}, drawArrow.label,
                     uiFont(FontSize::Small), line);
            return;
        }
        const QRectF below(drawArrow.line.x2(), middle.y() + scaled(6), drawArrow.line.x1() - drawArrow.line.x2(),
                           scaled(20));
        const QFont font = uiFont(drawArrow.style == RecipeArrow::Style::Watch ? FontSize::Small : FontSize::Table,
                                  drawArrow.style != RecipeArrow::Style::Watch);
        if (!drawArrow.label.isEmpty()) drawLine(below, drawArrow.label, font, line, Qt::AlignCenter);
    }

    void drawResource(const SharedResource& drawResource) {
        m_p.setPen(QPen(m_theme.following, drawResource.isResource ? 2 : 1));
        m_p.setBrush(drawResource.isResource ? m_theme.followingSoft : m_theme.surface);
        m_p.drawRoundedRect(drawResource.box, Radius, Radius);
        const int step = scaled(24);
        QRectF line =
            drawResource.box.adjusted(scaled(Inset), (drawResource.box.height() - 3 * step) / 2, -scaled(8), 0);
        line.setHeight(step);
        const int side = scaled(22);
        const Icon icon = drawResource.isResource ? Icon::Disk : Icon::Key;
        paintIcon(m_p, icon, QRectF(line.left(), line.top() + 1, side, side), m_theme.following);
        const QRectF besideIcon = line.adjusted(side + scaled(10), 0, 0, 0);
        const qreal end = drawLine(besideIcon, drawResource.title, uiFont(FontSize::Caption, true), m_theme.text);
        if (drawResource.isResource) {
            drawLine(line.translated(0, step), drawResource.token, uiFont(FontSize::Body, true), m_theme.text);
            return;
        }
        drawLine(line.adjusted(end - line.left() + scaled(10), 0, 0, 0), drawResource.token, uiFont(FontSize::Small),
                 m_theme.muted);
        m_p.setFont(uiFont(FontSize::Body));
        m_p.drawText(line.adjusted(0, step + scaled(4), 0, 2 * step), Qt::TextWordWrap, drawResource.note);
    }

    void drawOverflow(const RecipeOverflow& drawOverflow) {
        drawLine(drawOverflow.box, u'+' + QString::number(drawOverflow.count), uiFont(FontSize::Caption, true),
                 m_theme.muted, Qt::AlignCenter);
    }

    void drawPlaceholder(const QString& drawPlaceholder, const QRectF& bounds) {
        m_p.setFont(uiFont(FontSize::Caption));
        m_p.setPen(m_theme.muted);
        m_p.drawText(bounds.adjusted(scaled(32), 0, -scaled(32), 0), Qt::AlignCenter | Qt::TextWordWrap,
                     drawPlaceholder);
    }

private:
    /// Draws one line of text, elided in the middle if necessary. Returns the x coordinate where the text ends.
    qreal drawLine(const QRectF& box, const QString& text, const QFont& font, const QColor& color,
                   Qt::Alignment align = Qt::AlignLeft | Qt::AlignVCenter) {
        const QFontMetricsF metrics(font);
        const QString shown = metrics.elidedText(text, Qt::ElideMiddle, box.width());
        m_p.setFont(font);
        m_p.setPen(color);
        m_p.drawText(box, static_cast<int>(align) | Qt::TextSingleLine, shown);
        return box.left() + metrics.horizontalAdvance(shown);
    }

    /// Draws up to five lines: the name, the znode, its data, the state and the session timeout.
    void drawCardLines(const RecipeCard& card, const QColor& color) {
        const bool holds = card.style == RecipeCard::Style::Holder;
        const QRectF inside = card.box.adjusted(scaled(Inset), scaled(10), -scaled(Inset), -scaled(10));
        const QStringList optional{card.znode, card.data, card.sessionText};
        const qreal step = inside.height() / static_cast<qreal>(2 + optional.size() - optional.count(QString()));
        QRectF line(inside.left(), inside.top(), inside.width(), step);
        const QFont small = uiFont(FontSize::Small);
        const qreal corner = QFontMetricsF(small).horizontalAdvance(card.badge);
        drawLine(line, card.badge, small, m_theme.muted, Qt::AlignRight | Qt::AlignVCenter);
        QRectF name = line.adjusted(0, 0, card.badge.isEmpty() ? 0 : -corner - scaled(6), 0);
        if (card.icon) {
            const int side = scaled(20);
            paintIcon(m_p, *card.icon, QRectF(name.left(), name.center().y() - side / 2.0, side, side), color);
            name.adjust(side + scaled(8), 0, 0, 0);
        }
        drawLine(name, card.title, uiFont(holds ? FontSize::Heading : FontSize::Caption, true), m_theme.text);
        line.translate(0, step);
        for (const QString& ofZnode : {card.znode, card.data}) {
            if (ofZnode.isEmpty()) continue;
            drawLine(line, ofZnode, numericFont(uiFont(FontSize::Small)), m_theme.muted);
            line.translate(0, step);
        }
        drawLine(line, card.heldFor, uiFont(FontSize::Table), m_theme.muted, Qt::AlignRight | Qt::AlignVCenter);
        drawLine(line, card.state, uiFont(FontSize::Body, holds), holds ? color : m_theme.muted);
        line.translate(0, step);
        if (!card.sessionText.isEmpty()) drawSessionTimeout(card, line, color);
    }

    /// Draws the remaining session timeout as a bar, with its label above or beside it.
    void drawSessionTimeout(const RecipeCard& card, const QRectF& line, const QColor& color) {
        const QFont small = uiFont(FontSize::Small);
        const qreal end = drawLine(line, card.sessionText, small, card.isExpiring ? m_theme.looking : m_theme.muted);
        if (!card.timeoutFraction) return;
        const qreal height = scaled(6);
        QRectF bar(line.left(), line.bottom() - height / 2, line.width(), height);
        if (!card.isExpiring) {
            bar.setLeft(end + scaled(10));
            bar.moveTop(line.center().y() - height / 2);
        }
        m_p.setPen(Qt::NoPen);
        m_p.setBrush(m_theme.border);
        m_p.drawRoundedRect(bar, 2, 2);
        bar.setWidth(bar.width() * *card.timeoutFraction);
        m_p.setBrush(card.isExpiring ? m_theme.looking : color);
        m_p.drawRoundedRect(bar, 2, 2);
    }

    void drawTextCard(const RecipeCard& card) {
        QRectF inside = card.box.adjusted(scaled(Inset), scaled(10), -scaled(Inset), -scaled(8));
        QRectF line(inside.left(), inside.top(), inside.width(), scaled(24));
        line.setLeft(drawLine(line, card.title, uiFont(FontSize::Caption, true), m_theme.text) + scaled(10));
        drawLine(line, card.badge, uiFont(FontSize::Table), m_theme.muted);
        inside.setTop(line.bottom() + scaled(4));
        const QRectF needed = QFontMetricsF(uiFont(FontSize::Body)).boundingRect(inside, Qt::TextWordWrap, card.state);
        m_p.setFont(uiFont(needed.height() <= inside.height() ? FontSize::Body : FontSize::Small));
        m_p.setPen(m_theme.text);
        m_p.drawText(inside, Qt::TextWordWrap, card.state);
    }

    QColor colorOf(RecipeCard::Style look) const {
        switch (look) {
            case RecipeCard::Style::Holder:
            case RecipeCard::Style::Good:
                return m_theme.good;
            case RecipeCard::Style::Stale:
                return m_theme.looking;
            case RecipeCard::Style::Bad:
                return m_theme.bad;
            case RecipeCard::Style::Waiting:
                break;
        }
        return m_theme.following;
    }

    QColor colorOf(RecipeArrow::Style look) const {
        using enum RecipeArrow::Style;
        if (look == Written) return m_theme.good;
        return look == Rejected || look == StaleWrite ? m_theme.bad : m_theme.following;
    }

    void drawArrowhead(const QLineF& shaft, const QColor& color) {
        const QLineF unit = shaft.unitVector();
        const QPointF along(unit.dx() * scaled(ArrowheadLength), unit.dy() * scaled(ArrowheadLength));
        const QPointF across(-along.y() / 2, along.x() / 2);
        m_p.setPen(Qt::NoPen);
        m_p.setBrush(color);
        m_p.drawPolygon(QPolygonF({shaft.p2(), shaft.p2() - along + across, shaft.p2() - along - across}));
    }

    void drawBoxedLabel(const RecipeArrow& arrow, const QPointF& middle, bool isVertical, const QColor& color) {
        const QFont font = uiFont(FontSize::Table, true);
        const int side = scaled(16);
        const qreal width = QFontMetricsF(font).horizontalAdvance(arrow.boxedLabel) + side + scaled(30);
        const qreal height = scaled(32);
        const QRectF box = isVertical ? QRectF(middle.x() + scaled(14), middle.y() - height / 2, width, height)
                                      : QRectF(middle.x() - width / 2, middle.y() - height - scaled(8), width, height);
        m_p.setPen(QPen(color, 1.5));
        m_p.setBrush(m_theme.surface);
        m_p.drawRoundedRect(box, Radius, Radius);
        drawLine(box.adjusted(scaled(10), 0, 0, 0), arrow.boxedLabel, font, m_theme.text);
        const bool refused = arrow.style == RecipeArrow::Style::Rejected;
        const QRectF mark(box.right() - side - scaled(9), box.center().y() - side / 2.0, side, side);
        paintIcon(m_p, refused ? Icon::Close : Icon::Checkmark, mark, color);
    }

    QPainter& m_p;
    const Theme& m_theme;
};

}  // namespace

void paintScene(QPainter& painter, const RecipeScene& scene, const Theme& theme, QRectF bounds) {
    ScenePainter out(painter, theme);
    if (!scene.placeholder.isEmpty()) return out.drawPlaceholder(scene.placeholder, bounds);
    if (scene.cards.empty() && scene.frames.empty()) return;  // the page has not built its first scene yet
    out.drawTitle(scene, bounds);
    for (const RecipeFrame& each : scene.frames)
        out.drawFrame(each);
    if (scene.resource) out.drawResource(*scene.resource);
    for (const RecipeArrow& each : scene.arrows)
        out.drawArrow(each);
    for (const RecipeCard& each : scene.cards)
        out.drawCard(each);
    for (const RecipeOverflow& each : scene.overflows)
        out.drawOverflow(each);
}

}  // namespace qs::app
