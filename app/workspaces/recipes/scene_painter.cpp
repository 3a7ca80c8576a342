#include "app/workspaces/recipes/scene_painter.h"

#include "app/ui/style/icons.h"
#include "app/ui/style/type.h"

namespace qs::app {

namespace {

constexpr qreal Radius = 6;
constexpr int Inset = 16;  ///< between the frame of a card and its text
constexpr int Head = 9;    ///< length of the head of an arrow

class ScenePainter {
public:
    ScenePainter(QPainter& painter, const Theme& theme) : m_p(painter), m_theme(theme) {
        m_p.setRenderHint(QPainter::Antialiasing);
    }

    void title(const RecipeScene& scene, const QRectF& room) {
        const QRectF& first = scene.frames.empty() ? scene.cards.front().box : scene.frames.front().box;
        QRectF line(first.left(), scaled(20), room.width(), scaled(24));
        line.setLeft(text(line, scene.path, numericFont(typeFont(Type::Sentence, true)), m_theme.text) + scaled(16));
        line.setRight(room.right() - scaled(16));
        text(line, scene.rule, typeFont(Type::Text, scene.warns), scene.warns ? m_theme.bad : m_theme.muted);
    }

    void frame(const RecipeFrame& frame) {
        constexpr qreal FrameRadius = 24;
        m_p.setPen(QPen(m_theme.border, 1));
        m_p.setBrush(m_theme.background);
        m_p.drawRoundedRect(frame.box, FrameRadius, FrameRadius);
        const QRectF line = frame.box.adjusted(scaled(20), scaled(8), -scaled(20), 0);
        text({line.topLeft(), QSizeF(line.width(), scaled(32))}, frame.title, typeFont(Type::Text, true), m_theme.text);
    }

    void card(const RecipeCard& card) {
        using enum RecipeCard::Look;
        const bool dashed = card.look == Late || card.look == Bad;
        const QColor line = colorOf(card.look);
        m_p.setPen(QPen(line, card.look == Holder ? 3 : 1.5, dashed ? Qt::DashLine : Qt::SolidLine));
        m_p.setBrush(card.look == Holder ? m_theme.goodSoft : m_theme.surface);
        m_p.drawRoundedRect(card.box, Radius, Radius);
        card.isText ? sentence(card) : lines(card, line);
    }

    void arrow(const RecipeArrow& arrow) {
        const QColor line = colorOf(arrow.look);
        const bool dashed = arrow.look == RecipeArrow::Look::Refused;
        m_p.setPen(QPen(line, 2, dashed ? Qt::DashLine : Qt::SolidLine));
        m_p.drawLine(arrow.way);
        if (arrow.look != RecipeArrow::Look::Herd) head(arrow.way, line);
        const QPointF middle = arrow.way.center();
        const bool upright = qAbs(arrow.way.dy()) > qAbs(arrow.way.dx());
        if (arrow.look == RecipeArrow::Look::Watch && !upright && !arrow.label.isEmpty()) {
            const int side = scaled(20);
            paintIcon(m_p, Icon::Watch, QRectF(middle.x() - side / 2.0, middle.y() - side - 8, side, side), line);
        }
        if (!arrow.plate.isEmpty()) plate(arrow, middle, upright, line);
        if (arrow.look == RecipeArrow::Look::Watch && upright && !arrow.label.isEmpty()) {
            const int side = scaled(20);
            const QRectF eye(middle.x() + scaled(10), middle.y() - side / 2.0, side, side);
            paintIcon(m_p, Icon::Watch, eye, line);
            text({eye.right() + scaled(6), eye.top(), qreal(scaled(120)), eye.height()}, arrow.label,
                 typeFont(Type::Small), line);
            return;
        }
        const QRectF below(arrow.way.x2(), middle.y() + scaled(6), arrow.way.x1() - arrow.way.x2(), scaled(20));
        const QFont font = typeFont(arrow.look == RecipeArrow::Look::Watch ? Type::Small : Type::Table,
                                    arrow.look != RecipeArrow::Look::Watch);
        if (!arrow.label.isEmpty()) text(below, arrow.label, font, line, Qt::AlignCenter);
    }

    void file(const LockedFile& file) {
        m_p.setPen(QPen(m_theme.following, file.isFile ? 2 : 1));
        m_p.setBrush(file.isFile ? m_theme.followingSoft : m_theme.surface);
        m_p.drawRoundedRect(file.box, Radius, Radius);
        const int step = scaled(24);
        QRectF line = file.box.adjusted(scaled(Inset), (file.box.height() - 3 * step) / 2, -scaled(8), 0);
        line.setHeight(step);
        const int side = scaled(22);
        const Icon icon = file.isFile ? Icon::Disk : Icon::Key;
        paintIcon(m_p, icon, QRectF(line.left(), line.top() + 1, side, side), m_theme.following);
        const QRectF besideIcon = line.adjusted(side + scaled(10), 0, 0, 0);
        const qreal end = text(besideIcon, file.title, typeFont(Type::Sentence, true), m_theme.text);
        if (file.isFile) {
            text(line.translated(0, step), file.token, typeFont(Type::Text, true), m_theme.text);
            return;
        }
        text(line.adjusted(end - line.left() + scaled(10), 0, 0, 0), file.token, typeFont(Type::Small), m_theme.muted);
        m_p.setFont(typeFont(Type::Text));
        m_p.drawText(line.adjusted(0, step + scaled(4), 0, 2 * step), Qt::TextWordWrap, file.rule);
    }

    void rest(const RecipeRest& rest) {
        text(rest.box, u'+' + QString::number(rest.count), typeFont(Type::Sentence, true), m_theme.muted,
             Qt::AlignCenter);
    }

    void drawPlaceholder(const QString& drawPlaceholder, const QRectF& room) {
        m_p.setFont(typeFont(Type::Sentence));
        m_p.setPen(m_theme.muted);
        m_p.drawText(room.adjusted(scaled(32), 0, -scaled(32), 0), Qt::AlignCenter | Qt::TextWordWrap, drawPlaceholder);
    }

private:
    /// Draws one line, shortened in its middle where it does not fit. Returns where the text ends.
    qreal text(const QRectF& box, const QString& text, const QFont& font, const QColor& color,
               Qt::Alignment align = Qt::AlignLeft | Qt::AlignVCenter) {
        const QFontMetricsF metrics(font);
        const QString shown = metrics.elidedText(text, Qt::ElideMiddle, box.width());
        m_p.setFont(font);
        m_p.setPen(color);
        m_p.drawText(box, static_cast<int>(align) | Qt::TextSingleLine, shown);
        return box.left() + metrics.horizontalAdvance(shown);
    }

    /// Up to five lines: the name, the znode, its data, the state, and the life of the session.
    void lines(const RecipeCard& card, const QColor& color) {
        const bool holds = card.look == RecipeCard::Look::Holder;
        const QRectF inside = card.box.adjusted(scaled(Inset), scaled(10), -scaled(Inset), -scaled(10));
        const QStringList optional{card.znode, card.data, card.sessionText};
        const qreal step = inside.height() / static_cast<qreal>(2 + optional.size() - optional.count(QString()));
        QRectF line(inside.left(), inside.top(), inside.width(), step);
        const QFont small = typeFont(Type::Small);
        const qreal corner = QFontMetricsF(small).horizontalAdvance(card.badge);
        text(line, card.badge, small, m_theme.muted, Qt::AlignRight | Qt::AlignVCenter);
        QRectF name = line.adjusted(0, 0, card.badge.isEmpty() ? 0 : -corner - scaled(6), 0);
        if (card.icon) {
            const int side = scaled(20);
            paintIcon(m_p, *card.icon, QRectF(name.left(), name.center().y() - side / 2.0, side, side), color);
            name.adjust(side + scaled(8), 0, 0, 0);
        }
        text(name, card.who, typeFont(holds ? Type::Heading : Type::Sentence, true), m_theme.text);
        line.translate(0, step);
        for (const QString& ofZnode : {card.znode, card.data}) {
            if (ofZnode.isEmpty()) continue;
            text(line, ofZnode, numericFont(typeFont(Type::Small)), m_theme.muted);
            line.translate(0, step);
        }
        text(line, card.since, typeFont(Type::Table), m_theme.muted, Qt::AlignRight | Qt::AlignVCenter);
        text(line, card.state, typeFont(Type::Text, holds), holds ? color : m_theme.muted);
        line.translate(0, step);
        if (!card.sessionText.isEmpty()) life(card, line, color);
    }

    /// The life that the session has left, in words above a bar, or in a word beside it.
    void life(const RecipeCard& card, const QRectF& line, const QColor& color) {
        const QFont small = typeFont(Type::Small);
        const qreal end = text(line, card.sessionText, small, card.runsOut ? m_theme.looking : m_theme.muted);
        if (!card.life) return;
        const qreal height = scaled(6);
        QRectF bar(line.left(), line.bottom() - height / 2, line.width(), height);
        if (!card.runsOut) {
            bar.setLeft(end + scaled(10));
            bar.moveTop(line.center().y() - height / 2);
        }
        m_p.setPen(Qt::NoPen);
        m_p.setBrush(m_theme.border);
        m_p.drawRoundedRect(bar, 2, 2);
        bar.setWidth(bar.width() * *card.life);
        m_p.setBrush(card.runsOut ? m_theme.looking : color);
        m_p.drawRoundedRect(bar, 2, 2);
    }

    void sentence(const RecipeCard& card) {
        QRectF inside = card.box.adjusted(scaled(Inset), scaled(10), -scaled(Inset), -scaled(8));
        QRectF line(inside.left(), inside.top(), inside.width(), scaled(24));
        line.setLeft(text(line, card.who, typeFont(Type::Sentence, true), m_theme.text) + scaled(10));
        text(line, card.badge, typeFont(Type::Table), m_theme.muted);
        inside.setTop(line.bottom() + scaled(4));
        const QRectF needed = QFontMetricsF(typeFont(Type::Text)).boundingRect(inside, Qt::TextWordWrap, card.state);
        m_p.setFont(typeFont(needed.height() <= inside.height() ? Type::Text : Type::Small));
        m_p.setPen(m_theme.text);
        m_p.drawText(inside, Qt::TextWordWrap, card.state);
    }

    QColor colorOf(RecipeCard::Look look) const {
        switch (look) {
            case RecipeCard::Look::Holder:
            case RecipeCard::Look::Good:
                return m_theme.good;
            case RecipeCard::Look::Late:
                return m_theme.looking;
            case RecipeCard::Look::Bad:
                return m_theme.bad;
            case RecipeCard::Look::Waiting:
                break;
        }
        return m_theme.following;
    }

    QColor colorOf(RecipeArrow::Look look) const {
        using enum RecipeArrow::Look;
        if (look == Written) return m_theme.good;
        return look == Refused || look == Over ? m_theme.bad : m_theme.following;
    }

    void head(const QLineF& way, const QColor& color) {
        const QLineF unit = way.unitVector();
        const QPointF along(unit.dx() * scaled(Head), unit.dy() * scaled(Head));
        const QPointF aside(-along.y() / 2, along.x() / 2);
        m_p.setPen(Qt::NoPen);
        m_p.setBrush(color);
        m_p.drawPolygon(QPolygonF({way.p2(), way.p2() - along + aside, way.p2() - along - aside}));
    }

    void plate(const RecipeArrow& arrow, const QPointF& middle, bool upright, const QColor& color) {
        const QFont font = typeFont(Type::Table, true);
        const int side = scaled(16);
        const qreal width = QFontMetricsF(font).horizontalAdvance(arrow.plate) + side + scaled(30);
        const qreal height = scaled(32);
        const QRectF box = upright ? QRectF(middle.x() + scaled(14), middle.y() - height / 2, width, height)
                                   : QRectF(middle.x() - width / 2, middle.y() - height - scaled(8), width, height);
        m_p.setPen(QPen(color, 1.5));
        m_p.setBrush(m_theme.surface);
        m_p.drawRoundedRect(box, Radius, Radius);
        text(box.adjusted(scaled(10), 0, 0, 0), arrow.plate, font, m_theme.text);
        const bool refused = arrow.look == RecipeArrow::Look::Refused;
        const QRectF mark(box.right() - side - scaled(9), box.center().y() - side / 2.0, side, side);
        paintIcon(m_p, refused ? Icon::Close : Icon::Tick, mark, color);
    }

    QPainter& m_p;
    const Theme& m_theme;
};

}  // namespace

void paintScene(QPainter& painter, const RecipeScene& scene, const Theme& theme, QRectF room) {
    ScenePainter out(painter, theme);
    if (!scene.empty.isEmpty()) return out.drawPlaceholder(scene.empty, room);
    if (scene.cards.empty() && scene.frames.empty()) return;  // the page has not made its first scene yet
    out.title(scene, room);
    for (const RecipeFrame& each : scene.frames)
        out.frame(each);
    if (scene.file) out.file(*scene.file);
    for (const RecipeArrow& each : scene.arrows)
        out.arrow(each);
    for (const RecipeCard& each : scene.cards)
        out.card(each);
    for (const RecipeRest& each : scene.rests)
        out.rest(each);
}

}  // namespace qs::app
